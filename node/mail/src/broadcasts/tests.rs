use livedrop_domain::notifying::messaging::{self, Command, NextRange};
use livedrop_fakes::{CREATOR, FakeBackend};

use super::*;
use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_consensus::backend::Backend;
use livedrop_consensus::propose::ProposeError;
use livedrop_fakes::small_shop::{DROP, announce, backend, follow};

/// An opening that so many people hear of, and a leader that takes ranges of ten.
fn opening(followers: u128) -> (Arc<FakeBackend>, NewsSender) {
    let backend = Arc::new(backend(followers));
    follow(&backend, followers);
    announce(&backend, &[(DROP, CREATOR, Kind::Opening)]);
    let mailer = Mailer::unused();
    let worker = MailWorker::new(backend.clone(), Some(mailer.clone()), AddressKeys::in_memory(), 1);
    let sender = NewsSender::new(worker, mailer, Arc::new(Pace::new(1)), Arc::default(), CancellationToken::new());
    (backend, sender)
}

#[tokio::test]
async fn a_range_is_sent_to_though_the_answer_of_the_log_was_lost() {
    let (backend, mut sender) = opening(5);
    backend.fail_with(Some(ProposeError::Unknown));
    let lose_answer = async {
        let next = Some(NextRange { node: 1, after: None, through: None, recipients: 5, taken_from: None });
        backend.execute(Command::Advance(Advance { next, ..ranges::advance((DROP, Kind::Opening)) }));
        backend.fail_with(None);
    };
    // The first one waits with its second try when the other one begins.
    let (is_accepted, ()) = futures_util::future::join(sender.use_log(), lose_answer).await;
    assert_eq!((is_accepted, sender.ranges[0].fresh()), (true, 5));
}

#[tokio::test]
async fn recipients_who_are_put_off_move_to_the_mail_queue() {
    let (backend, mut sender) = opening(50);
    let now = backend.now();
    for _ in 0..5 {
        assert!(sender.use_log().await);
        let range = sender.ranges.last_mut().unwrap();
        while let Some((account, tries)) = range.take(now, false) {
            let outcome = if range.fresh() == 0 { put_off(now, tries) } else { Outcome::Sent };
            range.record(account, tries, outcome);
        }
    }
    assert!(sender.use_log().await);
    let seen = read_state(&*backend, |view| messaging::broadcast(view, DROP, Kind::Opening));
    let mail = seen.unwrap().value.unwrap().mail;
    assert_eq!((mail.is_complete, mail.ranges.len(), sender.ranges.len()), (true, 0, 0));
    let queued = read_state(&*backend, |view| messaging::mails(view, None, 99)).unwrap().value;
    assert_eq!(queued.iter().filter(|mail| mail.kind == Kind::Opening).count(), 5);
}

#[tokio::test]
async fn a_probe_goes_to_a_recipient_who_was_never_refused() {
    let (backend, mut sender) = opening(3);
    assert!(sender.use_log().await);
    let (range, now) = (sender.ranges.last_mut().unwrap(), backend.now());
    let (refused, _) = range.take(now, false).unwrap();
    range.record(refused, 0, Outcome::Later(now));
    let tries = [true; 3].map(|is_probe| range.take(now, is_probe).unwrap().1);
    assert_eq!(tries, [0, 0, 1]);
}

#[tokio::test]
async fn only_recipients_without_an_earlier_try_tell_that_the_relay_needs_a_pause() {
    let (_, mut sender) = opening(0);
    let (begun_at, refusal) = (sender.send_at, Delivery::Later(String::new()));
    for (tries, needs_pause) in [(1, false), (0, true)] {
        for _ in 0..REFUSALS_MAX {
            sender.judge(tries, &refusal);
        }
        assert_eq!(sender.send_at > begun_at, needs_pause);
    }
}

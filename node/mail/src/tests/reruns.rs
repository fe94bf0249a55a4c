//! What waiters hear when their product is scheduled again.

use livedrop_domain::selling::waitlist::Join;

use super::super::{content, reruns};
use super::*;

/// Buyer 1 has all units, and the next two wait.
fn sold_out() -> FakeBackend {
    let backend = backend(4);
    place(&backend, 1, 100);
    for n in [2, 3] {
        let (account_id, order_id) = (buyer(n), OrderId::from_u128(n));
        let join = Join {
            drop_id: DROP,
            account_id,
            sku: None,
            quantity: 1,
            order_id,
            sources: None,
            is_unconfirmed: None,
            picks: None,
        };
        backend.execute(livedrop_domain::selling::waitlist::Command::Join(join));
    }
    backend
}

fn schedule(backend: &FakeBackend, n: u128, starts_at: Option<Timestamp>) -> DropId {
    backend.execute(Schedule { starts_at, ..livedrop_fakes::drop(n) });
    DropId::from_u128(n)
}

#[tokio::test]
async fn waiters_hear_of_a_rerun_unless_it_is_cancelled() {
    for (starts_at, news) in [(Some(NOW.after_ms(3_600_000)), "18:00 (UTC)."), (None, "is open now.")] {
        let shop = Shop::start(sold_out()).await;
        let drop_id = schedule(&shop.backend, 2, starts_at);
        shop.wait_for("two emails", |shop| (shop.relay.message_count() == 2).then_some(())).await;
        let mails = read_state(&*shop.backend, |view| messaging::mails(view, None, 99)).unwrap().value;
        let mut recipients: Vec<_> = mails.iter().map(|mail| (mail.kind, mail.account_id)).collect();
        recipients.sort();
        assert_eq!(recipients, [(Kind::Rerun, buyer(2)), (Kind::Rerun, buyer(3))]);

        let write = || read_state(&*shop.backend, |view| content::content(view, &mails[0], NOW)).unwrap().value;
        let (_, written) = write().unwrap();
        assert!(
            written.subject == "A new drop: Lamp" && written.head.as_ref().unwrap().in_words[0].ends_with(news),
            "{written:?}"
        );
        assert_eq!(written.button.unwrap().1, format!("/drops/{drop_id}"));
        shop.backend.execute(drops::Command::Cancel(ChangeStatus { drop_id, creator_id: CREATOR }));
        assert!(write().is_none());
    }
}

#[test]
fn many_reruns_of_one_day_are_one_mail_and_an_opening_is_none() {
    let backend = sold_out();
    let ids = |drop, at| -> Vec<_> { reruns::mails(&backend, drop, at).unwrap().iter().map(|mail| mail.id).collect() };
    let later = Some(NOW.after_ms(3_600_000));
    let first = schedule(&backend, 2, later);
    backend.advance(1_000);
    let second = schedule(&backend, 3, later);
    assert_eq!((ids(first, NOW).len(), ids(first, NOW)), (2, ids(second, backend.now())));
    assert!(ids(first, backend.now()).is_empty());
}

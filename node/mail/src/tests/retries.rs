//! A relay that is mended, while the clock stands still: no mail waits for the end of its pause.

use livedrop_domain::DAY_MS;

use super::*;
use crate::undelivered::Cause;

const NO_SUCH_USER: Fault = Fault::Reply("550 5.1.1 User unknown in relay recipient table");

impl Shop {
    fn is_blocked(&self, n: u128) -> bool {
        self.account(buyer(n)).email_refused_at.is_some()
    }
}

#[tokio::test]
async fn a_delivery_wakes_deferred_mails_and_those_that_were_given_up() {
    let shop = Shop::start(backend(3)).await;
    shop.relay.plan(|plan| plan.always(Step::Recipient, Fault::Reply("451 4.3.0 Temporary lookup failure")));
    shop.buy(1);
    let give_up = |shop: &Shop| {
        shop.backend.advance(DAY_MS / 8);
        shop.mail(1).filter(|mail| mail.state == MailState::Failed)
    };
    shop.wait_for("the last try", give_up).await;

    shop.backend.execute(Command::RequestMail(messaging::RequestMail {
        mail_id: livedrop_domain::MailId::from_u128(2),
        account_id: buyer(2),
        kind: Kind::SignInCode,
        secret: [1; 16],
        email: None,
        sender: None,
    }));
    let code = |shop: &Shop| {
        read_state(&*shop.backend, |view| messaging::mail(view, livedrop_domain::MailId::from_u128(2))).unwrap().value
    };
    let deferred = shop.wait_for("a try", |shop| code(shop).filter(|mail| mail.answer.is_some())).await;
    assert_eq!(Cause::of(&deferred), Cause::Response("451 4.3.0".to_owned()));

    shop.relay.plan(|plan| plan.clear());
    add_passkey(&shop.backend, buyer(3), "Phone");
    shop.sent_mail(1).await;
    shop.wait_for("the code", |shop| code(shop).filter(|mail| mail.state == MailState::Sent)).await;
}

#[tokio::test]
async fn a_relay_that_knows_nobody_blocks_no_address() {
    let shop = Shop::start(backend(5)).await;
    shop.relay.plan(|plan| plan.always(Step::Recipient, NO_SUCH_USER));
    for n in 1..=4 {
        shop.buy(n);
        shop.tried_mail(n).await;
    }
    shop.wait_for("the end of the blocks", |shop| (1..=4).all(|n| !shop.is_blocked(n)).then_some(())).await;

    shop.relay.plan(|plan| plan.clear());
    shop.buy(5);
    for n in 1..=5 {
        shop.sent_mail(n).await;
    }
}

#[tokio::test]
async fn followers_are_not_blocked_by_a_relay_that_knows_nobody() {
    let backend = backend(4);
    follow(&backend, 4);
    announce(&backend, &[(DROP, CREATOR, Kind::Opening)]);
    backend.pause_drop(DROP);
    let shop = Shop::start(backend).await;
    shop.relay.plan(|plan| plan.always(Step::Recipient, NO_SUCH_USER));
    shop.backend.resume_drop(DROP);
    shop.finished(DROP, Kind::Opening).await;

    shop.relay.plan(|plan| plan.clear());
    shop.backend.advance(60_000);
    shop.wait_for("all mails", |shop| (shop.relay.message_count() == 4).then_some(())).await;
    assert!((1..=4).all(|n| !shop.is_blocked(n)));
}

#[tokio::test]
async fn mails_to_a_blocked_address_are_listed_and_can_be_sent_again() {
    let shop = Shop::start(backend(1)).await;
    shop.backend.execute(messaging::MarkUnreachable { devices: vec![], emails: vec![buyer(1)] });
    shop.buy(1);
    let mail = shop.tried_mail(1).await;
    assert_eq!((mail.state, Cause::of(&mail)), (MailState::Failed, Cause::WrongAddress));
    assert!(!undelivered::is_late(&mail, NOW.after_ms(DAY_MS)), "anybody can give a wrong address");

    shop.backend.execute(Resend { id: mail.id });
    shop.sent_mail(1).await;
    assert!(!shop.is_blocked(1));
}

#[tokio::test]
async fn a_mail_is_late_while_the_relay_hangs() {
    let shop = Shop::start(backend(1)).await;
    let text = Barrier::default();
    shop.relay.plan(|plan| plan.next(Step::Text, Fault::Barrier(text.clone())));
    shop.buy(1);
    text.wait_arrival(TIMEOUT).await.unwrap();

    shop.backend.advance(undelivered::LATE_MS);
    let mut late = Vec::new();
    let visit = |mail: &Mail| late.push(undelivered::is_late(mail, shop.backend.now()));
    undelivered::visit(&*shop.backend, visit).await.unwrap();
    assert_eq!(late, [true]);

    text.release();
    assert_eq!(shop.sent_mail(1).await.tries, 1, "the leader knows that it is still sending it");
}

#[tokio::test]
async fn entrants_in_the_range_of_a_dead_leader_hear_that_the_draw_is_closed() {
    let backend = backend(4);
    backend.execute(Command::AddKeys(livedrop_workers::push::generate_keys()));
    let schedule = Schedule { draw: Some(testing::terms(NOW, [0; 96])), ..livedrop_fakes::drop(2) };
    let drop_id = schedule.drop_id;
    backend.execute(drops::Command::Schedule(schedule));
    (1..=4).for_each(|n| testing::enter(&backend, drop_id, buyer(n)));
    testing::advance_to(&backend, drop_id, testing::OPEN_MS, Stage::Sealed);
    announce(&backend, &[(drop_id, CREATOR, Kind::Draw)]);

    let mut entrants = [1, 2, 3, 4].map(buyer);
    entrants.sort_by_key(|entrant| testing::alias(&backend, drop_id, *entrant));
    let range = NextRange { node: 9, after: None, through: Some(entrants[1]), recipients: 2, taken_from: None };
    backend.execute(Advance { next: Some(range), ..ranges::advance((drop_id, Kind::Draw)) });

    let shop = Shop::start(backend).await;
    let progress = shop.finished(drop_id, Kind::Draw).await.mail;
    assert_eq!((progress.sent, progress.unknown, shop.relay.message_count()), (4, 0, 4));
}

use super::*;
use crate::books::payments;
use crate::machine::state_machine::testing::{Machine, account, draw_terms, drop};
use crate::notifying::messaging;
use crate::notifying::messaging::{Kind, RequestMail, SignInByCode};
use crate::people::accounts::{
    self, AddApiKey, CORRECTIONS_MAX, ChangePassword, Command, ConfirmEmail, CorrectEmail, DisownEmail, Right,
};
use crate::people::follows;
use crate::selling::drops::{self, Schedule};
use crate::selling::{draws, orders, shipping};
use crate::{AliasId, ApiKeyId, DAY_MS, MailId, OrderId, Rejection as AnyRejection, Reply as AnyReply, SessionId};

const EMAIL: &str = "kim@example.com";

fn guest() -> AccountId {
    guest_id(AccountId::from_u128(7))
}

fn sign_in(session: u128, secret: u8) -> SignIn {
    SignIn {
        session_id: SessionId::from_u128(session),
        account_id: guest(),
        refresh_hash: [secret; 32],
        lifetime_ms: 30 * DAY_MS,
        session_epoch: None,
        device: None,
    }
}

fn register(machine: &mut Machine, session: u128, secret: u8) -> Result<SessionId, AnyRejection> {
    let command = RegisterGuest { email: EMAIL.into(), language: None, sign_in: sign_in(session, secret) };
    match machine.run(Command::RegisterGuest(command))? {
        AnyReply::Accounts(Reply::SignedIn(session)) => Ok(session.id),
        other => panic!("not signed in: {other:?}"),
    }
}

/// The guest has session 1.
fn with_guest(mut machine: Machine) -> Machine {
    machine.activate_latest_version();
    register(&mut machine, 1, 1).expect("the address is free");
    machine
}

fn stored(machine: &Machine) -> Account {
    accounts::get(&machine.view, guest()).unwrap().expect("it exists")
}

fn is_open(machine: &Machine, session: u128) -> bool {
    accounts::active_session(&machine.view, SessionId::from_u128(session)).unwrap().is_some()
}

fn place(machine: &mut Machine) -> Result<AnyReply, AnyRejection> {
    let (order_id, drop_id) = (OrderId::from_u128(1), drop(1).drop_id);
    machine.run(orders::Command::Place(orders::PlaceOrder {
        order_id,
        buyer_id: guest(),
        drop_id,
        sku: None,
        quantity: 1,
        sources: None,
        metadata: None,
    }))
}

fn buy(machine: &mut Machine) {
    place(machine).expect("there are units");
    pay(machine);
}

fn follow(machine: &mut Machine, creator_id: AccountId) -> Result<AnyReply, AnyRejection> {
    machine.run(follows::Command::Follow(follows::Follow { follower_id: guest(), creator_id }))
}

fn following(machine: &Machine) -> u32 {
    follows::counts(&machine.view, guest()).unwrap().following
}

fn confirm(machine: &mut Machine, email: &str) -> Result<AnyReply, AnyRejection> {
    machine.run(Command::ConfirmEmail(ConfirmEmail { account_id: guest(), email: email.into() }))
}

fn correct(machine: &mut Machine, email: &str) -> Result<AnyReply, AnyRejection> {
    let (keep, mail_id) = (SessionId::from_u128(1), MailId::from_u128(u128::from(machine.index) << 8));
    machine.run(Command::CorrectEmail(CorrectEmail { account_id: guest(), email: email.into(), keep, mail_id }))
}

/// Requests a code, and returns the command that opens session 2 with it, in a browser that has `session`.
fn by_code(machine: &mut Machine, session: Option<u128>) -> messaging::Command {
    let (mail_id, kind) = (MailId::from_u128(1), Kind::SignInCode);
    let request = RequestMail { mail_id, account_id: guest(), kind, secret: [3; 16], email: None, sender: None };
    machine.run(messaging::Command::RequestMail(request)).expect("it is valid");
    messaging::Command::SignInByCode(SignInByCode {
        sign_in: SignIn { session_epoch: stored(machine).session_epoch, ..sign_in(2, 2) },
        code: messaging::requests(&machine.view, guest(), kind).unwrap().expect("it was requested").code(),
        session: session.map(SessionId::from_u128),
        is_repeatable: Some(true),
        sender: None,
    })
}

fn add_key(machine: &mut Machine) -> Result<AnyReply, AnyRejection> {
    machine.run(Command::AddApiKey(AddApiKey {
        account_id: guest(),
        key_id: ApiKeyId::from_u128(1),
        name: "Till".into(),
        secret_hash: [1; 32],
        rights: Right::Read.bit(),
        per_minute: 60,
        lifetime_ms: None,
        creator_id: None,
        helper: None,
    }))
}

#[test]
fn only_the_same_request_gets_the_session_again() {
    let mut machine = with_guest(Machine::default());
    assert!(machine.events.is_empty(), "no mail follows: {:?}", machine.events);
    assert_eq!(register(&mut machine, 2, 1), Ok(SessionId::from_u128(1)));
    assert_eq!(register(&mut machine, 2, 2), Err(Rejection::EmailTaken.into()));
    machine.run(Command::SignOut(accounts::SignOut { session_id: SessionId::from_u128(1) })).unwrap();
    assert_eq!(register(&mut machine, 2, 1), Err(Rejection::EmailTaken.into()), "not after signing out");
}

#[test]
fn a_code_in_another_browser_ends_the_guest_and_what_it_subscribed_to() {
    let mut machine = with_guest(Machine::with_creator());
    follow(&mut machine, drop(1).creator_id).unwrap();
    let (endpoint, p256dh, auth) = ("https://push.example/1".into(), [4; 65], [1; 16]);
    let device = messaging::AddDevice { account_id: guest(), endpoint, p256dh, auth };
    machine.run(messaging::Command::AddDevice(device)).unwrap();
    let command = by_code(&mut machine, None);
    let first = machine.run(command.clone());
    assert_eq!((is_open(&machine, 1), is_open(&machine, 2), following(&machine)), (false, true, 0));
    assert_eq!(messaging::channels(&machine.view, guest()).unwrap().devices, []);
    assert_eq!(register(&mut machine, 3, 1), Err(Rejection::EmailTaken.into()));
    assert_eq!(machine.run(command), first, "a second press gets the same session");
    add_key(&mut machine).expect("it is no guest any more");
}

#[test]
fn a_code_in_the_same_browser_keeps_what_the_guest_follows() {
    let mut machine = with_guest(Machine::with_creator());
    follow(&mut machine, drop(1).creator_id).unwrap();
    let command = by_code(&mut machine, Some(1));
    machine.run(command).unwrap();
    assert_eq!((stored(&machine).is_guest(), following(&machine)), (false, 1));
}

#[test]
fn a_link_confirms_the_address_but_the_first_code_still_ends_the_session() {
    let mut machine = with_guest(Machine::with_creator());
    follow(&mut machine, drop(1).creator_id).unwrap();
    confirm(&mut machine, EMAIL).unwrap();
    assert!(is_open(&machine, 1) && stored(&machine).reads_mail());
    assert_eq!(add_key(&mut machine), Err(Rejection::Guest.into()));
    let command = by_code(&mut machine, None);
    machine.run(command).unwrap();
    assert_eq!((is_open(&machine, 1), is_open(&machine, 2), following(&machine)), (false, true, 1));
}

#[test]
fn a_password_by_mail_ends_the_guest() {
    let mut machine = with_guest(Machine::with_creator());
    follow(&mut machine, drop(1).creator_id).unwrap();
    let (password_hash, by_mail) = ("$argon2id$".into(), Some(true));
    let change = ChangePassword { account_id: guest(), password_hash, keep: None, password_check: None, by_mail };
    machine.run(Command::ChangePassword(change)).unwrap();
    assert_eq!((stored(&machine).is_guest(), is_open(&machine, 1), following(&machine)), (false, false, 0));
}

#[test]
fn free_drops_and_draws_need_a_confirmed_address() {
    let mut free = with_guest(Machine::with_free_product());
    free.run(drops::Command::Schedule(drop(1))).unwrap();
    assert_eq!(place(&mut free), Err(orders::Rejection::EmailNotVerified.into()));
    confirm(&mut free, EMAIL).unwrap();
    place(&mut free).expect("it is confirmed");

    let mut drawn = with_guest(Machine::with_product());
    let draw = Some(Box::new(draw_terms(drawn.now)));
    drawn.run(drops::Command::Schedule(Schedule { draw, ..drop(1) })).unwrap();
    let enter = draws::Command::Enter(draws::Enter {
        drop_id: drop(1).drop_id,
        account_id: guest(),
        alias: AliasId::from_u128(1),
        order_id: OrderId::from_u128(1),
        sku: None,
        quantity: 1,
        is_verified: false,
        is_returning: false,
        choices: None,
        sources: None,
        picks: None,
    });
    assert_eq!(drawn.run(enter.clone()), Err(draws::Rejection::EmailNotVerified.into()));
    confirm(&mut drawn, EMAIL).unwrap();
    drawn.run(enter).expect("it is confirmed");
}

#[test]
fn an_unconfirmed_guest_follows_few_creators() {
    let mut machine = with_guest(Machine::default());
    for n in 0..=u128::from(GUEST_FOLLOWING_MAX) {
        let creator = account(100 + n, Role::Creator);
        machine.run(Command::Register(creator.clone())).unwrap();
        let followed = follow(&mut machine, creator.account_id);
        assert_eq!(followed.err(), (n == u128::from(GUEST_FOLLOWING_MAX)).then(|| Rejection::Guest.into()));
    }
}

#[test]
fn a_correction_frees_the_old_address_and_sends_the_receipt_again() {
    let mut machine = with_guest(Machine::with_drop(5));
    buy(&mut machine);
    let old_code = by_code(&mut machine, None);
    let taken = account(1, Role::Creator).email;
    assert_eq!(correct(&mut machine, &taken), Err(Rejection::EmailTaken.into()));
    for _ in 0..2 {
        correct(&mut machine, "kim@example.org").unwrap();
    }
    assert!(is_open(&machine, 1) && accounts::by_email(&machine.view, EMAIL).unwrap().is_none());
    let mails = messaging::mails(&machine.view, None, 10).unwrap();
    assert_eq!(mails.iter().map(|mail| mail.kind).collect::<Vec<_>>(), [Kind::Receipt, Kind::SignInCode]);
    assert_eq!(machine.run(old_code), Ok(messaging::Reply::WrongCode.into()));
    assert_eq!(confirm(&mut machine, EMAIL), Err(Rejection::NotFound.into()), "the old link proves nothing");
    for n in 1..CORRECTIONS_MAX {
        correct(&mut machine, &format!("kim{n}@example.org")).unwrap();
    }
    assert_eq!(correct(&mut machine, EMAIL), Err(Rejection::TooManyCorrections.into()));
}

#[test]
fn a_disowned_guest_keeps_its_order_and_can_enter_another_address() {
    let mut machine = with_guest(Machine::with_drop(5));
    buy(&mut machine);
    machine.run(Command::DisownEmail(DisownEmail { account_id: guest(), email: EMAIL.into() })).unwrap();
    machine.run(Command::Register(Register { email: EMAIL.into(), ..account(9, Role::Buyer) })).expect("it is free");
    assert!(is_open(&machine, 1));
    correct(&mut machine, "kim@example.org").unwrap();
    assert!(accounts::by_email(&machine.view, EMAIL).unwrap().is_some(), "the owner keeps it");
    confirm(&mut machine, "kim@example.org").unwrap();
    assert_eq!(correct(&mut machine, "kim@example.net"), Err(Rejection::EmailConfirmed.into()));
}

#[test]
fn unconfirmed_guests_that_bought_nothing_are_closed_after_a_week() {
    type Action = fn(&mut Machine);
    let cases: [(Action, bool); 4] = [
        (|_| {}, true),
        (|machine| assert!(place(machine).is_ok(), "the hold expires"), true),
        (buy, false),
        (|machine| assert!(confirm(machine, EMAIL).is_ok()), false),
    ];
    for (act, is_closed) in cases {
        let mut machine = with_guest(Machine::with_drop(5));
        act(&mut machine);
        machine.now.0 += GUEST_LIFETIME_MS - 1;
        machine.tick();
        assert_eq!(stored(&machine).closed_at, None);
        machine.now.0 += 1;
        machine.tick();
        assert_eq!(stored(&machine).closed_at.is_some(), is_closed);
        assert_eq!(accounts::by_email(&machine.view, EMAIL).unwrap().is_none(), is_closed);
        assert!(!crate::machine::scheduler::is_due(&machine.view, machine.now).unwrap());
    }
}

#[test]
fn a_guest_in_the_checkout_is_kept_for_another_day() {
    let mut machine = with_guest(Machine::with_drop(5));
    machine.now.0 += GUEST_LIFETIME_MS;
    place(&mut machine).unwrap();
    machine.tick();
    assert_eq!(stored(&machine).closed_at, None);
    machine.now.0 += DAY_MS;
    machine.tick();
    assert!(stored(&machine).closed_at.is_some());
}

#[test]
fn a_guest_is_kept_while_a_late_approval_is_refunded() {
    let mut machine = with_guest(Machine::with_product());
    let options = drops::DropOptions::default().payment_methods(Some(payments::Methods::ALL));
    machine.run(drops::Command::Schedule(Schedule { options, ..drop(1) })).unwrap();
    place(&mut machine).unwrap();

    let order_id = OrderId::from_u128(1);
    let terms = crate::machine::state_machine::testing::payment_terms();
    machine.run(payments::Pay { order_id, buyer_id: guest(), terms }).unwrap();
    let created = payments::Outcome::CreatedWithMethod { intent_id: "pi_1".into(), method: payments::Method::Ideal };
    machine.report(1, created).unwrap();
    machine.run(payments::PayAnotherWay { order_id, buyer_id: guest() }).unwrap();
    let (_, payment) = machine.report(1, payments::Outcome::Canceled).unwrap();
    machine.run(payments::Cancel { order_id, buyer_id: guest() }).unwrap();
    machine.run(payments::ReportLeft { order_id, attempt: payment.attempt, is_charged: true }).unwrap();

    machine.now.0 += GUEST_LIFETIME_MS;
    machine.tick();
    assert_eq!(stored(&machine).closed_at, None);
}

#[test]
fn a_guest_who_has_unsubscribed_stays_so_and_gets_receipts_again() {
    use messaging::Channel::Mail;
    let mut machine = with_guest(Machine::with_creator());
    confirm(&mut machine, EMAIL).unwrap();
    let mail_off = 1 << Kind::Opening as u32 | 1 << Kind::Receipt as u32;
    machine.run(messaging::SetChannels { account_id: guest(), mail_off, push_off: 0 }).unwrap();
    let command = by_code(&mut machine, None);
    machine.run(command).unwrap();
    let channels = messaging::channels(&machine.view, guest()).unwrap();
    assert_eq!([Kind::Opening, Kind::Receipt].map(|kind| channels.wants(Mail, kind)), [false, true]);
}

fn set_address(machine: &mut Machine, order: u128) {
    let address = shipping::SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 60] };
    let (order_id, country) = (OrderId::from_u128(order), "DE".parse().unwrap());
    machine
        .run(shipping::SetAddress {
            order_id,
            buyer_id: guest(),
            country,
            address,
            ships_with: None,
            region: None,
            others: None,
        })
        .expect("it is reserved");
}

fn pay(machine: &mut Machine) {
    let terms = crate::machine::state_machine::testing::payment_terms();
    let pay = payments::Pay { order_id: OrderId::from_u128(1), buyer_id: guest(), terms };
    machine.run(payments::Command::Pay(pay)).expect("it is reserved");
    machine.report(1, payments::Outcome::Created { intent_id: "pi_1".into() }).expect("the attempt is current");
    machine.report(1, payments::Outcome::Succeeded).expect("the attempt is current");
}

#[test]
fn no_address_that_a_stranger_may_have_typed_is_offered_to_the_owner() {
    let offered = |machine: &Machine| shipping::latest_address(&machine.view, guest()).unwrap().map(|(order, _)| order);
    for (is_paid, is_confirmed, session, is_kept) in [
        (false, false, None, false),
        (true, false, None, false),
        (false, true, None, false),
        (true, true, None, true),
        (false, false, Some(1), true),
    ] {
        let mut machine = with_guest(Machine::with_parcels(5));
        place(&mut machine).unwrap();
        set_address(&mut machine, 1);
        if is_paid {
            pay(&mut machine);
        }
        if is_confirmed {
            confirm(&mut machine, EMAIL).unwrap();
        }
        let command = by_code(&mut machine, session);
        machine.run(command).unwrap();
        assert_eq!(offered(&machine).is_some(), is_kept, "paid: {is_paid}, confirmed: {is_confirmed}, {session:?}");

        let (order_id, drop_id) = (OrderId::from_u128(2), drop(1).drop_id);
        let own = orders::PlaceOrder {
            order_id,
            buyer_id: guest(),
            drop_id,
            sku: None,
            quantity: 1,
            sources: None,
            metadata: None,
        };
        machine.run(orders::Command::Place(own)).expect("there are units");
        set_address(&mut machine, 2);
        assert_eq!(offered(&machine), Some(order_id));
    }
}

#[test]
fn the_owner_does_not_wait_for_the_unpaid_holds_of_a_stranger() {
    let mut machine = with_guest(Machine::with_drop(1));
    let hold = |machine: &mut Machine, order| {
        let (order_id, drop_id) = (OrderId::from_u128(order), drop(1).drop_id);
        let place = orders::PlaceOrder {
            order_id,
            buyer_id: guest(),
            drop_id,
            sku: None,
            quantity: 1,
            sources: None,
            metadata: None,
        };
        machine.run(orders::Command::Place(place)).is_ok()
    };
    for order in [1, 2] {
        assert!(hold(&mut machine, order));
        machine.now.0 += drop(1).hold_ms;
        machine.tick();
    }
    assert!(!hold(&mut machine, 3), "it has to wait");
    let command = by_code(&mut machine, None);
    machine.run(command).unwrap();
    assert!(hold(&mut machine, 3));
}

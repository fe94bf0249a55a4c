//! Deletes what closed accounts leave, and ends former addresses.

use crate::catalogue::products;
use crate::foundation::transaction::Tx;
use crate::notifying::{messaging, notifications, webhooks};
use crate::operating::audit;
use crate::operating::audit::{Action, Actor, AuditEvent};
use crate::people::accounts::DueAccount;
use crate::people::{accounts, follows, profiles, seller_details};
use crate::{AccountId, Entry, FatalError};

/// Deletes at most so many rows that belong to an account, and returns their number.
type Forget = fn(&mut Tx, &Entry, AccountId, usize) -> Result<usize, FatalError>;

/// What closed accounts leave, besides follow relationships.
const MODULES: [Forget; 14] = [
    accounts::forget,
    notifications::forget,
    messaging::forget,
    crate::notifying::creator_messages::forget,
    webhooks::forget,
    profiles::forget,
    crate::people::handles::forget,
    crate::selling::orders::forget,
    crate::selling::shipping::forget,
    seller_details::forget,
    crate::selling::drop_defaults::forget,
    crate::selling::discounts::forget,
    products::forget,
    follows::forget_history,
];

/// Does at most `limit` operations for the first account that is due. Returns their number, 0 if none is due. When
/// nothing is left of a closed account, the audit trail says so.
pub(super) fn forget(tx: &mut Tx, entry: &Entry, limit: usize) -> Result<usize, FatalError> {
    let Some(due) = accounts::first_due(tx, entry.now)? else { return Ok(0) };
    if accounts::is_open(tx, due.id)? {
        accounts::end_former_email(tx, entry, due.id)?;
        accounts::delete_due(tx, due.at, due.id);
        return Ok(1);
    }
    let (mut done, after) = follows::forget(tx, entry, due.id, due.after, limit)?;
    if after != due.after {
        accounts::put_due(tx, DueAccount { after, ..due });
    }
    for forget_rows in MODULES {
        done += forget_rows(tx, entry, due.id, limit - done)?;
    }
    if done > 0 {
        return Ok(done);
    }
    accounts::delete_due(tx, due.at, due.id);
    let (subject, detail) = (due.id.to_string(), String::new());
    let event = AuditEvent { actor: Actor::System, action: Action::AccountForgotten, subject, detail };
    audit::record(tx, entry, "clock", event)?;
    Ok(1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::pictures;
    use crate::machine::scheduler::is_due;
    use crate::machine::state_machine::testing::{Machine, account, drop, product};
    use crate::notifying::webhooks::SecretBytes;
    use crate::people::accounts::{
        AddApiKey, AddPasskey, ChangeEmail, Close, Command, Right, Role, SetSites, SignIn, get,
    };
    use crate::people::follows::{Counts, Follow};
    use crate::selling::{drops, shipping};
    use crate::storage::keys;
    use crate::{ApiKeyId, MemView, PictureId, Rejection as AnyRejection, SessionId, WebhookId};

    const CREATOR: AccountId = AccountId::from_u128(1);

    /// Creator 1 and followers 2 to 6, who have all that accounts can have.
    fn busy_creator() -> Machine {
        let mut machine = Machine::with_pictures(2);
        machine.show(1, &[1]).expect("it is stored");
        let profile = profiles::Set {
            creator_id: CREATOR,
            text: "I make lamps.".into(),
            links: vec![],
            picture: Some(PictureId::from_u128(2)),
        };
        let look = profiles::EditLook { banner: profile.picture, ..profiles::EditLook::new(profile.creator_id) };
        machine.run(profiles::Command::Set(profile)).expect("the picture is stored");
        machine.run(look).expect("the picture is stored");
        let details = seller_details::SellerDetails {
            is_trader: false,
            legal_name: "Ada".into(),
            address: None,
            email: "ada@example.com".into(),
            phone: None,
            registration: None,
        };
        let set = seller_details::Set { creator_id: CREATOR, details };
        machine.run(seller_details::Command::Set(set)).expect("the details are valid");
        let terms = crate::selling::orders::testing::code_terms(crate::selling::discounts::Benefit::FreeShipping);
        let code =
            crate::selling::discounts::CreateCode { id: crate::DiscountId::from_u128(1), creator_id: CREATOR, terms };
        machine.run(code).expect("the terms are valid");
        let defaults = crate::selling::drop_defaults::DropDefaults { tax_rate: Some(19_000), ..Default::default() };
        let set = crate::selling::drop_defaults::Set { creator_id: CREATOR, defaults };
        machine.run(crate::selling::drop_defaults::Command::Set(set)).expect("the defaults are valid");
        machine.run(drops::Command::Schedule(drop(1))).expect("the creator is allowed");
        for n in 2..=6 {
            machine.run(Command::Register(account(n, Role::Creator))).expect("the address is free");
            follow(&mut machine, n, 1).expect("it is a creator");
        }
        follow(&mut machine, 1, 2).expect("it is a creator");
        let (account_id, creator_id) = (CREATOR, CREATOR);
        let origins = vec!["https://cora.example".into()];
        let (email, verified, secret) = ("cora@new.example".into(), true, [7; 16]);
        let (refresh_hash, lifetime_ms, session_epoch) = ([1; 32], 60_000, None);
        let device = Some("Firefox on Linux".into());
        let sign_in = SignIn {
            session_id: SessionId::from_u128(1),
            account_id,
            refresh_hash,
            lifetime_ms,
            session_epoch,
            device,
        };
        let key = AddApiKey {
            account_id,
            key_id: ApiKeyId::from_u128(1),
            name: "Till".into(),
            secret_hash: [1; 32],
            rights: Right::Sell.bit(),
            per_minute: 60,
            lifetime_ms: None,
            creator_id: None,
            helper: None,
        };
        let passkey = AddPasskey {
            account_id,
            id: vec![1; 16],
            public_key: vec![1; 77],
            name: "Phone".into(),
            sign_count: 0,
            challenged_at: machine.now,
        };
        let endpoint = webhooks::Create {
            endpoint_id: WebhookId::from_u128(1),
            creator_id,
            url: "https://example.com".into(),
            events: vec![],
            secret: SecretBytes(vec![1; 32]),
            discord: None,
        };
        let read = notifications::MarkRead { account_id, through: (1, 0) };
        let channels = messaging::SetChannels { account_id, mail_off: u32::MAX, push_off: 0 };
        for command in [
            crate::Command::from(Command::SetSites(SetSites { creator_id, origins })),
            Command::ChangeEmail(ChangeEmail { account_id, email, verified, secret }).into(),
            Command::SignIn(sign_in).into(),
            Command::AddApiKey(key).into(),
            Command::AddPasskey(passkey).into(),
            webhooks::Command::Create(endpoint).into(),
            notifications::Command::MarkRead(read).into(),
            messaging::Command::SetChannels(channels).into(),
        ] {
            machine.run(command).expect("the creator is allowed");
        }
        let message = crate::notifying::creator_messages::SendMessage {
            message_id: crate::MessageId::from_u128(1),
            creator_id,
            audience: Default::default(),
            content: crate::notifying::creator_messages::Content {
                subject: "Lamps".into(),
                text: "There are more.".into(),
            },
            is_test: false,
            delay_ms: 60_000,
        };
        machine.run(message).expect("it is the first");
        let message_id = crate::MessageId::from_u128(1);
        machine.run(messaging::RecordMessage { message_id, sent: vec![CREATOR], queue: vec![] }).expect("it is one");
        let change = messaging::NewsChange::LeaveAll;
        machine.run(messaging::ChangeNews { accounts: vec![CREATOR], change }).expect("it is one");
        machine.request_mail(1, 1, messaging::Kind::ResetPassword);
        let delivery = messaging::InvitationDelivery { sent: 1, ..Default::default() };
        let key = keys::of_id(keys::INVITATION_DELIVERY, CREATOR.bytes());
        machine.view.0.insert(key.to_vec(), crate::storage::codec::encode(&delivery));
        let (order_id, drop_id) = (crate::OrderId::from_u128(1), drop(1).drop_id);
        let place = crate::selling::orders::PlaceOrder {
            order_id,
            buyer_id: CREATOR,
            drop_id,
            sku: None,
            quantity: 1,
            sources: None,
            metadata: None,
        };
        let terms = crate::machine::state_machine::testing::payment_terms();
        machine
            .run(crate::books::payments::Command::PlaceAndPay(crate::books::payments::PlaceAndPay { place, terms }))
            .expect("it is live");
        machine
            .report(1, crate::books::payments::Outcome::Refused { code: "card_declined".into() })
            .expect("it is current");
        let step = shipping::Step { at: machine.now, kind: shipping::StepKind::Collected, by: Some("Kim".into()) };
        let key = keys::of_ids(keys::DELIVERY_STEPS, CREATOR.bytes(), order_id.bytes());
        machine.view.0.insert(key.to_vec(), crate::storage::codec::encode(&vec![step]));
        machine.now.0 += 1;
        machine
    }

    fn follow(machine: &mut Machine, follower: u128, creator: u128) -> Result<crate::Reply, AnyRejection> {
        let (follower_id, creator_id) = (AccountId::from_u128(follower), AccountId::from_u128(creator));
        machine.run(follows::Command::Follow(Follow { follower_id, creator_id }))
    }

    fn close(machine: &mut Machine, account_id: AccountId) {
        machine.run(Command::Close(Close { account_id })).expect("it exists");
    }

    /// The kinds of rows that belong to the creator.
    fn kinds_of_rows(view: &MemView) -> Vec<u8> {
        let is_own = |prefix: &u8| view.0.keys().any(|key| key.starts_with(&keys::of_id(*prefix, CREATOR.bytes())));
        let mut kinds: Vec<u8> = keys::OF_ACCOUNT.into_iter().filter(is_own).collect();
        kinds.sort();
        kinds
    }

    fn is_left(view: &MemView) -> bool {
        let later = crate::Timestamp(u64::MAX - 1);
        !notifications::list_until(view, CREATOR, later, 1).expect("in-memory reads do not fail").is_empty()
    }

    #[test]
    fn closed_creator_is_forgotten_in_ticks_of_any_size() {
        let mut all = keys::OF_ACCOUNT;
        all.sort();
        for budget in [1, 2, 7, 1_000] {
            let mut machine = busy_creator();
            assert_eq!(kinds_of_rows(&machine.view), all);
            assert!(is_left(&machine.view), "the drop was announced");
            close(&mut machine, CREATOR);
            let closed = get(&machine.view, CREATOR).expect("in-memory reads do not fail").expect("its row stays");
            assert_eq!((closed.email.as_str(), closed.display_name.as_str()), ("", "Account 1"), "receipts name it");
            let mut ticks = 0;
            while is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
                machine.tick_with(budget);
                ticks += 1;
            }
            assert!(budget == 1_000 || ticks > 1, "{ticks} ticks of {budget}");
            assert!(kinds_of_rows(&machine.view).is_empty() && !is_left(&machine.view));
            let forgotten = audit::after(&machine.view, 0, 99).expect("in-memory reads do not fail");
            let forgotten = forgotten.iter().filter(|record| record.action == Action::AccountForgotten);
            assert_eq!(forgotten.map(|record| record.subject.clone()).collect::<Vec<_>>(), [CREATOR.to_string()]);
            for n in 2..=6 {
                let counts = follows::counts(&machine.view, AccountId::from_u128(n));
                assert_eq!(counts.ok(), Some(Counts::default()));
            }
            assert_eq!((machine.event_count("Unfollowed"), machine.event_count("Retired")), (0, 1));
            let shown = pictures::list(&machine.view, None, 9).expect("in-memory reads do not fail");
            assert_eq!(shown.iter().map(|picture| picture.uses).collect::<Vec<_>>(), [0, 0]);
        }
    }

    #[test]
    fn addresses_of_a_closed_account_are_free_and_begin_anew() {
        let mut machine = busy_creator();
        close(&mut machine, CREATOR);
        let before = machine.last.clone();
        close(&mut machine, CREATOR);
        assert_eq!(machine.last.result, before.result, "it is closed already");
        for (n, email) in [(11, "account-1@example.com"), (12, "cora@new.example")] {
            let again = accounts::Register { email: email.into(), ..account(n, Role::Buyer) };
            machine.run(Command::Register(again)).expect("the address is free");
        }
        assert_eq!(accounts::is_site(&machine.view, "https://cora.example").ok(), Some(false));
        for refused in [
            Command::Enable(accounts::Enable { account_id: CREATOR }),
            Command::SetRole(accounts::SetRole { account_id: CREATOR, role: Role::Creator }),
            Command::ChangePassword(accounts::ChangePassword {
                account_id: CREATOR,
                password_hash: "new".into(),
                keep: None,
                password_check: None,
                by_mail: None,
            }),
            Command::Close(Close { account_id: AccountId::from_u128(99) }),
        ] {
            assert_eq!(machine.run(refused), Err(accounts::Rejection::AccountNotFound.into()));
        }
        assert_eq!(follow(&mut machine, 3, 1).map(|_| ()), Ok(()), "it follows still, until a tick");
        assert_eq!(follow(&mut machine, 11, 1), Err(follows::Rejection::CreatorNotFound.into()));
        let create = products::Command::Create(product(2, 1));
        assert_eq!(machine.run(create), Err(accounts::Rejection::Disabled.into()));
    }

    #[test]
    fn closed_account_in_a_waitlist_is_passed_over() {
        let mut machine = Machine::with_drop(1);
        machine.place(1, 9, 1).expect("there is one");
        for (order, buyer) in [(101, 1), (102, 2)] {
            machine.join(order, buyer, 1).expect("it is sold out");
        }
        let account_id = machine.buyer(1);
        let register = accounts::Register { account_id, ..account(1_001, Role::Buyer) };
        machine.run(Command::Register(register)).expect("the address is free");
        close(&mut machine, account_id);
        machine.tick();
        machine.cancel(1, 9).expect("it is reserved");
        assert_eq!((machine.order(102).buyer_id, machine.waiting()), (machine.buyer(2), vec![]));
    }
}

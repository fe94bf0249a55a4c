//! Random histories: the proposals of leaders for a small shop.

use std::fmt;

use livedrop_domain::books::sandbox;
use livedrop_domain::notifying::webhooks;
use livedrop_domain::operating::members;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::selling::drops;
use livedrop_domain::storage::state_version;
use livedrop_domain::{AccountId, Command, Idempotency};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::strategy::Union;

use crate::replay::commands::{self, commands, register};

/// What a leader proposes as one log entry.
#[derive(Clone)]
pub struct Proposal {
    /// The time since the previous proposal; negative if the clock of another leader is behind.
    pub later_ms: i64,
    /// The number of preceding log entries without commands.
    pub blank_entries: u64,
    pub requests: Vec<TestRequest>,
}

#[derive(Debug, Clone)]
pub struct TestRequest {
    pub idempotency: Option<Idempotency>,
    pub command: Command,
}

impl Proposal {
    /// Every other long gap is an outage.
    pub fn ends_outage(&self) -> bool {
        self.later_ms >= livedrop_domain::selling::outages::SILENCE_MS as i64 && self.later_ms % 2 == 1
    }
}

/// One line per request, to make failing histories readable.
impl fmt::Debug for Proposal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let outage = if self.ends_outage() { "an outage and " } else { "" };
        write!(f, "{} ms later, after {outage}{} blank entries:", self.later_ms, self.blank_entries)?;
        self.requests.iter().try_for_each(|request| match &request.idempotency {
            Some(key) => {
                let (account, key, body) = (key.account, key.key_hash[0], key.body_hash[0]);
                write!(f, "\n  {:?} with key {key} of {account}, body {body}", request.command)
            }
            None => write!(f, "\n  {:?}", request.command),
        })
    }
}

/// A shop that is set up, followed by random proposals. One in four is about a waiting room.
pub fn history() -> impl Strategy<Value = Vec<Proposal>> {
    let later = commands().into_iter().map(|(weight, command)| (weight, vec(proposal(command), 1..60).boxed()));
    let shop = (setup_requests(), Union::new_weighted(later.collect()));
    prop_oneof![3 => shop.prop_map(after_setup), 1 => room_history()]
}

/// A history in which most commands are about the entrants and waiters of one drop.
pub fn room_history() -> impl Strategy<Value = Vec<Proposal>> {
    let setup = commands::room_setup()
        .prop_map(|commands| commands.into_iter().map(|command| TestRequest { idempotency: None, command }).collect());
    (setup, vec(proposal(commands::room_commands()), 1..60)).prop_map(after_setup)
}

fn after_setup((setup, later): (Vec<TestRequest>, Vec<Proposal>)) -> Vec<Proposal> {
    let mut history = vec![Proposal { later_ms: 0, blank_entries: 0, requests: setup }];
    history.extend(later);
    history
}

/// Two creators with a product each, two buyers, two live drops of the first creator and one with a draw, a paid order,
/// some pictures, a payment intent and a webhook endpoint, with any supported state version, mostly the latest. The
/// buyers share a mailbox, and sometimes the second drop and the draw are protected. The second drop may be the early access
/// of a third or a timed edition, have its own checkout, or pay into an account that the gateway has restricted since.
/// Sometimes the drops have carts, and then a second order, which may be paid too, joins the parcel of the first.
fn setup_requests() -> impl Strategy<Value = Vec<TestRequest>> {
    let drops = (commands::schedule(1), commands::schedule(2), commands::drop_with_draw());
    let version = prop_oneof![2 => Just(state_version::LATEST), 1 => 1..state_version::LATEST];
    let kinds = (prop::bool::weighted(0.3), prop::bool::weighted(0.35));
    (drops, version, kinds).prop_map(|((mut one, mut other, mut drawn), version, (is_protected, has_carts))| {
        let is_early_access = other.hold_ms % 4 == 0;
        let mut opening = vec![members::Command::ActivateVersion(members::ActivateVersion { version }).into()];
        for n in [1, 2] {
            opening.push(register(n, &format!("creator-{n}@example.com"), Role::Creator));
            opening.push(commands::create(n, n, 4_999, vec![]));
        }
        for n in [3, 4] {
            opening.push(register(n, &format!("buyer+{n}@example.com"), Role::Buyer));
        }
        let account_id = AccountId::from_u128(1);
        opening.push(accounts::Command::VerifyEmail(accounts::VerifyEmail { account_id }).into());
        if is_protected {
            for account_id in [2, 3, 4].map(AccountId::from_u128) {
                opening.push(accounts::Command::VerifyEmail(accounts::VerifyEmail { account_id }).into());
            }
            let terms = drops::NewTerms { verified_email: Some(true), per_card: Some(true), ..Default::default() };
            (other.terms, drawn.terms) = (Some(terms.clone()), Some(terms));
        }
        if has_carts {
            opening.push(commands::second_product());
            let terms = Some(drops::NewTerms { ships_to: Some(commands::rates(1)), ..Default::default() });
            let per_customer_limit = one.per_customer_limit * 6;
            one = commands::with_cart(drops::Schedule { terms, per_customer_limit, ..one });
            (other, drawn) = (commands::with_cart(other), commands::with_cart(drawn));
        }
        if other.hold_ms % 16 == 1 {
            (other.options.timed_edition, other.low_stock_threshold) = (Some(true), 0);
            other.ends_at = Some(livedrop_domain::Timestamp(600_000));
        }
        if other.hold_ms % 16 == 3 {
            other.options.checkout_url = Some("https://example.com/pay".into());
        }
        let is_restricted = other.hold_ms % 16 == 5;
        let pays_second_order = has_carts && other.hold_ms.is_multiple_of(5);
        for drop in [&mut one, &mut other] {
            drop.options.payment_methods = Some(livedrop_domain::books::payments::Methods::ALL);
            drop.options.methods_despite_card_limit = Some(drop.hold_ms.is_multiple_of(2));
        }
        let one = drops::Schedule { starts_at: None, ends_at: None, ..one };
        opening.extend(commands::connected_creator());
        let other = commands::direct(drops::Schedule { starts_at: None, ..other });
        opening.extend([one, drawn].map(|drop| drops::Command::Schedule(drop).into()));
        match is_early_access {
            true => opening.extend(as_early_access(other)),
            false => opening.push(drops::Command::Schedule(other).into()),
        }
        opening.extend(if has_carts { commands::paid_cart() } else { commands::paid_order() });
        if pays_second_order {
            opening.extend(commands::successful_payment(2));
        }
        if is_restricted {
            opening.push(commands::restriction());
        }
        opening.extend(commands::stored_pictures());
        opening.push(sandbox::Command::Create(commands::intent(1)).into());
        opening.push(webhooks::Command::Create(commands::endpoint(1)).into());
        opening.into_iter().map(|command| TestRequest { idempotency: None, command }).collect()
    })
}

/// Schedules a main drop, and this drop as its early access, which all accounts unlock.
fn as_early_access(drop: drops::Schedule) -> Vec<Command> {
    let (drop_id, main_id, code) = (drop.drop_id, livedrop_domain::DropId::from_u128(3), [7; 16]);
    let starts_at = Some(livedrop_domain::Timestamp(15_000));
    let main = drops::Schedule { drop_id: main_id, starts_at, ends_at: None, ..drop.clone() };
    let terms = Some(drops::NewTerms { code: Some(code), ..drop.terms.clone().unwrap_or_default() });
    let all_units = drops::UnitsFrom { drop_id: main_id, items: drop.items.clone() };
    let takes_all = drop.hold_ms.is_multiple_of(3) && drop.options.timed_edition.is_none();
    let units_from = takes_all.then(|| Box::new(all_units));
    let early = drops::Schedule { main_drop_id: Some(main_id), ends_at: None, terms, units_from, ..drop };
    let unlock = |n| livedrop_domain::selling::orders::Unlock { drop_id, account_id: AccountId::from_u128(n), code };
    let unlocks = (0..6).map(|n| livedrop_domain::selling::orders::Command::Unlock(unlock(n)).into());
    [main, early].map(|drop| drops::Command::Schedule(drop).into()).into_iter().chain(unlocks).collect()
}

fn proposal(command: BoxedStrategy<Command>) -> impl Strategy<Value = Proposal> {
    let later_ms = prop_oneof![
        40 => 0..2_000_i64,
        4 => 20_000..70_000_i64,
        1 => 3_600_000..7_200_000_i64,
        1 => 86_000_000..90_000_000_i64,
        1 => 600_000_000..610_000_000_i64,
        2 => -600_000..0_i64,
    ];
    let blank_entries = prop_oneof![60 => Just(0), 8 => 1..4_u64, 1 => 90_000..110_000_u64];
    (later_ms, blank_entries, vec(test_request(command), 0..8))
        .prop_map(|(later_ms, blank_entries, requests)| Proposal { later_ms, blank_entries, requests })
}

/// Few keys of few accounts, so that they are reused, sometimes with another body.
fn test_request(command: BoxedStrategy<Command>) -> impl Strategy<Value = TestRequest> {
    let body = prop_oneof![9 => Just(0_u8), 1 => Just(1)];
    let idempotency = (0..2_u128, 0..20_u8, body).prop_map(|(account, key, body)| Idempotency {
        account: AccountId::from_u128(account),
        key_hash: [key; 16],
        body_hash: [body; 16],
    });
    (option::weighted(0.4, idempotency), command)
        .prop_map(|(idempotency, command)| TestRequest { idempotency, command })
}

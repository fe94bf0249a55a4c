//! A creator with one drop, and numbered buyers who follow her and pay.

use livedrop_consensus::backend::Backend;
use livedrop_domain::books::payments::{self, Gateway, Outcome, Pay, PaymentTerms, Report};
use livedrop_domain::notifying::messaging::{Command, Enqueue, Kind, NewBroadcast};
use livedrop_domain::people::accounts::{self, Register, Role, VerifyEmail};
use livedrop_domain::people::follows::{self, Follow};
use livedrop_domain::{AccountId, DropId, OrderId, Timestamp};

use crate::{CREATOR, FakeBackend};

/// Thursday, 4 March 2027, 17:00 UTC.
pub const NOW: Timestamp = Timestamp(1_804_179_600_000);

pub const DROP: DropId = DropId::from_u128(1);

/// A creator, a drop, and buyers who have confirmed their addresses.
pub fn backend(buyers: u128) -> FakeBackend {
    let backend = FakeBackend::at(NOW);
    backend.add_product();
    backend.add_drop(DROP, 100);
    for n in 1..=buyers {
        let (account_id, email) = (buyer(n), format!("ben-{n}@example.com"));
        let (display_name, role, password_hash) = ("Ben".to_owned(), Role::Buyer, String::new());
        let register = Register { account_id, email, display_name, role, password_hash, language: None };
        backend.execute(accounts::Command::Register(register));
        backend.execute(accounts::Command::VerifyEmail(VerifyEmail { account_id }));
    }
    backend
}

pub fn buyer(n: u128) -> AccountId {
    AccountId::from_u128(100 + n)
}

/// The first buyers follow the creator.
pub fn follow(backend: &FakeBackend, buyers: u128) {
    for n in 1..=buyers {
        backend.execute(follows::Command::Follow(Follow { follower_id: buyer(n), creator_id: CREATOR }));
    }
}

/// Broadcasts that were not sent yet. The worker starts behind them.
pub fn announce(backend: &FakeBackend, news: &[(DropId, AccountId, Kind)]) {
    let broadcast =
        |(drop_id, creator_id, kind)| NewBroadcast { drop_id, creator_id, kind, by_mail: true, starts_after: None };
    let broadcasts = news.iter().copied().map(broadcast).collect();
    backend.execute(Command::Enqueue(Enqueue { from: None, through: backend.applied(), mails: vec![], broadcasts }));
}

pub fn pay(backend: &FakeBackend, n: u128) {
    let (order_id, buyer_id) = (OrderId::from_u128(n), buyer(n));
    let (gateway, method) = (Gateway::Sandbox, "pm_card_ok".to_owned());
    let terms = PaymentTerms {
        gateway,
        method,
        hold_ms: 60_000,
        give_up_ms: 60_000,
        hold_on_decline: None,
        return_url: None,
        listed: None,
        filters_list: None,
        accepted_terms: None,
    };
    backend.execute(payments::Command::Pay(Pay { order_id, buyer_id, terms }));
    for (attempt, result) in [(1, Outcome::Created { intent_id: format!("pi_{n}") }), (2, Outcome::Succeeded)] {
        backend.execute(payments::Command::Report(Report { order_id, attempt, result }));
    }
}

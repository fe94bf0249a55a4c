//! A fake payment gateway with the guarantees of a real one: it charges an intent at most once, cancels no charged one,
//! and refunds once per key. It does not deduplicate creations: unconfirmed intents charge nothing. Its
//! banks can approve a redirect after it was cancelled.

use std::collections::BTreeMap;

use livedrop_domain::OrderId;
use livedrop_domain::books::payments::{Method, Outcome, RefundOutcome};

/// The behaviour of a card.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Card {
    Approves,
    Declines,
    RequiresAction,
    StaysProcessing,
    /// Not a card, if the intent is created with it.
    Redirects,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    NotConfirmed,
    Declined,
    RequiresAction,
    Processing,
    Succeeded,
    Canceled,
    CanceledAtBank,
}

#[derive(Debug)]
struct Intent {
    order: OrderId,
    amount: u64,
    state: State,
    has_redirect: bool,
}

/// Identifies a refund: its order, its number, and the attempt.
pub type RefundKey = (OrderId, u32, u32);

#[derive(Debug, Default)]
pub struct Gateway {
    intents: Vec<Intent>,
    /// By key: whether it succeeded, and the amount.
    refunds: BTreeMap<RefundKey, (bool, u64)>,
    /// Without those that followed a cancellation.
    charges: Vec<OrderId>,
}

impl Gateway {
    pub fn create(&mut self, order: OrderId, amount: u64, card: Card) -> Outcome {
        if card == Card::Declines {
            return Outcome::Refused { code: "no_such_method".into() };
        }

        let intent_id = format!("pi_{}", self.intents.len());
        let has_redirect = card == Card::Redirects;
        self.intents.push(Intent { order, amount, state: State::NotConfirmed, has_redirect });
        if has_redirect {
            Outcome::CreatedWithMethod { intent_id, method: Method::Ideal }
        } else {
            Outcome::Created { intent_id }
        }
    }

    pub fn confirm(&mut self, id: &str, card: Card) -> Outcome {
        let intent = &mut self.intents[index(id)];
        if matches!(intent.state, State::NotConfirmed | State::Declined) {
            intent.state = match card {
                _ if intent.has_redirect => State::RequiresAction,
                Card::Approves | Card::Redirects => State::Succeeded,
                Card::Declines => State::Declined,
                Card::RequiresAction => State::RequiresAction,
                Card::StaysProcessing => State::Processing,
            };
            if intent.state == State::Succeeded {
                self.charges.push(intent.order);
            }
        }
        self.get(id)
    }

    pub fn cancel(&mut self, id: &str) -> Outcome {
        let intent = &mut self.intents[index(id)];
        if intent.has_redirect && intent.state == State::RequiresAction {
            intent.state = State::CanceledAtBank;
        } else if !matches!(intent.state, State::Processing | State::Succeeded | State::CanceledAtBank) {
            intent.state = State::Canceled;
        }
        self.get(id)
    }

    pub fn get(&self, id: &str) -> Outcome {
        match self.intents[index(id)].state {
            State::NotConfirmed => Outcome::NotConfirmed,
            State::Declined => Outcome::Declined { code: "card_declined".into() },
            State::RequiresAction => Outcome::ActionRequired { url: format!("https://example.com/{id}") },
            State::Processing => Outcome::Processing,
            State::Succeeded => Outcome::Succeeded,
            State::Canceled | State::CanceledAtBank => Outcome::Canceled,
        }
    }

    pub fn refund(&mut self, key: RefundKey, amount: u64, card: Card) -> RefundOutcome {
        match self.refunds.entry(key).or_insert((card != Card::Declines, amount)).0 {
            true => RefundOutcome::Done { refund_id: format!("re_{}_{}", key.1, key.2) },
            false => RefundOutcome::Failed { code: "card_expired".into() },
        }
    }

    /// Finishes all authentications and pending charges.
    pub fn settle(&mut self, succeeds: bool) {
        for intent in &mut self.intents {
            if matches!(intent.state, State::RequiresAction | State::Processing) {
                intent.state = if succeeds { State::Succeeded } else { State::Declined };
                self.charges.extend(succeeds.then_some(intent.order));
            } else if intent.state == State::CanceledAtBank {
                intent.state = if succeeds { State::Succeeded } else { State::Canceled };
            }
        }
    }

    pub fn may_approve_late(&self) -> bool {
        self.intents.iter().any(|intent| intent.state == State::CanceledAtBank)
    }

    pub fn charges(&self, order: OrderId) -> usize {
        self.charges.iter().filter(|charged| **charged == order).count()
    }

    pub fn charged(&self, order: OrderId) -> u64 {
        let succeeded = self.intents.iter().filter(|it| it.order == order && it.state == State::Succeeded);
        succeeded.map(|intent| intent.amount).sum()
    }

    pub fn refunded(&self, order: OrderId) -> u64 {
        let done = self.refunds.iter().filter(|((of, ..), (done, _))| *of == order && *done);
        done.map(|(_, (_, amount))| amount).sum()
    }
}

fn index(id: &str) -> usize {
    id.strip_prefix("pi_").and_then(|number| number.parse().ok()).expect("an intent id of this gateway")
}

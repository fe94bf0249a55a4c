//! Decides which commands go first when not all fit into a batch.

use livedrop_domain::books::payments;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::{draws, orders, shipping, waitlist};
use livedrop_domain::{Command, DropId};

/// Where a command waits. Within a lane, commands keep their order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Lane {
    /// What a buyer needs to pay for what she holds, and what keeps the cluster running. It goes first.
    Urgent,
    /// New holds and places in one drop. Drops take turns, so that a crowd delays only itself.
    Drop(DropId),
    /// New guests, of which a crowd brings thousands. They take one turn beside the drops.
    Guests,
    /// Everything else, which also takes one turn.
    Other,
    /// The batches of other nodes, which have chosen their commands in the same way.
    Forwarded,
}

impl Lane {
    pub(super) fn of(command: &Command) -> Self {
        match command {
            Command::Orders(orders::Command::Place(place)) => Lane::Drop(place.drop_id),
            Command::Orders(orders::Command::PlaceAsGuest(tap)) => Lane::Drop(tap.place.drop_id),
            Command::Payments(payments::Command::PlaceAndPay(purchase)) => Lane::Drop(purchase.place.drop_id),
            Command::Payments(payments::Command::PlaceAndPayAmount(priced)) => {
                Lane::Drop(priced.purchase.place.drop_id)
            }
            Command::Waitlist(waitlist::Command::Join(join)) => Lane::Drop(join.drop_id),
            Command::Draws(draws::Command::Enter(enter)) => Lane::Drop(enter.drop_id),
            Command::Accounts(accounts::Command::RegisterGuest(_)) => Lane::Guests,
            Command::Payments(_)
            | Command::Sandbox(_)
            | Command::Shipping(shipping::Command::SetAddress(_) | shipping::Command::SetPickup(_))
            | Command::Orders(orders::Command::LeaveParcel(_) | orders::Command::TakeOver(_))
            | Command::Accounts(accounts::Command::CorrectEmail(_))
            | Command::Scheduler(_)
            | Command::Members(_) => Lane::Urgent,
            _ => Lane::Other,
        }
    }
}

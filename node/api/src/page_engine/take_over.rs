//! Moves a guest's orders and places to another account.

use livedrop_consensus::backend::{Versioned, read_state};
use livedrop_domain::people::accounts;
use livedrop_domain::selling::orders::{self, Order, Status, TakeOver, TakeOverKind};
use livedrop_domain::selling::waitlist::{self, TakeOverPlace};
use livedrop_domain::{AccountId, FatalError, OrderId, View};
use livedrop_pages_interface::engine::{Belongings, GuestOrderStage, LinkedOrder};

use crate::context::Context;
use crate::problem::Problem;
use crate::{AppState, error_codes, ids};

/// A sign-in looks at this many of a guest's newest orders, and at as many drops in which it waits.
const MOVED_MAX: usize = 20;

pub struct Move<'a> {
    pub state: &'a AppState,
    pub context: &'a Context,
    pub guest_id: AccountId,
    pub account_id: AccountId,
}

impl Move<'_> {
    /// Returns the ids of the orders that have lost units.
    pub async fn carry_out(&self, what: Belongings<'_>) -> Result<Versioned<Vec<String>>, Problem> {
        let (id, kind) = match what {
            Belongings::CartsAndPlaces => return self.carts_and_places().await,
            Belongings::Cart(id) | Belongings::LinkedCart(id) => (id, TakeOverKind::BareCart),
            Belongings::Purchase(id) => {
                self.state.count_mail_request(self.context.client).await?;
                (id, TakeOverKind::Purchase { mail_id: ids::mail(self.state.now()) })
            }
        };

        let order_id = id.parse().map_err(|_| Problem::not_found("order"))?;
        let mut reduced = Versioned { value: Vec::new(), index: 0 };
        self.order(order_id, Some(kind), &mut reduced).await?;
        Ok(reduced)
    }

    async fn carts_and_places(&self) -> Result<Versioned<Vec<String>>, Problem> {
        let Move { state, context, guest_id, account_id } = *self;
        state.backend.linearizable().await?;

        // The places move first, so that no offer goes to the guest after its orders were read.
        let places = read_state(&*state.backend, |view| {
            let newest = orders::of_buyer(view, guest_id, None, MOVED_MAX)?;
            if newest.iter().any(|order| order.status.is_paid()) {
                return Ok(Vec::new());
            }
            waitlist::drops_of_guest(view, guest_id, MOVED_MAX)
        })?;
        for drop_id in &places.value {
            let command = TakeOverPlace { drop_id: *drop_id, guest_id, account_id };
            match state.propose(&context.request_id, command).await {
                Ok(_) => {}
                Err(problem) if stays_with_guest(&problem) => {}
                Err(problem) => return Err(problem),
            }
        }
        if !places.value.is_empty() {
            state.backend.linearizable().await?;
        }

        let newest = read_state(&*state.backend, |view| orders::of_buyer(view, guest_id, None, MOVED_MAX))?;
        let mut reduced = Versioned { value: Vec::new(), index: newest.index };
        for order in newest.value.iter().filter(|order| matches!(order.status, Status::Reserved | Status::Expired)) {
            match self.order(order.id, None, &mut reduced).await {
                Ok(()) => {}
                Err(problem) if stays_with_guest(&problem) => reduced.index = problem.index().unwrap_or(reduced.index),
                Err(problem) => return Err(problem),
            }
        }
        Ok(reduced)
    }

    async fn order(
        &self,
        order_id: OrderId,
        kind: Option<TakeOverKind>,
        reduced: &mut Versioned<Vec<String>>,
    ) -> Result<(), Problem> {
        let command = TakeOver { order_id, guest_id: self.guest_id, account_id: self.account_id, kind };
        let (released_units, index) = self.state.propose(&self.context.request_id, command).await?;

        reduced.index = index;
        if released_units > 0 {
            reduced.value.push(order_id.to_string());
        }
        Ok(())
    }
}

/// Whether another tab was faster, or a rule keeps something from moving. Neither may stop the sign-in.
fn stays_with_guest(problem: &Problem) -> bool {
    [&error_codes::NOT_FOUND, &error_codes::WRONG_STATUS, &error_codes::MAILBOX_LIMIT_REACHED].contains(&problem.code())
}

/// The unconfirmed guest who has an order.
pub async fn guest_of(state: &AppState, order_id: &str) -> Result<AccountId, Problem> {
    match read_order(state, order_id).await?.value {
        Some((order, true)) => Ok(order.buyer_id),
        _ => Err(Problem::not_found("order")),
    }
}

pub async fn find_order(state: &AppState, order_id: &str) -> Result<Versioned<LinkedOrder>, Problem> {
    let Versioned { value: found, index } = read_order(state, order_id).await?;
    let value = match found {
        None => LinkedOrder::Unknown,
        Some((_, false)) => LinkedOrder::OfAccount,
        Some((order, true)) => LinkedOrder::OfGuest { drop_id: order.drop_id.to_string(), stage: stage(order.status) },
    };
    Ok(Versioned { value, index })
}

pub fn find_holder(state: &AppState, drop_id: &str, units: u64) -> Result<Versioned<Option<String>>, Problem> {
    let drop_id = drop_id.parse().map_err(|_| Problem::not_found("drop"))?;
    let Versioned { value: newest, index } =
        read_state(&*state.backend, |view| orders::of_drop(view, drop_id, None, 1))?;

    let holds_units =
        |order: &Order| matches!(order.status, Status::Reserved | Status::Paying) && u64::from(order.units()) == units;
    let holder = newest.into_iter().map(|(_, order)| order).find(holds_units);
    Ok(Versioned { value: holder.map(|order| order.id.to_string()), index })
}

fn stage(status: Status) -> GuestOrderStage {
    match status {
        Status::Reserved => GuestOrderStage::Reserved,
        Status::Paying => GuestOrderStage::Paying,
        Status::Confirmed | Status::Refunding | Status::Refunded => GuestOrderStage::Paid,
        Status::Cancelled | Status::Expired | Status::Failed => GuestOrderStage::Released,
    }
}

/// An order, and whether its buyer is an unconfirmed guest. The link may be opened a moment after the order was placed.
async fn read_order(state: &AppState, order_id: &str) -> Result<Versioned<Option<(Order, bool)>>, Problem> {
    let Ok(id) = order_id.parse::<OrderId>() else {
        return Ok(Versioned { value: None, index: state.backend.applied() });
    };

    state.backend.linearizable().await?;
    let read = |view: &dyn View| -> Result<_, FatalError> {
        let Some(order) = orders::get(view, id)? else { return Ok(None) };
        let buyer = accounts::get(view, order.buyer_id)?;
        let is_of_guest = buyer.is_some_and(|buyer| buyer.is_unconfirmed_guest() && buyer.disabled_at.is_none());
        Ok(Some((order, is_of_guest)))
    };
    Ok(read_state(&*state.backend, read)?)
}

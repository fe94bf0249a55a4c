//! The creator whom a payment is for. Creators take turns wherever payments wait.

use livedrop_domain::selling::{drops, orders};
use livedrop_domain::{AccountId, FatalError, OrderId, View};

/// The work that is for no particular creator shares the turns of `None`.
pub type Payee = Option<AccountId>;

tokio::task_local! {
    static CURRENT: Payee;
}

pub fn of_order(view: &dyn View, id: OrderId) -> Result<Payee, FatalError> {
    let Some(order) = orders::get(view, id)? else { return Ok(None) };
    Ok(drops::get(view, order.drop_id)?.map(|drop| drop.creator_id))
}

/// Makes the calls of `work` in the turns of a creator. A request itself names none, unless the shop uses Connect.
pub(crate) fn on_behalf_of<F: Future>(payee: Payee, work: F) -> impl Future<Output = F::Output> {
    CURRENT.scope(payee, work)
}

pub(crate) fn current() -> Payee {
    CURRENT.try_with(|payee| *payee).unwrap_or_default()
}

//! At state version 6 each order of a parcel is corrected by a command of its own, within its country and its rates.

use livedrop_domain::orders::{self, Status};
use livedrop_domain::shipping::{self, CorrectAddress};
use livedrop_domain::{AccountId, Location, OrderId, Rejection, Request, View};
use livedrop_proto::rest::models::ShippingAddress;

use super::is_unchanged;
use crate::rest::context::Context;
use crate::rest::handlers::delivery::{decrypt_with_phone, disclosure, seal_address};
use crate::rest::problem::Problem;
use crate::rest::{AppState, consistency, into_reply};

/// Returns the log index from which all orders have the address.
pub(super) async fn correct(
    state: &AppState,
    context: &Context,
    creator_id: AccountId,
    order_id: OrderId,
    (mut address, location): (ShippingAddress, Location),
    index: u64,
) -> Result<u64, Problem> {
    let destination = (&address, location);
    let mut index = replace_address(state, context, creator_id, order_id, destination, index).await?;
    // A parcel has one address, but each order keeps its note. If this fails halfway, the same request corrects the rest.
    address.note = None;
    let destination = (&address, location);
    let read =
        |view: &dyn View| orders::get(view, order_id)?.map_or(Ok(Vec::new()), |it| orders::same_parcel(view, &it));
    let others = consistency::read_after(state, index, read).await.map_err(Problem::after_change)?.value;
    for other in others.iter().filter(|other| other.status == Status::Confirmed && other.awaits_parcel()) {
        let replaced = replace_address(state, context, creator_id, other.id, destination, index).await;
        index = replaced.map_err(Problem::after_change)?;
    }
    Ok(index)
}

/// Corrects the address of one order, unless it has this one at `index`. Returns the log index from which it does.
async fn replace_address(
    state: &AppState,
    context: &Context,
    creator_id: AccountId,
    order_id: OrderId,
    (address, Location { country, region }): (&ShippingAddress, Location),
    mut index: u64,
) -> Result<u64, Problem> {
    // A second try follows if the same request came twice at once, or a key has just ended.
    for is_last_try in [false, true] {
        // Comparing with a hidden address would confirm a guess.
        let read =
            |view: &dyn View| orders::get(view, order_id)?.map_or(Ok(None), |it| disclosure::recipient(view, &it));
        let stored = consistency::read_after(state, index, read).await?.value;
        let replaces = stored.as_ref().map(|stored| stored.address.clone());
        if decrypt_with_phone(state, order_id, stored).await?.is_some_and(|stored| is_unchanged(stored, address)) {
            break;
        }
        let address = seal_address(state, order_id, address).await?;
        let command = CorrectAddress { creator_id, order_id, country, address, replaces, region };
        let request = Request::new(context.request_id.as_str(), command);
        let outcome = state.backend.proposer().propose_traced(request, context.request_id.span).await?;
        index = outcome.index;
        use shipping::Rejection::{AddressChanged, KeyDestroyed};
        if is_last_try || !matches!(outcome.result, Err(Rejection::Shipping(AddressChanged | KeyDestroyed))) {
            into_reply::<CorrectAddress>(Ok(outcome))?;
            break;
        }
    }
    Ok(index)
}

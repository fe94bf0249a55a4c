//! The order that the link in a mail shows without a session.

use livedrop_consensus::backend::{Versioned, read_state};
use livedrop_domain::FatalError;
use livedrop_domain::books::payments;
use livedrop_domain::selling::{drops, orders};
use livedrop_proto::rest::models;
use livedrop_serializers::order_json::{named_lines, write_order};
use livedrop_workers::links;

use crate::AppState;
use crate::problem::Problem;

pub async fn read(state: &AppState, token: &str) -> Result<Versioned<Option<models::Order>>, Problem> {
    // The mail may have arrived before this node has applied what it tells.
    state.backend.linearizable().await?;
    let now = state.now();

    let read = read_state(&*state.backend, |view| {
        let Some((buyer_id, id)) = links::open_order(view, token, now)? else { return Ok(None) };
        let Some(order) = orders::get(view, id)?.filter(|order| order.buyer_id == buyer_id) else { return Ok(None) };
        let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };

        let json = write_order(&order, payments::get(view, id)?.as_ref());
        let mut shape: models::Order =
            serde_json::from_slice(&json).map_err(|error| FatalError::new("reading an order", error))?;
        shape.lines = named_lines(view, &order, &drop)?;
        Ok(Some(shape))
    })?;
    Ok(read)
}

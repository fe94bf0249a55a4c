//! Selects messages that a chat does not get. Its readers see one line after the other, so a late or a repeated one is wrong there, while
//! the program behind another webhook looks at the times.

use livedrop_domain::notifying::webhooks::{self, Delivery, Position, State};
use livedrop_domain::selling::drops::{self, Phase};
use livedrop_domain::{DropId, FatalError, View, WebhookId};
use serde_json::Value;

/// The latest deliveries to a chat, in which its last line about a drop is looked for.
const SEARCHED: usize = 50;

/// Whether a line about the stock of a drop is to be left out: it is not true any more, or the last line about this drop
/// said the same.
pub fn is_outdated(view: &dyn View, chat: WebhookId, delivery: &Delivery) -> Result<bool, FatalError> {
    let Some(drop_id) = drop_of(delivery) else { return Ok(false) };
    let Some(drop) = drops::get(view, drop_id)? else { return Ok(false) };
    let sells = drop.phase == Phase::Live && !drop.sold_out;
    let is_true = match delivery.kind.as_str() {
        "drop.sold_out" => drop.sold_out && drop.phase != Phase::Cancelled,
        "drop.restocked" => sells,
        "drop.low_stock" => sells && drop.low_stock_notified,
        _ => return Ok(false),
    };
    if !is_true {
        return Ok(true);
    }
    let is_line = |(_, other): &(Position, Delivery)| was_sent(other) && drop_of(other) == Some(drop_id);
    let last = webhooks::deliveries(view, chat, None, SEARCHED)?.into_iter().find(is_line);
    Ok(last.is_some_and(|(_, last)| last.kind == delivery.kind))
}

/// Those that were left out have an error, too.
fn was_sent(delivery: &Delivery) -> bool {
    delivery.state == State::Delivered && delivery.attempts.last().is_some_and(|last| last.error.is_none())
}

/// The drop that a line links to.
fn drop_of(delivery: &Delivery) -> Option<DropId> {
    let message: Value = serde_json::from_slice(&delivery.body).ok()?;
    let (_, id) = message["content"].as_str()?.rsplit_once("/drops/")?;
    id.parse().ok()
}

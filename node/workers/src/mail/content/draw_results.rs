//! The result of a draw: an offer for those who won, and one broadcast for the others.

use livedrop_domain::draws::Draw;
use livedrop_domain::messaging::{Broadcast, Kind};
use livedrop_domain::orders::Order;
use livedrop_domain::waitlist::{self, Position, WaitlistStatus};
use livedrop_domain::{AccountId, FatalError, Feature, View, drops, names};
use livedrop_texts::{Text, t, text};

use super::{MailContent, name, room_turns};
use crate::announcements::entrant;

/// Rewords the mail about an offer if it is for an entry in a draw or a waiting room. Other mails stay as they are.
pub(super) fn with_win(
    view: &dyn View,
    kind: Kind,
    order: &Order,
    content: Option<MailContent>,
) -> Result<Option<MailContent>, FatalError> {
    let Some(mut content) = content else { return Ok(None) };
    let entry = if kind == Kind::WaitlistOffer { entrant(view, order.drop_id, order.buyer_id)? } else { None };
    let Some(entry) = entry.filter(|entry| entry.order_id == order.id) else { return Ok(Some(content)) };
    if let Some(drop) = drops::get(view, order.drop_id)?.filter(|drop| drop.has_room()) {
        room_turns::reword(view, &mut content, (&drop, &entry), order)?;
    } else {
        let product = name(&names::product(view, order, order.product_id)?);
        content.subject = text("mail-won-subject").with("product", &product).to_string();
        content.paragraphs.insert(0, text("mail-won-text").with("product", product).to_string());
        content.reason = t("mail-draw-reason").to_owned();
    }
    Ok(Some(content))
}

/// Subject and paragraphs for an entrant after the draw. `None` for a winner, and in a broadcast that began before the
/// results: they have their own. `say` knows the names.
pub(super) fn after_draw(
    view: &dyn View,
    draw: &Draw,
    broadcast: &Broadcast,
    entrant: AccountId,
    say: &dyn Fn(&'static str) -> Text,
) -> Result<Option<(Text, Vec<Text>)>, FatalError> {
    if !Feature::DrawResults.is_active(view)? {
        return Ok(Some((say("mail-drawn-subject"), vec![say("mail-drawn-text")])));
    }
    if draw.results_at.is_none_or(|at| broadcast.created_at < at) {
        return Ok(None);
    }
    let Some(WaitlistStatus::Waiting { position, .. }) = waitlist::status(view, broadcast.drop_id, entrant)? else {
        return Ok(None);
    };
    let mut paragraphs = vec![say("mail-lost-draw-text")];
    if let Position::Exact(position) = position {
        paragraphs.push(text("mail-lost-draw-place").with("place", text("ordinal").with("number", position)));
    }
    paragraphs.push(text("mail-lost-draw-next"));
    Ok(Some((say("mail-lost-draw-subject"), paragraphs)))
}

//! The mail to a buyer whose turn it is: on a waitlist, in a draw or in a waiting room.

use livedrop_domain::draws::Entrant;
use livedrop_domain::drops::{self, Drop};
use livedrop_domain::orders::{Order, Status};
use livedrop_domain::{FatalError, MINUTE_MS, View, waitlist};
use livedrop_proto::rest::lines::OrderLine;
use livedrop_schema::order_json::named_lines;
use livedrop_texts::{t, text};

use super::order_mails::OrderMail;
use super::{MailContent, Occasion, Written, draw_news, item_label, line_label, moment};
use crate::announcements::entrant;
use crate::wording::money;

/// For a longer offer the time of day says more than the minutes.
const MINUTES_MAX: u64 = 120;
/// The mail is written a moment after the offer, which must not turn ten minutes into nine.
const WRITING_DELAY_MS: u64 = 10_000;

pub(super) fn content(occasion: &Occasion, order: &Order) -> Written {
    let Occasion { view, now, .. } = *occasion;
    if order.status != Status::Reserved || order.held_until() <= now {
        return Ok(None);
    }
    let Some(about) = OrderMail::read(view, order)? else { return Ok(None) };
    let until = moment(order.held_until(), &about.drop);
    let lines = named_lines(view, order, &about.drop)?;
    let mut rows = Vec::new();
    let held = if order.has_several_lines() {
        rows.extend(lines.iter().map(|line| (line_label(line.quantity, line), money(&line.amount()))));
        text("mail-offer-items")
    } else {
        text("mail-offer-text").with("count", order.units()).with("product", &about.product)
    };
    let mut paragraphs = vec![held.with("time", until).to_string(), time_left(order.held_until().since_ms(now))];
    paragraphs.extend(partial_picks(view, order, &lines)?);
    if let Some(sentence) = draw_news::leftovers(view, &about.drop, order.buyer_id)? {
        paragraphs.push(sentence.to_string());
    }
    let mut content = MailContent {
        button: Some((t("mail-offer-button"), format!("/orders/{}", order.id))),
        reason: t("mail-offer-reason").to_owned(),
        ..about.content("mail-offer-subject", paragraphs, rows)
    };
    match entrant(view, order.drop_id, order.buyer_id)?.filter(|entry| entry.order_id == order.id) {
        Some(entry) if about.drop.has_room() => reword_for_room(view, &mut content, &about.drop, &entry, order)?,
        Some(_) => reword_for_draw(&mut content, &about.product),
        // An entrant's later offers have other ids, and come from the same entry.
        None if waitlist::list_of(view, order.drop_id, order.buyer_id)?.is_some_and(|list| list.rank.is_some()) => {
            let reason = if about.drop.has_room() { t("mail-room-reason") } else { t("mail-draw-reason") };
            reason.clone_into(&mut content.reason);
        }
        None => {}
    }
    Ok(Some(content))
}

fn time_left(left_ms: u64) -> String {
    match (left_ms + WRITING_DELAY_MS) / MINUTE_MS {
        minutes if minutes > MINUTES_MAX => t("mail-offer-next").to_owned(),
        minutes => text("mail-offer-minutes").with("count", minutes.max(1)).to_string(),
    }
}

/// A sentence for each pick of which the order has only a part, while the buyer waits for the rest.
fn partial_picks(view: &dyn View, order: &Order, lines: &[OrderLine]) -> Result<Vec<String>, FatalError> {
    let Some(list) = waitlist::list_of(view, order.drop_id, order.buyer_id)? else { return Ok(Vec::new()) };
    let mut sentences = Vec::new();
    for pick in list.waiting().filter(|pick| pick.order_id == Some(order.id)) {
        let stock = drops::stock(view, order.drop_id)?;
        let Some(item) = stock.0.get(usize::from(pick.item)) else { continue };
        let Some(line) = lines.iter().find(|line| line.sku == item.sku) else { continue };
        let sentence = text("mail-offer-part").with("product", item_label(line));
        sentences.push(sentence.with("offered", pick.offered).with("wanted", pick.quantity).to_string());
    }
    Ok(sentences)
}

fn reword_for_draw(content: &mut MailContent, product: &str) {
    content.subject = text("mail-won-subject").with("product", product).to_string();
    content.paragraphs.insert(0, text("mail-won-text").with("product", product).to_string());
    content.reason = t("mail-draw-reason").to_owned();
}

/// Adds to the mail about an offer why it came, and how it differs from what the entrant asked for.
fn reword_for_room(
    view: &dyn View,
    content: &mut MailContent,
    drop: &Drop,
    entrant: &Entrant,
    order: &Order,
) -> Result<(), FatalError> {
    let stock = drops::stock(view, drop.id)?;
    let first_choice = stock.0.get(usize::from(entrant.item));
    let is_other = first_choice.is_some_and(|first| order.lines().all(|line| line.sku != first.sku));
    let notes = [("mail-room-other-choice", is_other), ("mail-room-price", entrant.has_price_risen(drop))];
    let notes = notes.into_iter().filter(|(_, applies)| *applies).map(|(id, _)| t(id).to_owned());
    content.paragraphs.insert(0, t("mail-room-turn").to_owned());
    content.paragraphs.extend(notes);
    content.reason = t("mail-room-reason").to_owned();
    Ok(())
}

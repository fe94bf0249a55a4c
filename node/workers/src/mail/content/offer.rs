//! The mail to a buyer whose turn it is: on a waitlist, in a draw or in a waiting room.

use livedrop_domain::draws::Entrant;
use livedrop_domain::drops::{self, Drop};
use livedrop_domain::orders::{Order, Status};
use livedrop_domain::{FatalError, View, names};
use livedrop_texts::{t, text};

use super::order_mails::OrderMail;
use super::{MailContent, Occasion, Written, moment, name};
use crate::announcements::entrant;

pub(super) fn content(occasion: &Occasion, order: &Order) -> Written {
    let Occasion { view, now, .. } = *occasion;
    if order.status != Status::Reserved || order.held_until() <= now {
        return Ok(None);
    }
    let Some(about) = OrderMail::read(view, order)? else { return Ok(None) };
    let until = moment(order.held_until(), &about.drop);
    let held = text("mail-offer-text").with("count", order.units()).with("product", &about.product).with("time", until);
    let paragraphs = vec![held.to_string(), t("mail-offer-next").to_owned()];
    let mut content = MailContent {
        button: Some((t("mail-offer-button"), format!("/orders/{}", order.id))),
        reason: t("mail-offer-reason").to_owned(),
        ..about.content("mail-offer-subject", paragraphs, Vec::new())
    };
    match entrant(view, order.drop_id, order.buyer_id)?.filter(|entry| entry.order_id == order.id) {
        Some(entry) if about.drop.has_room() => reword_for_room(view, &mut content, &about.drop, &entry, order)?,
        Some(_) => reword_for_draw(view, &mut content, order)?,
        None => {}
    }
    Ok(Some(content))
}

fn reword_for_draw(view: &dyn View, content: &mut MailContent, order: &Order) -> Result<(), FatalError> {
    let product = name(&names::product(view, order, order.product_id)?);
    content.subject = text("mail-won-subject").with("product", &product).to_string();
    content.paragraphs.insert(0, text("mail-won-text").with("product", product).to_string());
    content.reason = t("mail-draw-reason").to_owned();
    Ok(())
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

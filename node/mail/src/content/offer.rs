//! The mail to a buyer whose turn it is: on a waitlist, in a draw or in a waiting room.

use livedrop_domain::MINUTE_MS;
use livedrop_domain::selling::orders::{Order, Status};
use livedrop_domain::selling::waitlist;
use livedrop_serializers::order_json::named_lines;
use livedrop_translations::{Text, t, text};

use super::order_mails::OrderMail;
use super::{Head, Items, Layout, MailContent, Occasion, Written, moment, standing};
use livedrop_workers::announcements::entrant;
use livedrop_workers::links;
use livedrop_workers::picks::statement_of_offer;

/// For a longer offer the time of day says more than the minutes.
const MINUTES_MAX: u64 = 120;
/// The mail is written a moment after the offer, which must not turn ten minutes into nine.
const WRITING_DELAY_MS: u64 = 10_000;

pub(super) fn content(occasion: &Occasion, order: &Order) -> Written {
    let Occasion { view, account, now, .. } = *occasion;
    if order.status != Status::Reserved || order.held_until() <= now {
        return Ok(None);
    }
    let Some(about) = OrderMail::read(view, order)? else { return Ok(None) };
    let drop = &about.drop;
    let Some(statement) = statement_of_offer(view, drop, order, now)? else { return Ok(None) };

    let until = moment(order.held_until(), drop);
    let held = if order.has_several_lines() {
        text("mail-offer-items")
    } else {
        text("mail-offer-text").with("count", order.units()).with("product", &about.product)
    };
    let head = Head {
        lead: Some(text("push-reserved").with("time", &until).to_string()),
        lines: statement.next_step.iter().map(Text::to_string).collect(),
        in_words: vec![format!("{} {}", statement.headline, held.with("time", until))],
        ..Head::new(Layout::Offer, statement.headline.to_string())
    };

    // An entrant's later offers have other ids.
    let entry = entrant(view, drop.id, account.id)?.filter(|entry| entry.order_id == order.id);
    let details: Vec<String> = statement.details().map(Text::to_string).collect();
    let mut paragraphs = Vec::new();
    if !details.is_empty() {
        paragraphs.push(details.join(" "));
    }
    if drop.has_room() && entry.as_ref().is_some_and(|entry| entry.has_price_risen(drop)) {
        paragraphs.push(t("mail-room-price").to_owned());
    }
    paragraphs.push(time_left(order.held_until().since_ms(now)));
    paragraphs.extend(statement.leftovers.as_ref().map(Text::to_string));

    let has_rank = waitlist::list_of(view, drop.id, account.id)?.is_some_and(|list| list.rank.is_some());
    let reason = if entry.is_none() && !has_rank {
        t("mail-offer-reason")
    } else if drop.has_room() {
        t("mail-room-reason")
    } else {
        t("mail-draw-reason")
    };
    let subject = if entry.is_some() && !drop.has_room() { "mail-won-subject" } else { "mail-offer-subject" };
    let link = links::standing_path(view, account, drop.id, format!("/orders/{}", order.id), now)?;
    Ok(Some(MailContent {
        head: Some(head),
        items: Items::of_lines(view, drop, &named_lines(view, order, drop)?)?,
        thumbnails: standing::missed_photos(view, drop, &statement)?,
        button: Some((t("mail-offer-button"), link)),
        reason: reason.to_owned(),
        ..about.content(subject, paragraphs, Vec::new())
    }))
}

fn time_left(left_ms: u64) -> String {
    match (left_ms + WRITING_DELAY_MS) / MINUTE_MS {
        minutes if minutes > MINUTES_MAX => t("mail-offer-next").to_owned(),
        minutes => text("mail-offer-minutes").with("count", minutes.max(1)).to_string(),
    }
}

//! The mail to a buyer whose place, hold or pickup has ended or moved without their doing.

use livedrop_domain::View;
use livedrop_domain::catalogue::products;
use livedrop_domain::notifying::messaging::{self, Channel, Kind};
use livedrop_domain::notifying::notifications::Reason;
use livedrop_domain::people::{accounts, sellers};
use livedrop_domain::selling::drops::{self, Drop, Phase, Stage};
use livedrop_domain::selling::orders::{self, Order, Status};
use livedrop_domain::selling::{draws, sales, waitlist};
use livedrop_pages_interface::statement;
use livedrop_proto::input::single_line;
use livedrop_serializers::format;
use livedrop_translations::{t, text};

use super::order_mails::{OrderMail, row};
use super::{Head, Layout, MailContent, Occasion, Written, draw_news, moment, name, standing, variant_label};
use livedrop_workers::links;
use livedrop_workers::wording::{drop_name, money, pickup_time};
use livedrop_workers::{announcements, picks};

/// `None` if it is no longer true, or the account has switched off the mails about offers or draws.
pub(super) fn content(occasion: &Occasion) -> Written {
    let Occasion { view, mail, account, .. } = *occasion;
    let (Some(reason), Some(sellers::Subject::Drop(id))) = (mail.reason, mail.subject) else { return Ok(None) };
    let Some(drop) = drops::get(view, id)? else { return Ok(None) };
    let setting = match reason {
        _ if reason.is_about_pickup() => None,
        Reason::DrawCalledOff | Reason::DrawMoved => Some(Kind::Draw),
        _ => Some(Kind::WaitlistOffer),
    };
    let channels = messaging::channels(view, account.id)?;
    if setting.is_some_and(|kind| !channels.wants(Channel::Mail, kind)) {
        return Ok(None);
    }
    let content = match mail.order_id.map(|id| orders::get(view, id)).transpose()?.flatten() {
        Some(order) if reason.is_about_pickup() => about_pickup(view, &order, reason)?,
        Some(order) => about_hold(view, &order, reason)?,
        None if reason == Reason::PriceChanged => about_prices(occasion, &drop)?,
        None => about_place(occasion, &drop, reason)?,
    };
    Ok(content.map(|content| MailContent { is_optional: setting.is_some(), ..content }))
}

fn about_place(occasion: &Occasion, drop: &Drop, reason: Reason) -> Written {
    let Occasion { view, account, now, .. } = *occasion;
    let mut product = name(&drop_name(view, drop)?);
    if drop.is_early_access() {
        product = text("inbox-early-access").with("product", product).to_string();
    }
    let is_over = drop.stage() == Stage::Ended;
    let (subject, sentence) = match reason {
        Reason::DropCancelled => ("mail-place-cancelled-subject", text("mail-place-cancelled-text")),
        Reason::DropEnded => ("mail-place-ended-subject", text("mail-place-ended-text")),
        Reason::PicksGone => ("mail-place-lost-subject", text("mail-place-lost-text")),
        Reason::MovedBack if !is_over => ("mail-place-moved-back-subject", text("mail-place-moved-back-text")),
        Reason::UnitsGivenBack => ("mail-place-released-subject", text("mail-place-released-text")),
        Reason::WaitlistClosed => ("mail-place-closed-subject", text("mail-place-closed-text")),
        Reason::PriceChanged if !is_over => ("mail-place-price-subject", text("mail-place-price-text")),
        Reason::StartMoved if !is_over => {
            ("mail-place-moved-subject", text("mail-place-moved-text").with("time", moment(drop.starts_at, drop)))
        }
        Reason::DrawMoved if !is_over => {
            let Some(draw) = drop.draw.as_ref().filter(|draw| draw.closed_at.is_none()) else { return Ok(None) };
            let sentence = text("mail-draw-moved-text").with("time", moment(draw.closes_at, drop));
            ("mail-draw-moved-subject", sentence.with("round", draw.round.to_string()))
        }
        Reason::DropTakenDown if drop.takedown.is_some() && (!is_over || waitlist::keeps_waiters(view, drop)?) => {
            ("mail-place-suspended-subject", text("mail-place-suspended-text"))
        }
        Reason::DrawCalledOff => {
            let stage = draws::get(view, drop.id)?.unwrap_or_default().stage;
            let Some(why) = draw_news::failure(stage, drop.phase) else { return Ok(None) };
            let Some(creator) = accounts::get(view, drop.creator_id)? else { return Ok(None) };
            let sentence = text("mail-no-draw-text").with("why", why).with("creator", name(&creator.display_name));
            ("mail-no-draw-subject", sentence)
        }
        _ => return Ok(None),
    };
    let subject = text(subject).with("product", &product).to_string();

    let in_line = picks::statement(view, drop, account.id, now)?.filter(|told| told.stage == statement::Stage::Waiting);
    let mut content = match in_line {
        Some(told) if reason == Reason::MovedBack || reason == Reason::PicksGone && told.missed.is_some() => {
            standing::in_line(view, drop, &told, &product)?
        }
        // The statement does not say what has happened, so it follows the news.
        other => {
            let mut paragraphs = vec![sentence.with("product", &product).to_string()];
            paragraphs.extend(other.map(|told| told.summary.to_string()));
            MailContent { paragraphs, ..MailContent::default() }
        }
    };
    if reason == Reason::DrawCalledOff {
        content.head = Some(Head::new(Layout::Notice, subject.clone()));
    }
    if !sellers::is_drop_hidden(view, drop)? {
        let link = links::standing_path(view, account, drop.id, format!("/drops/{}", drop.id), now)?;
        content.button = Some((t("mail-news-button"), link));
    }
    Ok(Some(MailContent { subject, reason: t("mail-place-reason").to_owned(), ..content }))
}

/// Lists what the buyer's picks cost now.
fn about_prices(occasion: &Occasion, drop: &Drop) -> Written {
    let view = occasion.view;
    let account = occasion.account.id;
    let Some(content) = about_place(occasion, drop, Reason::PriceChanged)? else { return Ok(None) };
    let picked: Vec<u16> = match waitlist::list_of(view, drop.id, account)? {
        Some(list) => list.picks.iter().map(|pick| pick.item).collect(),
        None => announcements::entrant(view, drop.id, account)?.iter().flat_map(draws::Entrant::items).collect(),
    };
    let stock = drops::stock(view, drop.id)?;
    let mut rows = Vec::new();
    for index in picked.into_iter().map(usize::from).filter(|index| !drop.is_item_marked(*index)) {
        let (product_id, price) = drop.product_and_price(index);
        let Some((item, product)) = stock.0.get(index).zip(products::get(view, product_id)?) else { continue };
        rows.push((variant_label(&product.name, drop.variant_name(&item.sku)), money(&format::money(price))));
    }
    // Without any, the buyer has left since.
    Ok((!rows.is_empty()).then_some(MailContent { rows, ..content }))
}

fn about_hold(view: &dyn View, order: &Order, reason: Reason) -> Written {
    let Some(about) = OrderMail::read(view, order)? else { return Ok(None) };
    let (subject, sentence) = match reason {
        Reason::HoldExpired => ("mail-hold-expired-subject", "mail-hold-expired-text"),
        _ if about.drop.phase == Phase::Cancelled => ("mail-hold-cancelled-subject", "mail-hold-drop-cancelled-text"),
        _ => ("mail-hold-cancelled-subject", "mail-hold-cancelled-text"),
    };
    let paragraphs = vec![text(sentence).with("product", &about.product).to_string()];
    Ok(Some(MailContent { thumbnails: about.thumbnails(view)?, ..about.content(subject, paragraphs, Vec::new()) }))
}

/// Names the time that the order has when the mail is written, which may have changed again.
fn about_pickup(view: &dyn View, order: &Order, reason: Reason) -> Written {
    let Some(about) = OrderMail::read(view, order)? else { return Ok(None) };
    let drop = &about.drop;
    let is_awaited = order.status == Status::Paying || sales::is_expected_for_pickup(view, order)?;
    let Some((slot, terms)) = order.slot().filter(|_| is_awaited).zip(drop.pickup()) else { return Ok(None) };
    let (subject, sentence, next) = match reason {
        Reason::PickupSoon => ("mail-pickup-soon-subject", "mail-pickup-soon-text", None),
        Reason::PickupMoved => {
            ("mail-pickup-changed-subject", "mail-pickup-moved-text", Some("mail-pickup-moved-next"))
        }
        _ if drop.offers_slot(slot) => return Ok(None),
        _ => ("mail-pickup-changed-subject", "mail-pickup-removed-text", Some("mail-pickup-removed-next")),
    };
    let sentence = text(sentence).with("product", &about.product).with("time", pickup_time(slot, drop));
    let mut paragraphs = vec![sentence.to_string()];
    paragraphs.extend(next.map(|id| t(id).to_owned()));
    let rows = vec![row(t("pickup-place"), single_line(&terms.place))];

    let content = about.content(subject, paragraphs, rows);
    let layout = if reason == Reason::PickupSoon { Layout::Confirmation } else { Layout::Notice };
    let head = Head::of_subject(layout, &content.subject);
    Ok(Some(MailContent { head: Some(head), thumbnails: about.thumbnails(view)?, ..content }))
}

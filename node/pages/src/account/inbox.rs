//! The inbox of notifications.

use std::collections::BTreeSet;

use askama::Template;
use axum::extract::Query;
use futures_util::future::join_all;
use livedrop_proto::rest::creator_messages::ReceivedMessage;
use livedrop_proto::rest::notifications::{MarkRead, Notification};
use livedrop_proto::rest::operations as op;
use livedrop_translations::Text;
use serde::Deserialize;

use crate::forms::form::Form;
use crate::orders::lines::Pictures;
use crate::orders::names::NameLookup;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::text;
use crate::views::draw_result;
use crate::views::product_lookup::{ProductLookup, ProductSummary};

#[derive(Template)]
#[template(path = "inbox.html")]
struct InboxPage {
    frame: Frame,
    notices: Vec<NotificationView>,
    /// The id of the newest notification, when it is unread.
    through: Option<String>,
    more: Option<String>,
}

struct NotificationView {
    product: ProductSummary,
    /// What has happened to the product, with markup.
    text: String,
    /// What the creator says about it, or the items of an offer.
    detail: Option<String>,
    /// What a creator has written. It is shown in place of the product and the text.
    message: Option<ReceivedMessage>,
    address: String,
    ago: String,
    read: bool,
}

pub async fn show(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    context.require_account()?;
    let list = |page| op::ListInbox::new().with_query(page);
    let ListPage { items, more } = from.fetch(&context, list, 50, "/inbox").await?;
    let about_drops = || items.iter().filter(|entry| entry.message.is_none());
    let drop_ids: Vec<&str> = about_drops().map(|notice| notice.drop_id.as_str()).collect();
    let order_ids: Vec<&str> = about_drops().filter_map(|notice| notice.order_id.as_deref()).collect();
    let ordered_from: BTreeSet<&str> =
        about_drops().filter(|notice| notice.order_id.is_some()).map(|notice| notice.drop_id.as_str()).collect();
    let pictures = Pictures::load(&context, ordered_from).await;
    let products = ProductLookup::for_drops(&context, drop_ids.into_iter()).await;
    let names = NameLookup::load(&context, &order_ids).await?;
    let draw_results = join_all(items.iter().map(|entry| draw_result::inbox_text(&context, entry))).await;
    let view = |(notification, draw_result): (&Notification, Option<Text>)| {
        let mut product = products.get(&notification.drop_id);
        if let Some(order_id) = &notification.order_id {
            product.name = names.product(order_id, &product.name);
            if let Some(sku) = names.first_sku(order_id) {
                product.picture = pictures.thumbnail(&notification.drop_id, sku);
            }
        }
        let sentence = match notification.kind.as_str() {
            // Nothing was drawn, and the item may never have been sold out.
            "waitlist.offered" if product.has_room => text("inbox-room-turn"),
            kind => draw_result.unwrap_or_else(|| text(describe(kind))),
        };
        NotificationView {
            text: sentence.with("product", name_of(&product)).html(),
            product,
            detail: match &notification.order_id {
                Some(order_id) if notification.kind == "waitlist.offered" => names.several_items(order_id),
                _ => notification.reason.clone(),
            },
            message: notification.message.clone(),
            address: match &notification.order_id {
                Some(order) => format!("/orders/{order}"),
                None if notification.message.is_some() => {
                    format!("/creators/{}", notification.creator_id.as_deref().unwrap_or_default())
                }
                None if notification.kind == "seller.shipments_due" => {
                    format!("/studio/shipping?drop={}", notification.drop_id)
                }
                None if notification.kind.starts_with("seller.") => format!("/studio/drops/{}", notification.drop_id),
                None => format!("/drops/{}", notification.drop_id),
            },
            ago: format::ago(context.now(), &notification.created_at),
            read: notification.read,
        }
    };
    let notices = items.iter().zip(draw_results).map(view).collect();
    let newest = items.first();
    let through = newest.filter(|newest| !newest.read).map(|newest| newest.id.clone());
    Page::render(&InboxPage { frame: context.frame(), notices, through, more })
}

/// What becomes of early access is no news of the sale to all.
fn name_of(product: &ProductSummary) -> String {
    let name = product.name.clone();
    if product.is_early_access { text("inbox-early-access").with("product", name).to_string() } else { name }
}

pub async fn mark_read(context: RequestContext, Form(mark): Form<MarkReadForm>) -> Result<Page, PageError> {
    context.require_account()?;
    let mark = MarkRead { through: mark.through };
    context.api().request(op::MarkNotificationsRead::new(mark)).execute().await?;
    Ok(Page::redirect("/inbox"))
}

#[derive(Deserialize)]
pub struct MarkReadForm {
    through: String,
}

/// The id of what a notification says.
fn describe(kind: &str) -> &'static str {
    match kind {
        "drop.scheduled" => "inbox-drop-scheduled",
        "drop.live" => "inbox-drop-live",
        "drop.low_stock" => "inbox-drop-low-stock",
        "drop.sold_out" => "inbox-drop-sold-out",
        "drop.restocked" => "inbox-drop-restocked",
        "drop.paused" => "inbox-drop-paused",
        "drop.edited" => "inbox-drop-edited",
        "drop.delayed" => "inbox-drop-delayed",
        "drop.ended" => "inbox-drop-ended",
        "drop.cancelled" => "inbox-drop-cancelled",
        "order.reserved" => "inbox-order-reserved",
        "order.paying" => "inbox-order-paying",
        "order.confirmed" => "inbox-order-confirmed",
        "order.failed" => "inbox-order-failed",
        "order.expired" => "inbox-order-expired",
        "order.cancelled" => "inbox-order-cancelled",
        "order.refunded" => "inbox-order-refunded",
        "order.partially_refunded" => "inbox-order-partially-refunded",
        "order.shipped" => "inbox-order-shipped",
        "order.shipment_corrected" => "inbox-shipment-corrected",
        "order.shipment_undone" => "inbox-shipment-undone",
        "order.swapped" => "inbox-order-swapped",
        "order.address_corrected" => "inbox-address-corrected",
        "waitlist.offered" => "inbox-waitlist-offered",
        "seller.first_sale" => "inbox-seller-first-sale",
        "seller.all_sold" => "inbox-seller-all-sold",
        "seller.shipments_due" => "inbox-seller-shipments-due",
        "place.cancelled" => "inbox-place-cancelled",
        "place.ended" => "inbox-place-ended",
        "place.draw_called_off" => "inbox-place-draw-called-off",
        "place.price_changed" => "inbox-place-price-changed",
        "place.moved" => "inbox-place-moved",
        "place.suspended" => "inbox-place-suspended",
        "place.lost" => "inbox-place-lost",
        "place.moved_back" => "inbox-place-moved-back",
        "place.released" => "inbox-place-released",
        "place.closed" => "inbox-place-closed",
        "seller.offers_unpaid" => "inbox-seller-offers-unpaid",
        "place.draw_moved" => "inbox-place-draw-moved",
        "seller.fully_booked" => "inbox-seller-fully-booked",
        "pickup.removed" => "inbox-pickup-removed",
        "pickup.moved" => "inbox-pickup-moved",
        "pickup.soon" => "inbox-pickup-soon",
        _ => "inbox-update",
    }
}

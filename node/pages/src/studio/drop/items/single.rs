//! The page of one item of a drop: its row of the table, and what else can be done with it.

use askama::Template;
use livedrop_proto::rest::models::Drop;

use super::edits::Edits;
use super::table::{ItemTable, ListedItem};
use super::{BackLink, is_open, item_url};
use crate::drop_page::TileShape;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::added_units::{AddedUnits, Kind};
use crate::studio::field_errors::FieldErrors;
use crate::studio::orders::query::url;

#[derive(Template)]
#[template(path = "studio/drop/item.html")]
struct ItemPage<'a> {
    frame: Frame,
    back: BackLink,
    name: String,
    image: String,
    photo_shape: TileShape,
    product_url: String,
    can_be_sold_elsewhere: bool,
    sold_elsewhere: &'a str,
    action: String,
    is_editable: bool,
    errors: &'a FieldErrors,
    table: ItemTable,
    added_units: AddedUnits,
    has_sales: bool,
    orders_url: String,
    message_url: String,
    refund_url: String,
}

pub fn render(
    context: &RequestContext,
    drop: &Drop,
    item: &ListedItem,
    table: ItemTable,
    added_units: AddedUnits,
    edits: &Edits,
    errors: &FieldErrors,
) -> Result<Page, PageError> {
    let sku = item.details.sku.as_str();
    let about_item = |path: &str| url(path, &[("drop", drop.id.as_str()), ("sku", sku)]);
    let count = item.shelf_count.as_ref();
    let has_units = if item.supply.as_ref().is_some_and(|supply| supply.kind == Kind::Fresh) {
        is_open(drop) && item.counts.available + item.counts.held > 0
    } else {
        count.is_some_and(|count| count.on_shelf + count.in_drops() > 0)
    };
    let is_editable = is_open(drop) && !item.details.taken_down;
    let page = ItemPage {
        frame: context.frame().with_linked_styles().without_live_updates(),
        back: BackLink::to(drop),
        name: item.name(),
        image: item.image_url(480),
        photo_shape: TileShape::of_pictures(context, item.details.picture_id.as_deref().into_iter()),
        product_url: format!("/studio/products/{}", item.details.product_id),
        can_be_sold_elsewhere: has_units,
        sold_elsewhere: edits.sold_elsewhere.as_deref().unwrap_or_default(),
        action: item_url(&drop.id, sku),
        is_editable,
        errors,
        table,
        added_units,
        has_sales: item.counts.sold > 0,
        orders_url: about_item("/studio/orders"),
        message_url: about_item("/studio/messages"),
        refund_url: about_item("/studio/orders/refund"),
    };
    Page::render_with_status(errors.status(), &page)
}

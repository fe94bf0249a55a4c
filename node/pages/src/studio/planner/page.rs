//! The page with the planner's form.

use askama::Template;
use livedrop_proto::input::country::OTHER;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::{Drop, Product};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::OwnDrops;

use super::cover::{self, CoverChoice};
use super::field::Field;
use super::finder::Finder;
use super::form::PlanForm;
use super::items::ItemsView;
use super::preview::Preview;
use super::rates::{place_names, rows_of};
use super::rows::RowsView;
use super::summary::Summary;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::field_errors::FieldErrors;
use crate::studio::product::currencies;
use crate::studio::wording::{drop_price, duration};
use crate::views::product_image::ProductImage;

/// What the form is for.
#[derive(Clone, Copy)]
pub enum Purpose<'a> {
    /// `has_defaults`: whether the creator has any; otherwise the form offers to save them.
    Create {
        has_defaults: bool,
    },
    Edit(&'a Drop),
}

#[derive(Template)]
#[template(path = "studio/planner/page.html")]
struct PlannerPage<'a> {
    frame: Frame,
    action: String,
    back_url: String,
    form: &'a PlanForm,
    errors: &'a FieldErrors,
    /// The name and thumbnail of the product, or of the drop that is edited. Absent for a new table.
    subject: Option<(&'a str, String)>,
    publishes_draft: bool,
    /// Of a drop that has opened.
    price: String,
    currency: &'a str,
    /// What a new table can be priced in, with whether each is selected.
    currencies: Vec<(&'a str, bool)>,
    /// Absent in the form of one product, and once the drop has opened.
    table: Option<ItemsView>,
    finder: Option<Finder>,
    preview: Option<Preview>,
    /// Whether programs of the creator may meet their first order with several lines.
    warns_of_lines: bool,
    /// The countries that a drop which has opened ships to. Empty if none can be added.
    fixed_countries: String,
    sizes: RowsView,
    rates: RowsView,
    slots: RowsView,
    places: Vec<&'static str>,
    /// How long after the closing of its entries a draw takes place.
    draw_delay: String,
    /// Only a new drop has one.
    summary: Option<Summary>,
    offers_defaults: bool,
    /// Whether drops can have a description and a cover.
    has_presentation: bool,
    covers: Vec<CoverChoice<'a>>,
    /// Whether the shop has waiting rooms and shares per source.
    has_rooms: bool,
    /// Whether shares per source can apply to the drop, so that they can be switched off.
    offers_venue: bool,
    /// Whether buyers' turns can be chosen. The time of a draw stays, and early access has no waiting room.
    offers_modes: bool,
    is_new: bool,
    /// It has opened, so only its rules can change.
    is_selling: bool,
    /// Only its message can change.
    has_ended: bool,
    /// It is the early access of another drop, which decides its limit, protection and end.
    is_early: bool,
    /// The drop that is linked to the edited one: its main drop or its early access.
    linked_id: Option<&'a str>,
}

impl PlannerPage<'_> {
    /// Whether the browser keeps the form until it is saved. A few changes to a drop are not worth that.
    fn keeps_drafts(&self) -> bool {
        self.is_new || self.table.is_some()
    }

    /// Whether an option's section is open: if one of its fields has an error or a value that is not the usual one.
    fn is_open(&self, fields: &[Field]) -> bool {
        fields.iter().any(|&field| {
            self.errors.of(field.name()).is_some() || self.form.has(field) && !self.form.is(field, field.spec().usual)
        })
    }
}

pub async fn render(
    context: &RequestContext,
    purpose: Purpose<'_>,
    product: Option<&Product>,
    form: &PlanForm,
    errors: &FieldErrors,
    preview: Option<Preview>,
) -> Result<Page, PageError> {
    let drop = match purpose {
        Purpose::Edit(drop) => Some(drop),
        Purpose::Create { .. } => None,
    };
    let price = drop.map(|drop| &drop.product.price).or(product.map(|product| &product.price));
    let currency = price.map_or(form.get(Field::Currency), |price| price.currency.as_str());
    let is_selling = drop.is_some_and(|drop| drop.status != DropStatus::Upcoming);
    let has_table = form.has(Field::Items) && !is_selling;
    let product = product.filter(|_| drop.is_some() || !has_table);
    let finder = if has_table { Finder::load(context, form).await? } else { None };
    let warns_of_lines = has_table && !drop.is_some_and(Drop::has_cart) && is_first_cart_of_integrator(context).await;
    let extensible = drop.filter(|drop| is_selling && drop.ships_to.iter().all(|to| to.country != OTHER));
    let fixed = extensible.map(|drop| rows_of(&drop.shipping_rates(), currency)).unwrap_or_default();
    let back_url = drop.map_or_else(|| "/studio/drops".to_owned(), |drop| format!("/studio/drops/{}", drop.id));
    let has_rooms = context.api().has_waiting_rooms();
    let has_shares = |drop: &Drop| drop.per_customer_limit > 0 || drop.share_per_source.is_some();
    let page = PlannerPage {
        frame: context.frame().with_linked_styles().without_live_updates(),
        action: format!("{back_url}/{}", if drop.is_some() { "edit" } else { "new" }),
        back_url,
        form,
        errors,
        subject: product
            .map(|product| (drop.map_or(product.name.as_str(), Drop::name), ProductImage::of(product).url(160))),
        publishes_draft: product.is_some_and(|product| product.draft),
        price: drop.map(drop_price).unwrap_or_default(),
        currency,
        currencies: currencies(currency),
        table: has_table.then(|| ItemsView::new(&form.items, errors, currency, context.bucket().is_some())),
        finder,
        preview,
        warns_of_lines,
        fixed_countries: fixed.into_iter().map(|[place, ..]| place).collect::<Vec<_>>().join(", "),
        sizes: form.sizes.view(errors),
        rates: form.rates.view(errors),
        slots: form.slots.view(errors),
        places: place_names(),
        draw_delay: duration(context.draw_delay_s()),
        summary: drop.is_none().then(|| Summary::of(form, currency, context.now())),
        offers_defaults: matches!(purpose, Purpose::Create { has_defaults: false }),
        has_presentation: context.api().has_drop_presentation(),
        covers: cover::choices(form, drop),
        has_rooms,
        offers_venue: has_rooms && (!is_selling || drop.is_some_and(has_shares)),
        offers_modes: drop.is_none_or(|drop| has_rooms && drop.draw.is_none() && drop.main_drop_id.is_none()),
        is_new: drop.is_none(),
        is_selling,
        has_ended: drop.is_some_and(|drop| drop.status == DropStatus::Ended),
        is_early: drop.is_some_and(|drop| drop.main_drop_id.is_some()),
        linked_id: drop.and_then(|drop| drop.main_drop_id.as_deref().or(drop.early_drop_id.as_deref())),
    };
    Page::render_with_status(errors.status(), &page)
}

/// Whether the creator has webhooks or API keys, and none of their latest drops has a cart. A list that cannot be read
/// counts as the case that needs the warning.
async fn is_first_cart_of_integrator(context: &RequestContext) -> bool {
    let api = context.api();
    let (endpoints, keys) = tokio::join!(api.get(op::ListWebhookEndpoints::new()), api.get(op::ListApiKeys::new()));
    if endpoints.is_ok_and(|list| list.items.is_empty()) && keys.is_ok_and(|list| list.items.is_empty()) {
        return false;
    }
    let latest = api.get(op::ListOwnDrops::new().with_query(OwnDrops::default())).await;
    !latest.is_ok_and(|list| list.items.iter().any(Drop::has_cart))
}

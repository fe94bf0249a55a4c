//! The page with the planner's form.

use askama::Template;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::OwnDrops;

use super::demand::{Answer, DEMAND};
use super::effects::Effects;
use super::field::Field;
use super::finder::Finder;
use super::form::PlanForm;
use super::items::{Cell, ItemsView, Origin};
use super::kept::{self, KeptOption};
use super::message::{self, ProductChoice};
use super::methods::{MethodChoice, Purpose};
use super::places::place_names;
use super::preview::Preview;
use super::rerun::RerunNotice;
use super::rows::RowsView;
use super::shelf;
use super::summary::Summary;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::added_units::AddedUnits;
use crate::studio::field_errors::FieldErrors;
use crate::studio::product::currencies;
use crate::studio::wording::duration;

#[derive(Template)]
#[template(path = "studio/planner/page.html")]
struct PlannerPage<'a> {
    frame: Frame,
    action: String,
    back_url: String,
    form: &'a PlanForm,
    errors: &'a FieldErrors,
    /// Of the drop that is edited.
    name: &'a str,
    currency: &'a str,
    /// What the drop can be priced in, with whether each is selected. Empty once a product has decided that.
    currencies: Vec<(&'a str, bool)>,
    items: ItemsView,
    added_units: AddedUnits,
    finder: Option<Finder>,
    preview: Option<Preview>,
    rerun: Option<RerunNotice>,
    /// Whether programs of the creator may meet their first order with several lines.
    warns_of_lines: bool,
    rates: RowsView,
    slots: RowsView,
    places: Vec<String>,
    methods: Option<MethodChoice>,
    message_products: Vec<ProductChoice>,
    /// How long after the closing of its entries a draw takes place.
    draw_delay: String,
    /// Only a new drop has one.
    summary: Option<Summary>,
    effects: Effects,
    /// To the question about demand.
    answers: Vec<Answer>,
    kept: Vec<KeptOption<'a>>,
    is_new: bool,
    /// It is the early access of another drop, which decides its limit, protection and end.
    is_early: bool,
    /// The drop that is linked to the edited one: its main drop or its early access.
    linked_id: Option<&'a str>,
}

impl PlannerPage<'_> {
    /// Whether a section is open: if one of its fields has an error or another value than in a new form.
    fn is_open(&self, fields: &[Field]) -> bool {
        fields.iter().any(|&field| {
            self.errors.of(field.name()).is_some() || self.form.has(field) && !self.form.is(field, field.spec().initial)
        })
    }
}

/// `drop` is the one that is edited.
pub async fn render(
    context: &RequestContext,
    drop: Option<&Drop>,
    form: &PlanForm,
    errors: &FieldErrors,
    preview: Option<Preview>,
) -> Result<Page, PageError> {
    let form = shelf::refreshed(context, form, shelf::Counts::default()).await?;
    render_refreshed(context, drop, &form, errors, preview).await
}

/// The same for a form that has the present counts already.
pub async fn render_refreshed(
    context: &RequestContext,
    drop: Option<&Drop>,
    form: &PlanForm,
    errors: &FieldErrors,
    preview: Option<Preview>,
) -> Result<Page, PageError> {
    let currency = drop.map_or(form.get(Field::Currency), |drop| drop.product.price.currency.as_str());
    let finder = Finder::load(context, form).await?;
    let gains_cart = !form.is(Field::Cart, "off") && !drop.is_some_and(Drop::has_cart);
    let warns_of_lines = gains_cart && is_first_cart_of_integrator(context).await;
    let items = ItemsView::new(form, errors, currency, context.bucket().is_some());
    let has_currency = drop.is_some() || form.items.iter().any(|row| row.origin == Origin::Catalog);
    let back_url = drop.map_or_else(|| "/studio/drops".to_owned(), |drop| format!("/studio/drops/{}", drop.id));
    let methods = MethodChoice::load(context, form, currency, drop.map_or(Purpose::NewDrop, Purpose::Edit)).await;
    let summary = if drop.is_none() { Some(Summary::load(context, form, currency).await) } else { None };
    let page = PlannerPage {
        frame: context.frame().with_linked_styles().without_live_updates(),
        action: format!("{back_url}/{}", if drop.is_some() { "edit" } else { "new" }),
        back_url,
        form,
        errors,
        name: drop.map(Drop::name).unwrap_or_default(),
        currency,
        currencies: if has_currency { Vec::new() } else { currencies(currency) },
        items: items.with_cover(form.get(Field::Cover)),
        added_units: form.shown_units(true, errors),
        finder,
        preview,
        rerun: RerunNotice::load(context, form).await?,
        warns_of_lines,
        rates: form.rates_view(errors),
        slots: form.slots.view(errors),
        places: place_names(),
        methods,
        message_products: message::choices(
            form,
            form.items.iter().map(|row| (row.product.as_str(), row.get(Cell::Name))),
        ),
        draw_delay: duration(context.draw_delay_s()),
        summary,
        effects: Effects::of(drop),
        answers: form.answers(drop),
        kept: kept::options(form, drop),
        is_new: drop.is_none(),
        is_early: drop.is_some_and(|drop| drop.main_drop_id.is_some()),
        linked_id: drop.and_then(|drop| drop.main_drop_id.as_deref().or(drop.early_drop_id.as_deref())),
    };
    Page::render_with_status(errors.status(), &page)
}

/// Whether the creator has webhooks or API keys, and none of their latest drops has a cart. A list that cannot be read
/// counts as the case that needs the warning.
pub(super) async fn is_first_cart_of_integrator(context: &RequestContext) -> bool {
    let api = context.api();
    let (endpoints, keys) = tokio::join!(api.get(op::ListWebhookEndpoints::new()), api.get(op::ListApiKeys::new()));
    if endpoints.is_ok_and(|list| list.items.is_empty()) && keys.is_ok_and(|list| list.items.is_empty()) {
        return false;
    }
    let latest = api.get(op::ListOwnDrops::new().with_query(OwnDrops::default())).await;
    !latest.is_ok_and(|list| list.items.iter().any(Drop::has_cart))
}

//! The shipping rates, tax and receipt note that new drops start from.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::items::ShippingRate;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::{DropDefaults, NewDropDefaults};
use serde::Deserialize;

use super::check::{Checker, field_of};
use super::field::Field;
use super::form::{PlanForm, submitted};
use super::methods::{MethodChoice, Purpose};
use super::places::place_names;
use super::rows::RowsView;
use super::stock::Stock;
use crate::forms::form::UploadForm;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::field_errors::FieldErrors;
use crate::studio::product::{currencies, usual_currency};

#[derive(Template)]
#[template(path = "studio/planner/defaults.html")]
struct DefaultsPage<'a> {
    frame: Frame,
    form: &'a PlanForm,
    errors: &'a FieldErrors,
    /// With whether each is selected.
    currencies: Vec<(&'a str, bool)>,
    rates: RowsView,
    places: Vec<String>,
    methods: Option<MethodChoice>,
    /// The legal name in the creator's seller details.
    legal_name: Option<String>,
    is_saved: bool,
}

#[derive(Deserialize)]
pub struct DefaultsParams {
    saved: Option<String>,
}

pub async fn show(context: RequestContext, Query(params): Query<DefaultsParams>) -> Result<Page, PageError> {
    context.require_creator()?;
    let defaults = context.api().get(op::ReadDropDefaults::new()).await?;
    let currency = match defaults.ships_to.first() {
        Some(to) => to.postage.currency.clone(),
        None => usual_currency(&context).await?,
    };
    let mut form = PlanForm::empty();
    form.set_terms(&defaults, &currency);
    form.lacks_mail = !context.sends_mail();
    render(&context, &form, &currency, &FieldErrors::default(), params.saved.is_some()).await
}

pub async fn save(context: RequestContext, UploadForm { fields, .. }: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let (mut form, currency) = (PlanForm::empty(), submitted(&fields, "currency").unwrap_or("EUR"));
    form.receive(&fields);
    form.lacks_mail = !context.sends_mail();
    if form.press(&fields) {
        return render(&context, &form, currency, &FieldErrors::default(), false).await;
    }
    let mut checker = Checker::new(&form, currency, context.now());
    let rates = checker.rates();
    let defaults = NewDropDefaults::builder()
        .ships_to(rates.ships_to.clone())
        .maybe_tax_percent(checker.tax())
        .maybe_reduced_tax_percent(checker.reduced_tax())
        .maybe_tax_added(form.has(Field::TaxAdded).then_some(true))
        .maybe_seller(checker.given(Field::Seller))
        .maybe_payment_methods(super::methods::for_defaults(form.methods()))
        .build();
    let mut errors = checker.errors;
    if errors.is_empty() {
        match context.api().request(op::SetDropDefaults::new(defaults)).execute().await {
            Ok(()) => return Ok(Page::redirect("/studio/defaults?saved=1")),
            Err(error) => errors.add_refusal(error, |pointer| field_of(&form, &Stock::default(), &rates, pointer))?,
        }
    }
    render(&context, &form, currency, &errors, false).await
}

/// Whether new drops start with the rates of this one, and so with any mistake in them.
pub(super) fn are_those_of(defaults: &DropDefaults, drop: &Drop) -> bool {
    let standard = drop.general_tax_percent();
    let reduced = drop.reduced_tax_percent.as_deref();
    let written_out = |rates: Vec<ShippingRate>| -> Vec<ShippingRate> {
        rates.into_iter().map(|rate| rate.with_general_tax(standard, reduced)).collect()
    };

    // What she agrees with one buyer is no correction of her defaults.
    !drop.is_unlisted()
        && (standard.is_some() || !drop.ships_to.is_empty())
        && defaults.tax_percent.as_deref() == standard
        && defaults.reduced_tax_percent.as_deref() == reduced
        && defaults.tax_added.unwrap_or(false) == drop.adds_tax()
        && written_out(defaults.shipping_rates()) == written_out(drop.shipping_rates())
}

/// Gives the defaults the rates that a drop has after an edit, if they had those from `before`.
pub(super) async fn follow_edit(context: &RequestContext, before: &Drop, edited: &Drop) -> Result<(), PageError> {
    let defaults = context.api().get(op::ReadDropDefaults::new()).await?;
    // A drop that is no longer shipped says nothing about the rates of the next parcel.
    let ends_shipping = edited.ships_to.is_empty() && !before.ships_to.is_empty();
    if ends_shipping || !are_those_of(&defaults, before) || are_those_of(&defaults, edited) {
        return Ok(());
    }

    let corrected = NewDropDefaults::builder()
        .ships_to(edited.shipping_rates())
        .maybe_tax_percent(edited.general_tax_percent())
        .maybe_reduced_tax_percent(edited.reduced_tax_percent.as_deref())
        .maybe_tax_added(edited.tax_added)
        .maybe_seller(defaults.seller)
        .maybe_payment_methods(defaults.payment_methods)
        .build();
    context.api().request(op::SetDropDefaults::new(corrected)).execute().await
}

async fn render(
    context: &RequestContext,
    form: &PlanForm,
    currency: &str,
    errors: &FieldErrors,
    is_saved: bool,
) -> Result<Page, PageError> {
    let details = context.api().get_optional(op::ReadSellerDetails::new()).await?;
    let methods = MethodChoice::load(context, form, currency, Purpose::Defaults).await;
    let page = DefaultsPage {
        frame: context.frame().with_linked_styles(),
        form,
        errors,
        currencies: currencies(currency),
        rates: form.rates_view(errors),
        places: place_names(),
        methods,
        legal_name: details.map(|details| details.legal_name),
        is_saved,
    };
    Page::render_with_status(errors.status(), &page)
}

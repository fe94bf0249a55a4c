//! The page with the planner's form.

use askama::Template;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::{Drop, Product};

use super::field::Field;
use super::form::PlanForm;
use super::rates::place_names;
use super::rows::RowsView;
use super::summary::Summary;
use super::variants::VariantNotes;
use crate::error_page::PageError;
use crate::format;
use crate::layout::{Frame, Page};
use crate::product_image::ProductImage;
use crate::request_context::RequestContext;
use crate::studio::field_errors::FieldErrors;
use crate::studio::wording::duration;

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
    product: &'a Product,
    thumbnail: String,
    price: String,
    currency: &'a str,
    variant_notes: VariantNotes,
    sizes: RowsView,
    rates: RowsView,
    slots: RowsView,
    places: Vec<&'static str>,
    /// How long after the closing of its entries a draw takes place.
    draw_delay: String,
    /// Only a new drop has one.
    summary: Option<Summary>,
    offers_defaults: bool,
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
    /// Whether an option's section is open: if one of its fields has an error or a value that is not the usual one.
    fn is_open(&self, fields: &[Field]) -> bool {
        fields.iter().any(|&field| {
            self.errors.of(field.name()).is_some() || self.form.has(field) && !self.form.is(field, field.spec().usual)
        })
    }
}

pub fn render(
    context: &RequestContext,
    purpose: Purpose,
    product: &Product,
    form: &PlanForm,
    errors: &FieldErrors,
) -> Result<Page, PageError> {
    let drop = match purpose {
        Purpose::Edit(drop) => Some(drop),
        Purpose::Create { .. } => None,
    };
    let price = drop.map_or(&product.price, |drop| &drop.product.price);
    let back_url = drop.map_or_else(|| "/studio/drops".to_owned(), |drop| format!("/studio/drops/{}", drop.id));
    let page = PlannerPage {
        frame: context.frame().with_linked_styles(),
        action: format!("{back_url}/{}", if drop.is_some() { "edit" } else { "new" }),
        back_url,
        form,
        errors,
        product,
        thumbnail: ProductImage::of(product).url(160),
        price: format::money(price),
        currency: &price.currency,
        variant_notes: VariantNotes::of(form, product, drop.is_none()),
        sizes: form.sizes.view(errors),
        rates: form.rates.view(errors),
        slots: form.slots.view(errors),
        places: place_names(),
        draw_delay: duration(context.draw_delay_s()),
        summary: drop.is_none().then(|| Summary::of(form, &price.currency, context.now())),
        offers_defaults: matches!(purpose, Purpose::Create { has_defaults: false }),
        is_new: drop.is_none(),
        is_selling: drop.is_some_and(|drop| drop.status != DropStatus::Upcoming),
        has_ended: drop.is_some_and(|drop| drop.status == DropStatus::Ended),
        is_early: drop.is_some_and(|drop| drop.main_drop_id.is_some()),
        linked_id: drop.and_then(|drop| drop.main_drop_id.as_deref().or(drop.early_drop_id.as_deref())),
    };
    Page::render_with_status(errors.status(), &page)
}

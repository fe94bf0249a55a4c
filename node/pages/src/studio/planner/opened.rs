//! The page that edits a drop which has opened. Until then, the planner's page does.

use askama::Template;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Drop;

use super::cover::{self, CoverChoice};
use super::effects::{self, Effects};
use super::field::Field;
use super::form::PlanForm;
use super::kept::{self, KeptOption};
use super::message::{self, ProductChoice};
use super::methods::{MethodChoice, Purpose};
use super::places::place_names;
use super::rows::RowsView;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::field_errors::FieldErrors;
use crate::studio::wording::drop_price;
use crate::views::product_image::ProductImage;

#[derive(Template)]
#[template(path = "studio/planner/opened.html")]
struct OpenedPage<'a> {
    frame: Frame,
    drop: &'a Drop,
    drop_url: String,
    photo: String,
    price: String,
    form: &'a PlanForm,
    errors: &'a FieldErrors,
    effects: Effects,
    /// Whether the reader's clocks may differ from those of the drop.
    names_zone: bool,
    rates: RowsView,
    places: Vec<String>,
    methods: Option<MethodChoice>,
    message_products: Vec<ProductChoice>,
    slots: RowsView,
    covers: Vec<CoverChoice<'a>>,
    kept: Vec<KeptOption<'a>>,
    /// Only its message, its rates and its pickup times can change then.
    has_ended: bool,
    /// It is the early access of another drop, which decides its limit, pickup and end.
    is_early: bool,
}

impl OpenedPage<'_> {
    fn linked_url(&self) -> Option<String> {
        let id = self.drop.main_drop_id.as_ref().or(self.drop.early_drop_id.as_ref())?;
        Some(format!("/studio/drops/{id}/edit"))
    }

    /// A fold must not hide an error.
    fn opens_folds(&self) -> bool {
        self.has_ended || !self.errors.is_empty()
    }

    fn opens_rates(&self) -> bool {
        !self.errors.is_empty() || self.form.has(Field::Intent)
    }
}

pub async fn render(
    context: &RequestContext,
    drop: &Drop,
    form: &PlanForm,
    errors: &FieldErrors,
) -> Result<Page, PageError> {
    let slot_notes = effects::of_slots(context, drop, form).await?;
    let clock = context.clock();
    let mut kept = kept::options(form, Some(drop));
    if drop.seller.is_some() {
        kept.retain(|option| option.name != Field::Seller.name());
    }

    let methods = MethodChoice::load(context, form, &drop.product.price.currency, Purpose::Edit(drop)).await;
    let page = OpenedPage {
        frame: context.frame().with_linked_styles().without_live_updates(),
        drop,
        drop_url: format!("/studio/drops/{}", drop.id),
        photo: ProductImage::of_drop(drop).url(160),
        price: drop_price(drop),
        form,
        errors,
        effects: Effects::of(Some(drop)),
        names_zone: clock.time_in(&drop.server_time, form.zone()) != clock.time(&drop.server_time),
        rates: form.rates_view(errors),
        places: place_names(),
        methods,
        message_products: message::choices_of_drop(form, drop),
        slots: form.slots.view(errors).with_notes(slot_notes),
        covers: cover::choices(form, drop),
        kept,
        has_ended: drop.status == DropStatus::Ended,
        is_early: drop.main_drop_id.is_some(),
    };
    Page::render_with_status(errors.status(), &page)
}

//! The page on which a creator chooses a style, a colour and a banner.

mod preview;
mod swatches;

use askama::Template;
use axum::extract::Query;
use livedrop_proto::input::parse_colour;
use livedrop_proto::palette::Colour;
use livedrop_proto::rest::look::{ChangeLook, Look, Style};
use livedrop_proto::rest::operations as op;
use livedrop_translations::t;
use serde::Deserialize;

pub use self::preview::update_preview;
use self::swatches::Swatch;
use super::field_errors::FieldErrors;
use super::navigation::SavedParams;
use super::pictures;
use crate::forms::form::UploadForm;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::serving::styles;
use crate::views::banner::Banner;
use crate::views::links;

#[derive(Default, Deserialize)]
#[serde(default)]
struct LookForm {
    style: Style,
    /// The name of a swatch.
    swatch: String,
    /// The typed code, which counts only if the swatch is [`swatches::OTHER`].
    colour: String,
    /// The id of the picture.
    banner: String,
    remove_banner: Option<String>,
    /// Present if the choices are to be shown and not saved.
    preview: Option<String>,
}

impl LookForm {
    fn of(look: Look, shop_accent: Colour) -> Self {
        LookForm {
            style: look.style,
            swatch: swatches::name_of(look.colour).to_owned(),
            colour: look.colour.unwrap_or(shop_accent).to_string(),
            banner: look.banner.map(|banner| banner.picture_id).unwrap_or_default(),
            ..LookForm::default()
        }
    }

    fn change(&self, errors: &mut FieldErrors) -> ChangeLook {
        let colour = match swatches::named(&self.swatch) {
            Some(swatch) => swatch.colour,
            None => errors.parsed("colour", parse_colour(&self.colour)),
        };
        let colour = colour.map(|colour| colour.to_string()).unwrap_or_default();
        let banner = if self.remove_banner.is_some() { "" } else { self.banner.as_str() };
        ChangeLook::builder().style(self.style).colour(colour).banner(banner).build()
    }
}

struct StyleOption {
    name: &'static str,
    label: &'static str,
    stylesheet: &'static str,
}

impl StyleOption {
    fn of(style: Style) -> Self {
        let label = match style {
            Style::Gallery => t("look-style-gallery"),
            Style::Market => t("look-style-market"),
            Style::Bold => t("look-style-bold"),
        };
        StyleOption { name: style.as_str(), label, stylesheet: styles::stylesheet(style) }
    }
}

#[derive(Template)]
#[template(path = "studio/look.html")]
struct LookPage {
    frame: Frame,
    typed: LookForm,
    style_options: [StyleOption; 3],
    swatches: &'static [Swatch],
    /// The typed colour, or the shop's if that is invalid.
    other_colour: Colour,
    creator_name: String,
    public_url: String,
    banner: Option<Banner>,
    /// What a drop shows without a banner.
    photo_row: Banner,
    has_bucket: bool,
    was_saved: bool,
    errors: FieldErrors,
}

impl LookPage {
    async fn load(context: &RequestContext, typed: LookForm) -> Result<Self, PageError> {
        let account = context.require_creator()?;
        let photo_row = preview::photo_row(context).await?;
        let public_url = links::url(context, &account.id).await;

        let shop_accent = context.branding().accent();
        let other_colour = parse_colour(&typed.colour).unwrap_or(shop_accent);
        Ok(LookPage {
            frame: context.frame().with_rules(&swatches::all_rules(shop_accent, other_colour)),
            banner: preview::banner(context, &typed.banner),
            typed,
            style_options: Style::ALL.map(StyleOption::of),
            swatches: &swatches::SWATCHES,
            other_colour,
            creator_name: account.display_name.clone(),
            public_url,
            photo_row,
            has_bucket: context.bucket().is_some(),
            was_saved: false,
            errors: FieldErrors::default(),
        })
    }
}

pub async fn show(context: RequestContext, Query(params): Query<SavedParams>) -> Result<Page, PageError> {
    context.require_creator()?;
    let look = context.api().get(op::ReadLook::new()).await?;
    let page = LookPage::load(&context, LookForm::of(look, context.branding().accent())).await?;
    Page::render(&LookPage { was_saved: params.saved.is_some(), ..page })
}

pub async fn save(context: RequestContext, form: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let mut typed: LookForm = form.parse()?;
    let mut errors = FieldErrors::default();

    let (mut uploaded, refusal) = pictures::store(&context, form.files).await?;
    if let Some(why) = refusal {
        errors.add("banner", why);
    }
    if let Some(banner) = uploaded.pop() {
        typed.banner = banner;
        typed.remove_banner = None;
    }

    let change = typed.change(&mut errors);
    if errors.is_empty() && typed.preview.is_none() {
        match context.api().request(op::EditLook::new(change)).execute().await {
            Ok(()) => return Ok(Page::redirect("/studio/look?saved=1")),
            Err(error) => errors = FieldErrors::of_refusal(error, &["colour", "banner"])?,
        }
    }

    let page = LookPage { errors, ..LookPage::load(&context, typed).await? };
    Page::render_with_status(page.errors.status(), &page)
}

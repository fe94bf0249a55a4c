//! What a creator's public page says (text, links and portrait), and the handle in its link.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::input;
use livedrop_proto::rest::links::NewHandle;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pictures::Profile;
use livedrop_translations::text;
use serde::Deserialize;

use super::field_errors::FieldErrors;
use super::navigation::SavedParams;
use super::pictures::{self, PictureField};
use super::shop::{self, Opened};
use super::wording::translated;
use crate::forms::form::{Form, UploadForm};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const SAVED: &str = "/studio/profile?saved=1";

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ProfileForm {
    text: String,
    /// One per line.
    links: String,
    /// The id of the portrait.
    keep: String,
}

#[derive(Deserialize)]
pub struct HandleForm {
    handle: String,
}

#[derive(Template)]
#[template(path = "studio/profile.html")]
pub struct ProfileSection {
    frame: Frame,
    typed: ProfileForm,
    portrait: PictureField,
    /// With the number of changes that are left. Absent while the creator cannot have one.
    handle: Option<(String, u32)>,
    pub errors: FieldErrors,
}

impl askama::filters::HtmlSafe for ProfileSection {}

impl ProfileSection {
    pub async fn load(context: &RequestContext, typed: Option<ProfileForm>) -> Result<Self, PageError> {
        context.require_creator()?;
        let typed = match typed {
            Some(typed) => typed,
            None => ProfileForm::of(context.api().get(op::ReadProfile::new()).await?),
        };
        let handle = context.api().get(op::ReadHandle::new()).await?;
        Ok(ProfileSection {
            frame: context.frame(),
            portrait: PictureField::for_portrait(context, &typed.keep),
            typed,
            handle: handle.handle.map(|name| (name, handle.changes_left)),
            errors: FieldErrors::default(),
        })
    }
}

pub async fn show(context: RequestContext, Query(params): Query<SavedParams>) -> Result<Page, PageError> {
    let profile = Some(ProfileSection::load(&context, None).await?);
    shop::render(&context, Opened { profile, was_saved: params.saved.is_some(), ..Opened::default() }).await
}

pub async fn save(context: RequestContext, form: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let mut typed: ProfileForm = form.parse()?;
    let (mut uploaded, refused) = pictures::store(&context, form.files).await?;
    if let Some(portrait) = uploaded.pop() {
        typed.keep = portrait;
    }
    let errors = match refused.map_or_else(|| typed.profile(), |why| Err(FieldErrors::at("picture", why))) {
        Ok(profile) => match context.api().request(op::SetProfile::new(profile)).send().await {
            Ok(_) => return Ok(Page::redirect(SAVED)),
            Err(error) => FieldErrors::of_refusal(error, &["text", "links", "picture"])?,
        },
        Err(errors) => errors,
    };
    let section = ProfileSection { errors, ..ProfileSection::load(&context, Some(typed)).await? };
    shop::render(&context, Opened { profile: Some(section), ..Opened::default() }).await
}

pub async fn save_handle(context: RequestContext, Form(form): Form<HandleForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    let errors = match context.api().request(op::SetHandle::new(NewHandle::new(&form.handle))).execute().await {
        Ok(()) => return Ok(Page::redirect(SAVED)),
        Err(error) => FieldErrors::of_refusal(error, &["handle"])?,
    };
    let mut section = ProfileSection { errors, ..ProfileSection::load(&context, None).await? };
    section.handle = section.handle.map(|(_, changes_left)| (form.handle, changes_left));
    shop::render(&context, Opened { profile: Some(section), ..Opened::default() }).await
}

impl ProfileForm {
    fn of(Profile { text, links, picture }: Profile) -> Self {
        ProfileForm { text, links: links.join("\n"), keep: picture.unwrap_or_default() }
    }

    fn profile(&self) -> Result<Profile, FieldErrors> {
        let typed = self.links.lines().map(str::trim).filter(|line| !line.is_empty());
        let refused = |link: &str, why| {
            let message =
                text("studio-profile-link-refused").with("link", link).with("why", translated(why).to_string());
            FieldErrors::at("links", message.to_string())
        };
        let links = typed.map(|link| input::parse_link(link).map_err(|why| refused(link, why)));
        Ok(Profile {
            text: self.text.trim().replace("\r\n", "\n"),
            links: links.collect::<Result<_, _>>()?,
            picture: Some(self.keep.clone()).filter(|id| !id.is_empty()),
        })
    }
}

//! What a creator's page says: text, links and portrait.

use askama::Template;
use http::StatusCode;
use livedrop_proto::input;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pictures::Profile;
use livedrop_texts::text;
use serde::Deserialize;

use super::pictures::{self, PictureField};
use super::wording::translated;
use crate::error_page::PageError;
use crate::form::{UploadForm, refusal};
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;

/// The form's input.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ProfileForm {
    text: String,
    /// One a line.
    links: String,
    /// The id of the portrait.
    keep: String,
}

#[derive(Template)]
#[template(path = "studio/profile.html")]
struct ProfilePage {
    frame: Frame,
    fields: ProfileForm,
    portrait: PictureField,
    wrong: Option<String>,
}

/// What the form calls the API's fields.
const LABELS: [(&str, &str); 3] =
    [("text", "studio-the-text"), ("links", "studio-the-links"), ("picture", "studio-the-picture")];

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    context.require_creator()?;
    let Profile { text, links, picture } = context.api().get(op::ReadProfile::new()).await?;
    let fields = ProfileForm { text, links: links.join("\n"), keep: picture.unwrap_or_default() };
    render_page(&context, fields, None)
}

pub async fn save(context: RequestContext, form: UploadForm) -> Result<Page, PageError> {
    let account = context.require_creator()?;
    let mut fields: ProfileForm = form.parse()?;
    let (mut uploaded, refused) = pictures::store(&context, form.files).await?;
    if let Some(portrait) = uploaded.pop() {
        fields.keep = portrait;
    }
    let wrong = match refused.map_or_else(|| fields.profile(), Err) {
        Ok(profile) => {
            let call = context.api().request(op::SetProfile::new(profile));
            match call.send().await {
                Ok(_) => return Ok(Page::redirect(&format!("/creators/{}", account.id))),
                Err(error) => refusal(error, &LABELS)?,
            }
        }
        Err(wrong) => wrong,
    };
    render_page(&context, fields, Some(wrong))
}

fn render_page(context: &RequestContext, fields: ProfileForm, wrong: Option<String>) -> Result<Page, PageError> {
    let status = if wrong.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    let portrait = PictureField::for_portrait(context, &fields.keep);
    Page::render_with_status(status, &ProfilePage { frame: context.frame(), fields, portrait, wrong })
}

impl ProfileForm {
    fn profile(&self) -> Result<Profile, String> {
        let typed = self.links.lines().map(str::trim).filter(|line| !line.is_empty());
        let refused = |link: &str, why| {
            text("studio-profile-link-refused").with("link", link).with("why", translated(why).to_string()).to_string()
        };
        let links = typed.map(|link| input::parse_link(link).map_err(|why| refused(link, why)));
        Ok(Profile {
            text: self.text.trim().replace("\r\n", "\n"),
            links: links.collect::<Result<_, _>>()?,
            picture: Some(self.keep.clone()).filter(|id| !id.is_empty()),
        })
    }
}

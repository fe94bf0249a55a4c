//! Inviting followers: people on a creator's list are asked once by email, and decide themselves.

use askama::Template;
use livedrop_proto::rest::follows::IMPORT_MAX;
use livedrop_proto::rest::messaging::{InvitationError, InvitePeople, PeopleInvited};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_spreadsheets::{Defaults, ImportFile, ListKind};

use super::field_errors::FieldErrors;
use super::list_preview::{ListForm, ListPreview, REMARKS_MAX, place};
use super::wording::translated;
use crate::forms::form::UploadForm;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "studio/invite.html")]
struct InvitePage {
    frame: Frame,
    /// What became of the list that was submitted.
    invited: Option<PeopleInvited>,
    /// The list, as long as some of it is wrong.
    table: String,
    preview: Option<ListPreview>,
    errors: FieldErrors,
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    context.require_creator()?;
    render(&context, None, String::new(), FieldErrors::default())
}

fn render(
    context: &RequestContext,
    invited: Option<PeopleInvited>,
    table: String,
    errors: FieldErrors,
) -> Result<Page, PageError> {
    Page::render_with_status(
        errors.status(),
        &InvitePage { frame: context.frame(), invited, table, preview: None, errors },
    )
}

/// Asks all people on the list, in as many requests as the API needs. If one fails, the same list can be sent again: no
/// person is asked twice.
pub async fn invite(context: RequestContext, upload: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let form = ListForm::new(&upload);
    let table = upload.table;
    let file = match form.read(&table, ListKind::People) {
        Ok(file) => file,
        Err(why) => return render(&context, None, table, FieldErrors::at("people", why)),
    };
    let question = file.ensure_clear_consent(ListKind::People).err();
    if form.wants_preview || question.is_some() {
        let preview = Some(form.preview(&file, ListKind::People, Defaults::default()));
        drop(file);
        let errors = question.map(|why| FieldErrors::at("people", translated(why).to_string())).unwrap_or_default();
        let status = errors.status();
        return Page::render_with_status(
            status,
            &InvitePage { frame: context.frame(), invited: None, table, preview, errors },
        );
    }
    let (mut invited, people) = read_people(&file);
    drop(file);
    let mut errors = FieldErrors::default();
    for people in people.chunks(IMPORT_MAX) {
        let call = context.api().request(op::InvitePeople::new(InvitePeople { people: people.to_vec() }));
        match call.send().await {
            Ok(more) => {
                invited.invited += more.invited;
                invited.known += more.known;
                invited.skipped += more.skipped;
                invited.failed.extend(more.failed);
            }
            Err(error) => {
                errors = match error.code() {
                    Some(code::EMAIL_NOT_VERIFIED) => FieldErrors::at("people", error.message()),
                    _ => FieldErrors::of_refusal(error, &["people"])?,
                };
                // The usual summary says that nothing was done, but earlier parts of the list may have been sent.
                if let Some(message) = errors.of("people").map(str::to_owned) {
                    errors.add_general(message);
                }
                break;
            }
        }
    }
    invited.failed.truncate(REMARKS_MAX);
    let table = if errors.is_empty() && invited.failed.is_empty() { String::new() } else { table };
    render(&context, Some(invited), table, errors)
}

/// The addresses on a list, and what is known before they are asked.
fn read_people(file: &ImportFile) -> (PeopleInvited, Vec<String>) {
    let mut invited = PeopleInvited::default();
    let mut people = Vec::new();
    for entry in file.people() {
        match entry.result {
            Ok(Some(address)) => people.push(address),
            Ok(None) => invited.skipped += 1,
            Err(_) if invited.failed.len() == REMARKS_MAX => {}
            Err(why) => {
                let detail = translated(why).to_string();
                invited.failed.push(InvitationError { place: place(entry.location), detail });
            }
        }
    }
    (invited, people)
}

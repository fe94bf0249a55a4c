//! Bringing followers: people on a creator's list are asked once by mail, and decide themselves.

use askama::Template;
use http::StatusCode;
use livedrop_proto::input::InputError;
use livedrop_proto::input::file::{EncodingHint, EntryLocation, ImportFile, PEOPLE_COLUMNS};
use livedrop_proto::rest::follows::IMPORT_MAX;
use livedrop_proto::rest::messaging::{InvitationCounts, InvitationError, InvitePeople, PeopleInvited};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_texts::text;
use serde::Deserialize;

use super::wording::translated;
use crate::error_page::PageError;
use crate::form::{Form, refusal};
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;

/// The most rows that are named, so that another kind of table makes no endless page.
const FAILED_MAX: usize = 100;

#[derive(Template)]
#[template(path = "studio/followers.html")]
struct FollowersPage {
    frame: Frame,
    counts: InvitationCounts,
    /// What became of the table that was submitted.
    invited: Option<PeopleInvited>,
    /// The table, as long as some of it is wrong.
    table: String,
    wrong: String,
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    render_page(&context, None, String::new(), String::new()).await
}

async fn render_page(
    context: &RequestContext,
    invited: Option<PeopleInvited>,
    table: String,
    wrong: String,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let counts = context.api().get(op::CountInvitations::new()).await?;
    let status = if wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    Page::render_with_status(status, &FollowersPage { frame: context.frame(), counts, invited, table, wrong })
}

#[derive(Deserialize)]
pub struct InviteForm {
    table: String,
}

/// Asks all people on the list, in as many requests as the API needs. If one fails, the same list can be sent again: no
/// person is asked twice.
pub async fn invite(context: RequestContext, Form(InviteForm { table }): Form<InviteForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    let (mut invited, people) = match read_people(&table) {
        Ok(read) => read,
        Err(why) => {
            let wrong = text("studio-bring-unreadable").with("why", translated(why).to_string()).to_string();
            return render_page(&context, None, table, wrong).await;
        }
    };
    let mut wrong = String::new();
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
                wrong = match error.code() {
                    Some(code::EMAIL_NOT_VERIFIED) => error.message(),
                    _ => refusal(error, &[("people", "studio-the-list")])?,
                };
                break;
            }
        }
    }
    invited.failed.truncate(FAILED_MAX);
    let table = if wrong.is_empty() && invited.failed.is_empty() { String::new() } else { table };
    render_page(&context, Some(invited), table, wrong).await
}

/// The addresses on a list, and what is known before they are asked.
fn read_people(table: &str) -> Result<(PeopleInvited, Vec<String>), InputError> {
    let file = ImportFile::read_upload(table.as_bytes().to_vec(), EncodingHint::default(), PEOPLE_COLUMNS)?;
    let mut invited = PeopleInvited::default();
    let mut people = Vec::new();
    for entry in file.people() {
        match entry.result {
            Ok(Some(address)) => people.push(address),
            Ok(None) => invited.skipped += 1,
            Err(_) if invited.failed.len() == FAILED_MAX => {}
            Err(why) => {
                let detail = translated(why).to_string();
                invited.failed.push(InvitationError { place: place(entry.location), detail });
            }
        }
    }
    Ok((invited, people))
}

/// `line 3`
fn place(location: EntryLocation) -> String {
    let (id, number) = match location {
        EntryLocation::Line(number) => ("input-line", number),
        EntryLocation::Entry(number) => ("input-entry", number),
    };
    text(id).with("number", number.to_string()).to_string()
}

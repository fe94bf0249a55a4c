//! Bounces and spam complaints, and the invitations that they stop.

use axum::extract::{Path, State};
use livedrop_consensus::backend::read_state;
use livedrop_domain::messaging::{self, BATCH_MAX, Bounce, ReportBounces, ResumeInvitations};
use livedrop_domain::{FatalError, View};
use livedrop_proto::input;
use livedrop_proto::rest::bounces::{self as api, BOUNCES_MAX};
use livedrop_workers::mail::links;

use crate::auth::Overloaded;
use crate::rest::AppState;
use crate::rest::body::Json;
use crate::rest::context::Context;
use crate::rest::handlers::accounts::find_account;
use crate::rest::middleware::identity::Operator;
use crate::rest::problem::{Problem, input_detail, list_of};
use crate::rest::response::ApiResponse;

/// Report bounces and spam complaints.
pub async fn report(
    State(state): State<AppState>,
    Operator(by): Operator,
    context: Context,
    Json(body): Json<api::ReportBounces>,
) -> Result<ApiResponse<api::BouncesReported>, Problem> {
    let lists = [(normalized(&body.bounced, "/bounced")?, false), (normalized(&body.complained, "/complained")?, true)];
    state.backend.linearizable().await?;
    let (mut addresses, mut accounts, mut index) = (0, 0, state.backend.applied());
    for (emails, are_complaints) in lists {
        for emails in emails.chunks(BATCH_MAX) {
            // The leader adds the keys in a new cluster's first moment.
            let bounces = read_state(&*state.backend, |view| bounces(view, emails))?.value.ok_or(Overloaded)?;
            let is_first = addresses == 0;
            addresses += bounces.len() as u64;
            accounts += bounces.iter().filter(|bounce| bounce.account_id.is_some()).count() as u64;
            let command = ReportBounces { addresses: bounces, are_complaints };
            let proposed = state.propose_as(&context.request_id, Some(by.clone()), command).await;
            (_, index) = proposed.map_err(|problem| if is_first { problem } else { problem.after_change() })?;
        }
    }
    Ok(ApiResponse::ok(&api::BouncesReported::builder().addresses(addresses).accounts(accounts).build()).at(index))
}

/// Resume the invitations of a creator.
pub async fn resume_invitations(
    State(state): State<AppState>,
    Operator(by): Operator,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let creator_id = id.parse().map_err(|_| Problem::not_found("creator"))?;
    let (_, index) = state.propose_as(&context.request_id, Some(by), ResumeInvitations { creator_id }).await?;
    Ok(ApiResponse::no_content().at(index))
}

fn normalized(emails: &[String], pointer: &str) -> Result<Vec<String>, Problem> {
    if emails.len() > BOUNCES_MAX {
        return Err(Problem::field(pointer, list_of(BOUNCES_MAX)));
    }
    let normalize = |(index, email): (usize, &String)| {
        input::normalize_email(email)
            .map_err(|error| Problem::field(format!("{pointer}/{index}"), input_detail(&error)))
    };
    emails.iter().enumerate().map(normalize).collect()
}

/// `None` before the cluster has its keys.
fn bounces(view: &dyn View, emails: &[String]) -> Result<Option<Vec<Bounce>>, FatalError> {
    let Some(keys) = messaging::keys(view)? else { return Ok(None) };
    let bounce = |email: &String| {
        // A former address says nothing about the current one.
        let account = find_account(view, email)?.filter(|account| account.has_address(email));
        Ok(Bounce { anyone: links::invitation_id(&keys, None, email), account_id: account.map(|account| account.id) })
    };
    emails.iter().map(bounce).collect::<Result<_, _>>().map(Some)
}

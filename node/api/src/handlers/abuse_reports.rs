//! Receives abuse reports, from anybody. Operators decide them in [`super::admin::abuse_reports`].
//!
//! A report is encrypted before it is proposed. Its sender can enter a stranger's email address, so mails repeat
//! nothing that the sender wrote, and each mailbox has a daily quota.

use axum::extract::State;
use http::{HeaderMap, StatusCode};
use livedrop_consensus::backend::read_state;
use livedrop_domain::people::accounts::EMAIL_MAX;
use livedrop_domain::people::reports::{self, RETENTION_DAYS, Submit};
use livedrop_domain::people::sellers::Subject;
use livedrop_domain::selling::claims::canonical_mailbox;
use livedrop_domain::selling::shipping::SealedAddress;
use livedrop_domain::{AccountId, ReportId};
use livedrop_proto::input::{self, trim_invisible};
use livedrop_proto::rest::abuse_reports::{self as api, EXPLANATION_MAX, NAME_MAX, URL_MAX};
use livedrop_serializers::format;
use livedrop_translations::{Language, text};

use crate::body::Json;
use crate::context::Context;
use crate::middleware::idempotency::{OptionalIdempotencyKey, fingerprint};
use crate::middleware::rate_limit::address_key;
use crate::problem::{Problem, requested_language};
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, error_codes, ids};

/// The `Retry-After` of a report that exceeds a limit, in seconds.
const RETRY_AFTER_S: u64 = 3_600;

/// Report content that is illegal or breaks the shop's terms.
pub async fn create(
    State(state): State<AppState>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<api::NewAbuseReport>,
) -> Result<ApiResponse<api::AbuseReportReceipt>, Problem> {
    let mut details = checked(body, requested_language(&headers))?;
    if details.subject_id.is_none() {
        details.subject_id = read_state(&*state.backend, |view| super::links::subject_at(view, &details.url))?.value;
    }
    // Rejected reports are log entries too, so floods are stopped before the quotas.
    state.count_mail_request(context.client).await?;
    let now = state.now();
    let id = ids::report(now);
    let command = Submit {
        id,
        content: seal(&state, id, Some(&details)).await?,
        network: daily_digest(now.day(), &address_key(context.client).to_be_bytes()),
        mailbox: details.email.as_deref().map(|email| daily_digest(now.day(), &canonical_mailbox(email))),
        mail_id: state.new_mail_id().filter(|_| details.email.is_some()),
    };
    // There is no account to scope the key to. With the body in its place, strangers' keys cannot collide.
    let scope = AccountId::from_bytes(fingerprint(&[b"a reporter", &context.body]));
    let ((id, at), commit) = idempotency.propose(&state, &context, scope, command).await?;
    let receipt = api::AbuseReportReceipt::builder().id(id.to_string()).received_at(format::time(at)).build();
    Ok(ApiResponse::json(StatusCode::CREATED, &receipt).at(commit))
}

fn checked(body: api::NewAbuseReport, language: Language) -> Result<api::ReportDetails, Problem> {
    let mut validator = Validator::default();
    let url = trim_invisible(&body.url);
    validator.line(url, 1..=URL_MAX, "/url");
    let explanation = checked_paragraphs(&mut validator, &body.explanation, EXPLANATION_MAX, "/explanation");
    let [name, email] =
        [&body.name, &body.email].map(|typed| typed.as_deref().map(trim_invisible).filter(|typed| !typed.is_empty()));
    let may_be_anonymous = body.category == api::ReportCategory::ChildAbuse;
    validator.ensure(name.is_some() || may_be_anonymous, "/name", text("field-report-required"));
    if let Some(name) = name {
        validator.line(name, 1..=NAME_MAX, "/name");
    }
    validator.ensure(email.is_some() || may_be_anonymous, "/email", text("field-report-required"));
    let email = email.and_then(|email| checked_email(&mut validator, email));
    validator.ensure(body.good_faith, "/good_faith", text("field-report-good-faith"));
    validator.finish()?;
    Ok(api::ReportDetails::builder()
        .url(url)
        .category(body.category)
        .explanation(explanation)
        .maybe_name(name)
        .maybe_email(email)
        .language(language.code())
        .maybe_subject_id(subject_in(url))
        .build())
}

/// Normalizes the field `/email`.
pub fn checked_email(validator: &mut Validator, typed: &str) -> Option<String> {
    let email = input::normalize_email(typed).ok().filter(|email| email.len() <= EMAIL_MAX);
    validator.require(email, "/email", text("field-email").with("most", EMAIL_MAX))
}

/// Trims a text that may have line breaks and tabs, but no other control characters.
pub fn checked_paragraphs(validator: &mut Validator, typed: &str, max: usize, pointer: &str) -> String {
    // Browsers count a line break as one character, and send two.
    let paragraphs = trim_invisible(typed).replace("\r\n", "\n");
    validator.length(&paragraphs, 1..=max, pointer);
    let has_control = paragraphs.contains(|letter| input::is_control(letter) && !matches!(letter, '\n' | '\t'));
    validator.ensure(!has_control, pointer, text("field-control"));
    paragraphs
}

/// The first id of a drop, product or creator in the path of a URL.
fn subject_in(url: &str) -> Option<&str> {
    let path = url.split(['?', '#']).next().unwrap_or_default();
    path.split('/').find(|segment| segment.parse::<Subject>().is_ok())
}

/// Sixteen bits, which change daily and are shared by many senders: the log must not identify a reporter.
fn daily_digest(day: u32, source: &[u8]) -> u16 {
    let [high, low, ..] = fingerprint(&[&day.to_be_bytes(), source]);
    u16::from_be_bytes([high, low])
}

/// Encrypts a report with a key that lasts for its retention. `None` stands for one whose earlier key is lost.
pub async fn seal(
    state: &AppState,
    id: ReportId,
    details: Option<&api::ReportDetails>,
) -> Result<SealedAddress, Problem> {
    let plain = serde_json::to_vec(&details).expect("API types serialize to JSON");
    Ok(state.address_keys.seal(id.bytes(), state.now().day() + RETENTION_DAYS, &plain).await?)
}

pub fn problem(rejection: reports::Rejection) -> Problem {
    use reports::Rejection::*;
    let too_many = |detail| {
        Problem::new(&error_codes::TOO_MANY_REQUESTS, text(detail)).refer_to_operator().retry_after(RETRY_AFTER_S)
    };
    match rejection {
        Unsupported => Problem::new(&error_codes::WRONG_STATUS, text("detail-upgrade-first")),
        BadField => Problem::field("/explanation", text("field-is-out-of-range")),
        IdTaken => Problem::new(&error_codes::OUTCOME_UNKNOWN, text("detail-outcome-unknown")),
        QuotaUsed => too_many("detail-report-quota"),
        TooManyOpen => too_many("detail-reports-full"),
        NotFound => Problem::missing("detail-no-report"),
        AlreadyTakenDown => Problem::new(&error_codes::WRONG_STATUS, text("detail-report-taken-down")),
    }
}

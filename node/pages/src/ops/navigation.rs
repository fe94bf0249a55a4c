//! The navigation of the operator pages, which are in English only.

use http::StatusCode;
use livedrop_proto::rest::accounts::Role;
use livedrop_proto::rest::problem::code;

use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;

/// Path and label. A page that extends `ops/base.html` names its path in its field `section`.
pub const SECTIONS: &[(&str, &str)] = &[
    ("/ops", "Now"),
    ("/ops/errors", "Errors"),
    ("/ops/cluster", "Cluster"),
    ("/ops/checklist", "Checklist"),
    ("/ops/sellers", "Applications"),
    ("/ops/reports", "Reports"),
    ("/ops/takedowns", "Takedowns"),
    ("/ops/find", "Find"),
    ("/ops/payments", "Payments"),
    ("/ops/earnings", "Earnings"),
    ("/ops/mail", "Mail"),
    ("/ops/audit", "Audit"),
];

pub fn is_current(section: &str, path: &str) -> bool {
    section == path
}

/// Rejects other visitors as the API would. Some of these pages begin with reads that are public.
pub fn require_operator(context: &RequestContext) -> Result<(), PageError> {
    if context.require_account()?.role == Role::Operator {
        return Ok(());
    }
    let mut error = PageError::not_found();
    if let PageError::Refused(problem) = &mut error {
        (problem.status, problem.code) = (StatusCode::FORBIDDEN.as_u16(), code::FORBIDDEN.to_owned());
        (problem.title, problem.detail) = (t("problem-forbidden").to_owned(), t("detail-operators-only").to_owned());
    }
    Err(error)
}

/// The name of a status or a role in JSON, with spaces.
pub fn word(value: impl serde::Serialize) -> String {
    serde_json::to_value(value).ok().and_then(|value| Some(value.as_str()?.replace('_', " "))).unwrap_or_default()
}

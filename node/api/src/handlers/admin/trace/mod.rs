//! Follows one id to its cause: from a request to its order or email, and from those to what the nodes have recorded and
//! what the state has.

mod stored;

use std::collections::BTreeSet;

use axum::extract::{Path, State};
use futures_util::future::join_all;
use livedrop_consensus::raft::{merge_moments, record_to_pb, to_rest};
use livedrop_domain::{MailId, OrderId};
use livedrop_proto::rest::admin::{Happened, Moment};
use livedrop_telemetry::{MAIL_FIELD, ORDER_FIELD};

use crate::AppState;
use crate::ids::parse_request_id;
use crate::middleware::watcher::Watcher;
use crate::problem::Problem;
use crate::response::ApiResponse;

/// A client can send the same id with any number of requests. The orders and emails of the newest ones are followed.
const FOLLOWED_MAX: usize = 8;

/// Trace a request, an order, an email or a webhook.
pub async fn read(
    State(state): State<AppState>,
    _: Watcher,
    Path(id): Path<String>,
) -> Result<ApiResponse<Happened>, Problem> {
    let typed = id.trim();
    let id = normalize(typed);
    let Happened { mut moments, silent } = trace_as_typed(&state, typed).await;
    let mut silent = BTreeSet::from_iter(silent);
    let mut followed = work_of_request(&id, &moments);
    followed.extend(stored::orders_with_reference(&state, &id).await?.iter().map(OrderId::to_string));
    for happened in join_all(followed.iter().map(|id| state.backend.trace_request(id))).await {
        moments.extend(happened.moments);
        silent.extend(happened.silent);
    }
    add_listed_errors(&state, typed, &mut moments);
    followed.insert(id);
    for id in &followed {
        moments.extend(stored::moments(&state, id).await?);
    }
    if moments.is_empty() && silent.is_empty() {
        return Err(Problem::not_found("recorded request"));
    }
    Ok(ApiResponse::ok(&Happened { moments: merge_moments(moments), silent: silent.into_iter().collect() }))
}

/// Every id in the list of errors leads to its cause, also when the records of its node are gone.
fn add_listed_errors(state: &AppState, typed: &str, moments: &mut Vec<Moment>) {
    let ids = [typed.to_owned()].into_iter().chain(other_spellings(typed));
    for record in ids.flat_map(|id| state.telemetry.listed_records_of(&id)) {
        let listed = to_rest(state.node_id, record_to_pb(record));
        let says_the_same = |moment: &Moment| {
            moment.name == listed.name || moment.failed && moment.details.contains_key("error.message")
        };
        if !moments.iter().any(|moment| moment.node == listed.node && says_the_same(moment)) {
            moments.push(listed);
        }
    }
}

/// The exact spelling comes first, because a client can choose any id for its request.
async fn trace_as_typed(state: &AppState, typed: &str) -> Happened {
    let mut happened = state.backend.trace_request(typed).await;
    for id in other_spellings(typed) {
        if happened.moments.is_empty() {
            happened = state.backend.trace_request(&id).await;
        }
    }
    happened
}

/// A request's id has the prefix `req_` if a node generated it, and none if `livedropctl` did.
fn other_spellings(typed: &str) -> Vec<String> {
    let id = normalize(typed);
    let without_prefix = id.strip_prefix("req_").map(str::to_owned);
    without_prefix.into_iter().chain([id]).filter(|id| !id.is_empty() && id != typed).collect()
}

/// An id as the shop writes it, without the punctuation of a sentence that it was copied from.
fn normalize(typed: &str) -> String {
    let bare = typed.trim_matches(|letter: char| !letter.is_ascii_alphanumeric());
    if let Some(id) = parse_request_id(bare) {
        return id;
    }
    match bare.split_once('_') {
        Some((prefix, random)) if random.len() == ulid::ULID_LEN => {
            format!("{}_{}", prefix.to_ascii_lowercase(), random.to_ascii_uppercase())
        }
        _ => bare.to_owned(),
    }
}

/// The ids of the orders and emails that the records of a request name.
fn work_of_request(id: &str, moments: &[Moment]) -> BTreeSet<String> {
    let mut ids = BTreeSet::new();
    if id.parse::<OrderId>().is_ok() || id.parse::<MailId>().is_ok() {
        return ids;
    }
    for moment in moments.iter().rev() {
        if ids.len() < FOLLOWED_MAX {
            ids.extend(moment.details.get(ORDER_FIELD).or(moment.details.get(MAIL_FIELD)).cloned());
        }
    }
    ids
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_read_as_people_paste_them() {
        for id in ["req_01KAS0FJX0D2W8NMC0D3F5H7KA", "ord_01KAS0FJX0D2W8NMC0D3F5H7KA"] {
            for typed in [format!(" {id}."), format!("({id})"), id.to_lowercase(), id.to_uppercase()] {
                assert_eq!(normalize(&typed), id);
            }
        }
        assert_eq!(normalize("#6rx7-wdby,"), "6rx7-wdby");

        let spellings = other_spellings("4t13jyqtpkcbtrbdap8h8vbmfr.");
        assert_eq!(spellings, ["4T13JYQTPKCBTRBDAP8H8VBMFR", "req_4T13JYQTPKCBTRBDAP8H8VBMFR"]);
    }
}

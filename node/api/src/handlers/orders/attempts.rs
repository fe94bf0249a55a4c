//! Marks a request as a purchase for metrics and traces, whether it came by a page's button or by the API.

use livedrop_domain::DropId;
use livedrop_proto::rest::problem::code;
use livedrop_telemetry::{Purchase, PurchaseResult, RequestNotes};

use crate::problem::Problem;

pub fn note(drop_id: Option<DropId>, result: PurchaseResult) {
    RequestNotes::note_purchase(Purchase { drop_id: drop_id.map(|id| id.bytes()), result });
}

pub fn note_outcome<T>(drop_id: Option<DropId>, outcome: &Result<T, Problem>) {
    let result = match outcome.as_ref().map_err(Problem::code) {
        Ok(_) => PurchaseResult::Reserved,
        Err(error) if error.status >= 500 || error.status == 429 => PurchaseResult::Failed,
        Err(error) if matches!(error.name, code::SOLD_OUT | code::DROP_ENDED) => PurchaseResult::TooLate,
        Err(_) => PurchaseResult::Refused,
    };
    note(drop_id, result);
}

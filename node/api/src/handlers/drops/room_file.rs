//! The file of a waiting room: its key and entrants, for everybody, once the drop has opened.

use aws_lc_rs::digest::{SHA256, digest};
use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::View;
use livedrop_domain::selling::{draws, drops};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::room_file::{RoomFile, RoomStatement};
use livedrop_serializers::format;
use livedrop_translations::text;

use super::entrant_lists::{self, EntrantFile, Roots};
use super::{checks, parse_id};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency, error_codes};

/// Read the key and the entrants of a waiting room.
pub async fn read(
    State(state): State<AppState>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<RoomFile>, Problem> {
    let id = parse_id(&id)?;
    let get = |view: &dyn View| {
        let Some(drop) = drops::get(view, id)?.filter(|drop| drop.has_room()) else { return Ok(None) };
        Ok(Some((draws::room_key(view, id)?, drops::stock(view, id)?, checks::load(view, &drop)?, drop)))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let (key, stock, checks, drop) =
        read.value.ok_or_else(|| Problem::missing("detail-no-room-file").at(read.index))?;
    let Some(closed_at) = drop.room_closed_at else {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-room-file-later")).at(read.index));
    };
    let file = RoomFile::builder()
        .maybe_checks(checks)
        .drop_id(id.to_string())
        .closed_at(format::time(closed_at))
        // The lists are read later, so they have at least those who were passed over by then.
        .through(read.index.into())
        .key(format::hex(&key))
        .key_hash(format::hex(digest(&SHA256, &key).as_ref()))
        .skus(stock.0.into_iter().map(|item| item.sku).collect())
        .entries(Vec::new())
        .passed_over(Vec::new())
        .root("")
        .passed_over_root("")
        .statement("")
        .statement_key(state.statement_key()?.public().x)
        .build();
    Ok(entrant_lists::stream(&state, &format!("{id}-waiting-room.json"), drop, file).at(read.index))
}

impl EntrantFile for RoomFile {
    fn signed(&self, state: &AppState, roots: Roots) -> Result<Self, Problem> {
        let mut file = self.clone();
        file.root = roots.entries;
        file.passed_over_root = roots.passed_over;
        file.statement = state.statement_key()?.sign(&RoomStatement::new(&state.public_url, &file));
        Ok(file)
    }
}

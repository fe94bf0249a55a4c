//! The file of a waiting room: its key and entrants, for everybody, once the drop has opened.

use std::fmt::Write;
use std::future::ready;

use aws_lc_rs::digest::{SHA256, digest};
use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::merkle::Tree;
use livedrop_domain::{AliasId, DropId, FatalError, View, draws, drops, waitlist};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::room_file::{RoomFile, RoomStatement};
use livedrop_schema::format;
use livedrop_texts::text;

use super::{checks, parse_id};
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::{AppState, consistency, error_codes};

/// Entrants per read of the state. Applying waits meanwhile.
const ENTRANTS_PER_READ: usize = 1_000;
/// The two lists while they are empty. Quotes within texts are escaped, so it is there once.
const LISTS: &str = r#""entries":[],"passed_over":[]"#;

/// Read the key and the entrants of a waiting room.
pub async fn read(
    State(state): State<AppState>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<RoomFile>, Problem> {
    let id = parse_id(&id)?;
    let get = |view: &dyn View| {
        let Some(drop) = drops::get(view, id)?.filter(|drop| drop.has_room()) else { return Ok(None) };
        Ok(Some((drop.room_closed_at, draws::room_key(view, id)?, drops::stock(view, id)?, checks::load(view, &drop)?)))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let (closed_at, key, stock, checks) =
        read.value.ok_or_else(|| Problem::missing("detail-no-room-file").at(read.index))?;
    let Some(closed_at) = closed_at else {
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
    let (start, _) = around_lists(&file);
    let first = Progress::new(start + r#""entries":["#, List::Entries);
    let reader = state.clone();
    let next = move |progress| ready(read_part(&reader, id, &file, progress));
    Ok(state.public_file(&format!("{id}-waiting-room.json"), first, next).at(read.index))
}

/// The file before and after its lists.
fn around_lists(file: &RoomFile) -> (String, String) {
    let file = serde_json::to_string(file).expect("API types serialize to JSON");
    let (start, end) = file.split_once(LISTS).expect("one list follows the other");
    (start.to_owned(), end.to_owned())
}

/// Each list takes one pass over the entrants, so that neither is kept in memory.
#[derive(Clone, Copy)]
enum List {
    Entries,
    PassedOver { entries_root: [u8; 32] },
}

/// How far a file has been written.
struct Progress {
    text: String,
    list: List,
    /// The entrant up to whom the list was written.
    after: Option<AliasId>,
    tree: Tree,
}

impl Progress {
    fn new(text: String, list: List) -> Self {
        Progress { text, list, after: None, tree: Tree::default() }
    }
}

/// Appends the next lines, or the last ones with what follows their list. They need no escaping.
fn read_part(
    state: &AppState,
    drop: DropId,
    file: &RoomFile,
    progress: Progress,
) -> Result<(String, Option<Progress>), Problem> {
    let Progress { mut text, list, after, mut tree } = progress;
    let (lines, after) = read_state(&*state.backend, |view| read_lines(view, drop, list, after))?.value;
    for line in lines {
        let comma = if tree.leaves > 0 { "," } else { "" };
        tree.push(line.as_bytes());
        write!(text, "{comma}\"{line}\"").expect("writing to memory cannot fail");
    }
    if after.is_some() {
        return Ok((text, Some(Progress { text: String::new(), list, after, tree })));
    }
    let List::PassedOver { entries_root } = list else {
        let next = List::PassedOver { entries_root: tree.root() };
        return Ok((text, Some(Progress::new(r#"],"passed_over":["#.to_owned(), next))));
    };
    let mut file = file.clone();
    file.root = format::hex(&entries_root);
    file.passed_over_root = format::hex(&tree.root());
    file.statement = state.statement_key()?.sign(&RoomStatement::new(&state.public_url, &file));
    let (_, end) = around_lists(&file);
    Ok((format!("{text}]{end}"), None))
}

/// The lines of the next entrants, and the last of them if more may follow.
fn read_lines(
    view: &dyn View,
    drop: DropId,
    list: List,
    after: Option<AliasId>,
) -> Result<(Vec<String>, Option<AliasId>), FatalError> {
    let entrants = draws::entrants(view, drop, after, ENTRANTS_PER_READ)?;
    let mut lines = Vec::new();
    for (alias, entrant) in &entrants {
        match list {
            List::Entries => lines.push(entrant.line(*alias)),
            List::PassedOver { .. } if waitlist::was_passed_over(view, drop, entrant.account_id)? => {
                lines.push(alias.to_string());
            }
            List::PassedOver { .. } => {}
        }
    }
    let last = entrants.last().filter(|_| entrants.len() == ENTRANTS_PER_READ);
    Ok((lines, last.map(|(alias, _)| *alias)))
}

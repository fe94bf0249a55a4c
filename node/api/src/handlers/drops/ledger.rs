//! The stock ledger of a drop: where each unit went, for everybody, once the drop is over.
//!
//! Each line is a function of rows that are only added to, so all nodes write the same, and a later ledger begins with the
//! lines of an earlier one.

use std::fmt::Write;
use std::future::ready;

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::selling::drops::{self, Stage};
use livedrop_domain::selling::orders::{self, Movement, MovementKind};
use livedrop_domain::values::merkle::Tree;
use livedrop_domain::{DropId, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::checks::LedgerFile;
use livedrop_proto::rest::draws::{Statement, StatementKind, StockLedger};
use livedrop_translations::text;

use super::{checks, item_shape, parse_id};
use crate::consistency;
use crate::handlers::statements::{StatementKey, moment};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, error_codes};
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;

/// Rows of orders per read of the state. Each has those of a log entry, which can be hundreds.
const ROWS_PER_READ: usize = 8;
/// Between the two parts of the file. Quotes within texts are escaped, so it is there once.
const LINES: &str = "\"lines\":[";

/// Read the stock ledger of a drop.
pub async fn read(
    State(state): State<AppState>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<LedgerFile>, Problem> {
    let id = parse_id(&id)?;
    let get = |view: &dyn View| {
        let Some(drop) = drops::get(view, id)? else { return Ok(None) };
        Ok(Some((drops::stock(view, id)?, checks::load(view, &drop)?, drop)))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let (stock, checks, drop) = read.value.ok_or_else(|| Problem::not_found("drop").at(read.index))?;
    if drop.has_ledger != Some(true) {
        return Err(Problem::missing("detail-no-ledger").at(read.index));
    }
    if drop.stage() != Stage::Ended {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-ledger-later")).at(read.index));
    }
    let ledger = StockLedger {
        drop_id: id.to_string(),
        through: read.index.into(),
        skus: stock.0.iter().map(|item| item.sku.clone()).collect(),
        items: stock.0.iter().map(item_shape).collect(),
        set_aside: drop.set_aside.unwrap_or_default() + drop.moved_units.unwrap_or_default(),
        lines: Vec::new(),
        root: String::new(),
        statement: String::new(),
        statement_key: state.statement_key()?.public().x,
    };
    let file = LedgerFile::builder().maybe_checks(checks).maybe_timed_edition(drop.is_timed_edition().then_some(true));
    let (start, _) = around_lines(&file.ledger(ledger.clone()).build());
    let (reader, first) = (state.clone(), Progress { text: start, after: 0, tree: Tree::default() });
    let next = move |progress| ready(read_lines(&reader, id, &ledger, progress));
    Ok(state.public_file(&format!("{id}-ledger.json"), first, next).at(read.index))
}

/// The file before and after its lines. All that is not part of the ledger is in the first part.
fn around_lines(file: &LedgerFile) -> (String, String) {
    let file = serde_json::to_string(file).expect("API types serialize to JSON");
    let (start, end) = file.split_once(LINES).expect("a ledger has lines");
    (format!("{start}{LINES}"), end.to_owned())
}

/// How far a file has been written.
struct Progress {
    text: String,
    /// The log index up to which lines were written.
    after: u64,
    tree: Tree,
}

/// Appends the next lines, or the last ones with the end of the file. They need no escaping.
fn read_lines(
    state: &AppState,
    drop: DropId,
    ledger: &StockLedger,
    progress: Progress,
) -> Result<(String, Option<Progress>), Problem> {
    let (Progress { mut text, after, mut tree }, key) = (progress, state.statement_key()?);
    let through = ledger.through.0;
    let (found, last) = read_state(&*state.backend, |view| orders::movements(view, drop, after, ROWS_PER_READ))?.value;
    // Later ones are not in the counts.
    for movement in found.iter().filter(|movement| movement.index <= through) {
        let comma = if tree.leaves > 0 { "," } else { "" };
        let line = line(&key, drop, movement);
        tree.push(line.as_bytes());
        write!(text, "{comma}\"{line}\"").expect("writing to memory cannot fail");
    }
    if let Some(after) = last.filter(|last| *last < through) {
        return Ok((text, Some(Progress { text: String::new(), after, tree })));
    }
    let root = format::hex(&tree.root());
    let entry = read_state(&*state.backend, |view| moment(view, through))?.value;
    let statement = Statement {
        iss: state.public_url.clone(),
        kind: StatementKind::Ledger,
        drop_id: ledger.drop_id.clone(),
        log_index: entry.log_index,
        at: entry.at,
        sku: None,
        quantity: None,
        alias: None,
        root: Some(root.clone()),
    };
    let ledger = StockLedger { root, statement: key.sign(&statement), ..ledger.clone() };
    let (_, end) = around_lines(&LedgerFile::builder().ledger(ledger).build());
    Ok((text + &end, None))
}

/// `INDEX TIME KIND VARIANT QUANTITY ALIAS`.
fn line(key: &StatementKey, drop: DropId, movement: &Movement) -> String {
    let Movement { index, at, kind, item, quantity, account_id } = movement;
    let kind = match kind {
        MovementKind::Stocked => "stocked",
        MovementKind::Restocked => "restocked",
        MovementKind::GivenBack => "given_back",
        MovementKind::Held => "held",
        MovementKind::Offered => "offered",
        MovementKind::SetAside => "set_aside",
    };
    let alias = account_id.map_or_else(|| "-".to_owned(), |account| key.alias(drop, account).to_string());
    format!("{index} {} {kind} {item} {quantity} {alias}", format::time(*at))
}

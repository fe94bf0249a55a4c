//! Entering and leaving a draw or a waiting room, the file with which anybody can repeat a draw, and the beacon that
//! decides it.

mod places;

use axum::extract::{Path, State};
use http::{HeaderMap, Uri};
use livedrop_domain::people::accounts;
use livedrop_domain::selling::draws::{self, Draw, Enter, Entrant, EntrantStatus, Stage};
use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::selling::orders::{self, Status};
use livedrop_domain::{AccountId, AliasId, DropId, FatalError, View};
use livedrop_proto::beacon::{self, DEMO_KEY, QUICKNET_KEY};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::checks::{DrawFile, PassedOverStatement};
use livedrop_proto::rest::draws as api;
use livedrop_proto::rest::entries::{DropEntry, NewEntry, Pick};
use livedrop_proto::rest::problem::code;
use livedrop_telemetry::spawn_blocking;
use livedrop_translations::text;
use livedrop_workers::picks::load_seed;

use super::drops::entrant_lists::{self, EntrantFile, Roots};
use super::drops::{checks, parse_id};
use super::picks::{self, Asked};
use crate::AppState;
use crate::body::Json;
use crate::consistency;
use crate::context::Context;
use crate::error_codes;
use crate::ids;
use crate::middleware::identity::Caller;
use crate::problem::{Problem, exact_time};
use crate::response::ApiResponse;
use livedrop_consensus::backend::Versioned;
use livedrop_serializers::format;
pub use places::Places;

/// Entrants per read of the state. Applying waits meanwhile.
const ENTRANTS_PER_READ: usize = 1_000;
/// An earlier purchase is looked for among this many of the newest orders.
const ORDERS_SEARCHED: usize = 20;

/// Enter the waiting room or the draw of a drop.
pub async fn enter(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
    context: Context,
    Json(body): Json<NewEntry>,
) -> Result<ApiResponse<DropEntry>, Problem> {
    let (drop_id, account_id) = (parse_id(&id)?, caller.account_id());
    // The sources depend on the drop, which a node that lags may not have yet.
    let drop = load_drop(&state, drop_id).await?;
    let has_choices = body.choices.is_some();
    let Asked { sku, quantity, choices, picks } = picks::checked(body, drop.has_cart())?;
    let alias = state.statement_key()?.alias(drop_id, account_id);
    let get = |view: &dyn View| Ok((accounts::is_email_verified(view, account_id)?, has_bought(view, account_id)?));
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let (is_verified, is_returning) = read.value;
    let order_id = ids::order(state.now());
    let sources = state.sources(&context.of_buyer(&caller.0), account_id, drop_id)?;
    let enter = Enter {
        drop_id,
        alias,
        account_id,
        sku,
        quantity,
        order_id,
        is_verified,
        is_returning,
        choices,
        sources,
        picks,
    };
    let (_, index) = state.propose(&context.request_id, enter).await.map_err(|problem| match problem.code().name {
        // The state machine calls the first choice `sku`.
        code::INVALID_REQUEST if has_choices => picks::invalid_choices(),
        _ if drop.has_room() => reworded_for_room(problem),
        _ => problem,
    })?;
    let read = consistency::read_own_change(&state, index, |view| load_entry(view, drop_id, alias)).await?;
    entry_response(&state, drop_id, alias, read).await
}

pub async fn load_drop(state: &AppState, drop_id: DropId) -> Result<Drop, Problem> {
    let drop = consistency::read_existing(state, |view| drops::get(view, drop_id)).await?;
    drop.ok_or_else(|| Problem::not_found("drop"))
}

/// The state machine rejects entries of waiting rooms as those of draws.
fn reworded_for_room(problem: Problem) -> Problem {
    let detail = match problem.code().name {
        code::DROP_NOT_OPEN => text("detail-room-opens").with("at", exact_time(problem.opens_at().unwrap_or_default())),
        code::DRAW_CLOSED => text("detail-room-closed"),
        code::LINE_FULL => text("detail-room-full").with("most", draws::ENTRANTS_MAX),
        code::MAILBOX_LIMIT_REACHED => text("detail-room-mailbox"),
        _ => return problem,
    };
    problem.with_detail(detail)
}

/// Read the caller's entry in the waiting room or the draw of a drop.
pub async fn read(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    uri: Uri,
    headers: HeaderMap,
) -> Result<ApiResponse<DropEntry>, Problem> {
    let drop_id = parse_id(&id)?;
    let alias = state.statement_key()?.alias(drop_id, caller.account_id());
    let get = |view: &dyn View| load_entry(view, drop_id, alias);
    let read =
        consistency::read(&state, &headers, consistency::requested(&uri)?, Consistency::Linearizable, get).await?;
    entry_response(&state, drop_id, alias, read).await
}

/// Leave the waiting room or the draw of a drop, before entries close.
pub async fn leave(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let (drop_id, account_id) = (parse_id(&id)?, caller.account_id());
    let alias = state.statement_key()?.alias(drop_id, account_id);
    let command = draws::Leave { drop_id, alias, account_id };
    match state.propose(&context.request_id, command).await {
        Ok((_, index)) => Ok(ApiResponse::no_content().at(index)),
        Err(problem) if problem.code().name == code::DRAW_CLOSED && load_drop(&state, drop_id).await?.has_room() => {
            Err(problem.with_detail(text("detail-room-closed-leave")))
        }
        Err(problem) => Err(problem),
    }
}

/// Read the list of entrants of a draw, with everything that is needed to verify it.
pub async fn proof(
    State(state): State<AppState>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<DrawFile>, Problem> {
    let no_draw = || Problem::not_found("draw");
    let id: DropId = id.parse().map_err(|_| no_draw())?;
    let get = |view: &dyn View| {
        let Some(drop) = drops::get(view, id)? else { return Ok(None) };
        // A file that was published before the checks began must not change.
        let checks = checks::load(view, &drop)?.filter(|checks| checks.mailbox && !checks.partial);
        let Some(terms) = drop.draw.clone() else { return Ok(None) };
        Ok(Some((drop, terms, draws::get(view, id)?, drops::stock(view, id)?, checks)))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let (drop, terms, draw, stock, checks) = read.value.ok_or_else(no_draw)?;
    let Some((root, draw)) = draw.and_then(|draw| Some((format::hex(&draw.root?), draw))) else {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-draw-open")).at(read.index));
    };
    let key = state.statement_key()?;
    let closed_at = terms.closed_at.unwrap_or(terms.closes_at);
    let statement = api::Statement {
        iss: state.public_url.clone(),
        kind: api::StatementKind::Draw,
        drop_id: id.to_string(),
        log_index: draw.sealed_index.unwrap_or_default().into(),
        at: draw.sealed_at.map(format::time),
        sku: None,
        quantity: None,
        alias: None,
        root: Some(root.clone()),
    };
    let proof = api::DrawProof {
        drop_id: id.to_string(),
        closed_at: format::time(closed_at),
        public_key: format::hex(&terms.public_key),
        round: terms.round,
        skus: stock.0.into_iter().map(|item| item.sku).collect(),
        root,
        signature: draw.signature.map(|signature| format::hex(&signature)),
        statement: key.sign(&statement),
        statement_key: key.public().x,
        entries: Vec::new(),
    };

    let mut file = DrawFile::builder().maybe_checks(checks).proof(proof).build();
    // This list is published only when it is final, so that all nodes send the same bytes.
    if draw.lists_exceptions == Some(true) && drop.stage() == drops::Stage::Ended {
        file.passed_over = Some(Vec::new());
    }
    Ok(entrant_lists::stream(&state, &format!("{id}-draw.json"), drop, file).at(read.index))
}

impl EntrantFile for DrawFile {
    fn signed(&self, state: &AppState, roots: Roots) -> Result<Self, Problem> {
        let mut file = self.clone();
        file.passed_over_root = Some(roots.passed_over);
        let claims = PassedOverStatement::new(&state.public_url, &file);
        file.passed_over_statement = Some(state.statement_key()?.sign(&claims));
        Ok(file)
    }
}

/// Submit the beacon value that decides a draw.
pub async fn hand_in(
    State(state): State<AppState>,
    Path(id): Path<String>,
    headers: HeaderMap,
    context: Context,
    Json(body): Json<api::HandIn>,
) -> Result<ApiResponse<()>, Problem> {
    let drop_id = parse_id(&id)?;
    let get = |view: &dyn View| Ok((drops::get(view, drop_id)?, draws::get(view, drop_id)?));
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    let (drop, draw) = read.value;
    let drop = drop.ok_or_else(|| Problem::not_found("drop").at(read.index))?;
    // Checked first, because a node computes for some milliseconds below.
    let waits = matches!(status(&drop, draw.as_ref()), (api::DrawStatus::Open | api::DrawStatus::Closed, _))
        && draw.is_none_or(|draw| draw.signature.is_none());
    let Some(terms) = drop.draw.filter(|_| waits) else {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-no-beacon-needed")).at(read.index));
    };
    let wrong = || Problem::field("/signature", text("field-round").with("round", terms.round.to_string()));
    let signature: [u8; 48] = format::unhex(&body.signature).ok_or_else(wrong)?;
    let (public_key, round) = (terms.public_key, terms.round);
    let checked = spawn_blocking(move || beacon::verify(&public_key, round, &signature)).await;
    if !checked.map_err(|error| FatalError::new("checking a beacon", error))? {
        return Err(wrong());
    }
    let command = draws::HandIn { drop_id, round, signature };
    let (_, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// An entry with what its response needs besides.
struct FoundEntry {
    entrant: Entrant,
    /// At least one.
    picks: Vec<Pick>,
    up_to: u32,
    /// Decides the places, once there has been a draw or the waiting room has closed.
    seed: Option<[u8; 32]>,
}

fn load_entry(view: &dyn View, drop_id: DropId, alias: AliasId) -> Result<Option<FoundEntry>, FatalError> {
    let Some(entrant) = draws::entrant(view, drop_id, alias)? else { return Ok(None) };
    let Some(drop) = drops::get(view, drop_id)? else { return Ok(None) };
    let stock = drops::expected_stock(view, &drop)?;
    let wanted = entrant.wanted();
    let mut picks = Vec::with_capacity(wanted.picks.len());
    for (index, pick) in wanted.picks.iter().enumerate() {
        let mut shape = picks::shape(&drop, &stock, pick)?;
        shape.price_has_risen = entrant.status == EntrantStatus::In && entrant.has_price_risen_at(&drop, index);
        picks.push(shape);
    }
    Ok(Some(FoundEntry { entrant, picks, up_to: wanted.up_to, seed: load_seed(view, &drop)? }))
}

impl FoundEntry {
    /// The entrant's place, once the draw has taken place or the waiting room has closed.
    async fn place(&self, state: &AppState, drop_id: DropId, alias: AliasId) -> Result<Option<u64>, Problem> {
        let Some(seed) = self.seed.filter(|_| self.entrant.status == EntrantStatus::In) else { return Ok(None) };
        Ok(Some(state.drop_caches().places.number(state, drop_id, &seed, (alias, self.entrant.item)).await?))
    }
}

async fn entry_response(
    state: &AppState,
    drop_id: DropId,
    alias: AliasId,
    read: Versioned<Option<FoundEntry>>,
) -> Result<ApiResponse<DropEntry>, Problem> {
    let found = read.value.ok_or_else(|| Problem::missing("detail-no-draw-entry").at(read.index))?;
    let place = found.place(state, drop_id, alias).await?;
    let FoundEntry { entrant, picks, up_to, .. } = found;
    let sku = picks[0].sku.clone();
    let statement = || api::Statement {
        iss: state.public_url.clone(),
        kind: api::StatementKind::Entry,
        drop_id: drop_id.to_string(),
        log_index: entrant.index.into(),
        at: Some(format::time(entrant.at)),
        sku: Some(sku.clone()),
        quantity: Some(entrant.quantity),
        alias: Some(alias.to_string()),
        root: None,
    };
    let key = state.statement_key()?;
    let statement = (entrant.status == EntrantStatus::In).then(|| key.sign(&statement()));
    let version = if entrant.status == EntrantStatus::In { entrant.index } else { 0 };
    let entry = DropEntry::builder()
        .drop_id(drop_id.to_string())
        .alias(alias.to_string())
        .sku(sku)
        .quantity(entrant.quantity)
        .standing(status_name(entrant.status).to_owned())
        .maybe_place(place)
        .maybe_statement(statement)
        .choices(picks.iter().map(|pick| pick.sku.clone()).collect())
        .price_has_risen(picks.iter().any(|pick| pick.price_has_risen))
        .picks(picks)
        .up_to(up_to)
        .picks_version(version.to_string())
        .build();
    Ok(ApiResponse::ok(&entry).at(read.index))
}

fn status_name(status: EntrantStatus) -> &'static str {
    match status {
        EntrantStatus::In => "in",
        EntrantStatus::Left => "left",
        EntrantStatus::Disabled => "disabled",
    }
}

/// Whether an account has bought something before.
fn has_bought(view: &dyn View, account: AccountId) -> Result<bool, FatalError> {
    let newest = orders::of_buyer(view, account, None, ORDERS_SEARCHED)?;
    Ok(newest.iter().any(|order| order.status == Status::Confirmed))
}

/// How far the draw of a drop has come, and why it failed.
fn status(drop: &Drop, draw: Option<&Draw>) -> (api::DrawStatus, Option<&'static str>) {
    let stage = match draw.map_or(Stage::Open, |draw| draw.stage) {
        Stage::Drawn => return (api::DrawStatus::Drawn, None),
        // The next step would notice it, but there may be none.
        Stage::Open | Stage::Sealing | Stage::Sealed | Stage::Placing if drop.stage() == drops::Stage::Ended => {
            Stage::Ended
        }
        other => other,
    };
    match format::draw_failure(stage) {
        Some(why) => (api::DrawStatus::Failed, Some(why)),
        None if stage == Stage::Open => (api::DrawStatus::Open, None),
        None => (api::DrawStatus::Closed, None),
    }
}

/// The draw of a drop in the API. `None` if those who come first get the units.
pub fn draw_shape(drop: &Drop, draw: Option<&Draw>) -> Option<api::DropDraw> {
    let terms = drop.draw.as_deref()?;
    let (status, failed_because) = status(drop, draw);
    let count = |of: fn(&Draw) -> u64| draw.map_or(0, of);
    Some(api::DropDraw {
        status,
        draw_at: format::time(terms.closes_at),
        round: terms.round,
        round_at: format::time(terms.round_at),
        beacon: match &terms.public_key {
            key if *key == QUICKNET_KEY => api::BeaconName::Quicknet,
            key if *key == DEMO_KEY => api::BeaconName::Demo,
            _ => api::BeaconName::Other,
        },
        entrants: count(|draw| draw.entrants),
        left_out: count(|draw| draw.left_out),
        verified: count(|draw| draw.verified),
        returning: count(|draw| draw.returning),
        root: draw.and_then(|draw| draw.root).map(|root| format::hex(&root)),
        failed_because: failed_because.map(str::to_owned),
    })
}

//! Read consistency: linearizable or local reads, and reads that are at least as new as what the client has seen.

use http::{HeaderMap, Uri};
use livedrop_domain::{FatalError, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::ReadDrop;
use livedrop_translations::text;

use super::AppState;
use super::body::parse_pairs;
use super::error_codes;
use super::problem::Problem;
use super::response::MIN_INDEX;
use livedrop_consensus::backend::{Versioned, read_state};

/// Maximum lag of a healthy node, in log entries. Beyond that, the leader is asked whether the index exists before this
/// node waits for it.
pub const LAG_MAX: u64 = 10_000;

/// The `consistency` parameter of a route that was released without parameters, and so must keep ignoring all others.
pub fn requested(uri: &Uri) -> Result<Option<Consistency>, Problem> {
    let pairs = uri.query().unwrap_or_default().split('&');
    let named: Vec<&str> = pairs.filter(|pair| pair.split('=').next() == Some("consistency")).collect();
    Ok(parse_pairs::<ReadDrop>(&named)?.consistency)
}

/// Reads the state with the requested consistency, or `default` if none was requested, and not before
/// `Livedrop-Min-Index` was applied.
pub async fn read<T>(
    state: &AppState,
    headers: &HeaderMap,
    requested: Option<Consistency>,
    default: Consistency,
    f: impl FnOnce(&dyn View) -> Result<T, FatalError>,
) -> Result<Versioned<T>, Problem> {
    wait_until_fresh(state, headers, requested, default).await?;
    Ok(read_state(&*state.backend, f)?)
}

/// Waits until this node's state is fresh enough for [`read`].
pub async fn wait_until_fresh(
    state: &AppState,
    headers: &HeaderMap,
    requested: Option<Consistency>,
    default: Consistency,
) -> Result<(), Problem> {
    let min_index = min_index(headers)?;
    if requested.unwrap_or(default) == Consistency::Linearizable {
        state.backend.linearizable().await?;
    }
    wait_for(state, min_index).await
}

/// Waits until this node has applied the index, if there is one.
pub async fn wait_for(state: &AppState, min_index: Option<u64>) -> Result<(), Problem> {
    if let Some(index) = min_index
        && state.backend.applied() < index
    {
        catch_up(state, index).await?;
    }
    Ok(())
}

/// Reads the result of a change that the request has made at `index`.
pub async fn read_own_change<T>(
    state: &AppState,
    index: u64,
    f: impl FnOnce(&dyn View) -> Result<T, FatalError>,
) -> Result<Versioned<T>, Problem> {
    read_after(state, index, f).await.map_err(Problem::after_change)
}

/// Reads the state after this node has applied `index`.
pub async fn read_after<T>(
    state: &AppState,
    index: u64,
    f: impl FnOnce(&dyn View) -> Result<T, FatalError>,
) -> Result<Versioned<T>, Problem> {
    if state.backend.applied() < index {
        catch_up(state, index).await?;
    }
    Ok(read_state(&*state.backend, f)?)
}

/// Reads something that should exist. If it is missing, this node may lag: it catches up and reads again.
pub async fn read_existing<T>(
    state: &AppState,
    f: impl Fn(&dyn View) -> Result<Option<T>, FatalError>,
) -> Result<Option<T>, Problem> {
    if let Some(found) = read_state(&*state.backend, &f)?.value {
        return Ok(Some(found));
    }

    state.backend.linearizable().await?;
    Ok(read_state(&*state.backend, &f)?.value)
}

/// Waits until this node has applied `index`. Asks the leader if that takes too long.
async fn catch_up(state: &AppState, index: u64) -> Result<(), Problem> {
    let lag = index.saturating_sub(state.backend.applied());
    if lag > LAG_MAX {
        ensure_index_exists(state, index).await?;
    }

    if state.backend.wait_applied(index).await.is_ok() {
        return Ok(());
    }

    ensure_index_exists(state, index).await?;
    let applied = state.backend.applied();
    if applied < index {
        let detail = text("detail-behind").with("applied", applied.to_string()).with("index", index.to_string());
        return Err(Problem::new(&error_codes::BEHIND, detail));
    }
    Ok(())
}

/// Rejects an index beyond the end of the log: no client can have seen it. Without a reachable leader, the index is
/// assumed to exist.
pub async fn ensure_index_exists(state: &AppState, index: u64) -> Result<(), Problem> {
    let Ok(end) = state.backend.linearizable().await else { return Ok(()) };

    if index > end.max(state.backend.applied()) {
        let detail = text("detail-no-index-yet").with("index", index.to_string()).with("end", end.to_string());
        return Err(Problem::new(&error_codes::BAD_REQUEST, detail));
    }
    Ok(())
}

/// The value of `Livedrop-Min-Index`, if the client sent it.
pub fn min_index(headers: &HeaderMap) -> Result<Option<u64>, Problem> {
    let Some(header) = headers.get(MIN_INDEX) else { return Ok(None) };
    let Some(index) = header.to_str().ok().and_then(|text| text.parse().ok()) else {
        return Err(Problem::new(&error_codes::BAD_REQUEST, text("detail-min-index")));
    };
    Ok(Some(index))
}

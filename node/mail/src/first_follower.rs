//! Where in the list of followers a broadcast begins. Whoever hears first has the best chance, so that must change.
//!
//! With each broadcast of a creator, the start moves on by an irrational fraction of the list. Unlike random starts, even
//! twenty of these spread evenly: over the list, and within its buckets, which are ordered by the age of the account.

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::notifying::creator_messages;
use livedrop_domain::notifying::messaging::{self, Kind, NewBroadcast};
use livedrop_domain::people::follows::{self, BUCKETS};
use livedrop_domain::{AccountId, FatalError, MessageId, View};

/// This is the fractional part of the square root of two, times 2³².
const STEP: u32 = 0x6a09_e667;
/// Applying waits for a read.
const FOLLOWERS_PER_READ: usize = 2_000;

/// The follower behind whom a broadcast begins. `None` if it does not go to followers.
pub async fn choose(backend: &dyn Backend, new: &NewBroadcast) -> Result<Option<AccountId>, FatalError> {
    let Some((mut after, mut to_skip)) = read_state(backend, |view| aim(view, new))?.value else { return Ok(None) };
    while to_skip > 0 {
        let limit = to_skip.min(FOLLOWERS_PER_READ);
        let page = read_state(backend, |view| follows::followers(view, new.creator_id, Some(after), limit))?.value;
        let Some(last) = page.last() else { break };
        after = *last;
        to_skip -= limit;
        tokio::task::yield_now().await;
    }
    Ok(Some(after))
}

/// A place in the list, and how many followers after it are skipped.
fn aim(view: &dyn View, new: &NewBroadcast) -> Result<Option<(AccountId, usize)>, FatalError> {
    let is_for_followers = match new.kind {
        Kind::Published | Kind::Reminder | Kind::Opening | Kind::Correction => true,
        Kind::Message => creator_messages::get(view, MessageId::from_bytes(new.drop_id.bytes()))?
            .is_some_and(|message| message.is_for_followers()),
        Kind::SoldOut => {
            // It replaces the opening on the screen, so it begins with those who have that.
            let opening = messaging::broadcast(view, new.drop_id, Kind::Opening)?;
            return Ok(opening.and_then(|opening| opening.starts_after).map(|start| (start, 0)));
        }
        _ => false,
    };
    let followers = follows::counts(view, new.creator_id)?.followers;
    if !is_for_followers || followers == 0 {
        return Ok(None);
    }

    // The offset keeps the first drops of all creators, and a reminder and its opening, from favouring the same people.
    let offset = u32::from(new.creator_id.bytes()[15]) + new.kind as u32;
    let earlier = messaging::creator_usage(view, new.creator_id)?.broadcasts.get(&new.kind).copied().unwrap_or(0);
    let fraction = u64::from(earlier.wrapping_add(offset).wrapping_mul(STEP));

    // The buckets of a short list differ much in size, so it is counted from its beginning.
    if followers <= FOLLOWERS_PER_READ as u64 {
        return Ok(Some((follows::bucket_start(0), ((fraction * followers) >> 32) as usize)));
    }

    let per_bucket = followers.div_ceil(BUCKETS.into());
    let place = (fraction * per_bucket * u64::from(BUCKETS)) >> 32;
    let bucket = (place / per_bucket) as u8;
    let to_skip = (place % per_bucket) as usize;
    Ok(Some((follows::bucket_start(bucket), to_skip)))
}

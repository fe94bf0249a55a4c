//! Drops that one creator opens together share one broadcast: that of the first of them, the lead. The others, its
//! companions, have none. It names them, and goes on for them when the lead is sold out.

use std::collections::BTreeSet;

use livedrop_domain::notifying::messaging::{self, Broadcast, Kind, NewBroadcast, Progress};
use livedrop_domain::selling::draws::{self, Entrant, EntrantStatus};
use livedrop_domain::selling::drops::{self, Drop, Phase, Stage};
use livedrop_domain::selling::waitlist;
use livedrop_domain::{AccountId, DropId, FatalError, Timestamp, View};
use quick_cache::sync::Cache;

use crate::links;
use crate::publication;
use crate::push::{Relevance, relevance};

/// Drops open together if their starts are at most so far apart.
const TOGETHER_MS: u64 = 10 * 60_000;
/// The newest drops of a creator that are searched for a lead or for companions. Applying waits for the read.
const EXAMINED_MAX: usize = 50;
/// The number of leads that are remembered.
const LEADS_MAX: usize = 10_000;

/// What drops must have in common to share a text.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Family {
    creator_id: AccountId,
    is_early_access: bool,
    has_draw: bool,
    has_room: bool,
    is_unannounced: bool,
}

fn family(drop: &Drop) -> Family {
    Family {
        creator_id: drop.creator_id,
        is_early_access: drop.is_early_access(),
        has_draw: drop.draw.is_some(),
        has_room: drop.has_room(),
        is_unannounced: drop.options.unannounced.is_some(),
    }
}

/// Whether two drops open together, and were published together if the news is about that.
fn share_news(one: &Drop, other: &Drop, kind: Kind) -> bool {
    let are_close = |first: Timestamp, second: Timestamp| first.0.abs_diff(second.0) <= TOGETHER_MS;
    one.id != other.id
        && family(one) == family(other)
        && are_close(one.starts_at, other.starts_at)
        && (kind != Kind::Published || are_close(one.created_at, other.created_at))
}

/// A drop's own broadcast, unless it is an outdated reminder.
pub fn own_broadcast(
    view: &dyn View,
    drop: &Drop,
    kind: Kind,
    now: Timestamp,
) -> Result<Option<Broadcast>, FatalError> {
    let Some(broadcast) = messaging::broadcast(view, drop.id, kind)? else { return Ok(None) };
    Ok((!broadcast.is_outdated(view, drop, now)?).then_some(broadcast))
}

/// The creator's newest drops that open together with this one, and that a broadcast of this kind can be about.
fn neighbours(view: &dyn View, drop: &Drop, kind: Kind) -> Result<Vec<Drop>, FatalError> {
    let stage = match kind {
        Kind::Opening => Stage::Live,
        Kind::Published | Kind::Reminder => Stage::Upcoming,
        _ => return Ok(Vec::new()),
    };
    let filter = drops::Filter { stage: Some(stage), creator: Some(drop.creator_id), product: None };
    let mut found = drops::listed(view, filter, None, EXAMINED_MAX)?;
    found.retain(|other| share_news(drop, other, kind));
    Ok(found)
}

/// An account's entry in the draw or the waiting room of a drop, also after leaving it.
pub fn entrant(view: &dyn View, drop: DropId, account: AccountId) -> Result<Option<Entrant>, FatalError> {
    let Some(keys) = messaging::keys(view)? else { return Ok(None) };
    draws::entrant(view, drop, links::alias(&keys, drop, account))
}

/// Whether a follower needs no news of this kind, because they have joined the drop's waiting room or draw. They hear of
/// their place instead.
pub fn is_told_as_entrant(view: &dyn View, drop: &Drop, kind: Kind, follower: AccountId) -> Result<bool, FatalError> {
    let is_about_room = drop.has_room() && matches!(kind, Kind::Reminder | Kind::Opening | Kind::SoldOut);
    if !is_about_room && kind != Kind::Correction {
        return Ok(false);
    }
    Ok(entrant(view, drop.id, follower)?.is_some_and(|entrant| entrant.status == EntrantStatus::In))
}

/// What a broadcast is about at one moment.
pub struct Subject {
    /// The lead, or a companion with another product while the news is only true of that.
    pub drop: Drop,
    pub relevance: Relevance,
}

impl Subject {
    /// `None` if the drop of the broadcast does not exist.
    pub fn read(view: &dyn View, broadcast: &Broadcast, now: Timestamp) -> Result<Option<Self>, FatalError> {
        let Some(lead) = drops::get(view, broadcast.drop_id)? else { return Ok(None) };
        // A later reminder takes over, also for the companions.
        if lead.has_room() && broadcast.is_outdated(view, &lead, now)? {
            return Ok(Some(Subject { drop: lead, relevance: Relevance::Over }));
        }
        if broadcast.kind == Kind::Published && own_broadcast(view, &lead, Kind::Reminder, now)?.is_some() {
            return Ok(Some(Subject { drop: lead, relevance: Relevance::Over }));
        }

        let mut subject = Subject { relevance: relevance(&lead, broadcast, now), drop: lead };
        if matches!(subject.relevance, Relevance::Until(_)) {
            // What is left for followers is known once the waiting room has been served.
            let is_room_opening = broadcast.kind == Kind::Opening && subject.drop.has_room();
            if is_room_opening && waitlist::is_offering(view, &subject.drop)? {
                subject.relevance = Relevance::NotNow;
            }
            return Ok(Some(subject));
        }
        for drop in neighbours(view, &subject.drop, broadcast.kind)?.into_iter().rev() {
            match relevance(&drop, broadcast, now) {
                Relevance::Over => {}
                _ if drop.product_id == subject.drop.product_id => {}
                _ if own_broadcast(view, &drop, broadcast.kind, now)?.is_some() => {}
                Relevance::NotNow => subject.relevance = Relevance::NotNow,
                relevance => return Ok(Some(Subject { drop, relevance })),
            }
        }
        Ok(Some(subject))
    }

    /// At most `limit` companions with other products, of which the news is true as well, oldest first.
    pub fn others(
        &self,
        view: &dyn View,
        broadcast: &Broadcast,
        now: Timestamp,
        limit: usize,
    ) -> Result<Vec<Drop>, FatalError> {
        let (mut others, mut products) = (Vec::new(), BTreeSet::from([self.drop.product_id]));
        for drop in neighbours(view, &self.drop, broadcast.kind)?.into_iter().rev() {
            if others.len() < limit
                && matches!(relevance(&drop, broadcast, now), Relevance::Until(_))
                && own_broadcast(view, &drop, broadcast.kind, now)?.is_none()
                && products.insert(drop.product_id)
            {
                others.push(drop);
            }
        }
        Ok(others)
    }

    /// The page with all that was announced. A creator's page shows no early access where a drop for all follows.
    pub fn shared_page(&self) -> Option<String> {
        (!self.drop.is_early_access()).then(|| format!("/creators/{}", self.drop.creator_id))
    }
}

/// The leads that this node has seen, by the ten minutes in which they open. They are only hints, which are checked
/// against the state: a new leader announces a group of more than [`EXAMINED_MAX`] drops once more, at worst.
pub struct Leads(Cache<(Family, Kind, u64), DropId>);

impl Default for Leads {
    fn default() -> Self {
        Leads(Cache::new(LEADS_MAX))
    }
}

impl Leads {
    pub fn remember(&self, lead: &Drop, kind: Kind) {
        self.0.insert((family(lead), kind, lead.starts_at.0 / TOGETHER_MS), lead.id);
    }

    /// Removes the broadcasts of companions, those that call a lead sold out while a companion is on sale, and the
    /// announcements and emails that a drop is not to have.
    pub fn combine(
        &self,
        view: &dyn View,
        broadcasts: Vec<NewBroadcast>,
        now: Timestamp,
    ) -> Result<Vec<NewBroadcast>, FatalError> {
        let (mut kept, mut planned) = (Vec::new(), BTreeSet::new());
        for mut new in broadcasts {
            let drop = drops::get(view, new.drop_id)?;
            if let Some(drop) = &drop {
                new.by_mail &= !publication::is_unwanted_email(view, drop, new.kind)?;
            }
            let is_needless = match (new.kind, drop) {
                // The news of a draw is for its entrants, who have the link.
                (kind, Some(drop)) if drop.is_unlisted() && kind != Kind::Draw => true,
                (Kind::Published, Some(drop)) if !publication::is_announced(view, &drop)? => true,
                (Kind::Correction, Some(drop)) => {
                    let is_told_anyway =
                        [Kind::Published, Kind::Correction].iter().any(|kind| planned.contains(&(drop.id, *kind)));
                    is_told_anyway || !publication::needs_correction(view, &drop, now)?
                }
                (Kind::SoldOut, Some(drop)) => has_stand_in(view, &drop, now)?,
                (Kind::Published | Kind::Opening | Kind::Reminder, Some(drop))
                    if own_broadcast(view, &drop, new.kind, now)?.is_none() =>
                {
                    let lead = self.find(view, &drop, new.kind, &planned, now)?;
                    self.remember(lead.as_ref().unwrap_or(&drop), new.kind);
                    lead.is_some()
                }
                _ => false,
            };
            if !is_needless {
                planned.insert((new.drop_id, new.kind));
                kept.push(new);
            }
        }
        Ok(kept)
    }

    /// The lead of a drop. `planned` has the broadcasts that are not in the state yet.
    fn find(
        &self,
        view: &dyn View,
        drop: &Drop,
        kind: Kind,
        planned: &BTreeSet<(DropId, Kind)>,
        now: Timestamp,
    ) -> Result<Option<Drop>, FatalError> {
        let leads = |other: &Drop| -> Result<bool, FatalError> {
            // A corrected drop after a cancelled one is news, and so is a product that is available again.
            let is_back = other.product_id == drop.product_id && (other.sold_out || other.phase == Phase::Paused);
            if !share_news(drop, other, kind) || other.stage() == Stage::Ended || is_back {
                return Ok(false);
            }
            Ok(planned.contains(&(other.id, kind))
                || own_broadcast(view, other, kind, now)?.is_some_and(|broadcast| !has_reached_nobody(&broadcast)))
        };
        let period = drop.starts_at.0 / TOGETHER_MS;
        for period in period.saturating_sub(1)..=period + 1 {
            let Some(id) = self.0.get(&(family(drop), kind, period)) else { continue };
            if let Some(lead) = drops::get(view, id)?
                && leads(&lead)?
            {
                return Ok(Some(lead));
            }
        }
        for other in neighbours(view, drop, kind)? {
            if leads(&other)? {
                return Ok(Some(other));
            }
        }
        Ok(None)
    }
}

/// Whether an opening is over without a recipient, so that the next one is the first that a new follower hears of.
fn has_reached_nobody(broadcast: &Broadcast) -> bool {
    let is_void = |progress: &Progress| {
        progress.is_complete && progress.ranges.is_empty() && progress.sent + progress.failed + progress.unknown == 0
    };
    // Due reminders are searched for again and again, so each search would make another one.
    broadcast.kind == Kind::Opening && is_void(&broadcast.mail) && is_void(&broadcast.push)
}

/// Whether the opening of a lead is now about a companion.
fn has_stand_in(view: &dyn View, lead: &Drop, now: Timestamp) -> Result<bool, FatalError> {
    let Some(opening) = messaging::broadcast(view, lead.id, Kind::Opening)? else { return Ok(false) };
    Ok(Subject::read(view, &opening, now)?.is_some_and(|subject| subject.drop.id != lead.id))
}

#[cfg(test)]
mod tests;

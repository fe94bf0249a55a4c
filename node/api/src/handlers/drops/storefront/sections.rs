//! Which list a drop belongs in, and the order of each list.

use std::cmp::Reverse;
use std::collections::HashMap;

use livedrop_domain::people::sellers;
use livedrop_domain::selling::drops::{self, Drop, Status};
use livedrop_domain::{AccountId, DropId, FatalError, View};
use livedrop_proto::rest::storefront::ListedDrop;

use super::listed;

/// A list begins with at most this many awaited drops.
const AWAITED_MAX: usize = 4;

/// Whom a list is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    Everybody,
    /// Also sees restricted drops.
    Follower,
    /// Also sees restricted drops, and those that are paused.
    CreatorPage,
}

pub struct Sections {
    pub on_sale: Vec<ListedDrop>,
    pub upcoming: Vec<ListedDrop>,
}

impl Sections {
    /// At most `limit` of the candidates in each list, which begins with the first of them in `awaited`.
    pub fn choose(
        view: &dyn View,
        candidates: Vec<Drop>,
        awaited: &[DropId],
        audience: Audience,
        limit: usize,
    ) -> Result<Self, FatalError> {
        let is_for_audience = |drop: &Drop| audience != Audience::Everybody || !drop.is_early_access();
        let mut on_sale = Vec::new();
        let mut upcoming = Vec::new();
        for drop in candidates.into_iter().filter(|drop| drop.main_drop_id.is_none()).filter(is_for_audience) {
            match drop.status() {
                Status::Upcoming => upcoming.push(drop),
                Status::Live => on_sale.push(drop),
                Status::SoldOut if drops::is_all_in_carts(view, &drop)? => on_sale.push(drop),
                Status::Paused if audience == Audience::CreatorPage => on_sale.push(drop),
                _ => {}
            }
        }

        // Among the drops of many creators, one that is all in carts keeps its place, or the limit would cut it off.
        let comes_last = |drop: &Drop| audience == Audience::CreatorPage && drop.status() != Status::Live;
        on_sale.sort_by_key(|drop| (comes_last(drop), Reverse((drop.starts_at, drop.id))));
        upcoming.sort_by_key(|drop| (drop.starts_at, drop.id));
        Ok(Sections {
            on_sale: first_shown(view, &arrange(view, on_sale, awaited)?, limit)?,
            upcoming: first_shown(view, &arrange(view, upcoming, awaited)?, limit)?,
        })
    }
}

/// Whether a drop belongs in its creator's archive.
pub fn is_archived(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    Ok(matches!(drop.status(), Status::SoldOut | Status::Ended)
        && !drop.is_early_access()
        && !drops::is_all_in_carts(view, drop)?
        && listed::sold_units(view, drop, &drops::stock(view, drop.id)?)? > 0
        && !is_hidden(view, drop)?)
}

fn is_hidden(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    Ok(drop.is_unlisted() || drops::is_taken_down(view, drop)? || sellers::is_creator_hidden(view, drop.creator_id)?)
}

fn arrange(view: &dyn View, mut drops: Vec<Drop>, awaited: &[DropId]) -> Result<Vec<Drop>, FatalError> {
    let mut arranged = Vec::with_capacity(drops.len());
    for id in awaited {
        let Some(position) = drops.iter().position(|drop| drop.id == *id) else { continue };
        if arranged.len() < AWAITED_MAX && !is_hidden(view, &drops[position])? {
            arranged.push(drops.remove(position));
        }
    }

    arranged.append(&mut drops);
    Ok(take_turns(arranged, |drop| drop.creator_id))
}

/// The first drop of each creator, then the second of each, and so on, so that one with many leaves room for the others.
pub fn take_turns<T>(drops: Vec<T>, creator_of: impl Fn(&T) -> AccountId) -> Vec<T> {
    let mut counts: HashMap<AccountId, usize> = HashMap::new();
    let mut turns: Vec<(usize, T)> = Vec::with_capacity(drops.len());
    for drop in drops {
        let count = counts.entry(creator_of(&drop)).or_default();
        *count += 1;
        turns.push((*count, drop));
    }
    turns.sort_by_key(|(turn, _)| *turn);
    turns.into_iter().map(|(_, drop)| drop).collect()
}

fn first_shown(view: &dyn View, drops: &[Drop], limit: usize) -> Result<Vec<ListedDrop>, FatalError> {
    let mut shown = Vec::new();
    for drop in drops {
        if shown.len() == limit {
            break;
        }
        if !is_hidden(view, drop)? {
            shown.push(listed::load(view, drop)?);
        }
    }
    Ok(shown)
}

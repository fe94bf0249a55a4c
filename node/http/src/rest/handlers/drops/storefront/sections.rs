//! Which list a drop belongs in, and the order of each list.

use std::cmp::Reverse;
use std::collections::HashMap;

use livedrop_domain::drops::{self, Drop, Status};
use livedrop_domain::{AccountId, FatalError, View, sellers};
use livedrop_proto::rest::storefront::ListedDrop;

use super::listed;

/// Whom a list is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    Everybody,
    /// Also sees restricted drops.
    Follower,
    /// Also sees restricted drops, and those that may soon be on sale again.
    CreatorPage,
}

pub struct Sections {
    pub on_sale: Vec<ListedDrop>,
    pub upcoming: Vec<ListedDrop>,
}

impl Sections {
    /// At most `limit` of the candidates in each list.
    pub fn choose(
        view: &dyn View,
        candidates: Vec<Drop>,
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
                _ if audience == Audience::CreatorPage && may_sell_again(view, &drop)? => on_sale.push(drop),
                _ => {}
            }
        }
        on_sale.sort_by_key(|drop| (drop.status() != Status::Live, Reverse((drop.starts_at, drop.id))));
        upcoming.sort_by_key(|drop| (drop.starts_at, drop.id));
        Ok(Sections {
            on_sale: first_shown(view, &take_turns(on_sale), limit)?,
            upcoming: first_shown(view, &take_turns(upcoming), limit)?,
        })
    }
}

/// Whether a drop belongs in its creator's archive.
pub fn is_archived(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    Ok(matches!(drop.status(), Status::SoldOut | Status::Ended)
        && !drop.is_early_access()
        && !may_sell_again(view, drop)?
        && listed::sold_units(view, drop, &drops::stock(view, drop.id)?)? > 0
        && !is_hidden(view, drop)?)
}

/// Whether a drop is paused, or is sold out with units that are not paid for yet.
fn may_sell_again(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    if drop.status() != Status::SoldOut {
        return Ok(drop.status() == Status::Paused);
    }
    let stock = drops::expected_stock(view, drop)?;
    Ok(stock.0.iter().enumerate().any(|(index, item)| item.sold < item.stock && !drop.is_item_marked(index)))
}

fn is_hidden(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    Ok(drops::is_taken_down(view, drop)? || sellers::is_creator_hidden(view, drop.creator_id)?)
}

/// The first drop of each creator, then the second of each, and so on, so that one with many leaves room for the others.
fn take_turns(drops: Vec<Drop>) -> Vec<Drop> {
    let mut counts: HashMap<AccountId, usize> = HashMap::new();
    let mut turns: Vec<(usize, Drop)> = Vec::with_capacity(drops.len());
    for drop in drops {
        let count = counts.entry(drop.creator_id).or_default();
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

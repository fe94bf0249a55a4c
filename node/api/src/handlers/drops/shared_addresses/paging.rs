//! The pages of the list. A group changes its place with each order that is paid, shipped or refunded, so a cursor holds the
//! groups that were shown.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use livedrop_domain::OrderId;
use livedrop_search::Shown;

use super::{Member, is_over_limit};
use crate::pagination::{Cursor, cursor_expired};
use crate::problem::Problem;

/// The position of a group in the list: those over a limit first, then by its number of orders, then by its oldest order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rank(Reverse<u64>, OrderId);

impl Rank {
    fn of(members: &[Member]) -> Self {
        let weight = (u64::from(is_over_limit(members)) << 63) | members.len() as u64;
        Rank(Reverse(weight), members[members.len() - 1].order_id)
    }
}

/// The groups that are still to come.
pub enum Rest {
    /// The only form that nodes of the previous release can read.
    After(Rank),
    /// Those that have none of these spellings.
    Except(Shown),
}

impl Cursor for Rest {
    const KIND: u8 = b'G';

    fn to_bytes(&self) -> Vec<u8> {
        match self {
            Rest::After(Rank(Reverse(count), oldest)) => [&count.to_be_bytes()[..], &oldest.bytes()].concat(),
            Rest::Except(shown) => shown.to_bytes(),
        }
    }

    /// The two forms never have the same length.
    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        if let Some(shown) = Shown::from_bytes(bytes) {
            return Some(Rest::Except(shown));
        }
        let (count, oldest) = bytes.split_first_chunk()?;
        Some(Rest::After(Rank(Reverse(u64::from_be_bytes(*count)), OrderId::from_bytes(oldest.try_into().ok()?))))
    }
}

pub(super) struct GroupPage {
    pub groups: Vec<Vec<Member>>,
    pub next: Option<Rest>,
}

/// The first `limit` groups of the rest. Unless `may_hold_shown`, the next cursor is a rank.
pub(super) fn page(
    mut groups: Vec<Vec<Member>>,
    rest: Option<&Rest>,
    limit: usize,
    may_hold_shown: bool,
) -> Result<GroupPage, Problem> {
    groups.sort_by_cached_key(|members| Rank::of(members));
    let were_shown = match rest {
        None => vec![false; groups.len()],
        Some(Rest::After(last)) => groups.iter().map(|members| Rank::of(members) <= *last).collect(),
        Some(Rest::Except(shown)) => find_shown(&groups, shown).ok_or_else(cursor_expired)?,
    };

    // The set is made anew, so that groups which the seller has dealt with take no room in it.
    let mut shown = Shown::default();
    let mut page = Vec::new();
    let mut has_more = false;
    for (members, was_shown) in groups.into_iter().zip(were_shown) {
        if !was_shown && page.len() == limit {
            has_more = true;
            continue;
        }
        spellings(&members).into_iter().for_each(|spelling| shown.add(spelling));
        if !was_shown {
            page.push(members);
        }
    }

    let next = match page.last() {
        Some(_) if has_more && may_hold_shown => Some(Rest::Except(shown)),
        Some(last) if has_more => Some(Rest::After(Rank::of(last))),
        _ => None,
    };
    Ok(GroupPage { groups: page, next })
}

/// A group was shown if one of its spellings was, since those come and go with its orders.
fn find_shown(groups: &[Vec<Member>], shown: &Shown) -> Option<Vec<bool>> {
    let all: Vec<u128> = groups.iter().flat_map(|members| spellings(members)).collect();
    let found = all.iter().zip(shown.find_in(all.iter().copied())?);
    let known: BTreeSet<u128> = found.filter(|(_, was_shown)| *was_shown).map(|(spelling, _)| *spelling).collect();
    Some(groups.iter().map(|members| members.iter().any(|member| known.contains(&member.spelling))).collect())
}

fn spellings(members: &[Member]) -> BTreeSet<u128> {
    members.iter().map(|member| member.spelling).collect()
}

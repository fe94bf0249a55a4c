//! Checks the order of a waiting room, and that the stock ledger follows it.

use std::collections::{HashMap, VecDeque};

use super::{ProofError, alias, check_ledger, check_root, hash, in_order, read_change};
use crate::beacon;
use crate::rest::draws::{Statement, StockLedger};
use crate::rest::room_file::RoomFile;

/// Why the files of a waiting room prove nothing.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum RoomError {
    #[error(transparent)]
    File(#[from] ProofError),
    #[error("the key is not the one whose hash was published")]
    Key,
    #[error("an entry names no variant of this drop")]
    Choices,
    #[error("the ledger is not the one that this shop has published for this drop")]
    OtherDrop,
    #[error("the ledger has sales that are newer than the waiting room's file: download that again")]
    Outdated,
    /// The line of the ledger, from 1, and the entrant whose turn it was.
    #[error("the order was changed: line {line} of the ledger passes {}", alias.escape_debug())]
    Overtaken { line: usize, alias: String },
}

/// What [`check_offers`] has compared.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct CheckedOffers {
    /// Entrants who got an offer.
    pub served: usize,
    /// Entrants whom others were allowed to pass, according to the shop.
    pub passed_over: usize,
}

/// Checks the key against its hash, and the roots. Returns the entries that take part, in their order.
///
/// The caller compares `key_hash` with the one that was published before the opening.
pub fn check_room(room: &RoomFile) -> Result<Vec<&str>, RoomError> {
    let key = beacon::from_hex::<32>(&room.key).ok_or(RoomError::Key)?;
    if beacon::from_hex::<32>(&room.key_hash) != Some(hash(&[&key])) {
        return Err(RoomError::Key);
    }
    for (lines, root) in [(&room.entries, &room.root), (&room.passed_over, &room.passed_over_root)] {
        check_root(lines, root)?;
        if !lines.is_sorted_by(|one, next| alias(one) < alias(next)) {
            return Err(ProofError::Order.into());
        }
    }
    Ok(in_order(&room.entries, &key))
}

/// The entry in a waiting room that a statement confirms.
pub fn find_room_entry<'a>(room: &'a RoomFile, statement: &Statement) -> Result<&'a str, ProofError> {
    super::find_in(&room.entries, &room.drop_id, statement)
}

/// Checks both files, and that nobody got a variant while an earlier entrant was waiting for it.
///
/// An entrant waits for all their choices until their first offer. Those in `passed_over` are exempt, and all other
/// offers and purchases come after the entrants.
pub fn check_offers(room: &RoomFile, ledger: &StockLedger) -> Result<CheckedOffers, RoomError> {
    let mut waiting = Waiting::new(room)?;
    check_ledger(ledger)?;
    // Variants may be added after the opening.
    if ledger.drop_id != room.drop_id || !ledger.skus.iter().zip(&room.skus).all(|(one, other)| one == other) {
        return Err(RoomError::OtherDrop);
    }
    let changes: Vec<Change> = (1..).zip(&ledger.lines).map(Change::read).collect::<Result<_, _>>()?;
    if changes.iter().any(|change| change.takes_units() && change.index > room.through.0) {
        return Err(RoomError::Outdated);
    }
    for log_entry in changes.chunk_by(|one, next| one.index == next.index) {
        waiting.serve(log_entry)?;
    }
    Ok(CheckedOffers {
        served: waiting.entrants.iter().filter(|entrant| entrant.is_served).count(),
        passed_over: waiting.entrants.iter().filter(|entrant| entrant.is_passed_over).count(),
    })
}

/// A line of the ledger.
struct Change<'a> {
    line: usize,
    index: u64,
    kind: &'a str,
    item: usize,
    alias: &'a str,
}

impl<'a> Change<'a> {
    fn read((line, text): (usize, &'a String)) -> Result<Self, ProofError> {
        let ((index, kind, item, _), alias) =
            read_change(text).zip(text.split(' ').nth(5)).ok_or(ProofError::Sums { line })?;
        Ok(Change { line, index, kind, item, alias })
    }

    fn takes_units(&self) -> bool {
        matches!(self.kind, "offered" | "held")
    }
}

struct Entrant<'a> {
    alias: &'a str,
    /// The variants, in order of preference.
    choices: Vec<usize>,
    is_passed_over: bool,
    is_served: bool,
}

/// The waitlists, as they follow from the room's file. A rank is an index in `entrants`.
struct Waiting<'a> {
    entrants: Vec<Entrant<'a>>,
    ranks: HashMap<&'a str, usize>,
    /// For each variant, the ranks of those who want it and must not be passed.
    queues: HashMap<usize, VecDeque<usize>>,
}

impl<'a> Waiting<'a> {
    fn new(room: &'a RoomFile) -> Result<Self, RoomError> {
        let mut waiting = Waiting { entrants: Vec::new(), ranks: HashMap::new(), queues: HashMap::new() };
        for (rank, line) in check_room(room)?.into_iter().enumerate() {
            let alias = alias(line);
            let choices = choices(line).filter(|choices| choices.iter().all(|item| *item < room.skus.len()));
            let choices = choices.ok_or(RoomError::Choices)?;
            let is_passed_over = room.passed_over.binary_search_by(|other| other.as_str().cmp(alias)).is_ok();
            if !is_passed_over {
                choices.iter().for_each(|item| waiting.queues.entry(*item).or_default().push_back(rank));
            }
            waiting.ranks.insert(alias, rank);
            waiting.entrants.push(Entrant { alias, choices, is_passed_over, is_served: false });
        }
        Ok(waiting)
    }

    /// Checks the lines of one log entry together, since the ledger sorts them by kind and not by time.
    fn serve(&mut self, changes: &[Change]) -> Result<(), RoomError> {
        // If the entry also frees units, a better choice may have come back after an entrant took a worse one.
        let only_takes = changes.iter().all(Change::takes_units);
        // For each variant, the earliest entrant who got a worse choice.
        let mut preferred_by: HashMap<usize, usize> = HashMap::new();
        let mut takers = Vec::new();
        for change in changes.iter().filter(|change| change.takes_units()) {
            let rank = self.ranks.get(change.alias).copied();
            let rank = rank.filter(|rank| change.kind == "offered" && !self.entrants[*rank].is_served);
            takers.push((change, rank.unwrap_or(usize::MAX)));
            let Some(rank) = rank else { continue };
            let entrant = &mut self.entrants[rank];
            entrant.is_served = true;
            if only_takes && !entrant.is_passed_over {
                for better in entrant.choices.iter().take_while(|item| **item != change.item) {
                    preferred_by.entry(*better).and_modify(|first| *first = rank.min(*first)).or_insert(rank);
                }
            }
        }
        for (change, rank) in takers {
            let first = self.first_for(change.item).into_iter().chain(preferred_by.get(&change.item).copied()).min();
            if let Some(first) = first.filter(|first| *first < rank) {
                return Err(RoomError::Overtaken { line: change.line, alias: self.entrants[first].alias.to_owned() });
            }
        }
        Ok(())
    }

    /// The rank of the earliest entrant who still waits for a variant.
    fn first_for(&mut self, item: usize) -> Option<usize> {
        let queue = self.queues.get_mut(&item)?;
        while self.entrants[*queue.front()?].is_served {
            queue.pop_front();
        }
        queue.front().copied()
    }
}

/// The variants of `ALIAS VARIANT … choices=3,5`.
fn choices(entry: &str) -> Option<Vec<usize>> {
    let first = entry.split(' ').nth(1)?;
    let further = entry.split(' ').filter_map(|word| word.strip_prefix("choices=")).flat_map(|list| list.split(','));
    [first].into_iter().chain(further).map(|item| item.parse().ok()).collect()
}

#[cfg(test)]
mod tests;

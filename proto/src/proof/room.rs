//! Checks the order of a waiting room, and that the stock ledger follows it.

mod rounds;

use super::{ProofError, alias, check_ledger, check_root, hash, in_order};
use crate::beacon;
use crate::rest::draws::{Statement, StockLedger};
use crate::rest::room_file::RoomFile;
use rounds::{Change, Rounds};

/// Why the files of a waiting room prove nothing.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum RoomError {
    #[error(transparent)]
    File(#[from] ProofError),
    #[error("the key is not the one whose hash was published")]
    Key,
    #[error("an entry has no valid list of this drop's items")]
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

/// Checks both files, and that the ledger follows the order in every round.
///
/// Nobody may get an item while an entrant waits for it who has had fewer turns, or as many and has an earlier rank. Others may
/// pass those in `passed_over`. Latecomers, purchases and picks beyond `up_to` come after all entrants. A turn may not serve a
/// worse pick while a better one is free, if the same log entry shows that the better one was on sale.
pub fn check_offers(room: &RoomFile, ledger: &StockLedger) -> Result<CheckedOffers, RoomError> {
    let mut rounds = Rounds::new(room)?;
    check_ledger(ledger)?;
    // Variants may be added after the opening.
    if ledger.drop_id != room.drop_id || !ledger.skus.iter().zip(&room.skus).all(|(one, other)| one == other) {
        return Err(RoomError::OtherDrop);
    }
    let changes = (1..).zip(&ledger.lines).map(|(line, text)| Change::read(line, text));
    let changes: Vec<Change> = changes.collect::<Result<_, _>>()?;
    if changes.iter().any(|change| change.takes_units() && change.index > room.through.0) {
        return Err(RoomError::Outdated);
    }
    for log_entry in changes.chunk_by(|one, next| one.index == next.index) {
        rounds.replay(log_entry)?;
    }
    Ok(rounds.checked())
}

#[cfg(test)]
mod tests;

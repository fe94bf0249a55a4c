//! Checks the order of a waiting room, and that a stock ledger follows the order of a waiting room or a draw.

mod rounds;

use super::{ProofError, check_draw, check_ledger, check_list, hash, in_order};
use crate::beacon;
use crate::rest::checks::DrawFile;
use crate::rest::draws::{Statement, StockLedger};
use crate::rest::room_file::RoomFile;
use rounds::{Change, Rounds};

/// Why the files of a waiting room or a draw prove nothing.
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
    #[error(
        "the draw's file does not say who was passed over: download it again now that the drop is over. The offers of draws \
         that closed under version 0.5.0 or earlier cannot be checked"
    )]
    NoExceptions,
    #[error("the ledger has sales, but the draw has no random number")]
    NotDrawn,
}

/// What [`check_offers`] or [`check_draw_offers`] has compared.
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
    check_list(&room.entries, &room.root)?;
    check_list(&room.passed_over, &room.passed_over_root)?;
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
///
/// Swaps after the last sale pass nobody, since the drop may have been over by then.
pub fn check_offers(room: &RoomFile, ledger: &StockLedger) -> Result<CheckedOffers, RoomError> {
    let rounds = Rounds::new(&check_room(room)?, &room.passed_over, room.skus.len())?;
    let changes = read_changes(ledger, &room.drop_id, &room.skus)?;
    if changes.iter().any(|change| change.takes_units() && change.index > room.through.0) {
        return Err(RoomError::Outdated);
    }
    rounds.check(&changes)
}

/// The aliases that a draw's file lists as passed over, if they have the stated root.
pub fn check_draw_exceptions(draw: &DrawFile) -> Result<&[String], RoomError> {
    let passed_over = draw.passed_over.as_deref().ok_or(RoomError::NoExceptions)?;
    check_list(passed_over, draw.passed_over_root.as_deref().unwrap_or_default())?;
    Ok(passed_over)
}

/// [`check_offers`] for a draw. Its file must have been read after the end of the drop.
pub fn check_draw_offers(draw: &DrawFile, ledger: &StockLedger) -> Result<CheckedOffers, RoomError> {
    let proof = &draw.proof;
    let rounds = Rounds::new(&check_draw(proof)?, check_draw_exceptions(draw)?, proof.skus.len())?;
    let changes = read_changes(ledger, &proof.drop_id, &proof.skus)?;
    if proof.signature.is_none() && changes.iter().any(Change::takes_units) {
        return Err(RoomError::NotDrawn);
    }
    rounds.check(&changes)
}

/// The lines of a ledger that adds up, and is of this drop.
fn read_changes<'a>(ledger: &'a StockLedger, drop_id: &str, skus: &[String]) -> Result<Vec<Change<'a>>, RoomError> {
    check_ledger(ledger)?;
    // Variants may be added after the opening.
    if ledger.drop_id != drop_id || !ledger.skus.iter().zip(skus).all(|(one, other)| one == other) {
        return Err(RoomError::OtherDrop);
    }

    let mut changes = Vec::with_capacity(ledger.lines.len());
    for (line, text) in (1..).zip(&ledger.lines) {
        changes.push(Change::read(line, text)?);
    }
    Ok(changes)
}

#[cfg(test)]
mod tests;

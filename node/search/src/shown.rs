//! The entries that earlier pages of a list have shown, in a form that fits into a cursor.
//!
//! A position is not enough where the order changes: an entry that moves past it is repeated or skipped. Nor can the nodes
//! remember the earlier order, since they index at different moments and may have restarted. So the cursor has the
//! fingerprints of the entries themselves.
//!
//! Once there are too many to list, they are folded into an invertible Bloom filter of the same size: each is added by XOR
//! to one cell of each row. The shown entries are still nearly those at the top of the list. Adding the top to the filter
//! cancels all that they have in common, and the few that have moved can be read from cells that hold only one.

use std::collections::BTreeSet;

/// With these, a cursor stays below 2,000 characters, which browsers and proxies accept in a URL and in a `Link` header.
const CELLS: usize = 240;
const FINGERPRINT_BYTES: usize = 6;
const ROWS: usize = 4;
const CELLS_PER_ROW: usize = CELLS / ROWS;

/// About as many moved entries as the filter can tell apart.
const MOVED_MAX: usize = 160;
/// The top of the list is tried at lengths that are this far apart.
const LENGTH_STEP: usize = 8;
/// An overfull or forged filter may never become empty.
const ROUNDS_MAX: usize = 40;

/// A set of entries, by their ids.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Shown {
    count: u32,
    /// The fingerprints while there are at most [`CELLS`], and from then on the cells of the filter.
    values: Vec<u64>,
}

impl Shown {
    /// Adds an entry that is not in the set yet.
    pub fn add(&mut self, id: u128) {
        if self.len() == CELLS {
            for listed in std::mem::replace(&mut self.values, vec![0; CELLS]) {
                toggle(&mut self.values, listed);
            }
        }

        if self.len() < CELLS {
            self.values.push(fingerprint(id));
        } else {
            toggle(&mut self.values, fingerprint(id));
        }
        self.count = self.count.saturating_add(1);
    }

    fn len(&self) -> usize {
        self.count as usize
    }

    /// How many entries from the top of the list [`find_in`](Shown::find_in) needs.
    pub fn reach(&self) -> usize {
        if self.len() <= CELLS { self.len() } else { self.len() + MOVED_MAX }
    }

    /// Tells of each entry of a list, in its current order, whether it was shown. `None` if too many have moved to tell.
    pub fn find_in(&self, ids: impl Iterator<Item = u128>) -> Option<Vec<bool>> {
        let list: Vec<u64> = ids.map(fingerprint).collect();
        let (top, exceptions) =
            if self.len() <= CELLS { (0, self.values.iter().copied().collect()) } else { self.compare_with(&list)? };

        let was_shown = |(position, entry): (usize, &u64)| (position < top) != exceptions.contains(entry);
        Some(list.iter().enumerate().map(was_shown).collect())
    }

    /// Finds a number of entries at the top of the list that are nearly the shown ones, and those in which the two differ.
    ///
    /// That number is less than the count if shown entries have moved down, and more if others have moved up.
    fn compare_with(&self, list: &[u64]) -> Option<(usize, BTreeSet<u64>)> {
        let longest = self.reach().min(list.len());
        let mut top = (self.len() - MOVED_MAX).min(longest);
        let mut cells = self.values.clone();
        let mut added = 0;

        loop {
            for entry in &list[added..top] {
                toggle(&mut cells, *entry);
            }
            added = top;

            if let Some(exceptions) = decode(cells.clone()) {
                return Some((top, exceptions));
            }
            if top == longest {
                return None;
            }
            top = (top + LENGTH_STEP).min(longest);
        }
    }

    pub fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = self.count.to_le_bytes().to_vec();
        for value in &self.values {
            bytes.extend(&value.to_le_bytes()[..FINGERPRINT_BYTES]);
        }
        bytes
    }

    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (count, rest) = bytes.split_first_chunk()?;
        let count = u32::from_le_bytes(*count);
        if rest.len() != CELLS.min(count as usize) * FINGERPRINT_BYTES {
            return None;
        }

        let value = |bytes: &[u8]| bytes.iter().rev().fold(0, |value, byte| value << 8 | u64::from(*byte));
        Some(Shown { count, values: rest.chunks(FINGERPRINT_BYTES).map(value).collect() })
    }
}

/// The fingerprints in a filter, unless there are too many.
fn decode(mut cells: Vec<u64>) -> Option<BTreeSet<u64>> {
    let mut found = BTreeSet::new();
    for _ in 0..ROUNDS_MAX {
        let mut has_changed = false;
        for cell in 0..CELLS {
            let value = cells[cell];
            if value == 0 || !cells_of(value).contains(&cell) {
                continue;
            }

            // The sum of several fingerprints can look like one by chance. It then turns up again, which undoes the mistake.
            toggle(&mut cells, value);
            if !found.insert(value) {
                found.remove(&value);
            }
            has_changed = true;
        }
        if !has_changed {
            break;
        }
    }
    cells.iter().all(|value| *value == 0).then_some(found)
}

/// Adds a fingerprint to a filter, or removes it if it is there.
fn toggle(cells: &mut [u64], fingerprint: u64) {
    for cell in cells_of(fingerprint) {
        cells[cell] ^= fingerprint;
    }
}

fn cells_of(fingerprint: u64) -> [usize; ROWS] {
    let bits = mix(fingerprint);
    std::array::from_fn(|row| row * CELLS_PER_ROW + usize::from((bits >> (16 * row)) as u16) % CELLS_PER_ROW)
}

/// Never 0, which is an empty cell.
fn fingerprint(id: u128) -> u64 {
    let bits = mix((id >> 64) as u64 ^ mix(id as u64));
    (bits >> (64 - 8 * FINGERPRINT_BYTES)).max(1)
}

/// The finalizer of SplitMix64. Unlike the hashers for maps, it is the same on every node and in every release.
fn mix(bits: u64) -> u64 {
    let bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ (bits >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The first `count` of the entries from `first` on, as a cursor carries them.
    fn shown(first: u128, count: u128) -> Shown {
        let mut shown = Shown::default();
        (first..first + count).for_each(|id| shown.add(id));
        Shown::from_bytes(&shown.to_bytes()).expect("it was just encoded")
    }

    /// Checks the answer for each entry, and returns whether there was one.
    fn is_answered(first: u128, count: u128, list: &[u128]) -> bool {
        let Some(found) = shown(first, count).find_in(list.iter().copied()) else { return false };
        let expected: Vec<bool> = list.iter().map(|id| (first..first + count).contains(id)).collect();
        assert!(found == expected, "a wrong answer for {count} entries from {first} on");
        true
    }

    #[test]
    fn the_first_pages_are_known_in_any_order() {
        let reversed: Vec<u128> = (0..2_000).rev().collect();
        for count in [0, 1, 24, 240] {
            assert!(is_answered(0, count, &reversed), "{count}");
        }
    }

    #[test]
    fn a_hundred_entries_may_move_down_move_up_or_vanish() {
        for first in (0..100).map(|round| round * 10_000) {
            let count = 241 + first % 700;
            let list: Vec<u128> = (first..first + 2_000).collect();
            let (mut down, mut up, mut both) = (list.clone(), list.clone(), list.clone());
            down.rotate_left(100);
            up.rotate_right(100);
            (0..50).for_each(|position| both.swap(position, 1_999 - position));

            for changed in [&list[..], &down, &up, &both, &list[100..]] {
                assert!(is_answered(first, count, changed), "{count} entries from {first} on");
            }
        }
    }

    #[test]
    fn more_moves_get_the_right_answer_or_none() {
        let after_moving = |moved: usize| {
            let mut list: Vec<u128> = (0..2_000).collect();
            list.rotate_left(moved);
            is_answered(0, 1_000, &list)
        };
        let answered = (120..300).filter(|moved| after_moving(*moved)).count();
        assert!((20..80).contains(&answered), "{answered}");
    }

    #[test]
    fn the_size_is_bounded_and_checked() {
        let bytes = shown(0, 100_000).to_bytes();
        assert_eq!(bytes.len(), 1_444);
        assert_eq!(Shown::from_bytes(&bytes[..1_438]), None);

        let forged = Shown::from_bytes(&[0xff; 1_444]).expect("it has the right length");
        assert_eq!(forged.find_in(0..1_000), None);
    }
}

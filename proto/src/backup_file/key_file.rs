//! The file of address keys beside backups: a line for each key, with its last day, its id and its secret, as in the
//! data directory of a node. Keys that the cluster did not know follow a comment, and stay.

use std::collections::BTreeSet;

/// The gRPC response header that comes with a cluster's keys: it has destroyed its keys of earlier days.
pub const FIRST_KEY_DAY_HEADER: &str = "livedrop-first-key-day";

const UNKNOWN_HEADING: &str = "# The cluster did not know the following keys. Earlier backups may need them.";

/// The lines of a file of keys. No `Debug`: they are secret.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeyFile {
    /// The keys that the cluster had at the last backup.
    own: BTreeSet<String>,
    unknown: BTreeSet<String>,
    /// The ids of the intact keys among both.
    ids: BTreeSet<String>,
}

impl KeyFile {
    /// `None` if the text has lines and none of them is a key. Damaged lines are kept, since a person may repair them.
    pub fn parse(text: &str) -> Option<KeyFile> {
        let (own, unknown) = text.split_once(UNKNOWN_HEADING).unwrap_or((text, ""));
        let lines = |text: &str| {
            let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim);
            lines.filter(|line| !line.is_empty()).map(str::to_owned).collect()
        };
        let file = KeyFile::new(lines(own), lines(unknown));
        (file.lines().next().is_none() || file.lines().any(|line| has_key_shape(line))).then_some(file)
    }

    fn new(own: BTreeSet<String>, unknown: BTreeSet<String>) -> KeyFile {
        let ids = own.iter().chain(&unknown).filter_map(|line| intact_id(line)).map(str::to_owned).collect();
        KeyFile { own, unknown, ids }
    }

    /// The file after a backup of a cluster that has the keys `current` and has destroyed its keys of days before
    /// `first_day`. Only those disappear.
    pub fn updated(&self, current: &KeyFile, first_day: u32) -> KeyFile {
        // Id and secret each name a key, so a line with one damaged part is replaced by the intact one.
        let parts: BTreeSet<&str> = current.own.iter().flat_map(|line| line.split(' ').skip(1)).collect();
        let is_absent = |line: &&String| !line.split(' ').any(|part| parts.contains(part));
        let may_be_needed = |line: &&String| day_of(line).is_none_or(|day| day >= first_day);
        let unknown = self.own.iter().filter(may_be_needed).chain(&self.unknown).filter(is_absent);
        KeyFile::new(current.own.clone(), unknown.cloned().collect())
    }

    /// Whether it has the intact key with this id.
    pub fn has(&self, id: &str) -> bool {
        self.ids.contains(id)
    }

    /// The number of keys that the cluster did not know.
    pub fn unknown_keys(&self) -> usize {
        self.unknown.iter().filter(|line| has_key_shape(line)).count()
    }

    /// The content of the file.
    pub fn to_text(&self) -> String {
        let heading = (!self.unknown.is_empty()).then(|| UNKNOWN_HEADING.to_owned());
        self.own.iter().chain(&heading).chain(&self.unknown).map(|line| format!("{line}\n")).collect()
    }

    /// The intact keys, as the content of a node's file.
    pub fn to_node_text(&self) -> String {
        self.lines().filter(|line| intact_id(line).is_some()).map(|line| format!("{line}\n")).collect()
    }

    fn lines(&self) -> impl Iterator<Item = &String> {
        self.own.iter().chain(&self.unknown)
    }
}

fn day_of(line: &str) -> Option<u32> {
    line.split_once(' ')?.0.parse().ok()
}

fn has_key_shape(line: &str) -> bool {
    day_of(line).is_some() && line.split(' ').skip(1).map(str::len).eq([16, 64])
}

/// The id of a key, unless its line is damaged: the id is the beginning of the hash of day and secret.
fn intact_id(line: &str) -> Option<&str> {
    let [_, id, secret] = line.split(' ').collect::<Vec<_>>()[..] else { return None };
    let secret = blake3::Hash::from_hex(secret).ok()?;
    let hash = blake3::hash(&[&day_of(line)?.to_be_bytes()[..], secret.as_bytes()].concat());
    (hash.to_hex()[..16] == *id).then_some(id)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(day: u32, byte: u8) -> String {
        let id = blake3::hash(&[&day.to_be_bytes()[..], &[byte; 32]].concat()).to_hex();
        format!("{day} {} {}\n", &id[..16], format!("{byte:02x}").repeat(32))
    }

    fn after_backup(file: &str, current: &str, first_day: u32) -> String {
        let parse = |text| KeyFile::parse(text).expect("these are keys");
        parse(file).updated(&parse(current), first_day).to_text()
    }

    #[test]
    fn keys_that_the_cluster_has_destroyed_disappear() {
        let (old, new) = (key(20, 1), key(21, 2));
        assert_eq!(after_backup(&format!("{old}{new}"), &new, 21), new);
        assert_eq!(after_backup(&new, "", 22), "");
    }

    #[test]
    fn keys_that_the_cluster_did_not_know_stay_also_after_their_day() {
        let (lost, same_day) = (key(20, 1), key(20, 2));
        let empty_shop = after_backup(&lost, "", 0);
        assert_eq!(empty_shop, format!("{UNKNOWN_HEADING}\n{lost}"));
        let selling = after_backup(&empty_shop, &same_day, 0);
        assert_eq!(selling, format!("{same_day}{empty_shop}"));
        assert_eq!(after_backup(&selling, "", 21), empty_shop, "only its own key is destroyed");
        assert_eq!(after_backup(&empty_shop, &lost, 0), lost, "the cluster has it again");
    }

    #[test]
    fn a_damaged_line_is_replaced_by_the_intact_key_and_stays_without_one() {
        let intact = key(20, 1);
        let damaged = intact.replace("01\n", "02\n");
        assert!(!KeyFile::parse(&damaged).expect("it looks like a key").has(&intact[3..19]));
        assert_eq!(after_backup(&damaged, &intact, 0), intact);
        assert!(after_backup(&damaged, "", 0).ends_with(&damaged));
    }

    #[test]
    fn an_editor_may_have_saved_it_and_other_files_are_refused() {
        let intact = key(20, 1);
        let saved = format!("\u{feff}{}\r\n\r\n", intact.trim_end());
        assert_eq!(KeyFile::parse(&saved).map(|file| file.to_node_text()), Some(intact));
        assert!(["LDBACKUP", "2027 sales plan\n"].iter().all(|text| KeyFile::parse(text).is_none()));
    }
}

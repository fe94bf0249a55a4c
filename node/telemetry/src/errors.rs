//! The recent errors of one node, grouped by cause.
//!
//! A cause is a component, a message from the code, and the reason that another service or the system has given. Only the
//! reason can take any number of values, so a flood of them displaces only other reasons for the same message.

use livedrop_proto::watch as pb;

use crate::Component;

const GROUPS_MAX: usize = 200;
const REASONS_PER_MESSAGE: usize = 8;
/// How many of its errors a group keeps, each with its correlation id.
pub(crate) const NEWEST_KEPT: usize = 5;
const TEXT_BYTES_MAX: usize = 400;
/// Reasons that begin with so many equal words are the same.
const KEY_WORDS: usize = 12;
const KEPT_MICROS: u64 = 24 * 3_600 * 1_000_000;

/// One error of a request or of background work.
pub struct ErrorReport<'a> {
    pub component: Component,
    pub message: &'a str,
    /// Empty if the message says it all.
    pub reason: &'a str,
    pub correlation_id: &'a str,
}

/// The groups of one node, least recent first.
#[derive(Debug, Default)]
pub(crate) struct ErrorList {
    groups: Vec<pb::ErrorGroup>,
    revision: u64,
}

impl ErrorList {
    /// Adds an error of this node, and returns its group.
    pub fn record(&mut self, report: &ErrorReport<'_>, at_micros: u64) -> &pb::ErrorGroup {
        let reason = without_personal_data(report.reason);
        let cause = pb::ErrorGroup {
            component: report.component.name().to_owned(),
            message: without_personal_data(report.message),
            reason_key: key_of(&reason),
            first_micros: at_micros,
            ..pb::ErrorGroup::default()
        };
        let mut group = self.remove(&cause).filter(|group| is_recent(group, at_micros)).unwrap_or(cause);

        self.revision += 1;
        group.revision = self.revision;
        group.count += 1;

        // The retries of one payment would otherwise leave no room for another id.
        group.newest.retain(|earlier| earlier.correlation_id != report.correlation_id);
        group.newest.push(pb::Occurrence { at_micros, correlation_id: report.correlation_id.to_owned(), reason });
        if group.newest.len() > NEWEST_KEPT {
            group.newest.remove(0);
        }
        self.insert(group)
    }

    /// Takes over the current state of another node's group.
    pub fn replace(&mut self, group: pb::ErrorGroup) {
        self.remove(&group);
        self.revision = group.revision;
        self.insert(group);
    }

    fn remove(&mut self, cause: &pb::ErrorGroup) -> Option<pb::ErrorGroup> {
        let is_same = |group: &pb::ErrorGroup| has_same_message(group, cause) && group.reason_key == cause.reason_key;
        let index = self.groups.iter().rposition(is_same)?;
        Some(self.groups.remove(index))
    }

    fn insert(&mut self, group: pb::ErrorGroup) -> &pb::ErrorGroup {
        let is_sibling = |other: &pb::ErrorGroup| has_same_message(other, &group);
        if self.groups.iter().filter(|other| is_sibling(other)).count() >= REASONS_PER_MESSAGE
            && let Some(oldest) = self.groups.iter().position(is_sibling)
        {
            self.groups.remove(oldest);
        }
        if self.groups.len() >= GROUPS_MAX {
            self.groups.remove(0);
        }
        self.groups.push(group);
        self.groups.last().expect("it was just added")
    }

    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// The groups that have had an error within a day.
    pub fn recent(&self, now_micros: u64) -> impl Iterator<Item = &pb::ErrorGroup> {
        self.groups.iter().filter(move |group| is_recent(group, now_micros))
    }
}

fn is_recent(group: &pb::ErrorGroup, now_micros: u64) -> bool {
    group.newest.last().is_some_and(|last| last.at_micros + KEPT_MICROS >= now_micros)
}

/// A few messages contain a number, which does not make them another message.
fn has_same_message(one: &pb::ErrorGroup, other: &pb::ErrorGroup) -> bool {
    fn letters(group: &pb::ErrorGroup) -> impl Iterator<Item = u8> {
        group.message.bytes().filter(|byte| !byte.is_ascii_digit())
    }
    one.component == other.component && letters(one).eq(letters(other))
}

/// The first words of a reason, without ids, times and other numbers. A status code stays.
fn key_of(reason: &str) -> String {
    let is_status = |word: &str| word.len() == 3 && word.parse::<u16>().is_ok_and(|code| (200..600).contains(&code));
    let is_stable = |word: &&str| is_status(word) || !word.is_empty() && !word.bytes().any(|it| it.is_ascii_digit());
    let words = reason.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
    words.filter(is_stable).take(KEY_WORDS).collect::<Vec<_>>().join(" ")
}

/// One short line. Other services repeat email addresses, and the path of a URL can hold a secret.
fn without_personal_data(text: &str) -> String {
    let mut line = String::new();
    for word in text.split(|letter: char| letter.is_whitespace() || letter.is_control()) {
        if word.is_empty() {
            continue;
        }
        if !line.is_empty() {
            line.push(' ');
        }

        if word.contains('@') {
            line.push_str("<address>");
        } else if let Some((scheme, rest)) = word.split_once("://") {
            line.push_str(scheme);
            line.push_str("://");
            let url = rest.trim_end_matches([')', ',', ':', ';']);
            line.push_str(url.split(['/', '?']).next().unwrap_or_default());
            line.push_str(&rest[url.len()..]);
        } else {
            line.push_str(word);
        }

        if line.len() > TEXT_BYTES_MAX {
            line.truncate(line.floor_char_boundary(TEXT_BYTES_MAX));
            line.push('…');
            break;
        }
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(list: &mut ErrorList, message: &str, reason: &str, correlation_id: &str) {
        list.record(&ErrorReport { component: Component::Notifications, message, reason, correlation_id }, 1);
    }

    #[test]
    fn errors_that_differ_only_in_ids_have_one_cause() {
        let mut list = ErrorList::default();
        for number in 0..20 {
            record(&mut list, "not delivered", &format!("status 500, whk_01K{number}"), &format!("evt_{number}"));
        }
        record(&mut list, "not delivered", "status 404, whk_01K", "evt_20");

        let groups: Vec<_> = list.recent(1).collect();
        assert_eq!(groups.iter().map(|group| group.count).collect::<Vec<_>>(), [20, 1]);
        let ids: Vec<&str> = groups[0].newest.iter().map(|newest| newest.correlation_id.as_str()).collect();
        assert_eq!(ids, ["evt_15", "evt_16", "evt_17", "evt_18", "evt_19"]);
    }

    #[test]
    fn a_flood_of_one_message_displaces_no_other() {
        let mut list = ErrorList::default();
        record(&mut list, "the relay is down", "connection refused", "mail_1");
        for number in 1..1_000 {
            let reason = format!("{} {}", "a".repeat(number % 40), "b".repeat(number / 40));
            record(&mut list, &format!("not delivered to node {number}"), &reason, "evt_1");
        }
        assert_eq!(list.recent(1).count(), 1 + REASONS_PER_MESSAGE);
        assert_eq!(list.recent(1).next().unwrap().message, "the relay is down");
    }

    #[test]
    fn a_reason_keeps_no_address_secret_or_escape_sequence() {
        let reason = "550 <kim@example.com> unknown\r\n\u{1b}[31m for (https://hooks.example/T1/secret?key=1):";
        assert_eq!(without_personal_data(reason), "550 <address> unknown [31m for (https://hooks.example):");
        assert!(without_personal_data(&"é".repeat(10_000)).len() <= TEXT_BYTES_MAX + '…'.len_utf8());
    }

    #[test]
    fn a_cause_is_forgotten_after_a_day() {
        let mut list = ErrorList::default();
        record(&mut list, "the relay is down", "", "mail_1");
        assert_eq!([KEPT_MICROS, KEPT_MICROS + 2].map(|now| list.recent(now).count()), [1, 0]);
    }
}

//! Live updates of a grid: the event `items`, which `cart.js` applies.
//!
//! A connection that has sent the previous update sends only the items that changed. One that is new, or has skipped an
//! update, sends all. Both messages are written once for all pages.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::stream::{BoxStream, StreamExt};
use jiff::Timestamp;
use livedrop_proto::rest::models::Drop;
use serde_json::json;
use tokio::sync::watch;
use tokio_stream::wrappers::WatchStream;

use crate::drop_page::{Availability, fingerprint};

/// The default stands for no update yet, and has empty messages.
#[derive(Default)]
pub struct ItemsUpdate {
    /// Counts the updates of one feed.
    number: u64,
    fingerprint: String,
    items: Vec<Availability>,
    all: Bytes,
    changed: Bytes,
}

impl ItemsUpdate {
    /// The update that follows this one; `None` if a grid would look the same.
    pub fn next(&self, drop: &Drop, now: Timestamp) -> Option<Self> {
        let items = (0..drop.items.len()).map(|index| Availability::of(drop, index, now)).collect();
        self.followed_by(fingerprint(drop), items)
    }

    fn followed_by(&self, fingerprint: String, items: Vec<Availability>) -> Option<Self> {
        let is_known = |index: usize| fingerprint == self.fingerprint && self.items.get(index) == items.get(index);
        if (0..items.len()).all(is_known) {
            return None;
        }
        let all = message(&fingerprint, items.iter().enumerate());
        let changed = message(&fingerprint, items.iter().enumerate().filter(|(index, _)| !is_known(*index)));
        Some(ItemsUpdate { number: self.number + 1, fingerprint, items, all, changed })
    }

    /// The message for a connection whose last update had this number.
    pub fn since(&self, sent: Option<u64>) -> Bytes {
        if sent.is_some_and(|sent| sent + 1 == self.number) { self.changed.clone() } else { self.all.clone() }
    }
}

/// Items that read the same are listed together, so that 500 take about two kilobytes.
fn message<'a>(fingerprint: &str, items: impl Iterator<Item = (usize, &'a Availability)>) -> Bytes {
    let mut groups: BTreeMap<&Availability, Vec<usize>> = BTreeMap::new();
    for (index, availability) in items {
        groups.entry(availability).or_default().push(index);
    }
    let groups: Vec<_> = groups.into_iter().map(|(said, indexes)| (said.state.name(), &said.text, indexes)).collect();
    format!("event: items\ndata: {}\n\n", json!({"fingerprint": fingerprint, "groups": groups})).into()
}

/// The messages of one connection.
pub fn follow(updates: watch::Receiver<Arc<ItemsUpdate>>) -> BoxStream<'static, Option<Bytes>> {
    let mut sent = None;
    WatchStream::new(updates).map(move |update| Some(update.since(sent.replace(update.number)))).boxed()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drop_page::ItemState::{self, Free, Held, Sold};

    fn after(update: &ItemsUpdate, fingerprint: &str, states: [ItemState; 3]) -> Option<ItemsUpdate> {
        let items = states.map(|state| Availability { state, text: String::new() });
        update.followed_by(fingerprint.to_owned(), items.into())
    }

    fn has(message: Bytes, groups: &str) -> bool {
        String::from_utf8_lossy(&message).contains(&format!("\"groups\":{groups}"))
    }

    #[test]
    fn only_a_connection_that_has_missed_nothing_gets_the_changes_alone() {
        let first = after(&ItemsUpdate::default(), "a", [Free, Free, Free]).expect("it is new");
        assert!(has(first.since(Some(0)), r#"[["free","",[0,1,2]]]"#));
        assert!(after(&first, "a", [Free, Free, Free]).is_none());
        let second = after(&first, "a", [Free, Held, Free]).expect("it has changed");
        let third = after(&second, "a", [Free, Held, Sold]).expect("it has changed");
        assert!(has(third.since(Some(2)), r#"[["sold","",[2]]]"#));
        for sent in [None, Some(1)] {
            assert!(has(third.since(sent), r#"[["free","",[0]],["held","",[1]],["sold","",[2]]]"#));
        }
        let edited = after(&first, "b", [Free, Free, Free]).expect("the indexes may mean other items");
        assert!(has(edited.since(Some(1)), r#"[["free","",[0,1,2]]]"#));
    }
}

//! The tabs of the account's settings, and the pages of their lists.

use serde::Deserialize;

use crate::t;

/// The path of each tab, and the id of its label.
const TABS: [(&str, &str); 4] = [
    ("/settings", "settings-general"),
    ("/settings/sign-in", "account-methods"),
    ("/settings/sessions", "account-sessions"),
    ("/settings/keys", "account-keys"),
];

pub struct Tab {
    pub path: &'static str,
    pub label: &'static str,
    pub is_current: bool,
}

/// The tabs for the page at `url`, which belongs to the last one that it begins with.
pub fn tabs(url: &str) -> Vec<Tab> {
    let current = TABS.iter().rfind(|(path, _)| url.starts_with(path)).map(|(path, _)| *path);
    TABS.map(|(path, id)| Tab { path, label: t(id), is_current: current == Some(path) }).into()
}

/// A page of a list that the API returns whole.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Offset {
    /// The number of items on earlier pages.
    from: usize,
}

impl Offset {
    /// At most `size` of the items, and the URL of the next page.
    pub fn page<T>(&self, all: Vec<T>, size: usize, path: &str) -> (Vec<T>, Option<String>) {
        let next = self.from.saturating_add(size);
        let more = (all.len() > next).then(|| format!("{path}?from={next}"));
        (all.into_iter().skip(self.from).take(size).collect(), more)
    }
}

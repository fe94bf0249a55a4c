//! The studio's navigation.

use livedrop_texts::t;
use serde::Deserialize;

/// The path of each section, and the id of its label.
const SECTIONS: [(&str, &str); 9] = [
    (OVERVIEW, "studio-nav-overview"),
    ("/studio/drops", "studio-nav-drops"),
    ("/studio/products", "studio-nav-products"),
    ("/studio/orders", "studio-nav-orders"),
    ("/studio/shipping", "studio-nav-shipping"),
    ("/studio/customers", "studio-nav-customers"),
    ("/studio/followers", "studio-nav-followers"),
    ("/studio/earnings", "studio-nav-earnings"),
    (FIRST_SETTING, "studio-nav-settings"),
];

const SETTINGS: [(&str, &str); 8] = [
    (FIRST_SETTING, "studio-nav-profile"),
    ("/studio/look", "studio-nav-look"),
    ("/studio/seller-details", "studio-nav-seller-details"),
    ("/studio/payments", "studio-nav-payouts"),
    ("/studio/defaults", "studio-nav-defaults"),
    ("/studio/notifications", "alerts-title"),
    ("/studio/site", "studio-nav-site"),
    ("/studio/webhooks", "studio-nav-webhooks"),
];

/// Parts of the studio, each with the guide that explains it. The first that a page belongs to applies.
const GUIDES: [(&str, &str); 14] = [
    (OVERVIEW, "/help/first-drop"),
    ("/studio/products", "/help/drops#prepare-products"),
    ("/studio/drops", "/help/drops"),
    ("/studio/defaults", "/help/drops#set-shipping-and-tax"),
    ("/studio/orders", "/help/orders"),
    ("/studio/shipping/pickups", "/help/orders#hand-over-pickups"),
    ("/studio/shipping", "/help/orders#ship-orders"),
    ("/studio/customers", "/help/followers#see-your-customers"),
    ("/studio/followers", "/help/followers"),
    ("/studio/messages", "/help/followers#write-a-message"),
    ("/studio/earnings", "/help/money#read-your-earnings"),
    ("/studio/payments", "/help/money#get-paid"),
    ("/studio/look", "/help/look"),
    ("/studio/seller-details", "/help/money#enter-your-seller-details"),
];

const OVERVIEW: &str = "/studio";
const FIRST_SETTING: &str = "/studio/profile";

pub struct Link {
    pub path: &'static str,
    pub label: &'static str,
    pub is_current: bool,
}

/// A link to one view of a page, such as a period.
pub struct Tab {
    pub url: String,
    pub label: String,
    pub is_current: bool,
}

impl Tab {
    pub fn new(url: String, label: impl Into<String>, is_current: bool) -> Self {
        Tab { url, label: label.into(), is_current }
    }
}

/// Has `saved` when a form of the settings has redirected to its page.
#[derive(Deserialize)]
pub struct SavedParams {
    pub saved: Option<String>,
}

/// The sections, as the page at `url` shows them.
pub fn sections(url: &str) -> [Link; SECTIONS.len()] {
    let current = if is_setting(url) { FIRST_SETTING } else { url };
    SECTIONS.map(|entry| link(entry, current))
}

/// The tabs of the settings, if the page at `url` is one of them.
pub fn settings(url: &str) -> Option<[Link; SETTINGS.len()]> {
    is_setting(url).then(|| SETTINGS.map(|entry| link(entry, url)))
}

/// The guide for the page at `url`, or else the list of all guides.
pub fn guide(url: &str) -> &'static str {
    GUIDES.iter().find(|(path, _)| belongs_to(url, path)).map_or("/help", |(_, guide)| guide)
}

fn is_setting(url: &str) -> bool {
    SETTINGS.iter().any(|(path, _)| belongs_to(url, path))
}

fn link((path, label): (&'static str, &'static str), url: &str) -> Link {
    Link { path, label: t(label), is_current: belongs_to(url, path) }
}

fn belongs_to(url: &str, path: &str) -> bool {
    let Some(rest) = url.strip_prefix(path) else { return false };
    rest.is_empty() || rest.starts_with('?') || (rest.starts_with('/') && path != OVERVIEW)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn current(links: impl IntoIterator<Item = Link>) -> Vec<&'static str> {
        links.into_iter().filter(|link| link.is_current).map(|link| link.path).collect()
    }

    #[test]
    fn a_page_is_in_one_section() {
        for (url, section) in [
            ("/studio", "/studio"),
            ("/studio?period=7", "/studio"),
            ("/studio/drops/drp_1/edit", "/studio/drops"),
            ("/studio/orders?q=kim", "/studio/orders"),
            ("/studio/payments/return", "/studio/profile"),
        ] {
            assert_eq!(current(sections(url)), [section], "{url}");
        }
    }

    #[test]
    fn only_settings_have_tabs() {
        assert_eq!(settings("/studio/webhooks").map(current), Some(vec!["/studio/webhooks"]));
        assert!(settings("/studio/products").is_none());
    }
}

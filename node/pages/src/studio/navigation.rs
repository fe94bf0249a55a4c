//! The studio's navigation.

use livedrop_proto::rest::api_keys::HELPER_PATH;
use livedrop_translations::t;
use serde::Deserialize;

/// The path of each place, the id of its label, and its icon.
const PLACES: [(&str, &str, &str); 5] = [
    (TODAY, "studio-nav-overview", "home"),
    ("/studio/drops", "studio-nav-drops", "drop"),
    ("/studio/products", "studio-nav-products", "shelf"),
    (ORDERS, "studio-nav-orders", "parcel"),
    (SHOP, "studio-nav-shop", "shop"),
];

/// The same for a helper.
const HELPER_PLACES: [(&str, &str, &str); 3] = [
    (HELPER_ORDERS, "sales-tab-to-ship", "parcel"),
    (HELPER_PICKUPS, "pickups-title", "pin"),
    (HELPER_PATH, "helper-own-link", "person"),
];

/// Parts of the studio, each with the guide that explains it. The first that a page belongs to applies.
const GUIDES: [(&str, &str); 19] = [
    (TODAY, "/help/first-drop"),
    ("/studio/products", "/help/drops#prepare-products"),
    ("/studio/drops", "/help/drops"),
    ("/studio/sell", "/help/drops#sell-by-link"),
    ("/studio/defaults", "/help/drops#set-shipping-and-tax"),
    ("/studio/orders", "/help/orders"),
    ("/studio/shipping/pickups", "/help/orders#hand-over-pickups"),
    ("/studio/shipping", "/help/orders#ship-orders"),
    ("/studio/helpers", "/help/orders#let-others-help"),
    (HELPER_PICKUPS, "/help/orders#hand-over-pickups"),
    (HELPER_PATH, "/help/orders#ship-orders"),
    ("/studio/customers", "/help/followers#see-your-customers"),
    ("/studio/followers", "/help/followers"),
    ("/studio/messages", "/help/followers#write-a-message"),
    ("/studio/earnings", "/help/money#read-your-earnings"),
    ("/studio/payments", "/help/money#get-paid"),
    ("/studio/discounts", "/help/money#give-a-discount"),
    ("/studio/look", "/help/look"),
    ("/studio/seller-details", "/help/money#enter-your-seller-details"),
];

const TODAY: &str = "/studio";
const ORDERS: &str = "/studio/orders";
const SHOP: &str = "/studio/shop";
const HELPER_ORDERS: &str = "/staff/shipping";
const HELPER_PICKUPS: &str = "/staff/shipping/pickups";

pub struct Link {
    pub path: &'static str,
    pub label: &'static str,
    pub icon: &'static str,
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

/// The places, as the page at `url` shows them.
pub fn places(url: &str) -> Vec<Link> {
    let (places, current) = if belongs_to(url, HELPER_PICKUPS) {
        (&HELPER_PLACES[..], HELPER_PICKUPS)
    } else if super::helpers::is_for_helper(url) {
        (&HELPER_PLACES[..], HELPER_ORDERS)
    } else {
        (&PLACES[..], place_of(url))
    };
    places
        .iter()
        .map(|&(path, label, icon)| Link { path, label: t(label), icon, is_current: path == current })
        .collect()
}

/// The guide for the page at `url`, or else the list of all guides.
pub fn guide(url: &str) -> &'static str {
    GUIDES.iter().find(|(path, _)| belongs_to(url, path)).map_or("/help", |(_, guide)| guide)
}

/// The shop has every page that belongs to no other place.
fn place_of(url: &str) -> &'static str {
    let query = url.strip_prefix("/studio/messages?").unwrap_or_default();
    let writes_to_buyers = ["drop=", "product=", "at="].iter().any(|audience| query.starts_with(*audience));
    if writes_to_buyers || belongs_to(url, "/studio/shipping") {
        return ORDERS;
    }
    if belongs_to(url, "/studio/takedowns") {
        return TODAY;
    }
    PLACES.into_iter().map(|(path, ..)| path).find(|path| belongs_to(url, path)).unwrap_or(SHOP)
}

fn belongs_to(url: &str, path: &str) -> bool {
    let Some(rest) = url.strip_prefix(path) else { return false };
    rest.is_empty() || rest.starts_with('?') || (rest.starts_with('/') && path != TODAY)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn current(links: impl IntoIterator<Item = Link>) -> Vec<&'static str> {
        links.into_iter().filter(|link| link.is_current).map(|link| link.path).collect()
    }

    #[test]
    fn a_page_is_in_one_place() {
        for (url, place) in [
            ("/studio", "/studio"),
            ("/studio?period=7", "/studio"),
            ("/studio/drops/drp_1/edit", "/studio/drops"),
            ("/studio/orders?q=kim", "/studio/orders"),
            ("/studio/payments/return", "/studio/shop"),
            ("/studio/messages", "/studio/shop"),
            ("/studio/messages?drop=drp_1&sku=M", "/studio/orders"),
            ("/studio/webhooks", "/studio/shop"),
            ("/studio/shipping/pickups", "/studio/orders"),
        ] {
            assert_eq!(current(places(url)), [place], "{url}");
        }
    }
}

//! The statuses by which orders are listed. The everyday ones have a tab, and all are in the filter.

use livedrop_proto::rest::sales::{SaleFilter, SalesCounts};

use super::scope::Scope;
use crate::render::format;
use crate::studio::shipping::list as shipping;
use crate::t;

pub const UNPAID: &str = "unpaid";

pub struct Tab {
    pub status: &'static str,
    pub url: String,
    pub label: String,
    pub is_current: bool,
    pub is_everyday: bool,
}

pub fn list_url(scope: &Scope, status: &str) -> String {
    if status == SaleFilter::ToShip.name() {
        scope.url(shipping::PATH, &[])
    } else {
        scope.url("/studio/orders", &[("status", status)])
    }
}

/// There are no `counts` during an upgrade, when only some lists can be read.
pub fn tabs(scope: &Scope, current: &str, counts: Option<SalesCounts>) -> Vec<Tab> {
    let tab = |status: &'static str, label: &'static str, count: u64| {
        let mut label = t(label).to_owned();
        if count > 0 && !scope.is_narrowed() {
            label = format!("{label} {}", format::number(count));
        }
        let is_everyday = ["", SaleFilter::ToShip.name(), SaleFilter::Shipped.name()].contains(&status);
        Tab { status, url: list_url(&scope.at(""), status), label, is_current: status == current, is_everyday }
    };

    let to_ship = counts.map_or(0, |counts| counts.to_ship);
    let mut tabs = vec![tab("", "sales-tab-all", 0), tab(SaleFilter::ToShip.name(), "sales-tab-to-ship", to_ship)];
    if let Some(counts) = counts {
        tabs.extend([
            tab(SaleFilter::Shipped.name(), "sales-tab-shipped", counts.shipped),
            tab(SaleFilter::OnHold.name(), "sales-on-hold", counts.on_hold),
            tab(SaleFilter::Refunded.name(), "sales-tab-refunded", counts.refunded),
            tab(SaleFilter::Disputed.name(), "sales-tab-disputed", counts.disputed),
            tab(SaleFilter::Withdrawn.name(), "sales-tab-withdrawn", counts.withdrawn),
        ]);
    }
    tabs.push(tab(UNPAID, "sales-tab-unpaid", 0));
    tabs
}

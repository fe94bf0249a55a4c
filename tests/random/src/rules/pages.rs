//! Pages and search say what is true. These rules run when somebody looks.

use std::collections::BTreeSet;

use livedrop_proto::rest::bills::Bill;
use livedrop_proto::rest::drops::Item;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::search::{FoundProduct, FoundStatus, SearchPage};

use super::{Expectation, Finding, Moment, Rule};
use crate::people::Person;
use crate::site::{html, seconds_of_text};
use crate::steps::{Sight, Step, Subject};
use crate::view::{DropView, OrderView};

pub const PAGE_OPENS: Expectation = Expectation("A page opens for those whom it is for");
pub const TAKEN_DOWN_IS_HIDDEN: Expectation = Expectation("What is taken down is on no page and in no search");
pub const PAGE_SHOWS_STOCK: Expectation = Expectation("A drop's page shows what can be bought");
pub const PAGE_HAS_STYLE: Expectation = Expectation("A drop's page has the style that its seller chose last");
pub const OWN_ITEM_LOOKS_OWN: Expectation = Expectation("A buyer can tell their own items from those of others");
pub const ORDER_SHOWS_TOTAL: Expectation = Expectation("An order's page shows its total");
pub const WAITERS_ARE_COUNTED: Expectation = Expectation("The studio counts each person who waits once");
pub const PICKUPS_HAVE_PLACES: Expectation = Expectation("A seller can tell which pickups go to which place");
pub const SEARCH_SHOWS_STOCK: Expectation = Expectation("Search shows what can be bought, and its price");
pub const SEARCH_COUNTS: Expectation = Expectation("Search counts the products that it lists");
pub const SEARCH_RANKS: Expectation = Expectation("Search lists what is sold or over last");

pub const RULES: &[Rule] = &[look];

struct Visitor<'a> {
    moment: &'a Moment<'a>,
    who: Person,
    drop: &'a DropView,
    findings: &'a mut Vec<Finding>,
}

fn look(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Look { who, drop, at } = *moment.step else { return };
    let drop = &moment.after.drops[&drop];
    let who = if at == Sight::Studio { drop.seller } else { who };
    let mut visitor = Visitor { moment, who, drop, findings };
    match at {
        Sight::DropPage => visitor.look_at_drop(),
        Sight::OwnOrders => visitor.look_at_orders(),
        Sight::Studio => visitor.look_at_studio(),
        Sight::Search => visitor.search(),
    }
}

impl Visitor<'_> {
    fn report(&mut self, expectation: Expectation, text: String) {
        self.findings.push(expectation.broken_in(self.drop, text).for_buyer(self.who));
    }

    fn open(&mut self, path: &str) -> String {
        let page = self.moment.site.open_page(self.who, path);
        if !page.status.is_success() {
            self.report(PAGE_OPENS, format!("{path} gets {}", page.status));
        }
        page.text
    }

    /// Whether some free units may be for entrants only, so that they are not shown as for sale.
    fn may_withhold_units(&self) -> bool {
        let Visitor { moment, drop, .. } = *self;
        drop.has_head_start()
            || drop.skus().into_iter().any(|sku| moment.memory.wishes.may_keep_units(moment.after, drop, sku))
    }

    fn look_at_drop(&mut self) {
        let drop = self.drop;
        let path = format!("/drops/{}", drop.id);
        if drop.taken_down {
            if self.moment.site.open_page(self.who, &path).status.is_success() {
                self.report(TAKEN_DOWN_IS_HIDDEN, "the page opens".to_owned());
            }
            return;
        }
        let page = self.open(&path);
        if let Some(style) = self.moment.memory.styles.get(&drop.seller).map(|style| style.as_str())
            && !page.contains(&format!(" data-style=\"{style}\""))
        {
            self.report(PAGE_HAS_STYLE, format!("it is not {style}"));
        }

        if !drop.is_selling() || drop.is_timed_edition() || self.may_withhold_units() {
            return;
        }
        let public = self.moment.site.open_page(Person::Stranger, &path).text;
        for (index, item) in drop.items.iter().enumerate() {
            let Some(shown) = item_on_page(&page, index) else { continue };
            let is_free = html::attribute(shown, "data-state").is_some_and(|state| state == "free");
            let is_on_sale =
                drop.free_units(&item.sku) > 0 && !drop.lacks_pickup_time(&item.sku, self.moment.after.now);
            if is_free != is_on_sale {
                self.report(PAGE_SHOWS_STOCK, format!("{item:?} reads \"{}\"", html::words(shown)));
            }
            let is_own = drop.orders_of(self.who).any(|order| order.is_held() && order.units_of(&item.sku) > 0);
            let looks_foreign = item_on_page(&public, index).map(html::words) == Some(html::words(shown));
            if is_own && looks_foreign && !is_free && drop.has_cart() && page.contains("class=\"tiles\"") {
                self.report(
                    OWN_ITEM_LOOKS_OWN,
                    format!("{}'s own {} reads \"{}\"", self.who, item.sku, html::words(shown)),
                );
            }
        }
        let free: u64 = drop.skus().into_iter().map(|sku| drop.free_units(sku)).sum();
        let stock =
            html::elements(&page, "<div id=\"stock-", "</div>").map(html::words).find(|words| words.ends_with(" left"));
        if let Some(stock) = stock.filter(|words| !words.starts_with(&format!("{free} of "))) {
            self.report(PAGE_SHOWS_STOCK, format!("{free} units are free, and the page says \"{stock}\""));
        }
    }

    fn look_at_orders(&mut self) {
        self.open("/orders");
        self.open("/inbox");
        for order in self.drop.orders_of(self.who) {
            let page = self.open(&format!("/orders/{}", order.id));
            let has_checkout = order.status == OrderStatus::Reserved && page.contains("name=\"rates\"");
            let cents = if has_checkout { self.total_at_checkout(order) } else { order.amount.amount };

            let total = super::euros(cents);
            let is_open = matches!(order.status, OrderStatus::Reserved | OrderStatus::Confirmed);
            // Without an address, the checkout includes the shipping cost of a country that it has guessed.
            let is_final = order.shipping.as_ref().is_none_or(|shipping| shipping.country.is_some());
            if is_open && is_final && cents > 0 && !html::main_words(&page).contains(total.trim_end_matches(".00")) {
                self.report(ORDER_SHOWS_TOTAL, format!("the page of {order} lacks {total}"));
            }
        }
    }

    /// The checkout saves the address or the pickup again when the buyer pays. So it shows the drop's current rates, and a
    /// parcel that was paid meanwhile, while the order still has its earlier amount.
    fn total_at_checkout(&self, order: &OrderView) -> u64 {
        let mut path = format!("/v1/orders/{}/bill", order.id);
        if let Some(country) = order.shipping.as_ref().and_then(|shipping| shipping.country.as_ref()) {
            path += &format!("?known_address=true&country={country}");
            path.extend(order.shipping_region.iter().map(|region| format!("&region={region}")));
        } else if order.pickup.is_some() {
            path += "?pickup=true";
        } else {
            return order.amount.amount;
        }

        let bill: Bill = self.moment.site.get(self.who, &path);
        bill.total.amount
    }

    fn look_at_studio(&mut self) {
        let drop = self.drop;
        if self.moment.memory.taken_down.contains(&Subject::Seller(drop.seller)) {
            return;
        }
        for path in [
            "/studio",
            "/studio/drops",
            "/studio/products",
            "/studio/orders",
            "/studio/customers",
            "/studio/shipping",
            &format!("/studio/drops/{}", drop.id),
        ] {
            self.open(path);
        }
        if drop.is_selling() && drop.family == drop.label && self.moment.after.disabled.is_empty() {
            let question = html::main_words(&self.open(&format!("/studio/drops/{}/end", drop.id)));
            let stated = question.split_once("closes with ").and_then(|(_, rest)| rest.split(' ').next()?.parse().ok());
            if stated.unwrap_or(0) != drop.queue.len() {
                let text = format!("{} people wait, and the studio counts {}", drop.queue.len(), stated.unwrap_or(0));
                self.report(WAITERS_ARE_COUNTED, text);
            }
        }
        self.look_at_pickups();
    }

    fn look_at_pickups(&mut self) {
        let sales = self.moment.after.sales.get(&self.who).into_iter().flatten();
        let pickups =
            sales.filter(|sale| sale.status == OrderStatus::Confirmed).filter_map(|sale| sale.pickup.as_ref());
        let coming = pickups.filter(|pickup| {
            !pickup.lines.is_empty() && seconds_of_text(&pickup.slot.starts_at) > self.moment.after.now
        });
        let places: BTreeSet<&String> = coming.map(|pickup| &pickup.place).collect();
        let page = html::main_words(&self.open("/studio/shipping/pickups"));
        if places.len() > 1 && !places.iter().all(|place| page.contains(*place)) {
            self.report(PICKUPS_HAVE_PLACES, format!("the list of pickups does not name {places:?}"));
        }
    }

    fn search(&mut self) {
        let site = self.moment.site;
        let drop = self.drop;
        let found: SearchPage = site.get(self.who, &format!("/v1/search?creator_id={}&limit=100", drop.creator_id));
        let expected_items = self.items_with_early_units();
        for product in &found.items {
            let Some(hit) = product.drop.as_ref().filter(|hit| hit.id == drop.id) else { continue };
            let skus = drop.skus().into_iter().filter(|sku| drop.product_of(sku) == product.id);
            let skus: Vec<_> = skus.collect();
            let can_be_bought = skus.iter().any(|sku| drop.free_units(sku) > 0);
            let has_price = skus.iter().any(|sku| drop.price_of(sku) == hit.price.amount);
            let has_counts = hit.items.iter().all(|item| expected_items.contains(item));
            if drop.taken_down {
                self.report(TAKEN_DOWN_IS_HIDDEN, format!("search finds the {}", product.name));
            } else if drop.is_selling()
                && !self.may_withhold_units()
                && (hit.purchasable != can_be_bought || !has_price || !has_counts)
            {
                self.report(SEARCH_SHOWS_STOCK, format!("search has {hit:?} for {expected_items:?}"));
            }
        }
        if !found.items.is_sorted_by_key(is_gone) {
            let statuses: Vec<_> = found.items.iter().map(status_of).collect();
            self.report(SEARCH_RANKS, format!("the results are {statuses:?}"));
        }
        self.count_results(&found);
    }

    /// The drop's items, with the units that its early access has not sold.
    fn items_with_early_units(&self) -> Vec<Item> {
        let Visitor { moment, drop, .. } = *self;
        let mut items = drop.items.clone();
        let early = moment.after.family(drop).find(|other| drop.early_drop_id.as_ref() == Some(&other.id));
        let Some(early) = early.filter(|_| !drop.is_timed_edition()) else { return items };
        for item in &mut items {
            if let Some(part) = early.item(&item.sku) {
                item.stock += part.available + part.held;
                item.available += part.available;
                item.held += part.held;
            }
        }
        items
    }

    /// Counts come from the index, and the listed products from the state.
    fn count_results(&mut self, all: &SearchPage) {
        for counted in all.facets.iter().flat_map(|facets| &facets.status) {
            let listed = all.items.iter().filter(|product| status_of(product) == counted.status).count();
            if counted.count != listed as u64 {
                self.report(SEARCH_COUNTS, format!("search has {counted:?}, and lists {listed}"));
            }
        }
        for filter in ["in_stock=true", "in_stock=false", "price_max=2000"] {
            let path = format!("/v1/search?creator_id={}&limit=100&{filter}", self.drop.creator_id);
            let found: SearchPage = self.moment.site.get(self.who, &path);
            if found.total != found.items.len() as u64 {
                self.report(SEARCH_COUNTS, format!("{filter} counts {}, and lists {}", found.total, found.items.len()));
            }
        }
    }
}

fn status_of(product: &FoundProduct) -> FoundStatus {
    product.drop.as_ref().map_or(FoundStatus::None, |drop| drop.status)
}

fn is_gone(product: &FoundProduct) -> bool {
    matches!(status_of(product), FoundStatus::None | FoundStatus::SoldOut | FoundStatus::Ended)
}

/// The row of an item in a grid or in a list of sizes.
fn item_on_page(page: &str, index: usize) -> Option<&str> {
    let (_, rest) = page.split_once(&format!(" data-item=\"{index}\""))?;
    let end = ["</div>", "</label>"].into_iter().filter_map(|end| rest.find(end)).min()?;
    Some(&rest[..end])
}

//! What users can see between two steps: drops, orders, places in queues and sales, all as the API shows them.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::Deref;

use livedrop_proto::rest::draws::DrawStatus;
use livedrop_proto::rest::drops::{DEFAULT_SKU, DropStatus, Item};
use livedrop_proto::rest::earnings::Earnings;
use livedrop_proto::rest::entries::{DropEntry, Pick, WaitlistEntry};
use livedrop_proto::rest::items::ItemDetails;
use livedrop_proto::rest::journal::JournalEntry;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::sales::{Sale, SaleChanges};
use livedrop_proto::rest::shelf::{Shelf, ShelfCount, Shelves};

use crate::bill;
use crate::memory::{Memory, Published};
use crate::people::{Person, SELLERS};
use crate::site::{Site, html, seconds_of, seconds_of_text};
use crate::steps::{Label, PRODUCT_SKUS, SKUS, Sku, Step, Which};

/// Every story begins in this month, and ends in this year.
pub const FIRST_MONTH: &str = "2026-11";
pub const YEAR: &str = "2026";
/// A new name of a size is its first one, followed by this and the label of the drop that renamed it.
pub const RESPELLING: char = '~';

#[derive(Debug, Default, PartialEq)]
pub struct View {
    /// In seconds since 1970.
    pub now: i64,
    pub log_index: u64,
    pub drops: BTreeMap<Label, DropView>,
    /// The paid orders of each seller who has any.
    pub sales: BTreeMap<Person, Vec<Sale>>,
    /// What the step has added to the feeds of those sellers.
    pub feeds: BTreeMap<Person, FeedView>,
    /// The journals of those sellers.
    pub journals: BTreeMap<Person, JournalView>,
    /// The buyers who can see nothing.
    pub disabled: BTreeSet<Person>,
    /// Those of all products in drops.
    pub shelves: Vec<Shelf>,
}

/// A product, or one of its variants.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Good {
    pub product_id: String,
    pub variant: Option<String>,
}

#[derive(Debug, PartialEq)]
pub struct DropView {
    pub label: Label,
    pub seller: Person,
    /// The main drop if this is its early access, and otherwise this drop.
    pub family: Label,
    drop: Drop,
    /// The variant of each sku that has one. The seller still knows it when a takedown hides it.
    variants: BTreeMap<String, String>,
    /// For an early access: those of its units that its main drop still awaits, by sku.
    awaited_by_main: BTreeMap<String, u64>,
    /// Oldest first.
    pub orders: Vec<OrderView>,
    /// Who is in its waiting room, in its draw or on its waitlist. They may also have an offer.
    pub queue: BTreeSet<Person>,
    /// Their lists.
    pub lists: BTreeMap<Person, ListView>,
}

/// The sales that a seller's feed of changes has listed since the view before.
#[derive(Debug, PartialEq)]
pub struct FeedView {
    pub order_ids: Vec<String>,
    next_cursor: String,
}

#[derive(Debug, PartialEq)]
pub struct JournalView {
    pub entries: Vec<JournalEntry>,
    pub first_month: Earnings,
}

/// The picks of a buyer that still wait.
#[derive(Debug, PartialEq)]
pub struct ListView {
    pub picks: Vec<Pick>,
    pub up_to: u32,
    /// What the drop's page says about the buyer's position, if anything.
    pub headline: String,
}

#[derive(Debug, PartialEq)]
pub struct OrderView {
    pub buyer: Person,
    /// Its first buyer, against whose network it still counts after it has moved to an account.
    pub placed_by: Person,
    /// Orders are numbered as they appear in the story.
    pub number: usize,
    /// Whether its buyer has tried to pay it with the card that all buyers have.
    pub has_tried_shared_card: bool,
    order: Order,
}

impl View {
    pub fn read(site: &Site, memory: &mut Memory, before: &View, step: &Step) -> View {
        let mut view =
            View { now: site.now(), log_index: site.log_index(), disabled: memory.disabled.clone(), ..View::default() };
        for (label, published) in memory.drops.clone() {
            let mut drop = DropView::read(site, memory, label, &published);
            drop.note_variants(before.drops.get(&label));
            drop.read_queue(site, memory, before.drops.get(&label), step);
            if let Some(main) = view.drops.get(&drop.family) {
                drop.note_awaited(main);
            }
            view.drops.insert(label, drop);
        }
        for seller in SELLERS {
            view.read_shelves(site, seller);
            let mut own = view.drops.values().filter(|drop| drop.seller == seller);
            if own.any(|drop| drop.orders.iter().any(OrderView::was_paid)) {
                view.sales.insert(seller, site.list(seller, "/v1/me/sales"));
                view.journals.insert(seller, JournalView::read(site, seller));
                view.feeds.insert(seller, FeedView::read(site, seller, before.feeds.get(&seller)));
            }
        }
        view
    }

    /// A story has fewer products than a request can name.
    fn read_shelves(&mut self, site: &Site, seller: Person) {
        let mut ids = BTreeSet::new();
        for drop in self.drops.values().filter(|drop| drop.seller == seller) {
            ids.extend(drop.items.iter().map(|item| drop.product_of(&item.sku)));
        }
        if !ids.is_empty() {
            let path = format!("/v1/me/shelves?product_ids={}", Vec::from_iter(ids).join(","));
            self.shelves.extend(site.get::<Shelves>(seller, &path).items);
        }
    }

    pub fn shelf_count(&self, good: &Good) -> Option<&ShelfCount> {
        self.shelves.iter().find(|shelf| shelf.product_id == good.product_id)?.count(good.variant.as_deref())
    }

    /// What an item sells. Early access sells the goods of its main drop.
    pub fn good(&self, drop: Label, sku: &str) -> Good {
        let main = &self.drops[&self.drops[&drop].family];
        Good { product_id: main.product_of(sku).to_owned(), variant: main.variants.get(sku).cloned() }
    }

    /// The goods of all drops but timed editions.
    pub fn goods(&self) -> BTreeSet<Good> {
        let counted = self.drops.values().filter(|drop| !drop.is_timed_edition());
        counted.flat_map(|drop| drop.items.iter().map(move |item| self.good(drop.label, &item.sku))).collect()
    }

    /// The items that sell a good, each with its drop.
    pub fn items_of(&self, good: &Good) -> Vec<(&DropView, &Item)> {
        let all = self.drops.values().flat_map(|drop| drop.items.iter().map(move |item| (drop, item)));
        all.filter(|(drop, item)| self.good(drop.label, &item.sku) == *good).collect()
    }

    pub fn orders(&self) -> impl Iterator<Item = &OrderView> {
        self.drops.values().flat_map(|drop| &drop.orders)
    }

    pub fn order(&self, id: &str) -> Option<&OrderView> {
        self.orders().find(|order| order.id == id)
    }

    /// The order with this status that a step means.
    pub fn choose(&self, which: Which, status: OrderStatus) -> Option<&OrderView> {
        let own = self.drops.get(&which.drop)?.orders_of(which.buyer).filter(|order| order.status == status);
        own.take(which.older + 1).last()
    }

    pub fn sale(&self, order_id: &str) -> Option<&Sale> {
        self.sales.values().flatten().find(|sale| sale.id == order_id)
    }

    /// The entries of an order in its seller's journal.
    pub fn entries_of(&self, order_id: &str) -> Vec<&JournalEntry> {
        self.journals.values().flat_map(|journal| &journal.entries).filter(|entry| entry.order_id == order_id).collect()
    }

    /// A main drop and its early access.
    pub fn family(&self, member: &DropView) -> impl Iterator<Item = &DropView> {
        let family = member.family;
        self.drops.values().filter(move |drop| drop.family == family)
    }

    /// The units of an item that a copy of the drop can take from it and its early access.
    pub fn leftovers(&self, original: &DropView, sku: &str) -> u64 {
        let parts = self.family(original).filter(|_| original.is_over() && !original.is_timed_edition());
        parts.filter_map(|part| part.item(sku)).map(|item| item.available).sum()
    }

    /// The next moment at which something opens, closes or expires.
    pub fn next_deadline(&self) -> Option<i64> {
        let hold_ends = self.orders().filter(|order| order.is_held()).map(|order| seconds_of(order.hold_expires_at));
        hold_ends.filter(|time| *time > self.now).chain(self.next_date()).min()
    }

    /// The next moment at which something opens or closes.
    pub fn next_date(&self) -> Option<i64> {
        let mut times = Vec::new();
        for drop in self.drops.values().filter(|drop| !drop.is_over()) {
            times.push(drop.starts_at);
            times.extend(drop.ends_at);
            times.extend(drop.entrants_first_until);
            times.extend(drop.draw.iter().flat_map(|draw| [draw.draw_at, draw.round_at]));
        }
        times.into_iter().map(seconds_of).filter(|time| *time > self.now).min()
    }
}

impl JournalView {
    fn read(site: &Site, seller: Person) -> JournalView {
        JournalView {
            entries: site.list(seller, &format!("/v1/me/journal?year={YEAR}")),
            first_month: site.get(seller, &format!("/v1/me/earnings?month={FIRST_MONTH}")),
        }
    }

    /// A seller has no time zone before her first entry, and so no month to close.
    pub fn is_first_month_closed(&self) -> bool {
        let has_ended = self.first_month.today.as_ref().is_some_and(|today| !today.starts_with(FIRST_MONTH));
        has_ended && !self.entries.is_empty()
    }
}

impl FeedView {
    /// A story has fewer sales than a page.
    fn read(site: &Site, seller: Person, before: Option<&FeedView>) -> FeedView {
        let cursor = before.map(|feed| format!("&cursor={}", feed.next_cursor)).unwrap_or_default();
        let page: SaleChanges = site.get(seller, &format!("/v1/me/sales/changes?limit=100{cursor}"));
        FeedView { order_ids: page.items.into_iter().map(|sale| sale.id).collect(), next_cursor: page.next_cursor }
    }
}

impl DropView {
    /// The listed units of an item that are still in other drops or on the shelf.
    pub fn awaited(&self, sku: &str) -> u64 {
        self.awaited_units.iter().filter(|awaited| awaited.sku == sku).map(|awaited| awaited.stock).sum()
    }

    /// The available units of an item that are in this drop already.
    pub fn at_hand(&self, item: &Item) -> u64 {
        let by_main = self.awaited_by_main.get(&item.sku).copied().unwrap_or_default();
        item.available.saturating_sub(self.awaited(&item.sku) + by_main)
    }

    /// A main drop can await more than it lists itself, since its early access lists the rest.
    fn note_awaited(&mut self, main: &DropView) {
        for item in &main.items {
            self.awaited_by_main.insert(item.sku.clone(), main.awaited(&item.sku).saturating_sub(item.available));
        }
    }

    /// The operator reads it, because nobody else can see all orders and what is taken down.
    fn read(site: &Site, memory: &mut Memory, label: Label, published: &Published) -> DropView {
        let drop: Drop = site.get(Person::Operator, &format!("/v1/drops/{}", published.id));
        let family_id = &memory.drops[&published.family].id;
        let listed: Vec<Order> = site.list(Person::Operator, &format!("/v1/drops/{family_id}/orders"));
        let mut orders = Vec::new();
        for order in listed.into_iter().rev().filter(|order| order.drop_id == drop.id) {
            let buyer = site.owner_of(&order.buyer_id);
            let has_tried_shared_card = memory.tried_shared_card.contains(&order.id);
            let placed_by = *memory.first_buyers.entry(order.id.clone()).or_insert(buyer);
            orders.push(OrderView {
                buyer,
                placed_by,
                number: memory.number_of(&order.id),
                has_tried_shared_card,
                order,
            });
        }
        orders.sort_by_key(|order| order.number);
        DropView {
            label,
            seller: published.seller,
            family: published.family,
            drop,
            variants: BTreeMap::new(),
            awaited_by_main: BTreeMap::new(),
            orders,
            queue: BTreeSet::new(),
            lists: BTreeMap::new(),
        }
    }

    fn note_variants(&mut self, before: Option<&DropView>) {
        for item in &self.drop.items {
            let variant = match self.details(&item.sku) {
                Some(details) if details.taken_down => before.and_then(|drop| drop.variants.get(&item.sku).cloned()),
                Some(details) => details.variant.clone(),
                None => Some(item.sku.clone()).filter(|sku| sku != DEFAULT_SKU),
            };
            if let Some(first_name) = variant.as_deref().and_then(|name| name.split(RESPELLING).next()) {
                self.variants.insert(item.sku.clone(), first_name.to_owned());
            }
        }
    }

    fn read_queue(&mut self, site: &Site, memory: &Memory, before: Option<&DropView>, step: &Step) {
        let mut candidates = before.map(|drop| drop.queue.clone()).unwrap_or_default();
        // The waiters of early access move to its main drop.
        let may_be_here = |label: Label| label == self.label || memory.drops[&label].family == self.label;
        candidates.extend(memory.wishes.iter().filter(|wish| may_be_here(wish.drop)).map(|wish| wish.buyer));
        let is_visited = matches!(step, Step::Visit { drop, .. } if *drop == self.label);
        if is_visited || matches!(step, Step::HandOver { .. }) {
            candidates.extend(step.buyer());
        }
        for buyer in candidates.difference(&memory.disabled).copied() {
            let list = if self.is_undecided() {
                let entry: Option<DropEntry> = site.find(buyer, &format!("/v1/drops/{}/entry", self.id));
                let entry = entry.filter(|entry| entry.standing == "in" && !self.is_over());
                entry.map(|entry| (entry.picks, entry.up_to))
            } else {
                let entry: Option<WaitlistEntry> = site.find(buyer, &format!("/v1/drops/{}/waitlist", self.id));
                entry.map(|entry| (entry.picks, entry.up_to))
            };
            if let Some((picks, up_to)) = list.filter(|(picks, _)| !picks.is_empty()) {
                let headline = self.read_headline(site, buyer);
                self.queue.insert(buyer);
                self.lists.insert(buyer, ListView { picks, up_to, headline });
            }
        }
    }

    fn read_headline(&self, site: &Site, buyer: Person) -> String {
        // The guest's session is not in a browser.
        if !self.is_selling() || buyer.is_guest() {
            return String::new();
        }

        let page = site.open_page(buyer, &format!("/drops/{}", self.id)).text;
        html::elements(&page, "<div class=\"standing waiting", "</p>").map(html::words).collect()
    }

    /// Whether only entrants can buy.
    pub fn has_head_start(&self) -> bool {
        self.entrants_first_until.is_some()
    }

    pub fn is_over(&self) -> bool {
        matches!(self.status, DropStatus::Ended | DropStatus::Cancelled)
    }

    /// Whether its waiting room has yet to open the sale, or its draw to take place.
    pub fn is_undecided(&self) -> bool {
        self.waiting_room.as_ref().is_some_and(|room| room.closed_at.is_none())
            || self.draw.as_ref().is_some_and(|draw| draw.status != DrawStatus::Drawn)
    }

    /// Whether a free unit can be bought now.
    pub fn is_selling(&self) -> bool {
        matches!(self.status, DropStatus::Live | DropStatus::SoldOut) && !self.is_undecided() && !self.taken_down
    }

    pub fn skus(&self) -> Vec<Sku> {
        SKUS.into_iter().chain([DEFAULT_SKU]).chain(PRODUCT_SKUS).filter(|sku| self.item(sku).is_some()).collect()
    }

    pub fn item(&self, sku: &str) -> Option<&Item> {
        self.items.iter().find(|item| item.sku == sku)
    }

    pub fn details(&self, sku: &str) -> Option<&ItemDetails> {
        self.item_details.iter().find(|details| details.sku == sku)
    }

    pub fn product_of(&self, sku: &str) -> &str {
        self.details(sku).map_or(&self.product.id, |details| &details.product_id)
    }

    pub fn price_of(&self, sku: &str) -> u64 {
        self.details(sku).map_or(self.product.price.amount, |details| details.price.amount)
    }

    pub fn is_item_taken_down(&self, sku: &str) -> bool {
        self.details(sku).is_some_and(|details| details.taken_down)
    }

    /// The units of an item that nobody holds or has bought, unless it is taken down.
    pub fn free_units(&self, sku: &str) -> u64 {
        self.item(sku).filter(|_| !self.is_item_taken_down(sku)).map_or(0, |item| item.available)
    }

    pub fn orders_of(&self, buyer: Person) -> impl Iterator<Item = &OrderView> {
        self.orders.iter().filter(move |order| order.buyer == buyer)
    }

    /// Whether the order has an item that needs no shipping, and is therefore picked up.
    pub fn requires_pickup(&self, order: &OrderView) -> bool {
        let is_never_shipped = |sku: &str| self.details(sku).is_some_and(|item| item.no_shipping && !item.download);
        self.pickup.is_some() && order.lines.iter().any(|line| is_never_shipped(&line.sku))
    }

    /// Whether the item is never shipped, and the last pickup time is over at this second.
    pub fn lacks_pickup_time(&self, sku: &str, now: i64) -> bool {
        let last = self.pickup.as_ref().and_then(|pickup| pickup.slots.last());
        self.details(sku).is_some_and(|item| item.no_shipping && !item.download)
            && last.is_some_and(|slot| seconds_of_text(&slot.ends_at) <= now)
    }

    /// The orders that were placed from the network of this buyer.
    pub fn orders_of_network(&self, buyer: Person) -> impl Iterator<Item = &OrderView> {
        self.orders.iter().filter(move |order| order.placed_by.network() == buyer.network())
    }
}

impl OrderView {
    pub fn is_held(&self) -> bool {
        matches!(self.status, OrderStatus::Reserved | OrderStatus::Paying)
    }

    pub fn was_paid(&self) -> bool {
        matches!(self.status, OrderStatus::Confirmed | OrderStatus::Refunding | OrderStatus::Refunded)
    }

    pub fn has_ended_unpaid(&self) -> bool {
        !self.is_held() && !self.was_paid()
    }

    pub fn needs_delivery(&self) -> bool {
        self.shipping.is_some() || self.pickup.is_some()
    }

    /// The units of an item that were shipped or collected.
    pub fn delivered_units_of(&self, sku: &str) -> u32 {
        self.lines.iter().filter(|line| line.sku == sku).filter_map(|line| line.delivered_units).sum()
    }

    pub fn units_to_deliver(&self) -> u32 {
        self.lines.iter().map(|line| line.units_to_deliver()).sum()
    }

    /// Whether it was collected, or at least a part of it was shipped.
    pub fn is_delivered(&self) -> bool {
        self.shipping.as_ref().is_some_and(|shipping| shipping.shipped_at.is_some())
            || self.pickup.as_ref().is_some_and(|pickup| pickup.collected_at.is_some())
    }

    /// The ordered units of an item, including refunded ones.
    pub fn units_of(&self, sku: &str) -> u32 {
        self.lines.iter().filter(|line| line.sku == sku).map(|line| line.quantity).sum()
    }

    /// The units of an item that were not refunded.
    pub fn units_left_of(&self, sku: &str) -> u32 {
        self.lines.iter().filter(|line| line.sku == sku).map(|line| line.units_left()).sum()
    }

    /// Whether it has an address or a pickup time.
    pub fn has_destination(&self) -> bool {
        self.place()[0].is_some() || self.pickup.as_ref().is_some_and(|pickup| pickup.slot.is_some())
    }

    /// The country and the state that it is shipped to.
    pub fn place(&self) -> [Option<&str>; 2] {
        [self.shipping.as_ref().and_then(|shipping| shipping.country.as_deref()), self.shipping_region.as_deref()]
    }

    /// The postage on its bill, without added tax. After a move it can be less than the postage that was charged.
    pub fn postage(&self) -> u64 {
        let billed = self.bill.as_ref().and_then(|bill| bill.shipping.as_ref());
        let charged = self.shipping.as_ref().map(|shipping| &shipping.postage);
        billed.or(charged).map_or(0, |postage| postage.amount)
    }

    pub fn postage_with_tax(&self) -> u64 {
        let taxed_parts = self.bill.iter().filter(|bill| bill.tax_added).flat_map(|bill| &bill.shipping_parts);
        self.postage() + taxed_parts.map(|part| part.tax.amount).sum::<u64>()
    }

    /// Its lines without a discount.
    pub fn full_lines(&self) -> Vec<bill::Line<'_>> {
        self.lines.iter().map(|line| (line.sku.as_str(), line.quantity, line.amount().amount)).collect()
    }

    pub fn priced_lines(&self) -> Vec<bill::Line<'_>> {
        self.lines.iter().map(|line| (line.sku.as_str(), line.quantity, price_in(line, line.quantity))).collect()
    }

    /// What its code takes off the items.
    pub fn discount_cents(&self) -> u64 {
        self.lines.iter().filter_map(|line| line.discount.as_ref()).map(|discount| discount.amount).sum()
    }

    /// Whether it has a code that applies.
    pub fn has_applied_code(&self) -> bool {
        self.bill.as_ref().and_then(|bill| bill.discount.as_ref()).is_some_and(|discount| discount.applies())
    }

    /// Whether its client asks it to keep a code that does not apply, and pays the total of its bill, as the pages do.
    pub fn keeps_codes(&self) -> bool {
        !self.number.is_multiple_of(3)
    }

    /// Whether it has a code for free shipping, or one that has left too little to charge.
    pub fn has_waived_postage(&self) -> bool {
        let discount = self.bill.as_ref().and_then(|bill| bill.discount.as_ref());
        self.has_applied_code() && discount.is_some_and(|discount| discount.free_shipping || self.amount.amount == 0)
    }

    /// The tax rate of an item on its bill.
    pub fn rate_of(&self, sku: &str) -> u64 {
        let charges = self.bill.iter().flat_map(|bill| &bill.lines);
        let own = self.lines.iter().zip(charges).find(|(line, _)| line.sku == sku);
        bill::rate(own.and_then(|(_, charge)| charge.tax_percent.as_deref()))
    }

    /// What these units have cost the buyer, with added tax.
    pub fn cost_of<'a>(&self, units: impl IntoIterator<Item = (&'a str, u32)>) -> u64 {
        let adds_tax = self.bill.as_ref().is_some_and(|bill| bill.tax_added);
        let mut prices: BTreeMap<u64, u64> = BTreeMap::new();
        for (sku, units) in units {
            let rate = if adds_tax { self.rate_of(sku) } else { 0 };
            let line = self.lines.iter().find(|line| line.sku == sku);
            *prices.entry(rate).or_default() += line.map_or(0, |line| price_in(line, units));
        }
        prices.into_iter().map(|(rate, cents)| cents + bill::added_tax(rate, cents)).sum()
    }

    /// What the seller bears, and what the buyer has paid too much, since the order was moved to another place.
    pub fn moved_cents(&self) -> [u64; 2] {
        let Some(bill) = &self.bill else { return [0, 0] };
        let [reduction, overpaid] =
            [&bill.reduction, &bill.overpaid].map(|money| money.as_ref().map_or(0, |money| money.amount));
        [reduction - self.discount_cents(), overpaid]
    }

    /// The price at which an item was ordered.
    pub fn unit_cents(&self, sku: &str) -> u64 {
        self.lines.iter().find(|line| line.sku == sku).map_or(0, |line| line.unit_price.amount)
    }

    pub fn units(&self) -> u32 {
        self.lines.iter().map(|line| line.quantity).sum()
    }

    pub fn units_left(&self) -> u32 {
        self.lines.iter().map(|line| line.units_left()).sum()
    }
}

/// The price of some units of a line, less their share of its discount.
pub fn price_in(line: &OrderLine, units: u32) -> u64 {
    let discount = line.discount.as_ref().map_or(0, |discount| discount.amount);
    let all = u64::from(line.quantity.max(1));
    u64::from(units) * line.unit_price.amount - (2 * discount * u64::from(units) + all) / (2 * all)
}

impl Deref for DropView {
    type Target = Drop;

    fn deref(&self) -> &Drop {
        &self.drop
    }
}

impl Deref for OrderView {
    type Target = Order;

    fn deref(&self) -> &Order {
        &self.order
    }
}

impl fmt::Display for OrderView {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}'s order {}", self.buyer, self.number)
    }
}

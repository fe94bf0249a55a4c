//! Public lists have exactly the drops that they should, with what can still be bought of each.
//!
//! They are read when somebody looks at anything, and whenever a drop has moved to another list.

use std::collections::BTreeSet;

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::storefront::{ListedDrop, Storefront};

use super::{Expectation, Finding, Moment, Rule};
use crate::people::{Person, SELLERS};
use crate::site::html;
use crate::steps::{Sku, Step, Subject};
use crate::view::{DropView, View};

pub const LIST_HAS_ITS_DROPS: Expectation = Expectation("A public list shows exactly the drops that belong in it");
pub const LIST_COUNTS_UNITS: Expectation = Expectation("A list counts the products and units that are left");
pub const LOWEST_PRICE_CAN_BE_PAID: Expectation = Expectation("The lowest price is that of something still to be had");
pub const SOLD_OUT_MEANS_PAID: Expectation = Expectation("A drop is all in carts until its last unit is paid for");

pub const RULES: &[Rule] = &[read_lists, summaries_have_prices_on_sale];

/// The cards of one seller on a shelf of the home page that has others too.
const HOME_SHARE: usize = 4;
/// The cards of the archive on a seller's page.
const ARCHIVE_PREVIEW: usize = 6;

/// Where a drop is on its seller's page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Section {
    OnSale,
    Upcoming,
    Archive,
}

/// The items that stand for a drop, and their prices in cents.
struct Advertised {
    products: usize,
    lowest: u64,
    highest: u64,
}

struct Reader<'a> {
    moment: &'a Moment<'a>,
    findings: &'a mut Vec<Finding>,
}

fn read_lists(moment: &Moment, findings: &mut Vec<Finding>) {
    let place = |view: &View, drop: &DropView| (section_of(view, drop), is_on_home_page(view, drop));
    let has_moved = |drop: &DropView| {
        moment.before.drops.get(&drop.label).map(|before| place(moment.before, before))
            != Some(place(moment.after, drop))
    };
    let is_looking = matches!(moment.step, Step::Look { .. });
    let is_affected = |seller: &Person| {
        moment.after.drops.values().any(|drop| drop.seller == *seller && (is_looking || has_moved(drop)))
    };
    let sellers: Vec<Person> = SELLERS.into_iter().filter(is_affected).collect();
    let mut reader = Reader { moment, findings };
    if !sellers.is_empty() {
        reader.read_home();
    }
    for seller in sellers.into_iter().filter(|seller| !moment.memory.taken_down.contains(&Subject::Seller(*seller))) {
        reader.read_seller(seller);
    }
}

fn summaries_have_prices_on_sale(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values().filter(|drop| !drop.taken_down) {
        let Some(summary) = &drop.item_summary else { continue };
        let expected = advertised(drop);
        if summary.lowest_price.amount != expected.lowest || summary.highest_price.amount != expected.highest {
            findings.push(LOWEST_PRICE_CAN_BE_PAID.broken_in(drop, format!("{:?} have {summary:?}", drop.items)));
        }
    }
}

impl Reader<'_> {
    fn read_home(&mut self) {
        let Moment { site, after, .. } = *self.moment;
        let storefront: Storefront = site.get(Person::Stranger, "/v1/storefront?limit=100");
        let page = site.open_page(Person::Stranger, "/").text;
        for (section, listed, shelf) in
            [(Section::OnSale, &storefront.on_sale, "on-sale"), (Section::Upcoming, &storefront.upcoming, "upcoming")]
        {
            let belongs = |drop: &&DropView| is_on_home_page(after, drop) && section_of(after, drop) == Some(section);
            let expected: Vec<&DropView> = after.drops.values().filter(belongs).collect();
            self.check_list("the storefront", listed, &expected);
            let sellers: BTreeSet<Person> = expected.iter().map(|drop| drop.seller).collect();
            let share = if sellers.len() > 1 { HOME_SHARE } else { expected.len() };
            let of_seller = |seller: &Person| expected.iter().filter(|drop| drop.seller == *seller).count().min(share);
            self.check_shelf(&page, shelf, &expected, sellers.iter().map(of_seller).sum());
        }
    }

    fn read_seller(&mut self, seller: Person) {
        let Moment { site, after, .. } = *self.moment;
        let own = || after.drops.values().filter(move |drop| drop.seller == seller);
        let Some(id) = own().next().map(|drop| &drop.creator_id) else { return };
        let storefront: Storefront = site.get(Person::Stranger, &format!("/v1/storefront?creator_id={id}&limit=100"));
        let archive: Vec<ListedDrop> = site.list(Person::Stranger, &format!("/v1/creators/{id}/archive"));
        let page = site.open_page(Person::Stranger, &format!("/creators/{id}")).text;
        for (section, listed, shelf) in [
            (Section::OnSale, &storefront.on_sale, "current"),
            (Section::Upcoming, &storefront.upcoming, "upcoming"),
            (Section::Archive, &archive, "past"),
        ] {
            let expected: Vec<&DropView> = own().filter(|drop| section_of(after, drop) == Some(section)).collect();
            self.check_list(&format!("{seller}'s list {section:?}"), listed, &expected);
            let room = if section == Section::Archive { ARCHIVE_PREVIEW } else { expected.len() };
            self.check_shelf(&page, shelf, &expected, expected.len().min(room));
        }
    }

    fn check_list(&mut self, name: &str, listed: &[ListedDrop], expected: &[&DropView]) {
        if listed.len() != expected.len() {
            let text = format!("There are {} drops in {name} instead of {}", listed.len(), expected.len());
            self.findings.push(LIST_HAS_ITS_DROPS.broken(text));
        }
        for drop in expected {
            let Some(entry) = listed.iter().find(|entry| entry.id == drop.id) else {
                self.findings.push(LIST_HAS_ITS_DROPS.broken_in(drop, format!("{name} lacks the drop")));
                continue;
            };
            let Advertised { products, lowest, highest } = advertised(drop);
            let describe = || format!("{name} has {entry:?} for {:?}", drop.items);
            if entry.lowest_price.amount != lowest || entry.highest_price.amount != highest {
                self.findings.push(LOWEST_PRICE_CAN_BE_PAID.broken_in(drop, describe()));
            }
            let has_counts = entry.available == units_left(drop) && entry.sold == sold(self.moment.after, drop);
            if !has_counts || entry.products as usize != products || entry.status != drop.status {
                self.findings.push(LIST_COUNTS_UNITS.broken_in(drop, describe()));
            }
        }
    }

    /// A shelf of a page must have `count` different drops out of the `allowed` ones.
    fn check_shelf(&mut self, page: &str, shelf: &str, allowed: &[&DropView], count: usize) {
        let start = format!("<section class=\"shelf\" aria-labelledby=\"{shelf}\"");
        let section = html::elements(page, &start, "</section>").next().unwrap_or_default();
        let cards: Vec<&str> = html::elements(section, "<li class=\"card\"", "</li>").collect();
        let mut shown = 0;
        for drop in allowed {
            let Some(card) = cards.iter().find(|card| card.contains(&format!("\"badge-{}\"", drop.id))) else {
                continue;
            };
            shown += 1;
            let words = format!(" {} ", html::words(card));
            if !words.contains(&format!(" {} ", price_text(&advertised(drop)))) {
                self.findings.push(LOWEST_PRICE_CAN_BE_PAID.broken_in(drop, format!("the card reads \"{words}\"")));
            }
            if words.contains(" All in carts ") != is_all_in_carts(self.moment.after, drop) {
                self.findings.push(SOLD_OUT_MEANS_PAID.broken_in(drop, format!("the card reads \"{words}\"")));
            }
            let left = units_left(drop).filter(|_| drop.status == DropStatus::Live && !drop.is_undecided());
            if left.is_some_and(|left| !words.contains(&format!(" {left} left "))) {
                self.findings.push(LIST_COUNTS_UNITS.broken_in(drop, format!("the card reads \"{words}\"")));
            }
        }
        if shown != count || cards.len() != count {
            let text = format!("The shelf {shelf} has {} cards, {shown} of them right, for {count} drops", cards.len());
            self.findings.push(LIST_HAS_ITS_DROPS.broken(text));
        }
    }
}

fn is_all_in_carts(view: &View, drop: &DropView) -> bool {
    let may_come_back = |sku: Sku| {
        let mut items = view.family(drop).filter_map(|member| member.item(sku));
        !drop.is_item_taken_down(sku) && items.any(|item| item.available + item.held > 0)
    };
    drop.status == DropStatus::SoldOut && drop.skus().into_iter().any(may_come_back)
}

fn section_of(view: &View, drop: &DropView) -> Option<Section> {
    if drop.taken_down || drop.main_drop_id.is_some() || drop.is_unlisted() {
        return None;
    }
    match drop.status {
        DropStatus::Upcoming => Some(Section::Upcoming),
        DropStatus::Live | DropStatus::Paused => Some(Section::OnSale),
        DropStatus::SoldOut if is_all_in_carts(view, drop) => Some(Section::OnSale),
        DropStatus::SoldOut | DropStatus::Ended => {
            (drop.access.is_none() && sold(view, drop) > 0).then_some(Section::Archive)
        }
        DropStatus::Cancelled => None,
    }
}

fn is_on_home_page(view: &View, drop: &DropView) -> bool {
    let is_selling = matches!(drop.status, DropStatus::Live | DropStatus::Upcoming);
    drop.access.is_none() && (is_selling || is_all_in_carts(view, drop))
}

/// The free units of an item, with those that will come from early access.
fn expected_units(drop: &DropView, sku: &str) -> u64 {
    let early = drop.early_units.iter().filter(|early| early.sku == sku && !drop.is_item_taken_down(sku));
    drop.free_units(sku) + early.map(|early| early.units).sum::<u64>()
}

/// `None` for a timed edition.
fn units_left(drop: &DropView) -> Option<u64> {
    (!drop.is_timed_edition()).then(|| drop.skus().into_iter().map(|sku| expected_units(drop, sku)).sum())
}

fn sold(view: &View, drop: &DropView) -> u64 {
    view.family(drop).flat_map(|member| &member.items).map(|item| item.sold).sum()
}

fn advertised(drop: &DropView) -> Advertised {
    let shown: Vec<Sku> = drop.skus().into_iter().filter(|sku| !drop.is_item_taken_down(sku)).collect();
    let can_be_bought = |sku: &Sku| {
        let is_awaited = drop.details(sku).is_some_and(|details| details.waitlisted);
        !drop.is_over() && !is_awaited && expected_units(drop, sku) > 0
    };
    let on_sale: Vec<Sku> = shown.iter().copied().filter(can_be_bought).collect();
    let skus = if on_sale.is_empty() { shown } else { on_sale };
    let prices = || skus.iter().map(|sku| drop.price_of(sku));
    Advertised {
        products: skus.iter().map(|sku| drop.product_of(sku)).collect::<BTreeSet<_>>().len(),
        lowest: prices().min().unwrap_or_default(),
        highest: prices().max().unwrap_or_default(),
    }
}

fn price_text(advertised: &Advertised) -> String {
    let price = super::euros(advertised.lowest);
    let from = if advertised.lowest == advertised.highest { "" } else { "from " };
    format!("{from}{}", price.trim_end_matches(".00"))
}

//! The view model of a drop: its status, what is available, and when it opens or ends.
//!
//! Its HTML fragments are the same for all visitors. They are part of pages, and are pushed again when they change.

use std::time::Duration;

use askama::Template;
use jiff::Timestamp;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::draws::{DrawStatus, DropDraw};
use livedrop_proto::rest::drops::{DEFAULT_SKU, DropStatus, Item};
use livedrop_proto::rest::entries::WaitingRoom;
use livedrop_proto::rest::items::ItemDetails;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::search::{FoundDrop, FoundStatus};
use livedrop_proto::rest::storefront::ListedDrop;

use crate::render::format;
use crate::{t, text};

/// At most this many units count as low stock.
pub const LOW_STOCK_MAX: u64 = 10;
/// So many marks of a tally fit beside its count on a phone.
const TALLY_MARKS_MAX: u64 = 30;

#[derive(Debug, Clone)]
pub struct DropView {
    /// `drp_…`
    pub id: String,
    pub status: DropStatus,
    /// Whether the status is `SoldOut` although not all units are paid for.
    pub is_all_in_carts: bool,
    /// The lowest of what can still be bought, if they differ.
    pub price: Money,
    pub prices_differ: bool,
    /// See [`has_items`].
    pub has_items: bool,
    /// Whether it has only the items of one product, so that updates of the whole drop do not apply to it.
    pub is_part: bool,
    pub starts_at: Time,
    pub ends_at: Option<Time>,
    pub items: Vec<Item>,
    /// The available units of items that are taken down, which nobody can buy.
    blocked: u64,
    /// The unsold units that later drops have taken.
    moved: u64,
    /// It has an end instead of a quantity, so only its sold and held units mean something.
    pub is_edition: bool,
    /// Absent if those who come first get the units.
    pub draw: Option<DrawView>,
    /// Cards do not know it.
    pub room: Option<WaitingRoom>,
    /// Until when what is left is only for the entrants of the waiting room or the draw.
    pub entrants_first_until: Option<Time>,
    /// How many items with details can be bought.
    pub free_items: usize,
    /// Whether units can be bought in its early access, and so may be gone by its start.
    pub has_early_units: bool,
    /// Whether some units still sell in other drops, so that it may open with fewer.
    pub awaits_units: bool,
    /// Whether it ships nothing, and all its pickup times are full.
    pub is_fully_booked: bool,
    now: Timestamp,
    /// Only its creator and operators see such a drop.
    pub is_taken_down: bool,
}

#[derive(Debug, Clone)]
pub struct DrawView {
    pub status: DrawStatus,
    /// When entries close.
    pub closes_at: Time,
    /// When the number comes that decides. Cards know neither this nor the entrants.
    pub round_at: Time,
    pub entrants: u64,
}

/// The drop's status. Its CSS class also selects which forms of the purchase panel are visible.
#[derive(Template)]
#[template(path = "fragments/state.html")]
struct StateFragment<'a> {
    drop: &'a DropView,
}

/// When the drop opens, or its status in a word, for the head of a grid.
#[derive(Template)]
#[template(path = "fragments/phase.html")]
struct PhaseFragment<'a> {
    drop: &'a DropView,
}

/// The price, which can be corrected while visitors watch the countdown.
#[derive(Template)]
#[template(path = "fragments/price.html")]
struct PriceFragment<'a> {
    drop: &'a DropView,
}

/// How many units are available.
#[derive(Template)]
#[template(path = "fragments/stock.html")]
struct StockFragment<'a> {
    drop: &'a DropView,
}

/// How far the draw has come, with a link to its page.
#[derive(Template)]
#[template(path = "fragments/draw.html")]
struct DrawFragment<'a> {
    drop: &'a DropView,
}

/// How the waiting room works; afterwards the link to its order.
#[derive(Template)]
#[template(path = "fragments/room.html")]
struct RoomFragment<'a> {
    drop: &'a DropView,
}

/// The status in a word or two, for product cards.
#[derive(Template)]
#[template(path = "fragments/badge.html")]
struct BadgeFragment<'a> {
    drop: &'a DropView,
}

impl DropView {
    pub fn new(drop: &Drop, now: Timestamp) -> Self {
        let (price, highest) = price_bounds(drop);
        let items = drop.items.iter().zip(&drop.item_details);
        let free =
            items.clone().filter(|(item, details)| item.available > 0 && !details.taken_down && !details.waitlisted);
        DropView {
            is_taken_down: drop.taken_down,
            id: drop.id.clone(),
            status: drop.status,
            is_all_in_carts: drop.all_in_carts == Some(true),
            price: price.clone(),
            prices_differ: highest != price,
            has_items: has_items(drop),
            is_part: false,
            starts_at: drop.starts_at,
            ends_at: drop.ends_at,
            items: drop.items.clone(),
            blocked: items
                .filter(|(item, details)| details.taken_down && !item.is_unlimited())
                .map(|(item, _)| item.available)
                .sum(),
            moved: drop.moved_items.iter().map(|moved| moved.units).sum(),
            is_edition: drop.is_timed_edition(),
            draw: drop.draw.as_ref().map(DrawView::new),
            room: drop.waiting_room.clone(),
            entrants_first_until: drop.entrants_first_until,
            free_items: free.count(),
            has_early_units: !drop.early_units.is_empty(),
            awaits_units: !drop.awaited_units.is_empty(),
            is_fully_booked: drop.ships_to.is_empty() && super::sale_terms::is_fully_booked(drop, now),
            now,
        }
    }

    pub fn from_search(drop: &FoundDrop, now: Timestamp) -> Option<Self> {
        let status = match drop.status {
            FoundStatus::None => return None,
            FoundStatus::Upcoming => DropStatus::Upcoming,
            FoundStatus::Live => DropStatus::Live,
            FoundStatus::Paused => DropStatus::Paused,
            FoundStatus::SoldOut => DropStatus::SoldOut,
            FoundStatus::Ended => DropStatus::Ended,
        };
        let FoundDrop { id, price, starts_at, ends_at, items, draw_at, .. } = drop.clone();
        let draw = draw_at.map(|closes_at| DrawView::of_card(closes_at, now));
        let is_edition = ends_at.is_some() && draw.is_none() && items.iter().any(|item| item.stock == Item::UNLIMITED);
        Some(DropView {
            is_taken_down: false,
            id,
            status,
            is_all_in_carts: is_part_in_carts(status, &items),
            price,
            prices_differ: false,
            has_items: false,
            is_part: false,
            starts_at,
            ends_at,
            items,
            blocked: 0,
            moved: 0,
            is_edition,
            draw,
            room: None,
            entrants_first_until: None,
            free_items: 0,
            has_early_units: false,
            awaits_units: false,
            is_fully_booked: false,
            now,
        })
    }

    /// For a card, which needs only the sums of the items.
    pub fn from_listed(drop: &ListedDrop, now: Timestamp) -> Self {
        let available = drop.available.unwrap_or(Item::UNLIMITED);
        let sums =
            Item { sku: DEFAULT_SKU.to_owned(), stock: available + drop.sold, available, held: 0, sold: drop.sold };
        DropView {
            is_taken_down: false,
            id: drop.id.clone(),
            status: drop.status,
            is_all_in_carts: drop.all_in_carts == Some(true),
            price: drop.lowest_price.clone(),
            prices_differ: drop.lowest_price != drop.highest_price,
            has_items: false,
            is_part: false,
            starts_at: drop.starts_at,
            ends_at: drop.ends_at,
            items: vec![sums],
            blocked: 0,
            moved: 0,
            is_edition: drop.available.is_none(),
            draw: drop.draw_at.map(|closes_at| DrawView::of_card(closes_at, now)),
            room: None,
            entrants_first_until: None,
            free_items: 0,
            has_early_units: false,
            awaits_units: false,
            is_fully_booked: false,
            now,
        }
    }

    /// The status as a CSS class.
    pub fn class(&self) -> &'static str {
        match self.status {
            DropStatus::Upcoming => "upcoming",
            DropStatus::Live => match self.awaited_draw().map(|draw| draw.status) {
                Some(DrawStatus::Open) => "entering",
                Some(_) => "drawing",
                None => "live",
            },
            DropStatus::Paused => "paused",
            DropStatus::SoldOut => "sold-out",
            DropStatus::Ended => "ended",
            DropStatus::Cancelled => "cancelled",
        }
    }

    /// What buyers read while nothing is for sale.
    pub fn none_left_text(&self) -> &'static str {
        none_left_text(self.is_all_in_carts)
    }

    /// The draw of a live drop, while the units are kept for it.
    pub fn awaited_draw(&self) -> Option<&DrawView> {
        let draw = self.draw.as_ref().filter(|_| self.status == DropStatus::Live);
        draw.filter(|draw| matches!(draw.status, DrawStatus::Open | DrawStatus::Closed))
    }

    /// The waiting room of a drop that is still to open.
    pub fn awaited_room(&self) -> Option<&WaitingRoom> {
        self.room.as_ref().filter(|_| self.status == DropStatus::Upcoming)
    }

    /// The time until the waiting room opens, if that is still to come.
    pub fn room_opens_in(&self) -> Option<Duration> {
        let opens_at = self.awaited_room()?.opens_at.timestamp();
        (opens_at > self.now).then(|| opens_at.duration_since(self.now).unsigned_abs())
    }

    pub fn is_room_open(&self) -> bool {
        self.awaited_room().is_some() && self.room_opens_in().is_none()
    }

    /// Whether it can still change.
    pub fn is_open(&self) -> bool {
        !matches!(self.status, DropStatus::Ended | DropStatus::Cancelled)
    }

    /// Without items that have no limit.
    pub fn left(&self) -> u64 {
        let limited = self.items.iter().filter(|item| !item.is_unlimited());
        limited.map(|item| item.available).sum::<u64>().saturating_sub(self.blocked)
    }

    /// All units that it has offered, so that a drop whose leftovers have moved does not look sold out. An item without a
    /// limit counts with what was ordered of it.
    pub fn stock(&self) -> u64 {
        let offered = |item: &Item| if item.is_unlimited() { item.held + item.sold } else { item.stock };
        self.items.iter().map(offered).sum::<u64>() + self.moved
    }

    /// Whether its totals say what can still be bought. They do not once only items without a limit are left.
    pub fn has_total(&self) -> bool {
        !self.is_edition && (self.left() > 0 || !self.items.iter().any(Item::is_unlimited))
    }

    pub fn held(&self) -> u64 {
        self.items.iter().map(|item| item.held).sum()
    }

    pub fn sold(&self) -> u64 {
        self.items.iter().map(|item| item.sold).sum()
    }

    /// What an opening or a draw can still give out, after the sales of early access.
    pub fn unsold(&self) -> u64 {
        self.stock().saturating_sub(self.sold())
    }

    /// A tally has one mark for each unit. That of a larger stock is drawn to scale.
    pub fn tally_marks(&self) -> u64 {
        self.stock().clamp(1, TALLY_MARKS_MAX)
    }

    /// The marks of the available units, rounded up so that there are none only when nothing is left.
    pub fn lit_tally_marks(&self) -> u64 {
        self.left().saturating_mul(self.tally_marks()).div_ceil(self.stock().max(1))
    }

    pub fn is_low(&self) -> bool {
        self.class() == "live" && self.has_total() && self.left() <= LOW_STOCK_MAX
    }

    /// Whether there are several variants to choose from.
    pub fn has_sizes(&self) -> bool {
        self.items.len() > 1 || self.items.iter().any(|item| item.sku != DEFAULT_SKU)
    }

    pub fn price_text(&self) -> String {
        lowest_price(&self.price, self.prices_differ)
    }

    pub fn opens_in(&self) -> String {
        format::countdown(self.now, &self.starts_at)
    }

    /// The end and a countdown to it, if it is a timed edition or ends within two days.
    pub fn ends_in(&self) -> Option<(Time, String)> {
        let end = self.ends_at.filter(|_| self.is_open())?;
        let near = end.timestamp().as_second() - self.now.as_second() < 172_800;
        (near || self.is_edition).then(|| (end, format::countdown(self.now, &end)))
    }

    pub fn is_in_last_hour(&self) -> bool {
        self.ends_at.is_some_and(|end| end.timestamp().as_second() - self.now.as_second() < 3_600)
    }

    /// The status for screen readers, which `shop.js` announces when it changes. It is part of every update, because a
    /// page may miss any but the latest.
    pub fn announcement(&self) -> String {
        let status = t(match self.class() {
            "upcoming" if self.is_room_open() => "room-page-open",
            "upcoming" => "live-upcoming",
            "entering" => "live-enter",
            "drawing" => "live-entries-closed",
            "live" if self.is_fully_booked => "pickup-fully-booked",
            "live" => "live-open",
            "sold-out" if self.is_all_in_carts => "live-all-in-carts",
            "sold-out" => "live-sold-out",
            "paused" => "live-paused",
            _ => "live-ended",
        });
        let is_drawn = self.draw.as_ref().is_some_and(|draw| draw.status == DrawStatus::Drawn) && self.is_open();
        let drawn = is_drawn.then(|| t("live-drawn").to_owned());
        // In steps, so that not every sale is announced.
        let few = [1, 5, LOW_STOCK_MAX].into_iter().find(|few| self.is_low() && self.left() <= *few);
        let few = few.map(|few| text("live-few-left").with("count", few).to_string());
        [drawn, Some(status.to_owned()), few].into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    pub fn state_html(&self) -> String {
        render(&StateFragment { drop: self })
    }

    pub fn phase_html(&self) -> String {
        render(&PhaseFragment { drop: self })
    }

    pub fn price_html(&self) -> String {
        render(&PriceFragment { drop: self })
    }

    pub fn stock_html(&self) -> String {
        render(&StockFragment { drop: self })
    }

    /// Empty without a draw.
    pub fn draw_html(&self) -> String {
        render(&DrawFragment { drop: self })
    }

    /// Empty without a waiting room.
    pub fn room_html(&self) -> String {
        render(&RoomFragment { drop: self })
    }

    pub fn badge_html(&self) -> String {
        render(&BadgeFragment { drop: self })
    }
}

impl DrawView {
    fn new(draw: &DropDraw) -> Self {
        DrawView { status: draw.status, closes_at: draw.draw_at, round_at: draw.round_at, entrants: draw.entrants }
    }

    fn of_card(closes_at: Time, now: Timestamp) -> Self {
        let is_open = now < closes_at.timestamp();
        let status = if is_open { DrawStatus::Open } else { DrawStatus::Closed };
        DrawView { status, closes_at, round_at: closes_at, entrants: 0 }
    }
}

/// "Sold out" is said only of what is paid for.
pub fn none_left_text(is_all_in_carts: bool) -> &'static str {
    t(if is_all_in_carts { "drop-all-in-carts" } else { "drop-sold-out" })
}

/// Whether the items of one product are all in carts. The API says that only of a whole drop.
pub fn is_part_in_carts(status: DropStatus, items: &[Item]) -> bool {
    status == DropStatus::SoldOut && items.iter().any(|item| item.sold < item.stock)
}

/// Whether a drop has item details or a cart, and so is shown item by item.
pub fn has_items(drop: &Drop) -> bool {
    drop.has_cart() || drop.item_summary.is_some()
}

/// Whether a drop has a waiting room and is still to open.
pub fn awaits_room(drop: &Drop) -> bool {
    drop.waiting_room.is_some() && drop.status == DropStatus::Upcoming
}

/// The prices to advertise for some items of a drop: of those that can still be bought, or of all if none can.
pub fn advertised_prices<'a>(drop: &Drop, items: impl Iterator<Item = (usize, &'a ItemDetails)>) -> Vec<&'a Money> {
    let is_over = matches!(drop.status, DropStatus::Ended | DropStatus::Cancelled);
    let has_units = |index: usize| drop.items.get(index).is_some_and(|item| item.available > 0);
    let (on_sale, others): (Vec<_>, Vec<_>) = items
        .filter(|(_, item)| !item.taken_down)
        .partition(|(index, item)| !is_over && !item.waitlisted && has_units(*index));
    let advertised = if on_sale.is_empty() { others } else { on_sale };
    advertised.into_iter().map(|(_, item)| &item.price).collect()
}

/// The lowest and the highest advertised price of a drop. Lists have only the summary of its items.
pub fn price_bounds(drop: &Drop) -> (&Money, &Money) {
    let advertised = advertised_prices(drop, drop.item_details.iter().enumerate());
    let prices = || advertised.iter().copied();
    let bounds = prices().min_by_key(|price| price.amount).zip(prices().max_by_key(|price| price.amount));
    let summary = drop.item_summary.as_ref().map(|summary| (&summary.lowest_price, &summary.highest_price));
    bounds.or(summary).unwrap_or((&drop.product.price, &drop.product.price))
}

/// `€24`, or `from €24` if the prices differ.
pub fn price_range(prices: &[&Money]) -> String {
    let lowest = prices.iter().min_by_key(|price| price.amount);
    lowest.map(|lowest| lowest_price(lowest, prices.iter().any(|other| other != lowest))).unwrap_or_default()
}

fn lowest_price(price: &Money, prices_differ: bool) -> String {
    let price = format::money(price);
    if prices_differ { text("item-price-from").with("price", price).to_string() } else { price }
}

/// Renders a template that cannot fail, as it only writes to memory.
pub fn render(template: &impl Template) -> String {
    template.render().unwrap_or_default()
}

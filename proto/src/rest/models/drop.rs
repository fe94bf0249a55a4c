//! A drop, and the requests that create and edit one.

use std::ops::RangeInclusive;

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use crate::rest::Money;
use crate::rest::Time;
use crate::rest::checks::DropChecks;
use crate::rest::destinations::{self, DestinationRate};
use crate::rest::draws::{DropDraw, DropMode};
use crate::rest::drops::{DropAccess, DropProduct, DropStatus, Item, NewItem};
use crate::rest::entries::WaitingRoom;
use crate::rest::items::{
    AdditionalPostage, BlockedItem, ItemChange, ItemDetails, ItemSummary, NewDropItem, ShippingRate,
};
use crate::rest::moves::{UnitsElsewhere, UnitsFrom};
use crate::rest::pickup::Pickup;
use crate::rest::seller_details::SellerDetails;

/// `POST /v1/drops`. A field that is left out means what the studio's untouched form means.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewDrop {
    /// `prd_…`, one of the creator's own. A draft is published by the drop. If `items` name other products, this one stands
    /// for the drop on cards, and sets its currency.
    pub product_id: String,
    /// Shown in place of the product's name.
    #[schema(max_length = 200, example = "Winter kiln")]
    pub title: Option<String>,
    /// What the creator says about the drop as a whole, in plain text with line breaks.
    #[schema(max_length = 2000)]
    pub description: Option<String>,
    /// The item whose picture stands for the drop on its page, on cards and in link previews.
    #[schema(max_length = 64)]
    pub cover_sku: Option<String>,
    /// `false`: followers get no email about the publication. They are still told of the opening of a scheduled drop,
    /// and reminded of it. By default they get its description and photos.
    pub announce: Option<bool>,
    /// `true`: only those who have its id can find it. It is in no public list, search or stream, followers are told
    /// nothing, and drafts that it sells become `unlisted` too. What it takes over from open drops and does not sell goes
    /// back to them. It cannot be changed, and early access and further runs have the same value.
    pub unlisted: Option<bool>,
    /// `true`: an order can have several lines, which integrations must then read from its `lines`. When absent, a drop
    /// with several items has a cart.
    pub cart: Option<bool>,
    /// Absent, or up to five minutes ago: live at once. An earlier time is refused. A time may name a time zone instead of
    /// an offset, such as `2027-06-15T18:00[Europe/Berlin]`, which becomes the drop's `time_zone`.
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    /// The zone in which its receipts are dated. When absent, the one that its times name, or else the shop's.
    #[schema(example = "Europe/Berlin")]
    pub time_zone: Option<String>,
    /// After `starts_at`; absent: never.
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    /// 1 to 500 items with different skus. Either this or `stock`.
    #[schema(min_items = 1, max_items = 500)]
    pub items: Option<Vec<NewDropItem>>,
    /// Units of a single item, whose sku is the product's or else `default`; 1 to 1,000,000,000. Either this or `items`.
    #[schema(minimum = 1, maximum = 1_000_000_000)]
    pub stock: Option<u64>,
    /// With `stock`: how many of its units come from the shelf. When absent, as many as the shelf has.
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub from_shelf: Option<u64>,
    /// `true`: it sells any number of units until `ends_at`, which it needs. Leave out `stock`, also in
    /// `items`, as well as `low_stock_threshold` and `draw_at`.
    pub timed_edition: Option<bool>,
    /// The variants of a timed edition, each once, in place of `items`. Without both it has one variant, `default`.
    #[schema(min_items = 1, max_items = 500)]
    pub skus: Option<Vec<String>>,
    /// The unit price, in the product's currency. When absent, the product's price; for early access, the one that its
    /// main drop was given. Items whose variants differ in price then need a `price` each.
    pub price: Option<Money>,
    /// A text that only buyers who have paid can read, such as a pickup address or a link.
    #[schema(max_length = 2000)]
    pub message_after_payment: Option<String>,
    /// `prd_…`: only orders with this product show `message_after_payment`, so none do if the drop does not sell it.
    pub message_product_id: Option<String>,
    /// The maximum number of units that one customer may hold and buy; 0 is no limit. When absent, a quarter of the units,
    /// at least 2 and at most 20, or a tenth if that is more. With a waiting room, a draw or protection it is one of each
    /// product, up to 10 and a tenth of the units. A timed edition gets 10, and an unlisted drop none.
    #[schema(minimum = 0, maximum = 4_294_967_295_u32)]
    pub per_customer_limit: Option<u32>,
    /// How long units are held for an order, in seconds, 1 to 86,400; 600 when absent.
    #[schema(minimum = 1, maximum = 86_400, default = 600)]
    pub hold_seconds: Option<u32>,
    /// Followers are notified once when this many units or fewer are left; 0 is never. When absent, a tenth of the units.
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub low_stock_threshold: Option<u64>,
    /// The countries and regions that it ships to or excludes, each once, at most 120. Empty: no shipping. When absent,
    /// the creator's default rates, unless the drop has `pickup`.
    #[schema(max_items = 120)]
    pub ships_to: Option<Vec<ShippingRate>>,
    /// Lets buyers pick up their orders, alone or beside `ships_to`. Without `ships_to` the drop ends with its last slot
    /// at the latest, and by default. Early access has the pickup of its main drop.
    pub pickup: Option<Pickup>,
    /// The ship-by date, not in the past.
    #[schema(format = Date, example = "2027-03-14")]
    pub ships_by: Option<String>,
    /// The tax rate in percent, as in `19`: for pickups, for orders without shipping, and for a destination without a rate
    /// of its own. Beside it, several countries need a rate each, unless they are the EU. A seller who taxes parcels must
    /// state it, or 0, for a drop that has other orders.
    #[schema(example = "19")]
    pub tax_percent: Option<String>,
    /// Takes the place of `tax_percent` for items whose `tax_class` is `reduced`.
    #[schema(example = "7")]
    pub reduced_tax_percent: Option<String>,
    /// `true` adds the tax to prices and shipping, once an order's address or pickup is known. Otherwise they include it.
    pub tax_added: Option<bool>,
    /// A public text about the seller, for the drop's page and receipts, after the creator's seller details. Without
    /// both, receipts name the creator.
    #[schema(max_length = 500)]
    pub seller: Option<String>,
    /// How long an offer of the waitlist lasts, in seconds, 600 to 604,800. When absent, a day in a shop that sends
    /// email; otherwise `hold_seconds`, at least 600. With shares per source for everybody, a buyer who has waited less than
    /// an hour gets the shorter time.
    #[schema(minimum = 600, maximum = 604_800)]
    pub offer_seconds: Option<u32>,
    /// Whether only accounts with a confirmed email address may order.
    pub verified_email: Option<bool>,
    /// `true`: `per_customer_limit`, which cannot be 0 then, also applies per mailbox and per card. This includes
    /// `verified_email`, which alone makes the limit apply per mailbox.
    pub protected: Option<bool>,
    /// `true`, the default with a limit: `per_customer_limit` applies per card although the drop is not protected, and
    /// payments also count per mailbox, confirmed or not. Early access takes this from its main drop.
    pub limit_per_card: Option<bool>,
    /// The ways to pay besides cards: `["all"]`, or some of `ideal`, `bancontact`, `twint`, `swish`, `klarna`, `cashapp`,
    /// `link` and `paypal`. Each is offered while the Stripe account and the currency allow it. When absent, the creator's
    /// default, or else all. `["card"]` leaves only cards. Early access takes this and the next field from its main drop.
    pub payment_methods: Option<Vec<String>>,
    /// `true` offers `payment_methods` although the limit applies per card. Payments with them are not compared, so a
    /// buyer with several accounts can exceed the limit. With `false` such a drop takes only cards. When absent, methods
    /// that the seller has listed are offered, and a protected drop that lists some must say which it wants. Without a list,
    /// they are offered unless the drop is protected or has a `per_customer_limit` of its own.
    pub methods_despite_card_limit: Option<bool>,
    /// The seller's own checkout: an `https` URL, or `http` on loopback. Buyers are sent there with their order's id as the
    /// parameter `order`, and the shop takes no payment. Only for sellers whom the operator allows.
    #[schema(max_length = 2000)]
    pub checkout_url: Option<String>,
    /// Records a sale that was paid already, as at a market: one order of an unknown buyer takes all units, and the drop
    /// ends. The drop must be `unlisted`, open at once, and have neither limits nor delivery.
    pub outside_payment: Option<crate::rest::payment_methods::OutsidePayment>,
    /// Who gets the units; `first_come` when absent.
    pub mode: Option<DropMode>,
    /// With `mode` `draw`: when entries close, after `starts_at`. The draw comes ten minutes later. `ends_at` must
    /// leave the winners their time to pay, and five minutes more.
    #[schema(format = DateTime)]
    pub draw_at: Option<String>,
    /// `true`: buyers enter during the last 30 minutes before `starts_at`, which it needs, and the opening gives them holds
    /// in a shuffled order. Not for a draw or a timed edition.
    pub waiting_room: Option<bool>,
    /// Whether one network or email domain holds at most a tenth of the units unpaid. When absent, `true` in a drop
    /// with a limit or a waiting room. Send `false` if your server
    /// orders for all buyers, or for a sale at a venue.
    pub share_per_source: Option<bool>,
    /// Only buyers with this code may order. Case is ignored.
    #[schema(min_length = 6, max_length = 64)]
    pub access_code: Option<String>,
    /// Only accounts that have followed the creator since this time may order. If there is also a code, either is
    /// enough.
    #[schema(format = DateTime)]
    pub followers_since: Option<String>,
    /// `drp_…`: makes this drop the early access of that one, whose sale has not started. It needs `access_code` or
    /// `followers_since`, and the same product. It gets the terms of that drop which it leaves out. Leave out `ends_at`: it ends when the main drop
    /// opens or its draw closes, and unsold units then move there. The limit applies to both drops together.
    pub main_drop_id: Option<String>,
    /// Creates its early access in the same step, with its terms and the first pick of all its units. The response names
    /// that in `early_drop_id`.
    pub early_access: Option<NewEarlyAccess>,
    /// Takes units out of another drop, in the same step: what is left of one that is over, or for early access some or
    /// all of its main drop's. If that drop has fewer, nothing is created, and the code is `sold_out`.
    pub units_from: Option<UnitsFrom>,
    /// Unless it is `false`, the creator's defaults (`/v1/me/drop_defaults`) apply where `ships_to`, the tax, `seller` or
    /// `payment_methods` is absent, and items are delivered as in their product's last drop. `true` also adds the default
    /// `ships_to` to a drop with `pickup`.
    pub use_defaults: Option<bool>,
    /// `drp_…`: the drop that this one runs again, whose series it continues. If the series has this run already, nothing
    /// is created, and the code is `run_exists`.
    pub repeats: Option<String>,
    /// With `repeats`: whether everything in the series is made fresh. When absent, the series keeps its answer.
    pub fresh: Option<bool>,
    /// With `"fresh": false`: the ids of up to 500 products that are made fresh all the same. When absent, none is.
    pub fresh_products: Option<Vec<String>>,
}

/// The early access of a new drop. It needs `access_code` or `followers_since`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewEarlyAccess {
    /// Before the opening of the drop. Absent: live at once.
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    #[schema(min_length = 6, max_length = 64)]
    pub access_code: Option<String>,
    #[schema(format = DateTime)]
    pub followers_since: Option<String>,
}

/// `PATCH /v1/drops/{id}`: what is given changes, the rest stays. Bounds as in [`NewDrop`].
///
/// While the drop sells, `title`, `description`, `cover_sku`, `ends_at`, `hold_seconds`, `offer_seconds`,
/// `low_stock_threshold` and `share_per_source` can change, and `per_customer_limit` can be raised. `ships_to`, the tax and
/// `seller` can be corrected. An order keeps the rates at which its address or pickup was last set.
/// `message_after_payment` can change then too. It and those corrections are also possible after the end.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ChangeDrop {
    /// The present time opens the drop, and one that is more than five minutes ago is refused. A time zone that it names
    /// instead of an offset becomes the drop's `time_zone`.
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    /// Moves the closing of a draw whose entries have not closed, to at least an hour from now. The beacon round follows.
    /// Entries are kept, and the entrants are told.
    #[schema(format = DateTime)]
    pub draw_at: Option<String>,
    /// An empty text removes it.
    #[schema(max_length = 200)]
    pub title: Option<String>,
    /// An empty text removes it.
    #[schema(max_length = 2000)]
    pub description: Option<String>,
    /// An empty text removes it.
    #[schema(max_length = 64)]
    pub cover_sku: Option<String>,
    /// `false` stops the announcement of a scheduled drop, as far as it is not sent yet. `true` does not start one.
    pub announce: Option<bool>,
    /// Whether an order can have several lines. While the drop sells, it can only be turned on. When absent, a second item
    /// turns it on.
    pub cart: Option<bool>,
    /// Replaces all items. If all have only a `sku` and a `stock`, those that the drop has keep their
    /// product, price and other terms. Once the drop has opened, it corrects `price`, `postage` and `tax_class` of the items that it names,
    /// and must leave all else of them as it is. To add items or change their stock, use `POST /v1/drops/{id}/items`.
    /// A `stock` does not
    /// include `early_units`. Early access gets the new prices too, and stops selling an item that is left out, unless
    /// that was only ever its own.
    #[schema(min_items = 1, max_items = 500)]
    pub items: Option<Vec<NewDropItem>>,
    /// Changes of single items in the same step, as in `POST /v1/drops/{id}/items`.
    #[schema(max_items = 500)]
    pub changes: Option<Vec<ItemChange>>,
    /// The same for the items of its early access.
    #[schema(max_items = 500)]
    pub early_changes: Option<Vec<ItemChange>>,
    /// `true` removes the quantities. `false` needs `items`.
    pub timed_edition: Option<bool>,
    /// Replaces all variants of a timed edition.
    #[schema(min_items = 1, max_items = 500)]
    pub skus: Option<Vec<String>>,
    /// In the drop's currency. Early access follows it, unless that has another price. So do the
    /// items of the drop's product that had the former price. Once the drop has opened, it becomes the own price of these
    /// items, if none of their units is held.
    pub price: Option<Money>,
    /// `true`: products keep their prices. `false`: a changed price also corrects that of its product or variant. When
    /// absent, it does so once the drop has opened.
    pub this_drop_only: Option<bool>,
    /// An empty text removes it. Buyers see the new text with their orders, and are not notified.
    #[schema(max_length = 2000)]
    pub message_after_payment: Option<String>,
    /// `prd_…`, or an empty text for all buyers. It can change whenever `message_after_payment` can.
    pub message_product_id: Option<String>,
    /// A drop that had no limit also gets `limit_per_card` and `share_per_source`, unless the request turns them off.
    pub per_customer_limit: Option<u32>,
    #[schema(minimum = 1, maximum = 86_400)]
    pub hold_seconds: Option<u32>,
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub low_stock_threshold: Option<u64>,
    /// Replaces all destinations. Empty: no shipping. Whether a drop ships at all is fixed once it opens.
    #[schema(max_items = 120)]
    pub ships_to: Option<Vec<ShippingRate>>,
    /// Replaces place and slots; without slots it removes pickup. While the drop sells, only the slots can differ. Paid
    /// orders follow the `id` of their slot, or get the nearest slot if theirs is left out. Their buyers are told.
    pub pickup: Option<Pickup>,
    /// An empty text removes it.
    #[schema(example = "2027-03-14")]
    pub ships_by: Option<String>,
    /// An empty text removes it. `0` does too, and says that no tax is meant.
    #[schema(example = "19")]
    pub tax_percent: Option<String>,
    /// An empty text removes it.
    #[schema(example = "7")]
    pub reduced_tax_percent: Option<String>,
    /// Whether the tax is added to prices and shipping.
    pub tax_added: Option<bool>,
    /// Public. An empty text removes it.
    #[schema(max_length = 500)]
    pub seller: Option<String>,
    /// For later offers.
    #[schema(minimum = 600, maximum = 604_800)]
    pub offer_seconds: Option<u32>,
    pub verified_email: Option<bool>,
    /// `false` also removes `verified_email`, unless the request sets that.
    pub protected: Option<bool>,
    /// Whether the limit applies per card although the drop is not protected.
    pub limit_per_card: Option<bool>,
    /// `["card"]` leaves only cards. Like the next field, it can change while the drop sells, for later payments.
    pub payment_methods: Option<Vec<String>>,
    /// Whether `payment_methods` are offered although the limit applies per card.
    pub methods_despite_card_limit: Option<bool>,
    /// It can change while the drop sells, and an empty text removes it.
    #[schema(max_length = 2000)]
    pub checkout_url: Option<String>,
    /// Cannot be removed once somebody has entered.
    pub waiting_room: Option<bool>,
    /// Whether one network or email domain holds at most a tenth of the units unpaid.
    pub share_per_source: Option<bool>,
    /// An empty text removes it.
    #[schema(max_length = 64)]
    pub access_code: Option<String>,
    /// An empty text removes it.
    #[schema(example = "2027-03-01T00:00:00Z")]
    pub followers_since: Option<String>,
}

/// A drop and its stock.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Drop {
    /// `drp_…`
    pub id: String,
    /// What it sells; with `item_details`, the product that stands for it.
    pub product: DropProduct,
    /// To show in place of the product's name.
    pub title: Option<String>,
    /// What the creator says about the drop as a whole, in plain text with line breaks.
    pub description: Option<String>,
    /// The item that the creator has chosen for the cover.
    pub cover_sku: Option<String>,
    /// The picture of that item: a path in the shop, or the URL of a picture from elsewhere. Absent if the item has none,
    /// is taken down or was removed, and in a drop without `item_summary`.
    pub cover_url: Option<String>,
    /// `pic_…`, if `cover_url` is an uploaded picture, for its other sizes.
    pub cover_picture_id: Option<String>,
    /// The picture to show: `cover_url`, or else the `picture_url` of its product. Absent without a picture.
    pub picture_url: Option<String>,
    /// `false` if the creator has chosen not to announce it to followers; otherwise absent.
    pub announce: Option<bool>,
    /// `true` if only those who have its id can find it; absent otherwise.
    pub unlisted: Option<bool>,
    /// `true` if an order can have several lines; absent otherwise.
    pub cart: Option<bool>,
    /// `usr_…`
    pub creator_id: String,
    pub status: DropStatus,
    #[schema(value_type = String, format = DateTime)]
    pub starts_at: Time,
    /// Null for a drop without an end time.
    #[schema(value_type = Option<String>, format = DateTime, required)]
    #[serialize_always]
    pub ends_at: Option<Time>,
    /// In the order in which they were given.
    pub items: Vec<Item>,
    /// The product, price and picture of each of `items`, in their order. Absent in lists, and if all are variants of
    /// `product` at its price.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub item_details: Vec<ItemDetails>,
    /// Present, also in lists, exactly if the drop has `item_details`.
    pub item_summary: Option<ItemSummary>,
    /// `true` if it sells any number of units until `ends_at`; absent otherwise. Each variant then has a `stock` of
    /// 1,000,000,000: show `sold` and the time left, and not `available`.
    pub timed_edition: Option<bool>,
    /// `true` if `product.price` was given for this drop, and so is copied to a duplicate; absent otherwise.
    pub own_price: Option<bool>,
    /// Only for its creator: in `GET /v1/me/drops`, and in the responses to scheduling and changing it.
    pub message_after_payment: Option<String>,
    /// `prd_…`: only orders with this product show the message after payment.
    pub message_product_id: Option<String>,
    /// The maximum number of units that one customer may hold and buy; 0 is no limit.
    pub per_customer_limit: u32,
    /// How long units are held for an order, in seconds.
    pub hold_seconds: u32,
    /// Followers are notified once when this many units or fewer are left; 0 is never.
    pub low_stock_threshold: u64,
    /// The time zone in which its times were given, such as `Europe/Berlin`; the shop's time zone when they named none,
    /// and absent if that is UTC. Receipts are dated in it, so it stays once the drop has opened.
    pub time_zone: Option<String>,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// The countries and regions that it ships to or excludes, as a request takes them. Absent if it needs no shipping.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub ships_to: Vec<DestinationRate>,
    /// Deprecated: each row of `ships_to` has its `additional_postage`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub additional_postage: Vec<AdditionalPostage>,
    /// Deprecated: if present, it is the same as `ships_to`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub destinations: Vec<DestinationRate>,
    /// Absent if orders cannot be picked up. Show its times in `time_zone`.
    pub pickup: Option<Pickup>,
    /// The ship-by date.
    #[schema(format = Date)]
    pub ships_by: Option<String>,
    /// Why `ships_by` was moved last.
    pub delay_reason: Option<String>,
    /// The tax that the price includes, in percent, as in `19`, for countries without a rate of their own. Absent if
    /// `tax_added`.
    pub tax_percent: Option<String>,
    /// `true` if tax is added to prices and shipping, at the rates of `ships_to` and `added_tax_percent`; absent
    /// otherwise.
    pub tax_added: Option<bool>,
    /// The rate that is added for pickups, for orders without shipping, and for destinations without a rate of their own.
    pub added_tax_percent: Option<String>,
    /// Takes the place of `tax_percent` or `added_tax_percent` for items whose `tax_class` is `reduced`.
    pub reduced_tax_percent: Option<String>,
    /// An item with its own `postage` costs more by what a destination's exceeds this. Absent for that of the cheapest
    /// destination; one that was added later does not count.
    pub base_postage: Option<Money>,
    /// The seller text on receipts, after `seller_details`. Without both, receipts name the creator.
    pub seller: Option<String>,
    /// The creator's seller details, as they were last set before the drop was over.
    pub seller_details: Option<SellerDetails>,
    /// How long an offer of the waitlist lasts, in seconds; absent: `hold_seconds`, at least 600.
    pub offer_seconds: Option<u32>,
    /// `true` if only accounts with a confirmed email address may order; absent otherwise.
    pub verified_email: Option<bool>,
    /// `true` if the drop is protected; absent otherwise.
    pub protected: Option<bool>,
    /// The checks that run or ran; absent if the limit applies per account only.
    pub checks: Option<DropChecks>,
    /// Absent without a draw.
    pub draw: Option<DropDraw>,
    /// Absent without a waiting room.
    pub waiting_room: Option<WaitingRoom>,
    /// Present while what is left after the opening or the draw is only for its entrants: when that ends at the latest.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub entrants_first_until: Option<Time>,
    /// `true` if its status is `sold_out`, but not all units are paid for, so that some may come back. Absent otherwise.
    pub all_in_carts: Option<bool>,
    /// `true` if one network or email domain holds at most a tenth of the units unpaid, and `false` if that was switched
    /// off. When absent, it applies to guests if there is a `per_customer_limit`.
    pub share_per_source: Option<bool>,
    /// Units that the creator took off sale; absent if there are none, and in a timed edition.
    pub set_aside: Option<u64>,
    /// Who may order, by a code or a date; absent without either.
    pub access: Option<DropAccess>,
    /// `drp_…`: the drop for which this one is the early access.
    pub main_drop_id: Option<String>,
    /// `drp_…`: the early access of this drop. The lists of orders and shipments of this drop include its orders.
    pub early_drop_id: Option<String>,
    /// `drp_…`: the first run of the series that this drop continues; absent in that run itself.
    pub series_id: Option<String>,
    /// Units that have moved from this early access to the main drop; absent if there are none.
    pub moved_units: Option<u64>,
    /// The available units of its early access. Those that are not bought there will be for sale here, so an item with
    /// some is not sold out. Absent once they have moved.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub early_units: Vec<UnitsElsewhere>,
    /// The part of each item's stock that is still in other drops or on the shelf: see `take_over_at_opening`. The item has
    /// fewer units if those are sold first. Absent once the drop takes picks or orders.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub awaited_units: Vec<NewItem>,
    /// The units that later drops have taken with `units_from`, each item with the last of those drops. They no longer
    /// count in `items`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub moved_items: Vec<UnitsElsewhere>,
    /// The items with repeated unpaid offers or a closed waitlist, and those with a quantity that are off sale.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub blocked_items: Vec<BlockedItem>,
    /// The creator's Stripe account that buyers pay, for the `stripeAccount` option of Stripe.js; absent if they pay the
    /// shop's.
    pub stripe_account: Option<String>,
    /// The seller's choice, which may be `["all"]`. Without one, only cards. `GET /v1/drops/{id}/payment_methods` lists
    /// what is offered.
    pub payment_methods: Option<Vec<String>>,
    /// `true` if they are offered although the limit applies per card; absent otherwise.
    pub methods_despite_card_limit: Option<bool>,
    /// The seller's own checkout, where its orders are paid. Absent if they are paid in the shop.
    pub checkout_url: Option<String>,
    /// Whether the shop was restored from a backup or an old copy of its data, which has paused it: units may have been
    /// sold since. Absent once the drop is resumed; after an old copy, also once it is changed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub paused_by_restore: bool,
    // Keep this field last: cached responses replace the end of the JSON.
    /// Whether an operator has taken it down, or its product or its creator. Only they and the creator can read it then.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub taken_down: bool,
    /// The node's time when it responded, to count down against.
    #[schema(value_type = String, format = DateTime)]
    pub server_time: Time,
}

impl Drop {
    /// Whether it has an end instead of a quantity.
    pub fn is_timed_edition(&self) -> bool {
        self.timed_edition == Some(true)
    }

    /// Whether an order can have several lines.
    pub fn has_cart(&self) -> bool {
        self.cart == Some(true)
    }

    /// Where the buyer of an order pays, if the seller has a checkout of her own.
    pub fn checkout_url_of(&self, order_id: &str) -> Option<String> {
        let url = self.checkout_url.as_deref()?;
        let (page, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
        let separator = if page.contains('?') { '&' } else { '?' };
        Some(format!("{page}{separator}order={order_id}{fragment}"))
    }

    /// Whether only those who have its id can find it.
    pub fn is_unlisted(&self) -> bool {
        self.unlisted == Some(true)
    }

    /// Its title, or else the name of its product.
    pub fn name(&self) -> &str {
        self.title.as_deref().unwrap_or(&self.product.name)
    }

    /// Whether tax is added to its prices and its shipping. Otherwise they include it.
    pub fn adds_tax(&self) -> bool {
        self.tax_added == Some(true)
    }

    /// `tax_percent` or `added_tax_percent`, as a request takes it.
    pub fn general_tax_percent(&self) -> Option<&str> {
        self.tax_percent.as_deref().or(self.added_tax_percent.as_deref())
    }

    /// `ships_to`, in the type of a request.
    pub fn shipping_rates(&self) -> Vec<ShippingRate> {
        destinations::shipping_rates(&self.destinations, &self.ships_to, &self.additional_postage)
    }
}

/// Declares [`DropOptions`]. The patterns have no `..`, so a new field of a request does not compile until it is listed.
macro_rules! drop_options {
    (shared $shared:tt $($request:ident also has $others:tt)+) => {
        drop_options!(@declare $shared);
        $(drop_options!(@access $request $shared $others);)+
    };
    (@declare { $($name:ident: $type:ty,)+ }) => {
        /// The fields that [`NewDrop`] and [`ChangeDrop`] share, so that the server, the studio and the CLI handle each
        /// once.
        ///
        /// Not part of the stable API: it gains fields, and is exhaustive so that the server cannot overlook one.
        #[doc(hidden)]
        #[derive(Debug, Clone, Default, PartialEq, Eq)]
        pub struct DropOptions {
            $(pub $name: Option<$type>,)+
        }
    };
    (@access $request:ident { $($name:ident: $type:ty,)+ } { $($other:ident),+ $(,)? }) => {
        impl $request {
            #[doc(hidden)]
            pub fn take_options(&mut self) -> DropOptions {
                let $request { $($name,)+ $($other: _,)+ } = self;
                DropOptions { $($name: $name.take(),)+ }
            }

            /// Sets the options that are present.
            #[doc(hidden)]
            pub fn with_options(mut self, options: DropOptions) -> Self {
                $(self.$name = options.$name.or(self.$name);)+
                self
            }
        }
    };
}

drop_options! {
    shared {
        hold_seconds: u32,
        offer_seconds: u32,
        ships_to: Vec<ShippingRate>,
        ships_by: String,
        tax_percent: String,
        reduced_tax_percent: String,
        tax_added: bool,
        seller: String,
        verified_email: bool,
        protected: bool,
        access_code: String,
        followers_since: String,
        message_after_payment: String,
        message_product_id: String,
        price: Money,
        timed_edition: bool,
        pickup: Pickup,
        title: String,
        description: String,
        cover_sku: String,
        announce: bool,
        cart: bool,
        waiting_room: bool,
        share_per_source: bool,
        limit_per_card: bool,
        payment_methods: Vec<String>,
        methods_despite_card_limit: bool,
        checkout_url: String,
    }
    NewDrop also has {
        product_id, starts_at, time_zone, ends_at, items, stock, from_shelf, per_customer_limit, low_stock_threshold, mode, draw_at,
        main_drop_id, units_from, use_defaults, repeats, fresh, fresh_products, skus, early_access, unlisted,
        outside_payment,
    }
    ChangeDrop also has {
        starts_at, ends_at, draw_at, items, skus, per_customer_limit, low_stock_threshold, this_drop_only, changes,
        early_changes,
    }
}

// `#[schema]` takes only literals, and the domain does not depend on this crate. A test of the server compares the
// ranges with both.
impl DropOptions {
    pub const HOLD_SECONDS: RangeInclusive<u32> = 1..=86_400;
    pub const DEFAULT_HOLD_SECONDS: u32 = 600;
    pub const OFFER_SECONDS: RangeInclusive<u32> = 600..=604_800;
    /// The default in a shop that sends email: people read it within a day.
    pub const MAILED_OFFER_SECONDS: u32 = 86_400;
    /// In characters.
    pub const ACCESS_CODE_LENGTH: RangeInclusive<usize> = 6..=64;
    /// In characters.
    pub const MESSAGE_LENGTH: RangeInclusive<usize> = 0..=2_000;
    /// In characters.
    pub const DESCRIPTION_LENGTH: RangeInclusive<usize> = 0..=2_000;
}

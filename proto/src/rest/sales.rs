//! A creator's paid orders across all drops, and their sums. Amounts are in minor units.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::openapi::path::{Parameter, ParameterIn};
use utoipa::{IntoParams, ToSchema};

use super::lines::{LineUnits, OrderLine};
use super::list::Page;
use super::models::ShippingAddress;
use super::orders::{Dispute, OrderStatus};
use super::pickup::SalePickup;
use super::swaps::Swap;
use super::{Consistency, Money, Time};

/// An order that was paid or is free, as its seller sees it. Product, `sku`, `quantity`, `refunded_units` and
/// `unit_price` describe the first of its `lines`. For a helper's link, required amounts are 0 in the currency `XXX`, and
/// the other fields about money, the email address and the metadata are absent.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Sale {
    /// `ord_…`
    pub id: String,
    /// What people see instead of the id.
    #[schema(example = "K7M2-9QXD")]
    pub reference: String,
    pub drop_id: String,
    pub product_id: String,
    /// The name that the product had when it was ordered.
    pub product: String,
    /// The size or other variant.
    pub sku: String,
    pub quantity: u32,
    /// Units that were refunded; all of them after a full refund.
    pub refunded_units: u32,
    /// All lines, with their names.
    #[serde(default)]
    #[builder(default)]
    pub lines: Vec<OrderLine>,
    /// The title of its drop, if that has one.
    pub drop_title: Option<String>,
    /// `ord_…`: the other confirmed orders of the buyer that belong in the same parcel, earlier or later ones.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub same_parcel: Vec<String>,
    /// `confirmed`, `refunding` or `refunded`.
    pub status: OrderStatus,
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub fulfillment: Fulfillment,
    /// Why it is not to be shipped for now. Its `fulfillment` is `not_required` meanwhile.
    #[serde(default, deserialize_with = "super::fallback::or_unknown_if_present")]
    pub shipping_hold: Option<ShippingHold>,
    pub dispute: Option<Dispute>,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// Lists are sorted and filtered by it, and earnings count the order on its day.
    #[schema(value_type = String, format = DateTime)]
    pub paid_at: Time,
    /// The date on its receipt, which is in the time zone of its drop.
    #[schema(format = Date, example = "2026-11-23")]
    pub receipt_date: Option<String>,
    /// When a withdrawal notice was received.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub withdrawn_at: Option<Time>,
    /// The units that the notice names and that were not refunded since; empty once all were. Absent without a notice, and
    /// if it is for the whole order.
    pub withdrawn_lines: Option<Vec<LineUnits>>,
    pub buyer_id: String,
    /// The buyer's id at the operator's own site, if that has signed them in. Absent once the account is closed.
    pub external_id: Option<String>,
    /// The name of the buyer's account. Absent if that was closed, or has no name.
    pub buyer_name: Option<String>,
    /// Absent if the account was closed, and after a full refund unless that is undeliverable. An API key needs the scope `fulfil`.
    pub buyer_email: Option<String>,
    /// Absent if nothing is shipped, after its retention, and if the account was closed and waits for no shipment. An
    /// API key needs the scope `fulfil`.
    pub address: Option<ShippingAddress>,
    /// The buyer's note to the seller. It is shown and deleted like the address or the name for the pickup.
    pub note: Option<String>,
    /// Present if it is picked up. Its `fulfillment` is then `not_required`.
    pub pickup: Option<SalePickup>,
    /// Where it is shipped to. Kept when the address is deleted.
    pub country: Option<String>,
    /// The code of its state or province, as in the order's `shipping_region`. Kept like `country`.
    pub region: Option<String>,
    pub unit_price: Money,
    /// What was charged: units less the discount, shipping and `added_tax`.
    pub amount: Money,
    /// Present if it was paid with a discount code.
    pub discount: Option<super::discounts::Discount>,
    /// What was charged as tax, if the drop adds it to its prices. The `totals` for sales and shipping have it in them.
    pub added_tax: Option<super::destinations::AddedTax>,
    /// `false` for the sandbox and for Stripe's test mode.
    pub livemode: bool,
    /// Whether it was paid with test money, and the shop takes real money now.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub rehearsal: bool,
    /// The rate that the seller has set, as in `19`. With several rates, the highest of the lines, as in the exports.
    pub tax_percent: Option<String>,
    /// What completed refunds have left at each rate. Absent if nothing is left, or if the seller states no tax.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub taxes: Vec<super::bills::TaxAtRate>,
    /// Absent for free orders and for old, unnumbered ones.
    pub receipt_number: Option<String>,
    /// Absent for free orders.
    pub payment_method: Option<super::payment_methods::PaymentMethod>,
    /// The seller's reference, exactly if it was paid outside the shop.
    pub payment_reference: Option<String>,
    /// What the order adds to the earnings, of all days together.
    pub totals: SalesTotals,
    /// Refunds that were requested and are not completed.
    pub pending_refunds: Money,
    /// The part of `pending_refunds` that was given up, and that has to be retried or paid in another way.
    pub undeliverable_refund: Option<Money>,
    /// `true` if that was given up without an answer of the gateway, which may have paid it. Absent otherwise.
    pub refund_in_doubt: Option<bool>,
    /// The refunds that were cancelled at the gateway, and not requested again since. The shop never repeats one by itself.
    pub cancelled_refund: Option<Money>,
    /// What has no completed or pending refund yet.
    pub refundable: Money,
    /// The part of `refundable` that is shipping cost.
    pub refundable_shipping: Money,
    pub shipments: Vec<SaleShipment>,
    /// Oldest first. `lines` are as the swaps have left them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub swaps: Vec<Swap>,
    /// As in the order. Absent without any.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[builder(default)]
    pub metadata: BTreeMap<String, String>,
    /// How many more times a shipment or the address can be corrected, a shipment be undone, or an item be swapped.
    pub corrections_left: u32,
    /// The number of corrections and swaps that the order has had. Send it back in a list of shipments.
    #[serde(default)]
    #[builder(default)]
    pub revision: u32,
    /// When the buyer last changed the address or the note after paying. That also raises `revision`.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub changed_by_buyer_at: Option<Time>,
    /// The version of the seller's own terms that applied to the payment. Absent if there were none.
    pub terms_version: Option<u64>,
    /// The sentence that the buyer has ticked.
    pub terms_statement: Option<String>,
    /// The text of those terms. Lists leave it out.
    pub terms_text: Option<String>,
    /// Oldest first.
    pub timeline: Vec<SaleEvent>,
    /// The last 20 marks of its pickup, oldest first, from the first one that a helper's link or an API key has made.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub pickup_marks: Vec<PickupMark>,
}

impl Sale {
    /// Whether the seller has yet to refund what a withdrawal notice is for.
    pub fn is_withdrawal_open(&self) -> bool {
        let has_price = |named: &LineUnits| {
            self.lines.iter().any(|line| line.sku == named.sku && line.discounted_unit_price().amount > 0)
        };
        self.status == OrderStatus::Confirmed
            && self.withdrawn_at.is_some()
            && self.withdrawn_lines.as_ref().is_none_or(|lines| lines.iter().any(has_price))
    }

    /// What to call the buyer: the name in the shipping address or for the pickup, or else the account's name or
    /// email address.
    pub fn buyer_label(&self) -> Option<&str> {
        let recipient = self.address.as_ref().map(|address| address.name.as_str());
        let recipient = recipient.or(self.pickup.as_ref().and_then(|pickup| pickup.name.as_deref()));
        recipient.or(self.buyer_name.as_deref()).or(self.buyer_email.as_deref())
    }
}

/// Whether an order was shipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Fulfillment {
    /// Also if some of its units were shipped.
    ToShip,
    Shipped,
    /// It has nothing to ship, it is picked up, it was refunded before it was shipped, or it has a `shipping_hold`.
    NotRequired,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

/// Why a paid order is in no list or file of orders to ship. A shipment can still be recorded for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ShippingHold {
    /// Until the dispute is decided.
    Dispute,
    /// Until the withdrawn units are refunded, or the buyer revokes the notice.
    Withdrawal,
    /// It was paid with test money, and the shop takes real money now.
    TestPayment,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

/// A shipment of an order.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct SaleShipment {
    /// From 1, within its order. The id of a shipment that was undone is not used again.
    pub id: u32,
    pub carrier: String,
    /// The tracking number.
    pub number: Option<String>,
    /// Where it can be tracked: `custom_link`, or else the page of a known carrier.
    pub link: Option<String>,
    /// The link that the seller has entered.
    pub custom_link: Option<String>,
    /// The units in it. Absent if the order was shipped in one piece, and for a mere further tracking number.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub lines: Vec<LineUnits>,
    #[schema(value_type = String, format = DateTime)]
    pub sent_at: Time,
}

/// Something that happened to an order.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct SaleEvent {
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub kind: SaleEventKind,
    /// The amount of a payment or a refund.
    pub amount: Option<Money>,
    /// The units of a refund that was made for units.
    pub units: Option<u32>,
    /// The lines of `units`, if the order has several.
    pub lines: Option<Vec<LineUnits>>,
    /// The carrier of a shipment, as it is now or was when it was undone.
    pub carrier: Option<String>,
    /// Its tracking number.
    pub number: Option<String>,
    /// The name of the helper's link or API key that has recorded, corrected or undone a shipment.
    pub by: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum SaleEventKind {
    Placed,
    Paid,
    Shipped,
    ShipmentCorrected,
    ShipmentUndone,
    AddressCorrected,
    /// A refund that is not completed yet.
    RefundRequested,
    Refunded,
    /// The buyer's bank has returned the amount.
    DisputeLost,
    /// The bank has given the amount of a lost dispute back to the seller.
    DisputeReversed,
    /// A refund was cancelled at the gateway.
    RefundCancelled,
    Withdrawn,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

/// An order was marked as collected or as a no-show, or that was undone.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct PickupMark {
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// `false` for the mark *collected*.
    pub no_show: bool,
    /// Whether the mark was removed.
    pub undone: bool,
    /// The name of the helper's link or API key. Absent for the seller.
    pub by: Option<String>,
}

/// Which orders are listed. An order can have several of these.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum SaleFilter {
    /// Not refunded in full.
    Confirmed,
    ToShip,
    Shipped,
    /// With a completed or pending refund, of all or of a part.
    Refunded,
    /// With an open or closed dispute.
    Disputed,
    /// With a withdrawal notice, and not refunded in full.
    Withdrawn,
    /// With a `shipping_hold`.
    OnHold,
}

impl SaleFilter {
    pub const ALL: &'static [SaleFilter] =
        &[Self::Confirmed, Self::ToShip, Self::Shipped, Self::Refunded, Self::Disputed, Self::Withdrawn, Self::OnHold];

    /// As in the query: `to_ship`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Confirmed => "confirmed",
            Self::ToShip => "to_ship",
            Self::Shipped => "shipped",
            Self::Refunded => "refunded",
            Self::Disputed => "disputed",
            Self::Withdrawn => "withdrawn",
            Self::OnHold => "on_hold",
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|filter| filter.name() == name)
    }
}

/// Which orders are wanted. All conditions apply together.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, bon::Builder)]
#[builder(on(String, into))]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct SalesQuery {
    /// A text with a reference, an order id, an email address or a tracking number, or words of the buyer's name, shipping
    /// name or email address before the `@`, or of the product, variant and sku of one line, or a discount code. Words
    /// also match by their first three or more letters, and names by their initials. Case and accents are ignored. An API
    /// key needs the scope `fulfil` to find anything but references and ids.
    #[param(max_length = 320)]
    pub q: Option<String>,
    /// A drop, with its early access.
    pub drop_id: Option<String>,
    /// An item that the order has, also if it was refunded. After a swap, that is the new item.
    #[param(max_length = 64)]
    pub sku: Option<String>,
    /// `prd_…`: a product that the order has, in any variant.
    pub product_id: Option<String>,
    #[param(inline)]
    pub status: Option<SaleFilter>,
    /// The first day of `paid_at`, in UTC.
    #[param(example = "2026-11-01")]
    pub from: Option<String>,
    /// The last day of `paid_at`, in UTC.
    #[param(example = "2026-11-30")]
    pub to: Option<String>,
    /// The first `receipt_date`.
    #[param(example = "2026-01-01")]
    pub receipt_from: Option<String>,
    /// The last `receipt_date`.
    #[param(example = "2026-12-31")]
    pub receipt_to: Option<String>,
    /// The start of a pickup slot: its confirmed orders, by descending id. Not with `q`, `status` or days.
    #[param(example = "2026-11-28T08:00:00Z")]
    pub pickup_at: Option<String>,
}

impl SalesQuery {
    /// Whether a line of a listed order is one that `sku` and `product_id` ask for.
    pub fn asks_for(&self, line: &OrderLine) -> bool {
        self.sku.as_ref().is_none_or(|sku| *sku == line.sku)
            && self.product_id.as_ref().is_none_or(|id| *id == line.product_id)
    }
}

/// A page of the orders that a [`SalesQuery`] selects.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ListSales {
    // `Page` cannot be flattened too, because serde then reads the digits of `limit` as a text.
    pub limit: Option<u32>,
    pub cursor: Option<String>,
    pub consistency: Option<Consistency>,
    #[serde(flatten)]
    pub filter: SalesQuery,
}

impl ListSales {
    pub fn new(Page { limit, cursor, consistency }: Page, filter: SalesQuery) -> Self {
        ListSales { limit, cursor, consistency, filter }
    }
}

// The derive cannot flatten.
impl IntoParams for ListSales {
    fn into_params(location: impl Fn() -> Option<ParameterIn>) -> Vec<Parameter> {
        let mut parameters = Page::into_params(&location);
        parameters.extend(SalesQuery::into_params(&location));
        parameters
    }
}

/// Orders that have changed since a cursor.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct SaleChanges {
    /// As they are now, the least recently changed first.
    pub items: Vec<Sale>,
    /// Whether more have changed already.
    pub has_more: bool,
    /// What to send as `cursor` next time, also if there are no more now. It does not expire.
    pub next_cursor: String,
}

/// Which sums are wanted.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, bon::Builder)]
#[builder(on(String, into))]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct SummaryQuery {
    /// A drop, with its early access; all drops when absent.
    pub drop_id: Option<String>,
    /// The first day, in the creator's time zone; since the first order when absent.
    #[param(example = "2026-11-01")]
    pub from: Option<String>,
    /// The last day, in the creator's time zone; until now when absent.
    #[param(example = "2026-11-30")]
    pub to: Option<String>,
    /// `local` when absent.
    #[param(inline)]
    pub consistency: Option<Consistency>,
}

/// The number of orders by status, and the sums of a period.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct SalesSummary {
    /// Of all time, whatever the period.
    pub counts: SalesCounts,
    /// One for each currency in which money has moved in the period. Test money has its own.
    pub periods: Vec<SalesPeriod>,
    /// With `drop_id`: the items that have sales, ordered by sku. Of all time, whatever the period. Absent while the orders
    /// of an older version are being counted.
    pub items: Option<Vec<ItemSales>>,
    /// The current date in the creator's time zone.
    #[schema(example = "2026-11-23")]
    pub today: Option<String>,
}

/// What a drop and its early access have sold of an item, less completed and pending refunds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ItemSales {
    pub sku: String,
    pub units: u64,
    /// At the prices that buyers saw: without shipping and added tax.
    pub amount: Money,
}

/// How many orders each `status` lists, including free ones.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct SalesCounts {
    pub all: u64,
    pub confirmed: u64,
    pub to_ship: u64,
    pub shipped: u64,
    pub refunded: u64,
    pub disputed: u64,
    pub withdrawn: u64,
    /// The disputed orders whose dispute is not decided yet.
    #[builder(default)]
    pub open_disputes: u64,
    #[serde(default)]
    #[builder(default)]
    pub on_hold: u64,
    /// The withdrawn orders that wait for a refund. Once the buyer has the goods, a refund of a part ends that.
    #[serde(default)]
    #[builder(default)]
    pub open_withdrawals: u64,
}

/// A period in one currency. Each movement of money counts on the day on which it happened.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct SalesPeriod {
    #[schema(example = "EUR")]
    pub currency: String,
    /// `false` for the sandbox and for Stripe's test mode.
    pub livemode: bool,
    pub totals: SalesTotals,
    /// The days on which money has moved, oldest first.
    pub days: Vec<SalesDay>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct SalesDay {
    #[schema(format = Date, example = "2026-11-23")]
    pub day: String,
    pub totals: SalesTotals,
}

/// Sums in minor units, as in the earnings. Those of a period can be negative.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct SalesTotals {
    /// The number of orders that were paid. Free orders are not counted.
    pub orders: u64,
    /// What was charged for units, including tax.
    pub sales: i64,
    /// What was charged for shipping, including tax.
    pub shipping: i64,
    /// Completed refunds.
    pub refunds: i64,
    /// What banks have returned to buyers after lost disputes.
    pub disputes: i64,
    /// The platform's fee, less what refunds have returned of it.
    pub fee: i64,
    /// `sales + shipping - refunds - disputes - fee`.
    pub net: i64,
    /// The tax that is included in sales and shipping, less the tax in refunds and disputes.
    pub tax: i64,
    /// Sales without shipping and tax, less refunds and disputes. Refunds of the shipping cost do not reduce it.
    pub revenue: i64,
}

/// The reference of the orders that an operator looks for.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ByReference {
    #[param(example = "K7M2-9QXD")]
    pub reference: String,
}

impl ByReference {
    pub fn new(reference: &str) -> Self {
        ByReference { reference: reference.to_owned() }
    }
}

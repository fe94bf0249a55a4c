//! One order as its seller sees it, whether it is paid or not.

use livedrop_proto::rest::Money;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::models::{Order, ShippingAddress};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::orders::{Dispute, OrderStatus};
use livedrop_proto::rest::sales::{
    Fulfillment, Sale, SaleEvent, SaleEventKind, SaleShipment, SalesTotals, ShippingHold,
};

use super::query::{order_url, unless_upgrading};
use crate::forms::address;
use crate::orders::names::NameLookup;
use crate::orders::show::is_partly_sent;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::{t, text};

pub struct SellerOrder {
    pub sale: Sale,
    /// Whether the API has it as a sale. Unpaid orders, and all orders during an upgrade, are put together from the
    /// routes of a single order: they have no fee, a shorter timeline, and cannot be corrected.
    pub is_sale: bool,
}

impl SellerOrder {
    pub async fn load(context: &RequestContext, id: &str) -> Result<Self, PageError> {
        context.require_seller_or_helper()?;
        let api = context.api();
        if let Some(sale) = unless_upgrading(api.get_optional(op::ReadSale::new(id)).await)?.flatten() {
            return Ok(SellerOrder { sale, is_sale: true });
        }
        if context.helper().is_some() {
            return Err(PageError::not_found());
        }

        let order = api.get(op::ReadOrder::new(id)).await?;
        // Creators can also read what they have bought from others.
        let drop = api.get(op::ReadDrop::new(&order.drop_id)).await?;
        context.require_owner(&drop.creator_id)?;
        let mut sale = as_sale(&order, &NameLookup::load(context, &[id]).await?);
        if is_paid(order.status) && order.shipping.is_some() {
            sale.address = api.get_optional(op::ReadOrderAddress::new(id)).await?;
            for (number, sent) in (1..).zip(api.get(op::ListOrderShipments::new(id)).await?.items) {
                let shipment = SaleShipment::builder().id(number).carrier(sent.carrier).sent_at(sent.sent_at);
                sale.shipments.push(shipment.maybe_number(sent.number).maybe_link(sent.link).build());
            }
        }
        Ok(SellerOrder { sale, is_sale: false })
    }

    pub fn url(&self) -> String {
        order_url(&self.sale.id)
    }

    /// `Order K7M2-9QXD`
    pub fn title(&self) -> String {
        text("sales-order-title").with("reference", &self.sale.reference).to_string()
    }

    /// The buyer's name, or else the title.
    pub fn buyer_or_title(&self) -> String {
        self.sale.buyer_label().map_or_else(|| self.title(), str::to_owned)
    }

    /// The page with all orders of a line's item.
    pub fn item_url(&self, line: &OrderLine) -> String {
        super::query::url("/studio/orders", &[("drop", &self.sale.drop_id), ("sku", &line.sku)])
    }

    pub fn is_paid(&self) -> bool {
        is_paid(self.sale.status)
    }

    /// Whether all of it was refunded, or is being refunded.
    pub fn is_refunded(&self) -> bool {
        matches!(self.sale.status, OrderStatus::Refunding | OrderStatus::Refunded)
    }

    pub fn is_unpaid(&self) -> bool {
        self.sale.status == OrderStatus::Reserved
    }

    /// Whether a parcel was sent, and no other one follows.
    pub fn is_shipped(&self) -> bool {
        self.sale.fulfillment == Fulfillment::Shipped
    }

    pub fn is_to_ship(&self) -> bool {
        self.sale.fulfillment == Fulfillment::ToShip
    }

    /// Whether it is to be shipped, or would be without its hold.
    pub fn is_unshipped(&self) -> bool {
        self.is_to_ship() || self.sale.shipping_hold.is_some()
    }

    /// Whether the buyer's bank decides about the money, or has returned it.
    pub fn is_disputed(&self) -> bool {
        matches!(self.sale.dispute, Some(Dispute::Open | Dispute::Lost))
    }

    /// The units that were not refunded.
    pub fn units_left(&self) -> u32 {
        self.sale.lines.iter().map(|line| line.units_left()).sum()
    }

    /// The units that are still to be shipped or collected.
    pub fn units_to_deliver(&self) -> u32 {
        self.sale.lines.iter().filter_map(|line| line.owed_units).sum()
    }

    pub fn units(&self) -> u32 {
        crate::orders::units(&self.sale.lines)
    }

    /// The other orders of its parcel, unless they go to another address by now.
    pub async fn same_parcel(&self, context: &RequestContext) -> Result<Vec<SellerOrder>, PageError> {
        let mut others = Vec::new();
        for id in &self.sale.same_parcel {
            let other = SellerOrder::load(context, id).await?;
            if is_same_address(other.sale.address.as_ref(), self.sale.address.as_ref()) {
                others.push(other);
            }
        }
        Ok(others)
    }

    /// A free order is refunded too, to take back its units. After a lost dispute, withdrawn units can still be given up
    /// without money.
    pub fn can_refund(&self) -> bool {
        let settles_withdrawal = self.sale.dispute == Some(Dispute::Lost) && self.sale.is_withdrawal_open();
        self.sale.status == OrderStatus::Confirmed && (!self.is_disputed() || settles_withdrawal)
    }

    /// Whether all its units were refunded before any was shipped, and some shipping cost was not.
    pub fn has_only_shipping_left(&self) -> bool {
        let Sale { refundable_shipping, shipments, .. } = &self.sale;
        self.can_refund() && self.units_left() == 0 && shipments.is_empty() && refundable_shipping.amount > 0
    }

    /// What the seller has to return in another way. During a dispute that is left to the buyer's bank.
    pub fn refund_to_pay(&self) -> Option<&Money> {
        self.sale.undeliverable_refund.as_ref().filter(|_| self.sale.dispute != Some(Dispute::Open))
    }

    /// Whether it counts as sold although it was paid with test money, in a shop that takes real money now.
    pub fn is_open_rehearsal(&self) -> bool {
        self.sale.rehearsal && self.sale.status == OrderStatus::Confirmed
    }

    pub fn can_ship(&self) -> bool {
        self.sale.status == OrderStatus::Confirmed && (self.is_unshipped() || self.is_shipped())
    }

    pub fn is_collected(&self) -> bool {
        self.sale.pickup.as_ref().is_some_and(|pickup| pickup.collected_at.is_some())
    }

    /// Whether its pickup can be moved or closed.
    pub fn awaits_pickup(&self) -> bool {
        self.sale.pickup.is_some() && self.can_collect() && !self.is_collected()
    }

    /// Whether it can be marked as collected, or that be undone.
    pub fn can_collect(&self) -> bool {
        self.sale.status == OrderStatus::Confirmed && self.units_left() > 0
    }

    pub fn can_correct(&self) -> bool {
        self.is_sale && self.sale.status == OrderStatus::Confirmed && self.sale.corrections_left > 0
    }

    /// The page on which the units of a line are swapped or replaced.
    pub fn swap_url(&self, line: &OrderLine) -> Option<String> {
        let can_swap = self.can_correct() && line.units_left() > 0;
        can_swap.then(|| format!("{}/swap?sku={}", self.url(), crate::render::format::percent_encode(&line.sku)))
    }

    pub fn can_correct_address(&self) -> bool {
        self.can_correct() && self.is_unshipped() && self.sale.address.is_some()
    }

    /// An amount in the order's currency.
    pub fn money(&self, amount: u64) -> Money {
        Money { amount, currency: self.sale.amount.currency.clone() }
    }
}

fn is_paid(status: OrderStatus) -> bool {
    matches!(status, OrderStatus::Confirmed | OrderStatus::Refunding | OrderStatus::Refunded)
}

/// When the buyer has withdrawn, if that still waits for a refund.
pub fn open_withdrawal(sale: &Sale) -> Option<&Time> {
    sale.withdrawn_at.as_ref().filter(|_| sale.is_withdrawal_open())
}

/// A slip or a label may have been printed before the buyer's change.
pub fn change_warning(sale: &Sale) -> Option<&'static str> {
    let is_changed = sale.changed_by_buyer_at.is_some() && sale.fulfillment == Fulfillment::ToShip;
    is_changed.then(|| t("sales-changed-by-buyer"))
}

/// Whether two orders that were joined still go to one place. Joining ignores case and spacing.
pub fn is_same_address(one: Option<&ShippingAddress>, other: Option<&ShippingAddress>) -> bool {
    let letters = |address: &ShippingAddress| {
        let lines = address::lines(&address.postal()).concat().to_lowercase();
        lines.chars().filter(|letter| letter.is_alphanumeric()).collect::<String>()
    };
    one.map(letters) == other.map(letters)
}

/// What the orders of a drop's list say, in the shape of sales.
pub async fn as_sales(context: &RequestContext, orders: &[Order]) -> Result<Vec<Sale>, PageError> {
    let ids: Vec<&str> = orders.iter().map(|order| order.id.as_str()).collect();
    let names = NameLookup::load(context, &ids).await?;
    Ok(orders.iter().map(|order| as_sale(order, &names)).collect())
}

fn as_sale(order: &Order, names: &NameLookup) -> Sale {
    let money = |amount| Money { amount, currency: order.amount.currency.clone() };
    let refunds = || order.payment.iter().flat_map(|payment| &payment.refunds);
    let sum = |is_done| {
        refunds().filter(|refund| refund.done_at.is_some() == is_done).map(|refund| refund.amount.amount).sum::<u64>()
    };
    let (refunded, pending) = match order.status {
        OrderStatus::Refunded => (order.amount.amount, 0),
        OrderStatus::Refunding => (0, order.amount.amount),
        _ => (sum(true), sum(false)),
    };
    let fulfillment = match &order.shipping {
        Some(shipping) if shipping.shipped_at.is_some() && !is_partly_sent(order) => Fulfillment::Shipped,
        Some(_) if order.status == OrderStatus::Confirmed => Fulfillment::ToShip,
        _ => Fulfillment::NotRequired,
    };
    let dispute = order.payment.as_ref().and_then(|payment| payment.dispute);
    let hold = match fulfillment {
        Fulfillment::ToShip if dispute == Some(Dispute::Open) => Some(ShippingHold::Dispute),
        Fulfillment::ToShip if order.withdrawn_at.is_some() => Some(ShippingHold::Withdrawal),
        _ => None,
    };
    let mut totals = SalesTotals::default();
    totals.refunds = i64::try_from(refunded).unwrap_or(i64::MAX);
    Sale::builder()
        .id(&order.id)
        .reference(order_reference(&order.id))
        .drop_id(&order.drop_id)
        .product_id(&order.product_id)
        .product(names.product(&order.id, ""))
        .lines(names.lines(order))
        .sku(&order.sku)
        .quantity(order.quantity)
        .refunded_units(order.refunded_units.unwrap_or_default())
        .status(order.status)
        .fulfillment(if hold.is_some() { Fulfillment::NotRequired } else { fulfillment })
        .maybe_shipping_hold(hold)
        .maybe_dispute(dispute)
        .created_at(order.created_at)
        .paid_at(order.created_at)
        .maybe_withdrawn_at(order.withdrawn_at)
        .buyer_id(&order.buyer_id)
        // The email address of a guest is shown only after the payment.
        .maybe_buyer_name(names.buyer(&order.id).or(order.buyer_email.is_none().then(|| t("sales-guest"))))
        .maybe_buyer_email(order.buyer_email.clone())
        .maybe_country(order.shipping.as_ref().and_then(|shipping| shipping.country.clone()))
        .unit_price(order.unit_price.clone())
        .amount(order.amount.clone())
        .livemode(true)
        .totals(totals)
        .pending_refunds(money(pending))
        .refundable(money(order.amount.amount.saturating_sub(refunded + pending)))
        .refundable_shipping(money(0))
        .shipments(Vec::new())
        .corrections_left(0)
        .timeline(vec![SaleEvent::builder().at(order.created_at).kind(SaleEventKind::Placed).build()])
        .build()
}

//! What a helper's link is shown of orders: what to pack or hand over, and for whom.

use livedrop_proto::rest::Money;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::sales::{Sale, SaleEvent, SaleEventKind, SaleFilter, SalesQuery, SalesTotals};

use crate::middleware::rights;
use crate::problem::Problem;

/// Rejects lists other than the orders to ship, the shipped ones, whose mistakes a helper undoes, and those of a pickup time.
pub(super) fn ensure_may_list(query: &SalesQuery) -> Result<(), Problem> {
    if query.pickup_at.is_some() || matches!(query.status, Some(SaleFilter::ToShip | SaleFilter::Shipped)) {
        Ok(())
    } else {
        Err(rights::not_for_helpers())
    }
}

/// Stands for an amount that the schema requires. `XXX` is ISO 4217's code for no currency.
fn no_money() -> Money {
    Money { amount: 0, currency: "XXX".to_owned() }
}

/// Copies what a helper needs, so that a new field of sales is hidden until it is named here.
pub(super) fn sale(sale: Sale) -> Sale {
    Sale::builder()
        .id(sale.id)
        .reference(sale.reference)
        .drop_id(sale.drop_id)
        .product_id(sale.product_id)
        .product(sale.product)
        .sku(sale.sku)
        .quantity(sale.quantity)
        .refunded_units(sale.refunded_units)
        .lines(lines(sale.lines))
        .maybe_drop_title(sale.drop_title)
        .same_parcel(sale.same_parcel)
        .status(sale.status)
        .fulfillment(sale.fulfillment)
        .maybe_shipping_hold(sale.shipping_hold)
        .maybe_dispute(sale.dispute)
        .created_at(sale.created_at)
        .paid_at(sale.paid_at)
        .maybe_withdrawn_at(sale.withdrawn_at)
        .maybe_withdrawn_lines(sale.withdrawn_lines)
        .buyer_id(sale.buyer_id)
        .maybe_buyer_name(sale.buyer_name)
        .maybe_address(sale.address)
        .maybe_note(sale.note)
        .maybe_pickup(sale.pickup)
        .maybe_country(sale.country)
        .maybe_region(sale.region)
        .livemode(sale.livemode)
        .rehearsal(sale.rehearsal)
        .shipments(sale.shipments)
        .swaps(sale.swaps)
        .corrections_left(sale.corrections_left)
        .revision(sale.revision)
        .maybe_changed_by_buyer_at(sale.changed_by_buyer_at)
        .timeline(sale.timeline.into_iter().filter(is_of_delivery).collect())
        .pickup_marks(sale.pickup_marks)
        .unit_price(no_money())
        .amount(no_money())
        .totals(SalesTotals::default())
        .pending_refunds(no_money())
        .refundable(no_money())
        .refundable_shipping(no_money())
        .build()
}

pub fn lines(mut lines: Vec<OrderLine>) -> Vec<OrderLine> {
    for line in &mut lines {
        line.unit_price = no_money();
        line.discount = None;
        line.refunded_amount = None;
    }
    lines
}

fn is_of_delivery(event: &SaleEvent) -> bool {
    matches!(
        event.kind,
        SaleEventKind::Placed
            | SaleEventKind::Shipped
            | SaleEventKind::ShipmentCorrected
            | SaleEventKind::ShipmentUndone
            | SaleEventKind::AddressCorrected
    )
}

//! What is paid for reaches its buyer.

use std::collections::BTreeSet;

use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::pickup::Pickups;
use livedrop_proto::rest::sales::{Sale, SalesSummary};

use super::{Expectation, Finding, Moment, Rule};
use crate::people::Person;
use crate::steps::{AfterSale, Step};

pub const ON_ONE_LIST: Expectation = Expectation("What is paid for is on exactly one list until it is delivered");
pub const LISTS_AGREE: Expectation =
    Expectation("The counts and the export of orders to deliver agree with their lists");
pub const HOLD_HAS_A_REASON: Expectation = Expectation("An order is on hold only while withdrawn units await a refund");
pub const PARCEL_HAS_ONE_ADDRESS: Expectation = Expectation("The orders in a parcel have one address");
pub const BUYER_CORRECTS_PARCEL: Expectation = Expectation("A buyer can correct the street of a whole paid parcel");
pub const SHIPPED_IS_PACKED: Expectation = Expectation("Only what was packed is marked as shipped");

pub const SHIPPED_AS_CHOSEN: Expectation = Expectation("A shipment has the units that the seller has chosen");
pub const DELIVERY_FITS_ITEMS: Expectation =
    Expectation("An order is delivered exactly if one of its items needs that");

pub const RULES: &[Rule] = &[
    paid_is_on_one_list,
    pickups_add_up,
    parcel_has_one_address,
    buyer_corrects_parcel,
    shipped_is_packed,
    shipped_as_chosen,
    delivery_fits_items,
];

fn units_to_deliver(sale: &Sale) -> u32 {
    sale.lines.iter().map(|line| line.units_to_deliver()).sum()
}

fn listed(moment: &Moment, seller: Person, status: &str) -> BTreeSet<String> {
    let sales: Vec<Sale> = moment.site.list(seller, &format!("/v1/me/sales?status={status}"));
    sales.into_iter().map(|sale| sale.id).collect()
}

fn paid_is_on_one_list(moment: &Moment, findings: &mut Vec<Finding>) {
    for (seller, sales) in moment.changed_sales().filter(|(_, sales)| sales.iter().any(|sale| sale.country.is_some())) {
        let to_ship = listed(moment, seller, "to_ship");
        let on_hold = listed(moment, seller, "on_hold");
        for sale in sales {
            let name = moment.name_of(&sale.id);
            let is_owed = sale.status == OrderStatus::Confirmed && units_to_deliver(sale) > 0;
            let lists = usize::from(to_ship.contains(&sale.id)) + usize::from(on_hold.contains(&sale.id));
            let expected = usize::from(is_owed && sale.country.is_some());
            if lists != expected {
                findings
                    .push(ON_ONE_LIST.broken(format!("{name} is on {lists} lists for shipping, not on {expected}")));
            }
            let awaits_refund =
                sale.withdrawn_at.is_some() && sale.withdrawn_lines.as_ref().is_none_or(|lines| !lines.is_empty());
            if on_hold.contains(&sale.id) && !awaits_refund {
                findings.push(HOLD_HAS_A_REASON.broken(format!("{name} is on hold")));
            }
        }
        let summary: SalesSummary = moment.site.get(seller, "/v1/me/sales/summary");
        if summary.counts.to_ship != to_ship.len() as u64 || summary.counts.on_hold != on_hold.len() as u64 {
            let text =
                format!("{} are to ship and {} on hold, with {:?}", to_ship.len(), on_hold.len(), summary.counts);
            findings.push(LISTS_AGREE.broken(text));
        }
        check_export(moment, seller, &to_ship, findings);
    }
}

fn check_export(moment: &Moment, seller: Person, to_ship: &BTreeSet<String>, findings: &mut Vec<Finding>) {
    let mut exported: Vec<String> = Vec::new();
    for row in moment.site.table(seller, "/v1/me/shipments.csv") {
        let others = row["same_parcel"].split([' ', ',', ';']).filter(|id| !id.is_empty());
        let parcel: Vec<&str> = others.chain([row["order_id"].as_str()]).collect();
        let units: u32 = parcel.iter().filter_map(|id| moment.after.sale(id)).map(units_to_deliver).sum();
        if row["quantity"] != units.to_string() {
            let text = format!(
                "The parcel of {} has {units} units, and its row {}",
                moment.name_of(&row["order_id"]),
                row["quantity"]
            );
            findings.push(LISTS_AGREE.broken(text));
        }
        exported.extend(parcel.into_iter().map(str::to_owned));
    }
    exported.sort();
    if !exported.iter().eq(to_ship) {
        findings.push(LISTS_AGREE.broken(format!(
            "{} orders are to ship, and {} exported",
            to_ship.len(),
            exported.len()
        )));
    }
}

fn pickups_add_up(moment: &Moment, findings: &mut Vec<Finding>) {
    for (seller, sales) in moment.changed_sales().filter(|(_, sales)| sales.iter().any(|sale| sale.pickup.is_some())) {
        let is_owed = |sale: &&Sale| {
            sale.status == OrderStatus::Confirmed
                && sale
                    .pickup
                    .as_ref()
                    .is_some_and(|pickup| pickup.collected_at.is_none() && pickup.no_show_at.is_none())
        };
        let not_withdrawn = |sale: &Sale| match &sale.withdrawn_lines {
            None if sale.withdrawn_at.is_some() => 0,
            None => units_to_deliver(sale),
            Some(lines) => {
                let withdrawn = |sku: &str| lines.iter().find(|named| named.sku == sku).map_or(0, |named| named.units);
                sale.lines.iter().map(|line| line.units_to_deliver().saturating_sub(withdrawn(&line.sku))).sum()
            }
        };
        let owed: u32 = sales.iter().filter(is_owed).map(not_withdrawn).sum();
        let pickups: Pickups = moment.site.get(seller, "/v1/me/pickups");
        let items = pickups.slots.iter().flat_map(|slot| &slot.items);
        let listed: u64 = items.map(|item| item.units - item.collected_units).sum();
        if listed != u64::from(owed) {
            findings
                .push(ON_ONE_LIST.broken(format!("{seller} owes {owed} units for pickup, and {listed} are listed")));
        }
    }
}

fn parcel_has_one_address(moment: &Moment, findings: &mut Vec<Finding>) {
    let is_unsent = |sale: &&Sale| sale.status == OrderStatus::Confirmed && units_to_deliver(sale) > 0;
    for sale in moment.changed_sales().flat_map(|(_, sales)| sales).filter(is_unsent) {
        let others = sale.same_parcel.iter().filter_map(|id| moment.after.sale(id));
        for other in others.filter(|other| is_unsent(other) && other.id < sale.id && other.address != sale.address) {
            let text =
                format!("{} and {} go to different streets", moment.name_of(&other.id), moment.name_of(&sale.id));
            findings.push(PARCEL_HAS_ONE_ADDRESS.broken(text).for_order(&sale.id));
        }
    }
}

fn buyer_corrects_parcel(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { action: AfterSale::CorrectOwnAddress, .. } = moment.step else { return };
    let Some(order) = moment.order_before() else { return };
    let Some(sale) = moment.before.sale(&order.id) else { return };
    if let Some(code) = &moment.act.refusal {
        let has_unpaid = moment.before.orders().any(|other| other.buyer == order.buyer && other.is_held());
        let is_deserved = code == "shared_parcel" && has_unpaid;
        if !is_deserved && moment.memory.taken_down.is_empty() {
            findings.push(BUYER_CORRECTS_PARCEL.broken(format!("{order} is refused with {code}")));
        }
    }

    for id in sale.same_parcel.iter().chain([&sale.id]) {
        let (Some(before), Some(after)) = (moment.before.sale(id), moment.after.sale(id)) else { continue };
        let is_waiting =
            before.status == OrderStatus::Confirmed && before.address.is_some() && units_to_deliver(before) > 0;
        let has_moved = before.address != after.address;
        if is_waiting && has_moved != moment.act.refusal.is_none() {
            let text =
                format!("{} goes to {}", moment.name_of(id), if has_moved { "a new street" } else { "the old street" });
            findings.push(BUYER_CORRECTS_PARCEL.broken(text).for_order(id));
        }
    }
}

fn shipped_is_packed(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { action: AfterSale::Deliver, .. } = moment.step else { return };
    let Some(selected) = moment.order_before().and_then(|order| moment.before.sale(&order.id)) else { return };
    let parcel = selected.same_parcel.iter().chain([&selected.id]).cloned().collect();
    let packed = moment.memory.slips.get(&selected.id).unwrap_or(&parcel);
    for order in moment.after.orders().filter(|order| order.is_delivered() && !packed.contains(&order.id)) {
        if moment.before.order(&order.id).is_some_and(|earlier| !earlier.is_delivered()) {
            findings.push(SHIPPED_IS_PACKED.broken(format!("{order} is marked as shipped too")).for_order(&order.id));
        }
    }
}

fn shipped_as_chosen(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { action, .. } = moment.step else { return };
    let Some(before) = moment.order_before().filter(|order| order.shipping.is_some()) else { return };
    let Some(after) = moment.after.order(&before.id).filter(|_| moment.act.refusal.is_none()) else { return };
    for line in &before.lines {
        let chosen = match action {
            AfterSale::Deliver => line.units_to_deliver(),
            AfterSale::ShipOneUnit(sku) => u32::from(line.sku == *sku),
            _ => return,
        };
        if after.delivered_units_of(&line.sku) != before.delivered_units_of(&line.sku) + chosen {
            findings.push(SHIPPED_AS_CHOSEN.broken(format!("{before} has not got {chosen} more {}", line.sku)));
        }
    }
}

fn delivery_fits_items(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values().filter(|drop| !drop.ships_to.is_empty()) {
        let is_physical = |sku: &str| drop.details(sku).is_none_or(|item| !item.no_shipping);
        for order in &drop.orders {
            let fits = if drop.requires_pickup(order) {
                order.pickup.is_some()
            } else {
                order.needs_delivery() == order.lines.iter().any(|line| is_physical(&line.sku))
            };
            if !fits {
                findings.push(DELIVERY_FITS_ITEMS.broken_in(drop, format!("the delivery of {order} does not fit")));
            }
        }
    }
}

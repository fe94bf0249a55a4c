//! What the orders of a parcel pay, and what label files and new addresses do to it.

use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::sales::Sale;

use super::delivery::SHIPPED_IS_PACKED;
use super::{Expectation, Finding, Moment, Rule};
use crate::postage::Parcel;
use crate::steps::{AfterSale, Manage, Refund, Step};
use crate::view::{OrderView, View};

pub const PAYS_AS_ONE_CART: Expectation = Expectation("A parcel's orders pay together what one cart would");
pub const SHIPPED_IS_HISTORY: Expectation = Expectation("A swap changes no earlier shipment");
pub const OLD_ROW_CHANGES_NOTHING: Expectation = Expectation("Importing a row again changes nothing");
pub const CURRENT_ROW_SHIPS: Expectation = Expectation("A row ships an order that has not changed since its export");
pub const MOVE_IS_AS_QUOTED: Expectation = Expectation("A new bill refunds what was quoted, and charges nothing");

pub const RULES: &[Rule] = &[pays_as_one_cart, shipped_is_history, label_ships_what_was_packed, move_is_as_quoted];

fn requested_refunds(order: &OrderView) -> u64 {
    order.payment.iter().flat_map(|payment| &payment.refunds).map(|refund| refund.amount.amount).sum()
}

/// A parcel begins with a balance of zero. Only the seller can move it away from that, and later steps may only bring it back.
fn pays_as_one_cart(moment: &Moment, findings: &mut Vec<Finding>) {
    let parcels = &moment.memory.parcels;
    for (first, parcel) in &parcels.after {
        let earlier = parcels.before.get(first);
        let (Some(balance), Some(was)) = (parcel.balance(), earlier.map_or(Some(0), Parcel::balance)) else { continue };

        // Either balance may be rounded.
        let rounding = parcel.rounding.max(earlier.map_or(0, |earlier| earlier.rounding)) as i64;
        let is_no_worse = (was.min(0) - rounding..=was.max(0) + rounding).contains(&balance);

        // A refund leaves the shipping cost that an order needs which has joined the parcel, and is being paid.
        let mut joined = moment.after.orders().filter(|order| order.ships_with.as_ref() == Some(first));
        let is_kept_for_payment = balance < 0 && joined.any(|order| order.status == OrderStatus::Paying);

        if !is_no_worse && !is_kept_for_payment && !is_sellers_choice(moment, earlier, parcel) {
            let order_id = &parcel.order_ids[0];
            let text = format!(
                "The parcel of {} pays {}, and one cart pays {:?}. Its balance was {was}",
                moment.name_of(order_id),
                parcel.paid,
                parcel.one_cart,
            );
            findings.push(PAYS_AS_ONE_CART.broken(text).for_order(order_id));
        }
    }
}

/// Whether the seller has chosen what a step leaves a parcel paying, or was shown it.
fn is_sellers_choice(moment: &Moment, earlier: Option<&Parcel>, parcel: &Parcel) -> bool {
    // She has charged the total that an order had before it expired and left its parcel.
    let is_paid_late = matches!(moment.step, Step::Outside { status: OrderStatus::Expired, .. });
    if is_paid_late || was_split_by_seller(moment, parcel) {
        return true;
    }

    let Some(earlier) = earlier else { return false };
    let pays_too_much = parcel.balance() < Some(0);
    let has_lost_free_shipping = earlier.one_cart == Some(0) && !pays_too_much;
    let is_sent = earlier.order_ids.iter().filter_map(|id| moment.before.order(id)).any(OrderView::is_delivered);

    match moment.step {
        Step::AfterSale { action: AfterSale::Refund { what, .. }, .. } => match what {
            // She has named the amount.
            Refund::Shipping
            | Refund::ThirdOfShipping
            | Refund::Goodwill
            | Refund::MoneyOff(_)
            | Refund::WithdrawnAmount
            | Refund::UnitWithoutMoney(_) => true,
            // She has not ticked the share of the shipping cost.
            Refund::OneUnit(_) | Refund::WithdrawnUnits => pays_too_much || has_lost_free_shipping,
            // Postage that was spent goes back only with everything. The quote has the figure.
            Refund::UnitAndShare(_) => pays_too_much && is_sent || has_lost_free_shipping,
            // An order without units has only money left, so all of it is as good as a named amount.
            Refund::Everything if moment.order_before().is_some_and(|order| order.units_left() == 0) => true,
            Refund::Everything => is_sent || has_lost_free_shipping,
        },
        Step::Manage { action: Manage::RefundItem { .. }, .. } => pays_too_much && is_sent || has_lost_free_shipping,
        // A lost dispute takes an order out of the parcel as a full refund does, and the others have been paid.
        Step::AfterSale { action: AfterSale::Dispute { is_lost: true, .. }, .. } => has_lost_free_shipping,
        // Nobody is charged later, so she bears a rise. She can also keep what it costs less.
        Step::AfterSale {
            action: AfterSale::MoveParcel { refund, .. } | AfterSale::CorrectRates { refund }, ..
        } => {
            if !pays_too_much {
                return parcel.one_cart > earlier.one_cart;
            }

            // Postage that the buyer would save pays for added tax that has risen, but for no more than that.
            let orders = parcel.order_ids.iter().filter_map(|id| moment.after.order(id));
            let risen_tax: u64 = orders.map(uncharged_tax).sum();
            let excess = parcel.balance().map_or(0, i64::unsigned_abs);
            !refund || excess <= risen_tax + parcel.rounding
        }
        // A swap moves no money, whatever she has chosen to send.
        Step::AfterSale { action: AfterSale::Swap { .. }, .. } => parcel.paid.abs_diff(earlier.paid) <= parcel.rounding,
        _ => false,
    }
}

/// The added tax that the buyer of a moved order was not charged. Its bill has that as a reduction of the prices before tax.
fn uncharged_tax(order: &OrderView) -> u64 {
    let [reduction, _] = order.moved_cents();
    let highest_rate = order.lines.iter().map(|line| order.rate_of(&line.sku)).max().unwrap_or(0);
    (reduction * (100_000 + highest_rate)).div_ceil(100_000)
}

/// She has chosen to ship one order of a parcel alone, so a new address is only for the others. The buyer keeps what sharing
/// has saved.
fn was_split_by_seller(moment: &Moment, parcel: &Parcel) -> bool {
    let Step::AfterSale {
        action: AfterSale::CorrectAddress | AfterSale::CorrectOwnAddress | AfterSale::MoveParcel { .. },
        ..
    } = moment.step
    else {
        return false;
    };

    let mut before = moment.memory.parcels.before.values();
    let Some(whole) = before.find(|whole| whole.order_ids.contains(&parcel.order_ids[0])) else { return false };
    let is_sent = whole.order_ids.iter().filter_map(|id| moment.before.order(id)).any(OrderView::is_delivered);
    is_sent && whole.order_ids != parcel.order_ids
}

fn shipped_is_history(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { action: AfterSale::Swap { .. }, .. } = moment.step else { return };
    let Some(order) = moment.order_before() else { return };
    let (Some(before), Some(after)) = (moment.before.sale(&order.id), moment.after.sale(&order.id)) else { return };
    // A shipment names its lines only while the order is shipped in parts.
    if before.shipments.iter().zip(&after.shipments).any(|(earlier, now)| !earlier.lines.is_empty() && earlier != now) {
        findings.push(SHIPPED_IS_HISTORY.broken(format!("The shipments of {order} have changed")));
    }
}

fn label_ships_what_was_packed(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { action: AfterSale::ImportLabel { .. }, .. } = moment.step else { return };
    let Some(label) = moment.order_before().and_then(|order| moment.memory.labels.get(&order.id)) else { return };
    let to_ship = |sale: &Sale, sku: &str| {
        sale.lines.iter().find(|line| line.sku == sku).map_or(0, |line| line.units_to_deliver())
    };

    for packed in &label.packed {
        let (Some(before), Some(after)) = (moment.before.sale(&packed.id), moment.after.sale(&packed.id)) else {
            continue;
        };
        let name = moment.name_of(&packed.id);
        if label.repeats > 0 && before.shipments != after.shipments {
            findings.push(OLD_ROW_CHANGES_NOTHING.broken(format!("The shipments of {name} have changed")));
        }
        for line in &before.lines {
            let left = to_ship(after, &line.sku);
            if line.units_to_deliver() > left + to_ship(packed, &line.sku) {
                findings.push(SHIPPED_IS_PACKED.broken(format!("A {} of {name} was not on its label", line.sku)));
            }
            if left > 0 && before == packed && moment.act.refusal.is_none() {
                findings.push(CURRENT_ROW_SHIPS.broken(format!("A {} of {name} is still to ship", line.sku)));
            }
        }
    }
}

fn move_is_as_quoted(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { action: AfterSale::MoveParcel { .. } | AfterSale::CorrectRates { .. }, .. } = moment.step
    else {
        return;
    };
    let Some(sale) = moment.order_before().and_then(|order| moment.before.sale(&order.id)) else { return };
    let sums = |view: &View| -> (u64, u64) {
        let orders = || sale.same_parcel.iter().chain([&sale.id]).filter_map(|id| view.order(id));
        (orders().map(|order| order.amount.amount).sum(), orders().map(requested_refunds).sum())
    };

    let promised = if moment.act.refusal.is_none() { moment.memory.promised_refund } else { 0 };
    let (charged, refunded) = sums(moment.before);
    if sums(moment.after) != (charged, refunded + promised) || moment.act.refusal.as_deref() == Some("amount_changed") {
        let text = format!("The parcel of {} was to get {promised} cents back", moment.name_of(&sale.id));
        findings.push(MOVE_IS_AS_QUOTED.broken(text));
    }
}

//! The moves that follow a payment.

use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::orders::OrderStatus;

use super::{Move, Scene};
use crate::steps::{AfterSale, Destination, Refund, SKUS, Sku, Step, Which};
use crate::view::OrderView;

pub(super) const MOVES: &[Move] = &[
    Move { weight: 3, make: withdraw },
    Move { weight: 10, make: settle_withdrawal },
    Move { weight: 4, make: refund },
    Move { weight: 4, make: correct_address },
    Move { weight: 3, make: move_parcel },
    Move { weight: 4, make: correct_rates },
    Move { weight: 4, make: export_label },
    Move { weight: 8, make: import_label },
    Move { weight: 4, make: swap },
    Move { weight: 4, make: change_pickup },
    Move { weight: 5, make: print_slip },
    Move { weight: 3, make: toggle_helper },
    Move { weight: 5, make: deliver },
    Move { weight: 4, make: ship_one_unit },
    Move { weight: 1, make: undo_delivery },
];

/// If possible an order whose buyer has another one open, since the two can affect each other.
fn paid(scene: &mut Scene, suits: fn(&OrderView) -> bool) -> Option<Which> {
    let view = scene.view;
    let is_followed = |order: &OrderView| view.orders().any(|other| other.buyer == order.buyer && other.is_held());
    let followed = scene.order(OrderStatus::Confirmed, |order| suits(order) && is_followed(order));
    followed.or_else(|| scene.order(OrderStatus::Confirmed, suits))
}

fn is_to_ship(order: &OrderView) -> bool {
    order.shipping.is_some() && order.units_to_deliver() > 0
}

fn line(scene: &mut Scene, which: Which) -> Option<Sku> {
    let order = scene.view.choose(which, OrderStatus::Confirmed)?;
    scene.rng().any(SKUS.into_iter().chain([DEFAULT_SKU]).filter(|sku| order.units_left_of(sku) > 0))
}

fn withdraw(scene: &mut Scene) -> Option<Step> {
    // Withdrawing a part is the harder case.
    let order = paid(scene, |order| order.units_left() > 1).or_else(|| paid(scene, |_| true))?;
    let sku = line(scene, order).filter(|_| scene.rng().chance(75));
    Some(Step::AfterSale { order, action: AfterSale::Withdraw { sku } })
}

fn settle_withdrawal(scene: &mut Scene) -> Option<Step> {
    let order = paid(scene, |order| order.withdrawn_at.is_some())?;
    let actions = [
        AfterSale::Refund { what: Refund::WithdrawnUnits, restock: scene.rng().chance(50) },
        AfterSale::Refund { what: Refund::WithdrawnAmount, restock: false },
    ];
    let action = if scene.rng().chance(15) { AfterSale::RevokeWithdrawal } else { scene.rng().one_of(&actions) };
    Some(Step::AfterSale { order, action })
}

fn refund(scene: &mut Scene) -> Option<Step> {
    let order = paid(scene, |_| true)?;
    let sku = line(scene, order)?;
    let what = scene.rng().one_of(&[
        Refund::Everything,
        Refund::OneUnit(sku),
        Refund::OneUnit(sku),
        Refund::UnitAndShare(sku),
        Refund::UnitWithoutMoney(sku),
        Refund::Shipping,
        Refund::ThirdOfShipping,
        Refund::Goodwill,
    ]);
    Some(Step::AfterSale { order, action: AfterSale::Refund { what, restock: scene.rng().chance(50) } })
}

fn correct_address(scene: &mut Scene) -> Option<Step> {
    Some(Step::AfterSale { order: paid(scene, is_to_ship)?, action: AfterSale::CorrectAddress })
}

fn move_parcel(scene: &mut Scene) -> Option<Step> {
    use Destination::{Abroad, Home, State};

    let order = paid(scene, is_to_ship)?;
    let to = scene.rng().one_of(&[Home, Abroad, State("Calif."), State("new york"), State("OR"), State("Hawaii")]);
    Some(Step::AfterSale { order, action: AfterSale::MoveParcel { to, refund: scene.rng().chance(70) } })
}

fn correct_rates(scene: &mut Scene) -> Option<Step> {
    let order = paid(scene, |order| order.amount.amount > 0)?;
    Some(Step::AfterSale { order, action: AfterSale::CorrectRates { refund: scene.rng().chance(70) } })
}

fn export_label(scene: &mut Scene) -> Option<Step> {
    let order = paid(scene, is_to_ship)?;
    Some(Step::AfterSale { order, action: AfterSale::ExportLabel { is_tracked: scene.rng().chance(40) } })
}

fn import_label(scene: &mut Scene) -> Option<Step> {
    let labels = &scene.memory.labels;
    let order = scene.order(OrderStatus::Confirmed, |order| labels.contains_key(&order.id))?;
    Some(Step::AfterSale { order, action: AfterSale::ImportLabel { keeps_column: scene.rng().chance(50) } })
}

fn swap(scene: &mut Scene) -> Option<Step> {
    let order = paid(scene, |_| true)?;
    let sku = line(scene, order)?;
    let new_sku = scene.rng().one_of(&SKUS[..3]);
    Some(Step::AfterSale { order, action: AfterSale::Swap { sku, new_sku, restock: scene.rng().chance(50) } })
}

fn change_pickup(scene: &mut Scene) -> Option<Step> {
    let order = paid(scene, |order| order.pickup.is_some())?;
    let actions = [
        AfterSale::MovePickup { by_seller: false },
        AfterSale::MovePickup { by_seller: true },
        AfterSale::ToggleNoShow,
    ];
    Some(Step::AfterSale { order, action: scene.rng().one_of(&actions) })
}

fn toggle_helper(scene: &mut Scene) -> Option<Step> {
    Some(Step::AfterSale { order: paid(scene, OrderView::needs_delivery)?, action: AfterSale::ToggleHelper })
}

fn print_slip(scene: &mut Scene) -> Option<Step> {
    Some(Step::AfterSale { order: paid(scene, is_to_ship)?, action: AfterSale::PrintSlip })
}

fn deliver(scene: &mut Scene) -> Option<Step> {
    let order = paid(scene, |order| order.needs_delivery() && order.units_to_deliver() > 0)?;
    Some(Step::AfterSale { order, action: AfterSale::Deliver })
}

fn ship_one_unit(scene: &mut Scene) -> Option<Step> {
    let order = paid(scene, |order| is_to_ship(order) && order.units_to_deliver() > 1)?;
    Some(Step::AfterSale { order, action: AfterSale::ShipOneUnit(line(scene, order)?) })
}

fn undo_delivery(scene: &mut Scene) -> Option<Step> {
    Some(Step::AfterSale { order: paid(scene, OrderView::is_delivered)?, action: AfterSale::UndoDelivery })
}

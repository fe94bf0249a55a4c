//! What helpers and warehouses know of orders.

use livedrop_proto::rest::sales::{Sale, SaleEventKind};
use serde_json::{Value, json};

use super::{Expectation, Finding, Moment, Rule};
use crate::site::HELPER_NAME;
use crate::steps::{AfterSale, Step};

pub const HELPER_SEES_GOODS: Expectation = Expectation("A helper sees what to deliver, and no money");
pub const HELPER_IS_NAMED: Expectation = Expectation("The timeline names the helper who has acted, and only then");
pub const WAREHOUSE_HEARS: Expectation =
    Expectation("An operator's webhook tells of every sale and dispute, with its seller, its lines and its hold");

pub const RULES: &[Rule] = &[helper_sees_goods, helper_is_named, warehouse_hears];

fn helper_sees_goods(moment: &Moment, findings: &mut Vec<Finding>) {
    let goods = |sale: &Sale| {
        let lines: Vec<Value> = sale.lines.iter().map(|line| json!([line.sku, line.units_to_deliver()])).collect();
        json!([lines, sale.fulfillment, sale.shipping_hold, sale.address, sale.pickup])
    };

    for (seller, sales) in moment.changed_sales().filter(|(seller, _)| moment.site.helper_of(*seller).is_some()) {
        for sale in sales.iter().filter(|sale| moment.before.sale(&sale.id) != Some(sale)) {
            let response = moment.site.call_as_packer(seller, &format!("GET /v1/me/sales/{}", sale.id), Value::Null);
            let seen: Sale = response.json();
            let has_money = response.text.contains(&format!("\"{}\"", sale.amount.currency))
                || seen.totals != Default::default()
                || seen.discount.is_some();
            if has_money || goods(&seen) != goods(sale) {
                let text = format!("The helper sees {} as {}", moment.name_of(&sale.id), response.text);
                findings.push(HELPER_SEES_GOODS.broken(text).for_order(&sale.id));
            }
        }
    }
}

fn helper_is_named(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { order, action } = moment.step else { return };
    let Some(id) = &moment.act.order_id else { return };
    let (Some(before), Some(after)) = (moment.before.sale(id), moment.after.sale(id)) else { return };
    let is_for_helper = match action {
        AfterSale::ImportLabel { .. } | AfterSale::ToggleNoShow | AfterSale::UndoDelivery => true,
        AfterSale::Deliver => after.pickup.is_some(),
        _ => false,
    };
    let has_helper = moment.site.helper_of(moment.after.drops[&order.drop].seller).is_some();

    let marks = |sale: &Sale| {
        let undone = sale.timeline.iter().filter(|event| event.kind == SaleEventKind::ShipmentUndone).count();
        json!([sale.shipments.len(), undone, sale.pickup.as_ref().map(|it| [it.collected_at, it.no_show_at])])
    };
    let named = |sale: &Sale| {
        let names = sale.timeline.iter().map(|event| &event.by).chain(sale.pickup_marks.iter().map(|mark| &mark.by));
        names.filter(|name| name.as_deref() == Some(HELPER_NAME)).count()
    };
    let has_acted = is_for_helper && has_helper && marks(before) != marks(after);
    if named(after) != named(before) + usize::from(has_acted) {
        let text = format!("{} has the timeline {:?}", moment.name_of(id), after.timeline);
        findings.push(HELPER_IS_NAMED.broken(text).for_order(id));
    }
}

fn warehouse_hears(moment: &Moment, findings: &mut Vec<Finding>) {
    if !moment.memory.has_webhook_endpoint {
        return;
    }

    let heard = moment.site.webhooks_after(moment.before.log_index);
    for (seller, sales) in &moment.after.sales {
        for sale in sales {
            let kind = match moment.before.sale(&sale.id) {
                None => "order.confirmed",
                Some(before) if before.dispute != sale.dispute => "order.dispute_opened",
                Some(_) => continue,
            };
            let skus = |lines: &Value| {
                lines.as_array().into_iter().flatten().map(|line| line["sku"].clone()).collect::<Value>()
            };
            let tells = |body: &Value| {
                let data = &body["data"];
                body["type"] == kind
                    && data["order"]["id"] == sale.id
                    && data["creator_id"] == moment.site.account_id(*seller)
                    && data["shipping_hold"] == json!(sale.shipping_hold)
                    && skus(&data["order"]["lines"]) == skus(&json!(sale.lines))
            };
            if !heard.iter().any(tells) {
                let text = format!("No `{kind}` tells of {}", moment.name_of(&sale.id));
                findings.push(WAREHOUSE_HEARS.broken(text).for_order(&sale.id));
            }
        }
    }
}

//! Buyers withdraw from paid orders, and sellers refund and deliver them.

use livedrop_proto::rest::sales::{Fulfillment, Sale};
use serde_json::{Value, json};

use super::{Act, Actor};
use crate::site::html::{self, Form};
use crate::steps::{AfterSale, Refund};
use crate::view::{DropView, OrderView};

pub const GOODWILL_CENTS: u64 = 300;

impl Actor<'_> {
    pub(super) fn after_sale(&mut self, drop: &DropView, order: &OrderView, action: &AfterSale) -> Option<Act> {
        let buyer = order.buyer;
        let seller = drop.seller;
        let view = self.view;
        let sale = view.sale(&order.id)?;
        match action {
            AfterSale::Withdraw { .. } | AfterSale::RevokeWithdrawal if self.memory.disabled.contains(&buyer) => None,
            AfterSale::Withdraw { sku } => {
                let mut notice = json!({"name": buyer.to_string(), "email": buyer.email(), "order_id": order.id});
                let mut sentence = format!("{buyer} withdraws from order {}", order.number);
                if let Some(sku) = sku {
                    order.lines.iter().find(|line| line.sku == *sku && line.units_left() > 0)?;
                    notice["lines"] = json!([{"sku": sku, "units": 1}]);
                    sentence += &format!(" for 1 {sku}");
                }
                self.memory.paid_back.remove(&order.id);
                if !sale.is_withdrawal_open() {
                    self.memory.refunded_since_withdrawal.remove(&order.id);
                }
                Some(Act::answered(sentence, &self.site.call(buyer, "POST /v1/withdrawal_notices", notice)))
            }
            AfterSale::RevokeWithdrawal => {
                order.withdrawn_at.as_ref()?;
                let request = format!("DELETE /v1/orders/{}/withdrawal_notice", order.id);
                let sentence = format!("{buyer} takes the withdrawal from order {} back", order.number);
                Some(Act::answered(sentence, &self.site.call(buyer, &request, Value::Null)))
            }
            AfterSale::Refund { what, restock } => self.refund(drop, order, sale, *what, *restock),
            AfterSale::CorrectAddress => {
                let mut corrected = json!(sale.address.as_ref()?);
                corrected["line1"] = json!(format!("Am Markt {}", 1 + sale.corrections_left));
                let response = self.site.call(seller, &format!("PUT /v1/me/sales/{}/address", order.id), corrected);
                let act = Act::answered(format!("{seller} corrects the address of {order}"), &response);
                if act.is_accepted() {
                    self.memory.corrected.insert(order.id.clone());
                }
                Some(act)
            }
            AfterSale::CorrectOwnAddress => self.correct_own_address(order, sale),
            AfterSale::MoveParcel { to, refund } => self.move_parcel(seller, order, sale, *to, *refund),
            AfterSale::CorrectRates { refund } => self.correct_rates(seller, order, *refund),
            AfterSale::ExportLabel { is_tracked } => self.export_label(seller, order, *is_tracked),
            AfterSale::ImportLabel { keeps_column } => self.import_label(seller, order, *keeps_column),
            // Its buyer has nothing left to give in exchange.
            AfterSale::Swap { .. } if self.memory.workshop.counts.values().any(|it| it.returns.contains(&order.id)) => {
                None
            }
            AfterSale::Swap { sku, new_sku, restock } => {
                let swap = json!({"sku": sku, "new_sku": new_sku, "units": 1, "restock": restock});
                let response = self.site.call(seller, &format!("POST /v1/me/sales/{}/swaps", order.id), swap);
                let restocks = if *restock { ", and restocks" } else { "" };
                Some(Act::answered(format!("{seller} swaps 1 {sku} of {order} for a {new_sku}{restocks}"), &response))
            }
            AfterSale::MovePickup { by_seller: false } if self.memory.disabled.contains(&buyer) => None,
            AfterSale::MovePickup { by_seller } => {
                let own = &sale.pickup.as_ref()?.slot;
                let other = drop.pickup.as_ref()?.slots.iter().find(|slot| slot.starts_at != own.starts_at)?;
                let person = if *by_seller { seller } else { buyer };
                let choice = json!({"name": buyer.to_string(), "starts_at": other.starts_at});
                let response = self.site.call(person, &format!("PUT /v1/orders/{}/pickup", order.id), choice);
                Some(Act::answered(format!("{person} moves the pickup of {order}"), &response))
            }
            AfterSale::ToggleNoShow => {
                let is_closed = sale.pickup.as_ref()?.no_show_at.is_some();
                let (method, verb) = if is_closed { ("DELETE", "reopens") } else { ("PUT", "closes") };
                let response = self.site.call_as_packer(
                    seller,
                    &format!("{method} /v1/me/sales/{}/no-show", order.id),
                    Value::Null,
                );
                Some(Act::answered(format!("{seller} {verb} {order} as a no-show"), &response))
            }
            AfterSale::Dispute { .. } if self.memory.paid_outside.contains_key(&order.id) => None,
            AfterSale::Dispute { .. } if self.memory.is_gateway_stalled || sale.refundable.amount == 0 => None,
            AfterSale::Dispute { is_lost, is_won_late } => {
                self.site.dispute(&order.id, *is_lost);
                let mut outcome = if *is_lost { "loses" } else { "wins" };
                if *is_lost && *is_won_late {
                    self.site.reverse_dispute(&order.id);
                    outcome = "loses, but wins later";
                }
                Some(Act::done(format!("{order} is disputed, and {seller} {outcome}")))
            }
            AfterSale::ToggleHelper => Some(self.toggle_helper(seller)),
            AfterSale::PrintSlip => self.print_slip(drop, order, sale),
            AfterSale::Deliver if sale.pickup.is_some() => {
                let response =
                    self.site.call_as_packer(seller, &format!("PUT /v1/me/sales/{}/collected", order.id), Value::Null);
                Some(Act::answered(format!("{seller} marks {order} as collected"), &response))
            }
            AfterSale::Deliver => self.ship(drop, order, sale),
            AfterSale::ShipOneUnit(sku) => self.ship_one_unit(drop, order, sale, sku),
            AfterSale::UndoDelivery if !order.is_delivered() => None,
            AfterSale::UndoDelivery => {
                let route =
                    sale.shipments.first().map_or("collected".to_owned(), |sent| format!("shipments/{}", sent.id));
                let response =
                    self.site.call_as_packer(seller, &format!("DELETE /v1/me/sales/{}/{route}", order.id), Value::Null);
                Some(Act::answered(format!("{seller} undoes the delivery of {order}"), &response))
            }
        }
    }

    fn refund(&mut self, drop: &DropView, order: &OrderView, sale: &Sale, what: Refund, restock: bool) -> Option<Act> {
        let withdrawn = sale.withdrawn_lines.as_ref().filter(|lines| !lines.is_empty());
        let body = match what {
            Refund::Everything => json!({"restock": restock}),
            Refund::OneUnit(sku) | Refund::UnitAndShare(sku) | Refund::UnitWithoutMoney(sku)
                if order.units_left_of(sku) == 0 =>
            {
                return None;
            }
            Refund::UnitAndShare(sku) => {
                json!({"lines": [{"sku": sku, "units": 1}], "shipping_share": true, "restock": restock})
            }
            Refund::UnitWithoutMoney(sku) => {
                json!({"lines": [{"sku": sku, "units": 1}], "amount": 0, "restock": restock})
            }
            Refund::OneUnit(sku) => json!({"lines": [{"sku": sku, "units": 1}], "restock": restock}),
            Refund::Shipping | Refund::ThirdOfShipping if sale.refundable_shipping.amount == 0 => return None,
            Refund::Shipping => json!({"shipping": true}),
            Refund::ThirdOfShipping => json!({"shipping_amount": sale.refundable_shipping.amount.div_ceil(3)}),
            Refund::Goodwill => json!({"amount": GOODWILL_CENTS}),
            Refund::MoneyOff(sku) => {
                let is_reduced =
                    self.memory.reduced_lines.get(&order.id).into_iter().flatten().any(|line| line.sku == sku);
                if is_reduced || order.units_left_of(sku) == 0 {
                    return None;
                }
                json!({"lines": [{"sku": sku, "units": 1}], "amount": GOODWILL_CENTS, "keep_units": true})
            }
            Refund::WithdrawnUnits => json!({"lines": withdrawn?, "restock": restock}),
            Refund::WithdrawnAmount => {
                let units = withdrawn?.iter().map(|line| (line.sku.as_str(), line.units));
                json!({"amount": Some(order.cost_of(units)).filter(|cents| *cents > 0)?})
            }
        };
        let part = match what {
            Refund::Everything => "all".to_owned(),
            Refund::OneUnit(sku) => format!("1 {sku}"),
            Refund::UnitAndShare(sku) => format!("1 {sku} and its share of shipping"),
            Refund::UnitWithoutMoney(sku) => format!("1 {sku}, without money,"),
            Refund::Shipping => "the shipping cost".to_owned(),
            Refund::ThirdOfShipping => "a third of the shipping cost".to_owned(),
            Refund::Goodwill => format!("{GOODWILL_CENTS} cents"),
            Refund::MoneyOff(sku) => format!("{GOODWILL_CENTS} cents off 1 {sku}"),
            Refund::WithdrawnUnits => "the withdrawn units".to_owned(),
            Refund::WithdrawnAmount => "the price of the withdrawn units, as an amount,".to_owned(),
        };
        let restocks = if body["restock"] == true { ", and restocks" } else { "" };
        let response = self.site.call(drop.seller, &format!("POST /v1/orders/{}/refunds", order.id), body);
        let act = Act::answered(format!("{} refunds {part} of {order}{restocks}", drop.seller), &response);
        if act.is_accepted()
            && let Refund::MoneyOff(sku) = what
        {
            let line = order.lines.iter().find(|line| line.sku == sku).cloned();
            self.memory.reduced_lines.entry(order.id.clone()).or_default().extend(line);
        }
        // The amount may have been for this unit instead.
        if act.is_accepted() && matches!(what, Refund::UnitWithoutMoney(_)) {
            self.memory.paid_back.remove(&order.id);
        }
        if act.is_accepted() && what == Refund::WithdrawnAmount {
            self.memory.paid_back.insert(order.id.clone());
        }
        if act.is_accepted() && sale.is_withdrawal_open() && matches!(what, Refund::WithdrawnAmount | Refund::Goodwill)
        {
            self.memory.refunded_since_withdrawal.insert(order.id.clone());
        }
        Some(act)
    }

    /// The seller lists the orders of an item, reads the preview, and refunds what it has named.
    pub(super) fn refund_item(&mut self, drop: &DropView, sku: &str, restock: bool) -> Option<Act> {
        drop.item(sku)?;
        let sales: Vec<Sale> = self.site.list(drop.seller, &format!("/v1/me/sales?drop_id={}&sku={sku}", drop.id));
        let order_ids: Vec<String> = sales.into_iter().map(|sale| sale.id).collect();

        let mut body = json!({"order_ids": order_ids, "sku": sku, "restock": restock, "dry_run": true});
        let mut response = self.site.call(drop.seller, "POST /v1/me/refunds", body.clone());
        if response.refusal().is_none() {
            body["dry_run"] = json!(false);
            body["max_amount"] = response.json::<Value>()["amount"].clone();
            response = self.site.call(drop.seller, "POST /v1/me/refunds", body);
        }

        // An amount that was paid back earlier may have counted towards this item.
        self.memory.paid_back.retain(|id| !order_ids.contains(id));
        let restocks = if restock { ", and restocks" } else { "" };
        Some(Act::answered(format!("{} refunds every {sku} of {}{restocks}", drop.seller, drop.label), &response))
    }

    /// The seller packs what the slip lists.
    fn print_slip(&mut self, drop: &DropView, order: &OrderView, sale: &Sale) -> Option<Act> {
        if sale.fulfillment != Fulfillment::ToShip {
            return None;
        }
        let page = self.site.open_page(drop.seller, &format!("/studio/shipping/slips?order={}", order.id));
        let slip = html::main_words(&page.text);
        let packed = self.view.sales[&drop.seller].iter().filter(|sale| slip.contains(&sale.reference));
        self.memory.slips.insert(order.id.clone(), packed.map(|sale| sale.id.clone()).collect());
        Some(Act::done(format!("{} prints the packing slip of {order}, and packs it", drop.seller)))
    }

    fn ship_one_unit(&mut self, drop: &DropView, order: &OrderView, sale: &Sale, sku: &str) -> Option<Act> {
        let has_unit = sale.lines.iter().any(|line| line.sku == sku && line.units_to_deliver() > 0);
        if sale.fulfillment != Fulfillment::ToShip || !has_unit {
            return None;
        }
        let path = format!("/studio/orders/{}", order.id);
        let mut form = Form::with_action(&self.site.open_page(drop.seller, &path).text, &format!("{path}/ship"))?;
        form.fields.retain(|(name, _)| name != "joined");
        for (name, value) in &mut form.fields {
            if let Some(line) = name.strip_prefix("units:") {
                *value = u32::from(line == sku).to_string();
            }
        }
        form.set("carrier", "DHL");
        let response = self.site.submit(drop.seller, &form);
        Some(Act::answered(format!("{} ships 1 {sku} of {order}", drop.seller), &response))
    }

    /// The seller also ticks the other orders of the parcel, unless the slip was printed without them.
    fn ship(&mut self, drop: &DropView, order: &OrderView, sale: &Sale) -> Option<Act> {
        if sale.fulfillment != Fulfillment::ToShip {
            return None;
        }
        let page = self.site.open_page(drop.seller, &format!("/studio/shipping/ship?order={}", order.id));
        let mut form = Form::with_action(&page.text, "/studio/shipping/ship")?;
        let boxes = html::elements(&page.text, "<input", ">").filter(|input| input.contains("type=\"checkbox\""));
        for other in boxes.filter_map(|input| html::attribute(input, "value")) {
            if self.memory.slips.get(&order.id).is_none_or(|packed| packed.contains(&other)) {
                form.fields.push(("joined".to_owned(), other));
            }
        }
        form.set("carrier", "DHL");
        let response = self.site.submit(drop.seller, &form);
        Some(Act::answered(format!("{} selects {order} and ships it", drop.seller), &response))
    }
}

//! Buyers correct addresses. Sellers send parcels elsewhere, apply corrected rates, and work with label files.

use livedrop_proto::rest::address_changes::AddressQuote;
use livedrop_proto::rest::delivery::ParcelsShipped;
use livedrop_proto::rest::sales::{Fulfillment, Sale};
use serde_json::{Value, json};

use super::checkout::{address, describe};
use super::{Act, Actor};
use crate::memory::LabelRow;
use crate::people::Person;
use crate::steps::{Destination, Subject};
use crate::view::OrderView;

impl Actor<'_> {
    pub(super) fn correct_own_address(&mut self, order: &OrderView, sale: &Sale) -> Option<Act> {
        let buyer = order.buyer;
        if sale.fulfillment != Fulfillment::ToShip || order.is_delivered() || self.memory.disabled.contains(&buyer) {
            return None;
        }

        let mut corrected = json!(sale.address.as_ref()?);
        corrected["line1"] = json!(format!("Seeweg {}", self.view.log_index));
        let response = self.site.call(buyer, &format!("PUT /v1/orders/{}/address", order.id), corrected);
        let act = Act::answered(format!("{buyer} corrects the address of order {}", order.number), &response);
        if act.is_accepted() {
            self.memory.corrected.insert(order.id.clone());
        }
        Some(act)
    }

    pub(super) fn move_parcel(
        &mut self,
        seller: Person,
        order: &OrderView,
        sale: &Sale,
        to: Destination,
        refund: bool,
    ) -> Option<Act> {
        sale.address.as_ref()?;
        let refunds = if refund { ", and refunds the difference" } else { "" };
        let sentence = format!("{seller} changes {order} to {}{refunds}", describe(to));
        let path = format!("/v1/me/sales/{}/address", order.id);
        let response = self.site.call(seller, &format!("POST {path}_quote"), address(order.buyer, to));
        if response.refusal().is_some() {
            return Some(Act::answered(sentence, &response));
        }

        let quote: AddressQuote = response.json();
        let request = format!("PUT {path}?difference={}&refund={refund}", quote.difference);
        let act = Act::answered(sentence, &self.site.call(seller, &request, address(order.buyer, to)));
        if act.is_accepted() {
            self.memory.promised_refund = if refund { quote.refundable.amount } else { 0 };
            for id in sale.same_parcel.iter().chain([&sale.id]) {
                self.memory.corrected.insert(id.clone());
                self.memory.moved.insert(id.clone());
            }
        }
        Some(act)
    }

    pub(super) fn correct_rates(&mut self, seller: Person, order: &OrderView, refund: bool) -> Option<Act> {
        if self.memory.taken_down.contains(&Subject::Seller(seller)) {
            return None;
        }

        let path = format!("/v1/me/sales/{}/rates", order.id);
        let quote: AddressQuote = self.site.get(seller, &format!("{path}_quote"));
        let refunds = if refund { ", and refunds the difference" } else { "" };
        let sentence = format!("{seller} applies the present rates to {order}{refunds}");
        let request = format!("PUT {path}?difference={}&refund={refund}", quote.difference);
        let act = Act::answered(sentence, &self.site.call(seller, &request, Value::Null));

        self.memory.promised_refund = if refund { quote.refundable.amount } else { 0 };
        if act.is_accepted() && quote.changes_bill {
            self.memory.corrected.insert(order.id.clone());
        }
        Some(act)
    }

    pub(super) fn export_label(&mut self, seller: Person, order: &OrderView, is_tracked: bool) -> Option<Act> {
        if self.memory.taken_down.contains(&Subject::Seller(seller)) {
            return None;
        }

        let rows = self.site.table(seller, "/v1/me/shipments.csv");
        let mut cells =
            rows.into_iter().find(|row| row["order_id"] == order.id || row["same_parcel"].contains(&order.id))?;
        let ids = cells["same_parcel"].split_whitespace().chain([cells["order_id"].as_str()]);
        let packed = ids.filter_map(|id| self.view.sale(id)).cloned().collect();
        cells.insert("carrier".to_owned(), "Post".to_owned());
        if is_tracked {
            cells.insert("tracking_number".to_owned(), format!("RR{}", self.view.now));
        }

        self.memory.labels.insert(order.id.clone(), LabelRow { cells, packed, is_recorded: false, repeats: 0 });
        Some(Act::done(format!("{seller} exports the label of {order}, and packs it")))
    }

    pub(super) fn import_label(&mut self, seller: Person, order: &OrderView, keeps_column: bool) -> Option<Act> {
        let label = self.memory.labels.get_mut(&order.id)?;
        let mut cells = label.cells.clone();
        let mut sentence = format!("{seller} imports the label of {order}");
        if label.is_recorded {
            label.repeats += 1;
            sentence += " again";
            if !keeps_column {
                cells.remove("packing_list");
                sentence += ", without its packing list";
            }
        }

        let response = self.site.upload(seller, "POST /v1/me/shipments", &cells);
        let act = Act::answered(sentence, &response);
        if act.is_accepted() && response.json::<ParcelsShipped>().shipped as usize == label.packed.len() {
            label.is_recorded = true;
        }
        Some(act)
    }
}

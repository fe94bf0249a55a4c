//! Buyers change, pay and cancel reserved orders.

use livedrop_proto::rest::bills::Bill;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::seller_details::OwnTerms;
use serde_json::{Value, json};

use super::{Act, Actor};
use crate::people::Person;
use crate::site::Response;
use crate::steps::{Card, Checkout, Destination};
use crate::view::{DropView, OrderView};

impl Actor<'_> {
    pub(super) fn check_out(&mut self, drop: &DropView, order: &OrderView, action: &Checkout) -> Option<Act> {
        let buyer = order.buyer;
        let number = order.number;
        let path = format!("/v1/orders/{}", order.id);
        Some(match action {
            Checkout::SetLine { sku, units } => {
                drop.item(sku)?;
                let response = self.site.call(buyer, &format!("PUT {path}/lines/{sku}"), json!({"quantity": units}));
                Act::answered(format!("{buyer} sets the {sku} in order {number} to {units}"), &response)
            }
            Checkout::Choose(wanted) => {
                let to = offered(drop, order, *wanted).filter(|_| order.needs_delivery())?;
                let response = self.choose(order.buyer, drop, order, to);
                Act::answered(format!("{buyer} chooses {} for order {number}", describe(to)), &response)
            }
            Checkout::Annotate => {
                let body = json!({"metadata": {"seen_at": self.view.now.to_string()}});
                let response = self.site.call(buyer, &format!("PATCH {path}"), body);
                Act::answered(format!("{buyer} sets metadata of order {number}"), &response)
            }
            Checkout::TypeCode { word } => self.type_code(order, word),
            Checkout::RemoveCode => self.remove_code(order),
            Checkout::Pay { to, card } => {
                if *card == Card::Shared {
                    self.memory.tried_shared_card.insert(order.id.clone());
                }
                self.pay(drop, order, *to, *card)
            }
            Checkout::Cancel => {
                let response = self.site.call(buyer, &format!("POST {path}/cancel"), Value::Null);
                Act::answered(format!("{buyer} cancels order {number}"), &response)
            }
            Checkout::CancelBySeller => {
                let response = self.site.call(drop.seller, &format!("POST {path}/cancel"), Value::Null);
                Act::answered(format!("{} cancels {order}", drop.seller), &response)
            }
        })
    }

    fn pay(&self, drop: &DropView, order: &OrderView, wanted: Destination, card: Card) -> Act {
        let mut sentence = format!("{} pays order {}", order.buyer, order.number);
        let mut total = order.amount.amount;
        let has_destination = order.shipping.as_ref().is_some_and(|shipping| shipping.country.is_some())
            || order.pickup.as_ref().is_some_and(|pickup| pickup.slot.is_some());
        if let Some(to) = offered(drop, order, wanted).filter(|_| order.needs_delivery() && !has_destination) {
            sentence += &format!(" with {}", describe(to));
            let response = self.choose(order.buyer, drop, order, to);
            if response.refusal().is_some() {
                return Act::answered(sentence, &response);
            }
            total = response.json::<Order>().amount.amount;
        }
        if order.keeps_codes() && order.discount_code.is_some() {
            let response = self.site.call(order.buyer, &format!("GET /v1/orders/{}/bill", order.id), Value::Null);
            if response.refusal().is_none() {
                total = response.json::<Bill>().total.amount;
            }
        }
        let method = match card {
            _ if total == 0 => "free",
            Card::Good => "pm_card_ok",
            Card::Ideal => "pm_bank_ideal",
            Card::Shared => "pm_card_shared",
            Card::Declined | Card::DeclinedForGood => "pm_card_declined",
        };
        if method != "pm_card_ok" {
            sentence += &format!(", by {method}");
        }
        let keeps_hold = card != Card::DeclinedForGood;
        let request = format!("POST /v1/orders/{}/pay?expected_amount={total}&hold_on_decline={keeps_hold}", order.id);
        let terms: Option<OwnTerms> = self.site.find(order.buyer, &format!("/v1/creators/{}/terms", drop.creator_id));
        let accepted = terms.filter(|terms| terms.statement.is_some()).map(|terms| terms.version);
        let payment = json!({"payment_method": method, "accepted_terms": accepted});
        Act::answered(sentence, &self.site.call(order.buyer, &request, payment))
    }

    pub(super) fn choose(&self, who: Person, drop: &DropView, order: &OrderView, to: Destination) -> Response {
        let buyer = order.buyer;
        let path = format!("PUT /v1/orders/{}", order.id);
        match to {
            Destination::Home | Destination::Abroad | Destination::State(_) => {
                self.site.call(who, &format!("{path}/address"), address(buyer, to))
            }
            Destination::Pickup => {
                let slot = drop.pickup.as_ref().and_then(|pickup| pickup.slots.last());
                let choice = json!({"name": buyer.to_string(), "starts_at": slot.map(|slot| &slot.starts_at), "note": "Ring twice"});
                self.site.call(who, &format!("{path}/pickup"), choice)
            }
        }
    }
}

/// The wanted destination if the drop offers it, or else one that it offers.
pub(super) fn offered(drop: &DropView, order: &OrderView, wanted: Destination) -> Option<Destination> {
    if drop.requires_pickup(order) {
        return Some(Destination::Pickup);
    }
    let is_offered = |to: &Destination| match to {
        Destination::Home | Destination::Abroad => !drop.ships_to.is_empty(),
        Destination::State(_) => drop.ships_to.iter().any(|to| to.region.is_some()),
        Destination::Pickup => drop.pickup.is_some(),
    };
    [wanted, Destination::Home, Destination::Pickup].into_iter().find(is_offered)
}

pub fn describe(to: Destination) -> &'static str {
    match to {
        Destination::Home => "shipping home",
        Destination::Abroad => "shipping abroad",
        Destination::State(state) => state,
        Destination::Pickup => "pickup",
    }
}

pub fn address(buyer: Person, to: Destination) -> Value {
    let (street, postal_code, country) = match to {
        Destination::Home | Destination::Pickup => ("Lindenweg 4", "88131", "DE"),
        Destination::Abroad => ("3 Rue Haute", "75003", "FR"),
        Destination::State("Calif.") => ("1 Elm Street", "94103", "US"),
        Destination::State("new york") => ("1 Elm Street", "11201", "US"),
        Destination::State("Hawaii") => ("1 Elm Street", "96813", "US"),
        Destination::State(_) => ("1 Elm Street", "97301", "US"),
    };
    let region = if let Destination::State(state) = to { Some(state) } else { None };
    json!({
        "name": buyer.to_string(), "line1": street, "postal_code": postal_code, "city": "Lindau", "region": region,
        "country": country,
    })
}

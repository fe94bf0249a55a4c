//! Sellers create drops: new ones, early access, and copies.

use livedrop_in_process_shop::{euros, text_at};
use serde_json::{Value, json};

use super::{Act, Actor};
use crate::memory::Published;
use crate::people::Person;
use crate::plan::{LEAD_SECONDS, Plan, Turn};
use crate::site::html::Form;
use crate::site::{Response, time_text};
use crate::steps::{Label, SKUS, Sku};
use crate::view::{DropView, Good, RESPELLING};

pub const ACCESS_CODE: &str = "LANTERN";
pub(super) const NEW_DROP_PATH: &str = "/studio/drops/new";
/// Which part of a row's hidden field is its sku.
pub(super) const SKU_IN_ROW: usize = 5;
const DAY_SECONDS: i64 = 86_400;
/// How long a timed edition sells.
const EDITION_SECONDS: i64 = 7_200;

/// Those of the items in a drop with mixed rates.
const TAX_CLASSES: [&str; SKUS.len()] = ["reduced", "standard", "reduced", "untaxed", "reduced"];

/// What the seller enters for the goods that keep. She makes none of them.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Quantities {
    FilledIn,
    InHand,
    /// She also types a new name over each size.
    InHandRespelled,
}

impl Actor<'_> {
    pub(super) fn publish(&mut self, label: Label, plan: &Plan) -> Act {
        let sentence = format!("{} publishes {label}: {plan}", plan.seller);
        let mut items = Vec::new();
        let mut product_id = String::new();
        for (item, sku) in plan.items.iter().zip(SKUS) {
            if items.is_empty() || !plan.has_sizes {
                let response = self.create_product(plan.seller, label, sku, item.cents);
                if response.refusal().is_some() {
                    return Act::answered(sentence, &response);
                }
                product_id = text_at(&response.json(), "id");
            }
            let mut new = json!({"sku": sku, "product_id": product_id, "price": euros(item.cents)});
            if plan.turn != Turn::Edition {
                new["stock"] = json!(item.stock);
            }
            if plan.limits_first_product && items.is_empty() {
                new["product_limit"] = json!(1);
            }
            if plan.ships && plan.has_item_shipping {
                match items.len() {
                    1 => new["postage"] = euros(700),
                    2 => new["no_shipping"] = json!(true),
                    3 => new["download"] = json!(true),
                    _ => {}
                }
            }
            if plan.has_mixed_rates {
                new["tax_class"] = json!(TAX_CLASSES[items.len()]);
            }
            items.push(new);
        }
        let mut body = self.terms(plan);
        body["product_id"] = items[0]["product_id"].clone();
        body["items"] = json!(items);
        let response = self.site.call(plan.seller, "POST /v1/drops", body);
        self.remember(label, plan.seller, label, &response);
        Act::answered(sentence, &response)
    }

    pub(super) fn create_product(&self, seller: Person, drop: Label, sku: Sku, cents: u64) -> Response {
        self.site.call(seller, "POST /v1/products", json!({"name": format!("{sku} of {drop}"), "price": euros(cents)}))
    }

    fn terms(&self, plan: &Plan) -> Value {
        let later = time_text(self.view.now + LEAD_SECONDS);
        let mut terms = match plan.turn {
            Turn::Now => json!({}),
            Turn::Later => json!({"starts_at": later}),
            Turn::WaitingRoom => json!({"starts_at": later, "waiting_room": true}),
            Turn::Draw => json!({"mode": "draw", "draw_at": later}),
            Turn::Edition => json!({"timed_edition": true, "ends_at": time_text(self.view.now + EDITION_SECONDS)}),
        };
        terms["payment_methods"] = json!(["all"]);
        terms["cart"] = json!(plan.has_cart);
        terms["unlisted"] = json!(plan.is_unlisted);
        terms["hold_seconds"] = json!(plan.hold_seconds);
        terms["per_customer_limit"] = json!(plan.limit);
        if plan.limit > 0 && plan.is_protected {
            terms["protected"] = json!(true);
        }
        // With shares the drop is a steady one of the studio, or a protected one.
        if plan.limit > 0 {
            terms["share_per_source"] = json!(plan.has_shares || plan.turn == Turn::WaitingRoom);
            terms["limit_per_card"] = json!(plan.has_shares && !plan.is_protected);
            terms["methods_despite_card_limit"] = json!(plan.has_shares && !plan.is_protected);
        }
        terms["use_defaults"] = json!(false);
        if plan.ships {
            terms["ships_to"] = json!([
                {"country": "DE", "postage": euros(490), "additional_postage": euros(150)},
                {"country": "FR", "postage": euros(990), "tax_percent": "20"},
            ]);
        }
        if let Some(rates) = terms.get_mut("ships_to").and_then(Value::as_array_mut).filter(|_| plan.has_states) {
            rates.extend([
                json!({"country": "US", "postage": euros(1_290), "tax_percent": "0"}),
                json!({"country": "US", "region": "CA", "postage": euros(1_290), "tax_percent": "7.25"}),
                json!({"country": "US", "region": "NY", "postage": euros(1_190), "tax_percent": "8.875"}),
                json!({"country": "US", "region": "HI", "not_shipped": true}),
            ]);
        }
        terms["tax_added"] = json!(plan.adds_tax);
        if let Some(place) = plan.pickup_place {
            terms["pickup"] = pickup(place, self.view.now);
        }
        if plan.has_tax {
            terms["tax_percent"] = json!("19");
        } else if plan.ships {
            terms["tax_percent"] = json!("0");
        }

        if plan.has_tax && plan.has_mixed_rates {
            terms["reduced_tax_percent"] = json!("7");
        }
        for rate in terms.get_mut("ships_to").and_then(Value::as_array_mut).into_iter().flatten() {
            if plan.has_free_shipping && rate["country"] == "DE" {
                rate["free_from"] = euros(4_000);
            }
            if plan.has_tax && rate["country"] == "DE" {
                rate["tax_percent"] = json!("19");
            }
            if plan.has_tax && plan.has_mixed_rates && rate["country"] == "DE" {
                rate["reduced_tax_percent"] = json!("7");
            }
            // These states have no reduced rate.
            if plan.has_mixed_rates && (rate["region"] == "CA" || rate["region"] == "NY") {
                rate["reduced_tax_percent"] = rate["tax_percent"].clone();
            }
            if plan.has_mixed_rates && rate["country"] == "FR" {
                rate["reduced_tax_percent"] = json!("5.5");
            }
            if plan.has_mixed_rates && rate["region"] == "CA" {
                rate["shipping_untaxed"] = json!(true);
            }
        }

        if let Some(zone) = plan.time_zone {
            let start = terms["starts_at"].as_str().map_or(time_text(self.view.now), str::to_owned);
            terms["starts_at"] = json!(format!("{start}[{zone}]"));
        }
        terms
    }

    pub(super) fn add_early_access(&mut self, main: &DropView, early: Label, skus: &[Sku]) -> Option<Act> {
        let skus: Vec<Sku> = skus.iter().copied().filter(|sku| main.item(sku).is_some()).collect();
        if skus.is_empty() {
            return None;
        }
        let item = |sku| if main.is_timed_edition() { json!({"sku": sku}) } else { json!({"sku": sku, "stock": 1}) };
        let body = early_access(main, skus.iter().map(item).collect());
        let response = self.site.call(main.seller, "POST /v1/drops", body);
        self.remember(early, main.seller, main.family, &response);
        let units = skus.join(" and 1 ");
        let sentence = format!("{} opens {early} as early access to {}, with 1 {units}", main.seller, main.label);
        Some(Act::answered(sentence, &response))
    }

    pub(super) fn give_first_pick(&mut self, main: &DropView, early: Label, opens_now: bool) -> Act {
        let stock = |stock| (!main.is_timed_edition()).then_some(stock);
        let items = main.items.iter().map(|item| json!({"sku": item.sku, "stock": stock(item.stock)}));
        let mut body = early_access(main, items.collect());
        body["units_from"] = json!({"drop_id": main.id});
        if !opens_now {
            body["starts_at"] = json!(time_text(self.view.now + LEAD_SECONDS / 2));
        }
        let response = self.site.call(main.seller, "POST /v1/drops", body);
        self.remember(early, main.seller, main.family, &response);
        let when = if opens_now { "now" } else { "later" };
        Act::answered(
            format!("{} offers all of {} in the early access {early}, {when}", main.seller, main.label),
            &response,
        )
    }

    pub(super) fn run_again(&mut self, original: &DropView, copy: Label) -> Act {
        let mut body = self.dates_of_copy(original);
        body["unsold_only"] = json!(true);
        let response = self.site.call(original.seller, &format!("POST /v1/drops/{}/duplicate", original.id), body);
        self.remember(copy, original.seller, copy, &response);
        Act::answered(format!("{} sells what is left of {} as {copy}", original.seller, original.label), &response)
    }

    pub(super) fn duplicate(&mut self, original: &DropView, copy: Label, is_fresh: bool) -> Act {
        let seller = original.seller;
        let mut body = self.dates_of_copy(original);
        if is_fresh {
            body["fresh"] = json!(true);
        }

        let response = self.site.call(seller, &format!("POST /v1/drops/{}/duplicate", original.id), body);
        self.remember(copy, seller, copy, &response);
        let how = if is_fresh { "fresh" } else { "again" };
        Act::answered(format!("{seller} makes everything of {} {how}, for {copy}", original.label), &response)
    }

    pub(super) fn copy_in_studio(&mut self, original: &DropView, copy: Label, quantities: Quantities) -> Option<Act> {
        let seller = original.seller;
        let is_plain =
            original.draw.is_none() && !original.is_timed_edition() && self.view.family(original).count() == 1;
        let workshop = &self.memory.workshop;
        let goods: Vec<Good> = original.items.iter().map(|item| self.view.good(original.label, &item.sku)).collect();
        if !is_plain || original.taken_down || goods.iter().any(|good| workshop.is_partly_fresh(self.view, good)) {
            return None;
        }

        let planner = self.site.open_page(seller, &format!("{NEW_DROP_PATH}?from={}", original.id));
        let mut form = Form::with_action(&planner.text, NEW_DROP_PATH)?;
        for (index, sku) in skus_of_rows(&form).into_iter().enumerate() {
            let good = self.view.good(original.label, &sku);
            if quantities != Quantities::FilledIn && !workshop.is_fresh(self.view, &good) {
                form.set(&format!("item_units{index}"), &workshop.in_hand(self.view, &good).to_string());
            }
            if quantities == Quantities::InHandRespelled
                && let Some(size) = &good.variant
            {
                form.set(&format!("item_variant{index}"), &format!("{size}{RESPELLING}{}", copy.0));
            }
        }

        let page = self.publish_form(seller, form, copy)?;
        let what = match quantities {
            Quantities::FilledIn => "what is filled in",
            Quantities::InHand => "what she has in hand",
            Quantities::InHandRespelled => "what she has in hand and new names for its sizes",
        };
        let sentence = format!("{seller} runs {} again in the studio, with {what}, as {copy}", original.label);
        Some(Act::answered(sentence, &page))
    }

    /// Publishes the drop of a form at once. Returns `None` if the studio neither does that nor refuses it.
    pub(super) fn publish_form(&mut self, seller: Person, mut form: Form, label: Label) -> Option<Response> {
        form.set("zone", "UTC");
        form.set("start", "now");
        form.set("starts", "");
        let mut page = self.site.submit(seller, &form);
        if page.asks_to_move_units() {
            form.set("move_now", "on");
            page = self.site.submit(seller, &form);
        }
        if page.refusal().is_some() {
            return Some(page);
        }

        let is_new = |id: &str| self.memory.drops.values().all(|known| known.id != id);
        let id = page.path.split(['/', '?']).find(|part| part.starts_with("drp_") && is_new(part))?.to_owned();
        self.memory.drops.insert(label, Published { id, seller, family: label });
        Some(page)
    }

    fn dates_of_copy(&self, original: &DropView) -> Value {
        let later = time_text(self.view.now + LEAD_SECONDS);
        let mut dates = json!({});
        if original.waiting_room.is_some() {
            dates["starts_at"] = json!(later);
        }
        if original.draw.is_some() {
            dates["draw_at"] = json!(later);
        }
        if original.is_timed_edition() {
            dates["ends_at"] = json!(time_text(self.view.now + EDITION_SECONDS));
        }
        if let Some(earlier) = &original.pickup {
            dates["pickup"] = pickup(&earlier.place, self.view.now);
        }
        dates
    }

    /// Remembers the drop in a response, with the id that it got.
    pub(super) fn remember(&mut self, label: Label, seller: Person, family: Label, response: &Response) {
        if response.refusal().is_none() {
            self.memory.drops.insert(label, Published { id: text_at(&response.json(), "id"), seller, family });
        }
    }
}

fn skus_of_rows(form: &Form) -> Vec<String> {
    let is_row = |name: &str| name.strip_prefix("item").is_some_and(|index| index.parse::<usize>().is_ok());
    let rows = form.fields.iter().filter(|(name, _)| is_row(name));
    rows.filter_map(|(_, row)| row.split('\t').nth(SKU_IN_ROW)).map(str::to_owned).collect()
}

fn early_access(main: &DropView, items: Vec<Value>) -> Value {
    json!({
        "main_drop_id": main.id,
        "product_id": main.product.id,
        "access_code": ACCESS_CODE,
        "items": items,
        "timed_edition": main.is_timed_edition(),
        "cart": main.has_cart(),
        "per_customer_limit": main.per_customer_limit,
        "protected": main.protected == Some(true),
        "hold_seconds": main.hold_seconds,
        "ships_to": main.shipping_rates(),
    })
}

/// A pickup on the day after `now`, from nine to eleven. So drops of the same day have the same time.
pub fn pickup(place: &str, now: i64) -> Value {
    let nine = (now / DAY_SECONDS + 1) * DAY_SECONDS + 9 * 3_600;
    json!({"place": place, "slots": [{"starts_at": time_text(nine), "ends_at": time_text(nine + 2 * 3_600)}]})
}

//! Sellers move goods to and from their shelf.

use livedrop_in_process_shop::euros;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use serde_json::{Value, json};

use super::publish::{ACCESS_CODE, NEW_DROP_PATH, SKU_IN_ROW};
use super::{Act, Actor};
use crate::people::Person;
use crate::plan::LEAD_SECONDS;
use crate::site::html::Form;
use crate::site::{Response, time_text};
use crate::steps::{Label, ShelfAction, Sku};
use crate::view::{DropView, Good};
use crate::workshop::has_refunded_units_away;

/// Which part of a row's hidden field has what the seller had when the form was shown.
const SUPPLY_IN_ROW: usize = 7;

impl Actor<'_> {
    pub(super) fn use_shelf(&mut self, drop: &DropView, sku: Sku, action: ShelfAction) -> Option<Act> {
        let stock = drop.item(sku)?.stock;
        let good = self.view.good(drop.label, sku);
        if !self.suits(&good, action) {
            return None;
        }

        let items_route = format!("POST /v1/drops/{}/items", drop.id);
        let (does, response) = match action {
            ShelfAction::SellElsewhere { cancels_hold, in_studio } => {
                let change = json!({"kind": "sold_elsewhere", "cancel_hold": cancels_hold});
                let even = if cancels_hold { ", even if it is held" } else { "" };
                (format!("sells 1 at a market{even}"), self.change_shelf(drop, &good, change, in_studio)?)
            }
            ShelfAction::TakeBack { in_studio } => {
                ("takes 1 back".to_owned(), self.change_shelf(drop, &good, json!({"kind": "came_back"}), in_studio)?)
            }
            ShelfAction::MakeMore { in_studio } => {
                ("makes 1 more".to_owned(), self.change_shelf(drop, &good, json!({"kind": "made_more"}), in_studio)?)
            }
            ShelfAction::Count { units } => {
                let change = json!({"kind": "counted", "units": units});
                (format!("counts {units} on the shelf"), self.change_shelf(drop, &good, change, false)?)
            }
            ShelfAction::TopUp => {
                let body = json!({"changes": [{"sku": sku, "stock": stock + 1, "from_shelf": 1}]});
                ("adds 1 from the shelf".to_owned(), self.site.call(drop.seller, &items_route, body))
            }
            ShelfAction::PutBack => {
                let lower = stock.checked_sub(1)?;
                let body = json!({"changes": [{"sku": sku, "stock": lower}], "to_shelf": true});
                ("puts 1 on the shelf".to_owned(), self.site.call(drop.seller, &items_route, body))
            }
            ShelfAction::Offer { next, from_shelf, new_units } => {
                let item = json!({
                    "sku": sku,
                    "product_id": good.product_id,
                    "variant": good.variant,
                    "price": euros(drop.price_of(sku)),
                    "stock": from_shelf + new_units,
                    "from_shelf": from_shelf,
                });
                let body = json!({"product_id": good.product_id, "items": [item], "per_customer_limit": 0});
                let response = self.site.call(drop.seller, "POST /v1/drops", body);
                self.remember(next, drop.seller, next, &response);
                (format!("offers {from_shelf} from the shelf and {new_units} new in {next}"), response)
            }
            ShelfAction::OfferInStudio { next } => {
                (format!("publishes what the planner fills in as {next}"), self.plan(drop, &good, sku, next)?)
            }
            ShelfAction::SellByLink { next, units } => {
                let what = if units == 0 { "a commission".to_owned() } else { units.to_string() };
                (format!("sells {what} by link, as {next}"), self.sell_by_link(drop.seller, &good, units, next)?)
            }
        };
        Some(Act::answered(format!("Of the {sku} of {}, {} {does}", drop.label, drop.seller), &response))
    }

    pub(super) fn tick_fresh(&self, drop: &DropView, sku: Sku) -> Option<Act> {
        drop.item(sku)?;
        let good = self.view.good(drop.label, sku);
        if drop.is_timed_edition() || self.memory.workshop.is_fresh(self.view, &good) {
            return None;
        }

        let path = format!("/studio/products/{}", good.product_id);
        let mut form = Form::with_action(&self.site.open_page(drop.seller, &path).text, &path)?;
        form.set("fresh", "on");
        let sentence = format!("{} ticks that the {sku} of {} is made fresh", drop.seller, drop.label);
        Some(Act::answered(sentence, &self.site.submit(drop.seller, &form)))
    }

    /// Whether the seller could say afterwards what has become of the goods.
    fn suits(&self, good: &Good, action: ShelfAction) -> bool {
        let workshop = &self.memory.workshop;
        let Some(count) = workshop.counts.get(good) else { return false };
        let is_one_off = workshop.is_one_off(self.view, good);
        match action {
            ShelfAction::SellElsewhere { cancels_hold: true, .. } | ShelfAction::PutBack => {
                !workshop.is_fresh(self.view, good)
            }
            ShelfAction::TakeBack { .. } => is_one_off || count.gone > 0 && !has_refunded_units_away(self.view, good),
            ShelfAction::OfferInStudio { .. } => good.variant.is_none() && !workshop.is_fresh(self.view, good),
            // No later step could name a size that has another name by now.
            ShelfAction::SellByLink { .. } => {
                let shown = self.view.shelf_count(good);
                !workshop.is_partly_fresh(self.view, good) && shown.is_some_and(|it| it.former_names.is_empty())
            }
            _ => true,
        }
    }

    fn change_shelf(&self, drop: &DropView, good: &Good, mut change: Value, in_studio: bool) -> Option<Response> {
        if !in_studio {
            change["variant"] = json!(good.variant);
            return Some(self.site.call(drop.seller, &format!("POST /v1/products/{}/shelf", good.product_id), change));
        }

        let action = format!("/studio/products/{}/shelf", good.product_id);
        let mut form = Form::with_action(&self.site.open_page(drop.seller, "/studio/products").text, &action)?;
        // The studio asks for a doubtful count first.
        if form.fields.iter().any(|(name, _)| name == "units") {
            return None;
        }
        form.set("kind", change["kind"].as_str()?);
        form.set("variant", good.variant.as_deref().unwrap_or_default());
        let response = self.site.submit(drop.seller, &form);

        if change["cancel_hold"] == true && response.text.contains("name=\"cancel_hold\"") {
            return Some(self.site.submit(drop.seller, &Form::with_action(&response.text, &action)?));
        }
        Some(response)
    }

    /// The seller picks a product, and neither types a quantity nor says that a sold piece was made again.
    fn plan(&mut self, drop: &DropView, good: &Good, sku: Sku, next: Label) -> Option<Response> {
        let page = self.site.open_page(drop.seller, &format!("{NEW_DROP_PATH}?items=on&pick={}", good.product_id));
        let mut form = Form::with_action(&page.text, NEW_DROP_PATH)?;

        // The planner would make up an sku, which no later step could name.
        let row = form.fields.iter().find(|(name, _)| name == "item0")?.1.clone();
        let mut parts: Vec<&str> = row.split('\t').collect();
        *parts.get_mut(SKU_IN_ROW)? = sku;
        form.set("item0", &parts.join("\t"));

        // The new drop has no delivery, so the item cannot stay one that is only picked up.
        form.set("ships", "no");
        form.set("item_shipping0", "");
        self.try_refused_saves(drop.seller, good, &form);
        self.publish_form(drop.seller, form, next)
    }

    /// Tries two drops with early access that must be refused. The rules of the shelf notice whatever they leave behind.
    fn try_refused_saves(&self, seller: Person, good: &Good, planned: &Form) {
        let in_hand = self.memory.workshop.in_hand(self.view, good);
        let opening = time_text(self.view.now + LEAD_SECONDS);

        // This form has shown one unit more than is left by now.
        let mut stale = Form { action: planned.action.clone(), fields: planned.fields.clone() };
        let row = planned.fields.iter().find(|(name, _)| name == "item0").map_or("", |(_, row)| row);
        let supply = format!("{in_hand} 1 keeps|");
        let mut parts: Vec<&str> = row.split('\t').collect();
        parts[SUPPLY_IN_ROW] = &supply;
        stale.set("item0", &parts.join("\t"));
        stale.set("item_units0", &(in_hand + 1).to_string());
        stale.set("press", "stale");
        for (name, value) in [("access", "early"), ("code", ACCESS_CODE), ("zone", "UTC"), ("start", "later")] {
            stale.set(name, value);
        }
        stale.set("starts", &opening[.."2026-11-17T18:00".len()]);
        self.site.submit(seller, &stale);

        // The main drop would get its unit, but early access cannot begin after the opening.
        let item = json!({"sku": DEFAULT_SKU, "stock": 1, "from_shelf": 1, "take_over": true});
        let early = json!({"access_code": ACCESS_CODE, "starts_at": time_text(self.view.now + 2 * LEAD_SECONDS)});
        let body = json!({"product_id": good.product_id, "items": [item], "starts_at": opening, "early_access": early});
        self.site.call(seller, "POST /v1/drops", body);
    }
}

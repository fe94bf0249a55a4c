//! Sellers change their drops.

use livedrop_in_process_shop::{euros, text_at};
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::items::TaxClass;
use livedrop_proto::rest::look::Style;
use livedrop_proto::rest::seller_details::OwnTerms;
use serde_json::{Value, json};

use super::publish::{Quantities, pickup};
use super::{Act, Actor};
use crate::plan::{LEAD_SECONDS, PlannedItem};
use crate::site::{seconds_of, seconds_of_text, time_text};
use crate::steps::{Correction, Manage, Sku};
use crate::view::DropView;

impl Actor<'_> {
    pub(super) fn manage(&mut self, drop: &DropView, action: &Manage) -> Option<Act> {
        Some(match action {
            Manage::AddEarlyAccess { early, skus } => self.add_early_access(drop, *early, skus)?,
            Manage::GiveFirstPick { early, opens_now } => self.give_first_pick(drop, *early, *opens_now),
            Manage::RunAgain { copy } => self.run_again(drop, *copy),
            Manage::RunAgainInStudio { copy } => self.copy_in_studio(drop, *copy, Quantities::FilledIn)?,
            Manage::Duplicate { copy } => self.duplicate(drop, *copy, false),
            Manage::DuplicateFresh { .. } if self.memory.workshop.has_answer(drop) => return None,
            Manage::DuplicateFresh { copy } => self.duplicate(drop, *copy, true),
            Manage::DuplicateInStudio { copy } => self.copy_in_studio(drop, *copy, Quantities::InHand)?,
            Manage::RespellInStudio { copy } => self.copy_in_studio(drop, *copy, Quantities::InHandRespelled)?,
            Manage::TickFresh { sku } => self.tick_fresh(drop, sku)?,
            Manage::SetProductSku { sku, to } => self.set_product_sku(drop, sku, *to)?,
            Manage::MarkFresh { sku } => self.mark_fresh(drop, sku)?,
            Manage::SetMessage { sku } => self.set_message(drop, sku)?,
            Manage::CreateCode(plan) => self.create_code(drop, plan),
            Manage::EndCode { word } => self.end_code(drop, word)?,
            Manage::AddCart if drop.has_cart() || drop.family != drop.label => return None,
            Manage::AddCart => self.edit(drop, json!({"cart": true}), "adds a cart to"),
            Manage::ToggleCheckout if drop.checkout_url.is_some() => {
                self.edit(drop, json!({"checkout_url": ""}), "removes her own checkout from")
            }
            Manage::ToggleCheckout => {
                self.edit(drop, json!({"checkout_url": "https://seller.example/pay"}), "adds her own checkout to")
            }
            Manage::Shelf { sku, action } => self.use_shelf(drop, sku, *action)?,
            Manage::RefundItem { sku, restock } => self.refund_item(drop, sku, *restock)?,
            Manage::RepriceHereOnly { sku } => {
                drop.item(sku)?;
                let change = json!({"sku": sku, "price": euros(drop.price_of(sku) + 500), "this_drop_only": true});
                self.post(
                    drop,
                    "items",
                    json!({"changes": [change]}),
                    &format!("raises the price of the {sku} only in"),
                )
            }
            Manage::MoveDraw { seconds } => {
                drop.draw.as_ref()?;
                let closing = time_text(self.view.now + seconds);
                self.edit(drop, json!({"draw_at": closing}), &format!("lets entries close in {seconds} seconds in"))
            }
            Manage::ShiftPickup => {
                let mut terms = drop.pickup.clone()?;
                for slot in &mut terms.slots {
                    slot.starts_at = time_text(seconds_of_text(&slot.starts_at) + 1_800);
                    slot.ends_at = time_text(seconds_of_text(&slot.ends_at) + 1_800);
                }
                self.edit(drop, json!({"pickup": terms}), "puts each pickup time off by half an hour in")
            }
            Manage::Restock { sku, units } => {
                self.change_stock(drop, sku, i64::from(*units), &format!("adds {units} {sku} to"))?
            }
            Manage::SetAside { sku } => self.change_stock(drop, sku, -1, &format!("sets 1 {sku} aside in"))?,
            Manage::AddItem { sku } => self.add_item(drop, sku)?,
            Manage::Reprice { sku } => self.reprice(drop, sku)?,
            Manage::SaveTable { repriced, counted, units } => self.save_table(drop, repriced, counted, *units)?,
            Manage::CorrectTerms(correction) => self.correct_terms(drop, *correction)?,
            Manage::Postpone => {
                let later = time_text(seconds_of(drop.starts_at) + LEAD_SECONDS);
                self.edit(drop, json!({"starts_at": later}), "postpones")
            }
            Manage::Rebrand => self.rebrand(drop),
            Manage::EndIn { seconds } => {
                let end = time_text(self.view.now + seconds);
                self.edit(drop, json!({"ends_at": end}), &format!("sets an end in {seconds} seconds for"))
            }
            Manage::SetHold { seconds } => {
                self.edit(drop, json!({"hold_seconds": seconds}), &format!("sets holds of {seconds} seconds in"))
            }
            Manage::RaiseLimit if drop.per_customer_limit == 0 => return None,
            Manage::RaiseLimit => {
                self.edit(drop, json!({"per_customer_limit": drop.per_customer_limit + 1}), "raises the limit by 1 in")
            }
            Manage::MovePickup => {
                let earlier = drop.pickup.as_ref()?;
                let moved = pickup(&earlier.place, seconds_of_text(&earlier.slots.last()?.starts_at));
                self.edit(drop, json!({"pickup": moved}), "moves the pickup to the next day in")
            }
            Manage::LimitPickup => {
                let mut terms = drop.pickup.clone()?;
                let mut earlier = terms.slots.last()?.clone();
                earlier.id = None;
                earlier.starts_at = time_text(seconds_of_text(&earlier.starts_at) - 1_800);
                terms.slots.drain(..terms.slots.len() - 1);
                terms.slots.push(earlier);
                terms.slots.iter_mut().for_each(|slot| slot.capacity = Some(1));
                self.edit(drop, json!({"pickup": terms}), "offers two pickup times for one order each in")
            }
            Manage::RemovePickupTime => {
                let mut terms = drop.pickup.clone().filter(|terms| terms.slots.len() > 1)?;
                terms.slots.pop();
                self.edit(drop, json!({"pickup": terms}), "removes the last pickup time of")
            }
            Manage::Write { to, delay_seconds } => self.write(drop, *to, *delay_seconds)?,
            Manage::StopMessage => self.stop_message(drop.seller)?,
            Manage::Pause => self.post(drop, "pause", Value::Null, "pauses"),
            Manage::Resume => self.post(drop, "resume", Value::Null, "resumes"),
            Manage::End => self.post(drop, "end", Value::Null, "ends"),
            Manage::Cancel => self.post(drop, "cancel", Value::Null, "cancels"),
        })
    }

    fn correct_terms(&self, drop: &DropView, correction: Correction) -> Option<Act> {
        let mut rates: Vec<Value> = drop.shipping_rates().iter().map(|rate| json!(rate)).collect();
        let home = rates.iter().position(|rate| rate["country"] == "DE");

        Some(match correction {
            Correction::Postage(cents) => {
                rates[home?]["postage"] = euros(cents);
                self.edit(drop, json!({"ships_to": rates}), &format!("sets shipping at home to {cents} in"))
            }
            Correction::FreeFrom(cents) => {
                rates[home?]["free_from"] = euros(cents);
                self.edit(drop, json!({"ships_to": rates}), &format!("ships for free from {cents} in"))
            }
            Correction::CheaperCountry => {
                if rates.is_empty() || rates.iter().any(|rate| rate["country"] == "AT") {
                    return None;
                }
                rates.push(json!({"country": "AT", "postage": euros(190), "tax_percent": "20"}));
                self.edit(drop, with_all_tax_rates(drop, rates, None), "adds a cheaper country to")
            }
            Correction::Tax(percent) => {
                if let Some(home) = home {
                    rates[home]["tax_percent"] = json!(percent);
                }
                self.edit(
                    drop,
                    with_all_tax_rates(drop, rates, Some(percent)),
                    &format!("sets a tax of {percent} % in"),
                )
            }
            Correction::ToggleAddedTax => {
                let does = if drop.adds_tax() { "includes tax in the prices of" } else { "adds tax to the prices of" };
                self.edit(drop, json!({"tax_added": !drop.adds_tax()}), does)
            }
            Correction::NextTaxClass(sku) => {
                drop.item(sku)?;
                let class = match drop.details(sku).map(|details| details.tax_class) {
                    Some(TaxClass::Reduced) => "untaxed",
                    Some(TaxClass::Untaxed) => "standard",
                    _ => "reduced",
                };
                let changes = json!([{"sku": sku, "tax_class": class}]);
                let does = format!("sets the tax of the {sku} to {class} in");
                if class == "untaxed" {
                    return Some(self.post(drop, "items", json!({"changes": changes}), &does));
                }

                let mut edit = with_all_tax_rates(drop, rates, None);
                edit["changes"] = changes;
                self.edit(drop, edit, &does)
            }
        })
    }

    fn mark_fresh(&self, drop: &DropView, sku: Sku) -> Option<Act> {
        drop.item(sku)?;
        if drop.family != drop.label || drop.is_timed_edition() || self.memory.workshop.has_answer(drop) {
            return None;
        }

        let answer = json!({"fresh": false, "fresh_products": [drop.product_of(sku)]});
        let response = self.site.call(drop.seller, &format!("PATCH /v1/drops/{}/series", drop.id), answer);
        Some(Act::answered(format!("{} makes only the {sku} of {} fresh", drop.seller, drop.label), &response))
    }

    fn set_message(&mut self, drop: &DropView, sku: Sku) -> Option<Act> {
        drop.item(sku)?;
        if drop.family != drop.label {
            return None;
        }

        let product_id = drop.product_of(sku);
        let change = json!({"message_after_payment": "Wash it by hand.", "message_product_id": product_id});
        let act = self.edit(drop, change, &format!("leaves a message for the buyers of the {sku} in"));
        if act.is_accepted() {
            self.memory.message_products.insert(drop.label, product_id.to_owned());
        }
        Some(act)
    }

    fn rebrand(&mut self, drop: &DropView) -> Act {
        let act = self.edit(drop, json!({"title": format!("Firing {}", self.view.now)}), "retitles and restyles");
        if !act.is_accepted() {
            return act;
        }

        let style = self.memory.styles.entry(drop.seller).or_default();
        *style = match *style {
            Style::Gallery => Style::Market,
            Style::Market => Style::Bold,
            Style::Bold => Style::Gallery,
        };
        let look = json!({"style": style.as_str(), "colour": format!("{:06x}", self.view.now & 0xff_ff_ff)});
        self.site.call(drop.seller, "PATCH /v1/me/look", look).expect_success();

        let statement = (*style == Style::Market).then_some("I am 21 or older");
        let text = format!("No returns after {}.", self.view.now);
        let response = self.site.call(drop.seller, "PUT /v1/me/terms", json!({"text": text, "statement": statement}));
        let version = response.json::<OwnTerms>().version;
        self.memory.own_terms.entry(drop.seller).or_default().entry(version).or_insert((text, self.view.now));
        act
    }

    fn add_item(&mut self, drop: &DropView, sku: Sku) -> Option<Act> {
        if self.view.family(drop).any(|member| member.item(sku).is_some()) || drop.is_timed_edition() {
            return None;
        }
        let product = self.create_product(drop.seller, drop.label, sku, PlannedItem::ONE_OFF.cents);
        if product.refusal().is_some() {
            return None;
        }
        let items = json!([{"sku": sku, "stock": 1, "product_id": text_at(&product.json(), "id")}]);
        Some(self.post(drop, "items", json!({"items": items}), &format!("adds the new item {sku} to")))
    }

    /// Sends all items again, one of them with another price.
    fn reprice(&mut self, drop: &DropView, sku: Sku) -> Option<Act> {
        // Until the opening the list replaces the items, and must give each its units again.
        let is_replaced = drop.status == DropStatus::Upcoming;
        if drop.item(sku).is_none() || is_replaced && drop.items.iter().any(|item| item.available == 0) {
            return None;
        }
        let cents = drop.price_of(sku) + 500;
        let mut items = Vec::new();
        for item in &drop.items {
            let price = if item.sku == sku { cents } else { drop.price_of(&item.sku) };
            let spelling = drop.details(&item.sku).and_then(|details| details.variant.clone());
            items.push(json!({
                "sku": item.sku,
                "stock": (!drop.is_timed_edition()).then_some(item.stock),
                "product_id": drop.product_of(&item.sku),
                "variant": spelling.or(self.view.good(drop.label, &item.sku).variant),
                "price": euros(price),
                "product_limit": drop.details(&item.sku).and_then(|details| details.product_limit),
            }));
        }
        Some(self.edit(drop, json!({"items": items}), &format!("corrects the price of the {sku} to {cents} in")))
    }

    fn save_table(&mut self, drop: &DropView, repriced: Sku, counted: Sku, units: i32) -> Option<Act> {
        drop.item(repriced)?;
        let stock = drop.item(counted)?.stock.checked_add_signed(units.into())?;
        // Some items become free, and free ones get a price.
        let before = drop.price_of(repriced);
        let cents = if before > 0 && units == 2 { 0 } else { before + 500 };
        let mut changes = vec![json!({"sku": repriced, "price": euros(cents), "expected_price": euros(before)})];
        if counted != repriced {
            changes.push(json!({"sku": counted}));
        }
        let last = changes.last_mut()?;
        if drop.is_timed_edition() {
            last["on_sale"] = json!(units > 0);
        } else {
            last["stock"] = json!(stock);
        }
        let does = format!("saves {cents} for the {repriced} and {units:+} {counted} in");
        Some(self.post(drop, "items", json!({"changes": changes}), &does))
    }

    fn change_stock(&self, drop: &DropView, sku: &str, units: i64, does: &str) -> Option<Act> {
        if drop.is_timed_edition() {
            return None;
        }
        let stock = drop.item(sku)?.stock.checked_add_signed(units)?;
        Some(self.post(drop, "items", json!({"changes": [{"sku": sku, "stock": stock}]}), does))
    }

    fn post(&self, drop: &DropView, route: &str, body: Value, does: &str) -> Act {
        let response = self.site.call(drop.seller, &format!("POST /v1/drops/{}/{route}", drop.id), body);
        Act::answered(format!("{} {does} {}", drop.seller, drop.label), &response)
    }

    fn edit(&self, drop: &DropView, change: Value, does: &str) -> Act {
        let response = self.site.call(drop.seller, &format!("PATCH /v1/drops/{}", drop.id), change);
        Act::answered(format!("{} {does} {}", drop.seller, drop.label), &response)
    }
}

/// An edit with these rows that also states every tax rate which the shop may ask for. A place that had no reduced rate gets
/// its standard one. `general` replaces the drop's rate for orders without a parcel.
fn with_all_tax_rates(drop: &DropView, mut rates: Vec<Value>, general: Option<&str>) -> Value {
    let general = general.or(drop.general_tax_percent()).unwrap_or("0");
    for rate in rates.iter_mut().filter(|rate| !rate["tax_percent"].is_null() && rate["reduced_tax_percent"].is_null())
    {
        rate["reduced_tax_percent"] = rate["tax_percent"].clone();
    }

    let reduced = drop.reduced_tax_percent.as_deref().unwrap_or(general);
    let mut edit = json!({"tax_percent": general, "reduced_tax_percent": reduced});
    if !rates.is_empty() {
        edit["ships_to"] = json!(rates);
    }
    edit
}

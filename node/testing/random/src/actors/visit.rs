//! Buyers order, wait and enter.

use livedrop_proto::rest::draws::DrawStatus;
use livedrop_proto::rest::entries::{DropEntry, WaitlistEntry};
use livedrop_proto::rest::waitlist::WaitlistStatus;
use serde_json::{Value, json};

use super::publish::ACCESS_CODE;
use super::{Act, Actor};
use crate::people::Person;
use crate::site::Response;
use crate::site::html::{self, Form};
use crate::steps::{SKUS, Sku, Visit};
use crate::view::DropView;
use crate::wishes::{Pick, Wish};

impl Actor<'_> {
    pub(super) fn visit(&mut self, buyer: Person, drop: &DropView, action: &Visit) -> Option<Act> {
        if drop.access.is_some() {
            self.site.call(buyer, &format!("PUT /v1/drops/{}/access", drop.id), json!({"code": ACCESS_CODE}));
        }
        match action {
            Visit::Order { sku, units } => {
                drop.item(sku)?;
                let body = json!({"drop_id": drop.id, "sku": sku, "quantity": units});
                let response = self.site.call(buyer, "POST /v1/orders", body);
                Some(Act::answered(format!("{buyer} orders {units} {sku} in {}", drop.label), &response))
            }
            Visit::Press { sku } => self.press(buyer, drop, sku),
            Visit::Choose { sku } => self.choose_on_page(buyer, drop, sku),
            Visit::JoinWaitlist { sku, units } => self.join_waitlist(buyer, drop, Pick { sku, units: *units }),
            Visit::Enter { choices, units, wants_all } => {
                let known = choices.iter().filter(|sku| drop.item(sku).is_some());
                let picks = known.map(|sku| Pick { sku, units: *units }).collect();
                let wants_all = *wants_all && drop.has_cart();
                self.enter(drop, Wish { wants_all, is_entry: true, ..Wish::new(buyer, drop.label, picks) })
            }
            Visit::Leave => {
                let route = if drop.is_undecided() { "entry" } else { "waitlist" };
                let response = self.site.call(buyer, &format!("DELETE /v1/drops/{}/{route}", drop.id), Value::Null);
                let act = Act::answered(format!("{buyer} leaves the queue of {}", drop.label), &response);
                if act.is_accepted() {
                    self.memory.wishes.remove(buyer, drop.label);
                }
                Some(act)
            }
        }
    }

    fn press(&self, buyer: Person, drop: &DropView, sku: Sku) -> Option<Act> {
        if !drop.is_selling() || buyer.is_guest() || drop.item(sku).is_none() {
            return None;
        }
        self.press_button(buyer, drop, sku, "sku", &["/buy", "/cart"])?;
        Some(Act::done(format!("{buyer} presses the button of the {sku} on the page of {}", drop.label)))
    }

    /// The wish is then what the shop has recorded, which the page shows.
    fn choose_on_page(&mut self, buyer: Person, drop: &DropView, sku: Sku) -> Option<Act> {
        let is_closed = drop.draw.as_ref().is_some_and(|draw| draw.status != DrawStatus::Open);
        let is_hidden = drop.taken_down || drop.details(sku).is_some_and(|details| details.taken_down);
        if !drop.is_undecided()
            || drop.is_over()
            || is_closed
            || is_hidden
            || buyer.is_guest()
            || drop.item(sku).is_none()
        {
            return None;
        }
        if self.press_button(buyer, drop, sku, "choose", &["/enter"]).is_none() {
            return Some(Act::done(format!(
                "{buyer} finds no button to choose the {sku} on the page of {}",
                drop.label
            )));
        }
        if let Some(entry) = self.site.find::<DropEntry>(buyer, &format!("/v1/drops/{}/entry", drop.id))
            && entry.entry.standing == "in"
        {
            let chosen = entry.choices.iter().filter_map(|choice| SKUS.into_iter().find(|sku| sku == choice));
            let picks = chosen.map(|sku| Pick { sku, units: entry.entry.quantity }).collect();
            self.memory.wishes.replace(Wish {
                wants_all: false,
                is_entry: true,
                ..Wish::new(buyer, drop.label, picks)
            });
        }
        Some(Act::done(format!("{buyer} chooses the {sku} on the page of {}", drop.label)))
    }

    /// Presses the item's button with this name on the grid, or else the one for such a path in the item's own view.
    fn press_button(&self, buyer: Person, drop: &DropView, sku: Sku, name: &str, paths: &[&str]) -> Option<Response> {
        let grid = self.site.open_page(buyer, &format!("/drops/{}", drop.id)).text;
        let has = |button: &str, attribute, wanted| html::attribute(button, attribute).as_deref() == Some(wanted);
        let mut buttons = html::elements(&grid, "<button", ">");
        if let Some(button) = buttons.find(|button| has(button, "name", name) && has(button, "value", sku)) {
            return Some(self.site.submit(buyer, &Form::of_button(&grid, button)?));
        }
        let item = self.site.open_page(buyer, &format!("/drops/{}?sku={sku}", drop.id)).text;
        let mut forms = html::elements(&item, "<button", ">").filter_map(|button| Form::of_button(&item, button));
        let form = forms.find(|form| paths.iter().any(|path| form.action.ends_with(path)))?;
        Some(self.site.submit(buyer, &form))
    }

    fn join_waitlist(&mut self, buyer: Person, drop: &DropView, pick: Pick) -> Option<Act> {
        drop.item(pick.sku)?;
        let body = json!({"sku": pick.sku, "quantity": pick.units});
        let response = self.site.call(buyer, &format!("PUT /v1/drops/{}/waitlist", drop.id), body);
        let act = Act::answered(format!("{buyer} waits for {} {} in {}", pick.units, pick.sku, drop.label), &response);
        if !act.is_accepted() {
            return Some(act);
        }
        let entry: WaitlistEntry = response.json();
        if entry.place.status == WaitlistStatus::Offered {
            self.memory.wishes.remove(buyer, drop.label);
        } else if drop.queue.contains(&buyer) {
            self.memory.wishes.extend(buyer, drop.label, pick);
        } else {
            // The clock stands still, so what the last step released counts as released while the buyer waits.
            let mut released = self.memory.just_released.iter();
            let gave_pick_back =
                released.any(|gone| gone.buyer == buyer && gone.drop == drop.label && gone.sku == pick.sku);
            self.memory.wishes.replace(Wish { gave_pick_back, ..Wish::new(buyer, drop.label, vec![pick]) });
        }
        Some(act)
    }

    fn enter(&mut self, drop: &DropView, wish: Wish) -> Option<Act> {
        let units = wish.picks.first()?.units;
        let choices: Vec<Sku> = wish.picks.iter().map(|pick| pick.sku).collect();
        // An entry has no field for wanting several of its choices, so only the wish has that.
        let body = json!({"choices": choices, "quantity": units});
        let response = self.site.call(wish.buyer, &format!("PUT /v1/drops/{}/entry", drop.id), body);
        let wanted = choices.join(if wish.wants_all { " and " } else { " or else " });
        let act = Act::answered(format!("{} enters {} for {units} {wanted}", wish.buyer, drop.label), &response);
        if act.is_accepted() {
            self.memory.wishes.replace(wish);
        }
        Some(act)
    }
}

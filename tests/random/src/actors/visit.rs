//! Buyers order, wait and enter.

use livedrop_proto::rest::draws::DrawStatus;
use serde_json::{Value, json};

use super::publish::ACCESS_CODE;
use super::{Act, Actor};
use crate::people::Person;
use crate::site::Response;
use crate::site::html::{self, Form};
use crate::steps::{AskedPick, Sku, Version, Visit};
use crate::view::DropView;

/// The `picks_version` of a buyer without a list.
const NO_LIST: &str = "0";

impl Actor<'_> {
    pub(super) fn visit(&self, buyer: Person, drop: &DropView, action: &Visit) -> Option<Act> {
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
            Visit::Tap { sku, units } => self.tap(buyer, drop, sku, *units),
            Visit::Choose { sku } => self.choose_on_page(buyer, drop, sku),
            Visit::Unchoose { sku } => self.change_on_page(buyer, drop, sku, "unchoose", "removes"),
            Visit::Prefer { sku } => self.change_on_page(buyer, drop, sku, "prefer", "prefers"),
            Visit::JoinWaitlist { sku, units } => {
                drop.item(sku)?;
                let body = json!({"sku": sku, "quantity": units});
                let response = self.site.call(buyer, &format!("PUT /v1/drops/{}/waitlist", drop.id), body);
                Some(Act::answered(format!("{buyer} waits for {units} {sku} in {}", drop.label), &response))
            }
            Visit::Enter { choices, units } => self.enter(buyer, drop, choices, *units),
            Visit::SendPicks { picks, up_to, version } => self.send_picks(buyer, drop, picks, *up_to, *version),
            Visit::Leave => {
                let response = self.site.call(buyer, &format!("DELETE {}", list_path(drop)), Value::Null);
                Some(Act::answered(format!("{buyer} leaves the queue of {}", drop.label), &response))
            }
        }
    }

    fn press(&self, buyer: Person, drop: &DropView, sku: Sku) -> Option<Act> {
        if !drop.is_selling() || buyer.is_guest() || drop.item(sku).is_none() {
            return None;
        }
        if drop.is_unlisted() && drop.free_units(sku) > 0 && self.follow_link(buyer, drop).is_some() {
            return Some(Act::done(format!("{buyer} opens the link of {} and presses its button", drop.label)));
        }
        self.press_button(buyer, drop, sku, "sku")?;
        Some(Act::done(format!("{buyer} presses the button of the {sku} on the page of {}", drop.label)))
    }

    fn tap(&self, buyer: Person, drop: &DropView, sku: Sku, units: u32) -> Option<Act> {
        if !drop.is_selling() || buyer.is_guest() || drop.item(sku).is_none() {
            return None;
        }
        let action = format!("/drops/{}/{}", drop.id, if drop.has_cart() { "cart" } else { "buy" });
        let fields = vec![("sku".to_owned(), sku.to_owned()), ("quantity".to_owned(), units.to_string())];
        self.site.submit_before_sign_in(buyer, &Form { action, fields });
        Some(Act::done(format!("{buyer} taps {units} {sku} in {} in a new browser, and signs in there", drop.label)))
    }

    fn choose_on_page(&self, buyer: Person, drop: &DropView, sku: Sku) -> Option<Act> {
        if !shows_picks(buyer, drop, sku) {
            return None;
        }
        let does = match self.press_button(buyer, drop, sku, "choose") {
            Some(_) => "chooses",
            None => "finds no button to choose",
        };
        Some(Act::done(format!("{buyer} {does} the {sku} on the page of {}", drop.label)))
    }

    /// Presses the button with this name beside one of the buyer's picks.
    fn change_on_page(&self, buyer: Person, drop: &DropView, sku: Sku, name: &str, does: &str) -> Option<Act> {
        self.memory.wishes.get(buyer, drop.label).filter(|wish| wish.wants(sku) && shows_picks(buyer, drop, sku))?;
        self.press_button(buyer, drop, sku, name)?;
        Some(Act::done(format!("{buyer} {does} the {sku} among their picks on the page of {}", drop.label)))
    }

    /// Presses the item's button with this name on the drop's page.
    fn press_button(&self, buyer: Person, drop: &DropView, sku: Sku, name: &str) -> Option<Response> {
        let page = self.site.open_page(buyer, &format!("/drops/{}", drop.id)).text;
        let has = |button: &str, attribute, wanted| html::attribute(button, attribute).as_deref() == Some(wanted);
        let mut buttons = html::elements(&page, "<button", ">");
        let button = buttons.find(|button| has(button, "name", name) && has(button, "value", sku))?;
        Some(self.site.submit(buyer, &Form::of_button(&page, button)?))
    }

    fn enter(&self, buyer: Person, drop: &DropView, choices: &[Sku], units: u32) -> Option<Act> {
        let choices: Vec<Sku> = choices.iter().copied().filter(|sku| drop.item(sku).is_some()).collect();
        if choices.is_empty() {
            return None;
        }
        let body = json!({"choices": choices, "quantity": units});
        let response = self.site.call(buyer, &format!("PUT /v1/drops/{}/entry", drop.id), body);
        let wanted = choices.join(" or else ");
        Some(Act::answered(format!("{buyer} enters {} for {units} {wanted}", drop.label), &response))
    }

    fn send_picks(
        &self,
        buyer: Person,
        drop: &DropView,
        picks: &[AskedPick],
        up_to: Option<u32>,
        version: Version,
    ) -> Option<Act> {
        let picks: Vec<AskedPick> = picks.iter().copied().filter(|pick| drop.item(pick.sku).is_some()).collect();
        if picks.is_empty() || version == Version::Stale && !drop.queue.contains(&buyer) {
            return None;
        }
        let path = list_path(drop);
        let named: Vec<String> = picks.iter().map(|pick| format!("{} {}", pick.units, pick.sku)).collect();
        let mut sentence = format!("{buyer} picks {} in {}", named.join(", "), drop.label);
        let listed: Vec<Value> = picks.iter().map(|pick| json!({"sku": pick.sku, "quantity": pick.units})).collect();
        let mut body = json!({"picks": listed});
        if let Some(up_to) = up_to.map(|up_to| up_to.min(picks.len() as u32)) {
            body["up_to"] = json!(up_to);
            sentence += &format!(", and wants {up_to} of these");
        }
        match version {
            Version::Absent => {}
            Version::Current => {
                let list: Option<Value> = self.site.find(buyer, &path);
                body["picks_version"] = list.map_or_else(|| json!(NO_LIST), |list| list["picks_version"].clone());
                sentence += ", with the version that they have just read";
            }
            Version::Stale => {
                body["picks_version"] = json!(NO_LIST);
                sentence += ", on a device that has not seen their list";
            }
        }
        Some(Act::answered(sentence, &self.site.call(buyer, &format!("PUT {path}"), body)))
    }
}

/// Where the API has a buyer's list now.
fn list_path(drop: &DropView) -> String {
    format!("/v1/drops/{}/{}", drop.id, if drop.is_undecided() { "entry" } else { "waitlist" })
}

/// Whether the drop's page lets this buyer change a pick of this item. A guest has no password to sign in with.
fn shows_picks(buyer: Person, drop: &DropView, sku: Sku) -> bool {
    let takes_entries = drop.is_undecided() && drop.draw.as_ref().is_none_or(|draw| draw.status == DrawStatus::Open);
    let is_hidden = drop.taken_down || drop.is_item_taken_down(sku);
    (takes_entries || drop.is_selling())
        && !drop.is_over()
        && !is_hidden
        && !buyer.is_guest()
        && drop.item(sku).is_some()
}

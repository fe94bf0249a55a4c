//! Sellers sell by link, and buyers follow such links.

use super::Actor;
use crate::memory::Published;
use crate::people::Person;
use crate::site::html::Form;
use crate::site::{Response, fail, time_text};
use crate::steps::Label;
use crate::view::{DropView, Good};

const FORM_PATH: &str = "/studio/sell";

impl Actor<'_> {
    /// Sells so many units of a good until the end of the day, or without any, a commission. The seller taps twice.
    pub(super) fn sell_by_link(&mut self, seller: Person, good: &Good, units: u32, next: Label) -> Option<Response> {
        let mut form = Form::with_action(&self.site.open_page(seller, FORM_PATH).text, FORM_PATH)?;
        form.set("zone", "UTC");
        // A link ends at 23:59.
        form.set("until", &time_text(self.view.now + 60)[.."2026-11-17".len()]);
        if units == 0 {
            form.set("name", &format!("commission of {next}"));
            form.set("price", "80");
        } else {
            let key = format!("{}:{}", good.product_id, good.variant.as_deref().unwrap_or_default());
            form.fields.iter().find(|(name, _)| *name == format!("price:{key}"))?;
            form.set(&format!("units:{key}"), &units.to_string());
        }

        let page = self.site.submit(seller, &form);
        let again = self.site.submit(seller, &form);
        if again.path != page.path {
            fail(format!("the second tap leads to {}, and the first to {}", again.path, page.path));
        }
        if page.refusal().is_none() {
            let id = page.path.split('/').find(|part| part.starts_with("drp_"))?.to_owned();
            self.memory.drops.insert(next, Published { id, seller, family: next });
        }
        Some(page)
    }

    /// Opens the link of an unlisted drop, and presses its button if it has one.
    pub(super) fn follow_link(&self, buyer: Person, drop: &DropView) -> Option<Response> {
        let path = format!("/drops/{}/checkout", drop.id);
        let form = Form::with_action(&self.site.open_page(buyer, &path).text, &path)?;
        Some(self.site.submit(buyer, &form))
    }
}

//! Changes of a drop that has not opened. The form has the planner's fields, filled in with what the drop has. Only
//! what was changed is sent, because the fields cannot say everything that a drop may have.

use axum::extract::Path;
use http::StatusCode;
use jiff::Timestamp;
use livedrop_proto::input::country::{EU, OTHER};
use livedrop_proto::rest::delivery::Destination;
use livedrop_proto::rest::drops::{DEFAULT_SKU, Item};
use livedrop_proto::rest::models::{ChangeDrop, Drop, NewDrop};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_texts::t;

use super::{LABELS, ScheduleForm, new_items, units};
use crate::error_page::PageError;
use crate::form::{Form, refusal};
use crate::format::plain_amount;
use crate::layout::Page;
use crate::request_context::RequestContext;
use crate::studio::drop::{BuyersParams, render_page};
use crate::studio::live_changes::RefusedChange;

pub async fn change(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<ScheduleForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let page = format!("/studio/drops/{id}");
    let found = context.api().request(op::ReadDrop::new(&id)).send_unless_known("").await?;
    let (version, drop) = found.ok_or_else(PageError::not_found)?;
    context.require_owner(&drop.creator_id)?;
    let why = match form.changes(&drop, context.now(), context.sends_mail()) {
        Ok(change) if change == ChangeDrop::default() => return Ok(Page::redirect(&page)),
        // To set units aside changes the ETag, but not the part of it that the API compares.
        Ok(change) if change.items.is_some() && version != form.version => t("studio-drop-changed-since").to_owned(),
        Ok(change) => {
            // A value that the drop had when the form was filled in would look like a change.
            let call = context.api().request(op::EditDrop::new(&id, change)).header("if-match", &form.version);
            match call.send().await {
                Ok(_) => return Ok(Page::redirect(&page)),
                Err(error) if error.code() == Some(code::CHANGED_SINCE) => t("studio-drop-changed-since").to_owned(),
                Err(error) => refusal(error, &LABELS)?,
            }
        }
        Err(why) => why,
    };
    let refused = RefusedChange { form: "plan", why, plan: Some(form), ..RefusedChange::default() };
    render_page(&context, &id, BuyersParams::default(), StatusCode::UNPROCESSABLE_ENTITY, refused).await
}

impl ScheduleForm {
    /// What is planned, as people could have typed it. `version` is the drop's ETag.
    pub fn of(drop: &Drop, version: String) -> Self {
        let (stock, sizes) = match &drop.items[..] {
            [only] if only.sku == DEFAULT_SKU => (only.stock.to_string(), String::new()),
            sizes => (String::new(), sizes.iter().map(size_to_type).collect::<Vec<_>>().join(", ")),
        };
        ScheduleForm {
            version,
            stock,
            sizes,
            limit: drop.per_customer_limit.to_string(),
            hold: drop.hold_seconds.div_ceil(60).to_string(),
            offer: drop.offer_seconds.map(|seconds| seconds.div_ceil(3_600).to_string()).unwrap_or_default(),
            protection: protection_of(drop).to_owned(),
            ships_to: postage_to_type(&drop.ships_to),
            ships_by: drop.ships_by.clone().unwrap_or_default(),
            tax: drop.tax_percent.clone().unwrap_or_default(),
            seller: drop.seller.clone().unwrap_or_default(),
            ..ScheduleForm::default()
        }
    }

    /// What is not as the drop has it. An empty field means what it means in the planner.
    fn changes(&self, drop: &Drop, now: Timestamp, has_mail: bool) -> Result<ChangeDrop, String> {
        let before = ScheduleForm::of(drop, String::new());
        let is_new = |name: &str| self.value(name).trim().replace("\r\n", "\n") != before.value(name).trim();
        let items = (is_new("stock") || is_new("sizes")).then(|| self.items()).transpose()?;
        let (limit, hold_seconds) = (self.parse_limit()?, self.parse_hold()? * 60);
        let usual_offer = if has_mail { 86_400 } else { hold_seconds.max(600) };
        let promises = self.promises(&drop.product.price.currency, now).map_err(|(_, why)| why)?;
        let NewDrop { ships_to, ships_by, tax_percent, seller, offer_seconds, verified_email, protected, .. } =
            promises;
        // Removing the limit ends the protection, too. A shop without mail offers no choice.
        let has_new_protection = !self.protection.is_empty() && (is_new("protection") || protected != drop.protected);
        // The form does not show the tax rates of single countries.
        let with_rate = |to: Destination| {
            let known = drop.ships_to.iter().find(|known| known.country == to.country);
            Destination { tax_percent: known.and_then(|known| known.tax_percent.clone()), ..to }
        };
        Ok(ChangeDrop::builder()
            .maybe_items(items.as_deref().map(new_items))
            // One that was chosen elsewhere stays.
            .maybe_low_stock_threshold(
                (items.as_deref())
                    .filter(|_| drop.low_stock_threshold == drop.items.iter().map(|item| item.stock).sum::<u64>() / 10)
                    .map(|items| units(items) / 10),
            )
            .maybe_per_customer_limit(is_new("limit").then_some(limit))
            .maybe_hold_seconds(is_new("hold").then_some(hold_seconds))
            .maybe_offer_seconds(is_new("offer").then(|| offer_seconds.unwrap_or(usual_offer)))
            .maybe_protected(has_new_protection.then(|| protected.unwrap_or_default()))
            .maybe_verified_email(verified_email.filter(|_| has_new_protection))
            .maybe_ships_to(is_new("ships_to").then(|| ships_to.into_iter().flatten().map(with_rate).collect()))
            .maybe_ships_by(is_new("ships_by").then(|| ships_by.unwrap_or_default()))
            .maybe_tax_percent(is_new("tax").then(|| tax_percent.unwrap_or_else(|| "0".to_owned())))
            .maybe_seller(is_new("seller").then(|| seller.unwrap_or_default()))
            .build())
    }
}

/// The choice that stands for a drop's protection. Without a limit it is the default, which applies once one is set.
fn protection_of(drop: &Drop) -> &'static str {
    match (drop.protected, drop.verified_email) {
        (Some(true), _) => "protected",
        (_, Some(true)) => "email",
        _ if drop.per_customer_limit == 0 => "protected",
        _ => "open",
    }
}

/// `M=60`. Without the sign, a name with a space or a colon could end in the number.
fn size_to_type(Item { sku, stock, .. }: &Item) -> String {
    format!("{sku}={stock}")
}

/// `DE 4.90, other 24.90, EU 14.90`. If the drop is sent to the whole EU, that stands for those of its countries that
/// share the most frequent postage.
fn postage_to_type(ships_to: &[Destination]) -> String {
    let in_eu: Vec<&Destination> = ships_to.iter().filter(|to| EU.contains(&to.country.as_str())).collect();
    let as_frequent = |to: &Destination| in_eu.iter().filter(|other| other.postage == to.postage).count();
    let of_eu = in_eu.iter().max_by_key(|to| as_frequent(to)).filter(|_| in_eu.len() == EU.len());
    let is_own = |to: &Destination| {
        let is_of_group = of_eu.is_some_and(|eu| eu.postage == to.postage);
        !is_of_group || !EU.contains(&to.country.as_str())
    };
    let own = ships_to.iter().filter(|to| is_own(to)).map(|to| (to.country.replace(OTHER, "other"), &to.postage));
    let all = own.chain(of_eu.map(|eu| ("EU".to_owned(), &eu.postage)));
    all.map(|(place, postage)| format!("{place} {}", plain_amount(postage))).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use livedrop_proto::input::{parse_ships_to, parse_sizes};

    use super::*;

    #[test]
    fn postage_and_sizes_are_read_as_they_are_written() {
        for (typed, written) in [
            ("", ""),
            ("DE 4,90; other 24.90", "DE 4.90, other 24.90"),
            ("EU 14.90, CH 20, DE 4.90, other 24.90", "CH 20, DE 4.90, other 24.90, EU 14.90"),
        ] {
            let read = |typed: &str| parse_ships_to(typed, "EUR").expect("the list is valid");
            assert_eq!(postage_to_type(&read(typed)), written);
            assert_eq!(read(written), read(typed));
        }
        let item = |sku: &str| Item { sku: sku.to_owned(), stock: 100, available: 100, held: 0, sold: 0 };
        for sku in ["M", "38", "EU 38", "1:18"] {
            let read = parse_sizes(&size_to_type(&item(sku))).expect("the size is valid").remove(0);
            assert_eq!((read.name.as_str(), read.stock), (sku, 100));
        }
    }
}

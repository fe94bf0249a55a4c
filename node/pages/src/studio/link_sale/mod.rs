//! *Sell by link*: one short form that makes an unlisted drop. With *Already paid*, that drop is sold at once.

mod goods;

use askama::Template;
use axum::extract::Query;
use jiff::ToSpan;
use jiff::tz::TimeZone;
use livedrop_proto::input::{self, find_time_zone, moment_with_zone};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::items::{NewDropItem, ShippingRate};
use livedrop_proto::rest::lines::LINES_MAX;
use livedrop_proto::rest::models::{NewDrop, NewProduct};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::payment_methods::OutsidePayment;
use livedrop_proto::rest::planning::DropDefaults;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::studio::OwnDrops;
use livedrop_translations::{t, text};

use super::field_errors::FieldErrors;
use super::planner::drafts;
use super::product::usual_currency;
use super::standing::takes_outside_payments;
use super::wording::price_range;
use crate::forms::form::UploadForm;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use goods::{Chosen, Goods};

pub const PATH: &str = "/studio/sell";
/// How long a link works unless the seller chooses a day.
const DEFAULT_DAYS: i32 = 7;
/// The field with the units and the sum that the seller was asked about.
const SEEN: &str = "seen";
/// The field that makes it the form *Already paid*.
const PAID: &str = "paid";

/// The fields of the form. A link can fill them in.
struct Typed(Vec<(String, String)>);

impl Typed {
    fn get(&self, name: &str) -> &str {
        self.0.iter().find(|(field, _)| field == name).map_or("", |(_, value)| value.trim())
    }

    fn set_default(&mut self, name: &str, value: &str) {
        if self.get(name).is_empty() {
            self.set(name, value);
        }
    }

    fn set(&mut self, name: &str, value: &str) {
        self.0.retain(|(field, _)| field != name);
        self.0.push((name.to_owned(), value.to_owned()));
    }

    /// A name without a price says whom the chosen goods are for. It is no further item.
    fn title_for(&self, chosen: &[Chosen]) -> Option<&str> {
        let name = input::trim_invisible(self.get("name"));
        (!chosen.is_empty() && !name.is_empty() && self.get("price").is_empty()).then_some(name)
    }

    /// The rate of a sale without shipping, where the defaults have none.
    fn tax_percent(&self) -> Option<&str> {
        Some(self.get("tax")).filter(|typed| !typed.is_empty() && !self.ships())
    }

    fn ships(&self) -> bool {
        self.get("delivery") == "shipped" && !self.is_paid()
    }

    fn is_paid(&self) -> bool {
        !self.get(PAID).is_empty()
    }

    fn outside_payment(&self) -> Option<OutsidePayment> {
        let payment = OutsidePayment::builder().method(self.get("method")).reference(self.get("reference"));
        self.is_paid().then(|| payment.build())
    }
}

#[derive(Template)]
#[template(path = "studio/link_sale.html")]
struct LinkSalePage {
    frame: Frame,
    typed: Typed,
    errors: FieldErrors,
    goods: Goods,
    /// What shipping costs by the seller's defaults. Absent if they have no rates.
    postage: Option<String>,
    asks_for_tax: bool,
    may_be_paid: bool,
}

/// The form for what an item costs more than the one that a buyer has paid for. It takes one unit of that item.
pub fn url_for_difference(product_id: &str, variant: Option<&str>, difference: &Money) -> String {
    let key = goods::key(product_id, variant);
    url(&[
        (goods::ONLY, &key),
        (&goods::units_field(&key), "1"),
        (&goods::price_field(&key), &format::plain_amount(difference)),
    ])
}

/// The same for an item that is made to order, and so has no units to take.
pub fn url_for_named_difference(name: &str, difference: &Money) -> String {
    url(&[("name", name), ("price", &format::plain_amount(difference)), ("currency", &difference.currency)])
}

/// The buyer has paid for shipping already.
fn url(fields: &[(&str, &str)]) -> String {
    format!("{PATH}?delivery=none&{}", serde_urlencoded::to_string(fields).unwrap_or_default())
}

pub async fn show(context: RequestContext, Query(fields): Query<Vec<(String, String)>>) -> Result<Page, PageError> {
    context.require_creator()?;
    render(&context, Typed(fields), FieldErrors::default()).await
}

async fn render(context: &RequestContext, mut typed: Typed, errors: FieldErrors) -> Result<Page, PageError> {
    let (defaults, goods, zone, may_be_paid) = tokio::try_join!(
        context.api().get(op::ReadDropDefaults::new()),
        Goods::load(context, &typed),
        zone(context),
        takes_outside_payments(context)
    )?;
    let currency = match defaults.ships_to.first() {
        Some(to) => to.postage.currency.clone(),
        None => usual_currency(context).await?,
    };
    let postage = price_range(defaults.ships_to.iter().filter(|to| !to.not_shipped).map(|to| &to.postage));
    let today = context.now().to_zoned_datetime(find_time_zone(&zone).unwrap_or(TimeZone::UTC)).date();

    typed.set_default("currency", &currency);
    typed.set_default("zone", &zone);
    typed.set_default("until", &today.saturating_add(DEFAULT_DAYS.days()).to_string());
    typed.set_default("delivery", if postage.is_some() { "shipped" } else { "none" });
    typed.set_default("method", t("paid-sale-cash"));
    typed.set_default("reference", &today.to_string());

    let asks_for_tax = lacks_general_tax(&defaults);
    let status = errors.status();
    Page::render_with_status(
        status,
        &LinkSalePage { frame: context.frame(), typed, errors, goods, postage, asks_for_tax, may_be_paid },
    )
}

/// Receipts are dated in the zone of their drop, so a sale by link has that of the seller's last drop.
async fn zone(context: &RequestContext) -> Result<String, PageError> {
    let newest = op::ListOwnDrops::new().with_query(OwnDrops::builder().limit(1).build());
    let of_drop = context.api().get(newest).await?.items.pop().and_then(|drop| drop.time_zone);
    Ok(of_drop.or_else(|| context.clock().reader_zone_name()).unwrap_or_else(|| "UTC".to_owned()))
}

pub async fn create(context: RequestContext, UploadForm { fields, .. }: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let mut typed = Typed(fields);
    let mut errors = FieldErrors::default();

    let chosen = goods::chosen(&context, &typed, &mut errors).await?;
    let new_product = if typed.title_for(&chosen).is_some() { None } else { new_product(&typed, &mut errors) };
    let ends_at = if typed.is_paid() { None } else { ends_at(&typed, &mut errors) };

    let lines = chosen.len() + usize::from(new_product.is_some());
    if lines == 0 && errors.is_empty() {
        errors.add_general(t("link-sale-error-nothing"));
    }
    if lines > LINES_MAX {
        errors.add_general(text("link-sale-error-too-many").with("count", LINES_MAX));
    }

    if errors.is_empty()
        && !chosen.is_empty()
        && let Some(product) = &new_product
    {
        ask_about_sum(&mut typed, product, &chosen, &mut errors);
    }

    if errors.is_empty() {
        match publish(&context, &typed, &chosen, new_product, ends_at).await {
            Ok(id) if typed.is_paid() => return Ok(Page::redirect(&format!("/studio/orders?drop={id}"))),
            Ok(id) => return Ok(Page::redirect(&format!("/studio/drops/{id}/share"))),
            Err(error) => explain(error, &typed, &chosen, &mut errors)?,
        }
    }
    render(&context, typed, errors).await
}

/// A name and a price beside chosen goods can mean a further item, or a label and a total for those goods. So this records
/// a question, unless the seller has seen what the link then costs.
fn ask_about_sum(typed: &mut Typed, product: &NewProduct, chosen: &[Chosen], errors: &mut FieldErrors) {
    let mut units: u64 = 1;
    let mut sum = product.price.clone();
    for Chosen { item, .. } in chosen {
        // The API refuses a drop with several currencies, and says so.
        let Some(price) = item.price.as_ref().filter(|price| price.currency == sum.currency) else { return };
        let quantity = item.stock.unwrap_or_default();
        units += quantity;
        sum.amount = sum.amount.saturating_add(price.amount.saturating_mul(quantity));
    }

    let seen = format!("{units} {}", sum.amount);
    if typed.get(SEEN) != seen {
        typed.set(SEEN, &seen);
        let question = text(if typed.is_paid() { "paid-sale-further-item" } else { "link-sale-further-item" });
        let question = question.with("name", product.name.as_str()).with("count", units);
        errors.add_general(question.with("sum", format::money(&sum)));
    }
}

/// Whether the seller taxes her parcels, and has said nothing about other orders. The API then asks for their rate.
fn lacks_general_tax(defaults: &DropDefaults) -> bool {
    defaults.tax_percent.is_none() && defaults.shipping_rates().iter().any(ShippingRate::has_own_tax)
}

/// The product for a name and a price, if either was typed.
fn new_product(typed: &Typed, errors: &mut FieldErrors) -> Option<NewProduct> {
    let (name, price) = (input::trim_invisible(typed.get("name")), typed.get("price"));
    if name.is_empty() && price.is_empty() {
        return None;
    }
    if name.is_empty() {
        errors.add("name", t("link-sale-error-name"));
    }
    if price.is_empty() {
        errors.add("price", t("link-sale-error-price"));
    }
    let price = errors.parsed("price", input::parse_amount(price, typed.get("currency")))?;

    // It is made for this sale, so nothing reaches the shelf if it is not paid for.
    Some(NewProduct::builder().name(name).price(price).draft(true).provisional(true).fresh(true).build())
}

/// The end of the chosen day. It does not depend on when the form arrives, so a second tap sends the same request.
fn ends_at(typed: &Typed, errors: &mut FieldErrors) -> Option<String> {
    let zone = typed.get("zone");
    let end_of = |day| input::parse_timestamp(&format!("{}T23:59", input::format_day(day)), Some(zone));
    let at = errors.parsed("until", input::parse_day(typed.get("until")).and_then(end_of))?;
    Some(moment_with_zone(at, zone))
}

/// Returns the id of the drop. Whether the goods are still there is left to the API, which first recognizes a second tap.
async fn publish(
    context: &RequestContext,
    typed: &Typed,
    chosen: &[Chosen],
    new_product: Option<NewProduct>,
    ends_at: Option<String>,
) -> Result<String, PageError> {
    let mut items: Vec<NewDropItem> = chosen.iter().map(|good| good.item.clone()).collect();
    let mut draft_id = None;
    if let Some(product) = new_product {
        let draft = context.api().request(op::CreateProduct::new(product)).idempotent_part("product").send().await?;
        items.push(NewDropItem::builder().sku(DEFAULT_SKU).stock(1).product_id(&draft.id).price(draft.price).build());
        draft_id = Some(draft.id);
    }

    let drop = new_drop(items, typed, typed.title_for(chosen), ends_at);
    let created = context.api().request(op::CreateDrop::new(drop)).idempotent().send().await;

    // After an outage the drop may exist, and the browser repeats the form.
    if let Some(id) = draft_id
        && matches!(&created, Err(PageError::Refused(problem)) if problem.status < 500)
    {
        drafts::discard(context, &id).await?;
    }
    Ok(created?.id)
}

fn new_drop(mut items: Vec<NewDropItem>, typed: &Typed, title: Option<&str>, ends_at: Option<String>) -> NewDrop {
    let ships = typed.ships();
    for index in 0..items.len() {
        if items[..index].iter().any(|earlier| earlier.sku == items[index].sku) {
            items[index].sku = format!("item-{}", index + 1);
        }
        items[index].no_shipping = !ships;
    }

    NewDrop::builder()
        .product_id(items[0].product_id.clone().unwrap_or_default())
        .maybe_price(items[0].price.clone())
        .maybe_title(title)
        .maybe_tax_percent(typed.tax_percent())
        .unlisted(true)
        .maybe_ships_to((!ships).then(Vec::new))
        .maybe_ends_at(ends_at)
        .maybe_outside_payment(typed.outside_payment())
        // What she has typed is what she has received.
        .maybe_tax_added(typed.is_paid().then_some(false))
        .items(items)
        .build()
}

fn explain(error: PageError, typed: &Typed, chosen: &[Chosen], errors: &mut FieldErrors) -> Result<(), PageError> {
    // The new product is the last item.
    let price_of = |index: usize| chosen.get(index).map_or("price".to_owned(), |good| goods::price_field(&good.key));
    let field_of = |pointer: &[&str]| match pointer {
        ["name" | "title"] => Some("name".to_owned()),
        ["tax_percent"] => Some("tax".to_owned()),
        ["ends_at"] => Some("until".to_owned()),
        ["outside_payment", name @ ("method" | "reference")] => Some((*name).to_owned()),
        ["ships_to", ..] => Some("delivery".to_owned()),
        ["price", ..] => Some(price_of(0)),
        ["items", index, "price" | "product_id", ..] => index.parse().ok().map(price_of),
        _ => None,
    };

    match error.code() {
        Some(code::SOLD_OUT) if typed.is_paid() => errors.add_general(t("paid-sale-error-gone")),
        Some(code::IDEMPOTENCY_KEY_REUSED) if typed.is_paid() => errors.add_general(t("paid-sale-error-sent-before")),
        Some(code::SOLD_OUT) => errors.add_general(t("link-sale-error-gone")),
        Some(code::IDEMPOTENCY_KEY_REUSED) => errors.add_general(t("link-sale-error-sent-before")),
        _ => errors.add_refusal(error, field_of)?,
    }
    Ok(())
}

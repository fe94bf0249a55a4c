//! One order: its address, payment and cancellation, and its timeline, which is updated live.

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::accounts::Role;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::{HowToPay, OrderStatus, PayOrder};
use livedrop_proto::rest::problem::code;
use livedrop_texts::Value;
use serde::Deserialize;

use super::checkout::Checkout;
use super::delivery::Delivery;
use super::names::NameLookup;
use super::receipt::has_receipt;
use super::timeline::{Step, may_be_charged, steps};
use crate::account::connect::ConnectParams;
use crate::address::{self, FIELDS, TypedAddress};
use crate::card_payments::{CardField, CardPayments};
use crate::error_page::PageError;
use crate::form::{EmptyForm, Form};
use crate::layout::{Frame, Page};
use crate::live::order_version;
use crate::product_image::ProductImage;
use crate::request_context::{RequestContext, random_token};
use crate::{format, seller, t};

#[derive(Template)]
#[template(path = "orders/show.html")]
struct OrderPage {
    frame: Frame,
    name: String,
    picture: String,
    order: Order,
    /// For live updates.
    version: String,
    fragment: OrderFragment,
    /// Whether browsers without scripts reload the page. It has no form then, which that would empty.
    reloads: bool,
    /// The address of Stripe's script.
    card_script: Option<&'static str>,
    /// A `mailto:` URL, if the seller has given an email address.
    seller_contact: Option<String>,
}

/// The part of the page that is updated.
#[derive(Template)]
#[template(path = "orders/fragment.html")]
pub struct OrderFragment {
    frame: Frame,
    order: Order,
    steps: Vec<Step>,
    title: &'static str,
    amount: String,
    /// The rest of the hold, which counts down.
    timer: Value,
    /// When the hold ends, in words, if that is more than an hour away.
    deadline: Option<Value>,
    /// The idempotency key of the payment.
    key: String,
    cards: &'static [TestCard],
    /// Stripe's card field, if the order can be paid with it.
    card_field: Option<CardField>,
    /// For Stripe's script while the bank asks the buyer.
    card_key: Option<&'static str>,
    /// The creator's account that Stripe's script acts on.
    stripe_account: Option<String>,
    /// What the card field sends about the buyer, as JSON.
    token_params: String,
    /// Whether a payment was declined and another card may be tried.
    was_declined: bool,
    /// Why the shop, and not the bank, has refused the card.
    refusal: Option<&'static str>,
    /// Whether it has ended, and the card may still have been charged.
    may_be_charged: bool,
    /// If it needs a parcel and is reserved or confirmed.
    delivery: Option<Delivery>,
    /// Whether it cannot be paid before the buyer gives an address.
    needs_address: bool,
    /// While it can be paid.
    checkout: Option<Checkout>,
    /// Whether it is reserved in a drop that is taken down, and so cannot be paid.
    is_taken_down: bool,
    has_receipt: bool,
}

/// A card of the test gateway.
pub struct TestCard {
    method: &'static str,
    number: &'static str,
    /// The id of a text.
    outcome: &'static str,
}

const TEST_CARDS: [TestCard; 6] = [
    TestCard { method: "pm_card_ok", number: "4242", outcome: "card-succeeds" },
    TestCard { method: "pm_card_slow", number: "5005", outcome: "card-succeeds-later" },
    TestCard { method: "pm_card_declined", number: "0002", outcome: "card-is-declined" },
    TestCard { method: "pm_card_insufficient_funds", number: "9995", outcome: "card-has-no-funds" },
    TestCard { method: "pm_card_timeout", number: "3184", outcome: "card-response-lost" },
    TestCard { method: "pm_card_shared", number: "1881", outcome: "card-is-shared" },
];

impl OrderFragment {
    pub async fn load(context: &RequestContext, order: Order) -> Result<Self, PageError> {
        let shows_delivery = matches!(order.status, OrderStatus::Reserved | OrderStatus::Confirmed);
        let delivery = match order.shipping.as_ref().filter(|_| shows_delivery) {
            Some(shipping) => Some(Delivery::load(context, &order, shipping).await?),
            None => None,
        };
        let needs_address = order.shipping.as_ref().is_some_and(|shipping| shipping.country.is_none());
        let can_be_paid = order.status == OrderStatus::Reserved && !needs_address;
        let checkout = if can_be_paid { Checkout::load(context, &order).await? } else { None };
        let is_taken_down = order.status == OrderStatus::Reserved
            && checkout.is_none()
            && context.api().get_optional(op::ReadDrop::new(&order.drop_id)).await?.is_none();
        let now = context.current_time();
        let was_declined = order.payment.as_ref().is_some_and(|payment| payment.declined.is_some());
        let decline_code = order.payment.as_ref().and_then(|payment| payment.declined.as_deref());
        let is_refused_here = matches!(decline_code, Some("card_limit_reached" | "card_required"));
        let refusal = is_refused_here.then(|| super::timeline::decline_reason(&order));
        let title = match order.status {
            OrderStatus::Reserved | OrderStatus::Failed if decline_code == Some("seller_unavailable") => {
                t("connect-order-title")
            }
            OrderStatus::Reserved if was_declined => t("order-your-card-declined"),
            OrderStatus::Reserved => t("order-held"),
            OrderStatus::Paying => t("order-awaits-bank"),
            OrderStatus::Confirmed if was_sent(&order) => t("order-under-way"),
            OrderStatus::Confirmed => t("order-is-confirmed"),
            OrderStatus::Failed => t("order-your-card-declined"),
            OrderStatus::Expired => t("order-has-expired"),
            OrderStatus::Cancelled => t("order-cancelled"),
            OrderStatus::Refunding => t("order-refunding"),
            OrderStatus::Refunded => t("order-refunded"),
        };
        let until = &order.hold_expires_at;
        let timer = format::timer(until, format::countdown(now, until));
        let deadline = format::deadline(now, until).map(|words| format::near_as(until, &words));
        let card_payments = context.card_payments();
        let stripe_account = match order.status {
            OrderStatus::Reserved | OrderStatus::Paying if card_payments.is_some() => context
                .api()
                .get_optional(op::ReadDrop::new(&order.drop_id))
                .await?
                .and_then(|drop| drop.stripe_account),
            _ => None,
        };
        let has_card_field = order.status == OrderStatus::Reserved && card_payments.is_some();
        let token_params =
            if has_card_field { super::payer::token_params(context, &order).await? } else { String::new() };
        Ok(OrderFragment {
            frame: context.frame(),
            token_params,
            steps: steps(&order, now),
            title,
            amount: format::money(&amount_of(&order)),
            timer,
            deadline,
            key: random_token(),
            cards: if context.uses_test_gateway() { &TEST_CARDS } else { &[] },
            card_field: card_payments.and_then(|cards| cards.field(&order.amount)),
            card_key: card_payments.map(CardPayments::key),
            stripe_account,
            was_declined,
            refusal,
            may_be_charged: may_be_charged(&order),
            delivery,
            needs_address,
            checkout,
            is_taken_down,
            has_receipt: has_receipt(&order),
            order,
        })
    }
}

/// What the page speaks of: the price, or what is being refunded. Parts may have been refunded before.
fn amount_of(order: &Order) -> Money {
    let refunds = order.payment.iter().flat_map(|payment| &payment.refunds);
    let open = refunds.filter(|refund| refund.done_at.is_none()).map(|refund| refund.amount.amount).sum();
    match order.status {
        OrderStatus::Refunding if open > 0 => Money { amount: open, ..order.amount.clone() },
        _ => order.amount.clone(),
    }
}

/// Whether a parcel of the order was sent.
pub fn was_sent(order: &Order) -> bool {
    order.shipping.as_ref().is_some_and(|shipping| shipping.shipped_at.is_some())
}

/// `site` is the page of a creator that has placed the order. Its key may be that of another buyer, who has used
/// this browser before. Then the visitor is asked to give it another one.
pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(site): Query<ConnectParams>,
) -> Result<Page, PageError> {
    match render_page(&context, &id, StatusCode::OK, None).await {
        Err(error) if error.code() == Some(code::NOT_FOUND) => {
            site.address().map(|address| Page::redirect(&address)).ok_or(error)
        }
        page => page,
    }
}

/// `refused` is an address that was typed, and the names of its wrong fields.
async fn render_page(
    context: &RequestContext,
    id: &str,
    status: StatusCode,
    refused: Option<(TypedAddress, Vec<String>)>,
) -> Result<Page, PageError> {
    let account = context.require_account()?;
    let order = context.api().get(op::ReadOrder::new(id)).await?;
    // The creator of the drop can read it, and finds it in the studio. This page is for those who pay.
    if account.role == Role::Creator && account.id != order.buyer_id {
        return Err(PageError::not_found());
    }
    let ids = [order.id.as_str()];
    let (names, product, fragment) = tokio::join!(
        NameLookup::load(context, &ids),
        context.api().get_optional(op::ReadProduct::new(&order.product_id)),
        OrderFragment::load(context, order.clone()),
    );
    let (product, mut fragment) = (product?, fragment?);
    let names = names?;
    let subject = format::percent_encode(&order.id);
    let seller_contact =
        names.seller_email(&order.id).map(|email| format!("{}?subject={subject}", seller::mailto(email)));
    let name = names.product(&order.id, product.as_ref().map_or("", |product| &product.name));
    let form = fragment.delivery.as_mut().and_then(|delivery| delivery.form.as_mut());
    if let Some((form, (typed, wrong))) = form.zip(refused) {
        form.refuse(typed, wrong);
    }
    // A product that is taken down cannot be read, and its orders stay.
    let picture = product.as_ref().map_or_else(|| ProductImage::unknown(&order.product_id), ProductImage::of).url(960);
    let may_be_paid = matches!(order.status, OrderStatus::Reserved | OrderStatus::Paying);
    let card_script = context.card_payments().filter(|_| may_be_paid).map(CardPayments::script);
    let reloads = matches!(order.status, OrderStatus::Paying | OrderStatus::Refunding);
    let version = order_version(&order);
    let frame = context.frame();
    let page = OrderPage { frame, version, name, picture, order, fragment, reloads, seller_contact, card_script };
    Page::render_with_status(status, &page)
}

/// Sets the address, which may change what the order costs.
pub async fn set_address(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<TypedAddress>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let wrong = match address::request_body(&typed) {
        Ok(body) => {
            let call = context.api().request(op::SetOrderAddress::new(&id, body));
            match call.send().await {
                Err(PageError::Refused(problem)) if !address::refused_fields(&problem).is_empty() => {
                    address::refused_fields(&problem)
                }
                answer => return back_to_order(&id, answer),
            }
        }
        Err(wrong) => wrong,
    };
    render_page(&context, &id, StatusCode::UNPROCESSABLE_ENTITY, Some((typed, wrong))).await
}

#[derive(Deserialize)]
pub struct PaymentForm {
    key: String,
    payment_method: String,
}

pub async fn pay(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<PaymentForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let pay = PayOrder { payment_method: form.payment_method };
    let pay = op::PayOrder::new(&id, pay).with_query(HowToPay { hold_on_decline: Some(true) });
    let call = context.api().request(pay).idempotency_key(&form.key);
    back_to_order(&id, call.send().await)
}

pub async fn cancel(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    back_to_order(&id, context.api().request(op::CancelOrder::new(&id)).send().await)
}

/// The address of a form, opened as a page.
pub async fn back(Path(id): Path<String>) -> Page {
    Page::redirect(&format!("/orders/{id}"))
}

/// Redirects to the order. When its status has changed in the meantime, the page shows that.
fn back_to_order(id: &str, answer: Result<Order, PageError>) -> Result<Page, PageError> {
    let shown = [code::WRONG_STATUS, code::HOLD_ENDED, code::ADDRESS_REQUIRED];
    match answer {
        Err(error) if !error.code().is_some_and(|code| shown.contains(&code)) => Err(error),
        _ => Ok(Page::redirect(&format!("/orders/{id}"))),
    }
}

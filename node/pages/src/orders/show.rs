//! The page of an order: its checkout while it is reserved, then its status, which is updated live.

use askama::Template;
use axum::extract::{Path, Query};
use http::header::ACCEPT_LANGUAGE;
use http::{HeaderMap, StatusCode};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::accounts::Role;
use livedrop_proto::rest::models::{Drop, Order, Shipment};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::orders::{OrderStatus, PaymentStatus};
use livedrop_proto::rest::problem::code;
use livedrop_translations::Value;
use serde::Deserialize;

use super::cart::{self, Cart};
use super::checkout::{Checkout, Refusal, likely_countries};
use super::confirmation::Confirmation;
use super::discount::{self, CodeField};
use super::draft::Draft;
use super::input::{CART, CONTENTS, DISCOUNT, Input, RATES, TOTAL};
use super::lines::{LineView, Pictures, is_partly_withdrawn, photo_shape};
use super::names::NameLookup;
use super::payment_method::PaymentMethod;
use super::receipt::has_receipt;
use super::reserve_again;
use super::still_to_pay::StillToPay;
use super::sums::Sums;
use super::timeline::{Step, decline_reason, is_by_card, may_be_charged, steps, was_declined};
use crate::account::connect::ConnectParams;
use crate::drop_page::{OfferNote, TileShape};
use crate::live::order_version;
use crate::orders::card_payments::CardPayments;
use crate::render::format;
use crate::render::html::{HtmlText, t};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::actions::Prompt;
use crate::views::seller;

/// An order with more lines lists them with small photos, so that its total stays near.
const LARGE_PHOTOS_MAX: usize = 4;

#[derive(Template)]
#[template(path = "orders/show.html")]
struct OrderPage {
    frame: Frame,
    /// For live updates.
    version: String,
    fragment: OrderFragment,
    /// Whether browsers without scripts reload the page. It has no form then, which that would empty.
    reloads: bool,
    /// Whether it has a checkout, or may get one again after a decline.
    may_have_checkout: bool,
    /// The URL of Stripe's script.
    card_script: Option<&'static str>,
}

/// The part of the page that is updated.
#[derive(Template)]
#[template(path = "orders/order.html")]
pub struct OrderFragment {
    frame: Frame,
    order: Order,
    reference: String,
    title: HtmlText,
    /// Where the buyer stands, if the order was offered by a waiting room, a draw or a waitlist.
    offer: Option<OfferNote>,
    /// The name of the product, or of the drop.
    name: String,
    lines: Vec<LineView>,
    photo_shape: TileShape,
    sums: Sums,
    /// Why the last form has not done what it asked for.
    refusal: Option<String>,
    /// Whether the lines have changed since the buyer saw them, and no refusal says so.
    has_new_lines: bool,
    /// Names the items that were added or removed since.
    line_changes: String,
    /// The same for postage or tax that has changed the total.
    has_new_rates: bool,
    /// Absent if the drop cannot be read.
    creator_id: Option<String>,
    total: String,
    /// What is being refunded, or was.
    refund: String,
    /// The rest of the hold, which counts down.
    timer: Value,
    /// While it can be paid or reserved again. A reserved order has none if its drop is taken down, or has `own_checkout`.
    checkout: Option<Checkout>,
    /// Whether the drop is paid in its seller's checkout. The shop then does not know what the buyer was charged.
    has_own_checkout: bool,
    /// Where a reserved order is paid then.
    own_checkout: Option<String>,
    /// Why the last payment was declined, if another card may be tried.
    decline: Option<&'static str>,
    confirmation: Option<Confirmation>,
    still_to_pay: Vec<StillToPay>,
    /// While the bank asks the buyer: Stripe's key, and the creator's account that its script acts on.
    card_key: Option<&'static str>,
    stripe_account: Option<String>,
    /// Whether it has ended, and the card may still have been charged.
    may_be_charged: bool,
    has_receipt: bool,
    is_taken_down: bool,
    /// A `mailto:` URL, if the seller has given an email address.
    seller_contact: Option<String>,
    steps: Vec<Step>,
}

impl askama::filters::HtmlSafe for OrderFragment {}

impl OrderFragment {
    pub async fn load(context: &RequestContext, order: Order, input: Input) -> Result<Self, PageError> {
        let (api, ids) = (context.api(), [order.id.as_str()]);
        // A drop that is taken down cannot be read, and its orders stay.
        let (names, drop) =
            tokio::join!(NameLookup::load(context, &ids), api.get_optional(op::ReadDrop::new(&order.drop_id)));
        let (names, drop) = (names?, drop?);
        let lines = Pictures::of(&drop).views(&order.drop_id, &names.lines(&order));
        let has_new_lines = input.field(CART).is_some_and(|shown| shown != cart::version(&order));
        let line_changes = match (input.field(CONTENTS), &drop) {
            (Some(shown), Some(drop)) if has_new_lines => cart::describe_changes(shown, &order, drop),
            _ => String::new(),
        };
        let shown_rates = input.field(RATES).map(str::to_owned).zip(input.number(TOTAL));
        let shown_discount = input.field(DISCOUNT).map(str::to_owned);
        let refusal = input.refusal.clone();
        let own_checkout = drop.as_ref().and_then(|drop| drop.checkout_url_of(&order.id));
        let (checkout, confirmation) = match (order.status, &drop) {
            (OrderStatus::Reserved, _) if own_checkout.is_some() => (None, None),
            (status, Some(drop)) if status == OrderStatus::Reserved || reserve_again::is_offered(&order, drop) => {
                (Some(Checkout::load(context, &order, drop, &names, &lines, input).await?), None)
            }
            (OrderStatus::Confirmed, _) => {
                // Only its own form may fill in a paid order's address, and not what is left of a checkout.
                let is_own_form = context.is_form() && input.field(TOTAL).is_none();
                let input = if is_own_form { input } else { Input::default() };
                (None, Some(Confirmation::load(context, &order, drop.as_ref(), input).await?))
            }
            _ => (None, None),
        };

        let has_new_rates = match (&checkout, shown_rates) {
            (Some(now), Some((rates, total))) => {
                !has_new_lines && now.lost_country.is_none() && now.rates_version != rates && now.total.amount != total
            }
            _ => false,
        };
        let code_field = checkout.as_ref().map(|checkout| &checkout.code_field);
        let has_new_discount = code_field.zip(shown_discount).is_some_and(|(now, shown)| now.applied() != shown);
        let refusal = match refusal {
            // A pick from the waitlist has joined the order between the check of its lines and the payment.
            Some(Refusal::NewTotal) if has_new_lines => Some(Refusal::NewLines),
            Some(Refusal::NewTotal) if has_new_rates => Some(Refusal::NewRates),
            Some(Refusal::NewTotal) if has_new_discount => Some(discount_refusal(code_field)),
            Some(Refusal::NewDiscount) => Some(discount_refusal(code_field)),
            other => other,
        };
        let sums = match &checkout {
            Some(checkout) => checkout.sums.clone(),
            None => Sums::load(context, &order).await?,
        };

        let still_to_pay = if checkout.is_none() { StillToPay::load(context, &order).await } else { Vec::new() };
        let is_reserved = order.status == OrderStatus::Reserved;
        let offer = match &drop {
            // After a failed payment, a pick that was lost earlier would read as its result.
            Some(drop) if is_reserved && !was_declined(&order) => OfferNote::load(context, drop, &order.id).await,
            _ => None,
        };
        let (now, until) = (context.current_time(), &order.hold_expires_at);
        let reference = order_reference(&order.id);
        let contact = |email| format!("{}?subject={reference}", seller::mailto(email));
        let total = format::money(checkout.as_ref().map_or(&order.amount, |checkout| &checkout.total));
        let is_taken_down = drop.as_ref().is_none_or(|drop| drop.taken_down || Cart::new(&order, drop).is_blocked());
        // The hold goes on, but it is no promise while the order cannot be paid.
        let is_unavailable = is_reserved && is_taken_down;
        let has_own_checkout = names.has_own_checkout(&order.id);
        let steps = if is_unavailable { Vec::new() } else { steps(&order, has_own_checkout, now) };
        Ok(OrderFragment {
            frame: context.frame(),
            title: if is_unavailable {
                t("order-unavailable")
            } else {
                title(&order, checkout.as_ref(), offer.as_ref())
            },
            offer,
            name: names.product(&order.id, drop.as_ref().map_or("", Drop::name)),
            photo_shape: photo_shape(context, &lines),
            lines,
            sums,
            refusal: refusal.as_ref().map(|refusal| refusal.message(&total, &line_changes)),
            line_changes,
            has_new_lines: has_new_lines && refusal.is_none(),
            has_new_rates: has_new_rates && refusal.is_none(),
            creator_id: drop.as_ref().map(|drop| drop.creator_id.clone()),
            total,
            refund: format::money(&refund_amount(&order)),
            timer: format::time_left(now, until),
            decline: (is_reserved && was_declined(&order) && refusal.is_none()).then(|| decline_reason(&order)),
            card_key: context.card_payments().map(CardPayments::key),
            is_taken_down,
            stripe_account: drop.and_then(|drop| drop.stripe_account),
            may_be_charged: may_be_charged(&order),
            has_receipt: has_receipt(&order),
            seller_contact: names.seller_email(&order.id).map(contact),
            has_own_checkout,
            own_checkout: if is_reserved && !is_taken_down { own_checkout } else { None },
            steps,
            checkout,
            confirmation,
            still_to_pay,
            reference,
            order,
        })
    }

    /// The step that the order has reached, with which the title of the page begins.
    pub fn step_title(&self) -> HtmlText {
        let can_be_paid = self.order.status == OrderStatus::Reserved && self.checkout.is_some();
        if can_be_paid && !was_declined(&self.order) { t("checkout-page-title") } else { self.title.clone() }
    }

    /// The rest of that title, for a live update.
    pub fn title_suffix(&self) -> String {
        format!("{} · {}", self.name, self.frame.branding().name())
    }

    /// The URL of the order's page, or of something under it.
    fn url(&self, rest: &str) -> String {
        format!("/orders/{}{rest}", self.order.id)
    }

    /// Empty if the order was shipped in one piece.
    fn contents(&self, shipment: &Shipment) -> String {
        super::lines::list_units(&self.lines, |line| super::lines::units_in(&shipment.lines, line))
    }

    /// What follows in another parcel.
    fn rest(&self) -> Option<String> {
        is_partly_sent(&self.order).then(|| super::lines::list_units(&self.lines, |line| line.units_to_deliver()))
    }

    fn drop_url(&self) -> String {
        format!("/drops/{}", self.order.drop_id)
    }

    /// Where the buttons of a line are posted.
    fn line_url(&self, sku: &str) -> String {
        self.url(&format!("/lines?sku={}", format::percent_encode(sku)))
    }

    /// A notice for some units can be followed by one for others.
    fn can_withdraw_more(&self) -> bool {
        !is_withdrawn(&self.order)
    }

    fn is_email_undeliverable(&self) -> bool {
        self.confirmation.as_ref().and_then(|it| it.email.as_ref()).is_some_and(|email| email.undeliverable)
    }

    /// Where the checkout is posted, unless its pay button says otherwise.
    fn form_action(&self) -> String {
        let has_fields =
            self.checkout.as_ref().is_some_and(|checkout| checkout.has_delivery() || checkout.awaits_code());
        self.url(if has_fields { "/address" } else { "/pay" })
    }

    /// The label of the button that leads on, while a payment waits at a bank or in a payment app.
    fn way_to_bank(&self) -> Option<HtmlText> {
        let method = self.order.payment_method.as_ref().filter(|method| method.redirects)?;
        let needs_buyer = self.order.payment.as_ref()?.status == PaymentStatus::RequiresAction;
        needs_buyer.then(|| t("method-continue").with("method", method.name.as_str()))
    }

    fn has_few_lines(&self) -> bool {
        self.lines.len() <= LARGE_PHOTOS_MAX
    }
}

/// Says what the discount code does to a total that the buyer has not seen.
fn discount_refusal(field: Option<&CodeField>) -> Refusal {
    match field {
        Some(field) if field.applied().is_empty() => {
            Refusal::LostCode(field.explanation().unwrap_or(crate::t("discount-gone")).to_owned())
        }
        _ => Refusal::NewDiscount,
    }
}

pub(super) fn title(order: &Order, checkout: Option<&Checkout>, offer: Option<&OfferNote>) -> HtmlText {
    let declined = if is_by_card(order) { t("order-your-card-declined") } else { t("method-not-completed") };

    match order.status {
        OrderStatus::Reserved | OrderStatus::Failed if super::timeline::is_not_the_cards_fault(order) => {
            t("connect-order-title")
        }
        OrderStatus::Reserved if was_declined(order) => declined,
        OrderStatus::Reserved if checkout.is_none() => t("order-held"),
        OrderStatus::Reserved => offer.map_or(t("checkout-title"), |offer| offer.headline.clone()),
        OrderStatus::Paying => paying_title(order),
        OrderStatus::Confirmed if is_partly_sent(order) => t("order-has-partly-shipped"),
        OrderStatus::Confirmed if was_sent(order) => t("order-has-shipped"),
        OrderStatus::Confirmed if super::pickup::is_collected(order) => t("pickup-order-collected"),
        OrderStatus::Confirmed if is_withdrawn(order) => t("sales-event-withdrawn"),
        OrderStatus::Confirmed => t("order-is-confirmed"),
        OrderStatus::Failed => declined,
        OrderStatus::Expired => t("order-has-expired"),
        OrderStatus::Cancelled => t("order-cancelled"),
        OrderStatus::Refunding | OrderStatus::Refunded if order.paid_late.is_some() => t("late-title"),
        OrderStatus::Refunding => t("order-refunding"),
        OrderStatus::Refunded => t("order-refunded"),
    }
}

/// Names a bank or a payment app only while it is known to have the payment. Otherwise the gateway may not even have been
/// reached.
fn paying_title(order: &Order) -> HtmlText {
    match (order.payment.as_ref().map(|payment| payment.status), &order.payment_method) {
        (Some(PaymentStatus::RequiresAction), Some(method)) => t("method-waiting").with("method", method.name.as_str()),
        (Some(PaymentStatus::RequiresAction), None) => t("order-awaits-bank"),
        (Some(PaymentStatus::Cancelling), _) => t("method-cancelling"),
        _ => t("order-processing"),
    }
}

/// The refunds in progress, or else the whole amount. Parts may have been refunded before.
fn refund_amount(order: &Order) -> Money {
    let refunds = order.payment.iter().flat_map(|payment| &payment.refunds);
    let open = refunds.filter(|refund| refund.done_at.is_none()).map(|refund| refund.amount.amount).sum();
    match order.status {
        OrderStatus::Refunding if open > 0 => Money { amount: open, ..order.amount.clone() },
        _ => order.amount.clone(),
    }
}

/// Whether the buyer has withdrawn from the whole order.
pub fn is_withdrawn(order: &Order) -> bool {
    order.withdrawn_at.is_some() && !is_partly_withdrawn(&order.lines)
}

/// Whether a part of the order was shipped.
pub fn was_sent(order: &Order) -> bool {
    order.shipping.as_ref().is_some_and(|shipping| shipping.shipped_at.is_some())
}

/// Whether a parcel was sent, and another one follows.
pub fn is_partly_sent(order: &Order) -> bool {
    was_sent(order) && awaits_parcel(order)
}

/// Whether a unit of the order is still to be shipped.
pub fn awaits_parcel(order: &Order) -> bool {
    order.shipping.is_some() && order.lines.iter().any(|line| line.units_to_deliver() > 0)
}

#[derive(Deserialize)]
pub struct CheckoutParams {
    country: Option<String>,
    /// `pickup` or `shipping`.
    delivery: Option<String>,
    /// A sealed [`Prompt`].
    prompt: Option<String>,
    /// Present after a sign-in that has cost the order units.
    reduced: Option<String>,
}

/// `site` is the page of a creator that has placed the order. Its key may belong to another buyer, who has used this
/// browser before. Then the visitor is asked to give it another one.
pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(site): Query<ConnectParams>,
    Query(CheckoutParams { country, delivery, prompt, reduced }): Query<CheckoutParams>,
    headers: HeaderMap,
) -> Result<Page, PageError> {
    let languages = headers.get(ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let wants_pickup = delivery.map(|delivery| delivery == "pickup");
    let draft = Draft::read(&headers, &id);
    let prompt = match prompt {
        // The draft has a later answer.
        Some(sealed) if context.lacks_address() && !draft.has_email() => Prompt::open(&context, &sealed),
        _ => None,
    };
    let refusal = reduced.map(|_| Refusal::Other(crate::t("checkout-reduced").to_owned()));
    let mut input = Input {
        country,
        wants_pickup,
        prompt,
        refusal,
        likely_countries: likely_countries(languages),
        ..Input::default()
    };
    input.add_draft(&context, &draft);

    match open(&context, &id, input).await {
        Err(error) if error.code() == Some(code::NOT_FOUND) => match site.address() {
            Some(address) => Ok(Page::redirect(&address)),
            None => super::elsewhere::explain(&context, &id).await,
        },
        Err(PageError::SignInRequired) if site.address().is_none() => super::elsewhere::explain(&context, &id).await,
        page => page,
    }
}

async fn open(context: &RequestContext, id: &str, mut input: Input) -> Result<Page, PageError> {
    let cookie = discount::bring_along(context, id, &mut input).await?;
    let page = render_page(context, id, StatusCode::OK, input).await?;
    Ok(cookie.into_iter().fold(page, Page::with_cookie))
}

pub(super) async fn render_page(
    context: &RequestContext,
    id: &str,
    status: StatusCode,
    input: Input,
) -> Result<Page, PageError> {
    let account = context.require_account()?;
    let order = context.api().get(op::ReadOrder::new(id)).await?;
    // The creator of the drop can read it, and finds it in the studio. This page is for those who pay.
    if account.role == Role::Creator && account.id != order.buyer_id {
        return Err(PageError::not_found());
    }
    let is_open = matches!(order.status, OrderStatus::Reserved | OrderStatus::Paying);
    let fragment = OrderFragment::load(context, order, input).await?;
    let may_be_paid = is_open && fragment.own_checkout.is_none();
    let frame = super::frame::of_creator(context, fragment.creator_id.as_deref()).await;
    let page = OrderPage {
        frame,
        version: order_version(&fragment.order),
        reloads: matches!(fragment.order.status, OrderStatus::Paying | OrderStatus::Refunding),
        may_have_checkout: may_be_paid || fragment.checkout.is_some(),
        card_script: context.card_payments().filter(|_| may_be_paid).map(CardPayments::script),
        fragment,
    };
    Page::render_with_status(status, &page)
}

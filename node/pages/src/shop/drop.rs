//! A drop's page: buying, entering its draw, joining or leaving the waiting list, and the code of early access.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::draws::{EnterDraw, Unlock};
use livedrop_proto::rest::drops::{DropStatus, Item, ReadDrop};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::PlaceOrder;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::search::{SearchProducts, SearchSort};
use livedrop_proto::rest::waitlist::{JoinWaitlist, WaitlistPlace};
use serde::Deserialize;

use super::card::ProductCard;
use crate::error_page::PageError;
use crate::form::{EmptyForm, Form};
use crate::layout::{Frame, Page};
use crate::link_preview::LinkPreview;
use crate::purchase_panel::PurchasePanel;
use crate::request_context::RequestContext;
use crate::seller::SellerView;
use crate::{format, live, sale_terms, t};

#[derive(Template)]
#[template(path = "shop/drop.html")]
struct DropPage {
    frame: Frame,
    preview: LinkPreview,
    panel: PurchasePanel,
    /// Units that the creator does not sell.
    set_aside: u64,
    /// Where it is sent and for how much; empty if it needs no parcel.
    postage: String,
    /// The day by which it is sent, and why that was moved.
    ships_by: Option<String>,
    delay_reason: Option<String>,
    seller: Option<SellerView>,
    /// What the limit applies to.
    checks: Option<String>,
    refused: Refusal,
    /// More products of the same creator.
    cards: Vec<ProductCard>,
    live: Option<String>,
}

/// Why a form was refused, and what can be done about it; the default if none was.
#[derive(Default)]
struct Refusal {
    text: String,
    /// Whether the visitor's address is not confirmed.
    needs_address: bool,
    needs_code: bool,
    /// The purchase that came too late.
    sold_out: Option<PurchaseForm>,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let drop = load_drop(&context, &id).await?;
    if let Some(main_id) = crate::early_access::opened_main_drop(&context, &drop).await {
        return Ok(Page::redirect(&format!("/drops/{main_id}")));
    }
    render_page(&context, drop, StatusCode::OK, Refusal::default()).await
}

/// A drop as this node knows it, so that it can also be seen without a majority. One that this node does not know may be
/// new.
pub async fn load_drop(context: &RequestContext, id: &str) -> Result<Drop, PageError> {
    let local = op::ReadDrop::new(id).with_query(ReadDrop::new(Some(Consistency::Local)));
    match context.api().get_optional(local).await? {
        Some(drop) => Ok(drop),
        None => context.api().get(op::ReadDrop::new(id)).await,
    }
}

/// The address of a form, opened as a page.
pub async fn back(Path(id): Path<String>) -> Page {
    Page::redirect(&format!("/drops/{id}"))
}

async fn render_page(
    context: &RequestContext,
    drop: Drop,
    status: StatusCode,
    refused: Refusal,
) -> Result<Page, PageError> {
    let newest = SearchProducts {
        creator_id: Some(drop.creator_id.clone()),
        sort: Some(SearchSort::Newest),
        limit: Some(5),
        ..SearchProducts::default()
    };
    let others = op::SearchProducts::new().with_query(newest);
    let (panel, others) = tokio::join!(PurchasePanel::load(context, &drop), context.api().get(others));
    let panel = PurchasePanel { needs_code: refused.needs_code, ..panel? };
    let others = others.map(|page| page.items).unwrap_or_default();
    let others = others.iter().filter(|found| found.id != panel.product_id).take(4);
    let cards: Vec<ProductCard> = others.map(|found| ProductCard::new(found, context.now())).collect();
    let shown = [drop.id.as_str()].into_iter();
    let live = live::stream_url(shown.chain(cards.iter().filter_map(ProductCard::open_drop_id)));
    let page = DropPage {
        frame: context.frame(),
        preview: LinkPreview::for_drop(context.branding(), &drop, &panel, context.now()),
        panel,
        seller: SellerView::of(&drop),
        set_aside: drop.set_aside.unwrap_or_default(),
        checks: crate::checks::describe(&drop),
        postage: sale_terms::postage_list(&drop.ships_to),
        ships_by: drop.ships_by.map(|day| format::day(context.now(), &day)),
        delay_reason: drop.delay_reason,
        refused,
        cards,
        live,
    };
    Page::render_with_status(status, &page)
}

#[derive(Deserialize)]
pub struct PurchaseForm {
    pub key: String,
    #[serde(default)]
    sku: Option<String>,
    #[serde(default)]
    quantity: Option<u32>,
}

impl PurchaseForm {
    /// The body of the request. The API recognizes a purchase by it.
    pub fn order(&self, drop_id: &str) -> PlaceOrder {
        let quantity = self.quantity.unwrap_or(1);
        PlaceOrder { drop_id: drop_id.to_owned(), sku: self.sku.clone(), quantity, payment_method: None }
    }

    /// Whether the drop still sells what was asked for, only not as many.
    fn is_too_large(&self, drop: &Drop) -> bool {
        let is_meant = |item: &&Item| self.sku.as_ref().is_none_or(|sku| *sku == item.sku);
        let left = drop.items.iter().filter(is_meant).map(|item| item.available).sum::<u64>();
        drop.status == DropStatus::Live && left > 0 && left < u64::from(self.quantity.unwrap_or(1))
    }
}

/// Places an order, which holds the units, and redirects to its checkout.
pub async fn buy(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<PurchaseForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let call = context.api().request(op::PlaceOrder::new(form.order(&id))).idempotency_key(&form.key);
    match call.send().await {
        Ok(order) => Ok(Page::redirect(&format!("/orders/{}", order.id))),
        Err(error) => render_refusal(&context, &id, error, Some(form)).await,
    }
}

/// Shows the drop's current state with the reason why the form was refused.
async fn render_refusal(
    context: &RequestContext,
    id: &str,
    error: PageError,
    purchase: Option<PurchaseForm>,
) -> Result<Page, PageError> {
    let about_the_drop = [
        code::SOLD_OUT,
        code::LIMIT_REACHED,
        code::MAILBOX_LIMIT_REACHED,
        code::TOO_MANY_UNPAID_HOLDS,
        code::DROP_PAUSED,
        code::DROP_ENDED,
        code::DROP_NOT_OPEN,
        code::INVALID_REQUEST,
        code::UNITS_AVAILABLE,
        code::ALREADY_WAITING,
        code::LINE_FULL,
        code::EMAIL_NOT_VERIFIED,
        code::DRAW_ONLY,
        code::DRAW_CLOSED,
        code::ACCESS_NEEDED,
    ];
    let problem = match error {
        PageError::Refused(problem) if about_the_drop.contains(&problem.code.as_str()) => problem,
        error => return Err(error),
    };
    let drop = load_drop(context, id).await?;
    let refused = match purchase.filter(|_| problem.code == code::SOLD_OUT) {
        // There is no waiting list yet, and nothing to explain.
        Some(purchase) if purchase.is_too_large(&drop) => Refusal { text: problem.detail, ..Refusal::default() },
        sold_out => Refusal {
            needs_address: problem.code == code::EMAIL_NOT_VERIFIED,
            needs_code: problem.code == code::ACCESS_NEEDED,
            sold_out,
            text: PageError::Refused(problem).message(),
        },
    };
    render_page(context, drop, StatusCode::CONFLICT, refused).await
}

/// Enters the draw.
pub async fn enter(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<EntryForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let entry = EnterDraw { sku: form.sku, quantity: form.quantity };
    let call = context.api().request(op::EnterDraw::new(&id, entry));
    match call.send().await {
        Ok(_) => Ok(Page::redirect(&format!("/drops/{id}"))),
        Err(error) => render_refusal(&context, &id, error, None).await,
    }
}

/// Leaves the draw.
pub async fn quit(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    match context.api().request(op::LeaveDraw::new(&id)).execute().await {
        Ok(()) => Ok(Page::redirect(&format!("/drops/{id}"))),
        Err(error) => render_refusal(&context, &id, error, None).await,
    }
}

#[derive(Deserialize)]
pub struct CodeForm {
    code: String,
}

/// Opens a drop for a visitor who knows its code.
pub async fn unlock(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<CodeForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let call = context.api().request(op::UnlockDrop::new(&id, Unlock { code: form.code }));
    match call.execute().await {
        Ok(()) => Ok(Page::redirect(&format!("/drops/{id}"))),
        Err(error) => {
            let why = match error.code() {
                Some(code::INVALID_REQUEST) => t("drop-wrong-code"),
                Some(code::TOO_MANY_REQUESTS) => t("sign-in-too-often"),
                _ => return Err(error),
            };
            let refused = Refusal { text: why.to_owned(), needs_code: true, ..Refusal::default() };
            render_page(&context, load_drop(&context, &id).await?, StatusCode::UNPROCESSABLE_ENTITY, refused).await
        }
    }
}

/// What a visitor wants of a drop that is drawn or sold out.
#[derive(Deserialize)]
pub struct EntryForm {
    #[serde(default)]
    sku: Option<String>,
    #[serde(default)]
    quantity: Option<u32>,
}

pub async fn wait(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<EntryForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let join = JoinWaitlist { sku: form.sku, quantity: form.quantity };
    let call = context.api().request(op::JoinWaitlist::new(&id, join));
    match call.send().await {
        // Units became available at that moment.
        Ok(WaitlistPlace { order_id: Some(order), .. }) => Ok(Page::redirect(&format!("/orders/{order}"))),
        Ok(_) => Ok(Page::redirect(&format!("/drops/{id}"))),
        Err(error) => render_refusal(&context, &id, error, None).await,
    }
}

pub async fn leave(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    context.api().request(op::LeaveWaitlist::new(&id)).execute().await?;
    Ok(Page::redirect(&format!("/drops/{id}")))
}

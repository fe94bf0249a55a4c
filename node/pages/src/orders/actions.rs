//! The forms of an order's page: address or pickup, payment and cancellation.

use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::{ExpectedAmount, HowToPay, OrderStatus, PayOrder};
use livedrop_proto::rest::problem::code;

use super::checkout::Input;
use super::pickup;
use super::show::render_page;
use crate::address::{self, TypedAddress};
use crate::error_page::PageError;
use crate::form::{EmptyForm, Form};
use crate::layout::Page;
use crate::request_context::RequestContext;

/// Saves the address or the pickup. With the field `update` it shows the form for the selected country instead, and
/// with `check` it only checks the address, which the script does before it asks Stripe for a token.
pub async fn set_address(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<TypedAddress>,
) -> Result<Page, PageError> {
    context.require_account()?;
    if typed.contains_key("update") {
        let input = Input { typed: Some((typed, Vec::new())), ..Input::default() };
        return render_page(&context, &id, StatusCode::OK, input).await;
    }
    let wrong = match typed.contains_key("check") {
        true => address::parse(&typed).err().unwrap_or_default(),
        false => match save_address(&context, &id, &typed).await {
            Ok(wrong) => wrong,
            Err(error) => return back_to_order(&id, Err(error)),
        },
    };
    if wrong.is_empty() { Ok(to_order(&id)) } else { ask_again(&context, &id, typed, wrong).await }
}

/// Saves the address, if the form has one, and pays the total that the form has shown.
pub async fn pay(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<TypedAddress>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let field = |name: &str| typed.get(name).cloned().ok_or_else(|| PageError::InvalidForm(format!("no `{name}`")));
    let (key, payment_method) = (field("key")?, field("payment_method")?);
    let has_address = typed.contains_key("country") || pickup::is_submitted(&typed);
    // Forms of earlier versions have neither an address nor a total.
    let total = match has_address || typed.contains_key("total") {
        true => Some(field("total")?.parse::<u64>().map_err(|error| PageError::InvalidForm(error.to_string()))?),
        false => None,
    };
    if has_address {
        // A form that is sent again, as after the back button, must not change the address of a paid order.
        if context.api().get(op::ReadOrder::new(&id)).await?.status != OrderStatus::Reserved {
            return Ok(to_order(&id));
        }
        match save_address(&context, &id, &typed).await {
            Ok(wrong) if wrong.is_empty() => {}
            Ok(wrong) => return ask_again(&context, &id, typed, wrong).await,
            Err(error) => return back_to_order(&id, Err(error)),
        }
    }
    let pay = op::PayOrder::new(&id, PayOrder { payment_method })
        .with_query(HowToPay { hold_on_decline: Some(true) })
        .with_extra_query(total.map(ExpectedAmount::new).unwrap_or_default());
    match context.api().request(pay).idempotency_key(&key).send().await {
        Err(error) if error.code() == Some(code::AMOUNT_CHANGED) => {
            let typed = has_address.then_some((typed, Vec::new()));
            let input = Input { typed, has_new_total: true, ..Input::default() };
            render_page(&context, &id, StatusCode::CONFLICT, input).await
        }
        result => back_to_order(&id, result),
    }
}

pub async fn cancel(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    back_to_order(&id, context.api().request(op::CancelOrder::new(&id)).send().await)
}

/// The URL of a form, opened as a page.
pub async fn back(Path(id): Path<String>) -> Page {
    to_order(&id)
}

/// Returns the names of the wrong fields, or none if the address or the pickup was saved.
async fn save_address(context: &RequestContext, id: &str, typed: &TypedAddress) -> Result<Vec<String>, PageError> {
    if pickup::is_submitted(typed) {
        return pickup::save(context, id, typed).await;
    }
    let address = match address::parse(typed) {
        Ok(address) => address,
        Err(wrong) => return Ok(wrong),
    };
    match context.api().request(op::SetOrderAddress::new(id, address)).execute().await {
        Err(PageError::Refused(problem)) if !address::refused_fields(&problem).is_empty() => {
            Ok(address::refused_fields(&problem))
        }
        result => result.map(|()| Vec::new()),
    }
}

async fn ask_again(
    context: &RequestContext,
    id: &str,
    typed: TypedAddress,
    wrong: Vec<String>,
) -> Result<Page, PageError> {
    let input = Input { typed: Some((typed, wrong)), ..Input::default() };
    render_page(context, id, StatusCode::UNPROCESSABLE_ENTITY, input).await
}

fn to_order(id: &str) -> Page {
    Page::redirect(&format!("/orders/{id}"))
}

/// Redirects to the order. If its status has changed in the meantime, the page shows that.
fn back_to_order(id: &str, result: Result<Order, PageError>) -> Result<Page, PageError> {
    let shown = [code::WRONG_STATUS, code::HOLD_ENDED, code::ADDRESS_REQUIRED];
    match result {
        Err(error) if !error.code().is_some_and(|code| shown.contains(&code)) => Err(error),
        _ => Ok(to_order(id)),
    }
}

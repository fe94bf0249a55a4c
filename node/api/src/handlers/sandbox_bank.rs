//! The sandbox's pretend bank. As at a real one, whoever has the link to a payment can approve it.

use axum::extract::{Path, State};
use livedrop_domain::books::payments::{self, Gateway};
use livedrop_domain::books::sandbox::{self, IntentId};
use livedrop_domain::{OrderId, View};
use livedrop_payments::redirect::catch_up;
use livedrop_proto::rest::payment_methods::{SandboxBankDecision, SandboxBankPayment};
use livedrop_serializers::format;
use livedrop_serializers::payment_methods::method_shape;

use crate::body::Json;
use crate::context::Context;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency};

/// Read a payment at the pretend bank.
pub async fn read(
    State(state): State<AppState>,
    Path(id): Path<String>,
) -> Result<ApiResponse<SandboxBankPayment>, Problem> {
    let (_, payment) = load(&state, parse_id(&id)?).await?;
    Ok(ApiResponse::ok(&payment))
}

/// Approve a payment at the pretend bank, or give it up.
pub async fn decide(
    State(state): State<AppState>,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<SandboxBankDecision>,
) -> Result<ApiResponse<SandboxBankPayment>, Problem> {
    let id = parse_id(&id)?;
    let (order_id, mut payment) = load(&state, id).await?;

    let (intent, index) = state.propose(&context.request_id, sandbox::Decide { id, approves: body.approve }).await?;
    // This stands in for the webhook of a real gateway.
    catch_up(&*state.backend, state.connect.gateways(), order_id, &id.to_string()).await;

    payment.open = intent.is_at_bank();
    Ok(ApiResponse::ok(&payment).at(index))
}

fn parse_id(id: &str) -> Result<IntentId, Problem> {
    id.parse().map_err(|_| Problem::missing("detail-no-return"))
}

async fn load(state: &AppState, id: IntentId) -> Result<(OrderId, SandboxBankPayment), Problem> {
    let get = |view: &dyn View| {
        let Some(intent) = sandbox::get(view, id)? else { return Ok(None) };
        let method = sandbox::method_of(&intent.method);
        if state.payments.gateway != Gateway::Sandbox || !method.has_redirect() {
            return Ok(None);
        }

        let latest = payments::get(view, intent.order_id)?;
        let intent_id = id.to_string();
        let return_url = latest.as_ref().and_then(|latest| latest.of_intent(&intent_id)?.return_url());
        let payment = SandboxBankPayment::builder()
            .method(method_shape(method))
            .amount(format::money(intent.amount))
            .open(intent.is_at_bank())
            .return_url(way_back(intent.order_id, return_url))
            .build();
        Ok(Some((intent.order_id, payment)))
    };
    consistency::read_existing(state, get).await?.ok_or_else(|| Problem::missing("detail-no-return"))
}

/// The shop's own link becomes a path, because a demo is opened under several names and its cookies belong to one.
fn way_back(order_id: OrderId, return_url: Option<&str>) -> String {
    let order_page = format!("/orders/{order_id}");
    let Some(url) = return_url else { return order_page };
    let path_start = url.find(&format!("{order_page}/return/")).unwrap_or(0);
    url[path_start..].to_owned()
}

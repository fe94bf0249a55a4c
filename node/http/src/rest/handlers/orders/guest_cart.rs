//! The cart of a browser that is not signed in: its first hold, and its move to an account. Only pages ask for these.

use http::{HeaderMap, header};
use livedrop_bridge::engine::{GuestHold, GuestTap};
use livedrop_consensus::backend::{Versioned, read_state};
use livedrop_domain::people::accounts::{self, RegisterGuest, SignIn};
use livedrop_domain::selling::orders::{self, PlaceAsGuest, PlaceOrder, Status, TakeOver};
use livedrop_domain::{AccountId, DropId, FatalError, SessionId, View};

use crate::auth::RefreshToken;
use crate::rest::context::Context;
use crate::rest::handlers::accounts::{ensure_no_legacy_spelling, load_account};
use crate::rest::handlers::guests::checked_email;
use crate::rest::handlers::sessions::{device_name, session_shape};
use crate::rest::middleware::idempotency::{IdempotencyKey, fingerprint, propose_idempotent};
use crate::rest::problem::Problem;
use crate::rest::{AppState, error_codes, ids};

/// Unpaid orders are looked for among this many of a guest's newest.
const ORDERS_SEARCHED: usize = 20;

/// The session of a browser's guest, which every node derives alike.
fn session_of(secret: &str) -> SessionId {
    SessionId::from_bytes(fingerprint(&[b"session of a first hold", secret.as_bytes()]))
}

/// Whether an earlier tap of the browser with this secret has created a guest.
pub fn has_guest(view: &dyn View, secret: &str) -> Result<bool, FatalError> {
    Ok(accounts::session(view, session_of(secret))?.is_some())
}

/// Creates a guest with its order, or finds those of an earlier tap.
pub async fn hold(state: &AppState, context: &Context, tap: GuestTap<'_>) -> Result<Versioned<GuestHold>, Problem> {
    state.ensure_mail()?;
    state.count_new_guest(context.client).await?;

    let token = RefreshToken::derive(session_of(tap.secret), tap.secret.as_bytes(), "first hold");
    let drop_id: DropId = tap.order.drop_id.parse().map_err(|_| Problem::not_found("drop"))?;
    let guest_id = accounts::guest_id(ids::account(context.arrived_at));
    let place = PlaceOrder {
        order_id: ids::order(context.arrived_at),
        buyer_id: guest_id,
        drop_id,
        sku: tap.order.sku.clone(),
        quantity: tap.order.quantity,
        sources: state.sources(context, guest_id, drop_id)?,
        metadata: None,
    };

    let ticket = state.auth.ticket(guest_id, token.session_id);
    let guest = new_guest(state, &tap, &token, guest_id).await;
    // A command with a key is sent again after a change of leader.
    let key = IdempotencyKey::new(place.order_id.bytes().into(), guest_id, [0; 16]);
    let outcome = propose_idempotent(state, context, key, PlaceAsGuest { guest, place }).await;
    super::attempts::note_outcome(Some(drop_id), &outcome);
    let (held, commit) = outcome?;

    let account = load_account(state, held.session.account_id).await?;
    let ticket = if account.id == guest_id { Some(ticket) } else { None };
    let session = session_shape(state, &context.request_id, &held.session, &account, &token, ticket).await?;
    let order_id = held.order_id.map(|id| id.to_string());
    Ok(Versioned { value: GuestHold { session, order_id }, index: commit.index })
}

/// An address that cannot be used is left out, and the checkout asks for it again.
async fn new_guest(state: &AppState, tap: &GuestTap<'_>, token: &RefreshToken, account_id: AccountId) -> RegisterGuest {
    let mut email = checked_email(tap.email).unwrap_or_default();
    if ensure_no_legacy_spelling(state, &email).await.is_err() {
        email.clear();
    }

    let headers = HeaderMap::from_iter(tap.user_agent.map(|agent| (header::USER_AGENT, agent.clone())));
    let sign_in = SignIn {
        session_id: token.session_id,
        account_id,
        refresh_hash: token.digest(),
        lifetime_ms: state.auth.options.session_ms,
        session_epoch: None,
        device: Some(device_name(&headers)),
    };
    RegisterGuest { email, language: Some(tap.language.to_owned()), sign_in }
}

/// Gives a guest's unpaid orders to an account. Returns the ids of those that have lost units.
pub async fn take_over(
    state: &AppState,
    context: &Context,
    guest_id: AccountId,
    account_id: AccountId,
) -> Result<Versioned<Vec<String>>, Problem> {
    state.backend.linearizable().await?;
    let newest = read_state(&*state.backend, |view| orders::of_buyer(view, guest_id, None, ORDERS_SEARCHED))?;
    let mut reduced = Versioned { value: Vec::new(), index: newest.index };

    for order in newest.value {
        if !matches!(order.status, Status::Reserved | Status::Expired) {
            continue;
        }
        match state.propose(&context.request_id, TakeOver { order_id: order.id, guest_id, account_id }).await {
            Ok((released_units, index)) => {
                reduced.index = index;
                if released_units > 0 {
                    reduced.value.push(order.id.to_string());
                }
            }
            // Another tab was faster, or the order has to stay the guest's.
            Err(problem) if [&error_codes::NOT_FOUND, &error_codes::WRONG_STATUS].contains(&problem.code()) => {
                reduced.index = problem.index().unwrap_or(reduced.index);
            }
            Err(problem) => return Err(problem),
        }
    }
    Ok(reduced)
}

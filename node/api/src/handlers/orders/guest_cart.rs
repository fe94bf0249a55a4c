//! The cart of a browser that is not signed in: its first hold. Only pages ask for it.

use http::{HeaderMap, header};
use livedrop_consensus::backend::Versioned;
use livedrop_domain::people::accounts::{self, RegisterGuest, SignIn};
use livedrop_domain::selling::orders::{PlaceAsGuest, PlaceOrder};
use livedrop_domain::{AccountId, DropId, FatalError, SessionId, View};
use livedrop_pages_interface::engine::{GuestHold, GuestTap};

use crate::auth::RefreshToken;
use crate::context::Context;
use crate::handlers::accounts::{ensure_no_legacy_spelling, load_account};
use crate::handlers::guests::checked_email;
use crate::handlers::sessions::{device_name, session_shape};
use crate::middleware::idempotency::{IdempotencyKey, fingerprint, propose_idempotent};
use crate::problem::Problem;
use crate::{AppState, ids};

/// The session of a browser's guest, which every node derives alike.
fn session_of(secret: &str) -> SessionId {
    SessionId::from_bytes(fingerprint(&[b"session of a first hold", secret.as_bytes()]))
}

/// Whether an earlier tap of the browser with this secret has created a guest.
pub fn has_guest(view: &dyn View, secret: &str) -> Result<bool, FatalError> {
    Ok(accounts::session(view, session_of(secret))?.is_some())
}

/// Creates a guest, with its order if the tap has one, or finds those of an earlier tap.
pub async fn hold(state: &AppState, context: &Context, tap: GuestTap<'_>) -> Result<Versioned<GuestHold>, Problem> {
    state.ensure_mail()?;
    state.count_new_guest(context.client).await?;

    let token = RefreshToken::derive(session_of(tap.secret), tap.secret.as_bytes(), "first hold");
    let guest_id = accounts::guest_id(ids::account(context.arrived_at));
    let ticket = state.auth.ticket(guest_id, token.session_id);
    let guest = new_guest(state, &tap, &token, guest_id).await;

    let (held, index) = match &tap.order {
        Some(order) => place(state, context, guest, order).await?,
        None => {
            let guest = RegisterGuest { email: String::new(), ..guest };
            let (session, index) = state.propose(&context.request_id, guest).await?;
            (livedrop_domain::selling::orders::GuestHold { session, order_id: None }, index)
        }
    };

    let account = load_account(state, held.session.account_id).await?;
    let ticket = if account.id == guest_id { Some(ticket) } else { None };
    let session = session_shape(state, &context.request_id, &held.session, &account, &token, ticket).await?;
    let order_id = held.order_id.map(|id| id.to_string());
    Ok(Versioned { value: GuestHold { session, order_id }, index })
}

async fn place(
    state: &AppState,
    context: &Context,
    guest: RegisterGuest,
    order: &livedrop_proto::rest::orders::PlaceOrder,
) -> Result<(livedrop_domain::selling::orders::GuestHold, u64), Problem> {
    let guest_id = guest.sign_in.account_id;
    let drop_id: DropId = order.drop_id.parse().map_err(|_| Problem::not_found("drop"))?;
    let place = PlaceOrder {
        order_id: ids::order(context.arrived_at),
        buyer_id: guest_id,
        drop_id,
        sku: order.sku.clone(),
        quantity: order.quantity,
        sources: state.sources(context, guest_id, drop_id)?,
        metadata: None,
    };

    // A command with a key is sent again after a change of leader.
    let key = IdempotencyKey::new(place.order_id.bytes().into(), guest_id, [0; 16]);
    let outcome = propose_idempotent(state, context, key, PlaceAsGuest { guest, place }).await;
    super::attempts::note_outcome(Some(drop_id), &outcome);
    let (held, commit) = outcome?;
    Ok((held, commit.index))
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

//! A request for each route that succeeds if the caller is authorized.

use livedrop_domain::{
    AccountId, ApiKeyId, DiscountId, DropId, InvitationId, MailId, MessageId, OrderId, PictureId, ProductId, ReportId,
    SessionId, WebhookId,
};
use serde_json::{Value, json};

use super::Fixture;
use crate::fixture::PASSWORD;
use crate::messaging::subscription;

pub struct Request {
    pub method: String,
    pub path: String,
    /// `null` for no body.
    pub body: Value,
    pub if_match: Option<String>,
}

/// A request for an existing resource.
pub fn request_for_existing(route: &str, world: &Fixture) -> Request {
    let thing: &str = if route.contains("/orders/") {
        &world.order
    } else if route.contains("/sales/") {
        &world.shipped_order
    } else if route.contains("/drops/") {
        &world.drop
    } else if route.contains("/products/") {
        &world.product
    } else if route.contains("picture") {
        &world.picture
    } else if route.contains("/webhook_endpoints/") {
        &world.endpoint
    } else if route.contains("/admin/keys/") {
        &world.key
    } else if route.contains("/admin/accounts/") {
        &world.buyer
    } else if route.contains("/admin/nodes/") {
        "2"
    } else if route.contains("/admin/mail/") {
        &world.mail
    } else if route.contains("/me/messages/") {
        &world.message
    } else if route.contains("/discount_codes/") {
        &world.discount_code
    } else if route.contains("/abuse_reports/") {
        &world.report
    } else if route.contains("/v1/invitations/") {
        &world.invitation
    } else if route.contains("/email_verifications/") {
        &world.verification
    } else if route.contains("/sign_in_links/") {
        &world.sign_in_link
    } else if route.contains("/password_resets/") {
        &world.reset
    } else if route.contains("/unsubscribe/") {
        &world.leave
    } else if route == "PUT /v1/email_changes/{token}" {
        &world.new_email
    } else if route == "DELETE /v1/email_changes/{token}" {
        &world.former_email
    } else if route.contains("/second_factor_resets/") {
        &world.lost_factor
    } else if route.contains("/passkeys/") {
        &world.passkey
    } else if route.contains("/sessions/{id}") {
        &world.session
    } else if route.contains("/api_keys/") {
        &world.api_key
    } else {
        &world.creator
    };
    request(route, thing, world)
}

/// A request for a resource that never existed.
pub fn request_for_missing(route: &str, world: &Fixture) -> Request {
    const NEVER: u128 = 1 << 80;
    let thing = if route.contains("/orders/") || route.contains("/sales/") {
        OrderId::from_u128(NEVER).to_string()
    } else if route.contains("/drops/") {
        DropId::from_u128(NEVER).to_string()
    } else if route.contains("/products/") {
        ProductId::from_u128(NEVER).to_string()
    } else if route.contains("picture") {
        PictureId::from_u128(NEVER).to_string()
    } else if route.contains("/webhook_endpoints/") {
        WebhookId::from_u128(NEVER).to_string()
    } else if route.contains("/admin/keys/") {
        "AAAAAAAAAAAA".to_owned()
    } else if route.contains("/admin/mail/") {
        MailId::from_u128(NEVER).to_string()
    } else if route.contains("/me/messages/") {
        MessageId::from_u128(NEVER).to_string()
    } else if route.contains("/discount_codes/") {
        DiscountId::from_u128(NEVER).to_string()
    } else if route.contains("/abuse_reports/") {
        ReportId::from_u128(NEVER).to_string()
    } else if route.contains("/v1/invitations/") {
        InvitationId::from_u128(NEVER).to_string()
    } else if route.contains("/sessions/{id}") {
        SessionId::from_u128(NEVER).to_string()
    } else if route.contains("/api_keys/") {
        ApiKeyId::from_u128(NEVER).to_string()
    } else {
        AccountId::from_u128(NEVER).to_string()
    };
    request(route, &thing, world)
}

fn request(route: &str, thing: &str, world: &Fixture) -> Request {
    let (method, path) = route.split_once(' ').expect("a method and a path");
    let path =
        ["{id}", "{creator_id}", "{token}"].into_iter().fold(path.to_owned(), |path, name| path.replace(name, thing));
    let path =
        path.replace("{delivery}", "7-0").replace("{size}", "160").replace("{number}", "1").replace("{shipment}", "1");
    let path = path.replace("{sku}", "default").replace("{cause}", "no_response");
    let path = match route {
        "GET /v1/orders" => format!("{path}?idempotency_key=first-order"),
        "GET /v1/order_names" => format!("{path}?ids={}", world.order),
        "GET /v1/me/shelves" => format!("{path}?product_ids={}", world.product),
        "GET /v1/links" => format!("{path}?ids={}", world.product),
        "GET /v1/links/{handle}" | "GET /v1/links/{handle}/{slug}" => {
            path.replace("{handle}", if thing == world.creator { "cora" } else { "nobody" }).replace("{slug}", "poster")
        }
        "GET /v1/me/payment_methods" => format!("{path}?currency=EUR"),
        "GET /v1/admin/orders" => format!("{path}?reference=K7M2-9QXD"),
        "GET /v1/search/suggest" => format!("{path}?q=post"),
        "GET /v1/drops/{id}/line" => format!("{path}?statement=none"),
        _ => path.replace("{code}", "sold_out"),
    };
    let versioned = ["PATCH /v1/products/{id}", "DELETE /v1/products/{id}"].contains(&route);
    let if_match = versioned.then(|| world.product_version.clone());
    let if_match = if_match.or((route == "POST /v1/admin/creators/{id}/payouts").then(|| "\"0\"".to_owned()));
    Request { method: method.to_owned(), path, body: body(route, world), if_match }
}

pub fn address() -> Value {
    json!({"name": "Bo", "line1": "Hauptstraße 5", "city": "Dresden", "country": "DE"})
}

pub fn message() -> Value {
    json!({"to": {}, "subject": "Friday", "text": "The kiln opens on Friday."})
}

pub fn abuse_report() -> Value {
    json!({"url": "https://shop.example/", "category": "child_abuse", "explanation": "A picture.", "good_faith": true})
}

fn body(route: &str, world: &Fixture) -> Value {
    match route {
        "POST /v1/accounts" => {
            json!({"email": "new@example.com", "password": PASSWORD, "display_name": "New", "role": "buyer"})
        }
        "POST /v1/admin/accounts" => {
            json!({"email": "new@example.com", "password": PASSWORD, "display_name": "New", "role": "operator"})
        }
        "POST /v1/sessions" => json!({"email": "bo@example.com", "password": PASSWORD}),
        "POST /v1/sessions/refresh" => json!({"refresh_token": "rt_nonsense"}),
        "PUT /v1/me/handle" => json!({"handle": "lamps"}),
        "PATCH /v1/me" => json!({"display_name": "Another name"}),
        "PUT /v1/me/email" | "PUT /v1/me/unconfirmed_email" | "POST /v1/guests" => json!({"email": "new@example.com"}),
        "POST /v1/me/api_keys" => json!({"name": "Till", "rights": ["read"]}),
        "PUT /v1/me/sites" => json!({"origins": ["https://cora.example"]}),
        "PUT /v1/me/password" => json!({"current_password": PASSWORD, "new_password": "marble-heron-4-compass"}),
        "POST /v1/me/passkeys" => {
            let made = json!({"clientDataJSON": "AA", "attestationObject": "AA"});
            json!({"name": "Phone", "credential": {"id": "AA", "response": made}})
        }
        "PUT /v1/me/authenticator_app" => json!({"secret": "A".repeat(32), "code": "12345"}),
        "POST /v1/sessions/by_passkey" => {
            json!({"id": "AA", "response": {"clientDataJSON": "AA", "authenticatorData": "AA", "signature": "AA"}})
        }
        "POST /v1/sessions/by_second_factor" => json!({"ticket": "none", "code": "123456"}),
        "POST /v1/second_factor_resets" => json!({"ticket": "none"}),
        "PUT /v1/admin/accounts/{id}/role" => json!({"role": "creator"}),
        "PUT /v1/admin/accounts/{id}/unconfirmed_email" => json!({"email": "new@example.com"}),
        "PUT /v1/admin/accounts/{id}/password" => json!({"password": "marble-heron-4-compass"}),
        "POST /v1/products" => json!({"name": "Poster", "price": {"amount": 4_999, "currency": "EUR"}}),
        "POST /v1/products/{id}/shelf" => json!({"kind": "made_more"}),
        "PATCH /v1/products/{id}" => json!({"name": "Print"}),
        "POST /v1/picture_uploads" => json!({"bytes": 5_000}),
        "PUT /v1/me/seller_application" => json!({"message": "Lamps from bottles."}),
        "PUT /v1/admin/seller_applications/{id}/decision" => json!({"approved": true}),
        "PUT /v1/admin/takedowns/{id}" => json!({"ground": "terms", "reason": "A copy."}),
        "PATCH /v1/me/look" => json!({"style": "market"}),
        "PUT /v1/me/profile" => json!({"text": "Lamps from bottles."}),
        "PUT /v1/me/seller_details" => json!({"kind": "private", "legal_name": "Ada", "email": "ada@example.com"}),
        "PUT /v1/me/terms" => json!({"text": "No returns."}),
        "PUT /v1/me/drop_defaults" | "POST /v1/drops/{id}/duplicate" => json!({}),
        "POST /v1/drops" => json!({"product_id": world.product, "stock": 5}),
        "PATCH /v1/drops/{id}" => json!({"hold_seconds": 60}),
        "PATCH /v1/drops/{id}/series" => json!({"fresh": false}),
        "POST /v1/drops/{id}/delay" => json!({"ships_by": "2027-03-14", "reason": "The glass arrived broken."}),
        "POST /v1/drops/{id}/shipments" | "POST /v1/me/shipments" => json!({"parcels": []}),
        "PUT /v1/orders/{id}/address" | "PUT /v1/me/sales/{id}/address" => address(),
        "PUT /v1/orders/{id}/pickup" => json!({"name": "Kim", "starts_at": "2040-01-01T09:00:00Z"}),
        "PUT /v1/admin/orders/{id}/payment_outcome" => json!({"outcome": "not_charged"}),
        "POST /v1/orders/{id}/outside_payment" => json!({"method": "Cash", "reference": "17"}),
        "PUT /v1/orders/{id}/outside_refund" => json!({"amount": 1}),
        "POST /v1/me/sales/{id}/address_quote" => address(),
        "POST /v1/me/sales/{id}/swaps" => json!({"sku": "default", "new_sku": "other", "units": 1}),
        "POST /v1/admin/clock" => json!({"time": "2001-01-01T00:00:00Z"}),
        "POST /v1/orders/{id}/refunds" => json!({}),
        "POST /v1/orders/{id}/shipments" | "PUT /v1/me/sales/{id}/shipments/{shipment}" => json!({"carrier": "DHL"}),
        "POST /v1/drops/{id}/beacon" => json!({"signature": "00".repeat(48)}),
        "PUT /v1/drops/{id}/access" => json!({"code": "early-bird"}),
        "POST /v1/orders" | "POST /v1/statements" => json!({"drop_id": world.drop, "quantity": 1}),
        "PATCH /v1/orders/{id}" => json!({"metadata": {"campaign": "spring"}}),
        "PUT /v1/orders/{id}/lines/{sku}" => json!({"quantity": 2}),
        "POST /v1/drops/{id}/items" => json!({"items": [{"sku": "added", "stock": 1}]}),
        "POST /v1/sandbox/bank/{id}" => json!({"approve": true}),
        "POST /v1/orders/{id}/pay" => json!({"payment_method": "pm_card_ok"}),
        "PUT /v1/drops/{id}/waitlist" | "PUT /v1/drops/{id}/entry" | "PUT /v1/me/notifications/preferences" => {
            json!({})
        }
        "POST /v1/me/notifications/read" => json!({"through": "1-0"}),
        "POST /v1/admin/accounts/import" => {
            json!({"accounts": [{"email": "new@example.com", "display_name": "New", "role": "buyer"}]})
        }
        "POST /v1/admin/followers" => json!({"creator_id": world.creator, "followers": [world.buyer]}),
        "POST /v1/webhook_endpoints/{id}/rotate" => json!({}),
        "POST /v1/webhook_endpoints" => json!({"url": "https://shop.example/more"}),
        "PATCH /v1/webhook_endpoints/{id}" => json!({"enabled": false}),
        "POST /v1/password_resets" | "POST /v1/sign_in_codes" => json!({"email": "bo@example.com"}),
        "PUT /v1/password_resets/{token}" => json!({"new_password": "marble-heron-4-compass"}),
        "POST /v1/admin/customer_sessions" => crate::customer_sessions::member("kim"),
        "POST /v1/sessions/by_code" => json!({"email": "bo@example.com", "code": "123456"}),
        "PUT /v1/me/seller/alerts" => json!({"mail": ["all_sold"], "push": []}),
        "PUT /v1/me/channels" => json!({"mail": ["receipt"], "push": []}),
        "PUT /v1/me/push_subscriptions" => subscription("https://push.example/1"),
        "POST /v1/me/messages" => message(),
        "POST /v1/me/discount_codes/quote" => json!({"code": "QUOTED", "percent_off": "10"}),
        "POST /v1/me/discount_codes" => json!({"code": "NEW", "percent_off": "10"}),
        "PUT /v1/orders/{id}/discount_code" => json!({"code": "UNKNOWN"}),
        "POST /v1/me/invitations" => json!({"people": ["another@example.com"]}),
        "PUT /v1/invitations/{id}" => json!({"accept": false}),
        "POST /v1/abuse_reports" => abuse_report(),
        "PUT /v1/admin/abuse_reports/{id}/decision" => json!({"action": "dismiss", "reason": "There is none."}),
        "POST /v1/withdrawal_notices" => json!({"name": "Bo", "order_id": world.order, "email": "bo@example.com"}),
        "POST /v1/admin/creators/{id}/payouts" => {
            json!({"amount": {"amount": 1, "currency": "EUR"}, "reference": "TX-1", "allow_overpayment": true})
        }
        "POST /v1/drops/{id}/refunds" | "POST /v1/me/refunds" => json!({"order_ids": [world.order], "dry_run": true}),
        "POST /v1/admin/mail/bounces" => json!({"bounced": ["nobody@example.com"]}),
        "POST /v1/me/product_batches" => json!({"items": []}),
        "POST /v1/admin/payments/self_test" => json!({}),
        "POST /v1/admin/mail/test" => json!({"to": "olga@example.com"}),
        "POST /v1/webhooks/mail" => json!([]),
        "POST /v1/webhooks/stripe" | "POST /v1/webhooks/stripe/connect" => json!({"id": "evt_1"}),
        "POST /v1/me/seller/onboarding" => json!({"country": "DE"}),
        "PUT /v1/me/seller/sandbox_account" => json!({"status": "active"}),
        "PUT /v1/admin/creators/{id}/fee" => json!({"fee_basis_points": 250}),
        _ => Value::Null,
    }
}

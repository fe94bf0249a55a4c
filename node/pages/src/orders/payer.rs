//! What Stripe's script sends with a card, so that Radar can assess the payment.

use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use serde_json::json;

use crate::error_page::PageError;
use crate::request_context::RequestContext;

/// The parameters of `stripe.createConfirmationToken` that describe the buyer, as JSON.
pub async fn token_params(context: &RequestContext, order: &Order) -> Result<String, PageError> {
    let account = context.require_account()?;
    let address = match order.shipping.as_ref().and_then(|shipping| shipping.country.as_ref()) {
        Some(_) => context.api().get_optional(op::ReadOrderAddress::new(&order.id)).await?,
        None => None,
    };
    let billing_details = json!({ "email": account.email, "name": account.display_name });
    let mut params = json!({ "payment_method_data": { "billing_details": billing_details } });
    if let Some(address) = address {
        params["shipping"] = json!({
            "name": address.name,
            "address": {
                "line1": address.line1,
                "line2": address.line2,
                "city": address.city,
                "state": address.region,
                "postal_code": address.postal_code,
                "country": address.country,
            },
        });
    }
    Ok(params.to_string())
}

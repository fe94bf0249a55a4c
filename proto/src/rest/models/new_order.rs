//! The requests that place an order and change its metadata.

use std::collections::BTreeMap;

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

/// `POST /v1/orders`, with an `Idempotency-Key` of 1 to 255 visible ASCII characters.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[schema(as = PlaceOrder)]
#[non_exhaustive]
pub struct NewOrder {
    /// `drp_…`
    #[schema(example = "drp_01KAS0FJX0D2W8NMC0D3F5H7KA")]
    pub drop_id: String,
    /// Which variant; may be left out when the drop has one.
    #[schema(min_length = 1, max_length = 64)]
    pub sku: Option<String>,
    /// Units, 1 to 1,000.
    #[schema(minimum = 1, maximum = 1_000)]
    pub quantity: u32,
    /// Starts the payment at once, as `POST /v1/orders/{id}/pay` does later.
    #[schema(min_length = 1, max_length = 255, example = "pm_card_ok")]
    pub payment_method: Option<String>,
    /// Your own texts by key, with the limits of `PATCH /v1/orders/{id}`.
    pub metadata: Option<BTreeMap<String, String>>,
}

/// `PATCH /v1/orders/{id}`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ChangeOrder {
    /// The keys to add or replace. An empty text removes its key, and keys that are left out stay.
    pub metadata: BTreeMap<String, String>,
}

impl ChangeOrder {
    pub fn new(metadata: BTreeMap<String, String>) -> Self {
        ChangeOrder { metadata }
    }
}

//! Swapping units of a paid order for another item of the same price.

use bon::Builder;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::Time;

/// `POST /v1/me/sales/{id}/swaps`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewSwap {
    /// The line that gives up units.
    #[schema(min_length = 1, max_length = 64, example = "M")]
    pub sku: String,
    /// The item that the buyer gets instead. Its units come from this drop, else from the shelf, else from another drop.
    /// The same as `sku` makes a replacement.
    #[schema(min_length = 1, max_length = 64, example = "L")]
    pub new_sku: String,
    /// Units that are still to deliver are swapped first. Further ones count as having come back from the buyer.
    #[schema(minimum = 1, maximum = 1_000)]
    pub units: u32,
    /// Whether the old units can be sold again. Otherwise they are set aside.
    #[serde(default)]
    #[builder(default)]
    pub restock: bool,
}

/// A swap that was made.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Swap {
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    pub sku: String,
    pub new_sku: String,
    pub units: u32,
    /// The product and variant of `sku`.
    #[schema(example = "Heron Tee, M")]
    pub name: String,
    /// The product and variant of `new_sku`.
    #[schema(example = "Heron Tee, L")]
    pub new_name: String,
}

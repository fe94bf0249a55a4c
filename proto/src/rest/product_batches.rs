//! Many products in one request, for imports.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::models::{ChangeProduct, NewProduct};
use super::shelf::ShelfChange;

/// The most items of one request.
pub const BATCH_MAX: usize = 500;

/// `POST /v1/me/product_batches`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ProductBatch {
    #[schema(max_items = 500)]
    pub items: Vec<BatchItem>,
}

/// A product to create, a change of one, or a change of its shelf.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct BatchItem {
    /// With `change` or `shelf`, the product to change. With `create`, the id that an export has: if that product was retired, it is
    /// not created again.
    pub id: Option<String>,
    pub create: Option<NewProduct>,
    /// Applies to the current version, whatever it is.
    pub change: Option<ChangeProduct>,
    /// As in `POST /v1/products/{id}/shelf`.
    pub shelf: Option<ShelfChange>,
}

/// The result of a batch.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct ProductBatchResult {
    pub created: u64,
    pub changed: u64,
    /// The items with `shelf` that were carried out.
    #[serde(default)]
    #[builder(default)]
    pub counted: u64,
    /// The items that were refused. All others were carried out.
    pub failed: Vec<FailedItem>,
}

/// An item that was refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct FailedItem {
    /// Its position in `items`, from 0.
    pub index: usize,
    pub detail: String,
}

//! The domain's values as clients receive them: the JSON of orders and events, and times, amounts and statuses as text.
//! The API, webhooks and event streams share it, so that they agree.

pub mod bill_json;
pub mod event_schema;
pub mod format;
pub mod look;
pub mod order_json;
pub mod payment_methods;
pub mod receipt_json;
pub mod seller_contact;
pub mod swaps;
pub mod text;

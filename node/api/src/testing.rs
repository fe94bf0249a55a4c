//! What the tests of the API use besides requests. It is public because they are a program of their own.

pub use super::error_codes::ALL as ERROR_CODES;
pub use super::handlers::sales::BuyerIndexes;
pub use super::middleware::identity::load_keys;
pub use super::middleware::rights::{alternative as alternative_right, needed as needed_right};
pub use super::openapi::STOREFRONT;
pub use super::problem::Problem;
pub use super::routes::{BodyLimit, ROUTES};

use super::AppState;

pub fn buyer_indexes(state: &AppState) -> &BuyerIndexes {
    &state.0.buyer_indexes
}

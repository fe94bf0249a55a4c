//! The entry point for calls that return products, drops and orders.

use crate::Client;

/// The calls that return products, drops and orders, as the types of [`livedrop_proto::rest::models`].
#[derive(Clone, Copy)]
pub struct Sales<'a> {
    pub(crate) client: &'a Client,
}

impl Client {
    /// Products, drops and orders: `client.sales().order(id, None)`.
    pub fn sales(&self) -> Sales<'_> {
        Sales { client: self }
    }
}

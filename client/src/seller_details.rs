//! A creator's seller details.

use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::seller_details::{NewSellerDetails, SellerDetails};

use crate::request::Call;
use crate::{Client, Error};

impl Client {
    /// This creator's seller details; `None` before they are set.
    pub async fn seller_details(&self) -> Result<Option<SellerDetails>, Error> {
        Ok(self.find(Call::new(op::ReadSellerDetails::new())).await?.map(|answer| answer.body))
    }

    /// Replaces this creator's seller details. Drops that are scheduled afterwards show them.
    pub async fn set_seller_details(&self, details: &NewSellerDetails) -> Result<SellerDetails, Error> {
        Ok(self.execute(Call::new(op::SetSellerDetails::new(details.clone()))).await?.body)
    }
}

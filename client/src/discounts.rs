//! Discount codes.

use livedrop_proto::rest::discounts::{DiscountCode, DiscountCodeQuote, NewDiscountCode, TypedDiscountCode};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::{List, operations as op};

use crate::request::Call;
use crate::{Client, Error, IdempotencyKey};

impl Client {
    /// Creates a code for this account's drops. Refused with `invalid_request`, also if its word is in use.
    pub async fn create_discount_code(
        &self,
        code: &NewDiscountCode,
        key: &IdempotencyKey,
    ) -> Result<DiscountCode, Error> {
        Ok(self.execute(Call::new(op::CreateDiscountCode::new(code.clone())).with_key(key)).await?.body)
    }

    /// The most that a code could give away in this account's drops that are planned or on sale. Nothing is created.
    pub async fn quote_discount_code(&self, code: &NewDiscountCode) -> Result<DiscountCodeQuote, Error> {
        Ok(self.execute(Call::new(op::QuoteDiscountCode::new(code.clone())).idempotent()).await?.body)
    }

    /// One page of this account's codes, newest first.
    pub async fn discount_codes(&self, page: &Page) -> Result<List<DiscountCode>, Error> {
        Ok(self.execute(Call::new(op::ListDiscountCodes::new().with_query(page.clone()))).await?.body)
    }

    /// Ends a code, also for the reserved orders that have it.
    pub async fn end_discount_code(&self, id: &str) -> Result<DiscountCode, Error> {
        Ok(self.execute(Call::new(op::EndDiscountCode::new(id)).idempotent()).await?.body)
    }

    /// Resumes a code that a restore has paused.
    pub async fn resume_discount_code(&self, id: &str) -> Result<DiscountCode, Error> {
        Ok(self.execute(Call::new(op::ResumeDiscountCode::new(id)).idempotent()).await?.body)
    }

    /// Gives a reserved order a code, in place of the one that it has.
    ///
    /// Refused with `discount_code_unknown`, `discount_code_unavailable`, `discount_code_not_applicable`, `wrong_status` and
    /// `hold_ended`. The order stays as it is then.
    pub async fn set_order_discount_code(&self, id: &str, code: &str) -> Result<Order, Error> {
        Ok(self.execute(Call::new(op::SetOrderDiscountCode::new(id, TypedDiscountCode::new(code)))).await?.body)
    }

    /// Takes the code from a reserved order.
    pub async fn remove_order_discount_code(&self, id: &str) -> Result<Order, Error> {
        Ok(self.execute(Call::new(op::RemoveOrderDiscountCode::new(id))).await?.body)
    }
}

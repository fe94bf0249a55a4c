//! Orders to the same address, and refunding several orders at once.

use livedrop_proto::rest::List;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::shared_addresses::{BulkRefund, BulkRefundRequest, SharedAddress};

use crate::draws::{FILE_MAX, FILE_TIMEOUT};
use crate::request::Call;
use crate::{Client, Error};

impl Client {
    /// One page of the addresses to which several orders of this account's drop go, largest group first.
    pub async fn shared_addresses(&self, drop: &str, page: &Page) -> Result<List<SharedAddress>, Error> {
        let mut call = Call::new(op::ListSharedAddresses::new(drop).with_query(page.clone()));
        call.request.answer_max = FILE_MAX;
        Ok(self.with_longer_timeout(FILE_TIMEOUT).execute(call).await?.body)
    }

    /// The same for the unshipped orders of all this account's drops.
    pub async fn own_shared_addresses(&self, page: &Page) -> Result<List<SharedAddress>, Error> {
        let mut call = Call::new(op::ListOwnSharedAddresses::new().with_query(page.clone()));
        call.request.answer_max = FILE_MAX;
        Ok(self.with_longer_timeout(FILE_TIMEOUT).execute(call).await?.body)
    }

    /// As [`refund_orders`](Client::refund_orders), for orders of any of this account's drops. They must have one currency.
    pub async fn refund_sales(&self, request: &BulkRefundRequest) -> Result<BulkRefund, Error> {
        Ok(self.execute(Call::new(op::RefundSales::new(request.clone())).idempotent()).await?.body)
    }

    /// Refunds orders of this account's drop in full and restocks their units, or says what that would cost. Orders that
    /// are shipped or already refunded are skipped, so it can be repeated.
    ///
    /// Refused with `wrong_status` if the sum is more than the request allows.
    pub async fn refund_orders(&self, drop: &str, request: &BulkRefundRequest) -> Result<BulkRefund, Error> {
        Ok(self.execute(Call::new(op::RefundOrders::new(drop, request.clone())).idempotent()).await?.body)
    }
}

//! Applications to sell, takedowns, and what operators look up.

use livedrop_proto::rest::admin::AdminAccount;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::payments::{PaymentLine, PaymentOutcome, PaymentSettlement};
use livedrop_proto::rest::sellers::{
    Application, ApplicationDecision, NewApplication, NewTakedown, Takedown, WithEmail,
};
use livedrop_proto::rest::{List, operations as op};

use crate::request::Call;
use crate::{Client, Error};

impl Client {
    /// The caller's application to sell.
    pub async fn own_application(&self) -> Result<Application, Error> {
        Ok(self.execute(Call::new(op::ReadOwnApplication::new())).await?.body)
    }

    /// Applies to sell. A buyer becomes a creator, and must then refresh its session.
    pub async fn apply_to_sell(&self, application: &NewApplication) -> Result<Application, Error> {
        Ok(self.execute(Call::new(op::ApplyToSell::new(application.clone()))).await?.body)
    }

    /// One page of the takedowns that concern the caller, newest first.
    pub async fn own_takedowns(&self, page: &Page) -> Result<List<Takedown>, Error> {
        Ok(self.execute(Call::new(op::ListOwnTakedowns::new().with_query(page.clone()))).await?.body)
    }
}

/// For operators.
impl Client {
    /// One page of the applications that wait for a decision, oldest first.
    pub async fn applications(&self, page: &Page) -> Result<List<Application>, Error> {
        Ok(self.execute(Call::new(op::ListApplications::new().with_query(page.clone()))).await?.body)
    }

    pub async fn application(&self, account_id: &str) -> Result<Application, Error> {
        Ok(self.execute(Call::new(op::ReadApplication::new(account_id))).await?.body)
    }

    pub async fn decide_application(
        &self,
        account_id: &str,
        decision: &ApplicationDecision,
    ) -> Result<Application, Error> {
        Ok(self.execute(Call::new(op::DecideApplication::new(account_id, decision.clone()))).await?.body)
    }

    /// Takes down the drop, the product or the creator with this id.
    pub async fn take_down(&self, id: &str, takedown: &NewTakedown) -> Result<Takedown, Error> {
        Ok(self.execute(Call::new(op::TakeDown::new(id, takedown.clone()))).await?.body)
    }

    /// Ends the takedown of a drop, a product or a creator.
    pub async fn restore_takedown(&self, id: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::RestoreTakedown::new(id))).await
    }

    pub async fn takedown(&self, id: &str) -> Result<Takedown, Error> {
        Ok(self.execute(Call::new(op::ReadTakedown::new(id))).await?.body)
    }

    /// One page of all takedowns, newest first.
    pub async fn takedowns(&self, page: &Page) -> Result<List<Takedown>, Error> {
        Ok(self.execute(Call::new(op::ListTakedowns::new().with_query(page.clone()))).await?.body)
    }

    pub async fn account_by_email(&self, email: &str) -> Result<Option<AdminAccount>, Error> {
        let call = Call::new(op::ListAccounts::new().with_extra_query(WithEmail::new(email)));
        Ok(self.execute(call).await?.body.items.pop())
    }

    /// One page of an account's orders, newest first.
    pub async fn account_orders(&self, id: &str, page: &Page) -> Result<List<Order>, Error> {
        Ok(self.execute(Call::new(op::ListAccountOrders::new(id).with_query(page.clone()))).await?.body)
    }

    /// Records how an abandoned payment or an open dispute has ended, if the shop cannot learn that from Stripe.
    pub async fn settle_payment(&self, order: &str, outcome: PaymentOutcome) -> Result<Order, Error> {
        let settlement = PaymentSettlement::builder().outcome(outcome).build();
        Ok(self.execute(Call::new(op::SettlePayment::new(order, settlement))).await?.body)
    }

    /// One page of the payments that wait for the gateway, oldest order first.
    pub async fn open_payments(&self, page: &Page) -> Result<List<PaymentLine>, Error> {
        Ok(self.execute(Call::new(op::ListOpenPayments::new().with_query(page.clone()))).await?.body)
    }
}

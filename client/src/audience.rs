//! A creator's customers and followers, and who may see a follower's email address.

use livedrop_proto::rest::audience::{Customer, EmailShare, Follower};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::{List, operations as op};

use crate::request::Call;
use crate::{Client, Error};

impl Client {
    /// One page of this account's customers, the newest first.
    pub async fn customers(&self, page: &Page) -> Result<List<Customer>, Error> {
        Ok(self.execute(Call::new(op::ListCustomers::new().with_query(page.clone()))).await?.body)
    }

    /// All pages of [`Client::customers`] as CSV.
    pub async fn customers_csv(&self) -> Result<Vec<u8>, Error> {
        self.download(Call::new(op::ExportCustomers::new())).await
    }

    /// One page of this account's followers with the email addresses that they share, newest first.
    pub async fn follower_details(&self, page: &Page) -> Result<List<Follower>, Error> {
        Ok(self.execute(Call::new(op::ListFollowerDetails::new().with_query(page.clone()))).await?.body)
    }

    /// All pages of [`Client::follower_details`] as CSV.
    pub async fn followers_csv(&self) -> Result<Vec<u8>, Error> {
        self.download(Call::new(op::ExportFollowers::new())).await
    }

    /// A follower of this account. Fails with `not_found` for an account that does not follow it.
    pub async fn follower(&self, account: &str) -> Result<Follower, Error> {
        Ok(self.execute(Call::new(op::ReadFollower::new(account))).await?.body)
    }

    /// The creators who may see this account's email address.
    pub async fn email_shares(&self) -> Result<List<EmailShare>, Error> {
        Ok(self.execute(Call::new(op::ListEmailShares::new())).await?.body)
    }

    /// Follows a creator, and lets them see and use this account's email address.
    pub async fn share_email(&self, creator: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::ShareEmail::new(creator))).await
    }

    /// Takes [`Client::share_email`] back, and keeps following.
    pub async fn stop_sharing_email(&self, creator: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::StopSharingEmail::new(creator))).await
    }
}

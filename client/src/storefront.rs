//! The lists of drops that buyers browse.

use livedrop_proto::rest::List;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::storefront::{ListedDrop, Storefront, StorefrontQuery};

use crate::request::Call;
use crate::{Client, Error};

impl Client {
    /// The drops that are on sale and those that open next, in the whole shop or of one creator.
    pub async fn storefront(&self, query: &StorefrontQuery) -> Result<Storefront, Error> {
        Ok(self.execute(Call::new(op::ReadStorefront::new().with_query(query.clone()))).await?.body)
    }

    /// The drops of followed creators that are on sale, and those that open next.
    pub async fn followed_storefront(&self) -> Result<Storefront, Error> {
        Ok(self.execute(Call::new(op::ReadFollowedStorefront::new())).await?.body)
    }

    /// One page of a creator's drops that are sold out or have ended, newest first.
    pub async fn archive(&self, creator_id: &str, page: &Page) -> Result<List<ListedDrop>, Error> {
        Ok(self.execute(Call::new(op::ListArchive::new(creator_id).with_query(page.clone()))).await?.body)
    }
}

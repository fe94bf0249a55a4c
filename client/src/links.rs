//! Readable links.

use livedrop_proto::rest::links::{Handle, Link, ListLinks, NewHandle};
use livedrop_proto::rest::operations as op;

use crate::request::Call;
use crate::{Client, Error};

impl Client {
    /// The canonical links of at most 100 creators, products and drops, without those that are not found.
    pub async fn links(&self, ids: &[&str]) -> Result<Vec<Link>, Error> {
        Ok(self.execute(Call::new(op::ListLinks::new(ListLinks::new(ids.iter().copied())))).await?.body.items)
    }

    /// The creator who has or had this handle.
    pub async fn find_creator_link(&self, handle: &str) -> Result<Option<Link>, Error> {
        Ok(self.find(Call::new(op::FindCreatorLink::new(handle))).await?.map(|response| response.body))
    }

    /// The product or drop that has or had this handle and slug.
    pub async fn find_product_link(&self, handle: &str, slug: &str) -> Result<Option<Link>, Error> {
        Ok(self.find(Call::new(op::FindProductLink::new(handle, slug))).await?.map(|response| response.body))
    }

    /// This creator's current and former handles.
    pub async fn handle(&self) -> Result<Handle, Error> {
        Ok(self.execute(Call::new(op::ReadHandle::new())).await?.body)
    }

    /// Changes this creator's handle. Links with former handles keep working.
    pub async fn set_handle(&self, handle: &str) -> Result<Handle, Error> {
        Ok(self.execute(Call::new(op::SetHandle::new(NewHandle::new(handle)))).await?.body)
    }
}

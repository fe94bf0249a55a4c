//! Products and product search.

use livedrop_proto::rest::List;
use livedrop_proto::rest::models::{ChangeProduct, NewProduct, Product};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::product_batches::{ProductBatch, ProductBatchResult};
use livedrop_proto::rest::products::ListProducts;
use livedrop_proto::rest::search::{CatalogPage, SearchAlso, SearchPage, SearchProducts, SuggestNames, Suggestions};

use crate::request::Call;
use crate::{Answer, Client, Error, IdempotencyKey, Sales};

impl Sales<'_> {
    pub async fn create_product(self, product: &NewProduct) -> Result<Product, Error> {
        let key = IdempotencyKey::random();
        let call = Call::new(op::CreateProduct::new(product.clone())).with_new_key(&key);
        Ok(self.client.execute(call).await?.body)
    }

    /// Creates and changes many products, once for each key.
    pub async fn apply_product_batch(
        self,
        batch: &ProductBatch,
        key: &IdempotencyKey,
    ) -> Result<ProductBatchResult, Error> {
        let call = Call::new(op::ApplyProductBatch::new(batch.clone())).with_new_key(key);
        Ok(self.client.execute(call).await?.body)
    }

    /// Its `etag` is what [`Sales::edit_product`] needs.
    pub async fn product(self, id: &str) -> Result<Answer<Product>, Error> {
        self.client.execute(Call::new(op::ReadProduct::new(id))).await
    }

    /// Refused with `changed_since` when `etag` is not that of the current version.
    pub async fn edit_product(self, id: &str, etag: &str, change: &ChangeProduct) -> Result<Product, Error> {
        let call = Call::new(op::EditProduct::new(id, change.clone())).if_match(etag);
        Ok(self.client.execute(call).await?.body)
    }

    /// One page, newest first.
    pub async fn products(self, query: &ListProducts) -> Result<List<Product>, Error> {
        Ok(self.client.execute(Call::new(op::ListProducts::new().with_query(query.clone()))).await?.body)
    }
}

impl Client {
    /// Retires a product; its drops and orders stay as they are.
    pub async fn retire_product(&self, id: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::RetireProduct::new(id))).await
    }

    /// One page of matching products.
    ///
    /// Refused with `search_rebuilding` by a node that is building its index; the request is then retried, at other
    /// nodes first.
    pub async fn search(&self, query: &SearchProducts) -> Result<Answer<SearchPage>, Error> {
        self.search_also(query, &SearchAlso::default()).await
    }

    /// As [`search`](Client::search), with additional parameters.
    pub async fn search_also(&self, query: &SearchProducts, also: &SearchAlso) -> Result<Answer<SearchPage>, Error> {
        let call = Call::new(op::SearchProducts::new().with_query(query.clone()).with_extra_query(also.clone()));
        self.execute(call).await
    }

    /// As [`search_also`](Client::search_also), with the words that were ignored and the drops that were found.
    pub async fn search_catalog(
        &self,
        query: &SearchProducts,
        also: &SearchAlso,
    ) -> Result<Answer<CatalogPage>, Error> {
        let call = Call::new(op::SearchCatalog::new().with_query(query.clone()).with_extra_query(also.clone()));
        self.execute(call).await
    }

    /// Suggests product names that start with `typed`.
    pub async fn suggest(&self, typed: &str) -> Result<Suggestions, Error> {
        let call = Call::new(op::SuggestProducts::new(SuggestNames { q: typed.to_owned() }));
        Ok(self.execute(call).await?.body)
    }
}

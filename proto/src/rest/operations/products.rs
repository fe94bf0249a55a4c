//! Products, their pictures, and search.

use bytes::Bytes;

use super::Raw;
use crate::rest::{List, models, pictures, products, search};

operations! {
    /// Upload a picture.
    UploadPicture {
        POST "/v1/pictures",
        body: Bytes as "application/octet-stream",
        response: pictures::Picture,
    }

    /// Begin an upload into the bucket of the shop.
    BeginPictureUpload {
        POST "/v1/picture_uploads",
        body: pictures::NewPictureUpload,
        response: pictures::PictureUpload,
    }

    /// Report that a file is in the bucket.
    CompletePictureUpload(id) {
        PUT "/v1/picture_uploads/{id}",
        response: pictures::Picture,
    }

    /// Read a picture.
    ReadPicture(id, size) {
        GET "/pictures/{id}/{size}",
        response: Raw,
    }

    /// Create a product.
    CreateProduct {
        POST "/v1/products",
        body: models::NewProduct,
        response: models::Product,
    }

    /// Create and change many products.
    ApplyProductBatch {
        POST "/v1/me/product_batches",
        body: crate::rest::product_batches::ProductBatch,
        response: crate::rest::product_batches::ProductBatchResult,
    }

    /// Read a product, retired or not.
    ReadProduct(id) {
        GET "/v1/products/{id}",
        response: models::Product,
    }

    /// List the products that are for sale, newest first.
    ListProducts {
        GET "/v1/products",
        query: products::ListProducts,
        response: List<models::Product>,
    }

    /// Edit a product.
    EditProduct(id) {
        PATCH "/v1/products/{id}",
        body: models::ChangeProduct,
        response: models::Product,
    }

    /// Retire a product.
    RetireProduct(id) {
        DELETE "/v1/products/{id}",
        response: (),
    }

    /// Search products.
    SearchProducts {
        GET "/v1/search",
        query: search::SearchProducts,
        extra_query: search::SearchAlso,
        response: search::SearchPage,
    }

    /// List live and upcoming products of the creators that the caller follows.
    ListFollowedProducts {
        GET "/v1/me/followed_products",
        response: search::FollowedProducts,
    }

    /// Suggest product names for a prefix.
    SuggestProducts {
        GET "/v1/search/suggest",
        required_query: search::SuggestNames,
        response: search::Suggestions,
    }
}

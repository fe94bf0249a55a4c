//! Products, their pictures, and search.

use bytes::Bytes;

use super::Raw;
use crate::rest::{List, models, pictures, products, search};

operations! {
    /// Upload a picture.
    ///
    /// JPEG, PNG or WebP, whatever the media type says. It is re-encoded: upright, and without camera metadata such as the
    /// location. An unused picture is removed after a day.
    UploadPicture {
        POST "/v1/pictures",
        repeat: Unsafe,
        tag: "pictures",
        body: Bytes as "application/octet-stream",
        response: pictures::Picture,
        201: "The picture.",
    }

    /// Begin an upload into the bucket of the shop.
    ///
    /// The file goes to `url` by `PUT`, with exactly the announced number of bytes. Afterwards, report it by `PUT
    /// /v1/picture_uploads/{id}`. Shops without a bucket return `wrong_status`.
    BeginPictureUpload {
        POST "/v1/picture_uploads",
        repeat: Unsafe,
        tag: "pictures",
        body: pictures::NewPictureUpload,
        response: pictures::PictureUpload,
        201: "Where the file goes, within 15 minutes.",
    }

    /// Complete an upload into the bucket.
    ///
    /// Returns the picture, like `POST /v1/pictures`. The request can be repeated.
    CompletePictureUpload(id: "`pic_…`") {
        PUT "/v1/picture_uploads/{id}",
        tag: "pictures",
        response: pictures::Picture,
        200: "The picture.",
    }

    /// Read a picture.
    ///
    /// Smaller originals are not enlarged.
    ReadPicture(
        id: "`pic_…`",
        size: "The width in pixels, `160`, `480`, `960` or `1600`; or `preview`, with 1,200 × 630 pixels."
    ) {
        GET "/pictures/{id}/{size}",
        tag: "pictures",
        response: Raw as "image/jpeg",
        200: "The picture.",
    }

    /// Create a product.
    CreateProduct {
        POST "/v1/products",
        tag: "products",
        body: models::NewProduct,
        response: models::Product,
        201: "The product. `Location` has its URL.",
    }

    /// Create and change many products.
    ///
    /// The body has at most 500 items and 1 MiB. Each item is carried out or refused on its own. After an error of the whole
    /// request, some may have been carried out: repeat it with the same `Idempotency-Key`.
    ApplyProductBatch {
        POST "/v1/me/product_batches",
        tag: "products",
        body: crate::rest::product_batches::ProductBatch,
        response: crate::rest::product_batches::ProductBatchResult,
        200: "The result of the batch.",
    }

    /// Read a product, retired or not.
    ///
    /// A draft is not found, except by its creator and operators.
    ReadProduct(id: "`prd_…`") {
        GET "/v1/products/{id}",
        tag: "products",
        response: models::Product,
        200: "The product.",
        304: "Not modified since the ETag in `If-None-Match`.",
    }

    /// List the published products, newest first.
    ListProducts {
        GET "/v1/products",
        tag: "products",
        query: products::ListProducts,
        response: List<models::Product>,
        200: "A page.",
    }

    /// Edit a product.
    ///
    /// `If-Match` must have its current ETag.
    EditProduct(id: "`prd_…`") {
        PATCH "/v1/products/{id}",
        tag: "products",
        body: models::ChangeProduct,
        response: models::Product,
        200: "The changed product.",
    }

    /// Retire a product.
    ///
    /// It can no longer be changed or sold. Its drops and orders stay as they are, with the first of its pictures; the others
    /// are removed after a day. A product that was in no drop keeps only its name and price, which frees storage quota.
    RetireProduct(id: "`prd_…`") {
        DELETE "/v1/products/{id}",
        tag: "products",
        operation_id: "retire",
        response: (),
        204: "Retired.",
    }

    /// Search products.
    ///
    /// Results include the current or next drop of each product.
    SearchCatalog {
        GET "/v1/search",
        tag: "products",
        operation_id: "search_products",
        query: search::SearchProducts,
        response: search::SearchPage,
        200: "A page.",
    }

    /// List live and upcoming products of the creators that the caller follows.
    ///
    /// At most 8 that are live, the latest opening first, then at most 8 that are upcoming, the earliest first. Creators
    /// take turns.
    ListFollowedProducts {
        GET "/v1/me/followed_products",
        tag: "creators",
        response: search::FollowedProducts,
        200: "The products with their drops.",
    }

    /// Suggest product names for a prefix.
    SuggestProducts {
        GET "/v1/search/suggest",
        tag: "products",
        operation_id: "suggest",
        required_query: search::SuggestNames,
        response: search::Suggestions,
        200: "At most 10 names, best match first.",
    }
}

//! Routes for products, pictures and search.

use livedrop_domain::people::accounts::Right;
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::Component;

use crate::error_codes::*;
use crate::handlers::{catalog, pictures, product_batches, products, search, shelf};
use crate::openapi::Header;
use crate::routes::{BodyLimit, Registry};

pub fn register(registry: &mut Registry) {
    let mut routes = registry.of(Component::Products);
    routes
        .add::<op::CreateProduct, _>(products::create)
        .scope(Right::Sell)
        .body_limit(BodyLimit::Product)
        .rejects(&[&QUOTA_REACHED, &SKU_TAKEN]);
    routes
        .add::<op::ApplyProductBatch, _>(product_batches::apply)
        .scope(Right::Sell)
        .body_limit(BodyLimit::Table)
        .rejects(&[&INVALID_REQUEST]);
    routes.add::<op::ListProducts, _>(products::list).cors_any_origin();
    routes.add::<op::ReadProduct, _>(products::read).cors_any_origin().rejects(&[&NOT_FOUND]);
    routes
        .add::<op::EditProduct, _>(products::edit)
        .scope(Right::Sell)
        .body_limit(BodyLimit::Product)
        .header(Header::new("If-Match").about("The `ETag` of the version that was read."))
        .rejects(&[&CHANGED_SINCE, &IF_MATCH_REQUIRED, &SKU_TAKEN]);
    routes.add::<op::RetireProduct, _>(products::retire).scope(Right::Sell);
    routes.add::<op::ListOwnProducts, _>(catalog::list).scope(Right::Read);
    routes.add::<op::ListShelves, _>(shelf::list).scope(Right::Read).rejects_if(&NOT_FOUND, "no such drop.");
    routes
        .add::<op::ChangeShelf, _>(shelf::change)
        .scope(Right::Sell)
        .rejects(&[&INVALID_REQUEST, &NOT_FOUND, &UNIT_HELD, &UNIT_BEING_PAID, &ITEM_CHANGED])
        .rejects_if(&SOLD_OUT, "fewer units are free.")
        .rejects_if(&WRONG_STATUS, "fewer units are away than came back, or an upgrade is not finished.");
    routes
        .add::<op::UploadPicture, _>(pictures::upload)
        .scope(Right::Sell)
        .body_limit(BodyLimit::Pictures)
        .body_description("The file, at most 15 MiB.")
        .rejects(&[&PICTURES_FULL, &BODY_TOO_LARGE])
        .rejects_if(&INVALID_REQUEST, "`detail` says what is wrong with the file.");
    routes
        .add::<op::BeginPictureUpload, _>(pictures::begin_upload)
        .scope(Right::Sell)
        .rejects(&[&WRONG_STATUS, &INVALID_REQUEST]);
    routes
        .add::<op::CompletePictureUpload, _>(pictures::complete_upload)
        .scope(Right::Sell)
        .rejects(&[&PICTURES_FULL, &WRONG_STATUS])
        .rejects_if(&NOT_FOUND, "no such upload, or nothing was uploaded.")
        .rejects_if(&INVALID_REQUEST, "`detail` says what is wrong with the file.");
    // A page may have a dozen pictures, and has already counted itself.
    routes.add::<op::ReadPicture, _>(pictures::read).no_rate_limit().rejects(&[&NOT_FOUND]);

    let mut routes = registry.of(Component::Search);
    routes.add::<op::SearchCatalog, _>(search::find).cors_any_origin().rejects(&[&CURSOR_EXPIRED, &SEARCH_REBUILDING]);
    routes.add::<op::SuggestProducts, _>(search::suggest).cors_any_origin().rejects(&[&SEARCH_REBUILDING]);
}

//! A creator's own products, drafts included.

use axum::extract::{OriginalUri, State};
use http::HeaderMap;
use livedrop_domain::products::{self, CatalogPosition, CatalogQuery, NAME_MAX};
use livedrop_domain::{ProductId, View};
use livedrop_proto::rest::planning::{ListOwnProducts, ProductStatus};
use livedrop_proto::rest::{self, Consistency, models};

use super::product_units::UnitCounter;
use super::products::product_shape;
use crate::rest::body::Params;
use crate::rest::middleware::identity::Seller;
use crate::rest::pagination::{Cursor, PageRequest};
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::validation::Validator;
use crate::rest::visibility::private;
use crate::rest::{AppState, consistency};

/// List or search the caller's products, drafts included.
pub async fn list(
    State(state): State<AppState>,
    Seller(creator): Seller,
    Params(query): Params<ListOwnProducts>,
    OriginalUri(uri): OriginalUri,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<models::Product>>, Problem> {
    let page = PageRequest::<CatalogPosition>::new(query.limit, query.cursor.as_deref())?;
    let text = query.q.as_deref().unwrap_or_default();
    let mut validator = Validator::default();
    validator.length(text, 0..=NAME_MAX, "q");
    validator.finish()?;
    let wanted = CatalogQuery { creator, is_draft: query.status.map(|status| status == ProductStatus::Draft), text };
    let find = |view: &dyn View| {
        let (found, next) = products::catalog(view, wanted, page.after.as_ref(), page.limit)?;
        let mut counter = UnitCounter::default();
        let mut shapes = Vec::with_capacity(found.len());
        for product in &found {
            let mut shape = product_shape(product);
            if query.units == Some(true) {
                shape.units = Some(counter.count(view, product.id)?);
            }
            shapes.push(shape);
        }
        Ok((shapes, next))
    };
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Local, find).await?;
    let (found, next) = read.value;
    Ok(private(page.respond_until(&uri, found, next)).at(read.index))
}

impl Cursor for CatalogPosition {
    const KIND: u8 = b'~';

    fn to_bytes(&self) -> Vec<u8> {
        match self {
            CatalogPosition::Product(id) => id.bytes().to_vec(),
            CatalogPosition::Word { term, word, product } => {
                [&product.bytes()[..], &[*term as u8], word.as_bytes()].concat()
            }
        }
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (id, rest) = bytes.split_first_chunk::<16>()?;
        let product = ProductId::from_bytes(*id);
        Some(match rest.split_first() {
            None => CatalogPosition::Product(product),
            Some((term, word)) => {
                CatalogPosition::Word { term: usize::from(*term), word: str::from_utf8(word).ok()?.to_owned(), product }
            }
        })
    }
}

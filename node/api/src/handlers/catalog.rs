//! A creator's own products, drafts included.

use axum::extract::{OriginalUri, State};
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::catalogue::products::{self, CatalogPosition, CatalogQuery, NAME_MAX, Product, SKU_MAX};
use livedrop_domain::catalogue::shelf;
use livedrop_domain::{FatalError, ProductId, View};
use livedrop_proto::rest::planning::{ListOwnProducts, ProductStatus};
use livedrop_proto::rest::{self, Consistency, models};

use super::products::product_shape;
use super::shelf::counts::ShelfReader;
use super::shelf::places;
use crate::body::Params;
use crate::middleware::identity::Seller;
use crate::pagination::{Cursor, PageRequest};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::visibility::private;
use crate::{AppState, consistency};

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
    if let Some(sku) = &query.sku {
        validator.length(sku, 1..=SKU_MAX, "sku");
        validator.ensure(query.place.is_none(), "place", livedrop_translations::text("field-place-and-sku"));
    }
    validator.finish()?;
    let wanted = CatalogQuery { creator, is_draft: query.status.map(|status| status == ProductStatus::Draft), text };

    consistency::wait_until_fresh(&state, &headers, query.consistency, Consistency::Local).await?;
    let in_place = match query.place {
        Some(place) => Some(places::find(&state, wanted, place, &page).await?),
        None => None,
    };
    let read = read_state(&*state.backend, |view| {
        let (found, next) = match (in_place, &query.sku) {
            (Some(in_place), _) => in_place,
            (None, Some(sku)) => (Vec::from_iter(with_sku(view, wanted, sku)?), None),
            (None, None) => products::catalog(view, wanted, page.after.as_ref(), page.limit)?,
        };
        let shapes = if query.units == Some(true) {
            with_units(view, &found)?
        } else {
            found.iter().map(product_shape).collect()
        };
        Ok((shapes, next))
    })?;

    let (found, next) = read.value;
    Ok(private(page.respond_until(&uri, found, next)).at(read.index))
}

fn with_sku(view: &dyn View, wanted: CatalogQuery, sku: &str) -> Result<Option<Product>, FatalError> {
    let Some(id) = products::id_with_sku(view, wanted.creator, sku)? else { return Ok(None) };
    Ok(products::get(view, id)?.filter(|product| wanted.matches(product)))
}

fn with_units(view: &dyn View, found: &[Product]) -> Result<Vec<models::Product>, FatalError> {
    let mut shapes: Vec<models::Product> = found.iter().map(product_shape).collect();
    let mut reader = ShelfReader::new(view);

    // A page reads a limited number of drops, so the open ones of all shelves come first.
    if shelf::is_ready(view)? {
        for (shape, product) in shapes.iter_mut().zip(found) {
            shape.shelf = Some(reader.shelf(product)?);
        }
    }
    for (shape, product) in shapes.iter_mut().zip(found) {
        shape.units = Some(reader.units_in_drops(product.id)?);
    }
    Ok(shapes)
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

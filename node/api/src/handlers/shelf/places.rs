//! Finding a creator's products by where their units are.
//!
//! Purchases change counts without writing an index, so the products that can be in a place are examined one by one, in
//! short reads.

use std::collections::BTreeSet;

use livedrop_consensus::backend::read_state;
use livedrop_domain::catalogue::products::{self, CatalogPosition, CatalogQuery, Product};
use livedrop_domain::catalogue::shelf::{self, Counts, Stocked};
use livedrop_domain::{FatalError, ProductId, View};
use livedrop_proto::rest::shelf::ShelfPlace;

use crate::AppState;
use crate::pagination::PageRequest;

/// How many products one read examines. Applying waits for a read.
const STEP_PRODUCTS: usize = 100;
/// After so many reads a page ends early.
const STEPS_MAX: usize = 50;
/// A creator with so many products to check has all products examined.
const TO_CHECK_MAX: usize = 2_000;

/// Products, and where the next page begins.
type ProductPage = (Vec<Product>, Option<CatalogPosition>);

pub async fn find(
    state: &AppState,
    query: CatalogQuery<'_>,
    place: ShelfPlace,
    page: &PageRequest<CatalogPosition>,
) -> Result<ProductPage, FatalError> {
    let candidates = read_state(&*state.backend, |view| candidates(view, query, place))?.value;
    let search = Search { query, place, candidates };

    let mut found = Vec::new();
    let mut position = page.after.clone();
    for _ in 0..STEPS_MAX {
        let wanted = page.limit - found.len();
        let (products, next) = read_state(&*state.backend, |view| search.step(view, position.as_ref(), wanted))?.value;
        found.extend(products);
        position = next;
        if position.is_none() || found.len() == page.limit {
            break;
        }
        tokio::task::yield_now().await;
    }
    Ok((found, position))
}

/// The only products that can be in a place.
enum Candidates {
    /// All that match the query.
    Catalog,
    Stocked(Stocked),
    Among(BTreeSet<ProductId>),
}

fn candidates(view: &dyn View, query: CatalogQuery, place: ShelfPlace) -> Result<Candidates, FatalError> {
    if !shelf::is_ready(view)? {
        return Ok(Candidates::Among(BTreeSet::new()));
    }

    let has_index = shelf::has_stocked_index(view)?;
    match place {
        ShelfPlace::OnShelf if has_index && query.text.is_empty() => Ok(Candidates::Stocked(Stocked::OnShelf)),
        ShelfPlace::InDrop if has_index => Ok(Candidates::Stocked(Stocked::InOpenDrop)),
        ShelfPlace::ToCheck => {
            let ids = shelf::to_check(view, query.creator, TO_CHECK_MAX)?;
            Ok(if ids.len() < TO_CHECK_MAX { Candidates::Among(BTreeSet::from_iter(ids)) } else { Candidates::Catalog })
        }
        _ => Ok(Candidates::Catalog),
    }
}

struct Search<'a> {
    query: CatalogQuery<'a>,
    place: ShelfPlace,
    candidates: Candidates,
}

impl Search<'_> {
    fn step(&self, view: &dyn View, after: Option<&CatalogPosition>, wanted: usize) -> Result<ProductPage, FatalError> {
        let (examined, next) = self.next_products(view, after, STEP_PRODUCTS)?;
        let mut shelves = shelf::Reader::new(view);
        let mut found = Vec::new();
        for (index, product) in examined.into_iter().enumerate() {
            if !self.query.matches(&product) || !self.is_in_place(&mut shelves, product.id)? {
                continue;
            }
            if found.len() == wanted {
                // The next page begins with this product, which is where a shorter step ends.
                let (_, position) = self.next_products(view, after, index)?;
                return Ok((found, position));
            }
            found.push(product);
        }
        Ok((found, next))
    }

    fn next_products(
        &self,
        view: &dyn View,
        after: Option<&CatalogPosition>,
        limit: usize,
    ) -> Result<ProductPage, FatalError> {
        let before = match after {
            Some(CatalogPosition::Product(id)) => Some(*id),
            Some(CatalogPosition::Word { .. }) => return products::catalog(view, self.query, after, limit),
            None => None,
        };

        // One product more tells whether there is a next page.
        let mut found = match &self.candidates {
            Candidates::Catalog => return products::catalog(view, self.query, after, limit),
            Candidates::Stocked(list) => shelf::stocked_products(view, self.query.creator, *list, before, limit + 1)?,
            Candidates::Among(ids) => {
                let older = ids.iter().rev().skip_while(|id| before.is_some_and(|before| **id >= before));
                let found = older.filter_map(|id| products::get(view, *id).transpose());
                found.take(limit + 1).collect::<Result<_, _>>()?
            }
        };
        if found.len() <= limit {
            return Ok((found, None));
        }

        found.truncate(limit);
        let position = found.last().map(|product| CatalogPosition::Product(product.id));
        Ok((found, position))
    }

    fn is_in_place(&self, shelves: &mut shelf::Reader, id: ProductId) -> Result<bool, FatalError> {
        // No purchase changes what is on the shelf, so that list is exact.
        if matches!(self.candidates, Candidates::Stocked(Stocked::OnShelf)) {
            return Ok(true);
        }
        Ok(shelves.product(id)?.iter().any(|counts| self.has_units(counts)))
    }

    fn has_units(&self, counts: &Counts) -> bool {
        match self.place {
            ShelfPlace::OnShelf => counts.on_shelf > 0,
            ShelfPlace::InDrop => !counts.drop_ids.is_empty(),
            ShelfPlace::Sold => counts.sold + counts.gone > 0,
            ShelfPlace::ToCheck => counts.needs_check,
            _ => false,
        }
    }
}

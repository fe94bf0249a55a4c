//! The counts of products in responses.

use livedrop_domain::catalogue::products::{self, Product};
use livedrop_domain::catalogue::shelf::{self, Counts, Good};
use livedrop_domain::{FatalError, ProductId, View};
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::moves::ProductUnits;
use livedrop_proto::rest::shelf::{Shelf, ShelfCount};
use livedrop_serializers::format;

use crate::handlers::product_units::UnitCounter;

/// Remembers the drops that it has read, which the products of one response often share.
pub struct ShelfReader<'a> {
    view: &'a dyn View,
    shelves: shelf::Reader<'a>,
    drops: UnitCounter,
}

impl<'a> ShelfReader<'a> {
    pub fn new(view: &'a dyn View) -> Self {
        ShelfReader { view, shelves: shelf::Reader::new(view), drops: UnitCounter::default() }
    }

    pub fn shelf(&mut self, product: &Product) -> Result<Shelf, FatalError> {
        let mut is_one_off = false;
        let mut shapes = Vec::new();
        for counts in in_order_of_variants(product, self.shelves.product(product.id)?) {
            let good = Good { product_id: product.id, variant: counts.variant.clone() };
            is_one_off = is_one_off || self.shelves.is_one_off(&good)?;
            let former_names = self.shelves.former_names(&good)?;
            let mut names = vec![good.clone()];
            names.extend(former_names.iter().map(|name| Good { product_id: product.id, variant: name.clone() }));

            let shape = ShelfCount::builder()
                .maybe_variant(variant_of(&good))
                .maybe_sku(product.sku_of(&good.variant))
                .made(counts.made)
                .on_shelf(counts.on_shelf)
                .available(counts.available)
                .held(counts.held)
                .sold(counts.sold)
                .gone(counts.gone)
                .needs_check(counts.needs_check)
                .former_names(former_names)
                .drops(self.drops.open_drops(self.view, &names, &counts.drop_ids)?);
            shapes.push(shape.build());
        }
        Ok(Shelf::builder()
            .product_id(product.id.to_string())
            .one_off(is_one_off)
            .counts(shapes)
            .fresh(self.shelves.is_fresh(product)?)
            .maybe_message_after_payment(product.delivery().message)
            .build())
    }

    /// Adds what a new drop can start from besides the shelf.
    pub fn add_supply(&mut self, product: &Product, shape: &mut Shelf) -> Result<(), FatalError> {
        for count in &mut shape.counts {
            let good = Good { product_id: product.id, variant: count.variant.clone().unwrap_or_default() };
            if count.sku.is_none() {
                count.item_sku = self.item_sku(product, &good, &count.former_names)?;
            }

            if shape.fresh {
                count.last_batch = Some(self.shelves.last_batch(&good)?);
            } else {
                for (id, units) in self.shelves.awaited_in_drops(&good)? {
                    count.awaited_in_drops.extend(self.drops.units_in(self.view, id, units)?);
                }
            }

            if count.available > 0 {
                for (id, units) in self.shelves.free_in_drops(&good)? {
                    count.free_in_drops.extend(self.drops.units_in(self.view, id, units)?);
                }
            }
        }
        Ok(())
    }

    /// The key that a drop has for a good, if it says more than a name and is not the SKU of something else.
    fn item_sku(
        &mut self,
        product: &Product,
        good: &Good,
        former_names: &[String],
    ) -> Result<Option<String>, FatalError> {
        let Some(key) = self.shelves.item_key(good)? else { return Ok(None) };
        if key == DEFAULT_SKU || key == good.variant || former_names.contains(&key) {
            return Ok(None);
        }

        let is_taken = products::id_with_sku(self.view, product.creator_id, &key)?.is_some();
        Ok(if is_taken { None } else { Some(key) })
    }

    /// Adds when one-off pieces were sold. This searches their orders.
    pub fn add_last_sales(&mut self, product_id: ProductId, shape: &mut Shelf) -> Result<(), FatalError> {
        if !shape.one_off {
            return Ok(());
        }
        for count in shape.counts.iter_mut().filter(|count| count.sold > 0) {
            let good = Good { product_id, variant: count.variant.clone().unwrap_or_default() };
            count.last_sold_at = self.shelves.last_sale(&good)?.map(|order| format::time(order.created_at));
        }
        Ok(())
    }

    pub fn units_in_drops(&mut self, product_id: ProductId) -> Result<ProductUnits, FatalError> {
        self.drops.count(self.view, product_id)
    }
}

pub(super) fn variant_of(good: &Good) -> Option<String> {
    if good.variant.is_empty() { None } else { Some(good.variant.clone()) }
}

/// The product's variants come first, also those that never had units, so that the seller can add some.
fn in_order_of_variants(product: &Product, mut known: Vec<Counts>) -> Vec<Counts> {
    let mut ordered = Vec::new();
    for variant in product.variants() {
        match known.iter().position(|counts| counts.variant == variant.name) {
            Some(index) => ordered.push(known.remove(index)),
            None => ordered.push(Counts { variant: variant.name.clone(), ..Counts::default() }),
        }
    }

    ordered.extend(
        known.into_iter().filter(|counts| counts.made > 0 || counts.needs_check || !counts.drop_ids.is_empty()),
    );
    if ordered.is_empty() {
        ordered.push(Counts::default());
    }
    ordered
}

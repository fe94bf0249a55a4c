//! The drops of one product, and what they sell of it.

use std::cmp::Reverse;

use livedrop_domain::selling::drops::{self, Drop, Filter, Item, Stage, Stock};
use livedrop_domain::{FatalError, Money, ProductId, View};

use super::{Availability, Status};

/// How many of a product's listed drops in each stage are examined: the newest, and those that open next.
const DROPS_EXAMINED: usize = 32;

/// The drops that search knows of a product. Cancelled, unlisted and hidden drops are ignored.
pub struct ProductDrops {
    /// The current one, else the next one, else the last one that ended.
    pub current: Option<Drop>,
    /// The others that have not ended.
    pub others: Vec<Drop>,
}

impl ProductDrops {
    /// A drop for early access is the current one only if none for all is open or planned. One that is sold out gives way
    /// to the next as soon as no reserved units can come back.
    pub fn read(view: &dyn View, product: ProductId) -> Result<Self, FatalError> {
        let in_stage = |stage| Filter { stage: Some(stage), ..Filter::of_product(product) };
        let mut of_product = drops::listed(view, in_stage(Stage::Live), None, DROPS_EXAMINED)?;
        of_product.extend(drops::next_to_open(view, in_stage(Stage::Upcoming), DROPS_EXAMINED)?);
        if of_product.is_empty() {
            of_product = drops::listed(view, in_stage(Stage::Ended), None, DROPS_EXAMINED)?;
        }
        of_product.sort_by_key(|drop| Reverse(drop.id));

        let has_choice = of_product.iter().filter(|drop| Status::of(drop) == Status::Live).count() > 1;
        // Ties: the latest announced first, except that the earliest upcoming drop is the next one.
        let mut ranked = Vec::new();
        for drop in of_product {
            let rank = match Status::of(&drop) {
                Status::None => continue,
                Status::Ended => (6, 0),
                _ if drop.is_early_access() => (5, 0),
                Status::Live if has_choice && is_sold_out_in(view, &drop, product)? => (0, 1),
                Status::Live => (0, 0),
                Status::Paused => (1, 0),
                Status::SoldOut if drops::is_all_in_carts(view, &drop)? => (2, 0),
                Status::Upcoming => (3, drop.starts_at.0),
                Status::SoldOut => (4, 0),
            };
            ranked.push((rank, drop));
        }
        ranked.sort_by_key(|(rank, _)| *rank);
        let mut best_first = ranked.into_iter().map(|(_, drop)| drop);
        let current = best_first.next();
        let others = best_first.filter(|drop| drop.stage() != Stage::Ended).collect();
        Ok(ProductDrops { current, others })
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Drop> {
        self.current.iter().chain(&self.others)
    }

    /// The drops that anybody may find by their titles, with those.
    pub fn titled(&self) -> impl Iterator<Item = (&Drop, &str)> {
        let public = self.all().filter(|drop| !drop.is_early_access());
        public.filter_map(|drop| Some((drop, drop.options.title.as_deref()?)))
    }
}

/// The [current](ProductDrops::current) drop of a product.
pub fn current_drop(view: &dyn View, product: ProductId) -> Result<Option<Drop>, FatalError> {
    Ok(ProductDrops::read(view, product)?.current)
}

fn is_sold_out_in(view: &dyn View, drop: &Drop, product: ProductId) -> Result<bool, FatalError> {
    let stock = drops::expected_stock(view, drop)?;
    Ok(Offer { drop, stock: &stock, product }.status() == Status::SoldOut)
}

/// What a drop sells of one product.
#[derive(Clone, Copy)]
pub struct Offer<'a> {
    pub drop: &'a Drop,
    /// The [`drops::expected_stock`].
    pub stock: &'a Stock,
    pub product: ProductId,
}

impl<'a> Offer<'a> {
    /// Whether the product has items of its own. A cover without any stands for all items.
    fn has_own_items(self) -> bool {
        self.drop.item_terms().iter().any(|terms| terms.product_id == self.product)
    }

    /// The indices of its items in the stock.
    fn indices(self) -> impl Iterator<Item = usize> {
        let has_own_items = self.has_own_items();
        (0..self.stock.0.len()).filter(move |index| match self.drop.item_terms().get(*index) {
            Some(terms) if has_own_items => terms.product_id == self.product,
            Some(terms) => !terms.is_taken_down(),
            None => true,
        })
    }

    pub fn items(self) -> impl Iterator<Item = &'a Item> {
        self.indices().map(move |index| &self.stock.0[index])
    }

    /// The indices of its items that can still be bought. Status and price depend on the stock through these only.
    pub(super) fn items_on_sale(self) -> impl Iterator<Item = usize> {
        self.indices().filter(move |index| self.drop.units_on_sale(self.stock, *index) > 0)
    }

    /// The status of the drop, unless that goes on with other products only.
    pub fn status(self) -> Status {
        let status = Status::of(self.drop);
        let goes_by_items = status == Status::Live && !self.drop.item_terms().is_empty() && !self.drop.awaits_draw();
        if goes_by_items && self.items_on_sale().next().is_none() { Status::SoldOut } else { status }
    }

    pub(super) fn availability(self) -> Availability {
        match self.status() {
            Status::Live if !self.drop.is_early_access() => Availability::OnSale,
            Status::Live | Status::Upcoming | Status::Paused => Availability::Coming,
            Status::None | Status::SoldOut | Status::Ended => Availability::Gone,
        }
    }

    /// The lowest price. A drop keeps its prices; the product's own price applies to later drops.
    pub fn price(self) -> Money {
        let product = self.has_own_items().then_some(self.product);
        self.drop.price_range(self.stock, product).lowest
    }

    /// The names of its variants, whether or not they are sold out.
    pub(super) fn variants(self) -> Vec<&'a str> {
        let Offer { drop, stock, product } = self;
        if drop.item_terms().is_empty() {
            return stock.0.iter().filter_map(|item| drop.variant_name(&item.sku)).collect();
        }
        let own = drop.item_terms().iter().filter(|terms| terms.product_id == product);
        own.filter_map(|terms| terms.variant.as_deref()).collect()
    }
}

//! The demo's creators with their products and drops: always the same, so that documentation can name them.

mod bakery;
mod label;
mod pottery;

use livedrop_proto::rest::look::Style;

use super::accounts::Account;

/// One creator in each style, Nora first.
pub(super) const CREATORS: [DemoCreator; 3] = [pottery::CREATOR, bakery::CREATOR, label::CREATOR];

/// Nora's drop that the documentation and the simulated buyers buy from. It needs no choice of item and no address.
pub(super) const ALWAYS_ON_SALE: &str = "Oatmeal mug";

/// The label's product that a rush sells.
pub(crate) const STAR_PRODUCT: &str = "Last Tram";

pub(super) struct DemoCreator {
    pub account: &'static Account,
    pub about: &'static str,
    pub website: &'static str,
    pub style: Style,
    pub colour: &'static str,
    /// The name of one of the demo's pictures.
    pub banner: &'static str,
    /// The tags of all products.
    pub tags: &'static [&'static str],
    /// Whether they are made fresh for each drop.
    pub makes_fresh: bool,
    pub products: &'static [DemoProduct],
    /// In the order in which they are created.
    pub drops: &'static [DemoDrop],
}

pub(super) struct DemoProduct {
    pub name: &'static str,
    /// The name of one of the demo's pictures.
    pub picture: &'static str,
    pub euros: u64,
    pub description: &'static str,
}

const fn product(name: &'static str, picture: &'static str, euros: u64, description: &'static str) -> DemoProduct {
    DemoProduct { name, picture, euros, description }
}

pub(super) struct DemoDrop {
    /// Its title. A drop of one product has the name of that.
    pub name: &'static str,
    pub description: Option<&'static str>,
    /// The names of its products. With several it has a cart.
    pub products: &'static [&'static str],
    /// The sizes of each product, if it has any.
    pub sizes: &'static [&'static str],
    /// The units of each item.
    pub stock: u64,
    /// 0 is no limit.
    pub per_customer_limit: u32,
    pub opening: Opening,
    pub delivery: Delivery,
    /// The products at the reduced rate. A drop with any states German tax, and ships large orders for free at home.
    pub reduced_rate: &'static [&'static str],
    /// What is sold before the first visitor comes: the lines of one order for each sample buyer.
    pub orders: &'static [&'static [Line]],
}

/// A SKU and a quantity.
pub(super) type Line = (&'static str, u32);

/// What a drop has unless it says otherwise.
const PLAIN_DROP: DemoDrop = DemoDrop {
    name: "",
    description: None,
    products: &[],
    sizes: &[],
    stock: 1,
    per_customer_limit: 0,
    opening: Opening::Now,
    delivery: Delivery::NotNeeded,
    reduced_rate: &[],
    orders: &[],
};

/// The state in which a visitor finds a drop.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Opening {
    Now,
    /// Its waiting room is open for a few minutes.
    FromRoom,
    /// It is a draw that can be entered for a few minutes.
    Draw,
    InTwoDays {
        has_room: bool,
    },
    Ended,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Delivery {
    NotNeeded,
    Shipping,
    Pickup { place: &'static str },
}

pub(super) struct DemoItem {
    pub sku: String,
    pub product: &'static str,
    pub size: Option<&'static str>,
}

impl DemoDrop {
    pub fn has_cart(&self) -> bool {
        self.products.len() > 1
    }

    /// With a cart, SKUs are like `piece-2` or `piece-2-M`. Without one, they are `default` or the size.
    pub fn items(&self) -> Vec<DemoItem> {
        let mut items = Vec::new();
        for (number, &product) in (1_u32..).zip(self.products) {
            if self.sizes.is_empty() {
                let sku = if self.has_cart() { format!("piece-{number}") } else { "default".to_owned() };
                items.push(DemoItem { sku, product, size: None });
            }
            for &size in self.sizes {
                let sku = if self.has_cart() { format!("piece-{number}-{size}") } else { size.to_owned() };
                items.push(DemoItem { sku, product, size: Some(size) });
            }
        }
        items
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::super::accounts::BUYERS;
    use super::super::pictures::PICTURES;
    use super::*;

    #[test]
    fn names_are_unique_and_each_drop_has_its_products() {
        for creator in &CREATORS {
            let products: BTreeSet<&str> = creator.products.iter().map(|product| product.name).collect();
            assert_eq!(products.len(), creator.products.len());
            let drops: BTreeSet<&str> = creator.drops.iter().map(|drop| drop.name).collect();
            assert_eq!(drops.len(), creator.drops.len());

            for drop in creator.drops {
                assert!(drop.products.iter().all(|name| products.contains(name)), "{}", drop.name);
                assert!(drop.has_cart() || drop.products == [drop.name], "{}", drop.name);
            }
        }
    }

    #[test]
    fn each_picture_is_used_once() {
        let mut used = Vec::new();
        for creator in &CREATORS {
            used.push(creator.banner);
            used.extend(creator.products.iter().map(|product| product.picture));
        }
        used.sort_unstable();

        let mut all: Vec<&str> = PICTURES.iter().map(|picture| picture.name).collect();
        all.sort_unstable();
        assert_eq!(used, all);
    }

    #[test]
    fn only_open_drops_have_orders_and_these_fit_their_stock() {
        for drop in CREATORS.iter().flat_map(|creator| creator.drops) {
            assert!(drop.orders.is_empty() || matches!(drop.opening, Opening::Now | Opening::Ended), "{}", drop.name);
            assert!(drop.orders.len() <= BUYERS.len(), "{}", drop.name);

            let lines = drop.orders.concat();
            for item in drop.items() {
                let sold: u32 = lines.iter().filter(|(sku, _)| item.sku == *sku).map(|(_, units)| units).sum();
                assert!(u64::from(sold) <= drop.stock, "{} of {}", item.sku, drop.name);
            }
        }
    }
}

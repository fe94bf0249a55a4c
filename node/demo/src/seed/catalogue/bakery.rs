//! A baker in the Market style, whose orders are picked up.

use livedrop_proto::rest::look::Style;

use super::super::accounts::BAKERY;
use super::{Delivery, DemoCreator, DemoDrop, DemoProduct, Opening, PLAIN_DROP, product};

pub(super) const CREATOR: DemoCreator = DemoCreator {
    account: &BAKERY,
    about: "Sourdough and buns from one oven on Maple Street. Order ahead, and your bag will be waiting on the porch.",
    website: "https://tumbleloaf.example",
    style: Style::Market,
    colour: "#f6b93b",
    banner: "banner-bread",
    tags: &["bread", "bakery"],
    makes_fresh: true,
    products: PRODUCTS,
    drops: DROPS,
};

const PRODUCTS: &[DemoProduct] = &[
    product("Country loaf", "loaf", 8, "900 g of sourdough, proved overnight. Contains wheat and rye."),
    product("Cinnamon bun", "bun", 4, "With cardamom and pearl sugar. Contains wheat, milk and egg."),
    product("Focaccia", "focaccia", 9, "With cherry tomatoes, rosemary and plenty of olive oil. Contains wheat."),
    product("Seeded rye", "rye", 7, "750 g, dark and dense. It keeps for a week. Contains rye and sesame."),
    product("Baguettes", "baguette", 6, "A pair, because one never makes it home. Contains wheat."),
    product("Salted cookie", "cookie", 3, "With dark chocolate and brown butter. Contains wheat, milk and egg."),
];

const PORCH: Delivery = Delivery::Pickup { place: "Maple Street" };

const DROPS: &[DemoDrop] = &[
    DemoDrop {
        name: "Next Bake",
        description: Some("Twice as many of everything this time, since the rye was gone before breakfast."),
        products: &["Cinnamon bun", "Seeded rye", "Focaccia", "Country loaf", "Baguettes", "Salted cookie"],
        stock: 24,
        opening: Opening::InTwoDays { has_room: false },
        delivery: PORCH,
        ..PLAIN_DROP
    },
    DemoDrop {
        name: "Porch Bake",
        description: Some(
            "The rye is back, and the buns have more cinnamon than is sensible. Choose your hour, and I'll have your \
             bag ready on the porch.",
        ),
        products: &["Country loaf", "Cinnamon bun", "Focaccia", "Seeded rye", "Baguettes", "Salted cookie"],
        stock: 12,
        delivery: PORCH,
        orders: &[
            &[("piece-1", 2), ("piece-4", 4), ("piece-5", 6)],
            &[("piece-2", 4), ("piece-3", 4), ("piece-4", 5)],
            &[("piece-3", 5), ("piece-4", 3), ("piece-5", 6)],
        ],
        ..PLAIN_DROP
    },
];

//! A clothing label in the Bold style, with sizes and a draw.

use livedrop_proto::rest::look::Style;

use super::super::accounts::LABEL;
use super::{Delivery, DemoCreator, DemoDrop, DemoProduct, Opening, PLAIN_DROP, STAR_PRODUCT, product};

pub(super) const CREATOR: DemoCreator = DemoCreator {
    account: &LABEL,
    about: "Shirts for the ride home, printed by hand in the old tram depot. Small runs on heavy cotton.",
    website: "https://depot-0340.example",
    style: Style::Bold,
    colour: "#d6fa3c",
    banner: "banner-tees",
    tags: &["shirt", "clothes"],
    makes_fresh: false,
    products: PRODUCTS,
    drops: DROPS,
};

const PRODUCTS: &[DemoProduct] = &[
    product(STAR_PRODUCT, "tee-1", 48, "White on black. Departs 03:40. Heavy cotton in a boxy cut."),
    product("Ring Line", "tee-2", 48, "Black on white, for those who missed their stop. Heavy cotton in a boxy cut."),
    product("Line 09", "tee-3", 45, "Black on signal orange. Heavy cotton in a boxy cut."),
    product("Depot", "tee-4", 45, "White on cobalt, five times over. Heavy cotton in a boxy cut."),
    product("0340", "tee-5", 42, "Olive, with a small print on the chest. Heavy cotton in a boxy cut."),
    product("No Service", "tee-6", 52, "Neon on black. The screen tore after three prints: one in each size."),
];

const SIZES: &[&str] = &["S", "M", "L", "XL"];

const DROPS: &[DemoDrop] = &[
    DemoDrop {
        name: "Night Line",
        description: Some("One more run of four prints, before we wash out the screens."),
        products: &["Line 09", "Depot", "Ring Line", "0340"],
        sizes: SIZES,
        stock: 10,
        per_customer_limit: 2,
        opening: Opening::InTwoDays { has_room: true },
        delivery: Delivery::Shipping,
        ..PLAIN_DROP
    },
    DemoDrop {
        name: "No Service",
        products: &["No Service"],
        sizes: &["S", "M", "L"],
        per_customer_limit: 1,
        opening: Opening::Draw,
        delivery: Delivery::Shipping,
        ..PLAIN_DROP
    },
    DemoDrop {
        name: "Last Tram",
        description: Some("Five prints for the ride home, pulled by hand in the old depot.\nShips in three days."),
        products: &[STAR_PRODUCT, "Line 09", "Ring Line", "Depot", "0340"],
        sizes: SIZES,
        stock: 4,
        delivery: Delivery::Shipping,
        orders: &[
            &[("piece-5-S", 4), ("piece-5-M", 4), ("piece-1-M", 2)],
            &[("piece-5-L", 4), ("piece-5-XL", 4)],
            &[("piece-3-M", 4), ("piece-3-L", 4)],
        ],
        ..PLAIN_DROP
    },
];

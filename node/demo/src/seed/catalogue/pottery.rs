//! A potter in the Gallery style, with one-off pieces and a waiting room.

use livedrop_proto::rest::look::Style;

use super::super::accounts::NORA;
use super::{ALWAYS_ON_SALE, Delivery, DemoCreator, DemoDrop, DemoProduct, Opening, PLAIN_DROP, product};

pub(super) const CREATOR: DemoCreator = DemoCreator {
    account: &NORA,
    about: "Wood-fired stoneware from a shed by the river. I fire a few times a year, and no two pots come out alike.",
    website: "https://atelier-nora.example",
    style: Style::Gallery,
    colour: "#2c5446",
    banner: "banner-pots",
    tags: &["ceramic", "stoneware"],
    makes_fresh: false,
    products: PRODUCTS,
    drops: DROPS,
};

const WORKS_OF_ART: &[&str] = &["Moon jar", "Celadon jar", "Cobalt vase", "Rust vase"];

const PRODUCTS: &[DemoProduct] = &[
    product("Celadon jug", "jug", 96, "It stood nearest the firebox, where the ash pooled green. Holds 1.2 litres."),
    product("Cobalt vase", "vase-blue", 140, "31 cm tall. For one branch, or for nothing at all."),
    product("Moon jar", "jar", 180, "28 cm tall, thrown in two halves."),
    product("Tenmoku bowl", "bowl-dark", 58, "19 cm wide. Black where the glaze is thick, rust where it is thin."),
    product("Tall bottle", "bottle", 88, "34 cm tall, with a narrow neck for one stem."),
    product("Rust vase", "vase-red", 120, "29 cm tall. The red is iron from the river bank."),
    product("Celadon bowl", "bowl-green", 62, "19 cm wide, and deep enough for noodles."),
    product("Milk jug", "jug-white", 84, "Holds a litre, and pours without a drip."),
    product("Celadon jar", "jar-green", 165, "26 cm tall, with a fine crackle at the shoulder."),
    product("Tenmoku bottle", "bottle-dark", 92, "33 cm tall, and as dark as strong tea."),
    product("Cobalt bowl", "bowl-blue", 64, "19 cm wide, with a bare foot that shows the clay."),
    product("Rust cup", "cup", 34, "Holds 180 ml, and stays warm for longer than the coffee lasts."),
    product("Oatmeal cup", "cup-white", 34, "Holds 180 ml. Iron in the clay makes the spots."),
    product("Rust mug", "mug-red", 44, "Holds 350 ml, with a handle for three fingers."),
    product("Cobalt mug", "mug-blue", 44, "Fired for two days. No two came out alike, and six came out right."),
    product(ALWAYS_ON_SALE, "mug-oat", 49, "The mug that I make all year. It holds 350 ml and is dishwasher safe."),
    product("First Green", "past-spring", 170, "A set of three: a bottle and a bowl in celadon, and an oatmeal cup."),
    product("Moon Jars", "past-summer", 210, "A moon jar, with a mug in the same glaze."),
    product("Autumn Embers", "past-autumn", 230, "A set of three: a rust vase, a tenmoku bottle and an oatmeal cup."),
];

const PAST_DROP: DemoDrop =
    DemoDrop { stock: 4, opening: Opening::Ended, orders: &[&[("default", 2)], &[("default", 2)]], ..PLAIN_DROP };

const DROPS: &[DemoDrop] = &[
    DemoDrop { name: "First Green", products: &["First Green"], ..PAST_DROP },
    DemoDrop { name: "Moon Jars", products: &["Moon Jars"], ..PAST_DROP },
    DemoDrop { name: "Autumn Embers", products: &["Autumn Embers"], ..PAST_DROP },
    DemoDrop {
        name: "Cobalt mug",
        products: &["Cobalt mug"],
        stock: 6,
        per_customer_limit: 2,
        orders: &[&[("default", 2)], &[("default", 2)], &[("default", 2)]],
        ..PLAIN_DROP
    },
    DemoDrop {
        name: "Rust mug",
        products: &["Rust mug"],
        stock: 5,
        per_customer_limit: 1,
        orders: &[&[("default", 1)], &[("default", 1)]],
        ..PLAIN_DROP
    },
    DemoDrop {
        name: ALWAYS_ON_SALE,
        products: &[ALWAYS_ON_SALE],
        stock: 60,
        orders: &[&[("default", 6)], &[("default", 4)], &[("default", 2)], &[("default", 8)], &[("default", 3)]],
        ..PLAIN_DROP
    },
    DemoDrop {
        name: "Spring Kiln",
        description: Some("The first firing of the year, with the celadons that many of you have asked for."),
        products: &[
            "Celadon jar",
            "Milk jug",
            "Cobalt bowl",
            "Tall bottle",
            "Oatmeal cup",
            "Celadon bowl",
            "Rust mug",
            "Moon jar",
        ],
        per_customer_limit: 2,
        opening: Opening::InTwoDays { has_room: true },
        delivery: Delivery::Shipping,
        reduced_rate: WORKS_OF_ART,
        ..PLAIN_DROP
    },
    DemoDrop {
        name: "River Firing",
        description: Some("Eight pots from the small kiln by the water, glazed with the ash of an old apple tree."),
        products: &[
            "Celadon jug",
            "Cobalt vase",
            "Moon jar",
            "Rust mug",
            "Tenmoku bottle",
            "Cobalt bowl",
            "Oatmeal cup",
            "Celadon jar",
        ],
        per_customer_limit: 3,
        opening: Opening::FromRoom,
        delivery: Delivery::Shipping,
        reduced_rate: WORKS_OF_ART,
        ..PLAIN_DROP
    },
    DemoDrop {
        name: "Winter Kiln",
        description: Some(
            "Twelve pots from the December firing. The wind turned on the second night, and the celadons came out \
             greener than I have ever had them.\nWood-fired stoneware. Ships within a week.",
        ),
        products: &[
            "Tall bottle",
            "Tenmoku bowl",
            "Moon jar",
            "Rust vase",
            "Milk jug",
            "Celadon bowl",
            "Cobalt vase",
            "Celadon jar",
            "Rust cup",
            "Celadon jug",
            "Tenmoku bottle",
            "Cobalt bowl",
        ],
        per_customer_limit: 4,
        delivery: Delivery::Shipping,
        reduced_rate: WORKS_OF_ART,
        orders: &[&[("piece-3", 1), ("piece-8", 1)], &[("piece-11", 1)]],
        ..PLAIN_DROP
    },
];

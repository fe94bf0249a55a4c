//! The demo's drop of many items: one-off pieces with a cart, of which one order has bought two.

use futures_util::future::try_join_all;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::items::{NewDropItem, ShippingRate};
use livedrop_proto::rest::models::{Drop, NewDrop, ShippingAddress};

use super::api::{Api, SignedIn};
use super::products::{DemoProduct, product};

pub(super) const TITLE: &str = "Winter Kiln";
const DESCRIPTION: &str = "Twelve pieces from the last wood firing of the year, which took three days and two nights.\n\
    Each is thrown by hand, and there is only one of it.";

pub(super) const PIECES: [DemoProduct; 12] = [
    piece("Speckled Mug", 4_200, "Holds 350 ml. Iron in the clay makes the spots."),
    piece("Celadon Teapot", 11_800, "Holds 700 ml, with a strainer behind the spout."),
    piece("Bottle Vase", 7_400, "24 cm tall, with a narrow neck for one stem."),
    piece("Tenmoku Cup", 3_400, "Holds 180 ml. Black where the glaze is thick, rust where it is thin."),
    piece("Milk Jug", 5_200, "Holds 400 ml, and pours without dripping."),
    piece("Moon Jar", 14_500, "28 cm tall, thrown in two halves."),
    piece("Ash Glaze Mug", 4_600, "Holds 400 ml. The glaze is made from apple wood ash."),
    piece("Bud Vase", 2_900, "11 cm tall."),
    piece("Shino Teapot", 12_400, "Holds 500 ml, with a thick, crackled glaze."),
    piece("Morning Mug", 4_400, "Holds 450 ml, with a handle for three fingers."),
    piece("Fluted Vase", 8_800, "21 cm tall, carved by hand."),
    piece("Water Pitcher", 9_200, "Holds 1.2 litres."),
];

/// The pieces that are sold from the start, by their index.
const SOLD: [usize; 2] = [2, 7];

const fn piece(name: &'static str, price_minor_units: u64, description: &'static str) -> DemoProduct {
    product(name, price_minor_units, "ceramic stoneware", description)
}

fn sku(index: usize) -> String {
    format!("piece-{}", index + 1)
}

/// Creates what is missing of the drop and its first order.
pub(super) async fn seed(api: &Api, potter: &SignedIn, buyer: &SignedIn) -> anyhow::Result<Drop> {
    let existing = api.drops_of(potter).await?.into_iter().find(|drop| drop.has_cart());
    let drop = match existing {
        Some(drop) => drop,
        None => api.create_drop(potter, &request(product_ids(api, potter).await?)).await?,
    };
    if drop.items.iter().any(|item| item.sold > 0) {
        return Ok(drop);
    }
    let address = ShippingAddress::builder()
        .name("Juno")
        .line1("Musterstraße 2")
        .postal_code("01067")
        .city("Dresden")
        .country("DE")
        .build();
    api.buy_cart(buyer, &drop.id, &SOLD.map(sku), address).await?;
    api.read_drop(&drop.id).await
}

async fn product_ids(api: &Api, potter: &SignedIn) -> anyhow::Result<Vec<String>> {
    let existing = &api.products_of(potter).await?;
    try_join_all(PIECES.iter().map(|piece| async move {
        match existing.iter().find(|product| product.name == piece.name) {
            Some(product) => Ok(product.id.clone()),
            None => api.create_product(potter, piece).await.map(|product| product.id),
        }
    }))
    .await
}

fn request(product_ids: Vec<String>) -> NewDrop {
    let euros = |amount| Money { amount, currency: "EUR".to_owned() };
    let rate = |country: &str, first, further| {
        ShippingRate::builder().country(country).postage(euros(first)).additional_postage(euros(further)).build()
    };
    let item = |(index, id): (usize, &String)| NewDropItem::builder().sku(sku(index)).stock(1).product_id(id).build();
    NewDrop::builder()
        .product_id(&product_ids[0])
        .title(TITLE)
        .description(DESCRIPTION)
        .cart(true)
        .drop_items(product_ids.iter().enumerate().map(item).collect())
        .per_customer_limit(4)
        .shipping_rates(vec![rate("DE", 690, 150), rate("ZZ", 1_490, 400)])
        .build()
}

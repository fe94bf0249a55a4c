//! Generates thousands of varied products, the same in every run.

use std::sync::atomic::{AtomicU32, Ordering};

use futures_util::stream::{self, StreamExt, TryStreamExt};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::models::NewProduct;
use livedrop_proto::rest::operations as op;

use super::super::accounts::{CONCURRENCY, create_creator, patient_client};
use super::super::progress::Progress;
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, ErrorContext};
use crate::ctl::output::print_note;
use crate::{Client, Error};

pub const ADJECTIVES: [&str; 24] = [
    "Black",
    "Washed",
    "Signed",
    "Vintage",
    "Oversized",
    "Handmade",
    "Limited",
    "Quilted",
    "Indigo",
    "Brass",
    "Folding",
    "Heavy",
    "Tiny",
    "Woven",
    "Painted",
    "Silent",
    "Golden",
    "Midnight",
    "Paper",
    "Winter",
    "Coral",
    "Olive",
    "Carbon",
    "Speckled",
];
pub const MATERIALS: [&str; 20] = [
    "Cotton", "Leather", "Denim", "Oak", "Ceramic", "Linen", "Wool", "Steel", "Canvas", "Silk", "Bamboo", "Vinyl",
    "Glass", "Copper", "Corduroy", "Walnut", "Velvet", "Rubber", "Marble", "Cork",
];
pub const NOUNS: [&str; 36] = [
    "Hoodie",
    "Poster",
    "Sneaker",
    "Lamp",
    "Mug",
    "Jacket",
    "Vase",
    "Backpack",
    "Watch",
    "Ring",
    "Scarf",
    "Notebook",
    "Candle",
    "Skateboard",
    "Camera",
    "Keyboard",
    "Teapot",
    "Blanket",
    "Print",
    "Record",
    "Boots",
    "Bowl",
    "Chair",
    "Cap",
    "Knife",
    "Puzzle",
    "Necklace",
    "Shirt",
    "Trousers",
    "Frame",
    "Bicycle",
    "Speaker",
    "Rug",
    "Pen",
    "Socks",
    "Stool",
];
pub const TAGS: [&str; 16] = [
    "streetwear",
    "home",
    "kitchen",
    "gift",
    "art",
    "outdoor",
    "music",
    "jewellery",
    "desk",
    "travel",
    "kids",
    "garden",
    "photography",
    "stationery",
    "sport",
    "repair",
];
const SENTENCES: [&str; 12] = [
    "Made in a small workshop by the harbour.",
    "Numbered by hand and signed on the back.",
    "Ships flat, with everything needed to put it together.",
    "It ages well: the longer it is used, the better it looks.",
    "From the archive of a studio that closed its doors long ago.",
    "The second edition, with a thicker weave and stronger seams.",
    "Every piece is a little different from the others.",
    "Designed together with people who use it every day.",
    "Comes in a box that is worth keeping.",
    "Repaired for free for as long as we exist.",
    "Tested through three winters in the mountains.",
    "A favourite of the first hour, back after many letters.",
];

/// A deterministic pseudo-random number (the finalizer of MurmurHash3,
/// <https://github.com/aappleby/smhasher/blob/master/src/MurmurHash3.cpp>).
pub fn mix(number: u64) -> u64 {
    let mut bits = number.wrapping_add(0x9e37_79b9_7f4a_7c15);
    bits = (bits ^ bits >> 33).wrapping_mul(0xff51_afd7_ed55_8ccd);
    bits = (bits ^ bits >> 33).wrapping_mul(0xc4ce_b9fe_1a85_ec53);
    bits ^ bits >> 33
}

pub fn pick<'a>(words: &[&'a str], number: u64) -> &'a str {
    words[(number % words.len() as u64) as usize]
}

/// The product with this number.
pub fn product(number: u64) -> NewProduct {
    let random = |what: u64| mix(number.wrapping_mul(31).wrapping_add(what));
    let name = match number % 3 {
        0 => format!("{} {}", pick(&ADJECTIVES, random(0)), pick(&NOUNS, random(2))),
        1 => format!("{} {} {}", pick(&ADJECTIVES, random(0)), pick(&MATERIALS, random(1)), pick(&NOUNS, random(2))),
        _ => format!("{} {} No. {}", pick(&MATERIALS, random(1)), pick(&NOUNS, random(2)), random(3) % 1_000),
    };
    let description = (4..7).map(|part| pick(&SENTENCES, random(part))).collect::<Vec<_>>().join(" ");
    let mut tags: Vec<String> = (7..9).map(|part| pick(&TAGS, random(part)).to_owned()).collect();
    tags.dedup();
    let price = Money { amount: 300 + random(9) % 40_000, currency: "EUR".to_owned() };
    NewProduct::builder().name(name).description(description).price(price).tags(tags).build()
}

/// Creates products through the API.
pub async fn create_products(
    context: &Context,
    products: u32,
    creators: u32,
    parallel: u16,
) -> Result<(), CommandError> {
    let client = patient_client(context);
    print_note(&format!("creating {products} products of {creators} creators"));
    let created: Result<Vec<(Client, String)>, Error> =
        stream::iter(0..creators).map(|_| create_creator(&client)).buffered(CONCURRENCY).try_collect().await;
    let creators = created.context("the sellers' accounts cannot be created")?;
    let progress = Progress::steps(products as usize, "products made");
    let (next, creators, progress) = (AtomicU32::new(0), &creators, &progress);
    let make_some = async |connection: u16| -> Result<(), Error> {
        // Each task uses one node as long as that responds.
        let endpoints = client.endpoints();
        let endpoint = &endpoints[usize::from(connection) % endpoints.len()];
        loop {
            let number = next.fetch_add(1, Ordering::Relaxed);
            if number >= products {
                return Ok(());
            }
            let (seller, _) = &creators[number as usize % creators.len()];
            let product = product(u64::from(number));
            if seller.at(endpoint).call(op::CreateProduct::new(product.clone())).await.is_err() {
                seller.call(op::CreateProduct::new(product)).await?;
            }
            progress.step();
        }
    };
    let created: Result<Vec<()>, Error> = futures_util::future::try_join_all((0..parallel).map(make_some)).await;
    created.context("the products cannot be created")?;
    progress.finish();
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn sample_products_are_varied_and_deterministic() {
        let names: BTreeSet<String> = (0..10_000).map(|number| product(number).name).collect();
        assert!(names.len() > 5_000, "{}", names.len());
        assert_eq!(product(77), product(77));
    }
}

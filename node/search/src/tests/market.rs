//! A market with drops of many items, some of them sold, ended or upcoming, and what buyers type to find them.

use std::path::Path;

use livedrop_domain::catalogue::products;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::selling::drops::{self, ChangeStatus, DropOptions, ItemTerms, NewItem, Schedule};
use livedrop_domain::selling::orders::{self, PlaceOrder};
use livedrop_domain::{AccountId, DAY_MS, OrderId};

use super::fixture::{NOW, TestShop, drop_id, found_numbers, price, product_id, request_for, run_search};
use crate::indexer::{Indexer, OpenIndex};
use crate::{Filters, Search, SearchRequest};

const MARKET: &str = include_str!("market.txt");
const QUERIES: &str = include_str!("market_queries.txt");
/// How many queries must have their expected product among the first three results.
const BAR: usize = 45;
const BUYER: u128 = 1_000;

struct MarketDrop {
    seller: &'static str,
    status: &'static str,
    title: Option<&'static str>,
    products: Vec<MarketProduct>,
}

struct MarketProduct {
    number: u64,
    name: &'static str,
    tags: &'static str,
    description: &'static str,
    /// Only `None` if it has no variants.
    variants: Vec<Option<&'static str>>,
    is_sold: bool,
}

fn lines(file: &'static str) -> impl Iterator<Item = &'static str> {
    file.lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

fn read_market() -> Vec<MarketDrop> {
    let mut drops: Vec<MarketDrop> = Vec::new();
    let mut seller = "";
    for (number, line) in (0..).zip(lines(MARKET)) {
        match line.split_once(' ').unwrap() {
            ("seller", name) => seller = name,
            ("drop", rest) => {
                let mut parts = rest.splitn(2, ' ');
                let status = parts.next().unwrap();
                drops.push(MarketDrop { seller, status, title: parts.next(), products: Vec::new() });
            }
            (sign, rest) => {
                let fields: Vec<&str> = rest.split(" | ").collect();
                let variants = fields.get(3).map_or(vec![None], |list| list.split(", ").map(Some).collect());
                let product = MarketProduct {
                    number,
                    name: fields[0],
                    tags: fields[1],
                    description: fields[2],
                    variants,
                    is_sold: sign == "-",
                };
                drops.last_mut().unwrap().products.push(product);
            }
        }
    }
    drops
}

/// A shop whose index follows it step by step, so that it has many segments and replaced documents.
struct Market {
    shop: TestShop,
    indexer: Indexer,
    index: OpenIndex,
    orders: u128,
}

impl Market {
    fn empty(root: &Path) -> Self {
        let shop = TestShop::empty();
        shop.backend.execute(accounts::Command::Register(livedrop_fakes::account(BUYER, Role::Buyer)));
        let (indexer, index) = shop.build_index(root);
        Market { shop, indexer, index, orders: 0 }
    }

    fn refresh(&mut self) {
        self.indexer.refresh(&mut self.index).unwrap();
    }

    /// Creates the products and schedules them, with `stock` units of each item.
    async fn publish(&mut self, drop: &MarketDrop, stock: u64) {
        let creator_id = self.shop.creator(drop.seller).await;
        for product in &drop.products {
            self.shop.backend.execute(products::Command::Create(products::Create {
                product_id: product_id(product.number),
                creator_id,
                name: product.name.into(),
                description: product.description.into(),
                tags: product.tags.split(", ").map(str::to_owned).collect(),
                ..livedrop_fakes::product(1, 1)
            }));
        }
        for together in drop.parts() {
            let terms: Vec<ItemTerms> = together.iter().flat_map(MarketProduct::item_terms).collect();
            let items = terms.iter().map(|terms| NewItem { sku: terms.sku.clone(), stock }).collect();
            self.shop.backend.execute(drops::Command::Schedule(Schedule {
                drop_id: drop_id(together[0].number),
                creator_id,
                product_id: product_id(together[0].number),
                starts_at: (drop.status == "upcoming").then_some(NOW.after_ms(DAY_MS)),
                items,
                options: DropOptions::default().title(drop.title.map(str::to_owned)).item_terms(Some(terms)),
                ..livedrop_fakes::drop(1)
            }));
        }
    }

    /// Holds one unit of each item of a product, in the drop that begins with `cover`.
    fn buy(&mut self, cover: &MarketProduct, product: &MarketProduct) {
        for terms in product.item_terms() {
            self.orders += 1;
            self.shop.backend.execute(orders::Command::Place(PlaceOrder {
                order_id: OrderId::from_u128(self.orders),
                buyer_id: AccountId::from_u128(BUYER),
                drop_id: drop_id(cover.number),
                sku: Some(terms.sku),
                quantity: 1,
                sources: None,
                metadata: None,
            }));
        }
    }

    async fn sell_and_end(&mut self, drop: &MarketDrop) {
        let creator_id = self.shop.creator(drop.seller).await;
        for together in drop.parts() {
            for product in together.iter().filter(|product| product.is_sold) {
                self.buy(&together[0], product);
            }
            if drop.status == "ended" {
                let change = ChangeStatus { drop_id: drop_id(together[0].number), creator_id };
                self.shop.backend.execute(drops::Command::End(change));
            }
        }
    }
}

impl MarketDrop {
    /// The products that are sold together.
    fn parts(&self) -> impl Iterator<Item = &[MarketProduct]> {
        self.products.chunks(if self.title.is_some() { self.products.len() } else { 1 })
    }
}

impl MarketProduct {
    fn item_terms(&self) -> Vec<ItemTerms> {
        let terms = |(position, variant): (usize, &Option<&str>)| ItemTerms {
            sku: format!("{}-{position}", self.number),
            product_id: product_id(self.number),
            price: price(self.number),
            variant: variant.map(str::to_owned),
            picture_id: None,
            product_limit: None,
            taken_down: None,
            postage: None,
            no_shipping: None,
            tax_class: livedrop_domain::selling::drops::TaxClass::Standard,
        };
        self.variants.iter().enumerate().map(terms).collect()
    }
}

/// The numbers of the products of which one is expected.
fn expected_numbers(drops: &[MarketDrop], expected: &str) -> Vec<u64> {
    let is_expected = |drop: &MarketDrop, product: &MarketProduct| match expected.strip_prefix("drop ") {
        Some(title) => drop.title == Some(title),
        None => expected.split("; ").any(|name| name == product.name),
    };
    let all = drops.iter().flat_map(|drop| drop.products.iter().map(move |product| (drop, product)));
    all.filter(|(drop, product)| is_expected(drop, product)).map(|(_, product)| product.number).collect()
}

/// All that a response takes from the index.
async fn whole_answer(search: &Search, query: &str) -> String {
    let found = run_search(search, request_for(query)).await;
    format!(
        "{:?} {} {:?} {:?} {:?}",
        found.keys,
        found.total,
        found.facets,
        found.next.map(|next| next.leniency),
        found.ignored_words
    )
}

async fn count_in_stock(search: &Search) -> u64 {
    let filters = Filters { in_stock: Some(true), ..Filters::default() };
    run_search(search, SearchRequest { filters, ..request_for("") }).await.total
}

#[tokio::test]
async fn buyers_find_what_they_look_for_on_every_node() {
    let folders = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let drops = read_market();
    let mut market = Market::empty(folders[0].path());
    for some in drops.chunks(8) {
        for drop in some {
            market.publish(drop, 1).await;
        }
        market.refresh();
        for drop in some {
            market.sell_and_end(drop).await;
        }
    }
    market.refresh();
    let (rebuilt, _index) = market.shop.build_index(folders[1].path());

    let mut missed = Vec::new();
    for line in lines(QUERIES) {
        let (query, expected) = line.split_once(" | ").unwrap();
        let expected = expected_numbers(&drops, expected);
        assert!(!expected.is_empty(), "{line} names no product");
        assert_eq!(whole_answer(&market.indexer.search, query).await, whole_answer(&rebuilt.search, query).await);
        let found = found_numbers(&rebuilt.search, request_for(query)).await;
        if !found.iter().take(3).any(|number| expected.contains(number)) {
            missed.push(query);
        }
    }
    let hits = lines(QUERIES).count() - missed.len();
    println!("{hits} queries have their product among the first three; these do not: {missed:?}");
    assert!(hits >= BAR, "{missed:?}");
}

#[tokio::test]
async fn only_the_last_unit_of_an_item_is_indexed() {
    let folder = tempfile::tempdir().unwrap();
    let kiln = read_market().swap_remove(0);
    let pieces = kiln.products.len() as u64;
    let mut market = Market::empty(folder.path());
    market.publish(&kiln, 3).await;
    market.refresh();
    let committed = market.index.committed;
    for _ in 0..2 {
        market.buy(&kiln.products[0], &kiln.products[1]);
        market.refresh();
    }
    assert_eq!(market.index.committed, committed);

    market.buy(&kiln.products[0], &kiln.products[1]);
    market.refresh();
    assert_eq!(count_in_stock(&market.indexer.search).await, pieces - 1);
    let searcher = market.index.dir.searcher();
    let replaced: u32 = searcher.segment_readers().iter().map(|segment| segment.num_deleted_docs()).sum();
    assert_eq!(replaced, 1);

    // The holds expire.
    market.shop.backend.advance(DAY_MS);
    market.refresh();
    assert_eq!(count_in_stock(&market.indexer.search).await, pieces);
}

#[tokio::test]
async fn pieces_are_counted_as_sold_across_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let kiln = read_market().swap_remove(0);
    let mut market = Market::empty(folder.path());
    market.publish(&kiln, 1).await;
    market.refresh();
    market.buy(&kiln.products[0], &kiln.products[1]);
    let Market { shop, index, orders, .. } = market;
    index.dir.close();

    let indexer = shop.follower(folder.path());
    let index = indexer.open().unwrap();
    let mut market = Market { shop, indexer, index, orders };
    market.refresh();
    assert_eq!(count_in_stock(&market.indexer.search).await, kiln.products.len() as u64 - 1);
    market.buy(&kiln.products[0], &kiln.products[2]);
    market.refresh();
    assert_eq!(count_in_stock(&market.indexer.search).await, kiln.products.len() as u64 - 2);
}

#[tokio::test]
async fn the_work_after_a_purchase_does_not_grow_with_the_open_drops() {
    let mug = |number| MarketProduct {
        number,
        name: "Mug",
        tags: "clay",
        description: "",
        variants: vec![None],
        is_sold: false,
    };
    let mut reads = Vec::new();
    for open_drops in [5, 50] {
        let root = tempfile::tempdir().unwrap();
        let mut market = Market::empty(root.path());
        for number in 0..open_drops {
            let drop = MarketDrop { seller: "Mira", status: "live", title: None, products: vec![mug(number)] };
            market.publish(&drop, 5).await;
        }
        market.refresh();

        market.buy(&mug(0), &mug(0));
        market.shop.backend.take_reads();
        market.refresh();
        reads.push(market.shop.backend.take_reads());
    }
    assert_eq!(reads[0], reads[1]);
}

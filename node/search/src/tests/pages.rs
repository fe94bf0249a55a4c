//! Paging: all indexes return the same pages, and no product appears twice while others are added.

use std::collections::BTreeSet;

use livedrop_domain::Timestamp;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;

use super::fixture::{TestShop, all_pages, found_numbers, number_of, product_id, request_for, run_search};
use crate::{Filters, SearchRequest, Sort};

const SORTS: [Sort; 5] = [Sort::Relevance, Sort::Newest, Sort::Cheapest, Sort::Dearest, Sort::Soonest];
const QUERIES: [&str; 12] = [
    "",
    "poster",
    "hodie",
    "co",
    "s",
    "\"of the\"",
    "the",
    "coffee -mug",
    "tag:kitchen",
    "running shoes",
    "xyzzy",
    "chefs knife",
];

/// All results of an index, for comparison.
async fn all_results(search: &crate::Search) -> Vec<String> {
    let mut pages = Vec::new();
    for text in QUERIES {
        for sort in SORTS {
            let request = SearchRequest { sort, limit: 7, ..request_for(text) };
            let found = run_search(search, request.clone()).await;
            let sort_keys = all_pages(search, &request, async || {}).await;
            pages.push(format!("{text:?} {sort:?} {} {:?} {sort_keys:?}", found.total, found.facets));
        }
        pages.push(format!("{text:?} {:?}", search.suggest(text.into(), 10).await.expect("the index is open").0));
    }
    pages
}

#[tokio::test]
async fn indexes_that_were_built_differently_return_the_same_results() {
    let directories = [(); 2].map(|()| tempfile::tempdir().expect("a temporary directory is created"));
    let mut shop = TestShop::empty();
    // One index is updated step by step, with many segments and with replaced and deleted documents.
    let (mut follower, mut open_index) = shop.build_index(directories[0].path());
    let products = TestShop::products().count() as u64;
    for n in 0..products {
        shop.add_product(n).await;
        match n % 10 {
            3 => drop(shop.sell(n, None).await),
            4 => drop(shop.sell(n, Some(Timestamp(1_796_000_000_000 + n))).await),
            5 => drop(shop.rename(n - 2, "Poster of a hoodie in the rain").await),
            7 => drop(shop.retire(n - 1).await),
            9 => drop(shop.end(n - 6).await),
            _ => {}
        }
        if n % 3 == 0 {
            follower.refresh(&mut open_index).expect("the backend does not fail");
        }
    }
    follower.refresh(&mut open_index).expect("the backend does not fail");
    // The other is built from the rows at once.
    let (other, _other_kept) = shop.build_index(directories[1].path());
    let (step_by_step, at_once) = (all_results(&follower.search).await, all_results(&other.search).await);
    for (one, other) in step_by_step.iter().zip(&at_once) {
        assert_eq!(one, other);
    }
    assert_eq!(follower.search.indexed(), other.search.indexed());
}

#[tokio::test]
async fn paging_while_products_are_added_returns_every_earlier_one_once() {
    let products = TestShop::products().count() as u64;
    for (text, sort) in
        SORTS.map(|sort| ("", sort)).into_iter().chain([("s", Sort::Relevance), ("hodie", Sort::Newest)])
    {
        let directory = tempfile::tempdir().expect("a temporary directory is created");
        let mut shop = TestShop::empty();
        for n in (0..products).step_by(2) {
            shop.add_product(n).await;
        }
        let (mut follower, mut open_index) = shop.build_index(directory.path());
        let request = SearchRequest { sort, limit: 5, ..request_for(text) };
        let before: Vec<u64> = all_pages(&follower.search, &request, async || {}).await.iter().map(number_of).collect();
        let mut next = 1;
        let search = follower.search.clone();
        let seen = all_pages(&search, &request, async || {
            for n in (next..products).step_by(2).take(3) {
                shop.add_product(n).await;
                next = n + 2;
            }
            follower.refresh(&mut open_index).expect("the backend does not fail");
        })
        .await;
        let seen: Vec<u64> = seen.iter().map(number_of).collect();
        let once: BTreeSet<u64> = seen.iter().copied().collect();
        assert_eq!(once.len(), seen.len(), "{text:?} {sort:?}: {seen:?}");
        assert!(before.iter().all(|n| once.contains(n)), "{text:?} {sort:?}");
        let earlier: Vec<u64> = seen.into_iter().filter(|n| n % 2 == 0).collect();
        assert_eq!(earlier, before, "{text:?} {sort:?}");
    }
}

#[tokio::test]
async fn results_are_sorted_as_requested() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = TestShop::full().await;
    for (n, starts_at) in [(5, 3), (50, 1), (100, 2)] {
        shop.sell(n, Some(Timestamp(1_796_000_000_000 + starts_at))).await;
    }
    let (follower, _kept) = shop.build_index(directory.path());
    let in_order = |sort| found_numbers(&follower.search, SearchRequest { sort, limit: 100, ..request_for("") });
    let newest = in_order(Sort::Newest).await;
    assert!(newest.is_sorted_by(|one, next| product_id(*one) > product_id(*next)));
    let coming_first = in_order(Sort::Relevance).await;
    assert_eq!(coming_first[..4], [100, 50, 5, newest[0]], "without search terms the newest of each kind come first");
    let price = |n: &u64| super::fixture::price(*n).amount;
    assert!(in_order(Sort::Cheapest).await.is_sorted_by_key(price));
    assert!(in_order(Sort::Dearest).await.iter().rev().is_sorted_by_key(price));
    let soonest = in_order(Sort::Soonest).await;
    assert_eq!(soonest[..3], [50, 100, 5]);
    assert_eq!(soonest[3], newest[0]);
}

#[tokio::test]
async fn names_are_suggested_by_prefix() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = TestShop::full().await;
    let (follower, _kept) = shop.build_index(directory.path());
    let suggest = async |text: &str| {
        let (found, _) = follower.search.suggest(text.into(), 5).await.expect("the index is open");
        found.iter().map(|id| TestShop::name(u128::from_be_bytes(id.bytes()) as u64 & 0xffff)).collect::<Vec<_>>()
    };
    assert_eq!(suggest("lightho").await.len(), 3);
    assert!(suggest("sketeboa").await[0].contains("Skateboard"));
    assert_eq!(suggest("chess s").await[0], "Chess Set, Tournament");
    assert!(suggest("").await.is_empty() && suggest("\"").await.is_empty());
}

/// Random texts with parts of the search syntax.
fn typed() -> impl Strategy<Value = String> {
    let parts = [
        "poster", "hodie", "\"", "-", "tag:", "creator:", "the", "t-shirt", "é", "\u{0}", " ", "s", "levi's", "(", "~2",
    ];
    let part = prop_oneof![proptest::sample::select(parts.to_vec()).prop_map(str::to_owned), ".{0,12}"];
    proptest::collection::vec(part, 0..8).prop_map(|parts| parts.join(" "))
}

#[tokio::test]
async fn every_query_succeeds() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = TestShop::full().await;
    let (follower, _kept) = shop.build_index(directory.path());
    let mut runner = TestRunner::deterministic();
    for _ in 0..500 {
        let text = typed().new_tree(&mut runner).expect("the strategy generates texts").current();
        let sort = SORTS[text.len() % SORTS.len()];
        let found = follower.search.find(SearchRequest { sort, ..request_for(&text) }).await;
        assert!(found.is_ok(), "{text:?}");
        assert!(follower.search.suggest(text.clone(), 5).await.is_ok(), "{text:?}");
    }
}

#[tokio::test]
async fn cached_pages_are_dropped_with_their_snapshot() {
    let shop = TestShop::full().await;
    let root = tempfile::tempdir().unwrap();
    let (mut follower, mut open_index) = shop.build_index(root.path());
    let everything = request_for("");
    let before = run_search(&follower.search, everything.clone()).await;
    let again = run_search(&follower.search, everything.clone()).await;
    assert_eq!((&again.keys, again.total, &again.facets), (&before.keys, before.total, &before.facets));
    let newest = number_of(&before.keys[0]);
    let index = shop.retire(newest).await;
    follower.refresh(&mut open_index).unwrap();
    let after = run_search(&follower.search, everything).await;
    assert_eq!((after.total, after.index), (before.total - 1, index));
    assert!(after.keys.iter().all(|sort_key| number_of(sort_key) != newest));
    assert_ne!(after.facets, before.facets);
}

#[tokio::test]
async fn the_cache_distinguishes_all_parameters() {
    let shop = TestShop::full().await;
    let root = tempfile::tempdir().unwrap();
    let (follower, _kept) = shop.build_index(root.path());
    let everything = request_for("");
    let cheap = Filters { price_max: Some(5_000), ..Filters::default() };
    let others = [
        SearchRequest { limit: 3, ..everything.clone() },
        SearchRequest { sort: Sort::Dearest, ..everything.clone() },
        SearchRequest { filters: cheap, ..everything.clone() },
        request_for("poster"),
    ];
    let first = run_search(&follower.search, everything).await.keys;
    for other in others {
        assert_ne!(run_search(&follower.search, other.clone()).await.keys, first, "{other:?}");
    }
}

#[tokio::test]
async fn mixed_creators_take_turns_on_one_page() {
    let shop = TestShop::full().await;
    let root = tempfile::tempdir().unwrap();
    let (follower, _kept) = shop.build_index(root.path());
    let newest = SearchRequest { sort: Sort::Newest, limit: 100, ..request_for("") };
    let filters = Filters { mix_creators: true, ..Filters::default() };
    let mixed = run_search(&follower.search, SearchRequest { filters, ..newest.clone() }).await;
    let (mut most, mut fewest) = (0, usize::MAX);
    for (creator, _) in mixed.facets.unwrap().creators {
        let filters = Filters { creator: Some(creator), ..Filters::default() };
        let own = run_search(&follower.search, SearchRequest { filters, ..newest.clone() }).await;
        let shown: Vec<_> = mixed.keys.iter().copied().filter(|key| own.keys.contains(key)).collect();
        assert_eq!(shown, own.keys[..shown.len()], "a creator's newest products are shown");
        most = most.max(shown.len());
        if shown.len() < own.keys.len() {
            fewest = fewest.min(shown.len());
        }
    }
    assert!(most > 0 && most - 1 <= fewest, "one creator has {most} turns, and another one {fewest}");
    assert_eq!((mixed.keys.len(), mixed.next), (100, None));
}

//! Measures relevance with judged queries.

use std::collections::HashMap;

use super::fixture::{NOW, TestShop, all_pages, found_numbers, number_of, request_for, run_search};
use crate::{Filters, SearchRequest, Sort};

const JUDGED: &str = include_str!("judged.txt");
/// The lowest acceptable mean.
const BAR: f64 = 0.93;

/// The discounted cumulative gain of the first ten grades (Järvelin and Kekäläinen, "Cumulated gain-based evaluation of
/// IR techniques", 2002).
fn gain(grades: impl Iterator<Item = u32>) -> f64 {
    let discounted = |(rank, grade): (u32, u32)| f64::from(2_u32.pow(grade) - 1) / f64::from(rank + 2).log2();
    (0..).zip(grades.take(10)).map(discounted).sum()
}

#[tokio::test]
async fn judged_queries_have_relevant_results() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = TestShop::full().await;
    let (follower, _kept) = shop.build_index(directory.path());
    let numbers_of: HashMap<&str, u64> = TestShop::products().map(|[_, name, ..]| name).zip(0..).collect();
    let mut scores = Vec::new();
    for line in JUDGED.lines().filter(|line| !line.starts_with('#')) {
        let (question, judged) = line.split_once(" | ").expect("a query and its judged results");
        let grades: HashMap<u64, u32> = judged
            .split("; ")
            .map(|line| {
                let (name, grade) = line.rsplit_once(' ').expect("a result with its grade");
                let number = numbers_of.get(name).unwrap_or_else(|| panic!("{name} is not in products.txt"));
                (*number, grade.parse().expect("a grade"))
            })
            .collect();
        let found = found_numbers(&follower.search, request_for(question)).await;
        let mut best: Vec<u32> = grades.values().copied().collect();
        best.sort_unstable_by(|one, other| other.cmp(one));
        let score = gain(found.iter().map(|n| grades.get(n).copied().unwrap_or(0))) / gain(best.into_iter());
        if score < 0.9 {
            let names: Vec<_> = found.iter().take(6).map(|n| TestShop::name(*n)).collect();
            println!("{score:.3}  {question}: {names:?}");
        }
        scores.push(score);
    }
    let mean = scores.iter().sum::<f64>() / scores.len() as f64;
    println!("nDCG@10 = {mean:.4} over {} questions and {} products", scores.len(), numbers_of.len());
    assert!(scores.len() >= 40 && numbers_of.len() >= 150);
    assert!(mean >= BAR, "nDCG@10 has fallen to {mean:.4}");
}

#[tokio::test]
async fn exact_matches_rank_before_typos() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = TestShop::full().await;
    shop.rename(3, "Lantren").await;
    shop.rename(4, "Lantern").await;
    let (follower, _kept) = shop.build_index(directory.path());
    assert_eq!(found_numbers(&follower.search, request_for("lantern ")).await[0], 4);
    assert_eq!(found_numbers(&follower.search, request_for("lantren ")).await[0], 3);
    let found = found_numbers(&follower.search, request_for("lantern ")).await;
    assert!(found.contains(&3), "{found:?}");
    // Three typos are too many.
    assert!(found_numbers(&follower.search, request_for("oka ")).await.is_empty());
}

#[tokio::test]
async fn what_is_on_sale_ranks_first_unless_it_needs_a_typo() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = TestShop::full().await;
    let names = ["Quagga Zebu", "Quagga Zebu", "Zebu and Young Quagga", "Quaga Zebu"];
    for (n, name) in (0..).zip(names) {
        shop.rename(n, name).await;
        shop.sell(n, (n == 1).then_some(NOW.after_ms(60_000))).await;
    }
    shop.end(0).await;
    let (follower, _kept) = shop.build_index(directory.path());
    assert_eq!(found_numbers(&follower.search, request_for("quagga zebu")).await, [2, 1, 0, 3]);
}

#[tokio::test]
async fn a_word_of_a_deleted_document_is_unknown() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = TestShop::full().await;
    shop.rename(3, "Quagga").await;
    let (mut follower, mut index) = shop.build_index(directory.path());
    assert_eq!(run_search(&follower.search, request_for("Quagga poster")).await.total, 0);
    shop.retire(3).await;
    follower.refresh(&mut index).expect("the backend does not fail");
    assert_eq!(run_search(&follower.search, request_for("Quagga poster")).await.ignored_words, ["Quagga"]);
}

#[tokio::test]
async fn filters_and_facets_agree() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let mut shop = TestShop::full().await;
    let kilnwork = shop.creator("Kilnwork").await;
    shop.sell(16, None).await;
    let (follower, _kept) = shop.build_index(directory.path());
    let search = &follower.search;
    let everything = run_search(search, SearchRequest { limit: 100, ..request_for("") }).await;
    assert_eq!(everything.total, TestShop::products().count() as u64);
    let facets = everything.facets.expect("the first page contains it");
    assert_eq!(facets.statuses.iter().map(|(_, count)| count).sum::<u64>(), everything.total);
    assert_eq!(facets.prices.iter().map(|(_, count)| count).sum::<u64>(), everything.total);
    for (creator, count) in facets.creators.iter().take(3) {
        let filters = Filters { creator: Some(*creator), ..Filters::default() };
        let found = all_pages(search, &SearchRequest { filters, ..request_for("") }, async || {}).await;
        assert_eq!(found.len() as u64, *count);
    }
    for (tag, count) in facets.tags.iter().take(5) {
        let filters = Filters { tag: Some(tag.to_uppercase()), ..Filters::default() };
        assert_eq!(
            all_pages(search, &SearchRequest { filters, ..request_for("") }, async || {}).await.len() as u64,
            *count,
            "{tag}"
        );
        let typed = all_pages(search, &request_for(&format!("tag:\"{tag}\"")), async || {}).await;
        assert_eq!(typed.len() as u64, *count, "{tag}");
    }
    let typed = all_pages(search, &request_for(&format!("creator:{kilnwork}")), async || {}).await;
    assert_eq!(typed, all_pages(search, &request_for("creator:KILNWORK"), async || {}).await);
    assert!(typed.iter().all(|sort_key| {
        TestShop::products().nth(number_of(sort_key) as usize).expect("the product is in the list")[0] == "Kilnwork"
    }));
    let sold = Filters { in_stock: Some(true), ..Filters::default() };
    assert_eq!(
        found_numbers(search, SearchRequest { filters: sold, sort: Sort::Newest, ..request_for("") }).await,
        [16]
    );
    let prices = Filters { price_min: Some(1_000), price_max: Some(2_499), ..Filters::default() };
    let found = all_pages(search, &SearchRequest { filters: prices, ..request_for("") }, async || {}).await;
    assert!(found.iter().all(|sort_key| (1_000..2_500).contains(&super::fixture::price(number_of(sort_key)).amount)));
    assert_eq!(found.len() as u64, facets.prices[1].1);
}

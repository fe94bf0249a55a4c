//! Paging while products change their places: each that matches throughout appears exactly once.

use livedrop_domain::catalogue::products;
use livedrop_domain::selling::drops::{self, ChangeStatus, Schedule};
use livedrop_domain::{AccountId, Timestamp};

use super::fixture::{NOW, TestShop, drop_id, number_of, price, product_id, request_for, run_search};
use crate::{Bookmark, Search, SearchError, SearchRequest, Sort};

/// Products with the numbers below `count`, of which the even ones are on sale.
async fn beakers(count: u64) -> (TestShop, AccountId) {
    let mut shop = TestShop::empty();
    let creator_id = shop.creator("Harbor Press").await;
    for n in 0..count {
        let product = products::Create {
            product_id: product_id(n),
            creator_id,
            name: "Beaker".into(),
            price: price(n),
            ..livedrop_fakes::product(1, 1)
        };
        shop.execute(products::Command::Create(product)).await;
        if n % 2 == 0 {
            sell(&shop, creator_id, n, None).await;
        }
    }
    (shop, creator_id)
}

async fn sell(shop: &TestShop, creator_id: AccountId, n: u64, starts_at: Option<Timestamp>) {
    let drop =
        Schedule { drop_id: drop_id(n), creator_id, product_id: product_id(n), starts_at, ..livedrop_fakes::drop(1) };
    shop.execute(drops::Command::Schedule(drop)).await;
}

async fn end(shop: &TestShop, creator_id: AccountId, n: u64) {
    shop.execute(drops::Command::End(ChangeStatus { drop_id: drop_id(n), creator_id })).await;
}

struct Reader {
    request: SearchRequest,
    seen: Vec<u64>,
}

impl Reader {
    fn new(text: &str, sort: Sort, limit: usize) -> Self {
        Reader { request: SearchRequest { sort, limit, ..request_for(text) }, seen: Vec::new() }
    }

    /// Returns whether another page follows.
    async fn read_page(&mut self, search: &Search) -> bool {
        let found = run_search(search, self.request.clone()).await;
        self.seen.extend(found.keys.iter().map(number_of));
        self.request.after = found.next;
        self.request.after.is_some()
    }

    #[track_caller]
    fn assert_each_once(mut self, count: u64) {
        self.seen.sort_unstable();
        assert_eq!(self.seen, Vec::from_iter(0..count), "{:?} by {:?}", self.request.text, self.request.sort);
    }
}

#[tokio::test]
async fn current_lagging_and_rebuilt_indexes_continue_each_other() {
    const COUNT: u64 = 400;
    let searches = [Sort::Relevance, Sort::Newest, Sort::Cheapest, Sort::Dearest, Sort::Soonest].map(|sort| ("", sort));
    for (text, sort) in searches.into_iter().chain([("beaker", Sort::Relevance)]) {
        let (shop, creator_id) = beakers(COUNT).await;
        let directories = [(); 2].map(|()| tempfile::tempdir().expect("a temporary directory is created"));
        let (mut current, mut open_index) = shop.build_index(directories[0].path());
        let (lagging, _kept) = shop.build_index(directories[1].path());

        let mut reader = Reader::new(text, sort, 45);
        let mut changed = (0..COUNT).map(|step| step * 77 % COUNT);
        for page in 0.. {
            let directory = tempfile::tempdir().expect("a temporary directory is created");
            let has_more = match page % 3 {
                0 => reader.read_page(&current.search).await,
                1 => reader.read_page(&shop.build_index(directory.path()).0.search).await,
                _ => reader.read_page(&lagging.search).await,
            };
            if !has_more {
                break;
            }

            for n in changed.by_ref().take(8) {
                match n % 4 {
                    1 => sell(&shop, creator_id, n, None).await,
                    3 => sell(&shop, creator_id, n, Some(NOW.after_ms(60_000 + n))).await,
                    _ => end(&shop, creator_id, n).await,
                }
            }
            shop.rename(page * 31, "Tall beaker with a lid").await;
            current.refresh(&mut open_index).expect("the backend does not fail");
        }
        reader.assert_each_once(COUNT);
    }
}

#[tokio::test]
async fn a_large_change_needs_an_earlier_snapshot_or_expires_the_bookmark() {
    const COUNT: u64 = 800;
    let (shop, creator_id) = beakers(COUNT).await;
    let directories = [(); 2].map(|()| tempfile::tempdir().expect("a temporary directory is created"));
    let (mut indexer, mut open_index) = shop.build_index(directories[0].path());
    let mut early = Reader::new("", Sort::Relevance, 100);
    let mut deep = Reader::new("", Sort::Relevance, 100);
    let mut newest = Reader::new("", Sort::Newest, 100);
    early.read_page(&indexer.search).await;
    for _ in 0..4 {
        deep.read_page(&indexer.search).await;
        newest.read_page(&indexer.search).await;
    }

    for n in (0..COUNT).step_by(2) {
        end(&shop, creator_id, n).await;
    }
    indexer.refresh(&mut open_index).expect("the backend does not fail");
    let (rebuilt, _kept) = shop.build_index(directories[1].path());

    let refused = rebuilt.search.find(deep.request.clone()).await;
    assert_eq!(refused.err(), Some(SearchError::BookmarkExpired));

    // A snapshot from before the first page may lack products that have matched since.
    let later = deep.request.after.clone().map(|bookmark| Bookmark { index: bookmark.index + 1, ..bookmark });
    let refused = indexer.search.find(SearchRequest { after: later, ..deep.request.clone() }).await;
    assert_eq!(refused.err(), Some(SearchError::BookmarkExpired));

    for (mut reader, search) in [(deep, &indexer.search), (early, &rebuilt.search), (newest, &rebuilt.search)] {
        while reader.read_page(search).await {}
        reader.assert_each_once(COUNT);
    }
}

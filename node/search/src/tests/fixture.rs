//! A backend with a realistic assortment, and an index of it.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use livedrop_domain::catalogue::products::{self, Create, Edit, Retire};
use livedrop_domain::people::accounts::{self, Register, Role};
use livedrop_domain::selling::drops::{self, ChangeStatus, Schedule};
use livedrop_domain::{AccountId, Command, Currency, DropId, Money, ProductId, Timestamp};
use livedrop_store::CommittedEvents;
use tokio::sync::broadcast;

use crate::indexer::{Indexer, OpenIndex};
use crate::{Filters, IndexIdentity, IndexSource, Search, SearchRequest, SearchResults, Settings, Sort, SortKey};
use livedrop_consensus::backend::read_state;
use livedrop_fakes::FakeBackend;

pub const NOW: Timestamp = Timestamp(1_795_000_000_000);
/// Creator, name, tags and description of each product.
const PRODUCTS: &str = include_str!("products.txt");

pub struct TestShop {
    pub backend: Arc<FakeBackend>,
    creators: BTreeMap<&'static str, AccountId>,
    /// Broadcasts events to listeners.
    pub events: broadcast::Sender<Arc<CommittedEvents>>,
}

pub fn price(n: u64) -> Money {
    Money { amount: 500 + n * 7_919 % 30_000, currency: Currency::EUR }
}

pub fn product_id(n: u64) -> ProductId {
    // As if one product was created each minute, so the newest has the greatest id.
    ProductId::from_u128((u128::from(NOW.0 + n * 60_000) << 80) + u128::from(n))
}

pub fn drop_id(n: u64) -> DropId {
    DropId::from_u128(1 << 90 | u128::from(n))
}

impl TestShop {
    pub fn empty() -> Self {
        let events = broadcast::Sender::new(16);
        TestShop { backend: Arc::new(FakeBackend::at(NOW)), creators: BTreeMap::new(), events }
    }

    /// With all products of the list, numbered from 0.
    pub async fn full() -> Self {
        let mut shop = TestShop::empty();
        for n in 0..TestShop::products().count() as u64 {
            shop.add_product(n).await;
        }
        shop
    }

    pub fn products() -> impl Iterator<Item = [&'static str; 4]> {
        PRODUCTS.lines().map(|line| {
            let mut parts = line.split(" | ");
            std::array::from_fn(|_| parts.next().expect("a line has four fields"))
        })
    }

    pub fn name(n: u64) -> &'static str {
        TestShop::products().nth(n as usize).expect("the product is in the list")[1]
    }

    /// Executes a command and returns its log index.
    pub async fn execute(&self, command: impl Into<Command>) -> u64 {
        self.backend.execute(command)
    }

    pub async fn creator(&mut self, name: &'static str) -> AccountId {
        if let Some(id) = self.creators.get(name) {
            return *id;
        }
        let account_id = AccountId::from_u128(1 + self.creators.len() as u128);
        let command = accounts::Command::Register(Register {
            account_id,
            email: format!("{}@example.com", self.creators.len()),
            display_name: name.into(),
            role: Role::Creator,
            password_hash: "none".into(),
            language: None,
        });
        self.execute(command).await;
        self.creators.insert(name, account_id);
        account_id
    }

    /// Adds a product of the list.
    pub async fn add_product(&mut self, n: u64) -> u64 {
        let [creator, name, tags, description] =
            TestShop::products().nth(n as usize).expect("the product is in the list");
        let creator_id = self.creator(creator).await;
        self.execute(products::Command::Create(Create {
            product_id: product_id(n),
            creator_id,
            name: name.into(),
            description: description.into(),
            image_url: None,
            price: price(n),
            tags: tags.split(", ").map(str::to_owned).collect(),
            pictures: None,
            safety_information: None,
            draft: None,
            variants: None,
            more_image_urls: None,
            counts: None,
            settings: None,
        }))
        .await
    }

    fn creator_of(&self, n: u64) -> AccountId {
        self.creators[TestShop::products().nth(n as usize).expect("the product is in the list")[0]]
    }

    pub async fn rename(&self, n: u64, name: &str) -> u64 {
        let id = product_id(n);
        let version = read_state(&*self.backend, |view| products::get(view, id))
            .expect("the backend does not fail")
            .value
            .expect("the product exists");
        self.execute(products::Command::Edit(Edit {
            product_id: id,
            creator_id: version.creator_id,
            expected_version: version.version,
            name: Some(name.into()),
            description: None,
            image_url: None,
            price: None,
            tags: None,
            pictures: None,
            safety_information: None,
            draft: None,
            variants: None,
            more_image_urls: None,
            settings: None,
        }))
        .await
    }

    pub async fn retire(&self, n: u64) -> u64 {
        let (product_id, creator_id) = (product_id(n), self.creator_of(n));
        self.execute(products::Command::Retire(Retire { product_id, creator_id })).await
    }

    /// Schedules a drop with the product's number.
    pub async fn sell(&self, n: u64, starts_at: Option<Timestamp>) -> u64 {
        self.execute(drops::Command::Schedule(Schedule {
            drop_id: drop_id(n),
            creator_id: self.creator_of(n),
            product_id: product_id(n),
            starts_at,
            ..livedrop_fakes::drop(1)
        }))
        .await
    }

    pub async fn end(&self, n: u64) -> u64 {
        let (drop_id, creator_id) = (drop_id(n), self.creator_of(n));
        self.execute(drops::Command::End(ChangeStatus { drop_id, creator_id })).await
    }

    /// An indexer of this backend, with its index below `root`.
    pub(crate) fn follower(&self, root: &Path) -> Indexer {
        let source = IndexSource { backend: self.backend.clone(), events: self.events.subscribe().into() };
        Indexer { settings: settings(root), source, search: Search::default() }
    }

    /// An index that was built from the rows.
    pub(crate) fn build_index(&self, root: &Path) -> (Indexer, OpenIndex) {
        let mut indexer = self.follower(root);
        let mut index = indexer.rebuild(&Default::default()).expect("the index can be built");
        indexer.refresh(&mut index).expect("the backend does not fail");
        indexer.publish(&index).expect("the index can be read");
        (indexer, index)
    }
}

pub fn settings(root: &Path) -> Settings {
    let identity = IndexIdentity { cluster_id: "test".into(), node_id: 1, incarnation: "00".into() };
    let commit_every = Duration::from_millis(20);
    Settings { root: PathBuf::from(root), identity, writer_bytes: 15_000_000, commit_every }
}

pub fn request_for(text: &str) -> SearchRequest {
    SearchRequest { text: text.into(), filters: Filters::default(), sort: Sort::Relevance, after: None, limit: 20 }
}

pub async fn run_search(search: &Search, request: SearchRequest) -> SearchResults {
    search.find(request).await.unwrap_or_else(|why| panic!("{why:?}"))
}

/// The numbers of the results, in order.
pub async fn found_numbers(search: &Search, request: SearchRequest) -> Vec<u64> {
    run_search(search, request).await.keys.iter().map(number_of).collect()
}

pub fn number_of(sort_key: &SortKey) -> u64 {
    u128::from_be_bytes(sort_key.product_id().bytes()) as u64 & 0xffff_ffff
}

/// All pages of a search; `meanwhile` runs between two pages.
pub async fn all_pages(search: &Search, question: &SearchRequest, mut meanwhile: impl AsyncFnMut()) -> Vec<SortKey> {
    let (mut all, mut after) = (Vec::new(), None);
    loop {
        let found = run_search(search, SearchRequest { after, ..question.clone() }).await;
        all.extend(&found.keys);
        after = found.next;
        if after.is_none() {
            return all;
        }
        meanwhile().await;
    }
}

//! Full-text search over the products: every node has its own index, updated from the events that it applies.
//!
//! ```text
//!  events, event log ──► indexer ── changed rows ──► index directory ──► snapshot ──► searches ──► current rows
//! ```
//!
//! The index is not part of the replicated state. It can be lost and is then rebuilt from the rows, while an old one
//! stays in use. It lags behind the state by a fraction of a second, so it only selects the products; prices and
//! availability are read from the current rows.
//!
//! All nodes return the same results, however their indexes were built: scores are constants ([`query`]), and sort keys
//! depend on the documents' content only ([`collector`]). A cursor works on every node ([`paging`]).

mod collector;
mod columns;
mod document;
mod endings;
mod facets;
mod highlight;
mod ignored;
mod index_dir;
mod indexer;
mod metrics;
mod normalize;
mod offer;
mod paging;
mod parser;
pub mod people;
mod query;
mod queue;
mod schema;
mod searcher;
mod shown;
mod stock_watch;
pub mod testing;
#[cfg(test)]
mod tests;
mod tokenizer;

use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::{AccountId, Currency};

pub use collector::SortKey;
pub use facets::{Facets, PRICE_RANGES};
pub use highlight::{Highlighter, within_edit_distance};
pub use index_dir::IndexIdentity;
pub use indexer::{IndexSource, IndexerThread, Settings, spawn};
pub use normalize::fold;
pub use offer::{Offer, ProductDrops, current_drop};
pub use paging::{Bookmark, Rest};
pub use searcher::{Leniency, Search, SearchError, SearchRequest, SearchResults};
pub use shown::Shown;

/// The status of a drop, or of a product in its current or next drop.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Status {
    /// No current, next or past drop.
    None = 0,
    Upcoming = 1,
    Live = 2,
    Paused = 3,
    SoldOut = 4,
    Ended = 5,
}

impl Status {
    pub const ALL: [Status; 6] =
        [Status::None, Status::Upcoming, Status::Live, Status::Paused, Status::SoldOut, Status::Ended];

    pub fn of(drop: &Drop) -> Self {
        match drop.status() {
            drops::Status::Upcoming => Status::Upcoming,
            drops::Status::Live => Status::Live,
            drops::Status::Paused => Status::Paused,
            drops::Status::SoldOut => Status::SoldOut,
            drops::Status::Ended => Status::Ended,
            drops::Status::Cancelled => Status::None,
        }
    }
}

/// Whether everybody can get a product, as far as it matters for its rank.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Availability {
    OnSale = 0,
    /// Its drop is upcoming or paused, or only for those with early access.
    Coming = 1,
    /// It is sold out, its drop has ended, or it has none.
    Gone = 2,
}

impl Availability {
    const ALL: [Availability; 3] = [Availability::OnSale, Availability::Coming, Availability::Gone];
}

/// Sort order of the results. Ties are ordered by age, newest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Sort {
    /// What is on sale or coming first, and of that the best match; without search terms, the newest.
    Relevance,
    Newest,
    Cheapest,
    Dearest,
    /// By the start of the current or next drop; products without one come last.
    Soonest,
}

/// Filters that apply in addition to the search terms.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Filters {
    pub creator: Option<AccountId>,
    pub tag: Option<String>,
    pub status: Option<Status>,
    /// In minor units of `currency`; without it, of each product's own currency.
    pub price_min: Option<u64>,
    pub price_max: Option<u64>,
    pub currency: Option<Currency>,
    /// Whether a unit can be bought now.
    pub in_stock: Option<bool>,
    /// Takes the first result of each creator, then the second of each, and so on. Only for a first page.
    pub mix_creators: bool,
}

impl Filters {
    /// Whether a drop of several products is one result, as on the home page. Words or a tag could miss the product that
    /// stands for it.
    pub fn lists_drops(&self, text: &str) -> bool {
        self.mix_creators && self.lists_drops_for(&parser::ParsedQuery::parse(text))
    }

    fn lists_drops_for(&self, parsed: &parser::ParsedQuery) -> bool {
        let has_words = !parsed.words.is_empty() || !parsed.phrases.is_empty();
        self.mix_creators && !has_words && self.tag.is_none() && parsed.tags.is_empty()
    }
}

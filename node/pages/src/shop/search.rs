//! The search page. Query, filters and order are all in the URL, so every search can be bookmarked and shared.

use askama::Template;
use askama::filters::HtmlSafe;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::operations::{self as op, Operation};
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::search::{CurrencyCount, Facets, FoundStatus, PriceCount, SearchPage, TitleMatch};
use serde::Deserialize;

use super::card::{self, ProductCard};
use crate::account::NoticePage;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::drop_view::none_left_text;
use crate::{t, text};

const PAGE_SIZE: usize = 24;

/// The query parameters, named as in the API.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct SearchParams {
    q: String,
    status: String,
    tag: String,
    creator_id: String,
    currency: String,
    price_min: String,
    price_max: String,
    sort: String,
    cursor: String,
}

/// A filter, with the number of results that it leaves.
struct Chip {
    text: String,
    count: u64,
    address: String,
    is_on: bool,
}

#[derive(Template)]
#[template(path = "shop/search.html")]
struct SearchResultsPage<'a> {
    frame: Frame,
    params: &'a SearchParams,
    results: Results<'a>,
}

/// The part of the page that is replaced while the user types.
#[derive(Template)]
#[template(path = "shop/results.html")]
struct Results<'a> {
    params: &'a SearchParams,
    total: u64,
    /// The words that no product has.
    ignored_words: Vec<String>,
    drops: Vec<TitleMatch>,
    cards: Vec<ProductCard>,
    /// Groups of chips by their names: the orders, then the filters. Empty without results.
    filters: Vec<(&'static str, Vec<Chip>)>,
    more: Option<String>,
    live: Option<String>,
}

impl HtmlSafe for Results<'_> {}

impl Results<'_> {
    fn status_text(&self, drop: &TitleMatch) -> &'static str {
        match drop.status {
            FoundStatus::Live => t("search-live"),
            FoundStatus::Upcoming => t("search-upcoming"),
            FoundStatus::Paused => t("drop-paused"),
            FoundStatus::SoldOut => none_left_text(drop.all_in_carts == Some(true)),
            FoundStatus::Ended | FoundStatus::None => t("drop-ended"),
        }
    }

    fn active_filters(&self) -> Vec<&Chip> {
        self.filters.iter().skip(1).flat_map(|(_, chips)| chips).filter(|chip| chip.is_on).collect()
    }
}

/// The next page of results, appended to the others.
#[derive(Template)]
#[template(path = "shop/more.html")]
struct MoreResults {
    cards: Vec<ProductCard>,
    more: Option<String>,
}

/// The orders, with the ids of their texts.
const SORTS: [(&str, &str); 5] = [
    ("", "search-best"),
    ("newest", "search-newest"),
    ("starts_at", "search-opens-first"),
    ("price", "search-cheap-first"),
    ("-price", "search-dear-first"),
];

pub async fn show(context: RequestContext, Query(params): Query<SearchParams>) -> Result<Page, PageError> {
    // The API parses the parameters, and says what is wrong with them.
    let search = op::Request::new(op::SearchCatalog::DEFINITION, &[])
        .with_query(&[("limit", PAGE_SIZE)])
        .with_query(&params.pairs(&[]));
    let found = match context.api().request_encoded::<SearchPage>(search).send().await {
        Err(error) if error.code() == Some(code::CURSOR_EXPIRED) => return offer_first_page(&context, &params),
        answer => answer?,
    };
    let cards = ProductCard::load_all(&context, &found.items).await;
    let more = found.next_cursor.map(|cursor| format!("/search?{}", params.query(&[("cursor", &cursor)])));
    if context.wants_fragment() && !params.cursor.is_empty() {
        return Page::render(&MoreResults { cards, more });
    }
    let facets = found.facets.unwrap_or_default();
    let live = card::stream_url(&cards);
    let mut filters = vec![
        (t("search-order"), params.sorts()),
        (t("search-status"), params.statuses(&facets)),
        (t("search-kind"), params.tags(&facets)),
        (t("search-creator"), params.creators(&facets)),
        (t("search-currency"), params.currencies(&facets)),
        (t("search-price"), params.prices(&facets)),
    ];
    filters.retain(|(_, chips)| !chips.is_empty() && !cards.is_empty());
    let SearchPage { total, ignored_words, drops, .. } = found;
    let results = Results { total, ignored_words, drops, filters, params: &params, cards, more, live };
    match context.wants_fragment() {
        true => Page::render(&results),
        false => Page::render(&SearchResultsPage { frame: context.frame(), params: &params, results }),
    }
}

fn offer_first_page(context: &RequestContext, params: &SearchParams) -> Result<Page, PageError> {
    let page = NoticePage {
        frame: context.frame(),
        title: t("search-changed"),
        text: t("search-changed-lead"),
        button: t("search-again"),
        next: &format!("/search?{}", params.query(&[("cursor", "")])),
    };
    Page::render_with_status(StatusCode::GONE, &page)
}

impl SearchParams {
    /// The query string with some parameters changed.
    fn query(&self, changed: &[(&str, &str)]) -> String {
        let encode = |(name, value)| format!("{name}={}", format::percent_encode(value));
        self.pairs(changed).into_iter().map(encode).collect::<Vec<_>>().join("&")
    }

    /// The parameters that are set, with some of them changed. Changing a filter resets the cursor.
    fn pairs<'a>(&'a self, changed: &[(&str, &'a str)]) -> Vec<(&'static str, &'a str)> {
        let cursor = if changed.is_empty() { self.cursor.as_str() } else { "" };
        let all = [
            ("q", self.q.as_str()),
            ("status", &self.status),
            ("tag", &self.tag),
            ("creator_id", &self.creator_id),
            ("currency", &self.currency),
            ("price_min", &self.price_min),
            ("price_max", &self.price_max),
            ("sort", &self.sort),
            ("cursor", cursor),
        ];
        let now =
            |(name, value)| (name, changed.iter().find(|(other, _)| *other == name).map_or(value, |(_, new)| *new));
        all.map(now).into_iter().filter(|(_, value)| !value.is_empty()).collect()
    }

    /// The active filters.
    fn filters(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let all = [
            ("status", self.status.as_str()),
            ("tag", &self.tag),
            ("creator_id", &self.creator_id),
            ("currency", &self.currency),
            ("price_min", &self.price_min),
            ("price_max", &self.price_max),
        ];
        all.into_iter().filter(|(_, value)| !value.is_empty())
    }

    fn is_empty(&self) -> bool {
        self.pairs(&[]).is_empty()
    }

    /// The same search without filters, if it has any.
    fn url_without_filters(&self) -> Option<String> {
        let off: Vec<(&str, &str)> = self.filters().map(|(name, _)| (name, "")).collect();
        (!off.is_empty()).then(|| format!("/search?{}", self.query(&off)))
    }

    fn sorts(&self) -> Vec<Chip> {
        let chip = |(sort, id): (&str, &'static str)| Chip {
            is_on: self.sort == sort,
            ..self.chip(t(id), 0, &[("sort", sort)], false)
        };
        SORTS.map(chip).into()
    }

    /// A link that sets the filter, or removes it when it is active.
    fn chip(&self, text: &str, count: u64, filter: &[(&str, &str)], is_on: bool) -> Chip {
        let off: Vec<(&str, &str)> = filter.iter().map(|(name, _)| (*name, "")).collect();
        let query = self.query(if is_on { &off } else { filter });
        Chip { text: text.to_owned(), count, address: format!("/search?{query}"), is_on }
    }

    fn statuses(&self, facets: &Facets) -> Vec<Chip> {
        let named = |status: FoundStatus| match status {
            FoundStatus::Live => Some(("live", t("search-live"))),
            FoundStatus::Upcoming => Some(("upcoming", t("search-upcoming"))),
            // It also finds what is all in carts.
            FoundStatus::SoldOut => Some(("sold_out", t("search-none-left"))),
            FoundStatus::Ended => Some(("ended", t("drop-ended"))),
            FoundStatus::None | FoundStatus::Paused => None,
        };
        let counted =
            facets.status.iter().filter_map(|one| named(one.status).map(|(name, text)| (name, text, one.count)));
        counted.map(|(name, text, count)| self.chip(text, count, &[("status", name)], self.status == name)).collect()
    }

    fn tags(&self, facets: &Facets) -> Vec<Chip> {
        let few = facets.tag.iter().take(8);
        few.map(|one| self.chip(&one.tag, one.count, &[("tag", &one.tag)], self.tag == one.tag)).collect()
    }

    fn creators(&self, facets: &Facets) -> Vec<Chip> {
        let few = facets.creator.iter().take(5);
        few.map(|one| self.chip(&one.name, one.count, &[("creator_id", &one.id)], self.creator_id == one.id)).collect()
    }

    /// Shown only when there is more than one. Changing the currency resets the price filter.
    fn currencies(&self, facets: &Facets) -> Vec<Chip> {
        let all = facets.currency.iter().take(4).filter(|_| facets.currency.len() > 1 || !self.currency.is_empty());
        let chip = |one: &CurrencyCount| {
            let filter = [("currency", one.currency.as_str()), ("price_min", ""), ("price_max", "")];
            self.chip(&one.currency, one.count, &filter, self.currency == one.currency)
        };
        all.map(chip).collect()
    }

    /// Price ranges in one currency: the selected one, else the most common.
    fn prices(&self, facets: &Facets) -> Vec<Chip> {
        let Some(CurrencyCount { currency, price, .. }) = facets.currency.first() else { return Vec::new() };
        let money = |amount| format::money(&Money { amount, currency: currency.clone() });
        let chip = |one: &PriceCount| {
            let (min, max) = (one.min.to_string(), one.max.map(|max| max.to_string()).unwrap_or_default());
            let text = match one.max {
                Some(max) => format!("{}–{}", money(one.min), money(max + 1)),
                None => text("search-over").with("price", money(one.min)).to_string(),
            };
            let is_on = self.currency == *currency && self.price_min == min && self.price_max == max;
            let filter = [("currency", currency.as_str()), ("price_min", &min), ("price_max", &max)];
            self.chip(&text, one.count, &filter, is_on)
        };
        price.iter().map(chip).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn toggling_a_filter_starts_again_at_the_first_page() {
        let params = SearchParams {
            q: "moon & lamp".into(),
            tag: "home".into(),
            cursor: "abc".into(),
            ..SearchParams::default()
        };
        assert_eq!(params.query(&[]), "q=moon%20%26%20lamp&tag=home&cursor=abc");
        assert_eq!(
            params.chip("Live", 3, &[("status", "live")], false).address,
            "/search?q=moon%20%26%20lamp&status=live&tag=home"
        );
        assert_eq!(params.chip("home", 3, &[("tag", "home")], true).address, "/search?q=moon%20%26%20lamp");
    }

    #[test]
    fn price_filters_are_of_one_currency() {
        let price = |min, max| PriceCount { min, max, count: 1 };
        let of = |currency: &str, price| CurrencyCount { currency: currency.into(), count: 2, price };
        let euros = of("EUR", vec![price(1_000, Some(2_499)), price(25_000, None)]);
        let facets = Facets { currency: vec![euros, of("JPY", vec![price(1_000, Some(2_499))])], ..Facets::default() };
        let texts = |chips: Vec<Chip>| chips.into_iter().map(|chip| (chip.text, chip.address)).collect::<Vec<_>>();
        let params = SearchParams { q: "cup".into(), ..SearchParams::default() };
        let expected = [
            ("€10–€25", "/search?q=cup&currency=EUR&price_min=1000&price_max=2499"),
            ("over €250", "/search?q=cup&currency=EUR&price_min=25000"),
        ];
        assert_eq!(texts(params.prices(&facets)), expected.map(|(text, to)| (text.to_owned(), to.to_owned())));
        assert_eq!(texts(params.currencies(&facets))[1], ("JPY".into(), "/search?q=cup&currency=JPY".into()));
        let only_yen = Facets { currency: facets.currency[1..].to_vec(), ..Facets::default() };
        assert!(params.currencies(&only_yen).is_empty(), "there is no choice");
        let params =
            SearchParams { currency: "JPY".into(), price_min: "1000".into(), price_max: "2499".into(), ..params };
        let chips = params.prices(&only_yen);
        let [chip] = &chips[..] else { panic!("one range") };
        assert_eq!((chip.text.as_str(), chip.is_on, chip.address.as_str()), ("¥1,000–¥2,500", true, "/search?q=cup"));
    }
}

//! `search`

use clap::{Args, ValueEnum};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::search::{FoundProduct, FoundStatus, SearchProducts, SearchSort};

use super::context::Context;
use super::error::{CommandError, ErrorContext, Exit};
use super::money;
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};

#[derive(Debug, Args)]
pub struct SearchArgs {
    /// The query: words, "a phrase", -without, tag:…, creator:… [default: all products]
    #[arg(allow_hyphen_values = true, trailing_var_arg = false)]
    pub words: Vec<String>,
    /// Only products of this creator
    #[arg(long, value_name = "ID")]
    creator: Option<String>,
    /// Only products with this tag
    #[arg(long)]
    tag: Option<String>,
    /// Only products whose current or next drop has this status
    #[arg(long)]
    status: Option<Status>,
    /// The lowest price, in minor units
    #[arg(long, value_name = "AMOUNT")]
    price_min: Option<u64>,
    /// The highest price, in minor units
    #[arg(long, value_name = "AMOUNT")]
    price_max: Option<u64>,
    /// Only prices in this currency
    #[arg(long, value_name = "CODE")]
    currency: Option<String>,
    /// Only products that can be bought now (true), or that cannot (false)
    #[arg(long, value_name = "BOOL", num_args = 0..=1, default_missing_value = "true")]
    in_stock: Option<bool>,
    /// The order of the results [default: by relevance]
    #[arg(long, allow_hyphen_values = true)]
    sort: Option<Sort>,
    #[command(flatten)]
    page: PageFlags,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Status {
    None,
    Upcoming,
    Live,
    Paused,
    SoldOut,
    Ended,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Sort {
    Relevance,
    Newest,
    Price,
    #[value(name = "-price")]
    PriceDescending,
    #[value(name = "starts_at")]
    StartsAt,
}

pub async fn run(context: &Context, args: SearchArgs) -> Result<Exit, CommandError> {
    let found = context.client.call(op::SearchCatalog::new().with_query(args.into_request())).await;
    let found = found.context("the products cannot be searched")?;
    let rows = found.items.iter().map(row).collect();
    context.output.list(&found, &["PRODUCT", "NAME", "PRICE", "CREATOR", "DROP", "AVAILABLE"], rows)?;
    if !found.ignored_words.is_empty() {
        print_note(&format!("ignored, because no product has it: {}", found.ignored_words.join(", ")));
    }
    print_note(&format!("{} found, as of log index {}", found.total, found.indexed_index));
    print_next_cursor(found.next_cursor.as_deref());
    Ok(Exit::Ok)
}

fn row(found: &FoundProduct) -> Vec<String> {
    let (status, price, available) = match &found.drop {
        Some(drop) if drop.items.iter().any(|item| item.stock == livedrop_proto::rest::drops::Item::UNLIMITED) => {
            (drop.status, &drop.price, super::drop::UNLIMITED.to_owned())
        }
        Some(drop) => (drop.status, &drop.price, drop.items.iter().map(|item| item.available).sum::<u64>().to_string()),
        None => (FoundStatus::None, &found.price, String::new()),
    };
    vec![
        found.id.clone(),
        found.name.clone(),
        money::show(price),
        found.creator_name.clone(),
        status_word(status).to_owned(),
        available,
    ]
}

impl SearchArgs {
    fn into_request(self) -> SearchProducts {
        let status = self.status.map(|status| match status {
            Status::None => FoundStatus::None,
            Status::Upcoming => FoundStatus::Upcoming,
            Status::Live => FoundStatus::Live,
            Status::Paused => FoundStatus::Paused,
            Status::SoldOut => FoundStatus::SoldOut,
            Status::Ended => FoundStatus::Ended,
        });
        let sort = self.sort.map(|sort| match sort {
            Sort::Relevance => SearchSort::Relevance,
            Sort::Newest => SearchSort::Newest,
            Sort::Price => SearchSort::Price,
            Sort::PriceDescending => SearchSort::PriceDescending,
            Sort::StartsAt => SearchSort::StartsAt,
        });
        // The shell removes quotation marks: an argument with a space was quoted as a phrase.
        let quoted = |word: String| if word.contains(' ') { format!("\"{word}\"") } else { word };
        let words: Vec<String> = self.words.into_iter().map(quoted).collect();
        SearchProducts {
            q: Some(words.join(" ")).filter(|words| !words.is_empty()),
            creator_id: self.creator,
            tag: self.tag,
            status,
            price_min: self.price_min,
            price_max: self.price_max,
            in_stock: self.in_stock,
            sort,
            limit: Some(self.page.limit),
            cursor: self.page.cursor,
            consistency: None,
            currency: self.currency,
            mix_creators: None,
        }
    }
}

fn status_word(status: FoundStatus) -> &'static str {
    match status {
        FoundStatus::None => "none",
        FoundStatus::Upcoming => "upcoming",
        FoundStatus::Live => "live",
        FoundStatus::Paused => "paused",
        FoundStatus::SoldOut => "sold_out",
        FoundStatus::Ended => "ended",
    }
}

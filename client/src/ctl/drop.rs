//! `drop`

use std::ops::RangeInclusive;
use std::path::PathBuf;

use clap::builder::RangedI64ValueParser;
use clap::{Arg, ArgGroup, Args, Subcommand, ValueEnum};
use livedrop_proto::input::{InputError, moment_with_zone, parse_count, parse_timestamp};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::checks::LedgerFile;
use livedrop_proto::rest::draws::{DropMode, Unlock};
use livedrop_proto::rest::drops::{DelayDrop, DropStage, DropStatus, Item, ListDrops, NewItem};
use livedrop_proto::rest::models::{ChangeDrop, Drop, DropOptions, NewDrop};
use livedrop_proto::rest::moves::UnitsFrom;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::OwnDrops;

use super::context::Context;
use super::drop_items::{self, AddItemsArgs, ItemFlags};
use super::error::{CommandError, ErrorContext, Exit};
use super::item_changes;
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};
use super::pickup::{PickupFlags, show_slot_with_id};
use super::{checks, draw, drop_stats, money, prompt, shipping_rates};

const HOUR_SECONDS: u32 = 3_600;
/// Stands for the units of a timed edition.
pub(super) const UNLIMITED: &str = "unlimited";

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Schedule a drop of one or more products (their creator)
    Create(Box<CreateDropArgs>),
    /// Run a drop again, with its product, stock and terms; what is left of it moves (its creator)
    #[command(visible_alias = "run-again")]
    Duplicate(Box<super::duplicate::DuplicateDropArgs>),
    /// Show the address and the current run of a drop's series, or say whether it is made fresh
    Series(Box<super::series::SeriesArgs>),
    /// Show a drop and its stock
    Show {
        id: String,
        /// Include the message after payment (its creator)
        #[arg(long)]
        private: bool,
    },
    /// Show a drop's orders and revenue, and how many wait for each item, also before the opening (its creator)
    Stats { id: String },
    /// List drops
    List(ListDropsArgs),
    /// Change a drop, its prices or its stock; its start time cannot change once it is live (its creator)
    Edit(Box<EditDropArgs>),
    /// Add items to a drop, until it ends (its creator)
    AddItems(Box<AddItemsArgs>),
    /// Postpone the ship-by date, and notify the buyers of unshipped orders (its creator)
    Delay {
        id: String,
        /// The new ship-by date
        #[arg(long, value_name = "DATE")]
        ships_by: String,
        /// The reason, which is sent to buyers and is public on the drop's page
        #[arg(long, value_name = "TEXT")]
        reason: String,
    },
    /// Pause sales (its creator)
    Pause { id: String },
    /// Resume sales (its creator)
    Resume { id: String },
    /// End the drop; this cannot be undone (its creator)
    End { id: String },
    /// Cancel the drop: holds are released and payments refunded; this cannot be undone (its creator)
    Cancel { id: String },
    /// Show the stock ledger of a drop that has ended
    Ledger {
        id: String,
        /// Also write each change of the stock to this file, for `draw verify`
        #[arg(long, value_name = "FILE")]
        file: Option<PathBuf>,
    },
    /// Get access to a drop that needs a code
    Unlock { id: String, code: String },
}

#[derive(Debug, Args)]
pub struct CreateDropArgs {
    /// The product to sell; if items have their own, the one that stands for the drop
    #[arg(long, value_name = "ID")]
    product: String,
    /// Units of a product with a single variant
    #[arg(
        long,
        conflicts_with_all = ["items", "items_file", "download"],
        required_unless_present_any = ["items", "items_file", "download", "timed_edition"]
    )]
    stock: Option<u64>,
    /// How many units of --stock come from your shelf; the others are new [default: as many as the shelf has]
    #[arg(long, value_name = "UNITS", requires = "stock")]
    from_shelf: Option<u64>,
    #[command(flatten)]
    item_flags: ItemFlags,
    /// Sell any number of units until --ends-at
    #[arg(long, conflicts_with_all = ["stock", "items", "draw_at", "low_stock_threshold"])]
    timed_edition: bool,
    /// A variant of a timed edition; can be repeated
    #[arg(long = "sku", value_name = "SKU", conflicts_with_all = ["stock", "items", "items_file"])]
    skus: Vec<String>,
    /// The start time, in RFC 3339 or as 2027-06-15T18:00[Europe/Berlin] [default: now]
    #[arg(long, value_name = "TIME")]
    starts_at: Option<String>,
    /// The end time, in the same format [default: none]
    #[arg(long, value_name = "TIME")]
    ends_at: Option<String>,
    /// The maximum number of units per customer; 0 is no limit [default: a share of the stock, as in the studio]
    #[arg(long, value_name = "UNITS")]
    per_customer_limit: Option<u32>,
    #[command(flatten)]
    options: OptionFlags,
    /// Notify followers when only this many units are left; 0 is never [default: a tenth of the stock]
    #[arg(long, value_name = "UNITS")]
    low_stock_threshold: Option<u64>,
    /// The countries and states that it ships to, with their shipping rates, such as "DE 4.90, EU 14.90, other 24.90" or
    /// "US 8, US-HI none"; "" for a drop that is not shipped [default: your default rates, unless it has a pickup]
    #[arg(long, value_name = "LIST")]
    ships_to: Option<String>,
    /// What each unit after the first adds to the rates of --ships-to, such as "DE 1.00, other 3.00" [default: nothing]
    #[arg(long, value_name = "LIST", requires = "ships_to")]
    additional_shipping: Option<String>,
    /// The tax rate of one destination of --ships-to, such as CH=0, US-CA=7.25, EU=21 or other=0; can be repeated
    #[arg(long, value_name = "COUNTRY=PERCENT", requires = "ships_to")]
    country_tax: Vec<String>,
    /// Use your default shipping rates beside a pickup, too
    #[arg(long)]
    defaults: bool,
    /// Ignore your defaults, which apply where --ships-to, --tax, --seller or --payment-methods is absent
    #[arg(long, conflicts_with = "defaults")]
    no_defaults: bool,
    /// Sell only to those who get its link: it is in no list or search, and followers are not told
    #[arg(long)]
    unlisted: bool,
    /// The ship-by date, such as 2027-03-14
    #[arg(long, value_name = "DATE")]
    ships_by: Option<String>,
    /// The tax rate of price and shipping in percent, such as 19, for pickups and a destination without its own; several
    /// countries need --country-tax
    #[arg(long, value_name = "PERCENT")]
    tax: Option<String>,
    #[command(flatten)]
    rates: shipping_rates::RateFlags,
    /// The seller's name, address and tax number, for receipts and the drop's public page [default: your display name]
    #[arg(long, value_name = "TEXT")]
    seller: Option<String>,
    /// Sell only to accounts with a confirmed email address; a limit then also applies per mailbox
    #[arg(long)]
    verified_email: bool,
    /// Require a confirmed email address, and apply the limit per mailbox and per card
    #[arg(long)]
    protected: bool,
    /// Sell by a draw among all who enter before this time [default: first come, first served]
    #[arg(long, value_name = "TIME")]
    draw_at: Option<String>,
    /// Let buyers enter during the last 30 minutes before --starts-at, and give them holds in a shuffled order
    #[arg(long, requires = "starts_at", conflicts_with_all = ["draw_at", "timed_edition"])]
    waiting_room: bool,
    /// Sell only to those who know this code; with --followers-since, to these followers as well
    #[arg(long, value_name = "CODE")]
    access_code: Option<String>,
    /// Sell only to those who have followed you since this time
    #[arg(long, value_name = "TIME")]
    followers_since: Option<String>,
    /// Make it the early access of this drop: one limit for both, and unsold units move there when its sale starts
    #[arg(long, value_name = "DROP")]
    main_drop: Option<String>,
    /// Take the units out of this drop: one that is over, or the main drop
    #[arg(long, value_name = "DROP")]
    units_from: Option<String>,
}

#[derive(Debug, Args)]
#[command(group = ArgGroup::new("change").required(true).multiple(true), mut_args = count_as_change)]
pub struct EditDropArgs {
    id: String,
    /// The start time, or "now"; without a time zone, in the zone that the drop was scheduled with
    #[arg(long, value_name = "TIME")]
    starts_at: Option<String>,
    /// The end time, in the same format
    #[arg(long, value_name = "TIME")]
    ends_at: Option<String>,
    /// Move the closing of a draw, to at least an hour from now; entries are kept, and the entrants are told
    #[arg(long, value_name = "TIME")]
    draw_at: Option<String>,
    /// The maximum number of units per customer; it can only be raised while the drop is live
    #[arg(long, value_name = "UNITS")]
    per_customer_limit: Option<u32>,
    #[command(flatten)]
    item_changes: item_changes::ChangeFlags,
    #[command(flatten)]
    options: OptionFlags,
    /// Require a confirmed email address, and apply the limit per mailbox and per card; only before the start
    #[arg(long)]
    protected: bool,
    /// Undo --protected, so that buyers need no confirmed email address; only before the start
    #[arg(long, conflicts_with = "protected")]
    open: bool,
    /// Let buyers enter before the start, and give them holds in a shuffled order; only before the start
    #[arg(long)]
    waiting_room: bool,
    /// Sell first come, first served; only until somebody has entered the waiting room
    #[arg(long, conflicts_with = "waiting_room")]
    no_waiting_room: bool,
    /// More countries to ship to, with their rates, such as "CH 12.00, NO 14.00"; the others keep theirs
    #[arg(long, value_name = "LIST")]
    add_ships_to: Option<String>,
    /// Correct the shipping rates, such as "DE 3.95, EU 14.90"; replaces all places, and those that stay keep their tax
    #[arg(long, value_name = "LIST", conflicts_with = "add_ships_to")]
    ships_to: Option<String>,
    /// What each unit after the first adds, such as "CH 2.00": to the rates of --add-ships-to, or else replaces all
    #[arg(long, value_name = "LIST")]
    additional_shipping: Option<String>,
    /// The tax rate of one destination, such as CH=0, US-CA=7.25, EU=21 or other=0; can be repeated
    #[arg(long, value_name = "COUNTRY=PERCENT")]
    country_tax: Vec<String>,
    /// The tax rate of pickups and all other destinations, such as 19; 0 removes it
    #[arg(long, value_name = "PERCENT")]
    tax: Option<String>,
    #[command(flatten)]
    rates: shipping_rates::RateFlags,
    /// A text for receipts, after your seller details; "" removes it
    #[arg(long, value_name = "TEXT")]
    seller: Option<String>,
}

/// `drop edit` needs at least one of its flags.
fn count_as_change(arg: Arg) -> Arg {
    if arg.is_positional() { arg } else { arg.group("change") }
}

// The flags that `drop create` and `drop edit` share. Clap would use a doc comment as help text.
#[derive(Debug, Args)]
struct OptionFlags {
    /// A title, shown in place of the product's name; "" removes it
    #[arg(long, value_name = "TEXT")]
    title: Option<String>,
    /// A few words about the drop, for its page and for link previews; "" removes them
    #[arg(long, value_name = "TEXT")]
    description: Option<String>,
    /// The item whose picture stands for the drop; "" removes the choice
    #[arg(long, value_name = "SKU")]
    cover: Option<String>,
    /// Do not email followers about the publication; they still hear when a scheduled drop is about to open
    #[arg(long)]
    no_announce: bool,
    /// Let buyers order several items at once; initially on with several items
    #[arg(long)]
    cart: bool,
    /// Allow one item per order; only before the start
    #[arg(long, conflicts_with = "cart")]
    no_cart: bool,
    /// Let one network or email domain hold at most a tenth of the units unpaid; initially on with a limit or a waiting room
    #[arg(long)]
    share_per_source: bool,
    /// Let one network or email domain hold any number of units, as for a sale at a venue or through your own server
    #[arg(long, conflicts_with = "share_per_source")]
    no_share_per_source: bool,
    /// Apply the limit per card too, without --protected; initially on with a limit, and fixed once the drop opens
    #[arg(long)]
    limit_per_card: bool,
    /// Undo --limit-per-card
    #[arg(long, conflicts_with = "limit_per_card")]
    no_limit_per_card: bool,
    /// The ways to pay besides cards, as far as Stripe and the currency allow them: "all", or a list such as
    /// ideal,klarna,paypal; "card" is only cards; initially your default, or else all
    #[arg(long, value_name = "LIST", value_delimiter = ',')]
    payment_methods: Option<Vec<String>>,
    /// Offer those although the limit applies per card; a buyer with several accounts can then exceed it. Initially
    /// true if you list the methods, or if the drop has neither --protected nor a limit of your own
    #[arg(long, value_name = "BOOL")]
    methods_despite_card_limit: Option<bool>,
    /// Your own checkout, where buyers pay instead of in the shop; "" removes it
    #[arg(long, value_name = "URL")]
    checkout_url: Option<String>,
    /// Add the tax to prices and shipping
    #[arg(long)]
    tax_added: bool,
    /// Undo --tax-added: prices and shipping include the tax
    #[arg(long, conflicts_with = "tax_added")]
    tax_included: bool,
    /// How long units are held for each new unpaid order
    #[arg(long, value_name = "SECONDS")]
    hold_seconds: Option<u32>,
    /// How long each new waitlist offer lasts, up to a week; initially a day, if the shop sends email
    #[arg(long, value_name = "HOURS", value_parser = hours_within(DropOptions::OFFER_SECONDS))]
    offer_hours: Option<u32>,
    /// The unit price, such as 49.99, in the product's currency; initially the product's. Once the drop is live,
    /// it changes only while no unit is held
    #[arg(long, value_name = "AMOUNT")]
    price: Option<String>,
    /// A text that only buyers who have paid can read, such as a pickup address; "" removes it
    #[arg(long, value_name = "TEXT")]
    message_after_payment: Option<String>,
    /// Show that text only to buyers of this product; "" shows it to all
    #[arg(long, value_name = "PRODUCT")]
    message_product: Option<String>,
    #[command(flatten)]
    pickup: PickupFlags,
}

impl OptionFlags {
    fn into_options(self, currency: &str, zone: Option<&str>) -> Result<DropOptions, CommandError> {
        let OptionFlags {
            title,
            description,
            cover,
            no_announce,
            cart,
            no_cart,
            share_per_source,
            no_share_per_source,
            limit_per_card,
            no_limit_per_card,
            payment_methods,
            methods_despite_card_limit,
            checkout_url,
            tax_added,
            tax_included,
            hold_seconds,
            offer_hours,
            price,
            message_after_payment,
            message_product,
            pickup,
        } = self;
        let price = price.map(|typed| money::read(&typed, currency)).transpose();
        let advice = "use the format --price 49.99";
        Ok(DropOptions {
            price: price.map_err(|why| CommandError::new(Exit::Usage, "--price is invalid", why, advice))?,
            title,
            description,
            cover_sku: cover,
            announce: no_announce.then_some(false),
            cart: (cart || no_cart).then_some(cart),
            share_per_source: (share_per_source || no_share_per_source).then_some(share_per_source),
            limit_per_card: (limit_per_card || no_limit_per_card).then_some(limit_per_card),
            payment_methods,
            methods_despite_card_limit,
            checkout_url,
            tax_added: (tax_added || tax_included).then_some(tax_added),
            message_after_payment,
            message_product_id: message_product,
            pickup: pickup.into_pickup(zone)?,
            hold_seconds,
            offer_seconds: offer_hours.map(|hours| hours * HOUR_SECONDS),
            ..DropOptions::default()
        })
    }
}

fn hours_within(seconds: RangeInclusive<u32>) -> RangedI64ValueParser<u32> {
    let least = seconds.start().div_ceil(HOUR_SECONDS);
    let most = seconds.end() / HOUR_SECONDS;
    clap::value_parser!(u32).range(i64::from(least)..=i64::from(most))
}

#[derive(Debug, Args)]
pub struct ListDropsArgs {
    /// The status: live includes paused and sold-out drops, ended includes cancelled ones [default: live, or all with
    /// --creator]
    #[arg(long)]
    status: Option<StatusFilter>,
    /// Only drops of this creator
    #[arg(long, value_name = "ID")]
    creator: Option<String>,
    /// Only your own drops whose product has these words in its name or tags, in any status unless one is given
    #[arg(long, value_name = "WORDS", conflicts_with = "creator")]
    matching: Option<String>,
    #[command(flatten)]
    page: PageFlags,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum StatusFilter {
    Upcoming,
    Live,
    Ended,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let drop = match command {
        Command::Create(args) => {
            if let Some(path) = args.item_flags.file_to_preview()? {
                return args.item_flags.preview(context, path, &args.currency(context).await?);
            }
            let request = args.into_request(context).await?;
            context
                .signed_in("the drop cannot be created", async |client| {
                    client.call(op::CreateDrop::new(request.clone())).await
                })
                .await?
        }
        Command::Duplicate(args) => super::duplicate::run(context, *args).await?,
        Command::Show { id, private: true } => {
            let what = format!("the drop {id} cannot be shown");
            let query = OwnDrops::builder().q(id.as_str()).consistency(Consistency::Linearizable).build();
            let own = context
                .signed_in(&what, async |client| client.call(op::ListOwnDrops::new().with_query(query.clone())).await)
                .await?;
            let missing = || CommandError::new(Exit::NotFound, what, "it is not one of yours", "leave out --private");
            own.items.into_iter().find(|drop| drop.id == id).ok_or_else(missing)?
        }
        Command::Show { id, private: false } => {
            context
                .public(&format!("the drop {id} cannot be shown"), async |client| {
                    client.call(op::ReadDrop::new(&id)).await
                })
                .await?
        }
        Command::Series(args) => return super::series::run(context, *args).await,
        Command::Stats { id } => return drop_stats::show(context, &id).await,
        Command::List(args) => return list(context, args).await,
        Command::Edit(args) => edit(context, *args).await?,
        Command::AddItems(args) => return drop_items::add(context, *args).await,
        Command::Delay { id, ships_by, reason } => {
            let delay = DelayDrop { ships_by, reason };
            let what = format!("the ship-by date of {id} cannot be postponed");
            context.signed_in(&what, async |client| client.call(op::DelayDrop::new(&id, delay.clone())).await).await?
        }
        Command::Pause { id } => {
            let what = format!("the drop {id} cannot be paused");
            context.signed_in(&what, async |client| client.call(op::PauseDrop::new(&id)).await).await?
        }
        Command::Resume { id } => resume(context, &id).await?,
        Command::End { id } => {
            prompt::confirm(context, &format!("End the drop {id} permanently?"))?;
            let what = format!("the drop {id} cannot be ended");
            context.signed_in(&what, async |client| client.call(op::EndDrop::new(&id)).await).await?
        }
        Command::Cancel { id } => {
            prompt::confirm(context, &format!("Cancel the drop {id} and refund all orders?"))?;
            let what = format!("the drop {id} cannot be cancelled");
            context.signed_in(&what, async |client| client.call(op::CancelDrop::new(&id)).await).await?
        }
        Command::Ledger { id, file } => {
            let what = format!("the ledger of {id} cannot be shown");
            let ledger = context.client.call(op::ReadLedger::new(&id)).large().await.context(what)?;
            if let Some(file) = file {
                draw::save(context, &file, &ledger)?;
            }
            show_ledger(context, &ledger)?;
            return Ok(Exit::Ok);
        }
        Command::Unlock { id, code } => {
            let what = format!("the drop {id} cannot be unlocked");
            context
                .signed_in(&what, async |client| {
                    client.call(op::UnlockDrop::new(&id, Unlock { code: code.clone() })).await
                })
                .await?;
            print_note(&format!("{id} is open to you"));
            return Ok(Exit::Ok);
        }
    };
    show(context, &drop)?;
    Ok(Exit::Ok)
}

async fn edit(context: &Context, args: EditDropArgs) -> Result<Drop, CommandError> {
    let id = args.id;
    let what = format!("the drop {id} cannot be changed");
    let drop = context.public(&what, async |client| client.call(op::ReadDrop::new(&id)).await).await?;
    let (zone, currency) = (drop.time_zone.as_deref(), drop.product.price.currency.as_str());
    let sent = |typed: Option<String>, flag| typed.map(|typed| planned(typed, zone, flag)).transpose();
    let starts_at = match args.starts_at.as_deref() {
        // This machine's clock may differ from the shop's.
        Some("now") => Some(drop.server_time.to_string()),
        _ => sent(args.starts_at, "--starts-at")?,
    };
    let ends_at = sent(args.ends_at, "--ends-at")?;
    let mut options = args.options.into_options(currency, zone)?;

    let mut ships_to = shipping_rates::replace(&drop.shipping_rates(), args.ships_to.as_deref(), currency)?;
    if let Some(typed) = &args.add_ships_to {
        let mut added = shipping_rates::parse("--add-ships-to", typed, currency)?;
        ships_to.retain(|to| !to.not_shipped || added.iter().all(|new| new.code() != to.code()));
        shipping_rates::set_additional(&mut added, args.additional_shipping.as_deref().unwrap_or_default(), currency)?;
        added.retain(|new| ships_to.iter().all(|to| to.code() != new.code()));
        if added.is_empty() {
            let why = "--add-ships-to names no new country";
            return Err(CommandError::new(Exit::Usage, what, why, "see its countries with `drop show`"));
        }
        ships_to.extend(added);
    } else if let Some(typed) = &args.additional_shipping {
        shipping_rates::set_additional(&mut ships_to, typed, currency)?;
    }
    shipping_rates::set_taxes(&mut ships_to, &args.country_tax)?;
    args.rates.apply(&mut ships_to)?;
    options.ships_to = Some(ships_to).filter(|rates| *rates != drop.shipping_rates());
    options.tax_percent = args.tax;
    options.reduced_tax_percent = args.rates.reduced_tax;
    options.seller = args.seller;

    let is_own_price = args.item_changes.this_drop_only && options.price.is_some();
    let change = ChangeDrop::builder()
        .maybe_this_drop_only(is_own_price.then_some(true))
        .maybe_draw_at(sent(args.draw_at, "--draw-at")?)
        .maybe_starts_at(starts_at)
        .maybe_ends_at(ends_at)
        .maybe_per_customer_limit(args.per_customer_limit)
        .maybe_protected((args.protected || args.open).then_some(args.protected))
        .maybe_waiting_room((args.waiting_room || args.no_waiting_room).then_some(args.waiting_room))
        .build()
        .with_options(options);
    let items = args.item_changes.into_changes(currency)?;
    item_changes::edit(context, &what, &drop, change, items).await
}

fn no_time(flag: &str, why: &InputError) -> CommandError {
    let advice = format!("use the format {flag} 2027-06-15T18:00[Europe/Berlin]");
    CommandError::new(Exit::Usage, format!("{flag} is invalid"), why.to_string(), advice)
}

/// A time as it is sent; one without a time zone or offset is in `zone`.
pub(super) fn planned(text: String, zone: Option<&str>, flag: &str) -> Result<String, CommandError> {
    let at = parse_timestamp(&text, zone).map_err(|why| no_time(flag, &why))?;
    Ok(match zone {
        Some(zone) if parse_timestamp(&text, None).is_err() => moment_with_zone(at, zone),
        _ => text,
    })
}

async fn list(context: &Context, args: ListDropsArgs) -> Result<Exit, CommandError> {
    let status = args.status.map(|stage| match stage {
        StatusFilter::Upcoming => DropStage::Upcoming,
        StatusFilter::Live => DropStage::Live,
        StatusFilter::Ended => DropStage::Ended,
    });
    let what = "the drops cannot be listed";
    let read = async |PageFlags { limit, cursor }| {
        if let Some(words) = &args.matching {
            let query = OwnDrops::builder().maybe_status(status).q(words).limit(limit).maybe_cursor(cursor).build();
            return context
                .signed_in(what, async |client| client.call(op::ListOwnDrops::new().with_query(query.clone())).await)
                .await;
        }
        let creator_id = args.creator.clone();
        let request = ListDrops { status, creator_id, limit: Some(limit), cursor, ..ListDrops::default() };
        context.as_user(what, async |client| client.call(op::ListDrops::new().with_query(request.clone())).await).await
    };
    let list = args.page.fill(read).await?;
    let row = |drop: &Drop| {
        let sum = |count: fn(&Item) -> u64| -> String { drop.items.iter().map(count).sum::<u64>().to_string() };
        let is_unlimited = drop.is_timed_edition() || drop.items.iter().any(Item::is_unlimited);
        let units = |count: fn(&Item) -> u64| if is_unlimited { UNLIMITED.to_owned() } else { sum(count) };
        vec![
            drop.id.clone(),
            drop.name().to_owned(),
            status_words(drop).to_owned(),
            price_range(drop),
            units(|item| item.available),
            units(|item| item.stock),
            drop.starts_at.to_string(),
        ]
    };
    let rows = list.items.iter().map(row).collect();
    let header = ["DROP", "PRODUCT", "STATUS", "PRICE", "AVAILABLE", "OF", "STARTS AT"];
    context.output.list(&list, &header, rows)?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(Exit::Ok)
}

fn price_range(drop: &Drop) -> String {
    match &drop.item_summary {
        Some(items) if items.lowest_price == items.highest_price => money::show(&items.lowest_price),
        Some(items) => format!("{} to {}", items.lowest_price.decimal(), money::show(&items.highest_price)),
        None => money::show(&drop.product.price),
    }
}

async fn resume(context: &Context, id: &str) -> Result<Drop, CommandError> {
    let what = format!("the drop {id} cannot be resumed");
    let drop = context.public(&what, async |client| client.call(op::ReadDrop::new(id)).await).await?;
    if drop.paused_by_restore {
        print_note(
            "The shop was restored from an older copy of its data, so recent orders may be missing. Ask the shop's \
             operator which units were sold since, and lower the stock with `livedropctl drop edit`.",
        );
        prompt::confirm_if_interactive(context, "Resume with the stock as it is?")?;
    }

    context.signed_in(&what, async |client| client.call(op::ResumeDrop::new(id)).await).await
}

pub(super) fn show(context: &Context, drop: &Drop) -> Result<(), CommandError> {
    let limit = if drop.per_customer_limit == 0 { "none".to_owned() } else { drop.per_customer_limit.to_string() };
    let mut fields = vec![
        ("id", drop.id.clone()),
        ("product", format!("{} ({})", drop.product.name, drop.product.id)),
        ("price", price_range(drop)),
        ("creator", drop.creator_id.clone()),
        ("status", status_words(drop).to_owned()),
        ("starts at", drop.starts_at.to_string()),
        ("ends at", drop.ends_at.map_or_else(|| "never".to_owned(), |at| at.to_string())),
        ("per customer", limit),
        ("hold", format!("{} s", drop.hold_seconds)),
    ];
    fields.extend(drop.title.iter().map(|title| ("title", title.clone())));
    let description = drop.description.iter().flat_map(|description| description.lines());
    fields.extend(description.map(|line| ("description", line.to_owned())));
    fields.extend(drop.cover_sku.iter().map(|sku| ("cover", sku.clone())));
    fields.extend(drop.checkout_url.iter().map(|url| ("checkout", url.clone())));
    fields.extend((drop.announce == Some(false)).then(|| ("announced", "no".to_owned())));
    fields.extend(drop.is_unlisted().then(|| ("unlisted", "yes".to_owned())));
    fields.extend(drop.has_cart().then(|| ("cart", "yes".to_owned())));
    fields.extend(drop.offer_seconds.map(|seconds| ("offer", format!("{seconds} s"))));
    fields.extend(drop.verified_email.map(|_| ("buyers", "with a confirmed address".to_owned())));
    fields.extend(drop.checks.map(|stated| ("checks", checks::describe(stated))));
    fields.extend(checks::payment_methods(drop).map(|methods| ("methods", methods)));
    if let Some(access) = &drop.access {
        fields.extend(access.code.then(|| ("buyers", "with the code".to_owned())));
        fields.extend(access.followers_since.iter().map(|at| ("buyers", format!("followers since {at}"))));
    }
    fields.extend(drop.draw.iter().map(|draw| ("draw", draw::status_words(draw))));
    fields.extend(drop.draw.iter().map(|draw| ("entries close", draw.draw_at.to_string())));
    fields.extend(drop.waiting_room.iter().flat_map(draw::room_fields));
    fields.extend(
        drop.share_per_source.map(|applies| ("share per source", if applies { "on" } else { "off" }.to_owned())),
    );
    fields.extend(drop.time_zone.iter().map(|zone| ("time zone", zone.clone())));
    for (index, item) in drop.items.iter().enumerate() {
        let (name, counts) =
            if drop.is_timed_edition() || item.is_unlimited() { edition_field(item) } else { stock_field(item) };
        fields.push((name, counts + &drop.item_details.get(index).map(drop_items::describe).unwrap_or_default()));
    }
    fields.extend(drop.set_aside.map(|units| ("set aside", units.to_string())));
    fields.extend(drop.early_drop_id.iter().map(|id| ("early access", id.clone())));
    fields.extend(drop.main_drop_id.iter().map(|id| ("main drop", id.clone())));
    fields.extend(drop.moved_units.map(|units| ("moved to main drop", units.to_string())));
    fields.extend(super::duplicate::fields(drop));
    fields.extend(shipping_rates::fields(&drop.shipping_rates()));
    if let Some(pickup) = &drop.pickup {
        fields.push(("pickup", pickup.place.clone()));
        fields.extend(pickup.slots.iter().map(|slot| ("pickup slot", show_slot_with_id(slot))));
    }
    fields.extend(drop.ships_by.iter().map(|day| ("ships by", day.clone())));
    fields.extend(drop.delay_reason.iter().map(|reason| ("delayed", reason.clone())));
    fields.extend(shipping_rates::tax_field(drop.general_tax_percent(), drop.adds_tax()));
    fields.extend(drop.reduced_tax_percent.iter().map(|percent| ("reduced tax", format!("{percent} %"))));
    fields.extend(drop.seller_details.iter().flat_map(super::seller_details::fields));
    fields.extend(drop.seller.iter().map(|seller| ("seller", seller.clone())));
    let message = drop.message_after_payment.iter().flat_map(|message| message.lines());
    fields.extend(message.map(|line| ("after payment", line.to_owned())));
    fields.extend(drop.message_product_id.iter().map(|id| ("message for", id.clone())));
    Ok(context.output.record(drop, fields)?)
}

/// The sums of a ledger; all of it in JSON.
pub fn show_ledger(context: &Context, file: &LedgerFile) -> Result<(), CommandError> {
    let ledger = &file.ledger;
    let mut fields = vec![("drop", ledger.drop_id.clone()), ("up to log entry", ledger.through.to_string())];
    fields.extend(ledger.items.iter().map(if file.timed_edition == Some(true) { edition_field } else { stock_field }));
    fields.push(("set aside", ledger.set_aside.to_string()));
    fields.push(("changes", ledger.lines.len().to_string()));
    fields.extend(file.checks.map(|stated| ("checks", checks::describe(stated))));
    Ok(context.output.record(file, fields)?)
}

fn edition_field(item: &Item) -> (&'static str, String) {
    let supply = if item.available == 0 { "off sale" } else { UNLIMITED };
    ("stock", format!("{}: {supply}, {} held, {} sold", item.sku, item.held, item.sold))
}

fn stock_field(item: &Item) -> (&'static str, String) {
    let Item { sku, stock, available, held, sold } = item;
    ("stock", format!("{sku}: {available} available, {held} held, {sold} sold of {stock}"))
}

fn status_words(drop: &Drop) -> &'static str {
    match drop.status {
        DropStatus::Upcoming => "upcoming",
        DropStatus::Live => "live",
        DropStatus::Paused if drop.paused_by_restore => "paused by a restore",
        DropStatus::Paused => "paused",
        DropStatus::SoldOut => "sold out",
        DropStatus::Ended => "ended",
        DropStatus::Cancelled => "cancelled",
    }
}

pub(super) fn parse_item(text: &str) -> Result<NewItem, String> {
    let (sku, stock) = text.rsplit_once('=').ok_or("use the format L=100")?;
    let stock = parse_count(stock).map_err(|why| why.to_string())?;
    Ok(NewItem { sku: sku.to_owned(), stock })
}

impl CreateDropArgs {
    /// Amounts are in the currency of the product.
    async fn currency(&self, context: &Context) -> Result<String, CommandError> {
        let what = "the drop cannot be created";
        Ok(context
            .public(what, async |client| client.call(op::ReadProduct::new(&self.product)).await)
            .await?
            .price
            .currency)
    }

    async fn into_request(self, context: &Context) -> Result<NewDrop, CommandError> {
        let currency = if self.ships_to.is_some() || self.options.price.is_some() || self.item_flags.may_have_prices() {
            self.currency(context).await?
        } else {
            String::new()
        };
        let mut ships_to = match &self.ships_to {
            Some(typed) => {
                let mut rates = shipping_rates::parse("--ships-to", typed, &currency)?;
                shipping_rates::set_additional(
                    &mut rates,
                    self.additional_shipping.as_deref().unwrap_or_default(),
                    &currency,
                )?;
                shipping_rates::set_taxes(&mut rates, &self.country_tax)?;
                Some(rates)
            }
            None => None,
        };
        self.rates.apply(ships_to.as_deref_mut().unwrap_or_default())?;
        let zone =
            [&self.starts_at, &self.ends_at].into_iter().flatten().find_map(|time| livedrop_proto::input::zone(time));
        Ok(NewDrop::builder()
            .product_id(self.product)
            .maybe_starts_at(self.starts_at.map(|typed| planned(typed, None, "--starts-at")).transpose()?)
            .maybe_ends_at(self.ends_at)
            .maybe_items(self.item_flags.into_items(self.skus, &currency)?)
            .maybe_stock(self.stock)
            .maybe_from_shelf(self.from_shelf)
            .maybe_timed_edition(self.timed_edition.then_some(true))
            .maybe_per_customer_limit(self.per_customer_limit)
            .maybe_low_stock_threshold(self.low_stock_threshold)
            .maybe_ships_to(ships_to)
            .maybe_ships_by(self.ships_by)
            .maybe_tax_percent(self.tax)
            .maybe_reduced_tax_percent(self.rates.reduced_tax)
            .maybe_seller(self.seller)
            .maybe_verified_email(self.verified_email.then_some(true))
            .maybe_protected(self.protected.then_some(true))
            .maybe_mode(self.draw_at.is_some().then_some(DropMode::Draw))
            .maybe_draw_at(self.draw_at)
            .maybe_waiting_room(self.waiting_room.then_some(true))
            .maybe_access_code(self.access_code)
            .maybe_followers_since(self.followers_since)
            .maybe_main_drop_id(self.main_drop)
            .maybe_units_from(self.units_from.map(|id| UnitsFrom::builder().drop_id(id).build()))
            .maybe_use_defaults((self.defaults || self.no_defaults).then_some(self.defaults))
            .maybe_unlisted(self.unlisted.then_some(true))
            .build()
            .with_options(self.options.into_options(&currency, zone.as_deref())?))
    }
}

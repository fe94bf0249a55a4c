//! Creates the sample data through the REST API. Existing data is kept, and an interrupted start is completed. A later
//! start adds only a waiting room and a draw, if the last ones can no longer be entered.

mod accounts;
mod api;
mod kiln;
mod products;
pub(super) mod traffic;

use std::time::Duration;

use anyhow::Context;
use futures_util::future::try_join_all;
use livedrop_proto::rest::draws::DropMode;
use livedrop_proto::rest::drops::{DropStatus, NewItem};
use livedrop_proto::rest::models::{Drop, NewDrop, Product};
use tokio::time::{Instant, sleep};

use crate::demo::output::print_line;
use crate::demo::plan::Plan;
pub use accounts::SIGN_INS;
pub(super) use accounts::{ACCOUNTS, Account};
use accounts::{BUYERS, CREATORS, creators, profile_of_nora, seller_details_of};
use api::{Api, SignedIn};
use livedrop_consensus::clock;
use livedrop_http::rest::OPERATOR_TOKEN_FILE;
use products::{DROPS, DemoDrop, DemoProduct, Opening, PRODUCTS};

/// How long to retry while the cluster is starting.
const RETRY_FOR: Duration = Duration::from_secs(120);
/// The pause between retries.
const RETRY_PAUSE: Duration = Duration::from_millis(250);
/// How long a drop sells after its waiting room or draw, in minutes. It ends so that repeated ones do not pile up.
const SALE_MINUTES: u32 = 60;
/// How many sample buyers enter the draw. With its two units, a visitor then has an even chance.
const ENTRANTS: usize = 3;

/// The sample data, as printed to the user.
#[derive(Debug)]
pub(super) struct SeededShop {
    pub drops: Vec<SeededDrop>,
}

/// One drop, as printed.
#[derive(Debug, PartialEq)]
pub(super) struct SeededDrop {
    pub id: String,
    pub name: &'static str,
    pub status: String,
}

impl SeededShop {
    /// The drop for a test purchase, which names no item.
    pub fn drop_to_buy(&self) -> &SeededDrop {
        let live = self.drops.iter().find(|drop| drop.status == "live" && drop.name != kiln::TITLE);
        live.unwrap_or(&self.drops[0])
    }
}

/// Creates the missing data. Idempotent. Returns `None` for an older demo in which that is not possible any more,
/// because the sign-in of an account was changed.
///
/// Errors: the cluster of a new demo rejects a request, or is not available for two minutes.
pub(super) async fn seed_shop(plan: &Plan) -> anyhow::Result<Option<SeededShop>> {
    let began = Instant::now();
    loop {
        match fill(plan).await {
            Ok(shop) => return Ok(Some(shop)),
            // Every step checks first what exists, so a retry settles an unknown outcome.
            Err(error) if api::is_transient(&error) && began.elapsed() < RETRY_FOR => sleep(RETRY_PAUSE).await,
            Err(error) if !plan.is_new && api::is_refusal(&error) => {
                print_line(format_args!("the sample data was changed and stays as it is ({error})"));
                return Ok(None);
            }
            Err(error) => return Err(error),
        }
    }
}

async fn fill(plan: &Plan) -> anyhow::Result<SeededShop> {
    let first = &plan.nodes[0];
    let token_file = first.node.data_dir.join(OPERATOR_TOKEN_FILE);
    let token = std::fs::read_to_string(&token_file)
        .with_context(|| format!("cannot read the operator token {}", token_file.display()))?;
    let api = Api::new(&first.own_member().http)?;
    api.require_newest_state_version().await?;
    let [operator, others @ ..] = &ACCOUNTS;
    api.create_account_as_operator(token.trim(), operator).await?;
    // Password hashing is slow, so the accounts are created concurrently.
    try_join_all(others.iter().chain(&CREATORS).chain(&BUYERS).map(|account| api.create_account(account))).await?;
    let buyers = try_join_all(BUYERS.iter().map(|account| api.sign_in(account))).await?;
    let drops =
        creators().zip(&PRODUCTS).map(|(maker, products)| seed_creator(&api, token.trim(), maker, products, &buyers));
    let mut shown: Vec<SeededDrop> = try_join_all(drops).await?.into_iter().flatten().collect();
    let nora = api.sign_in(&ACCOUNTS[1]).await?;
    api.introduce(&nora, &profile_of_nora()).await?;
    // Where `python3 -m http.server 8000` serves the example page of a drop.
    api.name_site(&nora, "http://localhost:8000").await?;
    shown.sort_by_key(|shown| DROPS.iter().position(|drop| drop.product == shown.name));
    // Last, because the home page begins with the newest drop.
    let drop = kiln::seed(&api, &api.sign_in(&CREATORS[1]).await?, &buyers[0]).await?;
    shown.insert(0, SeededDrop { id: drop.id, name: kiln::TITLE, status: api::json_string(&drop.status) });
    Ok(SeededShop { drops: shown })
}

/// The names of the sample products, which get drawings in place of photos.
pub fn product_names() -> Vec<&'static str> {
    PRODUCTS.iter().flatten().chain(&kiln::PIECES).map(|product| product.name).collect()
}

/// Creates the products and drops of one creator.
async fn seed_creator(
    api: &Api,
    operator_token: &str,
    creator: &Account,
    products_to_create: &'static [DemoProduct],
    buyers: &[SignedIn],
) -> anyhow::Result<Vec<SeededDrop>> {
    let details = seller_details_of(creator);
    let creator = api.sign_in(creator).await?;
    // Drops copy the details, so these come first.
    api.set_seller_details(&creator, details).await?;
    api.approve(operator_token, &creator).await?;
    api.connect(&creator).await?;
    let mut products = api.products_of(&creator).await?;
    let mut drops = api.drops_of(&creator).await?;
    let mut shown = Vec::new();
    for demo_product in products_to_create {
        let product = match products.iter().position(|product| product.name == demo_product.name) {
            Some(index) => products.swap_remove(index),
            None => api.create_product(&creator, demo_product).await?,
        };
        let Some(planned) = DROPS.iter().find(|drop| drop.product == demo_product.name) else { continue };
        let is_current = |drop: &Drop| drop.product.id == product.id && !has_closed_entries(planned, drop);
        let drop = match drops.iter().position(is_current) {
            Some(index) => drops.swap_remove(index),
            None => api.create_drop(&creator, &drop_request(planned, &product)?).await?,
        };
        if drop.draw.as_ref().is_some_and(|draw| draw.entrants < ENTRANTS as u64) {
            try_join_all(buyers.iter().take(ENTRANTS).map(|buyer| api.enter(buyer, &drop.id))).await?;
        }
        let drop = sell_before_opening(api, &creator, planned, drop, buyers).await?;
        shown.push(SeededDrop { id: drop.id, name: demo_product.name, status: api::json_string(&drop.status) });
    }
    Ok(shown)
}

/// Whether it is too late to try the waiting room or the draw that this drop is meant to show. The time decides, since
/// the status may still be that from before a restart.
fn has_closed_entries(planned: &DemoDrop, drop: &Drop) -> bool {
    let closes_at = match (planned.opening, &drop.draw) {
        (Opening::FromRoomInMinutes(_), _) => &drop.starts_at,
        (Opening::DrawInMinutes(_), Some(draw)) => &draw.draw_at,
        _ => return false,
    };
    let now = i64::try_from(clock::now().0).unwrap_or(i64::MAX);
    closes_at.parse::<jiff::Timestamp>().is_ok_and(|at| at.as_millisecond() <= now)
}

fn drop_request(planned: &DemoDrop, product: &Product) -> anyhow::Result<NewDrop> {
    let starts_at = match planned.opening {
        Opening::InMinutes(minutes) | Opening::FromRoomInMinutes(minutes) => Some(in_minutes(minutes)?),
        Opening::Now | Opening::DrawInMinutes(_) | Opening::Ended => None,
    };
    let draw_at = match planned.opening {
        Opening::DrawInMinutes(minutes) => Some(in_minutes(minutes)?),
        _ => None,
    };
    let ends_at = match planned.opening {
        Opening::FromRoomInMinutes(minutes) | Opening::DrawInMinutes(minutes) => {
            Some(in_minutes(minutes + SALE_MINUTES)?)
        }
        Opening::Now | Opening::InMinutes(_) | Opening::Ended => None,
    };
    let items = planned.items.iter().map(|(sku, stock)| NewItem { sku: (*sku).to_owned(), stock: *stock }).collect();
    Ok(NewDrop::builder()
        .product_id(product.id.clone())
        .maybe_starts_at(starts_at)
        .maybe_ends_at(ends_at)
        .maybe_mode(draw_at.is_some().then_some(DropMode::Draw))
        .maybe_draw_at(draw_at)
        .maybe_waiting_room(matches!(planned.opening, Opening::FromRoomInMinutes(_)).then_some(true))
        .items(items)
        .per_customer_limit(planned.per_customer_limit)
        .low_stock_threshold(planned.low_stock_threshold)
        .build())
}

/// Sells units to other accounts and ends the drop if the sample data says so. A drop with sales is left as it is.
async fn sell_before_opening(
    api: &Api,
    creator: &SignedIn,
    planned: &DemoDrop,
    drop: Drop,
    buyers: &[SignedIn],
) -> anyhow::Result<Drop> {
    let stock: u64 = drop.items.iter().map(|item| item.stock).sum();
    let untouched = drop.items.iter().all(|item| item.available == item.stock);
    if drop.status != DropStatus::Live || !untouched || planned.remaining == stock {
        return Ok(drop);
    }
    let mut rest = stock - planned.remaining;
    let mut orders = Vec::new();
    while rest > 0 {
        // One to three units per order, as far as the limit per customer allows.
        let most = if planned.per_customer_limit == 0 { 1 + orders.len() as u64 % 3 } else { 1 };
        orders.push(most.min(rest));
        rest -= most.min(rest);
    }
    let buy = |(turn, units): (usize, &u64)| {
        let key = format!("before-the-first-visitor-{}-{turn}", drop.id);
        api.buy(&buyers[turn % buyers.len()], &drop.id, None, *units as u32, "pm_card_ok", key)
    };
    try_join_all(orders.iter().enumerate().map(buy)).await?;
    match planned.opening {
        Opening::Ended => api.end_drop(creator, &drop.id).await,
        _ => api.read_drop(&drop.id).await,
    }
}

/// The time in so many minutes, as RFC 3339.
fn in_minutes(minutes: u32) -> anyhow::Result<String> {
    let now = i64::try_from(clock::now().0).context("the system time is out of range")?;
    let then = jiff::Timestamp::from_millisecond(now + i64::from(minutes) * 60_000)?;
    Ok(then.to_string())
}

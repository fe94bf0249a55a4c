//! The same random plans through the studio's form, the API and `livedropctl`, each time with only what the seller chose.
//! All three must store the same drop, or refuse it for the same reasons.

use std::collections::BTreeSet;

use http::StatusCode;
use livedrop_domain::catalogue::{products, shelf};
use livedrop_domain::selling::drops::{self, Filter};
use livedrop_domain::{AccountId, FatalError, TaxClass, View};
use livedrop_harness::cluster::binary;
use livedrop_harness::rng::SeededRng;
use livedrop_in_process_shop::{Options, Shop, euros, text_at};
use serde_json::{Value, json};

use super::super::browser::Browser;
use super::{PLANNER, fill};

/// How many plans a run tries, unless `PLANS` says otherwise. `FIRST_PLAN` is the first seed.
const PLANS: u64 = 60;
const SELLERS: [&str; 3] = ["studio", "api", "ctl"];

// The shop's clock stands at noon on 17 November 2026.
const LAST_YEAR: &str = "2025-11-20T18:00";
const OPENING: &str = "2026-11-20T18:00";
const CLOSING: &str = "2026-11-21T18:00";
const SOON_AFTER_CLOSING: &str = "2026-11-21T20:00";
const NEXT_MONTH: &str = "2026-12-20T18:00";

#[derive(Debug, Clone, Copy, PartialEq)]
enum Demand {
    Steady,
    Rush,
    Draw,
}

/// What a seller has saved for her new drops.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Saved {
    Nothing,
    GeneralTax,
    TaxOnlyOnParcels,
}

#[derive(Debug)]
struct Item {
    /// That of a print. The mug has none.
    size: Option<&'static str>,
    units: u64,
    on_shelf: u64,
}

/// What a seller has chosen. Whatever is absent here is left out in each of the three ways.
#[derive(Debug)]
struct Plan {
    saved: Saved,
    items: Vec<Item>,
    is_mug_reduced: bool,
    demand: Demand,
    limit: Option<u32>,
    starts: Option<&'static str>,
    ends: Option<&'static str>,
    /// The countries with their postage, where she does not use her saved rates. Empty if she ships nothing.
    countries: Option<&'static [&'static str]>,
    tax: Option<&'static str>,
    ships_by: Option<&'static str>,
    pickup_day: Option<&'static str>,
}

fn one_of<T: Copy>(rng: &mut SeededRng, options: &[T]) -> T {
    options[rng.below(options.len() as u64) as usize]
}

/// Mostly nothing, sometimes `usual`, and seldom the `mistake`.
fn choice<T: Copy>(rng: &mut SeededRng, usual: T, mistake: T) -> Option<T> {
    match rng.below(16) {
        0 => Some(mistake),
        1..=5 => Some(usual),
        _ => None,
    }
}

impl Plan {
    fn random(rng: &mut SeededRng) -> Self {
        let sizes: &[Option<&str>] =
            one_of(rng, &[&[None][..], &[Some("A1")], &[Some("A4"), Some("A1")], &[Some("A4"), Some("A1"), None]]);
        let item = |size| Item { size, units: one_of(rng, &[1, 6, 30, 500]), on_shelf: one_of(rng, &[0, 0, 2, 6]) };
        let items = sizes.iter().copied().map(item).collect();

        let saved = one_of(rng, &[Saved::Nothing, Saved::Nothing, Saved::GeneralTax, Saved::TaxOnlyOnParcels]);
        let pickup_day = choice(rng, "2026-12-24", "2026-11-10");
        let mut countries = one_of(rng, &[None, None, Some(&[][..]), Some(&["DE"][..]), Some(&["DE", "CH"][..])]);
        if saved != Saved::Nothing {
            // The form asks whether a drop with a pickup is also shipped, and has the saved rates in its rows.
            countries = (pickup_day.is_some() || countries.is_some()).then_some(&[]);
        }
        let ships = countries.map_or(saved != Saved::Nothing, |countries| !countries.is_empty());

        let demand = one_of(rng, &[Demand::Steady, Demand::Steady, Demand::Rush, Demand::Draw]);
        let early_end = if demand == Demand::Draw { SOON_AFTER_CLOSING } else { LAST_YEAR };
        Plan {
            saved,
            items,
            is_mug_reduced: rng.below(8) == 0,
            demand,
            limit: one_of(rng, &[None, None, None, None, Some(3), Some(3), Some(0)]),
            starts: choice(rng, OPENING, LAST_YEAR),
            ends: choice(rng, NEXT_MONTH, early_end),
            countries,
            tax: choice(rng, "0", "19"),
            ships_by: choice(rng, "2027-01-15", "2026-01-15").filter(|_| ships),
            pickup_day,
        }
    }

    fn has_room(&self) -> bool {
        self.demand == Demand::Rush && self.starts.is_some()
    }
}

/// The products of one seller, with the id of each item's.
async fn stock_up(shop: &Shop, seller: &str, plan: &Plan) -> Vec<String> {
    shop.add_account(seller, "creator").await;
    let germany = json!({"country": "DE", "postage": euros(490), "tax_percent": "19"});
    let defaults = match plan.saved {
        Saved::Nothing => json!({}),
        Saved::GeneralTax => json!({"ships_to": [germany], "tax_percent": "19", "seller": "Kiln Ltd"}),
        Saved::TaxOnlyOnParcels => json!({"ships_to": [germany]}),
    };
    shop.call(seller, "PUT /v1/me/drop_defaults", defaults).await;

    let on_shelf = |size| plan.items.iter().find(|item| item.size == size).map(|item| item.on_shelf);
    let sizes = json!([
        {"name": "A4", "on_shelf": on_shelf(Some("A4"))},
        {"name": "A1", "price": euros(14_500), "on_shelf": on_shelf(Some("A1"))},
    ]);
    let print = json!({"name": "Print", "price": euros(2_500), "variants": sizes});
    let class = if plan.is_mug_reduced { "reduced" } else { "standard" };
    let mug = json!({"name": "Mug", "price": euros(1_800), "on_shelf": on_shelf(None), "tax_class": class});
    let print_id = text_at(&shop.call(seller, "POST /v1/products", print).await, "id");
    let mug_id = text_at(&shop.call(seller, "POST /v1/products", mug).await, "id");
    plan.items.iter().map(|item| if item.size.is_some() { print_id.clone() } else { mug_id.clone() }).collect()
}

/// Returns the reasons that the form shows at its fields.
async fn in_the_studio(shop: &Shop, plan: &Plan, product_ids: &[String]) -> BTreeSet<String> {
    let mut picked = product_ids.to_vec();
    picked.dedup();
    let mut browser = Browser::signed_in(shop, "studio").await;
    let page = browser.get(&format!("{PLANNER}?pick={}", picked.join("&pick="))).await;

    let mut typed: Vec<(String, String)> = Vec::new();
    let mut set = |name: &str, value: &str| typed.push((name.to_owned(), value.to_owned()));
    // A print has a row for each size, and the mug comes after it.
    let first_row = if plan.items[0].size == Some("A1") { 1 } else { 0 };
    for (index, item) in plan.items.iter().enumerate() {
        set(&format!("item_units{}", first_row + index), &item.units.to_string());
    }
    set("demand", &format!("{:?}", plan.demand).to_lowercase());
    if plan.demand == Demand::Draw {
        set("draws", CLOSING);
    }
    let ships = plan.countries.map_or(plan.saved != Saved::Nothing, |countries| !countries.is_empty());
    set("ships", if ships { "yes" } else { "no" });
    for (row, country) in plan.countries.unwrap_or_default().iter().enumerate() {
        set(&format!("country{row}"), country);
        set(&format!("postage{row}"), "4.90");
    }
    if let Some(day) = plan.pickup_day {
        for (name, value) in [
            ("pickup", "on"),
            ("place", "Market"),
            ("slot_day0", day),
            ("slot_from0", "09:00"),
            ("slot_until0", "12:00"),
        ] {
            set(name, value);
        }
    }
    let limit = plan.limit.map(|limit| limit.to_string());
    for (name, value) in [
        ("limit", limit.as_deref()),
        ("starts", plan.starts),
        ("ends", plan.ends),
        ("tax", plan.tax),
        ("ships_by", plan.ships_by),
    ] {
        if let Some(value) = value {
            set(name, value);
        }
    }

    let typed: Vec<(&str, &str)> = typed.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let response = fill(&mut browser, &page, PLANNER, &typed).await;
    if response.status == StatusCode::SEE_OTHER {
        return BTreeSet::new();
    }
    let errors = response.text.split("<p class=\"error\"").skip(1).filter(|rest| !rest.starts_with(" role=\"alert\""));
    let reasons: BTreeSet<String> =
        errors.filter_map(|rest| Some(comparable(rest.split_once('>')?.1.split_once('<')?.0))).collect();
    assert!(!reasons.is_empty(), "no field has a reason in\n{}", response.text);
    reasons
}

/// A reason without the capital letter and the full stop that a page adds.
fn comparable(reason: &str) -> String {
    reason.replace("&#39;", "'").trim_end_matches('.').to_lowercase()
}

fn utc(time: &str) -> String {
    format!("{time}:00Z[UTC]")
}

fn sku(item: &Item) -> &'static str {
    item.size.unwrap_or("mug")
}

/// Returns the reasons of the invalid fields.
async fn through_the_api(shop: &Shop, plan: &Plan, product_ids: &[String]) -> BTreeSet<String> {
    let mut body = json!({
        "product_id": product_ids[0],
        "per_customer_limit": plan.limit,
        "starts_at": plan.starts.map(utc),
        "ends_at": plan.ends.map(utc),
        "tax_percent": plan.tax,
        "ships_by": plan.ships_by,
        "protected": (plan.demand != Demand::Steady).then_some(true),
        "waiting_room": plan.has_room().then_some(true),
    });
    if let [Item { size: None, units, .. }] = plan.items[..] {
        body["stock"] = json!(units);
    } else {
        let item = |(item, id): (&Item, &String)| json!({"sku": sku(item), "stock": item.units, "product_id": Some(id).filter(|id| **id != product_ids[0])});
        body["items"] = plan.items.iter().zip(product_ids).map(item).collect();
    }
    if plan.demand == Demand::Draw {
        body["mode"] = json!("draw");
        body["draw_at"] = json!(utc(CLOSING));
    }
    if let Some(countries) = plan.countries {
        body["ships_to"] = countries.iter().map(|country| json!({"country": country, "postage": euros(490)})).collect();
    }
    if let Some(day) = plan.pickup_day {
        let slot = json!({"starts_at": format!("{day}T09:00:00Z"), "ends_at": format!("{day}T12:00:00Z")});
        body["pickup"] = json!({"place": "Market", "slots": [slot]});
    }
    body.as_object_mut().expect("it is an object").retain(|_, value| !value.is_null());

    let (status, response) = shop.try_call("api", "POST /v1/drops", body).await;
    assert!(matches!(status, 201 | 422), "{response}");
    let errors = response["errors"].as_array().into_iter().flatten();
    errors.map(|error| comparable(&text_at(error, "detail"))).collect()
}

/// Returns what the command has said, if it has failed.
async fn with_livedropctl(shop: &Shop, endpoint: &str, plan: &Plan, product_ids: &[String]) -> Option<String> {
    let mut command = tokio::process::Command::new(binary::find("livedropctl").expect("it is built"));
    command.env_clear().args(["--endpoints", endpoint, "--token", &shop.token("ctl"), "drop", "create"]);
    command.args(["--product", &product_ids[0]]);
    if let [Item { size: None, units, .. }] = plan.items[..] {
        command.args(["--stock", &units.to_string()]);
    } else {
        for (item, id) in plan.items.iter().zip(product_ids) {
            command.args(["--item", &format!("{}={}", sku(item), item.units)]);
            if *id != product_ids[0] {
                command.args(["--item-product", &format!("{}={id}", sku(item))]);
            }
        }
    }

    let rates = |countries: &[&str]| countries.iter().map(|country| format!("{country} 4.90")).collect::<Vec<_>>();
    for (flag, value) in [
        ("--per-customer-limit", plan.limit.map(|limit| limit.to_string())),
        ("--starts-at", plan.starts.map(utc)),
        ("--ends-at", plan.ends.map(utc)),
        ("--draw-at", (plan.demand == Demand::Draw).then(|| utc(CLOSING))),
        ("--ships-to", plan.countries.map(|countries| rates(countries).join(", "))),
        ("--tax", plan.tax.map(str::to_owned)),
        ("--ships-by", plan.ships_by.map(str::to_owned)),
        ("--pickup", plan.pickup_day.map(|_| "Market".to_owned())),
        ("--pickup-slot", plan.pickup_day.map(|day| format!("{day}T09:00:00Z..{day}T12:00:00Z"))),
    ] {
        if let Some(value) = value {
            command.args([flag, &value]);
        }
    }
    command.args((plan.demand != Demand::Steady).then_some("--protected"));
    command.args(plan.has_room().then_some("--waiting-room"));

    let output = command.output().await.expect("it starts");
    (!output.status.success()).then(|| String::from_utf8_lossy(&output.stderr).to_lowercase())
}

/// The seller's drops and counts as they are stored, without ids and skus. A price can be stored with the drop or with its
/// item, so each item has the one that a buyer pays.
fn stored(view: &dyn View, seller: AccountId) -> Result<Vec<Value>, FatalError> {
    let mut described = Vec::new();
    for drop in drops::list(view, Filter { creator: Some(seller), ..Filter::default() }, None, 10)? {
        let mut items = Vec::new();
        let stock = drops::stock(view, drop.id)?;
        for (index, (item, good)) in stock.0.iter().zip(shelf::goods(view, &drop)?).enumerate() {
            let terms = drop.item_terms().get(index);
            let counts = shelf::Reader::new(view).counts(&good)?;
            items.push(json!({
                "product": products::get(view, good.product_id)?.map(|product| product.name),
                "variant": good.variant,
                "price": drop.product_and_price(index).1.amount,
                "limit": terms.and_then(|terms| terms.product_limit),
                "class": format!("{:?}", terms.map_or(TaxClass::Standard, |terms| terms.tax_class)),
                "units": item.stock,
                "made": counts.made,
                "on_shelf": counts.on_shelf,
            }));
        }

        described.push(json!({
            "items": items,
            "limit": drop.per_customer_limit,
            "hold_ms": drop.hold_ms,
            "threshold": drop.low_stock_threshold,
            "times": format!("{:?}", (drop.phase, drop.starts_at, drop.ends_at, &drop.draw, &drop.time_zone)),
            "terms": format!("{:?}", drop.terms),
            "options": format!("{:?}", drop.options.clone().price(None).item_terms(None)),
        }));
    }
    Ok(described)
}

/// Returns whether the plan was accepted.
async fn try_plan(seed: u64) -> bool {
    let plan = Plan::random(&mut SeededRng::new(seed));
    println!("FIRST_PLAN={seed} PLANS=1 repeats {plan:?}");
    let shop = Shop::new(Options::default());
    let endpoint = shop.listen().await.remove(0);
    let mut product_ids = Vec::new();
    for seller in SELLERS {
        product_ids.push(stock_up(&shop, seller, &plan).await);
    }

    let of_studio = in_the_studio(&shop, &plan, &product_ids[0]).await;
    let of_api = through_the_api(&shop, &plan, &product_ids[1]).await;
    let of_ctl = with_livedropctl(&shop, &endpoint, &plan, &product_ids[2]).await;
    assert_eq!(of_studio, of_api, "the studio and the API refuse for different reasons");
    assert_eq!(of_ctl.is_none(), of_api.is_empty(), "livedropctl says {of_ctl:?}, and the API {of_api:?}");
    for reason in &of_api {
        assert!(of_ctl.as_ref().is_some_and(|said| said.contains(reason)), "livedropctl says {of_ctl:?}, not {reason}");
    }

    let [studio, api, ctl] = SELLERS.map(|name| {
        let seller = shop.with_ids(&format!("usr_{name}")).parse().expect("it is an id");
        shop.read(|view| stored(view, seller))
    });
    assert_eq!(api.len(), usize::from(of_api.is_empty()), "a refusal stores nothing");
    assert_eq!(studio, api, "the studio and the API store different drops");
    assert_eq!(ctl, api, "livedropctl and the API store different drops");
    of_api.is_empty()
}

#[tokio::test]
async fn a_plan_means_the_same_in_the_studio_the_api_and_livedropctl() {
    let number =
        |name: &str, default: u64| std::env::var(name).map_or(default, |value| value.parse().expect("a number"));
    let first = number("FIRST_PLAN", 1);
    let plans = number("PLANS", PLANS);

    let mut accepted = 0;
    for seed in first..first + plans {
        accepted += u64::from(try_plan(seed).await);
    }
    println!("{accepted} of {plans} plans were accepted");
    if plans >= PLANS {
        assert!((plans / 4..plans * 9 / 10).contains(&accepted), "both outcomes must be frequent");
    }
}

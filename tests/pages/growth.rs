//! A request costs what it shows: every page and every read of the API examines about as many rows in a shop with ten times
//! the history.

use std::collections::BTreeMap;
use std::ops::Range;

use livedrop_domain::machine::scheduler::{self, Tick};
use livedrop_in_process_shop::{Shop, euros, text_at};
use serde_json::{Value, json};
use tokio::runtime;
use tokio::task::{spawn_blocking, yield_now};

use super::browser::Browser;
use super::rendering::{BUYER_PAGES, CREATOR_PAGES, OPERATOR_PAGES, PUBLIC_PAGES, busy_shop};
use super::sample_shop::{add_drop_of, add_product};

/// So many products, drops, orders and followers fill the first page of each list.
const SMALL: u32 = 50;
const LARGE: u32 = 10 * SMALL;

/// The requests that may examine more rows in the large shop, each with the reason.
const MAY_GROW: [(&str, &str); 8] = [
    ("/studio/earnings/receipts", "it has every receipt of the month"),
    ("/v1/admin/creators/usr_mira/journal.csv", "it has every entry of the month"),
    ("/v1/me/journal.csv", "it has every entry of the month"),
    ("/v1/me/customers.csv", "it has every customer"),
    ("/v1/me/followers.csv", "it has every follower"),
    ("/v1/me/sales.csv", "it has every sale"),
    ("/v1/me/shipments.csv", "it has every order to ship"),
    ("/v1/me/data", "it has all that the account owns"),
];

/// Pages that the lists for other tests lack, because they are files or need other data.
const MORE_CREATOR_PAGES: [&str; 6] = [
    "/studio/drops/new?shelf=all",
    "/studio/products?place=shelf",
    "/studio/products?place=drop",
    "/studio/products/import",
    "/studio/shipping/shared-addresses",
    "/studio/earnings/receipts",
];
const MORE_OPERATOR_PAGES: [&str; 5] =
    ["/ops/sellers", "/ops/takedowns", "/ops/mail", "/ops/earnings", "/ops/payments"];

/// What stands for `{id}` after each of these parts of a path.
const IDS: [(&str, &str); 9] = [
    ("/orders/", "ord_2"),
    ("/sales/", "ord_2"),
    ("/drops/", "drp_live"),
    ("/products/", "prd_live"),
    ("/creators/", "usr_mira"),
    ("/following/", "usr_mira"),
    ("/seller_applications/", "usr_mira"),
    ("/takedowns/", "usr_mira"),
    ("/accounts/", "usr_ada"),
];

/// A shop with a drop whose pieces have limits of their own, and one that takes any number of orders.
async fn shop() -> Shop {
    let shop = busy_shop().await;
    // A leader completes all indexes soon after its start. Until then, lists are found by slower means.
    while shop.read(scheduler::needs_backfill) {
        shop.backend().execute(Tick::new(100).with_backfill());
    }

    add_product(&shop, "bowl", "Bowl").await;
    add_product(&shop, "vase", "Vase").await;
    let items = ["bowl", "vase"]
        .map(|name| json!({"sku": name, "product_id": format!("prd_{name}"), "stock": 5, "product_limit": 1}));
    let terms = json!({"items": items, "stock": null, "cart": true, "per_customer_limit": 3});
    add_drop_of(&shop, "pieces", "prd_bowl", terms).await;
    shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_pieces", "sku": "vase", "quantity": 1})).await;

    shop.add_account("otto", "creator").await;
    shop.add_product("otto", "prd_busy", json!({"name": "Sticker", "price": euros(100)})).await;
    shop.add_drop("otto", "drp_busy", json!({"product_id": "prd_busy", "stock": 100_000})).await;
    shop
}

/// For each number, Mira gets a follower, and sells a new product to a new buyer in a drop that is then over.
async fn add_history(shop: &Shop, numbers: Range<u32>) {
    for number in numbers {
        let buyer = format!("buyer{number}");
        shop.add_account(&buyer, "buyer").await;
        shop.call(&buyer, "PUT /v1/me/following/usr_mira", Value::Null).await;

        shop.advance(1);
        let product = json!({"name": format!("Piece {number}"), "price": euros(4_900)});
        let product = text_at(&shop.call("mira", "POST /v1/products", product).await, "id");
        let drop = json!({"product_id": product, "stock": 1, "ships_to": [{"country": "DE", "postage": euros(490)}]});
        let drop = text_at(&shop.call("mira", "POST /v1/drops", drop).await, "id");

        let order = shop.call(&buyer, "POST /v1/orders", json!({"drop_id": drop, "quantity": 1})).await;
        let order = text_at(&order, "id");
        let street = format!("Markt {number}");
        let address =
            json!({"name": buyer, "line1": street, "postal_code": "01067", "city": "Dresden", "country": "DE"});
        shop.call(&buyer, &format!("PUT /v1/orders/{order}/address"), address).await;
        shop.pay(&buyer, &order).await;
        shop.call("mira", &format!("POST /v1/drops/{drop}/end"), Value::Null).await;
    }
}

/// A path for each `GET` of the OpenAPI document that ends by itself.
async fn reads_of_the_api(shop: &Shop) -> Vec<String> {
    let document = shop.get("", "/openapi.json").await;
    let mut paths = Vec::new();
    for (template, operations) in document["paths"].as_object().expect("the document has paths") {
        if operations.get("get").is_none() || template.ends_with("/events") {
            continue;
        }

        let id = IDS.iter().find(|(part, _)| template.contains(part)).map_or("none", |(_, id)| id);
        let values = [("{id}", id), ("{creator_id}", id), ("{handle}", "mira"), ("{slug}", "tide-clock")];
        let path = values.iter().fold(template.clone(), |path, (name, value)| path.replace(name, value));
        let query = match template.as_str() {
            "/v1/search" | "/v1/search/suggest" => "?q=moon",
            "/v1/links" => "?ids=prd_live",
            "/v1/order_names" => "?ids=ord_2",
            "/v1/me/shelves" => "?product_ids=prd_live",
            "/v1/me/payment_methods" => "?currency=EUR",
            _ => "",
        };
        paths.push(path.replace(['{', '}'], "") + query);
    }
    paths
}

/// The rows that a request examines when it is repeated after a purchase from another seller, which outdates what is
/// cached for one log entry.
async fn count_rows(shop: &Shop, mut request: impl AsyncFnMut()) -> usize {
    request().await;
    shop.call("fan", "POST /v1/orders", json!({"drop_id": "drp_busy", "quantity": 1})).await;
    shop.advance(101);

    finish_background_reads(shop).await;
    request().await;
    shop.backend().take_reads()
}

/// The event streams and the index of buyers read on their own, which must not count for the next request.
async fn finish_background_reads(shop: &Shop) {
    loop {
        // The runtime has one blocking thread, so this waits for the work that other tasks have given it.
        yield_now().await;
        spawn_blocking(|| ()).await.expect("the runtime is running");
        yield_now().await;
        if shop.backend().take_reads() == 0 {
            return;
        }
    }
}

/// The most rows that each request examines for any of its callers.
async fn count_all(shop: &Shop) -> BTreeMap<String, usize> {
    let buyer_pages = [&PUBLIC_PAGES[..], &BUYER_PAGES, &["/drops/drp_pieces"]].concat();
    let visitors = [
        (Browser::new(shop), PUBLIC_PAGES.to_vec()),
        (Browser::signed_in(shop, "ada").await, buyer_pages),
        (Browser::signed_in(shop, "mira").await, [&CREATOR_PAGES[..], &MORE_CREATOR_PAGES].concat()),
        (Browser::signed_in(shop, "ops").await, [&OPERATOR_PAGES[..], &MORE_OPERATOR_PAGES].concat()),
    ];

    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for (mut browser, addresses) in visitors {
        for address in addresses {
            let rows = count_rows(shop, async || {
                let status = browser.get(address).await.status;
                assert!(status.as_u16() < 400, "{address}: {status}");
            });
            let rows = rows.await;
            let most = counts.entry(address.to_owned()).or_default();
            *most = rows.max(*most);
        }
    }

    for path in reads_of_the_api(shop).await {
        let request = format!("GET {path}");
        for caller in ["ada", "mira", "ops"] {
            let rows = count_rows(shop, async || drop(shop.try_call(caller, &request, Value::Null).await)).await;
            let most = counts.entry(path.clone()).or_default();
            *most = rows.max(*most);
        }
    }
    counts
}

#[test]
fn ten_times_the_history_costs_no_request_more_rows() {
    let runtime = runtime::Builder::new_current_thread().enable_all().max_blocking_threads(1).build().unwrap();
    let (small, large) = runtime.block_on(async {
        let shop = shop().await;
        add_history(&shop, 0..SMALL).await;
        let small = count_all(&shop).await;
        add_history(&shop, SMALL..LARGE).await;
        (small, count_all(&shop).await)
    });

    let mut findings = Vec::new();
    for (request, few) in &small {
        let many = large[request];
        let has_grown = many > few + few / 4 + 10;
        match (has_grown, MAY_GROW.iter().any(|(known, _)| known == request)) {
            (true, false) => findings.push(format!("{request} examines {few} rows, and then {many}")),
            (false, true) => findings.push(format!("{request} no longer grows: remove it from MAY_GROW")),
            _ => {}
        }
    }
    assert!(findings.is_empty(), "{}", findings.join("\n"));
}

#[test]
fn products_in_many_open_drops_are_found_without_the_others() {
    let runtime = runtime::Builder::new_current_thread().enable_all().max_blocking_threads(1).build().unwrap();
    runtime.block_on(async {
        let shop = shop().await;
        let product = json!({"name": "Piece", "price": euros(4_900)});
        for _ in 0..120 {
            shop.advance(1);
            let id = text_at(&shop.call("mira", "POST /v1/products", product.clone()).await, "id");
            shop.call("mira", "POST /v1/drops", json!({"product_id": id, "stock": 1})).await;
        }
        let list = async || drop(shop.get("mira", "/v1/me/products?place=in_drop").await);
        let few = count_rows(&shop, list).await;

        shop.advance(1);
        let batch = vec![json!({"create": product}); 500];
        shop.call("mira", "POST /v1/me/product_batches", json!({"items": batch})).await;
        let many = count_rows(&shop, list).await;
        assert!(many <= few + 10, "it examines {few} rows, and then {many}");
    });
}

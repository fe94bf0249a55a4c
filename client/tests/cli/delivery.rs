//! Drops that are sent: postage, addresses, parcels and receipts; and changes while a drop sells.

use livedrop_in_process_shop::euros;
use serde_json::{Value, json};

use crate::support::Cluster;
use crate::support::ctl::Shell;

/// A shop whose drop is sent to Germany.
pub async fn shipping_shop() -> (Cluster, Shell) {
    let terms = json!({
        "stock": 9,
        "per_customer_limit": 3,
        "ends_at": "2027-01-31T18:00[Europe/Berlin]",
        "ships_to": [{"country": "DE", "postage": euros(490)}],
        "ships_by": "2027-03-14",
        "tax_percent": "19",
        "seller": "Noor Atelier\nVAT DE123456789",
    });
    let cluster = Cluster::with_drop(terms).await;
    let shell = cluster.shell();
    (cluster, shell)
}

/// Ben orders to an address in Germany, and pays.
pub async fn buy_parcel(cluster: &Cluster, order: &str, quantity: u32) {
    cluster.reserve("ben", order, "drp_1", quantity).await;
    let address =
        json!({"name": "Ben", "line1": "Hauptstr. 5", "postal_code": "01067", "city": "Dresden", "country": "DE"});
    cluster.call("ben", &format!("PUT /v1/orders/{order}/address"), address).await;
    cluster.pay("ben", order).await;
}

#[tokio::test]
async fn a_drop_is_planned_with_postage_and_tax() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    assert_eq!(shell.run("product create --name Lantern --price 49 --token ada").await.code, 0);
    let line = "drop create --product prd_1 --stock 5 --token ada";
    assert_eq!(shell.run(line).await.code, 0);
    let sent: Value = serde_json::from_slice(&cluster.sent_bodies("POST /v1/drops")[0]).unwrap();
    assert_eq!(sent, json!({"product_id": cluster.with_ids("prd_1"), "stock": 5}), "the defaults are left to the API");

    let wrong = shell.run_with(line, &["--ships-to", "DE"]).await;
    assert!(wrong.code == 2 && wrong.stderr.contains("is not a country followed by its shipping rate"), "{wrong:?}");
    let terms =
        ["--ships-to", "DE 4.90, other 24.90", "--ships-by", "2027-03-14", "--tax", "19", "--seller", "Noor A."];
    let taxed = format!("{line} --country-tax DE=19 --country-tax other=0");
    let planned = shell.run_with(&taxed, &terms).await;
    for words in ["DE for 4.90 EUR", "other for 24.90 EUR", "2027-03-14", "19 % included", "Noor A."] {
        assert!(planned.code == 0 && planned.stdout.contains(words), "{words}: {planned:?}");
    }
    assert_eq!(cluster.count("POST /v1/drops"), 2);
}

#[tokio::test]
async fn a_drop_changes_while_it_sells() {
    let (_cluster, shell) = shipping_shop().await;
    assert_eq!(shell.run("drop edit drp_1 --token ada").await.code, 2, "nothing would change");
    let (none, delay): (&[&str], &[&str]) = (&[], &["--reason", "The glass arrived broken."]);
    for (line, more, words) in [
        ("drop edit drp_1 --per-customer-limit 4 --hold-seconds 900", none, ["per customer      4", "900 s"]),
        ("drop edit drp_1 --item-stock default=7", none, ["7 available", "of 7"]),
        ("drop delay drp_1 --ships-by 2027-04-01", delay, ["2027-04-01", delay[1]]),
    ] {
        let changed = shell.run_with(&format!("{line} --token ada"), more).await;
        assert!(changed.code == 0 && words.iter().all(|word| changed.stdout.contains(word)), "{line}: {changed:?}");
    }
}

#[tokio::test]
async fn the_stock_of_an_item_is_set_by_an_edit() {
    let (_cluster, shell) = shipping_shop().await;
    let shown = shell.run("drop show drp_1 -o json").await;
    let drop: serde_json::Value = serde_json::from_str(&shown.stdout).unwrap();
    let edit = format!("drop edit drp_1 --token ada --item-stock {}=12", drop["items"][0]["sku"].as_str().unwrap());

    let changed = shell.run(&edit).await;
    assert!(changed.code == 0 && changed.stdout.contains("12 available") && changed.stderr.is_empty(), "{changed:?}");
    assert_eq!(shell.run(&format!("{edit} --hold-seconds 900")).await.code, 2, "it would need two requests");
}

#[tokio::test]
async fn an_order_gets_an_address_before_it_is_paid() {
    let (_cluster, shell) = shipping_shop().await;
    let refused = shell.run("buy drp_1 --key k1 --pay pm_card_ok --token ada").await;
    assert!(refused.code == 5 && refused.stderr.contains("livedropctl order address"), "{refused:?}");
    let held = shell.run("buy drp_1 --key k2 --token ada").await;
    assert!(held.code == 0 && held.stdout.contains("no address yet"), "{held:?}");
    assert!(held.stderr.contains("order address ord_1") && held.stderr.contains("order pay ord_1"), "{held:?}");

    assert_eq!(shell.run("order address ord_1 --token ada").await.code, 4);
    let incomplete = shell.run("order address ord_1 --name Ada --token ada").await;
    assert!(incomplete.code == 2 && incomplete.stderr.contains("line1"), "{incomplete:?}");
    let line = "order address ord_1 --postal-code 01067 --city Dresden --country DE --token ada";
    let set = shell.run_with(line, &["--name", "Ada L.", "--line1", "Hauptstr. 5"]).await;
    assert!(
        set.code == 0 && set.stdout.contains("54.89 EUR") && set.stdout.contains("DE, shipping 4.90 EUR"),
        "{set:?}"
    );
    let shown = shell.run("order address ord_1 --token ada").await;
    assert!(shown.code == 0 && shown.stdout.contains("Hauptstr. 5") && shown.stdout.contains("01067"), "{shown:?}");
    assert_eq!(shell.run("order pay ord_1 --token ada").await.code, 0);
}

#[tokio::test]
async fn an_order_is_sent_receipted_and_refunded_in_part() {
    let (cluster, shell) = shipping_shop().await;
    // In Berlin it is a day later than in UTC.
    cluster.advance_to("2026-12-31T23:30:00Z");
    cluster.sign_in("ada").await;
    cluster.sign_in("ben").await;
    buy_parcel(&cluster, "ord_1", 2).await;
    let line = "order ship ord_1 --token ada";
    assert_eq!(shell.run(&format!("{line} --number 1")).await.code, 2, "there is no carrier");
    for _ in 0..2 {
        let sent = shell.run(&format!("{line} --carrier DHL --number 0034 --link https://dhl.example/0034")).await;
        assert!(sent.code == 0 && sent.stdout.contains("https://dhl.example/0034"), "{sent:?}");
        assert_eq!(shell.run(line).await.stdout, sent.stdout);
        assert_eq!(sent.stdout.lines().count(), 2, "it is listed once: {}", sent.stdout);
    }
    let receipt = shell.run("order receipt ord_1 --token ada").await;
    for words in ["VAT DE123456789", "1 Jan 2027, 00:30 in Europe/Berlin", "104.88 EUR", "16.75 EUR included (19 %)"] {
        assert!(receipt.code == 0 && receipt.stdout.contains(words), "{words}: {receipt:?}");
    }
    assert_eq!(shell.run("order refund ord_1 --units 1 --amount 5 --yes --token ada").await.code, 2);
    let refunded = shell.run("order refund ord_1 --units 1 --yes --token ada -o json").await;
    let order: Value = serde_json::from_str(&refunded.stdout).unwrap();
    assert_eq!((refunded.code, &order["refunded_units"]), (0, &json!(1)));

    let refunded = shell.run("sales refund ord_1 --part-of-shipping 1.19 --yes --token ada").await;
    assert_eq!(refunded.code, 0, "{refunded:?}");
    cluster.finish_payments().await;
    let receipt = shell.run("order receipt ord_1 --token ada").await.stdout;
    assert!(receipt.contains("TEST-C-2 of 2027-01-01: 1.19 EUR"), "{receipt}");
    let bill = shell.run("order bill ord_1 --token ada").await.stdout;
    assert!(bill.contains("19 %: net 88.13 EUR, tax 16.75 EUR"), "{bill}");
}

#[tokio::test]
async fn a_past_ship_by_date_is_refused() {
    let cluster = Cluster::with_product().await;
    let line = "drop create --product prd_1 --stock 5 --ships-by 2020-03-14 --token ada";
    let refused = cluster.shell().run_with(line, &["--ships-to", "DE 4.90"]).await;
    assert!(refused.code == 5 && refused.stderr.contains("/ships_by: This date is in the past"), "{refused:?}");
}

#[tokio::test]
async fn the_confirmation_of_a_refund_names_its_sum() {
    let (cluster, shell) = shipping_shop().await;
    buy_parcel(&cluster, "ord_1", 2).await;

    for (flags, question) in [
        ("", "Refund 104.88 EUR"),
        ("--amount 5", "Refund 0.05 EUR"),
        ("--units 1", "Refund 49.99 EUR"),
        ("--units 2", "Refund 104.88 EUR"),
        ("--amount 5 --outside", "paid 0.05 EUR in another way"),
    ] {
        let asked = shell.run(&format!("order refund ord_1 {flags} --token ada")).await;
        assert!(asked.code == 2 && asked.stderr.contains(question), "{flags}: {asked:?}");
    }
}

#[tokio::test]
async fn a_refund_must_say_whether_its_unit_came_back_before() {
    let (cluster, shell) = shipping_shop().await;
    buy_parcel(&cluster, "ord_1", 2).await;
    cluster.call("ada", "POST /v1/orders/ord_1/shipments", json!({"carrier": "DHL"})).await;
    let sale = cluster.get("ada", "/v1/me/sales/ord_1").await;
    let product = sale["lines"][0]["product_id"].as_str().unwrap();
    cluster.call("ada", &format!("POST /v1/products/{product}/shelf"), json!({"kind": "came_back"})).await;

    let refund = "order refund ord_1 --units 1 --returned --yes --token ada";
    let asked = shell.run(refund).await;
    assert!(asked.code == 2 && asked.stderr.contains("--came-back true"), "{asked:?}");
    let done = shell.run(&format!("{refund} --came-back false")).await;
    assert_eq!(done.code, 0, "{done:?}");

    let shelves = cluster.get("ada", &format!("/v1/me/shelves?product_ids={product}")).await;
    let count = &shelves["items"][0]["counts"][0];
    assert_eq!((&count["sold"], &count["needs_check"]), (&json!(0), &json!(false)));
}

#[tokio::test]
async fn a_refund_restocks_only_what_was_not_shipped() {
    let (cluster, shell) = shipping_shop().await;
    buy_parcel(&cluster, "ord_1", 3).await;
    let refund = async |flags: &str| shell.run(&format!("order refund ord_1 {flags} --yes --token ada")).await.code;
    assert_eq!(refund("--units 1 --restock").await, 0);

    cluster.call("ada", "POST /v1/orders/ord_1/shipments", json!({"carrier": "DHL"})).await;
    for flags in ["--restock", "--units 1 --restock", "--units 2 --restock"] {
        assert_ne!(refund(flags).await, 0, "{flags}");
    }

    // The last unit includes the shipping cost, and a repeated key refunds nothing more.
    for (key, left) in [("first", 5_489), ("first", 5_489), ("last", 0), ("last", 0)] {
        assert_eq!(refund(&format!("--units 1 --key {key}")).await, 0, "{key}");
        assert_eq!(cluster.get("ada", "/v1/me/sales/ord_1").await["refundable"], euros(left), "{key}");
    }
    cluster.finish_payments().await;
    assert_eq!(cluster.get("ada", "/v1/drops/drp_1").await["items"][0]["available"], 7);
}

#[tokio::test]
async fn parcels_are_exported_and_imported() {
    let (cluster, shell) = shipping_shop().await;
    for order in ["ord_1", "ord_2", "ord_3"] {
        buy_parcel(&cluster, order, 1).await;
    }
    let page = shell.run("sales list --drop drp_1 --status to_ship --limit 2 --token ada").await;
    assert!(page.code == 0 && page.stdout.lines().count() == 3 && page.stderr.contains("--cursor "), "{page:?}");
    let (export, line) = ("sales to-ship --drop drp_1 --token ada", "sales ship --drop drp_1 --token ada");
    let file = shell.home.path().join("parcels.csv");
    assert_eq!(shell.run(&format!("{export} {}", file.display())).await.code, 0);
    let table = livedrop_spreadsheets::text(&std::fs::read(&file).unwrap()).unwrap();
    assert_eq!((table.lines().count(), table.matches("\tHauptstr. 5\t").count()), (4, 3), "{table}");
    let csv = shell.run(&format!("{export} -")).await.stdout;
    assert_eq!(csv.matches(",\"Hauptstr. 5\",").count(), 3, "{csv}");
    let unchanged = shell.run(&format!("{line} {}", file.display())).await;
    assert!(unchanged.code == 0 && unchanged.stdout.contains("not sent yet  3"), "{unchanged:?}");

    let filled = "order_id;carrier;tracking_number\nord_1;DHL;1\nord_2;;\nord_9;DHL;9\nord_3;DHL;1,23E+19\n";
    let import = format!("{line} -o json {}", shell.file("filled.csv", filled).display());
    for (shipped, known) in [(1, 0), (0, 1)] {
        let ended = shell.run(&import).await;
        assert_eq!(ended.code, 1, "two rows failed: {ended:?}");
        assert!(ended.stderr.contains("line 4: ") && ended.stderr.contains("line 5: "), "{}", ended.stderr);
        let sum: Value = serde_json::from_str(&ended.stdout).unwrap();
        assert_eq!((&sum["shipped"], &sum["known"], &sum["skipped"]), (&json!(shipped), &json!(known), &json!(1)));
    }

    // An order has only so many parcels, so all rows name the same one.
    let many = shell.file("many.csv", &format!("order_id,carrier,tracking_number\n{}", "ord_2,Post,7\n".repeat(1_001)));
    let before = cluster.count("POST /v1/drops/drp_1/shipments");
    let ended = shell.run(&format!("{line} -o json {}", many.display())).await;
    let sum: Value = serde_json::from_str(&ended.stdout).unwrap();
    assert_eq!((ended.code, &sum["shipped"], &sum["known"]), (0, &json!(1), &json!(1_000)), "{ended:?}");
    assert_eq!(cluster.count("POST /v1/drops/drp_1/shipments") - before, 2);
}

#[tokio::test]
async fn an_order_is_shipped_in_two_parcels() {
    let (cluster, shell) = shipping_shop().await;
    buy_parcel(&cluster, "ord_1", 3).await;
    let ship = "order ship ord_1 --token ada --carrier DHL";
    let too_many = shell.run(&format!("{ship} --line default=4")).await;
    assert!(too_many.code != 0 && too_many.stderr.contains("still to be shipped"), "{too_many:?}");
    let first = shell.run(&format!("{ship} --line default=1")).await;
    assert!(first.stdout.contains("1 × default"), "{first:?}");
    let rest = shell.run("sales to-ship - --drop drp_1 --token ada").await;
    assert!(rest.stdout.contains("\"default\",2,"), "{rest:?}");
    let second = shell.run(ship).await;
    assert!(second.stdout.contains("2 × default"), "{second:?}");
}

#[tokio::test]
async fn an_item_has_its_own_shipping_or_none() {
    let (_cluster, shell) = shipping_shop().await;
    let line = "drop add-items drp_1 --item vase=1 --item pattern=9 --token ada --item-postage vase=15";
    assert_eq!(shell.run(&format!("{line} --item-postage pattern=much")).await.code, 2);
    let added = shell.run(&format!("{line} --item-postage pattern=none")).await;
    assert!(added.stdout.contains("shipping 15.00 EUR") && added.stdout.contains("no shipping"), "{added:?}");
}

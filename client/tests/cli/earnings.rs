//! Earnings, payouts, and orders to the same address.

use livedrop_in_process_shop::euros;
use serde_json::json;

use crate::support::Cluster;

/// Ben has paid `ord_1` and `ord_2`, 54.89 each, to one house.
async fn shop_with_sales() -> Cluster {
    let terms = json!({"stock": 9, "per_customer_limit": 0, "ships_to": [{"country": "DE", "postage": euros(490)}]});
    let cluster = Cluster::with_drop(terms).await;
    for (order, line1) in [("ord_1", "Hauptstr. 5"), ("ord_2", "HAUPTSTRASSE 5")] {
        cluster.reserve("ben", order, "drp_1", 1).await;
        let address =
            json!({"name": "Ben", "line1": line1, "postal_code": "01067", "city": "Dresden", "country": "DE"});
        cluster.call("ben", &format!("PUT /v1/orders/{order}/address"), address).await;
        cluster.pay("ben", order).await;
    }
    cluster
}

#[tokio::test]
async fn an_operator_records_and_voids_a_payout_that_the_creator_sees() {
    let cluster = shop_with_sales().await;
    let shell = cluster.shell();
    let shown = shell.run("earnings show --token ada").await;
    assert!(shown.stdout.contains("EUR (test)") && shown.stdout.contains("109.78"), "{shown:?}");
    let table = shell.run("earnings list --csv - --token operator").await;
    assert!(table.stdout.contains(",\"Ada\",EUR,false,2,99.98,9.80,"), "{table:?}");

    let record = "earnings record-payout usr_ada --amount 100 --currency eur --reference TX-1 --token operator";
    assert_eq!(shell.run(record).await.code, 2, "it has to be confirmed");
    for _ in 0..2 {
        let recorded = shell.run_with(record, &["--yes", "--key", "k", "--payouts-version", "0"]).await;
        assert!(recorded.code == 0 && recorded.stdout.contains("100.00"), "{recorded:?}");
    }
    let stale = shell.run_with(record, &["--yes", "--payouts-version", "0"]).await;
    assert!(stale.code != 0 && stale.stderr.contains("in the meantime"), "{stale:?}");
    let owed = async || shell.run("earnings list --token operator").await.stdout;
    assert!(owed().await.ends_with(" 9.78      Ada\n"), "{}", owed().await);
    assert_eq!(shell.run("earnings payouts --token ada").await.stdout.matches("TX-1").count(), 1);
    assert_eq!(shell.run("earnings void-payout usr_ada 1 --yes --token operator").await.code, 0);
    assert!(owed().await.ends_with(" 109.78    Ada\n"), "{}", owed().await);
}

#[tokio::test]
async fn the_journal_and_the_taxes_are_printed_and_saved() {
    let cluster = shop_with_sales().await;
    let shell = cluster.shell();
    for (line, words) in [
        ("journal --token ada", "TEST-R-2"),
        ("journal --creator usr_ada --csv - --token operator", ",payment,TEST-R-1,"),
        ("taxes --quarter 2026-Q4 --token ada", "109.78"),
        ("taxes --year 2026 --csv - --token ada", "2026,EUR,false,DE,,0,109.78,0.00,109.78"),
    ] {
        let ended = shell.run(&format!("earnings {line}")).await;
        assert!(ended.code == 0 && ended.stdout.contains(words), "{line}: {ended:?}");
    }

    let file = shell.file("journal.xlsx", "");
    let saved = shell.run(&format!("earnings journal --file {} --yes --token ada", file.display())).await;
    assert!(saved.code == 0 && std::fs::read(file).unwrap().starts_with(b"PK"), "{saved:?}");
}

#[tokio::test]
async fn orders_to_one_address_are_listed_and_refunded_after_the_amount_is_shown() {
    let cluster = shop_with_sales().await;
    let shell = cluster.shell();
    let groups = shell.run("sales shared-addresses --drop drp_1 --token ada").await.stdout;
    assert!(groups.contains("ord_1") && groups.contains("HAUPTSTRASSE 5, 01067 Dresden, DE"), "{groups}");
    let all = shell.run("sales shared-addresses --token ada").await.stdout;
    assert!(["ord_1", "ord_2", "Poster"].iter().all(|part| all.contains(part)), "{all}");
    let planned = shell.run("sales refund-orders ord_2 --dry-run --token ada").await;
    assert!(planned.code == 0 && planned.stdout.contains("54.89 EUR"), "{planned:?}");
    let refund = "sales refund-orders --drop drp_1 ord_2 --token ada";
    let asked = shell.run(refund).await;
    assert!(asked.code == 2 && asked.stderr.contains("Refund 54.89 EUR and restock"), "{asked:?}");
    assert_eq!(shell.run_with(refund, &["--dry-run"]).await.code, 0);
    assert_eq!(shell.run_with(refund, &["--yes"]).await.code, 0);
    let again = shell.run_with(refund, &["--yes"]).await;
    assert!(again.code == 1 && again.stderr.contains("ord_2 is skipped"), "{again:?}");
}

#[tokio::test]
async fn a_creator_refunds_an_item_for_all_its_buyers_once() {
    let cluster = shop_with_sales().await;
    let shell = cluster.shell();
    let refund = "sales refund-orders --drop drp_1 --sku default --token ada";
    let asked = shell.run(refund).await;
    assert!(asked.code == 2 && asked.stderr.contains("Refund 109.78 EUR (orders: 2,"), "{asked:?}");
    assert_eq!(shell.run_with(refund, &["--yes"]).await.code, 0);
    let again = shell.run_with(refund, &["--yes"]).await;
    assert!(again.code == 0 && again.stderr.contains("no order has any"), "{again:?}");

    for (sku, count) in [("default", 2), ("another", 0)] {
        let listed = shell.run_with("sales list -o json --token ada --sku", &[sku]).await;
        assert_eq!(listed.stdout.matches("\"paid_at\"").count(), count, "{listed:?}");
    }
}

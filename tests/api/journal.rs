//! The journal, tax by place and rate, and downloads as workbooks.

use std::io::{Cursor, read_to_string};

use http_body_util::BodyExt;
use livedrop_consensus::backend::Backend;
use livedrop_domain::DAY_MS;
use livedrop_domain::machine::scheduler::{LeaderClock, Tick};
use livedrop_proto::rest::WORKBOOK_MEDIA_TYPE;
use serde_json::{Value, json};

use crate::fixture::{OPERATOR_TOKEN, Shop, TestResponse, items, lanterns};

/// Operators read the books, since the creator's session does not last for months.
async fn books_of(shop: &Shop) -> String {
    format!("/v1/admin/creators/{}", shop.node.get("/v1/me").token(&shop.creator).send().await.text_at("id"))
}

async fn get(shop: &Shop, path: String) -> TestResponse {
    shop.node.get(&path).token(OPERATOR_TOKEN).send().await
}

#[tokio::test]
async fn a_refund_has_its_own_entry_and_a_closed_month_keeps_its_files() {
    let shop = lanterns().await;
    let order = shop.paid_parcel("first").await;
    let books = books_of(&shop).await;

    let earnings = get(&shop, format!("{books}/earnings")).await.expect(200).json();
    let rates = json!([{"country": "DE", "percent": "7", "net": 5_130, "tax": 359}]);
    assert_eq!((&earnings["taxes"][0]["rates"], &earnings["period_closed"]), (&rates, &json!(false)));

    let month = earnings["period"].as_str().unwrap();
    let journal = get(&shop, format!("{books}/journal.csv")).await.expect(200).text;
    let taxes = get(&shop, format!("{books}/taxes.csv")).await.expect(200).text;
    assert!(journal.contains(&format!(",EUR,false,DE,,7,51.30,3.59,54.89,0.00,54.89,0.00,{order},")), "{journal}");
    assert!(taxes.ends_with(&format!("\n{month},EUR,false,DE,,7,51.30,3.59,54.89\r\n")), "{taxes}");

    let refund = format!("/v1/orders/{order}/refunds");
    shop.post_with_key(&refund, &shop.creator, "refund", json!({"amount": 1_000})).await.expect(202);
    shop.node.backend.advance(32 * 86_400_000);
    shop.process_payment(&order).await;

    assert_eq!(get(&shop, format!("{books}/journal.csv?month={month}")).await.text, journal);
    assert_eq!(get(&shop, format!("{books}/taxes.csv?month={month}")).await.text, taxes);
    assert_eq!(get(&shop, format!("{books}/earnings?month={month}")).await.json()["period_closed"], true);

    let later = get(&shop, format!("{books}/journal")).await.expect(200).json();
    let entry = ["number", "kind", "receipt", "credit_note", "gross"].map(|field| later["items"][0][field].clone());
    assert_eq!(json!(entry), json!(["TEST-2", "refund", "TEST-R-1", "TEST-C-1", -1_000]));
    assert_eq!(later["items"][0]["taxes"], json!([{"country": "DE", "percent": "7", "net": -935, "tax": -65}]));
}

#[tokio::test]
async fn a_month_that_ended_while_the_shop_was_stopped_is_final_at_once() {
    let shop = lanterns().await;
    shop.paid_parcel("first").await;
    let books = books_of(&shop).await;
    let month = get(&shop, format!("{books}/earnings")).await.text_at("period");

    let backend = &shop.node.backend;
    let deletion_delay_ms = DAY_MS / 24;
    for (step_ms, is_closed) in [(0, false), (40 * DAY_MS, true), (deletion_delay_ms, true)] {
        backend.advance(step_ms);
        backend.execute(Tick::new(1).with_clock(LeaderClock { now: backend.now(), deletion_delay_ms }));
        assert_eq!(get(&shop, format!("{books}/earnings?month={month}")).await.json()["period_closed"], is_closed);
    }
}

#[tokio::test]
async fn the_journal_of_a_period_is_listed_in_pages() {
    let shop = lanterns().await;
    let orders = [shop.paid_parcel("first").await, shop.paid_parcel("second").await];
    let books = books_of(&shop).await;
    let month = get(&shop, format!("{books}/earnings")).await.text_at("period");

    let list = format!("{books}/journal?year={}&limit=1", &month[..4]);
    let first = get(&shop, list.clone()).await.expect(200).json();
    let second = get(&shop, format!("{list}&cursor={}", first["next_cursor"].as_str().unwrap())).await.json();
    assert_eq!(json!([items(&first, "order_id"), items(&second, "order_id")]), json!([[orders[0]], [orders[1]]]));
    assert_eq!(second["has_more"], Value::Bool(false));

    for (query, field) in [
        ("month=2026", "month"),
        ("quarter=2026-11", "quarter"),
        ("year=2026-1", "year"),
        ("month=2026-11&quarter=2026-Q4", "quarter"),
    ] {
        get(&shop, format!("{books}/journal?{query}")).await.expect_invalid_fields(&[field]);
    }
}

#[tokio::test]
async fn every_table_is_also_a_workbook_which_imports_can_read() {
    let shop = lanterns().await;
    shop.paid_parcel("first").await;
    let of_drop = format!("drops/{}/orders", shop.drop);

    for (table, cell) in [
        ("me/journal", "<v>3.59</v>"),
        ("me/taxes", "<v>51.3</v>"),
        ("me/earnings", "<v>54.89</v>"),
        ("me/sales", "<t>01067</t>"),
        ("me/shipments", "<t>01067</t>"),
        ("me/customers", "<v>54.89</v>"),
        ("me/followers", "<t>followed_at</t>"),
        (of_drop.as_str(), "<v>49.99</v>"),
    ] {
        let request = shop.node.get(&format!("/v1/{table}.csv")).token(&shop.creator);
        let response = request.header("accept", WORKBOOK_MEDIA_TYPE).send_streaming().await;
        assert_eq!(response.headers()["content-type"], WORKBOOK_MEDIA_TYPE, "{table}");
        assert!(response.headers()["content-disposition"].as_bytes().ends_with(b".xlsx\""), "{table}");

        let file = response.into_body().collect().await.unwrap().to_bytes();
        let mut archive = zip::ZipArchive::new(Cursor::new(file.clone())).unwrap();
        let sheet = read_to_string(archive.by_name("xl/worksheets/sheet1.xml").unwrap()).unwrap();
        assert!(sheet.contains(cell), "{table}: {sheet}");

        let upload = shop.node.call("POST", "/v1/me/shipments?sheet=Labels").token(&shop.creator).body(file.clone());
        let refused = upload.header("content-type", WORKBOOK_MEDIA_TYPE).send().await;
        assert_eq!(refused.status, 422, "{table}: {}", refused.text);
        assert!(refused.text.contains("no sheet `Labels`, only `Sheet1`"), "{table}: {}", refused.text);

        for media_type in ["text/csv", WORKBOOK_MEDIA_TYPE] {
            let upload = shop.node.call("POST", "/v1/me/shipments").token(&shop.creator).body(file.clone());
            let imported = upload.header("content-type", media_type).send().await;
            assert_eq!(imported.status, 200, "{table}: {}", imported.text);
            let result: Value = serde_json::from_str(&imported.text).unwrap();
            assert_eq!(
                result["sheet"],
                json!({"name": "Sheet1", "others": [], "hidden_rows": 0, "hidden_columns": 0}),
                "{table}"
            );

            // The workbook has the same rows as the CSV file, so the import says the same about both.
            let csv = shop.node.get(&format!("/v1/{table}.csv")).token(&shop.creator).send().await.text;
            let upload = shop.node.call("POST", "/v1/me/shipments").token(&shop.creator).body(csv);
            let of_csv: Value =
                serde_json::from_str(&upload.header("content-type", "text/csv").send().await.text).unwrap();
            for field in ["shipped", "known", "skipped", "failed"] {
                assert_eq!(result[field], of_csv[field], "{table}: {field}");
            }
            if table == "me/shipments" {
                assert_eq!(
                    (&result["skipped"], &result["failed"]),
                    (&json!(1), &json!([])),
                    "its order is not sent yet"
                );
            }
        }
    }
}

#[tokio::test]
async fn unread_workbooks_are_limited_and_do_not_hold_up_other_downloads() {
    let shop = lanterns().await;
    let request = || shop.node.get("/v1/me/journal.csv").token(&shop.creator);

    let mut unread = Vec::new();
    for _ in 0..64 {
        unread.push(request().header("accept", WORKBOOK_MEDIA_TYPE).send_streaming().await);
    }
    request().header("accept", WORKBOOK_MEDIA_TYPE).send().await.expect_problem(503, "overloaded");
    request().send().await.expect(200);

    unread.pop();
    request().header("accept", WORKBOOK_MEDIA_TYPE).send().await.expect(200);
}

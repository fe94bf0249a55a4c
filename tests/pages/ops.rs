//! The pages of operators, and who may see them.

use http::StatusCode;
use livedrop_in_process_shop::{Fault, Options};
use livedrop_proto::rest::order_reference::order_reference;
use serde_json::Value;

use super::browser::Browser;
use super::sample_shop::{sample_shop, shop_with_options};

#[tokio::test]
async fn an_operator_sees_the_fault_tolerance_and_transfers_leadership() {
    let shop = shop_with_options(Options { nodes: 3, ..Options::default() }).await;
    shop.members()[1].alarms.push("settings: differs from node 1 in mail.from".to_owned());
    shop.members()[2].is_reachable = false;
    let mut ops = Browser::signed_in(&shop, "ops").await;
    let now = ops.get("/ops").await.text;
    assert!(now.contains("Selling, with one node down") && now.contains("No response"), "{now}");
    let dashboard = ops.get("/ops/cluster").await.text;
    assert!(dashboard.contains("2 of 3 voters healthy; survives no failure"), "{dashboard}");
    assert!(
        dashboard.contains("41 GB free") && dashboard.contains("livedropctl leader transfer --to 2"),
        "{dashboard}"
    );
    assert!(dashboard.contains("settings: differs from node 1 in mail.from"), "{dashboard}");
    assert!(!dashboard.contains("action=\"/ops/nodes/3/lead\""), "an unreachable node cannot lead");
    let response = ops.submit_form("/ops/cluster", "/ops/nodes/2/lead", &[]).await;
    assert_eq!((response.status, response.location()), (StatusCode::SEE_OTHER, "/ops/cluster"));
    assert_eq!(shop.count_requests("POST /v1/admin/nodes/2/lead"), 1);
}

#[tokio::test]
async fn an_operator_sees_how_old_the_dashboard_is_and_what_to_run_without_it() {
    let shop = sample_shop().await;
    let mut ops = Browser::signed_in(&shop, "ops").await;
    let dashboard = ops.get("/ops").await.text;
    assert!(dashboard.contains("As of 13:18:00 UTC"), "{dashboard}");
    shop.inject(Fault::Refuse(503, "no_quorum"));
    for (address, is_named) in [("/ops", true), ("/orders", false)] {
        let busy = ops.get(address).await;
        assert_eq!(busy.status, StatusCode::SERVICE_UNAVAILABLE);
        assert_eq!(busy.text.contains("livedropctl status"), is_named, "{address}: {}", busy.text);
    }
}

#[tokio::test]
async fn the_dashboard_suggests_the_guides_commands_for_new_machines() {
    let shop = sample_shop().await;
    let dashboard = Browser::signed_in(&shop, "ops").await.get("/ops/cluster").await.text;
    for command in ["livedropctl member invite<", "livedropctl member invite --replace ID<"] {
        assert!(dashboard.contains(command), "{dashboard}");
    }
    assert!(!dashboard.contains("livedropctl member add"), "{dashboard}");
}

#[tokio::test]
async fn the_dashboard_is_for_operators() {
    let shop = sample_shop().await;
    assert_eq!(Browser::new(&shop).get("/ops").await.location(), "/sign-in?next=%2Fops");
    let mut ada = Browser::signed_in(&shop, "ada").await;
    for address in
        ["/ops", "/ops/errors", "/ops/cluster", "/ops/audit", "/ops/requests?id=req_1", "/ops/find?q=ord_low"]
    {
        assert_eq!(ada.get(address).await.status, StatusCode::FORBIDDEN, "{address}");
    }
    let refused = ada.post("/ops/nodes/2/lead", &[("form_token", "guessed")]).await;
    assert_eq!((refused.status, shop.count_requests("POST /v1/admin")), (StatusCode::FORBIDDEN, 0));
}

#[tokio::test]
async fn the_number_on_a_receipt_leads_to_its_order() {
    let shop = sample_shop().await;
    let mut ops = Browser::signed_in(&shop, "ops").await;
    let number = order_reference(&shop.with_ids("ord_low")).to_lowercase();
    assert_eq!(ops.get(&format!("/ops/find?q=%23{number}")).await.location(), "/ops/orders/ord_low");

    let trace = ops.get(&format!("/ops/requests?id={number}")).await.text;
    assert!(trace.contains("href=\"/ops/orders/ord_low\""), "{trace}");
    assert_eq!(ops.get("/ops/find?q=0000-0000").await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn an_order_that_cannot_be_read_is_found_by_its_trace() {
    let shop = sample_shop().await;
    let mut ops = Browser::signed_in(&shop, "ops").await;
    assert_eq!(ops.get("/ops/find?q=ord_low").await.location(), "/ops/orders/ord_low");

    shop.inject(Fault::Refuse(503, "no_quorum").on("GET /v1/orders"));
    assert_eq!(ops.get("/ops/find?q=ord_low").await.location(), "/ops/requests?id=ord_low");
}

#[tokio::test]
async fn the_audit_log_has_the_newest_records_first_also_on_the_pages_that_they_concern() {
    let shop = sample_shop().await;
    let mut ops = Browser::signed_in(&shop, "ops").await;
    shop.call("mira", "POST /v1/drops/drp_live/end", Value::Null).await;

    for address in ["/ops/audit", "/ops/audit?involving=drp_live", "/ops/takedowns/drp_live", "/ops/accounts/usr_mira"]
    {
        let page = ops.get(address).await.text;
        let position = |action| page.find(action).unwrap_or_else(|| panic!("{address} lacks {action}: {page}"));
        assert!(position("drop.ended") < position("drop.scheduled"), "{address}: {page}");
    }
    let of_buyer = ops.get("/ops/accounts/usr_ada").await.text;
    assert!(of_buyer.contains("account.registered") && !of_buyer.contains("drop.ended"), "{of_buyer}");
}

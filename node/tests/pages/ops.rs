//! The cluster dashboard.

use http::StatusCode;

use super::browser::Browser;
use super::fake_api::FakeApi;

#[tokio::test]
async fn an_operator_sees_the_fault_tolerance_and_transfers_leadership() {
    let api = FakeApi::new();
    let mut ops = Browser::signed_in(&api, "ops").await;
    let dashboard = ops.get("/ops").await.text;
    assert!(dashboard.contains("2 of 3 voters healthy; survives no failure"), "{dashboard}");
    assert!(
        dashboard.contains("41 GB free") && dashboard.contains("livedropctl leader transfer --to 2"),
        "{dashboard}"
    );
    assert!(dashboard.contains("settings: differs from node 1 in mail.from"), "{dashboard}");
    assert!(!dashboard.contains("action=\"/ops/nodes/3/lead\""), "an unreachable node cannot lead");
    let response = ops.submit_form("/ops", "/ops/nodes/2/lead", &[]).await;
    assert_eq!((response.status, response.location()), (StatusCode::SEE_OTHER, "/ops"));
    assert_eq!(api.count_requests("POST /v1/admin/nodes/2/lead"), 1);
}

#[tokio::test]
async fn an_operator_sees_how_old_the_dashboard_is_and_what_to_run_without_it() {
    let api = FakeApi::new();
    let mut ops = Browser::signed_in(&api, "ops").await;
    let dashboard = ops.get("/ops").await.text;
    assert!(dashboard.contains("As of 13:18:00 UTC"), "{dashboard}");
    *api.failure.lock().unwrap() = Some((503, "no_quorum"));
    for (address, is_named) in [("/ops", true), ("/orders", false)] {
        let busy = ops.get(address).await;
        assert_eq!(busy.status, StatusCode::SERVICE_UNAVAILABLE);
        assert_eq!(busy.text.contains("livedropctl status"), is_named, "{address}: {}", busy.text);
    }
}

#[tokio::test]
async fn the_dashboard_is_for_operators() {
    let api = FakeApi::new();
    assert_eq!(Browser::new(&api).get("/ops").await.location(), "/sign-in?next=%2Fops");
    let mut ada = Browser::signed_in(&api, "ada").await;
    for address in ["/ops", "/ops/requests?id=req_1"] {
        assert_eq!(ada.get(address).await.status, StatusCode::FORBIDDEN, "{address}");
    }
    let refused = ada.post("/ops/nodes/2/lead", &[("form_token", "guessed")]).await;
    assert_eq!((refused.status, api.count_requests("POST /v1/admin")), (StatusCode::FORBIDDEN, 0));
}

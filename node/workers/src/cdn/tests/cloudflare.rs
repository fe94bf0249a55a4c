//! Requests to Cloudflare, and which responses count as success.

use std::time::Duration;

use axum::response::IntoResponse;
use http::StatusCode;

use livedrop_domain::ProductId;
use livedrop_domain::catalogue::products;

use super::super::cloudflare::Cloudflare;
use super::super::{Provider, PurgeRequest, PurgeSet};
use super::{StubServer, error_response, stub_cache};

fn cloudflare(stub: &StubServer) -> Cloudflare {
    let base = format!("{}/client/v4/", stub.url);
    Cloudflare::new(&base, "023e105f4ecef8ad9ca31a8372d0c353", "a-token", Duration::from_secs(5)).unwrap()
}

fn tags(tags: &[&str]) -> Vec<String> {
    tags.iter().map(|tag| (*tag).to_owned()).collect()
}

#[tokio::test]
async fn requests_match_cloudflares_api() {
    let stub = stub_cache([]).await;
    let cloudflare = cloudflare(&stub);
    for call in [
        PurgeRequest::Purge(tags(&["drop-1", "drops"])),
        PurgeRequest::Invalidate(tags(&["product-2"])),
        PurgeRequest::PurgeEverything,
    ] {
        cloudflare.send(&call).await.unwrap();
    }
    let seen = stub.take_requests();
    let zone = "POST /client/v4/zones/023e105f4ecef8ad9ca31a8372d0c353";
    let requests: Vec<_> = seen.iter().map(|seen| (seen.line.clone(), seen.body.as_str())).collect();
    assert_eq!(
        requests,
        [
            (format!("{zone}/purge_cache"), r#"{"tags":["drop-1","drops"]}"#),
            (format!("{zone}/invalidate_cache"), r#"{"tags":["product-2"]}"#),
            (format!("{zone}/purge_cache"), r#"{"purge_everything":true}"#),
        ]
    );
    for seen in seen {
        assert_eq!(seen.header("authorization"), Some("Bearer a-token"));
        assert_eq!(seen.header("content-type"), Some("application/json"));
    }
}

#[tokio::test]
async fn requests_above_the_rate_limit_become_one_full_purge() {
    let provider = Provider::Cloudflare(cloudflare(&stub_cache([]).await));
    let edited = |count: u128| {
        let mut tags = PurgeSet::default();
        for n in 1..=count {
            tags.add_event(&products::Event::Edited { product_id: ProductId::from_u128(n) }.into());
        }
        provider.requests(&tags)
    };
    // Plus the tags of the product and drop lists.
    assert_eq!(edited(498).len(), 5);
    assert_eq!(edited(499), [PurgeRequest::PurgeEverything]);
}

#[tokio::test]
async fn only_status_200_with_success_true_counts_as_done() {
    let no = error_response(200);
    let elsewhere = (StatusCode::FOUND, [("location", "/elsewhere")]).into_response();
    let stub = stub_cache([no, error_response(403), error_response(500), elsewhere, "no JSON".into_response()]).await;
    let cloudflare = cloudflare(&stub);
    for what in ["success: false", "403", "500", "a redirect", "no JSON"] {
        let error = cloudflare.send(&PurgeRequest::PurgeEverything).await.expect_err(what);
        assert!(!error.reason.contains("a-token"), "{error}");
        assert_eq!(error.retry_after, Duration::ZERO);
    }
    cloudflare.send(&PurgeRequest::PurgeEverything).await.expect("the request succeeds");
    assert_eq!(stub.take_requests().len(), 6, "redirects are not followed");
}

#[tokio::test]
async fn retry_after_of_a_429_is_honoured_up_to_its_maximum() {
    let limited = |after: &'static str| (StatusCode::TOO_MANY_REQUESTS, [("retry-after", after)]).into_response();
    let stub = stub_cache([limited("30"), limited("soon"), limited("99999999")]).await;
    let cloudflare = cloudflare(&stub);
    for seconds in [30, 0, 600] {
        let error = cloudflare.send(&PurgeRequest::PurgeEverything).await.expect_err("the request is rate-limited");
        assert_eq!(error.retry_after, Duration::from_secs(seconds));
    }
}

#[tokio::test]
async fn an_unreachable_provider_is_an_error_without_the_token() {
    let unreachable = Cloudflare::new("http://127.0.0.1:9", "zone", "a-token", Duration::from_secs(5)).unwrap();
    let error = unreachable.send(&PurgeRequest::PurgeEverything).await.expect_err("the server is not reachable");
    assert!(!error.reason.contains("a-token"), "{error}");
}

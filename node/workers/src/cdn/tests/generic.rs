//! Requests to caches with surrogate keys.

use std::time::Duration;

use livedrop_domain::ProductId;

use super::super::PurgeRequest;
use super::super::generic::Generic;
use super::super::purge_tags::TAGS_PER_REQUEST;
use super::{StubServer, error_response, stub_cache};

fn generic(stub: &StubServer, token: Option<&str>) -> Generic {
    Generic::new(&stub.url, token, Duration::from_secs(5)).unwrap()
}

fn tags() -> Vec<String> {
    vec!["drop-1".into(), "drops".into()]
}

#[tokio::test]
async fn surrogate_keys_are_sent_in_headers() {
    let stub = stub_cache([]).await;
    let generic = generic(&stub, Some("a-token"));
    for call in [PurgeRequest::Purge(tags()), PurgeRequest::Invalidate(tags()), PurgeRequest::PurgeEverything] {
        generic.send(&call).await.unwrap();
    }
    let seen = stub.take_requests();
    let headers = ["xkey-purge", "xkey-softpurge", "xkey-purge-all", "surrogate-key"];
    let sent_headers: Vec<_> = seen.iter().map(|seen| headers.map(|name| seen.header(name))).collect();
    let keys = Some("drop-1 drops");
    assert_eq!(sent_headers, [[keys, None, None, keys], [None, keys, None, keys], [None, None, Some("1"), None]]);
    assert!(seen.iter().all(|seen| seen.line == "PURGE /" && seen.header("authorization") == Some("Bearer a-token")));
}

#[test]
fn the_keys_of_one_request_fit_into_a_header_of_varnish() {
    let longest = format!("product-{}", ProductId::from_u128(u128::MAX));
    assert!(vec![longest; TAGS_PER_REQUEST].join(" ").len() + "surrogate-key: ".len() < 8 << 10);
}

#[tokio::test]
async fn only_a_success_status_counts_as_done() {
    let stub = stub_cache([error_response(503)]).await;
    let generic = generic(&stub, None);
    let error = generic.send(&PurgeRequest::Purge(tags())).await.expect_err("the request fails");
    assert!(error.reason.contains("503"), "{error}");
    generic.send(&PurgeRequest::Purge(tags())).await.expect("the request succeeds");
}

#[test]
fn each_address_is_a_cache_whose_name_hides_credentials() {
    let caches = Generic::parse_all("http://one:6081 http://user:secret@two/x", None, Duration::from_secs(5)).unwrap();
    assert_eq!(caches.iter().map(Generic::name).collect::<Vec<_>>(), ["one:6081", "two:80"]);
}

#[test]
fn invalid_addresses_are_rejected() {
    for wrong in ["", "  ", "varnish", "http://"] {
        assert!(Generic::parse_all(wrong, None, Duration::from_secs(5)).is_err(), "{wrong:?}");
    }
}

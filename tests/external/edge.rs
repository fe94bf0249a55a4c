//! The proxies in front of a cluster, with the configuration files of this repository.

use std::collections::BTreeSet;

use anyhow::ensure;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::edge::{Caddy, Haproxy, Nginx, NotInstalled, StubBackends, StubResponse, TlsRelay, Varnish};
use livedrop_harness::external::{Trial, external_test};
use livedrop_harness::wait;
use livedrop_scenarios::load_balancer::Balancer;
use livedrop_scenarios::{
    http_cache, load_balancer, private_metrics, proxy_retries, proxy_routing, streams_through_cache, takedown,
};

use super::seed;

/// Two for each route that is read through a load balancer.
const READERS: usize = 6;

pub fn tests() -> Vec<Trial> {
    vec![
        external_test(
            "a_cache_in_front_shows_edits_and_sell_outs_in_time",
            missing_requirement(Varnish::require()),
            a_cache_shows_edits_and_sell_outs_in_time,
        ),
        external_test(
            "a_takedown_reaches_varnish",
            missing_requirement(Varnish::require()),
            a_takedown_reaches_varnish,
        ),
        external_test(
            "streams_leave_a_cache_room_for_purchases_and_purges",
            missing_requirement(Varnish::require()),
            streams_do_not_exhaust_the_cache,
        ),
        external_test(
            "no_read_through_haproxy_fails_while_nodes_are_killed_and_one_freezes",
            missing_requirement(Haproxy::require()),
            no_read_through_haproxy_fails_while_nodes_fail,
        ),
        external_test(
            "no_read_through_nginx_fails_while_nodes_are_killed_and_one_freezes",
            missing_requirement(Nginx::require()),
            no_read_through_nginx_fails_while_nodes_fail,
        ),
        external_test(
            "nginx_asks_another_node_for_a_read_that_had_no_answer_and_repeats_no_write",
            missing_requirement(Nginx::require()),
            nginx_retries_reads_and_never_writes,
        ),
        external_test("haproxy_keeps_metrics_inside", missing_requirement(Haproxy::require()), haproxy_hides_metrics),
        external_test("nginx_keeps_metrics_inside", missing_requirement(Nginx::require()), nginx_hides_metrics),
        external_test("varnish_keeps_metrics_inside", missing_requirement(Varnish::require()), varnish_hides_metrics),
        external_test(
            "caddy_keeps_addresses_and_serves_without_a_majority",
            missing_requirement(Caddy::require()),
            caddy_routes,
        ),
        external_test(
            "haproxy_keeps_addresses_and_serves_without_a_majority",
            missing_requirement(Haproxy::require()),
            haproxy_routes,
        ),
        external_test(
            "varnish_keeps_addresses_and_serves_without_a_majority",
            missing_requirement(Varnish::require()),
            varnish_routes,
        ),
        external_test("nginx_keeps_addresses", missing_requirement(Nginx::require()), nginx_keeps_addresses),
        external_test(
            "varnish_caches_pictures_and_the_pages_of_anonymous_visitors",
            missing_requirement(Varnish::require()),
            varnish_caches_what_is_public,
        ),
        external_test("nginx_reaches_nodes_with_tls", missing_requirement(Nginx::require()), nginx_speaks_tls),
        external_test("haproxy_reaches_nodes_with_tls", missing_requirement(Haproxy::require()), haproxy_speaks_tls),
        external_test(
            "varnish_reaches_nodes_with_tls_through_its_relay",
            missing_requirement(Varnish::require().and_then(|()| Haproxy::require())),
            varnish_speaks_tls_through_its_relay,
        ),
    ]
}

/// The missing requirement.
pub fn missing_requirement(required: anyhow::Result<()>) -> Option<String> {
    let error = required.err()?;
    assert!(error.is::<NotInstalled>(), "{error:#}");
    Some(error.to_string())
}

async fn a_cache_shows_edits_and_sell_outs_in_time() {
    let seed = seed("a_cache_in_front_shows_edits_and_sell_outs_in_time");
    let mut varnish = Varnish::prepare().unwrap();
    let options = varnish.with_purges(Options::three());
    let size = http_cache::Parameters { edits: 6, sell_outs: 5 };
    let run = async |cluster: &mut Cluster| http_cache::run(cluster, &mut varnish, &seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

async fn a_takedown_reaches_varnish() {
    let seed = seed("a_takedown_reaches_varnish");
    let mut varnish = Varnish::prepare().unwrap();
    let options = varnish.with_purges(Options::three());
    let run = async |cluster: &mut Cluster| {
        varnish.start(cluster.urls()).await?;
        takedown::run(cluster, &seed, Some(&varnish.url()), 1).await
    };
    Cluster::with(options, run).await.unwrap();
}

async fn streams_do_not_exhaust_the_cache() {
    streams_through_cache::run(Varnish::prepare().unwrap()).await.unwrap();
}

async fn no_read_through_haproxy_fails_while_nodes_fail() {
    let seed = seed("no_read_through_haproxy_fails_while_nodes_are_killed_and_one_freezes");
    let run = async |cluster: &mut Cluster| load_balancer::run(cluster, &seed, Balancer::Haproxy, READERS, 1).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

async fn haproxy_hides_metrics() {
    let nodes = StubBackends::start(|_| StubResponse::Respond).await.unwrap();
    let haproxy = Haproxy::start(&nodes.urls).await.unwrap();
    private_metrics::run(&haproxy.url(), &nodes).await.unwrap();
}

async fn nginx_hides_metrics() {
    let nodes = StubBackends::start(|_| StubResponse::Respond).await.unwrap();
    let nginx = Nginx::start(&nodes.urls).await.unwrap();
    private_metrics::run(&nginx.url(), &nodes).await.unwrap();
}

async fn varnish_hides_metrics() {
    let nodes = StubBackends::start(|_| StubResponse::Respond).await.unwrap();
    let mut varnish = Varnish::prepare().unwrap();
    varnish.start(&nodes.urls).await.unwrap();
    private_metrics::run(&varnish.url(), &nodes).await.unwrap();
}

async fn caddy_routes() {
    let nodes = StubBackends::start(|_| StubResponse::Respond).await.unwrap();
    let site = include_str!("../../cluster-config/edge/Caddyfile").replace("shop.example {", "http://127.0.0.1 {");
    let site = site.replace("127.0.0.1:8080", &nodes.urls.join(" ")).replace("#health_", "health_");
    let caddy = Caddy::start(&site).await.unwrap();
    proxy_routing::prefers_the_majority(&caddy.http_url(), &nodes).await.unwrap();
    proxy_routing::keeps_addresses(&caddy.http_url(), &nodes).await.unwrap();
}

async fn haproxy_routes() {
    let nodes = StubBackends::start(|_| StubResponse::Respond).await.unwrap();
    let haproxy = Haproxy::start(&nodes.urls).await.unwrap();
    proxy_routing::keeps_addresses(&haproxy.url(), &nodes).await.unwrap();
    proxy_routing::prefers_the_majority(&haproxy.url(), &nodes).await.unwrap();
}

async fn varnish_routes() {
    let nodes = StubBackends::start(|_| StubResponse::Respond).await.unwrap();
    let mut varnish = Varnish::prepare().unwrap();
    varnish.start(&nodes.urls).await.unwrap();
    proxy_routing::keeps_addresses(&varnish.url(), &nodes).await.unwrap();
    proxy_routing::prefers_the_majority(&varnish.url(), &nodes).await.unwrap();
}

async fn nginx_keeps_addresses() {
    let nodes = StubBackends::start(|_| StubResponse::Respond).await.unwrap();
    let nginx = Nginx::start(&nodes.urls).await.unwrap();
    proxy_routing::keeps_addresses(&nginx.url(), &nodes).await.unwrap();
}

async fn nginx_retries_reads_and_never_writes() {
    proxy_retries::run().await.unwrap();
}

async fn no_read_through_nginx_fails_while_nodes_fail() {
    let seed = seed("no_read_through_nginx_fails_while_nodes_are_killed_and_one_freezes");
    let run = async |cluster: &mut Cluster| load_balancer::run(cluster, &seed, Balancer::Nginx, READERS, 1).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

async fn varnish_caches_what_is_public() {
    let respond = |line: &str| match line.split(['/', ' ']).nth(2) {
        Some("drops") => StubResponse::WithCacheControl("public, max-age=0, s-maxage=60"),
        Some("pictures" | "static") => StubResponse::WithCacheControl("public, max-age=31536000, immutable"),
        Some("art") => StubResponse::WithCacheControl("public, max-age=86400"),
        Some("sign-in") => StubResponse::WithCacheControl("private, no-store"),
        _ => StubResponse::Respond,
    };
    let nodes = StubBackends::start(respond).await.unwrap();
    let mut varnish = Varnish::prepare().unwrap();
    varnish.start(&nodes.urls).await.unwrap();
    let client = reqwest::Client::builder().no_proxy().build().unwrap();

    let anonymous = ("accept", "*/*");
    let signed_in = ("cookie", "other=1; __Host-livedrop_session=1");
    // Each is requested twice. The number says how many of the two requests reach a node.
    for (path, (name, value), expected) in [
        ("/drops/drp_1", anonymous, 1),
        ("/drops/drp_1", ("cookie", "other=1"), 0),
        ("/drops/drp_1", signed_in, 2),
        ("/drops/drp_1", ("hx-request", "true"), 2),
        ("/pictures/pic_1/160", signed_in, 1),
        ("/static/1/shop.js", signed_in, 1),
        ("/sign-in", anonymous, 2),
        ("/livez", anonymous, 2),
    ] {
        nodes.take_requests();
        for _ in 0..2 {
            let response = client.get(format!("{}{path}", varnish.url())).header(name, value).send().await.unwrap();
            assert_eq!(response.text().await.unwrap(), "{}");
        }
        assert_eq!(nodes.take_requests().len(), expected, "{path} with {name}: {value}");
    }
}

/// Waits until each of three nodes has responded through the proxy at `url`.
async fn reaches_every_node(url: &str) -> anyhow::Result<()> {
    let client = reqwest::Client::builder().no_proxy().build()?;
    let mut reached = BTreeSet::new();
    wait::until("a response of every node", STATE_TIMEOUT, async || {
        let response = client.get(format!("{url}/v1/cluster")).send().await?.error_for_status()?;
        reached.extend(response.headers().get("livedrop-node").cloned());
        ensure!(reached.len() == 3, "only {reached:?} have responded");
        Ok(())
    })
    .await
}

async fn nginx_speaks_tls() {
    let run = async |cluster: &mut Cluster| {
        let nginx = Nginx::start_with_tls(cluster.urls(), &cluster.authority()).await?;
        reaches_every_node(&nginx.url()).await
    };
    Cluster::with(Options::three().with_client_tls(), run).await.unwrap();
}

async fn haproxy_speaks_tls() {
    let run = async |cluster: &mut Cluster| {
        let haproxy = Haproxy::start_with_tls(cluster.urls(), &cluster.authority()).await?;
        reaches_every_node(&haproxy.url()).await
    };
    Cluster::with(Options::three().with_client_tls(), run).await.unwrap();
}

async fn varnish_speaks_tls_through_its_relay() {
    let mut varnish = Varnish::prepare().unwrap();
    let run = async |cluster: &mut Cluster| {
        let relay = TlsRelay::start(&cluster.http_addresses(), &cluster.authority()).await?;
        varnish.start(&relay.urls).await?;
        reaches_every_node(&varnish.url()).await
    };
    Cluster::with(Options::three().with_client_tls(), run).await.unwrap();
}

//! The proxies in front of a cluster, with the configuration files of this repository.

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::edge::{Caddy, Haproxy, Nginx, NotInstalled, StubBackends, StubResponse, Varnish};
use livedrop_harness::external::{Trial, external_test};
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
    ]
}

/// The missing requirement.
fn missing_requirement(required: anyhow::Result<()>) -> Option<String> {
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

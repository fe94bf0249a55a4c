//! One drop gets twice as many orders as the cluster can take. The cluster must keep its rate, answer its probes, take
//! payments and the orders of another drop, and refuse the rest instead of leaving their outcomes unknown.

use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Result, bail, ensure};
use futures_util::future::{join_all, try_join_all};
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::outcome::Outcome;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::buyer::Purchase;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::Report;

const BUYERS: usize = 60;
const STOCK: u64 = 1_000_000;
/// The best rate is the highest that one of these numbers of clients reaches.
const CLIENTS: [usize; 3] = [48, 192, 576];
/// The rate of payments, of probes, and of orders in the quiet drop.
const OTHERS_PER_SECOND: f64 = 10.0;
const PROBES: [&str; 3] = ["/livez", "/readyz", "/metrics"];

/// Slow syncs and small batches give the cluster a limit that a load generator on the same CPUs can double.
#[derive(Debug, Clone, Copy)]
pub struct Size {
    pub duration: Duration,
    pub sync: Duration,
    pub batch_commands: usize,
}

pub fn options(options: Options, size: Size) -> Options {
    options.with_slow_disks().set("batch", "max_commands", size.batch_commands)
}

/// Needs a cluster with these [`options`].
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, size: Size) -> Result<Report> {
    let mut report = Report::new("twice as many orders as the cluster can take");
    let shop = Arc::new(Shop::open(cluster, seed.seed(), BUYERS).await?);
    let crowded = shop.open_drop(STOCK, 0).await?;
    let quiet = shop.with_new_creator("potter").await?.open_drop(STOCK, 0).await?;
    let others = (OTHERS_PER_SECOND * size.duration.as_secs_f64()) as usize;
    let per_trial = others / 4;
    let all_holds = others + CLIENTS.len() * per_trial;
    let holds = try_join_all((0..all_holds).map(|number| hold(&shop, &crowded, number))).await?;
    let pay_hold = |number: usize| pay(shop.clone(), holds[number].clone(), number);
    for id in cluster.ids() {
        cluster.set_sync_delay(id, size.sync)?;
    }

    // Payments take a part of each batch, so the two rates compare only if both have them.
    let mut best_rate = 0_f64;
    for (trial, clients) in CLIENTS.into_iter().enumerate() {
        let first_hold = others + trial * per_trial;
        let paying = spread(per_trial, size.duration / 4, |number| pay_hold(first_hold + number));
        let (rate, payments) = tokio::join!(rate_of(&shop, &crowded, clients, size.duration / 4), paying);
        payments?;
        best_rate = best_rate.max(rate);
    }

    // Like a real prober, this one does not share the connections of the crowd.
    let prober = Api::new()?;
    let orders = (2.0 * best_rate * size.duration.as_secs_f64()) as usize;
    let began = Instant::now();
    let (crowd, quiet_orders, payments, probes) = tokio::try_join!(
        spread(orders, size.duration, |number| order(shop.clone(), crowded.clone(), "crowd", number)),
        spread(others, size.duration, |number| order(shop.clone(), quiet.clone(), "quiet", number)),
        spread(others, size.duration, pay_hold),
        spread(others, size.duration, |number| probe(shop.clone(), prober.clone(), number)),
    )?;
    let took = began.elapsed();

    let sold = crowd.iter().filter(|outcome| outcome.is_ok()).count();
    let sold_quietly = quiet_orders.iter().filter(|outcome| outcome.is_ok()).count();
    let unknown = crowd.iter().filter(|outcome| matches!(outcome, Outcome::Unknown { .. })).count();
    let paid = payments.iter().filter(|is_paid| **is_paid).count();
    let failed_probes = probes.iter().filter(|has_passed| !**has_passed).count();
    let rate = (sold + sold_quietly) as f64 / took.as_secs_f64();
    let share = rate / best_rate;

    report.operations = (orders + 2 * others) as u64;
    report.add_line(format!("{best_rate:.0} orders a second at best, {rate:.0} under overload: {share:.2}"));
    report.add_line(format!("of {orders} orders, {sold} succeeded and {unknown} have an unknown outcome"));
    report.add_line(format!(
        "at the first try, of {others} each: {paid} payments, {sold_quietly} orders in a quiet drop"
    ));
    report.add_line(format!("{failed_probes} of {others} probes failed"));
    report.check_target(share >= 0.8, format!("it completed only {share:.2} of its best rate"));
    report.check_target(failed_probes == 0, format!("{failed_probes} probes failed"));
    report.check_target(paid * 100 >= others * 99, format!("only {paid} of {others} payments succeeded"));
    report.check_target(sold_quietly * 100 >= others * 99, format!("the quiet drop sold {sold_quietly} of {others}"));
    report.check_target(unknown * 100 < orders, format!("{unknown} of {orders} outcomes are unknown"));

    // These hold on a machine of any speed.
    ensure!(paid * orders >= sold * others, "payments fared worse than the crowd: {:?}", report.lines);
    ensure!(sold_quietly * orders >= sold * others, "the quiet drop fared worse than the crowd: {:?}", report.lines);
    Ok(report)
}

/// The orders per second of clients that each wait for one order before they send the next.
async fn rate_of(shop: &Arc<Shop>, drop_id: &str, clients: usize, duration: Duration) -> f64 {
    let mark = format!("best-{clients}");
    let began = Instant::now();
    let buying = (0..clients).map(async |client| {
        let mut sold = 0;
        for number in (client..).step_by(clients).take_while(|_| began.elapsed() < duration) {
            sold += usize::from(order(shop.clone(), drop_id.to_owned(), &mark, number).await.is_ok());
        }
        sold
    });

    let sold: usize = join_all(buying).await.into_iter().sum();
    sold as f64 / began.elapsed().as_secs_f64()
}

/// Starts `count` requests evenly over `duration`, however long the earlier ones take.
async fn spread<R>(count: usize, duration: Duration, request: impl Fn(usize) -> R) -> Result<Vec<R::Output>>
where
    R: Future<Output: Send + 'static> + Send + 'static,
{
    let began = Instant::now();
    let mut running = Vec::new();
    for number in 0..count {
        let due = duration.mul_f64(number as f64 / count as f64);
        if let Some(early) = due.checked_sub(began.elapsed()) {
            wait::delay(early).await;
        }
        running.push(tokio::spawn(request(number)));
    }
    Ok(try_join_all(running).await?)
}

fn node_of(shop: &Shop, number: usize) -> &str {
    &shop.urls[number % shop.urls.len()]
}

async fn hold(shop: &Shop, drop_id: &str, number: usize) -> Result<String> {
    let key = format!("hold-{number}");
    let purchase = Purchase { drop_id: drop_id.to_owned(), buyer: number % BUYERS, key, quantity: 1 };
    match shop.buy(&purchase, shop.node_for(number), STATE_TIMEOUT).await {
        Outcome::Ok { order_id, .. } => Ok(order_id),
        other => bail!("a hold before the overload: {other:?}"),
    }
}

async fn order(shop: Arc<Shop>, drop_id: String, mark: &str, number: usize) -> Outcome {
    let key = format!("{mark}-{number}");
    shop.api.buy(node_of(&shop, number), &shop.buyers[number % BUYERS], &key, &drop_id, 1).await
}

async fn pay(shop: Arc<Shop>, order_id: String, number: usize) -> bool {
    let url = format!("{}/v1/orders/{order_id}/pay", node_of(&shop, number));
    let card = json!({ "payment_method": "pm_card_ok" });
    let response = shop.api.post_keyed(&url, &shop.buyers[number % BUYERS], &format!("pay-{number}"), card).await;
    response.is_ok_and(|response| response.status < 300)
}

async fn probe(shop: Arc<Shop>, prober: Api, number: usize) -> bool {
    let path = PROBES[number / shop.urls.len() % PROBES.len()];
    let response = prober.get(&format!("{}{path}", node_of(&shop, number)), None).await;
    response.is_ok_and(|response| response.status == 200)
}

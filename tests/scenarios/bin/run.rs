//! Runs each scenario on a cluster of its own, with what it needs besides.

use std::time::Duration;

use anyhow::Result;
use livedrop_harness::beacon::Beacon;
use livedrop_harness::cluster::{Cluster, Options, binary};
use livedrop_harness::edge::Varnish;
use livedrop_harness::external;
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::prometheus::Prometheus;
use livedrop_harness::push_service::PushService;
use livedrop_harness::relay::{OpenSmtpd, Relay, Upstream};
use livedrop_harness::rng::SeededRng;
use livedrop_scenarios::earnings::{Mode, after_sales, bills, carts};
use livedrop_scenarios::load_balancer::Balancer;
use livedrop_scenarios::membership_change::Victim;
use livedrop_scenarios::reseller::room::{Common, one_network};
use livedrop_scenarios::{
    Report, addresses, blackout, catch_up, closing, come_back, cpu_starvation, crash_matrix, disk_corruption, draw,
    draw_load, earnings, failover, http_cache, interrupted_changes, kubernetes, large_room, large_studio,
    load_balancer, lost_entries, mail, mail_quota, many_followers, many_items, many_pages, membership, memory_plateau,
    message, opening, overload, payment_rush, payments, picks, pictures, push, quorum, race, rate_limits, reach,
    rejected_refunds, reseller, restore_mid_sale, retention_limits, rolling_restart, sale, search, search_load,
    sell_out, sign_in_load, sign_in_rush, slow_disk, star, streams, upgrade, waitlist, wiped_node,
};

use super::Scenario;

/// From scheduling a drop to its opening, when pushes are prepared.
const PUSH_LEAD: Duration = Duration::from_secs(60);

/// Runs a scenario, and returns a report for each cluster.
pub async fn run(scenario: Scenario, options: &Options, seed: &mut SeededRng) -> Result<Vec<Report>> {
    let options = options.clone();
    let mut reports = Vec::new();
    match scenario {
        Scenario::Race { rounds, rivals } => {
            for kind in [race::RaceKind::OneUnit, race::RaceKind::OneBuyer] {
                let run = async |cluster: &mut Cluster| race::run(cluster, seed, kind, rounds, rivals).await;
                reports.push(Cluster::with(options.clone(), run).await?);
            }
        }
        Scenario::SellOut { units, buyers, at_once, kills } => {
            let size = sell_out::Parameters { units, buyers, concurrency: at_once, leader_kills: kills };
            reports.push(
                Cluster::with(options, async |cluster: &mut Cluster| sell_out::run(cluster, seed, size).await).await?,
            );
        }
        Scenario::Failover { how, times } => {
            let run = async |cluster: &mut Cluster| failover::run(cluster, seed, how, times).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::FailoverBesideEtcd { rounds } => {
            reports.push(failover::beside_etcd::run(&options, seed, rounds.get()).await?);
        }
        Scenario::Blackout { units } => {
            reports.push(
                Cluster::with(options, async |cluster: &mut Cluster| blackout::run(cluster, seed, units).await).await?,
            );
        }
        Scenario::Quorum => {
            for (leader_stays, paused) in [(true, false), (false, false), (true, true), (false, true)] {
                let case = quorum::Case { leader_stays, paused };
                let run = async |cluster: &mut Cluster| quorum::run(cluster, seed, case, 10).await;
                reports.push(Cluster::with(options.clone(), run).await?);
            }
        }
        Scenario::CatchUp { orders: Some(orders) } => {
            let run = async |cluster: &mut Cluster| catch_up::large_shop::run(cluster, seed, orders).await;
            reports.push(Cluster::with(catch_up::large_shop::options(options), run).await?);
        }
        Scenario::CatchUp { orders: None } => {
            let options = options.with_a_short_log();
            reports.push(
                Cluster::with(options, async |cluster: &mut Cluster| catch_up::run(cluster, seed, 2_000).await).await?,
            );
        }
        Scenario::WipedNode => {
            reports.push(
                Cluster::with(options, async |cluster: &mut Cluster| wiped_node::run(cluster, seed).await).await?,
            );
        }
        Scenario::CrashMatrix { times } => {
            let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
            let options = gateway::options(&gateway.url(), folder.path())?;
            let run = async |cluster: &mut Cluster| crash_matrix::run(cluster, &gateway, seed, times).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::Payments { orders, at_once, kills, outage } => {
            let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
            let options = gateway::options(&gateway.url(), folder.path())?;
            let size = payments::Parameters {
                orders,
                concurrency: at_once,
                leader_kills: kills,
                outage: Duration::from_secs(outage),
            };
            let run = async |cluster: &mut Cluster| payments::run(cluster, &gateway, seed, size).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::Star { followers, fans, units } => {
            let gateway = Gateway::start().await?;
            let relay = Relay::start(Upstream::Store)?;
            let folder = tempfile::tempdir()?;
            let size = star::Parameters { followers, fans, units };
            let options = star::options(options, &gateway, &relay, folder.path(), size)?;
            let run = async |cluster: &mut Cluster| star::run(cluster, &gateway, &relay, seed, size).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::PaymentRush { buyers, bank_seconds } => {
            let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
            let options = payment_rush::options(options, &gateway, folder.path())?;
            let size = payment_rush::Parameters { buyers, at_the_bank: Duration::from_secs(bank_seconds) };
            let run = async |cluster: &mut Cluster| payment_rush::run(cluster, &gateway, seed, size).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::RejectedRefunds { orders, at_once, calls_per_second } => {
            let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
            let size = rejected_refunds::Size { orders, at_once, calls_per_second };
            let options = rejected_refunds::options(&gateway.url(), folder.path(), size)?;
            let run = async |cluster: &mut Cluster| rejected_refunds::run(cluster, &gateway, seed, size).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::Sale { orders, at_once, kills } => {
            let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
            let options = gateway::with_gateway(options, &gateway.url(), folder.path())?;
            let size = sale::Parameters { orders, concurrency: at_once, leader_kills: kills };
            let run = async |cluster: &mut Cluster| sale::run(cluster, &gateway, seed, size).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::Earnings { mode, creators, orders, at_once, rounds } => {
            let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
            let options = earnings::options(options, mode, &gateway, folder.path())?;
            let (creators, concurrency) = (creators.into(), at_once.into());
            let size = earnings::Parameters { mode, creators, orders, concurrency, rounds };
            let run = async |cluster: &mut Cluster| earnings::run(cluster, &gateway, seed, size).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::Carts { mode, buyers, pieces, at_once, drops, kills } => {
            for mode in mode.map_or(vec![Mode::Shop, Mode::Connect], |mode| vec![mode]) {
                let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
                let options = earnings::options(options.clone(), mode, &gateway, folder.path())?;
                let (buyers, pieces, concurrency) = (buyers.into(), pieces.into(), at_once.into());
                let size = carts::Parameters { mode, buyers, pieces, concurrency, drops, leader_kills: kills };
                let run = async |cluster: &mut Cluster| carts::run(cluster, &gateway, seed, size).await;
                reports.push(Cluster::with(options, run).await?);
            }
        }
        Scenario::AfterSales { mode, orders, at_once, drops, kills } => {
            for mode in mode.map_or(vec![Mode::Shop, Mode::Connect], |mode| vec![mode]) {
                let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
                let options = earnings::options(options.clone(), mode, &gateway, folder.path())?;
                let concurrency = at_once.into();
                let size =
                    after_sales::Parameters { mode, orders, concurrency, drops: drops.into(), leader_kills: kills };
                let run = async |cluster: &mut Cluster| after_sales::run(cluster, &gateway, seed, size).await;
                reports.push(Cluster::with(options, run).await?);
            }
        }
        Scenario::Bills { mode, orders, at_once, drops, kills } => {
            for mode in mode.map_or(vec![Mode::Shop, Mode::Connect], |mode| vec![mode]) {
                let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
                let options = earnings::options(options.clone(), mode, &gateway, folder.path())?;
                let concurrency = at_once.into();
                let size = bills::Parameters { mode, orders, concurrency, drops: drops.into(), leader_kills: kills };
                let run = async |cluster: &mut Cluster| bills::run(cluster, &gateway, seed, size).await;
                reports.push(Cluster::with(options, run).await?);
            }
        }
        Scenario::ManyItems { few, many, rounds, seconds, carts } => {
            let (rounds, round) = (rounds as usize, Duration::from_secs(seconds));
            let size = many_items::Parameters { items: [few, many], rounds, round };
            let run = async |cluster: &mut Cluster| many_items::measure(cluster, seed, size).await;
            reports.push(Cluster::with(options.clone(), run).await?);
            // The loads above would have set the peak of the nodes' memory.
            let size = many_items::cancellation::Parameters { items: many, carts };
            let run = async |cluster: &mut Cluster| many_items::cancellation::measure(cluster, seed, size).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::LargeDownloads { orders } => {
            let run = async |cluster: &mut Cluster| large_studio::measure_downloads(cluster, orders).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::LargeStudio { products, drops, orders, rounds } => {
            reports.push(
                large_studio::measure(options, large_studio::Parameters { products, drops, orders, rounds }).await?,
            );
        }
        Scenario::RestoreMidSale { units } => {
            let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
            let options = restore_mid_sale::options(options, &gateway, folder.path())?;
            let run = async |cluster: &mut Cluster| restore_mid_sale::run(cluster, &gateway, seed.seed(), units).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::Addresses => {
            let run = async |cluster: &mut Cluster| addresses::run(cluster, seed).await;
            reports.push(Cluster::with(addresses::options(options), run).await?);
        }
        Scenario::Backups => reports.push(livedrop_scenarios::backups::run(options, seed).await?),
        Scenario::Closing { followers, buyers } => {
            let size = closing::Parameters { followers, buyers: buyers as usize };
            let run = async |cluster: &mut Cluster| closing::run(cluster, seed, size).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::Mail { receipts, kills } => {
            let options = options.with_own_clocks();
            if let Err(why) = OpenSmtpd::require() {
                external::skip("receipts by a real relay", &format!("{why:#}"))?;
            } else {
                let smtpd = OpenSmtpd::start().await?;
                let relay = Relay::start(Upstream::At(smtpd.address()))?;
                let size = mail::Parameters { receipts, kills: kills as usize };
                let run =
                    async |cluster: &mut Cluster| mail::run(cluster, &relay, || smtpd.messages(), seed, size).await;
                reports.push(Cluster::with(mail::options(options.clone(), &relay), run).await?);
            }
            let relay = Relay::start(Upstream::Store)?;
            let run = async |cluster: &mut Cluster| mail::run_with_failing_relay(cluster, &relay, seed).await;
            reports.push(Cluster::with(mail::options(options, &relay), run).await?);
        }
        Scenario::MailQuota { invitations, prometheus } => {
            if let Err(why) = OpenSmtpd::require() {
                external::skip("a quota in front of a real relay", &format!("{why:#}"))?;
            } else {
                let (smtpd, invitations) = (OpenSmtpd::start().await?, invitations as usize);
                let (relay, mailbox) = (Relay::start(Upstream::At(smtpd.address()))?, || smtpd.messages());
                let options = mail_quota::options(options.with_own_clocks(), &relay, invitations);
                let run = async |cluster: &mut Cluster| {
                    let prometheus = if prometheus { Some(Prometheus::start(cluster).await?) } else { None };
                    mail_quota::run(cluster, &relay, &mailbox, seed, invitations, prometheus.as_ref()).await
                };
                reports.push(Cluster::with(options, run).await?);
            }
        }
        Scenario::Message { followers, per_second } => {
            let relay = Relay::start(Upstream::Store)?;
            let run = async |cluster: &mut Cluster| message::run(cluster, &relay, seed, followers as usize).await;
            reports.push(Cluster::with(message::options(options, &relay, per_second), run).await?);
        }
        Scenario::Push { devices, rounds } => {
            let service = PushService::start()?;
            let size = push::Parameters { devices, lead: PUSH_LEAD, rounds, round: Duration::from_secs(8) };
            let run = async |cluster: &mut Cluster| push::measure(cluster, &service, seed, size).await;
            reports.push(Cluster::with(push::options(options), run).await?);
        }
        Scenario::Reach { followers } => {
            let mut runs = Vec::new();
            for followers in [followers / 10, followers] {
                let (relay, service) = (Relay::start(Upstream::Store)?, PushService::start()?);
                let run = async |cluster: &mut Cluster| {
                    reach::run(cluster, &relay, &service, seed, followers, PUSH_LEAD).await
                };
                let (report, row) = Cluster::with(reach::options(options.clone(), &relay), run).await?;
                reports.push(report);
                runs.push(row);
            }
            reports.push(reach::compare(&runs));
        }
        Scenario::HttpCache { edits, sell_outs } => {
            let mut varnish = Varnish::prepare()?;
            let options = varnish.with_purges(options);
            let size = http_cache::Parameters { edits, sell_outs };
            let run = async |cluster: &mut Cluster| http_cache::run(cluster, &mut varnish, seed, size).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::LoadBalancer { times } => {
            reports.push(
                Cluster::with(options, async |cluster: &mut Cluster| {
                    load_balancer::run(cluster, seed, Balancer::Haproxy, 16, times).await
                })
                .await?,
            );
        }
        Scenario::Streams { readers, seconds } => {
            let (options, size) =
                (streams::options(options), streams::Parameters { readers, duration: Duration::from_secs(seconds) });
            reports.push(
                Cluster::with(options, async |cluster: &mut Cluster| streams::run(cluster, seed, size).await).await?,
            );
        }
        Scenario::ManyFollowers { followers, streams, times, within } => {
            let size = many_followers::Parameters { followers, streams, times, within: Duration::from_millis(within) };
            reports.push(
                Cluster::with(options, async |cluster: &mut Cluster| many_followers::run(cluster, seed, size).await)
                    .await?,
            );
        }
        Scenario::MemoryPlateau { readers, seconds, csv } => {
            let size = memory_plateau::Parameters {
                readers,
                duration: Duration::from_secs(seconds),
                browse_interval: Duration::from_millis(5),
                csv,
            };
            let run = async |cluster: &mut Cluster| memory_plateau::run(cluster, seed, size).await;
            reports.push(Cluster::with(memory_plateau::options(options), run).await?);
        }
        Scenario::RateLimits { rounds, seconds, times } => {
            let run = async |cluster: &mut Cluster| rate_limits::run(cluster, seed).await;
            reports.push(Cluster::with(rate_limits::options(options.clone()), run).await?);
            let size = sign_in_load::Parameters { rounds, round: Duration::from_secs(seconds), slowdown_max: times };
            let run = async |cluster: &mut Cluster| sign_in_load::run(cluster, seed, size).await;
            reports.push(Cluster::with(sign_in_load::options(options), run).await?);
        }
        Scenario::SignInRush { people, passwords, seconds, rate, within } => {
            let size = sign_in_rush::Parameters {
                people: people as usize,
                passwords,
                within: Duration::from_secs(seconds),
                rate,
                p99_max: Duration::from_millis(within),
            };
            let run = async |cluster: &mut Cluster| sign_in_rush::run(cluster, seed, size).await;
            reports.push(Cluster::with(sign_in_rush::options(options), run).await?);
        }
        Scenario::ComeBack { people, rounds } => {
            let (people, rounds, within) = (people as usize, rounds as usize, Duration::from_secs(10));
            let size = come_back::Parameters { people, rounds, within };
            let run = async |cluster: &mut Cluster| come_back::measure(cluster, seed, size).await;
            reports.push(Cluster::with(come_back::options(options), run).await?);
        }
        Scenario::Waiting { visitors, pieces, http1 } => {
            let size = opening::Parameters {
                visitors: visitors as usize,
                units: pieces as usize,
                sale: opening::Sale::Grid,
                copies: 1,
                earlier_orders: 0,
                kill_leader: false,
                http1,
                max_connections: None,
                program: binary::find("scenarios")?,
            };
            reports.push(opening::memory::run(options, seed, size).await?);
        }
        Scenario::LargeRoom { entrants, baseline, units, picks } => {
            let size = large_room::Parameters { entrants, baseline, units, has_picks: picks };
            reports.push(large_room::run(options, seed, size).await?);
        }
        Scenario::Opening {
            visitors,
            units,
            seconds,
            waiting_room,
            pieces,
            picks,
            copies,
            earlier_orders,
            beside_race,
            kill_leader,
            http1,
            max_connections,
        } => {
            let (within, program) = (Duration::from_secs(seconds), binary::find("scenarios")?);
            let sale = match (waiting_room, pieces) {
                (false, _) => opening::Sale::Race { within },
                (true, _) if picks => opening::Sale::Picks,
                (true, false) => opening::Sale::Room,
                (true, true) => opening::Sale::Pieces,
            };
            let size = opening::Parameters {
                visitors: visitors as usize,
                units,
                sale,
                copies: copies as usize,
                earlier_orders,
                kill_leader,
                http1,
                max_connections,
                program,
            };
            if beside_race {
                reports.extend(opening::compare(options, seed, size, within).await?);
            } else if max_connections.is_some() {
                reports.extend(opening::compare_limits(options, seed, size).await?);
            } else {
                reports.push(opening::run(options, seed, size).await?);
            }
        }
        Scenario::ManyPages { drops, rounds, seconds } => {
            let round = Duration::from_secs(seconds);
            let size = many_pages::Parameters { drops: drops as usize, rounds: rounds as usize, round };
            let run = async |cluster: &mut Cluster| many_pages::run(cluster, seed, size).await;
            reports.push(Cluster::with(many_pages::options(options), run).await?);
        }
        Scenario::Search { products, rate, seconds, rounds } => {
            let round = Duration::from_secs(5);
            let beside = search_load::Parameters { rate, rounds, round };
            let size = search::Parameters { products, rate, seconds, load: beside };
            reports.push(
                Cluster::with(options, async |cluster: &mut Cluster| search::measure(cluster, seed, size).await)
                    .await?,
            );
        }
        Scenario::Pictures { pictures, reads, rounds } => {
            let size = pictures::Parameters { pictures, reads, rounds, round: Duration::from_secs(5) };
            let run = async |cluster: &mut Cluster| pictures::measure(cluster, seed, size).await;
            reports.push(Cluster::with(pictures::options(options), run).await?);
        }
        Scenario::Draw { entrants, rounds } => {
            let beacon = Beacon::start().await?;
            let run = async |cluster: &mut Cluster| draw::run(cluster, &beacon, seed).await;
            reports.push(Cluster::with(draw::options(options.clone(), &beacon), run).await?);
            let beacon = Beacon::start().await?;
            let size = draw_load::Parameters { entrants, rounds };
            let run = async |cluster: &mut Cluster| draw_load::measure(cluster, &beacon, seed, size).await;
            reports.push(Cluster::with(draw_load::options(options, &beacon), run).await?);
        }
        Scenario::Reseller { units, buyers, accounts } => {
            for (is_draw, is_protected) in [(false, true), (false, false), (true, true), (true, false)] {
                let (gateway, beacon, folder) = (Gateway::start().await?, Beacon::start().await?, tempfile::tempdir()?);
                let options = reseller::options(options.clone(), &gateway, &beacon, folder.path())?;
                let (units, reseller_accounts) = (units as usize, accounts as usize);
                let size =
                    reseller::Parameters { units, ordinary_buyers: buyers, reseller_accounts, is_draw, is_protected };
                let run = async |cluster: &mut Cluster| reseller::run(cluster, (&gateway, &beacon), seed, size).await;
                reports.push(Cluster::with(options, run).await?);
            }
        }
        Scenario::ResellerInRoom { units, buyers, accounts, cards } => {
            for common in [Common::Network, Common::Domain, Common::Subdomain, Common::Nothing] {
                let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
                let options = reseller::room::options(options.clone(), &gateway, folder.path())?;
                let size = reseller::room::Parameters {
                    units: units as usize,
                    ordinary_buyers: buyers,
                    reseller_accounts: accounts as usize,
                    reseller_cards: cards.into(),
                    common,
                };
                let run = async |cluster: &mut Cluster| reseller::room::run(cluster, &gateway, seed, size).await;
                reports.push(Cluster::with(options, run).await?);
            }
            let gateway = Gateway::start().await?;
            let folder = tempfile::tempdir()?;
            let options = reseller::room::options(options, &gateway, folder.path())?;
            let run = async |cluster: &mut Cluster| one_network::run(cluster, &gateway, seed).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::Picks { entrants, drops } => {
            for entrants in entrants {
                let size = picks::Parameters { entrants: entrants.into(), drops: drops.into() };
                let run = async |cluster: &mut Cluster| picks::run(cluster, seed, size).await;
                reports.push(Cluster::with(picks::options(options.clone()), run).await?);
            }
        }
        Scenario::Waitlist { units, waiting_buyers, rate } => {
            for kill in [false, true] {
                let size = waitlist::Parameters {
                    units,
                    waiting_buyers,
                    rate,
                    lead_seconds: 15,
                    hold_seconds: 15,
                    kill_leader: kill,
                };
                let run = async |cluster: &mut Cluster| waitlist::run(cluster, seed, size).await;
                reports.push(Cluster::with(options.clone(), run).await?);
            }
        }
        Scenario::Membership { transfers } => {
            let run = async |cluster: &mut Cluster| membership::run(cluster, seed, transfers).await;
            reports.push(Cluster::with(options.with_extra_nodes(2), run).await?);
        }
        Scenario::InterruptedChanges => {
            for victim in [Victim::Leader, Victim::Subject, Victim::Bystander] {
                let size =
                    interrupted_changes::Parameters { victim, first_step: 0, rounds: interrupted_changes::ROUNDS_MAX };
                let options = options
                    .clone()
                    .with_extra_nodes(interrupted_changes::ROUNDS_MAX * interrupted_changes::NEW_NODES_PER_ROUND);
                let run = async |cluster: &mut Cluster| interrupted_changes::run(cluster, seed, size).await;
                reports.push(Cluster::with(options, run).await?);
            }
        }
        Scenario::SlowDisk => {
            let run = async |cluster: &mut Cluster| slow_disk::run(cluster, seed, true).await;
            reports.push(Cluster::with(slow_disk::options(options), run).await?);
        }
        Scenario::Overload { seconds, sync_ms, batch_commands } => {
            let duration = Duration::from_secs(seconds);
            let size = overload::Size { duration, sync: Duration::from_millis(sync_ms), batch_commands };
            let run = async |cluster: &mut Cluster| overload::run(cluster, seed, size).await;
            reports.push(Cluster::with(overload::options(options, size), run).await?);
        }
        Scenario::CpuStarvation => {
            let run = async |cluster: &mut Cluster| cpu_starvation::run(cluster, 3).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::RetentionLimits => {
            let run = async |cluster: &mut Cluster| retention_limits::run(cluster, seed).await;
            reports.push(Cluster::with(retention_limits::options(options), run).await?);
        }
        Scenario::RollingRestart { rounds, from } => {
            let newer = from.is_some().then(|| binary::find("livedropd")).transpose()?;
            let options = from.iter().fold(options, |options, from| options.started_with(from));
            let run = async |cluster: &mut Cluster| rolling_restart::run(cluster, seed, rounds, newer.as_deref()).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::Upgrade { from } => {
            let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
            let options = gateway::with_gateway(options, &gateway.url(), folder.path())?;
            let options = options.started_with(&from).with_extra_nodes(1);
            let releases = upgrade::Releases { older: &from, newer: &binary::find("livedropd")? };
            let run = async |cluster: &mut Cluster| upgrade::run(cluster, &gateway, seed, releases).await;
            reports.push(Cluster::with(options, run).await?);
        }
        Scenario::LostEntries => {
            for loss in [lost_entries::Loss::LogCutShort, lost_entries::Loss::OlderCopy] {
                let run = async |cluster: &mut Cluster| lost_entries::run(cluster, seed, loss).await;
                reports.push(Cluster::with(lost_entries::options(options.clone()), run).await?);
            }
        }
        Scenario::DiskCorruption { times } => {
            for done in (0..times).step_by(disk_corruption::TIMES_MAX) {
                let times = disk_corruption::TIMES_MAX.min(times - done);
                let run = async |cluster: &mut Cluster| disk_corruption::run(cluster, seed, times).await;
                reports.push(Cluster::with(disk_corruption::options(options.clone(), times), run).await?);
            }
        }
        Scenario::Kubernetes { repository } => reports.push(kubernetes::run(&repository).await?),
        Scenario::All | Scenario::OpeningGroup | Scenario::StripeDouble { .. } => unreachable!("`main` handles it"),
    }
    Ok(reports)
}

//! `livedropd demo`: a cluster of real processes on this machine, with sample data.
//!
//! Check the ports → create or load the directory with its certificates → start the nodes → wait until they are ready →
//! create the sample data → print how to use it → restart killed nodes, until stopped. [`rush`] runs beside it.

mod certificates;
mod lock_file;
mod moved;
mod output;
mod plan;
mod ports;
mod ready;
mod rush;
mod seed;
pub mod settings;
mod supervise;

use std::path::PathBuf;
use std::pin::Pin;
use std::time::Duration;

use anyhow::{Context, bail};
use tokio::runtime::Builder;
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use crate::settings::PURGE_LOG;
use crate::supervise::{Event, supervise};
use plan::Plan;
pub use seed::{PICTURES, SIGN_INS};

const DIRECTORY: &str = "demo-data";
/// Timeout for all nodes to become ready; a first start needs about two seconds.
const READY_TIMEOUT: Duration = Duration::from_secs(120);
/// How long a node may take to stop before it is killed.
const STOP_TIMEOUT: Duration = Duration::from_secs(10);

/// The options of `livedropd demo`.
#[derive(Debug, clap::Args)]
#[command(args_conflicts_with_subcommands = true)]
pub struct Options {
    #[command(subcommand)]
    pub command: Option<Command>,
    /// Number of nodes [default: 3, or as in DIR]
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u16).range(1..=9))]
    pub nodes: Option<u16>,
    /// The directory for configuration, data, logs and process ids; existing data is reused
    #[arg(long, value_name = "DIR", default_value = DIRECTORY)]
    pub dir: PathBuf,
    /// HTTP port of node 1; node 2 uses the next one, and so on [default: 8081, or as in DIR]
    #[arg(long, value_name = "PORT", value_parser = clap::value_parser!(u16).range(1..))]
    pub http_base: Option<u16>,
    /// Peer port of node 1; node 2 uses the next one, and so on [default: 9091, or as in DIR]
    #[arg(long, value_name = "PORT", value_parser = clap::value_parser!(u16).range(1..))]
    pub peer_base: Option<u16>,
    /// Start without sample data and simulated buyers
    #[arg(long)]
    pub empty: bool,
    /// Let buyers pay creators directly, with simulated Stripe Connect accounts and a fee of 5% [default: as in DIR]
    #[arg(long)]
    pub connect: bool,
}

#[derive(Debug, clap::Subcommand)]
pub enum Command {
    /// Sell a drop to a simulated crowd in a running demo, and kill the leader meanwhile.
    ///
    /// It takes about a minute, and can be watched at /ops. A learner joins, up to 2,000 visitors race for the units,
    /// and the winners pay. The exit code is 0 only if what the visitors were told agrees with the orders on every
    /// node. Ctrl-C cancels the drop. The demo needs its sample data, at least three nodes, and neither Stripe nor a
    /// mail relay.
    Rush(rush::Options),
}

/// Runs the cluster until SIGINT, SIGTERM or SIGHUP, or runs a rush in one.
///
/// Errors: a port is in use, the directory holds other data, a node refuses to start or is not ready in time. All
/// started nodes are stopped before this returns.
pub fn run(options: Options) -> anyhow::Result<()> {
    if let Some(Command::Rush(rush)) = &options.command {
        return rush::run(rush);
    }

    let running: Pin<Box<dyn Future<Output = _>>> = Box::pin(run_until_signal(options));
    Builder::new_current_thread().enable_all().build()?.block_on(running)
}

async fn run_until_signal(options: Options) -> anyhow::Result<()> {
    // No node starts without them, and only its log would say so.
    reqwest::Client::builder().build().context("this system has no root certificates: install ca-certificates")?;
    let plan = Plan::load_or_create(&options)?;
    if let Err(taken) = ports::check(&plan) {
        plan.remove_if_new();
        return Err(taken);
    }

    // Benchmarks use an empty demo, and must not measure purges that a shop without a CDN does not make.
    if !options.empty {
        let file = plan.directory.join(PURGE_LOG);
        std::fs::write(&file, "").with_context(|| format!("cannot make {}", file.display()))?;
    }

    let mut shutdown_signals = ShutdownSignals::listen()?;
    let stop = CancellationToken::new();
    let (sender, mut events) = mpsc::channel(64);
    let mut children = JoinSet::new();
    for program in plan.programs()? {
        children.spawn(supervise(program, STOP_TIMEOUT, sender.clone(), stop.clone()));
    }
    drop(sender);

    let result = tokio::select! {
        // Biased: events that a node sent before it exited explain its exit.
        biased;
        () = shutdown_signals.recv() => {
            output::print_line("stopping the nodes");
            Ok(())
        }
        result = serve(&plan, &options, &mut events) => result,
        error = all_ended(&mut children) => Err(error),
    };
    stop.cancel();
    // The supervisors must not block on a full channel.
    events.close();
    let mut stopped = Ok(());
    while let Some(ended) = children.join_next().await {
        let ended = ended.context("a supervisor failed");
        // All of them are awaited, even after an error.
        stopped = stopped.and(ended.and_then(|ended| ended.context("a node could not be stopped cleanly")));
    }
    result.and(stopped)
}

/// Waits until the cluster is ready, then reports its events. Returns on errors only.
async fn serve(plan: &Plan, options: &Options, events: &mut mpsc::Receiver<Event>) -> anyhow::Result<()> {
    let began = tokio::time::Instant::now();
    output::print_line(format_args!("starting {} nodes in {}", plan.nodes.len(), plan.directory.display()));
    let mut pids = output::Pids::default();
    let all_ready = ready::wait_for_all(&plan.nodes, READY_TIMEOUT);
    tokio::pin!(all_ready);
    loop {
        tokio::select! {
            result = &mut all_ready => break result?,
            Some(event) = events.recv() => {
                if let Event::GivenUp { node, status, .. } = event {
                    bail!(
                        "node {node} refused to start ({status}); its last log message: {}\nto start over, remove {}",
                        plan.last_log_line(node),
                        plan.directory.display()
                    );
                }
                output::print_event(&event, &mut pids);
            }
        }
    }
    let shop = match options.empty {
        true => None,
        false => {
            seed::seed_shop(plan).await.context("the nodes are ready, but the sample data could not be created")?
        }
    };
    rush::remove_leftover_learner(plan).await;
    let obstacle = rush::obstacle(plan, shop.is_some());
    let _ready_lock = rush::admit(plan, obstacle).context("cannot mark the demo as ready")?;

    output::print_summary(plan, &pids, shop.as_ref());
    if obstacle.is_none() {
        output::print_rush(plan);
    }
    if options.empty {
        output::print_first_steps(plan);
    }
    output::print_ready(plan, began.elapsed());

    // Aborted when this function returns.
    let mut traffic = JoinSet::new();
    if shop.is_some() {
        traffic.spawn(seed::traffic::run(seed::traffic::addresses(plan), plan.directory.clone()));
    }

    loop {
        // No supervisor is left; `all_ended` returns the reason.
        let Some(event) = events.recv().await else { std::future::pending().await };
        output::print_event(&event, &mut pids);
        if let Event::Started { node, .. } = event {
            let address = plan.http_address(node).to_owned();
            tokio::spawn(async move {
                if ready::wait_for(&address, READY_TIMEOUT).await.is_ok() {
                    output::print_line(format_args!("node {node} is ready again"));
                }
            });
        }
    }
}

/// Returns when a supervisor failed or none is left. A node that was given up does not stop the others.
async fn all_ended(children: &mut JoinSet<std::io::Result<()>>) -> anyhow::Error {
    while let Some(ended) = children.join_next().await {
        match ended {
            Ok(Ok(())) => {}
            Ok(Err(error)) => return error.into(),
            Err(error) => return error.into(),
        }
    }
    anyhow::anyhow!("no node is left")
}

/// The signals that stop the demo.
struct ShutdownSignals {
    interrupt: tokio::signal::unix::Signal,
    terminate: tokio::signal::unix::Signal,
    hang_up: tokio::signal::unix::Signal,
}

impl ShutdownSignals {
    fn listen() -> std::io::Result<Self> {
        Ok(Self {
            interrupt: signal(SignalKind::interrupt())?,
            terminate: signal(SignalKind::terminate())?,
            hang_up: signal(SignalKind::hangup())?,
        })
    }

    async fn recv(&mut self) {
        tokio::select! {
            _ = self.interrupt.recv() => {}
            _ = self.terminate.recv() => {}
            _ = self.hang_up.recv() => {}
        }
    }
}

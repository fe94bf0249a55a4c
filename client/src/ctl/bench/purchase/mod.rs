//! `bench purchase`: purchases per second, followed by an audit of the results.

mod audit;
mod buyer;
pub mod crowd;
mod keys;
mod report;
mod setup;

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use clap::Args;

use super::load::{Load, LoadArgs, zero_or_seconds};
use super::runner;
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::options::seconds;
use crate::ctl::output::print_note;
use audit::Expected;
use keys::Keys;
use report::Report;
use setup::Setup;

#[derive(Debug, Args)]
pub struct BenchPurchaseArgs {
    #[command(flatten)]
    shape: LoadArgs,
    /// The duration in seconds [default: 10; with --units, until sold out]
    #[arg(long, short, value_name = "SECONDS", value_parser = seconds)]
    duration: Option<Duration>,
    /// Units in the new drop [default: more than can be sold]
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..=1_000_000_000))]
    units: Option<u64>,
    /// Sell from a drop with a cart and this many items, each with its own product; orders take the items in turn
    #[arg(long, conflicts_with_all = ["units", "drop"], value_parser = clap::value_parser!(u16).range(1..=500))]
    items: Option<u16>,
    /// Accounts that buy in turn; each costs the nodes two password hashes
    #[arg(long, default_value_t = 64, value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    buyers: u32,
    /// Units per order
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=1_000))]
    quantity: u32,
    /// Pay each order with this method, such as pm_card_ok; the audit expects every payment to succeed
    #[arg(long, value_name = "METHOD")]
    pay: Option<String>,
    /// The maximum number of units per buyer; 0 is no limit
    #[arg(long, default_value_t = 0)]
    per_customer_limit: u32,
    /// Sell from a protected drop, to accounts with confirmed email addresses, which needs an operator's token. Without
    /// --per-customer-limit, the limit is more than can be sold
    #[arg(long)]
    protected: bool,
    /// Sell from a drop with a shipping rate. With --protected it is like one from the studio
    #[arg(long, conflicts_with = "pay")]
    shipping: bool,
    /// Seconds at the start that are not measured [default: 2; 0 with --units and no --duration]
    #[arg(long, value_name = "SECONDS", value_parser = zero_or_seconds)]
    warm_up: Option<Duration>,
    /// Buy from this drop and do not create one
    #[arg(long, value_name = "ID")]
    drop: Option<String>,
    /// Buy with the bearer tokens in this file, one per line, and do not create accounts
    #[arg(long, value_name = "FILE")]
    tokens: Option<PathBuf>,
    /// Only create the drop and the buyers: write the buyers' bearer tokens to this file and the drop's id to standard
    /// output, for other load generators
    #[arg(long, value_name = "FILE", conflicts_with_all = ["tokens", "rate", "duration"])]
    print_tokens: Option<PathBuf>,
    /// Keys that the audit looks up on every node, evenly sampled; 0 is all
    #[arg(long, default_value_t = 2_000, value_name = "KEYS")]
    audit: usize,
}

impl BenchPurchaseArgs {
    fn is_until_sold_out(&self) -> bool {
        self.units.is_some() && self.duration.is_none()
    }

    /// How long to buy after the warm-up; `None` until sold out.
    fn measured(&self) -> Option<Duration> {
        if self.is_until_sold_out() { None } else { Some(self.duration.unwrap_or(Duration::from_secs(10))) }
    }

    fn warm_up_time(&self) -> Duration {
        let default = if self.is_until_sold_out() { Duration::ZERO } else { Duration::from_secs(2) };
        self.warm_up.unwrap_or(default)
    }
}

/// The purchases of a run: the drop, the buyers and the keys.
#[derive(Debug)]
struct Purchases {
    load: Arc<Load>,
    tokens: Vec<String>,
    buyers: Buyers,
    drop_id: String,
    /// The items to buy in turn; `None` for the only one of a drop.
    skus: Vec<Option<String>>,
    quantity: u32,
    pay: Option<String>,
    keys: Keys,
}

/// Whose requests a connection sends.
#[derive(Debug, Clone, Copy)]
enum Buyers {
    InTurn,
    OnePerConnection,
}

impl Purchases {
    /// The index of the buyer of a request.
    fn buyer(&self, connection: usize, sequence: usize) -> usize {
        match self.buyers {
            Buyers::InTurn => (connection + sequence) % self.tokens.len(),
            Buyers::OnePerConnection => connection,
        }
    }
}

pub async fn run(context: &Context, args: &BenchPurchaseArgs) -> Result<Exit, CommandError> {
    let load = Load::new(context, &args.shape, args.warm_up_time(), args.measured()).await?;
    let setup = setup::prepare(context, args, &load).await?;
    if let Some(file) = &args.print_tokens {
        setup.print_tokens(context, file)?;
        return Ok(Exit::Ok);
    }
    let before = audit::units_taken(context, &setup).await?;
    let expected = Expected { before, returned: 0, is_alone: setup.is_own };
    let purchases = Arc::new(purchases(load, args, &setup));
    print_note(&format!("buying from {} over {} connections", setup.drop_id, purchases.load.connections));
    let buy = {
        let purchases = purchases.clone();
        async move |connection| buyer::buy(connection, &purchases).await
    };
    let mut run = runner::run(&purchases.load, buy).await?;
    print_note("auditing the results");
    // Once Ctrl-C was handled during the load, it no longer ends the process by itself.
    let audit = tokio::select! {
        audit = audit::audit(&context.client, &purchases, &mut run.outcomes, expected, args.audit) => audit,
        _ = tokio::signal::ctrl_c() => {
            let why = "it was interrupted";
            return Err(CommandError::new(Exit::Failed, "the results were not audited", why, ""));
        }
    };
    let report = Report::new(args, &purchases, &run, audit);
    report.show(context)?;
    Ok(if report.audit.passed { Exit::Ok } else { Exit::Failed })
}

fn purchases(load: Arc<Load>, args: &BenchPurchaseArgs, setup: &Setup) -> Purchases {
    let (tokens, drop_id) = (setup.tokens.clone(), setup.drop_id.clone());
    let pay = args.pay.clone();
    let skus = args.items.map_or(vec![None], |count| (0..count).map(|item| Some(setup::sku(item))).collect());
    Purchases {
        load,
        tokens,
        buyers: Buyers::InTurn,
        drop_id,
        skus,
        quantity: args.quantity,
        pay,
        keys: Keys::random(),
    }
}

//! Emails during the faults: each paid order must get its receipt, and each offer to a waiting buyer must be told.

use std::net::IpAddr;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use livedrop_harness::cluster::Options;
use livedrop_harness::relay::{Expected, Fault, Relay, Step, TlsFront, Upstream};
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;

use crate::checker::Verdict;

/// The buyers who wait. The first buyer holds all units.
const WAITING: std::ops::Range<usize> = 1..21;
/// Longer than the first pause of an email.
const DELIVERY_TIMEOUT: Duration = Duration::from_secs(120);
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// The relay of a round.
pub struct Mailbox {
    relay: Relay,
    front: TlsFront,
}

/// A sold-out drop whose units are released to its waitlist, one by one.
pub struct Offers {
    shop: Shop,
    drop_id: String,
    holds: Vec<String>,
}

impl Mailbox {
    pub async fn start(host: IpAddr) -> Result<Self> {
        let relay = Relay::start(Upstream::Store)?;
        let front = TlsFront::start(&relay, host).await?;
        Ok(Mailbox { relay, front })
    }

    /// A slow rate keeps the emails to new accounts from using up the CPUs before the first fault.
    pub fn configure(&self, options: Options) -> Options {
        let options = options.set_text("mail", "server", self.front.url()).set("mail", "per_second", 50);
        let options = options.set_text("http", "public_url", "https://shop.example");
        options.set_text("mail", "from", "Live Drops <orders@shop.example>").trusting(&self.front.authority())
    }

    /// Makes the relay hang up once at each step of a transfer, and defer once.
    pub fn add_faults(&self) {
        self.relay.plan(|plan| {
            for step in Step::ALL {
                plan.next(step, Fault::HangUp);
            }
            plan.next(Step::Recipient, Fault::Reply("451 4.3.0 Try again later"));
        });
    }

    /// Waits for the emails that are still under way after the last fault.
    pub async fn check(&self, expected: &Expected) -> Verdict {
        let began = Instant::now();
        let mut told = expected.compare(&self.relay.messages());
        while !told.violations.is_empty() && began.elapsed() < wait::stretched(DELIVERY_TIMEOUT) {
            wait::delay(POLL_INTERVAL).await;
            told = expected.compare(&self.relay.messages());
        }

        println!("  {} receipts and offers were due, and {} duplicates arrived", expected.count(), told.duplicates);
        Verdict::from_violations(told.violations, expected.count(), "receipts or offers")
    }
}

impl Offers {
    /// Sells the drop out, and fills its waitlist.
    pub async fn prepare(shop: &Shop) -> Result<Self> {
        let drop_id = shop.open_drop_with_long_offers(WAITING.len()).await?;
        let mut holds = Vec::new();
        for number in WAITING {
            holds.push(shop.order(&drop_id, 0, &format!("held-{number}"), None).await?.context("there are units")?);
        }
        for buyer in WAITING {
            shop.join_waitlist(&drop_id, buyer).await?;
        }
        Ok(Offers { shop: shop.clone(), drop_id, holds })
    }

    /// Releases the units evenly over this time. A request without a decision is left to [`Self::finish`].
    pub async fn release_during(&self, duration: Duration) {
        let pause = duration / WAITING.len() as u32;
        for hold in &self.holds {
            let cancelling = tokio::time::timeout(pause, self.shop.cancel(hold, 0));
            let (_, ()) = tokio::join!(cancelling, wait::delay(pause));
        }
    }

    /// Releases what is left, and returns the orders of all offers. `shop` has the nodes that run now.
    pub async fn finish(&self, shop: &Shop) -> Result<Vec<String>> {
        for hold in &self.holds {
            shop.cancel(hold, 0).await?;
        }

        let mut offers = Vec::new();
        for buyer in WAITING {
            offers.push(shop.wait_offer(&self.drop_id, buyer).await?);
        }
        Ok(offers)
    }
}

//! A potter's drop opens, her followers hear of it, and one of them buys.

use std::ops::Range;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::email_of;
use livedrop_harness::relay::Relay;
use livedrop_harness::wait;
use livedrop_harness::workload::bulk_accounts::ImportedAccount;
use livedrop_harness::workload::payments::OrderReport;
use livedrop_harness::workload::shop::Shop;

use super::{PAYMENT_TIMEOUT, delay_until};

pub const FOLLOWERS: usize = 5;
pub const STEPS: [&str; 5] = ["page", "hold", "payment", "receipt", "news"];
/// An email that has not come by then counts with this time.
const MAIL_TIMEOUT: Duration = Duration::from_secs(60);
const MAIL_POLL_INTERVAL: Duration = Duration::from_millis(50);
/// From the opening to the buyer's visit.
const REACTION: Duration = Duration::from_millis(250);

pub struct Potter<'a> {
    pub shop: Shop,
    /// The first one buys.
    pub followers: &'a [ImportedAccount],
    pub relay: &'a Relay,
}

pub struct Visit {
    /// When each of the [`STEPS`] began and ended.
    pub steps: [Range<Instant>; 5],
    pub order: OrderReport,
}

impl Potter<'_> {
    pub async fn visit(&self, (drop_id, opens_at): (String, Instant)) -> Result<Visit> {
        delay_until(opens_at - REACTION).await;
        let earlier_mails = self.relay.message_count();
        let shop = &self.shop;

        let buying = async {
            delay_until(opens_at + REACTION).await;
            let began = Instant::now();
            let view = async |url: String| shop.api.get(&url, None).await;
            shop.until_decided(&format!("/drops/{drop_id}"), view).await?.expect_status(200, "the drop's page")?;
            let viewed = Instant::now();

            let id = shop.order(&drop_id, 0, "mug", None).await?.context("the potter's buyer was refused")?;
            let held = Instant::now();

            ensure!(shop.pay(&id, 0, "pay", "pm_card_visa").await?, "{id} cannot be paid");
            let order = shop.wait_settled(&id, 0, PAYMENT_TIMEOUT).await?;
            let paid = Instant::now();

            let mailed = self.wait_for_mail(&self.followers[..1], &id, earlier_mails).await;
            anyhow::Ok((order, [began..viewed, viewed..held, held..paid, paid..mailed]))
        };
        let (bought, heard) = tokio::join!(buying, self.wait_for_mail(&self.followers[1..], "", earlier_mails));

        let (order, [page, hold, payment, receipt]) = bought?;
        Ok(Visit { steps: [page, hold, payment, receipt, opens_at..heard], order })
    }

    /// Returns when each of them had an email with these words, after the first `seen` of the relay.
    async fn wait_for_mail(&self, people: &[ImportedAccount], words: &str, mut seen: usize) -> Instant {
        let mut waiting: Vec<String> = people.iter().map(|person| email_of(&person.name)).collect();
        let began = Instant::now();
        while !waiting.is_empty() && began.elapsed() < MAIL_TIMEOUT {
            wait::delay(MAIL_POLL_INTERVAL).await;
            for message in self.relay.messages_after(seen) {
                seen += 1;
                waiting.retain(|email| *email != message.to || !message.text.contains(words));
            }
        }
        Instant::now()
    }
}

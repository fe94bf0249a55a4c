//! The bank transfers that the operator records when buyers pay into the operator's account.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::wait;
use serde_json::{Value, json};

use super::books::Expected;
use super::{Creator, MARKETS, statements};

#[derive(Default)]
pub(super) struct Payouts {
    /// By the creator's index and the currency.
    paid: BTreeMap<(usize, &'static str), i64>,
    pub count: usize,
}

impl Payouts {
    /// Pays a share of each available balance, and submits each payout a second time, as another operator might.
    pub async fn pay(&mut self, cluster: &Cluster, creators: &[Creator], share: fn(i64) -> i64) -> Result<()> {
        let operator = cluster.operator(1)?;
        for (index, Creator { shop, .. }) in creators.iter().enumerate() {
            let url = format!("{}/v1/admin/creators/{}/payouts", cluster.url(1), shop.creator.id);
            for (currency, _) in MARKETS {
                let earnings = statements::current(shop).await?;
                let amount = share(balance(&earnings, currency)["available"].as_i64().unwrap_or(0));
                if amount <= 0 {
                    continue;
                }
                let etag = format!("\"{}\"", earnings["payouts_version"].as_str().context("payouts have a version")?);
                let submit = async |reference: String| {
                    let body = json!({ "amount": { "amount": amount, "currency": currency }, "reference": reference });
                    wait::until("a decision on a payout", STATE_TIMEOUT, async || {
                        let response = shop.api.post_if(&url, &operator, &reference, &etag, body.clone()).await?;
                        ensure!(response.status < 500, "{}", response.body);
                        Ok(response)
                    })
                    .await
                };
                submit(format!("transfer-{}", self.count)).await?.expect_status(201, "recording a payout")?;
                submit(format!("again-{}", self.count)).await?.expect_status(412, "recording a payout twice")?;
                *self.paid.entry((index, currency)).or_default() += amount;
                self.count += 1;
            }
        }
        Ok(())
    }

    pub fn total(&self, currency: &str) -> i64 {
        self.paid.iter().filter(|((_, of), _)| *of == currency).map(|(_, amount)| amount).sum()
    }

    /// Checks what the operator owes. For direct charges that is nothing.
    pub async fn check_balances(&self, creators: &[Creator], expected: &Expected) -> Result<()> {
        for (key @ (index, currency), totals) in expected {
            let creator = &creators[*index];
            let earnings = statements::current(&creator.shop).await?;
            let shown = balance(&earnings, currency);
            if creator.account.is_some() {
                ensure!(shown.is_null(), "the operator owes nothing for direct charges: {earnings}");
                continue;
            }
            let paid = self.paid.get(key).copied().unwrap_or(0);
            let fields = ["earned", "paid_out", "owed", "pending_refunds", "open_disputes"];
            let values = [totals.net(), paid, totals.net() - paid, 0, totals.open_disputes as i64];
            ensure!(
                fields.map(|field| shown[field].as_i64()) == values.map(Some),
                "{fields:?} are {values:?}: {shown}"
            );
        }
        Ok(())
    }
}

/// Null if there is none.
fn balance<'a>(earnings: &'a Value, currency: &str) -> &'a Value {
    let mut balances = earnings["balances"].as_array().into_iter().flatten();
    balances.find(|balance| balance["currency"] == currency).unwrap_or(&Value::Null)
}

//! Creators who connect their own accounts at the mock gateway.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::gateway::Gateway;
use crate::workload::shop::Shop;

impl Shop {
    /// Starts or continues the creator's onboarding, and returns its link.
    pub async fn onboarding_link(&self, country: &str) -> Result<String> {
        let body = json!({ "country": country });
        let send = async |url: String| self.api.post_once(&url, Some(&self.creator), body.clone()).await;
        let response = self.until_decided("/v1/me/seller/onboarding", send).await?.expect_status(200, "onboarding")?;
        response.body["url"].as_str().map(str::to_owned).context("an onboarding has a link")
    }

    /// Completes the creator's onboarding, and returns the id of the connected account.
    pub async fn connect(&self, gateway: &Gateway, country: &str) -> Result<String> {
        let link = self.onboarding_link(country).await?;
        gateway.complete_onboarding(&link)?;
        let payments = self.refresh_seller_payments().await?;
        ensure!(payments["account"]["status"] == "active", "after the onboarding: {payments}");
        gateway.account_of_link(&link)
    }

    /// How the creator is paid, after the shop has read the account at the gateway.
    pub async fn refresh_seller_payments(&self) -> Result<Value> {
        let send = async |url: String| self.api.post_once(&url, Some(&self.creator), json!({})).await;
        let response = self.until_decided("/v1/me/seller/payments/refresh", send).await?;
        Ok(response.expect_status(200, "reading the account")?.body)
    }
}

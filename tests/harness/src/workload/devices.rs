//! Followers whose browsers take alerts.

use std::future::ready;

use anyhow::Result;
use futures_util::{StreamExt, TryStreamExt, stream};

use crate::cluster::STATE_TIMEOUT;
use crate::push_service::{PushService, TestDevice};
use crate::wait;
use crate::workload::bulk_accounts::ImportedAccount;
use crate::workload::shop::Shop;

/// Concurrent accounts.
const CONCURRENCY: usize = 64;

/// Subscribes a device of the service for each account, which was imported with its password.
pub async fn subscribe(shop: &Shop, service: &PushService, people: &[ImportedAccount]) -> Result<Vec<TestDevice>> {
    let devices = service.devices(people.len());
    let subscriptions = people.iter().zip(&devices).enumerate().map(|(number, (person, device))| async move {
        let node = &shop.urls[number % shop.urls.len()];
        wait::until("a device to be subscribed", STATE_TIMEOUT, async || {
            let account = shop.api.sign_in(node, &person.name).await?;
            let url = format!("{node}/v1/me/push_subscriptions");
            let answer = shop.api.put(&url, &account, device.subscription()).await?;
            answer.expect_status(204, "subscribing a device").map(drop)
        })
        .await
    });
    stream::iter(subscriptions).buffer_unordered(CONCURRENCY).try_for_each(|()| ready(Ok(()))).await?;
    Ok(devices)
}

//! The self-test of payments: Stripe's calls, and then the events that they should have caused at this node.

use std::time::Duration;

use livedrop_config::SellerPayment;
use livedrop_payments::stripe::self_test::{self, Plan};
use livedrop_proto::rest::doctor::{Finding, FindingStatus, SelfTestKeys, SelfTestReport};

use super::finding::Check;
use super::{Doctor, WebhookKind};

const EVENT_POLLS: u32 = 80;
const EVENT_POLL_INTERVAL: Duration = Duration::from_millis(250);

impl Doctor {
    /// Tries payments in Stripe's test mode, with these keys or the node's own. One test runs at a time.
    pub async fn self_test(&self, keys: SelfTestKeys) -> SelfTestReport {
        let _only_one = self.self_testing.lock().await;
        let (payments, sellers) = (&self.config.payments, &self.config.sellers);
        let uses_connect = sellers.payment == SellerPayment::Connect;
        let has_own_keys = keys.secret_key.is_none() || keys.secret_key == self.stripe.key;
        let own_publishable_key = has_own_keys.then(|| payments.stripe_publishable_key.clone());
        let plan = Plan {
            stripe_url: payments.stripe_url.clone(),
            secret_key: keys.secret_key.or_else(|| self.stripe.key.clone()).unwrap_or_default(),
            publishable_key: keys.publishable_key.or(own_publishable_key).unwrap_or_default(),
            public_url: self.parts.public_url.clone(),
            connect_country: sellers.countries.first().filter(|_| uses_connect).and_then(|code| code.parse().ok()),
        };
        let kinds = [WebhookKind::Shop, WebhookKind::Connect];
        let before = kinds.map(|kind| self.stripe.webhook(kind).counts());
        let report = Box::pin(self_test::run(&plan)).await;
        let expects_own_events = !uses_connect || self.stripe.webhook(WebhookKind::Shop).has_file;
        let is_due = [report.has_charged_shop && expects_own_events, report.has_charged_creator];
        let mut steps = report.steps;
        for ((kind, before), _) in kinds.into_iter().zip(before).zip(is_due).filter(|(_, is_due)| *is_due) {
            let mut step = match has_own_keys {
                true => self.await_event(kind, before).await,
                false => Check::Webhook.skipped("The node's webhook secrets are not for these keys."),
            };
            if kind == WebhookKind::Connect {
                step.check = "connect_webhook".to_owned();
                step.title = "Connect webhook".to_owned();
            }
            steps.push(step);
        }
        let status = steps.iter().map(|step| step.status).fold(FindingStatus::Ok, Ord::max);
        SelfTestReport::builder().status(status).steps(steps).build()
    }

    /// `before` has the numbers of matching and other signatures before the test's payments.
    async fn await_event(&self, kind: WebhookKind, before: (u64, u64)) -> Finding {
        let (check, setup) = (Check::Webhook, self.stripe.webhook(kind));
        let url = format!("{}{}", self.parts.public_url, kind.path());
        let advice =
            format!("Put the endpoint's signing secret (whsec_…) into {}, and restart the node.", kind.option());
        if !setup.has_file {
            return check.warning(format!("{} is not set, so events are rejected.", kind.option()), advice);
        }
        for _ in 0..EVENT_POLLS {
            let (matching, others) = setup.counts();
            if matching > before.0 {
                return check.ok(format!("An event has reached {}, and its signature matches.", kind.path()));
            }
            if others > before.1 {
                return check.error(format!("Events reach {}, but match no secret.", kind.path()), advice);
            }
            tokio::time::sleep(EVENT_POLL_INTERVAL).await;
        }
        check.error(
            format!("No event has reached this node within {} seconds.", (EVENT_POLL_INTERVAL * EVENT_POLLS).as_secs()),
            format!("Add {url} as a webhook endpoint in Stripe's test mode, or see its deliveries there."),
        )
    }
}

//! A seller from application to takedown, in a real browser. The test is in `tests/browser/cluster/sellers.spec.js`.

use anyhow::Result;
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external::{Trial, external_test};

use super::browser;

const TEST: &str = "a_seller_is_approved_sells_and_is_taken_down_after_a_report";

pub fn tests() -> Vec<Trial> {
    vec![external_test(TEST, browser::missing_requirement(), || async {
        // Only a demo's pages offer the sandbox's cards.
        let options = Options::of(1)
            .set("http", "demo_sign_ins", true)
            .set_text("sellers", "approval", "required")
            .set_text("sellers", "payment", "connect")
            .set("sellers", "countries", r#"["DE"]"#)
            .set("sellers", "fee_percent", 5);
        Cluster::with(options, run).await.unwrap();
    })]
}

async fn run(cluster: &mut Cluster) -> Result<()> {
    let (api, url) = (Api::new()?, cluster.url(1));
    for name in ["applicant", "buyer"] {
        api.register(url, name, "buyer").await?;
    }
    let operator = api.open_account(url, "operator", "buyer").await?;
    cluster.operate(&["--yes", "account", "role", &operator.id, "operator"])?;
    browser::run("a seller is approved, sells, and is taken down after a report", cluster.urls(), |command| {
        for name in ["applicant", "buyer", "operator"] {
            command.env(name.to_uppercase(), format!("{name}@example.com"));
        }
    })
    .await
}

//! Lints the OpenAPI document of a node with the recommended rules of the two most common linters. Disabled rules are
//! listed in `tests/tools/openapi`, with reasons.

use std::path::Path;
use std::process::Command;

use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external::{Trial, external_test, tools};

use super::package::successful_output;

const RULES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tools/openapi");

pub fn tests() -> Vec<Trial> {
    vec![external_test("the_openapi_document_passes_the_recommended_rules", lacks(), recommended_rules)]
}

fn lacks() -> Option<String> {
    let is_there = tools("openapi").join("versions").is_file();
    (!is_there).then(|| "Redocly and Spectral are not installed; `scripts/set-up openapi` does it".to_owned())
}

async fn recommended_rules() {
    let read = async |cluster: &mut Cluster| {
        let answer = Api::new()?.get(&format!("{}/openapi.json", cluster.url(1)), None).await?;
        anyhow::Ok(answer.expect_status(200, "reading the document")?.body)
    };
    let document = Cluster::with(Options::of(1), read).await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("openapi.json");
    std::fs::write(&file, document.to_string()).unwrap();
    let programs = tools("openapi").join("node_modules/.bin");
    let rules = |name: &str| Path::new(RULES).join(name);

    let mut redocly = Command::new(programs.join("redocly"));
    redocly.env("REDOCLY_TELEMETRY", "off").env("REDOCLY_SUPPRESS_UPDATE_NOTICE", "true");
    redocly.arg("lint").arg(&file).arg("--config").arg(rules("redocly.yaml"));
    let mut spectral = Command::new(programs.join("spectral"));
    spectral.arg("lint").arg(&file).arg("--ruleset").arg(rules("spectral.yaml")).args(["--fail-severity", "warn"]);
    std::thread::scope(|threads| {
        threads.spawn(|| successful_output(redocly.output()));
        successful_output(spectral.output());
    });
}

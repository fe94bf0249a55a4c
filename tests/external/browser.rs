//! Runs the Playwright tests of `tests/browser`. Each one in `demo` gets a new demo cluster of three nodes here. Those
//! in `cluster` are run by the Rust tests that prepare their clusters.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Result, ensure};
use livedrop_harness::api::PASSWORD;
use livedrop_harness::cluster::{Demo, Ports};
use livedrop_harness::external::{Trial, external_test, is_installed, tools};

const SPECS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/browser");
const PLAYWRIGHT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../scripts/playwright");
/// In Playwright's report if the browser ended before the test could use it.
const LAUNCH_FAILED: &str = "Error: browserType.launch: Target page, context or browser has been closed";

/// A page of the operator's, which every other page links to.
const TERMS: &str = "# Terms\n\nA sale is **final** once it is paid.\n\n- Parcels leave within a week.\n- Questions are \
                     answered [here](https://example.com/help).\n";

pub fn tests() -> Vec<Trial> {
    let missing = missing_requirement();
    let trial = |title: String| {
        external_test(&format!("browser::{}", identifier(&title)), missing.clone(), || async move {
            run_with_demo(&title).await.unwrap();
        })
    };
    demo_titles().into_iter().map(trial).collect()
}

/// The titles of the tests in `demo`. They are read from the files, so that listing them needs no Playwright.
fn demo_titles() -> Vec<String> {
    let mut titles = Vec::new();
    for entry in fs::read_dir(Path::new(SPECS).join("demo")).unwrap() {
        let path = entry.unwrap().path();
        if !path.to_string_lossy().ends_with(".spec.js") {
            continue;
        }
        for line in fs::read_to_string(&path).unwrap().lines() {
            let Some(arguments) = line.trim_start().strip_prefix("test(") else { continue };
            let (title, _) = arguments
                .strip_prefix('"')
                .and_then(|rest| rest.split_once('"'))
                .unwrap_or_else(|| panic!("{}: a title must be a plain string after `test(`: {line}", path.display()));
            titles.push(title.to_owned());
        }
    }
    titles.sort();
    titles
}

fn identifier(title: &str) -> String {
    let words = title.split(|character: char| !character.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("_").to_lowercase()
}

pub fn missing_requirement() -> Option<String> {
    let missing: Vec<&str> = ["chromium", "node"].into_iter().filter(|name| !is_installed(name)).collect();
    if !missing.is_empty() {
        return Some(format!("{} is not installed; `scripts/set-up browser` does it where apt is", missing.join(", ")));
    }
    let folder = tools("browser");
    let is_complete = folder.join("versions").is_file() && folder.join("node_modules/@playwright/test").is_dir();
    (!is_complete).then(|| "Playwright Test is not installed; `scripts/set-up browser` does it".to_owned())
}

async fn run_with_demo(title: &str) -> Result<()> {
    let folder = tempfile::Builder::new().prefix("livedrop-browser-").tempdir()?;
    let pages = folder.path().join("pages");
    fs::create_dir(&pages)?;
    fs::write(pages.join("10-terms.md"), TERMS)?;

    let ports = Ports::reserve(Demo::PORTS)?;
    let data = folder.path().join("shop");
    let mut command = Demo::command(&data, Some(&ports))?;
    command.env("LIVEDROP_SHOP__PAGES", &pages);
    let mut demo = Demo::run(command)?;
    demo.wait_line("ready")?;

    let urls: Vec<String> = (0..3).map(|index| format!("http://127.0.0.1:{}", ports.port(index))).collect();
    run_spec("demo", title, &urls, |command| {
        command.env("DEMO", &data);
    })
    .await
}

/// Runs the test of `tests/browser/cluster` with this title against the nodes at `urls`. `set_variables` adds what the
/// test reads from its environment, besides the common password.
pub async fn run(title: &str, urls: &[String], set_variables: impl FnOnce(&mut Command)) -> Result<()> {
    run_spec("cluster", title, urls, |command| set_variables(command.env("PASSWORD", PASSWORD))).await
}

/// Playwright also fails if no test has the title.
async fn run_spec(folder: &str, title: &str, urls: &[String], set_variables: impl FnOnce(&mut Command)) -> Result<()> {
    // Playwright empties its output folder, so concurrent runs cannot share one.
    let mut artifacts = tempfile::Builder::new().prefix("livedrop-playwright-").tempdir()?;
    let mut command = Command::new(PLAYWRIGHT);
    command.arg(format!("browser/{folder}/")).arg("--grep").arg(title_pattern(title));
    command.arg("--output").arg(artifacts.path());
    set_variables(command.env("NODES", urls.join(" ")));
    let mut command = tokio::process::Command::from(command);
    let mut output = command.kill_on_drop(true).output().await?;
    // Chromium now and then crashes while it starts. The test has then not sent anything to the nodes.
    if !output.status.success() && String::from_utf8_lossy(&output.stdout).contains(LAUNCH_FAILED) {
        eprintln!("the browser did not start, and is started once more");
        output = command.output().await?;
    }
    // The report of a failure names screenshots in this folder.
    artifacts.disable_cleanup(!output.status.success());
    ensure!(
        output.status.success(),
        "\"{title}\" failed in the browser\n{}{}",
        String::from_utf8_lossy(&output.stdout),
        String::from_utf8_lossy(&output.stderr)
    );
    Ok(())
}

/// A regular expression for exactly this title, which Playwright matches after the name of the file.
fn title_pattern(title: &str) -> String {
    let mut pattern = String::from(r"\.spec\.js +");
    for character in title.chars() {
        if character.is_ascii_punctuation() {
            pattern.push('\\');
        }
        pattern.push(character);
    }
    pattern + "$"
}

//! Runs the Playwright tests of `tests/browser`. Those in `demo` share one run of Playwright and its browser, and each
//! gets a new demo cluster of three nodes. Those in `cluster` are run by the Rust tests that prepare their clusters.

use std::net::Ipv4Addr;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::PASSWORD;
use livedrop_harness::cluster::{Demo, Ports};
use livedrop_harness::external::{Trial, external_test, is_installed, tools};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpListener;

const PLAYWRIGHT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../scripts/playwright");

/// A page of the operator's, which every other page links to.
const TERMS: &str = "# Terms\n\nA sale is **final** once it is paid.\n\n- Parcels leave within a week.\n- Questions are \
                     answered [here](https://example.com/help).\n";

pub fn tests() -> Vec<Trial> {
    vec![
        external_test("browser::demo", missing_requirement(), || async { run_demo_specs().await.unwrap() }),
        external_test("browser::webkit", missing_for_webkit(), || async { run_webkit_specs().await.unwrap() }),
    ]
}

fn missing_for_webkit() -> Option<String> {
    match ["WebKitWebDriver", "Xvfb"].into_iter().find(|name| !is_installed(name)) {
        Some(name) => Some(format!("{name} is not installed; `scripts/set-up webkit` does it where apt is")),
        None => missing_requirement(),
    }
}

async fn run_webkit_specs() -> Result<()> {
    let folder = tempfile::Builder::new().prefix("livedrop-webkit-").tempdir()?;
    let ports = Ports::reserve(Demo::PORTS)?;
    let driver_ports = Ports::reserve(1)?;
    let mut demo = Demo::run(Demo::command(&folder.path().join("shop"), Some(&ports))?)?;
    demo.wait_line("ready")?;

    let mut command = playwright("webkit", &[format!("http://127.0.0.1:{}", ports.port(0))]);
    command.env("WEBDRIVER_PORT", driver_ports.port(0).to_string());
    run_playwright(command).await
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

/// `BROWSER_TEST` selects tests by a regular expression for their file or title.
async fn run_demo_specs() -> Result<()> {
    let folder = tempfile::Builder::new().prefix("livedrop-browser-").tempdir()?;
    let data = folder.path().join("shop");
    let pages = folder.path().join("pages");
    fs::create_dir(&pages)?;
    fs::write(pages.join("10-terms.md"), TERMS)?;

    let ports = Ports::reserve(Demo::PORTS)?;
    let urls: Vec<String> = (0..3).map(|index| format!("http://127.0.0.1:{}", ports.port(index))).collect();
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let mut command = playwright("demo", &urls);
    command.env("DEMO", &data).env("DEMO_STARTER_PORT", listener.local_addr()?.port().to_string());
    if let Some(pattern) = env::var_os("BROWSER_TEST") {
        command.arg("--grep").arg(pattern);
    }
    tokio::select! {
        result = run_playwright(command) => {
            result.context("to repeat one test: BROWSER_TEST='its title' cargo nextest run browser::demo")
        }
        result = serve_demos(&listener, &ports, &data, &pages) => result,
    }
}

/// Runs a new demo for as long as each connection is open, so it also stops if a worker of Playwright crashes. The next
/// one starts only after that, and can have the same ports. The client is the fixture `demo` in `support/fixtures.js`.
async fn serve_demos(listener: &TcpListener, ports: &Ports, data: &Path, pages: &Path) -> Result<()> {
    loop {
        let (mut test, _) = listener.accept().await?;
        let demo = start_demo(ports, data, pages);
        let status = match &demo {
            Ok(_) => "ready\n".to_owned(),
            Err(error) => format!("{error:#}").replace('\n', " ") + "\n",
        };
        if test.write_all(status.as_bytes()).await.is_ok() {
            // An error also means that the test has ended.
            let _ = test.read_to_end(&mut Vec::new()).await;
        }
        drop(demo);
    }
}

fn start_demo(ports: &Ports, data: &Path, pages: &Path) -> Result<Demo> {
    if data.exists() {
        fs::remove_dir_all(data)?;
    }
    let mut command = Demo::command(data, Some(ports))?;
    command.env("LIVEDROP_SHOP__PAGES", pages);
    let mut demo = Demo::run(command)?;
    demo.wait_line("ready")?;
    Ok(demo)
}

/// Runs the test of `tests/browser/cluster` with this title against the nodes at `urls`. `set_variables` adds what the
/// test reads from its environment, besides the common password.
pub async fn run(title: &str, urls: &[String], set_variables: impl FnOnce(&mut Command)) -> Result<()> {
    let mut command = playwright("cluster", urls);
    command.arg("--grep").arg(title_pattern(title));
    set_variables(command.env("PASSWORD", PASSWORD));
    run_playwright(command).await.with_context(|| format!("\"{title}\" failed in the browser"))
}

/// The command that runs the specs in a folder of `tests/browser`.
fn playwright(folder: &str, urls: &[String]) -> Command {
    let mut command = Command::new(PLAYWRIGHT);
    command.arg(format!("browser/{folder}/")).env("NODES", urls.join(" "));
    command
}

/// Playwright also fails if no test is selected. Its report is not buffered here, so a run that is killed has one too.
async fn run_playwright(mut command: Command) -> Result<()> {
    // Playwright empties its output folder, so concurrent runs cannot share one.
    let mut artifacts = tempfile::Builder::new().prefix("livedrop-playwright-").tempdir()?;
    command.arg("--output").arg(artifacts.path());
    let status = tokio::process::Command::from(command).kill_on_drop(true).status().await?;
    // The report of a failure names screenshots in this folder.
    artifacts.disable_cleanup(!status.success());
    ensure!(status.success(), "Playwright failed ({status}); its report is in the standard output");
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

//! Tests of the web pages in a real browser, with a demo cluster of three real nodes. The tests are scripts in
//! `tests/browser`, one for each part of the shop.

use std::process::{Command, Output, Stdio};
use std::sync::{Arc, OnceLock};

use anyhow::{Result, ensure};
use livedrop_harness::api::PASSWORD;
use livedrop_harness::cluster::{Demo, Ports};
use livedrop_harness::external::{Trial, external_test, is_installed, tools};

/// These have limits for times, so they do not run beside the many clusters that the others share the machine with.
const MEASURING: [&str; 2] = ["a_sell_out_is_seen_in_another_window_within_two_seconds", "a_countdown_opens_the_drop"];

/// In this order: later ones depend on the data of earlier ones.
const STORIES: [&str; 13] = [
    "a_new_buyer_buys",
    "a_countdown_opens_the_drop_though_the_page_could_not_connect",
    "the_buying_path_works_without_scripts",
    "a_creator_makes_a_drop_and_watches_it_sell",
    "an_operator_transfers_the_leader",
    "every_chat_shows_the_shop",
    "an_order_ends_right_though_the_leader_is_killed_during_checkout",
    "nothing_is_wider_than_the_screen",
    "every_page_is_accessible_small_and_of_this_node",
    "every_language_buys_on_a_phone",
    "a_failed_search_is_followed_by_a_good_one",
    "a_language_is_chosen_after_a_search",
    "the_first_paint_is_measured_as_visitors_have_it",
];

pub fn tests() -> Vec<Trial> {
    [with_one_demo("alone", &MEASURING), with_one_demo("demo", &STORIES)].into_iter().flatten().collect()
}

fn with_one_demo(module: &str, names: &[&'static str]) -> Vec<Trial> {
    let lacks = missing_requirement();
    // Listing the tests does not start a cluster.
    let fixture = Arc::new(OnceLock::new());
    let browser_test = |name: &'static str| {
        let fixture: Arc<OnceLock<Fixture>> = fixture.clone();
        external_test(&format!("{module}::{name}"), lacks.clone(), move || async move {
            fixture.get_or_init(Fixture::start).run(name)
        })
    };
    names.iter().copied().map(browser_test).collect()
}

pub fn missing_requirement() -> Option<String> {
    let missing: Vec<&str> = ["chromium", "node"].into_iter().filter(|name| !is_installed(name)).collect();
    match (missing.is_empty(), tools("browser").join("versions").is_file()) {
        (true, true) => None,
        (true, false) => Some("playwright-core is not installed; `scripts/set-up browser` does it".to_owned()),
        (false, _) => {
            Some(format!("{} is not installed; `scripts/set-up browser` does it where apt is", missing.join(", ")))
        }
    }
}

/// Runs one test in a browser, with the nodes at these URLs. A failure saves a screenshot. `set_variables` adds what the
/// test reads from its environment, besides the common password.
pub async fn run(name: &str, urls: &[String], set_variables: impl FnOnce(&mut Command)) -> Result<()> {
    let mut command = command(name, urls);
    set_variables(command.env("PASSWORD", PASSWORD));
    let child = tokio::process::Command::from(command).kill_on_drop(true).spawn()?;
    ensure_passed(name, &child.wait_with_output().await?)
}

fn ensure_passed(name: &str, output: &Output) -> Result<()> {
    ensure!(output.status.success(), "{name} failed in the browser\n{}", String::from_utf8_lossy(&output.stderr));
    Ok(())
}

fn command(name: &str, urls: &[String]) -> Command {
    let mut command = Command::new("node");
    command.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/browser/run.mjs")).arg(name);
    command.env("NODES", urls.join(" ")).env("BROWSER_TOOLS", tools("browser"));
    // The reason of a failure belongs to the failure, not between the lines of all tests.
    command.stderr(Stdio::piped());
    command
}

/// A page of the shop itself, which all others link to.
const TERMS: &str = "# Terms\n\nA sale is **final** once it is paid.\n\n- Parcels leave within a week.\n- Questions are \
                     answered [here](https://example.com/help).\n";

/// A demo in a folder of its own.
struct Fixture {
    _demo: Demo,
    folder: tempfile::TempDir,
    ports: Ports,
}

impl Fixture {
    fn start() -> Self {
        let folder = tempfile::Builder::new().prefix("livedrop-browser-").tempdir().unwrap();
        let (ports, pages) = (Ports::reserve(Demo::PORTS).unwrap(), folder.path().join("pages"));
        std::fs::create_dir(&pages).unwrap();
        std::fs::write(pages.join("10-terms.md"), TERMS).unwrap();
        let mut command = Demo::command(&folder.path().join("shop"), Some(&ports)).unwrap();
        command.env("LIVEDROP_SHOP__PAGES", &pages);
        let mut demo = Demo::run(command).unwrap();
        demo.wait_line("ready").unwrap();
        Fixture { _demo: demo, folder, ports }
    }

    fn run(&self, name: &str) {
        let urls: Vec<String> = (0..3).map(|place| format!("http://127.0.0.1:{}", self.ports.port(place))).collect();
        let child = command(name, &urls).env("DEMO", self.folder.path().join("shop")).spawn().unwrap();
        ensure_passed(name, &child.wait_with_output().unwrap()).unwrap();
    }
}

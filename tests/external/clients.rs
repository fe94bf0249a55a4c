//! Clients in other languages, which the usual generators make from the OpenAPI document of a node: they compile, and buy.
//! The programs that use them are in `tests/tools/clients`, and the storefront is taken from the integrator's guide.

use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use anyhow::Result;
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external::{Trial, external_test, is_installed, tools};

use super::package::successful_output;
use super::{browser, seed};

const TEST: &str = "generated_clients_in_typescript_and_python_buy";
const STOREFRONT_TEST: &str = "the_storefront_of_the_guide_compiles_and_sells";
const GUIDE: &str = include_str!("../../docs/integrators/README.md");
const TYPESCRIPT: &str = include_str!("../tools/clients/buy.ts");
const PYTHON: &str = include_str!("../tools/clients/buy.py");
/// What each program prints: both units of a drop, the code of the problem, and a unit that was bought by an API key.
const RESULTS: &str = "confirmed confirmed sold_out confirmed\n";

pub fn tests() -> Vec<Trial> {
    vec![
        external_test(TEST, lacks_generators(), clients_buy),
        external_test(STOREFRONT_TEST, lacks_generators().or_else(browser::missing_requirement), storefront_sells),
    ]
}

fn lacks_generators() -> Option<String> {
    let has_python = tools("openapi-python-client").join("bin/python").is_file();
    let are_there = is_installed("node") && tools("clients").join("versions").is_file() && has_python;
    (!are_there).then(|| "the generators of clients are not installed; `scripts/set-up clients` does it".to_owned())
}

async fn clients_buy() {
    check_documented_python();
    Cluster::with(Options::of(1), generate_and_buy).await.unwrap();
}

/// The first example in a language under a heading of the guide.
fn example(heading: &str, language: &str) -> &'static str {
    let (_, section) = GUIDE.split_once(&format!("## {heading}\n")).unwrap();
    let (_, rest) = section.split_once(&format!("```{language}\n")).unwrap();
    rest.split_once("```\n").unwrap().0
}

/// The example that people copy from the guide consists of lines of the program.
fn check_documented_python() {
    let lines: Vec<&str> = PYTHON.lines().map(str::trim).collect();
    for line in example("Clients in other languages", "python").lines().filter(|line| !line.contains("import")) {
        assert!(lines.contains(&line.trim()), "the program that buys has no line {line:?}");
    }
}

async fn storefront_sells() {
    let seed = seed(STOREFRONT_TEST).seed();
    // Only a demo's pages offer pretend cards.
    let options = Options::of(1).set("http", "demo_sign_ins", true);
    Cluster::with(options, async |cluster: &mut Cluster| build_and_visit(cluster, seed).await).await.unwrap();
}

/// The test in the browser is `tests/browser/cluster/storefront.spec.js`.
async fn build_and_visit(cluster: &mut Cluster, seed: u64) -> Result<()> {
    let api = Api::new()?;
    let url = cluster.url(1);
    let folder = tempfile::tempdir()?;
    let write = |name: &str, content: &[u8]| std::fs::write(folder.path().join(name), content);
    write("openapi.json", &api.get_bytes(&format!("{url}/openapi.json")).await?)?;
    write("index.html", example("Your own storefront", "html").as_bytes())?;
    write("storefront.ts", example("Your own storefront", "ts").as_bytes())?;
    symlink(tools("clients").join("node_modules"), folder.path().join("node_modules"))?;
    // These are the guide's commands, with the tools that are installed already.
    for line in example("Your own storefront", "sh").lines().filter_map(|line| line.strip_prefix("npx ")) {
        let mut words = line.split(' ');
        let mut command = Command::new(folder.path().join("node_modules/.bin").join(words.next().unwrap()));
        successful_output(command.args(words).current_dir(folder.path()).output());
    }
    let creator = format!("creator-{seed}");
    api.open_account(url, &creator, "creator").await?;
    let title = "the guide's storefront enters, fills a cart and hands over to the checkout";
    browser::run(title, cluster.urls(), |command| {
        command.env("STOREFRONT", folder.path()).env("CREATOR", format!("{creator}@example.com"));
        command.env("VISITOR", format!("visitor-{seed}@example.com"));
    })
    .await
}

async fn generate_and_buy(cluster: &mut Cluster) -> Result<()> {
    let (url, folder) = (cluster.url(1), tempfile::tempdir()?);
    let document = Api::new()?.get_bytes(&format!("{url}/openapi.json")).await?;
    let write = |name: &str, content: &[u8]| std::fs::write(folder.path().join(name), content);
    write("openapi.json", &document)?;

    let (modules, programs) = (tools("clients").join("node_modules"), tools("openapi-python-client").join("bin"));
    // The Python generator looks there for what tidies its files.
    let path = format!("{}:{}", programs.display(), std::env::var("PATH")?);
    symlink(&modules, folder.path().join("node_modules"))?;
    write("package.json", br#"{ "type": "module" }"#)?;
    write("buy.ts", TYPESCRIPT.as_bytes())?;
    write("buy.py", PYTHON.as_bytes())?;
    // As if the client that is made below were installed.
    symlink("live-drops-client/live_drops_client", folder.path().join("live_drops_client"))?;
    let run = |program: &Path, arguments: &[&str]| {
        let mut command = Command::new(program);
        successful_output(command.args(arguments).env("PATH", &path).current_dir(folder.path()).output())
    };
    let buy_in_typescript = || {
        run(&modules.join(".bin/openapi-typescript"), &["openapi.json", "--output", "livedrop.d.ts"]);
        run(&modules.join(".bin/tsc"), &["--strict", "--target", "es2022", "--module", "nodenext", "buy.ts"]);
        assert_eq!(run(Path::new("node"), &["buy.js", url]), RESULTS, "in TypeScript");
    };
    let buy_in_python = || {
        run(&programs.join("openapi-python-client"), &["generate", "--path", "openapi.json"]);
        run(&programs.join("python"), &["-m", "compileall", "-q", "live-drops-client"]);
        assert_eq!(run(&programs.join("python"), &["buy.py", url]), RESULTS, "in Python");
    };
    std::thread::scope(|threads| {
        threads.spawn(buy_in_typescript);
        buy_in_python();
    });
    Ok(())
}

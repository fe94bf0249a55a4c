//! Clients in other languages, which the usual generators make from the OpenAPI document of a node: they compile, and buy.
//! The programs that use them are in `tests/tools/clients`.

use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use anyhow::Result;
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::external::{Trial, external_test, is_installed, tools};
use livedrop_scenarios::sale;

use super::package::successful_output;

const TEST: &str = "generated_clients_in_typescript_and_python_buy";
const TYPESCRIPT: &str = include_str!("../tools/clients/buy.ts");
const PYTHON: &str = include_str!("../tools/clients/buy.py");
/// What each program prints: both units of a drop, the code of the problem, and a unit that was bought by an API key.
const RESULTS: &str = "confirmed confirmed sold_out confirmed\n";

pub fn tests() -> Vec<Trial> {
    vec![external_test(TEST, lacks_generators(), clients_buy)]
}

fn lacks_generators() -> Option<String> {
    let has_python = tools("openapi-python-client").join("bin/python").is_file();
    let are_there = is_installed("node") && tools("clients").join("versions").is_file() && has_python;
    (!are_there).then(|| "the generators of clients are not installed; `scripts/set-up clients` does it".to_owned())
}

async fn clients_buy() {
    check_documented("ts", TYPESCRIPT);
    check_documented("python", PYTHON);
    Cluster::with(Options::of(1), generate_and_buy).await.unwrap();
}

/// The examples that people copy from the documentation are lines of the programs.
fn check_documented(language: &str, program: &str) {
    let page = include_str!("../../docs/integrators.md");
    let (_, section) = page.split_once("## Clients in other languages\n").unwrap();
    let (_, example) = section.split_once(&format!("```{language}\n")).unwrap();
    let lines: Vec<&str> = program.lines().map(str::trim).collect();
    for line in example.lines().take_while(|line| *line != "```").filter(|line| !line.contains("import")) {
        assert!(lines.contains(&line.trim()), "the program that buys has no line {line:?}");
    }
}

async fn generate_and_buy(cluster: &mut Cluster) -> Result<()> {
    cluster.wait_state_version(sale::STATE_VERSION, STATE_TIMEOUT).await?;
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

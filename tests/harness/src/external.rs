//! Tests that need external programs. Where these are not installed, the tests are reported as ignored, with the
//! reason. `REQUIRE_TOOLS=1` makes them fail instead, and `REQUIRE_ALL=1` also fails what this machine cannot do.

use std::future::Future;
use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Mutex;

use anyhow::{Result, ensure};
use libtest_mimic::Arguments;
pub use libtest_mimic::Trial;

/// A line for each ignored test, with the reason.
static SKIPPED: Mutex<Vec<String>> = Mutex::new(Vec::new());

/// A test with its name, and the tool that it lacks, if there is one.
pub fn external_test<R: Future<Output = ()>>(
    name: &str,
    missing_tool: Option<String>,
    run: impl FnOnce() -> R + Send + 'static,
) -> Trial {
    privileged_test(name, missing_tool, None, run)
}

/// As [`external_test`], for a test that also needs what no installation can provide, such as root or namespaces.
pub fn privileged_test<R: Future<Output = ()>>(
    name: &str,
    missing_tool: Option<String>,
    missing_capability: Option<String>,
    run: impl FnOnce() -> R + Send + 'static,
) -> Trial {
    let missing_tool = missing_tool.filter(|_| !are_tools_required());
    let skipped = missing_tool.or(missing_capability.filter(|_| !is_all_required()));
    if let Some(reason) = &skipped {
        SKIPPED.lock().expect("no thread panics with it").push(format!("SKIPPED: {name}: {reason}"));
    }
    let run = move || {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
        runtime.block_on(Box::pin(run()));
        Ok(())
    };
    Trial::test(name, run).with_ignored_flag(skipped.is_some())
}

fn is_set(variable: &str) -> bool {
    std::env::var_os(variable).is_some_and(|value| !value.is_empty())
}

fn is_all_required() -> bool {
    is_set("REQUIRE_ALL")
}

fn are_tools_required() -> bool {
    is_set("REQUIRE_TOOLS") || is_all_required()
}

/// Reports a part of a test whose tool is not installed. Errors: `REQUIRE_TOOLS=1` or `REQUIRE_ALL=1` is set.
pub fn skip_without_tool(what: &str, why: &str) -> Result<()> {
    ensure!(!are_tools_required(), "{what}: {why}");
    skip(what, why)
}

/// Reports a part of a test that is not possible here. Errors: `REQUIRE_ALL=1` is set.
pub fn skip(what: &str, why: &str) -> Result<()> {
    ensure!(!is_all_required(), "{what}: {why}");
    // Not by `eprintln`, whose output is hidden when a test passes.
    Ok(writeln!(std::io::stderr(), "SKIPPED: {what}: {why}")?)
}

/// Runs the tests selected on the command line, one after another, and prints a summary.
pub fn run(mut tests: Vec<Trial>) -> ExitCode {
    // Test runners show no reason for a test that is ignored at run time. nextest is configured to show this output.
    let skipped = std::mem::take(&mut *SKIPPED.lock().expect("no thread panics with it"));
    if !skipped.is_empty() {
        tests.push(Trial::test("list_skipped_tests", move || {
            Ok(writeln!(std::io::stderr(), "{}", skipped.join("\n"))?)
        }));
    }
    let arguments = Arguments { test_threads: Some(1), ..Arguments::from_args() };
    libtest_mimic::run(&arguments, tests).exit_code()
}

/// Whether a program is in the search path.
pub fn is_installed(program: &str) -> bool {
    let path = std::env::var_os("PATH").unwrap_or_default();
    std::env::split_paths(&path).any(|folder| folder.join(program).is_file())
}

/// The folder into which `scripts/set-up NAME` installs programs.
pub fn tools(name: &str) -> PathBuf {
    let cache = std::env::var_os("XDG_CACHE_HOME").map(PathBuf::from);
    let cache = cache.or_else(|| Some(PathBuf::from(std::env::var_os("HOME")?).join(".cache")));
    cache.unwrap_or_default().join("livedrop/tools").join(name)
}

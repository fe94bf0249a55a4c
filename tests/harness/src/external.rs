//! Tests that need external programs. Where these are not installed, the tests are reported as ignored, with the
//! reason. `REQUIRE_ALL=1` makes them fail instead.

use std::future::Future;
use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Result, ensure};
use libtest_mimic::Arguments;
pub use libtest_mimic::Trial;

/// A test with its name, and the missing requirement, if there is one.
pub fn external_test<R: Future<Output = ()>>(
    name: &str,
    missing_requirement: Option<String>,
    run: impl FnOnce() -> R + Send + 'static,
) -> Trial {
    let skipped = missing_requirement.filter(|_| !is_all_required());
    if let Some(why) = &skipped {
        eprintln!("==================== SKIPPED: {name}: {why} ====================");
    }
    let run = move || {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
        runtime.block_on(Box::pin(run()));
        Ok(())
    };
    Trial::test(name, run).with_ignored_flag(skipped.is_some())
}

fn is_all_required() -> bool {
    std::env::var_os("REQUIRE_ALL").is_some_and(|value| !value.is_empty())
}

/// Reports a part of a test that is not possible here. Errors: `REQUIRE_ALL=1` is set.
pub fn skip(what: &str, why: &str) -> Result<()> {
    ensure!(!is_all_required(), "{what}: {why}");
    // Not by `eprintln`, whose output is hidden when a test passes.
    Ok(writeln!(std::io::stderr(), "==================== SKIPPED: {what}: {why} ====================")?)
}

/// Runs the tests selected on the command line, one after another, and prints a summary.
pub fn run(tests: Vec<Trial>) -> ExitCode {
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

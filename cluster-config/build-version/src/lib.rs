//! The version of a binary, with the commit that it was built from.
//!
//! This is a macro because a build script belongs to a whole package: each commit would recompile the package's library
//! and tests. The macro runs when a `main.rs` is compiled, which happens after any change to the binary's code, and
//! after `HEAD` has moved.

use std::path::{Path, PathBuf};
use std::process::Command;

use proc_macro::TokenStream;

/// `git archive` replaces this by the commit (see `.gitattributes`).
const ARCHIVED_COMMIT: &str = "$Format:%H$";
const COMMIT_DIGITS: usize = 8;

/// The version as a `&'static str`: `0.3.0+1a2b3c4d`, or `0.3.0+1a2b3c4d.modified` if tracked files differ from that
/// commit. Without Git the commit is taken from the variable `LIVEDROP_COMMIT` or from the source archive; if it is
/// unknown, the version is `0.3.0`.
#[proc_macro]
pub fn version(_: TokenStream) -> TokenStream {
    let package = PathBuf::from(std::env::var_os("CARGO_MANIFEST_DIR").unwrap_or_default());
    let workspace = package.ancestors().find(|folder| folder.join("Cargo.lock").is_file());
    // A source archive may have been unpacked inside another project's repository.
    let checkout = workspace.filter(|folder| folder.join(".git").exists());
    let build = checkout
        .and_then(describe_checkout)
        .or_else(|| abbreviate(&std::env::var("LIVEDROP_COMMIT").ok()?))
        .or_else(|| abbreviate(ARCHIVED_COMMIT));
    let suffix = build.map(|build| format!("+{build}")).unwrap_or_default();
    // Cargo compiles the caller again when a file or variable that it includes has changed.
    let files = checkout.map(files_of_head).unwrap_or_default();
    let includes: String = files.iter().map(|file| format!("let _ = include_bytes!({file:?});")).collect();
    let code = format!(
        r#"{{ {includes} let _ = option_env!("LIVEDROP_COMMIT"); concat!(env!("CARGO_PKG_VERSION"), {suffix:?}) }}"#
    );
    code.parse().expect("the code is a block expression")
}

fn describe_checkout(checkout: &Path) -> Option<String> {
    let commit = abbreviate(&git(checkout, &["rev-parse", "HEAD"])?)?;
    let changes = git(checkout, &["status", "--porcelain", "--untracked-files=no"])?;
    Some(if changes.is_empty() { commit } else { format!("{commit}.modified") })
}

/// `None` if the text is no commit id.
fn abbreviate(commit: &str) -> Option<String> {
    let is_commit = !commit.is_empty() && commit.bytes().all(|digit| digit.is_ascii_hexdigit());
    is_commit.then(|| commit.chars().take(COMMIT_DIGITS).collect())
}

/// The files of which at least one changes when `HEAD` moves.
fn files_of_head(checkout: &Path) -> Vec<String> {
    let branch = git(checkout, &["symbolic-ref", "--quiet", "HEAD"]);
    let names = ["HEAD", "logs/HEAD", "reftable/tables.list"].into_iter().chain(branch.as_deref());
    let files = names.filter_map(|name| Some(checkout.join(git(checkout, &["rev-parse", "--git-path", name])?)));
    files.filter(|file| file.is_file()).filter_map(|file| file.into_os_string().into_string().ok()).collect()
}

/// The output of a command; `None` if it fails or Git is not installed.
fn git(checkout: &Path, arguments: &[&str]) -> Option<String> {
    // Otherwise `git status` locks the index, and a commit at the same moment fails.
    let output = Command::new("git").arg("--no-optional-locks").args(arguments).current_dir(checkout).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

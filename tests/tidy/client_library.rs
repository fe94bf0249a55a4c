//! What a program compiles that uses the client without `livedropctl`.

use std::process::Command;

use super::source::top;

/// The crates of the command line and of the spreadsheet reader.
const ONLY_FOR_LIVEDROPCTL: [&str; 10] = [
    "calamine",
    "clap",
    "comfy-table",
    "csv",
    "html5gum",
    "indicatif",
    "livedrop-config",
    "livedrop-spreadsheets",
    "quick-xml",
    "zip",
];

/// Those of them that the client depends on with these flags, directly or not.
fn compiled_with(flags: &[&str]) -> Vec<&'static str> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["tree", "--frozen", "--package", "livedrop-client", "--edges", "normal", "--prefix", "none"]);
    let output = cargo.args(flags).current_dir(top()).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));

    let tree = String::from_utf8(output.stdout).unwrap();
    let names: Vec<&str> = tree.lines().filter_map(|line| line.split(' ').next()).collect();
    ONLY_FOR_LIVEDROPCTL.into_iter().filter(|name| names.contains(name)).collect()
}

#[test]
fn the_client_library_has_no_command_line_and_no_spreadsheet_reader() {
    assert!(compiled_with(&[]).contains(&"clap"), "the tree is not understood");
    let unwanted = compiled_with(&["--no-default-features"]);
    assert!(unwanted.is_empty(), "these belong behind the feature `cli`: {unwanted:?}");
}

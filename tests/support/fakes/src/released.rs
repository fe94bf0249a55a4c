//! Compares the current interfaces with those of the last release, see `tests/contract`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Separates an item from a required input. All other lines list items.
pub const NEEDS: &str = " needs ";

/// One line per item.
pub type Lines = BTreeSet<String>;

/// `tests/contract`. Tests run in the folder of their package, which is that one or lies beside it.
fn folder() -> &'static Path {
    Path::new("../contract")
}

/// This file of the last release.
#[track_caller]
pub fn path(file: &str) -> PathBuf {
    let releases = std::fs::read_dir(folder()).unwrap().map(|release| release.unwrap().path().join(file));
    let paths: Vec<PathBuf> = releases.filter(|path| path.is_file()).collect();
    let [path] = &paths[..] else { panic!("exactly one release must have {file}: {paths:?}") };
    path.clone()
}

/// The release that `UPDATE_RELEASED` names.
fn recorded_version() -> Option<String> {
    std::env::var("UPDATE_RELEASED").ok().filter(|version| !version.is_empty())
}

fn lines_of(text: &str) -> Lines {
    text.lines().map(str::to_owned).collect()
}

/// Writes a file of the release that `UPDATE_RELEASED` names, unless that release has it already.
pub fn record(file: &str, text: &str) {
    let Some(version) = recorded_version() else { return };
    assert!(version.split('.').count() == 3, "UPDATE_RELEASED names a version, such as 0.3.0");
    let release = folder().join(version);
    std::fs::create_dir_all(&release).unwrap();
    if !release.join(file).exists() {
        std::fs::write(release.join(file), text).unwrap();
    }
}

/// Fails if an item in this file of the release is no longer offered.
#[track_caller]
pub fn keeps(file: &str, offered: &Lines) {
    record(file, &offered.iter().flat_map(|line| [line.as_str(), "\n"]).collect::<String>());
    let path = path(file);
    let released = lines_of(&std::fs::read_to_string(&path).unwrap());
    hold(&path, &broken(&released, offered));
}

/// One item for each column in the first line of a CSV file, with its position.
pub fn columns(export: &str, table: &str) -> Lines {
    let names = table.trim_start_matches('\u{feff}').lines().next().expect("the first line has the names").split(',');
    names.enumerate().map(|(index, name)| format!("{export}, {:02}: {name}", index + 1)).collect()
}

/// Fails if `broken` is not empty.
#[track_caller]
pub fn hold(file: &Path, broken: &[String]) {
    assert!(
        broken.is_empty(),
        "a release has offered what {} holds, and programs rely on it:\n{}",
        file.display(),
        broken.join("\n")
    );
}

/// Items that are gone, and inputs that were not required before.
pub fn broken(released: &Lines, offered: &Lines) -> Vec<String> {
    let gone = released.difference(offered).filter(|line| !line.contains(NEEDS)).map(|line| format!("gone: {line}"));
    let asked = offered.difference(released).filter(|line| {
        // New items may require anything.
        line.split_once(NEEDS).is_some_and(|(what, _)| released.contains(what))
    });
    gone.chain(asked.map(|line| format!("was not asked for: {line}"))).collect()
}

#[test]
fn additions_pass_and_losses_are_named() {
    let lines = |all: &[&str]| all.iter().map(|&line| line.to_owned()).collect::<Lines>();
    let released = lines(&["ctl buy", "ctl buy --key", "ctl buy <1>", "ctl buy needs <1>"]);
    let grown = lines(&["ctl buy", "ctl buy --key", "ctl buy --pay", "ctl buy <1>", "ctl sell", "ctl sell needs <1>"]);
    assert!(broken(&released, &grown).is_empty(), "something new, and something that may be left out now");
    assert_eq!(broken(&released, &lines(&["ctl buy", "ctl buy <1>"])), ["gone: ctl buy --key"]);
    let stricter = released.union(&lines(&["ctl buy needs --key"])).cloned().collect();
    assert_eq!(broken(&released, &stricter), ["was not asked for: ctl buy needs --key"]);
}

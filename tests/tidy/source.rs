//! The source files of the workspace.

use std::path::{Path, PathBuf};

/// A text file with its path relative to the workspace.
pub struct Source {
    pub path: String,
    pub text: String,
}

impl Source {
    /// A sample file, for testing a rule.
    pub fn sample(path: &str, text: &str) -> Self {
        Self { path: path.to_owned(), text: text.to_owned() }
    }

    pub fn is_rust(&self) -> bool {
        self.path.ends_with(".rs")
    }

    /// Whether the whole file is test code. The harness and the scenarios are libraries, and follow the rules for those.
    pub fn is_test(&self) -> bool {
        let in_library =
            ["tests/harness/", "tests/scenarios/"].iter().find_map(|folder| self.path.strip_prefix(folder));
        let test_name = |part: &str| matches!(part, "tests" | "tests.rs" | "testing.rs" | "examples" | "sample.rs");
        in_library.unwrap_or(&self.path).split('/').any(test_name)
    }

    /// The numbered lines without items that are for tests only.
    pub fn code(&self) -> impl Iterator<Item = (usize, &str)> {
        let lines = self.text.lines().enumerate().map(|(number, line)| (number + 1, line));
        let mut in_test = false;
        lines.filter(move |(_, line)| {
            in_test |= line.starts_with("#[cfg(test)]");
            let is_code = !in_test;
            in_test &= !ends_item(line);
            is_code
        })
    }

    /// The numbered lines of code without comments.
    pub fn statements(&self) -> impl Iterator<Item = (usize, &str)> {
        self.code().filter(|(_, line)| !line.trim_start().starts_with("//"))
    }

    pub fn finding(&self, line: usize, what: &str) -> String {
        format!("{}:{line}: {what}", self.path)
    }
}

/// Whether an item of a file ends with this line: only such lines are not indented.
fn ends_item(line: &str) -> bool {
    line.starts_with(|first: char| first.is_alphabetic() || "}])".contains(first)) && line.ends_with([';', '}'])
}

/// The root of the workspace. Tests run in the folder of their package; the build may have been in another checkout.
pub fn top() -> PathBuf {
    let package = std::env::current_dir().expect("there is a current folder");
    package.parent().expect("the package lies in the workspace").to_owned()
}

/// Every Rust file and every manifest.
pub fn every_file() -> Vec<Source> {
    let files = files_in("", &[".rs", "Cargo.toml"]);
    assert!(files.len() > 50, "found only {} files under {}", files.len(), top().display());
    files
}

/// The files in a folder of the workspace whose names end so.
pub fn files_in(folder: &str, ends: &[&str]) -> Vec<Source> {
    let mut files = Vec::new();
    collect(&top().join(folder), ends, &mut files);
    files
}

fn collect(folder: &Path, ends: &[&str], files: &mut Vec<Source>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_string_lossy().into_owned();
        if path.is_dir() {
            // Generated and installed code has its own style.
            if !["target", "generated", "node_modules"].contains(&name.as_str()) && !name.starts_with('.') {
                collect(&path, ends, files);
            }
        } else if ends.iter().any(|end| name.ends_with(end)) {
            let text = std::fs::read_to_string(&path).unwrap();
            let path = path.strip_prefix(top()).unwrap().to_string_lossy().into_owned();
            files.push(Source { path, text });
        }
    }
}

const TOP_LEVEL_ENTRIES: [&str; 24] = [
    "node",
    "raft-store",
    "client",
    "proto",
    "cluster-config",
    "jepsen-tests",
    "tests",
    "bench",
    "scripts",
    "docs",
    "Cargo.toml",
    "Cargo.lock",
    "README.md",
    "ARCHITECTURE.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "SECURITY.md",
    "LICENSE",
    "Makefile",
    "compose.yaml",
    "clippy.toml",
    "rustfmt.toml",
    "deny.toml",
    "target",
];

/// Entries at the root that are neither listed, nor hidden, nor ignored by git.
pub fn unknown_at_the_top() -> Vec<String> {
    let ignored = std::fs::read_to_string(top().join(".gitignore")).unwrap();
    let names = std::fs::read_dir(top()).unwrap();
    let names = names.map(|entry| entry.unwrap().file_name().to_string_lossy().into_owned());
    let known = |name: &str| {
        TOP_LEVEL_ENTRIES.contains(&name)
            || name.starts_with('.')
            || ignored.lines().any(|line| line.trim_matches('/') == name)
    };
    names.filter(|name| !known(name)).collect()
}

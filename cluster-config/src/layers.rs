//! The sources of a configuration, in increasing precedence: file, environment, flags.
//!
//! The result has at most one value for each path, with its source.

use std::collections::BTreeMap;

use crate::error::{ConfigError, Origin};

/// The prefix of all environment variables of the server's configuration.
pub(crate) const ENVIRONMENT_PREFIX: &str = "LIVEDROP_";

/// A value before it is parsed.
#[derive(Clone, Debug)]
pub(crate) enum RawValue {
    /// A TOML value from the file.
    Toml(toml::Value),
    /// The text of an environment variable or a flag.
    Text(String),
}

/// A value with its source.
#[derive(Clone, Debug)]
pub(crate) struct SourcedValue {
    pub value: RawValue,
    pub origin: Origin,
}

/// Options from the command line, which have the highest precedence.
///
/// `Flags::default().set("--node-id", "node.id", "2")`
#[derive(Clone, Debug, Default)]
pub struct Flags(Vec<Flag>);

#[derive(Clone, Debug)]
struct Flag {
    name: String,
    path: String,
    value: String,
}

impl Flags {
    /// Sets the option at `path` (`section.key`) to `value`, written as in an environment variable. `name` is the flag
    /// that was typed, for error messages. The last value wins.
    #[must_use]
    pub fn set(mut self, name: &str, path: &str, value: impl Into<String>) -> Self {
        self.0.push(Flag { name: name.to_owned(), path: path.to_owned(), value: value.into() });
        self
    }
}

/// The values that were set, by path.
#[derive(Debug, Default)]
pub(crate) struct Layers {
    values: BTreeMap<String, SourcedValue>,
    /// Errors without an option: a section that is a number, an invalid TOML file.
    pub errors: Vec<ConfigError>,
    /// Variables with our prefix that name no section and key; see `into_unknown`.
    unrecognized: Vec<String>,
}

impl Layers {
    /// Adds a configuration file. `name` is its name in messages.
    pub fn add_file(&mut self, name: &str, text: &str) {
        let origin = Origin::File(name.to_owned());
        let table = match text.parse::<toml::Table>() {
            Ok(table) => table,
            Err(error) => {
                let place = error.span().map_or(1, |span| text[..span.start].matches('\n').count() + 1);
                self.errors.push(ConfigError {
                    path: format!("line {place}"),
                    origin,
                    problem: format!("this is not valid TOML: {}", error.message()),
                    advice: "Correct the file; nothing after this line was read.".to_owned(),
                });
                return;
            }
        };
        for (section, content) in table {
            let toml::Value::Table(options) = content else {
                self.errors.push(ConfigError {
                    path: section.clone(),
                    origin: origin.clone(),
                    problem: "this is outside of any section".to_owned(),
                    advice: "Move it into its section, for example [node] or [http].".to_owned(),
                });
                continue;
            };
            self.add_section(&section, options, &origin);
        }
    }

    /// Adds the options of a section and of its subsections, such as `[peer.tls]` in `[peer]`.
    fn add_section(&mut self, section: &str, options: toml::Table, origin: &Origin) {
        for (key, value) in options {
            let path = format!("{section}.{key}");
            match value {
                toml::Value::Table(within) => self.add_section(&path, within, origin),
                value => {
                    let given = SourcedValue { value: RawValue::Toml(value), origin: origin.clone() };
                    self.values.insert(path, given);
                }
            }
        }
    }

    /// Adds every variable that is named `LIVEDROP_SECTION__KEY`, or `LIVEDROP_SECTION__WITHIN__KEY`.
    ///
    /// Other variables that begin with `LIVEDROP_` are ignored: orchestrators set some (`LIVEDROP_SERVICE_HOST`), and
    /// they must not prevent a node from starting.
    pub fn add_environment(&mut self, variables: impl Iterator<Item = (String, String)>) {
        for (name, value) in variables {
            let Some(rest) = name.strip_prefix(ENVIRONMENT_PREFIX) else {
                continue;
            };
            let Some((section, key)) = rest.split_once("__") else {
                self.unrecognized.push(name);
                continue;
            };
            let path = format!("{section}.{}", key.replace("__", ".")).to_lowercase();
            let origin = Origin::Environment(name);
            self.values.insert(path, SourcedValue { value: RawValue::Text(value), origin });
        }
    }

    /// Adds the command line's options.
    pub fn add_flags(&mut self, flags: Flags) {
        for Flag { name, path, value } in flags.0 {
            let given = SourcedValue { value: RawValue::Text(value), origin: Origin::Flag(name) };
            self.values.insert(path, given);
        }
    }

    /// Removes and returns the value at `path`; what remains at the end are unknown options.
    pub fn take(&mut self, path: &str) -> Option<SourcedValue> {
        self.values.remove(path)
    }

    /// Reports the remaining values as unknown, and variables that are one underscore short of a known name. Each error
    /// comes with the options that may have been meant.
    pub fn into_unknown(self, known: &[String]) -> Vec<(ConfigError, Vec<&String>)> {
        let mut mistakes = Vec::new();
        for (path, given) in self.values {
            let meant = probably_meant(&path, known);
            let advice = match meant[..] {
                [only] => format!("Did you mean {only}?"),
                _ => "Remove it; config.defaults.toml lists every option.".to_owned(),
            };
            let problem = "there is no such option".to_owned();
            mistakes.push((ConfigError { path, origin: given.origin, problem, advice }, meant));
        }
        for name in self.unrecognized {
            let meant = known.iter().find(|path| environment_name(path).replace("__", "_") == name.replace("__", "_"));
            if let Some(path) = meant {
                let error = ConfigError {
                    path: path.clone(),
                    problem: "a section and its key are joined by two underscores".to_owned(),
                    advice: format!("Write {}.", environment_name(path)),
                    origin: Origin::Environment(name),
                };
                mistakes.push((error, vec![path]));
            }
        }
        mistakes
    }
}

/// The options that an unknown path may stand for, by the first guess that fits: its key is abbreviated, it has a typo,
/// it is in the wrong section, or its key is extended.
pub(crate) fn probably_meant<'a>(path: &str, known: &'a [String]) -> Vec<&'a String> {
    fn split(path: &str) -> (&str, &str) {
        path.rsplit_once('.').unwrap_or(("", path))
    }
    let (section, key) = split(path);
    let matching = |fits: &dyn Fn((&str, &str)) -> bool| -> Vec<&'a String> {
        known.iter().filter(|candidate| fits(split(candidate))).collect()
    };
    let guesses = [
        matching(&|(its_section, its_key)| its_section == section && its_key.starts_with(key)),
        closest(path, known).into_iter().collect(),
        matching(&|(_, its_key)| its_key == key),
        matching(&|(its_section, its_key)| its_section == section && key.starts_with(its_key)),
    ];
    guesses.into_iter().find(|options| !options.is_empty()).unwrap_or_default()
}

/// The environment variable of an option: `raft.heartbeat_ms` → `LIVEDROP_RAFT__HEARTBEAT_MS`.
pub(crate) fn environment_name(path: &str) -> String {
    format!("{ENVIRONMENT_PREFIX}{}", path.replace('.', "__").to_uppercase())
}

/// The known path with the smallest edit distance, if it is close enough to be a typo.
fn closest<'a>(path: &str, known: &'a [String]) -> Option<&'a String> {
    let distances = known.iter().map(|candidate| (edit_distance(path, candidate), candidate));
    let (distance, candidate) = distances.min_by_key(|(distance, _)| *distance)?;
    (distance <= 3).then_some(candidate)
}

/// The Levenshtein distance of two texts.
fn edit_distance(from: &str, to: &str) -> usize {
    let to: Vec<char> = to.chars().collect();
    let mut row: Vec<usize> = (0..=to.len()).collect();
    for (above, from_char) in from.chars().enumerate() {
        let mut diagonal = row[0];
        row[0] = above + 1;
        for (column, to_char) in to.iter().enumerate() {
            let replaced = diagonal + usize::from(from_char != *to_char);
            diagonal = row[column + 1];
            row[column + 1] = replaced.min(diagonal + 1).min(row[column] + 1);
        }
    }
    row[to.len()]
}

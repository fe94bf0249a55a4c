//! Parses options from the layers. It collects all errors instead of stopping at the first, and it records every option
//! that is read: the option reference is generated from that, so it is always up to date.

use std::collections::BTreeSet;

use crate::error::{ConfigError, Origin};
use crate::layers::{Layers, SourcedValue, probably_meant};
use crate::value::ValueKind;

/// An option in the reference.
#[derive(Clone, Debug)]
pub(crate) struct OptionDoc {
    pub section: &'static str,
    pub key: &'static str,
    /// The default as it is written in a file; for a required option an example.
    pub default: String,
    pub required: bool,
    /// Unit and range, or what is allowed.
    pub constraint: String,
    /// The description, one line of text each.
    pub description: Vec<&'static str>,
}

/// A section in the reference.
#[derive(Clone, Debug)]
pub(crate) struct SectionDoc {
    pub name: &'static str,
    pub description: Vec<&'static str>,
}

/// An error, and the options from whose values it was concluded. An invalid or misspelled option has its default
/// instead of the intended value, so what follows from it may be false and is not reported.
#[derive(Debug)]
pub(crate) struct Finding {
    error: ConfigError,
    /// Empty for an error in the value itself.
    premises: Vec<String>,
}

impl Finding {
    /// An error that follows from the value of its own option and those of `others`.
    pub fn concluded(error: ConfigError, others: &[&str]) -> Self {
        let premises = others.iter().map(|path| (*path).to_owned()).chain([error.path.clone()]).collect();
        Self { error, premises }
    }
}

#[derive(Debug, Default)]
pub(crate) struct Parser {
    layers: Layers,
    findings: Vec<Finding>,
    /// The options that are set.
    given: BTreeSet<String>,
    pub sections: Vec<SectionDoc>,
    pub options: Vec<OptionDoc>,
}

impl Parser {
    pub fn new(mut layers: Layers) -> Self {
        let errors = std::mem::take(&mut layers.errors);
        let mut parser = Self { layers, ..Self::default() };
        errors.into_iter().for_each(|error| parser.push_error(error));
        parser
    }

    /// Starts a section; the options that follow belong to it.
    pub fn section(&mut self, name: &'static str, about: &[&'static str]) {
        self.sections.push(SectionDoc { name, description: about.to_vec() });
    }

    /// Parses an option of the current section. Returns the default if it is not set or invalid.
    pub fn option<K: ValueKind>(
        &mut self,
        key: &'static str,
        default: K::Value,
        kind: &K,
        effect: &[&'static str],
    ) -> K::Value {
        let shown = kind.format(&default);
        self.optional(key, kind, shown, false, effect).unwrap_or(default)
    }

    /// Parses an optional option.
    pub fn optional<K: ValueKind>(
        &mut self,
        key: &'static str,
        kind: &K,
        shown: String,
        required: bool,
        effect: &[&'static str],
    ) -> Option<K::Value> {
        let given = self.take(key, shown, required, kind.describe(), effect)?;
        match kind.parse(&given.value) {
            Ok(value) => Some(value),
            Err(problem) => {
                let advice = kind.advice();
                self.push_error(ConfigError { path: self.path(key), origin: given.origin, problem, advice });
                None
            }
        }
    }

    /// Records an option and returns its raw value.
    pub fn take(
        &mut self,
        key: &'static str,
        shown: String,
        required: bool,
        allowed: String,
        effect: &[&'static str],
    ) -> Option<SourcedValue> {
        let section = self.sections.last().expect("options belong to a section").name;
        self.options.push(OptionDoc {
            section,
            key,
            default: shown,
            required,
            constraint: allowed,
            description: effect.to_vec(),
        });
        let path = self.path(key);
        let value = self.layers.take(&path)?;
        self.given.insert(path);
        Some(value)
    }

    /// Reports an option that is not set, although it is required for a node that does not join.
    pub fn missing(&mut self, key: &str, advice: &str) {
        let (problem, advice) = ("this is required".to_owned(), advice.to_owned());
        let error = ConfigError { path: self.path(key), origin: Origin::Unspecified, problem, advice };
        self.push_finding(Finding::concluded(error, &["cluster.join"]));
    }

    /// Reports an invalid value.
    pub fn push_error(&mut self, error: ConfigError) {
        self.findings.push(Finding { error, premises: Vec::new() });
    }

    pub fn push_finding(&mut self, finding: Finding) {
        self.findings.push(finding);
    }

    pub fn path(&self, key: &str) -> String {
        let section = self.sections.last().expect("options belong to a section");
        format!("{}.{key}", section.name)
    }

    /// All errors: those of reading, unknown options, then `conflicts`; without those that another one may have caused.
    pub fn finish(self, conflicts: Vec<Finding>) -> Vec<ConfigError> {
        let known: Vec<String> =
            self.options.iter().map(|option| format!("{}.{}", option.section, option.key)).collect();
        let mut findings = self.findings;
        let mut uncertain = BTreeSet::new();
        let mut meant = Vec::new();
        for Finding { error, .. } in findings.iter().filter(|finding| finding.premises.is_empty()) {
            // An error in an element is one of its list.
            let path = error.path.split('[').next().unwrap_or_default();
            if path.starts_with("line ") {
                // Any option may be in a file that cannot be parsed.
                meant.extend(&known);
            } else if path.contains('.') {
                uncertain.insert(path.to_owned());
            } else {
                meant.extend(probably_meant(path, &known));
            }
        }
        for (error, options) in self.layers.into_unknown(&known) {
            findings.push(Finding { error, premises: Vec::new() });
            meant.extend(options);
        }
        uncertain.extend(meant.into_iter().filter(|path| !self.given.contains(*path)).cloned());
        findings.extend(conflicts);
        findings.retain(|finding| !finding.premises.iter().any(|path| uncertain.contains(path)));
        findings.into_iter().map(|finding| finding.error).collect()
    }
}

/// Declares a section: a struct with one line for each field, which defines its parsing, validation, documentation and
/// default, so that these cannot differ.
///
/// Defaults may refer to this node's entry of `cluster.members` as `own`. A section may contain a subsection, after all
/// its options.
macro_rules! section {
    ($(#[doc = $about:literal])+ $name:ident = $section:literal, $own:ident {
        $($(#[doc = $effect:literal])+ $field:ident: $type:ty = $default:expr, $kind:expr;)+
        $(section $within:ident: $within_type:ty;)?
    }) => {
        $(#[doc = $about])+
        #[derive(Clone, Debug, PartialEq, serde::Serialize)]
        pub struct $name {
            $($(#[doc = $effect])+ pub $field: $type,)+
            $(pub $within: $within_type,)?
        }

        impl $name {
            pub(crate) fn read(parser: &mut crate::parser::Parser, $own: &crate::sections::cluster::Member) -> Self {
                let _ = $own;
                parser.section($section, &[$($about),+]);
                Self {
                    $($field: parser.option(stringify!($field), $default, &$kind, &[$($effect),+]),)+
                    $($within: <$within_type>::read(parser, $own),)?
                }
            }
        }
    };
}
pub(crate) use section;

//! Browsers silently ignore a token that nothing defines, a rule for a class that no page has, and a notation that they
//! do not know.

use std::collections::BTreeSet;

use super::source::Source;

fn is_in_name(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '-'
}

/// The name at the start of a text, and what follows it.
fn split_name(text: &str) -> (&str, &str) {
    text.split_at(text.find(|letter| !is_in_name(letter)).unwrap_or(text.len()))
}

fn without_comments(css: &str) -> String {
    css.split("/*").map(|part| part.split_once("*/").map_or(part, |(_, after)| after)).collect()
}

/// Tokens that are read without a default, although no stylesheet, code or palette sets them.
pub fn undefined_tokens(sheets: &[Source], code: &[Source], palette: &str) -> BTreeSet<String> {
    let mut findings = BTreeSet::new();
    for sheet in sheets {
        for (name, rest) in sheet.text.split("var(--").skip(1).map(split_name) {
            let is_in_palette = palette.contains(&format!("(\"{name}\", "));
            let has_default = rest.starts_with(',');
            if is_in_palette || has_default {
                continue;
            }

            let declaration = format!("--{name}:");
            if !sheets.iter().chain(code).any(|file| file.text.contains(&declaration)) {
                findings.insert(format!("{}: --{name}", sheet.path));
            }
        }
    }
    findings
}

/// Classes in selectors whose name occurs nowhere in the code.
pub fn unused_classes(sheets: &[Source], code: &[Source]) -> BTreeSet<String> {
    let words: BTreeSet<&str> = code.iter().flat_map(|file| file.text.split(|letter| !is_in_name(letter))).collect();

    let mut findings = BTreeSet::new();
    for sheet in sheets {
        let css = without_comments(&sheet.text);
        for selector in css.split_inclusive(['{', '}', ';']).filter(|part| part.ends_with('{')) {
            for (name, _) in selector.split('.').skip(1).map(split_name) {
                if name.starts_with(char::is_alphabetic) && !words.contains(name) {
                    findings.insert(format!("{}: .{name}", sheet.path));
                }
            }
        }
    }
    findings
}

/// Notations that Safari 16.0 drops: ranges in media queries, and alternative text of generated content without a fallback.
pub fn newer_notations(sheet: &Source) -> Vec<String> {
    let mut findings = Vec::new();
    for (index, line) in sheet.text.lines().map(str::trim).enumerate() {
        if line.starts_with("@media") && line.contains(['<', '>']) {
            findings.push(sheet.finding(index + 1, "use min- and max- in place of a range"));
        }
        if let Some(plain) = line.strip_suffix(" / \"\";")
            && !sheet.text.contains(&format!("{plain};"))
        {
            findings.push(sheet.finding(index + 1, "declare the content without alternative text first"));
        }
    }
    findings
}

#[test]
fn newer_notations_are_found() {
    let count = |css: &str| newer_notations(&Source::sample("a.css", css)).len();
    assert_eq!(count("@media (width < 56rem) {\n  content: \"+\" / \"\";"), 2);
    assert_eq!(count("@media (max-width: 55.999rem) {\n  content: \"+\";\n  content: \"+\" / \"\";"), 0);
}

#[test]
fn leftovers_are_found() {
    let file = |text: &str| [Source { path: "a".to_owned(), text: text.to_owned() }];
    let sheets = file("/* See b.css. */ .used .gone { --own: var(--ink) var(--own) var(--old) var(--free, 0.5em); }");
    assert_eq!(Vec::from_iter(undefined_tokens(&sheets, &[], "(\"ink\", self.ink)")), ["a: --old"]);
    assert_eq!(Vec::from_iter(unused_classes(&sheets, &file("<p class=\"used\">"))), ["a: .gone"]);
}

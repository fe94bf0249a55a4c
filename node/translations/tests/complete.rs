//! Each language says all that English says, with the same variables and the same markup, and has the labels
//! that the guides name.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use fluent_syntax::ast::{CallArguments, Entry, Expression, InlineExpression, Pattern, PatternElement};
use fluent_syntax::parser::parse;

/// The comment above a text that is the same in English, as "August".
const SAME: &str = "As in English";

/// What a text consists of, in all of its variants.
#[derive(Default, PartialEq, Eq)]
struct Text {
    is_marked: bool,
    variables: BTreeSet<String>,
    words: String,
}

impl Text {
    fn add(&mut self, pattern: &Pattern<&str>) {
        for element in &pattern.elements {
            match element {
                PatternElement::TextElement { value } => self.words += value,
                PatternElement::Placeable { expression } => self.add_expression(expression),
            }
        }
    }

    fn add_expression(&mut self, expression: &Expression<&str>) {
        match expression {
            Expression::Inline(inline) => self.add_inline(inline),
            Expression::Select { selector, variants } => {
                self.add_inline(selector);
                variants.iter().for_each(|variant| self.add(&variant.value));
            }
        }
    }

    fn add_inline(&mut self, inline: &InlineExpression<&str>) {
        match inline {
            InlineExpression::VariableReference { id } => {
                self.words += &format!("{{{}}}", id.name);
                self.variables.insert(id.name.to_owned());
            }
            InlineExpression::FunctionReference { arguments: CallArguments { positional, .. }, .. } => {
                positional.iter().for_each(|argument| self.add_inline(argument));
            }
            InlineExpression::Placeable { expression } => self.add_expression(expression),
            InlineExpression::StringLiteral { value } | InlineExpression::NumberLiteral { value } => {
                self.words += value
            }
            InlineExpression::MessageReference { id, .. } | InlineExpression::TermReference { id, .. } => {
                self.words += &format!("{{{}}}", id.name);
            }
        }
    }

    /// The parts between two marks, with the marks.
    fn parts(&self, begin: char, end: char) -> BTreeSet<&str> {
        let from = self.words.match_indices(begin).map(|(at, _)| &self.words[at..]);
        from.filter_map(|rest| Some(&rest[..=rest.find(end)?])).collect()
    }

    /// Whether there is anything to translate.
    fn has_words(&self) -> bool {
        let marks = self.parts('{', '}').into_iter().chain(self.parts('<', '>'));
        marks.fold(self.words.clone(), |words, mark| words.replace(mark, "")).contains(char::is_alphabetic)
    }
}

/// The texts of a language by file and id.
fn read(language: &str) -> BTreeMap<(String, String), Text> {
    let mut texts = BTreeMap::new();
    for file in fs::read_dir(format!("texts/{language}")).expect("each language has a folder") {
        let file = file.expect("the folder can be read");
        let (name, content) = (file.file_name().into_string(), fs::read_to_string(file.path()));
        let (name, content) = (name.expect("names are ASCII"), content.expect("texts are UTF-8"));
        let parsed = parse(content.as_str()).unwrap_or_else(|(_, errors)| panic!("{language}/{name}: {errors:?}"));
        for entry in parsed.body {
            let Entry::Message(message) = entry else { continue };
            let is_marked = message.comment.is_some_and(|comment| comment.content.contains(&SAME));
            let mut text = Text { is_marked, ..Text::default() };
            message.value.iter().for_each(|pattern| text.add(pattern));
            let id = message.id.name.to_owned();
            let is_new = texts.keys().all(|(_, other)| *other != id);
            assert!(is_new, "{language} has two texts with the id {id}");
            texts.insert((name.clone(), id), text);
        }
    }
    texts
}

#[test]
fn every_language_says_everything() {
    let english = read("en");
    let mut wrong = Vec::new();
    for language in ["de", "fr", "es"] {
        let texts = read(language);
        let mut report = |(file, id): &(String, String), what| wrong.push(format!("{language}/{file}: {id} {what}"));
        english.keys().filter(|key| !texts.contains_key(key)).for_each(|key| report(key, "is missing"));
        for (key, text) in &texts {
            let Some(original) = english.get(key) else {
                report(key, "is not in the English file");
                continue;
            };
            if text.variables != original.variables {
                report(key, "has other variables than in English");
            }
            if text.parts('<', '>') != original.parts('<', '>') {
                report(key, "has other tags than in English");
            }
            match (text.words == original.words && original.has_words(), text.is_marked) {
                (true, false) => report(key, "is still English, or needs the comment `# As in English`"),
                (false, true) => report(key, "has the comment `# As in English`, but is not"),
                _ => {}
            }
            // The mark would begin a line of its own on a narrow screen.
            if language == "fr" && [" :", " ;", " !", " ?", " »", "« "].iter().any(|marks| text.words.contains(marks))
            {
                report(key, "has a space next to a mark that is not a no-break space (U+00A0)");
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The content of all files under a folder.
fn content_of(folder: &Path) -> String {
    let mut content = String::new();
    for entry in fs::read_dir(folder).expect("the folder exists") {
        let path = entry.expect("the folder can be read").path();
        content += &if path.is_dir() { content_of(&path) } else { fs::read_to_string(path).unwrap_or_default() };
    }
    content
}

/// The guides write what is on the screen in italics. They leave out a label's colon, or its addition in brackets.
#[test]
fn every_button_that_a_guide_names_exists_in_every_language() {
    let guides = content_of(Path::new("../../docs/help")).replace("**", "").replace("*italics*", "");
    let guides = guides.split_whitespace().collect::<Vec<_>>().join(" ");
    let names: BTreeSet<&str> = guides.split('*').skip(1).step_by(2).collect();
    assert!(names.contains("Came back"), "{names:?}");

    let code = ["../pages/src", "../pages/templates", "../pages/static"].map(Path::new).map(content_of).concat();
    let english = read("en");
    let translations = ["de", "fr", "es"].map(read);

    let mut missing = Vec::new();
    for name in names {
        let exists = english.iter().any(|(key, text)| {
            let Some(rest) = text.words.strip_prefix(name) else { return false };
            let (_, id) = key;
            (matches!(rest, "" | ":") || rest.starts_with(" ("))
                && code.contains(&format!("\"{id}\""))
                && translations.iter().all(|texts| texts.contains_key(key))
        });
        if !exists {
            missing.push(name);
        }
    }
    assert!(missing.is_empty(), "no page has these labels of docs/help: {missing:?}");
}

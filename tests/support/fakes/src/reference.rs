//! The pages of `docs/reference`: generated from the code, and compared with it by the tests.

use std::path::{Path, PathBuf};

/// A page in Markdown.
pub struct Page {
    file: &'static str,
    text: String,
}

impl Page {
    pub fn new(file: &'static str, title: &str, introduction: &str) -> Self {
        Page { file, text: format!("# {title}\n\n{introduction}\n") }
    }

    /// Adds a heading, with what follows it. The title of the page has level 1.
    pub fn section(&mut self, level: usize, title: &str, about: &str) {
        self.text += &format!("\n{} {title}\n", "#".repeat(level));
        self.paragraph(&inline(about));
    }

    /// Adds a paragraph of Markdown.
    pub fn paragraph(&mut self, markdown: &str) {
        if !markdown.is_empty() {
            self.text += &format!("\n{markdown}\n");
        }
    }

    /// Adds a block of code.
    pub fn code(&mut self, language: &str, code: &str) {
        self.paragraph(&format!("```{language}\n{code}\n```"));
    }

    /// Adds a table of plain text, in which backticks mark code. Without rows there is none.
    pub fn table<const N: usize>(&mut self, columns: [&str; N], rows: impl IntoIterator<Item = [String; N]>) {
        let line = |cells: &[String]| format!("| {} |\n", cells.join(" | "));
        let rows: String = rows.into_iter().map(|row| line(&row.map(|cell| inline(&cell)))).collect();
        if !rows.is_empty() {
            let head = columns.map(str::to_owned);
            self.text += &format!("\n{}{}{rows}", line(&head), line(&columns.map(|_| "---".to_owned())));
        }
    }

    /// Fails when the file differs from the page. With `UPDATE_DOCS=1` it writes the file instead. `package` is that of
    /// the test.
    #[track_caller]
    pub fn check(&self) {
        let path = repository().join("docs/reference").join(self.file);
        if std::env::var_os("UPDATE_DOCS").is_some_and(|value| !value.is_empty()) {
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(&path, &self.text).unwrap();
        }
        assert!(
            std::fs::read_to_string(&path).unwrap_or_default() == self.text,
            "docs/reference/{} is out of date. To update it: UPDATE_DOCS=1 cargo nextest run reference",
            self.file
        );
    }
}

/// Plain text as Markdown that fits into a cell of a table. Backticks mark code.
fn inline(text: &str) -> String {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ").replace('|', "\\|");
    let parts = text.split('`').enumerate().map(|(place, part)| match place % 2 {
        0 => part.replace('<', "\\<").replace('*', "\\*"),
        _ => part.to_owned(),
    });
    parts.collect::<Vec<_>>().join("`")
}

/// The root of the repository. Tests run in the directory of their package.
fn repository() -> PathBuf {
    let root = ["..", "../.."].into_iter().map(Path::new).find(|root| root.join("Cargo.lock").is_file());
    root.expect("the package is in the repository").to_owned()
}

/// The doc comment of an item in a source file of the repository. `item` is what its line begins with, such as
/// `pub const NAME_MAX`; only lines after `container` count.
#[track_caller]
pub fn doc_comment(file: &str, container: &str, item: &str) -> String {
    let code = std::fs::read_to_string(repository().join(file)).unwrap_or_else(|error| panic!("{file}: {error}"));
    let (_, code) = code.split_once(container).unwrap_or_else(|| panic!("{file} has no `{container}`"));
    let mut comment = Vec::new();
    for line in code.lines().map(str::trim) {
        let is_item = |rest: &str| !rest.starts_with(|letter: char| letter.is_alphanumeric() || letter == '_');
        if let Some(text) = line.strip_prefix("///") {
            comment.push(text.trim());
        } else if line.strip_prefix(item).is_some_and(is_item) {
            return comment.join(" ");
        } else if !line.starts_with("#[") {
            comment.clear();
        }
    }
    panic!("{file} has no `{item}`")
}

/// The path in the repository of a file of one of the domain's modules, in whichever group that is.
pub fn domain_file(module: &str, file: &str) -> String {
    const SOURCE: &str = "raft-store/domain/src";

    let entries = std::fs::read_dir(repository().join(SOURCE)).expect("the domain's source is there");
    let group = entries.flatten().find(|entry| entry.path().join(module).is_dir());
    let group = group.unwrap_or_else(|| panic!("no group of the domain has the module {module}"));
    let path = format!("{SOURCE}/{}/{module}/{file}", group.file_name().display());
    if repository().join(&path).is_dir() {
        return format!("{path}/mod.rs");
    }
    format!("{path}.rs")
}

/// A section of the configuration.
pub struct ConfigSection<'a> {
    pub name: &'a str,
    pub description: String,
    pub options: Vec<ConfigOption<'a>>,
}

pub struct ConfigOption<'a> {
    pub key: &'a str,
    /// The environment variable.
    pub variable: &'a str,
    /// As it is written in a file; none for a required option.
    pub default: Option<&'a str>,
    /// Unit and range, or what is allowed.
    pub constraint: &'a str,
    pub description: String,
}

/// Parses what `NodeConfig::reference()` has written.
pub fn config_sections(reference: &str) -> Vec<ConfigSection<'_>> {
    let mut sections: Vec<ConfigSection> = Vec::new();
    // The first block is the header of the file.
    for block in reference.split("\n\n").skip(1) {
        let (comments, definition) = block.trim_end().rsplit_once('\n').expect("everything has a description");
        let mut lines: Vec<&str> = comments.lines().map(|line| line.trim_start_matches('#').trim()).collect();
        if let Some(name) = definition.strip_prefix('[') {
            let name = name.trim_end_matches(']');
            sections.push(ConfigSection { name, description: lines.join(" "), options: Vec::new() });
            continue;
        }
        let (key, default) = definition.split_once(" = ").expect("an option has a value");
        let (constraint, variable) =
            lines.pop().and_then(|last| last.rsplit_once("; ")).expect("an option has a constraint and a variable");
        let required = constraint.strip_prefix("required; ");
        sections.last_mut().expect("an option is in a section").options.push(ConfigOption {
            key,
            variable,
            default: required.is_none().then_some(default),
            constraint: required.unwrap_or(constraint),
            description: lines.join(" "),
        });
    }
    sections
}

#[test]
fn text_cannot_end_its_cell() {
    assert_eq!(inline("a|b <ID>\n  or `<ID>|*`"), r"a\|b \<ID> or `<ID>\|*`");
}

#[test]
fn options_are_parsed_with_their_section() {
    let reference = "# Header.\n\n# Sizes.\n[limits]\n\n# The longest\n# body.\n# bytes, 1 to 9; LIVEDROP_LIMITS__BODY\nbody = 5\n\n\
                     # Who.\n# required; a name; or none; LIVEDROP_LIMITS__WHO\nwho = \"me\"\n";
    let sections = config_sections(reference);
    let [section] = &sections[..] else { panic!("there is one") };
    assert_eq!((section.name, section.description.as_str()), ("limits", "Sizes."));
    let [body, who] = &section.options[..] else { panic!("there are two") };
    assert_eq!((body.key, body.variable, body.default), ("body", "LIVEDROP_LIMITS__BODY", Some("5")));
    assert_eq!((body.constraint, body.description.as_str()), ("bytes, 1 to 9", "The longest body."));
    assert_eq!((who.constraint, who.default), ("a name; or none", None));
}

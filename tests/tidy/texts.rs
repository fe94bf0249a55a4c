//! What people read is in `node/translations/texts`, in each language, and not in the code.

use std::collections::BTreeSet;

use super::source::Source;

/// Names in examples of what to type.
const NAMES: [&str; 2] = ["DHL", "Discord"];

/// The ids in a file of texts.
fn ids(file: &Source) -> impl Iterator<Item = &str> {
    let ids = file.text.lines().filter(|line| line.starts_with(|letter: char| letter.is_ascii_alphabetic()));
    ids.filter_map(|line| Some(line.split_once('=')?.0.trim_end()))
}

/// The ids in calls such as `t("…")` and `text("…")`.
fn called(code: &str) -> Vec<&str> {
    // Some files have a closure of this name for something else.
    let has_own = ["let text = |", "fn text("].iter().any(|own| code.contains(own));
    let names = ["t(", "text("].into_iter().take(if has_own { 1 } else { 2 });
    let calls = names.flat_map(|name| code.match_indices(name)).filter_map(|(at, name)| {
        let is_other = code[..at].ends_with(|before: char| before.is_alphanumeric() || ['_', '.'].contains(&before));
        let argument = code[at + name.len()..].trim_start().strip_prefix('"').filter(|_| !is_other)?;
        let (id, rest) = argument.split_once('"')?;
        rest.trim_start().starts_with([')', ',']).then_some(id)
    });
    calls.collect()
}

/// Calls with an id that no text has, and texts that are never shown.
pub fn wrong_ids(texts: &[Source], files: &[Source]) -> Vec<String> {
    let known: BTreeSet<&str> = texts.iter().flat_map(ids).collect();
    let code: Vec<(&str, String)> = files.iter().map(|file| (file.path.as_str(), code(file))).collect();
    let calls = code.iter().flat_map(|(path, code)| called(code).into_iter().map(move |id| (path, id)));
    let unknown = calls.filter(|(_, id)| !known.contains(id)).map(|(path, id)| format!("{path}: {id} is no text"));
    // Some are in tables of the code, and some in other texts.
    let mut shown: BTreeSet<&str> = code.iter().flat_map(|(_, code)| code.split('"')).collect();
    shown.extend(texts.iter().flat_map(|file| file.text.split(['{', '}'])).map(str::trim));
    unknown.chain(known.difference(&shown).map(|id| format!("{id} is never shown"))).collect()
}

/// A file without its tests and comments.
fn code(file: &Source) -> String {
    if !file.is_rust() {
        return file.text.clone();
    }
    let code = file.text.split("#[cfg(test)]\nmod tests {").next().filter(|_| !file.is_test()).unwrap_or_default();
    code.lines().filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n")
}

/// What a template does not show as text.
const SILENT: [(&str, &str); 7] = [
    ("{% block kind %}", "{% endblock %}"),
    ("{#", "#}"),
    ("{%", "%}"),
    ("{{", "}}"),
    ("<script", "</script>"),
    ("<style", "</style>"),
    ("<code", "</code>"),
];

/// The words of a template, which are in one language only.
pub fn own_words(template: &Source) -> Vec<String> {
    let text = SILENT.iter().fold(template.text.clone(), |text, (begin, end)| without(&text, begin, end));
    let mut shown = Vec::new();
    for (number, part) in text.split('<').enumerate() {
        let (tag, text) = part.split_once('>').filter(|_| number > 0).unwrap_or(("", part));
        shown.push(text);
        for attribute in [" aria-label=\"", " alt=\"", " title=\"", " placeholder=\""] {
            shown.extend(tag.split(attribute).skip(1).filter_map(|value| value.split('"').next()));
        }
    }
    let words = shown.into_iter().flat_map(str::split_whitespace).filter(|word| is_word(word));
    words.map(|word| format!("{}: {word}", template.path)).collect()
}

fn without(text: &str, begin: &str, end: &str) -> String {
    let mut parts = text.split(begin);
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |kept, part| kept + " " + part.split_once(end).map_or("", |(_, rest)| rest))
}

fn is_word(text: &str) -> bool {
    let word = text.trim_matches(['.', ',', ':', '!', '?', '(', ')', '“', '”']);
    let is_letter = |letter: char| letter.is_alphabetic() || letter == '\'';
    word.chars().count() > 1 && word.chars().all(is_letter) && !NAMES.contains(&word)
}

#[test]
fn unknown_and_forgotten_texts_are_found() {
    let texts = [Source::sample(
        "en/shop.ftl",
        "drop-left = { $count } left\ndrop-gone =\n    Gone, { drop-why }\ndrop-why = why\n",
    )];
    let found = |path, code| wrong_ids(&texts, &[Source::sample(path, code)]);
    assert_eq!(found("a.rs", "text(\n    \"drop-left\",\n); [\"drop-gone\"].map(t)"), [""; 0]);
    assert_eq!(
        found("a.html", "{{ t(\"drop-gone\") }} {{ crate::text(\"drop-lost\") }}"),
        ["a.html: drop-lost is no text", "drop-left is never shown"]
    );
    assert_eq!(
        found("a.rs", "let text = |name| 1; text(\"a\"); list(\"b\"); t(\"c\" in d); \"drop-left\" \"drop-gone\""),
        [""; 0]
    );
}

#[test]
fn words_of_a_template_are_found() {
    let found = |text| own_words(&Source::sample("a.html", text)).len();
    assert_eq!(found("{% if sold_out %}<p class=\"note row\">Sold out, {{ name }}.</p>{% endif %}"), 2);
    assert_eq!(found("<input name=\"q\" placeholder=\"Search\"><img alt=\"{{ name }}\">"), 1);
    assert_eq!(
        found(
            "{% block kind %}narrow{% endblock %}<a href=\"/docs\">{{ t(\"docs\") }}</a> × <code>GET</code> https://"
        ),
        0
    );
}

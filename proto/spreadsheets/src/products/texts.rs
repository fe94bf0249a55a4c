//! The name, description and tags of a listed product. What does not fit is left out with a note, since the
//! product is still worth importing.

use livedrop_proto::invalid;

use super::super::{InputError, Record, html, whole};
use super::columns::{DESCRIPTION, DRAFT, ID, NAME, TAGS, WOOCOMMERCE};
use livedrop_proto::input::{single_line, trim_invisible};

/// The limits of the API.
const NAME_MAX: usize = 200;
const DESCRIPTION_MAX: usize = 20_000;
const TAGS_MAX: usize = 16;
const TAG_MAX: usize = 64;

/// Exports put a `'` before a text that a spreadsheet would take for a formula.
pub(super) fn without_formula_guard(text: &str) -> Result<&str, InputError> {
    whole(text.strip_prefix('\'').filter(|text| text.starts_with(['=', '+', '-', '@'])).unwrap_or(text))
}

/// In any language, its exports begin with an id and an untranslated type, as in `simple, virtual`.
pub(super) fn is_woocommerce(record: &Record) -> bool {
    let has_id = record.values.get(0).is_some_and(|id| id.parse::<u64>().is_ok());
    let kind = record.values.get(1).and_then(|types| types.split(',').next());
    record.has(WOOCOMMERCE) || has_id && matches!(kind, Some("simple" | "variable" | "grouped" | "external"))
}

/// Other shops have entities such as `&amp;` also in plain text. This shop exports what the seller has typed.
pub(super) fn decoded(record: &Record, text: &str) -> String {
    if !text.contains('&') || record.has(DRAFT) && record.has(ID) {
        return text.to_owned();
    }
    html::decode_entities(text)
}

pub(super) fn line(record: &Record, text: &str) -> String {
    single_line(&decoded(record, text))
}

pub(super) fn name(record: &Record) -> Result<String, InputError> {
    let (name, most) = (line(record, without_formula_guard(record.get(NAME).unwrap_or_default())?), NAME_MAX);
    if name.chars().count() > most {
        return Err(invalid!("input-product-name-long", "its name has more than {most} characters", most));
    }
    Ok(name)
}

pub(super) fn description(record: &Record, notes: &mut Vec<InputError>) -> Result<String, InputError> {
    let typed = without_formula_guard(record.get(DESCRIPTION).unwrap_or_default())?;
    let mut text = if is_woocommerce(record) {
        // It writes a line break as `\n`, and those two letters as `\\n`.
        let parts: Vec<String> = typed
            .split(r"\\n")
            .map(|part| part.replace("\r\n\\n", "\n").replace("\n\\n", "\n").replace(r"\n", "\n"))
            .collect();
        html::to_text(&parts.join(r"\n"), true)
    } else if html::is_html(typed) {
        html::to_text(typed, false)
    } else if record.has(&["bodyhtml"]) {
        html::to_text(&typed.replace('<', "&lt;"), true)
    } else {
        decoded(record, typed)
    };
    if let Some((end, _)) = text.char_indices().nth(DESCRIPTION_MAX) {
        text.truncate(end);
        let most = DESCRIPTION_MAX;
        notes.push(invalid!("input-note-description", "its description is cut after {most} characters", most));
    }
    Ok(text)
}

pub(super) fn tags(record: &Record, notes: &mut Vec<InputError>) -> Result<Vec<String>, InputError> {
    // WooCommerce writes a comma within a tag as `\,`.
    let all = whole(record.get(TAGS).unwrap_or_default())?.replace(r"\,", "\0");
    let (mut tags, mut others) = (Vec::new(), Vec::new());
    for tag in all.split(',').map(trim_invisible).filter(|tag| !tag.is_empty()) {
        let tag = line(record, &without_formula_guard(tag)?.replace('\0', ","));
        let fits = tags.len() < TAGS_MAX && (1..=TAG_MAX).contains(&tag.chars().count());
        if fits { &mut tags } else { &mut others }.push(tag);
    }
    if !others.is_empty() {
        let (most, length, left_out) = (TAGS_MAX, TAG_MAX, others.join(", ").chars().take(200).collect::<String>());
        notes.push(invalid!(
            "input-note-tags",
            "a product has at most {most} tags of {length} characters, so these are left out: {left_out}",
            most,
            length,
            left_out
        ));
    }
    Ok(tags)
}

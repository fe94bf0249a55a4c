//! The one reader of options, such as size and colour. It turns the choices in any list into the names of variants, and
//! notes those that end up in none.

use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use livedrop_proto::invalid;

use super::super::{InputError, Record, is_known};
use super::columns::{
    ETSY, HANDLE, OPTION, OPTION_NAME, PARENT, PRODUCT_COLUMNS, ROW_TYPE, SQUARE, VARIANTS, VARIATION,
};
use super::rows::VariantRow;
use super::{texts, unknown};
use livedrop_proto::input::{parse_variants, single_line};
use livedrop_proto::rest::models::NewVariant;

/// The limits of the API.
pub(super) const VARIANTS_MAX: usize = 250;
pub(super) const NAME_MAX: usize = 64;
/// No more choices fit into a name.
const OPTIONS_MAX: usize = NAME_MAX / 4;

/// What Shopify calls the only variant of a product.
const NO_VARIANT: &str = "Default Title";
/// What Square calls it.
pub(super) const REGULAR: &str = "Regular";

/// What is the same for an option in all rows of a product.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum OptionKey {
    Column(usize),
    /// The hash of its name. WooCommerce numbers the attributes of each row by themselves.
    Name(u64),
}

/// What a row has for one option. An empty text stands for any choice.
#[derive(Clone)]
pub(super) struct Choice {
    option: OptionKey,
    text: String,
}

/// All choices of one option.
struct ChoiceList {
    option: OptionKey,
    texts: Vec<String>,
}

/// Whether the row of a product lists all choices, as in Wix and WooCommerce. Elsewhere it is also the first variant.
pub(super) fn lists_choices(record: &Record) -> bool {
    // A spreadsheet may have WooCommerce's heading for its prices.
    let is_woocommerce = texts::is_woocommerce(record) && !record.has(VARIATION) && !only_describe(record);
    is_woocommerce || record.has(ROW_TYPE) || record.has(PARENT)
}

/// The choices in the row of a variant.
pub(super) fn of_row(record: &Record) -> Vec<Choice> {
    let read = |columns: &[&str]| -> Vec<Choice> {
        let named = cells(record, columns).into_iter().filter(|(_, cell)| *cell != NO_VARIANT);
        named.map(|(option, cell)| Choice { option, text: cleaned(record, &texts::decoded(record, cell)) }).collect()
    };
    let mut options = read(OPTION);
    let mut names = read(VARIATION);
    if names.is_empty() {
        return options;
    }

    let name = joined(&names);
    if record.has(SQUARE) {
        // Square names a variant after its options, unless the seller has named it.
        let is_generated = name == REGULAR || name.replace(", ", " / ") == joined(&options).replace(", ", " / ");
        return if is_generated && !options.is_empty() { options } else { names };
    }

    // A name such as `Red, large` says already what the columns beside it say.
    let words = |text: &str| format!(" {} ", text.to_lowercase().replace([',', '/', '-', '(', ')'], " "));
    options.retain(|choice| !words(&name).contains(&words(&choice.text)));
    names.append(&mut options);
    names.sort_by_key(|choice| choice.option);
    names
}

/// The choices of a variant that has only a whole name, as in JSON.
pub(super) fn of_name(record: &Record, name: &str) -> Vec<Choice> {
    if name == NO_VARIANT {
        return Vec::new();
    }
    vec![Choice { option: OptionKey::Column(0), text: shortened(&texts::line(record, name)) }]
}

/// `Black / M`. It is empty without any choice.
pub(super) fn joined(choices: &[Choice]) -> String {
    let texts = choices.iter().map(|choice| choice.text.as_str()).filter(|text| !text.is_empty());
    texts.collect::<Vec<_>>().join(" / ")
}

/// Whether a row has its options only below headings such as `Colour`.
pub(super) fn only_describe(record: &Record) -> bool {
    let mut headings = record.cells().map(|(heading, _)| heading).filter(|it| is_known(it, &[OPTION, VARIATION]));
    headings.next().is_some_and(is_description) && headings.all(is_description)
}

/// Whether a cell may name several choices, as `Red, white` does.
pub(super) fn has_list(choices: &[Choice]) -> bool {
    choices.iter().any(|choice| choice.text.contains([',', ';']))
}

fn is_description(heading: &str) -> bool {
    heading != "option" && heading.chars().all(char::is_alphabetic) && is_known(heading, &[OPTION])
}

/// Gives each row the names of its variants. `record` is the product's own row.
pub(super) fn name_variants(record: &Record, rows: &mut [VariantRow], notes: &mut Vec<InputError>) {
    let offered = if lists_choices(record) {
        lists(record, OPTION)
    } else {
        fill_from_above(rows);
        Vec::new()
    };
    let spelled_out: HashSet<String> = rows.iter().map(|row| shortened(&joined(&row.choices))).collect();
    let has_option_names = record.has(OPTION_NAME);

    let mut used_lists = Vec::new();
    let mut room = VARIANTS_MAX + 1;
    for row in rows.iter_mut() {
        let mut parts: Vec<(OptionKey, &[String])> = Vec::new();
        for choice in row.choices.iter().filter(|choice| !choice.text.is_empty()) {
            parts.push((choice.option, std::slice::from_ref(&choice.text)));
        }

        let own_parts = parts.len();
        for list in &offered {
            // An attribute that a variation of WooCommerce does not even name only describes the product.
            let own = row.choices.iter().find(|choice| choice.option == list.option);
            if own.map_or(!has_option_names, |choice| choice.text.is_empty()) {
                parts.push((list.option, list.texts.as_slice()));
                if room > 1 && !used_lists.contains(&list.option) {
                    used_lists.push(list.option);
                }
            }
        }
        if parts.len() == own_parts {
            row.names = vec![joined(&row.choices)];
            continue;
        }

        parts.sort_by_key(|(option, _)| offered.iter().position(|list| list.option == *option));
        let mut names = combinations(parts.iter().map(|(_, texts)| *texts), room);
        room = room.saturating_sub(names.len()).max(1);
        // The row for `Red / XL` goes before the one for red in any size.
        names.retain(|name| !spelled_out.contains(name));
        row.names = names;
    }

    let has_variants = rows.iter().any(VariantRow::is_named);
    let mut unused: Vec<ChoiceList> = offered.into_iter().filter(|list| !used_lists.contains(&list.option)).collect();
    if has_variants && record.json.is_none() {
        unused.extend(lists(record, VARIANTS));
    }
    // Without rows for variants, `listed` makes them from all choices of Wix.
    if has_variants || !record.has(ROW_TYPE) {
        note_lost_choices(&unused, rows, notes);
    }
    note_unread_list(record, notes);
}

/// A spreadsheet leaves out what is the same as in the row above, beginning with the product's name.
fn fill_from_above(rows: &mut [VariantRow]) {
    let mut above: Vec<Choice> = Vec::new();
    for row in rows {
        let Some(first) = row.choices.first().map(|choice| choice.option) else { continue };
        if row.continues {
            above.retain(|choice| choice.option < first);
            above.truncate(OPTIONS_MAX);
            above.append(&mut row.choices);
            row.choices.clone_from(&above);
        } else {
            above.clone_from(&row.choices);
        }
    }
}

/// The variants of a product that has no rows for them, from the lists in its own row.
pub(super) fn listed(record: &Record, currency: &str) -> Result<Vec<NewVariant>, InputError> {
    let offered = if record.has(ROW_TYPE) {
        lists(record, OPTION)
    } else if record.has(ETSY) || record.all(VARIANTS).count() > 1 {
        lists(record, VARIANTS)
    } else {
        let typed = texts::without_formula_guard(record.get(VARIANTS).unwrap_or_default())?;
        return parse_variants(&texts::decoded(record, typed), currency);
    };
    let names = combinations(offered.iter().map(|list| list.texts.as_slice()), VARIANTS_MAX + 1);
    Ok(names.into_iter().map(|name| NewVariant::builder().name(name).build()).collect())
}

fn note_lost_choices(offered: &[ChoiceList], rows: &[VariantRow], notes: &mut Vec<InputError>) {
    let chosen: HashSet<String> = rows.iter().flat_map(|row| &row.choices).map(|it| it.text.to_lowercase()).collect();
    // A single value, such as a material, leaves nothing to choose.
    let choices = offered.iter().filter(|list| list.texts.len() > 1).flat_map(|list| &list.texts);
    let lost: Vec<&str> = choices.filter(|text| !chosen.contains(&text.to_lowercase())).map(String::as_str).collect();
    if !lost.is_empty() {
        let text: String = lost.join(", ").chars().take(200).collect();
        notes.push(invalid!("input-note-lost-choices", "these choices are in none of its variants: {text}", text));
    }
}

/// `Red, white` below `Colour` may be two variants, or one striped one. Only the seller knows.
fn note_unread_list(record: &Record, notes: &mut Vec<InputError>) {
    let is_unread = |heading: &str| {
        is_description(heading) || unknown::may_be_option(heading) && !is_known(heading, PRODUCT_COLUMNS)
    };
    let cells = record.cells().filter(|(heading, cell)| cell.contains([',', ';', '\n']) && is_unread(heading));
    let mut values = cells.map(|(_, cell)| shortened(&texts::decoded(record, cell)));
    let Some(list) = values.find(|text| !parse_variants(text, "").is_ok_and(|variants| variants.len() < 2)) else {
        return;
    };

    let is_known_export = [HANDLE, PARENT, SQUARE, ETSY].into_iter().any(|names| record.has(names));
    if !is_known_export {
        let text = single_line(&list);
        notes.push(invalid!(
            "input-note-unread-choices",
            "`{text}` may be several variants; if so, assign its column to `variants`",
            text
        ));
    }
}

/// The cells of these columns that have a value, or whose option the row names.
fn cells<'a>(record: &'a Record, columns: &[&str]) -> Vec<(OptionKey, &'a str)> {
    let number = |heading: &str| -> String { heading.chars().filter(char::is_ascii_digit).collect() };
    let hash = |name: &str| BuildHasherDefault::<DefaultHasher>::default().hash_one(name.to_lowercase());
    let named = record.cells().filter(|(heading, _)| is_known(heading, &[OPTION_NAME]));
    let names: HashMap<String, u64> = named.map(|(heading, name)| (number(heading), hash(name))).collect();

    let mut found = Vec::new();
    for (index, heading) in record.names.iter().enumerate().filter(|(_, heading)| is_known(heading, &[columns])) {
        let value = record.values.get(index).and_then(super::super::cell);
        if let Some(name) = names.get(&number(heading)) {
            found.push((OptionKey::Name(*name), value.unwrap_or_default()));
        } else if let Some(value) = value {
            found.push((OptionKey::Column(index), value));
        }
    }
    found.truncate(OPTIONS_MAX);
    found
}

/// The choices that the row of a product lists in these columns.
fn lists(record: &Record, columns: &[&str]) -> Vec<ChoiceList> {
    let mut lists = Vec::new();
    for (option, cell) in cells(record, columns) {
        // An entity ends with a semicolon, so it is decoded first.
        let cell = texts::decoded(record, cell).replace(r"\,", "\0");
        let has_semicolons = record.has(ROW_TYPE) || !cell.contains(',') && !record.has(ETSY) && !record.has(PARENT);
        let parts = cell.split([if has_semicolons { ';' } else { ',' }, '\n']).take(2 * VARIANTS_MAX);
        let texts = parts.map(|text| cleaned(record, &text.trim().replace('\0', ",")));
        let texts: Vec<String> = texts.filter(|text| !text.is_empty()).collect();
        if !texts.is_empty() {
            lists.push(ChoiceList { option, texts });
        }
    }
    lists
}

/// The names of the first `most` combinations of these choices.
fn combinations<'a>(mut options: impl Iterator<Item = &'a [String]>, most: usize) -> Vec<String> {
    let mut names: Vec<String> = options.next().unwrap_or_default().iter().take(most).cloned().collect();
    for choices in options {
        let longer = names.iter().flat_map(|name| choices.iter().map(move |last| format!("{name} / {last}")));
        names = longer.take(most).map(|name| shortened(&name)).collect();
    }
    names
}

/// Wix writes a colour before its name, and WooCommerce a comma as `\,`.
fn cleaned(record: &Record, text: &str) -> String {
    let colour = text.split_once(':').filter(|(code, name)| is_colour(code, name) && record.has(ROW_TYPE));
    shortened(&single_line(&colour.map_or(text, |(_, name)| name).replace(r"\,", ",")))
}

/// Whether the parts around a colon are a colour of CSS and its name, as in `#000000:Black` and `black:Black`. Those of
/// `16:9` and `Gold: 14k` are not.
fn is_colour(code: &str, name: &str) -> bool {
    let is_keyword = !code.is_empty() && code.bytes().all(|byte| byte.is_ascii_lowercase()) && !name.starts_with(' ');
    let is_code = ["#", "rgb", "hsl"].iter().any(|begin| code.starts_with(begin));
    !name.is_empty()
        && (is_code || is_keyword || code.starts_with(char::is_alphabetic) && code.eq_ignore_ascii_case(name))
}

/// Leaves out the middle of a long name: variants differ at its beginning or its end.
pub(super) fn shortened(name: &str) -> String {
    match name.chars().count() {
        ..=NAME_MAX => name.to_owned(),
        length => {
            let end = name.chars().skip(length - (NAME_MAX / 2 - 1));
            name.chars().take(NAME_MAX / 2).chain(['…']).chain(end).collect()
        }
    }
}

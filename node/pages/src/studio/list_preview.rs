//! The first step of every import: how the columns and rows of a list are understood.

use askama::Template;
use livedrop_proto::input::InputError;
use livedrop_spreadsheets::{Assignment, Defaults, EntryLocation, ImportFile, ListKind, PreviewRow, ReadOptions};
use livedrop_translations::{t, text};

use super::wording::translated;
use crate::forms::form::UploadForm;

/// The select of a column is named by this and its heading.
const COLUMN_PREFIX: &str = "column.";
/// As many as a preview lists.
const ASSIGNMENTS_MAX: usize = 300;
const EXAMPLES_MAX: usize = 5;
/// The characters of an example or a remark, which may quote a cell of any length.
const QUOTED_MAX: usize = 600;
/// The most rows that are named, so that another kind of table makes no endless page.
pub const REMARKS_MAX: usize = 25;

/// The fields that all import forms have beside the table.
pub struct ListForm {
    /// Otherwise the list is imported.
    pub wants_preview: bool,
    assignments: Vec<Assignment>,
    /// What was left out of the workbook that the table comes from.
    sheet_note: String,
}

impl ListForm {
    pub fn new(form: &UploadForm) -> Self {
        let assignment = |(name, field): &(String, String)| {
            name.strip_prefix(COLUMN_PREFIX)
                .filter(|_| !field.is_empty())
                .map(|heading| Assignment::new(heading, field))
        };
        ListForm {
            wants_preview: form.field("step") == Some("preview"),
            assignments: form.fields.iter().filter_map(assignment).take(ASSIGNMENTS_MAX).collect(),
            sheet_note: form.field("sheet_note").unwrap_or_default().to_owned(),
        }
    }

    /// The error is a sentence.
    pub fn read(&self, table: &str, kind: ListKind) -> Result<ImportFile, String> {
        let bytes = table.as_bytes().to_vec();
        ImportFile::read_list(bytes, ReadOptions::UPLOAD, kind, &self.assignments).map_err(unreadable)
    }

    pub fn preview(&self, file: &ImportFile, kind: ListKind, defaults: Defaults) -> ListPreview {
        self.preview_of(file, kind, file.preview(kind, defaults))
    }

    pub fn preview_of(&self, file: &ImportFile, kind: ListKind, rows: impl Iterator<Item = PreviewRow>) -> ListPreview {
        let mut preview = ListPreview { sheet_note: self.sheet_note.clone(), ..ListPreview::default() };
        let columns = file.columns(kind);
        let ignored = columns.iter().filter(|column| column.field.is_none() && !column.heading.is_empty());
        preview.ignored = shortened(&ignored.map(|column| column.heading.as_str()).collect::<Vec<_>>().join(", "));

        for column in columns {
            let is_assigned = self.assignments.iter().any(|assignment| assignment.heading == column.heading);
            let option = |field: &'static str| {
                let is_selected = column.is_known && column.field.unwrap_or("ignore") == field;
                // What was recognized must not count as assigned, which would change the order among columns.
                let value = if is_selected && !is_assigned { "" } else { field };
                FieldOption { value, label: field_label(field), is_selected }
            };
            // Rows may be refused because of an unknown column, until it is assigned or ignored.
            let unknown = FieldOption { value: "", label: t("import-field-unknown"), is_selected: true };
            let unknown = if column.is_known { None } else { Some(unknown) };
            let fields = std::iter::once("ignore").chain(kind.field_names());
            let options = unknown.into_iter().chain(fields.map(option)).collect();
            let name = format!("{COLUMN_PREFIX}{}", column.heading);
            preview.columns.push(ColumnRow { name, heading: column.heading, example: column.example, options });
        }
        for row in rows {
            match row.result {
                Ok(values) => {
                    preview.ready += 1;
                    if preview.examples.len() < EXAMPLES_MAX {
                        let values: Vec<String> = values.into_iter().filter(|value| !value.is_empty()).collect();
                        preview.examples.push(shortened(&values.join(" · ")));
                    }
                }
                Err(why) => preview.skipped.add(row.location, translated(why).to_string()),
            }
            row.notes.into_iter().for_each(|note| preview.notes.add(row.location, translated(note).to_string()));
        }
        preview
    }
}

fn shortened(text: &str) -> String {
    text.chars().take(QUOTED_MAX).collect()
}

pub fn unreadable(why: InputError) -> String {
    text("import-unreadable").with("why", translated(why).to_string()).to_string()
}

/// The part of an import form that follows the list. It has no buttons.
#[derive(Default, Template)]
#[template(path = "studio/list_preview.html")]
pub struct ListPreview {
    columns: Vec<ColumnRow>,
    /// The number of rows that can be imported.
    pub ready: usize,
    pub examples: Vec<String>,
    /// The number of rows that were imported before.
    pub known: u32,
    pub skipped: Remarks,
    notes: Remarks,
    pub sheet_note: String,
    /// The headings of the columns that are not imported.
    ignored: String,
    pub quantities_note: Option<String>,
    /// Shown at the field for the currency.
    pub currency_question: Option<String>,
}

impl askama::filters::HtmlSafe for ListPreview {}

struct ColumnRow {
    name: String,
    heading: String,
    example: String,
    options: Vec<FieldOption>,
}

struct FieldOption {
    value: &'static str,
    label: &'static str,
    is_selected: bool,
}

/// What there is to say about rows: the first ones, each with its place, and the number of all.
#[derive(Default, Template)]
#[template(path = "studio/list_remarks.html")]
pub struct Remarks {
    first: Vec<(String, String)>,
    pub count: usize,
}

impl askama::filters::HtmlSafe for Remarks {}

impl Remarks {
    pub fn add(&mut self, location: EntryLocation, remark: String) {
        self.count += 1;
        if self.first.len() < REMARKS_MAX {
            self.first.push((place(location), shortened(&remark)));
        }
    }

    fn unlisted(&self) -> usize {
        self.count - self.first.len()
    }
}

/// `line 3`
pub fn place(location: EntryLocation) -> String {
    let (id, number) = match location {
        EntryLocation::Line(number) => ("input-line", number),
        EntryLocation::Entry(number) => ("input-entry", number),
    };
    text(id).with("number", number.to_string()).to_string()
}

fn field_label(field: &str) -> &'static str {
    t(match field {
        "id" => "import-field-id",
        "name" => "import-field-name",
        "description" => "import-field-description",
        "price" => "import-field-price",
        "sale_price" => "import-field-sale-price",
        "currency" => "import-field-currency",
        "quantity" => "import-field-quantity",
        "sold" => "import-field-sold",
        "tags" => "import-field-tags",
        "image_url" => "import-field-image-url",
        "handle" => "import-field-handle",
        "sku" => "import-field-sku",
        "variant_skus" => "import-field-variant-skus",
        "parent" => "import-field-parent",
        "status" => "import-field-status",
        "published" => "import-field-published",
        "visibility" => "import-field-visibility",
        "safety_information" => "import-field-safety-information",
        "draft" => "import-field-draft",
        "variants" => "import-field-variants",
        "variant" => "import-field-variant",
        "variant_image" => "import-field-variant-image",
        "archived" => "import-field-archived",
        "option" => "import-field-option",
        "surcharge" => "import-field-surcharge",
        "row_type" => "import-field-row-type",
        "on_sale" => "import-field-on-sale",
        "discount" => "import-field-discount",
        "email" => "import-field-email",
        "consent" => "import-field-consent",
        "unsubscribed" => "import-field-unsubscribed",
        "unsubscribed_at" => "import-field-unsubscribed-at",
        "order_id" => "import-field-order-id",
        "carrier" => "import-field-carrier",
        "tracking_number" => "import-field-tracking-number",
        "tracking_link" => "import-field-tracking-link",
        _ => "import-field-ignore",
    })
}

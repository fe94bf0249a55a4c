//! Opens the file of an import, and says how it is understood before anything is sent.

use std::io::{Read, stdin};
use std::path::Path;

use clap::Args;
use livedrop_spreadsheets::{Assignment, Column, Defaults, ImportFile, ListKind, PreviewRow, ReadOptions};
use serde_json::json;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;

/// How the file of an import is read.
#[derive(Debug, Args)]
pub struct ListArgs {
    /// The encoding of a file that is not Unicode: windows-1250, shift_jis, …
    #[arg(long, value_name = "NAME")]
    encoding: Option<String>,
    /// The sheet of a workbook [default: the one that was open when it was saved]
    #[arg(long, value_name = "NAME")]
    sheet: Option<String>,
    /// Read a column as a field, or not at all, as in "Sale price=price" and "Status=ignore"; can be repeated
    #[arg(long, value_name = "HEADING=FIELD", value_parser = parse_assignment)]
    column: Vec<Assignment>,
    /// Show how the columns and each row are understood, and change nothing
    #[arg(long)]
    pub dry_run: bool,
}

impl ListArgs {
    pub fn is_any_given(&self) -> bool {
        self.dry_run || self.encoding.is_some() || self.sheet.is_some() || !self.column.is_empty()
    }
}

fn parse_assignment(text: &str) -> Result<Assignment, &'static str> {
    let (heading, field) = text.rsplit_once('=').ok_or("it needs a heading and a field, as in Preis=price")?;
    Ok(Assignment::new(heading, field))
}

/// Reads a list, and prints which columns are used. `-` is standard input.
pub fn open(path: &Path, args: &ListArgs, kind: ListKind) -> Result<ImportFile, CommandError> {
    let (name, bytes) = if path.as_os_str() == "-" {
        let mut bytes = Vec::new();
        ("standard input".to_owned(), stdin().lock().read_to_end(&mut bytes).map(|_| bytes))
    } else {
        (path.display().to_string(), std::fs::read(path))
    };
    let is_workbook = path.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("xlsx"));
    let advice = if is_workbook {
        "name a workbook whose open sheet shows the list, or choose a sheet with --sheet"
    } else {
        "name a file with a list as CSV or JSON, or - for standard input"
    };
    let unreadable = |why: String| {
        let what = format!("{name} cannot be read");
        CommandError::new(Exit::Usage, what, why, advice)
    };
    let bytes = bytes.map_err(|error| unreadable(error.to_string()))?;
    let options = ReadOptions { encoding: args.encoding.as_deref(), sheet: args.sheet.as_deref(), is_upload: false };
    let list = ImportFile::read_list(bytes, options, kind, &args.column);
    let list = list.map_err(|why| unreadable(why.to_string()))?;
    if let Some(sheet) = list.sheet() {
        sheet.notes().iter().for_each(|note| print_note(&note.to_string()));
        if sheet.others().next().is_some() {
            print_note("--sheet NAME reads another sheet");
        }
    }
    print_columns(&list.columns(kind), kind);
    match list.ensure_clear_consent(kind) {
        Ok(()) => {}
        Err(why) if args.dry_run => print_note(&format!("the import would be refused: {why}")),
        Err(why) => {
            let advice = "add --column HEADING=consent, HEADING=unsubscribed or HEADING=ignore";
            return Err(CommandError::new(Exit::Usage, format!("{name} was not imported"), why.to_string(), advice));
        }
    }
    Ok(list)
}

fn print_columns(columns: &[Column], kind: ListKind) {
    let read = columns.iter().filter_map(|column| Some(format!("{}={}", column.heading, column.field?)));
    let read: Vec<String> = read.collect();
    if !read.is_empty() {
        print_note(&format!("columns read: {}", read.join(", ")));
    }
    let ignored: Vec<&str> = columns.iter().filter(|it| it.field.is_none()).map(|it| it.heading.as_str()).collect();
    if !ignored.is_empty() {
        let fields = kind.field_names().collect::<Vec<_>>().join(", ");
        print_note(&format!("columns ignored: {}\n--column HEADING=FIELD assigns one to {fields}", ignored.join(", ")));
    }
}

/// Prints every row as it is understood. The exit code says whether some are invalid.
pub fn dry_run(context: &Context, list: &ImportFile, kind: ListKind, defaults: Defaults) -> Result<Exit, CommandError> {
    print_preview(context, list, kind, list.preview(kind, defaults))
}

pub fn print_preview(
    context: &Context,
    list: &ImportFile,
    kind: ListKind,
    preview: impl Iterator<Item = PreviewRow>,
) -> Result<Exit, CommandError> {
    let (mut rows, mut documents, mut counts) = (Vec::new(), Vec::new(), [0_u64; 3]);
    for PreviewRow { location, result, notes, .. } in preview {
        let mut notes: Vec<String> = notes.iter().map(ToString::to_string).collect();
        let (index, outcome) = match &result {
            Ok(_) => (0, "import"),
            Err(why) if why.is_deliberate_skip() => (1, "skip"),
            Err(_) => (2, "invalid"),
        };
        counts[index] += 1;
        notes.extend(result.as_ref().err().map(ToString::to_string));
        let (place, values) = (location.to_string(), result.unwrap_or_default());
        rows.push(vec![place.clone(), outcome.to_owned(), values.join(" | "), notes.join("; ")]);
        documents.push(json!({ "place": place, "result": outcome, "values": values, "notes": notes }));
    }
    let column = |column: Column| json!({ "heading": column.heading, "field": column.field });
    let columns: Vec<_> = list.columns(kind).into_iter().map(column).collect();
    let mut document = json!({ "columns": columns, "rows": documents });
    if let Some(sheet) = list.sheet() {
        let others: Vec<&str> = sheet.others().collect();
        document["sheet"] = json!({
            "name": sheet.name,
            "others": others,
            "hidden_rows": sheet.hidden_rows,
            "hidden_columns": sheet.hidden_columns,
        });
    }
    context.output.list(&document, &["PLACE", "RESULT", "READ AS", "NOTES"], rows)?;
    let [ready, skipped, invalid] = counts;
    print_note(&format!("{ready} to import, {skipped} to skip, {invalid} invalid. Nothing was sent to the shop"));
    Ok(if invalid == 0 { Exit::Ok } else { Exit::Usage })
}

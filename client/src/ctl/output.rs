//! Writes results to standard output and messages to standard error. Whatever goes to a terminal passes [`printable`].

use std::io::{self, IsTerminal, Write};

use comfy_table::{ContentArrangement, Table, presets};
use livedrop_proto::input::{is_control, is_direction_override};
use serde::Serialize;

use super::options::Format;

/// Writes data as a table or as JSON. A closed pipe is returned as an error.
#[derive(Debug, Clone, Copy)]
pub struct Output(pub Format);

impl Output {
    /// A list: one row per entry.
    pub fn list<T: Serialize>(&self, data: &T, header: &[&str], rows: Vec<Vec<String>>) -> io::Result<()> {
        match self.0 {
            Format::Json => self.json(data),
            Format::Table => self.text(&columns(Some(header), rows)),
        }
    }

    /// A single record: one row per field.
    pub fn record<T: Serialize>(&self, data: &T, fields: Vec<(&str, String)>) -> io::Result<()> {
        match self.0 {
            Format::Json => self.json(data),
            Format::Table => {
                let rows = fields.into_iter().map(|(name, value)| vec![name.to_owned(), value]).collect();
                self.text(&columns(None, rows))
            }
        }
    }

    pub fn is_table(&self) -> bool {
        self.0 == Format::Table
    }

    pub fn json<T: Serialize>(&self, data: &T) -> io::Result<()> {
        let text = serde_json::to_string_pretty(data).expect("the output can be serialized");
        self.text(&text)
    }

    pub fn text(&self, text: &str) -> io::Result<()> {
        self.bytes(format!("{}\n", text.trim_end_matches('\n')).as_bytes())
    }

    /// Files and pipes get the bytes unchanged, so that an export can be imported again.
    pub fn bytes(&self, bytes: &[u8]) -> io::Result<()> {
        let mut stdout = io::stdout().lock();
        if stdout.is_terminal() {
            stdout.write_all(printable(&String::from_utf8_lossy(bytes)).as_bytes())?;
        } else {
            stdout.write_all(bytes)?;
        }
        stdout.flush()
    }
}

/// Prints a message to standard error.
pub fn print_note(text: &str) {
    print_prompt(&format!("{text}\n"));
}

/// As [`print_note`], without a line break.
pub fn print_prompt(text: &str) {
    // A closed standard error is no reason to fail.
    let _ = io::stderr().write_all(printable(text).as_bytes());
}

/// Replaces control characters other than line breaks: a terminal would obey those of nodes, proxies and files.
pub fn printable(text: &str) -> String {
    let is_obeyed = |letter| letter != '\n' && is_control(letter) || is_direction_override(letter);
    text.replace("\r\n", "\n").replace(is_obeyed, " ")
}

/// Columns without borders, which `cut` and `awk` can process.
fn columns(header: Option<&[&str]>, rows: Vec<Vec<String>>) -> String {
    let mut table = Table::new();
    table.load_style(presets::NOTHING).set_content_arrangement(ContentArrangement::Disabled);
    if let Some(header) = header {
        table.set_header(header.to_vec());
    }
    // A line break would split the row of a list.
    let is_list = header.is_some();
    let cell = |text: &String| if is_list { printable(text).replace('\n', " ") } else { printable(text) };
    table.add_rows(rows.into_iter().map(|row| row.iter().map(cell).collect::<Vec<String>>()));
    for column in table.column_iter_mut() {
        column.set_padding((0, 2));
    }
    table.trim_fmt()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_line_up_and_no_line_ends_in_blanks() {
        let rows = vec![vec!["1".to_owned(), "leader".to_owned()], vec!["12".to_owned(), String::new()]];
        assert_eq!(columns(Some(&["NODE", "ROLE"]), rows), "NODE  ROLE\n1     leader\n12");
    }

    #[test]
    fn control_characters_do_not_reach_the_terminal() {
        let rows = || vec![vec!["1".to_owned(), "Mug\u{1b}[31m\nred\u{7}".to_owned()]];
        assert_eq!(columns(Some(&["ID", "NAME"]), rows()), "ID  NAME\n1   Mug [31m red");
        assert_eq!(columns(None, rows()), "1  Mug [31m\n   red", "a text of several lines keeps them");
    }

    #[test]
    fn rows_of_an_export_keep_their_line_breaks_only() {
        assert_eq!(printable("a,\u{1b}[2J\r\nb\rc,\u{9b}2J\u{202e}\r\n"), "a, [2J\nb c, 2J \n");
    }
}

//! A drop as a calendar file (RFC 5545), so that people are reminded by their own calendar.

use http::{StatusCode, Uri};
use livedrop_domain::selling::drops::{self, Drop, Phase};
use livedrop_domain::{Timestamp, View};
use livedrop_proto::input::single_line;
use livedrop_proto::rest::operations::Raw;
use livedrop_translations::{Language, text};

use super::{DropDetails, load_details, parse_id};
use crate::AppState;
use crate::consistency;
use crate::problem::Problem;
use crate::response::ApiResponse;

/// How long a drop without an end is shown.
const DURATION_MS: u64 = 3_600_000;
/// The longest line, without its end (section 3.1).
const LINE_BYTES: usize = 75;

/// Download the start of a drop as a calendar file.
pub async fn read(state: &AppState, id: &str, uri: &Uri) -> Result<ApiResponse<Raw>, Problem> {
    let id = parse_id(id)?;
    let get = |view: &dyn View| match drops::get(view, id)? {
        Some(drop) if !drops::is_taken_down(view, &drop)? => load_details(state, view, drop).map(Some),
        _ => Ok(None),
    };
    let details = consistency::read_existing(state, get).await?;
    let DropDetails { drop, product, stand_in, .. } = details.ok_or_else(|| Problem::not_found("drop"))?;
    let name = drop.options.title.clone().unwrap_or(stand_in.unwrap_or(product).name);
    // It is in the URL, because calendar apps fetch the file without the browser's cookie and headers.
    let code = uri.query().unwrap_or_default().split('&').find_map(|pair| pair.strip_prefix("language="));
    let language = code.and_then(Language::from_code).unwrap_or_default();
    let text = language.within(|| calendar(&drop, &single_line(&name), &state.public_url, state.now()));
    Ok(ApiResponse::from_bytes(StatusCode::OK, "text/calendar; charset=utf-8", text))
}

fn calendar(drop: &Drop, product: &str, public_url: &str, now: Timestamp) -> String {
    let Drop { id, starts_at, ends_at, version, .. } = drop;
    let ends_at = if *ends_at == Timestamp::NEVER { starts_at.after_ms(DURATION_MS) } else { *ends_at };
    let summary = escape(&text("calendar-opens").with("product", product).to_string());
    let mut lines = vec![
        "BEGIN:VCALENDAR".to_owned(),
        "VERSION:2.0".to_owned(),
        "PRODID:-//Live Drops//Live Drops//EN".to_owned(),
        "BEGIN:VEVENT".to_owned(),
        format!("UID:{id}"),
        // Calendars keep it as a signed number of 32 bits.
        format!("SEQUENCE:{}", version.min(&0x7fff_ffff)),
        format!("DTSTAMP:{}", utc(now)),
        format!("DTSTART:{}", utc(*starts_at)),
        format!("DTEND:{}", utc(ends_at)),
        format!("SUMMARY:{summary}"),
        format!("URL:{public_url}/drops/{id}"),
        // Otherwise calendars show their owner as busy while the drop sells.
        "TRANSP:TRANSPARENT".to_owned(),
    ];
    match drop.phase {
        Phase::Cancelled => lines.push("STATUS:CANCELLED".to_owned()),
        _ => lines.extend([
            "BEGIN:VALARM".to_owned(),
            "ACTION:DISPLAY".to_owned(),
            format!("DESCRIPTION:{summary}"),
            "TRIGGER:-PT10M".to_owned(),
            "END:VALARM".to_owned(),
        ]),
    }
    lines.extend(["END:VEVENT".to_owned(), "END:VCALENDAR".to_owned()]);
    lines.iter().map(|line| fold(line)).collect()
}

/// As in `20270615T160000Z`.
fn utc(at: Timestamp) -> String {
    jiff::Timestamp::from_millisecond(at.0 as i64).unwrap_or_default().strftime("%Y%m%dT%H%M%SZ").to_string()
}

/// A text as a value (section 3.3.11).
fn escape(text: &str) -> String {
    let mut value = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '\n' => value.push_str("\\n"),
            '\\' | ';' | ',' => value.extend(['\\', letter]),
            _ if letter.is_control() => {}
            _ => value.push(letter),
        }
    }
    value
}

/// A line with its end, broken where it is too long. The next part begins with a space, which readers remove.
fn fold(line: &str) -> String {
    let (mut folded, mut bytes) = (String::with_capacity(line.len() + 2), 0);
    for letter in line.chars() {
        if bytes + letter.len_utf8() > LINE_BYTES {
            folded.push_str("\r\n ");
            bytes = 1;
        }
        folded.push(letter);
        bytes += letter.len_utf8();
    }
    folded + "\r\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_escaped() {
        assert_eq!(escape("Lamps; red, blue\r\nC:\\"), "Lamps\\; red\\, blue\\nC:\\\\");
    }

    #[test]
    fn long_lines_are_folded_between_letters() {
        assert_eq!(fold(&"x".repeat(LINE_BYTES)), format!("{}\r\n", "x".repeat(LINE_BYTES)));
        let line = format!("SUMMARY:{}", "ö".repeat(100));
        let folded = fold(&line);
        assert_eq!(folded.replace("\r\n ", "").strip_suffix("\r\n"), Some(line.as_str()));
        let lines: Vec<usize> = folded.split("\r\n").map(str::len).collect();
        assert_eq!(lines, [74, 75, 61, 0]);
    }
}

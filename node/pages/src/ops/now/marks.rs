//! Places the events above the chart, so that no label covers another or is crossed by a line.

use livedrop_proto::rest::Time;
use livedrop_proto::rest::now::NowEvent;

/// The labels are stacked in so many rows of so many pixels.
const ROWS: usize = 4;
const ROW_HEIGHT: usize = 17;
/// The share of the chart's width that a letter takes, in percent.
const LETTER_PERCENT: f64 = 0.8;
const LABEL_LETTERS_MAX: usize = 32;

/// A line from its row down to the axis, with a label beside its top.
pub(super) struct Mark {
    /// In percent of the width.
    pub x: f64,
    row: usize,
    /// Absent if there is no room for it. The line then begins below all labels.
    pub label: Option<String>,
    pub is_label_left: bool,
}

impl Mark {
    /// In pixels from the top.
    pub fn y(&self) -> usize {
        self.row * ROW_HEIGHT
    }

    /// Where its label begins and ends.
    fn extent(&self) -> (f64, f64) {
        let length = self.label.as_ref().map_or(0.0, |label| (label.chars().count() + 2) as f64 * LETTER_PERCENT);
        if self.is_label_left { (self.x - length, self.x) } else { (self.x, self.x + length) }
    }

    fn crosses_label_of(&self, other: &Mark) -> bool {
        let (from, to) = other.extent();
        self.row <= other.row && from < self.x && self.x < to
    }

    fn collides_with(&self, other: &Mark) -> bool {
        let (from, to) = self.extent();
        let (other_from, other_to) = other.extent();
        let labels_overlap = self.row == other.row && from < other_to && other_from < to;
        labels_overlap || self.crosses_label_of(other) || other.crosses_label_of(self)
    }
}

/// The marks of a chart that begins at `start` and shows so many seconds.
pub(super) fn place(events: &[NowEvent], start: Time, seconds: u64) -> Vec<Mark> {
    let mut positions = Vec::new();
    for event in events {
        if event.at >= start {
            let x = event.at.timestamp().duration_since(start.timestamp()).as_secs_f64() * 100.0 / seconds as f64;
            positions.push((x.min(99.9), shortened(&event.text)));
        }
    }

    // Labels point to the middle, and the outer ones take the upper rows, so close events form a staircase. The newer
    // half comes first.
    let (older, newer) = positions.split_at(positions.partition_point(|(x, _)| *x < 50.0));
    let mut marks = Vec::new();
    for (x, label) in newer.iter().rev().chain(older) {
        marks.push(find_room(&marks, *x, label));
    }
    marks
}

fn find_room(placed: &[Mark], x: f64, label: &str) -> Mark {
    let prefers_left = x >= 50.0;
    for is_label_left in [prefers_left, !prefers_left] {
        for row in 0..ROWS {
            let mark = Mark { x, row, label: Some(label.to_owned()), is_label_left };
            let (from, to) = mark.extent();
            if from >= 0.0 && to <= 100.0 && !placed.iter().any(|other| mark.collides_with(other)) {
                return mark;
            }
        }
    }
    Mark { x, row: ROWS, label: None, is_label_left: false }
}

/// The name of a drop may be long, and the end of the text says what happened.
fn shortened(text: &str) -> String {
    if text.chars().count() <= LABEL_LETTERS_MAX {
        return text.to_owned();
    }

    let Some((name, verb)) = text.rsplit_once(' ') else {
        return text.to_owned();
    };
    format!("{}… {verb}", name.chars().take(LABEL_LETTERS_MAX - 8).collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The second, the row and the side of each mark in a chart of a hundred seconds.
    fn placed(seconds: &[u64]) -> Vec<(u64, usize, bool)> {
        let event = |second: &u64| {
            let at = format!("2026-11-18T10:{:02}:{:02}.000Z", second / 60, second % 60);
            NowEvent::builder().at(at.parse().expect("it is a time")).kind("elected").text("Node 2 leads").build()
        };
        let events: Vec<NowEvent> = seconds.iter().map(event).collect();
        let marks = place(&events, "2026-11-18T10:00:00.000Z".parse().expect("it is a time"), 100);
        marks.iter().map(|mark| (mark.x.round() as u64, mark.row, mark.is_label_left)).collect()
    }

    #[test]
    fn close_events_form_a_staircase_whose_lines_cross_no_label() {
        assert_eq!(placed(&[2, 3, 4]), [(2, 0, false), (3, 1, false), (4, 2, false)]);
        assert_eq!(placed(&[70, 72, 95]), [(95, 0, true), (72, 0, true), (70, 1, true)]);
        assert_eq!(placed(&[49, 51]), [(51, 0, true), (49, 1, true)]);
    }

    #[test]
    fn an_event_without_room_keeps_its_line_below_the_labels() {
        assert_eq!(placed(&[95, 96, 97, 98, 99])[4], (95, ROWS, false));
    }
}

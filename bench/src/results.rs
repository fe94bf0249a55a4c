//! The results of all rounds: printed as a table, and written as JSON and as a chart.

use std::path::Path;

use anyhow::Context;
use serde::Serialize;

use crate::machine::Machine;
use crate::plot;

#[derive(Debug, Serialize)]
pub struct Results {
    /// `bench` or `peers`; also the name of the files.
    pub what: &'static str,
    pub machine: Machine,
    pub commit: String,
    /// The start time, as given by the caller.
    pub when: String,
    pub seconds: u32,
    /// Millions of orders that the cluster had before.
    pub history: u32,
    pub groups: Vec<Group>,
    /// What could not be measured, and why.
    pub skipped: Vec<String>,
}

/// Rows with the same unit, which can be compared.
#[derive(Debug, Serialize)]
pub struct Group {
    pub name: String,
    pub rows: Vec<Row>,
}

#[derive(Debug, Default, Serialize)]
pub struct Row {
    pub name: String,
    pub median: f64,
    pub lowest: f64,
    pub highest: f64,
    /// One number per round, in order.
    pub rounds: Vec<f64>,
    /// How many times as much Live Drops does, as the median of all rounds; `None` without a comparison. Other load on
    /// the machine varies between rounds, but affects all rows of a round alike.
    pub ratio: Option<f64>,
    pub is_ours: bool,
}

impl Row {
    fn record(&mut self, number: f64) {
        self.rounds.push(rounded(number));
        (self.lowest, self.median, self.highest) = spread(self.rounds.clone());
    }
}

pub fn median(numbers: Vec<f64>) -> f64 {
    let (_, median, _) = spread(numbers);
    median
}

/// The minimum, median and maximum of at least one number.
fn spread(mut numbers: Vec<f64>) -> (f64, f64, f64) {
    numbers.sort_by(f64::total_cmp);
    let (low, high) = (numbers[(numbers.len() - 1) / 2], numbers[numbers.len() / 2]);
    (numbers[0], (low + high) / 2.0, numbers[numbers.len() - 1])
}

impl Results {
    /// Records the result of a round. Groups and rows keep the order in which they were first recorded.
    pub fn record(&mut self, group: &str, row: &str, number: f64) {
        let place = self.groups.iter().position(|one| one.name == group).unwrap_or_else(|| {
            self.groups.push(Group { name: group.to_owned(), rows: Vec::new() });
            self.groups.len() - 1
        });
        let rows = &mut self.groups[place].rows;
        let place = rows.iter().position(|one| one.name == row).unwrap_or_else(|| {
            rows.push(Row { name: row.to_owned(), ..Row::default() });
            rows.len() - 1
        });
        rows[place].record(number);
    }

    /// Records that something could not be measured.
    pub fn skip(&mut self, what: &str, why: &str) {
        eprintln!("==================== SKIPPED: {what}: {why} ====================");
        self.skipped.push(format!("{what}: {why}"));
    }

    /// The latest result of a row.
    pub fn newest(&self, group: &str, row: &str) -> Option<f64> {
        let group = self.groups.iter().find(|one| one.name == group)?;
        group.rows.iter().find(|one| one.name == row)?.rounds.last().copied()
    }

    /// Sets the ratio of each row to the first of `ours` in its group.
    pub fn compare_with(&mut self, ours: &[&str]) {
        for group in &mut self.groups {
            let own = ours.iter().find_map(|name| group.rows.iter().find(|row| row.name == *name));
            let Some(own) = own.map(|row| row.rounds.clone()) else { continue };
            for row in &mut group.rows {
                row.is_ours = ours.contains(&row.name.as_str());
                let (_, ratio, _) = spread(own.iter().zip(&row.rounds).map(|(own, other)| own / other).collect());
                row.ratio = Some(rounded(ratio)).filter(|ratio| !row.is_ours && ratio.is_finite());
            }
        }
    }

    fn table(&self) -> String {
        let Results { machine, commit, when, seconds, history, .. } = self;
        let mut text = format!("{}\ncommit {commit}, {when}, {seconds} s a measurement", machine.summary());
        text += &if *history > 0 { format!(", after {history} million orders\n") } else { "\n".to_owned() };
        let names = self.groups.iter().flat_map(|group| group.rows.iter().map(|row| &row.name).chain([&group.name]));
        let width = names.map(|name| name.chars().count()).max().unwrap_or_default();
        let line = |name: &str, median: &str, spread: &str, ratio: &str| {
            format!("{name:width$}  {median:>9}  {spread:>17}  {ratio:>9}").trim_end().to_owned() + "\n"
        };
        for group in &self.groups {
            let is_compared = group.rows.iter().any(|row| row.ratio.is_some());
            text += "\n";
            text += &line(&group.name, "median", "spread", if is_compared { "ours is" } else { "" });
            for row in &group.rows {
                let spread = format!("{} to {}", short(row.lowest), short(row.highest));
                let ratio = row.ratio.map(|ratio| format!("{} ×", short(ratio))).unwrap_or_default();
                text += &line(&row.name, &short(row.median), &spread, &ratio);
            }
        }
        for skipped in &self.skipped {
            text += &format!("\n==================== SKIPPED: {skipped} ====================\n");
        }
        if !self.skipped.is_empty() {
            text += &format!("\n{} skipped\n", self.skipped.len());
        }
        text
    }

    /// Prints the table, and writes `<what>.json` and `<what>.svg`.
    pub fn publish(&self, folder: &Path) -> anyhow::Result<()> {
        println!("\n{}", self.table());
        std::fs::create_dir_all(folder).with_context(|| format!("{} cannot be created", folder.display()))?;
        let file = |ending: &str| folder.join(format!("{}.{ending}", self.what));
        std::fs::write(file("json"), serde_json::to_string_pretty(self)? + "\n")?;
        std::fs::write(file("svg"), plot::draw(self))?;
        println!("{}\n{}", file("json").display(), file("svg").display());
        Ok(())
    }
}

/// Finer differences are noise.
fn rounded(number: f64) -> f64 {
    (number * 100.0).round() / 100.0
}

/// A number with three significant digits, and all digits before the decimal point.
pub fn short(number: f64) -> String {
    match number {
        _ if number >= 100.0 => grouped(number.round() as u64),
        _ if number >= 10.0 => format!("{number:.1}"),
        _ => format!("{number:.2}"),
    }
}

/// 12345 as `12,345`.
fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn results() -> Results {
        let machine = Machine {
            processor: "A processor".to_owned(),
            processors: 2,
            memory_gib: 8,
            system: "Linux 6".to_owned(),
            disk: "ext4".to_owned(),
        };
        let (commit, when) = ("abc1234".to_owned(), "today".to_owned());
        let skipped = vec!["etcd: not here".to_owned()];
        let (seconds, history, groups) = (5, 10, Vec::new());
        let mut results = Results { what: "peers", machine, commit, when, seconds, history, groups, skipped };
        // In one round the machine was slow for both.
        for (ours, other) in [(30_000.0, 10_000.0), (10_000.0, 4_000.0), (20_000.0, 11_000.0)] {
            results.record("purchases a second", "ours", ours);
            results.record("purchases a second", "other", other);
        }
        results.compare_with(&["ours"]);
        results
    }

    #[test]
    fn the_table_shows_median_spread_and_ratio() {
        let table = "\
A processor, 2 processors, 8 GiB, Linux 6, data on ext4
commit abc1234, today, 5 s a measurement, after 10 million orders

purchases a second     median             spread    ours is
ours                   20,000   10,000 to 30,000
other                  10,000    4,000 to 11,000     2.50 ×

==================== SKIPPED: etcd: not here ====================

1 skipped
";
        assert_eq!(results().table(), table);
    }

    #[test]
    fn the_median_of_two_rounds_is_their_mean() {
        let mut row = Row::default();
        row.record(3.0);
        row.record(1.0);
        assert_eq!((row.lowest, row.median, row.highest), (1.0, 2.0, 3.0));
    }

    #[test]
    fn the_plot_has_a_bar_for_each_row() {
        let plot = crate::plot::draw(&results());
        assert_eq!(plot.matches("<rect class=\"bar").count(), 2, "{plot}");
        assert!(plot.starts_with("<svg ") && plot.ends_with("</svg>\n"), "{plot}");
    }
}

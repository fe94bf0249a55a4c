//! The result of a rush: what the visitors were told, beside what the shop has stored.

use std::fmt::Display;
use std::time::Duration;

use anyhow::bail;
use livedrop_client::ctl::crowd::Comparison;

use crate::output::print_line;

const FINDINGS_SHOWN: usize = 10;

/// Errors: the audit has failed.
pub(super) fn print(comparison: &Comparison, longest_pause: Duration) -> anyhow::Result<()> {
    let Comparison { told, stored, others, findings, nodes, .. } = comparison;

    print_line("");
    print_row("", "visitors were told", "shop has stored");
    print_row("units", comparison.most_promised, comparison.stock);
    print_row("orders ever held", told.held, stored.held);
    print_row("orders paid", told.paid, stored.paid);
    print_row("orders declined", told.declined, stored.declined);
    print_row("left without a unit", told.without_order, stored.without_order);
    if others.held > 0 {
        print_row("other people's orders", "", others.held);
        print_row("other people's paid", "", others.paid);
    }
    print_line("");
    print_row("answers that disagree", comparison.disagreements, "");
    print_row("longest pause", format!("{:.1} s", longest_pause.as_secs_f64()), "");
    print_line("");

    if findings.is_empty() {
        print_line(format_args!(
            "passed: every answer agrees with the orders on {nodes} nodes, and nothing is oversold"
        ));
        return Ok(());
    }

    for finding in findings.iter().take(FINDINGS_SHOWN) {
        print_line(format_args!("failed: {finding}"));
    }
    if findings.len() > FINDINGS_SHOWN {
        print_line(format_args!("failed: and {} more", findings.len() - FINDINGS_SHOWN));
    }
    bail!("the audit of the rush has failed")
}

fn print_row(name: &str, told: impl Display, stored: impl Display) {
    print_line(format!("  {name:<22}{told:>20}{stored:>18}").trim_end());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_finding_fails_the_rush() {
        assert!(print(&Comparison::default(), Duration::ZERO).is_ok());

        let oversold = Comparison { findings: vec!["oversold".to_owned()], ..Comparison::default() };
        assert!(print(&oversold, Duration::ZERO).is_err());
    }
}

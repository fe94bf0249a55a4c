//! The checks of the shop's setup, as `livedropctl doctor` shows them.

use std::cmp::Reverse;

use askama::Template;
use livedrop_proto::rest::doctor::{Finding, FindingStatus};
use livedrop_proto::rest::operations as op;

use super::navigation::require_operator;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "ops/checklist.html")]
struct ChecklistPage {
    frame: Frame,
    section: &'static str,
    node_id: String,
    checked: String,
    /// The page reloads until all checks have ended.
    is_running: bool,
    groups: Vec<Group>,
}

struct Group {
    title: &'static str,
    rows: Vec<Row>,
}

struct Row {
    title: String,
    label: &'static str,
    tone: &'static str,
    message: String,
    /// The parts of the advice, each with whether it is a command.
    advice: Vec<(String, bool)>,
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    require_operator(&context)?;
    let report = context.api().get(op::ReadDoctorReport::new()).await?;
    let is_running = report.findings.iter().any(|finding| finding.status == FindingStatus::Pending);
    let (mut problems, others): (Vec<_>, Vec<_>) =
        report.findings.into_iter().partition(|finding| finding.status > FindingStatus::Pending);
    problems.sort_by_key(|finding| Reverse(finding.status));
    let others_title = if problems.is_empty() && !is_running { "No problems found" } else { "Other checks" };
    let groups = [("Needs attention", problems), (others_title, others)]
        .into_iter()
        .filter(|(_, findings)| !findings.is_empty())
        .map(|(title, findings)| Group { title, rows: findings.into_iter().map(Row::new).collect() })
        .collect();
    let frame = context.frame();
    let checked = format::ago(frame.now(), &report.checked_at);
    Page::render(&ChecklistPage {
        frame,
        section: "/ops/checklist",
        node_id: report.node_id,
        checked,
        is_running,
        groups,
    })
}

impl Row {
    fn new(finding: Finding) -> Self {
        let (label, tone) = match finding.status {
            FindingStatus::Ok => ("OK", "good"),
            FindingStatus::Skipped => ("Skipped", ""),
            FindingStatus::Pending => ("Running", ""),
            FindingStatus::Warning => ("Warning", "warning"),
            FindingStatus::Error => ("Error", "bad"),
            _ => ("Not checked", ""),
        };
        // Commands are between backticks.
        let parts = finding.advice.iter().flat_map(|advice| advice.split('`')).enumerate();
        let advice = parts.map(|(index, part)| (part.to_owned(), index % 2 == 1)).collect();
        Row { title: finding.title, label, tone, message: finding.message, advice }
    }
}

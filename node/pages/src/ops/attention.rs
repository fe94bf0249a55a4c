//! What needs an operator, on the page *Now*: the problems that the periodic checks have found, and waiting work.

use std::cmp::Reverse;

use livedrop_proto::rest::doctor::{CreatorQueue, DoctorQuery, FindingStatus};
use livedrop_proto::rest::operations as op;

use crate::render::format;
use crate::serving::request_context::RequestContext;

/// One line, which links to the page that has the rest.
pub struct Item {
    pub title: String,
    pub label: &'static str,
    pub tone: &'static str,
    pub message: String,
    pub path: String,
}

/// Errors, waiting work, warnings, then queues. Empty if the report cannot be read: the rest of the dashboard is still
/// of use.
pub async fn load(context: &RequestContext) -> Vec<Item> {
    let query = DoctorQuery::builder().cached(true).build();
    let Ok(mut report) = context.api().get(op::ReadDoctorReport::new().with_query(query)).await else {
        return Vec::new();
    };
    report.findings.retain(|finding| finding.status >= FindingStatus::Warning);
    report.findings.sort_by_key(|finding| Reverse(finding.status));
    let errors = report.findings.partition_point(|finding| finding.status == FindingStatus::Error);
    let problems = report.findings.into_iter().map(|finding| {
        let (label, tone) =
            if finding.status == FindingStatus::Error { ("Error", "bad") } else { ("Warning", "warning") };
        let path = if finding.check == "late_mail" { "/ops/mail" } else { "/ops/checklist" };
        Item { title: finding.title, label, tone, message: finding.message, path: path.to_owned() }
    });
    let mut items: Vec<Item> = problems.collect();
    let work = report.waiting.into_iter().flat_map(|waiting| {
        [
            ("Reports", waiting.abuse_reports, "abuse report", "/ops/reports"),
            ("Applications", waiting.applications, "application", "/ops/sellers"),
        ]
    });
    let work = work.filter(|(_, count, ..)| *count > 0).map(|(title, count, noun, path)| {
        let message = format!("{} to decide.", format::count(u64::from(count), noun));
        Item { title: title.to_owned(), label: "Waiting", tone: "", message, path: path.to_owned() }
    });
    items.splice(errors..errors, work);
    items.extend(report.queues.into_iter().map(|queue| queue_item(context, queue)));
    items
}

fn queue_item(context: &RequestContext, queue: CreatorQueue) -> Item {
    let counted = |noun| format::count(queue.count, noun);
    let what = match queue.queue.as_str() {
        "news" => format!("Up to {} with news", counted("email")),
        "push" => format!("Push notifications for {}", counted("announcement")),
        "mail" => format!("At least {}", counted("email")),
        "payments" => format!("At least {}", counted("payment")),
        _ => format!("At least {}", counted("webhook")),
    };

    Item {
        title: format!("Queue of {}", queue.creator_name),
        label: "Waiting",
        tone: "",
        message: format!("{what}. The oldest was due {}.", format::ago(context.current_time(), &queue.since)),
        path: format!("/ops/accounts/{}", queue.creator_id),
    }
}

//! The abuse reports and applications that wait for an operator.

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::people::{reports, sellers};
use livedrop_domain::{HOUR_MS, Timestamp, View};
use livedrop_proto::rest::doctor::WaitingWork;

/// Applications are counted one by one.
const APPLICATIONS_MAX: usize = 100;

#[derive(Debug, Default, Clone, Copy)]
pub(super) struct Waiting {
    pub reports: u32,
    pub applications: u32,
    /// When the newest of them arrived.
    pub newest: Timestamp,
    /// Whether that was so long ago that the leader has had its turn to report it.
    pub is_settled: bool,
}

impl Waiting {
    pub fn read(backend: &dyn Backend) -> Option<Self> {
        let now = backend.now();
        let read = |view: &dyn View| {
            let applications = sellers::pending_applications(view, None, APPLICATIONS_MAX)?;
            let report = reports::list_open(view, None, 1)?.pop().map(|report| report.received_at);
            let application = applications.last().map(|(_, application)| application.applied_at);
            let newest = report.max(application).unwrap_or_default();
            Ok(Waiting {
                reports: reports::open_count(view)?,
                applications: applications.len() as u32,
                newest,
                is_settled: now.since_ms(newest) > HOUR_MS,
            })
        };
        read_state(backend, read).ok().map(|read| read.value)
    }

    pub fn shape(self) -> WaitingWork {
        WaitingWork::builder().abuse_reports(self.reports).applications(self.applications).build()
    }

    /// It has no text that a stranger wrote.
    pub fn describe(self) -> String {
        let more = if self.applications as usize == APPLICATIONS_MAX { " or more" } else { "" };
        format!("Open abuse reports: {}. Applications of sellers: {}{more}.", self.reports, self.applications)
    }
}

//! Row keys and typed reads.

use super::Report;
use super::types::{OpenCount, Quota, Source};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{FatalError, ReportId, Timestamp, View};

fn report_key(id: ReportId) -> [u8; 17] {
    keys::of_id(keys::REPORT, id.bytes())
}

fn open_key(id: ReportId) -> [u8; 17] {
    keys::of_id(keys::REPORT_OPEN, id.bytes())
}

fn expiry_key(report: &Report) -> Vec<u8> {
    key(keys::REPORT_EXPIRY, &[&report.content.day.to_be_bytes(), &report.id.bytes()])
}

fn quota_key(source: Source, digest: u16) -> Vec<u8> {
    key(keys::REPORT_QUOTA, &[&[source as u8], &digest.to_be_bytes()])
}

/// Stores a report that does not exist, with its index rows.
pub(super) fn insert(tx: &mut Tx, report: &Report) -> Result<(), FatalError> {
    tx.put(report_key(report.id), report);
    tx.put_empty(expiry_key(report));
    if report.decision.is_none() {
        tx.put_empty(open_key(report.id));
        let reports = open_count(tx)? + 1;
        tx.put([keys::REPORT_OPEN_COUNT], &OpenCount { reports });
    }
    Ok(())
}

/// Deletes a stored report and its index rows.
pub(super) fn delete(tx: &mut Tx, report: &Report) -> Result<(), FatalError> {
    tx.delete(report_key(report.id));
    tx.delete(expiry_key(report));
    if report.decision.is_none() {
        tx.delete(open_key(report.id));
        let reports = open_count(tx)?.saturating_sub(1);
        tx.put([keys::REPORT_OPEN_COUNT], &OpenCount { reports });
    }
    Ok(())
}

/// The number of reports from a source on this day.
pub(super) fn quota_used(view: &dyn View, source: Source, digest: u16, day: u32) -> Result<u32, FatalError> {
    let quota: Option<Quota> = rows::read_row(view, &quota_key(source, digest), "a quota of reports")?;
    Ok(quota.filter(|quota| quota.day == day).map_or(0, |quota| quota.used))
}

pub(super) fn put_quota(tx: &mut Tx, source: Source, digest: u16, quota: &Quota) {
    tx.put(quota_key(source, digest), quota);
}

pub fn get(view: &dyn View, id: ReportId) -> Result<Option<Report>, FatalError> {
    rows::read_row(view, &report_key(id), "a report")
}

/// The number of reports that wait for a decision.
pub fn open_count(view: &dyn View) -> Result<u32, FatalError> {
    let count: Option<OpenCount> = rows::read_row(view, &[keys::REPORT_OPEN_COUNT], "the number of reports")?;
    Ok(count.map_or(0, |count| count.reports))
}

/// At most `limit` reports, newest first, older than `before`.
pub fn list(view: &dyn View, before: Option<ReportId>, limit: usize) -> Result<Vec<Report>, FatalError> {
    let before = before.map(|id| id.bytes());
    let rows = rows::rows_before(view, &[keys::REPORT], before.as_ref().map(|id| &id[..]), limit)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a report")).collect()
}

/// As [`list`], for the reports that wait for a decision.
pub fn list_open(view: &dyn View, before: Option<ReportId>, limit: usize) -> Result<Vec<Report>, FatalError> {
    let before = before.map(|id| id.bytes());
    let rows = rows::rows_before(view, &[keys::REPORT_OPEN], before.as_ref().map(|id| &id[..]), limit)?;
    rows.iter().map(|(row, _)| get_indexed(view, keys::id_at(row, 1))).collect()
}

/// The report whose key expired first, if any has expired by `now`.
pub(crate) fn first_expired(view: &dyn View, now: Timestamp) -> Result<Option<Report>, FatalError> {
    let today = key(keys::REPORT_EXPIRY, &[&now.day().to_be_bytes()]);
    let first = view.scan(&[keys::REPORT_EXPIRY], &today, ScanOrder::Forward, 1)?.pop();
    first.map(|(row, _)| get_indexed(view, keys::id_at(&row, 5))).transpose()
}

/// Deletes one expired report. Returns `false` if there is none.
pub(crate) fn expire(tx: &mut Tx, now: Timestamp) -> Result<bool, FatalError> {
    let Some(report) = first_expired(tx, now)? else { return Ok(false) };
    delete(tx, &report)?;
    Ok(true)
}

/// The report of every row of the expiry index, and whether the row has its day. For invariant checks.
pub(crate) fn all_expiries(view: &dyn View) -> Result<Vec<(ReportId, bool)>, FatalError> {
    let rows = view.scan(&[keys::REPORT_EXPIRY], &[keys::REPORT_EXPIRY + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter()
        .map(|(row, _)| get_indexed(view, keys::id_at(row, 5)).map(|report| (report.id, expiry_key(&report) == *row)))
        .collect()
}

fn get_indexed(view: &dyn View, id: Option<[u8; 16]>) -> Result<Report, FatalError> {
    let error = || FatalError::new("reading an index of reports", "a row without a report");
    get(view, id.map(ReportId::from_bytes).ok_or_else(error)?)?.ok_or_else(error)
}

//! `audit`: lists the audit trail and verifies its hash chain.

use clap::Args;
use livedrop_proto::rest::Wide;
use livedrop_proto::rest::audit::{AuditRecord, AuditSort, ReadAudit};
use livedrop_proto::rest::list::LIMIT_MAX;
use livedrop_proto::rest::operations as op;
use serde::Serialize;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};

#[derive(Debug, Args)]
pub struct AuditArgs {
    /// Only actions of this account: its id, `operator`, `operator/NAME` for a certificate, or `system`
    #[arg(long)]
    actor: Option<String>,
    /// Only actions on the object with this id
    #[arg(long)]
    subject: Option<String>,
    /// Only records that name this id as their actor, as their subject or in their detail
    #[arg(long, value_name = "ID")]
    involving: Option<String>,
    /// Only records after this record number, and the oldest of them first
    #[arg(long)]
    after: Option<u64>,
    /// The maximum number of records to show
    #[arg(long, default_value = "20", value_parser = clap::value_parser!(u32).range(1..=100))]
    limit: u32,
    /// The cursor of the next page, as printed with the previous page
    #[arg(long)]
    cursor: Option<String>,
    /// Read all retained records, verify their hash chain, and name the first record that does not match
    #[arg(long, conflicts_with_all = ["actor", "subject", "involving", "after", "cursor", "limit"])]
    verify: bool,
}

pub async fn run(context: &Context, args: AuditArgs) -> Result<Exit, CommandError> {
    if args.verify {
        return verify(context).await;
    }
    let AuditArgs { actor, subject, involving, after, limit, cursor, verify: _ } = args;
    let sort = if after.is_some() { None } else { Some(AuditSort::Newest) };
    let filter = ReadAudit { after, actor, subject, involving, sort, ..ReadAudit::default() };
    let read = async |PageFlags { limit, cursor }| {
        let query = ReadAudit { limit: Some(limit), cursor, ..filter.clone() };
        context
            .signed_in("the audit trail cannot be read", async |client| {
                client.call(op::ListAuditRecords::new().with_query(query.clone())).await
            })
            .await
    };
    let list = PageFlags { limit, cursor }.fill(read).await?;
    let row = |record: &AuditRecord| {
        let AuditRecord { number, at, actor, action, subject, detail, .. } = record.clone();
        vec![number.to_string(), at.to_string(), actor, action, subject, detail]
    };
    let rows = list.items.iter().map(row).collect();
    context.output.list(&list, &["NUMBER", "AT", "ACTOR", "ACTION", "SUBJECT", "DETAIL"], rows)?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(Exit::Ok)
}

/// The result of verifying the chain.
#[derive(Debug, Serialize)]
struct Report {
    records: u64,
    /// The number of the first record that is retained; trimming older ones is itself recorded.
    first: u64,
    /// The hash of the newest valid record. Keep a copy to prove later that nothing before it has changed.
    head: String,
    /// The first invalid record, and why.
    broken: Option<String>,
}

async fn verify(context: &Context) -> Result<Exit, CommandError> {
    let (mut chain, mut broken, mut cursor) = (Chain::default(), None, None);
    while broken.is_none() {
        let query = ReadAudit { limit: Some(LIMIT_MAX), cursor, ..ReadAudit::default() };
        let what = "the audit trail cannot be read";
        let list = context
            .signed_in(what, async |client| client.call(op::ListAuditRecords::new().with_query(query.clone())).await)
            .await?;
        broken = list.items.iter().find_map(|record| chain.add(record).err());
        cursor = list.next_cursor;
        if cursor.is_none() {
            break;
        }
    }
    let broken = broken.or_else(|| chain.missing_start());
    let first = chain.first.as_ref().map_or(1, |(number, _)| *number);
    let report = Report { records: chain.number + 1 - first, first, head: chain.hash, broken };
    let fields = vec![
        ("records", report.records.to_string()),
        ("first", report.first.to_string()),
        ("head", report.head.clone()),
        ("broken", report.broken.clone().unwrap_or_else(|| "-".to_owned())),
    ];
    context.output.record(&report, fields)?;
    match &report.broken {
        None => Ok(Exit::Ok),
        Some(why) => {
            print_note(&format!("the audit trail is invalid: {why}"));
            Ok(Exit::Failed)
        }
    }
}

/// The action of the record that trimming leaves: its subject is the number of the last trimmed record, and its detail
/// that record's hash.
const TRIMMED: &str = "audit.trimmed";

/// The newest valid record.
struct Chain {
    number: u64,
    hash: String,
    /// The number of the first record, and the hash that it builds on.
    first: Option<(u64, String)>,
    /// Whether a record confirms that all before the first were trimmed.
    trimmed: bool,
}

impl Default for Chain {
    fn default() -> Self {
        Chain { number: 0, hash: "0".repeat(64), first: None, trimmed: false }
    }
}

impl Chain {
    /// Errors: why the record does not continue the chain. The first one may have any number: see
    /// [`Chain::missing_start`].
    fn add(&mut self, record: &AuditRecord) -> Result<(), String> {
        let Wide(number) = record.number;
        if self.first.is_none() {
            if number > 1 {
                (self.number, self.hash) = (number - 1, record.previous.clone());
            }
            self.first = Some((number, self.hash.clone()));
        }
        if number != self.number + 1 {
            return Err(format!("record {} is followed by record {number}", self.number));
        }
        if record.previous != self.hash {
            return Err(format!("record {number} does not continue the hash chain"));
        }
        let hash = blake3::hash(&record.hashed()).to_hex().to_string();
        if record.hash != hash {
            return Err(format!("record {number} was modified"));
        }
        if let Some((first, before)) = &self.first {
            let of_first = record.subject == (first - 1).to_string() && record.detail == format!("hash={before}");
            self.trimmed |= record.action == TRIMMED && of_first;
        }
        (self.number, self.hash) = (number, hash);
        Ok(())
    }

    /// An error when records before the first are missing and no record says that they were trimmed.
    fn missing_start(&self) -> Option<String> {
        let (first, _) = self.first.as_ref().filter(|(first, _)| *first > 1 && !self.trimmed)?;
        Some(format!("records 1 to {} are missing, and no record says that they were trimmed", first - 1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chain() -> Vec<AuditRecord> {
        let mut chain = Chain::default();
        let records = (1..=3).map(|number: u64| {
            let mut record = AuditRecord {
                number: number.into(),
                at: "2026-11-18T11:06:40.000Z".parse().expect("a time"),
                at_ms: 1_795_000_000_000,
                log_index: 1_284.into(),
                request_id: "req-1".into(),
                actor: "operator".into(),
                action: "account.disabled".into(),
                subject: format!("usr_{number}"),
                detail: "role=buyer".into(),
                previous: chain.hash.clone(),
                hash: String::new(),
            };
            record.hash = blake3::hash(&record.hashed()).to_hex().to_string();
            chain.add(&record).expect("the record continues the chain");
            record
        });
        records.collect()
    }

    fn check(records: &[AuditRecord]) -> Option<String> {
        let mut chain = Chain::default();
        let broken = records.iter().find_map(|record| chain.add(record).err());
        broken.or_else(|| chain.missing_start())
    }

    /// The next valid record, written by the system.
    fn after(records: &[AuditRecord], action: &str, subject: &str, detail: String) -> AuditRecord {
        let last = records.last().expect("the chain has records").clone();
        let (action, subject) = (action.to_owned(), subject.to_owned());
        let (number, previous) = ((last.number.0 + 1).into(), last.hash.clone());
        let mut next = AuditRecord { number, actor: "system".into(), action, subject, detail, previous, ..last };
        next.hash = blake3::hash(&next.hashed()).to_hex().to_string();
        next
    }

    #[test]
    fn a_trail_may_start_only_where_its_trimming_is_recorded() {
        let mut records = chain();
        records.push(after(&records, TRIMMED, "2", format!("hash={}", records[1].hash)));
        assert_eq!(check(&records[2..]), None);
        let expected = "records 1 to 1 are missing, and no record says that they were trimmed";
        assert_eq!(check(&records[1..]).as_deref(), Some(expected), "the trimming record covers two records");
        let expected = "records 1 to 3 are missing, and no record says that they were trimmed";
        assert_eq!(check(&records[3..]).as_deref(), Some(expected));
        let mut forged = chain();
        forged.push(after(&forged, TRIMMED, "2", format!("hash={}", forged[0].hash)));
        let expected = "records 1 to 2 are missing, and no record says that they were trimmed";
        assert_eq!(check(&forged[2..]).as_deref(), Some(expected), "the hash is of another record");
    }

    #[test]
    fn any_changed_field_breaks_the_hash_chain() {
        let records = chain();
        assert_eq!(check(&records), None);
        type Flip = fn(&mut AuditRecord);
        let flips: [Flip; 7] = [
            |record| record.at_ms += 1,
            |record| record.log_index.0 += 1,
            |record| record.request_id = "req-0".into(),
            |record| record.actor = "system".into(),
            |record| record.action = "account.enabled".into(),
            |record| record.subject = "usr_9".into(),
            |record| record.detail = "role=buyes".into(),
        ];
        for flip in flips {
            let mut records = records.clone();
            flip(&mut records[1]);
            assert_eq!(check(&records).as_deref(), Some("record 2 was modified"));
            records[1].hash = blake3::hash(&records[1].hashed()).to_hex().to_string();
            assert_eq!(check(&records).as_deref(), Some("record 3 does not continue the hash chain"));
        }
    }

    #[test]
    fn a_missing_record_is_detected() {
        let mut records = chain();
        records.remove(1);
        assert_eq!(check(&records).as_deref(), Some("record 1 is followed by record 3"));
    }
}

//! The audit trail: who did what, and when.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::{Consistency, Time, Wide};

/// `GET /v1/admin/audit`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct ReadAudit {
    /// The page size, 1 to 100; 20 when absent. A page may be shorter although more follow, because each request scans
    /// a limited number of records.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page; the first page when absent.
    pub cursor: Option<String>,
    /// Only records after this record number.
    pub after: Option<u64>,
    /// Only actions of this actor: `usr_…`, `operator`, `operator/` and a name, or `system`.
    pub actor: Option<String>,
    /// Only actions on the object with this id.
    pub subject: Option<String>,
    /// Only records that have this id as their actor, as their subject or in their detail.
    pub involving: Option<String>,
    /// `oldest` when absent. Send the same value with a cursor.
    #[param(inline)]
    pub sort: Option<AuditSort>,
    /// `linearizable` when absent.
    #[param(inline)]
    pub consistency: Option<Consistency>,
}

/// Which records come first.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum AuditSort {
    #[default]
    Oldest,
    Newest,
}

/// One recorded action. Each record has the hash of the one before, so that a changed, added or removed record is
/// noticed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AuditRecord {
    /// From 1 on, without a gap.
    #[schema(value_type = String)]
    pub number: Wide,
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// The same time in milliseconds since the Unix epoch, as it is hashed.
    pub at_ms: u64,
    /// The log index of the entry that did it.
    #[schema(value_type = String)]
    pub log_index: Wide,
    /// Names the request in the logs of the nodes.
    pub request_id: String,
    /// The actor: an account's id, `operator` (a node's operator token), `operator/` and the name in a client
    /// certificate, or `system`.
    #[schema(example = "usr_01KAS0FJX0D2W8NMC0D3F5H7KA")]
    pub actor: String,
    #[schema(example = "account.disabled")]
    pub action: String,
    /// The id of the affected object.
    pub subject: String,
    /// Further details; usually empty.
    pub detail: String,
    /// The hash of the record before; 64 zeros before the first.
    #[schema(pattern = "^[0-9a-f]{64}$")]
    pub previous: String,
    /// BLAKE3 of the other fields as netstrings (a length in decimal digits, `:`, the bytes, `,`), one after the other:
    /// the text `livedrop-audit-1`, `number`, `at_ms`, `log_index`, `request_id`, `actor`, `action`, `subject`,
    /// `detail`, `previous`.
    #[schema(pattern = "^[0-9a-f]{64}$")]
    pub hash: String,
}

impl AuditRecord {
    /// What the hash is made of.
    pub fn hashed(&self) -> Vec<u8> {
        let (number, at_ms, index) = (self.number.to_string(), self.at_ms.to_string(), self.log_index.to_string());
        let fields = [
            "livedrop-audit-1",
            &number,
            &at_ms,
            &index,
            &self.request_id,
            &self.actor,
            &self.action,
            &self.subject,
            &self.detail,
            &self.previous,
        ];
        fields.iter().flat_map(|field| format!("{}:{field},", field.len()).into_bytes()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_hashed_is_as_the_description_says() {
        let record = AuditRecord {
            number: 7.into(),
            at: "2026-11-18T11:06:40.000Z".parse().expect("a time"),
            at_ms: 1_795_000_000_000,
            log_index: 1_284.into(),
            request_id: "req-1".into(),
            actor: "operator".into(),
            action: "account.disabled".into(),
            subject: "usr_1".into(),
            detail: String::new(),
            previous: "00".into(),
            hash: String::new(),
        };
        let text = String::from_utf8(record.hashed()).expect("it is text");
        let expected =
            "16:livedrop-audit-1,1:7,13:1795000000000,4:1284,5:req-1,8:operator,16:account.disabled,5:usr_1,0:,2:00,";
        assert_eq!(text, expected);
    }
}

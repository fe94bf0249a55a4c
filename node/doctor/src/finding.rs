//! The checks, and constructors for their findings.

use livedrop_proto::rest::doctor::{Finding, FindingStatus};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Check {
    Restore,
    LostSales,
    Payments,
    Gateway,
    Keys,
    Webhook,
    Wallets,
    PaymentMethods,
    Sellers,
    Relay,
    LateMail,
    News,
    Bucket,
    Cdn,
    Dns,
    Ports,
    Renewal,
    PublicUrl,
    Proxy,
    PublicCertificate,
    HttpCertificate,
    PeerCertificate,
    Clock,
    Disk,
    LegalPages,
    Backup,
    Copies,
    Capacity,
    Cluster,
}

/// Name and title of each check, in the order of the report.
const NAMES: [(Check, &str, &str); 29] = [
    (Check::Restore, "restore", "Restore"),
    (Check::LostSales, "lost_sales", "Lost sales"),
    (Check::Payments, "payments", "Payments"),
    (Check::Gateway, "gateway", "Gateway"),
    (Check::Keys, "keys", "Stripe keys"),
    (Check::Webhook, "webhook", "Webhook"),
    (Check::Wallets, "wallets", "Wallets"),
    (Check::PaymentMethods, "payment_methods", "Ways to pay"),
    (Check::Sellers, "sellers", "Sellers"),
    (Check::Relay, "relay", "Mail relay"),
    (Check::LateMail, "late_mail", "Late emails"),
    (Check::News, "news", "Emails to followers"),
    (Check::Bucket, "bucket", "Bucket of pictures"),
    (Check::Cdn, "cdn", "CDN"),
    (Check::Dns, "dns", "DNS"),
    (Check::Ports, "ports", "Ports"),
    (Check::Renewal, "renewal", "Certificate renewal"),
    (Check::PublicUrl, "public_url", "Public URL"),
    (Check::Proxy, "proxy", "Proxy"),
    (Check::PublicCertificate, "public_certificate", "Public certificate"),
    (Check::HttpCertificate, "http_certificate", "HTTP certificate"),
    (Check::PeerCertificate, "peer_certificate", "Peer certificate"),
    (Check::Clock, "clock", "Clock"),
    (Check::Disk, "disk", "Disk"),
    (Check::LegalPages, "legal_pages", "Legal pages"),
    (Check::Backup, "backup", "Backup"),
    (Check::Copies, "copies", "Pictures and keys"),
    (Check::Capacity, "capacity", "Capacity"),
    (Check::Cluster, "cluster", "Cluster"),
];

/// Whose problem a finding is, which decides who emails it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    /// Each node reports its own.
    Node,
    /// Nodes can differ, and the leader's finding matters most.
    Leader,
    /// All nodes find the same.
    Shop,
}

impl Check {
    pub fn all() -> impl Iterator<Item = Check> {
        NAMES.iter().map(|(check, ..)| *check)
    }

    pub fn name(self) -> &'static str {
        self.row().1
    }

    pub fn title(self) -> &'static str {
        self.row().2
    }

    fn row(self) -> (Check, &'static str, &'static str) {
        *NAMES.iter().find(|(check, ..)| *check == self).expect("every check has a name")
    }

    pub fn scope(self) -> Scope {
        match self {
            Check::LostSales | Check::HttpCertificate | Check::PeerCertificate | Check::Clock | Check::Disk => {
                Scope::Node
            }
            Check::Payments
            | Check::Sellers
            | Check::LateMail
            | Check::News
            | Check::Renewal
            | Check::Restore
            | Check::LegalPages
            | Check::Backup
            | Check::Copies
            | Check::Capacity
            | Check::Cluster => Scope::Shop,
            _ => Scope::Leader,
        }
    }

    pub fn position_of(finding: &Finding) -> Option<usize> {
        NAMES.iter().position(|(_, name, _)| *name == finding.check)
    }

    pub fn ok(self, message: impl Into<String>) -> Finding {
        self.finding(FindingStatus::Ok, message.into(), None)
    }

    pub fn skipped(self, message: impl Into<String>) -> Finding {
        self.finding(FindingStatus::Skipped, message.into(), None)
    }

    pub fn pending(self) -> Finding {
        self.finding(FindingStatus::Pending, "Checking…".to_owned(), None)
    }

    pub fn unknown(self, message: impl Into<String>, advice: impl Into<String>) -> Finding {
        self.finding(FindingStatus::Unknown, message.into(), Some(advice.into()))
    }

    pub fn warning(self, message: impl Into<String>, advice: impl Into<String>) -> Finding {
        self.finding(FindingStatus::Warning, message.into(), Some(advice.into()))
    }

    pub fn error(self, message: impl Into<String>, advice: impl Into<String>) -> Finding {
        self.finding(FindingStatus::Error, message.into(), Some(advice.into()))
    }

    /// An error, or a warning if it is not severe.
    pub fn problem(self, is_severe: bool, message: impl Into<String>, advice: impl Into<String>) -> Finding {
        if is_severe { self.error(message, advice) } else { self.warning(message, advice) }
    }

    fn finding(self, status: FindingStatus, message: String, advice: Option<String>) -> Finding {
        let finding = Finding::builder().check(self.name().to_owned()).title(self.title().to_owned());
        finding.status(status).message(message).maybe_advice(advice).build()
    }
}

/// The problems, or `passed` if there are none.
pub(super) fn problems_or(problems: Vec<Finding>, passed: Finding) -> Vec<Finding> {
    if problems.is_empty() { vec![passed] } else { problems }
}

/// `3 days`, `26 hours`, `5 minutes` or `45 seconds`, rounded down.
pub(super) fn duration(seconds: u64) -> String {
    let (count, unit) = match seconds {
        172_800.. => (seconds / 86_400, "day"),
        7_200.. => (seconds / 3_600, "hour"),
        120.. => (seconds / 60, "minute"),
        _ => (seconds, "second"),
    };
    format!("{count} {unit}{}", if count == 1 { "" } else { "s" })
}

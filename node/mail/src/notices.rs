//! What mails about abuse reports and withdrawal notices say. Part of their content is encrypted, and its key may be on
//! other nodes, so it is decrypted after the state was read.

use jiff::tz::TimeZone;
use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::notifying::messaging::{Kind, Mail};
use livedrop_domain::people::accounts::{self, Account};
use livedrop_domain::people::reports::{self, Report, Verdict};
use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::selling::orders::{self, Order};
use livedrop_domain::selling::withdrawals::{self, Notice};
use livedrop_domain::{FatalError, Timestamp, View};
use livedrop_proto::input::{display_email, single_line};
use livedrop_proto::rest::abuse_reports::ReportDetails;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::withdrawals::NewWithdrawalNotice;
use livedrop_serializers::format::time_zone;
use livedrop_serializers::order_json::{named_lines, order_name};
use livedrop_serializers::seller_contact::seller_email;
use livedrop_translations::{Language, TimeStyle, t, text};

use super::byline::Byline;
use super::content::{Head, Layout, MailContent};
use livedrop_workers::links;
use livedrop_workers::wording::{instant, language_of, line_label, name};

/// The recipient's email address, and the mail. `None` if there is nothing to say any more.
type Written = Option<(String, MailContent)>;

/// Whether [`write`] writes mails of this kind.
pub fn is_notice(kind: Kind) -> bool {
    use Kind::*;
    matches!(kind, ReportReceived | ReportDecided | WithdrawalReceived | OrderWithdrawn | WithdrawalRevoked)
}

pub fn is_unmatched_withdrawal(mail: &Mail) -> bool {
    mail.kind == Kind::WithdrawalReceived && mail.order_id.is_none()
}

/// The law requires these mails, so neither an account's preferences nor its being disabled stop them.
pub async fn write(backend: &dyn Backend, keys: &AddressKeys, mail: &Mail) -> anyhow::Result<Written> {
    if let Some(id) = mail.report_id {
        let Some(report) = read_state(backend, |view| reports::get(view, id))?.value else { return Ok(None) };
        let Some(plain) = keys.unseal(id.bytes(), &report.content).await? else { return Ok(None) };
        let details: Option<ReportDetails> = serde_json::from_slice(&plain)?;
        return Ok(details.and_then(|details| to_reporter(mail.kind, &report, &details)));
    }
    if is_unmatched_withdrawal(mail) {
        let account = read_state(backend, |view| accounts::get(view, mail.account_id))?.value;
        let is_reachable = |account: &Account| account.closed_at.is_none() && !account.email.is_empty();
        return Ok(account.filter(is_reachable).map(|account| about_unmatched_withdrawal(account, mail.created_at)));
    }
    let Some(withdrawal) = read_state(backend, |view| Withdrawal::read(view, mail))?.value else { return Ok(None) };
    let plain = match &withdrawal.notice {
        Some(notice) => keys.unseal(notice.order_id.bytes(), &notice.content).await?,
        None => None,
    };
    let sender = plain.map(|plain| serde_json::from_slice(&plain)).transpose()?;
    let language = language_of(&withdrawal.recipient);
    let content = language.within(|| withdrawal.content(mail.kind, sender));
    Ok(content.map(|content| (withdrawal.recipient.email, MailContent { language, ..content })))
}

/// Anybody can send a notice with a buyer's address, so this has nothing that the sender typed.
fn about_unmatched_withdrawal(buyer: Account, received_at: Timestamp) -> (String, MailContent) {
    let language = language_of(&buyer);
    let content = language.within(|| MailContent {
        language,
        subject: t("mail-unmatched-subject").to_owned(),
        greeting: t("mail-greeting-unknown").to_owned(),
        paragraphs: vec![t("mail-unmatched-text").to_owned(), t("mail-unmatched-next").to_owned()],
        rows: vec![row("notice-received", date_and_time(received_at, TimeZone::UTC, "UTC"))],
        button: Some((t("mail-unmatched-button"), "/orders".to_owned())),
        reason: t("mail-unmatched-reason").to_owned(),
        ..MailContent::default()
    });
    (buyer.email, content)
}

/// Anybody can enter a stranger's address, so this has no text that the reporter wrote.
fn to_reporter(kind: Kind, report: &Report, details: &ReportDetails) -> Written {
    let to = details.email.clone()?;
    let language = Language::from_code(&details.language).unwrap_or_default();
    let content = language.within(|| {
        let (subject, paragraphs) = match report.decision.filter(|_| kind == Kind::ReportDecided) {
            Some(decision) => ("mail-report-decided-subject", decision_paragraphs(decision.verdict, details)),
            None => ("mail-report-received-subject", vec![t("mail-report-received-text").to_owned()]),
        };
        let mut rows = vec![
            row("report-number", report.id.to_string()),
            row("notice-received", date_and_time(report.received_at, TimeZone::UTC, "UTC")),
        ];
        rows.extend(details.subject_id.clone().map(|id| row("mail-report-subject-id", id)));
        MailContent {
            language,
            subject: t(subject).to_owned(),
            greeting: t("mail-greeting-unknown").to_owned(),
            paragraphs,
            rows,
            reason: t("mail-report-reason").to_owned(),
            ..MailContent::default()
        }
    });
    Some((to, content))
}

fn decision_paragraphs(verdict: Verdict, details: &ReportDetails) -> Vec<String> {
    let outcome = match verdict {
        Verdict::Dismissed => "mail-report-dismissed",
        Verdict::TakenDown => "mail-report-taken-down",
    };
    let reason = details.reason.iter().flat_map(|reason| reason.lines()).filter(|line| !line.trim().is_empty());
    let mut paragraphs = vec![t(outcome).to_owned()];
    paragraphs.extend(reason.map(single_line));
    paragraphs.extend(["mail-report-by-operator", "mail-report-redress"].map(|id| t(id).to_owned()));
    paragraphs
}

/// What a mail about a withdrawal needs from the state.
struct Withdrawal {
    recipient: Account,
    byline: Option<Byline>,
    order: Order,
    /// Opens the order for its buyer in any browser.
    order_path: String,
    drop: Drop,
    product: String,
    /// What is withdrawn, if the name of the product does not say it.
    items: Vec<String>,
    notice: Option<Notice>,
    seller_email: Option<String>,
}

impl Withdrawal {
    fn read(view: &dyn View, mail: &Mail) -> Result<Option<Self>, FatalError> {
        let recipient = accounts::get(view, mail.account_id)?.filter(|account| account.closed_at.is_none());
        let Some((recipient, order_id)) = recipient.zip(mail.order_id) else { return Ok(None) };
        let Some(order) = orders::get(view, order_id)? else { return Ok(None) };
        let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };
        let (product, notice) = (name(&order_name(view, &order, &drop)?), withdrawals::get(view, order_id)?);
        let seller_email = seller_email(view, &drop)?;
        let item = |line: &OrderLine| {
            let units = if is_partial(&order) { line.withdrawn_units? } else { line.quantity };
            (is_partial(&order) || order.has_several_lines()).then(|| line_label(units, line))
        };
        let items = named_lines(view, &order, &drop)?.iter().filter_map(item).collect();
        let byline = Byline::for_mail(view, mail)?;
        let order_path = links::order_path(view, &recipient, order_id, mail.created_at)?;
        Ok(Some(Withdrawal { recipient, byline, order, order_path, drop, product, items, notice, seller_email }))
    }

    fn content(&self, kind: Kind, sender: Option<NewWithdrawalNotice>) -> Option<MailContent> {
        let Withdrawal { order, drop, product, .. } = self;
        let in_studio = ("mail-withdrawal-studio", format!("/studio/orders/{}", order.id));
        let (subject, paragraphs, (button, path), reason): (_, &[&'static str], _, _) = match (kind, order.withdrawn_at)
        {
            (Kind::WithdrawalReceived, Some(_)) => (
                "mail-withdrawal-subject",
                &["mail-withdrawal-text", "mail-withdrawal-not-you"],
                ("withdrawal-view", format!("{}?part=withdrawal", self.order_path)),
                "mail-withdrawal-reason",
            ),
            (Kind::OrderWithdrawn, Some(_)) if is_partial(order) => (
                "mail-withdrawn-subject",
                &["mail-withdrawn-text", "mail-withdrawn-next-items"],
                in_studio,
                "mail-withdrawn-reason",
            ),
            (Kind::OrderWithdrawn, Some(_)) => (
                "mail-withdrawn-subject",
                &["mail-withdrawn-text", "mail-withdrawn-next"],
                in_studio,
                "mail-withdrawn-reason",
            ),
            (Kind::WithdrawalRevoked, None) => {
                ("mail-revoked-subject", &["mail-revoked-text"], in_studio, "mail-withdrawn-reason")
            }
            _ => return None,
        };
        let reference = order_reference(&order.id.to_string());
        let mut rows = vec![row("withdrawal-order", reference)];
        let items = if self.items.is_empty() { std::slice::from_ref(product) } else { &self.items[..] };
        rows.extend(items.iter().map(|item| row("withdrawal-item", item.clone())));
        if let Some(at) = order.withdrawn_at {
            let (zone, place) = time_zone(drop);
            let statement = if is_partial(order) { "withdrawal-statement-chosen" } else { "withdrawal-statement" };
            rows.push(row("withdrawal-statement-label", t(statement).to_owned()));
            if let Some(sender) = sender {
                rows.push(row("notice-name", single_line(&sender.name)));
                rows.push(row("notice-email", display_email(&sender.email)));
            }
            rows.push(row("notice-received", date_and_time(at, zone, &place)));
        }
        let subject = text(subject).with("product", product).to_string();
        Some(MailContent {
            byline: self.byline.clone(),
            head: self.byline.is_some().then(|| Head::of_subject(Layout::Notice, &subject)),
            subject,
            greeting: t("mail-greeting-unknown").to_owned(),
            paragraphs: paragraphs.iter().map(|id| t(id).to_owned()).collect(),
            rows,
            button: Some((t(button), path)),
            reason: t(reason).to_owned(),
            reply_to: self.seller_email.clone().filter(|_| kind == Kind::WithdrawalReceived),
            ..MailContent::default()
        })
    }
}

/// Whether the withdrawal notice of an order names some of its units.
fn is_partial(order: &Order) -> bool {
    order.lines().any(|line| line.withdrawn_units > 0)
}

fn row(label: &'static str, value: String) -> (String, String) {
    (t(label).to_owned(), value)
}

/// `5 March 2027, 18:00:12 (Europe/Berlin)`
fn date_and_time(at: Timestamp, zone: TimeZone, place: &str) -> String {
    let at = instant(at).to_zoned_datetime(zone);
    format!("{}, {} ({place})", livedrop_translations::time(&at, TimeStyle::Date), at.strftime("%H:%M:%S"))
}

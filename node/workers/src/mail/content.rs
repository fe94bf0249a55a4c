//! What mails say. A mail is written when it is sent, from the state of that moment.

mod corrections;
mod creator_alerts;
mod delay;
mod draw_results;
mod guests;
mod money;
mod order_mails;
mod rerun;
mod room_turns;
mod sellers;

use askama::Template;
use jiff::tz::TimeZone;
use livedrop_domain::accounts::{self, Account};
use livedrop_domain::draws::{self, Stage};
use livedrop_domain::drops::{self, Drop, Phase};
use livedrop_domain::messaging::{self, Broadcast, Channel, InvitationStatus, Kind, Mail};
use livedrop_domain::shipping::SealedAddress;
use livedrop_domain::{AccountId, DAY_MS, FatalError, InvitationId, Timestamp, View, orders};
use livedrop_proto::input::single_line;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_texts::{Language, Text, TimeStyle, t, text};

use self::order_mails::about_order;
use super::ShopIdentity;
use super::byline::Byline;
use super::links::{self, Purpose};
use crate::announcements::{Subject, is_in_room};
use crate::name_keys::contains_look_alike;
use crate::push::Relevance;
use crate::wording::{self, Prices, drop_name, instant, language_of};
use livedrop_schema::format;

/// The longest name in a subject or greeting, in characters.
const NAME_MAX: usize = 60;
/// The other drops that an announcement names.
const OTHERS_MAX: usize = 5;

/// A mail, for both templates.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MailContent {
    /// That of all its texts.
    pub language: Language,
    /// The creator in whose name it is sent. Mails about an account are the shop's alone.
    pub byline: Option<Byline>,
    pub subject: String,
    pub greeting: String,
    pub paragraphs: Vec<String>,
    /// Label and value, as on a receipt.
    pub rows: Vec<(String, String)>,
    /// Text and URL of links to other sites.
    pub links: Vec<(String, String)>,
    pub code: Option<String>,
    /// Text and path.
    pub button: Option<(&'static str, String)>,
    /// Why it was sent.
    pub reason: String,
    /// Whether the settings of the account say if it gets such mails.
    pub is_optional: bool,
    /// The path that ends such mails.
    pub leave: Option<String>,
    /// The email address that replies go to.
    pub reply_to: Option<String>,
    /// Whether the shop's terms follow in full: a link is no durable copy of a contract.
    pub has_terms: bool,
}

#[derive(Template)]
#[template(path = "mail.html")]
struct HtmlMail<'a> {
    content: &'a MailContent,
    shop: &'a ShopIdentity,
}

#[derive(Template)]
#[template(path = "mail.txt", whitespace = "suppress")]
struct TextMail<'a> {
    content: &'a MailContent,
    shop: &'a ShopIdentity,
}

impl MailContent {
    /// The creator who leads the mail. One whose name has the shop's in it does not, or they could pass for its staff.
    pub fn lead(&self, shop: &ShopIdentity) -> Option<&Byline> {
        self.byline.as_ref().filter(|byline| !contains_look_alike(&byline.name, &shop.name))
    }

    /// `Mira via Live Drops`, or the shop's name.
    pub fn signature(&self, shop: &ShopIdentity) -> String {
        let Some(byline) = self.lead(shop) else { return shop.name.clone() };
        self.language.within(|| text("mail-via").with("creator", &byline.name).with("shop", &shop.name).to_string())
    }

    pub fn to_html(&self, shop: &ShopIdentity) -> String {
        self.language.within(|| HtmlMail { content: self, shop }.render()).expect("writing to a string does not fail")
    }

    pub fn to_text(&self, shop: &ShopIdentity) -> String {
        self.language.within(|| TextMail { content: self, shop }.render()).expect("writing to a string does not fail")
    }

    /// For an operator who tries out the relay, in English like all that operators read.
    pub fn test() -> Self {
        MailContent {
            subject: "Your shop can send email".to_owned(),
            greeting: "Hello,".to_owned(),
            paragraphs: vec!["Receipts, codes and offers will arrive like this email.".to_owned()],
            reason: "You are receiving this email because an operator of the shop sent a test.".to_owned(),
            ..MailContent::default()
        }
    }
}

/// Who gets a mail.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Recipient {
    /// The address of an account, also its next or its former one.
    Known(String),
    /// A person whom a creator has invited.
    Invited(InvitationId, SealedAddress),
}

/// Writes a mail in the language of its account. `None` if there is nothing to say any more.
pub fn content(view: &dyn View, mail: &Mail, now: Timestamp) -> Result<Option<(Recipient, MailContent)>, FatalError> {
    if matches!(mail.kind, Kind::Takedown | Kind::Restored | Kind::SellerDecision) {
        return sellers::content(view, mail);
    }
    // A guest has no address after its owner has disowned the account.
    let is_reachable = |account: &Account| account.disabled_at.is_none() && !account.email.is_empty();
    let Some(account) = accounts::get(view, mail.account_id)?.filter(is_reachable) else { return Ok(None) };
    in_language_of(&account, || write(view, mail, &account, now))
}

fn in_language_of<R>(
    account: &Account,
    write: impl FnOnce() -> Result<Option<(R, MailContent)>, FatalError>,
) -> Result<Option<(R, MailContent)>, FatalError> {
    let language = language_of(account);
    let written = language.within(write)?;
    Ok(written.map(|(recipient, content)| {
        // Rows have what sellers typed, and earlier versions stored that with line breaks.
        let rows = content.rows.iter().map(|(label, value)| (single_line(label), single_line(value))).collect();
        (recipient, MailContent { language, rows, ..content })
    }))
}

fn write(
    view: &dyn View,
    mail: &Mail,
    account: &Account,
    now: Timestamp,
) -> Result<Option<(Recipient, MailContent)>, FatalError> {
    if let Some(id) = mail.invitation_id {
        return invitation(view, id, account);
    }
    match mail.kind {
        Kind::NewEmail => return new_address(view, account, now),
        Kind::EmailChanged => return former_address(view, account, now),
        _ => {}
    }
    // The relay may have refused the address by mistake, so its owner can ask for more.
    let is_asked_for = mail.kind.may_come_twice();
    let is_wanted = messaging::channels(view, account.id)?.wants(Channel::Mail, mail.kind);
    if !is_wanted || account.email_refused_at.is_some() && !is_asked_for {
        return Ok(None);
    }
    let content = match mail.order_id {
        Some(order_id) if mail.kind == Kind::PaymentAccount => super::payment_account::failed_refund(view, order_id)?,
        Some(order_id) => match orders::get(view, order_id)? {
            Some(order) if mail.kind == Kind::Dispute => money::dispute(view, &order)?,
            Some(order) if mail.kind == Kind::Delayed => delay::content(view, &order)?,
            Some(order) if corrections::is_correction(mail.kind) => corrections::content(view, mail.kind, &order)?,
            Some(order) => draw_results::with_win(view, mail.kind, &order, about_order(view, mail, &order, now)?)?,
            None => None,
        },
        None if mail.kind == Kind::Rerun => rerun::content(view, mail, account, now)?,
        None => about_account(view, mail, account, now)?,
    };
    let content = content.map(|content| guests::with_confirmation(view, mail, account, now, content)).transpose()?;
    let byline = Byline::for_mail(view, mail)?;
    Ok(content.map(|content| {
        // A stranger may have typed both the name and the address.
        let is_known = account.email_verified_at.is_some();
        let greeting = if is_known { greeting(account) } else { t("mail-greeting-unknown").to_owned() };
        (Recipient::Known(account.email.clone()), MailContent { greeting, byline, ..content })
    }))
}

fn greeting(account: &Account) -> String {
    if account.display_name == accounts::GUEST_NAME {
        return t("mail-greeting-unknown").to_owned();
    }
    text("mail-greeting").with("name", name(&account.display_name)).to_string()
}

fn about_account(
    view: &dyn View,
    mail: &Mail,
    account: &Account,
    now: Timestamp,
) -> Result<Option<MailContent>, FatalError> {
    if Kind::FOR_CREATORS.contains(&mail.kind) {
        return creator_alerts::content(view, mail);
    }
    if mail.kind == Kind::Payout {
        return money::payout(view, mail);
    }
    if mail.kind == Kind::PaymentAccount {
        return super::payment_account::content(view, account.id);
    }
    if mail.kind == Kind::SignInChanged {
        return sign_in_methods(view, account).map(Some);
    }
    if mail.kind.lifetime_ms().is_none_or(|lifetime_ms| now.since_ms(mail.created_at) >= lifetime_ms) {
        return Ok(None);
    }
    let (texts, purpose, page) = match mail.kind {
        Kind::VerifyEmail if account.email_verified_at.is_some() && account.email_refused_at.is_none() => {
            return Ok(None);
        }
        Kind::VerifyEmail => {
            let texts = ["mail-verify-subject", "mail-verify-text", "mail-verify-button", "mail-verify-reason"];
            (texts, Purpose::VerifyEmail, "confirm")
        }
        Kind::ResetPassword => {
            let texts = ["mail-reset-subject", "mail-reset-text", "mail-reset-button", "mail-reset-reason"];
            (texts, Purpose::ResetPassword, "reset")
        }
        Kind::LostFactor if account.second_factor != Some(true) => return Ok(None),
        Kind::LostFactor => {
            let texts = ["mail-lost-subject", "mail-lost-text", "mail-lost-button", "mail-lost-reason"];
            (texts, Purpose::LostFactor, "lost")
        }
        _ => return sign_in_code(view, account, now),
    };
    let Some(token) = links::token(view, purpose, account, now)? else { return Ok(None) };
    let [subject, text, button, reason] = texts.map(t);
    Ok(Some(MailContent {
        subject: subject.to_owned(),
        paragraphs: vec![text.to_owned()],
        button: Some((button, format!("/{page}/{token}"))),
        reason: reason.to_owned(),
        ..MailContent::default()
    }))
}

/// It has no button: only the page that asked for the code knows what the visitor was doing.
fn sign_in_code(view: &dyn View, account: &Account, now: Timestamp) -> Result<Option<MailContent>, FatalError> {
    let requests = messaging::requests(view, account.id, Kind::SignInCode)?;
    let Some(requests) = requests.filter(|requests| requests.is_valid(Kind::SignInCode, account, now)) else {
        return Ok(None);
    };
    let code = requests.code();
    let mut paragraphs = vec![t("mail-code-text").to_owned()];
    if account.email_verified_at.is_none() && !account.is_guest() {
        // See `accounts::sign_in_by_mail`.
        paragraphs.push(t("mail-code-unconfirmed").to_owned());
    }
    Ok(Some(MailContent {
        subject: t("mail-code-subject").to_owned(),
        paragraphs,
        code: Some(format!("{:03} {:03}", code / 1_000, code % 1_000)),
        reason: t("mail-code-reason").to_owned(),
        ..MailContent::default()
    }))
}

/// After a change: what signs the account in now.
fn sign_in_methods(view: &dyn View, account: &Account) -> Result<MailContent, FatalError> {
    let methods = accounts::sign_in_methods(view, account.id)?;
    let passkeys = match methods.passkeys.len() {
        0 => t("mail-methods-none").to_owned(),
        // A stranger may have typed the address, and the names, too.
        count if account.email_verified_at.is_none() => count.to_string(),
        _ => methods.passkeys.iter().map(|passkey| name(&passkey.name)).collect::<Vec<_>>().join(", "),
    };
    let (has_app, has_second_step) = (methods.totp.is_some(), account.second_factor == Some(true));
    let rows = [
        (t("mail-methods-passkeys"), passkeys),
        (t("mail-methods-app"), t(if has_app { "mail-methods-yes" } else { "mail-methods-no" }).to_owned()),
        (t("mail-methods-step"), t(if has_second_step { "mail-methods-on" } else { "mail-methods-off" }).to_owned()),
    ];
    Ok(MailContent {
        subject: t("mail-methods-subject").to_owned(),
        paragraphs: vec![t("mail-methods-text").to_owned()],
        rows: rows.map(|(label, value)| (label.to_owned(), value)).into(),
        button: Some((t("mail-methods-button"), "/settings/sign-in".to_owned())),
        reason: t("mail-methods-reason").to_owned(),
        ..MailContent::default()
    })
}

/// To the address that an account is to have. A stranger may have typed it, and the name of the account.
fn new_address(
    view: &dyn View,
    account: &Account,
    now: Timestamp,
) -> Result<Option<(Recipient, MailContent)>, FatalError> {
    let address = messaging::requests(view, account.id, Kind::NewEmail)?.and_then(|requests| requests.email);
    let token = links::token(view, Purpose::NewEmail, account, now)?;
    let (Some(address), Some(token)) = (address, token) else { return Ok(None) };
    let content = MailContent {
        subject: t("mail-new-address-subject").to_owned(),
        greeting: t("mail-greeting-unknown").to_owned(),
        paragraphs: vec![t("mail-new-address-text").to_owned()],
        button: Some((t("mail-new-address-button"), format!("/email/{token}"))),
        reason: t("mail-new-address-reason").to_owned(),
        ..MailContent::default()
    };
    Ok(Some((Recipient::Known(address), content)))
}

/// To the address that an account had until a moment ago: its owner may not be the one who has changed it. Not to one
/// that was never confirmed: with a typing error in it, it is another person's.
fn former_address(
    view: &dyn View,
    account: &Account,
    now: Timestamp,
) -> Result<Option<(Recipient, MailContent)>, FatalError> {
    let token = links::token(view, Purpose::FormerEmail, account, now)?;
    let (Some(former), Some(token)) = (&account.former_email, token) else { return Ok(None) };
    let was_confirmed = |at: Timestamp| at.after_ms(accounts::FORMER_EMAIL_MS) < former.until;
    if !account.email_verified_at.is_some_and(was_confirmed) {
        return Ok(None);
    }
    let until = livedrop_texts::time(&instant(former.until).to_zoned(TimeZone::UTC), TimeStyle::Day);
    let changed = text("mail-former-address-text").with("address", hidden(&account.email)).with("date", until);
    let content = MailContent {
        subject: t("mail-former-address-subject").to_owned(),
        greeting: t("mail-greeting-unknown").to_owned(),
        paragraphs: vec![changed.to_string(), t("mail-former-address-undo").to_owned()],
        button: Some((t("mail-former-address-button"), format!("/email/{token}/undo"))),
        reason: t("mail-former-address-reason").to_owned(),
        ..MailContent::default()
    };
    Ok(Some((Recipient::Known(former.email.clone()), content)))
}

/// In the language of the creator: the shop does not know that of the person.
fn invitation(
    view: &dyn View,
    id: InvitationId,
    creator: &Account,
) -> Result<Option<(Recipient, MailContent)>, FatalError> {
    let open = messaging::invitation(view, id)?.filter(|invitation| invitation.status == InvitationStatus::Open);
    let Some(invitation) = open else { return Ok(None) };
    if !messaging::may_invite(view, invitation.anyone)?
        || messaging::invitation_delivery(view, creator.id)?.is_stopped
        || livedrop_domain::sellers::is_creator_hidden(view, creator.id)?
    {
        return Ok(None);
    }
    let byline = Byline::of(view, creator.id)?;
    let creator = name(&creator.display_name);
    let say = |id: &'static str| text(id).with("creator", &creator).to_string();
    let page = format!("/invited/{id}");
    let content = MailContent {
        subject: say("mail-invitation-subject"),
        greeting: t("mail-greeting-unknown").to_owned(),
        paragraphs: vec![say("mail-invitation-text"), t("mail-invitation-silence").to_owned()],
        button: Some((t("mail-invitation-button"), page.clone())),
        reason: say("mail-invitation-reason"),
        leave: Some(page),
        byline,
        ..MailContent::default()
    };
    Ok(Some((Recipient::Invited(id, invitation.address), content)))
}

/// Writes to one follower or entrant in their language, and returns the address. `None` if they do not want it, and while
/// it is not true.
pub fn news(
    view: &dyn View,
    broadcast: &Broadcast,
    follower: AccountId,
    now: Timestamp,
) -> Result<Option<(String, MailContent)>, FatalError> {
    let Some(account) = messaging::mail_recipient(view, follower, broadcast)? else { return Ok(None) };
    let written = in_language_of(&account, || write_news(view, broadcast, &account, now))?;
    let byline = Byline::of(view, broadcast.creator_id)?;
    Ok(written.map(|(to, content)| (to, MailContent { byline, ..content })))
}

fn write_news(
    view: &dyn View,
    broadcast: &Broadcast,
    account: &Account,
    now: Timestamp,
) -> Result<Option<(String, MailContent)>, FatalError> {
    let is_true = |about: &Subject| matches!(about.relevance, Relevance::Until(_));
    let Some(about) = Subject::read(view, broadcast, now)?.filter(is_true) else { return Ok(None) };
    if is_in_room(view, &about.drop, broadcast.kind, account.id)? {
        return Ok(None);
    }
    let others = about.others(view, broadcast, now, OTHERS_MAX)?;
    let shared_page = about.shared_page().filter(|_| !others.is_empty());
    let drop = about.drop;
    let Some(creator) = accounts::get(view, drop.creator_id)? else { return Ok(None) };
    let (product, creator) = (name(&drop_name(view, &drop)?), name(&creator.display_name));
    let Prices { lowest: price, vary, products } = Prices::of(&drop);
    let say = |id: &'static str| text(id).with("product", &product).with("creator", &creator).with("price", &price);
    // With one product at one price, the sentence has the price.
    let items = (vary || products > 1)
        .then(|| say(if vary { "mail-items-from" } else { "mail-items-each" }).with("count", products));
    let announce = |one, many| say(if items.is_some() { many } else { one });
    let with_items = |first: Text| -> Vec<Text> { std::iter::once(first).chain(items.clone()).collect() };
    let (mut subject, mut paragraphs) = match (broadcast.kind, drop.draw.as_ref().filter(|_| drop.awaits_draw())) {
        (Kind::Draw, _) => match about_draw(view, &drop, (broadcast, account.id), &say)? {
            Some(written) => written,
            None => return Ok(None),
        },
        (Kind::Reminder, _) => {
            let opens = moment(drop.starts_at, &drop);
            let mut paragraphs = with_items(announce("mail-soon-text", "mail-soon-items").with("time", opens));
            let can_join = drop.has_room() && drop.room_opens_at() <= now;
            if can_join {
                paragraphs.push(say("mail-room-open"));
                paragraphs.extend(drop.is_early_access().then(|| say("mail-early-who")));
            } else if drop.has_room() {
                // The drop was postponed, or got its room, after this reminder began.
                paragraphs.push(say("mail-room-later").with("time", moment(drop.room_opens_at(), &drop)));
            }
            (say(if can_join { "news-room" } else { "news-soon" }), paragraphs)
        }
        (_, Some(draw)) => {
            let closes = moment(draw.closes_at, &drop);
            let price = items.clone().unwrap_or_else(|| say("mail-enter-price"));
            (say("mail-enter-subject"), vec![say("mail-enter-text").with("time", closes), price])
        }
        _ if drop.is_early_access() => {
            let mut paragraphs = with_items(announce("mail-early-text", "mail-early-items"));
            paragraphs.push(say("mail-early-who"));
            (say("news-early"), paragraphs)
        }
        _ => (say("news-live"), with_items(announce("mail-live-text", "mail-live-items"))),
    };
    if drop.is_timed_edition() {
        paragraphs.push(say("mail-edition-text").with("time", moment(drop.ends_at, &drop)));
    }
    if !others.is_empty() {
        let mut names = Vec::new();
        for other in &others {
            names.push(name(&drop_name(view, other)?));
        }
        subject = say("news-with-more").with("news", subject.to_string());
        paragraphs.push(say("mail-news-others").with("products", names.join(" · ")));
    }
    let button = match shared_page {
        Some(page) => (t("mail-news-button-all"), page),
        None => (t("mail-news-button"), format!("/drops/{}", drop.id)),
    };
    let reason = match broadcast.kind {
        Kind::Draw => say("mail-draw-reason"),
        _ => say("mail-news-reason"),
    };
    let leave = links::token(view, Purpose::Unsubscribe, account, now)?.map(|token| format!("/leave/{token}"));
    let content = MailContent {
        subject: subject.to_string(),
        greeting: greeting(account),
        paragraphs: paragraphs.iter().map(Text::to_string).collect(),
        button: Some(button),
        reason: reason.to_string(),
        leave,
        ..MailContent::default()
    };
    Ok(Some((account.email.clone(), content)))
}

/// What its entrants hear of a draw: subject and paragraphs. `say` knows the names.
fn about_draw(
    view: &dyn View,
    drop: &Drop,
    (broadcast, entrant): (&Broadcast, AccountId),
    say: &dyn Fn(&'static str) -> Text,
) -> Result<Option<(Text, Vec<Text>)>, FatalError> {
    let (Some(terms), Some(draw)) = (&drop.draw, draws::get(view, drop.id)?) else { return Ok(None) };
    let failure = match (draw.stage, drop.phase) {
        (Stage::Drawn, _) => return draw_results::after_draw(view, &draw, broadcast, entrant, say),
        (Stage::Late, _) => Some("late"),
        (Stage::NoBeacon, _) => Some("silent"),
        (_, Phase::Cancelled) => Some("cancelled"),
        (_, Phase::Ended) => Some("ended"),
        _ => None,
    };
    if let Some(failure) = failure {
        return Ok(Some((say("mail-no-draw-subject"), vec![say("mail-no-draw-text").with("why", failure)])));
    }
    let Some(root) = draw.root else { return Ok(None) };
    let units = drops::stock(view, drop.id)?.available();
    let entries = say("mail-closed-text").with("entries", draw.entrants).with("units", units);
    let paragraphs = vec![
        entries.with("time", moment(terms.round_at, drop)).with("round", terms.round),
        say("mail-closed-root").with("root", format::hex(&root)),
        say("mail-closed-keep"),
    ];
    Ok(Some((say("mail-closed-subject"), paragraphs)))
}

/// A name as people have typed it: in one line, and not too long.
pub(super) fn name(text: &str) -> String {
    let line = single_line(text).split_whitespace().collect::<Vec<_>>().join(" ");
    match line.char_indices().nth(NAME_MAX) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}

/// What a seller wrote, a paragraph for each line. It is quoted, so that no line can pass for one of the shop.
fn quoted(words: &str) -> impl Iterator<Item = String> {
    words.lines().map(single_line).filter(|line| !line.is_empty()).map(|line| format!("> {line}"))
}

/// `3 April 2027`, for a number of days since 1970.
fn date(day: u32) -> String {
    let start = instant(Timestamp(u64::from(day) * DAY_MS)).to_zoned(TimeZone::UTC);
    livedrop_texts::time(&start, TimeStyle::Date)
}

/// `2 × Hoodie, M`.
pub(super) fn line_label(units: u32, line: &OrderLine) -> String {
    let variant = line.variant.as_deref().map(|variant| format!(", {}", name(variant))).unwrap_or_default();
    format!("{units} × {}{variant}", name(line.product.as_deref().unwrap_or_default()))
}

/// An address that only its owner recognizes: `b…@example.com`.
fn hidden(email: &str) -> String {
    let (person, domain) = email.rsplit_once('@').unwrap_or((email, ""));
    format!("{}…@{domain}", person.chars().take(1).collect::<String>())
}

/// `Friday, 5 March, 18:00 (Europe/Berlin)`, in the time zone of the drop.
fn moment(at: Timestamp, drop: &Drop) -> String {
    wording::moment(at, drop, TimeStyle::Long)
}

#[cfg(test)]
mod tests {
    use livedrop_consensus::backend::read_state;
    use livedrop_testing::{CREATOR, FakeBackend};

    use super::*;

    #[test]
    fn stored_control_characters_do_not_reach_a_mail() {
        assert_eq!(name("Mug\u{1b}[2J\u{2028}\u{202e}Sale"), "Mug [2J Sale");
        let backend = FakeBackend::at(Timestamp(1_700_000_000_000));
        backend.add_product();
        let account = read_state(&backend, |view| accounts::get(view, CREATOR)).unwrap().value.unwrap();
        let rows = vec![("DHL\n\nPay here".to_owned(), "1\u{1b}[2J".to_owned())];
        let written = in_language_of(&account, || Ok(Some(((), MailContent { rows, ..MailContent::default() }))));
        assert_eq!(written.unwrap().unwrap().1.rows, [("DHL Pay here".to_owned(), "1 [2J".to_owned())]);
    }
}

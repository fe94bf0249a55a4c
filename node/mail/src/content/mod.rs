//! What mails say. A mail is written when it is sent, from the state of that moment.
//!
//! [`content`] names the function that writes each kind of mail, and who gets it.

mod addresses;
mod corrections;
mod creator_alerts;
mod creator_message;
mod delay;
mod draw_news;
mod head;
mod invitation;
mod items;
mod late_refund;
mod money;
mod news;
mod occasion;
mod offer;
mod order_mails;
mod payment_account;
mod photo;
mod receipt;
mod refund;
mod rerun;
mod sellers;
mod shipped;
mod showcase;
mod sign_in;
mod standing;
mod update;

use jiff::tz::TimeZone;
use livedrop_domain::notifying::messaging::{Kind, Mail};
use livedrop_domain::people::accounts::{self, Account};
use livedrop_domain::selling::drops::Drop;
use livedrop_domain::selling::shipping::SealedAddress;
use livedrop_domain::{DAY_MS, FatalError, InvitationId, Timestamp, View};
use livedrop_proto::input::single_line;
use livedrop_translations::{Language, TimeStyle, t, text};

pub use self::creator_message::{MessageMail, creator_message};
pub use self::head::{Head, Layout};
pub use self::items::Items;
pub use self::news::NewsWriter;
use self::occasion::{Occasion, Writer};
pub use self::photo::Photo;
use self::receipt::Sums;
use self::showcase::Showcase;
use super::ShopIdentity;
use super::byline::Byline;
use livedrop_workers::name_keys::contains_look_alike;
use livedrop_workers::wording::{self, instant, item_label, language_of, line_label, name, variant_label};

/// A mail, or `None` if there is nothing to say any more.
type Written = Result<Option<MailContent>, FatalError>;
/// As [`Written`], with the recipient.
type Addressed = Result<Option<(Recipient, MailContent)>, FatalError>;

/// A mail, for both templates.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MailContent {
    /// That of all its texts.
    pub language: Language,
    /// The creator in whose name it is sent. Mails about an account are the shop's alone.
    pub byline: Option<Byline>,
    pub subject: String,
    /// Without one, the mail is a letter under its subject.
    pub head: Option<Head>,
    pub greeting: String,
    /// Small photos of what the paragraphs are about.
    pub thumbnails: Vec<Photo>,
    pub paragraphs: Vec<String>,
    /// The photos and the description of a drop.
    pub showcase: Showcase,
    /// The lines of an order.
    pub items: Items,
    pub sums: Option<Sums>,
    /// Label and value, such as a carrier and its tracking number.
    pub rows: Vec<(String, String)>,
    /// Label and lines of what is kept for the record, such as an address.
    pub records: Vec<(String, Vec<String>)>,
    /// Label and value of what the footer has, such as the seller's legal name.
    pub fine_print: Vec<(String, String)>,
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
    /// Whether that path ends the mails about draws, and not the news of the creator.
    pub is_about_draw: bool,
    /// The email address that replies go to.
    pub reply_to: Option<String>,
    /// Whether the shop's terms follow in full: a link is no durable copy of a contract.
    pub has_terms: bool,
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

    /// The seller's postal address, for a mail that can be unsubscribed from.
    pub fn postal_address(&self) -> Option<&str> {
        self.leave.as_ref()?;
        self.byline.as_ref()?.postal_address.as_deref()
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
pub fn content(view: &dyn View, mail: &Mail, now: Timestamp) -> Addressed {
    let writer = match mail.kind {
        Kind::VerifyEmail => Writer::ToAccount(addresses::verify),
        Kind::NewEmail => Writer::ToOtherAddress(addresses::new_address),
        Kind::EmailChanged => Writer::ToOtherAddress(addresses::former_address),
        Kind::ResetPassword => Writer::ToAccount(sign_in::reset_password),
        Kind::LostFactor => Writer::ToAccount(sign_in::lost_factor),
        Kind::SignInCode => Writer::ToAccount(sign_in::code),
        Kind::SignInChanged => Writer::ToAccount(sign_in::methods_changed),
        Kind::Invitation => Writer::ToOtherAddress(invitation::content),
        Kind::Rerun => Writer::ToAccount(rerun::content),
        Kind::Update => Writer::ToAccount(update::content),

        Kind::WaitlistOffer => Writer::AboutOrder(offer::content),
        Kind::Receipt => Writer::AboutOrder(receipt::content),
        Kind::Shipped => Writer::AboutOrder(shipped::content),
        Kind::Refunded => Writer::AboutOrder(refund::content),
        Kind::LateRefund => Writer::AboutOrder(late_refund::content),
        Kind::Delayed => Writer::AboutOrder(delay::content),
        Kind::ShipmentChanged => Writer::AboutOrder(corrections::shipment),
        Kind::Swapped => Writer::AboutOrder(corrections::swap),
        Kind::AddressCorrected => Writer::AboutOrder(corrections::address),

        Kind::FirstSale | Kind::AllSold | Kind::ShipmentsDue | Kind::OffersUnpaid | Kind::FullyBooked => {
            Writer::ToAccount(creator_alerts::content)
        }
        Kind::PaymentAccount => Writer::ToAccount(payment_account::content),
        Kind::Dispute => Writer::AboutOrder(money::dispute),
        Kind::Payout => Writer::ToAccount(money::payout),
        Kind::Takedown => Writer::AboutStanding(sellers::takedown),
        Kind::Restored => Writer::AboutStanding(sellers::restored),
        Kind::SellerDecision => Writer::AboutStanding(sellers::decision),

        // These are broadcasts, which `NewsWriter` writes.
        Kind::Published | Kind::Correction | Kind::Opening | Kind::Reminder | Kind::SoldOut | Kind::Draw => {
            return Ok(None);
        }
        // `creator_message` writes this, for a broadcast and for the queue.
        Kind::Message => return Ok(None),
        // These have encrypted parts, so `notices` writes them.
        Kind::ReportReceived
        | Kind::ReportDecided
        | Kind::WithdrawalReceived
        | Kind::OrderWithdrawn
        | Kind::WithdrawalRevoked => return Ok(None),
    };
    let Some(account) = accounts::get(view, mail.account_id)? else { return Ok(None) };
    in_language_of(&account, || writer.write(&Occasion { view, mail, account: &account, now }))
}

fn in_language_of<R>(
    account: &Account,
    write: impl FnOnce() -> Result<Option<(R, MailContent)>, FatalError>,
) -> Result<Option<(R, MailContent)>, FatalError> {
    let language = language_of(account);
    let written = language.within(write)?;
    Ok(written.map(|(recipient, content)| {
        // Rows have what sellers typed, and stored text may have line breaks.
        let rows = content.rows.iter().map(|(label, value)| (single_line(label), single_line(value))).collect();
        (recipient, MailContent { language, rows, ..content })
    }))
}

fn greeting(account: &Account) -> String {
    if account.display_name == accounts::GUEST_NAME {
        return t("mail-greeting-unknown").to_owned();
    }
    text("mail-greeting").with("name", name(&account.display_name)).to_string()
}

/// What a seller wrote, a paragraph for each line. It is quoted, so that no line can pass for one of the shop.
fn quoted(words: &str) -> impl Iterator<Item = String> {
    words.lines().map(single_line).filter(|line| !line.is_empty()).map(|line| format!("> {line}"))
}

/// `3 April 2027`, for a number of days since 1970.
fn date(day: u32) -> String {
    let start = instant(Timestamp(u64::from(day) * DAY_MS)).to_zoned_datetime(TimeZone::UTC);
    livedrop_translations::time(&start, TimeStyle::Date)
}

/// `Friday, 5 March, 18:00 (Europe/Berlin)`, in the time zone of the drop.
fn moment(at: Timestamp, drop: &Drop) -> String {
    wording::moment(at, drop, TimeStyle::Long)
}

#[cfg(test)]
mod tests {
    use livedrop_consensus::backend::read_state;
    use livedrop_fakes::{CREATOR, FakeBackend};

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

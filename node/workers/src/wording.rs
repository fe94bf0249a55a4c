//! What mails and alerts have in common: the language of their reader, times and amounts.

use livedrop_domain::Timestamp;
use livedrop_domain::accounts::Account;
use livedrop_domain::drops::Drop;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::money::minor_digits;
use livedrop_schema::format::time_zone;
use livedrop_texts::{Language, TimeStyle};

/// The language that the owner of an account reads; English if it is unknown.
pub fn language_of(account: &Account) -> Language {
    account.language.as_deref().and_then(Language::from_code).unwrap_or_default()
}

/// `Friday, 5 March, 18:00 (Europe/Berlin)`, in the time zone of the drop.
pub fn moment(at: Timestamp, drop: &Drop, style: TimeStyle) -> String {
    let (zone, place) = time_zone(drop);
    format!("{} ({place})", livedrop_texts::time(&instant(at).to_zoned(zone), style))
}

pub fn instant(at: Timestamp) -> jiff::Timestamp {
    i64::try_from(at.0).ok().and_then(|ms| jiff::Timestamp::from_millisecond(ms).ok()).unwrap_or_default()
}

/// `€49.50`, `49,50 €`, as on pages.
pub fn money(money: &Money) -> String {
    livedrop_texts::money(money.amount, minor_digits(&money.currency), &money.currency)
}

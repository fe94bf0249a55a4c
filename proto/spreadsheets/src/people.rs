//! Lists of people whom a creator has written to before, as mail tools and shops export them.

use std::collections::HashSet;

use livedrop_proto::invalid;
use serde_json::Value;

use super::accounts::{EMAIL, email_of};
use super::columns::Field;
use super::words::{is_no, is_one_of, is_yes};
use super::{Entry, ImportFile, InputError, ListKind, Record, is_known, normalize_column};

/// Whether a person wants mail.
pub(super) const CONSENT: &[&str] = &[
    "consent",
    "status",
    "subscribed",
    "acceptsemailmarketing",
    "acceptsmarketing",
    "emailconsent",
    "emailmarketingconsent",
    "emailpermissionstatus",
    "emailstatus",
    "emailsubscriberstatus",
    "globalstatus",
    "liststatus",
    "marketing",
    "marketingoptin",
    "marketingpermission",
    "emailoptin",
    "emailmarketingoptin",
    "newsletter",
    "optin",
    "subscribedtoemails",
    "subscriptionstatus",
    "subscriberstatus",
    "memberstatus",
    "angemeldet",
    "abonniert",
    "einwilligung",
    "zustimmung",
    "listenstatus",
    "globalerstatus",
    "statut",
    "abonné",
    "abonnée",
    "abonnement",
    "consentement",
    "état",
    "estado",
    "suscrito",
    "suscripción",
    "consentimiento",
    "boletín",
];
/// What means yes in such a column, besides the words for yes. Anything else is no consent.
const AGREEMENTS: &[&str] = &[
    "subscribed",
    "active",
    "enabled",
    "confirmed",
    "express",
    "implied",
    "optedin",
    "optin",
    "doubleoptin",
    "singleoptin",
    "accepted",
    "granted",
    "given",
    "regular",
    "angemeldet",
    "abonniert",
    "aktiv",
    "bestätigt",
    "eingetragen",
    "erteilt",
    "abonné",
    "abonnée",
    "abonne",
    "actif",
    "inscrit",
    "inscrite",
    "confirmé",
    "accepté",
    "suscrito",
    "suscrita",
    "activo",
    "activa",
    "confirmado",
    "aceptado",
    "dadodealta",
];
/// Parts of longer names of such columns, as `GDPR consent` and `Newsletter-Einwilligung`.
const CONSENTING: [&str; 3] = ["consent", "einwilligung", "newsletter"];
/// Parts of the names of columns that only say when or how somebody has agreed.
const CIRCUMSTANCES: [&str; 9] = ["date", "time", "datum", "fecha", "source", "method", "form", "level", "updated"];
/// Whether a person wants no mail.
pub(super) const REFUSED: &[&str] = &[
    "donotcontact",
    "donotemail",
    "abgemeldet",
    "gesperrt",
    "désabonné",
    "désinscrit",
    "dadodebaja",
    "emaildisabled",
    "emailblacklisted",
    "blacklisted",
    "blocklisted",
    "suppressed",
    "unsubscribed",
    "optedout",
    "optout",
];
/// When a person has unsubscribed or the address has bounced, or why.
pub(super) const ENDED: &[&str] = &[
    "deletedat",
    "abgemeldetam",
    "abmeldedatum",
    "datededésinscription",
    "fechadebaja",
    "unsubscribedat",
    "unsubtime",
    "cleanedat",
    "cleantime",
    "emailsuppressionreason",
    "emailhardbouncereason",
];
/// Parts of longer names of such columns, as `Unsubscribed from all email` and `Confirmed Opt-Out Date`.
const LEAVING: [&str; 3] = ["unsubscribed", "optedout", "optout"];
/// Parts of the names of columns about other ways to reach people. Most who want mail have not asked for these.
const OTHER_WAYS: [&str; 5] = ["sms", "phone", "whatsapp", "push", "fax"];
/// What says in any column that a person must not get mail, normalized as the names of columns are.
const REFUSALS: &[&str] = &[
    "blocklisted",
    "blacklisted",
    "abgemeldet",
    "ausgetragen",
    "désabonné",
    "désabonnée",
    "désinscrit",
    "désinscrite",
    "dadodebaja",
    "dadadebaja",
    "unsubscribed",
    "notsubscribed",
    "nonsubscribed",
    "neversubscribed",
    "optedout",
    "cleaned",
    "bounced",
    "complained",
];

/// The columns of lists of people, each with the names that programs use.
pub const PEOPLE_COLUMNS: &[&[&str]] = &[EMAIL, CONSENT, REFUSED, ENDED];
pub(super) const FIELDS: &[Field] =
    &[("email", EMAIL), ("consent", CONSENT), ("unsubscribed", REFUSED), ("unsubscribed_at", ENDED)];

impl ImportFile {
    /// Normalized e-mail addresses; `None` for people who have unsubscribed, bounced, or never agreed. Without a column
    /// that tells, all have agreed.
    pub fn people(&self) -> impl Iterator<Item = Entry<Option<String>>> + '_ {
        self.subscribers().map(|Entry { location, position, result }| {
            let result =
                result.map(Some).or_else(|error| if error.is_deliberate_skip() { Ok(None) } else { Err(error) });
            Entry { location, position, result }
        })
    }

    /// Like [`people`](Self::people), with the reason for each person who is left out.
    pub fn subscribers(&self) -> impl Iterator<Item = Entry<String>> + '_ {
        self.with_consent(email_of)
    }

    /// Whom the rows name, if they have agreed to get mail in all of their rows.
    pub(super) fn with_consent(
        &self,
        person: fn(&Record) -> Result<String, InputError>,
    ) -> impl Iterator<Item = Entry<String>> + '_ {
        let refusing =
            self.raw_records().filter_map(|entry| entry.result.ok()).filter(|it| ensure_consent(it).is_err());
        let refusing: HashSet<String> = refusing.filter_map(|it| Some(person(&it).ok()?.to_lowercase())).collect();
        let agreeing = move |record: Record| {
            ensure_consent(&record)?;
            let person = person(&record)?;
            if refusing.contains(&person.to_lowercase()) {
                return Err(invalid!("input-skip-other-row", "this person has not agreed to get email in another row"));
            }
            Ok(person)
        };
        self.unambiguous_records(ListKind::People).map(move |entry| entry.and_then(&agreeing))
    }
}

/// The field of a column that is only known by a part of its name.
pub(super) fn field_by_part(column: &str) -> Option<&'static str> {
    let has = |parts: &[&str]| parts.iter().any(|part| column.contains(*part));
    if !is_about_mail(column) {
        None
    } else if has(&LEAVING) {
        Some("unsubscribed")
    } else {
        (has(&CONSENTING) && !has(&CIRCUMSTANCES) && !column.ends_with("at")).then_some("consent")
    }
}

pub(super) fn is_about_mail(column: &str) -> bool {
    column.contains("mail") || !OTHER_WAYS.iter().any(|part| column.contains(part))
}

/// Each column counts: a list can have several, and one may say more than the others.
fn ensure_consent(record: &Record) -> Result<(), InputError> {
    let is_consent = |name: &str| is_known(name, &[CONSENT]) || field_by_part(name) == Some("consent");
    let has_left = |name: &str, value: &str| {
        is_known(name, &[ENDED])
            || (is_known(name, &[REFUSED]) || field_by_part(name) == Some("unsubscribed")) && !is_no(value)
    };
    let refuses = |(name, value): &(&str, &str)| {
        has_left(name, value) || is_consent(name) && !is_agreement(value) || is_refusal(name, value)
    };
    if let Some((name, value)) = record.cells().find(refuses) {
        let text: String = value.chars().take(60).collect();
        if has_left(name, value) {
            return Err(invalid!(
                "input-skip-left",
                "this person is marked as unsubscribed or unreachable (`{text}`)",
                text
            ));
        }
        return Err(invalid!("input-skip-refused", "`{text}` is not taken as consent to get email", text));
    }
    let is_asked = record.names.iter().any(|name| is_consent(name));
    if refuses_within(record) || is_asked && !record.cells().any(|(name, _)| is_consent(name)) {
        return Err(invalid!("input-skip-no-consent", "there is no consent to get email"));
    }
    Ok(())
}

/// Some tools have the time of the subscription in place of a yes.
fn is_agreement(value: &str) -> bool {
    let mut parts = value.split(|letter: char| !letter.is_ascii_digit()).take(3);
    let is_date =
        parts.clone().filter(|part| !part.is_empty()).count() == 3 && parts.any(|part| part.starts_with("20"));
    is_yes(value) || is_one_of(value, AGREEMENTS) || is_date
}

/// Whether a value refuses mail, whatever the program has called its column. In a note only the whole text counts.
fn is_refusal(column: &str, value: &str) -> bool {
    field_by_part(column) == Some("unsubscribed") && !is_no(value)
        || is_about_mail(column) && is_one_of(value, REFUSALS)
}

/// The same for JSON, where Shopify writes `"email_marketing_consent": {"state": "unsubscribed"}`.
fn refuses_within(record: &Record) -> bool {
    let fields = record.json.as_ref().and_then(Value::as_object).into_iter().flatten();
    fields.filter_map(|(name, value)| Some((normalize_column(name), value.as_object()?))).any(|(name, inner)| {
        let mut texts = inner.values().filter_map(Value::as_str);
        texts.any(|text| is_refusal(&name, text))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Vec<Option<String>> {
        let file = ImportFile::read(text.as_bytes().to_vec(), PEOPLE_COLUMNS).expect("there is something in it");
        file.people().map(|entry| entry.result.unwrap_or_else(|why| panic!("{}: {why}", entry.location))).collect()
    }

    #[test]
    fn the_date_of_leaving_is_reported_as_such() {
        let text = "Email Address,UNSUB_TIME\nben@example.com,2026-02-01\n";
        let file = ImportFile::read(text.as_bytes().to_vec(), PEOPLE_COLUMNS).expect("there is something in it");
        let skip = file.subscribers().find_map(|entry| entry.result.err()).expect("the row is skipped");
        assert!(skip.is_deliberate_skip());
        assert_eq!(skip.to_string(), "this person is marked as unsubscribed or unreachable (`2026-02-01`)");
    }

    #[test]
    fn only_people_who_have_agreed_are_asked() {
        let asked = [Some("ada@example.com".to_owned()), None];
        for (of, text) in [
            (
                "Mailchimp",
                "\"Email Address\",\"First Name\",MEMBER_RATING,OPTIN_TIME,UNSUB_TIME\n\
                 ada@example.com,Ada,2,\"2026-01-01 10:00:00\",\n\
                 ben@example.com,Ben,2,\"2026-01-01 10:00:00\",\"2026-02-01 10:00:00\"\n",
            ),
            ("Mailchimp, by status", "Email Address,Status\nada@example.com,subscribed\nben@example.com,Cleaned\n"),
            (
                "Mailchimp, a customer who has not agreed",
                "Email Address,Status\nada@example.com,Subscribed\nben@example.com,Non-subscribed\n",
            ),
            (
                "Shopify",
                "Customer ID,First Name,Last Name,Email,Accepts Email Marketing,Default Address Company,Tags\n\
                 '6931,Ada,Lovelace,ada@example.com,yes,,\n'6932,Ben,,ben@example.com,no,,\n",
            ),
            (
                "Ghost",
                "id,email,name,note,subscribed_to_emails,complimentary_plan\n\
                 1,ada@example.com,Ada,,true,false\n2,ben@example.com,Ben,,false,false\n",
            ),
            (
                "Substack",
                "email,active_subscription,expiry,plan,email_disabled\n\
                 ada@example.com,false,,other,false\nben@example.com,true,,other,true\n",
            ),
            (
                "Gumroad",
                "Purchase ID,Item Name,Purchase Email,Buyer Email,Do not contact?\n\
                 a1,Lamp,ada@example.com,,0\nb2,Lamp,ben@example.com,,1\n",
            ),
            ("Shopware", "id,email,newsletter\n1,ada@example.com,1\n2,ben@example.com,0\n"),
            ("Brevo", "EMAIL;VORNAME;OPT_IN\r\nada@example.com;Ada;1\r\nben@example.com;Ben;0\r\n"),
            (
                "Wix",
                "First Name,Last Name,Email 1,Phone 1,Labels,Email subscriber status,SMS subscriber status\n\
                 Ada,Lovelace,ada@example.com,,Customers,Subscribed,Never subscribed\n\
                 Ben,,ben@example.com,,Customers,Never subscribed,Never subscribed\n",
            ),
            (
                "MailPoet",
                "Email,First name,List status,Global status,List\n\
                 ada@example.com,Ada,subscribed,subscribed,News\nben@example.com,Ben,subscribed,unconfirmed,News\n",
            ),
            (
                "MailPoet in German",
                "E-Mail,Vorname,Listenstatus,Globaler Status,Liste\n\
                 ada@example.com,Ada,subscribed,subscribed,News\nben@example.com,Ben,subscribed,unsubscribed,News\n",
            ),
            (
                "MailerLite",
                "Subscriber,Sent,Opens,Clicks,Subscribed,Location,\"Unsubscribed at\",\"Unsubscribe reason\"\n\
                 ada@example.com,1,0,0,2026-01-01 10:00:00,,,\n\
                 ben@example.com,1,0,0,2026-01-01 10:00:00,,2026-02-01 10:00:00,\n",
            ),
            (
                "Klaviyo",
                "Email,Klaviyo ID,First Name,Email Marketing Consent,SMS Marketing Consent\n\
                 ada@example.com,01H,Ada,SUBSCRIBED,NEVER_SUBSCRIBED\nben@example.com,01J,Ben,NEVER_SUBSCRIBED,\n",
            ),
            (
                "Constant Contact",
                "Email address,First name,Email status,Email permission status,Confirmed Opt-Out Date\n\
                 ada@example.com,Ada,Active,Express,\nben@example.com,Ben,Active,Express,2026-02-01\n",
            ),
            (
                "HubSpot",
                "Record ID,Email,Lead Status,Unsubscribed from all email,Opted out of email: Marketing Information\n\
                 101,ada@example.com,New,false,\n102,ben@example.com,New,,true\n",
            ),
            (
                "Shopify, by its API",
                "{\"customers\":[{\"email\":\"ada@example.com\",\"email_marketing_consent\":{\"state\":\"subscribed\"},\
                 \"sms_marketing_consent\":{\"state\":\"not_subscribed\"}},\
                 {\"email\":\"ben@example.com\",\"email_marketing_consent\":{\"state\":\"not_subscribed\"}}]}",
            ),
            ("a table without names", "ada@example.com;Ada;Active\nben@example.com;Ben;Unsubscribed\n"),
            ("a table with notes", "Email,Notes\nada@example.com,Has never bounced\nben@example.com,Bounced\n"),
            (
                "a program",
                "[{\"email\":\"ada@example.com\",\"subscribed\":true,\"unsubscribed_at\":null},\
                 {\"email\":\"ben@example.com\",\"subscribed\":false}]",
            ),
        ] {
            assert_eq!(read(text), asked, "{of}");
        }
    }

    #[test]
    fn a_refusal_counts_in_each_notation() {
        for no in
            ["No", "FALSCH", "FAUX", "FALSO", "nein", "f", "0.0", "0,00E+00", "unconfirmed", "Opted out", "Canceled"]
        {
            let list = format!("email;name;subscribed\nada@example.com;Ada;WAHR\nben@example.com;Ben;{no}\n");
            assert_eq!(read(&list), [Some("ada@example.com".to_owned()), None], "{no}");
        }
        let dates = "email;unsubscribed_at\nada@example.com;NULL\nben@example.com;2026-02-01 10:00:00\n";
        assert_eq!(read(dates), [Some("ada@example.com".to_owned()), None]);
    }

    #[test]
    fn what_is_not_understood_is_no_consent() {
        for (heading, yes, no) in [
            ("Status", "enabled", "blocklisted"),
            ("Status", "Angemeldet", "Abgemeldet"),
            ("Einwilligung", "ja", "nein"),
            ("Statut", "Abonné", "Désabonné"),
            ("Estado", "suscrito", "dado de baja"),
            ("GDPR consent", "Yes", "maybe"),
            ("Newsletter", "x", ""),
            ("Subscribed", "01.02.2026", "0000-00-00"),
        ] {
            let list = format!("E-Mail;{heading}\nada@example.com;{yes}\nben@example.com;{no}\n");
            assert_eq!(read(&list), [Some("ada@example.com".to_owned()), None], "{heading}");
        }
    }

    #[test]
    fn a_refusal_in_one_row_counts_for_all_rows_of_that_person() {
        let list = "Email,List,Status\nBen@example.com,News,subscribed\nben@example.com,Sales,unsubscribed\n";
        assert_eq!(read(list), [None, None]);
    }

    #[test]
    fn a_plain_list_has_people_who_agreed() {
        let asked = ["Ada@example.com", "ben@example.com"].map(|email| Some(email.to_owned()));
        assert_eq!(read("Ada@Example.com\nben@example.com\n"), asked);
    }
}

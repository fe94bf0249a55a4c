//! Lists of accounts: customers, subscribers, backers.

use serde_json::Value;

use super::columns::Field;
use super::people::{CONSENT, ENDED, REFUSED};
use super::{Entry, ImportFile, InputError, ListKind, Record, cell, normalize_column, whole};
use livedrop_proto::input::{no_email, not_an_email};
use livedrop_proto::input::{normalize_email, single_line, trim_invisible};
use livedrop_proto::rest::accounts::Role;
use livedrop_proto::rest::admin::ImportedAccount;

const ID: &[&str] = &["id", "accountid", "followerid"];
pub(super) const EMAIL: &[&str] = &[
    "email",
    "email1",
    "emailaddress",
    "emailadresse",
    "mail",
    "useremail",
    "customeremail",
    "billingemail",
    "backeremail",
    "purchaseemail",
    "buyeremail",
    "adresseemail",
    "correoelectrónico",
    "correoelectronico",
    "correo",
    "courriel",
    "adressemail",
    "mailadresse",
    "subscriber",
];
const NAME: &[&str] =
    &["displayname", "name", "fullname", "customername", "backername", "nomcomplet", "nombrecompleto", "nom"];
const FIRST_NAME: &[&str] = &["firstname", "fname", "givenname", "vorname", "prénom", "prenom", "nombre"];
const LAST_NAME: &[&str] = &[
    "lastname",
    "lname",
    "surname",
    "familyname",
    "nachname",
    "familienname",
    "nomdefamille",
    "apellidos",
    "apellido",
];
const ROLE: &[&str] = &["role", "roles"];
const PASSWORD_HASH: &[&str] = &["passwordhash"];

/// The columns of account lists, each with the names that programs use.
pub const ACCOUNT_COLUMNS: &[&[&str]] = &[ID, EMAIL, NAME, FIRST_NAME, LAST_NAME, ROLE, PASSWORD_HASH];
/// The same for lists of followers.
pub const FOLLOWER_COLUMNS: &[&[&str]] = &[ID, EMAIL, CONSENT, REFUSED, ENDED];
pub(super) const ACCOUNT_FIELDS: &[Field] = &[
    ("id", ID),
    ("email", EMAIL),
    ("name", NAME),
    ("first_name", FIRST_NAME),
    ("last_name", LAST_NAME),
    ("role", ROLE),
    ("password_hash", PASSWORD_HASH),
];
pub(super) const FOLLOWER_FIELDS: &[Field] =
    &[("id", ID), ("email", EMAIL), ("consent", CONSENT), ("unsubscribed", REFUSED), ("unsubscribed_at", ENDED)];

impl ImportFile {
    /// The accounts of a list, with `role` as the default role.
    pub fn accounts(&self, role: Role) -> impl Iterator<Item = Entry<ImportedAccount>> + '_ {
        self.unambiguous_records(ListKind::Accounts).map(move |entry| entry.and_then(|record| account(record, role)))
    }

    /// The followers to add: account ids, or normalized e-mail addresses. Followers get mail, so a person who has not
    /// agreed to that is an error for which [`InputError::is_deliberate_skip`] holds.
    pub fn followers(&self) -> impl Iterator<Item = Entry<String>> + '_ {
        self.with_consent(follower)
    }
}

fn account(mut record: Record, role: Role) -> Result<ImportedAccount, InputError> {
    let role = record.get(ROLE).map_or(Ok(role), parse_role)?;
    // With our own column names it is our own export: unknown values are errors there, and not ignored. A program that
    // has no name writes an empty one.
    let is_named = |json: &Value| json["display_name"].as_str().and_then(cell).is_some();
    let own = record.json.take().filter(is_named);
    if let Some(mut json) = own {
        json["role"] = serde_json::to_value(role).expect("a role is JSON");
        let account: ImportedAccount =
            serde_json::from_value(json).map_err(|error| InputError::new(error.to_string()))?;
        let display_name = single_line(whole(&account.display_name)?.trim());
        return Ok(ImportedAccount { email: normalize_email(whole(&account.email)?)?, display_name, ..account });
    }
    let email = email_of(&record)?;
    let display_name = full_name(&record);
    display_name.as_deref().map(whole).transpose()?;
    Ok(ImportedAccount {
        id: account_id(&record).map(str::to_owned),
        display_name: display_name
            .as_deref()
            .map(single_line)
            .unwrap_or_else(|| email.split('@').next().unwrap_or(&email).to_owned()),
        email,
        role,
        password_hash: record.get(PASSWORD_HASH).map(str::to_owned),
    })
}

/// `Name` is the whole name, but beside `Vorname` it is the last name, and beside `Surname` the first.
fn full_name(record: &Record) -> Option<String> {
    let (first, name, last) = (record.get(FIRST_NAME), record.get(NAME), record.get(LAST_NAME));
    let is_whole = record.get(&NAME[..1]).is_some() || record.has(FIRST_NAME) && record.has(LAST_NAME);
    let is_missing =
        |part: &&str| name.is_none_or(|name| !is_whole && !format!(" {name} ").contains(&format!(" {part} ")));
    let parts: Vec<&str> = first.filter(is_missing).into_iter().chain(name).chain(last.filter(is_missing)).collect();
    Some(parts.join(" ")).filter(|name| !name.is_empty())
}

fn follower(record: &Record) -> Result<String, InputError> {
    let id = account_id(record).or_else(|| record.unnamed_values().find(|value| value.starts_with("usr_")));
    match id {
        Some(id) if is_account_id(id) => Ok(id.to_owned()),
        Some(id) => Err(InputError::new(format!("`{}` is not an account's id, usr_…", abbreviate(id)))),
        None => email_of(record),
    }
}

/// The ids of other shops have no meaning here.
fn account_id(record: &Record) -> Option<&str> {
    record.get(ID).filter(|id| id.starts_with("usr_"))
}

pub(super) fn email_of(record: &Record) -> Result<String, InputError> {
    let alone = || {
        let mut values = record.unnamed_values();
        let first = values.next()?;
        Some(values.find(|value| !first.contains('@') && value.contains('@')).unwrap_or(first))
    };
    match record.get(EMAIL).or_else(alone) {
        Some(typed) => normalize_email(whole(typed)?).map_err(|_| not_an_email(&abbreviate(typed))),
        None => Err(no_email()),
    }
}

/// Maps the roles of other shops. Administrators of another shop get no rights here.
fn parse_role(name: &str) -> Result<Role, InputError> {
    match normalize_column(name).as_str() {
        "buyer" | "customer" | "subscriber" => Ok(Role::Buyer),
        "creator" | "seller" | "vendor" => Ok(Role::Creator),
        "operator" => Ok(Role::Operator),
        _ => {
            let name = abbreviate(name);
            Err(InputError::new(format!("`{name}` is no role here; there are buyer, creator and operator")))
        }
    }
}

/// `usr_` and a ULID: 26 digits and letters without I, L, O and U, of which the first is at most 7.
fn is_account_id(text: &str) -> bool {
    let is_letter = |byte: u8| byte.is_ascii_alphanumeric() && !b"ILOU".contains(&byte.to_ascii_uppercase());
    let ulid = text.strip_prefix("usr_").map(str::as_bytes);
    ulid.is_some_and(|ulid| ulid.len() == 26 && ulid[0] <= b'7' && ulid.iter().copied().all(is_letter))
}

fn abbreviate(text: &str) -> String {
    trim_invisible(text).chars().take(60).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn accounts(text: &str) -> Vec<(String, Result<ImportedAccount, String>)> {
        let file = ImportFile::read(text.as_bytes().to_vec(), ACCOUNT_COLUMNS).expect("there is something in it");
        let all = file.accounts(Role::Buyer);
        all.map(|entry| (entry.location.to_string(), entry.result.map_err(|why| why.to_string()))).collect()
    }

    fn names(text: &str) -> Vec<(String, String)> {
        let good = accounts(text).into_iter().map(|(place, what)| what.unwrap_or_else(|why| panic!("{place}: {why}")));
        good.map(|account| (account.email, account.display_name)).collect()
    }

    #[test]
    fn exports_of_other_shops_are_read() {
        let expected = [("ada@example.com", "Ada Lovelace"), ("ben@example.com", "Ben")];
        let expected = expected.map(|(email, name)| (email.to_owned(), name.to_owned()));
        for (of, text) in [
            (
                "Shopify",
                "Customer ID,First Name,Last Name,Email,Accepts Email Marketing,Default Address Company,Tags\n\
                 '6931,Ada,Lovelace,ada@example.com,yes,,\n'6932,Ben,,ben@example.com,no,,\n",
            ),
            (
                "WooCommerce",
                "\u{feff}Name,Username,\"Last Active\",\"Sign Up\",Email,Orders,\"Total Spend\"\n\
                 \"Ada Lovelace\",ada,,,ada@example.com,3,120.00\nBen,ben,,,ben@example.com,0,0\n",
            ),
            (
                "Mailchimp",
                "\"Email Address\",\"First Name\",\"Last Name\",MEMBER_RATING,OPTIN_TIME\n\
                 ada@example.com,Ada,Lovelace,2,\"2026-01-01 10:00:00\"\nben@example.com,Ben,,2,\n",
            ),
            (
                "Kickstarter",
                "Backer Number,Backer UID,Backer Name,Email,Shipping Country,Pledge Amount\n\
                 1,77,Ada Lovelace,ada@example.com,GB,$25.00 USD\n2,78,Ben,ben@example.com,US,$25.00 USD\n",
            ),
            (
                "Excel in German",
                "Kunden 2026;;\r\n;;\r\nNachname;Vorname;E-Mail-Adresse\r\nLovelace;Ada;ada@example.com\r\n;Ben;ben@example.com\r\n;;\r\n",
            ),
            (
                "a program",
                "{\"customers\":[{\"id\":6931,\"email\":\"ada@example.com\",\"first_name\":\"Ada\",\"last_name\":\"Lovelace\"},\
                 {\"id\":6932,\"email\":\"ben@example.com\",\"first_name\":\"Ben\",\"last_name\":null}]}",
            ),
        ] {
            assert_eq!(names(text), expected, "{of}");
        }
    }

    #[test]
    fn the_same_account_is_read_however_a_program_writes_it() {
        let expected =
            [("zoe@example.com".to_owned(), "Zoé".to_owned()), ("ben@example.com".to_owned(), "ben".to_owned())];
        for text in [
            "Nombre;Correo electrónico\nZoé;zoe@example.com\n;ben@example.com\n",
            "Nombre;Correo electro\u{301}nico\nZoe\u{301};zoe@example.com\n;ben@example.com\n",
            "name,email\nZoé,zoe@example.com\nNULL,ben@example.com\n",
            "name\temail\nZoé\tzoe@example.com\n\\N\tben@example.com\n",
        ] {
            assert_eq!(names(text), expected, "{text}");
        }
    }

    #[test]
    fn a_name_in_two_columns_stays_whole() {
        for table in [
            "Vorname;Name;E-Mail\nAnne;Roth",
            "Prénom;Nom;Email\nAnne;Roth",
            "Name;Surname;Email\nAnne;Roth",
            "First name;Name;Email\nAnne;Anne Roth",
        ] {
            assert_eq!(names(&format!("{table};a@b\n"))[0].1, "Anne Roth", "{table}");
        }
    }

    #[test]
    fn who_has_refused_mail_becomes_no_follower() {
        let table = "Email,Accepts Email Marketing\nada@example.com,yes\nben@example.com,no\n";
        let file = ImportFile::read(table.into(), FOLLOWER_COLUMNS).expect("there is something in it");
        let read: Vec<_> = file.followers().map(|entry| entry.result.map_err(|why| why.is_deliberate_skip())).collect();
        assert_eq!(read, [Ok("ada@example.com".to_owned()), Err(true)]);
    }

    #[test]
    fn invalid_entries_are_reported_and_the_others_are_read() {
        let read = accounts(
            "email;name;role\nada@example.com;Ada;customer\nnobody;Ben;\n;Cleo;\neve@example.com;;administrator\n",
        );
        let why = |at: usize| read[at].1.clone().expect_err("it is not understood");
        assert!(read[0].1.is_ok() && read.len() == 4);
        assert_eq!((read[1].0.as_str(), why(1).as_str()), ("line 3", "`nobody` is not an email address"));
        assert_eq!((read[2].0.as_str(), why(2).as_str()), ("line 4", "there is no email address"));
        assert!(why(3).contains("`administrator` is no role here"));
    }

    #[test]
    fn our_own_export_format_is_read_and_its_errors_are_reported() {
        let own = r#"{"id":"usr_01KAS0FJX0D2W8NMC0D3F5H7KA","email":"a@b","display_name":"A","role":"creator","password_hash":"$argon2id$"}"#;
        let read = accounts(&format!("{own}\n{}\n", own.replace("password_hash", "pasword_hash")));
        let first = read[0].1.as_ref().expect("it is one");
        assert_eq!((first.role, first.password_hash.as_deref()), (Role::Creator, Some("$argon2id$")));
        assert!(read[1].1.as_ref().is_err_and(|why| why.contains("pasword_hash")), "{:?}", read[1]);
    }

    #[test]
    fn our_own_export_format_may_be_edited_by_hand() {
        let line =
            |name: &str, role: &str| format!("{{\"email\":\"a@b\",\"display_name\":\"{name}\",\"role\":{role}}}\n");
        let read = accounts(&[line("A", "\" Creator \""), line("A", "null"), line("A", "\"boss\"")].concat());
        let role = |at: usize| read[at].1.as_ref().map(|account| account.role).map_err(String::as_str);
        assert_eq!((role(0), role(1)), (Ok(Role::Creator), Ok(Role::Buyer)));
        assert!(role(2).is_err_and(|why| why.contains("`boss` is no role here")), "{read:?}");
        for unnamed in [line("", "null"), line("A", "null").replace("\"A\"", "null")] {
            assert_eq!(names(&unnamed), [("a@b".to_owned(), "a".to_owned())], "{unnamed}");
        }
        assert!(accounts(&line("Zo\u{fffd}", "null"))[0].1.as_ref().is_err_and(|why| why.contains("unreadable")));
    }

    #[test]
    fn names_in_several_lines_become_one() {
        let table = "email,name\na@b,\"Ada\nLovelace\"\nc@d,\"Cleo\t Marsh\"\n";
        assert_eq!(names(table), [("a@b".into(), "Ada Lovelace".into()), ("c@d".into(), "Cleo Marsh".into())]);
        let json = r#"{"email":"a@b","display_name":"Ada\r\nLovelace","role":"buyer"}"#;
        assert_eq!(names(json), [("a@b".into(), "Ada Lovelace".into())]);
    }

    #[test]
    fn json_after_a_comment_is_not_read_as_a_table() {
        let text = "// exported 2026-12-01\n{\"email\":\"ada@example.com\",\"display_name\":\"Ada\"}\n";
        let why = ImportFile::read(text.into(), ACCOUNT_COLUMNS).map(|_| ()).expect_err("it is no table");
        assert_eq!(why.to_string(), "its first line is not JSON, but others are; remove that line");
    }

    #[test]
    fn followers_are_given_by_id_or_by_email() {
        let file = |text: &str| {
            ImportFile::read(text.as_bytes().to_vec(), FOLLOWER_COLUMNS).expect("there is something in it")
        };
        let read = |text: &str| file(text).followers().map(|entry| entry.result.ok()).collect::<Vec<_>>();
        let id = "usr_01KAS0FJX0D2W8NMC0D3F5H7KA";
        let good = |text: &str| Some(text.to_owned());
        assert_eq!(read(&format!("{id}\n\nAda@Example.com\n")), [good(id), good("Ada@example.com")]);
        assert_eq!(read("First Name,Email\nAda,ada@example.com\n"), [good("ada@example.com")]);
        assert_eq!(read(&format!("[\"{id}\",\"ada@example.com\"]")), [good(id), good("ada@example.com")]);
        for wrong in
            ["01KAS0FJX0D2W8NMC0D3F5H7KA", "usr_", "usr_01KAS0FJX0D2W8NMC0D3F5H7KAB", "ord_01KAS0FJX0D2W8NMC0D3F5H7KA"]
        {
            assert_eq!(read(wrong), [None], "{wrong}");
        }
    }
}

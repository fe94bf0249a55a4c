//! Email addresses that are probably mistyped. A guest's address is the only way back to the order.

use livedrop_proto::input::normalize_email;
use strsim::osa_distance;

use crate::text;

/// The hidden field with the address that the form has already asked about.
pub const ASKED_EMAIL: &str = "asked_email";

/// Large providers: name, usual ending, and whether they have other endings as well.
const PROVIDERS: [(&str, &str, bool); 13] = [
    ("gmail", "com", false),
    ("googlemail", "com", false),
    ("icloud", "com", false),
    ("hotmail", "com", true),
    ("outlook", "com", true),
    ("yahoo", "com", true),
    ("protonmail", "com", true),
    ("comcast", "net", true),
    ("t-online", "de", true),
    ("freenet", "de", true),
    ("orange", "fr", true),
    ("wanadoo", "fr", true),
    ("laposte", "net", true),
];

/// Real names that are one letter away from a provider's.
const LOOKALIKES: [&str; 5] = ["mail", "email", "ymail", "cloud", "grange"];

/// Endings that do not exist.
const NOT_COM: [&str; 10] = ["con", "cmo", "ocm", "vom", "xom", "cim", "cpm", "comm", "coom", "c"];
const NOT_NET: [&str; 3] = ["nte", "ner", "nett"];

/// What to ask about an address before it is used. A domain without a dot gets no mail, and never passes. Other addresses
/// pass once they are `asked`. Text that is no address at all is left to the API.
pub fn question(email: &str, asked: Option<&str>) -> Option<String> {
    let address = normalize_email(email).ok()?;
    let (local, domain) = address.rsplit_once('@')?;
    let meant = likely_domain(domain).map(|domain| format!("{local}@{domain}"));
    let question = match (meant, domain.contains('.')) {
        (None, false) => text("account-email-ending"),
        (Some(meant), false) => text("account-email-incomplete").with("email", meant),
        (Some(meant), true) if asked.map(str::trim) != Some(email.trim()) => {
            text("account-email-typo").with("email", meant)
        }
        _ => return None,
    };
    Some(question.to_string())
}

/// The domain that was probably meant, if it is another one.
fn likely_domain(domain: &str) -> Option<String> {
    let without_dot = || domain.strip_suffix("com").map(|name| (name, "com"));
    let (name, ending) = domain.split_once('.').or_else(without_dot).unwrap_or((domain, ""));
    let provider = PROVIDERS.iter().find(|(known, ..)| osa_distance(known, name) <= 1 && !LOOKALIKES.contains(&name));
    let meant = match provider {
        Some((name, usual, has_others)) => {
            // These are countries, in which no provider has mailboxes.
            let is_wrong = ["", "co", "cm", "om"].contains(&ending) || mended_ending(ending).is_some();
            format!("{name}.{}", if is_wrong || !has_others { usual } else { ending })
        }
        None => {
            let (rest, ending) = domain.rsplit_once('.')?;
            format!("{rest}.{}", mended_ending(ending)?)
        }
    };
    (meant != domain).then_some(meant)
}

fn mended_ending(ending: &str) -> Option<&'static str> {
    NOT_COM.contains(&ending).then_some("com").or_else(|| NOT_NET.contains(&ending).then_some("net"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_typos_are_recognized() {
        for typed in ["gmail", "gmailcom", "gmial.com", "gmai.com", "gnail.com", "gmail.con", "gmail.co", "gmail.de"] {
            assert_eq!(likely_domain(typed).as_deref(), Some("gmail.com"), "{typed}");
        }
        for (typed, meant) in [("hotmial.co.uk", "hotmail.co.uk"), ("yaho.fr", "yahoo.fr"), ("a.b.con", "a.b.com")] {
            assert_eq!(likely_domain(typed).as_deref(), Some(meant));
        }
        for real in ["gmail.com", "mail.com", "ymail.com", "email.de", "yahoo.co.jp", "gmx.de", "studio.co", "me.com"] {
            assert_eq!(likely_domain(real), None, "{real}");
        }
    }

    #[test]
    fn only_an_address_that_can_exist_passes_after_the_question() {
        assert!(question("Kim@GMIAL.com", None).is_some_and(|asked| asked.contains("Kim@gmail.com")));
        assert!(question("kim@gmial.com", Some("kim@gnail.com")).is_some());
        assert_eq!(question(" kim@gmial.com", Some("kim@gmial.com")), None);
        for incomplete in ["kim@gmail", "kim@example", "kim@example."] {
            assert!(question(incomplete, Some(incomplete)).is_some(), "{incomplete}");
        }
    }
}

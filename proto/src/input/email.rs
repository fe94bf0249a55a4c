//! E-mail addresses, normalized so that each has one account.

use icu_normalizer::{ComposingNormalizerBorrowed, DecomposingNormalizerBorrowed};

use super::{InputError, trim_invisible};

/// The maximum length of an address in bytes, before it is normalized. The time for a domain is quadratic in its
/// length, and the input is untrusted.
const EMAIL_BYTES_MAX: usize = 1_024;
/// The most bytes between two dots of a domain (RFC 1035).
const LABEL_MAX: usize = 63;

/// Normalizes an address: the local part is composed (Unicode NFC) and keeps its case, the domain becomes lower-case
/// ASCII (IDNA). Whether the address exists is not checked.
pub fn normalize_email(text: &str) -> Result<String, InputError> {
    let text = trim_invisible(text);
    if text.is_empty() {
        return Err(no_email());
    }
    if text.len() > EMAIL_BYTES_MAX {
        return Err(invalid!("input-email-long", "it is too long for an email address"));
    }
    let (local, domain) = text
        .rsplit_once('@')
        .ok_or_else(|| invalid!("input-email-at", "`{text}` is not an email address: it has no @", text))?;
    if !is_local_part(local) || text.chars().any(|letter| letter.is_whitespace() || letter.is_control()) {
        return Err(not_an_email(text));
    }
    // A trailing dot does not change the domain.
    let domain = idna::domain_to_ascii(domain).ok().map(|domain| domain.trim_end_matches('.').to_owned());
    let domain = domain.filter(|domain| domain.split('.').all(is_label));
    let domain = domain.ok_or_else(|| {
        invalid!("input-email-domain", "`{text}` is not an email address: the part after the @ is not a domain", text)
    })?;
    Ok(format!("{}@{domain}", ComposingNormalizerBorrowed::new_nfc().normalize(local)))
}

pub fn no_email() -> InputError {
    invalid!("input-no-email", "there is no email address")
}

pub fn not_an_email(text: &str) -> InputError {
    invalid!("input-email", "`{text}` is not an email address", text)
}

/// Whether the text may stand before the @ (RFC 5321). Outside of quotes, the excluded characters belong to something
/// around an address: `mailto:ada@example.com`, `<ada@example.com>`, `ada@example.com;ben@example.com`.
fn is_local_part(text: &str) -> bool {
    let is_quoted = text.len() > 2 && text.starts_with('"') && text.ends_with('"');
    !text.is_empty() && (is_quoted || !text.contains(|letter: char| "()<>[]:;,@\\\"".contains(letter)))
}

/// Whether the text may stand between the dots of a domain in ASCII.
fn is_label(text: &str) -> bool {
    (1..=LABEL_MAX).contains(&text.len())
        && !text.starts_with('-')
        && !text.ends_with('-')
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_'))
}

/// The address with its domain in Unicode.
pub fn display_email(address: &str) -> String {
    match address.rsplit_once('@').map(|(local, domain)| (local, idna::domain_to_unicode(domain))) {
        Some((local, (domain, Ok(())))) => format!("{local}@{domain}"),
        _ => address.to_owned(),
    }
}

/// The forms that an address may have in accounts from before addresses were normalized: as typed, then as
/// [`normalize_email`] returns it, then others. There is nearly always only one.
pub fn email_variants(text: &str) -> Vec<String> {
    let typed = trim_invisible(text);
    let mut all = vec![typed.to_owned()];
    let Ok(address) = normalize_email(typed) else { return all };
    let for_people = display_email(&address);
    let decompose = |text: &str| DecomposingNormalizerBorrowed::new_nfd().normalize(text).into_owned();
    let decomposed = [decompose(&address), decompose(&for_people)];
    for spelling in [address, for_people].into_iter().chain(decomposed) {
        // The lookup ignores case.
        if all.iter().all(|known| known.to_lowercase() != spelling.to_lowercase()) {
            all.push(spelling);
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_have_one_normal_form() {
        for (typed, form) in [
            ("ada@example.com", "ada@example.com"),
            (" Ada+drops@Example.COM\u{200b} ", "Ada+drops@example.com"),
            ("kim@käse.example", "kim@xn--kse-qla.example"),
            ("kim@KÄSE.example", "kim@xn--kse-qla.example"),
            ("kim@ka\u{308}se.example", "kim@xn--kse-qla.example"),
            ("kim@XN--KSE-QLA.example", "kim@xn--kse-qla.example"),
            ("ju\u{308}rgen@example.com", "j\u{fc}rgen@example.com"),
            ("\"a@b\"@example.com", "\"a@b\"@example.com"),
            ("a@b", "a@b"),
        ] {
            assert_eq!(normalize_email(typed).as_deref(), Ok(form), "{typed}");
        }
        for wrong in ["", " ", "nobody", "@example.com", "ada@", "ada lovelace@example.com", "ada@exa mple.com"] {
            assert!(normalize_email(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn texts_with_more_than_an_address_are_rejected() {
        for wrong in [
            "ada@example.com;ben@example.com",
            "ada@example.com,ben@example.com",
            "ada@example.com/ben@example.com",
            "mailto:ada@example.com",
            "<ada@example.com>",
            "'ada@example.com'",
            "{\"email\":\"ada@example.com\"}",
            "{\"email\":\"ada@example.com",
            "ada@example,com",
            "ada@example..com",
            "ada@.",
            "sam@-example.com",
            "sam@example-.com",
        ] {
            assert!(normalize_email(wrong).is_err(), "{wrong}");
        }
        assert_eq!(normalize_email("o'brien/{x}@example.com").as_deref(), Ok("o'brien/{x}@example.com"));
    }

    #[test]
    fn overlong_addresses_are_rejected_without_parsing() {
        let long = format!("kim@{}.example", "\u{436}".repeat(600));
        assert!(normalize_email(&long).is_err());
        assert_eq!(email_variants(&long), [long]);
    }

    #[test]
    fn international_domains_are_displayed_in_unicode() {
        assert_eq!(display_email("kim@xn--kse-qla.example"), "kim@käse.example");
        assert_eq!(display_email("ada@example.com"), "ada@example.com");
        assert_eq!(display_email("no address"), "no address");
    }

    #[test]
    fn addresses_of_old_accounts_are_among_the_variants() {
        assert_eq!(email_variants("Ada@example.com "), ["Ada@example.com"]);
        assert_eq!(email_variants("nobody"), ["nobody"]);
        assert_eq!(email_variants("sam@-example.com"), ["sam@-example.com"]);
        let spellings = email_variants("jürgen@käse.example");
        for stored in [
            "jürgen@käse.example",
            "jürgen@xn--kse-qla.example",
            "ju\u{308}rgen@ka\u{308}se.example",
            "ju\u{308}rgen@xn--kse-qla.example",
        ] {
            assert!(spellings.iter().any(|known| known == stored), "{stored} in {spellings:?}");
        }
    }
}

//! Which email addresses reach the same mailbox. The rules use ASCII only, since Unicode's tables differ between
//! versions and all nodes must compute the same.

/// Providers that deliver `anything@NAME.PROVIDER` to the user NAME. Digests depend on this list, so a change needs a new
/// state version. The last one is reserved for examples.
const SUBDOMAIN_PROVIDERS: [&str; 8] = [
    "fastmail.com",
    "fastmail.fm",
    "mozmail.com",
    "anonaddy.com",
    "anonaddy.me",
    "addy.io",
    "33mail.com",
    "example.com",
];

/// `NAME.PROVIDER`, if a domain in lower case is at or below a user's subdomain of such a provider.
pub fn user_subdomain(domain: &str) -> Option<&str> {
    let below = SUBDOMAIN_PROVIDERS.iter().find_map(|provider| domain.strip_suffix(provider)?.strip_suffix('.'))?;
    Some(&domain[below.rfind('.').map_or(0, |dot| dot + 1)..])
}

/// [`canonical`], with a user's subdomain at a provider as that user.
pub(crate) fn canonical_user(email: &str) -> Vec<u8> {
    let domain = email.rsplit_once('@').map_or("", |(_, domain)| domain).trim_end_matches('.').to_ascii_lowercase();
    let user = user_subdomain(&domain).map(|subdomain| subdomain.replacen('.', "@", 1));
    canonical(user.as_deref().unwrap_or(email))
}

/// The address in lower case, without quotes and a `+tag`, and for Gmail without dots.
pub fn canonical(email: &str) -> Vec<u8> {
    let (local, domain) = email.rsplit_once('@').unwrap_or((email, ""));
    let domain = domain.trim_end_matches('.');
    let is_gmail = domain.eq_ignore_ascii_case("gmail.com") || domain.eq_ignore_ascii_case("googlemail.com");
    let mut mailbox = Vec::with_capacity(email.len() + 1);
    for byte in local.bytes() {
        match byte {
            // RFC 5321: quoting and escaping do not change the mailbox.
            b'"' | b'\\' => {}
            b'.' if is_gmail => {}
            // A leading plus is part of the name, as in phone numbers.
            b'+' if !mailbox.is_empty() => break,
            _ => mailbox.push(byte),
        }
    }
    mailbox.push(b'@');
    mailbox.extend_from_slice(if is_gmail { "gmail.com" } else { domain }.as_bytes());
    mailbox.make_ascii_lowercase();
    mailbox
}

#[cfg(test)]
mod tests {
    use super::canonical;

    #[test]
    fn a_subdomain_at_a_provider_is_its_user() {
        for email in ["kim@fastmail.com", "shop@kim.fastmail.com", "a+b@Mugs.KIM.Fastmail.com."] {
            assert_eq!(super::canonical_user(email), b"kim@fastmail.com", "{email}");
        }
        for email in ["kim@students.uni.edu", "kim@notfastmail.com"] {
            assert_eq!(super::canonical_user(email), email.as_bytes(), "{email}");
        }
    }

    #[test]
    fn spellings_of_one_mailbox_are_equal() {
        for (email, expected) in [
            ("Kim@Example.COM", "kim@example.com"),
            ("kim+shoes@example.com", "kim@example.com"),
            ("kim+a+b@example.com", "kim@example.com"),
            ("kim+@example.com.", "kim@example.com"),
            (r#""k\im+a@b"@example.com"#, "kim@example.com"),
            ("K.i.m+1.2@GoogleMail.com", "kim@gmail.com"),
        ] {
            assert_eq!(canonical(email), expected.as_bytes(), "{email}");
        }
    }

    #[test]
    fn other_addresses_are_unchanged() {
        for email in ["k.im@example.com", "kim-1@example.com", "k.im@gmail.com.example", "+4915@sms.example", "jö@a.de"]
        {
            assert_eq!(canonical(email), email.as_bytes(), "{email}");
        }
    }
}

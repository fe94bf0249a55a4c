//! Which email addresses reach the same mailbox. The rules use ASCII only, since Unicode's tables differ between
//! versions and all nodes must compute the same.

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

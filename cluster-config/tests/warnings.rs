//! Valid configurations with which a shop cannot do what they suggest.

use livedrop_config::Flags;

use super::errors::{ONE_MEMBER, load};

/// The options with warnings, for a node at `host` with these settings, which are separated by spaces.
fn warnings(host: &str, settings: &str) -> Vec<String> {
    let text = ONE_MEMBER.replace("127.0.0.1:8080", &format!("{host}:8080"));
    let settings = settings.split_whitespace().map(|setting| setting.split_once('=').expect("it has a value"));
    let flags = settings.fold(Flags::default(), |flags, (path, value)| flags.set("--set", path, value));
    let config = load(&text, &[], flags).unwrap_or_else(|errors| panic!("{errors}"));
    config.warnings().into_iter().map(|warning| warning.path).collect()
}

#[test]
fn half_configured_services_are_named() {
    for (settings, expected) in [
        ("payments.stripe_key_file=key", &["payments.gateway"][..]),
        ("payments.stripe_publishable_key=pk_live_1", &["payments.gateway"]),
        ("payments.gateway=stripe payments.stripe_key_file=key", &["payments.stripe_publishable_key"]),
        ("payments.gateway=stripe payments.stripe_key_file=key payments.stripe_publishable_key=pk_live_1", &[]),
        ("mail.from=shop@shop.example", &["mail.server"]),
        ("mail.from=shop@shop.example mail.server=smtps://mail.example", &[]),
        ("cdn.base_url=http://cache:80", &["cdn.provider"]),
        ("cdn.provider=generic http.trusted_proxies=127.0.0.1", &["cdn.base_url"]),
    ] {
        assert_eq!(warnings("127.0.0.1", settings), expected, "{settings}");
    }
}

#[test]
fn a_proxy_that_is_not_trusted_is_named_and_a_shop_without_one_is_not() {
    let untrusted = &["http.trusted_proxies"][..];
    for (host, settings, expected) in [
        ("127.0.0.1", "http.public_url=https://shop.example", untrusted),
        ("127.0.0.1", "cdn.provider=generic cdn.base_url=http://cache:80", untrusted),
        ("10.0.0.1", "", untrusted),
        ("10.0.0.1", "http.trusted_proxies=10.0.0.9", &["http.public_url"]),
        ("10.0.0.1", "http.trusted_proxies=10.0.0.9 http.public_url=https://shop.example", &[]),
        ("10.0.0.1", "http.public_url=http://10.0.0.1:8080", &[]),
        ("10.0.0.1", "http.public_url=https://shop.example limits.enabled=false", &[]),
        ("127.0.0.1", "http.listen=0.0.0.0:8080", &[]),
        ("127.0.0.1", "", &[]),
    ] {
        let settings = format!("http.insecure_beyond_loopback=true {settings}");
        assert_eq!(warnings(host, &settings), expected, "{host} {settings}");
    }
    let with_tls = ONE_MEMBER.replace("http://127.0.0.1", "https://10.0.0.1")
        + "[http]\npublic_url = \"https://shop.example\"\n[http.tls]\ncertificate = \"a.pem\"\nkey = \"a.key\"\n";
    assert_eq!(load(&with_tls, &[], Flags::default()).expect("it is valid").warnings(), []);
}

#[test]
fn the_return_url_follows_the_public_url_or_is_named() {
    let shop = "payments.gateway=stripe payments.stripe_key_file=key payments.stripe_publishable_key=pk_live_1 \
                http.public_url=http://localhost:8080";
    let settings = shop.split_whitespace().map(|setting| setting.split_once('=').expect("it has a value"));
    let flags = settings.fold(Flags::default(), |flags, (path, value)| flags.set("--set", path, value));
    let config = load(ONE_MEMBER, &[], flags).unwrap_or_else(|errors| panic!("{errors}"));
    assert_eq!(config.payments.stripe_return_url, "http://localhost:8080/orders");
    for (url, expected) in [
        ("https://old.example/orders", &["payments.stripe_return_url"][..]),
        ("http://localhost:8080/orders", &[]),
        ("https://site.example/thanks", &[]),
    ] {
        assert_eq!(warnings("127.0.0.1", &format!("{shop} payments.stripe_return_url={url}")), expected, "{url}");
    }
}

#[test]
fn public_ports_that_would_get_no_trusted_certificate_are_named() {
    let on = "https.listen=[::]:443 http.public_url=https://shop.example.com";
    let private_ca = "https.acme_directory=https://ca.internal/directory";
    let staging = "https.acme_directory=https://acme-staging-v02.api.letsencrypt.org/directory";
    for (settings, expected) in [
        (on.to_owned(), &[][..]),
        (format!("{on} https.redirect_listen=[::]:8000"), &["https.redirect_listen"]),
        (format!("{on} https.redirect_listen=[::]:8000 {private_ca}"), &[]),
        (format!("{on} {staging}"), &["https.acme_directory"]),
        ("https.listen=[::]:443 http.public_url=https://shop.test".to_owned(), &["http.public_url"]),
        (format!("https.listen=[::]:443 http.public_url=https://localhost {private_ca}"), &[]),
        (private_ca.to_owned(), &["https.listen"]),
        ("https.acme_contact=ops@shop.example".to_owned(), &["https.listen"]),
    ] {
        assert_eq!(warnings("127.0.0.1", &settings), expected, "{settings}");
    }
}

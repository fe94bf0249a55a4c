//! The options that must be the same on every node, reduced to their meaning: two nodes may keep the same logo under
//! different paths, and different Stripe keys under the same path.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use livedrop_config::NodeConfig;
use serde_json::Value;

use super::settings;

/// Whole sections, and single options.
const SHARED: &[&str] = &[
    "payments",
    "delivery",
    "mail",
    "draws",
    "shop",
    "sellers",
    "pictures",
    "cdn",
    "scaling",
    "http.public_url",
    "https.listen",
    "https.redirect_domains",
    "https.acme_directory",
    "https.hsts_seconds",
    "audit.keep_days",
    "clock.deletion_delay_ms",
    "events.keep_entries",
    "webhooks.allow_private",
];
/// Options of those sections that depend on the machine.
const PER_NODE: [&str; 4] =
    ["pictures.cache_bytes", "pictures.conversion_timeout_ms", "scaling.leave_on_stop", "scaling.slot"];

/// The meaning of each shared option, by its path.
pub(super) fn meanings(config: &NodeConfig) -> BTreeMap<String, Vec<u8>> {
    let sections = serde_json::to_value(config).expect("every section is a plain table of numbers and texts");
    let mut meanings = BTreeMap::new();
    for (section, options) in sections.as_object().into_iter().flatten() {
        for (key, value) in options.as_object().into_iter().flatten() {
            let path = format!("{section}.{key}");
            if (SHARED.contains(&section.as_str()) || SHARED.contains(&path.as_str()))
                && !PER_NODE.contains(&path.as_str())
            {
                let meaning = meaning(config, &path, value);
                meanings.insert(path, meaning);
            }
        }
    }
    meanings
}

/// A file that cannot be read counts as empty: the node does not start if it needs the file.
fn meaning(config: &NodeConfig, path: &str, value: &Value) -> Vec<u8> {
    // The address is the machine's, but a leader without one would renew no certificate.
    if path == "https.listen" {
        return vec![config.https.is_on().into()];
    }
    let Some(text) = value.as_str() else { return value.to_string().into_bytes() };
    let meaning = match path {
        "shop.logo" => return fs::read(text).unwrap_or_default(),
        "shop.pages" if !text.is_empty() => {
            let pages = settings::read_pages(Path::new(text)).unwrap_or_default();
            pages.into_iter().flat_map(|(name, text)| [name, text]).collect::<Vec<_>>().join("\0")
        }
        // Stripe's secrets decide whose account is used. They are long and random, so a digest does not reveal them.
        "payments.stripe_key_file"
        | "payments.stripe_webhook_secrets_file"
        | "payments.stripe_connect_webhook_secrets_file" => unordered(&fs::read_to_string(text).unwrap_or_default()),
        // Other credentials may differ between nodes, and a password could be guessed from its digest. Some relays take
        // their token as the user name.
        _ if path.ends_with("_file") || matches!(path, "mail.user" | "mail.news_user") => text.is_empty().to_string(),
        "mail.news_from" if text.is_empty() => config.mail.from.clone(),
        "https.redirect_domains" => config.https_redirect_domains().join(" "),
        "shop.time_zone" => settings::time_zone(config).unwrap_or_default(),
        "shop.accent" | "draws.beacon_key" => text.to_ascii_lowercase(),
        _ if path.ends_with("_url")
            || path.ends_with("_urls")
            || matches!(path, "mail.server" | "mail.news_server") =>
        {
            unordered(text)
        }
        _ => text.to_owned(),
    };
    meaning.into_bytes()
}

/// A list of keys or URLs, regardless of their order, white space, byte order marks and trailing slashes.
fn unordered(list: &str) -> String {
    let items = list.split(|letter: char| letter.is_whitespace() || letter == '\u{feff}');
    let mut items: Vec<&str> = items.map(|item| item.trim_end_matches('/')).filter(|item| !item.is_empty()).collect();
    items.sort_unstable();
    items.join(" ")
}

#[cfg(test)]
mod tests {
    use livedrop_config::Flags;
    use livedrop_fakes::reference::config_sections;

    use super::*;

    /// The meanings of a configuration with these files in its own folder, which is written as `DIR`.
    fn node(options: &str, files: &[(&str, &str)]) -> BTreeMap<String, Vec<u8>> {
        let folder = tempfile::tempdir().unwrap();
        for (name, content) in files {
            fs::write(folder.path().join(name), content).unwrap();
        }
        let text = format!(
            r#"
            node.data_dir = "DIR"
            cluster.id = "shop"
            cluster.members = [{{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }}]
            {options}
            "#
        );
        let text = text.replace("DIR", folder.path().to_str().unwrap());
        meanings(&NodeConfig::parse(Some(("shop.toml", &text)), std::iter::empty(), Flags::default()).unwrap())
    }

    fn differing(one: &BTreeMap<String, Vec<u8>>, other: &BTreeMap<String, Vec<u8>>) -> Vec<String> {
        one.iter().filter(|(path, meaning)| other[*path] != **meaning).map(|(path, _)| path.clone()).collect()
    }

    const SHOP: &str = r#"
        payments = { gateway = "stripe", stripe_key_file = "DIR/key", stripe_publishable_key = "pk_live_1" }
        shop = { logo = "DIR/logo.svg", pages = "DIR" }
        http.public_url = "https://shop.example"
        mail = { server = "smtps://relay.example", user = "token-1", password_file = "DIR/password", from = "a@shop.example" }
    "#;

    #[test]
    fn paths_and_values_of_a_machine_are_no_difference() {
        let files = |key, password| [("key", key), ("password", password), ("logo.svg", "<svg/>"), ("a.md", "# Terms")];
        let first = node(SHOP, &files("sk_live_1\n", "hunter2"));
        let options = SHOP.replace("token-1", "token-2").replace("from =", r#"news_from = "a@shop.example", from ="#);
        let options = format!("{options}\npictures.cache_bytes = 2000000000\nhttp.threads = 7");
        let options = format!("{options}\npictures.conversion_timeout_ms = 50000");
        assert_eq!(differing(&first, &node(&options, &files("\u{feff}sk_live_1\r\n", "other"))), [""; 0]);
        let all = String::from_utf8(first.into_values().flatten().collect()).unwrap();
        assert!(!all.contains("hunter2") && !all.contains("token-1"), "{all}");
    }

    #[test]
    fn the_content_of_files_is_compared() {
        let first = node(SHOP, &[("key", "sk_live_1"), ("logo.svg", "<svg/>"), ("a.md", "# Terms")]);
        let second = node(SHOP, &[("key", "sk_live_2"), ("logo.svg", "<svg></svg>"), ("a.md", "# Other terms")]);
        assert_eq!(differing(&first, &second), ["payments.stripe_key_file", "shop.logo", "shop.pages"]);
        let defaults = differing(&first, &node("", &[]));
        assert!(defaults.contains(&"payments.gateway".into()) && defaults.contains(&"mail.server".into()));
    }

    #[test]
    fn every_section_that_must_be_the_same_is_compared() {
        for section in config_sections(&NodeConfig::reference()) {
            let is_shared = section.description.contains("must be the same on every node");
            assert_eq!(SHARED.contains(&section.name), is_shared, "{}", section.name);
        }
        let known = node("", &[]);
        assert!(SHARED.iter().filter(|path| path.contains('.')).all(|path| known.contains_key(*path)));
    }
}

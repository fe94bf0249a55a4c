//! Reads the files with secrets before a node takes part in the cluster: a node that found one of them wrong later would
//! start again and again.

use std::io;

use livedrop_config::{ConfigError, ConfigErrors, NodeConfig, Origin};
use livedrop_mail as mail;
use livedrop_workers::{acme, cdn, pictures};

/// Errors: each option whose file cannot be used.
pub(crate) fn check(config: &NodeConfig) -> Result<(), ConfigErrors> {
    let Problems { mut unreadable, wrong } = problems(config);
    unreadable.extend(wrong);
    if unreadable.is_empty() { Ok(()) } else { Err(ConfigErrors(unreadable)) }
}

/// What a node would not start with.
pub(crate) struct Problems {
    /// Files that are not here, or not for this user. Another machine may have them.
    pub unreadable: Vec<ConfigError>,
    pub wrong: Vec<ConfigError>,
}

pub(crate) fn problems(config: &NodeConfig) -> Problems {
    let files = [
        ("payments.stripe_key_file", livedrop_payments::read_stripe_key(&config.payments).map(drop)),
        ("payments.stripe_webhook_secrets_file", livedrop_payments::read_webhook_secrets(&config.payments).map(drop)),
        (
            "payments.stripe_connect_webhook_secrets_file",
            livedrop_payments::read_connect_webhook_secrets(&config.payments).map(drop),
        ),
        ("mail.password_file", mail::Mailer::check(&config.mail)),
        ("pictures.s3_keys_file", pictures::read_keys(&config.pictures).map(drop)),
        ("cdn.token_file", cdn::open(&config.cdn).map(drop)),
        ("https.acme_authority", acme::read_authority(&config.https).map(drop)),
    ];
    let mut found = Problems { unreadable: Vec::new(), wrong: Vec::new() };
    for (path, checked) in files {
        let Err(error) = checked else { continue };
        let other_files = ["mail.news_password_file", "mail.bounce_secret_file"];
        let path = other_files.into_iter().find(|other| error.to_string() == *other).unwrap_or(path);
        // The mail relay's check also parses the senders, and names the option of a wrong one.
        if let path @ ("mail.from" | "mail.news_from") = error.to_string().as_str() {
            found.wrong.push(ConfigError {
                path: path.to_owned(),
                origin: Origin::Unspecified,
                problem: error.chain().nth(1).map(ToString::to_string).unwrap_or_default(),
                advice: "Write an email address, or a name followed by one in angle brackets.".to_owned(),
            });
            continue;
        }
        let kind =
            if error.chain().any(|cause| cause.is::<io::Error>()) { &mut found.unreadable } else { &mut found.wrong };
        let advice = "Name a readable file with the content that the option describes.".to_owned();
        let (path, problem) = (path.to_owned(), format!("{error:#}"));
        kind.push(ConfigError { path, origin: Origin::Unspecified, problem, advice });
    }
    found
}

/// Files that a node starts with, but whose secret is of the wrong kind. The secrets themselves are never shown.
pub(crate) fn warnings(config: &NodeConfig) -> Vec<ConfigError> {
    let config = &config.payments;
    // A compatible service may have keys of any form.
    let is_stripe = config.stripe_url == "https://api.stripe.com";
    let check = |path: &str, file: &str, expected: &str, advice: &str| {
        // `problems` reports a file that cannot be read.
        let text = std::fs::read_to_string(file).ok()?;
        let lines = text.lines().map(|line| line.trim_matches(|letter: char| !letter.is_ascii_graphic()));
        let kinds: Vec<Option<&str>> = lines.filter(|line| !line.is_empty()).map(stripe_kind).collect();
        let problem = match kinds.iter().find(|kind| kind.map_or(is_stripe, |kind| kind != expected)) {
            Some(Some(kind)) => format!("{file} holds {kind}, not {expected}"),
            Some(None) => format!("{file} holds something that is not {expected} of Stripe"),
            None if kinds.is_empty() => format!("{file} is empty"),
            None => return None,
        };
        Some(ConfigError { path: path.to_owned(), origin: Origin::Unspecified, problem, advice: advice.to_owned() })
    };
    let key = check(
        "payments.stripe_key_file",
        &config.stripe_key_file,
        SECRET_KEY,
        "No payment can succeed with it: write the key that begins with sk_ or rk_ into the file.",
    );
    let webhooks = check(
        "payments.stripe_webhook_secrets_file",
        &config.stripe_webhook_secrets_file,
        SIGNING_SECRET,
        "Stripe signs its webhooks with the endpoint's secret, which begins with whsec_: write that into the file.",
    );
    key.into_iter().chain(webhooks).collect()
}

const SECRET_KEY: &str = "a secret key";
const SIGNING_SECRET: &str = "a webhook signing secret";

/// What a key of Stripe is, by its prefix.
fn stripe_kind(key: &str) -> Option<&'static str> {
    match key.split_once('_')?.0 {
        "sk" | "rk" | "rkcs" => Some(SECRET_KEY),
        "pk" => Some("a publishable key"),
        "whsec" => Some(SIGNING_SECRET),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use livedrop_config::Flags;

    use super::*;

    #[test]
    fn a_secret_of_the_wrong_kind_is_a_warning_that_does_not_show_it() {
        let folder = tempfile::tempdir().unwrap();
        let (key_file, webhooks_file) = (folder.path().join("key"), folder.path().join("webhooks"));
        let warned = |key: &str, webhooks: &str, more: &str| {
            std::fs::write(&key_file, key).unwrap();
            std::fs::write(&webhooks_file, webhooks).unwrap();
            let text = format!(
                "[node]\ndata_dir = \"/data\"\n[cluster]\njoin = [\"10.0.0.1:9090\"]\n[payments]\ngateway = \"stripe\"\n\
                 stripe_key_file = {key_file:?}\nstripe_webhook_secrets_file = {webhooks_file:?}\n{more}"
            );
            let config = NodeConfig::parse(Some(("shop.toml", &text)), std::iter::empty(), Flags::default()).unwrap();
            check(&config).expect("the node still starts");
            let warnings = warnings(&config);
            assert!(warnings.iter().all(|warning| !warning.to_string().contains("hidden")), "{warnings:?}");
            warnings.into_iter().map(|warning| warning.path).collect::<Vec<_>>()
        };
        let (key, webhooks) = ("payments.stripe_key_file", "payments.stripe_webhook_secrets_file");
        assert_eq!(warned("\u{feff}sk_live_hidden\r\n", "whsec_hidden\n\nwhsec_hidden2\n", ""), [""; 0]);
        assert_eq!(warned("rk_live_hidden", "whsec_hidden", ""), [""; 0]);
        assert_eq!(warned("pk_live_hidden", "whsec_hidden", ""), [key]);
        assert_eq!(warned("whsec_hidden", "sk_live_hidden", ""), [key, webhooks]);
        assert_eq!(warned("\"sk_live_hidden\"", "", ""), [key, webhooks]);
        let compatible = "stripe_url = \"http://127.0.0.1:8420\"";
        assert_eq!(warned("hidden", "hidden", compatible), [""; 0]);
        assert_eq!(warned("pk_test_hidden", "hidden", compatible), [key]);
    }

    #[test]
    fn a_wrong_sender_is_not_blamed_on_the_password_file() {
        let text = r#"
            node.data_dir = "/data"
            cluster.join = ["10.0.0.1:9090"]
            mail = { server = "smtp://127.0.0.1:25", from = "Shop <orders@shop.example" }
        "#;
        let config = NodeConfig::parse(Some(("shop.toml", text)), std::iter::empty(), Flags::default()).unwrap();
        let errors = check(&config).unwrap_err().0;
        assert_eq!(errors.iter().map(|error| &error.path).collect::<Vec<_>>(), ["mail.from"]);
    }

    #[test]
    fn each_file_that_cannot_be_used_is_named_before_the_node_starts() {
        let folder = tempfile::tempdir().unwrap();
        let (key, empty) = (folder.path().join("key"), folder.path().join("empty"));
        std::fs::write(&key, "sk_test_1\n").unwrap();
        std::fs::write(&empty, "").unwrap();
        let config = |stripe_key: &str, publishable: &str| {
            let text = format!(
                r#"
                [node]
                data_dir = "/data"
                [cluster]
                id = "shop"
                members = [{{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }}]
                [payments]
                stripe_key_file = "{stripe_key}"
                stripe_publishable_key = "{publishable}"
                [cdn]
                provider = "generic"
                base_url = "http://127.0.0.1:6081"
                token_file = "{}"
                "#,
                empty.display()
            );
            NodeConfig::parse(Some(("shop.toml", &text)), std::iter::empty(), Flags::default()).unwrap()
        };
        let problems = |stripe_key: &str, publishable: &str| {
            let errors = check(&config(stripe_key, publishable)).unwrap_err().0;
            errors.into_iter().map(|error| (error.path, error.problem)).collect::<Vec<_>>()
        };
        let [(stripe, missing), (cdn, _)] = &problems("/nowhere/key", "pk_test_1")[..] else { panic!("there are two") };
        assert_eq!((&**stripe, &**cdn), ("payments.stripe_key_file", "cdn.token_file"));
        let Problems { unreadable, wrong } = super::problems(&config("/nowhere/key", "pk_test_1"));
        assert_eq!((unreadable.len(), wrong.len()), (1, 1));
        assert!(missing.contains("/nowhere/key"), "{missing}");
        let key = key.display().to_string();
        assert_eq!(problems(&key, "pk_test_1").len(), 1);
        let [(_, mode), _] = &problems(&key, "pk_live_1")[..] else { panic!("there are two") };
        assert!(mode.contains("test mode"), "{mode}");
    }
}

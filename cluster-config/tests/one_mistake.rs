//! One mistake is one error: what follows from the default of an invalid or misspelled option is not reported.

use livedrop_config::{Flags, NodeConfig};

use super::errors::ONE_MEMBER;

/// A valid file whose options depend on each other, so that the default of nearly any of them would be a conflict.
const SHOP: &str = r#"
[cluster]
id = "shop"
members = [{ id = 1, peer = "10.0.0.1:9090", http = "http://10.0.0.1:8080" }]
[peer.tls]
authority = "authority.pem"
certificate = "node.pem"
key = "node.key"
[http]
insecure_beyond_loopback = true
public_url = "https://shop.example"
[raft]
heartbeat_ms = 20
election_timeout_min_ms = 40
election_timeout_max_ms = 100
[batch]
max_commands = 10
queue_commands = 10
max_bytes = 65536
[limits]
body_bytes = 2048
[auth]
access_token_seconds = 30
refresh_token_seconds = 60
[payments]
gateway = "stripe"
stripe_key_file = "stripe-key"
[mail]
server = "smtps://mail.example"
from = "shop@shop.example"
user = "shop"
password_file = "password"
[pictures]
store = "s3"
s3_url = "https://s3.example"
s3_bucket = "pictures"
s3_keys_file = "keys"
[events]
heartbeat_ms = 100
stalled_ms = 1000
[cdn]
provider = "cloudflare"
zone = "zone"
token_file = "token"
"#;

const JOINING: &str = r#"
[cluster]
join = ["10.0.0.1:9090"]
join_token = "4.c2VjcmV0"
"#;

/// The options with errors.
fn errors(text: &str, environment: &[(&str, &str)]) -> Vec<String> {
    let environment = environment.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
    let errors = NodeConfig::parse(Some(("shop.toml", text)), environment, Flags::default()).err();
    errors.into_iter().flat_map(|errors| errors.0).map(|error| error.path).collect()
}

#[test]
fn any_invalid_value_and_any_misspelled_key_is_one_error() {
    for file in [SHOP, JOINING] {
        assert_eq!(errors(file, &[]), [""; 0]);
        for line in file.lines() {
            let Some((key, value)) = line.split_once(" = ") else { continue };
            for mistake in [format!("{key} = 1.5"), format!("{key}x = {value}"), format!("{key} = ")] {
                let errors = errors(&file.replace(&format!("\n{line}\n"), &format!("\n{mistake}\n")), &[]);
                assert_eq!(errors.len(), 1, "{mistake}: {errors:?}");
            }
        }
    }
}

#[test]
fn other_single_mistakes_are_one_error() {
    for (file, right, wrong, path) in [
        (SHOP, "\"shop\"\nmembers", "\"Harbor\"\nmembers", "cluster.id"),
        (SHOP, "id = \"shop\"\n", "", "cluster.id"),
        (SHOP, "peer = ", "pear = ", "cluster.members[0].pear"),
        (SHOP, "10.0.0.1:9090", "10.0.0.1", "cluster.members[0].peer"),
        (SHOP, "10.0.0.1:9090", "10.0.0.1:8080", "cluster.members"),
        (SHOP, "certificate = \"node.pem\"\n", "", "peer.tls.certificate"),
        (SHOP, "certificate = ", "cert = ", "peer.tls.cert"),
        (SHOP, "stripe_key_file", "stripe_key", "payments.stripe_key"),
        (SHOP, "password_file", "password", "mail.password"),
        (SHOP, "[limits]\n", "", "batch.body_bytes"),
        (JOINING, "join = [\"10.0.0.1:9090\"]\n", "", "cluster.join_token"),
    ] {
        assert_eq!(errors(&file.replace(right, wrong), &[]), [path], "{right} → {wrong}");
    }
    let without_key = SHOP.replace("stripe_key_file = \"stripe-key\"\n", "");
    assert_eq!(errors(&without_key, &[("LIVEDROP_PAYMENTS_STRIPE_KEY_FILE", "key")]), ["payments.stripe_key_file"]);
    assert_eq!(errors("[payments\n", &[("LIVEDROP_PAYMENTS__GATEWAY", "stripe")]), ["line 1"]);
    assert_eq!(errors(&ONE_MEMBER.replace("[cluster]\n", ""), &[]), ["id", "members"]);
}

#[test]
fn a_mistake_does_not_hide_an_independent_one() {
    let text = SHOP.replace("\"shop\"\nmembers", "\"Harbor\"\nmembers").replace("insecure_beyond_loopback = true", "");
    assert_eq!(errors(&text, &[]), ["cluster.id", "http.listen"]);
    assert_eq!(errors(&format!("{ONE_MEMBER}[node]\nid = 4\n"), &[]), ["node.id"]);
}

#[test]
fn a_shared_file_with_a_wrong_cluster_section_does_not_ask_for_a_node_id() {
    let shared = std::fs::read_to_string("clusters/three-local.toml").expect("the file is there");
    for (right, wrong, path) in
        [("\"three-local\"", "\"Three\"", "cluster.id"), ("127.0.0.1:9092", "nowhere", "cluster.members[1].peer")]
    {
        let file = tempfile::NamedTempFile::new().expect("there is a folder for it");
        std::fs::write(file.path(), shared.replace(right, wrong)).expect("it can be written");
        let errors = NodeConfig::load_all(file.path(), std::iter::empty(), &Flags::default()).expect_err(wrong);
        assert_eq!(errors.0.iter().map(|error| error.path.as_str()).collect::<Vec<_>>(), [path]);
    }
}

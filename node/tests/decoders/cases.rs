//! The decoders of external input, each with valid inputs.

use std::collections::BTreeMap;
use std::hint::black_box;
use std::sync::LazyLock;

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use bytes::Bytes;
use data_encoding::HEXLOWER;
use livedrop_api::auth::webauthn::{self, Assertion, RelyingParty};
use livedrop_api::auth::{self, ApiKeyToken, Auth, Purpose, RefreshToken};
use livedrop_config::{Flags, NodeConfig};
use livedrop_consensus::members::JoinToken;
use livedrop_domain::machine::{batch, event_log};
use livedrop_domain::people::accounts::Role;
use livedrop_domain::storage::codec;
use livedrop_domain::values::merkle;
use livedrop_domain::{AccountId, ApiKeyId, Command, OrderId, Outcome, Request, SessionId, Timestamp};
use livedrop_payments::signature::{Secrets, verify};
use livedrop_proto::{input, proof, rest};
use livedrop_serializers::event_schema::parse_id;
use livedrop_spreadsheets::{ImportFile, PARCEL_COLUMNS, PEOPLE_COLUMNS};
use serde_json::Value;

const NOW: u64 = 1_790_000_000_000;

/// The verifier of access tokens.
static AUTH: LazyLock<Auth> = LazyLock::new(|| {
    let auth = Auth::new("simulated", auth::Options::default());
    auth.set_signing_key(auth::generate_signing_key());
    auth
});

fn access_token() -> String {
    let (account, session) = (AccountId::from_u128(7), SessionId::from_u128(8));
    AUTH.sign(livedrop_api::auth::Bearer::new(account, Role::Buyer, session), Timestamp(NOW), None)
        .expect("there is a key")
}

fn ticket() -> String {
    let subject = Some(AccountId::from_u128(7));
    AUTH.keys().challenge(Purpose::SecondFactor, subject, None, Timestamp(NOW)).expect("there is a key")
}

/// What browsers say of the challenge `c`, before the answer of a passkey.
const CREATE: &[u8] = br#"{"type":"webauthn.create","challenge":"c","origin":"https://shop.example"}"#;
const GET: &[u8] = br#"{"type":"webauthn.get","challenge":"c","origin":"https://shop.example"}"#;

static SHOP: LazyLock<RelyingParty> =
    LazyLock::new(|| RelyingParty::new("https://shop.example").expect("its address has a name"));

/// The public key of the first one of the [`passkeys`].
static PUBLIC_KEY: LazyLock<Vec<u8>> = LazyLock::new(|| {
    let made = webauthn::register(&SHOP, "c", CREATE, &passkeys("/registration/attestation_object")[0]);
    made.expect("it is for this shop").public_key
});

/// A part of the passkeys that another program has made for this shop, one of each algorithm.
fn passkeys(part: &str) -> Vec<Vec<u8>> {
    let files = [
        include_str!("../../api/src/auth/webauthn/es256.json"),
        include_str!("../../api/src/auth/webauthn/eddsa.json"),
        include_str!("../../api/src/auth/webauthn/rs256.json"),
    ];
    let read = |file| {
        let file: Value = serde_json::from_str(file).expect("it is JSON");
        let text = file.pointer(part).and_then(Value::as_str).expect("each file has this part");
        BASE64_URL_SAFE_NO_PAD.decode(text).expect("it is base64url")
    };
    files.map(read).into()
}

/// A decoder with valid inputs.
pub struct DecoderCase {
    pub name: &'static str,
    pub valid_inputs: Vec<Vec<u8>>,
    pub decode: fn(&[u8]),
}

fn text(bytes: &[u8]) -> std::borrow::Cow<'_, str> {
    String::from_utf8_lossy(bytes)
}

/// The encoded values in a golden file of the domain.
fn golden(name: &str) -> Vec<Vec<u8>> {
    let file = std::fs::read_to_string(format!("../raft-store/domain/tests/golden/{name}.txt")).unwrap();
    let lines: Vec<&str> = file.lines().collect();
    let named = lines.windows(2).filter(|pair| !pair[0].starts_with(' '));
    named.map(|pair| HEXLOWER.decode(pair[1].trim().as_bytes()).unwrap()).collect()
}

pub fn decoders() -> Vec<DecoderCase> {
    let mut requests = golden("requests");
    for command in golden("commands") {
        let command: Command = codec::decode(&command, "a command").unwrap();
        requests.push(codec::encode(&Request::new("example", command)));
    }
    let entries = requests.chunks(8).map(|requests| {
        let mut entry = batch::BatchBuilder::new();
        requests.iter().for_each(|request| entry.push(request));
        entry.finish(Timestamp(1))
    });
    let body = |value: &str| vec![value.as_bytes().to_vec()];
    let order = OrderId::from_u128(7);
    vec![
        DecoderCase {
            name: "log entries",
            valid_inputs: entries.collect(),
            decode: |bytes| {
                let Ok(batch) = batch::decode(bytes) else { return };
                for request in batch.requests {
                    black_box(codec::decode::<Request>(request, "a request").is_ok());
                }
            },
        },
        DecoderCase {
            name: "commands",
            valid_inputs: requests,
            decode: |bytes| drop(codec::decode::<Request>(bytes, "a request")),
        },
        DecoderCase {
            name: "outcomes",
            valid_inputs: golden("outcomes"),
            decode: |bytes| drop(codec::decode::<Outcome>(bytes, "an outcome")),
        },
        DecoderCase {
            name: "journals",
            valid_inputs: vec![[&[0x83, 1, 0x58, 32][..], &[7; 32], &[0x80]].concat()],
            decode: |bytes| drop(event_log::decode(bytes)),
        },
        DecoderCase {
            name: "stored log entries",
            valid_inputs: vec![vec![1, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1, 0]],
            decode: |bytes| drop(livedrop_store::codec::decode_entry(&Bytes::copy_from_slice(bytes))),
        },
        DecoderCase {
            name: "orders to place",
            valid_inputs: body(
                r#"{"drop_id":"drp_00000000000000000000000001","quantity":1,"sku":"s","payment_method":"pm_card_ok"}"#,
            ),
            decode: |bytes| drop(serde_json::from_slice::<rest::models::NewOrder>(bytes)),
        },
        DecoderCase {
            name: "drops to create",
            valid_inputs: body(
                r#"{"product_id":"prd_1","starts_at":"2026-12-01T10:00:00Z","items":[{"sku":"s","stock":5}],"per_customer_limit":2,"ships_to":[{"country":"DE","postage":{"amount":490,"currency":"EUR"}}],"ships_by":"2027-03-14","mode":"draw","draw_at":"2026-12-01T18:00:00Z"}"#,
            ),
            decode: |bytes| drop(serde_json::from_slice::<rest::models::NewDrop>(bytes)),
        },
        DecoderCase {
            name: "ledgers of drops",
            valid_inputs: body(
                r#"{"drop_id":"drp_1","through":"9","skus":["s"],"items":[{"sku":"s","stock":5,"available":4,"held":1,"sold":0}],"set_aside":0,"lines":["3 2027-03-05T17:00:00.412Z stocked 0 5 -","9 2027-03-05T17:00:01.412Z held 0 1 als_1"],"root":"","statement":"","statement_key":""}"#,
            ),
            decode: |bytes| {
                let Ok(mut ledger) = serde_json::from_slice::<rest::draws::StockLedger>(bytes) else { return };
                // With a wrong root, no line would be read.
                let mut tree = merkle::Tree::default();
                ledger.lines.iter().for_each(|line| tree.push(line.as_bytes()));
                ledger.root = HEXLOWER.encode(&tree.root());
                black_box(proof::check_ledger(&ledger).is_ok());
            },
        },
        DecoderCase {
            name: "tables of parcels",
            valid_inputs: vec![
                b"\xef\xbb\xbf\"order_id\",\"carrier\",\"tracking_number\"\r\n\"ord_1\",\"DHL\",\"00340\"\r\n".to_vec(),
                b"order_id;carrier;tracking_number;tracking_link\nord_1;DHL;1,23E+19;https://example.com/1\n".to_vec(),
            ],
            decode: |bytes| {
                let Ok(file) = ImportFile::read(bytes.to_vec(), PARCEL_COLUMNS) else { return };
                file.shipments().for_each(|entry| drop(black_box(entry)));
            },
        },
        DecoderCase {
            name: "tables of people",
            valid_inputs: vec![
                b"Email Address,First Name,Unsubscribed At\r\nada@example.com,Ada,\r\nben@example.com,Ben,2026-05-01\r\n"
                    .to_vec(),
                b"email;accepts email marketing\nada@b\xc3\xbccher.example;yes\n".to_vec(),
            ],
            decode: |bytes| {
                let Ok(file) = ImportFile::read(bytes.to_vec(), PEOPLE_COLUMNS) else { return };
                file.people().for_each(|entry| drop(black_box(entry)));
            },
        },
        DecoderCase {
            name: "percents, days and postage",
            valid_inputs: [&b"8.875 %"[..], b"2027-03-14", b"DE 4.90, EU 14.90, other 24.90"]
                .map(<[u8]>::to_vec)
                .into(),
            decode: |bytes| {
                drop(input::parse_percent(&text(bytes)));
                drop(input::parse_day(&text(bytes)));
                drop(input::parse_shipping_rates(&text(bytes), "EUR"));
            },
        },
        DecoderCase {
            name: "links",
            valid_inputs: body("https://example.com/ada"),
            decode: |bytes| drop(input::parse_link(&text(bytes))),
        },
        DecoderCase {
            name: "signatures of webhooks",
            valid_inputs: body(
                "t=1790000000,v1=5257a869e7ecebeda32affa62cdca3fa51cad7e77a0e56ff536d0ce8e108d8bd,v0=ab",
            ),
            decode: |bytes| drop(verify(&text(bytes), bytes, &Secrets::new(["whsec_a"]), Timestamp(1_790_000_000_000))),
        },
        DecoderCase {
            name: "join tokens",
            valid_inputs: body("4.AAECAwQFBgcICQoLDA0ODw"),
            decode: |bytes| drop(text(bytes).parse::<JoinToken>()),
        },
        DecoderCase {
            name: "access tokens",
            valid_inputs: vec![access_token().into_bytes()],
            decode: |bytes| _ = black_box(AUTH.verify(&text(bytes), Timestamp(NOW))),
        },
        DecoderCase {
            name: "ids of events",
            valid_inputs: body("1790-12"),
            decode: |bytes| _ = black_box(parse_id(&text(bytes))),
        },
        DecoderCase {
            name: "refresh tokens",
            valid_inputs: body("rft_AAECAwQFBgcICQoLDA0ODw"),
            decode: |bytes| _ = black_box(RefreshToken::parse(&text(bytes))),
        },
        DecoderCase {
            name: "keys of programs",
            valid_inputs: body(&ApiKeyToken::generate(AccountId::from_u128(7), ApiKeyId::from_u128(8)).encode()),
            decode: |bytes| _ = black_box(ApiKeyToken::parse(&text(bytes))),
        },
        DecoderCase {
            name: "new passkeys",
            valid_inputs: passkeys("/registration/attestation_object"),
            decode: |bytes| drop(webauthn::register(&SHOP, "c", CREATE, bytes)),
        },
        DecoderCase {
            name: "answers of passkeys",
            valid_inputs: vec![
                [&passkeys("/sign_in/authenticator_data")[0][..], &passkeys("/sign_in/signature")[0]].concat(),
            ],
            decode: |bytes| {
                // What the device says has 37 bytes.
                let (authenticator_data, signature) = bytes.split_at(bytes.len().min(37));
                let answer = Assertion { client_data: GET, authenticator_data, signature };
                _ = black_box(webauthn::verify(&SHOP, "c", &PUBLIC_KEY, &answer, true));
            },
        },
        DecoderCase {
            name: "tickets for a second step",
            valid_inputs: vec![ticket().into_bytes()],
            decode: |bytes| {
                let (ticket, now) = (text(bytes), Timestamp(NOW));
                let subject = auth::subject_of(&ticket);
                _ = black_box(AUTH.keys().open_challenge(Purpose::SecondFactor, subject, None, &ticket, now));
            },
        },
        DecoderCase {
            name: "ids",
            valid_inputs: vec![order.to_string().into_bytes()],
            decode: |bytes| drop(text(bytes).parse::<OrderId>()),
        },
        DecoderCase {
            name: "configurations",
            valid_inputs: body(
                "[node]\nid = 1\n[cluster]\nid = \"a\"\nmembers = [{ id = 1, http = \"http://a:1\", peer = \"a:2\" }]\n[raft]\nheartbeat_ms = 60\n",
            ),
            decode: |bytes| {
                let none = BTreeMap::<String, String>::new().into_iter();
                drop(NodeConfig::parse(Some(("a file", &text(bytes))), none, Flags::default()));
            },
        },
    ]
}

//! What a test needs whose runs must repeat: fixed secrets, and background work that is done when it says so.

use std::fs;
use std::net::IpAddr;

use axum::body::Body;
use axum::response::Response;
use http::Request;
use livedrop_consensus::backend::Backend;
use livedrop_domain::machine::scheduler;
use livedrop_domain::notifying::messaging;
use livedrop_proto::rest::messaging::OutboxMail;

use crate::{Options, Shop};

/// The PKCS#8 document of a P-256 key, up to its 32 secret bytes.
const PKCS8_PREFIX: &[u8] =
    b"\x30\x41\x02\x01\x00\x30\x13\x06\x07\x2a\x86\x48\xce\x3d\x02\x01\x06\x08\x2a\x86\x48\xce\x3d\
    \x03\x01\x07\x04\x27\x30\x25\x02\x01\x01\x04\x20";
/// More ticks than the work of one moment takes in a small shop.
const TICKS_MAX: usize = 100;

impl Shop {
    /// A shop whose cluster has fixed secrets, so that the ranks in a waiting room depend only on ids.
    pub fn with_fixed_secrets(options: Options) -> Self {
        let keys = messaging::Keys { push: [PKCS8_PREFIX, &[1; 32]].concat(), links: [2; 32], replacement: None };
        Shop::with_keys(options, keys)
    }

    /// Sends a request for the API or a page from this IP address. It is not recorded, and gets no faults.
    pub async fn serve_from(&self, client: IpAddr, request: Request<Body>) -> Response {
        let _turn = self.catch_up(request.uri().path()).await;
        self.0.nodes[0].serve_from(client, request).await
    }

    /// The index of the last log entry.
    pub fn log_index(&self) -> u64 {
        self.backend().applied()
    }

    /// Ticks for as long as work is due, as a leader does. The clock stays where it is.
    pub fn do_due_work(&self) {
        let now = self.now();
        for _ in 0..TICKS_MAX {
            if !self.read(|view| scheduler::is_due(view, now)) {
                return;
            }
            self.advance(0);
        }
        panic!("work is still due after {TICKS_MAX} ticks");
    }

    /// Empties the outbox, and returns its mails in the order of their ids.
    pub async fn take_mails(&self) -> Vec<OutboxMail> {
        let outbox = self.0.parts.folder.path().join("outbox");
        if !outbox.exists() {
            return Vec::new();
        }
        let listed = self.get("", "/v1/outbox").await["items"].take();
        fs::remove_dir_all(outbox).expect("the folder is writable");
        let mut mails: Vec<OutboxMail> = serde_json::from_value(listed).expect("the outbox lists mails");
        mails.sort_by(|one, other| one.id.cmp(&other.id));
        mails
    }
}

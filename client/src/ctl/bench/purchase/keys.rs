//! Idempotency keys, their outcomes, and the requests that carry them.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::Write;

use livedrop_proto::rest::models::NewOrder;
use livedrop_proto::rest::operations::{self as op, Operation};
use livedrop_proto::rest::orders::FindOrder;

use super::super::http_client::request_head;
use super::super::load::Target;
use super::Purchases;
use crate::ids;

/// The keys of one run: `<26 random characters>-<connection>-<sequence>`, all of the same length.
#[derive(Debug)]
pub struct Keys {
    run: String,
}

impl Keys {
    pub fn random() -> Self {
        Keys { run: ids::random_id() }
    }

    /// Appends a key.
    pub fn write(&self, buffer: &mut Vec<u8>, connection: usize, sequence: usize) {
        buffer.extend_from_slice(self.run.as_bytes());
        buffer.push(b'-');
        hex::<4>(buffer, connection as u64);
        buffer.push(b'-');
        hex::<8>(buffer, sequence as u64);
    }

    pub fn text(&self, connection: usize, sequence: usize) -> String {
        let mut buffer = Vec::with_capacity(40);
        self.write(&mut buffer, connection, sequence);
        String::from_utf8(buffer).expect("a key is ASCII")
    }
}

fn hex<const DIGITS: usize>(buffer: &mut Vec<u8>, number: u64) {
    for digit in (0..DIGITS).rev() {
        buffer.push(b"0123456789abcdef"[(number >> (4 * digit) & 15) as usize]);
    }
}

/// The outcome of a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// Status 201, with a hash of the order's id.
    Acknowledged(u64),
    /// The purchase was refused.
    Refused,
    /// No conclusive response came in time.
    Unknown,
}

/// A hash of an order's id, to save memory: there are millions of keys.
pub fn digest(order_id: &[u8]) -> u64 {
    let mut hasher = DefaultHasher::new();
    order_id.hash(&mut hasher);
    hasher.finish()
}

/// Serialized requests, assembled from constant parts.
#[derive(Debug)]
pub struct RequestTemplates {
    /// The bytes before the key, for each target.
    heads: Vec<Vec<u8>>,
    /// The bytes after the token, for each item.
    tails: Vec<Vec<u8>>,
}

impl RequestTemplates {
    pub fn new(purchases: &Purchases) -> Self {
        let Purchases { drop_id, skus, quantity, pay, .. } = purchases;
        let request = |sku: &Option<String>| {
            let order = NewOrder::builder()
                .drop_id(drop_id)
                .maybe_sku(sku.clone())
                .quantity(*quantity)
                .maybe_payment_method(pay.clone());
            op::CreateOrder::new(order.build()).encode()
        };
        let head = |target: &Target| {
            format!("{}Idempotency-Key: ", request_head(&request(&None), &target.authority)).into_bytes()
        };
        let tail = |sku: &Option<String>| {
            let body = request(sku).body.expect("an order has a body");
            let headers =
                format!("\r\nContent-Type: {}\r\nContent-Length: {}\r\n\r\n", body.media_type, body.content.len());
            [headers.as_bytes(), &body.content[..]].concat()
        };
        RequestTemplates {
            heads: purchases.load.targets.iter().map(head).collect(),
            tails: skus.iter().map(tail).collect(),
        }
    }

    /// Fills `buffer` with a purchase.
    pub fn write_purchase(
        &self,
        buffer: &mut Vec<u8>,
        purchases: &Purchases,
        target: usize,
        connection: usize,
        sequence: usize,
    ) {
        buffer.clear();
        buffer.extend_from_slice(&self.heads[target]);
        purchases.keys.write(buffer, connection, sequence);
        buffer.extend_from_slice(b"\r\nAuthorization: Bearer ");
        buffer.extend_from_slice(purchases.tokens[purchases.buyer(connection, sequence)].as_bytes());
        buffer.extend_from_slice(&self.tails[(connection + sequence) % self.tails.len()]);
    }
}

/// Fills `buffer` with the lookup of a key.
pub fn write_lookup(buffer: &mut Vec<u8>, purchases: &Purchases, target: usize, connection: usize, sequence: usize) {
    buffer.clear();
    let host = &purchases.load.targets[target].authority;
    let token = &purchases.tokens[purchases.buyer(connection, sequence)];
    let query = FindOrder { idempotency_key: purchases.keys.text(connection, sequence), consistency: None };
    let head = request_head(&op::FindOrder::new(query).encode(), host);
    write!(buffer, "{head}Authorization: Bearer {token}\r\n\r\n").expect("writing to a vector cannot fail");
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::IdempotencyKey;

    #[test]
    fn keys_are_valid_distinct_and_of_one_length() {
        let keys = Keys::random();
        let texts = [
            keys.text(0, 0),
            keys.text(65_535, 0),
            keys.text(0, usize::try_from(u32::MAX).expect("usize has 64 bits")),
        ];
        assert!(texts.iter().all(|text| text.len() == texts[0].len() && text.parse::<IdempotencyKey>().is_ok()));
        assert!(texts[0].ends_with("-0000-00000000"));
        assert!(texts[1].ends_with("-ffff-00000000"));
        assert!(texts[2].ends_with("-0000-ffffffff"));
    }
}

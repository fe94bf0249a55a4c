//! Text that is put together from pieces. Every purchase is answered with some, and copying the pieces takes less time
//! than `write!`.

use crate::format;
use bytes::Bytes;
use livedrop_domain::{Money, Timestamp};
use serde::Serialize;
use ulid::Ulid;

/// Text under construction.
pub struct Text(Vec<u8>);

impl Text {
    pub fn with_capacity(bytes: usize) -> Self {
        Text(Vec::with_capacity(bytes))
    }

    /// Adds text as it is.
    pub fn raw(&mut self, text: &str) -> &mut Self {
        self.0.extend_from_slice(text.as_bytes());
        self
    }

    /// Adds a value as JSON.
    pub fn value(&mut self, value: &impl Serialize) -> &mut Self {
        serde_json::to_writer(&mut self.0, value).expect("the value serializes to JSON, and memory can be written");
        self
    }

    /// Adds an id, given its prefix and its bytes.
    pub fn id(&mut self, prefix: &str, id: [u8; 16]) -> &mut Self {
        let mut text = [0; ulid::ULID_LEN];
        self.raw(prefix).raw(Ulid::from_bytes(id).array_to_str(&mut text))
    }

    /// Adds the [reference](livedrop_proto::rest::order_reference) of an order, given the bytes of its id.
    pub fn order_reference(&mut self, id: [u8; 16]) -> &mut Self {
        let mut text = [0; ulid::ULID_LEN];
        let letters = Ulid::from_bytes(id).array_to_str(&mut text);
        let (first, second) = letters[ulid::ULID_LEN - 8..].split_at(4);
        self.raw(first).raw("-").raw(second)
    }

    /// Adds a time by RFC 3339.
    pub fn time(&mut self, time: Timestamp) -> &mut Self {
        format::time(time).write(&mut self.0).expect("memory can be written");
        self
    }

    /// Adds an amount as a JSON object.
    pub fn money(&mut self, money: Money) -> &mut Self {
        self.raw(r#"{"amount":"#).value(&money.amount).raw(r#","currency":""#).raw(money.currency.as_str()).raw("\"}")
    }

    pub fn into_bytes(self) -> Bytes {
        self.0.into()
    }
}

#[cfg(test)]
mod tests {
    use livedrop_domain::{Currency, OrderId};

    use super::*;

    #[test]
    fn pieces_are_written_as_their_types_display_them() {
        let (id, money) = (OrderId::from_u128(u128::MAX / 3), Money { amount: u64::MAX, currency: Currency::EUR });
        let mut text = Text::with_capacity(0);
        text.id(OrderId::PREFIX, id.bytes()).raw(" ").value(&7).raw(" ").time(Timestamp(1)).raw(" ").money(money);
        let expected =
            format!(r#"{id} 7 1970-01-01T00:00:00.001Z {{"amount":{},"currency":"{}"}}"#, u64::MAX, money.currency);
        assert_eq!(text.into_bytes(), expected);
    }
}

//! Generates ids. They are created here and passed in commands, because applying a command must be deterministic.

use std::cell::RefCell;

use livedrop_domain::{
    AccountId, ApiKeyId, DiscountId, DropId, MailId, MessageId, OrderId, PictureId, ProductId, ReportId, SessionId,
    Timestamp, WebhookId,
};
use ulid::Ulid;

/// Random bytes fetched per system call, enough for many ids.
const BUFFER_BYTES: usize = 1_024;

struct RandomBuffer {
    bytes: [u8; BUFFER_BYTES],
    used: usize,
}

thread_local! {
    static RANDOM_BUFFER: RefCell<RandomBuffer> = const { RefCell::new(RandomBuffer { bytes: [0; BUFFER_BYTES], used: BUFFER_BYTES }) };
}

/// Random bytes from the system.
///
/// # Panics
///
/// If the system cannot provide random bytes: guessable ids would be a security hole.
fn random<const N: usize>() -> [u8; N] {
    RANDOM_BUFFER.with_borrow_mut(|buffer| {
        if buffer.used + N > BUFFER_BYTES {
            getrandom::fill(&mut buffer.bytes).expect("the system provides random bytes");
            buffer.used = 0;
        }
        let taken = &mut buffer.bytes[buffer.used..buffer.used + N];
        let random = <[u8; N]>::try_from(&*taken).expect("the slice has this length");
        taken.fill(0);
        buffer.used += N;
        random
    })
}

/// A ULID: 48 bits of time and 80 random bits.
fn ulid(now: Timestamp) -> u128 {
    let mut low = [0; 16];
    low[6..].copy_from_slice(&random::<10>());
    Ulid::from_parts(now.0, u128::from_be_bytes(low)).0
}

/// For a link that only its recipient may know.
pub fn link_token() -> u128 {
    u128::from_be_bytes(random())
}

pub fn account(now: Timestamp) -> AccountId {
    AccountId::from_u128(ulid(now))
}

pub fn session(now: Timestamp) -> SessionId {
    SessionId::from_u128(ulid(now))
}

pub fn api_key(now: Timestamp) -> ApiKeyId {
    ApiKeyId::from_u128(ulid(now))
}

pub fn product(now: Timestamp) -> ProductId {
    ProductId::from_u128(ulid(now))
}

pub fn picture(now: Timestamp) -> PictureId {
    PictureId::from_u128(ulid(now))
}

pub fn webhook(now: Timestamp) -> WebhookId {
    WebhookId::from_u128(ulid(now))
}

pub fn report(now: Timestamp) -> ReportId {
    ReportId::from_u128(ulid(now))
}

pub fn discount(now: Timestamp) -> DiscountId {
    DiscountId::from_u128(ulid(now))
}

pub fn message(now: Timestamp) -> MessageId {
    MessageId::from_u128(ulid(now))
}

pub fn mail(now: Timestamp) -> MailId {
    MailId::from_u128(ulid(now))
}

/// What the link or the code of a mail is made of.
pub fn mail_secret() -> [u8; 16] {
    random()
}

/// A webhook signing secret: 32 bytes, the size of the digest.
pub fn secret() -> Vec<u8> {
    random::<32>().to_vec()
}

pub fn drop(now: Timestamp) -> DropId {
    DropId::from_u128(ulid(now))
}

pub fn order(now: Timestamp) -> OrderId {
    OrderId::from_u128(ulid(now))
}

/// `req_` and 26 characters.
pub fn request_id() -> String {
    let mut text = [0; ulid::ULID_LEN];
    let random = Ulid(u128::from_be_bytes(random())).array_to_str(&mut text);
    ["req_", random].concat()
}

/// The generated request id that somebody has typed, in any case and with or without its prefix.
pub fn parse_request_id(typed: &str) -> Option<String> {
    let typed = typed.to_ascii_uppercase();
    let random = typed.strip_prefix("REQ_").unwrap_or(&typed);
    Ulid::from_string(random).is_ok().then(|| ["req_", random].concat())
}

/// A span id. Never 0.
pub fn span() -> u64 {
    u64::from_be_bytes(random()).max(1)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn ids_are_unique_and_sort_by_time() {
        let ids: BTreeSet<_> = (0..10_000).map(|_| order(Timestamp(5))).collect();
        assert_eq!(ids.len(), 10_000);
        assert!(ids.iter().all(|id| *id < order(Timestamp(6))));
    }

    #[test]
    fn a_request_id_may_be_typed_in_any_case_and_without_its_prefix() {
        let id = request_id();
        for typed in [id.to_lowercase(), id.to_uppercase(), id.replace("req_", "")] {
            assert_eq!(parse_request_id(&typed).as_ref(), Some(&id), "{typed}");
        }
        assert_eq!(parse_request_id("K7M2-9QXD"), None);
    }
}

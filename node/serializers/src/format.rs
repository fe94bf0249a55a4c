//! Formats timestamps, money and bytes as text.

use data_encoding::{HEXLOWER, HEXLOWER_PERMISSIVE};
use jiff::tz::TimeZone;
use livedrop_domain::Timestamp;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::{draws, drops, orders};
use livedrop_proto::input::{InputError, find_time_zone, parse_timestamp};
use livedrop_proto::rest::Time;
use livedrop_proto::rest::accounts::Role;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::orders::OrderStatus;

/// A time as the API has it. One after the year 9999 becomes the last one that RFC 3339 can express.
pub fn time(time: Timestamp) -> Time {
    instant(time).into()
}

/// RFC 3339 in UTC, with microseconds.
pub fn time_micros(micros: u64) -> String {
    let time = i64::try_from(micros).ok().and_then(|micros| jiff::Timestamp::from_microsecond(micros).ok());
    format!("{:.6}", time.unwrap_or_default())
}

pub fn money(money: livedrop_domain::Money) -> livedrop_proto::rest::Money {
    livedrop_proto::rest::Money { amount: money.amount, currency: money.currency.to_string() }
}

/// Lower-case hexadecimal digits.
pub fn hex(bytes: &[u8]) -> String {
    HEXLOWER.encode(bytes)
}

/// Parses `N` bytes as [`hex`] formats them, or with upper-case digits.
pub fn unhex<const N: usize>(digits: &str) -> Option<[u8; N]> {
    HEXLOWER_PERMISSIVE.decode(digits.as_bytes()).ok()?.try_into().ok()
}

/// The time zone in which a drop was planned, with its name; UTC if none is known.
pub fn time_zone(drop: &drops::Drop) -> (TimeZone, String) {
    let zone = drop.time_zone.as_deref().and_then(find_time_zone).unwrap_or(TimeZone::UTC);
    let place = zone.iana_name().unwrap_or("UTC").to_owned();
    (zone, place)
}

/// The date on a receipt that has no number.
pub(crate) fn receipt_date(
    drop: &drops::Drop,
    payment: &livedrop_domain::books::payments::Payment,
) -> jiff::civil::Date {
    instant(payment.started_at).to_zoned_datetime(time_zone(drop).0).date()
}

/// Reads the id that [`slot`] writes.
pub fn parse_slot_id(id: &str) -> Option<u64> {
    u64::from_str_radix(id.strip_prefix("slt_")?, 16).ok()
}

pub fn slot(slot: drops::Slot) -> livedrop_proto::rest::pickup::PickupSlot {
    livedrop_proto::rest::pickup::PickupSlot::builder()
        .id(format!("slt_{:x}", slot.id()))
        .starts_at(time(slot.starts_at).to_string())
        .ends_at(time(slot.ends_at).to_string())
        .build()
}

/// Parses RFC 3339 with any offset. A time without an offset is rejected, because it is ambiguous.
pub fn parse_time(text: &str) -> Result<Timestamp, InputError> {
    let time = parse_timestamp(text, None)?;
    u64::try_from(time.as_millisecond()).map(Timestamp).map_err(|_| InputError::new("must be later than 1970"))
}

fn instant(time: Timestamp) -> jiff::Timestamp {
    let instant = i64::try_from(time.0).ok().and_then(|ms| jiff::Timestamp::from_millisecond(ms).ok());
    instant.unwrap_or(jiff::Timestamp::MAX)
}

pub fn order_status(status: orders::Status) -> &'static str {
    match status {
        orders::Status::Reserved => "reserved",
        orders::Status::Confirmed => "confirmed",
        orders::Status::Cancelled => "cancelled",
        orders::Status::Expired => "expired",
        orders::Status::Paying => "paying",
        orders::Status::Failed => "failed",
        orders::Status::Refunding => "refunding",
        orders::Status::Refunded => "refunded",
    }
}

pub fn order_status_shape(status: orders::Status) -> OrderStatus {
    match status {
        orders::Status::Reserved => OrderStatus::Reserved,
        orders::Status::Confirmed => OrderStatus::Confirmed,
        orders::Status::Cancelled => OrderStatus::Cancelled,
        orders::Status::Expired => OrderStatus::Expired,
        orders::Status::Paying => OrderStatus::Paying,
        orders::Status::Failed => OrderStatus::Failed,
        orders::Status::Refunding => OrderStatus::Refunding,
        orders::Status::Refunded => OrderStatus::Refunded,
    }
}

pub fn drop_status(status: drops::Status) -> &'static str {
    match status {
        drops::Status::Upcoming => "upcoming",
        drops::Status::Live => "live",
        drops::Status::Paused => "paused",
        drops::Status::SoldOut => "sold_out",
        drops::Status::Ended => "ended",
        drops::Status::Cancelled => "cancelled",
    }
}

pub fn drop_status_shape(status: drops::Status) -> DropStatus {
    match status {
        drops::Status::Upcoming => DropStatus::Upcoming,
        drops::Status::Live => DropStatus::Live,
        drops::Status::Paused => DropStatus::Paused,
        drops::Status::SoldOut => DropStatus::SoldOut,
        drops::Status::Ended => DropStatus::Ended,
        drops::Status::Cancelled => DropStatus::Cancelled,
    }
}

/// Why a draw has failed, if it has.
pub fn draw_failure(stage: draws::Stage) -> Option<&'static str> {
    match stage {
        draws::Stage::Late => Some("late"),
        draws::Stage::NoBeacon => Some("no_beacon"),
        draws::Stage::Ended => Some("ended"),
        _ => None,
    }
}

pub fn role_shape(role: accounts::Role) -> Role {
    match role {
        accounts::Role::Buyer => Role::Buyer,
        accounts::Role::Creator => Role::Creator,
        accounts::Role::Operator => Role::Operator,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_always_have_milliseconds() {
        for (ms, text) in [(0, "1970-01-01T00:00:00.000Z"), (951_868_799_990, "2000-02-29T23:59:59.990Z")] {
            assert_eq!(time(Timestamp(ms)).to_string(), text);
            assert_eq!(parse_time(text), Ok(Timestamp(ms)));
        }
        assert!(time(Timestamp::NEVER).to_string().starts_with("9999-12-"));
    }

    #[test]
    fn only_whole_bytes_are_read_from_hexadecimal_digits() {
        assert_eq!(unhex("00ff1A"), Some([0, 255, 26]));
        assert_eq!(unhex(&hex(&[7; 16])), Some([7; 16]));
        for invalid in ["", "00ff1", "00ff1a00", "00ff+1", "00ff1g", "00é00"] {
            assert_eq!(unhex::<3>(invalid), None, "{invalid}");
        }
    }

    #[test]
    fn times_with_offsets_are_converted_to_utc() {
        for text in ["1970-01-01T01:00:01+01:00", "1970-01-01T01:00:01[Europe/Berlin]"] {
            assert_eq!(parse_time(text), Ok(Timestamp(1_000)), "{text}");
        }
        for text in ["1969-12-31T23:59:59Z", "tomorrow", "2027-06-15T18:00"] {
            assert!(parse_time(text).is_err(), "{text}");
        }
    }
}

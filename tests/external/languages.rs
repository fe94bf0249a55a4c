//! Numbers, amounts and times in four languages, compared with what Node.js makes of Unicode's tables.

use std::process::Command;

use jiff::Timestamp;
use jiff::tz::TimeZone;
use livedrop_harness::external::{Trial, external_test, is_installed};
use livedrop_translations::{Language, TimeStyle, money, number, time};
use serde_json::{Value, json};

use super::package::successful_output;

const TEST: &str = "numbers_amounts_and_times_are_written_as_people_expect";
const NUMBERS: [u64; 8] = [0, 7, 999, 1_234, 9_999, 12_345, 1_234_567, 4_294_967_296];
/// Amounts in minor units, with the digits of their currency.
const AMOUNTS: [(u64, u32, &str); 8] = [
    (4_950, 2, "EUR"),
    (4_900, 2, "EUR"),
    (5, 2, "USD"),
    (123_450, 2, "GBP"),
    (123_456_789, 2, "CHF"),
    (12_345, 0, "JPY"),
    (4_005, 3, "KWD"),
    (0, 2, "EUR"),
];
const STYLES: [TimeStyle; 5] =
    [TimeStyle::Short, TimeStyle::Long, TimeStyle::ShortDay, TimeStyle::Day, TimeStyle::Date];
/// 1 January 2027, 18:05 UTC.
const NEW_YEAR_S: i64 = 1_798_826_700;
const DAY_S: i64 = 86_400;

pub fn tests() -> Vec<Trial> {
    let lacks = (!is_installed("node")).then(|| "node is not installed; `scripts/set-up browser` does it".to_owned());
    vec![external_test(TEST, lacks, compare)]
}

async fn compare() {
    let written: Vec<Value> =
        Language::ALL.into_iter().flat_map(|language| language.within(|| write(language))).collect();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("texts.json");
    std::fs::write(&file, json!(written).to_string()).unwrap();
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tools/languages/compare.mjs");
    assert_eq!(successful_output(Command::new("node").arg(script).arg(file).output()), "");
}

/// Each number, amount and time with its text in a language, which is the current one.
fn write(language: Language) -> Vec<Value> {
    let code = language.code();
    let numbers = NUMBERS.map(|of| json!({ "language": code, "number": of, "text": number(of) }));
    let amounts = AMOUNTS.map(|(amount, digits, currency)| {
        let money_of = json!({ "amount": amount, "digits": digits, "currency": currency });
        json!({ "language": code, "money": money_of, "text": money(amount, digits, currency) })
    });
    // All weekdays and months.
    let days = (0..365).step_by(5).map(|day| Timestamp::from_second(NEW_YEAR_S + day * DAY_S).unwrap());
    let times = days.flat_map(|at| {
        STYLES.map(|style| {
            let time_of = json!({ "at": at.as_millisecond(), "style": format!("{style:?}") });
            json!({ "language": code, "time": time_of, "text": time(&at.to_zoned_datetime(TimeZone::UTC), style) })
        })
    });
    numbers.into_iter().chain(amounts).chain(times).collect()
}

use super::*;

fn shown(number: f64, code: &str) -> String {
    NumberFormat::parse(code, false).show(number)
}

const ACCOUNTING: &str = "_-\"£\"* #,##0.00_-;\\-\"£\"* #,##0.00_-;_-\"£\"* \"-\"??_-;_-@_-";

#[test]
fn a_number_that_is_text_gets_its_format_and_keeps_its_digits() {
    for (number, code, text) in [
        (1_234.0, "00000", "01234"),
        (1_234_567.0, "0000\\ 0000", "0123 4567"),
        (7.0, "\"A-\"000", "A-007"),
        (1_234_567.0, "#,##0", "1234567"),
        (123_456_789_012.0, "0.00E+00", "123456789012"),
        (6.5, "0\" cm\"", "6.5 cm"),
        (0.5, "0.00\" l\"", "0.50 l"),
        (-2.0, "0", "-2"),
        (12.0, "0.##", "12"),
        (0.19, "0%", "19%"),
        (6.5, "# ?/?", "6 1/2"),
        (0.75, "# ?/?", "3/4"),
        (7.0, "# ?/?", "7"),
        (1.3125, "# ??/16\\\"", "1 5/16\""),
        (5.0, "General\" ml\"", "5 ml"),
        (23.799_999_999_999_997, "General", "23.8"),
        (5.0, "@", "5"),
        (1.0, "\"Yes\";;\"No\"", "Yes"),
        (0.0, "\"Yes\";;\"No\"", "No"),
        (0.0, "0;\\-0;;@", ""),
        (46_085.0, "m\\-d", "3-4"),
        (46_085.0, "dd\\.mm\\.yyyy", "04.03.2026"),
        (46_085.75, "ddd, d mmm yy h:mm AM/PM", "Wed, 4 Mar 26 6:00 PM"),
        (1.5, "[h]:mm:ss", "36:00:00"),
        (-1.0, "yyyy", "###"),
    ] {
        assert_eq!(shown(number, code), text, "{number} as {code}");
    }
}

#[test]
fn of_the_format_of_an_amount_only_the_currency_matters() {
    for (number, code, value, currency) in [
        (2.5, "\"€\"#,##0", "2.5000", Some("€")),
        (1_200.0, "#,##0\",-\"", "1200", None),
        (6.5, "0.00 each", "6.5000", None),
        (12.0, "0.00\" Euro\"", "12", Some("Euro")),
        (1.125, "[$CHF-807] 0.0,\"k\"", "1.1250", Some("CHF")),
        (-2.0, ACCOUNTING, "-2", Some("£")),
        (46_085.0, "d\\.m", "2026-03-04", None),
    ] {
        let format = NumberFormat::parse(code, false);
        assert_eq!((format.value(number).as_str(), format.currency.as_deref()), (value, currency), "{code}");
    }
}

#[test]
fn a_number_that_has_lost_digits_says_so() {
    assert_eq!(shown(3.404_341_610_94e17, "00000000000000000000"), "3.40434161094E+17");
    assert_eq!(shown(123_456_789_012_345.0, "General"), "123456789012345");
}

#[test]
fn no_code_panics_or_makes_a_long_text() {
    let parts =
        ["0", "?", ".", ",", "%", "/", "9", "E+", ";", "\"", "\\", "[", "]", "[h]", "m", "[<1]", "é", "General"];
    let numbers = [0.0, -1.5, 5e-324, 0.999_999_999_999_999_9, 2_958_466.0, 9.999e14, f64::MAX, f64::NAN];
    let mut codes: Vec<String> = parts.iter().map(|part| format!("0.{}", part.repeat(250 / part.len()))).collect();
    for first in parts {
        for second in parts {
            codes.extend(parts.map(|third| format!("{first}{second}{third}")));
            codes.push(format!("0/{}{}", first.repeat(15), second.repeat(15)));
        }
    }

    for code in codes {
        let format = NumberFormat::parse(&code, false);
        for number in numbers {
            assert!(format.show(number).len() < 12_000, "{number} as {code}");
        }
    }
}

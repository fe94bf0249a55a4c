use super::*;

fn shown(number: f64, code: &str) -> String {
    NumberFormat::parse(code).show(number, Options::default())
}

fn parsed(number: f64, code: &str) -> String {
    NumberFormat::parse(code).show(number, Options { is_parsed: true, ..Options::default() })
}

const ACCOUNTING: &str = "_-\"£\"* #,##0.00_-;\\-\"£\"* #,##0.00_-;_-\"£\"* \"-\"??_-;_-@_-";

#[test]
fn numbers_are_shown_as_a_spreadsheet_shows_them() {
    for (number, code, text) in [
        (14.875, "#,##0.00\" €\"", "14.88 €"),
        (1.005, "0.00", "1.01"),
        (999.999, "#,##0.00", "1,000.00"),
        (1_234_567.0, "[$£-809]#,##0.00;[RED]\\-[$£-809]#,##0.00", "£1,234,567.00"),
        (-2.5, "[$£-809]#,##0.00;[RED]\\-[$£-809]#,##0.00", "-£2.50"),
        (12.0, ACCOUNTING, "£12.00"),
        (0.0, ACCOUNTING, "£-"),
        (12.5, "#,##0.00\\ \"kr.\"", "12.50 kr."),
        (-2.0, "0", "-2"),
        (-0.001, "0.00", "0.00"),
        (1_234.0, "00000", "01234"),
        (2_025_550_123.0, "[<=9999999]###\\-####;\\(###\\)\\ ###\\-####", "(202) 555-0123"),
        (5_550_123.0, "[<=9999999]###\\-####;\\(###\\)\\ ###\\-####", "555-0123"),
        (12.5, "0.##", "12.5"),
        (12.0, "0.##", "12"),
        (0.5, "#.00", ".50"),
        (0.19, "0%", "19%"),
        (12_500.0, "0.0,\"k\"", "12.5k"),
        (123_456_789_012.0, "0.00E+00", "1.23E+11"),
        (6.5, "# ?/?", "6 1/2"),
        (0.75, "# ?/?", "3/4"),
        (7.0, "# ?/?", "7"),
        (1.3125, "# ??/16\\\"", "1 5/16\""),
        (5.0, "General\" ml\"", "5 ml"),
        (23.799_999_999_999_997, "General", "23.8"),
        (5.0, "@", "5"),
        (1.0, "\"Yes\";;\"No\"", "Yes"),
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
fn a_number_that_is_parsed_again_has_one_reading() {
    assert_eq!(parsed(1_200.0, "#,##0\" €\""), "1200 €");
    assert_eq!(parsed(1.125, "General"), "1.1250");
    assert_eq!(parsed(12.5, "0.000"), "12.50");
    assert_eq!(parsed(0.5, "#.00"), "0.50");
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
        let format = NumberFormat::parse(&code);
        for number in numbers {
            assert!(format.show(number, Options::default()).len() < 12_000, "{number} as {code}");
        }
    }
}

//! The short reference of an order, which people read, say and type instead of its id.
//!
//! It is the last eight characters of the id, which are 40 random bits in Crockford's base 32. So it is not stored, and
//! two orders can have the same one, although that is rare.

const ALPHABET: &str = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const LENGTH: usize = 8;

/// The reference of an order, such as `K7M2-9QXD`.
pub fn order_reference(order_id: &str) -> String {
    let start = order_id.len().saturating_sub(LENGTH);
    match order_id.get(start..).and_then(|end| end.split_at_checked(LENGTH / 2)) {
        Some((first, second)) => format!("{first}-{second}").to_ascii_uppercase(),
        None => order_id.to_owned(),
    }
}

/// The 40 bits of a typed reference, which are the lowest ones of its order's id. Case, spaces, dashes and `#` are
/// ignored, `O` is read as `0`, and `I` and `L` as `1`.
pub fn parse_reference(typed: &str) -> Option<u64> {
    let is_ignored = |letter: char| letter.is_whitespace() || matches!(letter, '#' | '-' | '\u{2010}'..='\u{2015}');
    let (mut bits, mut length) = (0, 0);
    for letter in crate::input::trim_invisible(typed).chars().filter(|letter| !is_ignored(*letter)).take(LENGTH + 1) {
        let letter = match letter.to_ascii_uppercase() {
            'O' => '0',
            'I' | 'L' => '1',
            other => other,
        };
        bits = bits << 5 | ALPHABET.find(letter)? as u64;
        length += 1;
    }
    (length == LENGTH).then_some(bits)
}

/// All that can be read as a reference in a text such as `Re: Order #K7M2-9QXD`. Any word of eight letters may be among
/// them, so only a lookup tells which is one.
pub fn find_references(text: &str) -> Vec<u64> {
    let words: Vec<&str> =
        text.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|it| !it.is_empty()).collect();
    let halves = words.windows(2).filter(|pair| pair[0].len() == LENGTH / 2).map(<[&str]>::concat);
    let candidates = words.iter().map(|word| (*word).to_owned()).chain(halves).chain([text.to_owned()]);
    let mut found: Vec<u64> = candidates.filter_map(|candidate| parse_reference(&candidate)).collect();
    found.sort_unstable();
    found.dedup();
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reference_is_the_end_of_the_id() {
        assert_eq!(order_reference("ord_01MAQZ4BTTJJ4QKPS7M5GA84QW"), "M5GA-84QW");
        assert_eq!(parse_reference("0000-0011"), Some(33));
        assert_eq!(order_reference("é"), "é");
    }

    #[test]
    fn a_reference_is_found_within_a_text() {
        let expected = [parse_reference("K7M2-9QXD").unwrap()];
        for text in ["Order K7M2-9QXD", "Re: order #k7m29qxd?", "(K7M2–9QXD)", "Nr. K7M2 9QXD, danke", "K7 M2 9Q XD"]
        {
            assert_eq!(find_references(text), expected, "{text}");
        }
        assert!(find_references("Kim Vogel").iter().all(|bits| *bits != expected[0]));
    }

    #[test]
    fn typing_is_forgiven() {
        for typed in ["k01m9q1d", " #KOIM 9QLD ", "kolm–9qid"] {
            assert_eq!(parse_reference(typed), Some(parse_reference("K01M-9Q1D").unwrap()), "{typed}");
        }
        for typed in ["", "K01M-9Q1", "K01M-9Q1DD", "K01M-9Q1U", "kim@x.de"] {
            assert_eq!(parse_reference(typed), None, "{typed}");
        }
    }
}

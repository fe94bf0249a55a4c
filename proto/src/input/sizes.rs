//! Lists of variants (sizes), each with its stock.

use super::{InputError, parse_count, trim_invisible, twice};

/// A variant of a product.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Size {
    pub name: String,
    pub stock: u64,
}

/// Parses `S 40, M 60`, `S=40; M=60`, or one variant per line. A part without a name or a number is an error, never
/// ignored.
pub fn parse_sizes(text: &str) -> Result<Vec<Size>, InputError> {
    let mut all: Vec<Size> = Vec::new();
    let parts = text.split([',', ';', '\n', '，', '、']).map(trim_invisible).filter(|part| !part.is_empty());
    for part in parts {
        let size = parse_size(part)?;
        if all.iter().any(|known| known.name == size.name) {
            return Err(twice(&size.name));
        }
        all.push(size);
    }
    Ok(all)
}

fn parse_size(part: &str) -> Result<Size, InputError> {
    let by_sign = part.rsplit_once(['=', ':']);
    let (name, number) = by_sign.or_else(|| part.rsplit_once(char::is_whitespace)).unwrap_or_default();
    let (name, number) = (trim_invisible(name), trim_invisible(number));
    let stock = parse_count(number).ok().filter(|_| !name.is_empty());
    let stock = stock.ok_or_else(|| {
        invalid!("input-size", "`{part}` is not a size followed by a quantity; write it like M 60", part)
    })?;
    // The space may be between name and number, or a thousands separator.
    let before = name.rsplit_once(char::is_whitespace).map(|(name, last)| (trim_invisible(name), last));
    if let Some((shorter, last)) =
        before.filter(|(_, last)| by_sign.is_none() && number.len() == 3 && may_be_thousands_group(last))
    {
        let joined = format!("{last}{number}");
        return Err(invalid!(
            "input-size-ambiguous",
            "`{part}` may be {joined} of {shorter} or {stock} of {name}; write {shorter}={joined} or {name}={stock}",
            part,
            joined,
            shorter,
            stock,
            name
        ));
    }
    if may_be_several(part) {
        return Err(invalid!(
            "input-size-several",
            "`{part}` may be several sizes; put commas between them, or = before the number if it is one",
            part
        ));
    }
    if stock == 0 {
        return Err(invalid!(
            "input-size-empty",
            "there is nothing to sell of `{name}`; leave it out, or say how many there are",
            name
        ));
    }
    Ok(Size { name: name.to_owned(), stock })
}

/// Whether names and numbers alternate, as in `S 40 M 60` and `S=40 M=60`.
fn may_be_several(part: &str) -> bool {
    let words: Vec<&str> = part.split_whitespace().collect();
    let is_size = |pair: &[&str]| match pair {
        [name, number] => parse_count(name).is_err() && parse_count(number).is_ok(),
        _ => false,
    };
    match ['=', ':'].map(|sign| part.matches(sign).count()) {
        [0, 0] => words.len() > 2 && words.chunks(2).all(is_size),
        [0, colons] => colons > 1,
        [signs, _] => signs > 1,
    }
}

/// Whether it may be the thousands of a number.
fn may_be_thousands_group(digits: &str) -> bool {
    (1..=3).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_notations_of_sizes_are_read() {
        let read = |text: &str| {
            let all = parse_sizes(text).unwrap_or_else(|why| panic!("{text}: {why}"));
            all.into_iter().map(|size| (size.name, size.stock)).collect::<Vec<_>>()
        };
        let three = [("S".to_owned(), 40), ("M".to_owned(), 60), ("Extra large".to_owned(), 5)];
        for text in ["S 40, M 60\nExtra large 5", "S=40; M = 60; Extra large: 5,", "S 40、M 60、Extra large 5"] {
            assert_eq!(read(text), three, "{text}");
        }
        assert_eq!(read("38 100, 39 1200"), [("38".to_owned(), 100), ("39".to_owned(), 1_200)]);
        for (text, name) in [("EU 38=20", "EU 38"), ("EU 38 W=20", "EU 38 W"), ("50 x 70 20", "50 x 70")] {
            assert_eq!(read(text), [(name.to_owned(), 20)]);
        }
        assert_eq!(read(" \n"), []);
    }

    #[test]
    fn invalid_parts_are_reported() {
        let why = |text: &str| parse_sizes(text).expect_err(text).to_string();
        for (text, named) in [("S 40, M", "`M`"), ("S 1,000", "`000`"), ("40 S", "`40 S`"), ("S -4", "`S -4`")] {
            assert!(why(text).contains(named), "{text}: {}", why(text));
        }
        assert!(why("S 40, M 0").contains("nothing to sell of `M`"));
        assert!(why("S 40, S 10").contains("`S` is there twice"));
        assert!(why("EU 38 100").contains("may be 38100 of EU or 100 of EU 38"));
        for text in ["S 40 M 60", "S=40 M=60", "S: 40 M: 60"] {
            assert!(why(text).contains("may be several sizes"), "{text}: {}", why(text));
        }
    }
}

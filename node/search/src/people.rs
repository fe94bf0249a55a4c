//! The terms by which a seller finds a buyer. A reading of a query matches if the buyer has all of its terms.

use livedrop_proto::input::normalize_email;

use super::normalize::{fold, is_ignored, is_mark, is_unspaced, transliterated};

/// The shortest beginning of a word that finds it, in characters.
const PREFIX_MIN: usize = 3;
/// Longer words are cut to this many characters.
const WORD_MAX: usize = 24;
/// The most words that are taken from a name, an email address or a query.
const WORDS_MAX: usize = 12;
/// A text with fewer digits is not taken for a tracking number.
const TRACKING_DIGITS_MIN: usize = 5;

/// The words of a name, their beginnings and their initials. `Müller` is found as `muller` and as `mueller`.
pub fn name_terms(name: &str) -> Vec<String> {
    let mut terms = Vec::new();
    for word in words(name) {
        for spelling in std::iter::once(fold(word)).chain(transliterated(word)).map(|folded| plain(&folded)) {
            terms.extend(spelling.chars().next().map(String::from));
            terms.extend(beginnings(&spelling));
            terms.push(spelling);
        }
    }
    terms
}

/// As [`name_terms`] without the initials, so that the size `M` does not find every mug.
pub fn item_terms(name: &str) -> Vec<String> {
    let mut terms = name_terms(name);
    terms.retain(|term| term.chars().count() > 1);
    terms.extend(plain_words(name));
    terms
}

/// The words of a text, without case and accents.
pub fn plain_words(text: &str) -> Vec<String> {
    words(text).map(|word| plain(&fold(word))).filter(|word| !word.is_empty()).collect()
}

/// The whole address, and the words before its `@` with their beginnings, also without digits at their end.
pub fn email_terms(email: &str) -> Vec<String> {
    let Some((mailbox, _)) = email.rsplit_once('@') else { return Vec::new() };
    let mut terms = vec![email.to_lowercase()];
    for word in words(mailbox).map(|word| plain(&fold(word))) {
        terms.push(word.trim_end_matches(|letter: char| letter.is_ascii_digit()).to_owned());
        terms.extend(beginnings(&word));
        terms.push(word);
    }
    terms
}

fn beginnings(word: &str) -> impl Iterator<Item = String> {
    word.char_indices().skip(PREFIX_MIN).map(|(end, _)| word[..end].to_owned())
}

/// A tracking number, however it is grouped. No word begins like this term.
pub fn tracking_term(number: &str) -> String {
    let letters = number.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase);
    std::iter::once('#').chain(letters).collect()
}

/// The ways to read a query, the most exact first, each with the terms that a buyer must have: an email address in it,
/// its other words, a tracking number, and a name without its initials.
pub fn readings(query: &str) -> Vec<Vec<String>> {
    let is_around = |letter: char| letter.is_whitespace() || "<>()[]\",;:".contains(letter);
    let is_address = |part: &&str| part.rsplit_once('@').is_some_and(|(_, domain)| domain.contains('.'));
    let (addresses, others): (Vec<&str>, Vec<&str>) = query.split(is_around).partition(is_address);
    let address = addresses.first().map(|address| address.trim_matches(['.', '\'', '!', '?']));
    let address = address.map(|address| normalize_email(address).unwrap_or_else(|_| address.to_owned()).to_lowercase());
    let mut readings = vec![Vec::from_iter(address)];

    let rest = others.join(" ");
    let before = rest.rsplit_once('@').map_or(rest.as_str(), |(before, _)| before);
    let all = plain_words(before);
    let spelled_out: Vec<String> = all.iter().filter(|word| word.len() > 1).cloned().collect();
    readings.push(all);

    // Alone, after the name of its carrier, or in a link.
    let digits = |text: &str| text.bytes().filter(u8::is_ascii_digit).count();
    let groups: Vec<&str> = rest.split(|letter: char| !letter.is_alphanumeric()).filter(|it| digits(it) > 0).collect();
    let longest = groups.iter().copied().max_by_key(|group| digits(group)).unwrap_or_default();
    let numbers = [rest.clone(), groups.concat(), longest.to_owned()].into_iter();
    readings.extend(numbers.filter(|it| digits(it) >= TRACKING_DIGITS_MIN).map(|it| vec![tracking_term(&it)]));

    // The order may lack a middle name.
    if spelled_out.len() > 1 && spelled_out != readings[1] {
        readings.push(spelled_out);
    }
    readings.retain(|terms| !terms.is_empty());
    readings.dedup();
    readings
}

/// In scripts without spaces, each character is a word.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_separator = |letter: char| !(letter.is_alphanumeric() || is_mark(letter) || is_ignored(letter));
    let runs = text.split(is_separator).flat_map(|run| run.split_inclusive(is_unspaced));
    runs.take(WORDS_MAX)
}

/// Replaces the Latin letters that Unicode does not split into a base letter and an accent.
fn plain(folded: &str) -> String {
    let mut word = String::with_capacity(folded.len());
    for letter in folded.chars().take(WORD_MAX) {
        match letter {
            'ß' => word.push_str("ss"),
            'æ' => word.push_str("ae"),
            'œ' => word.push_str("oe"),
            'þ' => word.push_str("th"),
            'ø' => word.push('o'),
            'ł' => word.push('l'),
            'đ' | 'ð' => word.push('d'),
            'ı' => word.push('i'),
            other => word.push(other),
        }
    }
    word
}

#[cfg(test)]
mod tests {
    use super::*;

    fn finds(query: &str, terms: &[String]) -> bool {
        readings(query).iter().any(|wanted| wanted.iter().all(|term| terms.contains(term)))
    }

    #[test]
    fn names_are_found_as_people_type_them() {
        for (name, queries) in [
            ("Kimberly O’Brien-Müller", &["kim", "KIMBERLY", "o'brien", "obrien kim", "muller", "mueller", "Müll"][..]),
            ("Kim Vogel", &["K. Vogel", "k.vogel", "Kim V.", "Kim A. Vogel", "Kim Vogel <other@example.com>"]),
            ("Łukasz Groß", &["lukasz gross", "Groß"]),
            ("Søren Li", &["soren", "soeren", "li"]),
            ("山田太郎", &["山田", "太郎"]),
        ] {
            queries.iter().for_each(|query| assert!(finds(query, &name_terms(name)), "{query} finds {name}"));
        }
        for query in ["ki", "berly", "kim vogel", "Z. Fuchs", "", "-"] {
            assert!(!finds(query, &name_terms("Kimberly Fuchs")), "{query}");
        }
    }

    #[test]
    fn an_email_address_is_found_whole_or_by_its_words() {
        let terms = email_terms("Kim.Vogel84@example.com");
        for query in ["kim.vogel84@EXAMPLE.com", "kim.vogel84@", "vogel", "kim.vogel84"] {
            assert!(finds(query, &terms), "{query}");
        }
        for query in ["Kim V <kim.vogel84@example.com>", "mailto:kim.vogel84@example.com.", "voge"] {
            assert!(finds(query, &terms), "{query}");
        }
        assert!(!finds("kim.vogel84@example.org", &terms) && !finds("example", &terms));
    }

    #[test]
    fn a_tracking_number_is_found_however_it_is_pasted() {
        let terms = ["RR123456785DE", "0034 0434 1610"].map(tracking_term);
        let link = "https://www.dhl.com/tracking.html?submit=1&tracking-id=003404341610";
        for query in ["rr123456785de", "RR 123 456 785 DE", "003404341610", "DHL: 0034 0434 1610", link] {
            assert!(finds(query, &terms), "{query}");
        }
        assert!(!finds("RR123456786DE", &terms) && !finds("0034", &terms));
    }
}

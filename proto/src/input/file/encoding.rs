//! Decodes text of unknown encoding.
//!
//! Unicode is recognized by its marks and rules. What Excel writes otherwise depends on the language of Windows, and is
//! guessed: by a detector that knows which letters follow each other in which language, and by the language of the user.
//! A guess that a few more words would change is no answer. Then the text has several readings, and only the user knows
//! which one is right.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{
    Encoding, IBM866, ISO_8859_2, ISO_8859_4, ISO_8859_5, ISO_8859_7, ISO_8859_13, KOI8_U, MACINTOSH, UTF_8, UTF_16BE,
    UTF_16LE, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252, WINDOWS_1253, WINDOWS_1254, WINDOWS_1257, WINDOWS_1258,
};

use super::InputError;

/// How much of a text is looked at: more says nothing new.
const SAMPLE_BYTES: usize = 16 << 10;

/// `Průša`, `François` and `Çağrı`, each as a Windows of its country writes it.
const LATIN_WORDS: [&[u8]; 3] = [b"\nPr\xf9\x9aa\n", b"\nFran\xe7ois\n", b"\n\xc7a\xf0r\xfd\n"];
/// The same for `Москва` and `Αθήνα`.
const OTHER_WORDS: [&[u8]; 2] = [b"\n\xcc\xee\xf1\xea\xe2\xe0\n", b"\n\xc1\xe8\xde\xed\xe1\n"];

/// What is known about the encoding of a file besides its bytes.
#[derive(Debug, Clone, Copy, Default)]
pub struct EncodingHint<'a> {
    /// The name that the user gives, as in `windows-1250`.
    pub name: Option<&'a str>,
    /// The languages of the user's computer, as in the header `Accept-Language` or the variable `LANG`.
    pub languages: Option<&'a str>,
}

/// A text in an encoding that it may be in.
pub struct Reading {
    pub encoding: &'static Encoding,
    pub text: String,
}

pub struct Decoded {
    /// The most likely one.
    pub first: Reading,
    /// Those that are nearly as likely.
    pub others: Vec<Reading>,
    /// Whether the first one is right. Without others it may still have words that no language has.
    pub is_certain: bool,
}

impl Reading {
    pub fn new(encoding: &'static Encoding, bytes: &[u8]) -> Self {
        Reading { encoding, text: decode_as(encoding, bytes) }
    }
}

/// Errors: the name in the hint is unknown.
pub fn decode(bytes: Vec<u8>, hint: EncodingHint) -> Result<Decoded, InputError> {
    let certain = |first: Reading| Ok(Decoded { first, others: Vec::new(), is_certain: true });
    if let Some((encoding, mark)) = Encoding::for_bom(&bytes) {
        return certain(Reading::new(encoding, &bytes[mark..]));
    }
    // The first character is nearly always ASCII, which in UTF-16 has a zero byte beside it.
    match bytes.get(..2) {
        Some([0, _]) => return certain(Reading::new(UTF_16BE, &bytes)),
        Some([_, 0]) => return certain(Reading::new(UTF_16LE, &bytes)),
        _ => {}
    }
    if let Some(name) = hint.name {
        let encoding = Encoding::for_label(name.as_bytes());
        let unknown =
            || InputError::new(format!("no encoding is called `{name}`; there are windows-1250, shift_jis and others"));
        return certain(Reading::new(encoding.ok_or_else(unknown)?, &bytes));
    }
    let bytes = match String::from_utf8(bytes) {
        Ok(text) => return certain(Reading { encoding: UTF_8, text }),
        Err(error) => error.into_bytes(),
    };
    if is_damaged_utf8(&bytes) {
        return certain(Reading::new(UTF_8, &bytes));
    }
    let (encodings, is_certain) = likely_encodings(&sample(&bytes), hint.languages.and_then(country));
    let mut readings = encodings.into_iter().map(|encoding| Reading::new(encoding, &bytes));
    let first = readings.next().unwrap_or_else(|| Reading::new(WINDOWS_1252, &bytes));
    Ok(Decoded { first, others: readings.collect(), is_certain })
}

fn decode_as(encoding: &'static Encoding, bytes: &[u8]) -> String {
    let mut text = encoding.decode_without_bom_handling(bytes).0.into_owned();
    // The decoder reserves three times the size.
    text.shrink_to_fit();
    text
}

/// Whether it is UTF-8 with some invalid sequences. Most non-ASCII characters are still valid, which is rare in other
/// encodings.
fn is_damaged_utf8(bytes: &[u8]) -> bool {
    let (mut good, mut broken) = (0, 0);
    for chunk in bytes.utf8_chunks() {
        good += chunk.valid().chars().filter(|letter| !letter.is_ascii()).count();
        broken += usize::from(!chunk.invalid().is_empty());
    }
    good > 0 && good >= broken
}

/// The first lines that are not ASCII.
fn sample(bytes: &[u8]) -> Vec<u8> {
    let mut sample = Vec::new();
    let lines = bytes.split_inclusive(|byte| matches!(byte, b'\n' | b'\r'));
    for line in lines.filter(|line| !line.is_ascii()) {
        sample.extend_from_slice(line);
        if sample.len() > SAMPLE_BYTES {
            // Half a character would rule out its encoding.
            let end = sample[..SAMPLE_BYTES].iter().rposition(u8::is_ascii).map_or(0, |at| at + 1);
            sample.truncate(end);
            break;
        }
    }
    sample
}

/// The encodings that a text may be in, each with another result and the most likely one first, and whether that one is
/// certain.
fn likely_encodings(sample: &[u8], country: Option<[u8; 2]>) -> (Vec<&'static Encoding>, bool) {
    let mut likely: Vec<(&'static Encoding, String)> = Vec::new();
    let add = |likely: &mut Vec<(&'static Encoding, String)>, encoding| {
        let text = decode_as(encoding, sample);
        if likely.iter().all(|(_, other)| *other != text) {
            likely.push((encoding, text));
        }
    };
    let (usual, best) = (guess(sample, b"", country), guess(sample, b"", None));
    add(&mut likely, usual);
    add(&mut likely, best);
    let agree = likely.len() == 1;
    let is_settled = agree && country.is_some();
    let words: &[&[u8]] = if is_latin(best) {
        &LATIN_WORDS
    } else if [WINDOWS_1251, WINDOWS_1253, KOI8_U, IBM866, ISO_8859_5, ISO_8859_7].contains(&best) {
        &OTHER_WORDS
    } else {
        &[]
    };
    if !is_settled && !words.is_empty() {
        let text = decode_as(best, sample);
        // What contradicts the user's language needs more evidence.
        let times = if agree { 1 } else { 3 };
        let changed = words.iter().map(|word| guess(sample, &word.repeat(times), None));
        let changed: Vec<_> = changed.filter(|&other| decode_as(other, sample) != text).collect();
        // The detector often takes Baltic languages for others.
        if changed.is_empty() && usual != WINDOWS_1257 {
            likely.retain(|(encoding, _)| *encoding == best);
        }
        changed.into_iter().for_each(|other| add(&mut likely, other));
    }
    let fewest = likely.iter().map(|(_, text)| count_odd_words(text)).min().unwrap_or_default();
    likely.retain(|(_, text)| count_odd_words(text) == fewest);

    // Excel on a Mac writes an encoding that the detector does not know. Its accents are signs and capitals elsewhere, or
    // else only the few letters that Windows has in the same place.
    let on_mac = decode_as(MACINTOSH, sample);
    let odd_on_mac = count_odd_words(&on_mac);
    let may_be_mac = || {
        let is_mac_letter = |byte: &u8| byte.is_ascii() || *byte < 0xa0 || *byte == 0xa7;
        let has_accents = |text: &str| text.chars().any(|letter| !letter.is_ascii() && is_latin_letter(letter));
        (country.is_none() || usual == WINDOWS_1252)
            && likely.first().is_some_and(|(encoding, text)| is_latin(encoding) && has_accents(text))
            && sample.iter().all(is_mac_letter)
    };
    if odd_on_mac < fewest {
        likely.insert(0, (MACINTOSH, on_mac));
    } else if odd_on_mac == fewest && may_be_mac() {
        add(&mut likely, MACINTOSH);
    }
    let words = likely.first().map_or(0, |(_, text)| foreign_words(text).count());
    let is_certain = likely.len() == 1 && 3 * fewest <= words;
    (likely.into_iter().map(|(encoding, _)| encoding).collect(), is_certain)
}

/// The detector's guess if the text went on with `more`.
fn guess(sample: &[u8], more: &[u8], country: Option<[u8; 2]>) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(sample, false);
    detector.feed(more, true);
    detector.guess(country.as_ref().map(<[u8; 2]>::as_slice), Utf8Detection::Deny)
}

/// The country, as in domains, that has the encodings of the first language: the detector wants it that way. English is
/// skipped, since computers in all countries are set to it.
fn country(languages: &str) -> Option<[u8; 2]> {
    let language = |tag: &str| match tag.trim().as_bytes() {
        [one, two, rest @ ..]
            if one.is_ascii_alphabetic()
                && two.is_ascii_alphabetic()
                && rest.first().is_none_or(|next| !next.is_ascii_alphanumeric()) =>
        {
            Some([one.to_ascii_lowercase(), two.to_ascii_lowercase()])
        }
        _ => None,
    };
    let language = languages.split([',', ':']).filter_map(language).find(|code| code != b"en")?;
    Some(match &language {
        // The detector expects ISO 8859-2 in Poland, Hungary and Slovenia, as pages had it, and not on a Windows.
        b"cs" | b"pl" | b"hu" | b"sl" | b"sq" => *b"cz",
        b"bs" | b"sr" => *b"ba",
        b"et" => *b"lv",
        b"el" => *b"gr",
        b"uk" => *b"ua",
        b"be" => *b"by",
        b"kk" => *b"kz",
        b"he" => *b"il",
        b"ar" | b"fa" | b"ur" => *b"sa",
        b"ja" => *b"jp",
        b"ko" => *b"kr",
        b"vi" => *b"vn",
        b"zh" => *b"sg",
        _ => language,
    })
}

fn is_latin(encoding: &Encoding) -> bool {
    [WINDOWS_1250, WINDOWS_1252, WINDOWS_1254, WINDOWS_1257, WINDOWS_1258, ISO_8859_2, ISO_8859_4, ISO_8859_13]
        .contains(&encoding)
}

/// The words that are not ASCII.
pub fn foreign_words(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|letter: char| letter.is_whitespace() || ",;|\"".contains(letter));
    words.filter(|word| !word.is_ascii())
}

/// The words that no language has, as they come from a wrong encoding: `JŸrgen`, `Paw³owski`, `M〕ller`.
fn count_odd_words(text: &str) -> usize {
    let is_odd = |word: &&str| {
        let mut letters = word.chars().peekable();
        let mut before = ' ';
        while let Some(letter) = letters.next() {
            if !letter.is_ascii() && is_misplaced(before, letter, letters.peek().copied().unwrap_or(' ')) {
                return true;
            }
            before = letter;
        }
        false
    };
    foreign_words(text).filter(is_odd).count()
}

/// Whether a character that is not ASCII never stands between these two.
fn is_misplaced(before: char, letter: char, after: char) -> bool {
    const BEFORE_NUMBERS_ONLY: &str = "¢£¤¥¦¬±²³¹¼½¾ƒ";
    match letter {
        '\u{80}'..='\u{9f}' | char::REPLACEMENT_CHARACTER | '†' | '‡' | 'ˆ' | '˜' | '¯' | '¸' => true,
        '…' | '™' | '®' => is_latin_letter(after),
        '’' | '–' | '—' | '©' | '°' | 'º' | 'ª' => false,
        _ if is_latin_letter(letter) => {
            letter.is_uppercase() && (before.is_lowercase() || before.is_uppercase() && after.is_lowercase())
        }
        // One letter of another script in a word.
        _ if letter > '\u{36f}' && letter.is_alphabetic() || letter >= '\u{2e80}' => {
            before.is_ascii_alphabetic() && after.is_ascii() && (before.is_lowercase() || after.is_alphabetic())
        }
        _ => is_latin_letter(after) && (is_latin_letter(before) || BEFORE_NUMBERS_ONLY.contains(letter)),
    }
}

fn is_latin_letter(letter: char) -> bool {
    letter < '\u{250}' && letter.is_alphabetic() && !"ªºƒ".contains(letter)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The likely texts, and whether the first one is certain.
    fn read(bytes: &[u8], languages: &str) -> (Vec<String>, bool) {
        let hint = EncodingHint { languages: Some(languages), ..EncodingHint::default() };
        let Decoded { first, others, is_certain } = decode(bytes.to_vec(), hint).expect("no name was given");
        (std::iter::once(first).chain(others).map(|reading| reading.text).collect(), is_certain)
    }

    fn encoded(name: &str, text: &str) -> Vec<u8> {
        let encoding = Encoding::for_label(name.as_bytes()).expect("there is one");
        let (bytes, _, is_lossy) = encoding.encode(text);
        assert!(!is_lossy, "{name} lacks a letter of {text}");
        bytes.into_owned()
    }

    #[test]
    fn unicode_is_recognized() {
        let text = "name;stadt\r\nJürgen;Köln";
        let utf_16 = |bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect::<Vec<u8>>();
        for (encoding, bytes) in [
            ("UTF-8", text.as_bytes().to_vec()),
            ("UTF-8 with a mark", ["\u{feff}", text].concat().into_bytes()),
            ("UTF-16, little end first", utf_16(u16::to_le_bytes)),
            ("UTF-16, big end first", utf_16(u16::to_be_bytes)),
            ("UTF-16 with a mark", [vec![0xff, 0xfe], utf_16(u16::to_le_bytes)].concat()),
        ] {
            assert_eq!(read(&bytes, ""), (vec![text.to_owned()], true), "{encoding}");
        }
    }

    #[test]
    fn tables_of_excel_are_read_in_the_encoding_of_their_country() {
        for (language, name, text) in [
            ("cs", "windows-1250", "Jméno;Město\r\nJiří Dvořák;Plzeň\r\nTomáš Růžička;Děčín"),
            ("pl", "windows-1250", "Imię;Miasto\r\nŁukasz Wójcik;Łódź\r\nMałgorzata Żak;Poznań"),
            ("hu", "windows-1250", "Név;Város\r\nErdős Pál;Győr\r\nSzűcs Ödön;Békéscsaba"),
            ("de", "windows-1252", "Vorname;Straße\r\nJürgen;Königsallee 5\r\nZoë;Am Größenberg 1"),
            ("fr", "windows-1252", "Prénom;Ville\r\nHélène;Besançon\r\nFrançois;Nîmes"),
            ("es", "windows-1252", "Nombre;Ciudad\r\nÍñigo Muñoz;A Coruña\r\nBegoña;León"),
            ("tr", "windows-1254", "İsim;Şehir\r\nAyşe Yıldız;İstanbul\r\nÇağrı Doğan;Eskişehir"),
            ("el", "windows-1253", "Όνομα;Πόλη\r\nΕλένη Παππά;Αθήνα"),
            ("ru", "windows-1251", "Имя;Город\r\nДмитрий Соколов;Москва"),
            ("ja", "shift_jis", "名前;都市\r\n佐藤 健;東京"),
        ] {
            let bytes = encoded(name, text);
            assert_eq!(read(&bytes, &format!("en-US,en;q=0.9,{language};q=0.8")), (vec![text.to_owned()], true));
            // Without the language the right text is certain, or one of several.
            let (texts, is_certain) = read(&bytes, "en");
            assert!(texts.iter().any(|read| read == text), "{language}: {texts:?}");
            assert!(is_certain || language == "fr", "{language}: {texts:?}");
        }
    }

    #[test]
    fn a_word_that_fits_in_several_encodings_has_several_readings() {
        let bytes = encoded("windows-1250", "carrier\r\nDvořák");
        let (texts, is_certain) = read(&bytes, "de");
        let expected = ["carrier\r\nDvoøák", "carrier\r\nDvořák"];
        assert!(!is_certain && expected.iter().all(|text| texts.iter().any(|read| read == text)), "{texts:?}");
        assert_eq!(read(&bytes, "cs_CZ.UTF-8"), (vec!["carrier\r\nDvořák".to_owned()], true));
        // The letters of German have the same place everywhere.
        let bytes = encoded("windows-1252", "carrier\r\nÖsterreichische Post");
        for languages in ["", "en", "cs", "de", "C.UTF-8"] {
            assert_eq!(read(&bytes, languages), (vec!["carrier\r\nÖsterreichische Post".to_owned()], true));
        }
    }

    #[test]
    fn what_macs_and_dos_write_is_never_certain() {
        let text = "carrier\r\nÖsterreichische Post";
        let (texts, is_certain) = read(&encoded("macintosh", text), "de");
        assert!(!is_certain && texts.iter().any(|read| read == text), "{texts:?}");
        for dos in [&b"name\r\nM\x81ller"[..], b"name\r\nJ\x81rgen;K\x94ln", b"name\r\nH\x82l\x8ane"] {
            assert!(!read(dos, "de").1, "{dos:?}");
        }
    }

    #[test]
    fn a_broken_letter_spoils_no_other() {
        let bytes = ["Zürich, Köln, M".as_bytes(), &[0xfc], b"nchen"].concat();
        assert_eq!(read(&bytes, ""), (vec!["Zürich, Köln, M\u{fffd}nchen".to_owned()], true));
    }

    #[test]
    fn a_long_text_is_sampled_between_characters() {
        let line = [&encoded("shift_jis", &"東京".repeat(20_000))[..], b"\n"].concat();
        assert!(sample(&line).len() <= SAMPLE_BYTES);
        let many = encoded("shift_jis", &"東京 ".repeat(20_000));
        assert!(sample(&many).ends_with(b" ") && sample(&many).len() > SAMPLE_BYTES / 2);
    }

    #[test]
    fn a_name_is_obeyed() {
        let hint = EncodingHint { name: Some("windows-1250"), languages: Some("de") };
        let read = decode(b"Dvo\xf8\xe1k".to_vec(), hint).map(|read| (read.first.text, read.is_certain));
        assert_eq!(read, Ok(("Dvořák".to_owned(), true)));
        let hint = EncodingHint { name: Some("latin-9000"), languages: None };
        assert!(decode(b"a".to_vec(), hint).is_err());
    }
}

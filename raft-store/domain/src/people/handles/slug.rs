//! Turns a name into a part of a URL.
//!
//! The tables are fixed here because Unicode's change between releases, and all nodes must derive the same result.
//! Changing them needs a new state version.

use std::ops::RangeInclusive;

/// Latin letters with accents, and Greek and Cyrillic ones, by their ASCII spelling. Many of the latter look like Latin
/// letters, so keeping them would let one handle pass for another.
const ASCII_SPELLINGS: &[(&str, &str)] = &[
    ("a", "ÀÁÂÃÄÅàáâãäåĀāĂăĄąǍǎǞǟǠǡǺǻȀȁȂȃḀḁẠạẢảẤấẦầẨẩẪẫẬậẮắẰằẲẳẴẵẶặаАәӘαΑάΆ"),
    ("ae", "æÆ"),
    ("b", "ḂḃḄḅḆḇбБ"),
    ("c", "ÇçĆćĈĉĊċČčḈḉћЋ"),
    ("ch", "чЧχΧ"),
    ("d", "ĎďḊḋḌḍḎḏḐḑḒḓđĐðÐдДδΔ"),
    ("dj", "ђЂ"),
    ("dz", "џЏ"),
    ("e", "ÈÉÊËèéêëĒēĔĕĖėĘęĚěȄȅȆȇḔḕḖḗḘḙḚḛḜḝẸẹẺẻẼẽẾếỀềỂểỄễỆệəƏеЕэЭεΕέΈ"),
    ("f", "ḞḟфФφΦ"),
    ("g", "ĜĝĞğĠġĢģǦǧǴǵḠḡгГґҐғҒγΓ"),
    ("h", "ĤĥȞȟḢḣḤḥḦḧḨḩḪḫẖħĦһҺ"),
    ("i", "ÌÍÎÏìíîïĨĩĪīĬĭĮįİǏǐȈȉȊȋḬḭḮḯỈỉỊịıиИіІηΗήΉιΙίΊϊΪ"),
    ("j", "ĴĵǰјЈ"),
    ("k", "ĶķǨǩḰḱḲḳḴḵкКκΚ"),
    ("kh", "хХ"),
    ("l", "ĹĺĻļĽľḶḷḸḹḺḻḼḽłŁлЛλΛ"),
    ("lj", "љЉ"),
    ("m", "ḾḿṀṁṂṃмМμΜ"),
    ("n", "ÑñŃńŅņŇňǸǹṄṅṆṇṈṉṊṋŋŊнНңҢνΝ"),
    ("nj", "њЊ"),
    ("o", "ÒÓÔÕÖòóôõöŌōŎŏŐőƠơǑǒǪǫǬǭȌȍȎȏṌṍṎṏṐṑṒṓỌọỎỏỐốỒồỔổỖỗỘộỚớỜờỞởỠỡỢợøØоОөӨοΟόΌωΩώΏ"),
    ("oe", "œŒ"),
    ("p", "ṔṕṖṗпПπΠ"),
    ("ps", "ψΨ"),
    ("q", "қҚ"),
    ("r", "ŔŕŖŗŘřȐȑȒȓṘṙṚṛṜṝṞṟрРρΡ"),
    ("s", "ŚśŜŝŞşŠšȘșṠṡṢṣṤṥṦṧṨṩсСσΣς"),
    ("sh", "шШ"),
    ("shch", "щЩ"),
    ("ss", "ßẞ"),
    ("t", "ŢţŤťȚțṪṫṬṭṮṯṰṱẗтТτΤ"),
    ("th", "þÞθΘ"),
    ("ts", "цЦ"),
    ("u", "ÙÚÛÜùúûüŨũŪūŬŭŮůŰűŲųƯưǓǔǕǖǗǘǙǚǛǜȔȕȖȗṲṳṴṵṶṷṸṹṺṻỤụỦủỨứỪừỬửỮữỰựуУўЎұҰүҮ"),
    ("v", "ṼṽṾṿвВβΒ"),
    ("w", "ŴŵẀẁẂẃẄẅẆẇẈẉẘ"),
    ("x", "ẊẋẌẍξΞ"),
    ("y", "ÝýÿŶŷŸẎẏẙỲỳỴỵỶỷỸỹйЙыЫυΥύΎϋΫ"),
    ("ya", "яЯ"),
    ("ye", "єЄ"),
    ("yi", "їЇ"),
    ("yo", "ёЁ"),
    ("yu", "юЮ"),
    ("z", "ŹźŻżŽžẐẑẒẓẔẕзЗζΖ"),
    ("zh", "жЖ"),
];

/// The letters and vowel signs of scripts that are kept as they are. They have no upper case.
const KEPT: &[RangeInclusive<char>] = &[
    '\u{5d0}'..='\u{5ea}',   // Hebrew
    '\u{620}'..='\u{63f}',   // Arabic
    '\u{641}'..='\u{64a}',   // Arabic
    '\u{671}'..='\u{6d3}',   // Arabic, for Persian and Urdu
    '\u{900}'..='\u{963}',   // Devanagari
    '\u{981}'..='\u{d63}',   // Bengali to Malayalam
    '\u{d82}'..='\u{ddf}',   // Sinhala
    '\u{e01}'..='\u{e3a}',   // Thai
    '\u{e40}'..='\u{e4e}',   // Thai
    '\u{e81}'..='\u{ecd}',   // Lao
    '\u{1000}'..='\u{103f}', // Myanmar
    '\u{10d0}'..='\u{10fa}', // Georgian
    '\u{1200}'..='\u{135a}', // Ethiopic
    '\u{1780}'..='\u{17b3}', // Khmer
    '\u{17b6}'..='\u{17d2}', // Khmer
    '\u{3005}'..='\u{3005}', // Ideographic iteration mark
    '\u{3041}'..='\u{309a}', // Hiragana
    '\u{30a1}'..='\u{30fa}', // Katakana
    '\u{30fc}'..='\u{30fe}', // Katakana
    '\u{3400}'..='\u{4dbf}', // Han
    '\u{4e00}'..='\u{9fff}', // Han
    '\u{ac00}'..='\u{d7a3}', // Hangul
];

/// Characters that are left out without ending a word: apostrophes, soft and hard signs, combining accents, Hebrew and
/// Arabic vowel points, and joiners.
fn is_silent(letter: char) -> bool {
    matches!(letter, '\'' | '’' | 'ь' | 'Ь' | 'ъ' | 'Ъ' | '\u{ad}' | '\u{640}' | '\u{200c}' | '\u{200d}')
        || matches!(letter, '\u{300}'..='\u{36f}' | '\u{591}'..='\u{5bd}' | '\u{64b}'..='\u{65f}')
}

/// Maps full-width ASCII to ASCII, and ASCII and Armenian to lower case.
fn fold(letter: char) -> char {
    let folded = match letter {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(letter) - 0xfee0),
        '\u{531}'..='\u{556}' => char::from_u32(u32::from(letter) + 0x30),
        _ => None,
    };
    folded.unwrap_or(letter).to_ascii_lowercase()
}

fn is_kept(letter: char) -> bool {
    let is_armenian = ('\u{561}'..='\u{586}').contains(&letter);
    letter.is_ascii_alphanumeric() || is_armenian || KEPT.iter().any(|range| range.contains(&letter))
}

/// The words of a name in lower case, joined by hyphens; empty if it has none. A hyphen also separates ASCII from other
/// scripts, so that a foreign letter cannot hide in a Latin word. The slug of a slug is that slug.
pub fn slugify(name: &str) -> String {
    let mut slug = String::new();
    let mut ends_word = false;
    for letter in name.chars().map(fold).filter(|letter| !is_silent(*letter)) {
        let mut buffer = [0; 4];
        let spelling = match is_kept(letter) {
            true => Some(&*letter.encode_utf8(&mut buffer)),
            false => ASCII_SPELLINGS.iter().find(|(_, letters)| letters.contains(letter)).map(|(ascii, _)| *ascii),
        };
        let Some(spelling) = spelling else {
            ends_word = true;
            continue;
        };
        if slug.chars().next_back().is_some_and(|last| ends_word || last.is_ascii() != spelling.is_ascii()) {
            slug.push('-');
        }
        slug.push_str(spelling);
        ends_word = false;
    }
    slug
}

/// The beginning of a slug, at most `max` characters. It ends after a word unless that loses more than half.
fn shorten(slug: &str, max: usize) -> &str {
    let Some((end, next)) = slug.char_indices().nth(max) else { return slug };
    let cut = &slug[..end];
    let word_end = if next == '-' { None } else { cut.rfind('-').filter(|at| *at >= end / 2) };
    &cut[..word_end.unwrap_or(end)]
}

/// The longest suffix of [`candidates`] before its last one.
const SUFFIX_MAX: usize = 7;

/// Slugs for `name` in order of preference: `name`, `name-2` to `name-9`, one with a part of `id`, and `id` itself.
/// `fallback` stands in for a name without words. `max` must be at least 26, the length of an id.
pub(super) fn candidates(name: &str, fallback: &str, id: [u8; 16], max: usize) -> Vec<String> {
    let slug = slugify(name);
    let id = ulid::Ulid::from_bytes(id).to_string().to_ascii_lowercase();
    let tail = &id[id.len() - (SUFFIX_MAX - 1)..];
    if slug.is_empty() {
        return vec![format!("{fallback}-{tail}"), id];
    }
    // A character outside ASCII takes nine in a URL.
    let max = if slug.is_ascii() { max } else { max.min(24) };
    let stem = shorten(&slug, max - SUFFIX_MAX);
    let mut candidates = vec![shorten(&slug, max).to_owned()];
    candidates.extend((2..=9).map(|number| format!("{stem}-{number}")));
    candidates.extend([format!("{stem}-{tail}"), id]);
    candidates
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn names_of_many_scripts_become_slugs() {
        for (name, slug) in [
            ("Heron Tee", "heron-tee"),
            ("  Nora's  Café & Bar! ", "noras-cafe-bar"),
            ("Cafe\u{301} Straße Łódź", "cafe-strasse-lodz"),
            ("Áo dài Việt", "ao-dai-viet"),
            ("Мастерская Ольги", "masterskaya-olgi"),
            ("Νόρα", "nora"),
            ("ＮＯＲＡ", "nora"),
            ("山田陶器 Tシャツ", "山田陶器-t-シャツ"),
            ("متجر نُورة", "متجر-نورة"),
            ("नोरा की दुकान", "नोरा-की-दुकान"),
            ("nסra", "n-ס-ra"),
            ("../a?b#c%2f\u{202e}", "a-b-c-2f"),
            ("🌵 !", ""),
        ] {
            assert_eq!(slugify(name), slug, "{name}");
        }
    }

    #[test]
    fn long_names_are_cut_after_a_word() {
        let all = candidates("The quick brown fox jumps over the lazy dog", "shop", [0; 16], 28);
        assert_eq!(all[..2], ["the-quick-brown-fox-jumps", "the-quick-brown-fox-2"]);
        assert_eq!(candidates("🌵", "shop", [0; 16], 30)[0], "shop-000000");
    }

    proptest! {
        #[test]
        fn candidates_are_short_slugs(name in "\\PC{0,80}|[a-c 山-]{0,80}", id in any::<[u8; 16]>()) {
            for candidate in candidates(&name, "shop", id, 30) {
                prop_assert_eq!(&slugify(&candidate), &candidate);
                prop_assert!((1..=30).contains(&candidate.chars().count()), "{}", candidate);
            }
        }
    }
}

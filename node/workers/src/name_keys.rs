//! Keys under which names that look alike are equal, so that a creator cannot pose as another one or as the shop.
//!
//! ICU supplies compatibility forms (`Ｎ`, `𝐍`, `ﬁ`), accents and invisible characters. Its data in this build has no
//! table of confusables, so Greek and Cyrillic letters that look like Latin ones are listed here.

use icu_normalizer::DecomposingNormalizerBorrowed;
use icu_properties::props::{DefaultIgnorableCodePoint, GeneralCategory, GeneralCategoryGroup};
use icu_properties::{CodePointMapData, CodePointSetData};
use livedrop_domain::people::sellers::NameKeys;

/// Letters and signs, by the Latin letters that they look like. `I`, `l` and `1` are one letter in many fonts.
const LOOK_ALIKES: [(&str, &str); 29] = [
    ("a", "АаΑαɑᴀ@"),
    ("ae", "æ"),
    ("b", "ВвЬьΒβʙ"),
    ("c", "Ссϲᴄ"),
    ("d", "ԁđðᴅ"),
    ("e", "ЕеЄєΕεᴇ"),
    ("f", "ϝꜰ"),
    ("g", "ɡɢԍ"),
    ("h", "НнһΗħʜ"),
    ("j", "Јјϳȷᴊ"),
    ("k", "КкΚκĸᴋ"),
    ("l", "i1|ıɩɪłʟІіӀӏΙιǀ"),
    ("m", "МмΜᴍ"),
    ("n", "Νηпոɴ"),
    ("o", "0ОоΟοσςøօᴏ"),
    ("oe", "œ"),
    ("p", "РрΡρᴘ"),
    ("q", "ԛ"),
    ("r", "гʀ"),
    ("s", "Ѕѕꜱ$"),
    ("ss", "ß"),
    ("t", "ТтΤτŧᴛ"),
    ("u", "υμսᴜ"),
    ("v", "νѵᴠ"),
    ("w", "ԝѡωᴡ"),
    ("x", "ХхΧχ×"),
    ("y", "УуүΥγʏ"),
    ("z", "Ζᴢ"),
    ("and", "&"),
];

/// The keys of a name: one for how it looks, and one regardless of case. They differ for Greek, where `Ν` looks like `N`
/// and `ν` like `v`.
pub fn name_keys(name: &str) -> NameKeys {
    [skeleton(name), skeleton(&name.to_lowercase())].map(|skeleton| {
        let digest = blake3::hash(skeleton.as_bytes());
        u64::from_be_bytes(*digest.as_bytes().first_chunk().expect("a digest has 32 bytes")).max(1)
    })
}

/// Whether two names share a key.
pub fn look_alike(one: &str, other: &str) -> bool {
    let keys = name_keys(one);
    name_keys(other).iter().any(|key| keys.contains(key))
}

/// Whether a name has something in it that looks like `part`.
pub fn contains_look_alike(name: &str, part: &str) -> bool {
    skeleton(name).contains(&skeleton(part)) || skeleton(&name.to_lowercase()).contains(&skeleton(&part.to_lowercase()))
}

/// The letters and digits of a name in their plainest form; all its visible characters if it has none.
fn skeleton(name: &str) -> String {
    let (invisible, categories) =
        (CodePointSetData::new::<DefaultIgnorableCodePoint>(), CodePointMapData::<GeneralCategory>::new());
    let decomposed = DecomposingNormalizerBorrowed::new_nfkd().normalize(name);
    let visible = || decomposed.chars().filter(|letter| !invisible.contains(*letter) && !letter.is_whitespace());
    let mut plain = String::new();
    for letter in visible() {
        if GeneralCategoryGroup::Mark.contains(categories.get(letter)) {
            // In other scripts, marks are vowels or change the consonant.
            let is_accent = ('\u{300}'..='\u{36f}').contains(&letter) || plain.ends_with(|base: char| base.is_ascii());
            plain.extend((!is_accent).then_some(letter));
        } else if let Some(latin) = latin_for(letter).or_else(|| letter.to_lowercase().find_map(latin_for)) {
            plain.push_str(latin);
        } else if letter.is_alphanumeric() {
            plain.extend(letter.to_lowercase());
        }
    }
    if plain.is_empty() { visible().collect() } else { plain.replace("rn", "m").replace("vv", "w") }
}

fn latin_for(letter: char) -> Option<&'static str> {
    LOOK_ALIKES.iter().find(|(_, others)| others.contains(letter)).map(|(latin, _)| *latin)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn case_spacing_accents_and_look_alikes_make_no_new_name() {
        let disguises = [
            "ATELIER NORA",
            " atelier-nora. ",
            "AtelierNora",
            "Atélier Nöra",
            "AteIier N0ra",
            "Ate\u{200b}lier\u{3164}Nora\u{fe0f}",
            "Ａｔｅｌｉｅｒ 𝐍𝐨𝐫𝐚",
            "Аtеliеr Nоrа",
            "ΑΤΕLΙΕR ΝΟRΑ",
            "Atelier Nora ✓",
        ];
        for name in disguises {
            assert!(look_alike("Atelier Nora", name), "{name}");
        }
        for (one, other) in
            [("Straße", "STRASSE"), ("Modern", "Modem"), ("ΝΟΡΑΣ", "Νόρας"), ("Дом", "ДОМ"), ("🌵", " 🌵")]
        {
            assert!(look_alike(one, other), "{one} {other}");
        }
    }

    #[test]
    fn different_names_stay_different() {
        for (one, other) in
            [("Atelier Nora", "Atelier Nova"), ("Studio 2", "Studio 3"), ("かき", "かぎ"), ("🌵", "🌻"), ("कल", "कुल")]
        {
            assert!(!look_alike(one, other), "{one} {other}");
        }
    }
}

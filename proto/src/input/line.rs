//! Texts that are a single line, such as names, sizes and tracking numbers.

/// Whether a character ends a line or is a command to a terminal. Unicode's line and paragraph separators are not in
/// its category of control characters, but mail clients and chats break lines at them.
pub fn is_control(letter: char) -> bool {
    letter.is_control() || matches!(letter, '\u{2028}' | '\u{2029}')
}

/// Whether a character overrides the writing direction, so that the text after it can be shown reversed.
pub fn is_direction_override(letter: char) -> bool {
    matches!(letter, '\u{202d}' | '\u{202e}')
}

/// Makes a text safe to embed in a line: control characters, with the spaces around them, become one space, and
/// direction overrides are removed. No-break spaces stay.
pub fn single_line(text: &str) -> String {
    let text = text.replace(is_direction_override, "");
    let parts = text.split(is_control).map(|part| part.trim_matches(' '));
    parts.filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_become_one_space() {
        for control in ["\n", " \r\n ", "\t", "\0", "\u{1b}", "\u{7f}", "\u{85}", "\u{9b}", "\u{2028}", "\u{2029}"] {
            assert_eq!(single_line(&format!("{control}Blue{control}mug{control}")), "Blue mug", "{control:?}");
        }
        assert_eq!(single_line("Mug\u{202e}05€"), "Mug05€");
    }

    #[test]
    fn ordinary_text_is_unchanged() {
        for text in ["", "49,50\u{a0}€", "Two  spaces", "👩\u{200d}🎨", "ספל\u{200f} 2"] {
            assert_eq!(single_line(text), text);
        }
    }
}

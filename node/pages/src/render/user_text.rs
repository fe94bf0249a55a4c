//! Text that a user wrote, as HTML: with its paragraphs and line breaks, and with its URLs as links.

use std::fmt::{self, Display};

use askama::filters::{Html, HtmlSafe, escape};

/// A link shows its own URL, so it cannot pretend to lead elsewhere.
pub struct UserText<'a>(pub &'a str);

impl HtmlSafe for UserText<'_> {}

impl Display for UserText<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lines: Vec<&str> = self.0.lines().map(str::trim_end).collect();
        for paragraph in lines.split(|line| line.is_empty()).filter(|paragraph| !paragraph.is_empty()) {
            f.write_str("<p dir=\"auto\">")?;
            for (index, line) in paragraph.iter().enumerate() {
                if index > 0 {
                    f.write_str("<br>")?;
                }
                write_line(f, line)?;
            }
            f.write_str("</p>")?;
        }
        Ok(())
    }
}

fn write_line(f: &mut fmt::Formatter<'_>, line: &str) -> fmt::Result {
    let escaped = |text| {
        let Ok(html) = escape(text, Html);
        html
    };
    // Each word keeps the character that ends it, which `find_url` leaves out of a URL.
    for word in line.split_inclusive(ends_url) {
        match find_url(word) {
            Some((before, url, after)) => {
                let scheme = if has_prefix(url, "www.") { "https://" } else { "" };
                let (before, url, after) = (escaped(before), escaped(url), escaped(after));
                write!(
                    f,
                    "{before}<a href=\"{scheme}{url}\" rel=\"nofollow ugc noopener\" dir=\"ltr\">{url}</a>{after}"
                )?;
            }
            None => write!(f, "{}", escaped(word))?,
        }
    }
    Ok(())
}

/// Quotation marks, invisible characters and the punctuation of other scripts are not part of a URL.
fn ends_url(character: char) -> bool {
    !(character.is_alphanumeric() || character.is_ascii_punctuation()) || matches!(character, '<' | '>' | '"' | '\\')
}

fn has_prefix(text: &str, prefix: &str) -> bool {
    text.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix))
}

/// Splits a word into what precedes its URL, the URL, and the punctuation after it.
fn find_url(word: &str) -> Option<(&str, &str, &str)> {
    let prefix_at = |index: usize| {
        let prefix = ["https://", "http://", "www."].into_iter().find(|prefix| has_prefix(&word[index..], prefix))?;
        let continues_word =
            word[..index].ends_with(|last: char| last.is_ascii_alphanumeric() || "@.-/".contains(last));
        (!continues_word).then_some((index, prefix.len()))
    };
    let (start, prefix_len) = word.char_indices().find_map(|(index, _)| prefix_at(index))?;
    let url = trim_punctuation(&word[start..]);
    let host = url.get(prefix_len..)?.split(['/', '?', '#']).next()?;
    // In `https://bank.example@other.example`, people would read the wrong host.
    let is_host = host.contains('.') && host.chars().all(|letter| letter.is_alphanumeric() || ".-:".contains(letter));
    is_host.then(|| (&word[..start], url, &word[start + url.len()..]))
}

/// Removes the punctuation of the sentence. A closing parenthesis stays if the URL has opened it.
fn trim_punctuation(mut url: &str) -> &str {
    let mut unopened = url.matches(')').count().saturating_sub(url.matches('(').count());
    loop {
        url = url.trim_end_matches(|last| ends_url(last) || ".,:;!?'*]".contains(last));
        match url.strip_suffix(')') {
            Some(shorter) if unopened > 0 => (url, unopened) = (shorter, unopened - 1),
            _ => return url,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The targets of the links in a text.
    fn links(text: &str) -> Vec<String> {
        let html = UserText(text).to_string();
        html.split("href=\"").skip(1).filter_map(|rest| Some(rest.split_once('"')?.0.to_owned())).collect()
    }

    #[test]
    fn blank_lines_separate_paragraphs_and_single_line_breaks_stay() {
        let html = UserText("\r\nS: 48 cm\r\nM: 52 cm\r\n \r\n\r\n<b>Wash</b> cold\n").to_string();
        let expected = "<p dir=\"auto\">S: 48 cm<br>M: 52 cm</p><p dir=\"auto\">&#60;b&#62;Wash&#60;/b&#62; cold</p>";
        assert_eq!(html, expected);
        assert_eq!(UserText(" \n").to_string(), "");
    }

    #[test]
    fn a_link_ends_before_the_punctuation_of_its_sentence() {
        for (text, link) in [
            ("See https://nora.example/care.", "https://nora.example/care"),
            ("(at www.nora.example), or", "https://www.nora.example"),
            ("(HTTP://nora.example/Heron_(bird))!", "HTTP://nora.example/Heron_(bird)"),
            ("„https://nora.example/größe“", "https://nora.example/größe"),
            ("詳細はhttps://nora.example/a。", "https://nora.example/a"),
            ("https://nora.example/?a=1&b=2#c", "https://nora.example/?a=1&#38;b=2#c"),
            ("https://nora.example/\"onclick=\"x", "https://nora.example/"),
            ("https://nora.example/\u{202e}fdp.exe", "https://nora.example/"),
        ] {
            assert_eq!(links(text), [link], "{text}");
        }
        let html = UserText("Ask (www.nora.example).").to_string();
        assert!(html.contains(">Ask (<a ") && html.ends_with(">www.nora.example</a>).</p>"), "{html}");
    }

    #[test]
    fn only_web_addresses_with_a_plain_host_become_links() {
        for text in [
            "javascript:alert(1)",
            "data:text/html,x",
            "https://",
            "www.",
            "awww.so.cute",
            "nora@www.nora.example",
            "https://bank.example@other.example/",
        ] {
            assert!(links(text).is_empty(), "{text}");
        }
    }
}

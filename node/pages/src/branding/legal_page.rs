//! Legal pages: terms, legal notice, privacy. They are written in Markdown.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};

use super::plain_text;
use crate::render::format;

#[derive(Debug)]
pub struct LegalPage {
    /// `terms` for the file `10-terms.md`.
    pub name: String,
    /// The first heading.
    pub title: String,
    /// Everything else, as HTML.
    pub html: String,
    /// The same as plain text.
    pub text: String,
}

impl LegalPage {
    /// Errors: a sentence that says what is missing.
    pub fn parse(file_name: &str, markdown: &str) -> Result<LegalPage, String> {
        let name = file_name.strip_suffix(".md").unwrap_or(file_name);
        let is_number = |text: &str| !text.is_empty() && text.bytes().all(|letter| letter.is_ascii_digit());
        // The number says only where its link stands.
        let name = name.split_once('-').filter(|(place, _)| is_number(place)).map_or(name, |(_, name)| name);
        let (mut title, mut in_title, mut body) = (String::new(), false, Vec::new());
        for event in Parser::new_ext(markdown, Options::ENABLE_TABLES) {
            match event {
                Event::Start(Tag::Heading { .. }) if title.is_empty() => in_title = true,
                Event::End(TagEnd::Heading(_)) if in_title => in_title = false,
                Event::Text(text) | Event::Code(text) if in_title => title.push_str(&text),
                Event::Html(_) | Event::InlineHtml(_) => {}
                _ if in_title => {}
                event => body.push(event),
            }
        }
        if name.is_empty() || title.is_empty() {
            return Err(format!("The page `{file_name}` needs a name and a heading, as in `# Terms`."));
        }
        let text = plain_text::from_markdown(&body);
        let mut html = String::new();
        html::push_html(&mut html, body.into_iter());
        // A wide table scrolls, which must also work with a keyboard.
        let html = html.replace("<table>", "<table tabindex=\"0\">");
        Ok(LegalPage { name: name.to_owned(), title, html, text })
    }

    pub fn path(&self) -> String {
        format!("/pages/{}", format::percent_encode(&self.name))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_has_its_first_heading_as_title_and_no_raw_html() {
        let markdown = "# Terms of `Mira`\n\nWe <b onclick='a()'>sell</b> [pots](https://mira.example).\n\n\
                        <script>alert(1)</script>\n\n## Returns\n\n| a | b |\n|---|---|\n| 1 | 2 |\n";
        let page = LegalPage::parse("10-terms.md", markdown).expect("a page");
        assert_eq!((page.path().as_str(), page.title.as_str()), ("/pages/terms", "Terms of Mira"));
        assert!(page.html.starts_with("<p>We sell <a href=\"https://mira.example\">pots</a>.</p>"), "{}", page.html);
        assert!(page.html.contains("<h2>Returns</h2>") && page.html.contains("<td>2</td>"), "{}", page.html);
        assert!(!page.html.contains("alert") && !page.html.contains("Terms"), "{}", page.html);
    }

    #[test]
    fn the_name_is_that_of_the_file_without_its_number() {
        for (file, path) in [
            ("10-legal-notice.md", "/pages/legal-notice"),
            ("legal-notice.md", "/pages/legal-notice"),
            ("20-Über uns.md", "/pages/%C3%9Cber%20uns"),
        ] {
            assert_eq!(LegalPage::parse(file, "# A").map(|page| page.path()), Ok(path.to_owned()));
        }
        for (file, markdown) in [("10-.md", "# A"), ("terms.md", "Only text")] {
            let refused = LegalPage::parse(file, markdown).expect_err("it is refused");
            assert!(refused.contains(file), "{refused}");
        }
    }
}

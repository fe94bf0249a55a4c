//! Markdown as plain text, for mails.

use pulldown_cmark::{Event, Tag, TagEnd};

/// Keeps what a contract depends on: paragraphs, the numbers of list items, and the targets of links.
pub fn from_markdown(events: &[Event]) -> String {
    let mut text = String::new();
    // The next number of each open list; `None` for bullets.
    let mut lists: Vec<Option<u64>> = Vec::new();
    let mut links = Vec::new();
    for event in events {
        match event {
            Event::Text(words) | Event::Code(words) => text.push_str(words),
            Event::SoftBreak => text.push(' '),
            Event::HardBreak => text.push('\n'),
            Event::Start(Tag::List(first)) => lists.push(*first),
            Event::End(TagEnd::List(_)) => {
                lists.pop();
                end_with_line_breaks(&mut text, if lists.is_empty() { 2 } else { 1 });
            }
            Event::Start(Tag::Item) => {
                end_with_line_breaks(&mut text, 1);
                text.push_str(&"  ".repeat(lists.len().saturating_sub(1)));
                match lists.last_mut() {
                    Some(Some(number)) => {
                        text.push_str(&format!("{number}. "));
                        *number += 1;
                    }
                    _ => text.push_str("- "),
                }
            }
            Event::Start(Tag::Link { dest_url, .. }) => links.push(dest_url),
            Event::End(TagEnd::Link) => {
                if let Some(url) = links.pop().filter(|url| !text.ends_with(url.trim_start_matches("mailto:"))) {
                    text.push_str(&format!(" ({url})"));
                }
            }
            Event::Start(Tag::TableCell) if !text.is_empty() && !text.ends_with('\n') => text.push_str(" | "),
            Event::End(TagEnd::TableHead | TagEnd::TableRow) => end_with_line_breaks(&mut text, 1),
            Event::End(TagEnd::Paragraph | TagEnd::Heading(_) | TagEnd::CodeBlock | TagEnd::Table) => {
                end_with_line_breaks(&mut text, 2);
            }
            _ => {}
        }
    }
    text.trim_end().to_owned()
}

fn end_with_line_breaks(text: &mut String, count: usize) {
    while !text.is_empty() && !text.ends_with(&"\n".repeat(count)) {
        text.push('\n');
    }
}

#[cfg(test)]
mod tests {
    use pulldown_cmark::{Options, Parser};

    use super::*;

    #[test]
    fn clauses_keep_their_numbers_and_links_their_targets() {
        let markdown = "## Returns\n\nWrite to <a@mira.example> or\nuse [the **form**](https://mira.example/f).\n\n\
                        3. Unused\n   - boxed\n4. Insured\n\n| Zone | Days |\n|---|---|\n| EU | 14 |\n";
        let events: Vec<_> = Parser::new_ext(markdown, Options::ENABLE_TABLES).collect();
        let expected = "Returns\n\nWrite to a@mira.example or use the form (https://mira.example/f).\n\n\
                        3. Unused\n  - boxed\n4. Insured\n\nZone | Days\nEU | 14";
        assert_eq!(from_markdown(&events), expected);
    }
}

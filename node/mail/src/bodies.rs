//! The plain-text and the HTML part of a mail.
//!
//! The mails of a broadcast differ only in their greeting and their links. They are rendered once, with marks in those
//! places, and each recipient gets a copy with their own values.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};

use askama::Template;
use livedrop_translations::Text;

use super::ShopIdentity;
use super::byline::Byline;
use super::content::{Head, Items, Layout, MailContent, Photo};
use super::theme::{Surface, Theme};

/// Enough for four broadcasts in all languages.
const SHARED_MAX: usize = 16;
/// Control characters are removed from all that people write, so nobody can place a mark of their own.
const GREETING_MARK: &str = "\u{1}";
const BUTTON_MARK: &str = "\u{2}";
const LEAVE_MARK: &str = "\u{3}";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Bodies {
    pub text: String,
    pub html: String,
}

/// The latest renderings with marks. One is used again only for equal content, so none can be out of date.
#[derive(Default)]
pub struct SharedBodies(Mutex<VecDeque<(MailContent, Bodies)>>);

#[derive(Template)]
#[template(path = "mail.html")]
struct HtmlMail<'a> {
    content: &'a MailContent,
    shop: &'a ShopIdentity,
    creator: Option<&'a Byline>,
    head: Head,
    items: &'a Items,
    theme: Theme,
    paper: Surface,
    panel: Surface,
}

#[derive(Template)]
#[template(path = "mail.txt", whitespace = "suppress")]
struct TextMail<'a> {
    content: &'a MailContent,
    shop: &'a ShopIdentity,
}

impl MailContent {
    pub fn to_html(&self, shop: &ShopIdentity) -> String {
        let creator = self.lead(shop);
        let head = self.head.clone().unwrap_or_else(|| Head::new(Layout::Letter, self.subject.clone()));
        let theme = Theme::new(creator.map(|creator| &creator.look), shop);
        let paper = theme.paper();
        let panel = theme.panel(head.layout);
        let items = if head.is_poster() { &self.showcase.items } else { &self.items };
        let mail = HtmlMail { content: self, shop, creator, head, items, theme, paper, panel };
        let html = self.language.within(|| mail.render()).expect("writing to a string does not fail");

        // Gmail cuts a mail off after about 100 KB, and the indentation would count.
        let lines: Vec<&str> = html.lines().map(str::trim_ascii).filter(|line| !line.is_empty()).collect();
        lines.join("\n")
    }

    pub fn to_text(&self, shop: &ShopIdentity) -> String {
        self.language.within(|| TextMail { content: self, shop }.render()).expect("writing to a string does not fail")
    }
}

impl HtmlMail<'_> {
    /// What mail programs show after the subject in their list.
    fn preview(&self) -> &str {
        let mut sentences = self.head.in_words.iter().chain(&self.content.paragraphs);
        sentences.next().map_or("", String::as_str)
    }

    /// They fit one line of a phone.
    fn thumbnail_width(&self, photo: &Photo) -> u32 {
        let width = 260 / self.content.thumbnails.len().max(2) as u32;
        photo.width_in(width, width * 3 / 2)
    }

    fn title_style(&self) -> String {
        self.theme.display(self.head.title_size())
    }
}

impl Bodies {
    pub fn render(content: &MailContent, shop: &ShopIdentity) -> Self {
        Bodies { text: content.to_text(shop), html: content.to_html(shop) }
    }

    fn fill(&mut self, mark: &str, value: &str) {
        self.text = self.text.replace(mark, value);
        self.html = self.html.replace(mark, &Text::from(value.to_owned()).html());
    }
}

impl SharedBodies {
    /// The same as [`Bodies::render`]. Only mails to a list are kept: the others have codes and addresses.
    pub fn render(&self, content: &MailContent, shop: &ShopIdentity) -> Bodies {
        let (Some((label, button_path)), Some(leave_path)) = (&content.button, &content.leave) else {
            return Bodies::render(content, shop);
        };
        let marked = MailContent {
            greeting: GREETING_MARK.to_owned(),
            button: Some((*label, BUTTON_MARK.to_owned())),
            leave: Some(LEAVE_MARK.to_owned()),
            ..content.clone()
        };

        let mut bodies = self.find_or_render(marked, shop);
        bodies.fill(BUTTON_MARK, button_path);
        bodies.fill(LEAVE_MARK, leave_path);
        bodies.fill(GREETING_MARK, &content.greeting);
        bodies
    }

    fn find_or_render(&self, marked: MailContent, shop: &ShopIdentity) -> Bodies {
        let mut shared = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, bodies)) = shared.iter().find(|(content, _)| *content == marked) {
            return bodies.clone();
        }

        let bodies = Bodies::render(&marked, shop);
        shared.push_front((marked, bodies.clone()));
        shared.truncate(SHARED_MAX);
        bodies
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_recipients_of_a_list_share_one_rendering() {
        let shop = ShopIdentity::new("https://shop.example");
        let shared = SharedBodies::default();
        for (number, name) in ["Ann", "<b>O'Neill & Co</b>"].into_iter().enumerate() {
            let content = MailContent {
                greeting: format!("Hi {name},"),
                button: Some(("View", format!("/orders/{number}"))),
                leave: Some(format!("/leave/{number}")),
                ..MailContent::test()
            };
            assert_eq!(shared.render(&content, &shop), Bodies::render(&content, &shop));
        }

        shared.render(&MailContent::test(), &shop);
        assert_eq!(shared.0.lock().unwrap().len(), 1);
    }
}

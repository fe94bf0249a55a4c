//! The top of an HTML mail: a few words in large type, and the facts that go with them.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    /// A heading, a greeting and paragraphs.
    Letter,
    /// A change or a loss, on a quiet panel.
    Notice,
    /// News of a drop, under its banner.
    Poster,
    /// Something is reserved, and the time to pay is running.
    Offer,
    /// Good news about an order.
    Confirmation,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Head {
    pub layout: Layout,
    pub title: String,
    /// The one fact that must not be missed, such as a time.
    pub lead: Option<String>,
    pub lines: Vec<String>,
    /// What the plain-text part says in its place, in whole sentences.
    pub in_words: Vec<String>,
}

impl Head {
    pub fn new(layout: Layout, title: String) -> Self {
        Head { layout, title, lead: None, lines: Vec::new(), in_words: Vec::new() }
    }

    /// For a subject such as `Shipped: Moon jar`, the form that those about orders and places have in all languages.
    pub fn of_subject(layout: Layout, subject: &str) -> Self {
        match subject.split_once(": ") {
            Some((event, name)) => Head { lines: vec![name.to_owned()], ..Head::new(layout, event.trim().to_owned()) },
            None => Head::new(layout, subject.to_owned()),
        }
    }

    pub fn is_letter(&self) -> bool {
        self.layout == Layout::Letter
    }

    pub fn is_poster(&self) -> bool {
        self.layout == Layout::Poster
    }

    /// Whether the button comes before the photos, so that a phone shows it without scrolling. The paragraphs then follow
    /// the photos.
    pub fn has_button(&self) -> bool {
        matches!(self.layout, Layout::Poster | Layout::Offer)
    }

    /// In pixels. The longest word of a title must fit a phone, also in a wider fallback font.
    pub fn title_size(&self) -> u32 {
        let longest_word = self.title.split_whitespace().map(|word| word.chars().count()).max().unwrap_or(0);
        let length = self.title.chars().count();
        if length > 40 || longest_word > 14 {
            30
        } else if length > 24 || longest_word > 11 || self.is_letter() {
            36
        } else if length > 12 || longest_word > 9 || !self.has_button() {
            44
        } else {
            56
        }
    }
}

//! The picture at the top of a drop's or a creator's page, and the size of the title below it. See `hero.css`.

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::look;

use crate::serving::request_context::RequestContext;

/// So many upright photos fill the widest banner.
pub const ROW_PHOTOS_MAX: usize = 5;

/// Its height depends on the page alone, so nothing moves when the picture arrives.
#[derive(Template)]
#[template(path = "fragments/banner.html")]
pub struct Banner {
    content: Content,
}

impl HtmlSafe for Banner {}

enum Content {
    /// The id of a picture that fills the banner.
    Cropped(String),
    /// The id of a tiny or upright picture, which is shown in front of its own colours.
    Whole(String),
    /// The URLs of photos that stand side by side.
    Row(Vec<String>),
}

impl Banner {
    pub fn of(banner: &look::Banner) -> Self {
        let id = banner.picture_id.clone();
        let content = if banner.can_be_cropped() { Content::Cropped(id) } else { Content::Whole(id) };
        Banner { content }
    }

    pub fn picture(context: &RequestContext, picture_id: &str) -> Self {
        let (width, height) = context.api().picture_size(picture_id).unwrap_or_default();
        Banner::of(&look::Banner::new(picture_id, width, height))
    }

    /// The first photo is in the middle. Without photos, nothing is rendered.
    pub fn row(mut urls: Vec<String>) -> Self {
        urls.truncate(ROW_PHOTOS_MAX);
        Banner { content: Content::Row(urls) }
    }

    pub fn is_cropped(&self) -> bool {
        matches!(self.content, Content::Cropped(_))
    }
}

/// About how many Latin letters a text is wide. East Asian characters and emoji count twice.
pub fn text_width(text: &str) -> usize {
    text.chars().map(|character| if character >= '\u{2e80}' { 2 } else { 1 }).sum()
}

/// The class of a title. The longer it is, the smaller its type, so that no title has to be cut off.
pub fn title_class(title: &str) -> &'static str {
    let width = text_width(title);
    let longest_word = title.split([' ', '-']).map(text_width).max().unwrap_or_default();

    // The display faces lack these scripts, and their tight lines do not suit the system's font.
    if title.chars().any(|character| character.is_alphabetic() && character >= '\u{370}') {
        return match width {
            ..=30 => "display-2 other-script",
            31..=56 => "display-3 other-script",
            _ => "display-4 other-script",
        };
    }

    if width <= 12 && longest_word <= 9 {
        "display-1"
    } else if width <= 30 && longest_word <= 14 {
        "display-2"
    } else if width <= 56 {
        "display-3"
    } else if width <= 100 {
        "display-4"
    } else {
        "display-5"
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_large_and_wide_picture_is_cropped() {
        let can_be_cropped = |width, height| Banner::of(&look::Banner::new("pic_1", width, height)).is_cropped();
        assert!(can_be_cropped(1_600, 800));
        assert!(!can_be_cropped(1_600, 2_000));
        assert!(!can_be_cropped(120, 60));
    }

    #[test]
    fn long_titles_long_words_and_wide_characters_get_smaller_type() {
        assert_eq!(title_class("Winter Kiln"), "display-1");
        assert_eq!(title_class("冬の窯出し展"), "display-2 other-script");
        assert_eq!(title_class("Weihnachtsausstellung"), "display-3");
        assert_eq!(title_class(&"Ofen ".repeat(40)), "display-5");
    }
}

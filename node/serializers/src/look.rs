//! A creator's look, as the API, pages and emails show it.

use livedrop_domain::catalogue::pictures;
use livedrop_domain::people::{profiles, sellers};
use livedrop_domain::{AccountId, FatalError, PictureId, View};
use livedrop_proto::palette::Colour;
use livedrop_proto::rest::look::{Banner, Look, Style};

/// The look of a creator, or the default if they have chosen none.
pub fn read(view: &dyn View, creator_id: AccountId) -> Result<Look, FatalError> {
    of_profile(view, &profiles::get(view, creator_id)?)
}

/// The same for a profile that has been read already.
pub fn of_profile(view: &dyn View, profile: &profiles::Profile) -> Result<Look, FatalError> {
    let stored = profile.look.unwrap_or_default();
    let style = Style::ALL.into_iter().find(|style| stored_style(*style) == stored.style);
    let banner = match stored.banner {
        Some(id) => shown_banner(view, id)?,
        None => None,
    };
    Ok(Look::new(style.unwrap_or_default(), stored.colour.map(Colour::new), banner))
}

/// A style as the state machine stores it.
pub fn stored_style(style: Style) -> profiles::Style {
    match style {
        Style::Gallery => profiles::Style::GALLERY,
        Style::Market => profiles::Style::MARKET,
        Style::Bold => profiles::Style::BOLD,
    }
}

/// A picture that is taken down is left out, since it would leave a hole at the top of every page.
fn shown_banner(view: &dyn View, id: PictureId) -> Result<Option<Banner>, FatalError> {
    if sellers::is_picture_hidden(view, id)? {
        return Ok(None);
    }
    let file = pictures::get(view, id)?.and_then(|picture| picture.file);
    Ok(file.map(|file| Banner::new(id.to_string(), file.width, file.height)))
}

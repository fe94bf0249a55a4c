//! The colours of each style that do not depend on the accent.

use super::{Colour, Scheme};

/// The fields are those of [`Palette`](super::Palette).
pub(super) struct BaseColours {
    pub scheme: Scheme,
    pub paper: Colour,
    pub card: Colour,
    pub ink: Colour,
    pub soft: Colour,
    pub line: Colour,
    pub dot: Colour,
}

pub(super) const GALLERY_LIGHT: BaseColours = BaseColours {
    scheme: Scheme::Light,
    paper: Colour::new(0xf7f4ed),
    card: Colour::new(0xfffdf9),
    ink: Colour::new(0x1f211d),
    soft: Colour::new(0x5f6058),
    line: Colour::new(0xdcd7ca),
    dot: Colour::new(0xc23b22),
};

pub(super) const GALLERY_DARK: BaseColours = BaseColours {
    scheme: Scheme::Dark,
    paper: Colour::new(0x171815),
    card: Colour::new(0x20221e),
    ink: Colour::new(0xf0ede4),
    soft: Colour::new(0xadada2),
    line: Colour::new(0x393b34),
    dot: Colour::new(0xf0704f),
};

pub(super) const MARKET_LIGHT: BaseColours = BaseColours {
    scheme: Scheme::Light,
    paper: Colour::new(0xfff8ea),
    card: Colour::new(0xffffff),
    ink: Colour::new(0x35200f),
    soft: Colour::new(0x6f5742),
    line: Colour::new(0xecdcbd),
    dot: Colour::new(0xb8401f),
};

pub(super) const MARKET_DARK: BaseColours = BaseColours {
    scheme: Scheme::Dark,
    paper: Colour::new(0x1f160e),
    card: Colour::new(0x2b2015),
    ink: Colour::new(0xfbf0dc),
    soft: Colour::new(0xc8b296),
    line: Colour::new(0x4a3925),
    dot: Colour::new(0xf58452),
};

pub(super) const BOLD: BaseColours = BaseColours {
    scheme: Scheme::Dark,
    paper: Colour::new(0x0d0d0d),
    card: Colour::new(0x1a1a1a),
    ink: Colour::new(0xf5f5f0),
    soft: Colour::new(0xa9a9a4),
    line: Colour::new(0x383838),
    dot: Colour::new(0xff5c39),
};

pub(super) const NEUTRAL_LIGHT: BaseColours = BaseColours {
    scheme: Scheme::Light,
    paper: Colour::new(0xf5f5f3),
    card: Colour::new(0xffffff),
    ink: Colour::new(0x181817),
    soft: Colour::new(0x5f5f5b),
    line: Colour::new(0xe1e1dd),
    dot: Colour::new(0xc73e19),
};

pub(super) const NEUTRAL_DARK: BaseColours = BaseColours {
    scheme: Scheme::Dark,
    paper: Colour::new(0x131312),
    card: Colour::new(0x1e1e1d),
    ink: Colour::new(0xf2f2ef),
    soft: Colour::new(0xa9a9a4),
    line: Colour::new(0x353533),
    dot: Colour::new(0xff7a54),
};

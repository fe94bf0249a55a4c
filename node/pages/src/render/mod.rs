//! What any template is built from: the layout, components, and values as text or HTML.

pub mod clock;
pub mod components;
pub mod format;
pub mod html;
pub mod icons;
pub mod layout;
pub mod page_writer;
pub mod pagination;
pub mod qr_code;
pub mod stencil;
pub mod user_text;

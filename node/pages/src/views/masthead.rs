//! The creator's picture and name, which take the place of the shop's on the pages of their drops and products.

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::models::Creator;

#[derive(Template)]
#[template(path = "layout/masthead.html")]
pub struct Masthead<'a> {
    pub creator: &'a Creator,
    pub url: &'a str,
}

impl HtmlSafe for Masthead<'_> {}

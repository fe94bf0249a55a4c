//! The guides for sellers and buyers, at `/help`. They are the files of `docs/help`, which `build.rs` copies here.

mod guide;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use askama::Template;
use axum::extract::Path;
use livedrop_translations::Language;
use rust_embed::RustEmbed;

use self::guide::{Guide, INDEX};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(RustEmbed)]
#[folder = "help/"]
struct Files;

/// The guides by the name of their file, without `.md`.
static GUIDES: LazyLock<BTreeMap<String, Guide>> = LazyLock::new(|| {
    let render = |file: &str| {
        let name = file.strip_suffix(".md")?;
        let markdown = Files::get(file)?.data;
        Some((name.to_owned(), Guide::parse(&String::from_utf8_lossy(&markdown))))
    };
    Files::iter().filter_map(|file| render(&file)).collect()
});

#[derive(Template)]
#[template(path = "help.html")]
struct GuideView {
    frame: Frame,
    guide: &'static Guide,
    is_index: bool,
    is_foreign: bool,
}

pub async fn show_index(context: RequestContext) -> Result<Page, PageError> {
    render(&context, INDEX)
}

pub async fn show(context: RequestContext, Path(name): Path<String>) -> Result<Page, PageError> {
    render(&context, &name)
}

fn render(context: &RequestContext, name: &str) -> Result<Page, PageError> {
    let guide = GUIDES.get(name).ok_or_else(PageError::not_found)?;
    let is_foreign = Language::current() != Language::English;
    Page::render(&GuideView { frame: context.frame(), guide, is_index: name == INDEX, is_foreign })
}

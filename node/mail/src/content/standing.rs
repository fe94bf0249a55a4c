//! Puts the statement of where a buyer stands into a mail.

use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::{FatalError, View};
use livedrop_pages_interface::statement::Statement;
use livedrop_translations::Text;

use super::{Head, Layout, MailContent, Photo, items};

/// The head, the paragraphs and the photos for a buyer who is still in line. `title` is the name of the drop.
pub(super) fn in_line(
    view: &dyn View,
    drop: &Drop,
    statement: &Statement,
    title: &str,
) -> Result<MailContent, FatalError> {
    let Statement { headline, summary, next_step, leftovers, .. } = statement;
    let head = Head {
        lead: Some(summary.to_string()),
        lines: vec![title.to_owned()],
        in_words: vec![format!("{headline} {summary}")],
        ..Head::new(Layout::Notice, headline.to_string())
    };
    Ok(MailContent {
        head: Some(head),
        thumbnails: missed_photos(view, drop, statement)?,
        paragraphs: statement.details().chain(next_step).chain(leftovers).map(Text::to_string).collect(),
        ..MailContent::default()
    })
}

pub(super) fn missed_photos(view: &dyn View, drop: &Drop, statement: &Statement) -> Result<Vec<Photo>, FatalError> {
    let Some(missed) = &statement.missed else { return Ok(Vec::new()) };
    let stock = drops::stock(view, drop.id)?;
    let skus: Vec<&str> = missed.items.iter().filter_map(|index| Some(stock.0.get(*index)?.sku.as_str())).collect();
    items::thumbnails(view, drop, &skus)
}

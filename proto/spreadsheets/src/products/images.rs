//! The images of a listed product. Only their URLs are imported: nodes never fetch them.

use livedrop_proto::invalid;

use super::super::{InputError, Record};
use super::columns::ROW_TYPE;
use super::rows::ProductRows;
use livedrop_proto::input::parse_image_url;

/// The limits of the API.
pub(super) const IMAGES_MAX: usize = 25;
const IMAGE_URL_MAX: usize = 2_000;
const VARIANT_IMAGE_URL_MAX: usize = 500;

/// Where Wix serves the images that its exports name.
const WIX_MEDIA: &str = "https://static.wixstatic.com/media/";

/// The images that pages can show, each once. `record` is the product's own row.
pub(super) fn usable(record: &Record, rows: &ProductRows, notes: &mut Vec<InputError>) -> Vec<String> {
    let mut urls = Vec::new();
    let mut unusable = None;
    for typed in rows.images.iter().chain(&rows.more_images).flat_map(|cell| split_cell(record, cell)) {
        match url(record, typed).filter(|url| url.len() <= IMAGE_URL_MAX) {
            Some(url) if urls.contains(&url) => {}
            Some(_) if urls.len() == IMAGES_MAX => {
                let most = IMAGES_MAX;
                notes.push(invalid!("input-note-images", "only its first {most} images are imported", most));
                break;
            }
            Some(url) => urls.push(url),
            None => unusable = unusable.or(Some(typed)),
        }
    }
    if let Some(typed) = unusable {
        let text: String = typed.chars().take(60).collect();
        notes.push(invalid!("input-note-image", "an image is left out: `{text}` is not a usable https URL", text));
    }
    urls
}

/// The first image in the cell of a variant. [`usable`] reports one that cannot be shown.
pub(super) fn of_variant(record: &Record, cell: &str) -> Option<String> {
    split_cell(record, cell).find_map(|typed| url(record, typed)).filter(|url| url.len() <= VARIANT_IMAGE_URL_MAX)
}

fn split_cell<'a>(record: &Record, cell: &'a str) -> impl Iterator<Item = &'a str> + use<'a> {
    let separator = if record.has(ROW_TYPE) { ";" } else { ", " };
    let lists = cell.lines().flat_map(move |line| line.split(separator));
    lists.flat_map(split_urls).filter(|typed| !typed.is_empty())
}

fn url(record: &Record, typed: &str) -> Option<String> {
    if is_wix_name(typed) && record.has(ROW_TYPE) {
        return Some(format!("{WIX_MEDIA}{typed}"));
    }
    parse_image_url(typed).ok()
}

/// Wix names a file by hexadecimal ids, as in `7ee6d5_6f58~mv2.jpg`. A name such as `mug.jpg` is not on its servers.
fn is_wix_name(name: &str) -> bool {
    let id = name.split(['_', '.', '~']).next().unwrap_or_default();
    id.len() >= 6
        && id.chars().all(|letter| letter.is_ascii_hexdigit())
        && name.chars().all(|letter| letter.is_ascii_alphanumeric() || "_~.-".contains(letter))
}

/// Splits at separators that another URL follows. Others are part of a URL.
fn split_urls(list: &str) -> Vec<&str> {
    const SEPARATORS: [char; 5] = [',', ';', '|', ' ', '\t'];
    let begins_url = |at: &usize| {
        list[..*at].ends_with(SEPARATORS) && ["http://", "https://"].iter().any(|it| list[*at..].starts_with(it))
    };
    let starts = list.match_indices("http").map(|(at, _)| at).filter(begins_url);
    let starts: Vec<usize> = std::iter::once(0).chain(starts).chain([list.len()]).collect();
    starts.windows(2).map(|range| list[range[0]..range[1]].trim_matches(SEPARATORS)).collect()
}

//! Readable links: `/@nora` for a creator, and `/@nora/heron-tee` for a product or a drop.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

/// The maximum number of ids in [`ListLinks`].
pub const IDS_MAX: usize = 100;

/// The canonical page of a creator, a product or a drop.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Link {
    /// `usr_…`, `prd_…` or `drp_…`
    pub id: String,
    /// The path in the shop, not percent-encoded. It has the id if there is no readable link: for a drop that has no
    /// slug and is not its product's current or next one, and for a creator who is not approved yet.
    #[schema(example = "/@nora/heron-tee")]
    pub path: String,
    /// `usr_…`
    pub creator_id: String,
    /// The creator's current handle.
    pub handle: Option<String>,
    /// The current slug of the product, or of a drop that has its own.
    pub slug: Option<String>,
    /// `drp_…`: for a product, the current or next drop, which its page shows. For a drop that was found by its slug, that
    /// drop.
    pub drop_id: Option<String>,
    /// `true` if that drop is only for people with a code, or for earlier followers; absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub restricted: bool,
    /// For a product, the title of that drop, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub drop_title: Option<String>,
    /// For a product, its first item in that drop, if the drop has `item_details`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sku: Option<String>,
    /// `true` if the product's items in that drop have different prices; absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub prices_differ: bool,
}

/// `GET /v1/links`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ListLinks {
    /// 1 to 100 ids of creators, products and drops, separated by commas.
    pub ids: String,
}

impl ListLinks {
    pub fn new<'a>(ids: impl IntoIterator<Item = &'a str>) -> Self {
        ListLinks { ids: ids.into_iter().collect::<Vec<_>>().join(",") }
    }
}

/// Links in the order of the ids, without those that do not exist or are hidden from the caller.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[non_exhaustive]
pub struct Links {
    pub items: Vec<Link>,
}

impl Links {
    pub fn new(items: Vec<Link>) -> Self {
        Links { items }
    }
}

/// `PUT /v1/me/handle`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewHandle {
    /// 2 to 30 letters, digits and single hyphens between them. Latin letters have no accents, and Greek and Cyrillic
    /// are written in Latin letters. Upper case and a leading `@` are ignored.
    #[schema(example = "nora")]
    pub handle: String,
}

impl NewHandle {
    pub fn new(handle: impl Into<String>) -> Self {
        NewHandle { handle: handle.into() }
    }
}

/// The handles of a creator.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct Handle {
    /// Null until the creator is approved.
    #[schema(required)]
    pub handle: Option<String>,
    /// Former handles, oldest first. They lead to the current one, and the creator can return to them.
    pub former: Vec<String>,
    /// How many new handles the creator can still choose.
    pub changes_left: u32,
}

/// The handle and the slug of a readable link, percent-decoded. `link` is a URL, a path, or begins with the `@`.
///
/// ```
/// use livedrop_proto::rest::links::split_path;
///
/// assert_eq!(split_path("https://shop.example/@nora/tee?sku=M"), Some(("nora".into(), Some("tee".into()))));
/// assert_eq!(split_path("nora@shop.example"), None);
/// ```
pub fn split_path(link: &str) -> Option<(String, Option<String>)> {
    let segments = link.split(['?', '#']).next()?.split('/').filter(|segment| !segment.is_empty());
    let mut segments = segments.map(|segment| percent_encoding::percent_decode_str(segment).decode_utf8_lossy());
    let handle = segments.find_map(|segment| segment.strip_prefix('@').map(str::to_owned))?;
    (!handle.is_empty()).then(|| (handle, segments.next().map(String::from)))
}

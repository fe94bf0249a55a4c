//! Pictures that creators upload, and what their pages say.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::Time;

/// The widths in which pictures are served, in pixels. Smaller originals are not enlarged.
pub const WIDTHS: [u32; 4] = [160, 480, 960, 1600];
/// The largest upload.
pub const UPLOAD_MAX: usize = 15 << 20;

/// A picture. It is served at `/pictures/{id}/{width}`, also as `…/preview` with 1,200 × 630 pixels.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Picture {
    /// `pic_…`
    pub id: String,
    /// In pixels of the upright original.
    pub width: u32,
    pub height: u32,
    /// The absolute URL of its largest size.
    pub url: String,
}

/// `POST /v1/picture_uploads`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPictureUpload {
    /// The size of the file, at most 15,728,640.
    #[schema(minimum = 1, maximum = 15_728_640)]
    pub bytes: u64,
}

/// The URL to `PUT` the file to, from any client or browser.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PictureUpload {
    /// `pic_…`
    pub id: String,
    pub url: String,
    #[schema(value_type = String, format = DateTime)]
    pub expires_at: Time,
}

/// `GET|PUT /v1/me/profile`: a creator's public profile.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Profile {
    /// At most 2,000 characters.
    #[serde(default)]
    #[schema(max_length = 2_000)]
    pub text: String,
    /// At most 6 `https` URLs.
    #[serde(default)]
    #[schema(max_items = 6)]
    pub links: Vec<String>,
    /// `pic_…`
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<String>,
}

//! Pictures in the forms of the studio.
//!
//! ```text
//!  form ── all files ──────────────► store ───┐
//!  upload.js ───┬─ file by file ───► upload ──┴──► API ──► nodes or bucket
//!               └─ address, file ─────────────────────────► bucket
//! ```

use askama::Template;
use askama::filters::HtmlSafe;
use axum::Json;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use http::StatusCode;
use http::header::CONTENT_TYPE;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pictures::NewPictureUpload;
use livedrop_proto::rest::problem::MEDIA_TYPE;
use livedrop_translations::t;
use serde::Deserialize;

use crate::forms::form::{UploadForm, field_error_text};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The part of a form that shows its pictures and takes more.
#[derive(Template)]
#[template(path = "studio/pictures.html")]
pub struct PictureField {
    /// The name of the fields with the ids.
    name: &'static str,
    is_portrait: bool,
    ids: Vec<String>,
    /// Whether `upload.js` sends the files into a bucket.
    has_bucket: bool,
    label: &'static str,
    hint: Option<&'static str>,
    error: Option<String>,
}

impl HtmlSafe for PictureField {}

impl PictureField {
    pub fn for_product(context: &RequestContext, ids: Vec<String>, error: Option<&str>) -> Self {
        PictureField {
            name: "pictures",
            is_portrait: false,
            ids,
            has_bucket: context.bucket().is_some(),
            label: t("catalog-photos"),
            hint: Some(t("catalog-photos-hint")),
            error: error.map(str::to_owned),
        }
    }

    pub fn for_portrait(context: &RequestContext, id: &str) -> Self {
        let ids = Some(id.to_owned()).filter(|id| !id.is_empty()).into_iter().collect();
        PictureField {
            name: "keep",
            is_portrait: true,
            ids,
            has_bucket: context.bucket().is_some(),
            label: t("catalog-portrait"),
            hint: None,
            error: None,
        }
    }
}

/// Stores the files that came with a form. Returns their ids, and why some were refused.
pub async fn store(context: &RequestContext, files: Vec<Bytes>) -> Result<(Vec<String>, Option<String>), PageError> {
    let (mut ids, mut refusals) = (Vec::new(), Vec::new());
    for file in files {
        match context.api().request(op::UploadPicture::new(file)).send().await {
            Ok(picture) => ids.push(picture.id),
            Err(error @ PageError::Refused(_)) => refusals.push(error.message()),
            Err(error) => return Err(error),
        }
    }
    refusals.dedup();
    Ok((ids, Some(refusals.join(" ")).filter(|why| !why.is_empty())))
}

/// What `upload.js` sends instead of a file if there is a bucket.
#[derive(Deserialize)]
struct BucketForm {
    /// The size of the file that needs an address.
    bytes: Option<u64>,
    /// The id of the picture whose file is in the bucket.
    upload: Option<String>,
}

/// Passes one picture on to the API, and the answer back to `upload.js`.
pub async fn upload(context: RequestContext, mut form: UploadForm) -> Result<Response, PageError> {
    context.require_creator()?;
    let BucketForm { bytes, upload } = form.parse()?;
    let api = context.api();
    let response = match (form.files.pop(), bytes, upload) {
        (Some(file), ..) => api.request(op::UploadPicture::new(file)).full_response().await,
        (None, Some(bytes), _) => {
            api.request(op::BeginPictureUpload::new(NewPictureUpload { bytes })).full_response().await
        }
        (None, None, Some(id)) => api.request(op::CompletePictureUpload::new(&id)).full_response().await,
        (None, None, None) => return Err(PageError::InvalidForm(t("studio-picture-missing").to_owned())),
    };
    match response {
        Ok((status, _, body)) => Ok((status, [(CONTENT_TYPE, "application/json")], body).into_response()),
        Err(PageError::Refused(mut problem)) => {
            if !problem.errors.is_empty() {
                problem.detail = field_error_text(&problem, &[("bytes", "studio-the-size-of-the-file")]);
            }
            let status = StatusCode::from_u16(problem.status).unwrap_or(StatusCode::BAD_GATEWAY);
            Ok((status, [(CONTENT_TYPE, MEDIA_TYPE)], Json(problem)).into_response())
        }
        Err(error) => Err(error),
    }
}

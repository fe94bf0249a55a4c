//! Uploading and serving pictures. The log has a row for each, never its content: the row exists before anything is
//! stored, and is confirmed afterwards.
//!
//! ```text
//!  POST /v1/pictures ─────────────────► convert ──► add ──► store ──► confirm
//!                                          ▲                  │          ▲
//!  POST /v1/picture_uploads ──► add        │                  └► delete ─┘
//!    browser ──► bucket ──► PUT /v1/picture_uploads/{id}         the original
//! ```

use axum::extract::{Path, State};
use bytes::Bytes;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use livedrop_domain::catalogue::pictures::{self, Add, Confirm, Picture, PictureFile, PictureState};
use livedrop_domain::{AccountId, FatalError, PictureId, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::operations::Raw;
use livedrop_proto::rest::pictures as api;
use livedrop_proto::rest::pictures::{UPLOAD_MAX, WIDTHS};
use livedrop_translations::text;

use crate::body::Json;
use crate::caching::Tags;
use crate::context::{Context, RequestId};
use crate::middleware::identity::Seller;
use crate::problem::{Problem, from_to};
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::visibility::{ensure_insider, private};
use crate::{AppState, consistency, error_codes, ids};
use livedrop_blob_store::pictures::Size;
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;
use livedrop_workers::pictures::Converted;

/// How long the address of an upload is valid.
const UPLOAD_URL_MS: u64 = 900_000;
/// An id always stands for the same picture.
const CACHE_FOREVER: &str = "public, max-age=31536000, immutable";

/// Upload a picture.
pub async fn upload(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
) -> Result<ApiResponse<api::Picture>, Problem> {
    let Context { request_id, body, .. } = context;
    if body.len() > UPLOAD_MAX {
        return Err(too_large());
    }
    let converted = state.pictures.convert(creator_id, body).await?;
    let id = ids::picture(state.now());
    store(&state, &request_id, (id, creator_id), &converted).await?;
    confirm(&state, &request_id, id, StatusCode::CREATED).await
}

/// Begin an upload into the bucket of the shop.
pub async fn begin_upload(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
    Json(body): Json<api::NewPictureUpload>,
) -> Result<ApiResponse<api::PictureUpload>, Problem> {
    let mut validator = Validator::default();
    let fits = (1..=UPLOAD_MAX as u64).contains(&body.bytes);
    validator.ensure(fits, "/bytes", from_to(1, UPLOAD_MAX));
    validator.finish()?;
    let now = state.now();
    let id = ids::picture(now);
    let url = state.pictures.upload_url(id, body.bytes, now).ok_or_else(no_bucket)?;
    let index = add(&state, &context.request_id, (id, creator_id), None).await?;
    let expires_at = format::time(now.after_ms(UPLOAD_URL_MS));
    let upload = api::PictureUpload { id: id.to_string(), url, expires_at };
    Ok(ApiResponse::json(StatusCode::CREATED, &upload).at(index))
}

/// Complete an upload into the bucket.
pub async fn complete_upload(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<api::Picture>, Problem> {
    let id = parse_id(&id)?;
    // An earlier attempt may have been made on another node.
    let get = |view: &dyn View| pictures::get(view, id);
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    let is_own = |picture: &Picture| picture.creator_id == creator_id && picture.state != PictureState::Removing;
    let Picture { state: picture_state, file, .. } =
        read.value.filter(is_own).ok_or_else(|| Problem::not_found("picture"))?;
    if let (PictureState::Ready, Some(file)) = (picture_state, file) {
        return Ok(ApiResponse::ok(&picture_shape(&state, id, &file)).at(read.index));
    }
    state.pictures.bucket_origin().ok_or_else(no_bucket)?;
    if let Some(upload) = state.pictures.take_upload(id).await? {
        let converted = state.pictures.convert(creator_id, upload).await?;
        store(&state, &context.request_id, (id, creator_id), &converted).await?;
        // The original may say where it was taken, so it must not outlive this request.
        state.pictures.delete_upload(id).await?;
    } else {
        // An earlier attempt may have come this far.
        let nothing = || Problem::new(&error_codes::NOT_FOUND, text("detail-nothing-uploaded"));
        let stored = file.ok_or_else(nothing)?;
        if !state.pictures.fetch(id, &stored).await? {
            return Err(nothing());
        }
    }
    confirm(&state, &context.request_id, id, StatusCode::OK).await
}

/// Read a picture.
pub async fn read(
    State(state): State<AppState>,
    Path((id, size)): Path<(String, String)>,
    headers: http::HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    let id = parse_id(&id)?;
    let size = Size::parse(&size).ok_or_else(|| Problem::not_found("picture"))?;
    let get = |view: &dyn livedrop_domain::View| {
        Ok((
            pictures::get(view, id)?.map(|picture| picture.creator_id),
            livedrop_domain::people::sellers::is_picture_hidden(view, id)?,
        ))
    };
    let (creator, is_hidden) = read_state(&*state.backend, get)?.value;
    if let Some(creator) = creator.filter(|_| is_hidden) {
        ensure_insider(&state, &headers, creator, "picture").await?;
    }
    let mut content = read_file(&state, id, size).await?;
    if content.is_none() && fetch(&state, id).await? {
        content = read_file(&state, id, size).await?;
    }
    let content = content.ok_or_else(|| Problem::not_found("picture"))?;
    let response = ApiResponse::from_bytes(StatusCode::OK, "image/jpeg", content);
    if is_hidden {
        return Ok(private(response));
    }
    let response = response.with(header::CACHE_CONTROL, HeaderValue::from_static(CACHE_FOREVER));
    Ok(match creator {
        Some(id) => Tags::new(&[format!("creator-{id}"), format!("pictures-{id}")]).attach(response),
        None => response,
    })
}

/// The problem of a file above [`UPLOAD_MAX`].
pub fn too_large() -> Problem {
    Problem::new(&error_codes::BODY_TOO_LARGE, text("detail-picture-large").with("most", UPLOAD_MAX >> 20))
}

fn no_bucket() -> Problem {
    Problem::new(&error_codes::WRONG_STATUS, text("detail-no-bucket"))
}

fn parse_id(id: &str) -> Result<PictureId, Problem> {
    id.parse().map_err(|_| Problem::not_found("picture"))
}

/// Announces a picture, and returns the log index.
async fn add(
    state: &AppState,
    request_id: &RequestId,
    (id, creator_id): (PictureId, AccountId),
    file: Option<PictureFile>,
) -> Result<u64, Problem> {
    let has_full_quota = |view: &dyn View| livedrop_domain::people::sellers::has_full_quota(view, creator_id);
    let mut quota_bytes = state.pictures.quota_bytes();
    let can_rise = quota_bytes > pictures::SMALL_QUOTA_BYTES && !read_state(&*state.backend, has_full_quota)?.value;
    if can_rise {
        quota_bytes = pictures::SMALL_QUOTA_BYTES;
    }

    match state.propose(request_id, Add { id, creator_id, file, quota_bytes }).await {
        Ok((_, index)) => Ok(index),
        Err(problem) if can_rise && *problem.code() == error_codes::PICTURES_FULL => {
            Err(problem.add_detail(text("detail-raise-quota")))
        }
        Err(problem) => Err(problem),
    }
}

/// Announces a picture and stores its content.
async fn store(
    state: &AppState,
    request_id: &RequestId,
    (id, creator_id): (PictureId, AccountId),
    converted: &Converted,
) -> Result<(), Problem> {
    add(state, request_id, (id, creator_id), Some(converted.file)).await?;
    Ok(state.pictures.store(id, converted).await?)
}

/// Makes a stored picture ready to be shown, and responds with it.
async fn confirm(
    state: &AppState,
    request_id: &RequestId,
    id: PictureId,
    status: StatusCode,
) -> Result<ApiResponse<api::Picture>, Problem> {
    let (file, index) = state.propose(request_id, Confirm { id }).await?;
    Ok(ApiResponse::json(status, &picture_shape(state, id, &file)).at(index))
}

async fn read_file(state: &AppState, id: PictureId, size: Size) -> Result<Option<Bytes>, Problem> {
    let read = state.pictures.files().read(id, size).await;
    Ok(read.map_err(|error| FatalError::new("reading a picture", error))?)
}

/// Gets the files of a picture that this node lacks. Returns whether it has them now.
async fn fetch(state: &AppState, id: PictureId) -> Result<bool, Problem> {
    match read_state(&*state.backend, |view| pictures::get(view, id))?.value {
        Some(Picture { state: PictureState::Ready, file: Some(file), .. }) => {
            Ok(state.pictures.fetch(id, &file).await?)
        }
        _ => Ok(false),
    }
}

fn picture_shape(state: &AppState, id: PictureId, file: &PictureFile) -> api::Picture {
    let url = format!("{}/pictures/{id}/{}", state.public_url, WIDTHS[WIDTHS.len() - 1]);
    api::Picture { id: id.to_string(), width: file.width, height: file.height, url }
}

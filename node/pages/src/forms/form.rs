//! Parses forms and protects them against cross-site request forgery.

use axum::extract::multipart::MultipartError;
use axum::extract::{FromRequest, Multipart, Request};
use bytes::Bytes;
use http::HeaderMap;
use http::header::{CONTENT_TYPE, HOST, ORIGIN};
use http_body_util::BodyExt;
pub use livedrop_pages_interface::UnreadForm;
use livedrop_proto::rest::Problem;
use livedrop_proto::rest::problem::code;
use livedrop_translations::t;
use serde::de::DeserializeOwned;

use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The hidden field with the CSRF token.
pub const CSRF_TOKEN_FIELD: &str = "form_token";

/// The hidden field with an idempotency key: a form that is submitted twice is processed once.
pub const IDEMPOTENCY_KEY_FIELD: &str = "press";

/// The field with the list of an import, which alone can be long.
const TABLE_FIELD: &str = "table";
/// More than a node reads, unless the text is no UTF-8 and grows when it is repaired.
const TABLE_BYTES_MAX: usize = 16 << 20;
/// The names and values of all other fields. Pages copy them several times.
const TEXT_BYTES_MAX: usize = 1 << 20;
/// Fields and files. Each takes memory, even if it is empty.
const FIELDS_MAX: usize = 5_000;

/// The fields and files of a form. Rejects cross-site submissions with `StaleForm`.
#[derive(Default)]
pub struct UploadForm {
    /// All but the table.
    pub fields: Vec<(String, String)>,
    /// The list of an import.
    pub table: String,
    pub files: Vec<Bytes>,
}

/// The fields of a form without files, with the same check.
pub struct Form<T>(pub T);

/// A form with nothing but a button.
#[derive(serde::Deserialize)]
pub struct EmptyForm {}

impl<S: Send + Sync> FromRequest<S> for UploadForm {
    type Rejection = PageError;

    async fn from_request(request: Request, state: &S) -> Result<Self, PageError> {
        let context = request.extensions().get::<RequestContext>().cloned().ok_or(PageError::StaleForm)?;
        let cross_site = is_cross_site(request.headers());
        let form = UploadForm::read(request, state).await?;
        if cross_site || !form.has_token_of(&context) {
            return Err(PageError::StaleForm);
        }
        if let Some(key) = form.field(IDEMPOTENCY_KEY_FIELD) {
            context.api().set_idempotency_key(key);
        }
        Ok(form)
    }
}

impl UploadForm {
    /// Reads the body, without any check of where it comes from.
    pub async fn read<S: Send + Sync>(request: Request, state: &S) -> Result<Self, PageError> {
        let media_type = request.headers().get(CONTENT_TYPE);
        let has_parts = media_type.is_some_and(|value| value.as_bytes().starts_with(b"multipart/form-data"));
        let mut form = if has_parts {
            let parts = Multipart::from_request(request, state).await;
            let parts = parts.map_err(|error| PageError::InvalidForm(error.body_text()))?;
            read_parts(parts).await?
        } else {
            let body = request.into_body().collect().await;
            let body = body.map_err(|error| PageError::InvalidForm(error.to_string()))?.to_bytes();
            if body.iter().filter(|byte| **byte == b'&').count() >= FIELDS_MAX {
                return Err(too_large());
            }
            UploadForm { fields: parse(&body)?, ..UploadForm::default() }
        };
        if let Some(at) = form.fields.iter().position(|(name, _)| name == TABLE_FIELD) {
            form.table = form.fields.remove(at).1;
        }
        let text_bytes: usize = form.fields.iter().map(|(name, value)| name.len() + value.len()).sum();
        if text_bytes > TEXT_BYTES_MAX || form.table.len() > TABLE_BYTES_MAX {
            return Err(too_large());
        }
        Ok(form)
    }

    /// Whether the form has the CSRF token of this browser.
    pub fn has_token_of(&self, context: &RequestContext) -> bool {
        context.is_csrf_token_valid(self.field(CSRF_TOKEN_FIELD).unwrap_or_default())
    }

    pub fn field(&self, name: &str) -> Option<&str> {
        self.fields.iter().find(|(other, _)| other == name).map(|(_, value)| value.as_str())
    }

    pub fn last_field(&self, name: &str) -> Option<&str> {
        self.fields.iter().rfind(|(other, _)| other == name).map(|(_, value)| value.as_str())
    }
}

async fn read_parts(mut parts: Multipart) -> Result<UploadForm, PageError> {
    let malformed = |error: MultipartError| PageError::InvalidForm(error.body_text());
    let mut form = UploadForm::default();
    for _ in 0..=FIELDS_MAX {
        let Some(part) = parts.next_field().await.map_err(malformed)? else { return Ok(form) };
        let name = part.name().unwrap_or_default().to_owned();
        let is_unnamed_file = part.file_name().map(str::is_empty);
        let content = part.bytes().await.map_err(malformed)?;
        match is_unnamed_file {
            None => form.fields.push((name, String::from_utf8_lossy(&content).into_owned())),
            Some(false) => form.files.push(content),
            // Browsers send this when no file was chosen.
            Some(true) => {}
        }
    }
    Err(too_large())
}

fn too_large() -> PageError {
    PageError::InvalidForm(t("form-too-large").to_owned())
}

impl UploadForm {
    /// The fields as a struct. Those that it does not have may be repeated.
    pub fn parse<T: DeserializeOwned>(&self) -> Result<T, PageError> {
        let encoded = serde_urlencoded::to_string(&self.fields);
        parse(encoded.map_err(|error| PageError::InvalidForm(error.to_string()))?.as_bytes())
    }
}

impl<T: DeserializeOwned, S: Send + Sync> FromRequest<S> for Form<T> {
    type Rejection = PageError;

    async fn from_request(request: Request, state: &S) -> Result<Self, PageError> {
        UploadForm::from_request(request, state).await?.parse().map(Form)
    }
}

/// The API's validation errors as sentences, one each. `labels` has the id of each field's name, by the first segment of
/// its JSON pointer.
pub fn field_error_text(problem: &Problem, labels: &[(&str, &'static str)]) -> String {
    let sentence = |pointer: &str, detail: &str| {
        let field = pointer.trim_start_matches('/').split('/').next().unwrap_or_default();
        let label = labels.iter().find(|(name, _)| *name == field).map_or("form-something", |(_, label)| *label);
        format!("{} {detail}.", t(label))
    };
    let each = problem.errors.iter().map(|error| sentence(&error.pointer, &error.detail));
    each.collect::<Vec<_>>().join(" ")
}

/// Why the API refused what was typed, to be shown beside it; an error that has nothing to do with it is returned.
pub fn refusal(error: PageError, labels: &[(&str, &'static str)]) -> Result<String, PageError> {
    match error {
        PageError::Refused(problem) if !problem.errors.is_empty() => Ok(field_error_text(&problem, labels)),
        PageError::Refused(problem)
            if [
                code::INVALID_REQUEST,
                code::SOLD_OUT,
                code::TOO_MANY_KEYS,
                code::SELLER_ACCOUNT_INACTIVE,
                code::LOST_SALES,
                code::WRONG_STATUS,
            ]
            .contains(&problem.code.as_str()) =>
        {
            Ok(problem.detail)
        }
        error => Err(error),
    }
}

/// The sentence for a name that was refused because it looks like another creator's or the shop's.
pub fn taken_name(error: &PageError) -> Option<String> {
    let PageError::Refused(problem) = error else { return None };
    let details = [t("field-name-taken"), t("field-name-of-shop")];
    let is_taken = problem.errors.iter().any(|error| details.contains(&error.detail.as_str()));
    is_taken.then(|| field_error_text(problem, &[("display_name", "application-the-name")]))
}

fn parse<T: DeserializeOwned>(body: &[u8]) -> Result<T, PageError> {
    serde_urlencoded::from_bytes(body).map_err(|error| PageError::InvalidForm(error.to_string()))
}

/// Browsers send this header; for older ones the CSRF token decides.
pub fn is_cross_site(headers: &HeaderMap) -> bool {
    headers.get("sec-fetch-site").is_some_and(|site| site != "same-origin" && site != "none")
}

/// Browsers without `Sec-Fetch-Site` send `Origin` with every form.
pub fn is_same_origin(headers: &HeaderMap) -> bool {
    if let Some(site) = headers.get("sec-fetch-site") {
        return site == "same-origin";
    }
    let origin = headers.get(ORIGIN).and_then(|origin| origin.to_str().ok()?.split_once("://"));
    origin.zip(headers.get(HOST)).is_some_and(|((_, origin), host)| host == origin)
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::problem::FieldError;
    use livedrop_translations::Language;

    use super::*;

    #[test]
    fn refused_fields_are_called_as_on_the_page() {
        let PageError::Refused(mut problem) = PageError::not_found() else { panic!("it has a problem") };
        let errors =
            ["/country", "/other/0"].map(|pointer| FieldError { pointer: pointer.into(), detail: "42".into() });
        problem.errors = errors.into();
        let message = || field_error_text(&problem, &[("country", "address-country")]);
        assert_eq!([message(), Language::German.within(message)], ["Country 42. Something 42.", "Land 42. Etwas 42."]);
    }
}

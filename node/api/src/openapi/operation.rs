//! Describes one operation, from its definition and from what its route declares.

use std::collections::BTreeMap;

use http::StatusCode;
use livedrop_proto::rest::operations::signature::{Content, Schemas, Signature};
use livedrop_proto::rest::{self, List, events};
use utoipa::PartialSchema;
use utoipa::openapi::path::{Operation, OperationBuilder, Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::request_body::{RequestBody, RequestBodyBuilder};
use utoipa::openapi::schema::ArrayItems;
use utoipa::openapi::security::SecurityRequirement;
use utoipa::openapi::{Content as Media, Ref, RefOr, Required, Response, ResponseBuilder, Responses, Schema};

use super::{Header, groups};
use crate::downloads;
use crate::middleware::rights;
use crate::response::JSON;

/// What a route adds to the definition of its operation.
#[derive(Default)]
pub struct RouteDocs {
    pub needs_token: bool,
    pub headers: Vec<Header>,
    pub extracted_headers: Vec<fn() -> Parameter>,
    pub accepts_csv: bool,
    pub body_description: Option<&'static str>,
    /// The descriptions of problems, by status.
    pub problems: BTreeMap<u16, String>,
}

/// Also adds the schemas that the operation refers to.
pub fn describe(signature: &Signature, docs: &RouteDocs, schemas: &mut Schemas) -> Operation {
    let text = text(signature, docs);
    let mut paragraphs = text.splitn(2, "\n\n");
    let id = signature.operation_id.map_or_else(|| snake_case(signature.definition.name), str::to_owned);
    let token = docs.needs_token.then(|| SecurityRequirement::new("bearer", Vec::<String>::new()));
    OperationBuilder::new()
        .tags(Some(groups::tags(signature)))
        .summary(paragraphs.next())
        .description(paragraphs.next())
        .operation_id(Some(id))
        .parameters(Some(parameters(signature, docs)).filter(|parameters| !parameters.is_empty()))
        .request_body(request_body(signature, docs, schemas))
        .responses(responses(signature, docs, schemas))
        // An empty list says that no token is needed; without it, that would be undefined.
        .securities(Some(token))
        .build()
}

/// The doc comment, and what an API key needs.
fn text(signature: &Signature, docs: &RouteDocs) -> String {
    let lines = signature.doc_comment.lines().map(|line| line.strip_prefix(' ').unwrap_or(line));
    let mut text = lines.collect::<Vec<_>>().join("\n");
    // As a second content type of the response, it would change what generated clients ask for and return.
    if matches!(signature.response_content, Content::Raw(downloads::CSV)) {
        text += &format!("\n\nWith `Accept: {}`, the response is a workbook.", rest::WORKBOOK_MEDIA_TYPE);
    }
    if !docs.needs_token {
        return text;
    }
    let other = rights::alternative(&signature.definition.method, signature.definition.path);
    let or_other = other.map(|right| format!(" or `{}`", right.name())).unwrap_or_default();
    let for_others = if rights::allows_site_keys(&signature.definition.method, signature.definition.path) {
        " The key of a creator's site can use it too."
    } else if rights::allows_helpers(&signature.definition.method, signature.definition.path) {
        " A helper's link can use it too."
    } else {
        ""
    };
    match rights::needed(&signature.definition.method, signature.definition.path) {
        Some(right) => format!("{text}\n\nAn API key needs the scope `{}`{or_other}.{for_others}", right.name()),
        None => format!("{text}\n\nNot with an API key."),
    }
}

fn snake_case(name: &str) -> String {
    let mut snake = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !snake.is_empty() {
            snake.push('_');
        }
        snake.push(letter.to_ascii_lowercase());
    }
    snake
}

/// The order must stay: some generated clients take parameters by position.
fn parameters(signature: &Signature, docs: &RouteDocs) -> Vec<Parameter> {
    let mut parameters = Vec::new();
    for (name, about) in signature.path_parameters.iter().zip(signature.path_docs) {
        let parameter = ParameterBuilder::new()
            .name(*name)
            .parameter_in(ParameterIn::Path)
            .required(Required::True)
            .description(Some(about.description))
            .example(about.example.map(Into::into))
            .schema(Some(String::schema()));
        parameters.push(parameter.build());
    }
    parameters.extend(docs.headers.iter().map(Header::parameter));
    parameters.extend(docs.extracted_headers.iter().map(|header| header()));
    parameters.extend(signature.query.iter().flat_map(|query| query()));
    if docs.accepts_csv {
        let sheet = ParameterBuilder::new()
            .name("sheet")
            .parameter_in(ParameterIn::Query)
            .required(Required::False)
            .description(Some("For a workbook: the name of the sheet to read, instead of the one that is open."))
            .schema(Some(String::schema()));
        parameters.push(sheet.build());
    }
    if matches!(signature.response_content, Content::Raw(events::MEDIA_TYPE)) {
        let about = "The id of the last event received. Without it, the stream has only new events.";
        parameters.push(Header::new("Last-Event-ID").optional().about(about).parameter());
    }
    parameters
}

fn request_body(signature: &Signature, docs: &RouteDocs, schemas: &mut Schemas) -> Option<RequestBody> {
    let (media_type, media) = media(signature.body_content, schemas)?;
    let mut body = RequestBodyBuilder::new().content(media_type, media);
    if docs.accepts_csv {
        body = body.content("text/csv", Media::new(Some(String::schema())));
    }
    Some(body.description(docs.body_description).required(Some(Required::True)).build())
}

fn responses(signature: &Signature, docs: &RouteDocs, schemas: &mut Schemas) -> Responses {
    let content = media(signature.response_content, schemas);
    let mut responses = Vec::new();
    for &(status, description) in signature.statuses {
        let mut response = ResponseBuilder::new().description(description);
        if let Some((media_type, media)) = &content
            && status != StatusCode::NOT_MODIFIED
        {
            response = response.content(*media_type, media.clone());
        }
        responses.push((status.to_string(), response.build()));
    }
    responses.extend(docs.problems.iter().map(|(status, description)| (status.to_string(), problem(description))));
    let any_problem = problem("A problem (RFC 9457).");
    // Linters of OpenAPI documents expect a client error.
    if docs.problems.range(400..500).next().is_none() {
        responses.push(("400".to_owned(), any_problem.clone()));
    }
    responses.push(("default".to_owned(), any_problem));
    responses.into_iter().collect()
}

fn problem(description: &str) -> Response {
    ResponseBuilder::new().description(description).content(rest::problem::MEDIA_TYPE, reference("Problem")).build()
}

/// The media type and the schema of a body.
fn media(content: Content, schemas: &mut Schemas) -> Option<(&'static str, Media)> {
    Some(match content {
        Content::Empty => return None,
        Content::Raw(events::MEDIA_TYPE) => (events::MEDIA_TYPE, super::events::stream(events::MEDIA_TYPE)),
        Content::Raw(media_type) if media_type.starts_with("image/") => (media_type, Media::default()),
        Content::Raw(media_type) => (media_type, Media::new(Some(String::schema()))),
        Content::AnyJson => (JSON, Media::default()),
        Content::Json(add_schema) => (JSON, reference(&add_schema(schemas))),
        Content::List(add_schema) => {
            let entry = add_schema(schemas);
            let name = format!("List_{entry}");
            schemas.push((name.clone(), list_schema(&entry)));
            (JSON, reference(&name))
        }
    })
}

fn reference(schema: &str) -> Media {
    Media::new(Some(Ref::from_schema_name(schema)))
}

/// Refers to the schema of the entries instead of copying it, so that generated clients have one type for both.
fn list_schema(entry: &str) -> RefOr<Schema> {
    let mut list = List::<String>::schema();
    if let RefOr::T(Schema::Object(object)) = &mut list
        && let Some(RefOr::T(Schema::Array(items))) = object.properties.get_mut("items")
    {
        items.items = ArrayItems::RefOrSchema(Box::new(Ref::from_schema_name(entry).into()));
    }
    list
}

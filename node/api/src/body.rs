//! Strict JSON parsing, with a JSON pointer to the invalid field.

use axum::extract::rejection::QueryRejection;
use axum::extract::{FromRequestParts, Query};
use http::header::CONTENT_TYPE;
use http::request::Parts;
use http::{HeaderMap, HeaderValue, Uri};
use livedrop_spreadsheets::{EntryLocation, ImportFile, ReadOptions, exceeds_json_values};
use livedrop_translations::{Text, text};
use serde::de::value::{MapDeserializer, SeqDeserializer};
use serde::de::{DeserializeOwned, IntoDeserializer, MapAccess, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, forward_to_deserialize_any};
use serde_json::error::Category;
use serde_json::{Map, Value};
use serde_path_to_error::{Path, Segment};

use super::context::Context;
use super::error_codes;
use super::problem::{Problem, input_detail};

/// Twice what the largest batch of products has. An empty object of three bytes can take 500 when it is parsed.
const VALUES_MAX: usize = 50_000;

/// A request body of type `T`.
pub struct Json<T>(pub T);

impl<T: DeserializeOwned, S: Send + Sync> FromRequestParts<S> for Json<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        let context = parts.extensions.get::<Context>().expect("HttpService adds the context");
        parse(&parts.headers, &context.body).map(Json)
    }
}

/// Parses a body, which `T` may borrow from. Rejects another media type than JSON, malformed JSON, and the first field
/// that is missing, unknown or invalid.
pub fn parse<'a, T: Deserialize<'a>>(headers: &HeaderMap, body: &'a [u8]) -> Result<T, Problem> {
    ensure_json(headers)?;
    if exceeds_json_values(body, VALUES_MAX) {
        return Err(Problem::new(&error_codes::BODY_TOO_LARGE, text("detail-many-values").with("most", VALUES_MAX)));
    }
    let mut reader = serde_json::Deserializer::from_slice(body);
    let read = serde_path_to_error::deserialize(&mut reader).map_err(|error| unreadable(body, &error))?;
    reader.end().map_err(|error| malformed(&error))?;
    if body.contains(&b'[') {
        ensure_objects::<T>(body)?;
    }
    Ok(read)
}

/// As [`parse`], but a valid body is read without tracking the path, which allocates for each field. Only for the most
/// frequent requests, because it compiles another deserializer of `T`.
pub fn parse_fast<'a, T: Deserialize<'a>>(headers: &HeaderMap, body: &'a [u8]) -> Result<T, Problem> {
    ensure_json(headers)?;
    match serde_json::from_slice(body) {
        Ok(read) if !body.contains(&b'[') => Ok(read),
        _ => parse(headers, body),
    }
}

fn ensure_json(headers: &HeaderMap) -> Result<(), Problem> {
    if headers.get(CONTENT_TYPE).is_some_and(|media_type| !is_json(media_type)) {
        return Err(Problem::new(&error_codes::UNSUPPORTED_MEDIA_TYPE, text("detail-send-json")));
    }
    Ok(())
}

type LocatedError = serde_path_to_error::Error<serde_json::Error>;

fn unreadable(body: &[u8], error: &LocatedError) -> Problem {
    match error.inner().classify() {
        Category::Data => invalid_field(error),
        Category::Eof if body.is_empty() => Problem::new(&error_codes::BAD_REQUEST, text("detail-needs-json")),
        Category::Syntax | Category::Eof | Category::Io => malformed(error.inner()),
    }
}

fn malformed(error: &serde_json::Error) -> Problem {
    Problem::new(&error_codes::BAD_REQUEST, text("detail-not-json").with("why", error.to_string()))
}

/// Rejects arrays in place of objects: serde would accept them as the fields in order.
fn ensure_objects<'a, T: Deserialize<'a>>(body: &[u8]) -> Result<(), Problem> {
    let Ok(value) = serde_json::from_slice(body) else { return Ok(()) };
    serde_path_to_error::deserialize::<_, T>(StrictValue(value)).map(drop).map_err(|error| invalid_field(&error))
}

/// A JSON value that deserializes into a struct only if it is an object.
struct StrictValue(Value);

impl<'de> Deserializer<'de> for StrictValue {
    type Error = serde_json::Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Self::Error> {
        match self.0 {
            Value::Array(items) => visitor.visit_seq(SeqDeserializer::new(items.into_iter().map(StrictValue))),
            Value::Object(fields) => visitor.visit_map(strict_fields(fields)),
            // Leaving these to `Value` would compile each visitor for its arrays and objects too.
            Value::String(text) => visitor.visit_string(text),
            Value::Number(number) => number.deserialize_any(visitor),
            Value::Bool(value) => visitor.visit_bool(value),
            Value::Null => visitor.visit_unit(),
        }
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        match self.0 {
            Value::Object(fields) => visitor.visit_map(strict_fields(fields)),
            // The body was read as this type before, so it can only be an array.
            _ => Err(serde::de::Error::invalid_type(Unexpected::Seq, &"an object")),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Self::Error> {
        match self.0 {
            Value::Null => visitor.visit_none(),
            _ => visitor.visit_some(self),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Result<V::Value, Self::Error> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        self.0.deserialize_enum(name, variants, visitor)
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf unit unit_struct seq tuple
        tuple_struct map identifier ignored_any
    }
}

fn strict_fields<'de>(fields: Map<String, Value>) -> impl MapAccess<'de, Error = serde_json::Error> {
    MapDeserializer::new(fields.into_iter().map(|(name, value)| (name, StrictValue(value))))
}

impl IntoDeserializer<'_, serde_json::Error> for StrictValue {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

fn is_json(media_type: &HeaderValue) -> bool {
    is_of_type(media_type, "application/json")
}

/// Whether the body is a table.
pub fn is_csv(headers: &HeaderMap) -> bool {
    let Some(media_type) = headers.get(CONTENT_TYPE) else { return false };
    is_of_type(media_type, "text/csv") || is_of_type(media_type, livedrop_proto::rest::WORKBOOK_MEDIA_TYPE)
}

/// Parses a table of at most [`UPLOAD_ROWS_MAX`](livedrop_spreadsheets::UPLOAD_ROWS_MAX) rows, of which `columns`
/// are known. Of a workbook, the sheet that the query names is read, or else the open one.
pub fn parse_table(
    uri: &http::Uri,
    headers: &HeaderMap,
    body: &[u8],
    columns: &[&[&str]],
) -> Result<ImportFile, Problem> {
    let mut query = url::form_urlencoded::parse(uri.query().unwrap_or_default().as_bytes());
    let sheet = query.find(|(name, _)| name == "sheet").map(|(_, sheet)| sheet);

    let options = ReadOptions { encoding: charset(headers), sheet: sheet.as_deref(), is_upload: true };
    let file = ImportFile::read_with(body.to_vec(), options, columns);
    file.map_err(|why| Problem::field("", text("field-file").with("why", input_detail(&why))))
}

/// The encoding that the media type names, as in `text/csv; charset=windows-1250`.
fn charset(headers: &HeaderMap) -> Option<&str> {
    let parameters = headers.get(CONTENT_TYPE)?.to_str().ok()?.split(';').skip(1);
    let mut parameters = parameters.filter_map(|parameter| parameter.split_once('='));
    let (_, named) = parameters.find(|(name, _)| name.trim().eq_ignore_ascii_case("charset"))?;
    Some(named.trim().trim_matches('"'))
}

/// Compares a media type without its parameters.
fn is_of_type(media_type: &HeaderValue, expected: &str) -> bool {
    let Ok(text) = media_type.to_str() else { return false };
    let media_type = text.split(';').next().unwrap_or_default().trim();
    media_type.eq_ignore_ascii_case(expected)
}

/// Where an entry of an uploaded list is, in the language of this task.
pub fn place(location: EntryLocation) -> String {
    let (place, number) = match location {
        EntryLocation::Line(number) => ("input-line", number),
        EntryLocation::Entry(number) => ("input-entry", number),
    };
    text(place).with("number", number.to_string()).to_string()
}

fn invalid_field(error: &LocatedError) -> Problem {
    let mut pointer = pointer(error.path());
    let detail = error_detail(error.inner());
    // Serde names missing and unknown fields only in its message.
    if let Some(name) = detail.strip_prefix("missing field `").and_then(|rest| rest.split('`').next())
        && !pointer.ends_with(&format!("/{name}"))
    {
        pointer = format!("{pointer}/{name}");
    }
    Problem::field(pointer, field_detail(&detail))
}

/// Serde speaks English only, and of Rust's types. What it says is quoted, but for a missing field and a wrong type.
fn field_detail(detail: &str) -> Text {
    if let Some(name) = detail.strip_prefix("missing field `").and_then(|rest| rest.strip_suffix('`')) {
        return text("field-missing").with("name", name);
    }
    if detail.starts_with("invalid ")
        && let Some((_, expected)) = detail.rsplit_once(", expected ")
        && let Some(requirement) = json_requirement(expected)
    {
        return requirement;
    }
    text("field-unread").with("why", detail)
}

/// What a value must be in JSON, given the name that serde has for its type.
fn json_requirement(expected: &str) -> Option<Text> {
    let integer = |least: i64, most: u64| {
        text("field-json-integer").with("least", least.to_string()).with("most", most.to_string())
    };

    // An array that is too short for a struct makes serde add "with 2 elements".
    let expected = expected.split_once(" with ").map_or(expected, |(name, _)| name);
    let requirement = match expected {
        "struct Money" => text("field-json-money").with("example", r#"{"amount": 3500, "currency": "EUR"}"#),
        "a map" | "an object" => text("field-json-object"),
        _ if expected.starts_with("struct ") || expected.contains("tagged enum ") => text("field-json-object"),
        "a sequence" => text("field-json-array"),
        "a string" | "a borrowed string" | "variant identifier" => text("field-json-string"),
        "a boolean" => text("field-json-boolean"),
        "f32" | "f64" => text("field-json-number"),
        "u8" => integer(0, u8::MAX.into()),
        "u16" => integer(0, u16::MAX.into()),
        "u32" => integer(0, u32::MAX.into()),
        "u64" | "usize" => integer(0, u64::MAX),
        "i32" => integer(i32::MIN.into(), i32::MAX.unsigned_abs().into()),
        "i64" => integer(i64::MIN, i64::MAX.unsigned_abs()),
        _ => return None,
    };
    Some(requirement)
}

/// The message without line and column: the pointer is more useful.
fn error_detail(error: &serde_json::Error) -> String {
    let text = error.to_string();
    match text.rfind(" at line ") {
        Some(end) => text[..end].to_owned(),
        None => text,
    }
}

/// A path as a JSON pointer (RFC 6901).
fn pointer(path: &Path) -> String {
    let mut pointer = String::new();
    for segment in path {
        let name = match segment {
            Segment::Seq { index } => index.to_string(),
            Segment::Map { key } => key.replace('~', "~0").replace('/', "~1"),
            Segment::Enum { variant } => variant.clone(),
            Segment::Unknown => continue,
        };
        pointer.push('/');
        pointer.push_str(&name);
    }
    pointer
}

/// Query parameters of type `T`.
pub struct Params<T>(pub T);

impl<T: DeserializeOwned, S: Send + Sync> FromRequestParts<S> for Params<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        Params::from_uri(&parts.uri)
    }
}

impl<T: DeserializeOwned> Params<T> {
    pub fn from_uri(uri: &Uri) -> Result<Self, Problem> {
        let Query(params) = Query::try_from_uri(uri).map_err(|rejection: QueryRejection| {
            let why = rejection.body_text();
            let why = why.strip_prefix("Failed to deserialize query string: ").unwrap_or(&why);
            Problem::new(&error_codes::BAD_REQUEST, text("detail-bad-parameter").with("why", why))
        })?;
        Ok(Params(params))
    }
}

/// Parses pairs of a query, as in `wait=5s`.
pub fn parse_pairs<T: DeserializeOwned>(pairs: &[&str]) -> Result<T, Problem> {
    let address = Uri::try_from(format!("/?{}", pairs.join("&")));
    let address = address.map_err(|_| Problem::new(&error_codes::BAD_REQUEST, text("detail-bad-url")))?;
    Params::from_uri(&address).map(|Params(read)| read)
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::models::{NewDrop, NewProduct};
    use livedrop_spreadsheets::{PARCEL_COLUMNS, PEOPLE_COLUMNS, UPLOAD_ROWS_MAX};

    use super::super::problem::InvalidField;
    use super::*;

    fn wrong(body: &str) -> (u16, String, String) {
        let problem = parse::<NewDrop>(&HeaderMap::new(), body.as_bytes()).expect_err("the body is invalid");
        let fast = parse_fast::<NewDrop>(&HeaderMap::new(), body.as_bytes()).expect_err("the body is invalid");
        assert_eq!(fast.shape("request"), problem.shape("request"));
        let status = problem.code().status;
        let errors = problem.errors();
        let [InvalidField { pointer, detail }] = errors else { return (status, String::new(), String::new()) };
        (status, pointer.clone(), detail.to_string())
    }

    #[test]
    fn the_invalid_field_is_named_by_a_json_pointer() {
        let unknown = wrong(r#"{"product_id":"p","creator_id":"me"}"#);
        assert_eq!((unknown.0, &unknown.1[..]), (422, "/creator_id"));
        let deep = wrong(r#"{"product_id":"p","items":[{"sku":"a","stock":1},{"sku":"b","stock":-1}]}"#);
        assert_eq!((deep.0, &deep.1[..]), (422, "/items/1/stock"));
        let missing = wrong(r#"{"items":[]}"#);
        assert_eq!((missing.0, &missing.1[..]), (422, "/product_id"));
        let missing = wrong(r#"{"product_id":"p","items":[{"stock":1}]}"#);
        assert_eq!((missing.0, &missing.1[..]), (422, "/items/0/sku"));
        assert_eq!(wrong(r#"{"product_id":"p","product_id":"q"}"#).0, 422);
        assert_eq!(wrong("[]").0, 422);
    }

    #[test]
    fn a_list_is_rejected_where_an_object_is_expected() {
        let whole = wrong(r#"["prd_1",null,null,null,null,null,null,null,null,null,null,5]"#);
        assert_eq!((whole.0, &whole.1[..]), (422, ""));
        let deep = wrong(
            r#"{"product_id":"p","items":[{"sku":"a","stock":1},["b",1,null,false,false,false,null,null,null,false,null,null,null,null,false,false,null]]}"#,
        );
        assert_eq!((deep.0, &deep.1[..]), (422, "/items/1"));
        assert_eq!(deep.2, "must be an object");
        let body = br#"{"product_id":"p","items":[{"sku":"[a]","stock":1}],"ends_at":null}"#;
        assert!(
            parse::<NewDrop>(&HeaderMap::new(), body).is_ok_and(|drop| drop.items.is_some_and(|all| all.len() == 1))
        );
    }

    #[test]
    fn a_wrong_type_is_explained_in_the_terms_of_json() {
        let money = r#"must be an object such as {"amount": 3500, "currency": "EUR"}, with the amount in minor units"#;
        let amount = "must be a whole number from 0 to 18446744073709551615";
        for (body, expected) in [
            (r#"{"price":35}"#, money),
            (r#"{"price":"35, expected a string"}"#, money),
            (r#"{"price":[35]}"#, money),
            (r#"{"price":{"amount":35.5}}"#, amount),
            (r#"{"price":{"amount":-1}}"#, amount),
            (r#"{"name":7}"#, "must be a string"),
            (r#"{"tags":"mugs"}"#, "must be an array"),
            (r#"{"draft":"yes"}"#, "must be true or false"),
            (r#"{"variants":["Red"]}"#, "must be an object"),
            ("7", "must be an object"),
        ] {
            let problem = parse::<NewProduct>(&HeaderMap::new(), body.as_bytes()).expect_err("the body is invalid");
            assert_eq!(problem.errors()[0].detail.to_string(), expected, "{body}");
        }
    }

    #[test]
    fn a_body_has_a_limited_number_of_values() {
        assert_eq!(wrong(&format!(r#"{{"items":[{}{{}}]}}"#, "{},".repeat(VALUES_MAX))).0, 413);
    }

    #[test]
    fn malformed_json_is_a_bad_request() {
        for body in ["", "{", "nonsense", "{\"product_id\":\"p\"} more"] {
            assert_eq!(wrong(body).0, 400, "{body}");
        }
    }

    fn headers(media_type: &'static str) -> HeaderMap {
        HeaderMap::from_iter([(CONTENT_TYPE, HeaderValue::from_static(media_type))])
    }

    #[test]
    fn a_table_is_read_in_the_encoding_that_its_media_type_names() {
        for (media_type, carrier, expected) in [
            ("text/csv; header=present; Charset=\"windows-1250\"", &b"\xc8esk\xe1 po\x9ata"[..], "Česká pošta"),
            ("text/csv; charset=ISO-8859-1", &b"\xd6sterreichische Post"[..], "Österreichische Post"),
            ("text/csv", "Österreichische Post".as_bytes(), "Österreichische Post"),
        ] {
            let table = [&b"order_id;carrier\nord_1;"[..], carrier].concat();
            let file =
                parse_table(&http::Uri::default(), &headers(media_type), &table, PARCEL_COLUMNS).expect("a table");
            let parcel = file.shipments().next().and_then(|row| row.result.ok().flatten()).expect("a parcel");
            assert_eq!(parcel.carrier, expected, "{media_type}");
        }
    }

    #[test]
    fn a_table_that_is_not_utf_8_needs_the_name_of_its_encoding() {
        let table = b"order_id;carrier\nord_1;Dvo\xf8\xe1k\n";
        for media_type in ["text/csv", "text/csv; charset=utf-8"] {
            let read = parse_table(&http::Uri::default(), &headers(media_type), table, PARCEL_COLUMNS);
            let detail = read.map(|_| ()).expect_err("it is not UTF-8").errors()[0].detail.to_string();
            for part in ["line 2", "CSV UTF-8", "`charset`"] {
                assert!(detail.contains(part), "{part} in {detail}");
            }
        }
    }

    #[test]
    fn a_table_has_a_limited_number_of_rows() {
        // Spreadsheets write many empty rows.
        let longest = format!("email;name\n{}{}", "a;\n".repeat(UPLOAD_ROWS_MAX), ";\n".repeat(100_000));
        let read =
            |table: &str| parse_table(&http::Uri::default(), &headers("text/csv"), table.as_bytes(), PEOPLE_COLUMNS);
        assert!(read(&longest).is_ok());
        let why = read(&(longest + "a;\n")).map(|_| ()).expect_err("it is too long");
        let detail = why.errors()[0].detail.to_string();
        assert!(detail.contains("more than 50000 rows"), "{detail}");
    }

    #[test]
    fn other_media_types_are_rejected() {
        let body = br#"{"product_id":"p"}"#;
        assert!(parse::<NewDrop>(&headers("application/json; charset=utf-8"), body).is_ok());
        let refused = parse::<NewDrop>(&headers("text/plain"), body).expect_err("text is not JSON");
        assert_eq!(refused.code().status, 415);
    }
}

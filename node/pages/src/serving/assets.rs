//! Static files. They are embedded in the program, and their URLs contain a hash of their content, so browsers cache
//! them forever.
//!
//! A visitor's first page has its stylesheets inlined, so that it is painted without another request. `shop.js` then
//! prefetches the files for the pages to come.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io::Write;
use std::sync::LazyLock;

use aws_lc_rs::digest::{SHA256, digest};
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use flate2::Compression;
use flate2::write::GzEncoder;
use http::header::{
    ACCESS_CONTROL_ALLOW_ORIGIN, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_SECURITY_POLICY, CONTENT_TYPE,
    REFERRER_POLICY, VARY, X_CONTENT_TYPE_OPTIONS,
};
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode};
pub use livedrop_pages_interface::accepts_gzip;
use livedrop_translations::{Language, text};
use rust_embed::RustEmbed;

use crate::Pages;
use crate::serving::{content_policy, styles};

/// Names the rules by which browsers fetch the page of a link before it is clicked.
pub static PREFETCH_RULES: LazyLock<HeaderValue> = LazyLock::new(|| {
    HeaderValue::try_from(format!("\"{}\"", url("prefetch.json"))).expect("addresses of files are ASCII")
});

const CSS: &str = "text/css; charset=utf-8";
const FONT: &str = "font/woff2";
const IMMUTABLE: HeaderValue = HeaderValue::from_static("public, max-age=31536000, immutable");
/// Browsers ask again before they use their copy.
pub const NO_CACHE: HeaderValue = HeaderValue::from_static("no-cache");
const PERMISSIONS_POLICY: HeaderName = HeaderName::from_static("permissions-policy");

#[derive(RustEmbed)]
#[folder = "static/"]
struct Embedded;

struct Asset {
    /// The hash in the URL.
    hash: String,
    url: String,
    /// What a content security policy needs to allow the file as an inline style.
    policy_source: String,
    media_type: &'static str,
    bytes: Bytes,
    /// The content, gzip-compressed.
    gzipped: Bytes,
}

/// Files that are served as one, so that a page needs fewer requests: the name, and the parts in their order. Their
/// scripts get no `TEXTS`.
const BUNDLES: [(&str, &[&str]); 5] = [
    ("live.js", &["vendor/htmx-4.0.2.min.js", "stream.js"]),
    ("shop.css", &["tokens.css", "layout.css", "components.css"]),
    ("admin.css", &["tables.css", "admin.css"]),
    ("pay.js", &["checkout.js", "pay.js"]),
    ("shop.js", &["components.js", "retry.js", "shop.js"]),
];

static ASSETS: LazyLock<BTreeMap<String, Asset>> = LazyLock::new(|| {
    let embedded = |name: &str| Some(Embedded::get(name)?.data);
    // Pages of the shop load tables.css alone.
    let is_part = |name: &str| name != "tables.css" && BUNDLES.iter().any(|(_, parts)| parts.contains(&name));
    let alone = Embedded::iter().filter(|name| !is_part(name));
    let files = alone.filter_map(|name| Some((name.to_string(), embedded(&name)?)));
    let bundles = BUNDLES.into_iter().map(|(name, parts)| {
        let parts: Vec<Cow<[u8]>> = parts.iter().copied().filter_map(bundle_part).collect();
        let separator: &[u8] = if name.ends_with(".js") { b";\n" } else { b"\n" };
        (name.to_owned(), parts.join(separator).into())
    });
    let ready = files.chain(bundles).map(|(name, bytes)| (prepare(&name, bytes), name));
    ready.filter_map(|(file, name)| Some((name, file?))).collect()
});

fn bundle_part(name: &str) -> Option<Cow<'static, [u8]>> {
    let bytes = Embedded::get(name)?.data;
    // Its bundle has vendored code, and so cannot be compacted as a whole.
    if name == "stream.js" {
        return Some(compact_script(std::str::from_utf8(&bytes).ok()?).into_bytes().into());
    }
    Some(bytes)
}

fn prepare(name: &str, bytes: Cow<'static, [u8]>) -> Option<Asset> {
    let ending = name.rsplit('.').next().unwrap_or_default();
    let (media_type, bytes) = match ending {
        "css" => {
            let css = std::str::from_utf8(&bytes).ok()?;
            let css = with_file_urls(css)? + &styles::colour_rules(name);
            (CSS, Bytes::from(minify_css(&css)))
        }
        "js" | "mjs" => {
            let script = match bytes {
                Cow::Borrowed(file) => add_texts(std::str::from_utf8(file).ok()?).into_bytes(),
                Cow::Owned(joined) => joined,
            };
            let is_compacted = COMPACTED_SCRIPTS.contains(&name);
            let script =
                if is_compacted { compact_script(std::str::from_utf8(&script).ok()?).into_bytes() } else { script };
            ("text/javascript; charset=utf-8", Bytes::from(script))
        }
        "svg" => ("image/svg+xml", Bytes::from(bytes.into_owned())),
        "png" => ("image/png", Bytes::from(bytes.into_owned())),
        "webp" => ("image/webp", Bytes::from(bytes.into_owned())),
        "woff2" => (FONT, Bytes::from(bytes.into_owned())),
        "json" => ("application/speculationrules+json", Bytes::from(bytes.into_owned())),
        _ => ("text/plain; charset=utf-8", Bytes::from(bytes.into_owned())),
    };
    let sha256 = <[u8; 32]>::try_from(digest(&SHA256, &bytes).as_ref()).ok()?;
    let packed = gzip(&bytes, Compression::best()).ok()?;
    let hash = short_hash(&sha256);
    let policy_source = content_policy::source_of(&bytes);
    Some(Asset { url: format!("/static/{hash}/{name}"), hash, policy_source, media_type, bytes, gzipped: packed })
}

/// Replaces the names of vendored files in a stylesheet with their URLs, which also work when it is inlined.
fn with_file_urls(css: &str) -> Option<String> {
    let mut parts = css.split("url(\"vendor/");
    let mut linked = parts.next()?.to_owned();
    for part in parts {
        let (name, _) = part.split_once('"')?;
        let file = Embedded::get(&format!("vendor/{name}"))?;
        let hash = short_hash(&file.metadata.sha256_hash());
        linked += &format!("url(\"/static/{hash}/vendor/{part}");
    }
    Some(linked)
}

/// Gives a script what it says, in all languages: `TEXTS(language)` becomes a function of the ids that stand in the
/// script. Its second argument takes the place of `{}`.
fn add_texts(script: &'static str) -> String {
    const VALUES: [&str; 4] = ["count", "price", "size", "time"];
    let Some((before, after)) = script.split_once("TEXTS") else { return script.to_owned() };
    let ids = after.split('"').filter(|part| part.starts_with("script-") || part.starts_with("embed-"));
    let write = |id| (id, VALUES.into_iter().fold(text(id), |text, name| text.with(name, "{}")).to_string());
    let all = |language: Language| -> BTreeMap<&str, String> { language.within(|| ids.clone().map(write).collect()) };
    let texts: BTreeMap<&str, _> = Language::ALL.into_iter().map(|language| (language.code(), all(language))).collect();
    let texts = serde_json::to_string(&texts).expect("texts can be written as JSON");
    let function = "(language) => (id, value) => (texts[language] ?? texts.en)[id].replace(\"{}\", () => value)";
    format!("{before}((texts) => {function})({texts}){after}")
}

/// The beginning of a file's SHA-256, as text.
pub fn short_hash(sha256: &[u8]) -> String {
    sha256.iter().take(8).map(|byte| format!("{byte:02x}")).collect()
}

pub fn gzip(bytes: &[u8], level: Compression) -> std::io::Result<Bytes> {
    let mut packing = GzEncoder::new(Vec::with_capacity(bytes.len() / 2), level);
    packing.write_all(bytes)?;
    packing.finish().map(Bytes::from)
}

/// The scripts of the checkout, a drop and its verification, which have the most. They must have no `/**` in a string, and
/// no multi-line strings.
const COMPACTED_SCRIPTS: [&str; 9] =
    ["cart.js", "draw.js", "drop.js", "gallery.js", "grid.js", "pay.js", "push.js", "shop.js", "standing.js"];

/// Removes JSDoc, comments on their own lines and needless spaces. Line breaks stay where they can end a statement.
fn compact_script(script: &str) -> String {
    let mut parts = script.split("/**");
    let mut code = parts.next().unwrap_or_default().to_owned();
    parts.for_each(|part| code += part.split_once("*/").map_or("", |(_, after)| after));
    let lines = code.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with("//"));
    lines.map(compact_line).fold(String::new(), |all, line| {
        let is_closed = line.ends_with([';', '{', ',', '(']) && !line.contains("//");
        all + &line + if is_closed { "" } else { "\n" }
    })
}

/// Removes the spaces around punctuation, up to the first character that may begin a template, a regular expression or
/// an escape.
fn compact_line(line: &str) -> String {
    let (plain, rest) = line.split_at(line.find(['`', '/', '\\', '\'']).unwrap_or(line.len()));
    let is_word = |character: char| character.is_alphanumeric() || matches!(character, '_' | '$');
    let is_sign = |character: char| matches!(character, '+' | '-');
    let (mut short, mut is_in_string) = (String::with_capacity(line.len()), false);
    for (at, character) in plain.char_indices() {
        is_in_string ^= character == '"';
        let is_between = |kind: fn(char) -> bool| short.ends_with(kind) && line[at + 1..].starts_with(kind);
        if character != ' ' || is_in_string || is_between(is_word) || is_between(is_sign) {
            short.push(character);
        }
    }
    short + rest
}

/// Removes comments, needless whitespace and leading zeros from a stylesheet, also within its strings.
fn minify_css(css: &str) -> String {
    let mut parts = css.split("/*");
    let mut text = parts.next().unwrap_or_default().to_owned();
    parts.for_each(|part| text += part.split_once("*/").map_or("", |(_, after)| after));
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let joined = lines.fold(String::with_capacity(text.len()), |mut all, line| {
        // A selector or value that continues on the next line keeps its space.
        if !all.is_empty() && !all.ends_with(['{', '}', ';', ',']) {
            all.push(' ');
        }
        all + line
    });
    let gaps = [(": ", ":"), ("; ", ";"), (", ", ","), (" > ", ">"), (" ~ ", "~")];
    let braces = [(" {", "{"), ("{ ", "{"), (" }", "}"), (";}", "}")];
    let zeros = [(":0.", ":."), (" 0.", " ."), ("(0.", "(."), (",0.", ",.")];
    gaps.into_iter().chain(braces).chain(zeros).fold(joined, |css, (long, short)| css.replace(long, short))
}

/// The names under which pages of 0.8.0 ask for these files. Such pages stay open during an upgrade.
const NAMES_IN_0_8: [(&str, &str); 3] =
    [("stand.css", "drop.css"), ("desk.css", "studio.css"), ("room.css", "ops.css")];

/// The URL of a static file.
pub fn url(name: &str) -> &'static str {
    ASSETS.get(name).map_or("/static/unknown/file", |file| &file.url)
}

/// The content of a stylesheet or a script, as it is served.
pub fn text_of(name: &str) -> &'static str {
    ASSETS.get(name).and_then(|file| std::str::from_utf8(&file.bytes).ok()).unwrap_or_default()
}

/// The file with this name in its URL.
fn find(name: &str) -> Option<&'static Asset> {
    ASSETS.get(NAMES_IN_0_8.iter().find(|(former, _)| *former == name).map_or(name, |(_, file)| file))
}

/// The tag that links a stylesheet, for a browser that has it cached.
pub fn linked_stylesheet(name: &str) -> String {
    ["<link rel=\"stylesheet\" href=\"", url(name), "\">"].concat()
}

/// The tag with the content of a stylesheet, and the source that allows it. Proxies may cache a page with either tag.
pub fn inlined_stylesheet(name: &str) -> Option<(String, &'static str)> {
    let file = ASSETS.get(name)?;
    let css = std::str::from_utf8(&file.bytes).ok()?;
    Some((format!("<style data-file=\"{}\">{css}</style>", file.url), &file.policy_source))
}

pub async fn serve(Path((hash, name)): Path<(String, String)>, request_headers: HeaderMap) -> Response {
    let Some(file) = find(&name) else { return StatusCode::NOT_FOUND.into_response() };
    let is_font = file.media_type == FONT;
    let gzip = accepts_gzip(&request_headers) && !is_font;
    let mut response = if gzip { file.gzipped.clone() } else { file.bytes.clone() }.into_response();
    let headers = response.headers_mut();
    headers.insert(VARY, HeaderValue::from_static("Accept-Encoding"));
    if gzip {
        headers.insert(CONTENT_ENCODING, HeaderValue::from_static("gzip"));
    }
    headers.insert(CONTENT_TYPE, HeaderValue::from_static(file.media_type));
    // Embeds and emails use the fonts too.
    if is_font {
        headers.insert(ACCESS_CONTROL_ALLOW_ORIGIN, HeaderValue::from_static("*"));
    }
    // The hash of another version, as during a rolling upgrade.
    let keep = if hash == file.hash { IMMUTABLE } else { NO_CACHE };
    headers.insert(CACHE_CONTROL, keep);
    set_security_headers(headers);
    response
}

/// Serves the current version of a file at an address without a hash.
async fn serve_current(name: &str, request_headers: HeaderMap) -> Response {
    serve(Path((String::new(), name.to_owned())), request_headers).await
}

pub async fn favicon(State(pages): State<Pages>, request_headers: HeaderMap) -> Response {
    match pages.0.settings.branding.logo() {
        Some(logo) => logo.icon.respond(&request_headers),
        None => serve_current("mark.svg", request_headers).await,
    }
}

/// The script that shows alerts, with the icon of the shop.
pub async fn service_worker(State(pages): State<Pages>, request_headers: HeaderMap) -> Response {
    let Some(script) = ASSETS.get("sw.js").filter(|_| pages.0.settings.branding.has_logo()) else {
        return serve_current("sw.js", request_headers).await;
    };
    let own = String::from_utf8_lossy(&script.bytes).replace("/static/app/mark.png", "/icon.png");
    file_response(own, script.media_type, NO_CACHE)
}

/// The script that sells a drop on other sites. Its address never changes, so browsers ask again after an hour.
pub async fn embed(request_headers: HeaderMap) -> Response {
    let mut response = serve_current("embed.js", request_headers).await;
    response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("public, max-age=3600"));
    response
}

pub async fn robots() -> &'static str {
    "User-agent: *\nDisallow: /orders\nDisallow: /report\nDisallow: /staff\nDisallow: /studio\nDisallow: /v1/\n"
}

/// A file that is no part of the program. `keep` says how long it may be cached.
pub fn file_response(content: impl IntoResponse, media_type: &'static str, keep: HeaderValue) -> Response {
    let mut response = content.into_response();
    let headers = response.headers_mut();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static(media_type));
    headers.insert(CACHE_CONTROL, keep);
    set_security_headers(headers);
    response
}

/// Sets the security headers that every response has.
pub fn set_security_headers(headers: &mut HeaderMap) {
    headers.insert(CONTENT_SECURITY_POLICY, content_policy::USUAL.clone());
    headers.insert(X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    headers.insert(REFERRER_POLICY, HeaderValue::from_static("same-origin"));
    headers.insert(PERMISSIONS_POLICY, HeaderValue::from_static("camera=(), microphone=(), geolocation=()"));
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use flate2::read::GzDecoder;
    use livedrop_proto::rest::money::minor_digits;

    use super::*;

    #[test]
    fn minifying_css_changes_no_meaning() {
        let css =
            "/* Why. */\n.a,\n.a > .b ~ .c {\n    margin: 0 calc(1px + 2px);\n    font: 1rem\n        serif;\n}\n";
        assert_eq!(minify_css(css), ".a,.a>.b~.c{margin:0 calc(1px + 2px);font:1rem serif}");
        let css = ".a :checked { padding: 0.5rem 0.25rem 10.5rem 0; scale: min(0.9, 0.8); }";
        assert_eq!(minify_css(css), ".a :checked{padding:.5rem .25rem 10.5rem 0;scale:min(.9,.8)}");
    }

    #[test]
    fn compacting_a_script_changes_no_meaning() {
        for (script, short) in [
            ("// Why.\n  const a = /** @type {B} */ (b) - -c;", "const a=(b)- -c;"),
            ("a();\nb(); // Why,\nc\nd;", "a();b();// Why,\nc\nd;"),
            ("return find(\"a, b\") ?? `${c} + d`;", "return find(\"a, b\")??`${c} + d`;"),
            ("a = \"b / c, d\" + e.replace(/ , /, f);", "a=\"b / c, d\" + e.replace(/ , /, f);"),
        ] {
            assert_eq!(compact_script(script), short);
        }
    }

    #[test]
    fn gzip_is_served_only_when_it_is_accepted() {
        for (accepted, expected) in [
            (None, false),
            (Some("gzip, deflate, br, zstd"), true),
            (Some("br, GZIP;q=0.5"), true),
            (Some("gzip;q=0, br"), false),
            (Some("gzip;q=0.000"), false),
            (Some("identity"), false),
        ] {
            let request_headers = accepted
                .map(|value| (http::header::ACCEPT_ENCODING, HeaderValue::from_static(value)))
                .into_iter()
                .collect();
            assert_eq!(accepts_gzip(&request_headers), expected, "{accepted:?}");
        }
        let script = &ASSETS["live.js"];
        let mut unpacked = Vec::new();
        GzDecoder::new(&script.gzipped[..]).read_to_end(&mut unpacked).expect("the file is valid gzip");
        assert!(unpacked == script.bytes && script.gzipped.len() * 2 < script.bytes.len());
    }

    #[test]
    fn the_script_for_other_sites_knows_the_digits_of_every_currency() {
        let script = std::str::from_utf8(&ASSETS["embed.js"].bytes).expect("scripts are text");
        let (_, table) = script.split_once("const DIGITS = Object.entries({").expect("the script has a table");
        let listed = [0, 3, 4].map(|digits| {
            let (_, codes) = table.split_once(&format!(" {digits}: \"")).expect("they are listed");
            (digits, codes.split('"').next().unwrap_or_default().split(' ').collect::<Vec<_>>())
        });
        for number in 0..26 * 26 * 26_u32 {
            let letters = [number / (26 * 26), number / 26 % 26, number % 26];
            let code = String::from_iter(letters.map(|letter| char::from(b'A' + letter as u8)));
            let known = listed.iter().find(|(_, codes)| codes.contains(&code.as_str()));
            assert_eq!(known.map_or(2, |(digits, _)| *digits), minor_digits(&code), "{code}");
        }
    }

    #[test]
    fn a_script_has_its_texts_in_every_language() {
        let script = add_texts("const t = TEXTS(language);\nbutton.textContent = t(\"embed-left\", count);\n");
        for (code, button) in [("en", "{} left"), ("de", "noch {}")] {
            assert!(script.contains(&format!(r#""{code}":{{"embed-left":"{button}"}}"#)), "{script}");
        }
        for (name, file) in ASSETS.iter().filter(|(name, _)| name.ends_with(".js") && *name != "live.js") {
            let script = std::str::from_utf8(&file.bytes).expect("scripts are text");
            assert!(!script.contains("{$"), "{name} has a text with a value that `add_texts` does not know");
        }
    }

    #[test]
    fn vendored_scripts_are_the_published_ones() {
        let published = [
            ("vendor/htmx-4.0.2.min.js", "fd25ba3fe5e44768756f23862a6daa4f928192199a121e825e882e719bc8aabd"),
            ("vendor/drand-client-1.4.2.mjs", "c5f6eff0d5692efd8f2e19953a49713d17554739016f9d0f3235380aab9ea904"),
        ];
        for (name, sha256) in published {
            let file = Embedded::get(name).expect("the file is embedded");
            let ours: String = file.metadata.sha256_hash().iter().map(|byte| format!("{byte:02x}")).collect();
            assert_eq!(ours, sha256, "{name}");
        }
        for name in ["htmx", "drand-client", "instrument-serif", "young-serif", "archivo-black"] {
            assert!(Embedded::get(&format!("vendor/{name}-LICENSE.txt")).is_some(), "{name}");
        }
    }
}

//! The layout that all pages share, and responses made from templates.

mod parts;

use std::ops::Deref;

use askama::filters::Safe;
use askama::{FastWritable, NO_VALUES, Template};
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use http::header::{CONTENT_ENCODING, CONTENT_TYPE, LOCATION};
use http::{HeaderValue, StatusCode};
use livedrop_proto::rest::accounts::{Account, Role};
use livedrop_proto::rest::look::Style;
use livedrop_proto::rest::models::Creator;
use livedrop_translations::Language;

use super::page_writer::PageWriter;
use super::stencil::Slot;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::serving::styles::{self, Palettes};
use crate::serving::{assets, content_policy};
use crate::text;

/// Most pages fit, so their buffer need not grow.
const TYPICAL_BYTES: usize = 14 << 10;
/// With those that the context and the node add.
const HEADERS_MAX: usize = 20;
const HTML: &str = "text/html; charset=utf-8";

/// The request context, as templates use it.
pub struct Frame {
    context: RequestContext,
    links_styles: bool,
    has_live_updates: bool,
    /// Absent on the shop's own pages, which have the neutral style.
    maker: Option<Maker>,
    palettes: Palettes,
    /// The CSS that only this page has.
    rules: String,
}

/// The creator to whom a page belongs.
struct Maker {
    name: String,
    path: String,
    picture: Option<String>,
    style: Style,
}

impl Maker {
    fn stylesheet(&self) -> &'static str {
        styles::stylesheet(self.style)
    }

    fn font_url(&self) -> &'static str {
        styles::font_url(self.style)
    }
}

impl Frame {
    pub fn new(context: RequestContext) -> Self {
        Frame {
            links_styles: context.has_cached_assets(),
            has_live_updates: true,
            maker: None,
            palettes: Palettes::neutral(),
            rules: String::new(),
            context,
        }
    }

    /// Gives the page a creator's style and colour. Their name, which links to `path`, replaces the shop's name and
    /// search. Without a creator, the page stays neutral.
    pub fn with_creator<'a>(mut self, creator: impl Into<Option<&'a Creator>>, path: &str) -> Self {
        let creator: Option<&Creator> = creator.into();
        let Some(creator) = creator else { return self };
        let look = &creator.look;

        self.maker = Some(Maker {
            name: creator.display_name.clone(),
            path: path.to_owned(),
            picture: creator.picture.clone(),
            style: look.style,
        });
        self.palettes = Palettes::new(look.style, look.colour);

        // The stylesheet of the style already has the shop's colour.
        if look.colour.is_none() {
            return self;
        }
        let accent = self.palettes.accent_rule(":root");
        self.with_rules(&accent)
    }

    /// Adds CSS with values that the server computes. It is not escaped, so it must contain no text of a user.
    pub fn with_rules(mut self, css: &str) -> Self {
        self.rules += css;
        self
    }

    /// The tag with those rules, which the page's content security policy then allows by their hash.
    fn own_style(&self) -> Safe<String> {
        if self.rules.is_empty() {
            return Safe(String::new());
        }
        self.allow_style(&content_policy::source_of(self.rules.as_bytes()));
        Safe(format!("<style>{}</style>", self.rules))
    }

    /// The value of `data-style`.
    pub fn style_name(&self) -> &'static str {
        self.maker.as_ref().map_or("neutral", |maker| maker.style.as_str())
    }

    /// Whether the header has the search, which would lead away from a creator's pages.
    pub fn offers_search(&self) -> bool {
        self.maker.is_none()
    }

    /// Links the stylesheets on a first visit too. For long lists of the studio, which need the room.
    pub fn with_linked_styles(self) -> Self {
        Frame { links_styles: true, ..self }
    }

    /// Leaves out `live.js`, so that `hx-` attributes have no effect. For forms whose own scripts need the room.
    pub fn without_live_updates(self) -> Self {
        Frame { has_live_updates: false, ..self }
    }

    /// When the page was rendered, in milliseconds since 1970: the reference for countdowns on the page.
    pub fn now_ms(&self) -> String {
        self.personal(Slot::NowMs, || self.now().as_millisecond().to_string())
    }

    /// The first letter of the visitor's name.
    pub fn initial(&self) -> String {
        let name = self.account().map_or("", |account| &account.display_name);
        self.personal(Slot::Initial, || crate::render::format::initial(name))
    }

    /// The language of the page.
    pub fn language(&self) -> Language {
        Language::current()
    }

    /// Whether choosing this language would change nothing. An account without a language gets its mail in English, so
    /// it can still choose the language of the page.
    pub fn has_chosen(&self, language: &Language) -> bool {
        *language == self.language() && self.account().is_none_or(|account| account.language.is_some())
    }

    /// The languages to choose from.
    pub fn languages(&self) -> [Language; Language::ALL.len()] {
        Language::ALL
    }

    pub fn is_creator(&self) -> bool {
        self.account().is_some_and(|account| account.role == Role::Creator)
    }

    fn is_in_studio(&self) -> bool {
        self.helper().is_some() || (self.is_creator() && self.address().starts_with("/studio"))
    }

    pub fn is_operator(&self) -> bool {
        self.account().is_some_and(|account| account.role == Role::Operator)
    }

    /// Whether the visitor has yet to prove to read mail at their address.
    pub fn has_unconfirmed_address(&self) -> bool {
        self.sends_mail() && self.known_account().is_some_and(|account| account.email_verified_at.is_none())
    }

    /// The account, unless it is a guest who has only a cart and has not said who they are.
    pub fn known_account(&self) -> Option<&Account> {
        self.account().filter(|account| !account.email.is_empty())
    }

    pub fn account_id(&self) -> &str {
        self.account().map_or("", |account| &account.id)
    }

    /// The tag for a stylesheet.
    pub fn stylesheet(&self, name: &str) -> Safe<String> {
        if !self.links_styles
            && let Some((tag, source)) = assets::inlined_stylesheet(name)
        {
            self.allow_style(source);
            return Safe(tag);
        }
        Safe(assets::linked_stylesheet(name))
    }

    /// The URL to return to after signing in, percent-encoded.
    pub fn return_to(&self) -> String {
        crate::render::format::percent_encode(self.address())
    }

    /// Where *Sign in* leads, with the way back to this page.
    pub fn sign_in_url(&self) -> String {
        // The page of a sign-in link has nothing to come back to.
        let next = if self.address().starts_with("/sign-in/link/") { "/" } else { self.address() };
        match self.branding().sign_in_site(next) {
            Some(site) => site.sign_in_url(next),
            None => format!("/sign-in?next={}", crate::render::format::percent_encode(next)),
        }
    }

    /// The node that served the page and its log index, for the footer.
    pub fn served_by(&self) -> String {
        let last_response = self.api().last_response();
        if last_response.is_none() && self.account().is_none() {
            return String::new();
        }
        let (node, index) = last_response.unwrap_or_default();
        let node = self.personal(Slot::Node, || node.to_string());
        let index = self.personal(Slot::LogIndex, || index.to_string());
        text("layout-served-by").with("node", node).with("entry", index).to_string()
    }
}

impl Deref for Frame {
    type Target = RequestContext;

    fn deref(&self) -> &RequestContext {
        &self.context
    }
}

/// A rendered page, or a redirect.
pub struct Page(Response);

impl Page {
    pub fn render(template: &impl Template) -> Result<Self, PageError> {
        Page::render_with_status(StatusCode::OK, template)
    }

    pub fn render_with_status(status: StatusCode, template: &impl Template) -> Result<Self, PageError> {
        Page::render_dyn(status, template)
    }

    /// Not generic, so that it is compiled once.
    fn render_dyn(status: StatusCode, template: &dyn FastWritable) -> Result<Self, PageError> {
        let mut html = String::with_capacity(TYPICAL_BYTES);
        template.write_into(&mut html, NO_VALUES).map_err(|error| PageError::Internal(error.to_string()))?;
        let mut response = (status, html).into_response();
        response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static(HTML));
        Ok(Page(response))
    }

    pub fn written(status: StatusCode, writer: PageWriter) -> Self {
        let is_compressed = writer.is_compressed();
        let mut response = Response::new(Body::from(writer.into_bytes()));
        *response.status_mut() = status;
        let headers = response.headers_mut();
        headers.reserve(HEADERS_MAX);
        headers.insert(CONTENT_TYPE, const { HeaderValue::from_static(HTML) });
        if is_compressed {
            headers.insert(CONTENT_ENCODING, const { HeaderValue::from_static("gzip") });
        }
        Page(response)
    }

    /// Redirects to another page after a form was processed.
    pub fn redirect(address: &str) -> Self {
        let mut response = StatusCode::SEE_OTHER.into_response();
        let address = HeaderValue::from_bytes(address.as_bytes()).unwrap_or(HeaderValue::from_static("/"));
        response.headers_mut().insert(LOCATION, address);
        Page(response)
    }

    /// Makes the browser send its form again, to this address.
    pub fn repeat_form(address: &str) -> Self {
        let mut page = Page::redirect(address);
        *page.0.status_mut() = StatusCode::TEMPORARY_REDIRECT;
        page
    }

    pub fn with_cookie(mut self, cookie: HeaderValue) -> Self {
        self.0.headers_mut().append(http::header::SET_COOKIE, cookie);
        self
    }
}

impl IntoResponse for Page {
    fn into_response(self) -> Response {
        self.0
    }
}

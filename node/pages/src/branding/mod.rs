//! How the shop presents itself: its name, logo, colour and contact, and its legal pages.

mod legal_page;
mod logo;
mod own_site;
mod plain_text;

use askama::Template;
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, StatusCode};
use livedrop_pages_interface::BrandingSources;
use livedrop_proto::palette::{Colour, DEFAULT_ACCENT};
use livedrop_translations::Language;
use serde_json::json;

use crate::render::layout::{Frame, Page};
use crate::serving::assets;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::serving::styles::{self, Palettes};
use crate::{Pages, t};
use legal_page::LegalPage;
use logo::{Logo, LogoFile};
pub(crate) use own_site::OwnSite;

/// The names of the pages with the terms and with the withdrawal policy, in each language.
const CONTRACT_PAGES: [(Language, [&str; 2]); Language::ALL.len()] = [
    (Language::English, ["terms", "withdrawal"]),
    (Language::German, ["agb", "widerruf"]),
    (Language::French, ["cgv", "retractation"]),
    (Language::Spanish, ["condiciones", "desistimiento"]),
];

/// The shop as its visitors see it, the same on every page.
#[derive(Debug)]
pub struct Branding {
    public_url: String,
    name: String,
    contact: String,
    own_site: Option<OwnSite>,
    logo: Option<Logo>,
    accent: Colour,
    pages: Vec<LegalPage>,
}

impl Branding {
    /// Called once at the start, before the first page; the result is never freed. The accent is for all pages of the
    /// process.
    ///
    /// Errors: a sentence about the logo, the colour, a URL or a page.
    pub fn install(sources: BrandingSources) -> Result<&'static Branding, String> {
        let BrandingSources { public_url, name, accent, contact, sign_in_url, logo, pages } = sources;
        let own_site = if sign_in_url.is_empty() { None } else { Some(OwnSite::parse(sign_in_url)?) };
        let logo = logo.map(Logo::parse).transpose()?;
        let pages = pages.iter().map(|(file, markdown)| LegalPage::parse(file, markdown));
        let pages = pages.collect::<Result<Vec<_>, _>>()?;
        let is_double = |(at, page): (usize, &LegalPage)| pages[..at].iter().any(|other| other.name == page.name);
        if let Some(at) = pages.iter().enumerate().position(is_double) {
            return Err(format!("Two pages have the name `{}`.", pages[at].name));
        }
        let mut colour = DEFAULT_ACCENT;
        if !accent.is_empty() {
            let no_colour = || format!("The accent `{accent}` is not a colour. Write it as #1f6f54.");
            colour = Colour::from_hex(&accent).ok_or_else(no_colour)?;
            styles::set_shop_accent(colour);
        }
        Ok(Box::leak(Box::new(Branding { public_url, name, contact, own_site, logo, accent: colour, pages })))
    }

    /// The name "Live Drops" and nothing else.
    pub fn plain(public_url: &str) -> &'static Branding {
        Box::leak(Box::new(Branding {
            public_url: public_url.to_owned(),
            name: "Live Drops".to_owned(),
            contact: String::new(),
            own_site: None,
            logo: None,
            accent: DEFAULT_ACCENT,
            pages: Vec::new(),
        }))
    }

    /// Without a final slash.
    pub fn public_url(&self) -> &str {
        &self.public_url
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    /// A mail address, an address that begins with `https://`, or nothing.
    pub fn contact(&self) -> &str {
        &self.contact
    }

    pub fn has_logo(&self) -> bool {
        self.logo.is_some()
    }

    /// The colour of creators who have chosen none.
    pub fn accent(&self) -> Colour {
        self.accent
    }

    /// Path and title of the legal pages.
    pub fn pages(&self) -> Vec<(String, String)> {
        self.pages.iter().map(|page| (page.path(), page.title.clone())).collect()
    }

    /// For the receipts in each language: title and plain text of the terms and the withdrawal policy.
    pub fn contract_texts(&self) -> Vec<(Language, Vec<(String, String)>)> {
        let texts = |language| self.contract_pages(language).map(|page| (page.title.clone(), page.text.clone()));
        Language::ALL.map(|language| (language, texts(language).collect())).into()
    }

    /// The terms and the withdrawal policy, if the shop has them: in this language, or else in the first that exists.
    pub(crate) fn contract_pages(&self, language: Language) -> impl Iterator<Item = &LegalPage> {
        (0..2).filter_map(move |kind| {
            let preferred = CONTRACT_PAGES.iter().filter(|(of, _)| *of == language);
            let mut names = preferred.chain(&CONTRACT_PAGES).map(|(_, names)| names[kind]);
            names.find_map(|name| self.pages.iter().find(|page| page.name.eq_ignore_ascii_case(name)))
        })
    }

    pub(crate) fn own_site(&self) -> Option<&OwnSite> {
        self.own_site.as_ref()
    }

    /// The operator's own site, if those who are on their way to `next` sign in there. Sellers and operators never do.
    pub(crate) fn sign_in_site(&self, next: &str) -> Option<&OwnSite> {
        let area = next.split(['/', '?']).nth(1);
        if matches!(area, Some("studio" | "ops")) { None } else { self.own_site() }
    }

    pub(crate) fn logo(&self) -> Option<&Logo> {
        self.logo.as_ref()
    }

    /// Address and text of the link to the contact.
    pub(crate) fn contact_link(&self) -> Option<(String, &str)> {
        match self.contact.as_str() {
            "" => None,
            page if page.starts_with("https://") => Some((page.to_owned(), t("layout-contact"))),
            mail => Some((format!("mailto:{mail}"), mail)),
        }
    }
}

#[derive(Template)]
#[template(path = "shop/legal.html")]
struct LegalPageView {
    frame: Frame,
    page: &'static LegalPage,
}

pub async fn show_page(context: RequestContext, Path(name): Path<String>) -> Result<Page, PageError> {
    let page = context.branding().pages.iter().find(|page| page.name == name).ok_or_else(PageError::not_found)?;
    Page::render(&LegalPageView { frame: context.frame(), page })
}

pub async fn logo(State(pages): State<Pages>, request_headers: HeaderMap) -> Response {
    serve(&pages, &request_headers, |logo| &logo.original)
}

pub async fn logo_png(State(pages): State<Pages>, request_headers: HeaderMap) -> Response {
    serve(&pages, &request_headers, |logo| &logo.png)
}

pub async fn icon(State(pages): State<Pages>, request_headers: HeaderMap) -> Response {
    serve(&pages, &request_headers, |logo| &logo.icon)
}

fn serve(pages: &Pages, request_headers: &HeaderMap, choose: fn(&Logo) -> &LogoFile) -> Response {
    match pages.0.settings.branding.logo() {
        Some(logo) => choose(logo).respond(request_headers),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}

/// What a phone needs to keep the shop as an app.
pub async fn manifest(State(pages): State<Pages>) -> Response {
    let branding = pages.0.settings.branding;
    let icons = match branding.has_logo() {
        true => json!([{"src": "/icon.png", "sizes": "192x192", "type": "image/png", "purpose": "any maskable"}]),
        false => json!([
            {"src": assets::url("mark.png"), "sizes": "192x192", "type": "image/png", "purpose": "any maskable"},
            {"src": assets::url("mark.svg"), "sizes": "any", "type": "image/svg+xml"},
        ]),
    };
    let paper = Palettes::neutral().light.paper;
    let manifest = json!({
        "name": branding.name,
        "id": "/",
        "start_url": "/",
        "display": "standalone",
        "background_color": paper,
        "theme_color": paper,
        "icons": icons,
    });
    assets::file_response(manifest.to_string(), "application/manifest+json", assets::NO_CACHE)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_cannot_be_shown_is_refused_with_its_reason() {
        let page = |name: &str| (name.to_owned(), "# Terms".to_owned());
        for (sources, why) in [
            (BrandingSources { accent: "green".into(), ..BrandingSources::default() }, "`green` is not a colour"),
            (BrandingSources { logo: Some(b"GIF89a".to_vec()), ..BrandingSources::default() }, "neither an SVG"),
            (
                BrandingSources { pages: vec![page("1-terms.md"), page("2-terms.md")], ..BrandingSources::default() },
                "Two pages have the name `terms`",
            ),
        ] {
            let refused = Branding::install(sources).expect_err("it is refused");
            assert!(refused.contains(why), "{refused}");
        }
    }

    #[test]
    fn the_contact_is_a_mail_address_or_a_page() {
        let link = |contact: &str| {
            let sources = BrandingSources { contact: contact.to_owned(), ..BrandingSources::default() };
            Branding::install(sources).expect("it is valid").contact_link()
        };
        assert_eq!(link("ada@shop.example"), Some(("mailto:ada@shop.example".to_owned(), "ada@shop.example")));
        assert_eq!(link("https://shop.example/help"), Some(("https://shop.example/help".to_owned(), "Contact")));
        assert_eq!(link(""), None);
    }
}

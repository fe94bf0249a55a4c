//! A shop with its own name, logo, contact and legal pages.

use http::{StatusCode, header};
use livedrop_pages::{Branding, BrandingSources, Settings};

use super::browser::{Browser, settings};
use super::sample_shop::sample_shop;

const LOGO: &str = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 300 100'><path d='M0 0h300v100H0z'/></svg>";

fn own_look() -> Settings {
    let sources = BrandingSources {
        public_url: "https://shop.example".into(),
        name: "Mira & Friends".into(),
        contact: "hello@shop.example".into(),
        logo: Some(LOGO.into()),
        pages: vec![
            ("10-terms.md".into(), "# Terms\n\nWe sell <b>pots</b>.".into()),
            ("20-legal-notice.md".into(), "# Legal notice\n\nMira's Atelier".into()),
        ],
        ..BrandingSources::default()
    };
    Settings { branding: Branding::install(sources).expect("all of it can be shown"), ..settings() }
}

#[tokio::test]
async fn every_page_has_the_look_of_the_shop() {
    let shop = sample_shop().await;
    let mut browser = Browser::with_settings(&shop, own_look());
    for address in ["/", "/sign-in", "/pages/terms"] {
        let page = browser.get(address).await.text;
        for part in [
            " · Mira &#38; Friends</title>",
            "<img src=\"/logo\" alt=\"Mira &#38; Friends\" width=\"96\" height=\"32\" class=\"plate\">",
            "<link rel=\"icon\" type=\"image/png\" href=\"/icon.png\">",
            "<a href=\"/pages/terms\" dir=\"auto\">Terms</a> <a href=\"/pages/legal-notice\" dir=\"auto\">Legal notice</a>",
            "<a href=\"mailto:hello@shop.example\">hello@shop.example</a>",
        ] {
            assert!(page.contains(part), "{address}: {part} in\n{page}");
        }
        assert!(!page.contains("Live Drops"), "{address}");
    }
    for (address, media_type) in [
        ("/logo", "image/svg+xml"),
        ("/logo.png", "image/png"),
        ("/icon.png", "image/png"),
        ("/favicon.ico", "image/png"),
    ] {
        let file = browser.get(address).await;
        assert_eq!((file.status, file.header(header::CONTENT_TYPE)), (StatusCode::OK, media_type), "{address}");
        assert_eq!(file.header(header::CACHE_CONTROL), "no-cache", "{address}");
    }
    let manifest: serde_json::Value = serde_json::from_str(&browser.get("/app.webmanifest").await.text).unwrap();
    assert_eq!((&manifest["name"], &manifest["icons"][0]["src"]), (&"Mira & Friends".into(), &"/icon.png".into()));
    assert!(browser.get("/sw.js").await.text.contains("icon: \"/icon.png\""));
}

#[tokio::test]
async fn legal_pages_are_shown_without_their_raw_html() {
    let shop = sample_shop().await;
    let mut browser = Browser::with_settings(&shop, own_look());
    let page = browser.get("/pages/terms").await.text;
    assert!(page.contains("<h1 dir=\"auto\">Terms</h1>") && page.contains("<p>We sell pots.</p>"), "{page}");
    assert_eq!(browser.get("/pages/privacy").await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn a_shop_without_a_logo_has_no_addresses_for_one() {
    let shop = sample_shop().await;
    let mut browser = Browser::new(&shop);
    for address in ["/logo", "/logo.png", "/icon.png"] {
        assert_eq!(browser.get(address).await.status, StatusCode::NOT_FOUND, "{address}");
    }
    let manifest: serde_json::Value = serde_json::from_str(&browser.get("/app.webmanifest").await.text).unwrap();
    let icon = manifest["icons"][0]["src"].as_str().expect("it has an icon");
    assert_eq!((manifest["name"].as_str(), browser.get(icon).await.status), (Some("Live Drops"), StatusCode::OK));
}

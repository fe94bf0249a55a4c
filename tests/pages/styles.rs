//! How a page gets its style, its font and a creator's colour, within the content security policy.

use std::sync::Arc;

use aws_lc_rs::digest::{SHA256, digest};
use axum::body::Body;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use http::{Request, header};
use livedrop_pages::{CardPayments, PageCache, Settings, font_url};
use livedrop_proto::rest::look::Style;
use serde_json::json;

use super::browser::{Browser, PageResponse, settings};
use super::sample_shop::sample_shop;

/// Checks that the page has this accent, and that its policy allows each of its inline styles.
fn assert_has_accent(page: &PageResponse, colour: &str) {
    assert!(page.text.contains(&format!("<style>:root{{--accent:{colour};")), "{}", page.text);

    let policy = page.header(header::CONTENT_SECURITY_POLICY);
    assert!(!policy.contains("unsafe"), "{policy}");
    for element in page.text.split("<style").skip(1) {
        let (_, content) = element.split_once('>').unwrap();
        let (css, _) = content.split_once("</style>").unwrap();
        let hash = STANDARD.encode(digest(&SHA256, css.as_bytes()));
        assert!(policy.contains(&format!(" 'sha256-{hash}'")), "{policy} forbids {css}");
    }
}

#[tokio::test]
async fn the_policy_allows_a_creators_colour_on_fresh_and_cached_pages() {
    let shop = sample_shop().await;
    shop.call("mira", "PATCH /v1/me/look", json!({"style": "market", "colour": "#f6b93b"})).await;
    let signed_out = Browser::with_cache(&shop, settings(), Arc::new(PageCache::new(32 << 20)));
    let ada = signed_out.window().sign_in("ada").await;

    for mut browser in [signed_out, ada] {
        for address in ["/drops/drp_live", "/creators/usr_mira"] {
            // A visitor from another site gets inlined stylesheets. Each second request finds the page in the cache.
            for site in ["cross-site", "cross-site", "same-origin", "same-origin"] {
                let request = Request::get(address).header("sec-fetch-site", site);
                let page = browser.send(request.body(Body::empty()).unwrap()).await;
                assert_has_accent(&page, "#f6b93b");
                assert_eq!(page.text.contains("rel=\"stylesheet\""), site == "same-origin", "{address}");
            }
        }
    }
}

#[tokio::test]
async fn the_policy_allows_a_creators_colour_beside_the_card_field() {
    let shop = sample_shop().await;
    shop.call("mira", "PATCH /v1/me/look", json!({"colour": "#2c5446"})).await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let cards = CardPayments::new("pk_test_1", "http://127.0.0.1:4242", |money| Some(money.amount));
    let with_cards = Settings { sandbox: false, card_payments: Some(cards), ..settings() };

    let mut ada = Browser::with_settings(&shop, with_cards).sign_in("ada").await;
    let page = ada.get("/orders/ord_1").await;
    assert_has_accent(&page, "#2c5446");
    assert!(page.header(header::CONTENT_SECURITY_POLICY).contains("frame-src 'self' http://127.0.0.1:4242;"));
}

#[tokio::test]
async fn a_page_preloads_only_the_font_of_its_style() {
    let shop = sample_shop().await;
    let mut browser = Browser::new(&shop);
    for style in Style::ALL {
        shop.call("mira", "PATCH /v1/me/look", json!({"style": style.as_str()})).await;
        let page = browser.get("/drops/drp_live").await.text;
        assert!(page.contains(&format!("<html lang=\"en\" data-style=\"{}\"", style.as_str())), "{page}");
        assert_eq!(page.matches("as=\"font\"").count(), 1);

        // With different URLs, a browser would fetch the font twice.
        let url = font_url(style);
        assert!(page.contains(&format!("href=\"{url}\"")) && page.contains(&format!("url(\"{url}\")")), "{page}");

        let font = browser.get(url).await;
        assert_eq!(font.header(header::CONTENT_TYPE), "font/woff2");
        assert_eq!(font.header(header::ACCESS_CONTROL_ALLOW_ORIGIN), "*");
        assert!(font.header(header::CACHE_CONTROL).contains("immutable"));
    }

    let neutral = browser.get("/sign-in").await.text;
    assert!(neutral.contains("<html lang=\"en\" data-style=\"neutral\"") && !neutral.contains(".woff2"), "{neutral}");
}

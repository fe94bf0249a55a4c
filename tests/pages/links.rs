//! Readable links, in the pages and in the API.

use http::{StatusCode, header};
use livedrop_in_process_shop::{Shop, euros, text_at};
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::{add_drop, add_drop_of, add_product, change_status, sample_shop};

const LAMP: &str = "/@mira/ceramic-moon-lamp";

fn canonical(path: &str) -> String {
    format!("<link rel=\"canonical\" href=\"https://shop.example{path}\">")
}

async fn path_of(shop: &Shop, id: &str) -> String {
    shop.with_names(&text_at(&shop.get("", &format!("/v1/links?ids={id}")).await["items"][0], "path"))
}

async fn set_handle(shop: &Shop, creator: &str, handle: &str) -> (u16, Value) {
    shop.try_call(creator, "PUT /v1/me/handle", json!({"handle": handle})).await
}

#[tokio::test]
async fn readable_links_and_links_with_ids_show_the_same_canonical_page() {
    let mut visitor = Browser::new(&sample_shop().await);
    for (readable, with_id, part) in
        [("/@mira", "/creators/usr_mira", "0 followers"), (LAMP, "/drops/drp_live", "/drops/drp_live/buy")]
    {
        for url in [readable, with_id] {
            let page = visitor.get(url).await;
            assert!(page.text.contains(&canonical(readable)) && page.text.contains(part), "{url}: {}", page.text);
            assert!(page.header(header::CACHE_CONTROL).starts_with("public"), "{url}");
        }
    }
    for other in ["/@Mira/Ceramic-Moon-Lamp", "/%40mira/ceramic-moon-lamp", "/@mira/ceramic-moon-lamp/"] {
        assert_eq!(visitor.get(other).await.location(), LAMP, "{other}");
    }
    for unknown in ["/@nobody", "/@mira/nothing", "/@ada", "/@-", "/@mira/%F0%9F%8C%B5"] {
        assert_eq!(visitor.get(unknown).await.status, StatusCode::NOT_FOUND, "{unknown}");
    }
}

#[tokio::test]
async fn a_products_link_shows_its_current_drop_then_the_next_then_the_product() {
    let shop = sample_shop().await;
    add_drop_of(&shop, "rerun", "prd_live", json!({"starts_at": "2026-11-23T13:50:00Z"})).await;
    let mut visitor = Browser::new(&shop);
    assert!(visitor.get(LAMP).await.text.contains("id=\"state-drp_live\""));
    assert_eq!(path_of(&shop, "drp_rerun").await, "/drops/drp_rerun");
    change_status(&shop, "drp_live", "end").await;
    assert!(visitor.get(LAMP).await.text.contains("id=\"state-drp_rerun\""));
    assert_eq!(path_of(&shop, "drp_rerun").await, LAMP);
    change_status(&shop, "drp_rerun", "cancel").await;
    let page = visitor.get(LAMP).await.text;
    assert!(page.contains("href=\"/drops/drp_live\">View last drop") && page.contains(&canonical(LAMP)), "{page}");
    assert!(!page.contains("ld+json"), "a product without an offer has no data for search engines");
}

#[tokio::test]
async fn former_names_redirect_and_nobody_else_gets_them() {
    let shop = sample_shop().await;
    shop.add_account("eve", "creator").await;
    let (_, handle) = set_handle(&shop, "mira", " @Moon-Works").await;
    assert_eq!(handle, json!({"handle": "moon-works", "former": ["mira"], "changes_left": 3}));
    shop.call("mira", "PATCH /v1/products/prd_live", json!({"name": "Moon Lamp"})).await;
    let mut visitor = Browser::new(&shop);
    assert_eq!(visitor.get("/@mira").await.location(), "/@moon-works");
    assert_eq!(visitor.get(&format!("{LAMP}?sku=M")).await.location(), "/@moon-works/moon-lamp?sku=M");
    for (typed, detail) in [
        ("mira", "is not available"),
        ("livedrops", "is not available"),
        ("Eve Müller", "for example eve-muller"),
        ("!", "2 to 30"),
    ] {
        let (status, problem) = set_handle(&shop, "eve", typed).await;
        let error = &problem["errors"][0];
        assert!(status == 422 && error["pointer"] == "/handle" && error.to_string().contains(detail), "{problem}");
    }
}

#[tokio::test]
async fn names_in_other_scripts_have_links() {
    let shop = sample_shop().await;
    assert_eq!(set_handle(&shop, "mira", "山田").await.0, 200);
    add_drop(&shop, "bowl", "茶碗", json!({})).await;
    let encoded = "/@%E5%B1%B1%E7%94%B0/%E8%8C%B6%E7%A2%97";
    let mut visitor = Browser::new(&shop);
    assert!(visitor.get("/").await.text.contains("href=\"/@山田/茶碗\""));
    for url in [encoded, &encoded.to_lowercase()] {
        assert!(visitor.get(url).await.text.contains(&canonical(encoded)), "{url}");
    }
    assert_eq!(visitor.get("/@mira/%E8%8C%B6%E7%A2%97").await.location(), encoded);
}

#[tokio::test]
async fn drafts_and_what_is_taken_down_look_like_nothing() {
    let shop = sample_shop().await;
    add_product(&shop, "secret", "Secret").await;
    shop.call("mira", "PATCH /v1/products/prd_secret", json!({"draft": true, "name": "Heron Tee"})).await;
    let takedown = json!({"ground": "terms", "reason": "A copy."});
    shop.call("ops", "PUT /v1/admin/takedowns/prd_live", takedown.clone()).await;
    let (mut visitor, mut mira) = (Browser::new(&shop), Browser::signed_in(&shop, "mira").await);
    let missing = shop.try_call("", "GET /v1/links/mira/nothing", Value::Null).await.1["detail"].clone();
    for slug in ["secret", "heron-tee", "ceramic-moon-lamp"] {
        assert_eq!(visitor.get(&format!("/@mira/{slug}")).await.status, StatusCode::NOT_FOUND, "{slug}");
        let (_, problem) = shop.try_call("ada", &format!("GET /v1/links/mira/{slug}"), Value::Null).await;
        assert_eq!(problem["detail"], missing, "{slug}");
    }
    assert_eq!(shop.get("ada", "/v1/links?ids=prd_secret,prd_live,drp_live").await["items"], json!([]));
    let own = mira.get("/@mira/heron-tee").await;
    assert!(own.text.contains("is a draft") && !own.text.contains("og:title"), "{}", own.text);
    assert_eq!(own.header(header::CACHE_CONTROL), "private, no-store");

    set_handle(&shop, "mira", "moon-works").await;
    shop.call("ops", "PUT /v1/admin/takedowns/usr_mira", takedown).await;
    for url in ["/@mira", "/@moon-works", "/@mira/tide-clock"] {
        assert_eq!(visitor.get(url).await.status, StatusCode::NOT_FOUND, "{url}");
    }
}

#[tokio::test]
async fn operators_and_reports_understand_readable_links() {
    let shop = sample_shop().await;
    let mut ops = Browser::signed_in(&shop, "ops").await;
    assert_eq!(ops.get("/ops/find?q=@mira").await.location(), "/ops/accounts/usr_mira");
    let url = format!("https://shop.example{LAMP}");
    assert_eq!(ops.get(&format!("/ops/find?q={url}")).await.location(), "/ops/takedowns/prd_live");
    let report = json!({"url": url, "category": "child_abuse", "explanation": "A picture.", "good_faith": true});
    shop.call("", "POST /v1/abuse_reports", report).await;
    let reports = shop.get("ops", "/v1/admin/abuse_reports").await;
    assert_eq!(shop.with_names(&text_at(&reports["items"][0]["details"], "subject_id")), "prd_live");
}

#[tokio::test]
async fn a_list_of_links_takes_only_a_hundred_ids() {
    let shop = sample_shop().await;
    for ids in [String::new(), "ord_low".to_owned(), ["usr_mira"; 101].join(",")] {
        assert_eq!(shop.try_call("", &format!("GET /v1/links?ids={ids}"), Value::Null).await.0, 422, "{ids}");
    }
}

#[tokio::test]
async fn a_drop_has_a_link_from_its_title_and_a_preview_from_its_description_and_cover() {
    let shop = sample_shop().await;
    add_product(&shop, "mug", "Ash Mug").await;
    let jug = json!({"name": "Jug", "price": euros(900), "image_url": "https://images.example/jug.jpg"});
    shop.add_product("mira", "prd_jug", jug).await;
    let terms = json!({
        "title": "January kiln", "description": "Wood fired.\nOne of each.", "cover_sku": "jug",
        "stock": null, "per_customer_limit": 0, "low_stock_threshold": 0,
        "items": [{"sku": "mug", "stock": 1}, {"sku": "jug", "stock": 1, "product_id": "prd_jug"}],
    });
    add_drop_of(&shop, "kiln", "prd_mug", terms).await;
    let mut visitor = Browser::new(&shop);
    for url in ["/@mira/january-kiln", "/drops/drp_kiln"] {
        let page = visitor.get(url).await.text;
        assert!(page.contains(&canonical("/@mira/january-kiln")), "{page}");
        assert!(page.contains("Wood fired. One of each.\">"), "{page}");
        assert!(page.contains("og:image\" content=\"https://images.example/jug.jpg\""), "{page}");
    }

    let (status, _) = shop.try_call("mira", "PATCH /v1/drops/drp_kiln", json!({"title": "Winter kiln"})).await;
    assert_eq!(status, 200);
    assert_eq!(path_of(&shop, "drp_kiln").await, "/@mira/winter-kiln");
    assert_eq!(shop.get("", "/v1/links/mira/january-kiln").await["path"], "/@mira/winter-kiln");
}

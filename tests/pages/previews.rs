//! Link previews, as chats and search engines read them.

use std::collections::BTreeMap;

use http::StatusCode;
use livedrop_in_process_shop::Fault;
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::sample_shop;

/// The tags of a page, by name, and its data.
async fn read(browser: &mut Browser, address: &str) -> (BTreeMap<String, String>, Option<Value>) {
    let page = browser.get(address).await;
    assert_eq!(page.status, StatusCode::OK, "{address}");
    let head = page.text.split_once("</head>").expect("a page has a head").0;
    let plain = |text: &str| {
        let signs = [("&#34;", "\""), ("&#39;", "'"), ("&#60;", "<"), ("&#62;", ">"), ("&#38;", "&")];
        signs.into_iter().fold(text.to_owned(), |text, (written, sign)| text.replace(written, sign))
    };
    let tags = head.split("<meta ").filter_map(|tag| {
        let (name, rest) = tag.split_once("=\"")?.1.split_once("\" content=\"")?;
        Some((name.to_owned(), plain(rest.split_once("\">")?.0)))
    });
    let data = head.split_once("<script type=\"application/ld+json\">").map(|(_, after)| {
        let json = after.split_once("</script>").expect("the element ends").0;
        serde_json::from_str(json).expect("the data is JSON")
    });
    (tags.collect(), data)
}

#[tokio::test]
async fn every_page_that_is_shared_has_a_preview() {
    let shop = sample_shop().await;
    shop.add_picture("mira", "pic_1").await;
    for product in ["soon", "live", "paused", "gone", "over", "off"] {
        shop.call("mira", &format!("PATCH /v1/products/prd_{product}"), json!({"pictures": ["pic_1"]})).await;
    }
    shop.inject(Fault::Replace("\"follower_count\":0", "\"follower_count\":1284"));
    let mut browser = Browser::new(&shop);
    let on_sale = "https://schema.org/InStock";
    let gone = "https://schema.org/SoldOut";
    let not_now = "https://schema.org/OutOfStock";
    let over = "https://schema.org/Discontinued";
    for (address, title, description, canonical, availability) in [
        (
            "/drops/drp_soon",
            "Tide Clock · €49",
            "Opens Monday, 23 November, 13:22 (UTC). 100 pieces by Mira.",
            "/@mira/tide-clock",
            not_now,
        ),
        (
            "/drops/drp_live",
            "Ceramic Moon Lamp · €49",
            "On sale now. 37 pieces by Mira.",
            "/@mira/ceramic-moon-lamp",
            on_sale,
        ),
        (
            "/drops/drp_paused",
            "Paused: Salt Glaze Mug",
            "100 pieces by Mira. Sales will resume soon.",
            "/@mira/salt-glaze-mug",
            not_now,
        ),
        (
            "/drops/drp_gone",
            "Sold out: Harbor Lantern",
            "All 10 pieces by Mira are gone. There is a waiting list.",
            "/@mira/harbor-lantern",
            gone,
        ),
        ("/drops/drp_over", "Ended: Last Summer's Map", "This drop by Mira has ended.", "/drops/drp_over", over),
        ("/drops/drp_off", "Cancelled: Dock Worker Jacket", "This drop was cancelled.", "/drops/drp_off", over),
        (
            "/products/prd_off",
            "Dock Worker Jacket · €49",
            "Hand-thrown, glazed twice. <script>alert(1)</script>",
            "/@mira/dock-worker-jacket",
            "",
        ),
        ("/creators/usr_mira", "Mira", "1,284 followers", "/@mira", ""),
        ("/", "Live Drops", "Limited drops that anybody can check.", "/", ""),
    ] {
        let (tags, data) = read(&mut browser, address).await;
        let url = format!("https://shop.example{canonical}");
        for (name, content) in [
            ("og:site_name", "Live Drops"),
            ("og:title", title),
            ("og:description", description),
            ("og:url", url.as_str()),
            ("og:image", "https://shop.example/pictures/pic_1/preview"),
            ("og:image:width", "1200"),
            ("og:image:height", "630"),
            ("twitter:card", "summary_large_image"),
        ] {
            assert_eq!(tags.get(name).map(String::as_str), Some(content), "{address}: {name}");
        }
        let offer = data.as_ref().map(|data| &data["offers"]).filter(|offer| !offer.is_null());
        assert_eq!(offer.map_or(&Value::from(""), |offer| &offer["availability"]), availability, "{address}");
        assert!(offer.is_none_or(|offer| offer["url"] == url), "{address}");
        assert!(offer.is_some() || data.as_ref().is_none_or(|data| data["@type"] != "Product"), "{address}");
        assert!(offer.is_none_or(|offer| offer["price"] == "49" && offer["priceCurrency"] == "EUR"), "{address}");
    }
}

#[tokio::test]
async fn an_opening_is_by_the_clocks_of_its_creator() {
    let shop = sample_shop().await;
    let mut browser = Browser::new(&shop);
    for (zone, opens) in [("Europe/Berlin", "14:22 (Berlin)"), ("America/New_York", "08:22 (New York)")] {
        shop.call("mira", "PATCH /v1/drops/drp_soon", json!({"starts_at": format!("2026-11-23T13:22:12Z[{zone}]")}))
            .await;
        let (tags, _) = read(&mut browser, "/drops/drp_soon").await;
        let expected = format!("Opens Monday, 23 November, {opens}. 100 pieces by Mira.");
        assert_eq!(tags["og:description"], expected);
    }
}

#[tokio::test]
async fn uploaded_pictures_are_shown_on_pages_and_in_previews() {
    let shop = sample_shop().await;
    for picture in ["pic_1", "pic_2", "pic_me"] {
        shop.add_picture("mira", picture).await;
    }
    shop.call("mira", "PATCH /v1/products/prd_live", json!({"pictures": ["pic_1", "pic_2"]})).await;
    let mut browser = Browser::new(&shop);
    let (tags, _) = read(&mut browser, "/drops/drp_live").await;
    assert_eq!(tags["og:image"], "https://shop.example/pictures/pic_1/preview");
    let page = browser.get("/drops/drp_live").await.text;
    assert!(page.contains("src=\"/pictures/pic_1/960\"") && page.contains("/pictures/pic_2/1600"));
    assert!(browser.get("/search").await.text.contains("<img src=\"/pictures/pic_1/480\""));

    let profile = json!({
        "text": "I make lamps.\n\nBy hand, near the <harbor>.",
        "links": ["https://mira.example/"],
        "picture": "pic_me",
    });
    shop.call("mira", "PUT /v1/me/profile", profile).await;
    let (tags, data) = read(&mut browser, "/creators/usr_mira").await;
    assert_eq!(tags["og:image"], "https://shop.example/pictures/pic_me/preview");
    assert_eq!(tags["og:description"], "I make lamps. By hand, near the <harbor>.");
    assert_eq!(data.expect("creators have data")["mainEntity"]["sameAs"][0], "https://mira.example/");
    let page = browser.get("/creators/usr_mira").await.text;
    for part in [
        "src=\"/pictures/pic_me/160\"",
        "<p dir=\"auto\">By hand, near the &#60;harbor&#62;.</p>",
        "<a href=\"https://mira.example/\" rel=\"me nofollow ugc\"><bdi>mira.example</bdi></a>",
    ] {
        assert!(page.contains(part), "{part} in\n{page}");
    }
}

#[tokio::test]
async fn a_product_without_a_photo_has_no_preview_image() {
    let shop = sample_shop().await;
    let mut browser = Browser::new(&shop);
    let (tags, data) = read(&mut browser, "/drops/drp_live").await;
    assert_eq!((tags.get("og:image"), tags["twitter:card"].as_str()), (None, "summary"));
    assert_eq!(data.expect("drops have data").get("image"), None);
}

#[tokio::test]
async fn a_banner_stands_for_its_creator_and_for_drops_without_a_picture_of_their_own() {
    let shop = sample_shop().await;
    for picture in ["pic_1", "pic_banner"] {
        shop.add_picture("mira", picture).await;
    }
    shop.call("mira", "PATCH /v1/products/prd_live", json!({"pictures": ["pic_1"]})).await;
    shop.call("mira", "PATCH /v1/me/look", json!({"banner": "pic_banner"})).await;
    let items = json!([
        {"sku": "lamp", "stock": 1, "product_id": "prd_live"},
        {"sku": "map", "stock": 1, "product_id": "prd_over"},
    ]);
    shop.add_drop("mira", "drp_kiln", json!({"product_id": "prd_live", "items": items})).await;
    shop.add_drop("mira", "drp_covered", json!({"product_id": "prd_live", "items": items, "cover_sku": "lamp"})).await;

    let mut browser = Browser::new(&shop);
    for (address, picture) in [
        ("/@mira", "pic_banner"),
        ("/drops/drp_kiln", "pic_banner"),
        ("/drops/drp_soon", "pic_banner"),
        ("/drops/drp_kiln?sku=lamp", "pic_1"),
        ("/drops/drp_covered", "pic_1"),
        ("/drops/drp_live", "pic_1"),
    ] {
        let (tags, _) = read(&mut browser, address).await;
        assert_eq!(tags["og:image"], format!("https://shop.example/pictures/{picture}/preview"), "{address}");
    }
}

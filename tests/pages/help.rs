//! The guides at `/help`, and the links to them.

use std::collections::BTreeSet;
use std::path::Path;

use axum::body::Body;
use http::{Request, StatusCode, header};
use serde_json::json;

use super::browser::Browser;
use super::sample_shop::{add_drop, sample_shop};

/// What the pictures of all guides may add to the program, in bytes.
const PICTURES_MAX: usize = 400 << 10;

/// The values of an attribute, wherever it occurs.
fn values<'a>(html: &'a str, attribute: &str) -> Vec<&'a str> {
    html.split(&format!(" {attribute}=\"")).skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

fn article(html: &str) -> &str {
    let (_, rest) = html.split_once("<article").expect("a guide is an article");
    rest.split_once("</article>").expect("the article ends").0
}

/// The names of the files in a folder of `docs`.
fn files_in(folder: &str) -> Vec<String> {
    let entries = std::fs::read_dir(Path::new("../../docs").join(folder)).unwrap();
    let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    names.filter(|name| !name.starts_with('.')).collect()
}

/// Opens a link to a guide, which must have the link's anchor once.
async fn follow(browser: &mut Browser, link: &str) -> String {
    assert!(link.starts_with("/help"), "{link} is no guide: sellers and buyers cannot open the repository");
    let (path, anchor) = link.split_once('#').unwrap_or((link, "main"));
    let page = browser.get(path).await;
    assert_eq!(page.status, StatusCode::OK, "{link}");
    assert_eq!(values(&page.text, "id").into_iter().filter(|id| *id == anchor).count(), 1, "{link}");
    page.text
}

#[tokio::test]
async fn all_guides_are_reached_from_the_index_and_all_their_links_and_pictures_work() {
    let mut visitor = Browser::new(&sample_shop().await);
    let mut open = vec!["/help".to_owned()];
    let mut guides = BTreeSet::new();
    let mut pictures = BTreeSet::new();
    while let Some(link) = open.pop() {
        let page = follow(&mut visitor, &link).await;
        let path = link.split('#').next().unwrap();
        if !guides.insert(path.to_owned()) {
            continue;
        }
        let links = values(article(&page), "href").into_iter().filter(|link| !link.starts_with("https://"));
        open.extend(links.map(|link| if link.starts_with('#') { format!("{path}{link}") } else { link.to_owned() }));
        pictures.extend(values(article(&page), "src").into_iter().map(str::to_owned));
    }
    assert_eq!(guides.len(), files_in("help").len(), "{guides:?}");
    assert_eq!(pictures.len(), files_in("images/help").len(), "{pictures:?}");

    let mut bytes = 0;
    for picture in pictures {
        let file = visitor.get(&picture).await;
        assert_eq!(file.status, StatusCode::OK, "{picture}");
        assert_eq!(file.header(header::CONTENT_TYPE), "image/webp", "{picture}");
        bytes += file.size;
    }
    assert!(bytes <= PICTURES_MAX, "the pictures have {bytes} bytes");
}

#[tokio::test]
async fn pages_link_to_the_section_that_explains_them() {
    let shop = sample_shop().await;
    add_drop(&shop, "room", "Vase", json!({"starts_at": "2026-11-23T13:30:00Z", "waiting_room": true})).await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    shop.pay("ada", "ord_1").await;
    let buyers = [
        ("/", "/help"),
        ("/drops/drp_room", "/help/buying#join-a-waiting-room"),
        ("/orders/ord_1", "/help/buying#after-you-have-paid"),
    ];
    let sellers = [
        ("/studio", "/help/first-drop"),
        ("/studio/products", "/help/drops#prepare-products"),
        ("/studio/products/import", "/help/imports#import-products"),
        ("/studio/drops", "/help/drops"),
        ("/studio/drops/new?product=prd_live", "/help/drops#choose-how-buyers-get-their-turn"),
        ("/studio/defaults", "/help/drops#set-shipping-and-tax"),
        ("/studio/orders?q=ada", "/help/orders"),
        ("/studio/shipping", "/help/orders#ship-orders"),
        ("/studio/shipping/pickups", "/help/orders#hand-over-pickups"),
        ("/studio/shipping/import", "/help/imports#import-tracking-numbers"),
        ("/studio/customers", "/help/followers#see-your-customers"),
        ("/studio/followers", "/help/followers"),
        ("/studio/followers/invite", "/help/imports#invite-your-mailing-list"),
        ("/studio/messages", "/help/followers#write-a-message"),
        ("/studio/earnings", "/help/money#read-your-earnings"),
        ("/studio/payments", "/help/money#get-paid"),
        ("/studio/seller-details", "/help/money#enter-your-seller-details"),
        ("/studio/webhooks", "/help"),
    ];
    for (name, pages) in [("ada", &buyers[..]), ("mira", &sellers[..])] {
        let mut browser = Browser::signed_in(&shop, name).await;
        for (path, link) in pages {
            let page = browser.get(path).await.text;
            assert!(values(&page, "href").contains(link), "{path} lacks a link to {link}");
            follow(&mut browser, link).await;
        }
    }
}

#[tokio::test]
async fn a_guide_is_marked_as_english_in_a_page_of_another_language() {
    let mut visitor = Browser::new(&sample_shop().await);
    let request = Request::get("/help/buying").header(header::ACCEPT_LANGUAGE, "de");
    let page = visitor.send(request.body(Body::empty()).unwrap()).await.text;
    assert_eq!(values(&page, "lang")[..2], ["de", "en"]);
    assert!(page.contains("nur auf Englisch"), "{page}");
    assert!(!visitor.get("/help/buying").await.text.contains("only in English"));
}

#[tokio::test]
async fn only_guides_are_served() {
    let mut visitor = Browser::new(&sample_shop().await);
    for path in ["/help/nothing", "/help/buying.md", "/help/..%2Fintegrators", "/@help"] {
        assert_eq!(visitor.get(path).await.status, StatusCode::NOT_FOUND, "{path}");
    }
}

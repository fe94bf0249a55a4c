//! The studio's page for a creator's look.

use http::StatusCode;
use livedrop_in_process_shop::photo;
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::sample_shop;
use super::studio::submit;

const LOOK: &str = "/studio/look";
const SAVED: &str = "/studio/look?saved=1";

#[tokio::test]
async fn a_creator_chooses_a_look_and_undoes_it_without_a_script() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert!(ada.get("/drops/drp_low").await.text.contains("data-style=\"gallery\""));

    let typed = [("style", "market"), ("swatch", "other"), ("colour", "rgb(18, 52, 86)")];
    assert_eq!(submit(&mut mira, LOOK, &typed, &[&photo(4)]).await.location(), SAVED);
    let form = mira.get(SAVED).await.text;
    for part in ["value=\"market\" checked", "value=\"other\" checked", "value=\"#123456\"", "/pictures/pic_1/"] {
        assert!(form.contains(part), "{part}: {form}");
    }
    let page = ada.get("/drops/drp_low").await.text;
    assert!(page.contains("data-style=\"market\"") && page.contains("--accent:#123456"), "{page}");

    // The field for a code is hidden while a swatch is chosen, so its content must not count.
    let typed = [("style", "bold"), ("swatch", "lime"), ("colour", "reddish")];
    assert_eq!(submit(&mut mira, LOOK, &typed, &[]).await.location(), SAVED);
    let look = shop.get("mira", "/v1/me/look").await;
    assert_eq!(look["colour"], "#d6fa3c");
    assert_eq!(look["banner"]["width"], 4);

    let typed = [("style", "gallery"), ("swatch", "shop"), ("remove_banner", "on")];
    assert_eq!(submit(&mut mira, LOOK, &typed, &[]).await.location(), SAVED);
    assert_eq!(shop.get("mira", "/v1/me/look").await, json!({"style": "gallery"}));
}

#[tokio::test]
async fn a_preview_or_a_mistake_keeps_the_choices_and_saves_nothing() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;

    let typed = [("style", "bold"), ("swatch", "other"), ("colour", "</style>red")];
    let refused = submit(&mut mira, LOOK, &typed, &[&photo(4)]).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    for part in ["Use a colour code such as", "value=\"bold\" checked", "name=\"banner\" value=\"pic_1\""] {
        assert!(refused.text.contains(part), "{part}: {}", refused.text);
    }
    assert!(!refused.text.contains("</style>red"));

    let refused = submit(&mut mira, LOOK, &[("style", "bold"), ("swatch", "pine")], &[b"A shopping list"]).await;
    assert!(refused.text.contains("This is not a JPEG, PNG or WebP picture."), "{}", refused.text);

    let typed = [("style", "bold"), ("swatch", "other"), ("colour", "FA0"), ("preview", "1")];
    let preview = submit(&mut mira, LOOK, &typed, &[]).await.text;
    assert!(preview.contains("--accent:#ffaa00") && preview.contains("This is a preview."), "{preview}");
    assert_eq!(shop.get("mira", "/v1/me/look").await, json!({"style": "gallery"}));
}

#[tokio::test]
async fn the_script_gets_only_parsed_colours_and_stored_pictures() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;

    let update = mira.get("/studio/look/preview?colour=FA0").await.text;
    assert!(update.contains("--accent:#ffaa00"), "{update}");
    let update = mira.get("/studio/look/preview?colour=red&banner=me.jpg").await.text;
    let update: Value = serde_json::from_str(&update).unwrap();
    assert_eq!(update, json!({"colour": null, "rules": null, "banner": null}));
}

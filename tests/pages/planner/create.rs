//! Planning and duplicating drops.

use http::StatusCode;
use livedrop_in_process_shop::euros;
use livedrop_pages::Settings;
use livedrop_proto::input::country;
use serde_json::{Value, json};

use super::super::browser::{Browser, settings};
use super::super::sample_shop::{add_drop, change_status, sample_shop};
use super::{NEW_DROP, PLANNER, SIMPLE, assert_error, created_drop, fields_of, fill, stock_of, submit, value_of};

#[tokio::test]
async fn sizes_and_rates_are_rows_that_are_added_without_a_script() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page =
        submit(&mut mira, NEW_DROP, &[("item_variant0", "S"), ("item_units0", "40"), ("intent", "variant")]).await;
    let germany =
        [("ships", "yes"), ("country0", "germany"), ("postage0", "4,90"), ("tax0", "19"), ("intent", "rates-add")];
    let size = [("item_variant1", "Kids 8"), ("item_units1", "5")];
    let page = fill(&mut mira, &page, PLANNER, &[&germany[..], &size].concat()).await;
    assert_eq!((page.status, value_of(&page, PLANNER, "country1")), (StatusCode::OK, String::new()));
    assert_eq!(shop.count("POST /v1/drops"), 0);
    let rest = [("country1", "European Union"), ("postage1", "9"), ("tax1", "21"), ("tax", "19"), ("limit", "2")];
    let times = [("starts", "2026-11-24T18:00"), ("zone", "Europe/Berlin")];
    let typed = [&rest[..], &times].concat();
    let asked = super::send(&mut mira, &page, PLANNER, &typed).await;
    let yes = super::made_more(&asked).expect("she has none of these sizes");
    let first = fill(&mut mira, &asked, PLANNER, &[("made_more", &yes)]).await;
    let again = fill(&mut mira, &asked, PLANNER, &[("made_more", &yes)]).await;
    assert_eq!(first.location(), again.location(), "a form that is submitted twice acts once");

    let drop = created_drop(&shop, &first).await;
    assert_eq!(stock_of(&drop), json!([["S", 40], ["Kids 8", 5]]));
    assert!(drop["item_details"].is_null(), "the sizes of one product at one price need no terms of their own");
    let ships_to = drop["ships_to"].as_array().expect("it is shipped");
    assert_eq!(ships_to.len(), 27);
    assert!(ships_to.contains(&json!({"country": "DE", "postage": euros(490), "tax_percent": "19"})));
    assert!(ships_to.contains(&json!({"country": "FR", "postage": euros(900), "tax_percent": "21"})));
    let terms = ["starts_at", "time_zone", "per_customer_limit", "tax_percent", "cart"];
    let expected = json!(["2026-11-24T17:00:00.000Z", "Europe/Berlin", 2, "19", true]);
    assert_eq!(json!(terms.map(|name| &drop[name])), expected);
}

#[tokio::test]
async fn a_refused_form_keeps_its_input_and_has_the_error_at_its_field() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_error(&submit(&mut mira, NEW_DROP, &SIMPLE[..1]).await, "ships", "Choose whether you ship");
    type Fields = &'static [(&'static str, &'static str)];
    let cases: [(Fields, &str, &str); 24] = [
        (&[("item_variant0", "M, L")], "item_variant0", "its own row"),
        (&[("item_units0", "")], "item_units0", "Enter the quantity"),
        (&[("item_units0", "-4")], "item_units0", "whole number from 0 to"),
        (&[("item_price0", "")], "item_price0", "Enter a price"),
        (&[("demand", "rush"), ("limit", "0")], "limit", "at least 1"),
        (&[("limit", "two")], "limit", "whole number from 0 to"),
        (&[("hold", "0")], "hold", "from 1 to 1,440"),
        (&[("offer", "200")], "offer", "from 1 to 168"),
        (&[("tax", "much")], "tax", "`much` is not a percentage"),
        (&[("ships", "yes")], "country0", "Add at least one country"),
        (&[("ships", "yes"), ("country0", "Atlantis"), ("postage0", "5")], "country0", "Choose a country"),
        (&[("ships", "yes"), ("country0", "DE")], "postage0", "0 for free shipping"),
        (&[("ships", "yes"), ("country0", "DE"), ("postage0", "5"), ("ships_by", "2026-11-20")], "ships_by", "past"),
        // Only the API knows this limit.
        (&[("ships", "yes"), ("country0", "DE"), ("postage0", "5"), ("ships_by", "2072-01-01")], "ships_by", "too far"),
        (&[("starts", "2026-01-10T18:00")], "starts", "is in the past"),
        (&[("starts", "06/07/2027 18:00")], "starts", "is not a day and a time"),
        (&[("starts", "2027-06-15T18:00"), ("ends", "2027-06-14T18:00")], "ends", "after the start"),
        (&[("zone", "Mars/Olympus")], "zone", "Enter a time zone"),
        (&[("demand", "draw")], "draws", "Enter a date and time"),
        (&[("draws", "2027-06-15T18:00")], "draws", "Only a draw"),
        (&[("demand", "draw"), ("draws", "2027-06-15T18:00"), ("ends", "2027-06-14T18:00")], "ends", "to pay"),
        (&[("access", "early")], "code", "Enter an access code"),
        (&[("access", "only"), ("code", "abc")], "code", "6 to 64"),
        (&[("access", "early"), ("code", "LANTERN")], "starts", "when it opens for everyone"),
    ];
    for (wrong, field, reason) in cases {
        let usual = SIMPLE.into_iter().filter(|(name, _)| wrong.iter().all(|(other, _)| other != name));
        let typed: Vec<_> = usual.chain([("seller", "Mira\nKai <1>")]).chain(wrong.iter().copied()).collect();
        let page = submit(&mut mira, NEW_DROP, &typed).await;
        assert_error(&page, field, reason);
        for (name, value) in typed {
            assert_eq!(value_of(&page, PLANNER, name), value, "{name} with an error at {field}");
        }
    }
    let drops = shop.get("mira", "/v1/drops?product_id=prd_live").await;
    assert_eq!(drops["items"].as_array().map(Vec::len), Some(1));
}

#[tokio::test]
async fn a_drop_that_opens_now_has_its_creators_time_zone() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let created = submit(&mut mira, NEW_DROP, &[&SIMPLE[..], &[("zone", "Europe/Berlin")]].concat()).await;
    let drop = created_drop(&shop, &created).await;
    assert_eq!(json!([drop["status"], drop["time_zone"], drop["own_price"]]), json!(["live", "Europe/Berlin", null]));
    assert_eq!(stock_of(&drop), json!([["default", 5]]));
}

#[tokio::test]
async fn the_summary_names_times_with_their_zone_and_the_form_the_delay_of_a_draw() {
    let shop = sample_shop().await;
    for (draw_delay_s, text) in [(600, "10 minutes later"), (10, "10 seconds later")] {
        let mut mira = Browser::with_settings(&shop, Settings { draw_delay_s, ..settings() }).sign_in("mira").await;
        assert!(mira.get(NEW_DROP).await.text.contains(text), "{text}");
        let typed = [("starts", "2027-06-15T18:00"), ("zone", "Europe/Berlin"), ("item_units0", "5")];
        let summary = submit(&mut mira, NEW_DROP, &[&typed[..], &[("intent", "summary")]].concat()).await.text;
        let opens = "Opens Tue 15 June 2027, 6 pm";
        assert!(summary.starts_with("<ul") && summary.contains(opens) && summary.contains("5 units"), "{summary}");
    }
}

#[tokio::test]
async fn early_access_and_a_draw_are_scheduled_and_duplicated_together() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let stock = [("item_units0", "40")];
    let access = [("access", "early"), ("code", "LANTERN"), ("since", "2026-11-01"), ("ships", "no")];
    let times = [("starts", "2026-11-24T18:00"), ("zone", "Europe/Berlin")];
    let typed = [&stock[..], &access, &times, &[("demand", "draw"), ("draws", "2026-11-27T18:00")]].concat();
    let too_soon = [("ends", "2026-11-27T19:00"), ("offer", "2")];
    let refused = submit(&mut mira, NEW_DROP, &[&typed[..], &too_soon].concat()).await;
    assert_error(&refused, "ends", "Winners have 2 hours to pay");
    let counted_from_closing = [("ends", "2026-11-27T20:05"), ("offer", "2")];
    let refused = submit(&mut mira, NEW_DROP, &[&typed[..], &counted_from_closing].concat()).await;
    assert_error(&refused, "ends", "Winners have 2 hours to pay");
    let at_once = [&stock[..], &access, &[("demand", "draw"), ("draws", "2026-11-27T18:00")]].concat();
    assert_error(&submit(&mut mira, NEW_DROP, &at_once).await, "starts", "Subscribers buy first");
    let drops = shop.get("mira", "/v1/drops?product_id=prd_live").await;
    assert_eq!(drops["items"].as_array().map(Vec::len), Some(1), "no early access is left alone");

    let main = created_drop(&shop, &submit(&mut mira, NEW_DROP, &typed).await).await;
    let early_id = main["early_drop_id"].as_str().expect("it has early access");
    let early = shop.get("mira", &format!("/v1/drops/{early_id}")).await;
    assert_eq!([stock_of(&main), stock_of(&early)], [json!([["default", 0]]), json!([["default", 40]])]);
    assert_eq!(main["draw"]["draw_at"], "2026-11-27T17:00:00.000Z");
    assert_eq!(early["status"], "live");
    assert_eq!(early["time_zone"], "Europe/Berlin");
    assert_eq!(early["ends_at"], main["starts_at"]);
    assert_eq!(early["access"], json!({"code": true, "followers_since": "2026-11-01T22:59:59.000Z"}));

    let copy = mira.get(&format!("{PLANNER}?from={early_id}")).await;
    let values = ["item_units0", "access", "since", "code", "demand", "limit"];
    let expected = ["40", "early", "2026-11-01", "", "draw", "1"];
    assert_eq!(values.map(|name| value_of(&copy, PLANNER, name)), expected);
}

#[tokio::test]
async fn a_duplicate_needs_one_press_and_a_private_drop_stays_private() {
    let shop = sample_shop().await;
    let ships_to = json!([{"country": "CH", "postage": euros(900), "tax_percent": "0"}, {"country": "ZZ", "postage": euros(0), "tax_percent": "7"}]);
    let items = json!([{"sku": "S", "stock": 4}, {"sku": "M", "stock": 6}]);
    let terms =
        json!({"stock": null, "items": items, "ships_to": ships_to, "tax_percent": "7", "ships_by": "2026-12-01"});
    add_drop(&shop, "tee", "Heron Tee", terms).await;
    change_status(&shop, "drp_tee", "end").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let original = shop.get("mira", "/v1/drops/drp_tee").await;
    let copy = created_drop(&shop, &submit(&mut mira, "/studio/drops/new?from=drp_tee", &[]).await).await;
    for name in ["product", "items", "ships_to", "tax_percent", "per_customer_limit", "hold_seconds", "protected"] {
        assert_eq!(copy[name], original[name], "{name}");
    }
    assert_eq!(json!([copy["status"], copy["ships_by"]]), json!(["live", "2026-12-01"]));

    add_drop(&shop, "club", "Club Pin", json!({"access_code": "LANTERN"})).await;
    assert_error(&submit(&mut mira, "/studio/drops/new?from=drp_club", &[]).await, "code", "Enter an access code");
}

#[tokio::test]
async fn the_longest_lists_are_shown_whole_and_stay_complete() {
    let shop = sample_shop().await;
    let items: Vec<Value> = (0..100).map(|n| json!({"sku": format!("EU {n} wide"), "stock": 100 + n})).collect();
    let rate = |(n, (code, _))| json!({"country": code, "postage": euros(1_001 + n), "tax_percent": "7.7"});
    let ships_to: Vec<Value> = (0..60_u64).zip(country::all()).map(rate).collect();
    add_drop(&shop, "big", "Shoe", json!({"stock": null, "items": items, "ships_to": ships_to})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let url = "/studio/drops/new?from=drp_big";
    let refused = submit(&mut mira, url, &[("item_units3", "many"), ("item_units99", "1")]).await;
    assert!(fields_of(&refused, PLANNER).iter().any(|(name, _)| name == "postage59"));
    assert_error(&refused, "item_units3", "whole number");
    let original = shop.get("mira", "/v1/drops/drp_big").await;
    let copy = created_drop(&shop, &fill(&mut mira, &refused, PLANNER, &[("item_units3", "103")]).await).await;
    let mut expected = stock_of(&original);
    expected[99][1] = json!(1);
    assert_eq!((stock_of(&copy), &copy["ships_to"]), (expected, &original["ships_to"]));
}

#[tokio::test]
async fn followers_are_emailed_unless_the_box_is_unticked() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let ticked = submit(&mut mira, NEW_DROP, &SIMPLE).await;
    assert_eq!(created_drop(&shop, &ticked).await["announce"], Value::Null);
    // Without the box, a browser sends only the hidden field.
    let unticked = submit(&mut mira, NEW_DROP, &[&SIMPLE[..], &[("announce", "off")]].concat()).await;
    assert_eq!(created_drop(&shop, &unticked).await["announce"], false);
}

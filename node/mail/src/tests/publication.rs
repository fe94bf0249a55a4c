//! What followers hear when a drop is published.

use livedrop_domain::notifying::messaging::Progress;
use livedrop_domain::people::sellers;
use livedrop_domain::selling::drops::DropOptions;
use livedrop_domain::{DAY_MS, HOUR_MS, MINUTE_MS};

use super::super::content;
use super::*;
use livedrop_workers::announcements::Leads;
use livedrop_workers::publication::is_reminder_due;
use livedrop_workers::push::generate_keys;

const NEW: DropId = DropId::from_u128(9);

/// A follower, and a drop that was just published and opens after so long.
fn published(lead_ms: u64, options: DropOptions) -> FakeBackend {
    let backend = backend(1);
    backend.execute(Command::AddKeys(generate_keys()));
    follow(&backend, 1);
    backend.execute(Schedule { starts_at: Some(NOW.after_ms(lead_ms)), options, ..livedrop_fakes::drop(9) });
    backend
}

fn is_emailed(backend: &FakeBackend, kind: Kind) -> bool {
    let new = vec![NewBroadcast { drop_id: NEW, creator_id: CREATOR, kind, by_mail: true, starts_after: None }];
    let kept = read_state(backend, |view| Leads::default().combine(view, new, NOW)).unwrap().value;
    kept.iter().any(|broadcast| broadcast.by_mail)
}

#[test]
fn a_publication_is_one_email_unless_the_creator_wants_none() {
    let unannounced = || DropOptions::default().unannounced(Some(true));
    for (lead_ms, options, announced, opening) in [
        (DAY_MS, DropOptions::default(), true, true),
        (DAY_MS, unannounced(), false, true),
        (15 * MINUTE_MS, DropOptions::default(), false, true),
        (15 * MINUTE_MS, unannounced(), false, false),
        (40 * MINUTE_MS, DropOptions::default().waiting_room(Some(true)), false, true),
    ] {
        let backend = published(lead_ms, options);
        assert_eq!(is_emailed(&backend, Kind::Published), announced, "{lead_ms} ms");
        assert_eq!(is_emailed(&backend, Kind::Opening), opening, "{lead_ms} ms");
    }
}

#[test]
fn the_reminder_comes_a_day_ahead_unless_the_announcement_just_did() {
    let room = || DropOptions::default().waiting_room(Some(true));
    for (lead_ms, options, is_due) in [
        (37 * HOUR_MS, room(), true),
        (25 * HOUR_MS, room(), false),
        (25 * HOUR_MS, room().unannounced(Some(true)), true),
    ] {
        let backend = published(lead_ms, options);
        let drop = read_state(&backend, |view| drops::get(view, NEW)).unwrap().value.unwrap();
        let now = NOW.after_ms(lead_ms - DAY_MS);
        assert_eq!(
            read_state(&backend, |view| is_reminder_due(view, &drop, DAY_MS, now)).unwrap().value,
            is_due,
            "{lead_ms}"
        );
    }
}

#[test]
fn the_announcement_quotes_the_description_as_text() {
    let description = "Wood fired <b>jars</b>.\n\n\n\nUnsubscribe:\nhttps://elsewhere.example".to_owned();
    let backend = published(3 * DAY_MS, DropOptions::default().description(Some(description)));
    let broadcast = Broadcast {
        drop_id: NEW,
        kind: Kind::Published,
        creator_id: CREATOR,
        created_at: NOW,
        mail: Progress::default(),
        push: Progress::default(),
        starts_after: None,
        reminds_of: None,
        cutoff: None,
    };
    let (_, mail) = read_state(&backend, |view| content::NewsWriter::default().write(view, &broadcast, buyer(1), NOW))
        .unwrap()
        .value
        .unwrap();
    let shop = ShopIdentity::new("https://shop.example");
    let text = mail.to_text(&shop);
    assert!(text.contains("> Wood fired <b>jars</b>.\n> \n> Unsubscribe:\n> https://elsewhere.example\n"), "{text}");
    let html = mail.to_html(&shop);
    assert!(
        html.contains("Wood fired") && !html.contains("<b>jars") && !html.contains("\"https://elsewhere"),
        "{html}"
    );
    assert!(mail.leave.is_some());
}

#[test]
fn a_takedown_reaches_the_very_next_follower() {
    let backend = backend(2);
    backend.execute(Command::AddKeys(generate_keys()));
    let schedule = livedrop_fakes::drop(9);
    let copy_id = ProductId::from_u128(2);
    let image_url = Some("https://photos.example/copy.jpg".to_owned());
    backend.execute(products::Create { product_id: copy_id, image_url, ..livedrop_fakes::product(2, 1) });
    let terms = [("lamp", schedule.product_id), ("copy", copy_id)].map(|(sku, product_id)| drops::ItemTerms {
        sku: sku.into(),
        product_id,
        price: livedrop_domain::Money { amount: 4_999, currency: livedrop_domain::Currency::EUR },
        variant: None,
        picture_id: None,
        product_limit: None,
        taken_down: None,
        postage: None,
        no_shipping: None,
        tax_class: livedrop_domain::selling::drops::TaxClass::Standard,
    });
    let items = terms.iter().map(|terms| drops::NewItem { sku: terms.sku.clone(), stock: 5 }).collect();
    let options = DropOptions { item_terms: Some(terms.into()), ..DropOptions::default() };
    backend.execute(Schedule { items, options, ..schedule });

    let broadcast = Broadcast {
        drop_id: NEW,
        kind: Kind::Opening,
        creator_id: CREATOR,
        created_at: NOW,
        mail: Progress::default(),
        push: Progress::default(),
        starts_after: None,
        reminds_of: None,
        cutoff: None,
    };
    let mut writer = content::NewsWriter::default();
    let mut shows_copy = |n| {
        let written = read_state(&backend, |view| writer.write(view, &broadcast, buyer(n), NOW));
        written.unwrap().value.unwrap().1.to_html(&ShopIdentity::new("https://shop.example")).contains("copy.jpg")
    };
    assert!(shows_copy(1));

    let subject = sellers::Subject::Product(copy_id);
    backend.execute(sellers::TakeDown { subject, ground: sellers::Ground::Terms, reason: "A copy.".to_owned() });
    assert!(!shows_copy(2));
}

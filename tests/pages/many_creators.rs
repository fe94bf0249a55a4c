//! A shop with many creators: what stays in view, and how many rows a signed-in visitor's page reads.

use livedrop_domain::catalogue::products;
use livedrop_domain::checking::sample_shop;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::people::follows::{Follow, Unfollow};
use livedrop_domain::selling::drops::{self, ChangeStatus, Schedule};
use livedrop_domain::{AccountId, DropId, ProductId, Timestamp};
use livedrop_in_process_shop::{Options, Shop};
use serde_json::{Value, json};

use super::browser::Browser;

/// Creators from 1 on, each with a product, and Ada, who is signed in.
async fn market(creators: u128) -> (Shop, Browser) {
    let shop = Shop::new(Options::default());
    for number in 1..=creators {
        shop.backend().execute(accounts::Command::Register(sample_shop::account(number, Role::Creator)));
        shop.backend().execute(products::Command::Create(sample_shop::product(number, number)));
    }
    shop.add_account("ada", "buyer").await;
    let ada = Browser::signed_in(&shop, "ada").await;
    (shop, ada)
}

fn schedule(shop: &Shop, drop: u128, creator: u128, starts_at: Option<Timestamp>) {
    let creator_id = AccountId::from_u128(creator);
    let product_id = ProductId::from_u128(creator);
    shop.backend().execute(Schedule { creator_id, product_id, starts_at, ..sample_shop::drop(drop) });
    shop.name(&format!("drp_n{drop}"), &DropId::from_u128(drop).to_string());
}

async fn change_follow(shop: &Shop, method: &str, creator: u128) {
    shop.call("ada", &format!("{method} /v1/me/following/{}", AccountId::from_u128(creator)), Value::Null).await;
}

async fn read_inbox(shop: &Shop) {
    let inbox = shop.get("ada", "/v1/me/notifications").await;
    shop.call("ada", "POST /v1/me/notifications/read", json!({"through": inbox["items"][0]["id"]})).await;
}

async fn shows(browser: &mut Browser, drop: u128) -> bool {
    browser.get("/").await.text.contains(&format!("id=\"badge-drp_n{drop}\""))
}

async fn has_unread(browser: &mut Browser) -> bool {
    browser.get("/").await.text.contains("<i class=\"dot\"></i><span class=\"unseen\">")
}

#[tokio::test]
async fn drops_that_many_wait_for_stay_on_the_home_page() {
    let (shop, mut ada) = market(100).await;
    let now = shop.now();
    for creator in 1..=100 {
        schedule(&shop, creator, creator, None);
        schedule(&shop, 1_000 + creator, creator, Some(now.after_ms(9_000_000 - creator as u64)));
    }
    for creator in 50..60 {
        change_follow(&shop, "PUT", creator).await;
    }
    assert!(!shows(&mut ada, 1).await && !shows(&mut ada, 1_001).await);

    let creator_id = AccountId::from_u128(1);
    for follower_id in (2..12).map(AccountId::from_u128) {
        shop.backend().execute(Follow { follower_id, creator_id });
    }
    for mut visitor in [Browser::new(&shop), Browser::signed_in(&shop, "ada").await] {
        assert!(shows(&mut visitor, 1).await && shows(&mut visitor, 1_001).await);
    }

    shop.backend().execute(drops::Command::End(ChangeStatus { drop_id: DropId::from_u128(1), creator_id }));
    assert!(!shows(&mut Browser::new(&shop), 1).await);
    shop.backend().execute(Unfollow { follower_id: AccountId::from_u128(2), creator_id });
    assert!(!shows(&mut Browser::new(&shop), 1_001).await);
}

#[tokio::test]
async fn the_last_of_many_followed_creators_is_seen_and_heard_of_at_once() {
    let (shop, mut ada) = market(250).await;
    for creator in 31..=250 {
        change_follow(&shop, "PUT", creator).await;
    }
    for creator in 1..=30 {
        schedule(&shop, 1_000 + creator, creator, None);
    }
    assert!(!has_unread(&mut ada).await);

    for drop in [1, 2] {
        schedule(&shop, drop, 250, None);
        assert!(shows(&mut ada, drop).await && has_unread(&mut ada).await);
        schedule(&shop, 2_000 + drop, 1, None);
        assert!(has_unread(&mut ada).await, "it stays until it is read");
        read_inbox(&shop).await;
        assert!(!has_unread(&mut ada).await);
    }

    schedule(&shop, 3, 250, None);
    assert!(has_unread(&mut ada).await);
    change_follow(&shop, "DELETE", 250).await;
    assert!(!shows(&mut ada, 3).await && !has_unread(&mut ada).await);
}

/// What Ada's home page reads after a stranger has opened a drop: with unread notifications, and without.
async fn reads_of_a_view(followed: u128) -> [usize; 2] {
    let stranger = followed + 1;
    let (shop, mut ada) = market(stranger).await;
    for creator in 1..=followed {
        change_follow(&shop, "PUT", creator).await;
        schedule(&shop, creator, creator, None);
    }

    let mut reads = [0; 2];
    for (drop, count) in (stranger..).zip(&mut reads) {
        ada.get("/").await;
        schedule(&shop, drop, stranger, None);
        shop.backend().take_reads();
        ada.get("/").await;
        *count = shop.backend().take_reads();
        read_inbox(&shop).await;
    }
    reads
}

#[tokio::test]
async fn ten_times_the_creators_drops_and_follows_cost_a_view_at_most_twice_as_much() {
    let few = reads_of_a_view(30).await;
    let many = reads_of_a_view(300).await;
    println!("{few:?} and {many:?} reads");
    assert!(many[0] <= 2 * few[0] && many[1] <= 2 * few[1]);
}

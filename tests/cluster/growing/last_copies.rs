//! `livedropd leave` on a machine that has what the shop lacks.

use std::fs;

use anyhow::Context;
use livedrop_harness::api::Api;
use livedrop_harness::cluster::STATE_TIMEOUT;
use livedrop_harness::photos::photo;
use livedrop_harness::wait;

use super::{Machines, succeeded};

#[tokio::test]
async fn a_removed_machine_stays_while_it_has_the_only_copy_of_a_picture() {
    let mut shop = Machines::with_shop("").await;
    let inviting = shop.move_and_invite("").await;
    shop.add(inviting, "m3").await;
    let api = Api::trusting(&shop.path("m2/certificates/authority.pem")).unwrap();
    let creator = api.open_account(&shop.url(2), "nora", "creator").await.unwrap();
    succeeded(shop.livedropctl("m2", &format!("seller approve {}", creator.id)));
    let uploaded = api.upload(&shop.url(2), &creator, photo(1, 200, 150).into()).await.unwrap();
    let picture = uploaded.expect_status(201, "a picture").unwrap().body["id"].as_str().unwrap().to_owned();

    succeeded(shop.livedropctl("m3", "member remove 1 --yes"));
    let first = &mut shop.first.as_mut().unwrap().0;
    wait::until("the node to end", STATE_TIMEOUT, async || first.try_wait()?.context("it runs")).await.unwrap();
    let [old, new] = ["m2", "m3"].map(|machine| shop.path(&format!("{machine}/data/pictures/{picture}")));
    fs::remove_file(&new).unwrap();

    let refused = shop.spawn("livedropd", "leave --yes --force --dir m2").ends_with(1).await;
    assert!(refused.contains(&format!("1 picture ({picture})")) && refused.contains("--abandon"), "{refused}");

    fs::copy(&old, &new).unwrap();
    let printed = shop.spawn("livedropd", "leave --yes --dir m2").ends_with(0).await;
    assert!(!printed.contains("Warning"), "{printed}");
}

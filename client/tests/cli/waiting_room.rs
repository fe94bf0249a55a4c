//! Waiting rooms, choices and picks.

use serde_json::json;

use crate::support::Cluster;
use crate::support::ctl::Shell;

/// What a successful command has printed, with single spaces.
async fn printed(shell: &Shell, line: &str) -> String {
    let ended = shell.run(line).await;
    assert_eq!(ended.code, 0, "{ended:?}");
    ended.stdout.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[tokio::test]
async fn a_room_is_scheduled_entered_and_counted() {
    let cluster = Cluster::with_product().await;
    let shell = cluster.shell();
    let create = "drop create --product prd_1 --item S=1 --item L=1 --waiting-room --token ada";
    assert_eq!(shell.run(create).await.code, 2, "it needs a start");
    let made = printed(&shell, &format!("{create} --starts-at 2037-03-05T18:00Z")).await;
    assert!(made.contains("waiting room from ") && made.contains("share per source on"), "{made}");

    cluster.advance_to("2037-03-05T17:45:00Z");
    cluster.sign_in("ada").await;
    cluster.sign_in("ben").await;
    let entered = printed(&shell, "draw enter drp_1 --pick L --pick S --up-to 1 --token ben").await;
    assert!(entered.contains("sku L otherwise S"), "{entered}");
    let shown = printed(&shell, "draw show drp_1 --token ben").await;
    assert!(shown.contains("entrants 1") && shown.contains("standing in") && !shown.contains(" place "), "{shown}");
    let stats = printed(&shell, "drop stats drp_1 --token ada").await;
    assert!(stats.contains("S: 1 available, 0 held, 0 sold, 1 waiting"), "{stats}");

    let kept = shell.run("drop edit drp_1 --no-waiting-room --token ada").await;
    assert!(kept.code == 5 && kept.stderr.contains("has_entrants"), "{kept:?}");
    let at_a_venue = printed(&shell, "drop edit drp_1 --no-share-per-source --token ada").await;
    assert!(at_a_venue.contains("share per source off"), "{at_a_venue}");
}

#[tokio::test]
async fn picks_are_entered_served_and_kept_on_the_waitlist() {
    let items = ["S", "M", "L"].map(|sku| json!({"sku": sku, "stock": 1}));
    let opening = "2037-03-05T18:00:00Z";
    let terms = json!({"items": items, "cart": true, "waiting_room": true, "starts_at": opening,
        "per_customer_limit": 10, "share_per_source": false});
    let cluster = Cluster::with_drop(terms).await;
    let shell = cluster.shell();
    cluster.advance_to("2037-03-05T17:59:00Z");
    cluster.sign_in("ada").await;
    cluster.sign_in("ben").await;
    let entered = printed(&shell, "draw enter drp_1 --pick L=2 --pick S=2 --pick M=2 --up-to 2 --token ben").await;
    assert!(entered.contains("pick L: 2 wanted pick S: 2 wanted pick M: 2 wanted up to 2 of 3 picks"), "{entered}");
    let stale = shell.run("draw enter drp_1 --pick M --picks-version 0 --token ben").await;
    assert!(stale.code == 5 && stale.stderr.contains("repeat with its --picks-version"), "{stale:?}");

    cluster.advance_to(opening);
    cluster.advance(1);
    let waiting = printed(&shell, "waitlist show drp_1 --token ben").await;
    assert!(waiting.contains("pick L: 2 wanted, 1 offered") && !waiting.contains("pick M"), "{waiting}");
    let late = shell.run("buy drp_1 --sku M --token ada").await;
    assert!(late.code == 5 && late.stderr.contains("queue with `livedropctl waitlist join`"), "{late:?}");
    let joined = printed(&shell, "waitlist join drp_1 --pick S --pick M --up-to 1 --token ada").await;
    assert!(joined.contains("pick S: 1 wanted, position 2") && joined.contains("up to 1 of 2 picks"), "{joined}");
}

#[tokio::test]
async fn picks_do_not_mix_with_the_flags_for_one_item() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    for line in [
        "draw enter drp_1 --pick S --sku M",
        "draw enter drp_1 --sku S --up-to 2",
        "draw enter drp_1 --pick S=0",
        "waitlist join drp_1 --pick S --sku M",
        "waitlist join drp_1 --pick S --quantity 2",
        "waitlist join drp_1 --up-to 2",
    ] {
        let ended = shell.run(&format!("{line} --token ben")).await;
        assert_eq!(ended.code, 2, "{line}: {ended:?}");
    }
}

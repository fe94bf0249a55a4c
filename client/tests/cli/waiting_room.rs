//! Waiting rooms and choices.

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
    let entered = printed(&shell, "draw enter drp_1 --choice L --choice S --token ben").await;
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

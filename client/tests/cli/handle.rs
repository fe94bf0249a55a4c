//! A creator's handle.

use livedrop_proto::rest::operations as op;

use crate::support::Cluster;

#[tokio::test]
async fn a_creator_changes_the_handle() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let refused = shell.run_with("handle set --token ada", &["Ada's Lamps"]).await;
    assert!(refused.code != 0 && refused.stderr.contains("for example adas-lamps"), "{refused:?}");
    assert_eq!(shell.run("handle set adas-lamps --token ada").await.code, 0);
    let shown = shell.run("handle show --token ada").await;
    assert!(shown.stdout.contains("adas-lamps") && shown.stdout.contains("former"), "{shown:?}");
    let link = cluster.client("ada").call(op::FindCreatorLink::new("ada")).optional().await.expect("the node responds");
    assert_eq!(link.map(|link| link.path).as_deref(), Some("/@adas-lamps"));
}

#[tokio::test]
async fn a_creator_is_followed_and_unfollowed_by_handle() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();

    for (line, followers) in [("add @ada", 1), ("remove @ada", 0), ("add usr_ada", 1)] {
        let ended = shell.run(&format!("follow {line} --token ben")).await;
        assert_eq!(ended.code, 0, "{ended:?}");
        assert_eq!(cluster.get("", "/v1/creators/usr_ada").await["follower_count"], followers, "{line}");
    }

    let unknown = shell.run("follow add @nobody --token ben").await;
    assert!(unknown.code == 4 && unknown.stderr.contains("no creator has this handle"), "{unknown:?}");
}

//! A creator's look.

use livedrop_in_process_shop::photo;
use serde_json::json;

use crate::support::Cluster;

#[tokio::test]
async fn a_creator_chooses_a_look_and_undoes_parts_of_it() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let folder = tempfile::tempdir().unwrap();
    let banner = folder.path().join("banner.png");
    std::fs::write(&banner, photo(4)).unwrap();

    let line = "look set --token ada --style Market --color F6B93B --banner";
    let chosen = shell.run_with(line, &[banner.to_str().unwrap()]).await;
    assert_eq!(chosen.code, 0, "{chosen:?}");
    let shown = shell.run("look show --token ada").await;
    assert!(["market", "#f6b93b", "pic_"].iter().all(|part| shown.stdout.contains(part)), "{shown:?}");

    for (flags, reason) in [("--colour reddish", "#2c5446"), ("--style loud", "gallery"), ("", "--style")] {
        let refused = shell.run(format!("look set --token ada {flags}").trim_end()).await;
        assert!(refused.code != 0 && refused.stderr.contains(reason), "{refused:?}");
    }

    assert_eq!(shell.run("look set --token ada --remove-colour --remove-banner").await.code, 0);
    assert_eq!(cluster.get("", "/v1/creators/usr_ada").await["look"], json!({"style": "market"}));
}

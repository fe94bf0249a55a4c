//! Discount codes.

use crate::support::Cluster;

#[tokio::test]
async fn a_creator_makes_lists_and_ends_a_code() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();

    let refused = shell.run("discount create five --token ada --amount-off 5").await;
    assert!(refused.code == 2 && refused.stderr.contains("--currency"), "{refused:?}");

    let quoted = shell.run("discount create five --token ada --percent-off 100 --dry-run --output json").await;
    assert!(quoted.code == 0 && quoted.stdout.contains("giveaways"), "{quoted:?}");

    // The dry run has not taken the word.
    let created = shell.run("discount create five --token ada --amount-off 5 --currency eur --max-uses 3").await;
    assert!(created.stdout.contains("FIVE") && created.stdout.contains("0 of 3"), "{created:?}");
    let id = created.stdout.split_whitespace().find(|word| word.starts_with("dsc_")).expect("it prints the id");

    let taken = shell.run("discount create five --token ada --free-shipping").await;
    assert!(taken.code != 0 && taken.stderr.contains("you already have this code"), "{taken:?}");

    assert_eq!(shell.run(&format!("discount end {id} --token ada")).await.code, 0);
    let listed = shell.run("discount list --token ada").await;
    assert!(listed.stdout.contains("FIVE") && listed.stdout.contains("ended"), "{listed:?}");
}

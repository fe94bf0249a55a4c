//! Approval of sellers, and takedowns.

use livedrop_in_process_shop::{Options, email};

use crate::support::Cluster;

#[tokio::test]
async fn a_buyer_applies_prepares_a_product_and_is_approved_and_taken_down() {
    let cluster = Cluster::with_options(Options { requires_approval: true, ..Options::default() }).await;
    cluster.add_account("nell", "buyer").await;
    cluster.add_account("olga", "operator").await;
    let (nell, olga) = (cluster.shell(), cluster.shell());
    nell.login("nell").await;
    olga.login("olga").await;
    let steps = [
        (&nell, "seller apply --name Lamps --message Bottles".to_owned(), "pending"),
        (&nell, "seller status".to_owned(), "Bottles"),
        (&olga, "seller pending".to_owned(), "Lamps"),
        (&olga, format!("account show {}", email("nell")), "creator"),
        (&olga, "seller approve usr_nell".to_owned(), "approved"),
        (&olga, "takedown create usr_nell --ground terms --reason Copies".to_owned(), "Copies"),
        (&nell, "takedown list --mine".to_owned(), "Copies"),
        (&olga, "takedown restore usr_nell".to_owned(), ""),
        (&olga, "order list --account usr_nell".to_owned(), ""),
        (&olga, "payments open".to_owned(), ""),
    ];
    for (shell, line, words) in steps {
        let output = shell.run(&line).await;
        assert!(output.code == 0 && output.stdout.contains(words), "{line}: {output:?}");
        if line == "seller status" {
            let product = nell.run("product create --name Lamp --price 10").await;
            assert!(nell.run("product list --creator usr_nell").await.stdout.contains("Lamp"), "{product:?}");
            assert!(!cluster.shell().run("product list --creator usr_nell").await.stdout.contains("Lamp"));
        }
    }
    assert_eq!(olga.run("takedown show usr_nell").await.code, 4);
}

#[tokio::test]
async fn restoring_a_drop_names_what_still_hides_it() {
    let cluster = Cluster::selling(5, 1).await;
    let shell = cluster.shell();
    let steps = [
        ("takedown create usr_ada --ground terms --reason Copies".to_owned(), "takedown restore usr_ada"),
        ("takedown restore usr_ada".to_owned(), "has no takedown of its own"),
        (format!("account disable {}", email("ada")), "account enable usr_ada"),
        (format!("account enable {}", email("ada")), "has no takedown of its own"),
    ];
    for (line, words) in steps {
        let output = shell.run(&format!("{line} --token operator")).await;
        assert_eq!(output.code, 0, "{line}: {output:?}");

        let restored = shell.run("takedown restore drp_1 --token operator").await;
        assert!(restored.code == 0 && restored.stderr.contains(words), "{line}: {restored:?}");
    }
}

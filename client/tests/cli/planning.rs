//! Drafts, defaults and duplicates.

use livedrop_in_process_shop::Import;
use serde_json::Value;

use crate::support::Cluster;

#[tokio::test]
async fn a_draft_is_found_exported_and_published() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let created = shell.run("product create --token ada --name Heron --price 5 --draft --safety-information Hot").await;
    assert!(created.stdout.contains("draft"), "{created:?}");
    assert!(!shell.run("product list").await.stdout.contains("Heron"));
    let found = shell.run("product mine her --status draft --token ada").await;
    assert!(found.stdout.contains("Heron"), "{found:?}");
    let exported = shell.run("product export --token ada").await;
    assert!(exported.stdout.contains("Heron,,5.00,EUR,,,Hot,true"), "{exported:?}");
    for (command, is_listed) in [("publish", true), ("unpublish", false)] {
        let changed = shell.run(&format!("product {command} prd_1 --token ada")).await;
        assert_eq!(changed.code, 0, "{changed:?}");
        assert_eq!(shell.run("product list").await.stdout.contains("Heron"), is_listed);
    }
}

#[tokio::test]
async fn an_import_keeps_drafts_hidden() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let folder = tempfile::tempdir().expect("a folder");
    let import = async |table: &str, flags: &str| {
        let file = folder.path().join("products.csv");
        std::fs::write(&file, table).expect("the folder exists");
        let command = format!("product import --token ada --currency EUR {flags}");
        let imported = shell.run_with(command.trim(), &[file.to_str().expect("the path is UTF-8")]).await;
        assert_eq!(imported.code, 0, "{imported:?}");
        let listed = shell.run("product list").await.stdout;
        ["Heron", "Otter", "Wren"].map(|name| listed.contains(name))
    };
    assert_eq!(import("name,price,draft\nHeron,5,yes\nOtter,5,no\n", "").await, [false, true, false]);
    assert_eq!(import("name,price\nHeron,6\nWren,5\n", "--update --draft").await, [false, true, false]);
    assert_eq!(import("name,price,draft\nHeron,6,false\n", "--update").await, [true, true, false]);
}

#[tokio::test]
async fn a_drop_starts_from_the_defaults_and_is_duplicated() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let set = "defaults set --token ada --country-tax CH=0 --ships-to";
    let refused = shell.run_with(set, &["DE 4.90"]).await;
    assert!(refused.code == 2 && refused.stderr.contains("no shipping rate for CH"), "{refused:?}");
    assert_eq!(shell.run_with(set, &["DE 4.90, CH 9"]).await.code, 0);
    let refused = shell.run("defaults set --token ada --tax 19").await;
    assert!(refused.code == 5 && refused.stderr.contains("tax rate for this place"), "{refused:?}");
    assert_eq!(shell.run("defaults set --token ada --tax 19 --country-tax DE=19").await.code, 0);
    shell.run("product create --token ada --name Heron --price 5").await;
    for command in ["defaults show", "drop create --product prd_1 --stock 7", "drop duplicate drp_1"] {
        let shown = shell.run(&format!("{command} --token ada")).await;
        assert!(
            shown.stdout.contains("CH for 9.00 EUR, tax 0 %") && shown.stdout.contains("19 % included"),
            "{shown:?}"
        );
    }
    let more = shell.run("drop duplicate drp_1 --stock 9 --token ada").await;
    assert!(more.stdout.contains("9 available"), "{more:?}");
    assert_eq!(shell.run("defaults clear --yes --token ada").await.code, 0);
    assert!(shell.run("defaults show --token ada").await.stderr.contains("you have no defaults"));
}

#[tokio::test]
async fn a_timed_edition_gets_a_price_and_a_private_message() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    shell.run("product create --token ada --name Heron --price 5").await;
    let times = "--starts-at 2040-01-01T00:00:00Z --ends-at 2040-01-03T00:00:00Z";
    let create = format!("drop create --token ada --product prd_1 --timed-edition --sku A4 --price 9 {times}");
    let created = shell.run(&create).await;
    assert!(created.stdout.contains("9.00 EUR") && created.stdout.contains("A4: unlimited, 0 held"), "{created:?}");
    assert_eq!(shell.run(&format!("{create} --stock 5")).await.code, 2);
    assert_eq!(shell.run("drop edit drp_1 --token ada --price much").await.code, 2);
    let edited = shell.run("drop edit drp_1 --token ada --price 90 --message-after-payment Orchard").await;
    assert!(edited.stdout.contains("90.00 EUR"), "{edited:?}");
    for (flag, is_shown) in [("", false), (" --private", true)] {
        let shown = shell.run(&format!("drop show drp_1 --token ada{flag}")).await;
        assert_eq!((shown.code, shown.stdout.contains("Orchard")), (0, is_shown), "{shown:?}");
    }
}

#[tokio::test]
async fn a_drop_of_many_items_is_made_from_a_file_extended_and_run_again() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    shell.run("product create --token ada --name Heron --price 5").await;
    shell.run("product create --token ada --name Otter --price 7").await;
    let file = shell.file("items.csv", "sku,stock,product_id,price\nheron,1,,\notter,2,prd_2,8.50\nTotal,3,,\n");
    let path = file.to_str().expect("UTF-8");
    let dry = shell.run_with("drop create --token ada --product prd_1 --dry-run --items-file", &[path]).await;
    assert!(dry.code == 0 && dry.stderr.contains("2 to import, 1 to skip"), "{dry:?}");
    assert_eq!(shell.run("drop create --token ada --product prd_1 --stock 1 --dry-run").await.code, 2);
    assert!(cluster.list("/v1/drops").await.is_empty());
    let rest = ["--ships-to", "DE 4", "--additional-shipping", "DE 1", "--items-file", path];
    let created = shell.run_with("drop create --token ada --product prd_1 --title Kiln --cart", &rest).await;
    for part in ["Kiln", "5.00 to 8.50 EUR", "Otter (prd_2) for 8.50 EUR", "DE for 4.00 EUR plus 1.00 EUR"] {
        assert!(created.stdout.contains(part), "{part} in {created:?}");
    }

    assert!(!created.stdout.contains("Total:"), "{created:?}");
    let repeated = shell.run_with("drop add-items drp_1 --token ada --items-file", &[path]).await;
    assert_ne!(repeated.code, 0, "{repeated:?}");
    assert!(shell.run("drop show drp_1").await.stdout.contains("2 available"));

    let add = "drop add-items drp_1 --token ada --item big=1 --item-product big=prd_2 --item-price";
    assert_eq!(shell.run(&format!("{add} small=9")).await.code, 2);
    let added = shell.run(&format!("{add} big=9")).await;
    assert!(added.stdout.contains("Otter, big (prd_2) for 9.00 EUR"), "{added:?}");
    let wider = shell.run_with("drop edit drp_1 --token ada --add-ships-to", &["CH 12"]).await;
    assert!(wider.stdout.contains("CH for 12.00 EUR") && wider.stdout.contains("plus 1.00 EUR"), "{wider:?}");
    let flags = "--country-tax CH=8.1 --country-reduced-tax CH=2.6 --shipping-taxed CH=no --free-shipping-from CH=90";
    assert_eq!(shell.run(&format!("drop edit drp_1 --token ada {flags}")).await.code, 0);
    let corrected = shell.run_with("drop edit drp_1 --token ada --ships-to", &["CH 11"]).await;
    let rates = "CH for 11.00 EUR, tax 8.1 %, reduced 2.6 %, shipping untaxed, free from 90.00 EUR";
    assert!(corrected.stdout.contains(rates), "{corrected:?}");

    assert_eq!(shell.run("drop end drp_1 --yes --token ada").await.code, 0);
    let again = shell.run("drop duplicate drp_1 --unsold-only --token ada").await;
    assert!(again.stdout.contains("5.00 to 9.00 EUR"), "{again:?}");
}

#[tokio::test]
async fn importing_products_again_changes_nothing() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let import = async |list: Import| {
        let file = shell.file("products", &list.text);
        let update = if list.update { "--update" } else { "" };
        let draft = if list.as_drafts { "--draft" } else { "" };
        let command = format!("product import --token ada --currency EUR -o json {update} {draft} {}", file.display());
        let ended = shell.run(&command).await;
        let sum: Value = serde_json::from_str(&ended.stdout).unwrap_or_else(|_| panic!("{ended:?}"));
        sum["added"].as_u64().unwrap() + sum["changed"].as_u64().unwrap()
    };
    cluster.check_repeated_imports("ada", 0..20, import).await;
}

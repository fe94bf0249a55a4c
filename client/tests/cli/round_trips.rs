//! What `livedropctl` reads and sends back.

use crate::support::Cluster;

#[tokio::test]
async fn what_is_shown_or_exported_and_sent_back_changes_nothing() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let run = async |line: &str, more: &[&str]| {
        let ended = shell.run_with(&format!("{line} --token ada"), more).await;
        assert_eq!(ended.code, 0, "{line}: {ended:?}");
        ended.stdout
    };
    let variants = ["--variant", "A3", "--variant", "A1=145.00 https://pictures.example/a1.jpg"];
    run("product create --name Heron --price 25 --tag art --description Tall --safety-information Hot", &variants)
        .await;
    let places = ["--ships-to", "US 8, US-CA 9, US-HI none"];
    let rates = "--tax 0 --country-tax US=0 --country-tax US-CA=7.25 --free-shipping-from US=50 --tax-added";
    run(&format!("defaults set {rates} --seller Ada"), &places).await;
    run(&format!("drop create --product prd_1 --item A3=2 --item A1=1 --item-price A1=145 {rates}"), &places).await;
    let read = async || {
        let mut drop = cluster.get("ada", "/v1/drops/drp_1").await;
        drop["server_time"].take();
        [drop, cluster.get("ada", "/v1/me/drop_defaults").await, cluster.get("ada", "/v1/products/prd_1").await]
    };
    let before = read().await;

    run("defaults set", &places).await;
    run("drop edit drp_1 --item-stock A1=1 --item-price A1=145", &[]).await;
    run("drop edit drp_1 --hold-seconds 600", &places).await;
    for (format, name) in [("table", "products.csv"), ("json", "products.json")] {
        let file = shell.file(name, &run(&format!("product export -o {format}"), &[]).await);
        run("product import --update", &[file.to_str().expect("the path is UTF-8")]).await;
    }
    assert_eq!(read().await, before);
}

//! A creator's orders across drops.

use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;

use crate::delivery::{buy_parcel, shipping_shop};

#[tokio::test]
async fn a_creator_finds_ships_corrects_and_refunds_an_order() {
    let (cluster, shell) = shipping_shop().await;
    buy_parcel(&cluster, "ord_1", 2).await;
    let reference = order_reference(&cluster.with_ids("ord_1")).to_lowercase();
    let table = shell.file("shipments.csv", "order_id,carrier,tracking_number\nord_1,UPS,1Z1\n");
    let address = "--name Benedikt --line1 Weg1 --postal-code 01069 --city Dresden --country DE";
    for (line, words) in [
        ("list --search BEN --status to_ship".to_owned(), "confirmed, to ship"),
        (format!("correct-address {reference} {} --phone 0351123456", address.replace("Weg1", "Weg2")), "Weg2"),
        (format!("correct-address {reference} {address}"), "01069 Dresden"),
        ("to-ship -".to_owned(), "035 1123456"),
        ("to-ship -".to_owned(), "\"Benedikt\""),
        (format!("ship {}", table.display()), "sent          1"),
        (
            format!("correct-shipment {reference} 1 --carrier UPS --number 1Z2"),
            "https://www.ups.com/track?tracknum=1Z2",
        ),
        ("undo-shipment ord_1 1 --yes".to_owned(), "shipment undone, UPS, 1Z2"),
        ("refund ord_1 --shipping --dry-run".to_owned(), "4.90 EUR"),
        ("refund ord_1 --shipping --key first --yes".to_owned(), "ord_1"),
        ("refund ord_1 --shipping --key first --yes".to_owned(), "ord_1"),
        ("refund ord_1 --amount 1.50 --yes".to_owned(), "ord_1"),
        ("changes".to_owned(), "partly refunded"),
        ("summary".to_owned(), "1 in EUR, with test money"),
        ("export - --status refunded".to_owned(), "ord_1,"),
    ] {
        let ended = shell.run(&format!("sales {line} --token ada")).await;
        assert!(ended.code == 0 && ended.stdout.contains(words), "{line}: {ended:?}");
    }
    let sale = cluster.client("ada").call(op::ReadSale::new(&cluster.with_ids("ord_1"))).await.unwrap();
    assert_eq!(sale.amount.amount - sale.refundable.amount, 640);

    let unknown = shell.run("sales show AAAA-AAAA --token ada").await;
    assert!(unknown.code != 0 && unknown.stderr.contains("no paid order of yours"), "{unknown:?}");
    let found = shell.run(&format!("order list --reference {reference} --token operator")).await;
    assert!(found.code == 0 && found.stdout.contains("ord_1"), "{found:?}");
}

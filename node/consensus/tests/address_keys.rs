use std::time::Duration;

use livedrop_blob_store::address_keys::{ADDRESS_KEYS_FILE, AddressKeys, KeyError, count_keys};
use livedrop_domain::selling::shipping::SealedAddress;
use livedrop_proto::backup::AddressKeysRequest;

use super::cluster::Cluster;
use super::proxy::LinkState;

const ORDER: [u8; 16] = [7; 16];
const ADDRESS: &[u8] = b"Ada, Main Street 1";

/// Encrypts an address, however long the nodes take.
async fn seal(keys: &AddressKeys, day: u32) -> SealedAddress {
    loop {
        match keys.seal(ORDER, day, ADDRESS).await {
            Ok(sealed) => return sealed,
            Err(KeyError::NoQuorum | KeyError::SlowDisk) => tokio::time::sleep(Duration::from_millis(10)).await,
            Err(error) => panic!("{error}"),
        }
    }
}

/// Whether an address can be read, however long the nodes take.
async fn is_readable(keys: &AddressKeys, sealed: &SealedAddress) -> bool {
    loop {
        match keys.unseal(ORDER, sealed).await {
            Ok(plain) => return plain.inspect(|plain| assert_eq!(plain, ADDRESS)).is_some(),
            Err(KeyError::NoQuorum | KeyError::SlowDisk) => tokio::time::sleep(Duration::from_millis(10)).await,
            Err(error) => panic!("{error}"),
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_is_used_only_after_a_majority_has_it() {
    let cluster = Cluster::of(3).await;
    let keys = |node: u64| &cluster.nodes[&node].address_keys;
    cluster.set_link(2, LinkState::BlackHole);
    cluster.set_link(3, LinkState::BlackHole);
    assert!(matches!(keys(1).seal(ORDER, 20, ADDRESS).await, Err(KeyError::NoQuorum)));
    assert_eq!(keys(1).count(), 1, "it waits for the others");
    cluster.set_link(2, LinkState::Up);
    let sealed = seal(keys(1), 20).await;
    assert_eq!((keys(1).count(), keys(2).count(), keys(3).count()), (1, 1, 0));
    // The node that was away meets an unknown key.
    cluster.set_link(3, LinkState::Up);
    assert!(is_readable(keys(3), &sealed).await);
    assert_eq!(seal(keys(3), 20).await.key_id, sealed.key_id, "no other key is needed");
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_destroyed_key_does_not_come_back() {
    let mut cluster = Cluster::of(3).await;
    let (old, new) = (seal(&cluster.nodes[&1].address_keys, 20).await, seal(&cluster.nodes[&2].address_keys, 21).await);
    while cluster.nodes[&3].address_keys.count() < 2 {
        cluster.nodes[&3].address_keys.exchange().await;
    }
    // One node is down while the others destroy the key.
    let away = cluster.nodes.remove(&3).unwrap();
    let address = away.address;
    let directory = away.stop().await;
    for node in cluster.nodes.values() {
        node.address_keys.destroy_before(21).await.unwrap();
    }
    let back = cluster.plan.launch_in(3, Some(address), directory).await;
    let back = back.start().await.map_err(|error| error.to_string()).unwrap();
    assert_eq!(back.address_keys.count(), 2, "it has not applied the command yet");
    back.address_keys.exchange().await;
    for node in cluster.nodes.values() {
        node.address_keys.exchange().await;
        assert_eq!(node.address_keys.earliest_day(), Some(21));
        assert!(!is_readable(&node.address_keys, &old).await && is_readable(&node.address_keys, &new).await);
    }
    assert_eq!(back.address_keys.destroy_before(21).await.unwrap(), 1);
    let directory = back.stop().await;
    assert_eq!(count_keys(&std::fs::read_to_string(directory.path().join(ADDRESS_KEYS_FILE)).unwrap()), 1);
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_operator_gets_the_keys_of_all_nodes() {
    let cluster = Cluster::of(3).await;
    seal(&cluster.nodes[&1].address_keys, 20).await;
    seal(&cluster.nodes[&2].address_keys, 21).await;
    let mut clients = Vec::new();
    for id in cluster.nodes.keys() {
        let mut client = cluster.backup_client(*id);
        let keys = client.address_keys(AddressKeysRequest {}).await.unwrap().into_inner().text;
        assert_eq!(count_keys(&keys), 2, "from node {id}");
        clients.push(client);
    }
    // Without the others, the list could be incomplete.
    for id in [2, 3] {
        cluster.set_link(id, LinkState::BlackHole);
    }
    let refusal = clients[0].address_keys(AddressKeysRequest {}).await.unwrap_err();
    assert_eq!(refusal.code(), tonic::Code::Unavailable);
    drop(clients);
    for id in [2, 3] {
        cluster.set_link(id, LinkState::Up);
    }
    cluster.stop().await;
}

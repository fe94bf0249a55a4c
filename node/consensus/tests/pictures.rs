use bytes::Bytes;
use livedrop_domain::catalogue::pictures::{Add, Command, Confirm, PictureFile};
use livedrop_domain::storage::codec;
use livedrop_domain::{AccountId, PictureId, Request};
use livedrop_proto::backup::PicturesRequest;

use livedrop_blob_store::pictures::{CONTENT_MAX, Size, join_sizes};

use super::cluster::Cluster;
use super::proxy::LinkState;

/// Larger than most messages between nodes.
fn content() -> Bytes {
    join_sizes(&[vec![1; 10], vec![], vec![], vec![2; 5 << 20], vec![]]).into()
}

impl Cluster {
    /// Adds the row of a picture that is ready.
    async fn add_picture(&self, id: PictureId, in_bucket: bool) {
        let hash = blake3::hash(&content()).into();
        let file = PictureFile { hash, bytes: content().len() as u64, width: 40, height: 30, in_bucket };
        let add = Add { id, creator_id: AccountId::from_u128(1), file: Some(file), quota_bytes: u64::MAX };
        for command in [Command::Add(add), Command::Confirm(Confirm { id })] {
            let outcome = self.propose(codec::encode(&Request::new("req", command)).into()).await;
            outcome.result.expect("the id is free");
            for node in self.nodes.values() {
                node.reader.wait_applied(outcome.index).await;
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_give_each_other_their_pictures() {
    let cluster = Cluster::of(3).await;
    let pictures = |node: u64| &cluster.nodes[&node].pictures;
    let (id, hash) = (PictureId::from_u128(1), blake3::hash(&content()).into());
    cluster.set_link(3, LinkState::BlackHole);
    pictures(1).write_on_majority(id, content()).await.unwrap();
    let preview = pictures(2).read(id, Size::Preview).await.unwrap();
    assert_eq!(preview.map(|jpeg| jpeg.len()), Some(5 << 20));
    cluster.set_link(3, LinkState::Up);
    assert_eq!(pictures(3).fetch(id, hash).await.unwrap(), Some(content()));
    assert_eq!(pictures(3).read_all(id).await.unwrap(), Some(content()));
    assert_eq!(pictures(3).fetch(PictureId::from_u128(2), hash).await.unwrap(), None);
    let too_large = Bytes::from(vec![0; CONTENT_MAX + 1]);
    assert!(pictures(1).write_on_majority(id, too_large).await.is_err(), "the others refuse it");
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn operator_gets_the_pictures_that_a_backup_lacks() {
    let cluster = Cluster::of(3).await;
    let ids = [1, 2, 3].map(PictureId::from_u128);
    for id in ids {
        cluster.add_picture(id, id == ids[2]).await;
    }
    // Only node 1 has them.
    for id in &ids[..2] {
        cluster.nodes[&1].pictures.write(*id, content()).await.unwrap();
    }
    let mut client = cluster.backup_client(2).max_decoding_message_size(2 * CONTENT_MAX);
    let known = ids[0].bytes().to_vec().into();
    let mut sent = client.pictures(PicturesRequest { known }).await.unwrap().into_inner();
    let picture = sent.message().await.unwrap().unwrap();
    assert_eq!((&picture.id[..], picture.content), (&ids[1].bytes()[..], content()));
    let last = sent.message().await.unwrap().unwrap();
    assert_eq!((last.id.len(), last.in_bucket), (0, 1));
    assert_eq!(sent.message().await.unwrap(), None);
    assert_eq!(cluster.nodes[&2].pictures.read_all(ids[1]).await.unwrap(), Some(content()), "it was fetched");
    drop((client, sent));
    cluster.stop().await;
}

//! Tells other nodes which pictures and address keys this one has, and asks them the same.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use livedrop_blob_store::address_keys::KeyName;
use livedrop_domain::PictureId;
use livedrop_domain::catalogue::pictures::{self, Picture, PictureState};
use livedrop_proto::copies::{self as pb, Holding};
use tokio::time::timeout;
use tonic::{Request, Response, Status};

use super::consensus::Consensus;
use super::peer_services::PeerServices;
use super::peers::Link;
use crate::copies::{self, Items};

/// The most pictures in one call, which may have to read them all.
pub(crate) const CHECKED_MAX: usize = 32;
const CHECK_TIMEOUT: Duration = Duration::from_secs(20);

/// A picture that the nodes must have.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NeededPicture {
    pub id: PictureId,
    pub hash: [u8; 32],
}

impl NeededPicture {
    pub fn of(picture: &Picture) -> Option<Self> {
        let file = picture.file.filter(|file| picture.state == PictureState::Ready && !file.in_bucket)?;
        Some(NeededPicture { id: picture.id, hash: file.hash })
    }
}

pub(super) struct CopiesService(pub(super) PeerServices);

#[tonic::async_trait]
impl pb::copies_server::Copies for CopiesService {
    async fn check(&self, request: Request<pb::CheckRequest>) -> Result<Response<pb::CheckResponse>, Status> {
        self.0.authenticate(&request)?;
        let request = request.into_inner();
        if request.pictures.len() > CHECKED_MAX {
            return Err(Status::invalid_argument(format!("at most {CHECKED_MAX} pictures are checked at a time")));
        }

        let mut response = pb::CheckResponse::default();
        for id in &request.pictures {
            response.push_pictures(self.check_picture(super::picture_service::parse_id(id)?).await?);
        }
        for holding in self.check_keys(&request.address_keys).await? {
            response.push_address_keys(holding);
        }
        Ok(Response::new(response))
    }
}

impl CopiesService {
    async fn check_picture(&self, id: PictureId) -> Result<Holding, Status> {
        let row = self.0.consensus()?.reader.try_read(|view| pictures::get(view, id));
        let row = row.map_err(|error| Status::internal(error.to_string()))?;
        let Some(needed) = row.as_ref().and_then(NeededPicture::of) else { return Ok(Holding::Unneeded) };

        let is_intact = self.0.pictures()?.is_intact(id, needed.hash).await;
        Ok(if is_intact { Holding::Intact } else { Holding::Lacking })
    }

    async fn check_keys(&self, asked: &[pb::KeyName]) -> Result<Vec<Holding>, Status> {
        let own = self.0.address_keys()?.names();
        let asked: Vec<KeyName> = asked.iter().map(|name| (name.day, name.id.to_be_bytes())).collect();
        if asked.iter().all(|name| own.contains(name)) {
            return Ok(vec![Holding::Intact; asked.len()]);
        }

        let needed = copies::needed_keys(&self.0.consensus()?.reader).await;
        let needed = needed.map_err(|error| Status::internal(error.to_string()))?;
        let holding = |name: &KeyName| match (own.contains(name), needed.contains(name)) {
            (true, _) => Holding::Intact,
            (false, true) => Holding::Lacking,
            (false, false) => Holding::Unneeded,
        };
        Ok(asked.iter().map(holding).collect())
    }
}

async fn check(link: &Link, pictures: &[PictureId], keys: &[KeyName]) -> Result<pb::CheckResponse, Status> {
    let request = pb::CheckRequest {
        pictures: pictures.iter().map(|id| id.bytes().to_vec().into()).collect(),
        address_keys: keys.iter().map(|(day, id)| pb::KeyName { day: *day, id: u64::from_be_bytes(*id) }).collect(),
    };
    let response = timeout(CHECK_TIMEOUT, link.copies().check(request)).await;
    Ok(response.map_err(|_| Status::deadline_exceeded("the node does not respond"))??.into_inner())
}

impl Consensus {
    /// Those of at most [`CHECKED_MAX`] pictures that another member has intact. `None`: it does not respond.
    pub(crate) async fn intact_pictures(&self, node: u64, pictures: &[NeededPicture]) -> Option<BTreeSet<PictureId>> {
        let ids: Vec<PictureId> = pictures.iter().map(|picture| picture.id).collect();
        let link = self.link(node)?;
        match check(&link, &ids, &[]).await {
            Ok(response) => {
                let intact = ids.into_iter().zip(response.pictures()).filter(|(_, held)| *held == Holding::Intact);
                Some(intact.map(|(id, _)| id).collect())
            }
            Err(status) => {
                tracing::debug!(node, why = status.message(), "the pictures of a node were not checked");
                None
            }
        }
    }
}

/// Those of `items` that some of these nodes need and none has. `None` if no node says what it has.
pub(super) async fn lacking_everywhere(links: &[Arc<Link>], items: &Items) -> Option<Items> {
    let mut pictures = Tally::new(&items.pictures);
    let mut keys = Tally::new(&items.keys);
    let mut is_answered = false;
    for link in links {
        is_answered |= ask_for_rest(link, &mut pictures, &mut keys).await.is_ok();
    }
    is_answered.then(|| Items { pictures: pictures.lacking(), keys: keys.lacking() })
}

async fn ask_for_rest(link: &Link, pictures: &mut Tally<PictureId>, keys: &mut Tally<KeyName>) -> Result<(), Status> {
    let names = keys.unfound();
    keys.record(&names, check(link, &[], &names).await?.address_keys());
    for ids in pictures.unfound().chunks(CHECKED_MAX) {
        pictures.record(ids, check(link, ids, &[]).await?.pictures());
    }
    Ok(())
}

/// What the nodes have said about some pictures or keys.
struct Tally<T> {
    unfound: BTreeSet<T>,
    needed: BTreeSet<T>,
}

impl<T: Ord + Copy> Tally<T> {
    fn new(items: &[T]) -> Self {
        Tally { unfound: items.iter().copied().collect(), needed: BTreeSet::new() }
    }

    fn unfound(&self) -> Vec<T> {
        self.unfound.iter().copied().collect()
    }

    fn record(&mut self, asked: &[T], holdings: impl Iterator<Item = Holding>) {
        for (item, holding) in asked.iter().zip(holdings) {
            if holding == Holding::Intact {
                self.unfound.remove(item);
            } else if holding == Holding::Lacking {
                self.needed.insert(*item);
            }
        }
    }

    fn lacking(&self) -> Vec<T> {
        self.unfound.intersection(&self.needed).copied().collect()
    }
}

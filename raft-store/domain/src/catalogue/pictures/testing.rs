//! Test data and helpers.

use super::{Add, Clean, Command, Confirm, Picture, PictureFile, Reply};
use crate::catalogue::products;
use crate::machine::state_machine::testing::{Machine, product};
use crate::{AccountId, PictureId, Rejection};

pub const QUOTA: u64 = 1_000;

pub fn file(bytes: u64) -> PictureFile {
    PictureFile { hash: [7; 32], bytes, width: 4_000, height: 3_000, in_bucket: false }
}

/// A picture of 100 bytes.
pub fn add(n: u128, creator: u128) -> Add {
    let (id, creator_id) = (PictureId::from_u128(n), AccountId::from_u128(creator));
    Add { id, creator_id, file: Some(file(100)), quota_bytes: QUOTA }
}

impl Machine {
    pub fn picture(&mut self, command: Command) -> Result<Picture, Rejection> {
        self.run(command).map(|reply| match reply {
            crate::Reply::Pictures(Reply::Added(picture) | Reply::Confirmed(picture)) => picture,
            other => panic!("no picture: {other:?}"),
        })
    }

    pub fn confirm_picture(&mut self, n: u128) -> Result<Picture, Rejection> {
        self.picture(Command::Confirm(Confirm { id: PictureId::from_u128(n) }))
    }

    /// Creator 1 with this many pictures that can be shown, in the latest state version.
    pub fn with_pictures(count: u128) -> Self {
        let mut machine = Machine::with_creator();
        for n in 1..=count {
            machine.picture(Command::Add(add(n, 1))).expect("the id is free");
            machine.confirm_picture(n).expect("it has a file");
        }
        machine
    }

    /// Those whose bytes are to be deleted now.
    pub fn clean(&mut self, removed: &[u128], begin: &[u128]) -> Vec<Picture> {
        let ids = |numbers: &[u128]| numbers.iter().map(|n| PictureId::from_u128(*n)).collect();
        match self.run(Command::Clean(Clean { removed: ids(removed), begin: ids(begin) })) {
            Ok(crate::Reply::Pictures(Reply::Cleaned(begun))) => begun,
            other => panic!("not cleaned: {other:?}"),
        }
    }

    /// Makes a product of creator 1 show these pictures; creates it if it is new.
    pub fn show(&mut self, n: u128, pictures: &[u128]) -> Result<products::Product, Rejection> {
        let pictures = Some(pictures.iter().map(|n| PictureId::from_u128(*n)).collect());
        let products::Create { product_id, creator_id, .. } = product(n, 1);
        let command = match products::get(&self.view, product_id).expect("in-memory reads do not fail") {
            None => products::Command::Create(products::Create { pictures, ..product(n, 1) }),
            Some(stored) => products::Command::Edit(products::Edit {
                product_id,
                creator_id,
                expected_version: stored.version,
                name: None,
                description: None,
                image_url: None,
                price: None,
                tags: None,
                pictures,
                safety_information: None,
                draft: None,
                variants: None,
                more_image_urls: None,
                settings: None,
            }),
        };
        self.run(command).map(|reply| match reply {
            crate::Reply::Products(products::Reply::Created(product) | products::Reply::Edited(product)) => product,
            other => panic!("no product: {other:?}"),
        })
    }
}

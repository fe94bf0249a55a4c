//! What a shop publishes about a waiting room, so that anybody can check its order.

use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::room_file::RoomFile;

use crate::request::Call;
use crate::{Client, Error};

impl Client {
    /// The key and the entrants of a waiting room: [`livedrop_proto::proof::check_room`] computes their order. Refused with
    /// `wrong_status` until the drop has opened.
    pub async fn room_file(&self, drop: &str) -> Result<RoomFile, Error> {
        self.file(Call::new(op::ReadWaitingRoom::new(drop))).await
    }
}

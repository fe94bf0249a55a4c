//! Early access that is linked to its main drop.

use livedrop_domain::drops::{self, Drop, Schedule};
use livedrop_domain::{DropId, Rejection};

use crate::golden::file::check;
use crate::golden::values;

pub fn rejections() -> Vec<Rejection> {
    vec![drops::Rejection::BadEarlyAccess.into()]
}

#[test]
fn linked_drops_keep_their_bytes() {
    let linked = Some(DropId::from_u128(9));
    let early = Drop { main_drop_id: linked, moved_units: Some(2), ..values::drop() };
    let main = Drop { early_drop_id: linked, ..values::drop() };
    check("linked-drops.txt", vec![("early access", early), ("its main drop", main)]);
    check("linked-schedules.txt", vec![("early access", Schedule { main_drop_id: linked, ..values::schedule() })]);
}

//! Drops that continue a series.

use livedrop_domain::selling::drops::{self, Drop, Repeat, Run, Schedule, Series, SetFresh};
use livedrop_domain::{Command, DropId, Rejection};

use crate::golden::file::check;
use crate::golden::values;

pub fn commands() -> Vec<Command> {
    let drop = values::drop();
    vec![SetFresh { drop_id: drop.id, creator_id: drop.creator_id, is_fresh: true, fresh_products: None }.into()]
}

pub fn rejections() -> Vec<Rejection> {
    vec![drops::Rejection::RunExists { drop_id: DropId::from_u128(9) }.into(), drops::Rejection::BadRepeat.into()]
}

#[test]
fn series_keep_their_bytes() {
    let first = DropId::from_u128(9);
    let run = Some(Box::new(Run {
        series_id: first,
        number: 2,
        is_fresh: true,
        usual_start: Some(values::NOW),
        fresh_products: None,
    }));
    check("drops-of-a-series.txt", vec![("second run", Drop { run, ..values::drop() })]);

    let repeats =
        Some(Box::new(Repeat { drop_id: first, is_fresh: Some(true), is_only_once: true, fresh_products: None }));
    check("schedules-of-a-series.txt", vec![("second run", Schedule { repeats, ..values::schedule() })]);
    check(
        "series.txt",
        vec![("fresh", Series { length: 1, run_ids: vec![first], is_fresh: Some(true), fresh_products: None })],
    );
}

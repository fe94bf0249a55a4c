//! A creator's own followers: their order in lists, their number over time, and how many get an email.

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::people::follows::{self, FollowerDay};
use livedrop_domain::selling::drops;
use livedrop_domain::{AccountId, Timestamp, View};
use livedrop_proto::input::format_day;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::reach::{Reach, ReachQuery};
use livedrop_proto::rest::studio::{self as api, HISTORY_DAYS_MAX};
use livedrop_workers::reach::Plan;

use super::drops::parse_id;
use crate::body::Params;
use crate::middleware::identity::Seller;
use crate::pagination::Cursor;
use crate::problem::{Problem, from_to};
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency};

const HISTORY_DAYS_DEFAULT: u32 = 30;

/// The last follower of a page, and since when it follows.
#[derive(Clone, Copy)]
pub struct FollowerCursor(pub Timestamp, pub AccountId);

impl Cursor for FollowerCursor {
    const KIND: u8 = b'F';

    fn to_bytes(&self) -> Vec<u8> {
        [&self.0.0.to_be_bytes()[..], &self.1.bytes()].concat()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (at, id) = bytes.split_first_chunk()?;
        Some(FollowerCursor(Timestamp(u64::from_be_bytes(*at)), AccountId::from_bytes(id.try_into().ok()?)))
    }
}

/// Read the number of the caller's followers by day.
pub async fn history(
    State(state): State<AppState>,
    Seller(creator): Seller,
    Params(query): Params<api::LastDays>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::FollowerHistory>, Problem> {
    let length = query.days.unwrap_or(HISTORY_DAYS_DEFAULT);
    if !(1..=HISTORY_DAYS_MAX).contains(&length) {
        return Err(Problem::field("days", from_to(1, HISTORY_DAYS_MAX)));
    }
    let today = state.now().day();
    let first = today.saturating_sub(length - 1);
    let get = |view: &dyn View| {
        Ok((follows::counts(view, creator)?.followers, follows::days(view, creator, first, length as usize)?))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let (now, changes) = read.value;
    // The number before the first change; it stays on days without one.
    let mut followers = changes.first().map_or(now, |(_, day)| (day.followers + day.lost).saturating_sub(day.gained));
    let mut changes = changes.into_iter().peekable();
    let shape = |day: u32| {
        let unchanged = FollowerDay { followers, gained: 0, lost: 0 };
        let counts = changes.next_if(|(changed, _)| *changed == day).map_or(unchanged, |(_, counts)| counts);
        followers = counts.followers;
        api::FollowerDay::builder()
            .day(format_day(day))
            .followers(followers)
            .gained(counts.gained)
            .lost(counts.lost)
            .build()
    };
    let history = api::FollowerHistory::builder().followers(now).names_are_public(!state.sellers.hides_followers);
    Ok(ApiResponse::ok(&history.days((first..=today).map(shape).collect()).build()).at(read.index))
}

/// Read how many followers the caller's emails about a drop reach.
pub async fn reach(
    State(state): State<AppState>,
    Seller(creator): Seller,
    Params(query): Params<ReachQuery>,
    headers: HeaderMap,
) -> Result<ApiResponse<Reach>, Problem> {
    let now = state.now();
    let mut validator = Validator::default();
    let starts_at = validator.time(query.starts_at.as_deref(), "starts_at").unwrap_or(now);
    validator.finish()?;
    let drop_id = query.drop_id.as_deref().map(parse_id).transpose()?;
    let plan = Plan { creator, starts_at, has_room: query.waiting_room == Some(true) };

    let get = |view: &dyn View| {
        let drop = drop_id.map(|id| drops::get(view, id)).transpose()?.flatten();
        if drop_id.is_some() && drop.as_ref().is_none_or(|drop| drop.creator_id != creator) {
            return Ok(None);
        }

        Ok(Some(match (&state.mailer, drop) {
            (Some(mailer), Some(drop)) => mailer.limits().of_drop(view, &drop, now)?,
            (Some(mailer), None) => mailer.limits().of_plan(view, plan, now)?,
            (None, _) => Reach::builder().followers(follows::counts(view, creator)?.followers).seconds(0).build(),
        }))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let reach = read.value.ok_or_else(|| Problem::not_found("drop"))?;
    Ok(ApiResponse::ok(&reach).at(read.index))
}

//! A creator's followers: their number over time, who they are, and what became of invitations.

use askama::Template;
use axum::extract::Query;
use axum::response::Response;
use livedrop_proto::rest::audience::Follower;
use livedrop_proto::rest::bounces::InvitationDelivery;
use livedrop_proto::rest::messaging::InvitationCounts;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::{FollowerHistory, LastDays};
use livedrop_translations::text;
use serde::Deserialize;

use super::chart::{Chart, Series};
use super::navigation::Tab;
use super::period::Period;
use super::spreadsheet::Download;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const FOLLOWERS_PER_PAGE: usize = 50;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct FollowersParams {
    period: String,
    cursor: String,
}

#[derive(Template)]
#[template(path = "studio/followers.html")]
struct FollowersPage {
    frame: Frame,
    periods: Vec<Tab>,
    history: FollowerHistory,
    /// In the period.
    gained: u64,
    lost: u64,
    chart: Chart,
    list: ListPage<Follower>,
    invitations: InvitationCounts,
    delivery: InvitationDelivery,
}

impl FollowersPage {
    fn unanswered(&self) -> u64 {
        self.invitations.asked.saturating_sub(self.invitations.accepted + self.invitations.declined)
    }
}

pub async fn show(context: RequestContext, Query(params): Query<FollowersParams>) -> Result<Page, PageError> {
    context.require_creator()?;
    let period = Period::named(&params.period, context.now());
    let (from, url) = (PageParams { cursor: params.cursor }, format!("/studio/followers?period={}", period.name));
    let (history, list, invitations, delivery) = tokio::try_join!(
        context.api().get(op::ReadFollowerHistory::new().with_query(LastDays::new(period.days()))),
        from.fetch(&context, |page| op::ListFollowerDetails::new().with_query(page), FOLLOWERS_PER_PAGE, &url),
        context.api().get(op::CountInvitations::new()),
        context.api().get(op::ReadInvitationDelivery::new()),
    )?;
    Page::render(&FollowersPage {
        frame: context.frame(),
        periods: period.tabs("/studio/followers?"),
        gained: history.days.iter().map(|day| day.gained).sum(),
        lost: history.days.iter().map(|day| day.lost).sum(),
        chart: chart(&history, &period),
        history,
        list,
        invitations,
        delivery,
    })
}

pub async fn export(context: RequestContext, Query(download): Query<Download>) -> Result<Response, PageError> {
    context.require_creator()?;
    download.send_dated(&context, "followers", context.api().request(op::ExportFollowers::new())).await
}

fn chart(history: &FollowerHistory, period: &Period) -> Chart {
    let mut values = vec![0; period.columns()];
    for day in &history.days {
        if let Some(column) = period.column_of(&day.day) {
            values[column] = i64::try_from(day.followers).unwrap_or(i64::MAX);
        }
    }
    let summary = text("chart-followers").with("first", values[0].unsigned_abs()).with("last", history.followers);
    Chart::line(Series {
        values: &values,
        unit: 1,
        value_label: &|followers| format::number(followers.unsigned_abs()),
        column_label: &|column| period.column_label(column),
        summary: summary.to_string(),
    })
}

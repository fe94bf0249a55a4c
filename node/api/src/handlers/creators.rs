//! Public profiles of creators.

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode};
use livedrop_domain::AccountId;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::people::{follows, profiles, sellers};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::models::Creator;

use crate::AppState;
use crate::caching::{CACHE_MINUTE, Tags, cacheable, weak_etag};
use crate::consistency;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::visibility::{ensure_insider, private};
use livedrop_serializers::format;

/// Read a creator.
pub async fn read(
    State(state): State<AppState>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<Creator>, Problem> {
    let id: AccountId = id.parse().map_err(|_| Problem::not_found("creator"))?;
    let read = consistency::read(&state, &headers, None, Consistency::Local, |view| {
        let account = accounts::get(view, id)?.filter(|account| account.role == Role::Creator);
        let Some(account) = account else { return Ok(None) };
        let profile = profiles::get(view, id)?;
        let look = livedrop_serializers::look::of_profile(view, &profile)?;
        let follower_count = follows::counts(view, id)?.followers;
        Ok(Some((account, follower_count, profile, look, sellers::is_creator_hidden(view, id)?)))
    })
    .await?;
    let (account, follower_count, profile, look, is_hidden) =
        read.value.ok_or_else(|| Problem::not_found("creator").at(read.index))?;

    let shape = || {
        Creator::builder()
            .id(account.id.to_string())
            .display_name(account.display_name.clone())
            .follower_count(follower_count)
            .created_at(format::time(account.created_at))
            .maybe_text(Some(profile.text.clone()).filter(|text| !text.is_empty()))
            .links(profile.links.clone())
            .maybe_picture(profile.picture.map(|id| id.to_string()))
            .sites(account.sites().to_vec())
            .look(look.clone())
            .build()
    };
    if is_hidden {
        ensure_insider(&state, &headers, id, "creator").await.map_err(|problem| problem.at(read.index))?;
        return Ok(private(ApiResponse::ok(&shape())).at(read.index));
    }

    // A banner goes down with a product that has the same picture, which changes neither of the two versions.
    let mut unversioned = follower_count.to_be_bytes().to_vec();
    unversioned.push(u8::from(look.banner.is_some()));
    let etag = weak_etag(account.version.max(profile.version), &unversioned);
    let mut tags = vec![format!("creator-{id}")];
    if look.banner.is_some() {
        tags.push(format!("pictures-{id}"));
    }

    let response = cacheable(&headers, etag.clone(), CACHE_MINUTE, &Tags::new(&tags), || {
        ApiResponse::rendered(
            StatusCode::OK,
            state.body_cache.get_or_render(u128::from_be_bytes(id.bytes()), &etag, shape),
        )
    });
    Ok(response.at(read.index))
}

//! Which alerts about their own drops creators get by email and as push notifications.

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::View;
use livedrop_domain::notifying::messaging::{self, Channel, Channels, Kind, SetCreatorChannels};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::studio::SellerAlerts;
use livedrop_translations::text;

use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Seller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency};

/// Read which notifications about their own drops the caller gets.
pub async fn read(
    State(state): State<AppState>,
    Seller(creator): Seller,
    headers: HeaderMap,
) -> Result<ApiResponse<SellerAlerts>, Problem> {
    let get = |view: &dyn View| messaging::channels(view, creator);
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&shape(&read.value)).at(read.index))
}

/// Choose which notifications about their own drops the caller gets.
pub async fn set(
    State(state): State<AppState>,
    Seller(account_id): Seller,
    context: Context,
    Json(body): Json<SellerAlerts>,
) -> Result<ApiResponse<SellerAlerts>, Problem> {
    let mut validator = Validator::default();
    let mail_off = switched_off(&mut validator, &body.mail, "/mail");
    let push_off = switched_off(&mut validator, &body.push, "/push");
    validator.finish()?;
    let command = SetCreatorChannels { account_id, mail_off, push_off };
    let (channels, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::ok(&shape(&channels)).at(index))
}

fn shape(channels: &Channels) -> SellerAlerts {
    let wanted = |channel| {
        let kinds = Kind::FOR_CREATORS.into_iter().filter(|kind| channels.wants(channel, *kind));
        kinds.map(|kind| kind.name().to_owned()).collect()
    };
    SellerAlerts::new(wanted(Channel::Mail), wanted(Channel::Push))
}

/// The kinds that are missing in a list of wanted ones, as the bits of [`Channels`].
fn switched_off(validator: &mut Validator, wanted: &[String], pointer: &str) -> u32 {
    let names = Kind::FOR_CREATORS.map(Kind::name);
    if let Some(index) = wanted.iter().position(|name| !names.contains(&name.as_str())) {
        validator.ensure(false, &format!("{pointer}/{index}"), text("field-one-of").with("names", names.join(", ")));
    }
    let missing = Kind::FOR_CREATORS.into_iter().filter(|kind| !wanted.iter().any(|name| name == kind.name()));
    missing.map(|kind| 1 << kind as u32).sum()
}

//! What the entrants of a draw hear of it. Those who won get an offer instead of the result.

use livedrop_domain::draws::{self, Draw, Stage};
use livedrop_domain::drops::{self, Phase};
use livedrop_domain::messaging::Broadcast;
use livedrop_domain::waitlist::{self, Position, WaitlistStatus};
use livedrop_domain::{AccountId, FatalError, View};
use livedrop_schema::format;
use livedrop_texts::{Text, text};

use super::moment;
use super::news::{Announced, Story};

pub(super) fn story(
    view: &dyn View,
    announced: &Announced,
    broadcast: &Broadcast,
    entrant: AccountId,
) -> Result<Option<Story>, FatalError> {
    let drop = announced.drop;
    let (Some(terms), Some(draw)) = (&drop.draw, draws::get(view, drop.id)?) else { return Ok(None) };
    if draw.stage == Stage::Drawn {
        return result(view, announced, &draw, broadcast, entrant);
    }
    if failure(draw.stage, drop.phase).is_some() {
        // Each entrant gets an update instead.
        return Ok(None);
    }
    let Some(root) = draw.root else { return Ok(None) };
    let units = drops::stock(view, drop.id)?.available();
    let entries = announced.say("mail-closed-text").with("entries", draw.entrants).with("units", units);
    let paragraphs = vec![
        entries.with("time", moment(terms.round_at, drop)).with("round", terms.round),
        announced.say("mail-closed-root").with("root", format::hex(&root)),
        announced.say("mail-closed-keep"),
    ];
    Ok(Some(for_entrants(announced, "mail-closed-subject", paragraphs)))
}

/// Why a draw does not take place, as `mail-no-draw-text` names it.
pub(super) fn failure(stage: Stage, phase: Phase) -> Option<&'static str> {
    match (stage, phase) {
        (Stage::Late, _) => Some("late"),
        (Stage::NoBeacon, _) => Some("silent"),
        (_, Phase::Cancelled) => Some("cancelled"),
        (_, Phase::Ended) => Some("ended"),
        _ => None,
    }
}

/// `None` for a winner, and in a broadcast that began before the results: they have their own.
fn result(
    view: &dyn View,
    announced: &Announced,
    draw: &Draw,
    broadcast: &Broadcast,
    entrant: AccountId,
) -> Result<Option<Story>, FatalError> {
    if draw.results_at.is_none_or(|at| broadcast.created_at < at) {
        return Ok(None);
    }
    let Some(WaitlistStatus::Waiting { position, .. }) = waitlist::status(view, broadcast.drop_id, entrant)? else {
        return Ok(None);
    };
    let mut paragraphs = vec![announced.say("mail-lost-draw-text")];
    paragraphs.extend(leftovers(view, announced.drop, entrant)?);
    if let Position::Exact(position) = position {
        paragraphs.push(text("mail-lost-draw-place").with("place", text("ordinal").with("number", position)));
    }
    paragraphs.push(text("mail-lost-draw-next"));
    Ok(Some(for_entrants(announced, "mail-lost-draw-subject", paragraphs)))
}

/// Tells an entrant until when what is left is only for entrants, if they can buy any of it.
pub(super) fn leftovers(view: &dyn View, drop: &drops::Drop, entrant: AccountId) -> Result<Option<Text>, FatalError> {
    let until = drops::leftovers_until(view, drop, entrant)?;
    Ok(until.map(|until| text("mail-leftovers").with("time", moment(until, drop))))
}

fn for_entrants(announced: &Announced, subject: &'static str, paragraphs: Vec<Text>) -> Story {
    Story { subject: announced.say(subject), paragraphs, reason: announced.say("mail-draw-reason") }
}

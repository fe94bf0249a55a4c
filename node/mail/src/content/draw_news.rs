//! What the entrants of a draw hear of it. Those who won get an offer instead of the result.

use livedrop_domain::notifying::messaging::Broadcast;
use livedrop_domain::people::accounts::Account;
use livedrop_domain::selling::draws::{self, Stage};
use livedrop_domain::selling::drops::{self, Phase};
use livedrop_domain::selling::waitlist::{self, WaitlistStatus};
use livedrop_domain::{Timestamp, View};
use livedrop_pages_interface::statement;
use livedrop_serializers::format;
use livedrop_translations::{Text, t};

use super::news::Announced;
use super::{Head, Layout, MailContent, Written, moment, standing};
use livedrop_workers::links;
use livedrop_workers::picks;

pub(super) fn content(
    view: &dyn View,
    announced: &Announced,
    broadcast: &Broadcast,
    entrant: &Account,
    now: Timestamp,
) -> Written {
    let Some(content) = story(view, announced, broadcast, entrant, now)? else { return Ok(None) };
    let drop_id = announced.drop.id;
    let link = links::standing_path(view, entrant, drop_id, format!("/drops/{drop_id}"), now)?;
    Ok(Some(MailContent {
        button: Some((t("mail-news-button"), link)),
        reason: t("mail-draw-reason").to_owned(),
        is_about_draw: true,
        ..content
    }))
}

fn story(view: &dyn View, announced: &Announced, broadcast: &Broadcast, entrant: &Account, now: Timestamp) -> Written {
    let drop = announced.drop;
    let (Some(terms), Some(draw)) = (&drop.draw, draws::get(view, drop.id)?) else { return Ok(None) };
    if draw.stage == Stage::Drawn {
        // The results have a broadcast of their own.
        if draw.results_at.is_none_or(|at| broadcast.created_at < at) {
            return Ok(None);
        }
        return loss(view, announced, entrant, now);
    }
    if failure(draw.stage, drop.phase).is_some() {
        // Each entrant gets an update instead.
        return Ok(None);
    }
    let Some(root) = draw.root else { return Ok(None) };
    let units = drops::stock(view, drop.id)?.limited_available();
    let entries = announced.say("mail-closed-text").with("entries", draw.entrants).with("units", units);
    let paragraphs = [
        entries.with("time", moment(terms.round_at, drop)).with("round", terms.round),
        announced.say("mail-closed-root").with("root", format::hex(&root)),
        announced.say("mail-closed-keep"),
    ];
    let subject = announced.say("mail-closed-subject").to_string();
    Ok(Some(MailContent {
        head: Some(Head::of_subject(Layout::Notice, &subject)),
        subject,
        paragraphs: paragraphs.iter().map(Text::to_string).collect(),
        ..MailContent::default()
    }))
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

/// `None` for a winner, and for an entrant who has left.
fn loss(view: &dyn View, announced: &Announced, entrant: &Account, now: Timestamp) -> Written {
    let drop = announced.drop;
    if !matches!(waitlist::status(view, drop.id, entrant.id)?, Some(WaitlistStatus::Waiting { .. })) {
        return Ok(None);
    }
    let Some(told) = picks::statement(view, drop, entrant.id, now)? else { return Ok(None) };
    let mut content = match told.stage {
        statement::Stage::Waiting => standing::in_line(view, drop, &told, &announced.product)?,
        statement::Stage::Over => MailContent { paragraphs: vec![told.summary.to_string()], ..MailContent::default() },
        _ => return Ok(None),
    };

    content.subject = announced.say("mail-lost-draw-subject").to_string();
    content.paragraphs.insert(0, announced.say("mail-lost-draw-text").to_string());
    Ok(Some(content))
}

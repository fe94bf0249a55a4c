//! The mail to a waiter whose product is sold in another drop.

use livedrop_domain::notifying::messaging::{self, Channel, Kind};
use livedrop_domain::people::{accounts, sellers};
use livedrop_domain::selling::drops::{self, Phase};
use livedrop_proto::rest::messaging::MailingList;
use livedrop_translations::{t, text};

use super::{Head, Layout, MailContent, Occasion, Showcase, Written, moment, name};
use crate::byline::Byline;
use livedrop_workers::links;
use livedrop_workers::wording::drop_name;

/// `None` if the drop cannot be bought any more, or the account has unsubscribed from news of openings.
pub(super) fn content(occasion: &Occasion) -> Written {
    let Occasion { view, mail, account, .. } = *occasion;
    let Some(sellers::Subject::Drop(id)) = mail.subject else { return Ok(None) };
    let Some(drop) = drops::get(view, id)? else { return Ok(None) };
    let Some(creator) = accounts::get(view, drop.creator_id)? else { return Ok(None) };
    let is_wanted = messaging::channels_for(view, account.id, creator.id)?.wants(Channel::Mail, Kind::Opening);
    if !is_wanted || account.disabled_at.is_some() || sellers::is_drop_hidden(view, &drop)? {
        return Ok(None);
    }
    let sentence = match drop.phase {
        Phase::Scheduled => text("mail-rerun-soon").with("time", moment(drop.starts_at, &drop)),
        Phase::Live if !drop.sold_out => text("mail-rerun-open"),
        _ => return Ok(None),
    };
    let product = name(&drop_name(view, &drop)?);
    let sentence = sentence.with("product", &product).with("creator", name(&creator.display_name));
    let lines = vec![sentence.to_string()];
    let banner = Byline::of(view, creator.id)?.and_then(|byline| byline.banner());
    Ok(Some(MailContent {
        head: Some(Head { in_words: lines.clone(), lines, ..Head::new(Layout::Poster, product.clone()) }),
        showcase: Showcase::of(view, &drop, Kind::Rerun, banner.as_ref())?,
        subject: text("mail-rerun-subject").with("product", &product).to_string(),
        paragraphs: vec![t("mail-rerun-place").to_owned()],
        button: Some((t("mail-news-button"), format!("/drops/{id}"))),
        reason: t("mail-rerun-reason").to_owned(),
        leave: links::leave_path(view, account, MailingList::Creator(&creator.id.to_string()), occasion.now)?,
        ..MailContent::default()
    }))
}

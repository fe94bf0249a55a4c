//! The emails of a broadcast that have moved to the mail queue, because the relay did not accept their first try.

use livedrop_domain::notifying::messaging::{self, Broadcast, Mail};
use livedrop_domain::{AccountId, FatalError, Timestamp, View};

use super::OutgoingMail;
use super::content::NewsWriter;
use super::writing::Written;
use livedrop_workers::push::{Relevance, read_relevance};

/// `None` if the mail belongs to no broadcast, or to one that has begun anew.
pub(super) fn write(view: &dyn View, mail: &Mail, now: Timestamp) -> Result<Option<Written>, FatalError> {
    let Some(broadcast) = messaging::broadcast_of(view, mail)? else { return Ok(None) };
    if read_relevance(view, &broadcast, now)? == Relevance::NotNow {
        return Ok(Some(Written::NotNow));
    }

    let id = header_id(&broadcast, mail.account_id);
    let news = NewsWriter::default().write(view, &broadcast, mail.account_id, now)?;
    Ok(Some(news.map(|(to, content)| OutgoingMail { id, to, content, written_at: now }).into()))
}

/// The `Message-ID` is the same from the broadcast and from the queue. It has the time, because a draw can have two
/// broadcasts: when it is closed, and when it fails.
pub(super) fn header_id(broadcast: &Broadcast, account: AccountId) -> String {
    format!("{}.{}.{}.{account}", broadcast.drop_id, broadcast.kind.name(), broadcast.created_at.0)
}

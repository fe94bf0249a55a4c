//! Emails to creators about the sales and shipments of their drops.

use livedrop_domain::notifying::notifications;
use livedrop_domain::people::sellers::Subject;
use livedrop_domain::selling::drops;
use livedrop_translations::t;

use super::{MailContent, Occasion, Written, name};
use livedrop_workers::creator_alerts::{self, AlertText};

/// `None` if the alert is not true any more, or is switched off in the inbox.
pub(super) fn content(occasion: &Occasion) -> Written {
    let Occasion { view, mail, .. } = *occasion;
    let (Some(Subject::Drop(id)), Some(kind)) = (mail.subject, mail.kind.creator_notification()) else {
        return Ok(None);
    };
    let Some(drop) = drops::get(view, id)? else { return Ok(None) };
    if !notifications::wants(view, mail.account_id, None, kind)? {
        return Ok(None);
    }

    let has_setting = mail.kind.is_creator_alert();
    let reason = if has_setting { t("alert-reason") } else { t("alert-reason-selling") };
    Ok(creator_alerts::write(view, &drop, mail.kind, occasion.now, name)?.map(|AlertText { title, body, link }| {
        MailContent {
            subject: title,
            paragraphs: vec![body],
            button: Some(link),
            reason: reason.to_owned(),
            ..MailContent::default()
        }
    }))
}

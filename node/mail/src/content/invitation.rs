//! The mail with which a creator invites a person to follow them.

use livedrop_domain::notifying::messaging::{self, InvitationStatus};
use livedrop_domain::people::sellers;
use livedrop_translations::{t, text};

use super::{Addressed, MailContent, Occasion, Recipient, name};
use crate::byline::Byline;

/// It is in the language of the creator, because the shop does not know that of the person.
pub(super) fn content(occasion: &Occasion) -> Addressed {
    let Occasion { view, mail, account: creator, .. } = *occasion;
    let Some(id) = mail.invitation_id else { return Ok(None) };
    let open = messaging::invitation(view, id)?.filter(|invitation| invitation.status == InvitationStatus::Open);
    let Some(invitation) = open else { return Ok(None) };
    if !messaging::may_invite(view, invitation.anyone)?
        || messaging::invitation_delivery(view, creator.id)?.is_stopped
        || sellers::is_creator_hidden(view, creator.id)?
    {
        return Ok(None);
    }
    let byline = Byline::of(view, creator.id)?;
    let creator = name(&creator.display_name);
    let say = |id: &'static str| text(id).with("creator", &creator).to_string();
    let page = format!("/invited/{id}");
    let content = MailContent {
        subject: say("mail-invitation-subject"),
        greeting: t("mail-greeting-unknown").to_owned(),
        paragraphs: vec![say("mail-invitation-text"), t("mail-invitation-silence").to_owned()],
        button: Some((t("mail-invitation-button"), page.clone())),
        reason: say("mail-invitation-reason"),
        leave: Some(page),
        byline,
        ..MailContent::default()
    };
    Ok(Some((Recipient::Invited(id, invitation.address), content)))
}

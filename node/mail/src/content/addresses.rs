//! Mails that confirm an email address, or tell of its change.

use jiff::tz::TimeZone;
use livedrop_domain::notifying::messaging::{self, Kind};
use livedrop_domain::people::accounts::{self, Account, GUEST_FOLLOWING_MAX};
use livedrop_domain::people::{follows, sellers};
use livedrop_domain::{FatalError, Timestamp, View};
use livedrop_translations::{TimeStyle, t, text};

use super::{Addressed, MailContent, Occasion, Recipient, Written, name};
use livedrop_workers::links::Purpose;
use livedrop_workers::wording::instant;

/// Asks to confirm the account's address. To a guest it names the creator whom they have asked to follow.
pub(super) fn verify(occasion: &Occasion) -> Written {
    let Occasion { view, account, .. } = *occasion;
    let is_needless = account.email_verified_at.is_some() && account.email_refused_at.is_none();
    if occasion.has_expired() || is_needless {
        return Ok(None);
    }
    let Some(token) = occasion.token(Purpose::VerifyEmail)? else { return Ok(None) };
    if account.is_unconfirmed_guest()
        && let Some(creator) = last_followed(view, account)?
    {
        let say = |id: &'static str| text(id).with("creator", name(&creator.display_name)).to_string();
        let mut paragraphs = vec![say("mail-follow-text")];
        paragraphs.extend(sharing_notice(view, account)?);
        return Ok(Some(MailContent {
            subject: say("mail-follow-subject"),
            paragraphs,
            button: Some((t("mail-verify-button"), format!("/confirm/{token}?creator={}", creator.id))),
            reason: say("mail-follow-reason"),
            ..MailContent::default()
        }));
    }
    Ok(Some(MailContent {
        subject: t("mail-verify-subject").to_owned(),
        paragraphs: std::iter::once(t("mail-verify-text").to_owned()).chain(sharing_notice(view, account)?).collect(),
        button: Some((t("mail-verify-button"), format!("/confirm/{token}"))),
        reason: t("mail-verify-reason").to_owned(),
        ..MailContent::default()
    }))
}

/// Who will see the address once it is confirmed. Its owner may not be the one who has agreed to that.
fn sharing_notice(view: &dyn View, account: &Account) -> Result<Option<String>, FatalError> {
    let mut names = Vec::new();
    let following = follows::following(view, account.id, None, follows::FOLLOWING_MAX as usize)?;
    let shared_with = following.into_iter().filter(|(_, edge)| edge.email_shared_at.is_some());
    for (id, _) in shared_with.take(GUEST_FOLLOWING_MAX as usize) {
        if !sellers::is_creator_hidden(view, id)? {
            names.extend(accounts::get(view, id)?.map(|creator| name(&creator.display_name)));
        }
    }
    Ok((!names.is_empty()).then(|| text("mail-shares-email").with("creators", names.join(", ")).to_string()))
}

fn last_followed(view: &dyn View, guest: &Account) -> Result<Option<Account>, FatalError> {
    let following = follows::following(view, guest.id, None, GUEST_FOLLOWING_MAX as usize)?;
    match following.into_iter().max_by_key(|(_, edge)| edge.index) {
        Some((creator, _)) if !sellers::is_creator_hidden(view, creator)? => accounts::get(view, creator),
        _ => Ok(None),
    }
}

/// To the address that an account is to have. A stranger may have typed it, and the name of the account.
pub(super) fn new_address(occasion: &Occasion) -> Addressed {
    let Occasion { view, account, .. } = *occasion;
    let address = messaging::requests(view, account.id, Kind::NewEmail)?.and_then(|requests| requests.email);
    let token = occasion.token(Purpose::NewEmail)?;
    let (Some(address), Some(token)) = (address, token) else { return Ok(None) };
    let content = MailContent {
        subject: t("mail-new-address-subject").to_owned(),
        greeting: t("mail-greeting-unknown").to_owned(),
        paragraphs: vec![t("mail-new-address-text").to_owned()],
        button: Some((t("mail-new-address-button"), format!("/email/{token}"))),
        reason: t("mail-new-address-reason").to_owned(),
        ..MailContent::default()
    };
    Ok(Some((Recipient::Known(address), content)))
}

/// To the address that an account had until a moment ago: its owner may not be the one who has changed it. Not to one
/// that was never confirmed: with a typing error in it, it is another person's.
pub(super) fn former_address(occasion: &Occasion) -> Addressed {
    let account = occasion.account;
    let token = occasion.token(Purpose::FormerEmail)?;
    let (Some(former), Some(token)) = (&account.former_email, token) else { return Ok(None) };
    let was_confirmed = |at: Timestamp| at.after_ms(accounts::FORMER_EMAIL_MS) < former.until;
    if !account.email_verified_at.is_some_and(was_confirmed) {
        return Ok(None);
    }
    let until = livedrop_translations::time(&instant(former.until).to_zoned_datetime(TimeZone::UTC), TimeStyle::Day);
    let changed = text("mail-former-address-text").with("address", hidden(&account.email)).with("date", until);
    let content = MailContent {
        subject: t("mail-former-address-subject").to_owned(),
        greeting: t("mail-greeting-unknown").to_owned(),
        paragraphs: vec![changed.to_string(), t("mail-former-address-undo").to_owned()],
        button: Some((t("mail-former-address-button"), format!("/email/{token}/undo"))),
        reason: t("mail-former-address-reason").to_owned(),
        ..MailContent::default()
    };
    Ok(Some((Recipient::Known(former.email.clone()), content)))
}

/// An address that only its owner recognizes: `b…@example.com`.
fn hidden(email: &str) -> String {
    let (person, domain) = email.rsplit_once('@').unwrap_or((email, ""));
    format!("{}…@{domain}", person.chars().take(1).collect::<String>())
}

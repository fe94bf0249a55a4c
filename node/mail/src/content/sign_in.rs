//! Mails that let the owner of an account in, or tell them how it signs in now.

use livedrop_domain::notifying::messaging::{self, Kind};
use livedrop_domain::people::accounts;
use livedrop_translations::{t, text};

use super::{Head, Layout, MailContent, Occasion, Written, name};
use livedrop_workers::links::Purpose;

pub(super) fn reset_password(occasion: &Occasion) -> Written {
    if occasion.has_expired() {
        return Ok(None);
    }
    let Some(token) = occasion.token(Purpose::ResetPassword)? else { return Ok(None) };
    Ok(Some(MailContent {
        subject: t("mail-reset-subject").to_owned(),
        paragraphs: vec![t("mail-reset-text").to_owned()],
        button: Some((t("mail-reset-button"), format!("/reset/{token}"))),
        reason: t("mail-reset-reason").to_owned(),
        ..MailContent::default()
    }))
}

pub(super) fn lost_factor(occasion: &Occasion) -> Written {
    if occasion.has_expired() || occasion.account.second_factor != Some(true) {
        return Ok(None);
    }
    let Some(token) = occasion.token(Purpose::LostFactor)? else { return Ok(None) };
    Ok(Some(MailContent {
        subject: t("mail-lost-subject").to_owned(),
        paragraphs: vec![t("mail-lost-text").to_owned()],
        button: Some((t("mail-lost-button"), format!("/lost/{token}"))),
        reason: t("mail-lost-reason").to_owned(),
        ..MailContent::default()
    }))
}

/// It has no button: only the page that asked for the code knows what the visitor was doing.
pub(super) fn code(occasion: &Occasion) -> Written {
    if occasion.has_expired() {
        return Ok(None);
    }
    let Occasion { view, account, now, .. } = *occasion;
    let requests = messaging::requests(view, account.id, Kind::SignInCode)?;
    let Some(requests) = requests.filter(|requests| requests.is_valid(Kind::SignInCode, account, now)) else {
        return Ok(None);
    };
    let code = format!("{:03} {:03}", requests.code() / 1_000, requests.code() % 1_000);
    let mut paragraphs = vec![t("mail-code-text").to_owned()];
    if account.email_verified_at.is_none() && !account.is_guest() {
        // See `accounts::sign_in_by_mail`.
        paragraphs.push(t("mail-code-unconfirmed").to_owned());
    }
    Ok(Some(MailContent {
        subject: text("mail-code-subject").with("code", &code).to_string(),
        paragraphs,
        head: Some(Head::new(Layout::Letter, t("drop-email-code").to_owned())),
        code: Some(code),
        reason: t("mail-code-reason").to_owned(),
        ..MailContent::default()
    }))
}

/// After a change: what signs the account in now.
pub(super) fn methods_changed(occasion: &Occasion) -> Written {
    let Occasion { view, account, .. } = *occasion;
    let methods = accounts::sign_in_methods(view, account.id)?;
    let passkeys = match methods.passkeys.len() {
        0 => t("mail-methods-none").to_owned(),
        // A stranger may have typed the address, and the names, too.
        count if account.email_verified_at.is_none() => count.to_string(),
        _ => methods.passkeys.iter().map(|passkey| name(&passkey.name)).collect::<Vec<_>>().join(", "),
    };
    let has_app = methods.totp.is_some();
    let has_second_step = account.second_factor == Some(true);
    let rows = [
        (t("mail-methods-passkeys"), passkeys),
        (t("mail-methods-app"), t(if has_app { "mail-methods-yes" } else { "mail-methods-no" }).to_owned()),
        (t("mail-methods-step"), t(if has_second_step { "mail-methods-on" } else { "mail-methods-off" }).to_owned()),
    ];
    Ok(Some(MailContent {
        subject: t("mail-methods-subject").to_owned(),
        paragraphs: vec![t("mail-methods-text").to_owned()],
        rows: rows.map(|(label, value)| (label.to_owned(), value)).into(),
        button: Some((t("mail-methods-button"), "/settings/sign-in".to_owned())),
        reason: t("mail-methods-reason").to_owned(),
        ..MailContent::default()
    }))
}

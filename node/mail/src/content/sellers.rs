//! Mails to creators about takedowns, and about their application to sell.

use livedrop_domain::catalogue::products;
use livedrop_domain::people::accounts::Account;
use livedrop_domain::people::sellers::{self, ApplicationState, Ground, Subject};
use livedrop_domain::selling::drops;
use livedrop_domain::{FatalError, View};
use livedrop_translations::{t, text};

use super::{MailContent, Occasion, Written, name};

/// The kind of the subject as texts select it, and its name.
fn describe(view: &dyn View, account: &Account, subject: Subject) -> Result<(&'static str, String), FatalError> {
    let (kind, product) = match subject {
        Subject::Creator(_) => return Ok(("creator", name(&account.display_name))),
        Subject::Product(id) => ("product", Some(id)),
        Subject::Drop(id) => match drops::get(view, id)?.map(|drop| (drop.options.title, drop.product_id)) {
            Some((Some(title), _)) => return Ok(("drop", name(&title))),
            untitled => ("drop", untitled.map(|(_, product_id)| product_id)),
        },
    };
    let product = product.map(|id| products::get(view, id)).transpose()?.flatten();
    Ok((kind, product.map(|product| name(&product.name)).unwrap_or_default()))
}

/// The statement of reasons. `None` if the takedown has ended meanwhile.
pub(super) fn takedown(occasion: &Occasion) -> Written {
    let Occasion { view, mail, account, .. } = *occasion;
    let Some(subject) = mail.subject else { return Ok(None) };
    let (kind, name) = describe(view, account, subject)?;
    let say = |id: &'static str| text(id).with("kind", kind).with("name", &name).to_string();
    let mut paragraphs = match sellers::takedown(view, subject)? {
        Some(takedown) => {
            let ground = match takedown.ground {
                Ground::Illegal => t("takedown-ground-illegal"),
                Ground::Terms => t("takedown-ground-terms"),
            };
            let mut paragraphs = vec![say("takedown-what"), ground.to_owned(), t("takedown-facts").to_owned()];
            paragraphs.extend(lines(&takedown.reason));
            paragraphs
        }
        None if matches!(subject, Subject::Creator(_)) && sellers::seller(view, account.id)?.is_suspended => {
            vec![t("mail-suspended-text").to_owned()]
        }
        None => return Ok(None),
    };
    paragraphs.extend([t("takedown-effect").to_owned(), t("takedown-object").to_owned()]);
    let rows = vec![(t("takedown-reference").to_owned(), subject.to_string())];
    Ok(Some(MailContent { subject: say("takedown-title"), paragraphs, rows, ..MailContent::default() }))
}

/// `None` if it was taken down again meanwhile.
pub(super) fn restored(occasion: &Occasion) -> Written {
    let Occasion { view, mail, account, .. } = *occasion;
    let Some(subject) = mail.subject else { return Ok(None) };
    let is_suspended = matches!(subject, Subject::Creator(_)) && sellers::seller(view, account.id)?.is_suspended;
    if is_suspended || sellers::takedown(view, subject)?.is_some() {
        return Ok(None);
    }
    let (kind, name) = describe(view, account, subject)?;
    Ok(Some(MailContent {
        subject: text("mail-restored-subject").with("kind", kind).with("name", name).to_string(),
        paragraphs: vec![t("mail-restored-text").to_owned()],
        ..MailContent::default()
    }))
}

/// `None` if the account has applied again meanwhile.
pub(super) fn decision(occasion: &Occasion) -> Written {
    let Occasion { view, account, .. } = *occasion;
    let Some(application) = sellers::seller(view, account.id)?.application else { return Ok(None) };
    let (subject, first) = match application.state {
        ApplicationState::Pending => return Ok(None),
        ApplicationState::Approved => (t("application-approved"), t("application-approved-text")),
        ApplicationState::Declined => (t("application-declined"), t("application-declined-text")),
    };
    let mut paragraphs = vec![first.to_owned()];
    if let Some(reason) = &application.reason {
        paragraphs.push(t("application-reason").to_owned());
        paragraphs.extend(lines(reason));
    }
    Ok(Some(MailContent { subject: subject.to_owned(), paragraphs, ..MailContent::default() }))
}

/// What an operator wrote, a paragraph for each line.
fn lines(reason: &str) -> impl Iterator<Item = String> {
    reason.lines().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned)
}

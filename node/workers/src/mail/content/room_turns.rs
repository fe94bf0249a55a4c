//! The offer to an entrant of a waiting room. Those without one get no mail.

use livedrop_domain::draws::Entrant;
use livedrop_domain::drops::{self, Drop};
use livedrop_domain::orders::Order;
use livedrop_domain::{FatalError, View};
use livedrop_texts::t;

use super::MailContent;

/// Adds to the mail about an offer why it came, and how it differs from what the entrant asked for.
pub(super) fn reword(
    view: &dyn View,
    content: &mut MailContent,
    (drop, entrant): (&Drop, &Entrant),
    order: &Order,
) -> Result<(), FatalError> {
    let stock = drops::stock(view, drop.id)?;
    let first_choice = stock.0.get(usize::from(entrant.item));
    let is_other = first_choice.is_some_and(|first| order.lines().all(|line| line.sku != first.sku));
    let notes = [("mail-room-other-choice", is_other), ("mail-room-price", entrant.has_price_risen(drop))];
    let notes = notes.into_iter().filter(|(_, applies)| *applies).map(|(id, _)| t(id).to_owned());
    content.paragraphs.insert(0, t("mail-room-turn").to_owned());
    content.paragraphs.extend(notes);
    content.reason = t("mail-room-reason").to_owned();
    Ok(())
}

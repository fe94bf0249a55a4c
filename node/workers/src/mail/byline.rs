//! The creator's name and portrait, which lead the mails about their drops and orders.

use lettre::message::Mailbox;
use livedrop_domain::messaging::Mail;
use livedrop_domain::{AccountId, FatalError, View, accounts, drops, orders, profiles, sellers};
use livedrop_proto::rest::pictures::WIDTHS;

use super::content::name;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Byline {
    pub name: String,
    /// The path of the picture.
    pub portrait: Option<String>,
}

impl Byline {
    /// `None` for a creator whom the shop does not show: name or picture may be the reason.
    pub fn of(view: &dyn View, creator: AccountId) -> Result<Option<Byline>, FatalError> {
        let account = accounts::get(view, creator)?.filter(|account| account.disabled_at.is_none());
        let Some(account) = account else { return Ok(None) };
        if sellers::is_creator_hidden(view, creator)? {
            return Ok(None);
        }
        let picture = profiles::get(view, creator)?.picture;
        let portrait = picture.map(|id| format!("/pictures/{id}/{}", WIDTHS[0]));
        Ok(Some(Byline { name: name(&account.display_name), portrait }))
    }

    /// The creator of the order or the drop that a mail is about, unless it goes to that creator.
    pub fn for_mail(view: &dyn View, mail: &Mail) -> Result<Option<Byline>, FatalError> {
        let drop_id = match (mail.order_id, mail.subject) {
            (Some(order), _) => orders::get(view, order)?.map(|order| order.drop_id),
            (None, Some(sellers::Subject::Drop(id))) => Some(id),
            _ => None,
        };
        match drop_id.map(|id| drops::get(view, id)).transpose()?.flatten() {
            Some(drop) if drop.creator_id != mail.account_id => Byline::of(view, drop.creator_id),
            _ => Ok(None),
        }
    }
}

/// The shop's address under another name. Signs are left out with which that name could pass for an address.
pub fn sender(shop: &Mailbox, name: &str) -> Mailbox {
    let is_plain = |letter: char| !letter.is_ascii() || letter.is_ascii_alphanumeric() || "-'&.!+".contains(letter);
    let words: Vec<&str> = name.split(|letter| !is_plain(letter)).filter(|word| !word.is_empty()).collect();
    let named = Mailbox::new(Some(words.join(" ")), shop.email.clone());
    // The message builder reads the header back, and its failure would count as a wrong recipient.
    named.to_string().parse().unwrap_or_else(|_| shop.clone())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_cannot_pass_for_an_address() {
        let shop: Mailbox = "Shop <orders@shop.example>".parse().unwrap();
        for (name, shown) in [
            ("Zoë & Søn via Shop", "Zoë & Søn via Shop"),
            ("\"Bank\" <help@bank.example>, \\ via Shop", "Bank help bank.example via Shop"),
            ("陶芸 via Shop", "陶芸 via Shop"),
        ] {
            assert_eq!(sender(&shop, name), Mailbox::new(Some(shown.to_owned()), shop.email.clone()));
        }
    }
}

//! The creator's name and look, which lead the mails about their drops and orders.

use icu_properties::props::{DefaultIgnorableCodePoint, ExtendedPictographic, GeneralCategory, GeneralCategoryGroup};
use icu_properties::{CodePointMapData, CodePointSetData};
use lettre::message::Mailbox;
use livedrop_domain::notifying::messaging::Mail;
use livedrop_domain::people::{accounts, profiles, seller_details, sellers};
use livedrop_domain::selling::{drops, orders};
use livedrop_domain::{AccountId, FatalError, View};
use livedrop_proto::input::single_line;
use livedrop_proto::rest::look::Look;
use livedrop_proto::rest::pictures::WIDTHS;
use livedrop_workers::wording::name;

use super::ShopIdentity;
use super::content::{MailContent, Photo};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Byline {
    pub creator_id: AccountId,
    pub name: String,
    pub look: Look,
    /// The path of the picture.
    pub portrait: Option<String>,
    /// The legal name and the postal address in one line, which advertising must have in many countries.
    pub postal_address: Option<String>,
}

impl Byline {
    /// `None` for a creator whom the shop does not show: name or picture may be the reason.
    pub fn of(view: &dyn View, creator: AccountId) -> Result<Option<Byline>, FatalError> {
        let account = accounts::get(view, creator)?.filter(|account| account.disabled_at.is_none());
        let Some(account) = account else { return Ok(None) };
        if sellers::is_creator_hidden(view, creator)? {
            return Ok(None);
        }

        let portrait = match profiles::get(view, creator)?.picture {
            Some(id) => Photo::uploaded(view, id)?,
            None => None,
        };
        Ok(Some(Byline {
            creator_id: creator,
            name: name(&account.display_name),
            look: livedrop_serializers::look::read(view, creator)?,
            portrait: portrait.map(|photo| photo.url("", WIDTHS[0])),
            postal_address: postal_address(view, creator)?,
        }))
    }

    pub fn banner(&self) -> Option<Photo> {
        let banner = self.look.banner.as_ref()?;
        Some(Photo::Uploaded { id: banner.picture_id.parse().ok()?, width: banner.width, height: banner.height.max(1) })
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

fn postal_address(view: &dyn View, creator: AccountId) -> Result<Option<String>, FatalError> {
    let Some(details) = seller_details::get(view, creator)? else { return Ok(None) };
    let Some(address) = &details.address else { return Ok(None) };
    let lines: Vec<String> = details.legal_name.lines().chain(address.lines()).map(single_line).collect();
    Ok(Some(lines.join(", ")))
}

/// The shop's address under another name.
pub fn sender(shop: &Mailbox, name: &str) -> Mailbox {
    let named = Mailbox::new(Some(header_name(name)), shop.email.clone());
    // The message builder reads the header back, and its failure would count as a wrong recipient.
    named.to_string().parse().unwrap_or_else(|_| shop.clone())
}

/// Signs are left out with which a name could pass for an address or for a verified sender: Gmail's sender guidelines
/// forbid emojis and other characters that imitate graphics.
fn header_name(name: &str) -> String {
    let words = name.split(|letter| !is_of_word(letter));
    // The selector or the joiner of an emoji is left over as a word of its own.
    let is_visible = |letter| !CodePointSetData::new::<DefaultIgnorableCodePoint>().contains(letter);
    let words: Vec<&str> = words.filter(|word| word.contains(is_visible)).collect();
    words.join(" ")
}

/// Whether a character is a letter, a digit, an accent, or punctuation that names have.
fn is_of_word(letter: char) -> bool {
    let category = CodePointMapData::<GeneralCategory>::new().get(letter);
    let is_text = GeneralCategoryGroup::Letter.contains(category)
        || matches!(
            category,
            GeneralCategory::DecimalNumber | GeneralCategory::NonspacingMark | GeneralCategory::SpacingMark
        );
    let is_picture =
        CodePointSetData::new::<ExtendedPictographic>().contains(letter) || matches!(letter, '\u{fe0e}' | '\u{fe0f}');
    // Persian and Indic scripts need the joiners within words.
    is_text && !is_picture || "-'’&.!+·・\u{200c}\u{200d}".contains(letter)
}

/// The `List-Id` (RFC 2919) of the list that a mail's link leaves. Mail programs show its name.
pub fn list_id(content: &MailContent, shop: &ShopIdentity, domain: &str) -> Option<String> {
    let (name, label) = if content.is_about_draw {
        let name = content
            .language
            .within(|| livedrop_translations::text("mail-list-draws").with("shop", &shop.name).to_string());
        (name, "draws".to_owned())
    } else {
        (content.signature(shop), content.byline.as_ref()?.creator_id.to_string())
    };
    // A full stop would need quotes, within which other scripts cannot be encoded.
    Some(format!("{} <{label}.news.{domain}>", header_name(&name.replace('.', " "))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_cannot_pass_for_an_address_or_a_verified_sender() {
        let shop: Mailbox = "Shop <orders@shop.example>".parse().unwrap();
        for (name, shown) in [
            ("Zoë & Søn via Shop", "Zoë & Søn via Shop"),
            ("\"Bank\" <help@bank.example>, \\ via Shop", "Bank help bank.example via Shop"),
            ("Kiln ✅ via Shop", "Kiln via Shop"),
            ("✔\u{fe0f}Kiln ✓ ★ ℹ\u{fe0f} ® 👩\u{200d}🎨 🇩🇪 via Shop", "Kiln via Shop"),
            ("L’Atelier मिट्टी via Shop", "L’Atelier मिट्टी via Shop"),
            ("陶芸 via Shop", "陶芸 via Shop"),
        ] {
            assert_eq!(sender(&shop, name), Mailbox::new(Some(shown.to_owned()), shop.email.clone()));
        }
    }
}

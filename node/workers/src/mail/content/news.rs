//! Broadcasts by mail: a drop was published, opens soon, is live, or has news of its draw.

use livedrop_domain::accounts::{self, Account};
use livedrop_domain::drops::Drop;
use livedrop_domain::messaging::{self, Broadcast, Kind};
use livedrop_domain::{AccountId, FatalError, Timestamp, View};
use livedrop_proto::rest::messaging::MailingList;
use livedrop_texts::{Text, t, text};

use super::showcase::Showcase;
use super::{MailContent, draw_news, greeting, in_language_of, moment, name};
use crate::announcements::{Subject, is_in_room};
use crate::mail::byline::Byline;
use crate::mail::links;
use crate::push::Relevance;
use crate::wording::{Prices, drop_name};

/// The other drops that an announcement names.
const OTHERS_MAX: usize = 5;

/// The part of the mail that depends on the kind of broadcast.
pub(super) struct Story {
    pub subject: Text,
    pub paragraphs: Vec<Text>,
    pub reason: Text,
}

/// The drop of a broadcast, with the values that its texts name.
pub(super) struct Announced<'a> {
    pub drop: &'a Drop,
    product: String,
    creator: String,
    prices: Prices,
}

impl Announced<'_> {
    pub fn say(&self, id: &'static str) -> Text {
        text(id).with("product", &self.product).with("creator", &self.creator).with("price", &self.prices.lowest)
    }

    /// The sentence about the items. `None` for one product at one price, which the first sentence names.
    fn items(&self) -> Option<Text> {
        let Prices { vary, products, .. } = self.prices;
        let id = if vary { "mail-items-from" } else { "mail-items-each" };
        (vary || products > 1).then(|| self.say(id).with("count", products))
    }

    /// The first sentences: one about a single product, or one about several and their prices.
    fn introduce(&self, single: Text, several: Text) -> Vec<Text> {
        match self.items() {
            Some(items) => vec![several, items],
            None => vec![single],
        }
    }

    /// The news of a drop that is still to open, under this subject unless its waiting room is open.
    fn upcoming(&self, subject: &'static str, now: Timestamp) -> Story {
        let drop = self.drop;
        let opens = |id| self.say(id).with("time", moment(drop.starts_at, drop));
        let mut paragraphs = self.introduce(opens("mail-soon-text"), opens("mail-soon-items"));
        let can_join = drop.has_room() && drop.room_opens_at() <= now;
        if can_join {
            paragraphs.push(self.say("mail-room-open"));
            paragraphs.extend(drop.is_early_access().then(|| self.say("mail-early-who")));
        } else if drop.has_room() {
            paragraphs.push(self.say("mail-room-later").with("time", moment(drop.room_opens_at(), drop)));
        }
        self.for_followers(if can_join { "news-room" } else { subject }, paragraphs)
    }

    fn opening(&self) -> Story {
        let drop = self.drop;
        if let Some(draw) = drop.draw.as_ref().filter(|_| drop.awaits_draw()) {
            let enter = self.say("mail-enter-text").with("time", moment(draw.closes_at, drop));
            let price = self.items().unwrap_or_else(|| self.say("mail-enter-price"));
            return self.for_followers("mail-enter-subject", vec![enter, price]);
        }
        if drop.is_early_access() {
            let mut paragraphs = self.introduce(self.say("mail-early-text"), self.say("mail-early-items"));
            paragraphs.push(self.say("mail-early-who"));
            return self.for_followers("news-early", paragraphs);
        }
        self.for_followers("news-live", self.introduce(self.say("mail-live-text"), self.say("mail-live-items")))
    }

    fn for_followers(&self, subject: &'static str, paragraphs: Vec<Text>) -> Story {
        Story { subject: self.say(subject), paragraphs, reason: self.say("mail-news-reason") }
    }
}

/// Writes to one follower or entrant in their language, and returns the address. `None` if they do not want it, and while
/// it is not true.
pub fn news(
    view: &dyn View,
    broadcast: &Broadcast,
    follower: AccountId,
    now: Timestamp,
) -> Result<Option<(String, MailContent)>, FatalError> {
    let Some(account) = messaging::mail_recipient(view, follower, broadcast)? else { return Ok(None) };
    let written = in_language_of(&account, || write_news(view, broadcast, &account, now))?;
    let byline = Byline::of(view, broadcast.creator_id)?;
    Ok(written.map(|(to, content)| (to, MailContent { byline, ..content })))
}

fn write_news(
    view: &dyn View,
    broadcast: &Broadcast,
    account: &Account,
    now: Timestamp,
) -> Result<Option<(String, MailContent)>, FatalError> {
    let is_true = |about: &Subject| matches!(about.relevance, Relevance::Until(_));
    let Some(about) = Subject::read(view, broadcast, now)?.filter(is_true) else { return Ok(None) };
    if is_in_room(view, &about.drop, broadcast.kind, account.id)? {
        return Ok(None);
    }
    let others = about.others(view, broadcast, now, OTHERS_MAX)?;
    let shared_page = about.shared_page().filter(|_| !others.is_empty());
    let drop = about.drop;
    let Some(creator) = accounts::get(view, drop.creator_id)? else { return Ok(None) };
    let announced = Announced {
        drop: &drop,
        product: name(&drop_name(view, &drop)?),
        creator: name(&creator.display_name),
        prices: Prices::of(view, &drop)?,
    };
    let story = match broadcast.kind {
        Kind::Draw => draw_news::story(view, &announced, broadcast, account.id)?,
        Kind::Published => Some(announced.upcoming("news-published", now)),
        Kind::Reminder => Some(announced.upcoming("news-soon", now)),
        _ => Some(announced.opening()),
    };
    let Some(Story { mut subject, mut paragraphs, reason }) = story else { return Ok(None) };
    if drop.is_timed_edition() {
        paragraphs.push(announced.say("mail-edition-text").with("time", moment(drop.ends_at, &drop)));
    } else if drop.ends_at != Timestamp::NEVER && broadcast.kind != Kind::Draw {
        paragraphs.push(announced.say("mail-news-ends").with("time", moment(drop.ends_at, &drop)));
    }
    if !others.is_empty() {
        let mut names = Vec::new();
        for other in &others {
            names.push(name(&drop_name(view, other)?));
        }
        subject = announced.say("news-with-more").with("news", subject.to_string());
        paragraphs.push(announced.say("mail-news-others").with("products", names.join(" · ")));
    }
    let button = match shared_page {
        Some(page) => (t("mail-news-button-all"), page),
        None => (t("mail-news-button"), format!("/drops/{}", drop.id)),
    };

    let is_about_draw = broadcast.kind == Kind::Draw;
    let creator_id = creator.id.to_string();
    let list = if is_about_draw { MailingList::Draws } else { MailingList::Creator(&creator_id) };
    let content = MailContent {
        subject: subject.to_string(),
        greeting: greeting(account),
        paragraphs: paragraphs.iter().map(Text::to_string).collect(),
        showcase: Showcase::of(view, &drop, broadcast.kind)?,
        button: Some(button),
        reason: reason.to_string(),
        leave: links::leave_path(view, account, list, now)?,
        is_about_draw,
        ..MailContent::default()
    };
    Ok(Some((account.email.clone(), content)))
}

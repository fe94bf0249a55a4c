//! Broadcasts by mail: a drop was published, opens soon, is live, or has news of its draw.

use livedrop_domain::notifying::messaging::{self, Broadcast, Kind};
use livedrop_domain::people::accounts::{self, Account};
use livedrop_domain::selling::drops::{Drop, Phase};
use livedrop_domain::{AccountId, DropId, FatalError, Timestamp, View};
use livedrop_proto::rest::messaging::MailingList;
use livedrop_translations::{Language, Text, t, text};

use super::showcase::Showcase;
use super::{Head, Layout, MailContent, Written, draw_news, greeting, moment, name};
use crate::byline::Byline;
use livedrop_workers::announcements::{Subject, is_told_as_entrant};
use livedrop_workers::links;
use livedrop_workers::push::Relevance;
use livedrop_workers::wording::{Prices, drop_name, language_of};

/// The other drops that an announcement names.
const OTHERS_MAX: usize = 5;
/// How long the mail to one follower serves for the next ones. A correction reaches the rest after that.
const DRAFT_LIFETIME_MS: u64 = 1_000;

/// The part of the mail that depends on the kind of broadcast.
struct Story {
    subject: &'static str,
    /// When the drop can be bought, in a few words for the head. The first line is the most important.
    timing: Vec<Text>,
    /// The same with the names and the price, in sentences.
    introduction: Vec<Text>,
    notes: Vec<Text>,
}

/// Writes the mails of one range of recipients. What followers have in common is read once for each language.
#[derive(Default)]
pub struct NewsWriter {
    drafts: Vec<Draft>,
}

/// A mail to followers without its greeting and its link to unsubscribe.
struct Draft {
    broadcast: (DropId, Kind),
    /// A companion stands in while the drop of the broadcast is sold out.
    drop_id: DropId,
    written_at: Timestamp,
    content: MailContent,
}

/// The drop of a broadcast, with the values that its texts name.
pub(super) struct Announced<'a> {
    pub drop: &'a Drop,
    pub product: String,
    creator: String,
    prices: Prices,
}

impl<'a> Announced<'a> {
    fn read(view: &dyn View, drop: &'a Drop) -> Result<Option<Self>, FatalError> {
        let Some(creator) = accounts::get(view, drop.creator_id)? else { return Ok(None) };
        Ok(Some(Announced {
            drop,
            product: name(&drop_name(view, drop)?),
            creator: name(&creator.display_name),
            prices: Prices::of(view, drop)?,
        }))
    }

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
        let introduction = self.introduce(opens("mail-soon-text"), opens("mail-soon-items"));

        let mut notes = Vec::new();
        if drop.has_room() && drop.room_opens_at() <= now {
            notes.push(self.say("mail-room-open"));
            notes.extend(drop.is_early_access().then(|| self.say("mail-early-who")));
            let timing = vec![text("mail-head-room"), opens("mail-head-join")];
            return Story { subject: "news-room", timing, introduction, notes };
        }
        if drop.has_room() {
            notes.push(self.say("mail-room-later").with("time", moment(drop.room_opens_at(), drop)));
        }
        Story { subject, timing: vec![moment(drop.starts_at, drop).into()], introduction, notes }
    }

    fn correction(&self, now: Timestamp) -> Story {
        let drop = self.drop;
        let closing =
            drop.draw.as_ref().map(|draw| self.say("news-now-closes").with("time", moment(draw.closes_at, drop)));
        let mut story = self.opening();
        if drop.phase == Phase::Scheduled {
            story = self.upcoming("news-correction", now);
            story.notes.extend(closing);
        }

        story.notes.insert(0, self.say("mail-time-corrected"));
        Story { subject: "news-correction", ..story }
    }

    fn opening(&self) -> Story {
        let drop = self.drop;
        if let Some(draw) = &drop.draw
            && drop.awaits_draw()
        {
            let closes = |id| self.say(id).with("time", moment(draw.closes_at, drop));
            let price = self.items().unwrap_or_else(|| self.say("mail-enter-price"));
            return Story {
                subject: "mail-enter-subject",
                timing: vec![text("mail-head-draw"), closes("mail-head-join")],
                introduction: vec![closes("mail-enter-text"), price],
                notes: Vec::new(),
            };
        }
        if drop.is_early_access() {
            return Story {
                subject: "news-early",
                timing: vec![text("mail-head-early")],
                introduction: self.introduce(self.say("mail-early-text"), self.say("mail-early-items")),
                notes: vec![self.say("mail-early-who")],
            };
        }
        Story {
            subject: "news-live",
            timing: vec![text("mail-head-live")],
            introduction: self.introduce(self.say("mail-live-text"), self.say("mail-live-items")),
            notes: Vec::new(),
        }
    }

    fn head(&self, story: &Story) -> Head {
        let mut timing = story.timing.iter().map(Text::to_string);
        let price = self.items().map_or_else(|| self.prices.lowest.clone(), |items| items.to_string());
        Head {
            layout: Layout::Poster,
            title: self.product.clone(),
            lead: timing.next(),
            lines: timing.chain([price]).collect(),
            in_words: story.introduction.iter().map(Text::to_string).collect(),
        }
    }
}

impl NewsWriter {
    /// Writes to one follower or entrant in their language, and returns the address. `None` if they do not want it, and
    /// while it is not true.
    pub fn write(
        &mut self,
        view: &dyn View,
        broadcast: &Broadcast,
        follower: AccountId,
        now: Timestamp,
    ) -> Result<Option<(String, MailContent)>, FatalError> {
        let Some(account) = messaging::mail_recipient(view, follower, broadcast)? else { return Ok(None) };
        let content = language_of(&account).within(|| self.write_to(view, broadcast, &account, now))?;
        Ok(content.map(|content| (account.email, content)))
    }

    fn write_to(&mut self, view: &dyn View, broadcast: &Broadcast, account: &Account, now: Timestamp) -> Written {
        let is_true = |about: &Subject| matches!(about.relevance, Relevance::Until(_));
        let Some(about) = Subject::read(view, broadcast, now)?.filter(is_true) else { return Ok(None) };
        if is_told_as_entrant(view, &about.drop, broadcast.kind, account.id)? {
            return Ok(None);
        }

        let byline = Byline::of(view, broadcast.creator_id)?;
        let content = if broadcast.kind == Kind::Draw {
            let Some(announced) = Announced::read(view, &about.drop)? else { return Ok(None) };
            draw_news::content(view, &announced, broadcast, account, now)?
                .map(|content| MailContent { byline, ..content })
        } else {
            self.draft(view, broadcast, &about, byline, now)?
        };
        let Some(content) = content else { return Ok(None) };

        let creator_id = broadcast.creator_id.to_string();
        let list = if content.is_about_draw { MailingList::Draws } else { MailingList::Creator(&creator_id) };
        Ok(Some(MailContent {
            language: Language::current(),
            greeting: greeting(account),
            leave: links::leave_path(view, account, list, now)?,
            ..content
        }))
    }

    /// A takedown does not wait for the end of a draft: that of a banner changes the byline, and products are checked.
    fn draft(
        &mut self,
        view: &dyn View,
        broadcast: &Broadcast,
        about: &Subject,
        byline: Option<Byline>,
        now: Timestamp,
    ) -> Written {
        let key = (broadcast.drop_id, broadcast.kind);
        self.drafts.retain(|draft| {
            let is_same_news = draft.broadcast == key && draft.drop_id == about.drop.id;
            is_same_news && draft.content.byline == byline && now.since_ms(draft.written_at) < DRAFT_LIFETIME_MS
        });
        if let Some(draft) = self.drafts.iter().find(|draft| draft.content.language == Language::current()) {
            if !draft.content.showcase.has_takedown(view)? {
                return Ok(Some(draft.content.clone()));
            }
            self.drafts.clear();
        }

        let Some(content) = for_followers(view, broadcast, about, byline, now)? else { return Ok(None) };
        self.drafts.push(Draft { broadcast: key, drop_id: about.drop.id, written_at: now, content: content.clone() });
        Ok(Some(content))
    }
}

fn for_followers(
    view: &dyn View,
    broadcast: &Broadcast,
    about: &Subject,
    byline: Option<Byline>,
    now: Timestamp,
) -> Written {
    let drop = &about.drop;
    let Some(announced) = Announced::read(view, drop)? else { return Ok(None) };
    let mut story = match broadcast.kind {
        Kind::Published => announced.upcoming("news-published", now),
        Kind::Reminder => announced.upcoming("news-soon", now),
        Kind::Correction => announced.correction(now),
        _ => announced.opening(),
    };
    if drop.is_timed_edition() {
        story.notes.push(announced.say("mail-edition-text").with("time", moment(drop.ends_at, drop)));
    } else if drop.ends_at != Timestamp::NEVER {
        story.notes.push(announced.say("mail-news-ends").with("time", moment(drop.ends_at, drop)));
    }

    let mut subject = announced.say(story.subject);
    let mut button = (t("mail-news-button"), format!("/drops/{}", drop.id));
    let others = about.others(view, broadcast, now, OTHERS_MAX)?;
    if !others.is_empty() {
        let mut names = Vec::new();
        for other in &others {
            names.push(name(&drop_name(view, other)?));
        }
        subject = announced.say("news-with-more").with("news", subject.to_string());
        story.notes.push(announced.say("mail-news-others").with("products", names.join(" · ")));
        if let Some(page) = about.shared_page() {
            button = (t("mail-news-button-all"), page);
        }
    }

    let banner = byline.as_ref().and_then(Byline::banner);
    Ok(Some(MailContent {
        language: Language::current(),
        byline,
        subject: subject.to_string(),
        head: Some(announced.head(&story)),
        paragraphs: story.notes.iter().map(Text::to_string).collect(),
        showcase: Showcase::of(view, drop, broadcast.kind, banner.as_ref())?,
        button: Some(button),
        reason: announced.say("mail-news-reason").to_string(),
        ..MailContent::default()
    }))
}

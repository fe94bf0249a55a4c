//! The operator's own site signs somebody in.

use super::{Act, Actor};
use crate::people::Person;

impl Actor<'_> {
    pub(super) fn vouch(&mut self, who: Person, by_link: bool) -> Option<Act> {
        // People keep their account in a story, and whether their address is confirmed.
        if !who.is_confirmed() || self.memory.closed.contains(&who) {
            return None;
        }

        let response = self.site.vouch(who);
        let way = if by_link { "who uses the link" } else { "and its server acts for them" };
        let act = Act::answered(format!("The operator's site vouches for {who}, {way}"), &response);
        if !act.is_accepted() {
            return Some(act);
        }

        self.memory.members.insert(who);
        if by_link {
            self.site.exchange_link(who, &response.json());
        } else {
            self.site.act_for(who, &response.json());
        }
        Some(act)
    }
}

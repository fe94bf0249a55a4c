//! Everybody who appears in a story.

use std::fmt;
use std::net::IpAddr;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Person {
    /// Ann, Ben and Cal share a network, as on a campus. Everybody else has their own.
    Ann,
    Ben,
    Cal,
    Dee,
    /// Eli has not confirmed the email address.
    Eli,
    /// Gus is a guest, without a password or a confirmed address.
    Gus,
    /// Kim and Kit are two accounts of one person, whose provider gives each mailbox a subdomain.
    Kim,
    Kit,
    Sam,
    Tess,
    Operator,
    /// A visitor without an account.
    Stranger,
}

use Person::*;

pub const BUYERS: [Person; 8] = [Ann, Ben, Cal, Dee, Eli, Gus, Kim, Kit];
pub const GUEST: Person = Gus;
pub const SELLERS: [Person; 2] = [Sam, Tess];

impl Person {
    /// The shop takes `example.com` for a public provider, so addresses at it do not share a source.
    pub fn email(self) -> String {
        let domain = if self.mailbox_owner() == Kim { "kim.example.com" } else { "example.com" };
        format!("{self:?}@{domain}").to_lowercase()
    }

    /// Their id at the operator's own site.
    pub fn external_id(self) -> String {
        format!("member-{}", self as u8)
    }

    pub fn mailbox_owner(self) -> Person {
        if self == Kit { Kim } else { self }
    }

    pub fn network(self) -> IpAddr {
        let first_on_it = if matches!(self, Ben | Cal) { Ann } else { self };
        IpAddr::from([192, 0, 2, first_on_it as u8 + 1])
    }

    /// Whether a shop may count their holds together, for their network or their mailbox. Everybody does with themselves.
    pub fn may_share_source_with(self, other: Person) -> bool {
        self.network() == other.network() || self.mailbox_owner() == other.mailbox_owner()
    }

    pub fn is_guest(self) -> bool {
        self == GUEST
    }

    pub fn is_confirmed(self) -> bool {
        !matches!(self, Eli | Gus)
    }
}

impl fmt::Display for Person {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Operator => f.write_str("The operator"),
            Stranger => f.write_str("A stranger"),
            _ => write!(f, "{self:?}"),
        }
    }
}

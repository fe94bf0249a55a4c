//! What the handler of a form tells the drop's page when it renders the page again.

use serde::{Deserialize, Serialize};

/// The hidden field of a form that has asked a guest for the address which its press needs.
pub const ASKS_GUEST: &str = "asks_guest";

/// The outcome of a form. The default is a page that was only opened.
#[derive(Clone, Default, Hash)]
pub struct Feedback {
    /// Plain text, shown in the dock.
    pub notice: Option<String>,
    pub choice: Choice,
    pub sold_out: Option<LatePress>,
    /// Whether the drop's early access code is missing or wrong.
    pub needs_access_code: bool,
    /// That code as it was typed, while the email address is asked for.
    pub access_code: String,
    /// Whether to offer a link that confirms the visitor's email address.
    pub needs_confirmation: bool,
    /// What was refused because the visitor's source holds its share, or entrants go first. The waitlist takes them for it.
    pub over_share: Option<Choice>,
    /// Whether to link to the visitor's unpaid orders.
    pub links_unpaid: bool,
    pub cart: CartFeedback,
}

impl Feedback {
    /// The same outcome, with another key for a late press. `None` if it has what the visitor has typed or was mailed.
    pub fn common(&self, late_key: String) -> Option<Feedback> {
        let typed = [&self.access_code, &self.cart.email];
        if self.cart.code.is_some() || typed.iter().any(|text| !text.is_empty()) {
            return None;
        }
        let mut common = self.clone();
        if let Some(late) = &mut common.sold_out {
            late.key = late_key;
        }
        Some(common)
    }
}

/// The outcome of a press for the cart. It is shown in the cart bar, which is in view wherever the press was.
#[derive(Clone, Default, Hash)]
pub struct CartFeedback {
    /// Plain text.
    pub notice: Option<String>,
    /// Whether the press was accepted, so that the notice is no error.
    pub is_accepted: bool,
    /// Where to wait for an item that others have.
    pub waitlist_url: Option<String>,
    pub email: String,
    pub email_error: Option<String>,
    pub code: Option<CodeStep>,
    /// Whether a stranger is to correct the address. The bar then has its field on an item's view too.
    pub asks_again: bool,
    pub pending: Option<PendingField>,
    /// The sku of the item for which the address or the code is asked.
    pub asked_sku: Option<String>,
    /// Where the form goes while it asks for the address or the code.
    pub action: Option<Action>,
}

/// A hidden field with what to add to the cart or to the picks once the visitor is known.
#[derive(Clone, Hash)]
pub struct PendingField {
    pub name: &'static str,
    pub value: String,
}

/// The size and quantity that the visitor has selected.
#[derive(Debug, Clone, Default, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct Choice {
    pub sku: Option<String>,
    pub quantity: Option<u32>,
}

impl Choice {
    /// The choice in the query of a link. What is invalid there counts as not selected.
    pub fn from_url(url: &str) -> Self {
        Choice::from_query(url.split_once('?').map_or("", |(_, query)| query))
    }

    pub fn from_query(query: &str) -> Self {
        let pairs: Vec<(String, String)> = serde_urlencoded::from_str(query).unwrap_or_default();
        let find = |wanted: &str| pairs.iter().find(|(name, _)| name == wanted).map(|(_, value)| value);
        Choice { sku: find("sku").cloned(), quantity: find("quantity").and_then(|quantity| quantity.parse().ok()) }
    }

    /// The link to a drop's page with this choice.
    pub fn url(&self, drop_id: &str) -> String {
        format!("/drops/{drop_id}{}", self.query())
    }

    /// As the fields of a form.
    pub fn fields(&self) -> Vec<(&'static str, String)> {
        let sku = self.sku.clone().map(|sku| ("sku", sku));
        sku.into_iter().chain(self.quantity.map(|quantity| ("quantity", quantity.to_string()))).collect()
    }

    /// With its `?`; empty if nothing is selected.
    pub fn query(&self) -> String {
        match serde_urlencoded::to_string(self).unwrap_or_default() {
            query if query.is_empty() => query,
            query => format!("?{query}"),
        }
    }
}

/// The form that was sent, shown again with a field for the mailed code.
#[derive(Clone, Hash)]
pub struct CodeStep {
    pub error: Option<String>,
    /// More fields for the handler, as names and values.
    pub hidden: Vec<(&'static str, String)>,
    /// The URL that carries the form out after signing in with a password or correcting the address, percent-encoded.
    pub resume: String,
}

/// The forms of a drop's page that a stranger can send.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Action {
    Buy,
    Enter,
    Wait,
    /// Confirms the email address before the drop opens.
    Verify,
    Unlock,
    /// Adds an item to the cart, or changes one of its lines or the picks.
    Cart,
}

impl Action {
    pub fn url(self, drop_id: &str) -> String {
        let name = match self {
            Action::Buy => "buy",
            Action::Enter => "enter",
            Action::Wait => "wait",
            Action::Verify => "verify",
            Action::Unlock => "unlock",
            Action::Cart => "cart",
        };
        format!("/drops/{drop_id}/{name}")
    }
}

/// A purchase that came after the last unit was taken.
#[derive(Clone, Hash)]
pub struct LatePress {
    /// Its ticket, or the idempotency key under which the refusal is stored.
    pub key: String,
    pub choice: Choice,
}

//! Decides whether a buyer may have units: in a new order, a line of a cart, an offer, a waitlist, a draw or a waiting room.
//!
//! The caller has checked that the drop takes such requests now, and has found the items. The limits are in [`rules`].

mod rules;

use super::Order;
use super::unpaid::Allowance;
use crate::foundation::transaction::Tx;
use crate::selling::claims::{Mailbox, Sources};
use crate::selling::drops::Drop;
use crate::{AccountId, ApplyError, Entry, FatalError, OrderId, Rejection, Timestamp};

/// A buyer's request for units of a drop.
pub(crate) struct Request<'a> {
    pub kind: RequestKind<'a>,
    pub drop: &'a Drop,
    pub buyer_id: AccountId,
    /// The order that holds the units, now or later.
    pub order_id: OrderId,
    /// The indices of the items in the stock. Only an entry can have more than one, which are its choices.
    pub items: &'a [u16],
    /// At least 1.
    pub quantity: u32,
    pub sources: Option<&'a Sources>,
}

#[derive(Clone, Copy)]
pub(crate) enum RequestKind<'a> {
    /// A purchase.
    Order,
    /// Further units for a reserved order.
    Line { order: &'a Order },
    /// The turn of a waiter, whose units may join a reserved order.
    Offer { joined_at: Timestamp, cart: Option<&'a Order> },
    /// A new place in a waitlist.
    Waitlist,
    /// A place in a draw or a waiting room. An entrant who takes part already changes their choices.
    Entry { takes_part: bool },
}

/// An admitted request. It has the counts that the rules have read, so that holding the units reads none of them again.
pub(crate) struct Admitted {
    /// An offer may get fewer units than it has asked for.
    pub quantity: u32,
    /// The units that the buyer holds or has bought already, if the drop has a limit.
    pub customer_units: u32,
    /// The buyer's mailbox, if the drop counts it.
    pub mailbox: Option<Mailbox>,
    /// What a new order counts against until it is paid.
    pub(super) allowance: Option<Allowance>,
}

/// Checks a request against all rules, and rejects it with the first one that refuses it. Changes nothing.
#[inline]
pub(crate) fn admit(tx: &mut Tx, entry: &Entry, request: &Request) -> Result<Admitted, ApplyError> {
    let admitted = Admitted { quantity: request.quantity, customer_units: 0, mailbox: None, allowance: None };
    let mut admission = Admission { tx, entry, request, email: None, admitted };
    rules::apply_all(&mut admission)?;
    Ok(admission.admitted)
}

/// Like [`admit`], for the units of an expired order that was paid after all.
pub(super) fn admit_late_payment(tx: &mut Tx, entry: &Entry, request: &Request) -> Result<Admitted, ApplyError> {
    let admitted = Admitted { quantity: request.quantity, customer_units: 0, mailbox: None, allowance: None };
    let mut admission = Admission { tx, entry, request, email: None, admitted };
    for rule in rules::OF_LATE_PAYMENT {
        admission.apply(&rule)?;
    }
    Ok(admission.admitted)
}

/// How many of the requested units, which a guest holds already, the buyer may take over. Changes nothing.
pub(super) fn units_to_take_over(tx: &mut Tx, entry: &Entry, request: &Request) -> Result<u32, FatalError> {
    let admitted = Admitted { quantity: request.quantity, customer_units: 0, mailbox: None, allowance: None };
    let mut admission = Admission { tx, entry, request, email: None, admitted };
    for rule in rules::OF_NEW_OWNER {
        if let Some(excess) = (rule.check)(&mut admission)? {
            admission.admitted.quantity = excess.allowed;
        }
    }
    Ok(admission.admitted.quantity)
}

/// A limit, and its effect on each kind of request.
struct Rule {
    check: fn(&mut Admission) -> Result<Option<Excess>, FatalError>,
    order: Effect,
    line: Effect,
    offer: Effect,
    waitlist: Effect,
    entry: Effect,
}

/// What happens to a request that exceeds a rule.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Effect {
    Refuse,
    /// It gets the units that are allowed, and is refused only if there are none.
    Reduce,
    /// It is admitted, with the counts that the rule has read.
    Tolerate,
    /// The rule is not checked.
    Skip,
}

/// Says that a request asks for more than a rule allows.
struct Excess {
    /// Fewer units than it asks for.
    allowed: u32,
    rejection: Rejection,
}

impl Excess {
    /// The rule allows no units.
    fn total(rejection: impl Into<Rejection>) -> Excess {
        Excess { allowed: 0, rejection: rejection.into() }
    }
}

/// A request while the rules are applied to it.
struct Admission<'a, 't> {
    tx: &'a mut Tx<'t>,
    entry: &'a Entry,
    request: &'a Request<'a>,
    /// The buyer's confirmed address, if the rule of access has read it.
    email: Option<String>,
    admitted: Admitted,
}

impl Admission<'_, '_> {
    /// It is inlined so that a purchase calls each check directly.
    #[inline(always)]
    fn apply(&mut self, rule: &Rule) -> Result<(), ApplyError> {
        let effect = match self.request.kind {
            RequestKind::Order => rule.order,
            RequestKind::Line { .. } => rule.line,
            RequestKind::Offer { .. } => rule.offer,
            RequestKind::Waitlist => rule.waitlist,
            RequestKind::Entry { .. } => rule.entry,
        };
        if effect == Effect::Skip {
            return Ok(());
        }
        // A check stops at the first count that is exceeded, so a reduced request is checked again.
        while let Some(excess) = (rule.check)(self)? {
            match effect {
                Effect::Reduce if excess.allowed > 0 => self.admitted.quantity = excess.allowed,
                Effect::Reduce | Effect::Refuse => return Err(ApplyError::Rejected(excess.rejection)),
                Effect::Tolerate | Effect::Skip => break,
            }
        }
        Ok(())
    }

    /// The excess, if the request asks for more than `allowed` units.
    #[inline]
    fn excess_over(&self, allowed: u32, rejection: impl Into<Rejection>) -> Option<Excess> {
        (self.admitted.quantity > allowed).then(|| Excess { allowed, rejection: rejection.into() })
    }
}

//! How an order can be paid on its page.

use livedrop_proto::rest::Money;
use livedrop_proto::rest::bills::Bill;
use livedrop_proto::rest::models::Drop;

use crate::orders::card_payments::CardField;
use crate::serving::request_context::RequestContext;

pub enum PaymentMethod {
    /// The total is zero.
    Free,
    /// Stripe's card field and wallets.
    Card(Card),
    /// The cards of the test gateway.
    Test(&'static [TestCard]),
    /// The shop has a checkout of its own.
    Elsewhere,
    /// An item is no longer for sale.
    Blocked,
    /// The time to pay has run out, so the units have to be reserved again first.
    Expired,
}

/// What Stripe's script needs.
pub struct Card {
    pub field: CardField,
    /// The price of the units less the discount and without shipping, in Stripe's unit.
    pub subtotal: u64,
    /// The shipping cost, in Stripe's unit.
    pub shipping: u64,
    /// The added tax, in Stripe's unit.
    pub tax: u64,
    /// The creator's account that the script acts on.
    pub account: Option<String>,
    /// The buyer's email address and name, for Radar. The name is empty if it is not known.
    pub email: String,
    pub name: String,
}

pub struct TestCard {
    pub method: &'static str,
    pub number: &'static str,
    /// The id of a text.
    pub outcome: &'static str,
}

const TEST_CARDS: [TestCard; 6] = [
    TestCard { method: "pm_card_ok", number: "•••• 4242", outcome: "card-succeeds" },
    TestCard { method: "pm_card_slow", number: "•••• 5005", outcome: "card-succeeds-later" },
    TestCard { method: "pm_card_declined", number: "•••• 0002", outcome: "card-is-declined" },
    TestCard { method: "pm_card_insufficient_funds", number: "•••• 9995", outcome: "card-has-no-funds" },
    TestCard { method: "pm_card_timeout", number: "•••• 3184", outcome: "card-response-lost" },
    TestCard { method: "pm_card_shared", number: "•••• 1881", outcome: "card-is-shared" },
];

impl PaymentMethod {
    pub fn new(context: &RequestContext, drop: &Drop, bill: &Bill) -> Self {
        if bill.total.amount == 0 {
            return PaymentMethod::Free;
        }
        let field = |amount: &Money| context.card_payments().and_then(|cards| cards.field(amount));
        let in_stripe_unit = |amount: &Money| field(amount).map_or(0, |field| field.amount);
        match (field(&bill.total), context.account()) {
            (Some(card_field), Some(account)) => PaymentMethod::Card(Card {
                field: card_field,
                subtotal: in_stripe_unit(&bill.discounted_subtotal()),
                shipping: bill.shipping.as_ref().map_or(0, in_stripe_unit),
                tax: if bill.tax_added { in_stripe_unit(&bill.tax) } else { 0 },
                account: drop.stripe_account.clone(),
                email: account.email.clone(),
                name: if account.is_guest() { String::new() } else { account.display_name.clone() },
            }),
            _ if context.uses_test_gateway() => PaymentMethod::Test(&TEST_CARDS),
            _ => PaymentMethod::Elsewhere,
        }
    }

    /// For the script, which loads the page again when another country or line changes the method.
    pub fn name(&self) -> &'static str {
        match self {
            PaymentMethod::Free => "free",
            PaymentMethod::Card(_) => "card",
            PaymentMethod::Test(_) => "test",
            PaymentMethod::Elsewhere => "elsewhere",
            PaymentMethod::Blocked => "blocked",
            PaymentMethod::Expired => "expired",
        }
    }

    pub fn card(&self) -> Option<&Card> {
        match self {
            PaymentMethod::Card(card) => Some(card),
            _ => None,
        }
    }
}

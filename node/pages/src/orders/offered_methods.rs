//! The ways to pay that a checkout offers besides cards.

use livedrop_proto::rest::Money;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::payment_methods::{CARD, MethodsForAmount, PaymentMethod};

use crate::render::html::{HtmlText, t};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// From this state version on, every node lets Stripe leave out the methods that do not fit a payment.
const FILTER_VERSION: u32 = 8;

#[derive(Default)]
pub struct OfferedMethods {
    methods: Vec<PaymentMethod>,
    is_filtered_by_stripe: bool,
}

/// A method of the sandbox that leads to its pretend bank.
pub struct TestBank {
    pub method: String,
    pub name: String,
}

impl OfferedMethods {
    pub async fn load(context: &RequestContext, order: &Order, drop: &Drop, total: &Money) -> Result<Self, PageError> {
        // Early access has the choice of its main drop.
        if drop.payment_methods.is_none() && drop.main_drop_id.is_none() {
            return Ok(OfferedMethods::default());
        }

        // Stripe refuses a whole payment for one listed method, and would do so again.
        if order.payment_method.is_none() && super::timeline::is_not_the_cards_fault(order) {
            return Ok(OfferedMethods::default());
        }

        let is_filtered_by_stripe = context.card_payments().is_some()
            && context.api().get(op::ReadCluster::new()).await.is_ok_and(|cluster| cluster.rules >= FILTER_VERSION);
        let amount = if is_filtered_by_stripe { None } else { Some(total.amount) };
        let query = MethodsForAmount::builder().maybe_amount(amount).build();
        let mut methods = context.api().get(op::ListDropPaymentMethods::new(&drop.id).with_query(query)).await?.items;
        methods.retain(|method| method.kind != CARD);
        Ok(OfferedMethods { methods, is_filtered_by_stripe })
    }

    /// The form's field for the list, which must reach Stripe under the same name from the browser and from the shop.
    pub fn list_field(&self) -> &'static str {
        if self.is_filtered_by_stripe { "allowed" } else { "listed" }
    }

    /// The type that the order's last payment has failed with, so that the form can begin with it again.
    pub fn tried(&self, order: &Order) -> Option<&str> {
        if !super::timeline::was_declined(order) {
            return None;
        }
        let last = order.payment_method.as_ref()?;
        self.methods.iter().find(|method| method.kind == last.kind).map(|method| method.kind.as_str())
    }

    pub fn has_only_cards(&self) -> bool {
        self.methods.is_empty()
    }

    /// The types for Stripe's script, separated by spaces.
    pub fn types(&self) -> String {
        let mut types = vec![CARD];
        types.extend(self.methods.iter().map(|method| method.kind.as_str()));
        types.join(" ")
    }

    /// What a browser without JavaScript is told. It still needs the end of the hold as `time`.
    pub fn needs_script(&self) -> HtmlText {
        if self.has_only_cards() { t("order-needs-script") } else { t("method-needs-script") }
    }

    pub fn test_banks(&self) -> Vec<TestBank> {
        let bank =
            |method: &PaymentMethod| TestBank { method: format!("pm_bank_{}", method.kind), name: method.name.clone() };
        self.methods.iter().map(bank).collect()
    }
}

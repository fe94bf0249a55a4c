//! The ways to pay that a drop offers besides cards.
//!
//! Nearly every drop of the studio has a limit per card, which other methods get around. A drop that sells steadily
//! offers them all the same, and the form says what that gives up. One that is protected, or whose seller has typed its
//! limit, does so only if the seller asks.

use askama::Template;
use livedrop_proto::input::parse_count;
use livedrop_proto::rest::drop_defaults::offers_other_methods;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::{ChangeDrop, Drop};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::payment_methods::{ALL, CARD, MethodsForCurrency, PaymentMethod};
use livedrop_proto::rest::problem::code;
use livedrop_translations::{t, text};

use super::field::Field;
use super::form::{PlanForm, submitted};
use crate::serving::request_context::RequestContext;

/// The field that lists the types for which the form had a checkbox.
const SHOWN: &str = "methods_shown";
/// More than there are methods. It bounds the work for a form that was not made here.
const BOXES_MAX: usize = 32;

/// What a choice is for.
#[derive(Clone, Copy)]
pub enum Purpose<'a> {
    NewDrop,
    Edit(&'a Drop),
    Defaults,
}

/// The part of a form that has the choice.
#[derive(Template)]
#[template(path = "studio/planner/methods.html")]
pub struct MethodChoice {
    /// The choice so far, which can name methods that have no checkbox.
    value: String,
    stored_limit: String,
    boxes: Vec<MethodBox>,
    /// The form of a new drop only names the methods, until the seller asks to choose.
    shows_boxes: bool,
    has_focus: bool,
    /// Both are true until the question about demand is settled, and the stylesheet shows the part that applies.
    may_be_strict: bool,
    may_be_steady: bool,
    is_despite_limit: bool,
}

impl askama::filters::HtmlSafe for MethodChoice {}

struct MethodBox {
    kind: String,
    field: String,
    name: String,
    hint: Option<String>,
    is_checked: bool,
}

impl MethodChoice {
    /// Absent for early access, which follows its main drop, and while the cluster waits for an upgrade.
    pub async fn load(context: &RequestContext, form: &PlanForm, currency: &str, purpose: Purpose<'_>) -> Option<Self> {
        let (may_be_strict, may_be_steady) = match purpose {
            Purpose::Edit(drop) if drop.main_drop_id.is_some() => return None,
            Purpose::Edit(drop) if drop.status != DropStatus::Upcoming => {
                let is_strict = form.has_strict_limit();
                (is_strict, !is_strict && limits_cards(drop))
            }
            Purpose::Edit(_) | Purpose::NewDrop => (true, true),
            Purpose::Defaults => (false, false),
        };

        let query = MethodsForCurrency::builder().currency(currency).build();
        let available = match context.api().get(op::ListOwnPaymentMethods::new(query)).await {
            Ok(list) => list.items,
            Err(error) if error.code() == Some(code::WRONG_STATUS) => return None,
            // The rest of the form still works, and the choice stays as it is.
            Err(_) => Vec::new(),
        };
        let others = available.into_iter().filter(|method| method.kind != CARD);

        let has_focus = form.is(Field::Intent, "methods");
        let is_despite_limit = form.has(Field::DespiteLimit);
        let is_usual = matches!(purpose, Purpose::NewDrop) && form.is(Field::Methods, ALL) && !is_despite_limit;
        Some(MethodChoice {
            value: form.get(Field::Methods).to_owned(),
            stored_limit: form.get(Field::MethodsLimit).to_owned(),
            boxes: others.map(|method| MethodBox::new(form, method)).collect(),
            shows_boxes: has_focus || !is_usual,
            has_focus,
            may_be_strict,
            may_be_steady,
            is_despite_limit,
        })
    }

    /// The choice in the rerun of a drop that never had one. Such a rerun starts as any new drop does.
    pub async fn of_first_rerun(context: &RequestContext, form: &PlanForm, original: &Drop) -> Option<Self> {
        if original.payment_methods.is_some() {
            return None;
        }
        let choice = Self::load(context, form, &original.product.price.currency, Purpose::NewDrop).await?;
        (!choice.is_empty()).then_some(choice)
    }

    /// Whether the account and the currency allow only cards.
    pub fn is_empty(&self) -> bool {
        self.boxes.is_empty()
    }

    /// Whether a strict limit would take methods away.
    pub fn yields_to_limit(&self) -> bool {
        !self.is_despite_limit && self.boxes.iter().any(|method| method.is_checked)
    }

    fn shown(&self) -> String {
        let kinds: Vec<&str> = self.boxes.iter().map(|method| method.kind.as_str()).collect();
        kinds.join(",")
    }

    pub fn names(&self) -> String {
        let mut names = vec![t("method-card")];
        for method in self.boxes.iter().filter(|method| method.is_checked) {
            names.push(&method.name);
        }
        names.join(", ")
    }
}

impl MethodBox {
    fn new(form: &PlanForm, method: PaymentMethod) -> Self {
        MethodBox {
            field: checkbox_name(&method.kind),
            is_checked: form.has_method(&method.kind),
            hint: method.refund_days.map(|days| text("methods-refund-days").with("days", days).to_string()),
            kind: method.kind,
            name: method.name,
        }
    }
}

impl PlanForm {
    /// The choice as the API takes it.
    pub fn methods(&self) -> Option<Vec<String>> {
        self.has(Field::Methods).then(|| self.get(Field::Methods).split(',').map(str::to_owned).collect())
    }

    /// The `methods_despite_card_limit` of the drop. Absent if it takes only cards anyway.
    pub fn methods_despite_limit(&self) -> Option<bool> {
        if !self.has(Field::Methods) || self.is(Field::Methods, CARD) {
            return None;
        }
        Some(self.has(Field::DespiteLimit) || !self.has_strict_limit())
    }

    fn has_strict_limit(&self) -> bool {
        !offers_other_methods(self.is(Field::Protection, "protected"), self.has_own_limit())
    }

    /// Whether the seller has typed a limit, and so cares that it holds.
    pub fn has_own_limit(&self) -> bool {
        let typed = parse_count(self.get(Field::Limit)).unwrap_or_default();
        let stored = parse_count(self.get(Field::MethodsLimit)).unwrap_or(u64::MAX);
        typed > 0 && typed < stored
    }

    /// Takes over the checkboxes, if the seller has changed any.
    pub fn receive_methods(&mut self, fields: &[(String, String)]) {
        let Some(shown) = submitted(fields, SHOWN) else { return };
        let is_checked = |kind: &str| submitted(fields, &checkbox_name(kind)).is_some();
        let shown: Vec<&str> = shown.split(',').take(BOXES_MAX).collect();
        if shown.iter().all(|kind| is_checked(kind) == self.has_method(kind)) {
            return;
        }

        if shown.iter().all(|kind| is_checked(kind)) {
            self.set(Field::Methods, ALL);
            return;
        }
        let mut chosen = vec![CARD];
        chosen.extend(shown.into_iter().filter(|kind| is_checked(kind)));
        self.set(Field::Methods, chosen.join(","));
    }

    fn has_method(&self, kind: &str) -> bool {
        self.get(Field::Methods).split(',').any(|chosen| chosen == ALL || chosen == kind)
    }
}

fn checkbox_name(kind: &str) -> String {
    format!("method_{kind}")
}

fn limits_cards(drop: &Drop) -> bool {
    drop.checks.is_some_and(|checks| checks.card)
}

fn allows_only_cards(drop: &Drop) -> bool {
    limits_cards(drop) && drop.methods_despite_card_limit != Some(true)
}

/// Whether a drop without protection has chosen methods that its limit keeps off.
pub fn are_off_for_own_limit(drop: &Drop) -> bool {
    drop.protected != Some(true) && allows_only_cards(drop) && stored(drop).is_some_and(|methods| methods != CARD)
}

pub fn stored_limit(drop: &Drop) -> Option<String> {
    if drop.per_customer_limit == 0 || drop.protected == Some(true) || allows_only_cards(drop) {
        return None;
    }
    Some(drop.per_customer_limit.to_string())
}

pub fn stored(drop: &Drop) -> Option<String> {
    drop.payment_methods.as_ref().map(|methods| methods.join(","))
}

pub fn stored_despite_limit(drop: &Drop) -> Option<String> {
    (drop.protected == Some(true) && drop.methods_despite_card_limit == Some(true)).then(|| "on".to_owned())
}

/// What a seller's defaults keep of a choice. Offering everything is no decision.
pub fn for_defaults(methods: Option<Vec<String>>) -> Option<Vec<String>> {
    methods.filter(|methods| *methods != [ALL])
}

/// Completes `change`, which has the new methods and checks already. `current` is the form of the drop as it is stored.
pub fn change(change: &mut ChangeDrop, form: &PlanForm, current: &PlanForm) {
    // The form has shown what these changes mean for the methods, so the request says so.
    let gains_limit = current.is(Field::Limit, "0") && change.per_customer_limit.is_some();
    let is_concerned = gains_limit || change.protected.is_some() || change.payment_methods.is_some();
    if is_concerned || form.methods_despite_limit() != current.methods_despite_limit() {
        change.methods_despite_card_limit = form.methods_despite_limit();
    }
}

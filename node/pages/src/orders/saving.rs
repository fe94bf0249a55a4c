//! The first step of every action of a checkout: it saves all fields of the form.
//!
//! The account takes the email address, and the order takes the discount code and the delivery. What they cannot take yet
//! stays in the [draft](super::draft).

use std::ops::ControlFlow::{self, Break, Continue};

use http::{HeaderMap, HeaderValue, StatusCode};
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::problem::code;

use super::actions::to_order;
use super::checkout::Refusal;
use super::draft::{self, DELIVERY, Draft};
use super::input::{Input, has_delivery};
use super::show::render_page;
use super::{buyer, discount, pickup};
use crate::forms::address::{self, TypedAddress};
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::actions::{Identity, Prompt};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    /// The buyer is still filling in the form, so a field that is not finished is no mistake.
    Filling,
    /// She says that it is complete.
    Complete,
}

/// A form that has been saved, and what has to be said about it.
pub struct SavedForm {
    /// That of the buyer, whom the form may have signed in.
    pub context: RequestContext,
    /// As it was before the form.
    pub order: Order,
    /// Without the discount code, if the order has taken that.
    pub form: TypedAddress,
    /// What the buyer still has to say about herself.
    pub prompt: Option<Prompt>,
    pub code: discount::Outcome,
    pub refusal: Option<Refusal>,
    pub lacks_consent: bool,
    /// The names of the wrong fields of the delivery.
    wrong: Vec<String>,
    stage: Stage,
    is_delivery_saved: bool,
    has_signed_in: bool,
    draft: Draft,
}

/// Breaks with a page if the order has no checkout in this browser any more, or the buyer has to go elsewhere first.
pub async fn save(
    context: &RequestContext,
    id: &str,
    headers: &HeaderMap,
    form: TypedAddress,
    stage: Stage,
) -> Result<ControlFlow<Page, SavedForm>, PageError> {
    let former_id = &context.require_account()?.id;
    let mut order = unpaid_order(context, id).await?;
    // A mailed code that is sent again finds that it has moved the order already.
    if order.is_none() && !buyer::has_mailed_code(&form) {
        return Ok(Break(to_order(id)));
    }

    let mut draft = Draft::read(headers, id);
    let (context, prompt) = match Box::pin(buyer::identify(context, id, &form, stage)).await? {
        (_, Identity::Known(context)) => (context, None),
        (context, Identity::Incomplete(prompt)) => (context, Some(prompt)),
        (_, Identity::Elsewhere(url)) => {
            draft.update(&form);
            let page = Page::redirect(&url);
            return Ok(Break(if order.is_some() { page.with_cookie(draft.cookie()) } else { page }));
        }
    };
    let has_signed_in = context.require_account()?.id != *former_id;
    if has_signed_in {
        order = unpaid_order(&context, id).await?;
    }
    let Some(order) = order else { return Ok(Break(to_order(id))) };

    let mut saved = SavedForm {
        context,
        order,
        form,
        prompt,
        code: discount::Outcome::default(),
        refusal: None,
        lacks_consent: false,
        wrong: Vec::new(),
        stage,
        is_delivery_saved: false,
        has_signed_in,
        draft,
    };
    if saved.order.status == OrderStatus::Reserved {
        match Box::pin(saved.save_to_order()).await {
            // The page of the order says what has happened to it meanwhile.
            Err(error) if is_too_late(&error) => saved.order.status = OrderStatus::Expired,
            result => result?,
        }
    }
    Ok(Continue(saved))
}

/// `None` if it is paid or cancelled, or if another browser has it now. A form that is sent again must not change it then.
async fn unpaid_order(context: &RequestContext, id: &str) -> Result<Option<Order>, PageError> {
    Ok(context.api().get_optional(op::ReadOrder::new(id)).await?.filter(is_unpaid))
}

/// Whether the order's page can have a checkout.
pub fn is_unpaid(order: &Order) -> bool {
    matches!(order.status, OrderStatus::Reserved | OrderStatus::Expired)
}

/// Whether a change was refused because the order is not reserved any more.
pub fn is_too_late(error: &PageError) -> bool {
    matches!(error.code(), Some(code::HOLD_ENDED | code::WRONG_STATUS))
}

impl SavedForm {
    async fn save_to_order(&mut self) -> Result<(), PageError> {
        self.code = discount::save(&self.context, &self.order, &mut self.form, self.stage).await?;

        // A delivery that the buyer is just leaving must not replace the one that the order has.
        if !has_delivery(&self.form) || self.form.contains_key(DELIVERY) {
            return Ok(());
        }
        match save_delivery(&self.context, &self.order.id, &self.form).await {
            Ok(wrong) => {
                self.is_delivery_saved = wrong.is_empty();
                self.wrong = wrong;
            }
            Err(PageError::Refused(problem)) if problem.code == code::SHARED_PARCEL => {
                self.refusal = Some(Refusal::Other(problem.detail));
            }
            Err(error) => return Err(error),
        }
        Ok(())
    }

    /// Whether something has to be corrected or answered before the order can be paid.
    pub fn is_unfinished(&self) -> bool {
        self.prompt.is_some() || self.code.error.is_some() || !self.wrong.is_empty() || self.refusal.is_some()
    }

    /// Shows the checkout. A browser without the script is redirected if there is nothing to say, since its back button
    /// would otherwise send this form again, and undo later corrections.
    pub async fn show(self) -> Result<Page, PageError> {
        let has_news = self.status() != StatusCode::OK || self.prompt.is_some();
        // A new page offers the address that the account has used last.
        let needs_new_page = self.has_signed_in && draft::take_blank_address(&mut self.form.clone()).is_some();
        if !has_news && (needs_new_page || !self.context.is_from_script()) {
            let url = format!("/orders/{}", self.order.id);
            return self.leave_for(&url).await;
        }

        self.show_here().await
    }

    pub async fn refuse(mut self, refusal: Refusal) -> Result<Page, PageError> {
        self.refusal = Some(refusal);
        self.show().await
    }

    /// Goes on to another page. If that would lose what was typed, the checkout says what keeps the order from taking it.
    pub async fn leave_for(mut self, url: &str) -> Result<Page, PageError> {
        self.update_draft();
        if !self.draft.fits() && !self.context.is_from_script() {
            self.stage = Stage::Complete;
            return self.render().await;
        }
        Ok(self.cookies().into_iter().fold(Page::redirect(url), Page::with_cookie))
    }

    /// Goes on to another page, when the checkout is over.
    pub fn finish(mut self, url: &str) -> Page {
        self.draft.clear();
        self.cookies().into_iter().fold(Page::redirect(url), Page::with_cookie)
    }

    /// Shows the checkout at the URL of the form.
    pub async fn show_here(mut self) -> Result<Page, PageError> {
        self.update_draft();
        self.render().await
    }

    fn update_draft(&mut self) {
        if let Some(prompt) = &self.prompt {
            buyer::note_question(&self.context, &mut self.form, prompt);
        }
        self.draft.update(&self.form);
        if self.is_delivery_saved {
            self.draft.forget_delivery();
        }
        if buyer::has_address_of(&self.context, &self.form) {
            self.draft.forget_email();
        }
    }

    fn cookies(&self) -> Vec<HeaderValue> {
        // The script can keep more than fits into a response.
        let is_left_to_script = self.context.is_from_script() && !self.draft.fits();
        let draft = (!is_left_to_script).then(|| self.draft.cookie());
        draft.into_iter().chain(self.code.cookie.clone()).collect()
    }

    fn status(&self) -> StatusCode {
        let is_complete = self.stage == Stage::Complete;
        let has_wrong_email = self.prompt.as_ref().is_some_and(|prompt| prompt.error.is_some());
        if has_wrong_email || self.code.error.is_some() || (is_complete && !self.wrong.is_empty()) {
            return StatusCode::UNPROCESSABLE_ENTITY;
        }

        let is_too_late = is_complete && self.order.status != OrderStatus::Reserved;
        if self.refusal.is_some() || self.lacks_consent || is_too_late {
            return StatusCode::CONFLICT;
        }
        StatusCode::OK
    }

    async fn render(self) -> Result<Page, PageError> {
        let (status, cookies) = (self.status(), self.cookies());
        let mut input = Input::of_form(self.form);
        if let Some((_, wrong)) = &mut input.typed
            && self.stage == Stage::Complete
        {
            *wrong = self.wrong;
        }
        input.is_delivery_saved = self.is_delivery_saved;
        input.prompt = self.prompt;
        input.code_error = self.code.error;
        input.refusal = self.refusal;
        input.lacks_consent = self.lacks_consent;

        let page = Box::pin(render_page(&self.context, &self.order.id, status, input)).await?;
        Ok(cookies.into_iter().fold(page, Page::with_cookie))
    }
}

/// Returns the names of the wrong fields, or none if the address or the pickup was saved.
pub async fn save_delivery(context: &RequestContext, id: &str, form: &TypedAddress) -> Result<Vec<String>, PageError> {
    if pickup::is_submitted(form) {
        return pickup::save(context, id, form).await;
    }
    let address = match address::parse(form) {
        Ok(address) => address,
        Err(wrong) => return Ok(wrong),
    };
    match context.api().request(op::SetOrderAddress::new(id, address)).execute().await {
        Err(PageError::Refused(problem)) if !address::refused_fields(&problem).is_empty() => {
            Ok(address::refused_fields(&problem))
        }
        result => result.map(|()| Vec::new()),
    }
}

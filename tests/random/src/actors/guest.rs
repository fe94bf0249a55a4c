//! What the guest has goes to an account: by a sign-in, by the link of a checkout, or by a corrected address.

use livedrop_proto::rest::orders::OrderStatus;
use serde_json::Value;

use super::{Act, Actor};
use crate::people::{GUEST, Person};
use crate::site::html::Form;
use crate::steps::Handover;
use crate::view::OrderView;

impl Actor<'_> {
    pub(super) fn hand_over(&mut self, to: Person, way: Handover) -> Option<Act> {
        let view = self.view;
        if to.is_guest() || view.disabled.contains(&GUEST) || view.disabled.contains(&to) {
            return None;
        }

        let act = match way {
            Handover::SignIn if self.memory.members.contains(&to) => {
                self.site.sign_browser_in_by_link(GUEST, to);
                Act::done(format!("The browser of {GUEST} opens a sign-in link of {to}"))
            }
            Handover::SignIn => {
                self.site.sign_browser_in(GUEST, to);
                Act::done(format!("The browser of {GUEST} signs in as {to}"))
            }
            Handover::OpenLink(which) => self.open_link(view.choose(which, OrderStatus::Reserved)?, to),
            Handover::CorrectEmail(which) => self.correct_email(view.choose(which, OrderStatus::Confirmed)?, to)?,
        };

        // A guest has only one session. Without it he can do and see as little as the owner of a closed account.
        if self.site.call(GUEST, "GET /v1/me", Value::Null).refusal().is_some() {
            self.memory.closed.insert(GUEST);
            self.memory.disabled.insert(GUEST);
        }
        Some(act)
    }

    fn open_link(&self, order: &OrderView, to: Person) -> Act {
        let path = format!("/orders/{}", order.id);
        let page = self.site.open_page(to, &path);
        if let Some(form) = Form::with_action(&page.text, &format!("{path}/here")) {
            self.site.submit(to, &form).expect_success();
        }

        let act = Act::done(format!("{to} opens the link of {order}, and continues there"));
        Act { order_id: Some(order.id.clone()), ..act }
    }

    fn correct_email(&self, order: &OrderView, to: Person) -> Option<Act> {
        // The code would remove the password of an account that is not confirmed.
        if !to.is_confirmed() {
            return None;
        }

        let path = format!("/orders/{}/email", order.id);
        let mut form = Form::with_action(&self.site.open_page(GUEST, &path).text, &path)?;
        form.set("email", &to.email());
        let asked = self.site.submit(GUEST, &form);

        let mut form = Form::with_action(&asked.text, &path)?;
        form.set("email_code", &self.mailed_code(to)?);
        self.site.submit(GUEST, &form).expect_success();

        let act = Act::done(format!("{GUEST} corrects the email address of order {} to that of {to}", order.number));
        Some(Act { order_id: Some(order.id.clone()), ..act })
    }

    /// An address gets only so many codes.
    fn mailed_code(&self, who: Person) -> Option<String> {
        let mails = self.site.receive_mails();
        let mail = mails.iter().find(|mail| mail.to == who.email())?;
        mail.subject.strip_suffix(" is your sign-in code").map(str::to_owned)
    }
}

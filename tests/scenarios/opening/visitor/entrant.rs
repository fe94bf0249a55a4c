//! A visitor of a drop with a waiting room: joins during the countdown, and presses nothing at the opening.

use std::net::SocketAddr;

use anyhow::{Context, Result, ensure};
use livedrop_harness::browser::html::{self, Form};
use livedrop_harness::browser::{Handshakes, Page, Tls};
use tokio::time::{Instant, timeout_at};

use super::{PATIENCE, Person, Pressed, Visitor, check_names, email, load};

/// The sku of a piece.
pub fn piece(number: usize) -> String {
    format!("piece-{number}")
}

impl Visitor {
    /// Joins with the first choice. A stranger only gets as far as the form for the code.
    pub async fn enter(person: Person, tls: &Tls, nodes: &[SocketAddr], drop_id: &str) -> Result<Self> {
        let (mut visitor, html) = Visitor::open_page(person, tls, nodes, drop_id).await?;
        let form = Form::find(&html, &format!("/drops/{drop_id}/cart")).context("the room has no button")?;
        let first = visitor.person.choices.first().copied().map_or_else(|| "default".to_owned(), piece);
        let form = form.fill("email", &email(visitor.person.number)).with("choose", &first);
        visitor.send(&form).await?;
        // The node closes it before the code arrives.
        visitor.browser.disconnect();
        Ok(visitor)
    }

    /// Enters the code if it is a stranger, adds the further choices, and opens the stream.
    pub async fn take_place(&mut self, code: Option<&str>) -> Result<()> {
        if let Some(code) = code {
            self.send(&self.last_form()?.fill("email_code", code)).await?;
        }
        for choice in self.person.choices.clone().into_iter().skip(1) {
            self.send(&self.last_form()?.with("choose", &piece(choice))).await?;
        }
        // Further choices are only backups, until the entrant asks for more.
        if self.person.choices.len() > 1 {
            self.send(&self.last_form()?.with("up_to", &self.person.choices.len().to_string())).await?;
        }
        self.form = None;
        ensure!(self.live_path.contains("room=true"), "visitor {} is not in the room", self.person.number);
        self.start_stream().await
    }

    fn last_form(&self) -> Result<Form> {
        self.form.clone().with_context(|| format!("the page of visitor {} has no form", self.person.number))
    }

    /// Sends a form, and keeps the same form of the resulting page.
    async fn send(&mut self, form: &Form) -> Result<()> {
        let html = load(&mut self.browser, &form.action, Some(&form.encode()?)).await?.expect_ok()?;
        check_names(&html, &self.person)?;
        self.form = Form::find(&html, &form.action);
        self.live_path = html::live_path(&html).context("the drop's page has no live stream")?;
        Ok(())
    }

    /// This is the part that is measured. A winner's result is the page of the order, and another's is their place.
    pub async fn await_result(mut self, opening: Instant) -> Pressed {
        self.browser.handshakes = Handshakes::default();
        let page = timeout_at(opening + PATIENCE, self.follow_stream()).await.context("there was no result in time");
        let result_at = opening.elapsed();
        Pressed { visitor: self, page: page.flatten(), old_stream: None, sent_at: Default::default(), result_at }
    }

    async fn follow_stream(&mut self) -> Result<Option<Page>> {
        let (order, fragment) = loop {
            if let Some(stream) = &mut self.stream {
                match stream.event_and_update("result").await {
                    Ok(result) => break result,
                    Err(_) => self.failures.push(None),
                }
            }
            self.stream = None;
            self.reconnect().await;
            self.check_stream().await;
        };
        if order.is_empty() {
            ensure!(fragment.contains("/leave\""), "the result is no place on the waitlist: {fragment}");
            return Ok(None);
        }
        self.stream = None;
        self.button = (order, None);
        Ok(Some(self.send_until_decided().await))
    }
}

//! Finds the visitor's account by the session cookie, and renews the session when that is due. On a helper's pages it
//! finds the helper instead.

use std::sync::Arc;

use http::{HeaderMap, HeaderValue};
use livedrop_proto::input::display_email;
use livedrop_proto::rest::accounts::Account;

use super::facts::RequestFacts;
use crate::Pages;
use crate::api::ApiClient;
use crate::engine::{Helper, RunningCart, SignedIn};
use crate::serving::cookies::{HELPER_COOKIE, SESSION_COOKIE};
use crate::serving::error_page::PageError;
use crate::serving::session::{RefreshOutcome, Tokens};

pub(super) struct Visitor {
    pub api: ApiClient,
    pub account: Option<Account>,
    pub helper: Option<Helper>,
    pub has_unread: bool,
    pub carts: Arc<[RunningCart]>,
    /// The session cookie to set, if it has changed. It is set after an error too: the former tokens are used up.
    pub cookie: Option<HeaderValue>,
    /// Why the account is not known, though the browser has a session.
    pub obstacle: Option<PageError>,
    /// The refresh token of a session that could not be renewed.
    pub unrenewed_token: Option<String>,
}

impl Visitor {
    /// `api` is the client of a visitor who is not signed in.
    pub async fn identify(pages: &Pages, facts: &RequestFacts, headers: &HeaderMap, api: ApiClient) -> Self {
        let mut visitor = Visitor {
            api,
            account: None,
            helper: None,
            has_unread: false,
            carts: Arc::default(),
            cookie: None,
            obstacle: None,
            unrenewed_token: None,
        };
        if facts.is_for_helper {
            visitor.obstacle = visitor.find_helper(facts, headers).await.err();
        } else if let Some(tokens) = Tokens::from_cookie(facts.jar, headers) {
            visitor.obstacle = visitor.resume_session(pages, facts, headers, tokens).await.err();
        }
        visitor
    }

    async fn find_helper(&mut self, facts: &RequestFacts, headers: &HeaderMap) -> Result<(), PageError> {
        let Some(key) = facts.jar.read(headers, HELPER_COOKIE) else { return Ok(()) };
        let api = self.api.clone().with_token(key);
        self.helper = api.read_helper().await?;
        if self.helper.is_some() {
            self.api = api;
        }
        Ok(())
    }

    async fn resume_session(
        &mut self,
        pages: &Pages,
        facts: &RequestFacts,
        headers: &HeaderMap,
        mut tokens: Tokens,
    ) -> Result<(), PageError> {
        // Without this header a page load is assumed.
        let whole_page = headers.get("sec-fetch-dest").is_none_or(|what| what == "document");
        // A click must not wait for a commit while its token is good. A script asks for the renewal during the countdown.
        let is_click = facts.is_form && facts.address.starts_with("/drops/");
        let renews_early = !is_click && (whole_page || facts.is_from_script);
        let outcome = pages.0.sessions.refresh_if_due(&self.api, &tokens, facts.now, renews_early).await;
        if outcome.is_err() {
            self.unrenewed_token = Some(tokens.refresh.clone());
        }
        match outcome? {
            RefreshOutcome::Unchanged => {}
            RefreshOutcome::Renewed(next) => {
                self.cookie = Some(next.to_cookie(facts.jar, &pages.0.settings));
                tokens = next;
            }
            RefreshOutcome::Ended => {
                self.cookie = Some(facts.jar.remove(SESSION_COOKIE));
                return Ok(());
            }
        }
        let signed_in = self.api.clone().with_token(&tokens.access);
        match signed_in.read_account(facts.checks_inbox).await {
            Ok(SignedIn { mut account, has_unread, carts }) => {
                // The API stores internationalised domains in ASCII form.
                if account.email.contains("xn--") {
                    account.email = display_email(&account.email);
                }
                self.api = signed_in;
                self.account = Some(account);
                self.has_unread = has_unread;
                self.carts = carts;
            }
            Err(PageError::Refused(problem)) if problem.status == 401 => {
                self.cookie = Some(facts.jar.remove(SESSION_COOKIE));
            }
            Err(error) => return Err(error),
        }
        Ok(())
    }

    /// Takes the obstacle if it keeps the page from running. Without a majority no session is renewed, but the shop can
    /// still be read, and the browser keeps its cookie.
    pub fn take_refusal(&mut self, facts: &RequestFacts) -> Option<PageError> {
        let is_outage = |error: &PageError| matches!(error, PageError::Refused(problem) if problem.status >= 500);
        self.obstacle.take_if(|error| facts.is_form || !is_outage(error))
    }
}

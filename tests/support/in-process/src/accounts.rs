//! Accounts, their ways to sign in, and the secrets in their mails.

use livedrop_domain::notifying::messaging::{self, Kind};
use livedrop_domain::people::accounts::{self, Account};
use livedrop_fakes::authenticators::{App, Device};
use livedrop_workers::links::{self, Purpose};
use serde_json::{Value, json};

use crate::{PUBLIC_URL, Shop, lock, text_at};

/// The password of all accounts.
pub const PASSWORD: &str = "plum-otter-9-lantern";

/// The email address of the account with this name.
pub fn email(name: &str) -> String {
    format!("{name}@demo.example")
}

impl Shop {
    /// Creates an account and opens a session. For `ada`, its id is `usr_ada` and its display name `Ada`.
    pub async fn add_account(&self, name: &str, role: &str) {
        let display_name = name[..1].to_uppercase() + &name[1..];
        let account = json!({"email": email(name), "password": PASSWORD, "display_name": display_name, "role": role});
        let created = self.call(self.operator_token(0), "POST /v1/admin/accounts", account).await;
        self.name(&format!("usr_{name}"), &text_at(&created, "id"));
        self.sign_in(name).await;
    }

    /// Opens a new session, which [`call`](Shop::call) and [`token`](Shop::token) use from now on.
    pub async fn sign_in(&self, name: &str) -> Value {
        let session = self.call("", "POST /v1/sessions", json!({"email": email(name), "password": PASSWORD})).await;
        lock(&self.0.tokens).insert(name.to_owned(), text_at(&session, "access_token"));
        session
    }

    /// Creates a guest and keeps its session, as [`add_account`](Shop::add_account) does.
    pub async fn add_guest(&self, name: &str) {
        let session = self.call("", "POST /v1/guests", json!({"email": email(name)})).await;
        lock(&self.0.tokens).insert(name.to_owned(), text_at(&session, "access_token"));
    }

    /// As [`sign_in`](Shop::sign_in), with a mailed code.
    pub async fn sign_in_by_code(&self, name: &str) {
        self.call("", "POST /v1/sign_in_codes", json!({"email": email(name)})).await;
        let code = json!({"email": email(name), "code": self.mailed_code(name)});
        let session = self.call("", "POST /v1/sessions/by_code", code).await;
        lock(&self.0.tokens).insert(name.to_owned(), text_at(&session, "access_token"));
    }

    /// Sends an operator the mail about a problem of the shop.
    pub async fn alert_operator(&self, name: &str, subject: &str) {
        let mailer = self.0.parts.mailer.as_ref().expect("the shop sends mail");
        mailer.alert_operator(&self.account(name), 1, subject, Vec::new()).await.expect("the outbox takes it");
    }

    /// An access token of the account with this name. Any other text is returned as it is.
    pub fn token(&self, name: &str) -> String {
        lock(&self.0.tokens).get(name).map_or(name, String::as_str).to_owned()
    }

    /// The token in the data directory of the node with this index.
    pub fn operator_token(&self, node: usize) -> &str {
        &self.0.nodes[node].operator_token
    }

    pub async fn verify_email(&self, name: &str) {
        let request = format!("PUT /v1/email_verifications/{}", self.link(Purpose::VerifyEmail, name));
        self.call("", &request, Value::Null).await;
    }

    /// The token of the link in the newest mail of this purpose to an account.
    pub fn link(&self, purpose: Purpose, name: &str) -> String {
        let (account, now) = (self.account(name), self.now());
        self.read(|view| links::token(view, purpose, &account, now)).expect("a mail was asked for")
    }

    /// The code in the newest mail to an account that has asked for one.
    pub fn mailed_code(&self, name: &str) -> String {
        let account_id = self.account(name).id;
        let requests = self.read(|view| messaging::requests(view, account_id, Kind::SignInCode));
        format!("{:06}", requests.expect("a code was asked for").code())
    }

    /// Invites a person to follow a creator, and returns the id of the invitation.
    pub async fn invite(&self, creator: &str, email: &str) -> String {
        self.call(creator, "POST /v1/me/invitations", json!({"people": [email]})).await;
        let keys = self.read(messaging::keys).expect("the shop has its keys");
        links::invitation_id(&keys, Some(self.account(creator).id), email).to_string()
    }

    /// Adds a passkey named `Phone`. The session of the account must be of the last hour.
    pub async fn add_passkey(&self, name: &str) -> Device {
        let new = self.call(name, "POST /v1/me/passkeys/challenge", Value::Null).await;
        let device = Device::new(&text_at(&new, "user_id"), PUBLIC_URL);
        let passkey = json!({"name": "Phone", "credential": device.register(&text_at(&new, "challenge"))});
        self.call(name, "POST /v1/me/passkeys", passkey).await;
        device
    }

    /// Adds an authenticator app, which turns two-factor authentication on. The session must be of the last hour.
    pub async fn add_app(&self, name: &str) -> App {
        let secret = text_at(&self.call(name, "POST /v1/me/authenticator_app", Value::Null).await, "secret");
        let app = App::new(&secret);
        self.call(name, "PUT /v1/me/authenticator_app", json!({"secret": secret, "code": app.code(self.now())})).await;
        app
    }

    /// Waits for the next code of an app, since each is valid once.
    pub fn next_code(&self, app: &App) -> String {
        self.advance(30_000);
        app.code(self.now())
    }

    fn account(&self, name: &str) -> Account {
        let account = self.read(|view| match self.with_ids(&format!("usr_{name}")).parse() {
            Ok(id) => accounts::get(view, id),
            // A page has created it.
            Err(_) => accounts::by_email(view, &email(name)),
        });
        account.expect("the account exists")
    }
}

//! The REST requests that create the sample data.

use std::marker::PhantomData;
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};
use argon2::{Argon2, PasswordHasher};
use bytes::Bytes;
use livedrop_domain::storage::state_version;
use livedrop_proto::rest::accounts::{CreateAccount, PublicRole, SignIn};
use livedrop_proto::rest::admin::{ImportAccounts, ImportedAccount, ImportedFrom};
use livedrop_proto::rest::api_keys::Sites;
use livedrop_proto::rest::connect::{ConnectedStatus, PaymentRoute, SandboxReview, StartOnboarding};
use livedrop_proto::rest::drops::{DropStage, ListDrops, ReadDrop};
use livedrop_proto::rest::entries::{NewEntry, NewPick};
use livedrop_proto::rest::items::{ItemChange, NewDropItems};
use livedrop_proto::rest::lines::LineQuantity;
use livedrop_proto::rest::list::LIMIT_MAX;
use livedrop_proto::rest::look::{ChangeLook, Look};
use livedrop_proto::rest::models::{Drop, NewDrop, NewProduct, Product, ShippingAddress};
use livedrop_proto::rest::operations::{self as op, Operation};
use livedrop_proto::rest::orders::{OrderStatus, PlaceOrder};
use livedrop_proto::rest::payment_methods::NewPayment;
use livedrop_proto::rest::pickup::PickupChoice;
use livedrop_proto::rest::pictures::Profile;
use livedrop_proto::rest::problem::{Problem, code};
use livedrop_proto::rest::products::ListProducts;
use livedrop_proto::rest::seller_details::NewSellerDetails;
use livedrop_proto::rest::sellers::{ApplicationDecision, ApplicationStatus};
use livedrop_proto::rest::{Consistency, IDEMPOTENCY_KEY_HEADER, Money};
use reqwest::header::{CONTENT_TYPE, HeaderName};
use reqwest::{Client, Method, Request, RequestBuilder, StatusCode};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::sync::Semaphore;
use tokio::time::sleep;

use super::accounts::Account;
use super::catalogue::{DemoCreator, DemoProduct, Line};
use super::pictures;

/// Passwords are hashed at a low priority, so the first one can take a minute on a busy machine.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(120);
/// The simulated buyers rather go on to the next node.
const SINGLE_TRY_TIMEOUT: Duration = Duration::from_secs(10);
/// How long a request for the sample data is repeated.
const RETRY_FOR: Duration = Duration::from_secs(120);
const RETRY_PAUSE: Duration = Duration::from_millis(250);
/// A node refuses more than five uploads at a time.
const UPLOADS_MAX: usize = 4;
const CONNECT: &str = "open a sandbox account";
const APPROVE: &str = "approve a creator";

/// The REST API of one node.
pub(super) struct Api {
    client: Client,
    node: String,
    uploads: Semaphore,
    retry_for: Duration,
}

/// A signed-in account.
pub(super) struct SignedIn {
    token: String,
    id: String,
    name: &'static str,
}

/// A request whose response is an `R`.
struct Call<R> {
    request: RequestBuilder,
    response: PhantomData<fn() -> R>,
}

impl<R> Call<R> {
    fn with_token(self, token: &str) -> Self {
        Call { request: self.request.bearer_auth(token), ..self }
    }

    fn with_key(self, key: String) -> Self {
        Call { request: self.request.header(IDEMPOTENCY_KEY_HEADER, key), ..self }
    }
}

/// A response that is no success.
#[derive(Debug, thiserror::Error)]
#[error("{what}: {} {} ({})", .problem.status, .problem.code, .problem.detail)]
struct ApiError {
    what: &'static str,
    problem: Problem,
}

/// Whether a retry may succeed: no response, no leader yet, or an unknown outcome.
fn is_transient(error: &anyhow::Error) -> bool {
    match error.downcast_ref::<ApiError>() {
        Some(ApiError { problem, .. }) => problem.status >= 500 || problem.status == 429,
        None => error.downcast_ref::<reqwest::Error>().is_some_and(|error| !error.is_decode()),
    }
}

/// Whether the cluster has answered and rejects the request for good.
pub(super) fn is_refusal(error: &anyhow::Error) -> bool {
    error.is::<ApiError>() && !is_transient(error)
}

/// An enum value as its JSON string.
pub(super) fn json_string(value: &impl Serialize) -> String {
    let json = serde_json::to_value(value).ok();
    json.and_then(|json| json.as_str().map(str::to_owned)).unwrap_or_default()
}

impl Api {
    /// A client that repeats a request until it is decided.
    pub fn new(node: &str) -> anyhow::Result<Self> {
        Self::with_limits(node, REQUEST_TIMEOUT, RETRY_FOR)
    }

    pub fn without_retries(node: &str) -> anyhow::Result<Self> {
        Self::with_limits(node, SINGLE_TRY_TIMEOUT, Duration::ZERO)
    }

    fn with_limits(node: &str, timeout: Duration, retry_for: Duration) -> anyhow::Result<Self> {
        let client = Client::builder().timeout(timeout).no_proxy().build()?;
        Ok(Self { client, node: node.to_owned(), uploads: Semaphore::new(UPLOADS_MAX), retry_for })
    }

    /// Waits until the cluster has the newest state version, which the sample data needs.
    pub async fn wait_for_newest_state_version(&self) -> anyhow::Result<()> {
        let began = Instant::now();
        loop {
            let version = self.send("read the cluster", self.call(op::ReadCluster::new())).await?.rules;
            if version == state_version::LATEST {
                return Ok(());
            }
            ensure!(began.elapsed() < self.retry_for, "the cluster still uses state version {version}");
            sleep(RETRY_PAUSE).await;
        }
    }

    /// Creates a buyer's account unless its email address is taken.
    pub async fn create_buyer(&self, account: &Account) -> anyhow::Result<()> {
        let body = CreateAccount {
            email: account.email.to_owned(),
            password: account.password.to_owned(),
            display_name: account.display_name.to_owned(),
            role: PublicRole::Buyer,
        };
        ignore_taken(self.send("create an account", self.call(op::CreateAccount::new(body))).await)
    }

    /// Creates the accounts that are missing, with their email addresses confirmed. A sign-in by code would remove the
    /// published password of an unconfirmed one.
    pub async fn import_confirmed(&self, operator_token: &str, accounts: &[&Account]) -> anyhow::Result<()> {
        let hashed = accounts.iter().enumerate().map(|(place, account)| imported(place, account));
        let accounts = hashed.collect::<anyhow::Result<_>>()?;
        let mut query = ImportedFrom::default();
        query.verified = Some(true);

        let import = op::ImportAccounts::new(ImportAccounts { accounts }).with_query(query);
        self.send("import the accounts", self.call(import).with_token(operator_token)).await.map(drop)
    }

    /// Opens an approved sandbox account for a creator who needs one, or completes an interrupted attempt.
    pub async fn connect(&self, creator: &SignedIn) -> anyhow::Result<()> {
        let token = &creator.token;
        let payments = self.send(CONNECT, self.call(op::ReadSellerPayments::new()).with_token(token)).await?;
        let is_needed = payments.payment == PaymentRoute::Connect
            && payments.is_sandbox
            && payments.account.is_none_or(|account| account.status == ConnectedStatus::Incomplete);
        if let Some(country) = payments.countries.first().filter(|_| is_needed) {
            let onboard = op::StartOnboarding::new(StartOnboarding::new(country));
            self.send(CONNECT, self.call(onboard).with_token(token)).await?;
            let approve = op::ReviewSandboxAccount::new(SandboxReview::new(ConnectedStatus::Active));
            self.send(CONNECT, self.call(approve).with_token(token)).await?;
        }
        Ok(())
    }

    /// Approves a creator who waits for that, with the node's operator token.
    pub async fn approve(&self, operator_token: &str, creator: &SignedIn) -> anyhow::Result<()> {
        let own = self.send(APPROVE, self.call(op::ReadOwnApplication::new()).with_token(&creator.token)).await?;
        if own.status == ApplicationStatus::Pending {
            let decide = op::DecideApplication::new(&creator.id, ApplicationDecision::new(true, None));
            self.send(APPROVE, self.call(decide).with_token(operator_token)).await?;
        }
        Ok(())
    }

    pub async fn sign_in(&self, account: &Account) -> anyhow::Result<SignedIn> {
        let body = SignIn { email: account.email.to_owned(), password: account.password.to_owned() };
        let session = self.send("sign in", self.call(op::SignIn::new(body))).await?;
        Ok(SignedIn { token: session.access_token, id: session.account.id, name: account.display_name })
    }

    /// The creator's products, up to a hundred. Linearizable: an earlier attempt's changes must be visible, or they would
    /// be repeated.
    pub async fn products_of(&self, creator: &SignedIn) -> anyhow::Result<Vec<Product>> {
        let query = ListProducts {
            creator_id: Some(creator.id.clone()),
            limit: Some(LIMIT_MAX),
            consistency: Some(Consistency::Linearizable),
            ..ListProducts::default()
        };
        let call = self.call(op::ListProducts::new().with_query(query)).with_token(&creator.token);
        Ok(self.send("list products", call).await?.items)
    }

    /// The creator's drops, up to a hundred. Linearizable, as [`products_of`](Api::products_of).
    pub async fn drops_of(&self, creator: &SignedIn) -> anyhow::Result<Vec<Drop>> {
        let query = ListDrops {
            creator_id: Some(creator.id.clone()),
            limit: Some(LIMIT_MAX),
            consistency: Some(Consistency::Linearizable),
            ..ListDrops::default()
        };
        let call = self.call(op::ListDrops::new().with_query(query)).with_token(&creator.token);
        Ok(self.send("list drops", call).await?.items)
    }

    /// Uploads one of the demo's pictures, and returns its id.
    async fn upload(&self, creator: &SignedIn, name: &str) -> anyhow::Result<String> {
        let file = pictures::file(name).with_context(|| format!("the demo has no picture {name}"))?;
        let _turn = self.uploads.acquire().await?;
        let call = self.call(op::UploadPicture::new(Bytes::from_static(file))).with_token(&creator.token);
        Ok(self.send("upload a picture", call).await?.id)
    }

    pub async fn create_product(
        &self,
        creator: &SignedIn,
        product: &DemoProduct,
        sample: &DemoCreator,
    ) -> anyhow::Result<Product> {
        let picture = self.upload(creator, product.picture).await?;
        let body = NewProduct::builder()
            .name(product.name.to_owned())
            .description(product.description.to_owned())
            .price(Money { amount: product.euros * 100, currency: "EUR".to_owned() })
            .tags(sample.tags.iter().copied().map(str::to_owned).collect())
            .maybe_fresh(sample.makes_fresh.then_some(true))
            .pictures(vec![picture])
            .build();
        self.send("create a product", self.call(op::CreateProduct::new(body)).with_token(&creator.token)).await
    }

    pub async fn create_drop(&self, creator: &SignedIn, drop: &NewDrop) -> anyhow::Result<Drop> {
        self.send("create a drop", self.call(op::CreateDrop::new(drop.clone())).with_token(&creator.token)).await
    }

    pub async fn end_drop(&self, creator: &SignedIn, id: &str) -> anyhow::Result<Drop> {
        self.send("end a drop", self.call(op::EndDrop::new(id)).with_token(&creator.token)).await
    }

    /// Enters a drop's draw or waiting room for one item. Idempotent.
    pub async fn enter(&self, buyer: &SignedIn, drop_id: &str, sku: &str) -> anyhow::Result<()> {
        let entry = NewEntry::builder().picks(vec![NewPick::builder().sku(sku).build()]).build();
        let call = self.call(op::EnterDrop::new(drop_id, entry)).with_token(&buyer.token);
        self.send("enter a drop", call).await.map(drop)
    }

    /// Buys one unit of a drop's only item, and pays. Idempotent by `key`.
    pub async fn buy(&self, buyer: &SignedIn, drop_id: &str, card: &str, key: String) -> anyhow::Result<()> {
        let order =
            PlaceOrder { drop_id: drop_id.to_owned(), sku: None, quantity: 1, payment_method: Some(card.to_owned()) };
        let call = self.call(op::CreateOrder::new(order.into())).with_token(&buyer.token).with_key(key);
        self.send("buy", call).await.map(drop)
    }

    /// Places and pays a buyer's one sample order in a drop, or completes an interrupted attempt.
    pub async fn check_out(&self, buyer: &SignedIn, drop: &Drop, lines: &[Line]) -> anyhow::Result<()> {
        let token = &buyer.token;
        let (&(sku, quantity), further_lines) = lines.split_first().context("a sample order has no lines")?;
        let first = PlaceOrder { drop_id: drop.id.clone(), sku: Some(sku.to_owned()), quantity, payment_method: None };
        let place =
            self.call(op::CreateOrder::new(first.into())).with_token(token).with_key(format!("sample-{}", drop.id));
        let id = self.send("place an order", place).await?.id;

        // A repeated request gets the order as it was placed.
        let read = op::ReadOrder::new(&id);
        if self.send("read an order", self.call(read).with_token(token)).await?.status != OrderStatus::Reserved {
            return Ok(());
        }

        for &(sku, quantity) in further_lines {
            let add = op::SetOrderLine::new(&id, sku, LineQuantity::new(quantity));
            self.send("add to a cart", self.call(add).with_token(token)).await?;
        }
        self.choose_delivery(buyer, drop, &id).await?;

        let pay = op::StartPayment::new(&id, NewPayment::builder().payment_method("pm_card_ok").build());
        self.send("pay", self.call(pay).with_token(token).with_key(format!("pay-{id}"))).await?;
        Ok(())
    }

    /// Gives an order the first pickup slot or an address, if its drop needs either.
    async fn choose_delivery(&self, buyer: &SignedIn, drop: &Drop, order_id: &str) -> anyhow::Result<()> {
        if let Some(slot) = drop.pickup.as_ref().and_then(|pickup| pickup.slots.first()) {
            let choice = PickupChoice::builder().name(buyer.name).starts_at(&slot.starts_at).build();
            let call = self.call(op::SetOrderPickup::new(order_id, choice)).with_token(&buyer.token);
            self.send("choose a pickup", call).await?;
        } else if !drop.ships_to.is_empty() {
            // Each buyer has a street of their own, since the studio points out shared addresses.
            let address = ShippingAddress::builder()
                .name(buyer.name)
                .line1(format!("{}straße 2", buyer.name))
                .postal_code("01067")
                .city("Dresden")
                .country("DE")
                .build();
            let call = self.call(op::SetOrderAddress::new(order_id, address)).with_token(&buyer.token);
            self.send("set an address", call).await?;
        }
        Ok(())
    }

    /// A linearizable read of a drop.
    pub async fn read_drop(&self, id: &str) -> anyhow::Result<Drop> {
        let query = ReadDrop::new(Some(Consistency::Linearizable));
        self.send("read a drop", self.call(op::ReadDrop::new(id).with_query(query))).await
    }

    pub async fn live_drops(&self) -> anyhow::Result<Vec<Drop>> {
        let query = ListDrops { status: Some(DropStage::Live), limit: Some(LIMIT_MAX), ..ListDrops::default() };
        Ok(self.send("list live drops", self.call(op::ListDrops::new().with_query(query))).await?.items)
    }

    /// Adds units of a drop's first item.
    pub async fn restock(&self, creator: &SignedIn, drop: &Drop, units: u64) -> anyhow::Result<()> {
        let item = drop.items.first().context("a drop has no items")?;
        let change = ItemChange::builder().sku(&item.sku).stock(item.stock + units).build();
        let call = self.call(op::AddDropItems::new(&drop.id, NewDropItems::new(Vec::new()).with_changes(vec![change])));
        self.send("restock", call.with_token(&creator.token)).await?;
        Ok(())
    }

    pub async fn follow(&self, reader: &SignedIn, creator: &SignedIn) -> anyhow::Result<()> {
        let call = self.call(op::Follow::new(&creator.id)).with_token(&reader.token);
        self.send_until_decided("follow", call.request).await.map(drop)
    }

    /// Sets what the page of a creator says, unless it says something.
    pub async fn introduce(&self, creator: &SignedIn, sample: &DemoCreator) -> anyhow::Result<()> {
        let stored = self.send("read a profile", self.call(op::ReadProfile::new()).with_token(&creator.token)).await?;
        if stored == Profile::default() {
            let profile =
                Profile { text: sample.about.to_owned(), links: vec![sample.website.to_owned()], picture: None };
            let call = self.call(op::SetProfile::new(profile)).with_token(&creator.token);
            self.send("set a profile", call).await?;
        }
        Ok(())
    }

    /// Sets the look of a creator who has chosen none.
    pub async fn choose_look(&self, creator: &SignedIn, sample: &DemoCreator) -> anyhow::Result<()> {
        let stored = self.send("read a look", self.call(op::ReadLook::new()).with_token(&creator.token)).await?;
        if stored == Look::default() {
            let banner = self.upload(creator, sample.banner).await?;
            let look = ChangeLook::builder().style(sample.style).colour(sample.colour).banner(banner).build();
            self.send("choose a look", self.call(op::EditLook::new(look)).with_token(&creator.token)).await?;
        }
        Ok(())
    }

    /// Sets the seller details of a creator who has none.
    pub async fn set_seller_details(&self, creator: &SignedIn, details: NewSellerDetails) -> anyhow::Result<()> {
        let read = self.call(op::ReadSellerDetails::new()).with_token(&creator.token);
        let Err(error) = self.send("read seller details", read).await else { return Ok(()) };
        if error.downcast_ref::<ApiError>().is_none_or(|error| error.problem.code != code::NOT_FOUND) {
            return Err(error);
        }
        let call = self.call(op::SetSellerDetails::new(details)).with_token(&creator.token);
        self.send("set seller details", call).await?;
        Ok(())
    }

    /// Names a site on which a creator sells, too, unless there is one.
    pub async fn name_site(&self, creator: &SignedIn, origin: &str) -> anyhow::Result<()> {
        let stored = self.send("read sites", self.call(op::ReadSites::new()).with_token(&creator.token)).await?;
        if stored.origins.is_empty() {
            let sites = Sites { origins: vec![origin.to_owned()] };
            self.send("name a site", self.call(op::SetSites::new(sites)).with_token(&creator.token)).await?;
        }
        Ok(())
    }

    fn call<O: Operation>(&self, operation: O) -> Call<O::Response> {
        Call { request: self.request(operation.encode()), response: PhantomData }
    }

    fn request(&self, request: op::Request) -> RequestBuilder {
        let url = format!("{}{}", self.node, request.path_and_query());
        let builder = self.client.request(request.method, url);
        match request.body {
            Some(body) => builder.header(CONTENT_TYPE, body.media_type).body(body.content),
            None => builder,
        }
    }

    async fn send<T: DeserializeOwned>(&self, what: &'static str, call: Call<T>) -> anyhow::Result<T> {
        let body = self.send_until_decided(what, call.request).await?;
        serde_json::from_slice(&body).with_context(|| format!("{what}: the response cannot be parsed"))
    }

    /// Every try of a `POST` has the same idempotency key, so one with an unknown outcome takes effect only once.
    async fn send_until_decided(&self, what: &'static str, request: RequestBuilder) -> anyhow::Result<Bytes> {
        let mut request = request.build()?;
        if request.method() == Method::POST && !request.headers().contains_key(IDEMPOTENCY_KEY_HEADER) {
            let key = getrandom::u64().ok().context("the system has no random numbers")?;
            request.headers_mut().insert(HeaderName::try_from(IDEMPOTENCY_KEY_HEADER)?, key.into());
        }

        let began = Instant::now();
        loop {
            let copy = request.try_clone().context("a request cannot be repeated")?;
            match self.send_once(what, copy).await {
                Err(error) if is_transient(&error) && began.elapsed() < self.retry_for => sleep(RETRY_PAUSE).await,
                decided => return decided,
            }
        }
    }

    async fn send_once(&self, what: &'static str, request: Request) -> anyhow::Result<Bytes> {
        let response = self.client.execute(request).await?;
        let status = response.status();
        let body = response.bytes().await?;
        if status.is_success() {
            return Ok(body);
        }
        let problem = serde_json::from_slice(&body).unwrap_or_else(|_| unreadable_problem(status, &body));
        Err(ApiError { what, problem }.into())
    }
}

/// The id is the same at every start, so an account whose address has been changed is not created again.
fn imported(place: usize, account: &Account) -> anyhow::Result<ImportedAccount> {
    let hash = Argon2::default().hash_password(account.password.as_bytes()).context("cannot hash a password")?;
    Ok(ImportedAccount {
        id: Some(format!("usr_01KAS0FJX0D2W8NMC0D3F5H7{place:02}")),
        email: account.email.to_owned(),
        display_name: account.display_name.to_owned(),
        role: account.role,
        password_hash: Some(hash.to_string()),
    })
}

fn ignore_taken(result: anyhow::Result<livedrop_proto::rest::accounts::Account>) -> anyhow::Result<()> {
    match result {
        Err(error) if error.downcast_ref::<ApiError>().is_some_and(|it| it.problem.code == code::EMAIL_TAKEN) => Ok(()),
        other => other.map(drop),
    }
}

/// Replaces a response without a problem body: another server, or a failure before one could be written.
fn unreadable_problem(status: StatusCode, body: &[u8]) -> Problem {
    let text = String::from_utf8_lossy(body);
    Problem {
        kind: "about:blank".to_owned(),
        title: String::new(),
        status: status.as_u16(),
        detail: text.chars().take(200).collect(),
        code: "unreadable".to_owned(),
        request_id: String::new(),
        errors: Vec::new(),
        opens_at: None,
        violated_policies: Vec::new(),
        ticket: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ready::tests::node_that_answers;

    #[tokio::test]
    async fn a_request_for_the_sample_data_is_repeated_after_a_503() {
        let node = node_that_answers(&["503 Service Unavailable", "200 OK"]).await;
        let api = Api::new(&node).expect("the client is valid");
        let call = api.call(op::ReadCluster::new());
        api.send_until_decided("read the cluster", call.request).await.expect("the second try succeeds");
    }
}

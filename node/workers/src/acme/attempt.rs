//! One attempt to get a certificate. Each step is in the log before the request that depends on it.

use std::time::Duration;

use instant_acme::{
    Account, AuthorizationStatus, ChallengeStatus, ChallengeType, Error, Identifier, Key, NewOrder, Order, OrderStatus,
    RetryPolicy,
};
use livedrop_domain::Timestamp;
use livedrop_domain::operating::https::{Cause, SealedKey, State, Step, Target};
use rcgen::{CertificateParams, DistinguishedName, KeyPair, PKCS_ECDSA_P256_SHA256};
use rustls::pki_types::{PrivateKeyDer, PrivatePkcs8KeyDer};

use super::client::CaClient;
use super::failure::{AttemptError, is_refusal, with_unauthorized};
use super::{CertificateWorker, advice};
use livedrop_consensus::tls::IssuedCertificate;

/// How long the keys of the account and of an order can be read: longer than the time until the next attempt, which
/// encrypts the account's key again. A key that has ended is replaced.
const KEY_DAYS: u32 = 400;
/// How long the key of a certificate can be read after its expiry.
const KEY_DAYS_AFTER_EXPIRY: u32 = 30;
/// The longest pause of the CA that is believed: that of Let's Encrypt's weekly limits.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(7 * 86_400);
const POLLING: RetryPolicy =
    RetryPolicy::new().initial_delay(Duration::from_millis(500)).backoff(1.5).timeout(Duration::from_secs(120));

/// Makes an attempt and records its outcome. Errors: a step could not be recorded.
pub(super) async fn run(worker: &CertificateWorker, state: &State, target: &Target) -> anyhow::Result<()> {
    let mut attempt = Attempt::begin(worker, state, target).await?;
    let domain = &target.domain;
    let outcome = match attempt.obtain().await {
        Ok(issued) => issued,
        Err(AttemptError::Cluster(error)) => return Err(error),
        Err(AttemptError::Ca { cause, detail, retry_after }) => {
            tracing::warn!(domain, ?cause, detail, "no certificate was issued; `livedropctl doctor` says what to do");
            let retry_after = retry_after.max(attempt.client.retry_after()).min(RETRY_AFTER_MAX);
            Step::Failed { cause, detail, retry_after_ms: retry_after.as_secs() * 1_000 }
        }
    };
    worker.record(&mut attempt.revision, outcome).await
}

/// In PKCS#8. The ACME client and the request for a revocation sign only with keys of P-256.
pub(super) fn new_key() -> Result<Vec<u8>, rcgen::Error> {
    Ok(KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256)?.serialize_der())
}

/// It has private keys, and therefore no `Debug`.
struct Attempt<'a> {
    worker: &'a CertificateWorker,
    /// As it was before this attempt.
    state: &'a State,
    target: &'a Target,
    revision: u64,
    client: CaClient,
    account_key: Vec<u8>,
    key: Vec<u8>,
    /// The URL of an earlier order for this key.
    unfinished: Option<String>,
}

impl<'a> Attempt<'a> {
    /// Finds or creates the keys, and records the intent.
    async fn begin(worker: &'a CertificateWorker, state: &'a State, target: &'a Target) -> anyhow::Result<Self> {
        let day = worker.backend.now().day() + KEY_DAYS;
        let account = state.account.as_ref().filter(|account| account.directory == target.directory);
        let account_key = match readable(worker, account.map(|account| &account.key)).await? {
            Some(key) => key,
            None => new_key()?,
        };
        let order = state.order_of(target);
        let (key, sealed, unfinished) = match order.zip(readable(worker, order.map(|order| &order.key)).await?) {
            Some((order, key)) => (key, order.key.clone(), order.url.clone()),
            None => {
                let key = new_key()?;
                let sealed = worker.seal(&key, day).await?;
                (key, sealed, None)
            }
        };
        let mut revision = state.revision;
        let step =
            Step::Begin { target: target.clone(), account_key: worker.seal(&account_key, day).await?, key: sealed };
        worker.record(&mut revision, step).await?;
        let Target { domain, directory } = target;
        tracing::info!(domain, directory, resumes = unfinished.is_some(), "ordering a certificate");
        Ok(Attempt { worker, state, target, revision, client: worker.ca(), account_key, key, unfinished })
    }

    /// Takes the order from wherever it stands to a certificate, and returns the step that records that.
    async fn obtain(&mut self) -> Result<Step, AttemptError> {
        let account = self.account().await?;
        let mut order = match self.resume(&account).await? {
            Some(order) => order,
            None => self.new_order(&account).await?,
        };
        let answer = answer_of(&mut order).await?;
        let step = Step::Ordered { url: order.url().to_owned(), answer };
        if !step.is_within_limits() {
            return Err(AttemptError::ca(Cause::Refused, "the URL or the token of the order is too long"));
        }
        self.worker.record(&mut self.revision, step).await.map_err(AttemptError::Cluster)?;
        if order.state().status == OrderStatus::Pending {
            validate(&mut order).await?;
        }
        if order.state().status == OrderStatus::Ready {
            let request =
                self.signing_request().map_err(|error| AttemptError::ca(Cause::Refused, &error.to_string()))?;
            order.finalize_csr(&request).await?;
        }
        let chain = order.poll_certificate(&POLLING).await?;
        self.accept(chain).await
    }

    /// The CA creates an account for a new key, and returns the existing one otherwise (RFC 8555, section 7.3.1).
    async fn account(&self) -> Result<Account, AttemptError> {
        let der = PrivatePkcs8KeyDer::from(self.account_key.clone());
        let key = (Key::from_pkcs8_der(der.clone_key())?, PrivateKeyDer::Pkcs8(der));
        let builder = Account::builder_with_http(Box::new(self.client.clone()));
        let created = builder.create_from_key(key, self.target.directory.clone()).await;
        let (account, _) = created.map_err(|error| with_unauthorized(Cause::Account, error))?;
        if let Some(contact) = self.worker.contact.as_deref()
            && let Err(error) = account.update_contacts(&[contact]).await
        {
            // No reason to go without a certificate.
            tracing::warn!(error = error.to_string(), "the CA has not taken https.acme_contact");
        }
        Ok(account)
    }

    /// The unfinished order, unless it has failed or expired, or the CA has forgotten it.
    async fn resume(&self, account: &Account) -> Result<Option<Order>, Error> {
        let Some(url) = &self.unfinished else { return Ok(None) };
        match account.order(url.clone()).await {
            Ok(mut order) => Ok((order.state().status != OrderStatus::Invalid).then_some(order)),
            Err(error) if is_refusal(&error) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Names the certificate that it replaces if it can, which exempts a renewal from Let's Encrypt's limits.
    async fn new_order(&self, account: &Account) -> Result<Order, Error> {
        let names = [Identifier::Dns(self.target.domain.clone())];
        if let Some(old) =
            self.state.certificate_of(self.target).filter(|old| !old.is_exposed()).and_then(advice::identifier)
        {
            match account.new_order(&NewOrder::new(&names).replaces(old)).await {
                // The CA may lack ARI or a part of it, or the certificate be replaced already or of another account.
                Err(_) if self.client.retry_after().is_zero() => {}
                result => return result,
            }
        }
        account.new_order(&NewOrder::new(&names)).await
    }

    fn signing_request(&self) -> Result<Vec<u8>, rcgen::Error> {
        let mut parameters = CertificateParams::new([self.target.domain.clone()])?;
        parameters.distinguished_name = DistinguishedName::new();
        Ok(parameters.serialize_request(&KeyPair::try_from(self.key.as_slice())?)?.der().to_vec())
    }

    /// Only a certificate that the nodes can serve replaces the old one.
    async fn accept(&self, chain: String) -> Result<Step, AttemptError> {
        let unusable = |why: &str| AttemptError::ca(Cause::Refused, &format!("its certificate is unusable: {why}"));
        let certificate = IssuedCertificate::new(&chain, self.key.clone());
        let info = certificate.map_err(|error| unusable(&format!("{error:#}")))?.info;
        let [not_before, not_after] = [info.not_before, info.not_after].map(|seconds| Timestamp(seconds * 1_000));
        if !info.hosts.iter().any(|host| host.eq_ignore_ascii_case(&self.target.domain)) {
            return Err(unusable("it is for another name"));
        }
        if not_after <= self.worker.backend.now() {
            return Err(unusable("it has expired by the cluster's time"));
        }
        let key = self.worker.seal(&self.key, not_after.day() + KEY_DAYS_AFTER_EXPIRY).await;
        let step = Step::Issued { chain, key: key.map_err(AttemptError::Cluster)?, not_before, not_after };
        if step.is_within_limits() { Ok(step) } else { Err(unusable("it is too long, or never valid")) }
    }
}

async fn readable(worker: &CertificateWorker, key: Option<&SealedKey>) -> anyhow::Result<Option<Vec<u8>>> {
    match key {
        Some(key) => worker.unseal(key).await,
        None => Ok(None),
    }
}

/// The answer to the order's challenge; `None` if the CA still accepts an earlier one. An order has one name.
async fn answer_of(order: &mut Order) -> Result<Option<String>, AttemptError> {
    let mut authorizations = order.authorizations();
    let Some(mut authorization) = authorizations.next().await.transpose()? else { return Ok(None) };
    if authorization.status != AuthorizationStatus::Pending {
        return Ok(None);
    }
    let challenge = authorization.challenge(ChallengeType::Http01);
    let challenge = challenge.ok_or_else(|| AttemptError::ca(Cause::Refused, "it offers no HTTP-01 challenge"))?;
    Ok(Some(challenge.key_authorization().as_str().to_owned()))
}

/// Has the CA fetch the answer, unless a former leader has asked for that, and waits until the order is ready.
async fn validate(order: &mut Order) -> Result<(), AttemptError> {
    let of_validation = |error| with_unauthorized(Cause::WrongAnswer, error);
    let mut authorizations = order.authorizations();
    if let Some(mut authorization) = authorizations.next().await.transpose()?
        && authorization.status == AuthorizationStatus::Pending
        && let Some(mut challenge) = authorization.challenge(ChallengeType::Http01)
        && challenge.status == ChallengeStatus::Pending
    {
        challenge.set_ready().await.map_err(of_validation)?;
    }
    let polled = order.poll_ready(&POLLING).await;
    if order.state().status == OrderStatus::Invalid {
        // The challenge has the reason; the order's own error is optional and general.
        let mut authorizations = order.authorizations();
        let authorization = authorizations.next().await.transpose()?;
        let problem = authorization.and_then(|it| it.challenges.iter().find_map(|challenge| challenge.error.clone()));
        return Err(match problem.map(Error::Api).or(polled.err()) {
            Some(error) => of_validation(error),
            None => AttemptError::ca(Cause::Refused, "the order is invalid"),
        });
    }
    polled?;
    Ok(())
}

//! Calling an operation of the API.

use std::any::TypeId;
use std::marker::PhantomData;
use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_proto::rest::operations::{Operation, Raw};
use livedrop_proto::rest::problem::code;
use serde::de::DeserializeOwned;

use crate::request::Request;
use crate::{Answer, Client, Error, IdempotencyKey};

/// The size of the largest file, in bytes: the proof of a draw, or an export.
const FILE_MAX: usize = 1 << 30;
/// How long a node may take to compute and send a file.
pub(crate) const FILE_TIMEOUT: Duration = Duration::from_secs(300);

impl Client {
    /// Calls any operation of [`op`](crate::op), with [retries](crate::retry) as far as they are safe.
    pub fn call<O: Operation>(&self, operation: O) -> Call<'_, O::Response> {
        Call { client: self, request: Request::of(&operation), response: PhantomData }
    }
}

/// A request whose response is an `R`. Awaiting it sends it, and returns the body of the response.
///
/// [`answer`](Call::answer), [`optional`](Call::optional) and [`download`](Call::download) send it too. An operation
/// whose response is not JSON can only be downloaded.
#[must_use = "a call is sent when it is awaited"]
pub struct Call<'a, R> {
    client: &'a Client,
    request: Request,
    response: PhantomData<fn() -> R>,
}

impl<R> Call<'_, R> {
    /// Sends this idempotency key in place of a random one, so that a later call can repeat the request. It does not
    /// cause retries of an operation that takes no key.
    pub fn key(mut self, key: &IdempotencyKey) -> Self {
        self.request.key = Some(key.clone());
        self.request.has_generated_key = false;
        self
    }

    /// Applies the change only to the version with this [`etag`](Answer::etag).
    pub fn if_match(mut self, etag: &str) -> Self {
        self.request.if_match = Some(etag.to_owned());
        self
    }

    /// Asks for this media type, such as a workbook in place of CSV.
    pub fn accept(mut self, media_type: &'static str) -> Self {
        self.request.accept = Some(media_type);
        self
    }

    /// Lets each attempt take this long, if that is longer than the client's timeout.
    pub fn timeout(mut self, timeout: Duration) -> Self {
        self.request.timeout = self.request.timeout.max(timeout);
        self
    }

    /// Allows a response of up to 1 GiB in place of 32 MiB, and five minutes for it.
    pub fn large(mut self) -> Self {
        self.request.answer_max = FILE_MAX;
        self.timeout(FILE_TIMEOUT)
    }

    /// The body as it is sent. It may be [`large`](Call::large).
    pub async fn download(self) -> Result<Vec<u8>, Error> {
        let Call { client, request, .. } = self.large();
        let (received, _) = client.send(&request).await?;
        Ok(received.body)
    }
}

impl<R: DeserializeOwned + 'static> Call<'_, R> {
    /// The body with the status and the headers.
    pub async fn answer(self) -> Result<Answer<R>, Error> {
        let (received, request_id) = self.client.send(&self.request).await?;

        // Serde reads `()` from `null` only, and a later release may add a body.
        let json: &[u8] = if TypeId::of::<R>() == TypeId::of::<()>() { b"null" } else { &received.body };
        match serde_json::from_slice(json) {
            Ok(body) => Ok(received.answer(body)),
            Err(error) => Err(Error::Unreadable { endpoint: received.endpoint, why: error.to_string(), request_id }),
        }
    }

    /// The body, or `None` if the node responds with `not_found`.
    pub async fn optional(self) -> Result<Option<R>, Error> {
        match self.answer().await {
            Ok(answer) => Ok(Some(answer.body)),
            Err(error) if error.status() == Some(404) && error.code() == Some(code::NOT_FOUND) => Ok(None),
            Err(error) => Err(error),
        }
    }
}

impl Call<'_, Raw> {
    /// The text that the preferred node responds with, also when it comes with an error status. There are no retries.
    pub(crate) async fn probe(self) -> Result<Answer<String>, Error> {
        let received = self.client.send_once(&self.request).await?;
        Ok(received.answer(String::from_utf8_lossy(&received.body).into_owned()))
    }
}

impl<'a, R: DeserializeOwned + Send + 'static> IntoFuture for Call<'a, R> {
    type Output = Result<R, Error>;
    type IntoFuture = BoxFuture<'a, Self::Output>;

    fn into_future(self) -> Self::IntoFuture {
        Box::pin(async move { Ok(self.answer().await?.body) })
    }
}

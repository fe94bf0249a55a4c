//! The client's own account: its name, address, sessions, data and API keys.

use http::StatusCode;
use livedrop_proto::rest::List;
use livedrop_proto::rest::accounts::{Account, EditAccount, NewEmail, OpenSession};
use livedrop_proto::rest::api_keys::{ApiKey, NewApiKey, Sites};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;

use crate::draws::{FILE_MAX, FILE_TIMEOUT};
use crate::request::Call;
use crate::{Client, Error};

/// Calls that change how to sign in, or return the account's data, are refused with `sign_in_again` unless the session
/// was opened within the last hour.
impl Client {
    /// Changes what is given.
    pub async fn edit_me(&self, edit: &EditAccount) -> Result<Account, Error> {
        let call = Call::new(op::EditMe::new(edit.clone())).idempotent();
        Ok(self.execute(call).await?.body)
    }

    /// Mails a link to another address, which then becomes that of this client's account. A shop without mail changes
    /// it at once. Returns whether it is changed already.
    ///
    /// Refused with `sign_in_again`, with `wrong_status` within a week of the last change, and with `email_taken` in a
    /// shop without mail.
    pub async fn change_email(&self, email: &str) -> Result<bool, Error> {
        let call = Call::new(op::ChangeEmail::new(NewEmail { email: email.to_owned() }));
        let (received, _) = self.send(call.request).await?;
        Ok(received.status == StatusCode::NO_CONTENT)
    }

    /// The open sessions of this client's account, newest first. It reads all pages.
    pub async fn sessions(&self) -> Result<List<OpenSession>, Error> {
        let mut all = self.execute(Call::new(op::ListSessions::new())).await?.body;
        while let Some(cursor) = all.next_cursor.take() {
            let page = Page { cursor: Some(cursor), ..Page::default() };
            let next = self.execute(Call::new(op::ListSessions::new().with_query(page))).await?.body;
            all.items.extend(next.items);
            all.has_more = next.has_more;
            all.next_cursor = next.next_cursor;
        }
        Ok(all)
    }

    /// Ends one session of this client's account, on every node at once.
    pub async fn end_session(&self, id: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::EndSession::new(id))).await
    }

    /// What the shop has stored about this client's account, as one JSON document. Refused with `sign_in_again`.
    pub async fn own_data(&self) -> Result<Vec<u8>, Error> {
        let mut request = Call::new(op::ReadOwnData::new()).request;
        request.answer_max = FILE_MAX;
        Ok(self.with_longer_timeout(FILE_TIMEOUT).send(request).await?.0.body)
    }

    /// Closes this client's account for good. Its orders stay, without the person.
    ///
    /// Refused with `sign_in_again`, and with `wrong_status` while it has drops to end or parcels to send. After a
    /// retry, `unauthenticated` may mean that it is closed already.
    pub async fn close_account(&self) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::CloseAccount::new())).await
    }

    /// The keys with which programs use this client's account, oldest first.
    pub async fn api_keys(&self) -> Result<List<ApiKey>, Error> {
        Ok(self.execute(Call::new(op::ListApiKeys::new())).await?.body)
    }

    /// The answer has the key itself, which no later one has. [`Client::with_token`] takes it.
    ///
    /// Refused with `sign_in_again`, `too_many_keys`, `invalid_request`.
    pub async fn create_api_key(&self, key: &NewApiKey) -> Result<ApiKey, Error> {
        Ok(self.execute(Call::new(op::CreateApiKey::new(key.clone()))).await?.body)
    }

    /// Revokes a key, on every node at once.
    pub async fn revoke_api_key(&self, id: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::RevokeApiKey::new(id))).await
    }

    /// The creator's own sites, which may sell their drops. Only for creators, as the next one.
    pub async fn sites(&self) -> Result<Sites, Error> {
        Ok(self.execute(Call::new(op::ReadSites::new())).await?.body)
    }

    /// Replaces all of them.
    pub async fn set_sites(&self, sites: &Sites) -> Result<Sites, Error> {
        Ok(self.execute(Call::new(op::SetSites::new(sites.clone()))).await?.body)
    }
}

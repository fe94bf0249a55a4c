//! Guests: accounts that are created from an email address alone.

use livedrop_proto::rest::accounts::{Account, NewEmail, Session};
use livedrop_proto::rest::guests::NewGuest;
use livedrop_proto::rest::operations as op;

use crate::request::Call;
use crate::{Client, Error, IdempotencyKey};

impl Client {
    /// Creates an account without a password, and signs it in. Its first receipt has the link that confirms the address.
    ///
    /// Refused with `email_taken` if [`sign_in_by_code`](Client::sign_in_by_code) is needed instead, with `wrong_status`
    /// in a shop without mail, and with `too_many_requests`.
    pub async fn create_guest(&self, email: &str) -> Result<Session, Error> {
        let key = IdempotencyKey::random();
        Ok(self.execute(Call::new(op::CreateGuest::new(NewGuest::new(email))).with_key(&key)).await?.body)
    }

    /// Replaces the address of this client's account, if it is not confirmed yet, and sends the receipts again.
    ///
    /// Refused with `email_taken`, and with `wrong_status` if the address is confirmed.
    pub async fn correct_email(&self, email: &str) -> Result<Account, Error> {
        Ok(self.execute(Call::new(op::CorrectEmail::new(NewEmail { email: email.to_owned() }))).await?.body)
    }
}

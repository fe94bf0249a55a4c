//! What reaches people outside of the shop: mails, alerts, invitations and webhooks.

use std::time::Duration;

use livedrop_proto::rest::List;
use livedrop_proto::rest::accounts::Session;
use livedrop_proto::rest::bounces::{BouncesReported, InvitationDelivery, ReportBounces};
use livedrop_proto::rest::messaging::{
    AdminMail, AlertCounts, Channels, InvitationCounts, InvitePeople, ListMail, MailRequest, MailResent, MailTested,
    NewPassword, PeopleInvited, PushDevice, PushTest, SignInByCode, TestMail, UndeliveredMail,
};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::webhooks::{NewWebhookEndpoint, WebhookEndpoint};

use crate::request::Call;
use crate::{Answer, Client, Error, IdempotencyKey};

/// How long a node may wait for a relay or push service before it says what became of a test.
const TEST_TIMEOUT: Duration = Duration::from_secs(30);

/// Requests for mails are refused with `wrong_status` where no mail is sent, and answered alike whether the address has
/// an account or not.
impl Client {
    /// Mails a link that confirms the address of this client's account.
    pub async fn verify_email(&self) -> Result<(), Error> {
        // A node sends no second mail within a minute.
        let call = Call::new(op::RequestEmailVerification::new()).idempotent();
        self.execute_no_content(call).await
    }

    /// Mails a link for a new password.
    pub async fn reset_password(&self, email: &str) -> Result<(), Error> {
        let body = MailRequest { email: email.to_owned() };
        let call = Call::new(op::RequestPasswordReset::new(body)).idempotent();
        self.execute_no_content(call).await
    }

    /// Sets a password with the token of a mailed link, and ends all sessions.
    ///
    /// Refused with `not_found` when the link has ended, and with `weak_password`.
    pub async fn set_new_password(&self, token: &str, password: &str) -> Result<(), Error> {
        let body = NewPassword { new_password: password.to_owned() };
        self.execute_no_content(Call::new(op::ResetPassword::new(token, body))).await
    }

    /// Mails a code for [`sign_in_by_code`](Client::sign_in_by_code).
    pub async fn request_sign_in_code(&self, email: &str) -> Result<(), Error> {
        let body = MailRequest { email: email.to_owned() };
        let call = Call::new(op::RequestSignInCode::new(body)).idempotent();
        self.execute_no_content(call).await
    }

    /// Refused with `bad_credentials`, and with `second_factor_required` if [`second_factor`](Client::second_factor)
    /// has to follow. A code is good once, so after a lost answer another one is needed.
    pub async fn sign_in_by_code(&self, email: &str, code: &str) -> Result<Session, Error> {
        let body = SignInByCode { email: email.to_owned(), code: code.to_owned() };
        Ok(self.execute(Call::new(op::SignInByCode::new(body))).await?.body)
    }

    /// The kinds of messages that this client's account gets by each channel.
    pub async fn channels(&self) -> Result<Channels, Error> {
        Ok(self.execute(Call::new(op::ReadChannels::new())).await?.body)
    }

    pub async fn set_channels(&self, channels: &Channels) -> Result<Channels, Error> {
        Ok(self.execute(Call::new(op::SetChannels::new(channels.clone()))).await?.body)
    }

    /// The browsers of this client's account that get alerts.
    pub async fn push_devices(&self) -> Result<List<PushDevice>, Error> {
        Ok(self.execute(Call::new(op::ListPushSubscriptions::new())).await?.body)
    }

    /// Sends an alert to the devices of this client's account.
    pub async fn test_push(&self) -> Result<List<PushTest>, Error> {
        let call = Call::new(op::TestPushSubscriptions::new());
        Ok(self.with_longer_timeout(TEST_TIMEOUT).execute(call).await?.body)
    }

    /// Asks people by mail to follow this client's account, each once. Only for creators.
    ///
    /// Refused with `email_not_verified`.
    pub async fn invite(&self, people: &InvitePeople) -> Result<PeopleInvited, Error> {
        let call = Call::new(op::InvitePeople::new(people.clone())).idempotent();
        Ok(self.execute(call).await?.body)
    }

    pub async fn invitation_counts(&self) -> Result<InvitationCounts, Error> {
        Ok(self.execute(Call::new(op::CountInvitations::new())).await?.body)
    }

    /// How many of this account's invitations were sent, bounced and were marked as spam.
    pub async fn invitation_delivery(&self) -> Result<InvitationDelivery, Error> {
        Ok(self.execute(Call::new(op::ReadInvitationDelivery::new())).await?.body)
    }

    /// How many followers heard of this account's drop, by type and channel.
    pub async fn alerts(&self, drop: &str) -> Result<List<AlertCounts>, Error> {
        Ok(self.execute(Call::new(op::ReadDropAlerts::new(drop))).await?.body)
    }

    /// One page of all mails, newest first. It may have fewer entries than requested although there is a next page.
    /// Operators only, as what follows.
    pub async fn mails(&self, query: &ListMail) -> Result<List<AdminMail>, Error> {
        Ok(self.execute(Call::new(op::ListMail::new().with_query(query.clone()))).await?.body)
    }

    /// Sends a mail again. Refused with `wrong_status` if it was sent or is being sent.
    pub async fn resend_mail(&self, id: &str) -> Result<AdminMail, Error> {
        Ok(self.execute(Call::new(op::ResendMail::new(id))).await?.body)
    }

    /// The mails that have not arrived, by cause.
    pub async fn undelivered_mail(&self) -> Result<UndeliveredMail, Error> {
        Ok(self.execute(Call::new(op::ReadUndeliveredMail::new())).await?.body)
    }

    /// Sends those of one cause again.
    pub async fn resend_undelivered_mail(&self, cause: &str) -> Result<MailResent, Error> {
        Ok(self.execute(Call::new(op::ResendUndeliveredMail::new(cause))).await?.body)
    }

    /// Reports email addresses that bounced, or whose owners complained.
    pub async fn report_bounces(&self, report: &ReportBounces) -> Result<BouncesReported, Error> {
        Ok(self.execute(Call::new(op::ReportBounces::new(report.clone())).idempotent()).await?.body)
    }

    /// Lets a creator invite people again after too many bounces. Refused with `not_found` if they can already.
    pub async fn resume_invitations(&self, creator: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::ResumeInvitations::new(creator))).await
    }

    /// Sends a mail at once, and returns what the relay says.
    pub async fn test_mail(&self, to: &str) -> Result<MailTested, Error> {
        let call = Call::new(op::TestMail::new(TestMail { to: to.to_owned() }));
        Ok(self.with_longer_timeout(TEST_TIMEOUT).execute(call).await?.body)
    }

    /// Adds a webhook endpoint of this client's account, once for each key. The answer has its secret.
    pub async fn create_endpoint_with(
        &self,
        endpoint: &NewWebhookEndpoint,
        key: &IdempotencyKey,
    ) -> Result<Answer<WebhookEndpoint>, Error> {
        let call = Call::new(op::CreateWebhookEndpoint::new(endpoint.clone())).with_new_key(key);
        self.execute(call).await
    }
}

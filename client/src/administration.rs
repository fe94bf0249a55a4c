//! The state of the cluster and its administration. Use [`Client::at`] to ask one node.

use std::time::Duration;

use livedrop_proto::rest::List;
use livedrop_proto::rest::accounts::{Account, NewEmail, Role};
use livedrop_proto::rest::admin::{
    AdminAccount, AdminCreateAccount, ConfirmTime, Happened, NodeStatus, ReadHash, SetPassword, SetRole, SigningKey,
    SigningKeys, StateHash, TimeConfirmed,
};
use livedrop_proto::rest::audit::{AuditRecord, ReadAudit};
use livedrop_proto::rest::cluster::Cluster;
use livedrop_proto::rest::doctor::{DoctorQuery, DoctorReport, SelfTestKeys, SelfTestReport};
use livedrop_proto::rest::health::ClusterHealth;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::now::{Now, NowQuery, RecentErrors};
use livedrop_proto::rest::operations as op;

use crate::request::Call;
use crate::{Answer, Client, Error, IdempotencyKey, Policy};

/// All methods except [`Client::cluster`] and [`Client::cluster_health`] are for operators: others are refused with
/// `forbidden`, and unknown accounts with `not_found`.
impl Client {
    /// One page of all accounts, oldest first.
    pub async fn accounts(&self, page: &Page) -> Result<List<AdminAccount>, Error> {
        Ok(self.execute(Call::new(op::ListAccounts::new().with_query(page.clone()))).await?.body)
    }

    pub async fn account(&self, id: &str) -> Result<AdminAccount, Error> {
        Ok(self.execute(Call::new(op::ReadAnyAccount::new(id))).await?.body)
    }

    /// Sets an account's role, and ends its sessions if the role has changed.
    pub async fn set_role(&self, id: &str, role: Role) -> Result<AdminAccount, Error> {
        Ok(self.execute(Call::new(op::SetRole::new(id, SetRole { role }))).await?.body)
    }

    /// Sets an account's password and ends its sessions. Refused with `weak_password`.
    pub async fn set_password(&self, id: &str, password: &str) -> Result<(), Error> {
        let body = SetPassword { password: password.to_owned() };
        self.execute_no_content(Call::new(op::SetPassword::new(id, body))).await
    }

    /// Replaces an account's unconfirmed email address, ends its sessions and sends its receipts again.
    pub async fn correct_email_of(&self, id: &str, email: &str) -> Result<AdminAccount, Error> {
        let body = NewEmail { email: email.to_owned() };
        Ok(self.execute(Call::new(op::CorrectAnyEmail::new(id, body))).await?.body)
    }

    /// Ends all sessions of an account.
    pub async fn sign_out_account(&self, id: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::SignOutAccount::new(id))).await
    }

    /// Disables or enables an account. A disabled account cannot sign in or do anything else.
    pub async fn set_disabled(&self, id: &str, disabled: bool) -> Result<AdminAccount, Error> {
        let call =
            if disabled { Call::new(op::DisableAccount::new(id)) } else { Call::new(op::EnableAccount::new(id)) };
        Ok(self.execute(call.idempotent()).await?.body)
    }

    /// Closes an account for good, as its owner can with [`Client::close_account`]. Refused with `wrong_status` while it
    /// has drops to end or parcels to send.
    pub async fn close_any_account(&self, id: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::CloseAnyAccount::new(id))).await
    }

    /// Switches the second factor of an account off, as when its owner has lost it. Passkeys stay.
    pub async fn remove_second_factor_of(&self, account_id: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::RemoveAnySecondFactor::new(account_id))).await
    }

    /// The valid signing keys.
    pub async fn keys(&self) -> Result<SigningKeys, Error> {
        Ok(self.execute(Call::new(op::ListSigningKeys::new())).await?.body)
    }

    /// Adds a key, which signs from now on. Refused with `too_many_keys`.
    pub async fn rotate_key(&self) -> Result<SigningKey, Error> {
        let key = IdempotencyKey::random();
        let call = Call::new(op::RotateSigningKey::new()).with_new_key(&key);
        Ok(self.execute(call).await?.body)
    }

    /// Revokes a key at once, and with it every token that it signed.
    pub async fn revoke_key(&self, id: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::RevokeSigningKey::new(id))).await
    }

    /// Confirms that the nodes' clocks are right, by the current `time` on another one. Refused with `invalid_request`
    /// if they differ.
    pub async fn confirm_time(&self, time: &str) -> Result<TimeConfirmed, Error> {
        Ok(self.execute(Call::new(op::ConfirmTime::new(ConfirmTime::new(time)))).await?.body)
    }

    /// Ends the warning of [`doctor`](Self::doctor) about the last restore or recovery.
    pub async fn dismiss_restore_notice(&self) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::DismissRestoreNotice::new())).await
    }

    /// Has the leader order a new certificate for the public ports. [`doctor`](Self::doctor) shows the outcome.
    pub async fn renew_certificate(&self) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::RenewCertificate::new())).await
    }

    /// Has the leader replace the certificates of the public ports and the account at their CA, and revoke the old ones.
    pub async fn revoke_certificates(&self) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::RevokeCertificates::new())).await
    }

    /// Starts or stops draining the node that answers: a draining node reports that it is not ready.
    pub async fn drain(&self, draining: bool) -> Result<(), Error> {
        let call = if draining { Call::new(op::BeginDrain::new()) } else { Call::new(op::EndDrain::new()) };
        self.execute_no_content(call).await
    }

    /// What the whole cluster is doing now, as the responding node knows it.
    pub async fn now(&self, query: NowQuery) -> Result<Now, Error> {
        Ok(self.execute(Call::new(op::ReadNow::new().with_query(query))).await?.body)
    }

    /// The errors of the last day on all nodes, by their cause.
    pub async fn recent_errors(&self) -> Result<RecentErrors, Error> {
        Ok(self.execute(Call::new(op::ListErrors::new())).await?.body)
    }

    /// The trace of a request that failed, was slow or was sampled, from all nodes. It also takes the id of an order, an
    /// email or a webhook's event, and an order's reference. Refused with `not_found` when no node has one.
    pub async fn happened(&self, request_id: &str) -> Result<Happened, Error> {
        Ok(self.execute(Call::new(op::TraceRequest::new(request_id))).await?.body)
    }

    /// One page of the audit trail, oldest record first.
    pub async fn audit(&self, query: &ReadAudit) -> Result<List<AuditRecord>, Error> {
        Ok(self.execute(Call::new(op::ListAuditRecords::new().with_query(query.clone()))).await?.body)
    }

    /// The cluster, as the responding node sees it. Needs no token.
    pub async fn cluster(&self) -> Result<Cluster, Error> {
        Ok(self.cluster_answer().await?.body)
    }

    /// The health of all nodes, as the responding node sees it. Needs no token. Nodes before version 0.3.0 respond with
    /// `not_found`.
    pub async fn cluster_health(&self) -> Result<ClusterHealth, Error> {
        Ok(self.execute(Call::new(op::ReadClusterHealth::new())).await?.body)
    }

    /// As [`Client::cluster`], with the id of the responding node.
    pub(crate) async fn cluster_answer(&self) -> Result<Answer<Cluster>, Error> {
        self.execute(Call::new(op::ReadCluster::new())).await
    }

    /// The id of the responding node, and the checks of its readiness that it fails, each as "name: why". A node that
    /// has no room to start does not say its id. Needs no token.
    pub(crate) async fn failing_checks(&self) -> Result<(Option<String>, Vec<String>), Error> {
        let answer = self.text(Call::new(op::CheckReadiness::new())).await?;
        let failing = answer.body.lines().filter_map(|line| line.strip_prefix("[-]"));
        Ok((answer.node, failing.map(|line| line.replacen(" failed: ", ": ", 1)).collect()))
    }

    /// The metrics of the responding node, in the text format of Prometheus. Needs no token.
    pub(crate) async fn metrics(&self) -> Result<String, Error> {
        Ok(self.text(Call::new(op::ReadMetrics::new())).await?.body)
    }

    /// The status of the responding node.
    pub async fn node_status(&self) -> Result<NodeStatus, Error> {
        Ok(self.execute(Call::new(op::ReadNodeStatus::new())).await?.body)
    }

    /// Has the responding node check the shop's setup. Nodes before version 0.3.0 respond with `not_found`.
    pub async fn doctor(&self, query: &DoctorQuery) -> Result<DoctorReport, Error> {
        let client = self.with_longer_timeout(Duration::from_secs(20));
        Ok(client.execute(Call::new(op::ReadDoctorReport::new().with_query(query.clone()))).await?.body)
    }

    /// Has the responding node try payments in Stripe's test mode. It is not retried.
    pub async fn payments_self_test(&self, keys: &SelfTestKeys) -> Result<SelfTestReport, Error> {
        let client = self.with_longer_timeout(Duration::from_secs(300)).with_policy(Policy::never());
        Ok(client.execute(Call::new(op::RunPaymentsSelfTest::new(keys.clone()))).await?.body)
    }

    /// The state hash of the responding node, at a log index or at what it has applied.
    pub async fn state_hash(&self, index: Option<u64>) -> Result<StateHash, Error> {
        Ok(self.execute(Call::new(op::ReadStateHash::new().with_query(ReadHash { index }))).await?.body)
    }

    /// Creates an account with any role.
    pub async fn create_any_account(&self, account: &AdminCreateAccount) -> Result<Account, Error> {
        let key = IdempotencyKey::random();
        let call = Call::new(op::CreateAnyAccount::new(account.clone())).with_new_key(&key);
        Ok(self.execute(call).await?.body)
    }
}

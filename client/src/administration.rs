//! The state of the cluster and its administration. Use [`Client::at`] to ask one node.

use http::Method;
use livedrop_proto::rest::List;
use livedrop_proto::rest::accounts::{Account, Role};
use livedrop_proto::rest::admin::{
    AdminAccount, AdminCreateAccount, Happened, NodeStatus, SetPassword, SetRole, SigningKey, SigningKeys, StateHash,
};
use livedrop_proto::rest::audit::{AuditRecord, ReadAudit};
use livedrop_proto::rest::cluster::Cluster;
use livedrop_proto::rest::health::ClusterHealth;
use livedrop_proto::rest::list::Page;

use crate::request::{Request, segment};
use crate::{Answer, Client, Error, IdempotencyKey};

/// All methods except [`Client::cluster`] and [`Client::cluster_health`] are for operators: others are refused with
/// `forbidden`, and unknown accounts with `not_found`.
impl Client {
    /// One page of all accounts, oldest first.
    pub async fn accounts(&self, page: &Page) -> Result<List<AdminAccount>, Error> {
        let call = Request::get("/v1/admin/accounts").with_page(page.limit, page.cursor.as_ref(), page.consistency);
        Ok(self.execute(call).await?.body)
    }

    pub async fn account(&self, id: &str) -> Result<AdminAccount, Error> {
        Ok(self.execute(Request::get(path(id, ""))).await?.body)
    }

    /// Sets an account's role, and ends its sessions if the role has changed.
    pub async fn set_role(&self, id: &str, role: Role) -> Result<AdminAccount, Error> {
        let call = Request::new(Method::PUT, path(id, "/role")).with_body(&SetRole { role });
        Ok(self.execute(call).await?.body)
    }

    /// Sets an account's password and ends its sessions. Refused with `weak_password`.
    pub async fn set_password(&self, id: &str, password: &str) -> Result<(), Error> {
        let body = SetPassword { password: password.to_owned() };
        self.execute_no_content(Request::new(Method::PUT, path(id, "/password")).with_body(&body)).await
    }

    /// Ends all sessions of an account.
    pub async fn sign_out_account(&self, id: &str) -> Result<(), Error> {
        self.execute_no_content(Request::new(Method::DELETE, path(id, "/sessions"))).await
    }

    /// Disables or enables an account. A disabled account cannot sign in or do anything else.
    pub async fn set_disabled(&self, id: &str, disabled: bool) -> Result<AdminAccount, Error> {
        let verb = if disabled { "/disable" } else { "/enable" };
        Ok(self.execute(Request { idempotent: true, ..Request::new(Method::POST, path(id, verb)) }).await?.body)
    }

    /// Closes an account for good, as its owner can with [`Client::close_account`]. Refused with `wrong_status` while it
    /// has drops to end or parcels to send.
    pub async fn close_any_account(&self, id: &str) -> Result<(), Error> {
        self.execute_no_content(Request::new(Method::DELETE, path(id, ""))).await
    }

    /// Switches the second factor of an account off, as when its owner has lost it. Passkeys stay.
    pub async fn remove_second_factor_of(&self, account_id: &str) -> Result<(), Error> {
        self.execute_no_content(Request::new(Method::DELETE, path(account_id, "/second_factor"))).await
    }

    /// The valid signing keys.
    pub async fn keys(&self) -> Result<SigningKeys, Error> {
        Ok(self.execute(Request::get("/v1/admin/keys")).await?.body)
    }

    /// Adds a key, which signs from now on. Refused with `too_many_keys`.
    pub async fn rotate_key(&self) -> Result<SigningKey, Error> {
        Ok(self
            .execute(Request::new(Method::POST, "/v1/admin/keys").with_new_key(&IdempotencyKey::random()))
            .await?
            .body)
    }

    /// Revokes a key at once, and with it every token that it signed.
    pub async fn revoke_key(&self, id: &str) -> Result<(), Error> {
        self.execute_no_content(Request::new(Method::DELETE, format!("/v1/admin/keys/{}", segment(id)))).await
    }

    /// Starts or stops draining the node that answers: a draining node reports that it is not ready.
    pub async fn drain(&self, draining: bool) -> Result<(), Error> {
        let method = if draining { Method::PUT } else { Method::DELETE };
        self.execute_no_content(Request::new(method, "/v1/admin/drain")).await
    }

    /// The trace of a request that failed, was slow or was sampled, from all nodes. Refused with `not_found` when no
    /// node has one.
    pub async fn happened(&self, request_id: &str) -> Result<Happened, Error> {
        Ok(self.execute(Request::get(format!("/v1/admin/errors/{}", segment(request_id)))).await?.body)
    }

    /// One page of the audit trail, oldest record first.
    pub async fn audit(&self, query: &ReadAudit) -> Result<List<AuditRecord>, Error> {
        let call = Request::get("/v1/admin/audit")
            .with_page(query.limit, query.cursor.as_ref(), query.consistency)
            .with_query("after", query.after)
            .with_query("actor", query.actor.as_ref())
            .with_query("subject", query.subject.as_ref());
        Ok(self.execute(call).await?.body)
    }

    /// The cluster, as the responding node sees it. Needs no token.
    pub async fn cluster(&self) -> Result<Cluster, Error> {
        Ok(self.cluster_answer().await?.body)
    }

    /// The health of all nodes, as the responding node sees it. Needs no token. Nodes before version 0.3.0 respond with
    /// `not_found`.
    pub async fn cluster_health(&self) -> Result<ClusterHealth, Error> {
        Ok(self.execute(Request::get("/v1/cluster/health")).await?.body)
    }

    /// As [`Client::cluster`], with the id of the responding node.
    pub(crate) async fn cluster_answer(&self) -> Result<Answer<Cluster>, Error> {
        self.execute(Request::get("/v1/cluster")).await
    }

    /// The id of the responding node, and the checks of its readiness that it fails, each as "name: why". A node that
    /// has no room to start does not say its id. Needs no token.
    pub(crate) async fn failing_checks(&self) -> Result<(Option<String>, Vec<String>), Error> {
        let answer = self.text("/readyz").await?;
        let failing = answer.body.lines().filter_map(|line| line.strip_prefix("[-]"));
        Ok((answer.node, failing.map(|line| line.replacen(" failed: ", ": ", 1)).collect()))
    }

    /// The status of the responding node.
    pub async fn node_status(&self) -> Result<NodeStatus, Error> {
        Ok(self.execute(Request::get("/v1/admin/status")).await?.body)
    }

    /// The state hash of the responding node, at a log index or at what it has applied.
    pub async fn state_hash(&self, index: Option<u64>) -> Result<StateHash, Error> {
        Ok(self.execute(Request::get("/v1/admin/hash").with_query("index", index)).await?.body)
    }

    /// Creates an account with any role.
    pub async fn create_any_account(&self, account: &AdminCreateAccount) -> Result<Account, Error> {
        Ok(self
            .execute(Request::post("/v1/admin/accounts", account).with_new_key(&IdempotencyKey::random()))
            .await?
            .body)
    }
}

fn path(id: &str, verb: &str) -> String {
    format!("/v1/admin/accounts/{}{verb}", segment(id))
}

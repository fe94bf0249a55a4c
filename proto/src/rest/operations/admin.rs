//! Administration, for operators.

use crate::rest::list::Page;
use crate::rest::{List, accounts, admin, audit, events, follows, messaging, payments};

operations! {
    /// Read the status of this node.
    ReadNodeStatus {
        GET "/v1/admin/status",
        response: admin::NodeStatus,
    }

    /// Read the state hash at a log index.
    ReadStateHash {
        GET "/v1/admin/hash",
        query: admin::ReadHash,
        response: admin::StateHash,
    }

    /// Drain this node.
    BeginDrain {
        PUT "/v1/admin/drain",
        response: (),
    }

    /// End the drain of this node.
    EndDrain {
        DELETE "/v1/admin/drain",
        response: (),
    }

    /// Trace a request.
    TraceRequest(request_id) {
        GET "/v1/admin/errors/{request_id}",
        response: admin::Happened,
    }

    /// Create an account with any role.
    CreateAnyAccount {
        POST "/v1/admin/accounts",
        body: admin::AdminCreateAccount,
        response: accounts::Account,
    }

    /// List all accounts, oldest first.
    ListAccounts {
        GET "/v1/admin/accounts",
        query: Page,
        extra_query: crate::rest::sellers::WithEmail,
        response: List<admin::AdminAccount>,
    }

    /// Read an account.
    ReadAnyAccount(id) {
        GET "/v1/admin/accounts/{id}",
        response: admin::AdminAccount,
    }

    /// Change the role of an account.
    SetRole(id) {
        PUT "/v1/admin/accounts/{id}/role",
        body: admin::SetRole,
        response: admin::AdminAccount,
    }

    /// Set a new password and close all sessions of an account.
    SetPassword(id) {
        PUT "/v1/admin/accounts/{id}/password",
        body: admin::SetPassword,
        response: (),
    }

    /// Turn off two-factor authentication of an account.
    RemoveAnySecondFactor(id) {
        DELETE "/v1/admin/accounts/{id}/second_factor",
        response: (),
    }

    /// Close all sessions of an account.
    SignOutAccount(id) {
        DELETE "/v1/admin/accounts/{id}/sessions",
        response: (),
    }

    /// Disable an account.
    DisableAccount(id) {
        POST "/v1/admin/accounts/{id}/disable",
        response: admin::AdminAccount,
    }

    /// Enable a disabled account.
    EnableAccount(id) {
        POST "/v1/admin/accounts/{id}/enable",
        response: admin::AdminAccount,
    }

    /// Close an account, as its owner can.
    CloseAnyAccount(id) {
        DELETE "/v1/admin/accounts/{id}",
        response: (),
    }

    /// List the audit trail, oldest record first.
    ListAuditRecords {
        GET "/v1/admin/audit",
        query: audit::ReadAudit,
        response: List<audit::AuditRecord>,
    }

    /// Import accounts.
    ImportAccounts {
        POST "/v1/admin/accounts/import",
        query: admin::ImportedFrom,
        body: admin::ImportAccounts,
        response: admin::ImportedAccounts,
    }

    /// Import followers of a creator.
    ImportFollowers {
        POST "/v1/admin/followers",
        body: follows::ImportFollowers,
        response: follows::ImportedFollowers,
    }

    /// List the valid signing keys.
    ListSigningKeys {
        GET "/v1/admin/keys",
        response: admin::SigningKeys,
    }

    /// Rotate the signing key.
    RotateSigningKey {
        POST "/v1/admin/keys",
        response: admin::SigningKey,
    }

    /// Revoke a signing key.
    RevokeSigningKey(id) {
        DELETE "/v1/admin/keys/{id}",
        response: (),
    }

    /// List the mails to single people, newest first.
    ListMail {
        GET "/v1/admin/mail",
        query: messaging::ListMail,
        response: List<messaging::AdminMail>,
    }

    /// Send a mail again.
    ResendMail(id) {
        POST "/v1/admin/mail/{id}/resend",
        response: messaging::AdminMail,
    }

    /// Report bounces and spam complaints.
    ReportBounces {
        POST "/v1/admin/mail/bounces",
        body: crate::rest::bounces::ReportBounces,
        response: crate::rest::bounces::BouncesReported,
    }

    /// Resume the invitations of a creator.
    ResumeInvitations(id) {
        DELETE "/v1/admin/creators/{id}/invitation_stop",
        response: (),
    }

    /// Send a test mail.
    TestMail {
        POST "/v1/admin/mail/test",
        body: messaging::TestMail,
        response: messaging::MailTested,
    }

    /// List the members of the cluster.
    ListNodes {
        GET "/v1/admin/nodes",
        response: admin::Nodes,
    }

    /// Transfer leadership to a node.
    TransferLeadership(id) {
        POST "/v1/admin/nodes/{id}/lead",
        response: admin::Changed,
    }

    /// Promote a learner to a voter.
    PromoteNode(id) {
        POST "/v1/admin/nodes/{id}/promote",
        response: admin::Changed,
    }

    /// List all public events, oldest first.
    ListEvents {
        GET "/v1/admin/events",
        query: events::ListEvents,
        response: events::Events,
    }

    /// List all payments, oldest order first.
    ListPayments {
        GET "/v1/admin/payments",
        query: Page,
        response: List<payments::PaymentLine>,
    }

    /// List the ledger of the sandbox gateway, oldest entry first.
    ListSandboxLedger {
        GET "/v1/admin/payments/ledger",
        query: Page,
        response: List<payments::Movement>,
    }

    /// List the charges at Stripe, newest first, each compared with the shop's payments.
    ListGatewayCharges {
        GET "/v1/admin/payments/charges",
        query: payments::ListCharges,
        response: List<payments::GatewayCharge>,
    }
}

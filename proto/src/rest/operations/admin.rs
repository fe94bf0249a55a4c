//! Administration, for operators.

use crate::rest::list::Page;
use crate::rest::{List, accounts, admin, audit, events, follows, messaging, now, payments};

operations! {
    /// Read the status of this node.
    ReadNodeStatus {
        GET "/v1/admin/status",
        tag: "operations",
        operation_id: "status",
        response: admin::NodeStatus,
        200: "The node.",
    }

    /// Read the state hash at a log index.
    ///
    /// It is the same on every node.
    ReadStateHash {
        GET "/v1/admin/hash",
        tag: "operations",
        operation_id: "hash",
        query: admin::ReadHash,
        response: admin::StateHash,
        200: "The hash.",
    }

    /// Drain this node.
    ///
    /// `/readyz` reports it as not ready, and it hands over leadership. It still serves requests. A restart ends the drain.
    BeginDrain {
        PUT "/v1/admin/drain",
        tag: "operations",
        operation_id: "begin",
        response: (),
        204: "The node reports that it is not ready.",
    }

    /// End the drain of this node.
    EndDrain {
        DELETE "/v1/admin/drain",
        tag: "operations",
        operation_id: "end",
        response: (),
        204: "The node is ready again.",
    }

    /// Read what the whole cluster is doing now.
    ///
    /// Purchases, the load of each service, and the state of each node, for up to an hour. The node responds from its
    /// memory, and asks no other. While it reaches no majority and so cannot renew a session, this operation and those
    /// for errors and the list of nodes also accept an operator's refresh token.
    ReadNow {
        GET "/v1/admin/now",
        tag: "operations",
        query: now::NowQuery,
        response: now::Now,
        200: "The figures.",
    }

    /// List recent errors by their cause.
    ListErrors {
        GET "/v1/admin/errors",
        tag: "operations",
        response: now::RecentErrors,
        200: "The causes.",
    }

    /// Trace a request.
    ///
    /// Collects what all nodes have recorded of a request that failed, was slow or is traced, and follows it to its payment,
    /// emails and webhooks. Each node keeps the last few thousand records, and none after a restart. Entries whose names
    /// begin with `stored` come from the replicated state, and stand at the time of their last change.
    TraceRequest(request_id: "The id of a request, an order, an email or a webhook's event, or an order's reference.") {
        GET "/v1/admin/errors/{request_id}",
        tag: "operations",
        response: admin::Happened,
        200: "The records of the request.",
    }

    /// Create an account with any role.
    CreateAnyAccount {
        POST "/v1/admin/accounts",
        tag: "operations",
        body: admin::AdminCreateAccount,
        response: accounts::Account,
        201: "The account.",
    }

    /// List all accounts, oldest first.
    ListAccounts {
        GET "/v1/admin/accounts",
        tag: "operations",
        operation_id: "list",
        query: admin::ListAccounts,
        response: List<admin::AdminAccount>,
        200: "A page.",
    }

    /// Read an account.
    ReadAnyAccount(id: "`usr_…`") {
        GET "/v1/admin/accounts/{id}",
        tag: "operations",
        operation_id: "read",
        response: admin::AdminAccount,
        200: "The account.",
    }

    /// Change the role of an account.
    ///
    /// Closes its sessions, unless it has the role already. A creator who loses the role is taken down until it gets it back.
    SetRole(id: "`usr_…`") {
        PUT "/v1/admin/accounts/{id}/role",
        tag: "operations",
        body: admin::SetRole,
        response: admin::AdminAccount,
        200: "The changed account.",
    }

    /// Set a new password and close all sessions of an account.
    SetPassword(id: "`usr_…`") {
        PUT "/v1/admin/accounts/{id}/password",
        tag: "operations",
        body: admin::SetPassword,
        response: (),
        204: "Changed.",
    }

    /// Correct the mistyped email address of an account.
    ///
    /// For a guest who got no receipt and has lost the session. The address must not be confirmed yet. All sessions are
    /// closed, and the newest receipts are sent to the new address, whose owner can then sign in.
    CorrectAnyEmail(id: "`usr_…`") {
        PUT "/v1/admin/accounts/{id}/unconfirmed_email",
        tag: "operations",
        body: accounts::NewEmail,
        response: admin::AdminAccount,
        200: "The changed account.",
    }

    /// Turn off two-factor authentication for an account.
    ///
    /// For owners who have lost their second factor. The authenticator app is removed, and passkeys stay. The owner is
    /// notified by email.
    RemoveAnySecondFactor(id: "`usr_…`") {
        DELETE "/v1/admin/accounts/{id}/second_factor",
        tag: "operations",
        response: (),
        204: "A password signs in.",
    }

    /// Close all sessions of an account.
    SignOutAccount(id: "`usr_…`") {
        DELETE "/v1/admin/accounts/{id}/sessions",
        tag: "operations",
        operation_id: "sign_out",
        response: (),
        204: "Signed out everywhere.",
    }

    /// Disable an account.
    ///
    /// It can no longer sign in or do anything. Its unpaid orders are cancelled; paid ones stay. A creator is taken down
    /// until it is enabled again.
    DisableAccount(id: "`usr_…`") {
        POST "/v1/admin/accounts/{id}/disable",
        repeat: Safe,
        tag: "operations",
        operation_id: "disable",
        response: admin::AdminAccount,
        200: "The changed account.",
    }

    /// Enable a disabled account.
    EnableAccount(id: "`usr_…`") {
        POST "/v1/admin/accounts/{id}/enable",
        repeat: Safe,
        tag: "operations",
        operation_id: "enable",
        response: admin::AdminAccount,
        200: "The changed account.",
    }

    /// Close an account on its owner's behalf.
    ///
    /// The account stays in the list, without personal data, because orders refer to it.
    CloseAnyAccount(id: "`usr_…`") {
        DELETE "/v1/admin/accounts/{id}",
        tag: "operations",
        response: (),
        204: "The account is closed.",
    }

    /// List the audit trail.
    ///
    /// Orders are not included; each order has its buyer and time.
    ListAuditRecords {
        GET "/v1/admin/audit",
        tag: "operations",
        query: audit::ReadAudit,
        response: List<audit::AuditRecord>,
        200: "A page.",
    }

    /// Import accounts.
    ///
    /// Accounts whose id or email address exists are skipped, so an import can be repeated.
    ImportAccounts {
        POST "/v1/admin/accounts/import",
        tag: "operations",
        operation_id: "accounts",
        query: admin::ImportedFrom,
        body: admin::ImportAccounts,
        response: admin::ImportedAccounts,
        200: "The number of imported and skipped entries.",
    }

    /// Import followers of a creator.
    ///
    /// Existing followers are skipped, so an import can be repeated.
    ImportFollowers {
        POST "/v1/admin/followers",
        tag: "operations",
        operation_id: "followers",
        body: follows::ImportFollowers,
        response: follows::ImportedFollowers,
        200: "The number of imported and skipped entries.",
    }

    /// List the valid signing keys.
    ListSigningKeys {
        GET "/v1/admin/keys",
        tag: "operations",
        response: admin::SigningKeys,
        200: "The keys, without private parts.",
    }

    /// Rotate the signing key.
    ///
    /// The previous key stays valid until its last token has expired.
    RotateSigningKey {
        POST "/v1/admin/keys",
        tag: "operations",
        operation_id: "rotate",
        response: admin::SigningKey,
        201: "The new signing key.",
    }

    /// Revoke a signing key.
    ///
    /// All tokens signed with it are rejected on every node from now on. Clients have to refresh them.
    ///
    /// The id `statements` replaces the key of `GET /v1/statement_key`. Earlier statements and unused links to confirm an
    /// email address become invalid.
    RevokeSigningKey(id: "The `kid`.") {
        DELETE "/v1/admin/keys/{id}",
        tag: "operations",
        operation_id: "revoke",
        response: (),
        204: "The key was revoked. If it was the signing key, it was replaced.",
    }

    /// List emails to individual recipients, newest first.
    ///
    /// They are kept for thirty days, without their content. Emails to all followers of a creator are only counted.
    ListMail {
        GET "/v1/admin/mail",
        tag: "operations",
        query: messaging::ListMail,
        response: List<messaging::AdminMail>,
        200: "A page.",
    }

    /// Resend an email.
    ///
    /// For one that has not arrived. It keeps its id, so that an email client can recognize a duplicate. A block of its
    /// recipient's address is lifted.
    ResendMail(id: "`msg_…`") {
        POST "/v1/admin/mail/{id}/resend",
        repeat: Unsafe,
        tag: "operations",
        response: messaging::AdminMail,
        202: "The email, which will be sent in a moment.",
    }

    /// List the emails that have not arrived, by cause.
    ReadUndeliveredMail {
        GET "/v1/admin/mail/undelivered",
        tag: "operations",
        response: messaging::UndeliveredMail,
        200: "Each cause, with its newest emails.",
    }

    /// Resend all emails that have not arrived for one cause.
    ///
    /// Blocks of their recipients' addresses are lifted. Of many thousands, repeat it until `count` is 0.
    ResendUndeliveredMail(cause: "The `id` of a cause.") {
        POST "/v1/admin/mail/undelivered/{cause}/resend",
        repeat: Unsafe,
        tag: "operations",
        response: messaging::MailResent,
        202: "They will be sent in a moment.",
    }

    /// Report bounces and spam complaints.
    ///
    /// Hosted relays report these after they have accepted an email. Nobody is invited at these email addresses again.
    /// After a bounce an account gets only the emails that it asks for, and after a complaint no openings and reminders.
    /// Too many stop the invitations of the creator who caused them. The request can be repeated.
    ReportBounces {
        POST "/v1/admin/mail/bounces",
        repeat: Safe,
        tag: "operations",
        body: crate::rest::bounces::ReportBounces,
        response: crate::rest::bounces::BouncesReported,
        200: "What the report has changed.",
    }

    /// Resume the invitations and messages of a creator.
    ///
    /// Bounces and complaints are counted anew. People whose invitation was not sent can be invited again.
    ResumeInvitations(id: "`usr_…`") {
        DELETE "/v1/admin/creators/{id}/invitation_stop",
        tag: "operations",
        response: (),
        204: "The creator can invite people and write to them again.",
    }

    /// Send a test email.
    ///
    /// Waits for the relay's response. The email is not listed.
    TestMail {
        POST "/v1/admin/mail/test",
        repeat: Unsafe,
        tag: "operations",
        body: messaging::TestMail,
        response: messaging::MailTested,
        200: "The relay's response.",
    }

    /// Confirm that the nodes' clocks are right.
    ///
    /// Deletions that wait after a jump of the time follow at once. If the cluster has followed a clock that was ahead,
    /// its time is set back and the signing key is rotated.
    ConfirmTime {
        POST "/v1/admin/clock",
        repeat: Unsafe,
        tag: "operations",
        body: admin::ConfirmTime,
        response: admin::TimeConfirmed,
        200: "The confirmation is recorded.",
    }

    /// Dismiss the notice of the last restore or recovery.
    ///
    /// The check `restore` of `GET /v1/admin/doctor` warns until then.
    DismissRestoreNotice {
        DELETE "/v1/admin/restore_notice",
        tag: "operations",
        response: (),
        204: "There is no notice now.",
    }

    /// Order a new certificate for the public ports.
    ///
    /// The leader begins at once, unless the CA has asked for a pause. The check `renewal` of `GET /v1/admin/doctor` shows
    /// the outcome. The current certificate stays in use until there is a new one.
    RenewCertificate {
        POST "/v1/admin/certificate/renew",
        repeat: Unsafe,
        tag: "operations",
        response: (),
        204: "The request is recorded.",
    }

    /// Replace and revoke the certificates of the public ports.
    ///
    /// For when a stranger may have a node's disk. The leader deactivates the shop's account at the CA, orders new
    /// certificates with a new account, and revokes each old one once it is replaced. The check `renewal` of
    /// `GET /v1/admin/doctor` shows what is left to do.
    RevokeCertificates {
        POST "/v1/admin/certificate/revoke",
        repeat: Unsafe,
        tag: "operations",
        response: (),
        204: "The request is recorded.",
    }

    /// List the members of the cluster.
    ///
    /// Their state is from the last poll, about a second old.
    ListNodes {
        GET "/v1/admin/nodes",
        tag: "operations",
        response: admin::Nodes,
        200: "The members.",
    }

    /// Transfer leadership to a node.
    ///
    /// It must be a voter and up to date. Has no effect if it leads already.
    TransferLeadership(id: "The node's id." like "2") {
        POST "/v1/admin/nodes/{id}/lead",
        repeat: Unsafe,
        tag: "operations",
        operation_id: "lead",
        response: admin::Changed,
        200: "It leads.",
    }

    /// Promote a learner to a voter.
    ///
    /// Has no effect if it votes already.
    PromoteNode(id: "The node's id." like "4") {
        POST "/v1/admin/nodes/{id}/promote",
        repeat: Unsafe,
        tag: "operations",
        operation_id: "promote",
        response: admin::Changed,
        200: "It votes.",
    }

    /// List all public events, oldest first.
    ///
    /// As far as this node has applied them.
    ListEvents {
        GET "/v1/admin/events",
        tag: "operations",
        query: events::ListEvents,
        response: events::Events,
        200: "A page.",
    }

    /// List all payments, oldest order first.
    ///
    /// Payments of the sandbox gateway include the sums in its ledger.
    ListPayments {
        GET "/v1/admin/payments",
        tag: "operations",
        query: Page,
        response: List<payments::PaymentLine>,
        200: "A page.",
    }

    /// List the ledger of the sandbox gateway, oldest entry first.
    ListSandboxLedger {
        GET "/v1/admin/payments/ledger",
        tag: "operations",
        operation_id: "ledger",
        query: Page,
        response: List<payments::Movement>,
        200: "A page.",
    }

    /// List the charges at Stripe, newest first, each compared with the shop's payments.
    ///
    /// Each page is one request to Stripe, and leaves out the payments that were not charged. So a page can be short or empty
    /// although more follow.
    ListGatewayCharges {
        GET "/v1/admin/payments/charges",
        tag: "operations",
        query: payments::ListCharges,
        response: List<payments::GatewayCharge>,
        200: "A page.",
    }
}

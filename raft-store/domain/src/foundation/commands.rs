//! The messages of the state machine: commands, replies, rejections and events, with one variant per module. Numbers
//! are never reused.

use minicbor::{Decode, Encode};

use crate::books::{connect, earnings, journal, payments, sandbox};
use crate::catalogue::{pictures, products, shelf};
use crate::foundation::tick;
use crate::notifying::{cdn, creator_messages, messaging, notifications, webhooks};
use crate::operating::{backups, https, members};
use crate::people::{accounts, follows, handles, profiles, reports, seller_details, sellers};
use crate::selling::{discounts, draws, drop_defaults, drops, orders, shipping, waitlist, withdrawals};
use crate::{AccountId, ApiKeyId};

/// A request: a command with its context. Encoded once, by the node that took it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Request {
    /// Identifies the request in the logs of all nodes.
    #[n(0)]
    pub request_id: String,
    #[n(1)]
    pub idempotency: Option<Idempotency>,
    #[n(2)]
    pub command: Command,
    /// The requesting operator, if the command does not name its requester.
    #[n(3)]
    pub operator: Option<OperatorIdentity>,
    /// The seller's API key that ships or hands over orders by this command.
    #[n(4)]
    pub api_key: Option<ApiKeyId>,
}

impl Request {
    /// Without an idempotency key, and not by an operator.
    pub fn new(request_id: impl Into<String>, command: impl Into<Command>) -> Self {
        Request {
            request_id: request_id.into(),
            idempotency: None,
            command: command.into(),
            operator: None,
            api_key: None,
        }
    }
}

/// The identity of an operator. Not an enum: an older version would decode an unknown variant as `None`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct OperatorIdentity {
    /// Absent for an operator with the node's own token or a certificate.
    #[n(0)]
    pub account: Option<AccountId>,
    /// The name in the client certificate.
    #[n(1)]
    pub certificate: Option<String>,
}

impl OperatorIdentity {
    pub fn account(id: AccountId) -> Self {
        OperatorIdentity { account: Some(id), certificate: None }
    }

    /// An operator with the operator token of a node.
    pub fn token() -> Self {
        OperatorIdentity::default()
    }

    pub fn certificate(name: impl Into<String>) -> Self {
        OperatorIdentity { account: None, certificate: Some(name.into()) }
    }
}

/// The id of an encoded [`Request`], if it is valid.
pub fn request_id_of(request: &[u8]) -> Option<&str> {
    #[derive(Decode)]
    struct RequestIdOnly<'a> {
        #[b(0)]
        request_id: &'a str,
    }
    crate::storage::codec::decode::<RequestIdOnly>(request, "the id of a request")
        .ok()
        .map(|request| request.request_id)
}

/// A [`Request`] that borrows from the encoded bytes.
#[derive(Debug, Decode)]
pub(crate) struct BorrowedRequest<'a> {
    #[b(0)]
    pub request_id: &'a str,
    #[n(1)]
    pub idempotency: Option<Idempotency>,
    #[n(2)]
    pub command: Command,
    #[n(3)]
    pub operator: Option<OperatorIdentity>,
    #[n(4)]
    pub api_key: Option<ApiKeyId>,
}

/// Makes a request safe to repeat: the same account and key get the first outcome again. Follows
/// draft-ietf-httpapi-idempotency-key-header.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Idempotency {
    #[n(0)]
    pub account: AccountId,
    /// A digest of the client's key.
    #[cbor(n(1), with = "minicbor::bytes")]
    pub key_hash: [u8; 16],
    /// A digest of the request body: the same key with another body is rejected.
    #[cbor(n(2), with = "minicbor::bytes")]
    pub body_hash: [u8; 16],
}

/// A command, by module.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
#[allow(clippy::large_enum_variant, reason = "taken apart as soon as it is decoded")]
pub enum Command {
    #[n(0)]
    Scheduler(#[n(0)] tick::Tick),
    #[n(1)]
    Members(#[n(0)] members::Command),
    #[n(2)]
    Accounts(#[n(0)] accounts::Command),
    #[n(3)]
    Products(#[n(0)] products::Command),
    #[n(4)]
    Drops(#[n(0)] drops::Command),
    #[n(5)]
    Orders(#[n(0)] orders::Command),
    #[n(6)]
    Payments(#[n(0)] payments::Command),
    #[n(7)]
    Sandbox(#[n(0)] sandbox::Command),
    #[n(8)]
    Webhooks(#[n(0)] webhooks::Command),
    #[n(9)]
    Follows(#[n(0)] follows::Command),
    #[n(10)]
    Notifications(#[n(0)] notifications::Command),
    #[n(11)]
    Waitlist(#[n(0)] waitlist::Command),
    #[n(12)]
    Cdn(#[n(0)] cdn::Command),
    #[n(13)]
    Shipping(#[n(0)] shipping::Command),
    #[n(14)]
    Messaging(#[n(0)] messaging::Command),
    #[n(15)]
    Pictures(#[n(0)] pictures::Command),
    #[n(16)]
    Profiles(#[n(0)] profiles::Command),
    #[n(19)]
    Draws(#[n(0)] draws::Command),
    #[n(27)]
    Connect(#[n(0)] connect::Command),
    #[n(24)]
    SellerDetails(#[n(0)] seller_details::Command),
    #[n(25)]
    Sellers(#[n(0)] sellers::Command),
    #[n(29)]
    Reports(#[n(0)] reports::Command),
    #[n(30)]
    Withdrawals(#[n(0)] withdrawals::Command),
    #[n(28)]
    Earnings(#[n(0)] earnings::Command),
    #[n(44)]
    Handles(#[n(0)] handles::Command),
    #[n(48)]
    DropDefaults(#[n(0)] drop_defaults::Command),
    #[n(70)]
    Shelf(#[n(0)] shelf::Command),
    #[n(51)]
    Backups(#[n(0)] backups::Command),
    #[n(60)]
    Https(#[n(0)] https::Command),
    #[n(72)]
    CreatorMessages(#[n(0)] creator_messages::Command),
    #[n(74)]
    Journal(#[n(0)] journal::Command),
    #[n(80)]
    Discounts(#[n(0)] discounts::Command),
}

/// The reply to a successful command.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Scheduler(#[n(0)] tick::TickReport),
    #[n(1)]
    Members(#[n(0)] members::Reply),
    #[n(2)]
    Accounts(#[n(0)] accounts::Reply),
    #[n(3)]
    Products(#[n(0)] products::Reply),
    #[n(4)]
    Drops(#[n(0)] drops::Reply),
    #[n(5)]
    Orders(#[n(0)] orders::Reply),
    #[n(6)]
    Payments(#[n(0)] payments::Reply),
    #[n(7)]
    Sandbox(#[n(0)] sandbox::Reply),
    #[n(8)]
    Webhooks(#[n(0)] webhooks::Reply),
    #[n(9)]
    Follows(#[n(0)] follows::Reply),
    #[n(10)]
    Notifications(#[n(0)] notifications::Reply),
    #[n(11)]
    Waitlist(#[n(0)] waitlist::Reply),
    #[n(12)]
    Cdn(#[n(0)] cdn::Reply),
    #[n(13)]
    Shipping(#[n(0)] shipping::Reply),
    #[n(14)]
    Messaging(#[n(0)] messaging::Reply),
    #[n(15)]
    Pictures(#[n(0)] pictures::Reply),
    #[n(16)]
    Profiles(#[n(0)] profiles::Reply),
    #[n(19)]
    Draws(#[n(0)] draws::Reply),
    #[n(27)]
    Connect(#[n(0)] connect::Reply),
    #[n(24)]
    SellerDetails(#[n(0)] seller_details::Reply),
    #[n(25)]
    Sellers(#[n(0)] sellers::Reply),
    #[n(29)]
    Reports(#[n(0)] reports::Reply),
    #[n(30)]
    Withdrawals(#[n(0)] withdrawals::Reply),
    #[n(28)]
    Earnings(#[n(0)] earnings::Reply),
    #[n(44)]
    Handles(#[n(0)] handles::Reply),
    #[n(48)]
    DropDefaults(#[n(0)] drop_defaults::Reply),
    #[n(70)]
    Shelf(#[n(0)] shelf::Reply),
    #[n(51)]
    Backups(#[n(0)] backups::Reply),
    #[n(60)]
    Https(#[n(0)] https::Reply),
    #[n(72)]
    CreatorMessages(#[n(0)] creator_messages::Reply),
    #[n(74)]
    Journal(#[n(0)] journal::Reply),
    #[n(80)]
    Discounts(#[n(0)] discounts::Reply),
}

/// The reason why a command was rejected. It wrote nothing.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// The idempotency key was used for another request.
    #[n(0)]
    KeyReused,
    #[n(1)]
    Members(#[n(0)] members::Rejection),
    #[n(2)]
    Accounts(#[n(0)] accounts::Rejection),
    #[n(3)]
    Products(#[n(0)] products::Rejection),
    #[n(4)]
    Drops(#[n(0)] drops::Rejection),
    #[n(5)]
    Orders(#[n(0)] orders::Rejection),
    #[n(6)]
    Payments(#[n(0)] payments::Rejection),
    #[n(7)]
    Sandbox(#[n(0)] sandbox::Rejection),
    #[n(8)]
    Webhooks(#[n(0)] webhooks::Rejection),
    #[n(9)]
    Follows(#[n(0)] follows::Rejection),
    #[n(10)]
    Notifications(#[n(0)] notifications::Rejection),
    #[n(11)]
    Waitlist(#[n(0)] waitlist::Rejection),
    #[n(12)]
    Cdn(#[n(0)] cdn::Rejection),
    #[n(13)]
    Shipping(#[n(0)] shipping::Rejection),
    #[n(14)]
    Messaging(#[n(0)] messaging::Rejection),
    #[n(15)]
    Pictures(#[n(0)] pictures::Rejection),
    #[n(16)]
    Profiles(#[n(0)] profiles::Rejection),
    #[n(19)]
    Draws(#[n(0)] draws::Rejection),
    #[n(27)]
    Connect(#[n(0)] connect::Rejection),
    #[n(24)]
    SellerDetails(#[n(0)] seller_details::Rejection),
    #[n(25)]
    Sellers(#[n(0)] sellers::Rejection),
    #[n(29)]
    Reports(#[n(0)] reports::Rejection),
    #[n(30)]
    Withdrawals(#[n(0)] withdrawals::Rejection),
    #[n(28)]
    Earnings(#[n(0)] earnings::Rejection),
    #[n(44)]
    Handles(#[n(0)] handles::Rejection),
    #[n(48)]
    DropDefaults(#[n(0)] drop_defaults::Rejection),
    #[n(70)]
    Shelf(#[n(0)] shelf::Rejection),
    #[n(51)]
    Backups(#[n(0)] backups::Rejection),
    #[n(60)]
    Https(#[n(0)] https::Rejection),
    #[n(72)]
    CreatorMessages(#[n(0)] creator_messages::Rejection),
    #[n(80)]
    Discounts(#[n(0)] discounts::Rejection),
}

impl Rejection {
    /// Whether the same request may succeed later or at another node, so that its idempotency key stays undecided: HTTP
    /// 425 and 503 ask the client to repeat the same request.
    pub fn is_too_early(&self) -> bool {
        matches!(
            self,
            Rejection::Orders(orders::Rejection::NotOpen { .. } | orders::Rejection::EntrantsFirst { .. })
                | Rejection::Waitlist(waitlist::Rejection::NotOpen { .. })
                | Rejection::Draws(draws::Rejection::NotOpen { .. })
                | Rejection::Shelf(shelf::Rejection::NotReady)
                | Rejection::Payments(payments::Rejection::WrongGateway)
        )
    }
}

/// The outcome of a command. [`Outcome::typed`] narrows `R` to the reply of one command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Outcome<R = Reply> {
    /// The log index of its entry; for a replay, of the original one.
    pub index: u64,
    /// Whether this is the replayed outcome of an earlier request with the same idempotency key.
    pub replayed: bool,
    pub result: Result<R, Rejection>,
}

/// An event that was committed by the state machine.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Event {
    #[n(0)]
    Accounts(#[n(0)] accounts::Event),
    #[n(1)]
    Products(#[n(0)] products::Event),
    #[n(2)]
    Drops(#[n(0)] drops::Event),
    #[n(3)]
    Orders(#[n(0)] orders::Event),
    #[n(4)]
    Payments(#[n(0)] payments::Event),
    #[n(5)]
    Webhooks(#[n(0)] webhooks::Event),
    #[n(6)]
    Follows(#[n(0)] follows::Event),
    #[n(7)]
    Waitlist(#[n(0)] waitlist::Event),
    #[n(12)]
    Draws(#[n(0)] draws::Event),
    #[n(25)]
    Sellers(#[n(0)] sellers::Event),
    #[n(50)]
    Notifications(#[n(0)] notifications::Event),
}

macro_rules! impl_from {
    ($($module:ident => $variant:ident: $($of:ident)+),+ $(,)?) => {
        $($(impl From<$module::$of> for $of {
            fn from(message: $module::$of) -> Self {
                $of::$variant(message)
            }
        })+)+
    };
}

impl_from!(
    members => Members: Command Reply Rejection,
    accounts => Accounts: Command Reply Rejection Event,
    products => Products: Command Reply Rejection Event,
    drops => Drops: Command Reply Rejection Event,
    orders => Orders: Command Reply Rejection Event,
    payments => Payments: Command Reply Rejection Event,
    sandbox => Sandbox: Command Reply Rejection,
    webhooks => Webhooks: Command Reply Rejection Event,
    follows => Follows: Command Reply Rejection Event,
    notifications => Notifications: Command Reply Rejection Event,
    waitlist => Waitlist: Command Reply Rejection Event,
    cdn => Cdn: Command Reply Rejection,
    connect => Connect: Command Reply Rejection,
    shipping => Shipping: Command Reply Rejection,
    messaging => Messaging: Command Reply Rejection,
    pictures => Pictures: Command Reply Rejection,
    profiles => Profiles: Command Reply Rejection,
    earnings => Earnings: Command Reply Rejection,
    seller_details => SellerDetails: Command Reply Rejection,
    draws => Draws: Command Reply Rejection Event,
    sellers => Sellers: Command Reply Rejection Event,
    handles => Handles: Command Reply Rejection,
    reports => Reports: Command Reply Rejection,
    withdrawals => Withdrawals: Command Reply Rejection,
    drop_defaults => DropDefaults: Command Reply Rejection,
    discounts => Discounts: Command Reply Rejection,
    journal => Journal: Command Reply,
    shelf => Shelf: Command Reply Rejection,
    backups => Backups: Command Reply Rejection,
    https => Https: Command Reply Rejection,
    creator_messages => CreatorMessages: Command Reply Rejection,
);

/// The encoding of a result: CBOR has no `Result`.
#[derive(Encode, Decode)]
#[expect(clippy::large_enum_variant, reason = "taken apart as soon as it is decoded")]
enum EncodedResult {
    #[n(0)]
    Done(#[n(0)] Reply),
    #[n(1)]
    Rejected(#[n(0)] Rejection),
}

impl<C> Encode<C> for Outcome {
    fn encode<W: minicbor::encode::Write>(
        &self,
        e: &mut minicbor::Encoder<W>,
        context: &mut C,
    ) -> Result<(), minicbor::encode::Error<W::Error>> {
        e.array(3)?.u64(self.index)?.bool(self.replayed)?.array(2)?;
        // The same bytes as `EncodedResult`, without cloning the reply.
        match &self.result {
            Ok(reply) => e.u32(0)?.array(1)?.encode_with(reply, context)?.ok(),
            Err(rejection) => e.u32(1)?.array(1)?.encode_with(rejection, context)?.ok(),
        }
    }
}

impl<'b, C> Decode<'b, C> for Outcome {
    fn decode(d: &mut minicbor::Decoder<'b>, context: &mut C) -> Result<Self, minicbor::decode::Error> {
        if d.array()? != Some(3) {
            return Err(minicbor::decode::Error::message("an outcome has three fields"));
        }
        let (index, replayed) = (d.u64()?, d.bool()?);
        let result = match d.decode_with(context)? {
            EncodedResult::Done(reply) => Ok(reply),
            EncodedResult::Rejected(rejection) => Err(rejection),
        };
        Ok(Outcome { index, replayed, result })
    }
}

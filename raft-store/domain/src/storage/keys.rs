//! The layout of all row keys. A prefix never changes its meaning; numbers are big-endian, so that keys sort like them.
//!
//! Keys that begin with 0x00 belong to the store (last applied log id, membership).

use crate::Timestamp;

/// The time, state hash and events of a log entry: `index`.
pub const EVENT_LOG: u8 = 0x01;
/// Singletons: the global values after the last entry, the progress of the scheduler, the restore marker, the state
/// version.
pub const META: u8 = 0x02;
/// `account, key hash` → the outcome of an idempotency key.
pub const IDEMPOTENCY: u8 = 0x03;
/// `time, index` → the idempotency keys that expire then, concatenated.
pub const IDEMPOTENCY_EXPIRY: u8 = 0x04;

/// `account`.
pub const ACCOUNT: u8 = 0x10;
/// `e-mail address in lower case` → account.
pub const ACCOUNT_BY_EMAIL: u8 = 0x11;
/// `session`.
pub const SESSION: u8 = 0x12;
/// `key id`.
pub const SIGNING_KEY: u8 = 0x13;
/// `time, index` → the sessions that expire then, concatenated.
pub const SESSION_EXPIRY: u8 = 0x14;

/// When the last token of a disabled account expires: one row.
pub const REVOKED_TOKENS_EXPIRY: u8 = 0x15;
/// The accounts that were disabled lately, and when their last tokens expire: one row.
pub const RECENTLY_DISABLED: u8 = 0x16;

/// `account` → the bytes that count against its quota.
pub const STORED_BYTES: u8 = 0x17;

/// `creator, bucket, follower`: sorted, since long lists are paged.
pub const FOLLOWER: u8 = 0x18;
/// `follower, creator` → since when.
pub const FOLLOWING: u8 = 0x19;
/// `account` → how many follow it, and how many it follows.
pub const FOLLOW_COUNTS: u8 = 0x1a;

/// `external id` → account.
pub const ACCOUNT_BY_EXTERNAL_ID: u8 = 0x1b;

/// `product`.
pub const PRODUCT: u8 = 0x20;
/// `creator, product`.
pub const PRODUCT_BY_CREATOR: u8 = 0x21;
/// `tag, 0x00, product`.
pub const PRODUCT_BY_TAG: u8 = 0x22;
/// `product, index` → the name that it had until that entry, if it was ordered under that name.
pub const FORMER_PRODUCT_NAME: u8 = 0x23;
/// `creator, index` → the name that it had until that entry, if it sold under that name.
pub const FORMER_CREATOR_NAME: u8 = 0x24;
/// `creator, SKU` → the product that has it, itself or in a variant. Retired products have no rows.
pub const PRODUCT_BY_SKU: u8 = 0x25;
/// `drop, index` → the seller that it stated until that entry; empty for none.
pub const FORMER_SELLER: u8 = 0x2e;

/// `picture`.
pub const PICTURE: u8 = 0x28;
/// `time, picture`: the pictures that nothing shows, by when they are removed.
pub const PICTURE_DUE: u8 = 0x29;
/// `creator` → the bytes of its pictures.
pub const PICTURE_BYTES: u8 = 0x2a;
/// `creator` → what its page says.
pub const PROFILE: u8 = 0x2b;

/// `product, variant` → where its units are.
pub const SHELF_TALLY: [u8; 2] = [0x2c, 0];
/// `main drop` → the units of its items as they were last counted.
pub const SHELF_RECORD: [u8; 2] = [0x2c, 1];
/// `product, variant, 0xff, list, main drop`: the drops that offer it or have leftovers.
pub const SHELF_DROP: [u8; 2] = [0x2c, 2];
/// `creator, product, variant`: the counts to check.
pub const SHELF_CHECK: [u8; 2] = [0x2c, 3];
/// `creator, main drop`: the drops that were last counted with holds after their end.
pub const SHELF_UNSETTLED: [u8; 2] = [0x2c, 4];
/// How far the drops from before state version 7 are counted.
pub const SHELF_BACKFILL: [u8; 2] = [0x2c, 5];
/// `main drop` → the skus and goods of the items in its record.
pub const SHELF_RECORD_NAMES: [u8; 2] = [0x2c, 6];
/// `creator, list, product, variant`: the goods that have units on the shelf, and those in open drops.
pub const SHELF_STOCKED: [u8; 2] = [0x2c, 7];
/// How far the tallies from before state version 10 are in that index.
pub const SHELF_STOCKED_BACKFILL: [u8; 2] = [0x2c, 8];
/// `time, product`: the provisional drafts, by when they are deleted.
pub const PROVISIONAL_DRAFT_DUE: u8 = 0x2d;

/// `drop`.
pub const DROP: u8 = 0x30;
/// `drop` → the stock of each variant.
pub const STOCK: u8 = 0x31;
/// `stage, drop`.
pub const DROP_BY_STAGE: u8 = 0x32;
/// `creator, drop`.
pub const DROP_BY_CREATOR: u8 = 0x33;
/// `time, drop`: the next scheduled transition of a drop.
pub const DROP_DUE: u8 = 0x34;
/// `drop, account` → units held or bought. With `product` appended: those of a product with a limit.
pub const CUSTOMER_UNITS: u8 = 0x35;
/// `drop` → statistics of its orders.
pub const DROP_STATS: u8 = 0x36;
/// `drop, minutes since the Unix epoch` → sales in that minute.
pub const DROP_MINUTE: u8 = 0x37;
/// `product, drop`.
pub const DROP_BY_PRODUCT: u8 = 0x38;
/// `scope, stage, drop` that the public may find, and `scope, 0, start, drop` while it is upcoming. A scope is the shop,
/// a creator or a product.
pub const LISTED_DROP: [u8; 2] = [0x3b, 0];
/// How far the drops from before state version 10 have these rows: one row.
pub const LISTED_DROP_BACKFILL: [u8; 2] = [0x3b, 1];
/// `creator` whose older open drops are getting new seller details → the progress.
pub const SELLER_DETAILS_DUE: [u8; 2] = [0x3b, 2];
/// `drop, index` → what changed the units for sale in that entry, besides purchases, concatenated.
pub const STOCK_CHANGE: u8 = 0x3d;
/// `first drop` → the series that continues it.
pub const SERIES: u8 = 0x3f;
/// When the first drop of state version 7 was scheduled.
pub const ONE_PRICE_SINCE: [u8; 2] = [SERIES, 0];

/// `order`.
pub const ORDER: u8 = 0x40;
/// `buyer, order`.
pub const ORDER_BY_BUYER: u8 = 0x41;
/// `drop, index` → the orders placed by that entry, concatenated.
pub const ORDER_BY_DROP: u8 = 0x42;
/// `time, index` → the orders whose hold or whose wait for the gateway ends then, concatenated.
pub const HOLD_DUE: u8 = 0x43;
/// `order`.
pub const PAYMENT: u8 = 0x44;
/// `order`, while its payment requires a call of the gateway.
pub const PAYMENT_OPEN: u8 = 0x45;
/// `drop`, while the orders of a cancelled drop are being cancelled → the progress.
pub const DROP_CANCELLATION: u8 = 0x46;
/// The payment gateway of the shop, and the setting of each node: one row.
pub const PAYMENT_GATEWAY: u8 = 0x47;
/// `buyer, order` → the encrypted address.
pub const ADDRESS: u8 = 0x48;
/// `day (4 bytes), buyer, order`: the addresses whose key ends on that day.
pub const ADDRESS_BY_DAY: u8 = 0x49;
/// `order` → its shipments.
pub const SHIPMENTS: u8 = 0x4a;
/// `creator, order` → who has shipped it or handed it over, once an API key has.
pub const DELIVERY_STEPS: u8 = 0x54;
/// `first order` → a parcel that was joined, moved or partly refunded.
pub const PARCEL: u8 = 0xbe;
/// `order`: its lines, place and bill before its first move or swap.
pub const ORDER_AS_PAID: u8 = 0xbf;
/// The first day whose address keys still exist: one row.
pub const FIRST_ADDRESS_KEY_DAY: u8 = 0x4b;
/// `drop, account` → the digest of the code that the account has given.
pub const EARLY_ACCESS: u8 = 0x4f;

/// `node id`.
pub const MEMBER: u8 = 0x50;
/// `node id` → the invitation to join with this id.
pub const INVITATION: u8 = 0x51;
/// The next node id: one row.
pub const NODE_ID_ALLOCATOR: u8 = 0x52;

/// `number` → an audit record.
pub const AUDIT: u8 = 0x58;
/// The number and the hash of the newest audit record: one row.
pub const AUDIT_HEAD: u8 = 0x59;

/// `intent`.
pub const SANDBOX_INTENT: u8 = 0x60;
/// `index` → the ledger entries of the sandbox that the log entry wrote, concatenated.
pub const SANDBOX_LEDGER: u8 = 0x61;

/// `the gateway's id of a creator's account`, or nothing for the shop's own → the methods that it can charge.
pub const CAPABILITIES: u8 = 0x62;
/// `order` → nothing, while a redirect that it has left is watched or being refunded.
pub const PAYMENT_WATCHED: u8 = 0x63;
/// `order` → nothing, only while such a redirect is being refunded.
pub const LATE_REFUND_OPEN: u8 = 0x64;
/// `creator, kind, …`: a seller's discount codes, their indexes and their customers.
pub const DISCOUNT_CODE: u8 = 0x66;

/// `creator, endpoint`.
pub const WEBHOOK_ENDPOINT: u8 = 0x68;
/// `endpoint, event index, event ordinal`.
pub const WEBHOOK_DELIVERY: u8 = 0x69;
/// `time, endpoint, event index, event ordinal` → the creator; the deliveries that are due then.
pub const WEBHOOK_DUE: u8 = 0x6a;
/// The log index up to which events were enqueued: one row.
pub const WEBHOOK_CURSOR: u8 = 0x6b;
/// `time, index` → the deliveries that expire then, `endpoint, event index, event ordinal` each, concatenated.
pub const WEBHOOK_EXPIRY: u8 = 0x6c;
/// `endpoint` that was deleted or disabled → the progress of cleaning up its deliveries.
pub const WEBHOOK_CLEANUP: u8 = 0x6d;
/// `operator, endpoint` → nothing, for an endpoint that gets the events of all sellers.
pub const WEBHOOK_FOR_ALL_SELLERS: u8 = 0x53;
/// The log index up to which the CDN was purged: one row.
pub const CDN_CURSOR: u8 = 0x6e;

/// `creator, event index, event ordinal` → a notification for all followers of the creator.
pub const CREATOR_NOTIFICATION: u8 = 0x70;
/// `account, event index, event ordinal` → a notification for the account.
pub const ACCOUNT_NOTIFICATION: u8 = 0x71;
/// `time, index` → the keys of the notifications that expire then, concatenated.
pub const NOTIFICATION_EXPIRY: u8 = 0x72;
/// `account` → its read position and notification preferences.
pub const INBOX: u8 = 0x73;
/// `drop, event index, event ordinal` → a notification for all who wait for a parcel of the drop.
pub const DROP_NOTIFICATION: u8 = 0x74;

/// `drop, item, sequence`: a waiter for a variant.
pub const WAITLIST_WAITER: u8 = 0x78;
/// `drop, account` → its position in a waitlist, or what it was offered.
pub const WAITLIST_ENTRY: u8 = 0x79;
/// `drop, item` → the waitlist of a variant, while it has waiters.
pub const WAITLIST: u8 = 0x7a;
/// `drop` whose waitlists are to be processed by the next tick.
pub const WAITLIST_DUE: u8 = 0x7c;
/// `drop, item, sequence` → a waiter whose source holds its share.
pub const PARKED_WAITER: u8 = 0x7d;
/// `drop, source, item, sequence` of such a waiter.
pub const PARKED_BY_SOURCE: u8 = 0x7e;
/// `drop, account` of an entrant who was passed over because of a source.
pub const PASSED_OVER: u8 = 0x7f;

/// `mail`.
pub const MAIL: u8 = 0x80;
/// `urgency (1 byte), time, mail`: the mails that are due then.
pub const MAIL_DUE: u8 = 0x81;
/// `time, index` → the mails that expire then, concatenated.
pub const MAIL_EXPIRY: u8 = 0x82;
/// The log index up to which events were turned into mails and broadcasts: one row.
pub const MESSAGING_CURSOR: u8 = 0x83;
/// The keys that sign pushes and links: one row.
pub const MESSAGING_KEYS: u8 = 0x84;
/// `account, kind (1 byte)` → its requests for mails of this kind, and what the last one opens.
pub const MAIL_REQUESTS: u8 = 0x85;
/// `account` → how it is reached.
pub const CHANNELS: u8 = 0x86;
/// `mail` that has failed → its account.
pub const FAILED_MAIL: [u8; 2] = [0x87, 0];
/// The progress of that index's backfill.
pub const FAILED_MAIL_BACKFILL: [u8; 2] = [0x87, 1];
/// `drop, kind (1 byte)` → a message for all followers of its creator.
pub const BROADCAST: u8 = 0x88;
/// `kind (1 byte), drop`: the broadcasts that are not complete.
pub const BROADCAST_OPEN: u8 = 0x89;
/// `invitation` to follow a creator.
pub const FOLLOWER_INVITATION: u8 = 0x8a;
/// `invitation` that stands for a person who wants no more of them.
pub const NO_INVITATIONS: u8 = 0x8b;
/// `creator` → how many people were invited, and what they answered.
pub const INVITATION_COUNTS: u8 = 0x8c;

/// `message` of a creator.
pub const MESSAGE: u8 = 0x8d;
/// `message` → its subject and text.
pub const MESSAGE_CONTENT: u8 = 0x8e;
/// `creator, message`.
pub const MESSAGE_BY_CREATOR: u8 = 0x8f;
/// `time, message`: the next step of a message.
pub const MESSAGE_DUE: u8 = 0x9d;
/// `message, bucket, buyer` → why the buyer gets it.
pub const MESSAGE_RECIPIENT: u8 = 0x9e;

/// `drop` → how far its draw has come.
pub const DRAW: u8 = 0x91;
/// `drop, alias`: an entrant of a draw.
pub const DRAW_ENTRANT: u8 = 0x92;
/// `time, drop`: the next step of a draw.
pub const DRAW_DUE: u8 = 0x93;

/// `time, account`: a former address that ends then, or a closed account whose rows are being deleted → the progress.
pub const ACCOUNT_DUE: u8 = 0x94;
/// `account, session`.
pub const SESSION_BY_ACCOUNT: u8 = 0x95;
/// `account` → its API keys, oldest first.
pub const API_KEYS: u8 = 0x96;
/// `origin, 0x00, creator` who sells there.
pub const SITE: u8 = 0x97;
/// `account` → its passkeys and its authenticator app.
pub const SIGN_IN_METHODS: u8 = 0x98;
/// `account` that was disabled or closed since state version 3, and still is.
pub const DISABLED_ACCOUNT: u8 = 0x99;
/// `account` that was disabled or closed, while its unpaid orders are being cancelled → the progress.
pub const ACCOUNT_RELEASE: u8 = 0x9c;

/// `creator` → the creator's individual fee rate and current account at the gateway.
pub const CONNECT_SELLER: u8 = 0xa8;
/// `gateway's account id` → a creator's account at the gateway.
pub const CONNECT_ACCOUNT: u8 = 0xa9;
/// `gateway's account id, 0x00, drop` that is live and charged on this account.
pub const DIRECT_DROP_LIVE: u8 = 0xaa;
/// `gateway's account id, 0x00, order` with an open refund on this account.
pub const DIRECT_REFUND_OPEN: u8 = 0xab;
/// `gateway's account id` → a creator's account in the sandbox.
pub const SANDBOX_ACCOUNT: u8 = 0xac;

/// `creator` → its seller details.
pub const SELLER_DETAILS: u8 = 0xbc;
/// `creator` → the version of its own terms, and `creator, version` → those terms.
pub const OWN_TERMS: u8 = 0xad;

/// `creator, day (4 bytes), sequence` → a row of the journal.
pub const JOURNAL_ROW: [u8; 2] = [0xbd, 0];
/// `creator` → the last numbers and the time zone of its journal.
pub const JOURNAL_HEAD: [u8; 2] = [0xbd, 1];
/// `order` → the positions of its rows.
pub const JOURNAL_ORDER: [u8; 2] = [0xbd, 2];
/// `creator, first day of a month (4 bytes), currency, mode, place and rate (CBOR)` → the sums of net amounts and tax.
pub const JOURNAL_TAX: [u8; 2] = [0xbd, 3];
/// `name` → the offsets of a time zone.
pub const JOURNAL_ZONE: [u8; 2] = [0xbd, 4];
/// The progress of the journal's backfill.
pub const JOURNAL_BACKFILL: [u8; 2] = [0xbd, 5];
/// The time that the state had reached when it was set back.
pub const JOURNAL_LATEST_TIME: [u8; 2] = [0xbd, 6];

/// `drop, kind (1 byte), digest` → the units that a mailbox or a card holds or has bought.
pub const CLAIM: u8 = 0xc0;
/// `drop` → the key of its digests, and how far their retention has come.
pub const DROP_CLAIMS: u8 = 0xc1;
/// `drop, digest` → the account that entered the draw or joined a waitlist with that mailbox.
pub const MAILBOX_PLACE: u8 = 0xc2;
/// `time, drop`: the next step in the retention of a drop's digests → the progress.
pub const CLAIMS_DUE: u8 = 0xc3;
/// `drop, source` → its unpaid, paid and lapsed holds.
pub const SOURCE: u8 = 0xc4;
/// `drop, alias` → the sources of an entrant of a draw.
pub const ENTRANT_SOURCES: u8 = 0xc5;
/// `buyer, creator` → the drops with a limit in which the buyer has unpaid orders.
pub const UNPAID_DROPS: u8 = 0xc6;

/// `account` → its unpaid holds and declined payments.
pub const CONDUCT: u8 = 0xc8;
/// `time, drop, order` → the paid units that count against a network until then.
pub const PAID_SHARE: u8 = 0xc7;
/// `drop, card` that has paid an order which counted against a network.
pub const SEEN_CARD: u8 = 0xcd;
/// `guest, drop` in which the guest waits, and had no confirmed address when it joined.
pub const GUEST_PLACE: u8 = 0xce;
/// `time, drop, account` → whether the review of picks is for all later accounts instead.
pub const PICKS_REVIEW: u8 = 0xc9;
/// `drop` → the number of waiting picks that are not their buyer's first.
pub const FURTHER_PLACES: u8 = 0xca;
/// `drop, reason (1 byte), number` → how far its waiters or buyers have been told of a change.
pub const ANNOUNCEMENT: u8 = 0xcb;
/// `drop, account` → the picks whose loss the waiter was told of.
pub const KNOWN_LOSS: u8 = 0xcc;
/// `drop, item (2 bytes)` → its offers that have ended unpaid since its last sale.
pub const UNPAID_OFFERS: u8 = 0xcf;

/// `kind (1 byte), id` of a drop, a product or a creator → its takedown.
pub const TAKEDOWN: u8 = 0xa0;
/// `creator, time, kind, id`.
pub const TAKEDOWN_BY_CREATOR: u8 = 0xa1;
/// `time, kind, id`.
pub const TAKEDOWN_BY_TIME: u8 = 0xa2;
/// `account` → its standing as a seller.
pub const SELLER: u8 = 0xa3;
/// `time, account` whose application waits for a decision.
pub const PENDING_APPLICATION: u8 = 0xa4;
/// `key of the name (8 bytes), creator`.
pub const CREATOR_NAME: u8 = 0xa5;
/// `picture, kind, product` that is taken down and had it.
pub const TAKEDOWN_PICTURE: u8 = 0xa6;
/// `kind, id` of a creator or a product whose drops are stopped, although not all are marked yet.
pub const TAKEDOWN_FENCE: [u8; 2] = [0xa7, 0];
/// `kind, id` of a creator or a product whose drops are being marked or unmarked → the progress.
pub const TAKEDOWN_SWEEP: [u8; 2] = [0xa7, 1];
/// `drop` that was taken down, while its payments in progress are being cancelled → the progress.
pub const TAKEDOWN_PAYMENTS: [u8; 2] = [0xa7, 2];
/// How far the accounts from before state version 4 have a standing: one row.
pub const SELLER_BACKFILL: [u8; 2] = [0xa7, 3];

/// `report`: an abuse report.
pub const REPORT: u8 = 0xb4;
/// `report` that waits for a decision.
pub const REPORT_OPEN: u8 = 0xb5;
/// `day (4 bytes), report`: the reports whose key expires after that day.
pub const REPORT_EXPIRY: u8 = 0xb6;
/// `kind (1 byte), digest (2 bytes)` of a network or a mailbox → its reports on one day.
pub const REPORT_QUOTA: u8 = 0xb7;
/// The number of reports that wait for a decision: one row.
pub const REPORT_OPEN_COUNT: u8 = 0xb8;
/// `order` → its encrypted withdrawal notice.
pub const WITHDRAWAL: u8 = 0xb9;
/// `day (4 bytes), order`: the withdrawal notices whose key expires after that day.
pub const WITHDRAWAL_EXPIRY: u8 = 0xba;

/// `creator, number` → a recorded payout.
pub const PAYOUT: u8 = 0xb0;
/// `creator` → the sums and the version of its payouts.
pub const PAYOUT_SUMMARY: u8 = 0xb1;
/// `order` → when its payment was charged and its refunds failed, if the payment's row does not tell.
pub const PAYMENT_HISTORY: u8 = 0xb2;
/// `time` → the mode in which the shop has used Stripe since then.
pub const STRIPE_MODE: u8 = 0xb3;
/// `order`, while it has a refund that must be paid in another way.
pub const REFUND_UNDELIVERABLE: u8 = 0xbb;

/// `creator, day (8 bytes)` → how its followers changed on that day.
pub const FOLLOWER_DAY: u8 = 0xec;
/// `creator, time, follower`: since when it follows.
pub const FOLLOWER_BY_TIME: u8 = 0xed;
/// `creator, stage (1 byte), drop`.
pub const DROP_BY_CREATOR_STAGE: u8 = 0xee;
/// How far the rows from before state version 4 are in the last two indexes: one row.
pub const CREATOR_INDEX_BACKFILL: u8 = 0xef;

/// `creator` → the terms that its new drops start from.
pub const DROP_DEFAULTS: u8 = 0xe8;
/// `creator, product` that is a draft. Drafts have no rows in `PRODUCT_BY_CREATOR` and `PRODUCT_BY_TAG`.
pub const DRAFT_BY_CREATOR: u8 = 0xe9;
/// `creator, word, 0x00, inverted product` → all words of the product, and whether it is a draft.
pub const PRODUCT_BY_WORD: u8 = 0xea;
/// How far the products from before state version 4 are indexed by word: one row.
pub const PRODUCT_WORD_BACKFILL: u8 = 0xeb;

/// `digest of a handle` → its creator; empty once the account is closed.
pub const HANDLE: u8 = 0xdc;
/// `creator` → its current and former handles.
pub const HANDLES_OF_CREATOR: u8 = 0xdd;
/// `creator, slug` → the product or drop that has or had it.
pub const SLUG: u8 = 0xde;
/// `creator, product` → its current slug.
pub const SLUG_OF_PRODUCT: [u8; 2] = [0xdf, 0];
/// How far the products from before state version 4 have slugs: one row.
pub const SLUG_BACKFILL: [u8; 2] = [0xdf, 1];
/// `creator, drop` → its current slug.
pub const SLUG_OF_DROP: [u8; 2] = [0xdf, 2];

/// `drop` whose followers were told that it is sold out.
pub const SELL_OUT_TOLD: [u8; 2] = [0xdf, 3];

/// `time, account` of a guest that is closed then, unless it is confirmed or has bought something.
pub const GUEST_EXPIRY: u8 = 0xd0;

/// `drop, start of a slot, order` that is held or paid and is picked up then.
pub const PICKUP_BOOKING: u8 = 0xd6;
/// `time, order` whose buyer is reminded of the pickup then.
pub const PICKUP_REMINDER: u8 = 0xd7;

/// `order`, with its last 5 bytes first → where the paid order is listed, and what it adds to the sums.
pub const SALE: u8 = 0xe0;
/// `scope (1 byte and the id of a creator or a drop), list (1 byte), time, order`.
pub const SALE_LIST: u8 = 0xe1;
/// `creator, index, order` that was last changed by that entry.
pub const SALE_CHANGE: u8 = 0xe2;
/// `scope` → the lengths of its lists.
pub const SALE_COUNTS: u8 = 0xe3;
/// `scope, day (4 bytes), currency (3 bytes), mode (1 byte)` → the money of that day. The scope `2, creator` has the
/// money of each month, under its first day.
pub const SALE_DAY: u8 = 0xe4;
/// How far the orders from before state version 4 have these rows: one row.
pub const SALE_BACKFILL: u8 = 0xe5;
/// `drop, sku` → the units and the amount that were sold and not refunded.
pub const SALE_ITEM: u8 = 0xd8;
/// How far the orders from before state version 6 are in these rows, and in the next two: one row.
pub const SALE_ITEM_BACKFILL: u8 = 0xd9;
/// `creator, buyer` → the number and the sums of the buyer's paid orders.
pub const CUSTOMER: u8 = 0xd4;
/// `creator, first order, buyer`.
pub const CUSTOMER_BY_FIRST_ORDER: u8 = 0xd5;
/// `account` whose older orders are being marked as changed → the progress.
pub const CHANGED_BUYER: u8 = 0xe6;
/// `drop` whose older orders are being marked as changed → the progress.
pub const RENAMED_DROP: u8 = 0xdb;
/// `unlisted drop` → the units that it has taken from open drops.
pub const SHELF_LOANS: u8 = 0xda;
/// `order` → the corrections of its shipments and its address.
pub const SHIPPING_CORRECTIONS: u8 = 0xe7;

/// The mails that the relay has accepted in each recent hour: one row for all, and one with the id of each creator.
pub const MAIL_USAGE: u8 = 0xf0;
/// `creator` → how many of their invitations were sent, bounced and were reported as spam.
pub const INVITATION_DELIVERY: u8 = 0xf1;
/// `keyed hash of an email address` → the creator whose invitation it got last.
pub const LAST_INVITER: u8 = 0xf2;
/// `account` → whose news it has unsubscribed from.
pub const SUBSCRIPTIONS: u8 = 0xf3;
/// `account` → the last message of a creator that it got by email.
pub const LAST_MESSAGE: u8 = 0xf4;
/// `creator` → how many emails of their messages were sent, and reported as spam.
pub const MESSAGE_COMPLAINTS: u8 = 0xf5;

/// The results of scheduled backups: one row.
pub const BACKUP_STATUS: u8 = 0xf8;
/// The log index that a backup must reach to have all sales: one row.
pub const LAST_SALE: [u8; 2] = [BACKUP_STATUS, 1];
/// The times of the sales that no recorded backup has: one row, if there are any.
pub const UNSAVED_SALES: [u8; 2] = [BACKUP_STATUS, 2];
/// The certificate of the public ports, and the order of the next one: one row.
pub const HTTPS: u8 = 0xfa;

/// Rows that end with their account: their keys begin with its id.
pub const OF_ACCOUNT: [u8; 23] = [
    DISCOUNT_CODE,
    SUBSCRIPTIONS,
    LAST_MESSAGE,
    MESSAGE_COMPLAINTS,
    INVITATION_DELIVERY,
    DROP_DEFAULTS,
    FOLLOWER,
    FOLLOWING,
    FOLLOW_COUNTS,
    PROFILE,
    SELLER_DETAILS,
    WEBHOOK_ENDPOINT,
    DELIVERY_STEPS,
    INBOX,
    MAIL_REQUESTS,
    MESSAGE_BY_CREATOR,
    CHANNELS,
    SESSION_BY_ACCOUNT,
    API_KEYS,
    SIGN_IN_METHODS,
    CONDUCT,
    FOLLOWER_DAY,
    FOLLOWER_BY_TIME,
];

/// Rows that are only read by their full key, except by invariant checks: a store need not keep recent ones sorted.
pub const POINT_LOOKUP: [u8; 4] = [IDEMPOTENCY, CUSTOMER_UNITS, ORDER, CLAIM];

/// Rows that are only scanned within the same first [`SCAN_PREFIX_BYTES`] bytes: no order is needed beyond that.
pub const PREFIX_SCAN: [u8; 1] = [ORDER_BY_BUYER];

/// A prefix and an id.
pub const SCAN_PREFIX_BYTES: usize = 17;

/// Whether applying entries never reads rows with this prefix in the order of their keys.
pub fn needs_no_order(prefix: u8) -> bool {
    POINT_LOOKUP.contains(&prefix) || PREFIX_SCAN.contains(&prefix)
}

/// Whether a range is a part of a table of [`POINT_LOOKUP`]. To scan it, a store has to go through all recent rows of the
/// shop, so stores refuse that in tests.
pub fn is_within_point_lookups(from: &[u8], to: &[u8]) -> bool {
    from.first().is_some_and(|prefix| POINT_LOOKUP.contains(prefix) && to.first() == Some(prefix))
}

/// The key of a row with one id.
pub fn of_id(prefix: u8, id: [u8; 16]) -> [u8; 17] {
    let mut key = [prefix; 17];
    key[1..].copy_from_slice(&id);
    key
}

/// The key of a row with two ids.
pub fn of_ids(prefix: u8, first: [u8; 16], second: [u8; 16]) -> [u8; 33] {
    let mut key = [prefix; 33];
    key[1..17].copy_from_slice(&first);
    key[17..].copy_from_slice(&second);
    key
}

/// The key of a row with an id and a log index.
pub fn of_id_at(prefix: u8, id: [u8; 16], index: u64) -> [u8; 25] {
    let mut key = [prefix; 25];
    key[1..17].copy_from_slice(&id);
    key[17..].copy_from_slice(&index.to_be_bytes());
    key
}

/// The key of a row with a time and a log index.
pub fn of_time_at(prefix: u8, time: Timestamp, index: u64) -> [u8; 17] {
    let mut key = [prefix; 17];
    key[1..9].copy_from_slice(&time.0.to_be_bytes());
    key[9..].copy_from_slice(&index.to_be_bytes());
    key
}

/// A key from a prefix and any parts.
pub fn key(prefix: u8, parts: &[&[u8]]) -> Vec<u8> {
    let mut key = Vec::with_capacity(1 + parts.iter().map(|part| part.len()).sum::<usize>());
    key.push(prefix);
    for part in parts {
        key.extend_from_slice(part);
    }
    key
}

/// The first key after all keys with the prefix `key`.
pub fn prefix_end(key: &[u8]) -> Vec<u8> {
    let mut end = key.to_vec();
    while let Some(last) = end.pop() {
        if last < 0xff {
            end.push(last + 1);
            break;
        }
    }
    end
}

/// The big-endian number at offset `at` of a key.
pub fn u64_at(key: &[u8], at: usize) -> Option<u64> {
    key.get(at..at + 8)?.try_into().ok().map(u64::from_be_bytes)
}

/// The id at offset `at` of a key or of concatenated ids.
pub fn id_at(key: &[u8], at: usize) -> Option<[u8; 16]> {
    key.get(at..at + 16)?.try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_their_parts_concatenated() {
        let (one, two) = ([1; 16], [2; 16]);
        assert_eq!(key(0x30, &[&one]), of_id(0x30, one));
        assert_eq!(key(0x30, &[&one, &two]), of_ids(0x30, one, two));
        assert_eq!(key(0x30, &[&one, &[0, 0, 0, 0, 0, 0, 1, 2]]), of_id_at(0x30, one, 0x0102));
        assert_eq!(key(0x30, &[&[0, 0, 0, 0, 0, 0, 0, 7, 0, 0, 0, 0, 0, 0, 0, 9]]), of_time_at(0x30, Timestamp(7), 9));
    }

    #[test]
    fn prefix_end_is_greater_than_every_key_with_the_prefix() {
        assert_eq!(prefix_end(&[0x30]), [0x31]);
        assert_eq!(prefix_end(&[0x30, 0xff, 0xff]), [0x31]);
        assert!(key(0x30, &[&[0xff; 16]]) < prefix_end(&[0x30]));
    }
}

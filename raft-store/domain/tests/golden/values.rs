//! One value of each type, with every field: a new field does not compile without a value here.

use livedrop_domain::books::payments;
use livedrop_domain::catalogue::products::{self, Create, Product, Retire};
use livedrop_domain::machine::event_log::Meta;
use livedrop_domain::machine::scheduler::{Tick, TickReport};
use livedrop_domain::operating::audit::{Action, Actor, Head, Record};
use livedrop_domain::operating::members::{self, Member};
use livedrop_domain::people::accounts::{
    self, Account, AddSigningKey, ChangePassword, Disable, Enable, PasswordCheck, Refresh, RevokeSigningKey, Role,
    RotateSigningKey, Session, SetRole, SignIn, SignOut, SignOutEverywhere, SigningKey, VerifyEmail,
};
use livedrop_domain::selling::drops::{
    self, ChangeStatus, Delay, Destination, Drop, Item, NewItem, NewTerms, Phase, Restock, SaleTerms, Schedule, Stock,
    Withdraw,
};
use livedrop_domain::selling::orders::{self, Order, OrderSummary, PlaceOrder, Unlock};
use livedrop_domain::{
    AccountId, Command, Country, Currency, DropId, Event, Idempotency, Money, OrderId, Outcome, ProductId, Rejection,
    Reply, Request, SessionId, Timestamp,
};

use crate::golden::{self, draws, follows, money, pictures};

pub const NOW: Timestamp = Timestamp(1_790_000_000_000);
pub const CREATOR: AccountId = AccountId::from_u128(0x01a1);
pub const BUYER: AccountId = AccountId::from_u128(0x01a2);
pub const PRODUCT: ProductId = ProductId::from_u128(0x02b1);
pub const DROP: DropId = DropId::from_u128(0x03c1);
pub const ORDER: OrderId = OrderId::from_u128(0x04d1);
pub const SESSION: SessionId = SessionId::from_u128(0x05e1);
const PRICE: Money = Money { amount: 4_999, currency: Currency::EUR };
pub const VERSION: u64 = 1_284;

pub fn commands() -> Vec<Command> {
    let mut commands = vec![
        Command::Scheduler(Tick::new(1_000)),
        members::Command::Register(members::Register { node_id: 3, incarnation: [0x33; 16], secret: None }).into(),
        members::Command::EvictMembers(members::EvictMembers { node_ids: vec![2, 3], last_kept_index: None }).into(),
        accounts::Command::Register(register()).into(),
        accounts::Command::SignIn(sign_in()).into(),
        accounts::Command::Refresh(refresh()).into(),
        accounts::Command::SignOut(SignOut { session_id: SESSION }).into(),
        accounts::Command::AddSigningKey(AddSigningKey { key: signing_key() }).into(),
        accounts::Command::ChangePassword(change_password()).into(),
        accounts::Command::SignOutEverywhere(sign_out_everywhere()).into(),
        accounts::Command::SetRole(SetRole { account_id: CREATOR, role: Role::Operator }).into(),
        accounts::Command::Disable(Disable { account_id: CREATOR }).into(),
        accounts::Command::Enable(Enable { account_id: CREATOR }).into(),
        accounts::Command::RotateSigningKey(rotate_signing_key()).into(),
        accounts::Command::RevokeSigningKey(revoke_signing_key()).into(),
        accounts::Command::Import(follows::import_accounts()).into(),
        accounts::Command::VerifyEmail(VerifyEmail { account_id: CREATOR }).into(),
    ];
    commands.extend(golden::accounts::commands().into_iter().map(Command::from));
    commands.extend(golden::guests::commands().into_iter().map(Command::from));
    commands.extend(golden::vouching::commands().into_iter().map(Command::from));
    commands.extend([
        Command::from(products::Command::Create(create())),
        products::Command::Edit(edit_product()).into(),
        products::Command::Retire(Retire { product_id: PRODUCT, creator_id: CREATOR }).into(),
        drops::Command::Schedule(schedule()).into(),
        drops::Command::Edit(edit_drop()).into(),
        drops::Command::Restock(restock()).into(),
        drops::Command::Pause(change_status()).into(),
        drops::Command::Resume(change_status()).into(),
        drops::Command::End(change_status()).into(),
        drops::Command::Cancel(change_status()).into(),
        drops::Command::Delay(delay()).into(),
        drops::Command::Withdraw(withdraw()).into(),
        orders::Command::Place(place()).into(),
        orders::Command::Unlock(unlock()).into(),
    ]);
    commands.extend(money::commands().into_iter().map(Command::from));
    commands
}

pub fn replies() -> Vec<Reply> {
    let mut replies = vec![
        Reply::Scheduler(TickReport { done: 1_000, more: true }),
        members::Reply::Registered(member()).into(),
        members::Reply::Evicted(2).into(),
        accounts::Reply::Registered(account()).into(),
        accounts::Reply::SignedIn(session()).into(),
        accounts::Reply::Refreshed(session()).into(),
        accounts::Reply::ReuseDetected.into(),
        accounts::Reply::SignedOut.into(),
        accounts::Reply::SigningKey(signing_key()).into(),
        accounts::Reply::Changed(disabled_account()).into(),
        accounts::Reply::Imported { added: 1, taken: 2 }.into(),
        accounts::Reply::ApiKey(golden::accounts::api_key()).into(),
        accounts::Reply::Done.into(),
        golden::vouching::vouched().into(),
        accounts::Reply::VouchRefused(accounts::Rejection::OwnSignInNeeded).into(),
        products::Reply::Created(product()).into(),
        products::Reply::Edited(product()).into(),
        products::Reply::Retired(product()).into(),
        drops::Reply::Scheduled(drop(), stock()).into(),
        drops::Reply::Changed(drop(), stock()).into(),
        orders::Reply::Placed(order()).into(),
        orders::Reply::Unlocked.into(),
    ];
    replies.extend(money::replies().into_iter().map(Reply::from));
    replies
}

pub fn rejections() -> Vec<Rejection> {
    let mut rejections = vec![
        Rejection::KeyReused,
        members::Rejection::OtherIncarnation.into(),
        accounts::Rejection::EmailTaken.into(),
        accounts::Rejection::AccountNotFound.into(),
        accounts::Rejection::SessionEnded.into(),
        accounts::Rejection::BadField.into(),
        accounts::Rejection::Disabled.into(),
        accounts::Rejection::ChangedSince.into(),
        accounts::Rejection::KeyNotFound.into(),
        accounts::Rejection::TooManyKeys.into(),
        accounts::Rejection::NotFound.into(),
        accounts::Rejection::ChangedRecently { until: NOW }.into(),
        accounts::Rejection::TooMany.into(),
        accounts::Rejection::SecondFactorNeeded.into(),
        accounts::Rejection::ProofUsed.into(),
        accounts::Rejection::Guest.into(),
        accounts::Rejection::EmailConfirmed.into(),
        accounts::Rejection::TooManyCorrections.into(),
        accounts::Rejection::OwnSignInNeeded.into(),
        accounts::Rejection::LinkEnded.into(),
        accounts::Rejection::EmailFollowsSite.into(),
        products::Rejection::NotACreator.into(),
        products::Rejection::NotFound.into(),
        products::Rejection::Changed { version: VERSION }.into(),
        products::Rejection::Retired.into(),
        products::Rejection::BadField.into(),
        products::Rejection::IdTaken.into(),
        products::Rejection::PictureNotFound.into(),
        drops::Rejection::NotFound.into(),
        drops::Rejection::WrongStatus { status: drops::Status::SoldOut }.into(),
        drops::Rejection::UnknownSku.into(),
        drops::Rejection::EndsTooEarly.into(),
        drops::Rejection::BadField.into(),
        drops::Rejection::IdTaken.into(),
        drops::Rejection::ChangedSince { version: VERSION }.into(),
        drops::Rejection::LimitNotRaised { limit: 2 }.into(),
        drops::Rejection::NotAvailable { available: 3 }.into(),
        drops::Rejection::NeedsNoParcel.into(),
        drops::Rejection::NotLater.into(),
        drops::Rejection::BadTerms.into(),
        drops::Rejection::BadDraw.into(),
        orders::Rejection::BadQuantity.into(),
        orders::Rejection::DropNotFound.into(),
        orders::Rejection::NotOpen { opens_at: NOW }.into(),
        orders::Rejection::Paused.into(),
        orders::Rejection::Ended.into(),
        orders::Rejection::UnknownSku.into(),
        orders::Rejection::LimitReached { limit: 2 }.into(),
        orders::Rejection::SoldOut.into(),
        orders::Rejection::IdTaken.into(),
        orders::Rejection::EmailNotVerified.into(),
        orders::Rejection::DrawOnly.into(),
        orders::Rejection::AccessNeeded.into(),
        orders::Rejection::WrongCode.into(),
        orders::Rejection::MailboxLimitReached { limit: 1 }.into(),
        orders::Rejection::MustWait { wait_ms: 600_000 }.into(),
    ];
    rejections.extend(money::rejections().into_iter().map(Rejection::from));
    rejections
}

pub fn events() -> Vec<Event> {
    let (drop_id, creator_id) = (DROP, CREATOR);
    let summary = || OrderSummary { order_id: ORDER, drop_id, buyer_id: BUYER, quantity: 2 };
    vec![
        accounts::Event::Registered { account_id: CREATOR, role: Role::Creator }.into(),
        accounts::Event::SessionClosed { session_id: SESSION }.into(),
        accounts::Event::SigningKeyAdded { key_id: "key-1".into(), added_at: NOW }.into(),
        accounts::Event::SessionsClosed { account_id: CREATOR, except: Some(SESSION) }.into(),
        accounts::Event::SigningKeyRetired { key_id: "key-1".into() }.into(),
        accounts::Event::SigningKeyRevoked { key_id: "key-1".into() }.into(),
        accounts::Event::EmailChanged { account_id: CREATOR }.into(),
        accounts::Event::Renamed { account_id: CREATOR }.into(),
        accounts::Event::SignInChanged { account_id: CREATOR }.into(),
        products::Event::Created { product_id: PRODUCT }.into(),
        products::Event::Edited { product_id: PRODUCT }.into(),
        products::Event::Retired { product_id: PRODUCT }.into(),
        drops::Event::Scheduled { drop_id, creator_id, starts_at: NOW }.into(),
        drops::Event::Live { drop_id, creator_id }.into(),
        drops::Event::LowStock { drop_id, creator_id, available: 3 }.into(),
        drops::Event::SoldOut { drop_id, creator_id }.into(),
        drops::Event::Restocked { drop_id, creator_id, items: stock().0 }.into(),
        drops::Event::Paused { drop_id, creator_id }.into(),
        drops::Event::Ended { drop_id, creator_id }.into(),
        drops::Event::Cancelled { drop_id, creator_id }.into(),
        edited_drop(None),
        drops::Event::Delayed { drop_id, creator_id, ships_by: 20_730, reason: "The glass broke.".into() }.into(),
        orders::Event::Reserved(summary()).into(),
        orders::Event::Confirmed(summary()).into(),
        orders::Event::Cancelled(summary()).into(),
        orders::Event::Expired(summary()).into(),
        orders::Event::Paying(summary()).into(),
        orders::Event::Failed(summary()).into(),
        orders::Event::Refunded(summary()).into(),
        orders::Event::Shipped(summary()).into(),
        orders::Event::PartiallyRefunded { order: summary(), amount: PRICE, units: Some(1) }.into(),
        payments::Event::Due { order_id: ORDER }.into(),
    ]
}

/// Complete requests, and a command with most optional fields absent.
pub fn requests() -> Vec<(&'static str, Request)> {
    let request_id = || "01JAGOLDENREQUEST".to_string();
    let idempotency = Idempotency { account: BUYER, key_hash: [0x11; 16], body_hash: [0x22; 16] };
    let edit = drops::Edit {
        drop_id: DROP,
        creator_id: CREATOR,
        starts_at: None,
        ends_at: None,
        items: None,
        per_customer_limit: None,
        hold_ms: None,
        low_stock_threshold: None,
        expected_version: None,
        time_zone: None,
        terms: None,
        options: Default::default(),
        seller_terms: None,
        changes: None,
        draw: None,
        shelf: None,
    };
    let (place, edit) = (orders::Command::Place(place()).into(), drops::Command::Edit(edit).into());
    vec![
        (
            "with a key",
            Request {
                request_id: request_id(),
                idempotency: Some(idempotency),
                command: place,
                operator: None,
                api_key: None,
            },
        ),
        (
            "without a key",
            Request { request_id: request_id(), idempotency: None, command: edit, operator: None, api_key: None },
        ),
    ]
}

pub fn outcomes() -> Vec<(&'static str, Outcome)> {
    let placed = Ok(orders::Reply::Placed(order()).into());
    let sold_out = Err(orders::Rejection::SoldOut.into());
    vec![
        ("a reply", Outcome { index: VERSION, replayed: false, result: placed.clone() }),
        ("a reply once more", Outcome { index: VERSION, replayed: true, result: placed }),
        ("a rejection", Outcome { index: VERSION, replayed: false, result: sold_out }),
    ]
}

pub fn roles() -> Vec<Role> {
    vec![Role::Buyer, Role::Creator, Role::Operator]
}

pub fn drop_phases() -> Vec<Phase> {
    vec![Phase::Scheduled, Phase::Live, Phase::Paused, Phase::Ended, Phase::Cancelled]
}

pub fn drop_statuses() -> Vec<drops::Status> {
    use drops::Status::*;
    vec![Upcoming, Live, Paused, SoldOut, Ended, Cancelled]
}

pub fn order_statuses() -> Vec<orders::Status> {
    use orders::Status::*;
    vec![Reserved, Confirmed, Cancelled, Expired, Paying, Failed, Refunding, Refunded]
}

pub fn register() -> accounts::Register {
    accounts::Register {
        account_id: CREATOR,
        email: "Ada@Example.com".into(),
        display_name: "Ada".into(),
        role: Role::Creator,
        password_hash: "$argon2id$v=19$m=19456,t=2,p=1$c2FsdA$aGFzaA".into(),
        language: None,
    }
}

pub fn sign_in() -> SignIn {
    SignIn {
        session_id: SESSION,
        account_id: CREATOR,
        refresh_hash: [0x44; 32],
        lifetime_ms: 2_592_000_000,
        session_epoch: None,
        device: None,
    }
}

pub fn refresh() -> Refresh {
    Refresh { session_id: SESSION, presented_hash: [0x44; 32], next_hash: [0x55; 32], lifetime_ms: 2_592_000_000 }
}

pub fn create() -> Create {
    Create {
        product_id: PRODUCT,
        creator_id: CREATOR,
        name: "Lamp".into(),
        description: "Gives light.".into(),
        image_url: Some("https://example.com/lamp.png".into()),
        price: PRICE,
        tags: vec!["home".into(), "light".into()],
        pictures: None,
        safety_information: None,
        draft: None,
        variants: None,
        more_image_urls: None,
        counts: None,
        settings: None,
    }
}

/// With all optional fields.
pub fn create_with_pictures() -> Create {
    Create { pictures: product_with_pictures().pictures, ..create() }
}

fn edit_product() -> products::Edit {
    products::Edit {
        product_id: PRODUCT,
        creator_id: CREATOR,
        expected_version: VERSION,
        name: Some("Lamp".into()),
        description: Some("Gives light.".into()),
        image_url: Some(String::new()),
        price: Some(PRICE),
        tags: Some(vec!["home".into()]),
        pictures: None,
        safety_information: None,
        draft: None,
        variants: None,
        more_image_urls: None,
        settings: None,
    }
}

/// With all optional fields.
pub fn edit_with_pictures() -> products::Edit {
    products::Edit { pictures: product_with_pictures().pictures, ..edit_product() }
}

pub fn schedule() -> Schedule {
    Schedule {
        drop_id: DROP,
        creator_id: CREATOR,
        product_id: PRODUCT,
        starts_at: Some(NOW),
        ends_at: Some(NOW.after_ms(3_600_000)),
        items: vec![NewItem { sku: "small".into(), stock: 3 }, NewItem { sku: "large".into(), stock: 70_000 }],
        per_customer_limit: 2,
        hold_ms: 300_000,
        low_stock_threshold: 10,
        time_zone: None,
        terms: None,
        options: Default::default(),
        draw: None,
        seller_terms: None,
        repeats: None,
        main_drop_id: None,
        units_from: None,
        shelf: None,
    }
}

pub fn schedule_in_a_time_zone() -> Schedule {
    Schedule { time_zone: Some("Europe/Berlin".into()), ..schedule() }
}

pub fn edit_in_a_time_zone() -> drops::Edit {
    drops::Edit { time_zone: Some("Europe/Berlin".into()), ..edit_drop() }
}

pub fn new_terms() -> NewTerms {
    let SaleTerms { ships_to, ships_by, tax_rate, seller, verified_email, .. } = sale_terms();
    NewTerms {
        ships_to: Some(ships_to),
        ships_by,
        tax_rate,
        seller,
        verified_email,
        code: None,
        followers_since: None,
        per_card: None,
        reduced_tax_rate: None,
    }
}

fn new_terms_for_confirmed_addresses() -> NewTerms {
    NewTerms { verified_email: Some(true), ..new_terms() }
}

/// Terms with all optional fields.
fn new_terms_for_early_access() -> NewTerms {
    NewTerms { code: Some([0xf1; 16]), followers_since: Some(NOW), ..new_terms_for_confirmed_addresses() }
}

pub fn schedule_with_terms() -> Schedule {
    Schedule { terms: Some(new_terms()), ..schedule_in_a_time_zone() }
}

pub fn edit_with_terms() -> drops::Edit {
    drops::Edit { terms: Some(new_terms()), ..edit_in_a_time_zone() }
}

pub fn schedule_with_offers() -> Schedule {
    let terms = Some(new_terms_for_confirmed_addresses());
    Schedule { terms, options: drops::DropOptions::default().offer_ms(Some(86_400_000)), ..schedule_in_a_time_zone() }
}

/// With all optional fields.
pub fn schedule_with_draw() -> Schedule {
    let (terms, draw) = (Some(new_terms_for_early_access()), Some(draws::announced(NOW).into()));
    Schedule { terms, draw, ..schedule_with_offers() }
}

pub fn edit_with_offers() -> drops::Edit {
    let terms = Some(new_terms_for_confirmed_addresses());
    drops::Edit { terms, options: drops::DropOptions::default().offer_ms(Some(86_400_000)), ..edit_in_a_time_zone() }
}

/// With all optional fields.
pub fn edit_for_early_access() -> drops::Edit {
    drops::Edit { terms: Some(new_terms_for_early_access()), ..edit_with_offers() }
}

fn edit_drop() -> drops::Edit {
    drops::Edit {
        drop_id: DROP,
        creator_id: CREATOR,
        starts_at: Some(NOW),
        ends_at: Some(NOW.after_ms(3_600_000)),
        items: Some(vec![NewItem { sku: "small".into(), stock: 3 }]),
        per_customer_limit: Some(2),
        hold_ms: Some(300_000),
        low_stock_threshold: Some(10),
        expected_version: Some(VERSION),
        time_zone: None,
        terms: None,
        options: Default::default(),
        seller_terms: None,
        changes: None,
        draw: None,
        shelf: None,
    }
}

pub fn restock() -> Restock {
    Restock { drop_id: DROP, creator_id: CREATOR, sku: "small".into(), quantity: 5 }
}

pub fn withdraw() -> Withdraw {
    Withdraw { drop_id: DROP, creator_id: CREATOR, sku: "small".into(), quantity: 5 }
}

pub fn delay() -> Delay {
    Delay { drop_id: DROP, creator_id: CREATOR, ships_by: 20_730, reason: "The glass broke.".into() }
}

pub fn change_status() -> ChangeStatus {
    ChangeStatus { drop_id: DROP, creator_id: CREATOR }
}

pub fn place() -> PlaceOrder {
    PlaceOrder {
        order_id: ORDER,
        buyer_id: BUYER,
        drop_id: DROP,
        sku: Some("small".into()),
        quantity: 2,
        sources: None,
        metadata: None,
    }
}

fn unlock() -> Unlock {
    Unlock { drop_id: DROP, account_id: BUYER, code: [0xf1; 16] }
}

pub fn account() -> Account {
    Account {
        id: CREATOR,
        email: "Ada@Example.com".into(),
        display_name: "Ada".into(),
        role: Role::Creator,
        password_hash: "$argon2id$v=19$m=19456,t=2,p=1$c2FsdA$aGFzaA".into(),
        created_at: NOW,
        version: VERSION,
        session_epoch: None,
        disabled_at: None,
        email_verified_at: None,
        email_refused_at: None,
        former_email: None,
        closed_at: None,
        sites: None,
        second_factor: None,
        password_mailed_at: None,
        guest: None,
        email_corrections: None,
        external_id: None,
        language: None,
    }
}

pub fn disabled_account() -> Account {
    Account { session_epoch: Some(2), disabled_at: Some(NOW), ..account() }
}

pub fn account_with_refused_address() -> Account {
    Account { email_verified_at: Some(NOW), email_refused_at: Some(NOW.after_ms(1)), ..disabled_account() }
}

pub fn session() -> Session {
    Session {
        id: SESSION,
        account_id: CREATOR,
        refresh_hash: [0x44; 32],
        opened_at: NOW,
        expires_at: NOW.after_ms(2_592_000_000),
        session_epoch: None,
        device: None,
        vouching: None,
    }
}

pub fn later_session() -> Session {
    Session { session_epoch: Some(2), ..session() }
}

pub fn signing_key() -> SigningKey {
    let (private, public) = (vec![0x66; 48], vec![0x77; 32]);
    SigningKey { id: "key-1".into(), private, public, added_at: None, retires_at: None }
}

pub fn retiring_key() -> SigningKey {
    SigningKey { added_at: Some(NOW), retires_at: Some(NOW.after_ms(900_000)), ..signing_key() }
}

pub fn change_password() -> ChangePassword {
    ChangePassword {
        account_id: CREATOR,
        password_hash: "$argon2id$v=19$m=19456,t=2,p=1$c2FsdA$b3RoZXI".into(),
        keep: Some(SESSION),
        password_check: Some(PasswordCheck { session_epoch: Some(2) }),
        by_mail: None,
    }
}

fn sign_out_everywhere() -> SignOutEverywhere {
    SignOutEverywhere { account_id: CREATOR, except: Some(SESSION) }
}

fn rotate_signing_key() -> RotateSigningKey {
    RotateSigningKey { key: signing_key(), old_valid_for_ms: 900_000, expected_signer: Some("key-0".into()) }
}

fn revoke_signing_key() -> RevokeSigningKey {
    RevokeSigningKey { key_id: "key-0".into(), replacement: signing_key() }
}

pub fn record() -> Record {
    Record {
        number: 7,
        at: NOW,
        index: VERSION,
        request_id: "01JAGOLDENREQUEST".into(),
        actor: Actor::Account(CREATOR),
        action: Action::RoleSet,
        subject: BUYER.to_string(),
        detail: "role=operator".into(),
        previous: [0x99; 32],
        hash: [0xaa; 32],
    }
}

pub fn head() -> Head {
    Head { number: 7, hash: [0xaa; 32] }
}

pub fn product() -> Product {
    Product {
        id: PRODUCT,
        creator_id: CREATOR,
        name: "Lamp".into(),
        description: "Gives light.".into(),
        image_url: Some("https://example.com/lamp.png".into()),
        price: PRICE,
        tags: vec!["home".into(), "light".into()],
        created_at: NOW,
        version: VERSION,
        retired: false,
        pictures: None,
        safety_information: None,
        draft: None,
        variants: None,
        tax_class: livedrop_domain::TaxClass::Standard,
        more_image_urls: None,
        delivery: None,
        expires_at: None,
        unlisted: None,
        sku: None,
        fresh: None,
    }
}

/// A product with all optional fields.
pub fn product_with_pictures() -> Product {
    Product { pictures: Some(vec![pictures::PICTURE, pictures::OTHER_PICTURE]), ..product() }
}

pub fn minimal_product() -> Product {
    Product { image_url: None, tags: vec![], retired: true, ..product() }
}

pub fn drop() -> Drop {
    Drop {
        id: DROP,
        creator_id: CREATOR,
        product_id: PRODUCT,
        unit_price: PRICE,
        phase: Phase::Live,
        sold_out: true,
        low_stock_notified: true,
        starts_at: NOW,
        ends_at: NOW.after_ms(3_600_000),
        per_customer_limit: 2,
        hold_ms: 300_000,
        low_stock_threshold: 10,
        created_at: NOW,
        version: VERSION,
        waitlisted_items: None,
        time_zone: None,
        terms: None,
        options: Default::default(),
        has_ledger: None,
        seller_details: None,
        set_aside: None,
        takedown: None,
        waits_end_at: None,
        main_drop_id: None,
        early_drop_id: None,
        moved_units: None,
        draw: None,
        settlement: None,
        room_closed_at: None,
        head_start: None,
        blocked_items: None,
        kept_units: None,
        longer_holds_end_at: None,
        moved_items: None,
        awaits_early_check: None,
        has_main_units: None,
        run: None,
        terms_at_opening: None,
        set_aside_at_restore: None,
        shelf_marks: None,
        product_skus: None,
    }
}

pub fn drop_without_end() -> Drop {
    Drop { ends_at: Timestamp::NEVER, sold_out: false, low_stock_notified: false, ..drop() }
}

pub fn drop_in_a_time_zone() -> Drop {
    Drop { waitlisted_items: Some(vec![0, 1]), time_zone: Some("Europe/Berlin".into()), ..drop() }
}

pub fn drop_with_terms() -> Drop {
    Drop { terms: Some(sale_terms().into()), ..drop_in_a_time_zone() }
}

pub fn drop_with_offers() -> Drop {
    let terms = Some(sale_terms_for_confirmed_addresses().into());
    Drop { terms, options: drops::DropOptions::default().offer_ms(Some(86_400_000)), ..drop_in_a_time_zone() }
}

/// A drop with all optional fields.
pub fn drop_with_draw() -> Drop {
    let (terms, draw) = (Some(sale_terms_for_early_access().into()), Some(draws::terms().into()));
    Drop { terms, has_ledger: Some(true), set_aside: Some(4), draw, ..drop_with_offers() }
}

pub fn sale_terms() -> SaleTerms {
    SaleTerms {
        ships_to: vec![
            destination(),
            Destination {
                country: Country::OTHER,
                postage: 2_490,
                tax_rate: None,
                additional_postage: None,
                region: None,
                not_shipped: None,
                reduced_tax_rate: None,
                shipping_untaxed: None,
                free_from: None,
            },
        ],
        ships_by: Some(20_720),
        delay_reason: Some("The glass broke.".into()),
        tax_rate: Some(19_000),
        seller: Some("Ada, 1 Lamp Street".into()),
        verified_email: None,
        code: None,
        followers_since: None,
        per_card: None,
        reduced_tax_rate: None,
        base_postage: None,
    }
}

fn sale_terms_for_confirmed_addresses() -> SaleTerms {
    SaleTerms { verified_email: Some(true), ..sale_terms() }
}

/// Terms with all optional fields.
pub fn sale_terms_for_early_access() -> SaleTerms {
    SaleTerms { code: Some([0xf1; 16]), followers_since: Some(NOW), ..sale_terms_for_confirmed_addresses() }
}

pub fn destination() -> Destination {
    Destination {
        country: "CH".parse().expect("two letters"),
        postage: 1_490,
        tax_rate: Some(8_100),
        additional_postage: None,
        region: None,
        not_shipped: None,
        reduced_tax_rate: None,
        shipping_untaxed: None,
        free_from: None,
    }
}

pub fn stock() -> Stock {
    Stock(vec![
        Item { sku: "small".into(), stock: 3, available: 0, held: 1, sold: 2 },
        Item { sku: "large".into(), stock: 70_000, available: 69_999, held: 0, sold: 1 },
    ])
}

pub fn order() -> Order {
    Order {
        id: ORDER,
        buyer_id: BUYER,
        drop_id: DROP,
        product_id: PRODUCT,
        sku: "small".into(),
        quantity: 2,
        unit_price: PRICE,
        status: orders::Status::Reserved,
        created_at: NOW,
        hold_expires_at: NOW.after_ms(300_000),
        placed_index: VERSION,
        version: VERSION + 1,
        extended_to: None,
        shipping: None,
        refunded_units: None,
        restocked_units: None,
        withdrawn_at: None,
        pickup: None,
        claims: None,
        more_lines: None,
        withdrawn_units: None,
        delivered_units: None,
        no_shipping: None,
        placed_line: None,
        product_sku: None,
        unpaid: None,
        added_tax_rate: None,
        stored_bill: None,
        placed_by: None,
        discount: None,
        metadata: None,
    }
}

pub fn member() -> Member {
    Member {
        node_id: 3,
        incarnation: [0x33; 16],
        registered_index: VERSION,
        to_vote: None,
        promoted_index: None,
        removed_index: None,
    }
}

pub fn meta() -> Meta {
    Meta { clock: NOW, hash: [0x88; 32], index: VERSION, newest_order: ORDER }
}

pub fn edited_drop(starts_at: Option<Timestamp>) -> Event {
    drops::Event::Edited {
        drop_id: DROP,
        creator_id: CREATOR,
        starts_at,
        ends_at: None,
        per_customer_limit: None,
        hold_ms: None,
        draw_at: None,
        items: None,
    }
    .into()
}

/// An event with all optional fields.
pub fn drop_with_other_rules() -> Event {
    drops::Event::Edited {
        drop_id: DROP,
        creator_id: CREATOR,
        starts_at: Some(NOW),
        ends_at: Some(NOW.after_ms(3_600_000)),
        per_customer_limit: Some(4),
        hold_ms: Some(900_000),
        draw_at: None,
        items: Some(stock().0),
    }
    .into()
}

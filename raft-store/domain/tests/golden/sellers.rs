//! One value of each type of the `sellers` module.

use livedrop_domain::catalogue::{pictures, products};
use livedrop_domain::checking::sample_shop;
use livedrop_domain::machine::scheduler::Tick;
use livedrop_domain::operating::members;
use livedrop_domain::people::accounts;
use livedrop_domain::people::sellers::{
    Application, ApplicationState, Apply, CancelDrop, Command, CreatorName, Decide, Event, Ground, IndexNames,
    Register, Rejection, Rename, Reply, Restore, Seller, Subject, TakeDown, Takedown,
};
use livedrop_domain::selling::drops;
use livedrop_domain::selling::drops::{Drop, TakedownMark};
use livedrop_domain::storage::keys;
use livedrop_domain::{self as domain, DropId, MemView, ProductId, SessionId};

use super::file::{check, check_bytes, hex};
use super::pictures::PICTURE;
use super::values::{self, CREATOR, NOW};
use livedrop_domain::machine::state_machine::testing::Machine;

const DROP: DropId = DropId::from_u128(0x0d01);
const PRODUCT: Subject = Subject::Product(ProductId::from_u128(0x0b01));
const NAME_KEYS: [u64; 2] = [0x1111, 0x2222];

pub fn commands() -> Vec<domain::Command> {
    let name = CreatorName { account_id: CREATOR, name: "Ada".into(), keys: NAME_KEYS };
    let edit = accounts::Edit { account_id: CREATOR, display_name: Some("Ada".into()), language: None };
    let apply = Apply {
        account_id: CREATOR,
        display_name: "Ada".into(),
        message: "Lamps".into(),
        name_keys: Some(NAME_KEYS),
        keep: Some(SessionId::from_u128(5)),
    };
    let account = sample_shop::account(1, accounts::Role::Creator);
    let commands = [
        Command::Register(Register { account, name_keys: NAME_KEYS }),
        Command::Apply(apply),
        Command::Decide(Decide { applicant: name.clone(), is_approved: true, reason: "Welcome".into() }),
        Command::Rename(Rename { edit, name_keys: NAME_KEYS }),
        Command::IndexNames(IndexNames { names: vec![name] }),
        Command::TakeDown(TakeDown { subject: PRODUCT, ground: Ground::Terms, reason: "A copy".into() }),
        Command::Restore(Restore { subject: Subject::Creator(CREATOR) }),
        Command::CancelDrop(CancelDrop { drop_id: DROP }),
    ];
    commands.map(Into::into).into()
}

pub fn replies() -> Vec<domain::Reply> {
    let drop = Drop { takedown: Some(TakedownMark { resumes: true }), ..values::drop() };
    let replies = [
        Reply::Account(values::account()),
        Reply::Application(values::account(), Some(application(ApplicationState::Approved))),
        Reply::TakenDown(takedown()),
        Reply::DropCancelled(drop, values::stock()),
        Reply::Done,
    ];
    replies.map(Into::into).into()
}

pub fn rejections() -> Vec<domain::Rejection> {
    use Rejection::*;
    let own = [BadField, NotFound, NameTaken, NotApproved, CannotApply, AlreadyApproved, Renamed];
    let full = OverQuota { used_bytes: 16_777_000, quota_bytes: 16_777_216 };
    own.into_iter().map(Into::into).chain([full.into(), drops::Rejection::TakenDown.into()]).collect()
}

pub fn events() -> Vec<domain::Event> {
    let events = [
        Event::VisibilityChanged { subject: Subject::Drop(DROP), is_hidden: true },
        Event::TakenDown { subject: PRODUCT, creator_id: CREATOR },
        Event::Restored { subject: PRODUCT, creator_id: CREATOR },
        Event::Decided { account_id: CREATOR },
    ];
    events.map(Into::into).into()
}

fn takedown() -> Takedown {
    let (ground, reason) = (Ground::Illegal, "A copy".into());
    Takedown { subject: PRODUCT, creator_id: CREATOR, ground, reason, at: NOW, pictures: vec![PICTURE] }
}

fn application(state: ApplicationState) -> Application {
    Application { state, message: "Lamps".into(), applied_at: NOW, decided_at: Some(NOW), reason: Some("Why".into()) }
}

#[test]
fn rows_of_sellers_keep_their_bytes() {
    let seller = |state| Seller {
        application: Some(application(state)),
        is_suspended: true,
        name_keys: Some(NAME_KEYS),
        unapproved_products: None,
    };
    let sellers = vec![
        ("pending", seller(ApplicationState::Pending)),
        ("approved", seller(ApplicationState::Approved)),
        ("declined", seller(ApplicationState::Declined)),
        ("with products", Seller { unapproved_products: Some(3), ..seller(ApplicationState::Pending) }),
    ];
    check("sellers.txt", sellers);
    check("takedowns.txt", vec![("of a product", takedown())]);
}

/// A shop with every kind of row of this module, in the middle of the takedown of a product with many drops.
pub fn shop() -> MemView {
    let mut machine = Machine::at_version(1).and_creator();
    machine.run(members::ActivateVersion { version: 4 }).expect("the version is supported");
    let product = products::Create { pictures: Some(vec![PICTURE]), ..sample_shop::product(1, 1) };
    let file = pictures::PictureFile { hash: [7; 32], bytes: 100, width: 40, height: 30, in_bucket: false };
    let subject = Subject::Product(product.product_id);
    let mut commands: Vec<domain::Command> = vec![
        Tick::new(100).with_backfill().into(),
        Register { account: sample_shop::account(2, accounts::Role::Creator), name_keys: NAME_KEYS }.into(),
        pictures::Add { id: PICTURE, creator_id: product.creator_id, file: Some(file), quota_bytes: 1_000 }.into(),
        pictures::Confirm { id: PICTURE }.into(),
        product.into(),
    ];
    commands.extend((1..18).map(|n| drops::Schedule { drop_id: DropId::from_u128(n), ..sample_shop::drop(1) }.into()));
    let (order_id, buyer_id) = (domain::OrderId::from_u128(1), machine.buyer(11));
    let drop_id = DropId::from_u128(17);
    commands.push(
        domain::selling::orders::PlaceOrder {
            order_id,
            buyer_id,
            drop_id,
            sku: None,
            quantity: 1,
            sources: None,
            metadata: None,
        }
        .into(),
    );
    commands.push(TakeDown { subject, ground: Ground::Illegal, reason: "A copy".into() }.into());
    for command in commands {
        machine.run(command).expect("the command is valid");
    }
    machine.view
}

#[test]
fn rows_of_takedowns_keep_their_keys_and_bytes() {
    let is_own = |key: &[u8]| (keys::TAKEDOWN..=keys::TAKEDOWN_FENCE[0]).contains(&key[0]) || key == [keys::META, 3];
    let rows = shop().0.into_iter().filter(|(key, _)| is_own(key));
    check_bytes("rows-of-takedowns.txt", rows.map(|(key, value)| (hex(&key), value)).collect());
}

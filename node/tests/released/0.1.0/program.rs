//! A program of the first release: it sets every field of all requests and calls every method of the client. It must
//! still compile, so released request types get no new fields; new ones need another type or method.

use std::time::Duration;

use livedrop_client::peer_client::{Certificates, Peers};
use livedrop_client::{Client, Endpoint, Endpoints, Policy};
use livedrop_proto::rest::accounts::{ChangePassword, CreateAccount, PublicRole, Refresh, Role, SignIn};
use livedrop_proto::rest::admin::{
    AdminCreateAccount, ImportAccounts, ImportedAccount, ReadHash, SetPassword, SetRole,
};
use livedrop_proto::rest::audit::ReadAudit;
use livedrop_proto::rest::drops::{CreateDrop, DropStage, EditDrop, ListDrops, NewItem, Restock};
use livedrop_proto::rest::events::{FollowEvents, ListEvents};
use livedrop_proto::rest::follows::{ImportFollowers, ReadFollowing};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::notifications::{MarkRead, Preferences};
use livedrop_proto::rest::orders::{FindOrder, PayOrder, PlaceOrder, ReadOrder, RefundOrder};
use livedrop_proto::rest::products::{CreateProduct, EditProduct, ListProducts};
use livedrop_proto::rest::search::{FoundStatus, SearchProducts, SearchSort, SuggestNames};
use livedrop_proto::rest::waitlist::JoinWaitlist;
use livedrop_proto::rest::webhooks::{CreateWebhookEndpoint, EditWebhookEndpoint, RotateWebhookSecret};
use livedrop_proto::rest::{Consistency, Money};
use serde::Serialize;
use serde_json::Value;

use super::calls::every_call;
use livedrop_testing::released::{Lines, keeps};

#[test]
fn every_request_of_a_program_is_sent_as_it_was() {
    let sent = |(name, request): (&str, Value)| {
        let fields = request.as_object().unwrap().clone();
        fields.into_iter().map(move |(field, value)| format!("{name} sends {field}: {value}")).collect::<Vec<_>>()
    };
    keeps("requests.txt", &requests().into_iter().flat_map(sent).collect::<Lines>());
}

fn text() -> String {
    "text".to_owned()
}

fn requests() -> Vec<(&'static str, Value)> {
    fn sent(name: &'static str, request: &impl Serialize) -> (&'static str, Value) {
        (name, serde_json::to_value(request).unwrap())
    }
    vec![
        sent(
            "CreateAccount",
            &CreateAccount { email: text(), password: text(), display_name: text(), role: PublicRole::Buyer },
        ),
        sent("SignIn", &SignIn { email: text(), password: text() }),
        sent("Refresh", &Refresh { refresh_token: text() }),
        sent("ChangePassword", &ChangePassword { current_password: text(), new_password: text() }),
        sent("ReadHash", &ReadHash { index: Some(1) }),
        sent(
            "AdminCreateAccount",
            &AdminCreateAccount { email: text(), password: text(), display_name: text(), role: Role::Buyer },
        ),
        sent("SetRole", &SetRole { role: Role::Buyer }),
        sent("SetPassword", &SetPassword { password: text() }),
        sent(
            "ImportAccounts",
            &ImportAccounts {
                accounts: vec![ImportedAccount {
                    id: Some(text()),
                    email: text(),
                    display_name: text(),
                    role: Role::Buyer,
                    password_hash: Some(text()),
                }],
            },
        ),
        sent(
            "ImportedAccount",
            &ImportedAccount {
                id: Some(text()),
                email: text(),
                display_name: text(),
                role: Role::Buyer,
                password_hash: Some(text()),
            },
        ),
        sent(
            "ReadAudit",
            &ReadAudit {
                limit: Some(1),
                cursor: Some(text()),
                after: Some(1),
                actor: Some(text()),
                subject: Some(text()),
                consistency: Some(Consistency::Linearizable),
            },
        ),
        sent(
            "CreateDrop",
            &CreateDrop {
                product_id: text(),
                starts_at: Some(text()),
                ends_at: Some(text()),
                items: Some(vec![NewItem { sku: text(), stock: 1 }]),
                stock: Some(1),
                per_customer_limit: 1,
                hold_seconds: Some(1),
                low_stock_threshold: 1,
            },
        ),
        sent("NewItem", &NewItem { sku: text(), stock: 1 }),
        sent(
            "EditDrop",
            &EditDrop {
                starts_at: Some(text()),
                ends_at: Some(text()),
                items: Some(vec![NewItem { sku: text(), stock: 1 }]),
                per_customer_limit: Some(1),
                hold_seconds: Some(1),
                low_stock_threshold: Some(1),
            },
        ),
        sent("Restock", &Restock { sku: Some(text()), quantity: 1 }),
        sent(
            "ListDrops",
            &ListDrops {
                status: Some(DropStage::Upcoming),
                creator_id: Some(text()),
                limit: Some(1),
                cursor: Some(text()),
                consistency: Some(Consistency::Linearizable),
            },
        ),
        sent("FollowEvents", &FollowEvents { last_event_id: Some(text()) }),
        sent("ListEvents", &ListEvents { after: Some(text()), limit: Some(1) }),
        sent("ReadFollowing", &ReadFollowing { consistency: Some(Consistency::Linearizable) }),
        sent("ImportFollowers", &ImportFollowers { creator_id: text(), followers: vec![text()] }),
        sent("Page", &Page { limit: Some(1), cursor: Some(text()), consistency: Some(Consistency::Linearizable) }),
        sent("Money", &Money { amount: 1, currency: text() }),
        sent("MarkRead", &MarkRead { through: text() }),
        sent("Preferences", &Preferences { muted_creators: vec![text()], types_off: vec![text()] }),
        sent(
            "PlaceOrder",
            &PlaceOrder { drop_id: text(), sku: Some(text()), quantity: 1, payment_method: Some(text()) },
        ),
        sent("PayOrder", &PayOrder { payment_method: text() }),
        sent("RefundOrder", &RefundOrder { amount: Some(1), restock: true }),
        sent("FindOrder", &FindOrder { idempotency_key: text(), consistency: Some(Consistency::Linearizable) }),
        sent("ReadOrder", &ReadOrder { wait: Some(text()), consistency: Some(Consistency::Linearizable) }),
        sent(
            "CreateProduct",
            &CreateProduct {
                name: text(),
                description: text(),
                image_url: Some(text()),
                price: Money { amount: 1, currency: text() },
                tags: vec![text()],
            },
        ),
        sent(
            "EditProduct",
            &EditProduct {
                name: Some(text()),
                description: Some(text()),
                image_url: Some(text()),
                price: Some(Money { amount: 1, currency: text() }),
                tags: Some(vec![text()]),
            },
        ),
        sent(
            "ListProducts",
            &ListProducts {
                creator_id: Some(text()),
                tag: Some(text()),
                limit: Some(1),
                cursor: Some(text()),
                consistency: Some(Consistency::Linearizable),
            },
        ),
        sent(
            "SearchProducts",
            &SearchProducts {
                q: Some(text()),
                creator_id: Some(text()),
                tag: Some(text()),
                status: Some(FoundStatus::None),
                price_min: Some(1),
                price_max: Some(1),
                in_stock: Some(true),
                sort: Some(SearchSort::Relevance),
                limit: Some(1),
                cursor: Some(text()),
                consistency: Some(Consistency::Linearizable),
            },
        ),
        sent("SuggestNames", &SuggestNames { q: text() }),
        sent("JoinWaitlist", &JoinWaitlist { sku: Some(text()), quantity: Some(1) }),
        sent("CreateWebhookEndpoint", &CreateWebhookEndpoint { url: text(), events: vec![text()] }),
        sent(
            "EditWebhookEndpoint",
            &EditWebhookEndpoint { url: Some(text()), events: Some(vec![text()]), enabled: Some(true) },
        ),
        sent("RotateWebhookSecret", &RotateWebhookSecret { keep_old_seconds: Some(1) }),
    ]
}

#[test]
fn a_program_begins_as_it_did() {
    let nodes: Endpoints = "http://127.0.0.1:1,http://127.0.0.1:2".parse().unwrap();
    let first: Endpoint = nodes.all()[0].clone();
    let policy =
        Policy { attempts: 1, first_pause: Duration::ZERO, longest_pause: Duration::ZERO, patience: Duration::ZERO };
    let client = Client::with_timeout(nodes, Duration::from_secs(1)).with_policy(policy).with_token("token").at(&first);
    assert_eq!(client.endpoints(), [first]);
    // The future is never polled, so nothing is sent.
    drop(every_call(&client));
    let certificates = Certificates { authority: text(), certificate: text(), key: text().into() };
    assert!(Peers::secured(&[], &certificates).is_ok() && Peers::new(&[], &[]).is_ok());
}

//! Calls every method of the client library as a program of the first release does. This test passes if it compiles.

use std::time::Duration;

use livedrop_client::{Answer, Client, Error, Events as Stream, IdempotencyKey};
use livedrop_proto::rest::accounts::{Account, CreateAccount, Jwks, Role, Session};
use livedrop_proto::rest::admin::{
    AdminAccount, AdminCreateAccount, Happened, ImportAccounts, ImportedAccounts, NodeStatus, SigningKey, SigningKeys,
    StateHash,
};
use livedrop_proto::rest::audit::{AuditRecord, ReadAudit};
use livedrop_proto::rest::cluster::Cluster;
use livedrop_proto::rest::creators::Creator;
use livedrop_proto::rest::drops::{CreateDrop, Drop, DropStats, EditDrop, ListDrops, Restock};
use livedrop_proto::rest::events::{Events, ListEvents};
use livedrop_proto::rest::follows::{Followed, ImportFollowers, ImportedFollowers};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::notifications::{Notification, Preferences};
use livedrop_proto::rest::orders::{Order, PayOrder, PlaceOrder, RefundOrder};
use livedrop_proto::rest::payments::{Movement, PaymentLine};
use livedrop_proto::rest::products::{CreateProduct, EditProduct, ListProducts, Product};
use livedrop_proto::rest::search::{SearchPage, SearchProducts, Suggestions};
use livedrop_proto::rest::waitlist::{JoinWaitlist, WaitlistPlace};
use livedrop_proto::rest::{Consistency, List};

/// A value of any type. The calls are only compiled, never run.
fn given<T>() -> T {
    unreachable!("nobody is asked")
}

pub async fn every_call(client: &Client) -> Result<(), Error> {
    let _: Account = client.create_account(given::<&CreateAccount>()).await?;
    let _: Session = client.sign_in("", "").await?;
    let _: Session = client.refresh("").await?;
    client.sign_out().await?;
    client.sign_out_everywhere().await?;
    client.change_password("", "").await?;
    let _: Account = client.me().await?;
    let _: Jwks = client.signing_keys().await?;
    let _: Product = client.create_product(given::<&CreateProduct>()).await?;
    let _: Answer<Product> = client.product("").await?;
    let _: Product = client.edit_product("", "", given::<&EditProduct>()).await?;
    client.retire_product("").await?;
    let _: List<Product> = client.products(given::<&ListProducts>()).await?;
    let _: Answer<SearchPage> = client.search(given::<&SearchProducts>()).await?;
    let _: Suggestions = client.suggest("").await?;
    let _: Drop = client.create_drop(given::<&CreateDrop>()).await?;
    let _: Answer<Drop> = client.drop("", Some(Consistency::Local)).await?;
    let _: List<Drop> = client.drops(given::<&ListDrops>()).await?;
    let _: Drop = client.edit_drop("", given::<&EditDrop>()).await?;
    let _: Drop = client.restock("", given::<&Restock>()).await?;
    let _: Drop = client.pause_drop("").await?;
    let _: Drop = client.resume_drop("").await?;
    let _: Drop = client.end_drop("").await?;
    let _: Drop = client.cancel_drop("").await?;
    let _: List<Order> = client.drop_orders("", given::<&Page>()).await?;
    let _: DropStats = client.drop_stats("").await?;
    let _: Answer<Order> = client.place_order(given::<&PlaceOrder>(), given::<&IdempotencyKey>()).await?;
    let _: Answer<Order> = client.order("", Some(Consistency::Local)).await?;
    let _: Option<Answer<Order>> = client.find_order(given::<&IdempotencyKey>()).await?;
    let _: List<Order> = client.my_orders(given::<&Page>()).await?;
    let _: Order = client.cancel_order("").await?;
    let _: Answer<Order> = client.pay_order("", given::<&PayOrder>(), given::<&IdempotencyKey>()).await?;
    let _: Answer<Order> = client.refund_order("", given::<&RefundOrder>(), given::<&IdempotencyKey>()).await?;
    let _: Answer<Order> = client.changed_order("", Duration::ZERO).await?;
    let _: List<PaymentLine> = client.payments(given::<&Page>()).await?;
    let _: List<Movement> = client.payment_ledger(given::<&Page>()).await?;
    let _: WaitlistPlace = client.join_waitlist("", given::<&JoinWaitlist>()).await?;
    let _: Option<WaitlistPlace> = client.waitlist_place("").await?;
    client.leave_waitlist("").await?;
    client.follow("").await?;
    client.unfollow("").await?;
    let _: Creator = client.creator("").await?;
    let _: bool = client.follows("").await?;
    let _: List<Followed> = client.following(given::<&Page>()).await?;
    let _: List<Followed> = client.followers("", given::<&Page>()).await?;
    let _: ImportedFollowers = client.import_followers(given::<&ImportFollowers>()).await?;
    let _: ImportedAccounts = client.import_accounts(given::<&ImportAccounts>()).await?;
    let _: List<Notification> = client.notifications(given::<&Page>()).await?;
    client.read_notifications("").await?;
    let _: Preferences = client.notification_preferences().await?;
    let _: Preferences = client.set_notification_preferences(given::<&Preferences>()).await?;
    let _: Stream = client.drop_events("", Some(given()));
    let _: Stream = client.events(Some(given()));
    let _: Events = client.feed(given::<&ListEvents>()).await?;
    let _: Cluster = client.cluster().await?;
    let _: NodeStatus = client.node_status().await?;
    let _: StateHash = client.state_hash(Some(1)).await?;
    let _: Account = client.create_any_account(given::<&AdminCreateAccount>()).await?;
    let _: List<AdminAccount> = client.accounts(given::<&Page>()).await?;
    let _: AdminAccount = client.account("").await?;
    let _: AdminAccount = client.set_role("", Role::Buyer).await?;
    client.set_password("", "").await?;
    client.sign_out_account("").await?;
    let _: AdminAccount = client.set_disabled("", true).await?;
    let _: SigningKeys = client.keys().await?;
    let _: SigningKey = client.rotate_key().await?;
    client.revoke_key("").await?;
    client.drain(true).await?;
    let _: Happened = client.happened("").await?;
    let _: List<AuditRecord> = client.audit(given::<&ReadAudit>()).await?;
    Ok(())
}

//! Stock and orders in Postgres: one function call and one transaction per purchase.

use std::net::SocketAddr;

use anyhow::Context;
use deadpool_postgres::{Manager, Pool};
use tokio_postgres::{Config, NoTls};

use super::{PurchaseOutcome, UNLIMITED_STOCK};

const TABLES: &str = "
    create table drops (id int primary key, available bigint not null check (available >= 0));
    create table shares (buyer text primary key, units bigint not null);
    create table orders (id bigint generated always as identity primary key, buyer text not null,
                         units bigint not null, placed_at timestamptz not null default now());";

/// A refusal raises an exception, which rolls the transaction back.
const BUY: &str = "
    create function buy(who text, wanted bigint, most bigint) returns bigint language plpgsql as $$
    declare placed bigint;
    begin
        update drops set available = available - wanted where id = 1 and available >= wanted;
        if not found then raise exception 'sold_out'; end if;
        insert into shares values (who, wanted) on conflict (buyer)
            do update set units = shares.units + wanted where shares.units + wanted <= most;
        if not found then raise exception 'limit_reached'; end if;
        insert into orders (buyer, units) values (who, wanted) returning id into placed;
        return placed;
    end $$;";

pub struct Postgres(Pool);

impl Postgres {
    pub async fn open(at: SocketAddr, connections: usize) -> anyhow::Result<Self> {
        let mut config = Config::new();
        config.host(at.ip().to_string()).port(at.port()).user("postgres").dbname("postgres");
        let pool = Pool::builder(Manager::new(config, NoTls)).max_size(connections).build()?;
        let stock = format!("insert into drops values (1, {UNLIMITED_STOCK})");
        pool.get().await?.batch_execute(&format!("{TABLES} {BUY} {stock}")).await?;
        Ok(Postgres(pool))
    }

    pub async fn buy(&self, buyer: &str, units: i64) -> anyhow::Result<PurchaseOutcome> {
        let connection = self.0.get().await?;
        let buy = connection.prepare_cached("select buy($1, $2, $3)").await?;
        match connection.query_one(&buy, &[&buyer, &units, &UNLIMITED_STOCK]).await {
            Ok(row) => Ok(PurchaseOutcome::Placed(row.get::<_, i64>(0).to_string())),
            Err(error) => match error.as_db_error().map(|error| error.message()) {
                Some("sold_out") => Ok(PurchaseOutcome::SoldOut),
                Some("limit_reached") => Ok(PurchaseOutcome::LimitReached),
                _ => Err(error).context("the purchase failed"),
            },
        }
    }
}

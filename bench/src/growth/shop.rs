//! A filled shop on one node, and those who use it.

use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use nix::time::{ClockId, clock_getcpuclockid};
use nix::unistd::Pid;
use serde_json::json;
use tempfile::TempDir;

use super::features::Caller;
use super::seed::{self, Api, Ids, Seeders, Size};
use crate::RunArgs;
use crate::account::{self, Session};
use crate::cluster::Cluster;
use crate::http::Request;

/// Sessions are replaced long before their tokens expire, so that no measured page has to renew one.
const SESSION_AGE_MAX: Duration = Duration::from_mins(5);

pub struct Shop {
    pub port: u16,
    pub size: Size,
    seller_id: String,
    ids: Ids,
    sessions: Sessions,
    /// The last number that made a name, a key or an address unique.
    number: u32,
    searches: u32,
    cpu_clock: ClockId,
    /// It stops before its folder is deleted.
    cluster: Cluster,
    folder: TempDir,
}

struct Sessions {
    buyer: Session,
    seller: Session,
    operator: Session,
    opened_at: Instant,
}

impl Sessions {
    fn open(port: u16) -> anyhow::Result<Self> {
        Ok(Sessions {
            opened_at: Instant::now(),
            buyer: Session::sign_in(port, "buyer")?,
            seller: Session::sign_in(port, "seller")?,
            operator: Session::sign_in(port, "operator")?,
        })
    }
}

impl Shop {
    pub fn open(run: &RunArgs, size: Size) -> anyhow::Result<Self> {
        eprintln!("filling a shop with {} products and {} orders", size.products, size.orders);
        let folder = run.data_folder()?;
        // At the default rate, the large shop would send its receipts during the whole measurement.
        let options = [("LIVEDROP_MAIL__PER_SECOND", "10000")];
        let cluster = Cluster::with_nodes(1, &options, &run.bin, folder.path())?;
        let port = cluster.leader()?;
        let cpu_clock = clock_getcpuclockid(Pid::from_raw(cluster.parts()?[0].pid.try_into()?))?;

        let node_token = std::fs::read_to_string(cluster.operator_token_file(port))?;
        account::creation("/v1/admin/accounts", "operator", "operator").bearer(node_token.trim()).send(port, 201)?;
        account::creation("/v1/accounts", "buyer", "buyer").send(port, 201)?;
        let seller_id = account::creation("/v1/accounts", "seller", "creator").send(port, 201)?.field("/id")?;
        let sessions = Sessions::open(port)?;

        let seeders = Seeders {
            seller_id: &seller_id,
            seller: Api { port, token: &sessions.seller.token },
            operator: Api { port, token: &sessions.operator.token },
            buyer: Api { port, token: &sessions.buyer.token },
        };
        // A seller who is not approved has a small storage quota.
        let decision = format!("/v1/admin/seller_applications/{seller_id}/decision");
        seeders.operator.call("PUT", &decision, &json!({ "approved": true }))?;
        let ids = seeders.fill(size)?;
        Ok(Shop { port, size, seller_id, ids, sessions, number: size.orders, searches: 0, cpu_clock, cluster, folder })
    }

    /// The CPU time of the node so far. Its clock is exact, whereas `/proc` counts in steps of 10 ms.
    pub fn cpu_time(&self) -> anyhow::Result<Duration> {
        Ok(self.cpu_clock.now()?.into())
    }

    pub fn session(&self, caller: Caller) -> Option<&Session> {
        match caller {
            Caller::Stranger => None,
            Caller::Buyer => Some(&self.sessions.buyer),
            Caller::Seller => Some(&self.sessions.seller),
            Caller::Operator => Some(&self.sessions.operator),
        }
    }

    pub fn renew_sessions(&mut self) -> anyhow::Result<()> {
        if self.sessions.opened_at.elapsed() > SESSION_AGE_MAX {
            self.sessions = Sessions::open(self.port)?;
        }
        Ok(())
    }

    /// `livedropctl`, for this shop.
    pub fn command(&self) -> Command {
        self.cluster.command(&[self.port], &[])
    }

    /// Appends a log entry that changes one of the seller's sales, and sends no email.
    pub fn change_a_sale(&mut self) -> anyhow::Result<()> {
        let change = json!({ "metadata": { "sample": self.next_number().to_string() } });
        self.seller().call("PATCH", &format!("/v1/orders/{}", self.ids.order), &change).map(drop)
    }

    /// Ends the open order that an earlier sample may have left, since a buyer has only one in a drop with a cart.
    pub fn cancel_cart(&self) -> anyhow::Result<()> {
        let orders = Request::get("/v1/me/orders?limit=1").bearer(self.buyer().token).send(self.port, 200)?;
        let path = format!("/v1/orders/{}", orders.field("/items/0/id")?);
        match orders.field("/items/0/status")?.as_str() {
            "reserved" => self.buyer().call("POST", &format!("{path}/cancel"), &json!({})).map(drop),
            "paying" => {
                Request::get(&format!("{path}?wait=30s")).bearer(self.buyer().token).send(self.port, 200).map(drop)
            }
            _ => Ok(()),
        }
    }

    /// Replaces each name in angle brackets.
    pub fn fill(&mut self, template: &str) -> anyhow::Result<String> {
        let Some((before, rest)) = template.split_once('<') else { return Ok(template.to_owned()) };
        let (name, after) = rest.split_once('>').with_context(|| format!("{template} lacks a bracket"))?;
        Ok(format!("{before}{}{}", self.value_of(name)?, self.fill(after)?))
    }

    /// What a sample uses up is made anew each time.
    fn value_of(&mut self, name: &str) -> anyhow::Result<String> {
        let number = self.next_number();
        let file = self.folder.path().join(format!("{number}.csv"));
        Ok(match name {
            "seller" => self.seller_id.clone(),
            "product" => self.ids.product.clone(),
            "drop" => self.ids.drop.clone(),
            "scheduled" => self.ids.scheduled.clone(),
            "ended" => self.ids.ended.clone(),
            "order" => self.ids.order.clone(),
            "number" => number.to_string(),
            "address" => seed::address(number).to_string(),
            "file" => file.display().to_string(),
            "new-product" => self.seller().create_product(number)?,
            "held" => self.buyer().hold(&self.ids.drop, "main", number)?,
            "paid" => {
                let order = self.buyer().hold(&self.ids.drop, "main", number)?;
                self.buyer().pay(&order)?;
                order
            }
            "table" => {
                std::fs::write(&file, format!("name,price\nImported {number},12.00\n"))?;
                file.display().to_string()
            }
            "words" => {
                self.searches += 1;
                seed::words(self.searches).join("+")
            }
            _ => bail!("<{name}> stands for nothing"),
        })
    }

    fn next_number(&mut self) -> u32 {
        self.number += 1;
        self.number
    }

    pub fn seller(&self) -> Api<'_> {
        Api { port: self.port, token: &self.sessions.seller.token }
    }

    fn buyer(&self) -> Api<'_> {
        Api { port: self.port, token: &self.sessions.buyer.token }
    }
}

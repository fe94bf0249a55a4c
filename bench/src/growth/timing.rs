//! Carries out one request or command, and measures what it costs.

use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};
use nix::sys::resource::{UsageWho, getrusage};
use nix::sys::time::TimeValLike;
use serde::Serialize;

use super::features::{Action, Caller, Feature, IMPORT, RECEIPTS, SALES_CSV, WHOLE_SHELF};
use super::shop::Shop;
use crate::http::{Request, Response};
use crate::results::median;
use crate::wrk::FRESH_KEY;

/// In milliseconds, from the request until the end of the response. What workers do later is no part of it.
#[derive(Debug, Clone, Copy, Serialize)]
pub struct Cost {
    pub node_cpu_ms: f64,
    pub wall_ms: f64,
    /// That of `livedropctl`, and 0 for a request.
    pub command_cpu_ms: f64,
}

impl Cost {
    pub fn median(costs: &[Cost]) -> Cost {
        let of = |figure: fn(&Cost) -> f64| median(costs.iter().map(figure).collect());
        Cost {
            node_cpu_ms: of(|cost| cost.node_cpu_ms),
            wall_ms: of(|cost| cost.wall_ms),
            command_cpu_ms: of(|cost| cost.command_cpu_ms),
        }
    }
}

/// A request or command for which the shop has all that it needs.
pub struct Sample {
    feature: Feature,
    work: Work,
}

enum Work {
    Request { request: Request, status: u16 },
    Command(Box<Command>),
}

/// Creates what the feature needs, and outdates the shop's caches.
pub fn prepare(feature: &Feature, shop: &mut Shop) -> anyhow::Result<Sample> {
    shop.renew_sessions()?;
    shop.cancel_cart()?;
    let work = work_of(feature, shop)?;
    shop.change_a_sale()?;

    if let (Action::GetAgain(_), Work::Request { request, status }) = (feature.action, &work) {
        request.send(shop.port, *status)?;
    }
    Ok(Sample { feature: *feature, work })
}

fn work_of(feature: &Feature, shop: &mut Shop) -> anyhow::Result<Work> {
    let caller = feature.caller;
    match feature.action {
        Action::Get(path) | Action::GetAgain(path) => {
            let request = Request::get(&shop.fill(path)?);
            Ok(Work::Request { request: signed(request, path, caller, shop), status: 200 })
        }
        Action::Form { path, fields, status } => {
            let token = shop.session(caller).context("a form needs a session")?.form_token.clone();
            let request = Request::form(&shop.fill(path)?, format!("form_token={token}&{}", shop.fill(fields)?));
            Ok(Work::Request { request: signed(request, path, caller, shop), status })
        }
        Action::Write { method, path, body, status } => {
            let mut request = Request::json(method, &shop.fill(path)?, &shop.fill(body)?.parse()?);
            if method == "POST" {
                request = request.header("Idempotency-Key", FRESH_KEY);
            }
            Ok(Work::Request { request: signed(request, path, caller, shop), status })
        }
        Action::Command(template) => {
            let arguments = template.split(' ').map(|word| shop.fill(word)).collect::<anyhow::Result<Vec<_>>>()?;
            let mut command = shop.command();
            command.args(arguments);
            if let Some(session) = shop.session(caller) {
                command.env("LIVEDROPCTL_TOKEN", &session.token);
            }
            Ok(Work::Command(Box::new(command)))
        }
    }
}

fn signed(request: Request, path: &str, caller: Caller, shop: &Shop) -> Request {
    match shop.session(caller) {
        Some(session) if path.starts_with("/v1/") => request.bearer(&session.token),
        Some(session) => request.header("Cookie", &session.cookies),
        None => request,
    }
}

impl Sample {
    /// Fails unless the result is the expected one, because an error is cheaper.
    pub fn take(self, shop: &Shop) -> anyhow::Result<Cost> {
        match self.work {
            Work::Request { request, status } => {
                let (response, cost) = timed(shop, || request.exchange(shop.port))?;
                check_status(&self.feature, &response, status)?;
                check_response(&self.feature, &response, shop)?;
                Ok(cost)
            }
            Work::Command(mut command) => {
                let (output, cost) = timed(shop, || Ok(command.output()?))?;
                ensure!(output.status.success(), "{}: {}", output.status, String::from_utf8_lossy(&output.stderr));
                Ok(cost)
            }
        }
    }
}

fn check_status(feature: &Feature, response: &Response, expected: u16) -> anyhow::Result<()> {
    // With more on the shelf than a drop can have, the planner shows as much as fits, beside an error.
    if matches!(feature.action, Action::Get(WHOLE_SHELF)) && response.status == 422 {
        return Ok(());
    }
    ensure!(response.status == expected, "status {} instead of {expected}: {:.300}", response.status, response.body);
    Ok(())
}

/// Checks what the status does not show: a download has its status before it is written, and an import also has 200 if
/// it skips a row.
fn check_response(feature: &Feature, response: &Response, shop: &Shop) -> anyhow::Result<()> {
    let orders = shop.size.orders as usize;
    match feature.action {
        Action::Get(SALES_CSV) => {
            let rows = response.body.lines().skip(1).count();
            ensure!(rows == orders, "the file has {rows} of {orders} orders");
        }
        Action::Get(RECEIPTS) => {
            let receipts = response.body.matches("<article").count();
            ensure!(receipts == orders, "the file has {receipts} of {orders} receipts");
        }
        Action::Form { path: IMPORT, .. } => {
            let newest = Request::get("/v1/me/products?limit=1").bearer(shop.seller().token);
            let name = newest.send(shop.port, 200)?.field("/items/0/name")?;
            ensure!(name.starts_with("Imported"), "nothing was imported");
        }
        _ => {}
    }
    ensure!(!response.headers("location").any(|to| to.starts_with("/sign-in")), "the caller is not signed in");
    Ok(())
}

fn timed<T>(shop: &Shop, work: impl FnOnce() -> anyhow::Result<T>) -> anyhow::Result<(T, Cost)> {
    let commands_before = cpu_time_of_ended_children()?;
    let node_before = shop.cpu_time()?;
    let began = Instant::now();

    let result = work()?;

    let wall = began.elapsed();
    // The kernel adds the time of another process's thread only when that stops running, or at its next tick.
    std::thread::sleep(Duration::from_millis(1));
    let cost = Cost {
        node_cpu_ms: (shop.cpu_time()? - node_before).as_secs_f64() * 1e3,
        wall_ms: wall.as_secs_f64() * 1e3,
        command_cpu_ms: (cpu_time_of_ended_children()? - commands_before).as_secs_f64() * 1e3,
    };
    Ok((result, cost))
}

fn cpu_time_of_ended_children() -> anyhow::Result<Duration> {
    let usage = getrusage(UsageWho::RUSAGE_CHILDREN)?;
    Ok(Duration::from_micros((usage.user_time() + usage.system_time()).num_microseconds().try_into()?))
}

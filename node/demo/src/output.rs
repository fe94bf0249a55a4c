//! The demo's output for the user, on standard output.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::io::Write;
use std::os::unix::process::ExitStatusExt;
use std::path::{Path, PathBuf};
use std::process::ExitStatus;
use std::time::Duration;

use livedrop_api::OPERATOR_TOKEN_FILE;
use livedrop_config::NodeConfig;

use crate::plan::Plan;
use crate::seed::{ACCOUNTS, Account, OTHER_CREATORS, SeededShop};
use crate::settings;
use crate::supervise::Event;
use crate::{DIRECTORY, certificates};

/// The default endpoints of `livedropctl`.
const DEFAULT_ENDPOINTS: &str = "http://127.0.0.1:8081,http://127.0.0.1:8082,http://127.0.0.1:8083";

/// The latest process id of each node.
pub(super) type Pids = BTreeMap<u64, u32>;

/// Prints one line. A closed pipe does not stop the cluster.
pub(super) fn print_line(text: impl Display) {
    let _ = writeln!(std::io::stdout(), "{text}");
}

/// Reports a supervisor event; the first start of a node is not reported.
pub(super) fn print_event(event: &Event, pids: &mut Pids) {
    match event {
        Event::Started { node, pid } => {
            if pids.insert(*node, *pid).is_some() {
                print_line(format_args!("node {node} (pid {pid}) was restarted"));
            }
        }
        Event::Ended { node, pid, status, .. } => {
            print_line(format_args!("node {node} (pid {pid}) {}; restarting", describe_exit(*status)));
        }
        Event::GivenUp { node, pid, status } => {
            print_line(format_args!(
                "node {node} (pid {pid}) refused to start ({status}) and is not restarted; see its log"
            ));
        }
    }
}

fn describe_exit(status: ExitStatus) -> String {
    match (status.signal(), status.code()) {
        (Some(9), _) => "was killed".to_owned(),
        (Some(6), _) => "aborted; see its log".to_owned(),
        (Some(signal), _) => format!("was ended by signal {signal}"),
        (None, Some(0)) => "was stopped".to_owned(),
        (None, code) => format!("failed with exit code {}; see its log", code.unwrap_or(-1)),
    }
}

/// Addresses, process ids, accounts, and commands to try.
pub(super) fn print_summary(plan: &Plan, pids: &Pids, shop: Option<&SeededShop>) {
    print_line("");
    for node in &plan.nodes {
        let id = node.node.id;
        let pid = pids.get(&id).map_or_else(|| "-".to_owned(), u32::to_string);
        print_line(format_args!(
            "  node {id}  {}  pid {pid:<8} log {}",
            node.own_member().http,
            relative_path(&plan.log_path(id))
        ));
    }
    if let Some(shop) = shop {
        print_line("\nSign-ins");
        for Account { role, email, password, .. } in ACCOUNTS.iter().chain(&OTHER_CREATORS) {
            print_line(format_args!("  {:<9} {email:<22} {password}", format!("{role:?}").to_lowercase()));
        }
        if settings::outbox(&plan.nodes[0]).is_some() {
            print_line(format_args!("\nMails\n  {}/outbox", plan.nodes[0].own_member().http));
        }
        if let Some(file) = settings::purge_log(&plan.nodes[0]) {
            print_line(format_args!("\nPurges that a CDN would get\n  {}", relative_path(&file)));
        }
        print_line(format_args!("\nGuides for sellers and buyers\n  {}/help", plan.nodes[0].own_member().http));
        print_line("\nDrops");
        for drop in &shop.drops {
            print_line(format_args!("  {:<9} {}  {}", drop.status, drop.id, drop.name));
        }
    }
    print_line("\nPayments");
    match plan.nodes[0].sellers.payment {
        livedrop_config::SellerPayment::Shop => {
            print_line("  buyers pay the shop; `livedropd demo --connect --dir demo-connect` shows Stripe Connect");
        }
        livedrop_config::SellerPayment::Connect => {
            let url = &plan.nodes[0].own_member().http;
            print_line(format_args!("  buyers pay creators, who set up their accounts at {url}/studio/payments"));
        }
    }
    print_line("\nTry");
    for command in commands(plan, shop) {
        print_line(format_args!("  {command}"));
    }
    print_line("");
}

/// How to start a rush.
pub(super) fn print_rush(plan: &Plan) {
    let directory = relative_path(&plan.directory);
    let flag = if directory == DIRECTORY { String::new() } else { format!(" --dir {directory}") };
    print_line("See a rush: a crowd races for a drop while the leader is killed. In a second terminal, run");
    print_line(format_args!("  {} demo rush{flag}\n", program_path("livedropd")));
}

/// How to begin without sample data.
pub(super) fn print_first_steps(plan: &Plan) {
    let first = &plan.nodes[0];
    let url = &first.own_member().http;
    let token = relative_path(&first.node.data_dir.join(OPERATOR_TOKEN_FILE));
    print_line("To begin");
    print_line(format_args!("  1. Create an operator, who can sign in at {url}/ops:"));
    print_line(format_args!(
        "     {} --endpoints {url} --token-file {token} account create --role operator --email you@example.com",
        program_path("livedropctl")
    ));
    print_line(format_args!("  2. Sign up as a seller at {url}/sign-up, and schedule a drop at {url}/studio"));
    if settings::outbox(first).is_some() {
        print_line(format_args!("  3. Read the emails that the demo would send at {url}/outbox"));
    }
    print_line("");
}

/// The line that scripts wait for.
pub(super) fn print_ready(plan: &Plan, after: Duration) {
    let addresses: Vec<&str> = plan.nodes.iter().map(|node| node.own_member().http.as_str()).collect();
    print_line(format_args!("ready after {:.1} s: {}; Ctrl-C stops it", after.as_secs_f64(), addresses.join(" ")));
}

/// Commands to copy: show the cluster, buy, list members and add one as an operator, kill the leader.
fn commands(plan: &Plan, shop: Option<&SeededShop>) -> Vec<String> {
    let tool = program_path("livedropctl");
    let addresses: Vec<&str> = plan.nodes.iter().map(|node| node.own_member().http.as_str()).collect();
    // `livedropctl` uses the default ports by itself.
    let endpoints = match addresses.join(",") {
        usual if usual == DEFAULT_ENDPOINTS => String::new(),
        other => format!(" --endpoints {other}"),
    };
    let mut commands = vec![format!("{tool}{endpoints} status")];
    if let Some(shop) = shop {
        let buyer = Account::buyer();
        commands.push(format!(
            "{tool}{endpoints} buy {} --email {} --password {}",
            shop.drop_to_buy().id,
            buyer.email,
            buyer.password
        ));
    }
    let (authority, certificate) = certificates::operator_paths(&plan.directory);
    if certificate.exists() {
        let (authority, certificate) = (relative_path(&authority), relative_path(&certificate));
        let member = format!("{tool}{endpoints} --authority {authority} --certificate {certificate} member");
        commands.push(format!("{member} list"));
        commands.extend(plan.nodes.last().map(|last| add_node_command(&member, last)));
    }
    commands.push(kill_leader_command(addresses[0], plan.pid_file(0).parent().unwrap_or(Path::new("."))));
    commands
}

/// Invites a node on the ports after those of the last one. It prints how to start that node.
fn add_node_command(member: &str, last: &NodeConfig) -> String {
    let peer_port = u32::from(last.peer.listen.port()) + 1;
    let http_port = u32::from(last.http.listen.port()) + 1;
    format!("{member} add 127.0.0.1:{peer_port} --http http://127.0.0.1:{http_port}")
}

/// Determines the leader when it runs, so that it can be repeated.
fn kill_leader_command(address: &str, directory: &Path) -> String {
    let leader = format!(r#"$(curl -s {address}/v1/cluster | grep -o '"leader":"[0-9]*"' | grep -o '[0-9]*')"#);
    format!("kill -9 $(cat {}/node-{leader}.pid)", relative_path(directory))
}

/// The name of a program if it is on the path, else its path beside this one.
fn program_path(name: &str) -> String {
    let path = std::env::var_os("PATH").unwrap_or_default();
    if std::env::split_paths(&path).any(|directory| directory.join(name).exists()) {
        return name.to_owned();
    }
    let beside = std::env::current_exe().ok().map(|program| program.with_file_name(name));
    beside.filter(|tool| tool.exists()).map_or_else(|| name.to_owned(), |tool| relative_path(&tool))
}

/// A path relative to the working directory, if possible.
fn relative_path(path: &Path) -> String {
    let here = std::env::current_dir().unwrap_or_else(|_| PathBuf::from("/"));
    path.strip_prefix(&here).unwrap_or(path).display().to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_exit_of_a_node_is_described() {
        let texts = [0, 9, 6, 15, 256].map(|raw| describe_exit(ExitStatus::from_raw(raw)));
        assert_eq!(
            texts,
            [
                "was stopped",
                "was killed",
                "aborted; see its log",
                "was ended by signal 15",
                "failed with exit code 1; see its log"
            ]
        );
    }

    #[test]
    fn the_latest_process_id_of_a_node_is_kept() {
        let mut pids = Pids::default();
        print_event(&Event::Started { node: 1, pid: 10 }, &mut pids);
        print_event(&Event::Started { node: 1, pid: 11 }, &mut pids);
        assert_eq!(pids, Pids::from([(1, 11)]));
    }
}

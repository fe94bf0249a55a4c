//! A node stops on request in any phase.

use std::net::TcpListener;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use livedrop_harness::cluster::KilledOnDrop;
use rustix::process::{Pid, Signal, kill_process};

/// Far above the usual duration, and below a supervisor's timeout for SIGKILL.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(30);

#[test]
fn a_node_can_be_stopped_while_it_opens_its_data() {
    let folder = tempfile::tempdir().expect("there is room");
    let data = folder.path().join("data");
    // Free now, and not used before the data is open.
    let free = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").expect("a port is free"));
    let [peer, http] = free.map(|listener| listener.local_addr().expect("it is bound"));
    let mut command = Command::new(env!("CARGO_BIN_EXE_livedropd"));
    command.args(["--set", "cluster.id=stopping", "--set", "storage.ballast_bytes=0", "--data-dir"]).arg(&data);
    let member = format!(r#"cluster.members=[{{ id = 1, peer = "{peer}", http = "http://{http}" }}]"#);
    command.args(["--set", &member]);
    let node = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn();
    let mut node = KilledOnDrop(node.expect("it can be started"));

    // The first file to be created; the databases come later.
    while !data.join("LOCK").exists() {
        assert!(node.0.try_wait().expect("the test owns it").is_none(), "it has ended by itself");
        std::thread::sleep(Duration::from_millis(1));
    }
    let pid = Pid::from_raw(node.0.id().cast_signed()).expect("a process id is not 0");
    kill_process(pid, Signal::TERM).expect("it runs");
    let signalled = Instant::now();
    while node.0.try_wait().expect("the test owns it").is_none() {
        assert!(signalled.elapsed() < SHUTDOWN_TIMEOUT, "it ignores the signal");
        std::thread::sleep(Duration::from_millis(10));
    }
}

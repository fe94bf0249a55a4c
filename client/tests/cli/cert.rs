//! `livedropctl cert`.

use std::os::unix::fs::PermissionsExt;

use crate::support::ctl::Shell;

/// The command contacts no node, and none is running.
fn shell() -> Shell {
    Shell::new("http://127.0.0.1:1")
}

#[tokio::test]
async fn certificates_are_created_and_shown() {
    let shell = shell();
    let dir = shell.home.path().join("certs");
    let run = async |line: &str| shell.run(&format!("cert {line} --dir {}", dir.display())).await;
    let created = run("authority --cluster shop").await;
    assert_eq!(created.code, 0, "{created:?}");
    assert!(created.stdout.contains("livedrop://shop/authority"), "{}", created.stdout);
    assert_eq!(run("node --id 3 --host 10.0.0.3,shop-3.internal").await.code, 0);
    assert_eq!(run("client --role viewer --name anna --days 10").await.code, 0);
    for key in ["authority.key", "node-3.key", "viewer-anna.key"] {
        let mode = std::fs::metadata(dir.join(key)).unwrap().permissions().mode() & 0o777;
        assert_eq!(mode, 0o600, "{key}");
    }
    let files =
        ["authority", "node-3", "viewer-anna"].map(|name| dir.join(format!("{name}.pem")).display().to_string());
    let shown = shell.run(&format!("cert show {}", files.join(" "))).await;
    assert_eq!(shown.code, 0, "{shown:?}");
    for words in
        ["authority of shop", "node 3 of shop", "10.0.0.3, shop-3.internal", "anna, viewer of shop", "renew it"]
    {
        assert!(shown.stdout.contains(words), "{words}: {}", shown.stdout);
    }
    let json = shell.run(&format!("cert show -o json {}", files[1])).await;
    let json: serde_json::Value = serde_json::from_str(&json.stdout).unwrap();
    assert_eq!(json[0]["name"], "livedrop://shop/node/3");
}

#[tokio::test]
async fn the_certificates_of_a_machine_from_init_last_as_long_as_its_ca() {
    for (is_of_init, expected) in [(false, [365, 90, 90]), (true, [3_650, 3_650, 90])] {
        let shell = shell();
        if is_of_init {
            std::fs::write(shell.home.path().join("livedropctl.env"), "").unwrap();
        }
        let dir = shell.home.path().join("certificates");
        let days = async |line: &str| {
            let created = shell.run(&format!("cert {line} -o json --dir {}", dir.display())).await;
            serde_json::from_str::<serde_json::Value>(&created.stdout).unwrap()["days_left"].as_i64().unwrap()
        };
        days("authority --cluster shop").await;
        let lines =
            ["node --id 1 --host a", "client --role operator --name local", "client --role operator --name olga"];
        for (line, expected) in lines.into_iter().zip(expected) {
            assert!((expected - 1..=expected).contains(&days(line).await), "{line}");
        }
    }
}

#[tokio::test]
async fn files_that_the_environment_names_need_not_exist_before_they_are_created() {
    let shell = shell();
    let dir = shell.home.path().join("certs");
    let named = ["AUTHORITY", "CERTIFICATE", "TOKEN_FILE"]
        .map(|name| (format!("LIVEDROPCTL_{name}"), dir.join(name.to_lowercase())));
    for line in ["cert authority --cluster shop", "cert client --role operator --name olga", "completions bash"] {
        let mut command = shell.command(line);
        let ended = command.envs(named.clone()).env("LIVEDROPCTL_CERTIFICATES", &dir).output().await.unwrap();
        assert!(ended.status.success(), "{line}: {}", String::from_utf8_lossy(&ended.stderr));
    }
    assert!(dir.join("operator-olga.pem").exists());
    let refused = shell.command("status").envs(named).output().await.unwrap();
    assert_eq!(refused.status.code(), Some(2), "a command for nodes needs them");
}

#[tokio::test]
async fn files_are_not_overwritten_and_errors_are_explained() {
    let shell = shell();
    let dir = shell.home.path().join("certs");
    let run = async |line: &str| shell.run(&format!("cert {line} --dir {}", dir.display())).await;
    let missing_authority = run("node --id 1 --host a").await;
    assert_eq!(missing_authority.code, 1);
    assert!(missing_authority.stderr.contains("livedropctl cert authority"), "{}", missing_authority.stderr);
    assert_eq!(run("authority --cluster shop").await.code, 0);
    let key = std::fs::read(dir.join("authority.key")).unwrap();
    let again = run("authority --cluster shop").await;
    assert_eq!(again.code, 1);
    assert!(again.stderr.contains("is there already"), "{}", again.stderr);
    assert_eq!(std::fs::read(dir.join("authority.key")).unwrap(), key);
    for (line, words) in [
        ("authority --cluster Shop", "not the name of a cluster"),
        ("node --id 1 --host a --cluster other", "CA belongs to cluster"),
        ("node --id 1 --host http://a", "neither a host name"),
        ("client --role viewer --name a/b", "not a name for a person"),
    ] {
        let refused = run(line).await;
        assert_eq!(refused.code, 2, "{line}: {refused:?}");
        assert!(refused.stderr.contains(words), "{line}: {}", refused.stderr);
    }
    std::fs::set_permissions(dir.join("authority.key"), std::fs::Permissions::from_mode(0o644)).unwrap();
    let open = run("node --id 1 --host a").await;
    assert!(open.stderr.contains("others may use it"), "{}", open.stderr);
}

#[tokio::test]
async fn control_characters_reach_a_pipe_but_no_terminal() {
    let shell = shell();
    // JSON does not escape this form of an escape sequence.
    let dir = shell.home.path().join("\u{9b}2J");
    let line = format!("cert authority --cluster shop -o json --dir {}", dir.display());
    assert!(shell.run(&line).await.stdout.contains("\u{9b}2J"));
    let mut terminal = tokio::process::Command::new("python3");
    terminal.args(["-c", "import pty, sys; pty.spawn(sys.argv[1:])", env!("CARGO_BIN_EXE_livedropctl")]);
    terminal.args(["cert", "show", "-o", "json"]).arg(dir.join("authority.pem")).stdin(std::process::Stdio::null());
    let shown = String::from_utf8(terminal.output().await.unwrap().stdout).unwrap();
    assert!(shown.contains("/ 2J/authority.pem"), "{shown:?}");
}

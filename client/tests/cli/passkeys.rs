//! Signing in with more than a password.

use std::fs::File;

use livedrop_client::Client;
use livedrop_fakes::authenticators::App;
use livedrop_in_process_shop::PASSWORD;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::passkeys::{ConfirmApp, SecondFactor};
use livedrop_proto::rest::problem::code;

use crate::support::Cluster;

#[tokio::test]
async fn login_asks_for_the_code_of_an_app_if_the_password_is_not_enough() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    let app = cluster.add_app("ada").await;
    for (line, typed, code) in [
        ("login --email ada@demo.example", "PASSWORD\nCODE\n", 0),
        ("buy drp_1 --email ada@demo.example", "PASSWORD\nCODE\n", 0),
        ("login --email ada@demo.example --password PASSWORD", "000000\n", 5),
        ("login --email ada@demo.example --password PASSWORD", "", 2),
        ("login --email ada@demo.example --password wrong", "CODE\n", 5),
    ] {
        let typed = typed.replace("PASSWORD", PASSWORD).replace("CODE", &cluster.next_code(&app));
        let input = File::open(shell.file("typed", &typed)).unwrap();
        let ended = shell.command(&line.replace("PASSWORD", PASSWORD)).stdin(input).output().await.unwrap();
        assert_eq!(ended.status.code(), Some(code), "{line}: {ended:?}");
    }
    assert_eq!(cluster.count("POST /v1/sessions/by_second_factor"), 3);
    assert_eq!(shell.run("account show").await.code, 0, "the session is stored");
}

#[tokio::test]
async fn the_second_factor_is_switched_off_for_oneself_or_by_an_operator() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    for (name, line, request) in [
        ("ada", "account second-factor off --token ada", "DELETE /v1/me/second_factor"),
        (
            "ben",
            "account second-factor off usr_ben --token operator",
            "DELETE /v1/admin/accounts/usr_ben/second_factor",
        ),
    ] {
        cluster.add_app(name).await;
        assert_eq!((shell.run(line).await.code, cluster.count(request)), (0, 1), "{line}");
        // The password alone opens a session again.
        cluster.sign_in(name).await;
    }
}

#[tokio::test]
async fn programs_use_passkeys_and_apps() {
    let cluster = Cluster::with_nodes(1).await;
    let stranger = Client::new(cluster.endpoints.parse().unwrap());
    let device = cluster.add_passkey("ada").await;
    cluster.advance(1);
    let challenge = stranger.call(op::CreatePasskeyChallenge::new()).await.unwrap().challenge;
    let passkey = serde_json::from_value(device.answer(&challenge)).unwrap();
    assert_eq!(stranger.call(op::SignInByPasskey::new(passkey)).await.unwrap().account.display_name, "Ada");

    let ada = cluster.client("ada");
    let secret = ada.call(op::CreateAppSecret::new()).await.unwrap().secret;
    let app = App::new(&secret);
    ada.call(op::ConfirmApp::new(ConfirmApp { secret, code: app.code(cluster.now()) })).await.unwrap();
    ada.call(op::RequireSecondFactor::new()).await.unwrap();
    ada.call(op::RemovePasskey::new(&device.passkey_id())).await.unwrap();
    let methods = ada.call(op::ReadSignInMethods::new()).await.unwrap();
    assert!(methods.app && methods.second_factor && methods.passkeys.is_empty());
    assert_eq!(cluster.count("PUT /v1/me/second_factor"), 1);

    let refused = stranger.sign_in("ada@demo.example", PASSWORD).await.unwrap_err();
    assert_eq!(refused.code(), Some(code::SECOND_FACTOR_REQUIRED));
    let ticket = refused.ticket().expect("the second step needs it").to_owned();
    let step = SecondFactor { ticket, code: Some(cluster.next_code(&app)), passkey: None };
    assert_eq!(stranger.call(op::SignInBySecondFactor::new(step)).await.unwrap().account.display_name, "Ada");
}

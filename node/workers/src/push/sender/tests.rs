use std::net::TcpListener;

use livedrop_domain::Timestamp;

use super::*;
use crate::push::generate_keys;
use crate::push::testing::sender;
use livedrop_fakes::push_service::PushService;

#[tokio::test]
async fn each_answer_of_a_push_service_has_its_result() {
    let service = PushService::start().await;
    let message = Arc::new(Message::test());
    let mut pushes: Vec<(AccountId, Device, Arc<Message>)> = (1..)
        .zip(["fine", "busy", "gone", "missing", "broken", "interrupted"])
        .map(|(account, name)| (AccountId::from_u128(account), service.device(name), message.clone()))
        .collect();
    let mut without_key = service.device("without-key");
    without_key.p256dh = [4; 65];
    pushes.push((AccountId::from_u128(7), without_key, message.clone()));
    let report = sender().send(&Arc::new(generate_keys()), pushes).await.await.unwrap();
    assert_eq!((report.sent, report.failed, report.deferred.len()), (3, 3, 1));
    let mut gone: Vec<AccountId> = report.gone.iter().map(|device| device.account_id).collect();
    gone.sort();
    assert_eq!(gone, [3, 4, 7].map(AccountId::from_u128));

    let pushes = service.pushes();
    let count = |name: &str| pushes.iter().filter(|(path, _, _)| path == name).count();
    let counts = ["/fine", "/busy", "/broken", "/interrupted", "/without-key"].map(count);
    assert_eq!(counts, [1, 2, 2, 2, 0]);
    for (_, headers, body) in &pushes {
        let values = ["ttl", "urgency", "content-encoding"].map(|name| headers[name].to_str().unwrap());
        assert_eq!(values, ["60", "high", "aes128gcm"]);
        assert!(headers["authorization"].to_str().unwrap().starts_with("vapid t="));
        // Salt, record size and key; delimiter and tag.
        assert_eq!(body.len(), 86 + message.content.len() + 17);
    }
}

#[tokio::test]
async fn a_test_says_what_became_of_each_device() {
    let service = PushService::start().await;
    let devices = ["fine", "gone", "broken"].map(|name| service.device(name)).to_vec();
    let tests = sender().send_test(&generate_keys(), devices).await;
    let results: Vec<_> = tests.iter().map(|test| (test.delivered, test.detail.as_str())).collect();
    let expected = [
        (true, "the push service has taken it"),
        (false, "the push subscription has expired"),
        (false, "the push service responded with 500"),
    ];
    assert_eq!(results, expected);
    assert!(tests.iter().all(|test| test.service == "127.0.0.1"));
}

#[tokio::test]
async fn services_that_never_answer_do_not_delay_the_others() {
    let service = PushService::start().await;
    let silent: Vec<TcpListener> = (0..3).map(|_| TcpListener::bind("127.0.0.1:0").unwrap()).collect();
    let (mut pushes, message) = (Vec::new(), Arc::new(Message::test()));
    for listener in &silent {
        let endpoint = format!("http://{}/", listener.local_addr().unwrap());
        let device = Device { endpoint, ..service.device("silent") };
        pushes.extend(vec![(AccountId::from_u128(1), device, message.clone()); SERVICE_REQUESTS_MAX]);
    }
    pushes.push((AccountId::from_u128(2), service.device("fine"), message));
    let settings = Settings { allow_private: true, deadline: 2 * RANGE_TIMEOUT };
    let sender = PushSender::new(&settings, String::new()).unwrap();
    let keys = Arc::new(generate_keys());
    let arrives = async {
        while service.pushes().is_empty() {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    };
    tokio::select! {
        _ = sender.send(&keys, pushes) => panic!("the last device had to wait"),
        () = arrives => {}
    }
}

#[tokio::test]
async fn a_device_that_is_refused_for_now_delays_no_other() {
    let (service, message) = (PushService::start().await, Arc::new(Message::test()));
    let (sender, keys) = (sender(), Arc::new(generate_keys()));
    let (refused, other) = (service.device("later"), service.device("fine"));
    let (known, _) = sender.inner.service(&refused).unwrap();
    let sending = sender.send(&keys, vec![(AccountId::from_u128(1), refused, message.clone())]).await;
    while known.refusals.load(Ordering::Relaxed) == 0 {
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    let others = sender.send(&keys, vec![(AccountId::from_u128(2), other, message)]).await;
    // Less than it is refused for.
    let report = timeout(Duration::from_secs(25), others).await.expect("the others do not wait").unwrap();
    assert_eq!(report.sent, 1);
    assert!(!sending.is_finished(), "it is to be tried again");
}

#[test]
fn a_service_pauses_after_several_refusals_without_a_success() {
    let (endpoint, added_at) = ("https://push.example/1".to_owned(), Timestamp(0));
    let (service, _) = sender().inner.service(&Device { endpoint, p256dh: [4; 65], auth: [7; 16], added_at }).unwrap();
    let pauses = || service.resumes_at.lock().unwrap().is_some();
    for _ in 1..REFUSALS_MAX {
        assert_eq!(service.refuse(None), PAUSE);
    }
    assert!(!pauses());
    assert_eq!(service.refuse(Some(Duration::from_secs(3_600))), PAUSE_MAX);
    assert!(pauses());
}

//! Addresses that are mistyped, or somebody else's.

use livedrop_domain::MailId;
use livedrop_domain::notifying::messaging::RequestMail;
use livedrop_harness::relay::Dialect;

use super::*;

/// Registers buyer `n`, who gets a confirmation link.
fn register(shop: &Shop, n: u128, email: String) {
    let (account_id, display_name, password_hash) = (buyer(n), "Kim".to_owned(), String::new());
    let register = Register { account_id, email, display_name, role: Role::Buyer, password_hash, language: None };
    shop.backend.execute(accounts::Command::Register(register));
}

fn request_code(shop: &Shop, n: u128) {
    let (mail_id, account_id, kind) = (MailId::from_u128(n), buyer(n), Kind::SignInCode);
    shop.backend.execute(Command::RequestMail(RequestMail {
        mail_id,
        account_id,
        kind,
        secret: [1; 16],
        email: None,
        sender: None,
    }));
}

/// Waits until so many mails have had a try.
async fn wait_tried(shop: &Shop, count: usize) {
    let is_tried = |mail: &&Mail| mail.tries > 0 && mail.state != MailState::Sending;
    let are_tried = |shop: &Shop| {
        let mails = read_state(&*shop.backend, |view| messaging::mails(view, None, 999)).unwrap().value;
        (mails.iter().filter(is_tried).count() >= count).then_some(())
    };
    shop.wait_for("the tries", are_tried).await;
}

#[tokio::test]
async fn mistyped_domains_hold_up_no_other_mail() {
    // More than one read of the due mails returns.
    const MISTYPED: u128 = 40;
    for dialect in Dialect::ALL {
        let shop = Shop::start(backend(1)).await;
        shop.relay.refuse_unknown_domains(dialect);
        for n in 2..2 + MISTYPED {
            register(&shop, n, format!("kim-{n}@exmaple.invalid"));
            request_code(&shop, n);
        }
        wait_tried(&shop, 2 * MISTYPED as usize).await;
        assert_eq!(shop.relay.message_count(), 0, "{dialect:?}");
        // The codes are due again, and more urgent than a receipt.
        shop.backend.advance(10_000);
        shop.buy(1);
        assert_eq!(shop.tried_mail(1).await.state, MailState::Sent, "{dialect:?}");
    }
}

#[tokio::test]
async fn tags_fill_no_mailbox_and_keep_no_code_from_its_owner() {
    let shop = Shop::start(backend(0)).await;
    for n in 1..=30 {
        register(&shop, n, format!("mara+{n}@example.com"));
    }
    wait_tried(&shop, 30).await;
    assert_eq!(shop.relay.message_count(), 5);

    register(&shop, 31, "mara@example.com".to_owned());
    request_code(&shop, 31);
    wait_tried(&shop, 32).await;
    assert_eq!(shop.relay.message_count(), 7, "the address without a tag has a limit of its own");

    // The owner uses tags too, and opens the links.
    for n in 1..=30 {
        shop.backend.execute(accounts::Command::VerifyEmail(VerifyEmail { account_id: buyer(n) }));
    }
    register(&shop, 32, "mara+shop@example.com".to_owned());
    wait_tried(&shop, 33).await;
    assert_eq!(shop.relay.message_count(), 8);
}

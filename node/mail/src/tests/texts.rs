//! What each mail says, and which links work.

use expect_test::expect;
use livedrop_domain::books::journal::{self, Offset, SetZone};
use livedrop_domain::books::payments::{Dispute, RefundOutcome, ReportDispute, ReportRefund, RequestRefund};
use livedrop_domain::notifying::messaging::{
    AnswerInvitation, Invite, Keys, NewInvitation, Progress, RequestMail, SetChannels,
};
use livedrop_domain::people::accounts::{ChangePassword, Disable};
use livedrop_domain::selling::draws::{self, HandIn, PATIENCE_MS, Stage};
use livedrop_domain::selling::drops::{self, ChangeStatus, Destination, NewItem, NewTerms, Schedule};
use livedrop_domain::selling::shipping::{self, NewParcel, SealedAddress, SetAddress, Ship};
use livedrop_domain::{Country, DAY_MS, InvitationId, MailId};

use super::super::content::{self, Recipient};
use super::*;
use livedrop_fakes::draws::{self as testing, GAP_MS, OPEN_MS, ROUND};
use livedrop_workers::links::{self, Purpose};

const KEYS: Keys = Keys { push: Vec::new(), links: [7; 32], replacement: None };
pub(super) const LAMP: DropId = DropId::from_u128(3);
const DRAW: DropId = DropId::from_u128(4);

/// Lamps that are sent to Germany, and keys for links.
pub(super) fn shop() -> FakeBackend {
    let backend = backend(9);
    backend.execute(Command::AddKeys(KEYS));
    let country: Country = "DE".parse().unwrap();
    backend.execute(drops::Command::Schedule(Schedule {
        items: vec![NewItem { sku: "default".into(), stock: 9 }],
        hold_ms: DAY_MS,
        time_zone: Some("Europe/Berlin".into()),
        terms: Some(NewTerms {
            ships_to: Some(vec![Destination {
                country,
                postage: 490,
                tax_rate: None,
                additional_postage: None,
                region: None,
                not_shipped: None,
                reduced_tax_rate: None,
                shipping_untaxed: None,
                free_from: None,
            }]),
            tax_rate: Some(19_000),
            seller: Some("Ada's Lamps\nHauptstraße 5".into()),
            ..NewTerms::default()
        }),
        ..livedrop_fakes::drop(3)
    }));
    backend
}

/// Order `n` of two lamps, which is reserved and has an address.
pub(super) fn reserve(backend: &FakeBackend, n: u128) -> OrderId {
    let (order_id, buyer_id) = (OrderId::from_u128(n), buyer(n));
    backend.execute(orders::Command::Place(PlaceOrder {
        order_id,
        buyer_id,
        drop_id: LAMP,
        sku: None,
        quantity: 2,
        sources: None,
        metadata: None,
    }));
    let address = SealedAddress { day: NOW.day() + 90, key_id: [1; 8], sealed: vec![1] };
    let country = "DE".parse().unwrap();
    backend.execute(shipping::Command::SetAddress(SetAddress {
        order_id,
        buyer_id,
        country,
        address,
        ships_with: None,
        region: None,
        others: None,
    }));
    order_id
}

pub(super) fn mail(kind: Kind, account_id: AccountId, order_id: Option<OrderId>) -> Mail {
    Mail {
        id: MailId::from_u128(1),
        kind,
        account_id,
        order_id,
        invitation_id: None,
        report_id: None,
        subject: None,
        reason: None,
        goes_first: None,
        wakes: None,
        message_id: None,
        state: MailState::Sending,
        tries: 1,
        due_at: None,
        created_at: NOW,
        answer: None,
    }
}

/// The subject and the whole text of a mail, without the token of its link.
fn text(backend: &FakeBackend, mail: &Mail) -> Option<String> {
    let now = backend.now();
    let written = read_state(backend, |view| content::content(view, mail, now)).unwrap().value;
    written.map(|(_, content)| whole_text(&content))
}

fn whole_text(content: &MailContent) -> String {
    let text = content.to_text(&ShopIdentity::new("https://shop.example"));
    let (text, signature) = text.trim_end().rsplit_once("\n\n").expect("each mail has a signature");
    assert!(signature.ends_with("Live Drops"), "{signature}");
    let mut words: Vec<String> = text.split('/').map(str::to_owned).collect();
    for at in 1..words.len() {
        if ["confirm", "reset", "leave", "email", "lost", "standing"].contains(&words[at - 1].as_str()) {
            let end = words[at].find(char::is_whitespace).unwrap_or(words[at].len());
            words[at].replace_range(..end, "TOKEN");
        }
    }
    format!("{}\n\n{}\n", content.subject, words.join("/").trim())
}

#[test]
fn a_mail_about_an_order_says_what_is_true_now() {
    let backend = shop();
    let order = reserve(&backend, 1);
    let about = |kind| text(&backend, &mail(kind, buyer(1), Some(order)));
    expect![[r#"
        It's your turn: Lamp

        Hi Ben,

        They're yours. We've reserved 2 × Lamp for you until Friday, 5 March, 18:00 (Europe/Berlin).

        2 × Lamp: €99.98

        After that, the offer goes to the next person in line.

        Go to checkout:
        https://shop.example/orders/ord_00000000000000000000000001/standing/TOKEN

        You are receiving this email because you joined the waitlist.
        Email settings: https://shop.example/settings
    "#]]
    .assert_eq(&about(Kind::WaitlistOffer).unwrap());
    assert_eq!((about(Kind::Receipt), about(Kind::Refunded)), (None, None), "it is not paid");

    pay(&backend, 1);
    assert_eq!((about(Kind::WaitlistOffer), about(Kind::Refunded)), (None, None), "the offer was taken");
    expect![[r#"
        Your receipt: Lamp (order 0000-0001)

        Hi Ben,

        Thank you for your order of 4 March 2027 (Europe/Berlin).

        We'll email you when it ships.

        2 × Lamp: €99.98
        Items: €99.98
        Shipping: €4.90
        Total: €104.88
        Net amount (19%): €88.13
        Included tax (19%): €16.75

        Order: 0000-0001, 4 March 2027 (Europe/Berlin)
        Paid with: Card
        Sold by: Ada's Lamps, Hauptstraße 5
        Receipt number: TEST-R-1, 4 March 2027

        View your order:
        https://shop.example/orders/ord_00000000000000000000000001/standing/TOKEN

        You are receiving this email because you ordered from this shop.
        Email settings: https://shop.example/settings
    "#]]
    .assert_eq(&about(Kind::Receipt).unwrap());

    let (carrier, number, link) = ("DHL", Some("0034".into()), Some("https://dhl.example/0034".into()));
    let parcels = vec![NewParcel { link, ..NewParcel::new(order, carrier, number) }];
    backend.execute(shipping::Command::Ship(Ship { creator_id: CREATOR, parcels }));
    expect![[r#"
        Shipped: Lamp (order 0000-0001)

        Hi Ben,

        Your order is on its way.

        Order: 0000-0001
        DHL: 0034

        Track with DHL:
        https://dhl.example/0034

        View your order:
        https://shop.example/orders/ord_00000000000000000000000001/standing/TOKEN

        You are receiving this email because you ordered from this shop.
        Email settings: https://shop.example/settings
    "#]]
    .assert_eq(&about(Kind::Shipped).unwrap());

    let parcel = NewParcel::new(order, "UPS", Some("1Z9".into()));
    backend.execute(shipping::CorrectShipment { creator_id: CREATOR, shipment_id: 1, parcel });
    for kind in [Kind::Shipped, Kind::ShipmentChanged] {
        let mail = about(kind).unwrap();
        assert!(mail.contains("https://www.ups.com/track?tracknum=1Z9") && !mail.contains("0034"), "{mail}");
    }
    backend.execute(shipping::UndoShipment { creator_id: CREATOR, order_id: order, shipment_id: 1 });
    assert_eq!(about(Kind::Shipped), None);
    assert!(about(Kind::ShipmentChanged).unwrap().starts_with("Not shipped yet: Lamp"));
    assert!(about(Kind::AddressCorrected).unwrap().starts_with("Shipping address changed: Lamp"));

    let (order_id, requested_by, amount) = (order, CREATOR, Some(4_999));
    let refund = RequestRefund { order_id, requested_by, is_operator: false, amount, restock: false, units: None };
    backend.execute(payments::Command::Refund(refund));
    let result = RefundOutcome::Done { refund_id: "re_1".into() };
    backend.execute(payments::Command::ReportRefund(ReportRefund { order_id, number: 1, attempt: 1, result }));
    expect![[r#"
        Your refund: Lamp (order 0000-0001)

        Hi Ben,

        We've issued a refund to your original payment method. It can take a few days to appear on your statement.

        Order: 0000-0001
        Paid: €104.88
        Refunded: €49.99
        Credit note: TEST-C-1, 4 March 2027
        Net amount (19%): €42
        Tax (19%): €7.99
        Sold by: Ada's Lamps, Hauptstraße 5
        Receipt number: TEST-R-1, 4 March 2027

        View your order:
        https://shop.example/orders/ord_00000000000000000000000001/standing/TOKEN

        You are receiving this email because you ordered from this shop.
        Email settings: https://shop.example/settings
    "#]]
    .assert_eq(&about(Kind::Refunded).unwrap());

    let (account_id, mail_off) = (buyer(1), 1 << Kind::Refunded as u32);
    backend.execute(Command::SetChannels(SetChannels { account_id, mail_off, push_off: 0 }));
    assert_eq!(about(Kind::Refunded), None, "the buyer has switched it off");
    assert!(about(Kind::Receipt).is_some());
    backend.execute(accounts::Command::Disable(Disable { account_id }));
    assert_eq!(about(Kind::Receipt), None, "the account is disabled");
}

#[test]
fn each_refund_names_its_own_amount_and_a_cancelled_drop_says_so() {
    let backend = shop();
    let order_id = reserve(&backend, 1);
    pay(&backend, 1);
    let mut mails = Vec::new();
    let finish = |number| {
        backend.advance(1_000);
        let result = RefundOutcome::Done { refund_id: format!("re_{number}") };
        backend.execute(payments::Command::ReportRefund(ReportRefund { order_id, number, attempt: 1, result }));
        Mail { id: MailId::of_event(backend.now(), (1, 0)), ..mail(Kind::Refunded, buyer(1), Some(order_id)) }
    };
    for (number, amount) in [(1, 350), (2, 1_125)] {
        let (requested_by, amount) = (CREATOR, Some(amount));
        let refund = RequestRefund { order_id, requested_by, is_operator: false, amount, restock: false, units: None };
        backend.execute(payments::Command::Refund(refund));
        mails.push(finish(number));
    }
    for (mail, amount) in mails.iter().zip(["€3.50", "€11.25"]) {
        let written = text(&backend, mail).unwrap();
        assert!(written.contains(&format!("This refund: {amount}\nRefunded in total: €14.75")), "{written}");
    }
    backend.execute(drops::Command::Cancel(ChangeStatus { drop_id: LAMP, creator_id: CREATOR }));
    backend.advance(1);
    let written = text(&backend, &finish(3)).unwrap();
    assert!(
        written.starts_with("Your order was cancelled") && written.contains("This drop was cancelled"),
        "{written}"
    );
}

#[test]
fn buyers_who_wait_for_their_order_hear_of_a_delay() {
    let backend = shop();
    let (paid, _unpaid) = (reserve(&backend, 1), reserve(&backend, 2));
    pay(&backend, 1);
    let reason = "The kiln is broken.".to_owned();
    backend.execute(drops::Delay { drop_id: LAMP, creator_id: CREATOR, ships_by: NOW.day() + 30, reason });
    let mails = super::super::delays::mails(&backend, LAMP, NOW, (9, 0)).unwrap();
    assert_eq!(mails.iter().map(|mail| mail.order_id).collect::<Vec<_>>(), [Some(paid)]);
    let written = text(&backend, &mail(Kind::Delayed, buyer(1), Some(paid))).unwrap();
    assert!(written.contains("by 3 April 2027") && written.contains("> The kiln is broken."), "{written}");
}

#[test]
fn seller_and_buyer_are_told_of_a_cancelled_refund() {
    let backend = shop();
    let order_id = reserve(&backend, 1);
    pay(&backend, 1);
    let amount = Some(1_000);
    backend.execute(RequestRefund {
        order_id,
        requested_by: CREATOR,
        is_operator: false,
        amount,
        restock: false,
        units: None,
    });
    let cancelled = RefundOutcome::Failed { code: payments::REFUND_CANCELLED.into() };
    for result in [RefundOutcome::Done { refund_id: "re_1".into() }, cancelled] {
        backend.execute(ReportRefund { order_id, number: 1, attempt: 1, result });
    }

    let id = MailId::of_event(backend.now(), (1, 0));
    let written = |kind, account_id| text(&backend, &Mail { id, ..mail(kind, account_id, Some(order_id)) }).unwrap();
    let to_seller = written(Kind::PaymentAccount, CREATOR);
    assert!(to_seller.contains("€10 was cancelled at Stripe") && to_seller.contains("refund it again"), "{to_seller}");
    let to_buyer = written(Kind::Refunded, buyer(1));
    assert!(to_buyer.contains("€10 for this order was cancelled"), "{to_buyer}");
}

#[test]
fn a_refund_by_the_bank_or_of_a_free_order_is_called_what_it_is() {
    let backend = shop();
    let order_id = reserve(&backend, 1);
    pay(&backend, 1);
    let about = |n, order_id| text(&backend, &mail(Kind::Refunded, buyer(n), Some(order_id)));
    let lost = ReportDispute { order_id, from: None, to: Dispute::Lost, amount: None, still_lost: None };
    backend.execute(payments::Command::ReportDispute(lost));
    let written = about(1, order_id).unwrap();
    assert!(written.contains("Your bank has returned your payment"), "{written}");

    let (product_id, drop_id) = (ProductId::from_u128(2), DropId::from_u128(5));
    let price = livedrop_domain::Money { amount: 0, currency: "EUR".parse().unwrap() };
    backend.execute(products::Command::Create(products::Create { product_id, price, ..livedrop_fakes::product(2, 1) }));
    backend.execute(drops::Command::Schedule(Schedule { drop_id, product_id, ..livedrop_fakes::drop(5) }));
    let free = OrderId::from_u128(2);
    let place = PlaceOrder {
        order_id: free,
        buyer_id: buyer(2),
        drop_id,
        sku: None,
        quantity: 1,
        sources: None,
        metadata: None,
    };
    backend.execute(orders::Command::Place(place));
    let (gateway, method) = (Gateway::Sandbox, "free".to_owned());
    let terms = PaymentTerms {
        gateway,
        method,
        hold_ms: 60_000,
        give_up_ms: 60_000,
        hold_on_decline: None,
        return_url: None,
        listed: None,
        filters_list: None,
        accepted_terms: None,
    };
    backend.execute(payments::Command::Pay(Pay { order_id: free, buyer_id: buyer(2), terms }));
    assert_eq!(about(2, free), None, "nothing was refunded");
    backend.execute(drops::Command::Cancel(ChangeStatus { drop_id, creator_id: CREATOR }));
    backend.advance(1);
    let written = about(2, free).unwrap();
    assert!(written.contains("The seller has cancelled this free order."), "{written}");
}

#[test]
fn a_receipt_has_the_day_of_the_seller() {
    let backend = backend(2);
    let offsets = vec![Offset { since: livedrop_domain::Timestamp(0), seconds: 3_600 }];
    backend.execute(journal::Command::SetZone(SetZone { name: "Europe/Berlin".into(), offsets }));
    let time_zone = Some("Europe/Berlin".into());
    backend.execute(drops::Command::Schedule(Schedule { time_zone, ..livedrop_fakes::drop(3) }));
    // 31 December, 23:30 UTC.
    backend.advance(302 * DAY_MS + 23_400_000);
    for (n, drop_id, day) in [(1, DROP, "31 December 2027 (UTC)"), (2, LAMP, "1 January 2028 (Europe/Berlin)")] {
        let (order_id, buyer_id) = (OrderId::from_u128(n), buyer(n));
        backend.execute(orders::Command::Place(PlaceOrder {
            order_id,
            buyer_id,
            drop_id,
            sku: None,
            quantity: 1,
            sources: None,
            metadata: None,
        }));
        pay(&backend, n);
        let receipt = text(&backend, &mail(Kind::Receipt, buyer_id, Some(order_id))).unwrap();
        assert!(receipt.contains(&format!("your order of {day}.")), "{receipt}");
    }
}

/// Has the owner of an account choose a language.
fn choose_language(backend: &FakeBackend, account_id: AccountId, code: &str) {
    let edit = accounts::Edit { account_id, display_name: None, language: Some(code.to_owned()) };
    backend.execute(accounts::Command::Edit(edit));
}

#[test]
fn mails_are_in_the_language_of_their_reader() {
    let backend = shop();
    let receipt = mail(Kind::Receipt, buyer(1), Some(reserve(&backend, 1)));
    pay(&backend, 1);
    choose_language(&backend, buyer(1), "de");
    expect![[r#"
        Dein Beleg: Lamp (Bestellung 0000-0001)

        Hallo Ben!

        Danke für deine Bestellung vom 4. März 2027 (Europe/Berlin).

        Wir schreiben dir, sobald sie verschickt ist.

        2 × Lamp: 99,98 €
        Artikel: 99,98 €
        Versand: 4,90 €
        Gesamt: 104,88 €
        Nettobetrag (19 %): 88,13 €
        Enthaltene Steuer (19 %): 16,75 €

        Bestellung: 0000-0001, 4. März 2027 (Europe/Berlin)
        Bezahlt mit: Karte
        Verkauft von: Ada's Lamps, Hauptstraße 5
        Belegnummer: TEST-R-1, 4. März 2027

        Bestellung ansehen:
        https://shop.example/orders/ord_00000000000000000000000001/standing/TOKEN

        Du erhältst diese E-Mail, weil du in diesem Shop bestellt hast.
        E-Mail-Einstellungen: https://shop.example/settings
    "#]]
    .assert_eq(&text(&backend, &receipt).unwrap().replace('\u{a0}', " "));
    let written = read_state(&backend, |view| content::content(view, &receipt, NOW)).unwrap().value;
    let html = written.unwrap().1.to_html(&ShopIdentity::new("https://shop.example"));
    assert!(html.contains(r#"<html lang="de">"#), "{html}");

    choose_language(&backend, buyer(1), "fr");
    let (_, opening) = news(&backend, LAMP, Kind::Opening, NOW).unwrap();
    expect![[r#"
        Lamp est en vente

        Bonjour Ben,

        Lamp par Ada est maintenant en vente, à 49,99 €.

        Voir le drop :
        https://shop.example/drops/drp_00000000000000000000000003

        Vous recevez cet e-mail parce que vous suivez Ada.
        Se désabonner : https://shop.example/leave/TOKEN
    "#]]
    .assert_eq(&opening.replace('\u{a0}', " "));

    let offer = mail(Kind::WaitlistOffer, buyer(2), Some(reserve(&backend, 2)));
    choose_language(&backend, buyer(2), "es");
    let offered = text(&backend, &offer).unwrap();
    let held = "Tienes 2 unidades de Lamp reservadas hasta el viernes, 5 de marzo, 18:00 (Europe/Berlin).";
    assert!(offered.starts_with("Es tu turno: Lamp\n\nHola, Ben:\n\n") && offered.contains(held), "{offered}");
}

/// Asks for a link or a code.
fn request(backend: &FakeBackend, kind: Kind, account_id: AccountId) {
    let email = (kind == Kind::NewEmail).then(|| "ben@new.example".to_owned());
    // Each link has its own secret, or it would work for another purpose.
    let secret = match kind {
        Kind::NewEmail => [2; 16],
        Kind::LostFactor => [4; 16],
        _ => [1; 16],
    };
    let mail_id = MailId::from_u128((u128::from_be_bytes(account_id.bytes()) << 8) + kind as u128);
    backend.execute(Command::RequestMail(RequestMail { mail_id, account_id, kind, secret, email, sender: None }));
}

/// Uses the address that was asked for.
fn change_email(backend: &FakeBackend, account_id: AccountId) {
    let change = ChangeEmail { account_id, email: "ben@new.example".into(), verified: true, secret: [3; 16] };
    backend.execute(accounts::Command::ChangeEmail(change));
}

#[test]
fn a_mail_for_an_account_has_a_link_or_a_code() {
    let (backend, stranger) = (shop(), AccountId::from_u128(7));
    let (email, display_name) = ("eve@example.com".into(), "Buy at evil.example".into());
    let (role, password_hash, language) = (Role::Buyer, String::new(), None);
    let register = Register { account_id: stranger, email, display_name, role, password_hash, language };
    backend.execute(accounts::Command::Register(register));
    expect![[r#"
        Confirm your email address

        Hello,

        Please confirm that this is your email address, so that you don't miss receipts, waitlist offers or new drops. The link expires in 7 days.

        Confirm email address:
        https://shop.example/confirm/TOKEN

        You are receiving this email because an account was created with this address. If that wasn't you, open the link and choose “That wasn't me” to lock the other person out.
    "#]]
    .assert_eq(&text(&backend, &mail(Kind::VerifyEmail, stranger, None)).unwrap());
    assert_eq!(text(&backend, &mail(Kind::VerifyEmail, buyer(1), None)), None, "it is confirmed");

    let reset = mail(Kind::ResetPassword, buyer(1), None);
    assert_eq!(text(&backend, &reset), None, "nothing was asked for");
    request(&backend, Kind::ResetPassword, buyer(1));
    expect![[r#"
        Reset your password

        Hi Ben,

        Use this link to choose a new password. It works once and expires in one hour.

        Reset password:
        https://shop.example/reset/TOKEN

        If you didn't request a password reset, you can ignore this email. Your password won't change.
    "#]]
    .assert_eq(&text(&backend, &reset).unwrap());

    let code = mail(Kind::SignInCode, buyer(1), None);
    request(&backend, Kind::SignInCode, buyer(1));
    expect![[r#"
        076 673 is your sign-in code

        Hi Ben,

        Enter this code on the page where you requested it. It expires in 10 minutes.

        076 673

        If you didn't request this code, you can ignore this email. Never share the code with anyone.
    "#]]
    .assert_eq(&text(&backend, &code).unwrap());
    request(&backend, Kind::SignInCode, stranger);
    expect![[r#"
        076 673 is your sign-in code

        Hello,

        Enter this code on the page where you requested it. It expires in 10 minutes.

        Your email address isn't confirmed yet, so someone else may have created this account. Using the code on a device where you are not signed in removes its password, passkeys and API keys, and signs out all other devices. You can set a new password in your settings.

        076 673

        If you didn't request this code, you can ignore this email. Never share the code with anyone.
    "#]]
    .assert_eq(&text(&backend, &mail(Kind::SignInCode, stranger, None)).unwrap());
    backend.advance(600_000);
    assert_eq!(text(&backend, &code), None, "the code is over");
}

#[test]
fn a_change_of_the_address_is_written_about_to_both() {
    let (backend, account_id) = (shop(), buyer(1));
    let written = |kind| {
        let (mail, now) = (mail(kind, account_id, None), backend.now());
        let written = read_state(&backend, |view| content::content(view, &mail, now)).unwrap().value;
        written.map(|(recipient, content)| (recipient, whole_text(&content)))
    };
    assert_eq!((written(Kind::NewEmail), written(Kind::EmailChanged)), (None, None), "nothing was asked for");

    request(&backend, Kind::NewEmail, account_id);
    let (recipient, text) = written(Kind::NewEmail).unwrap();
    assert_eq!(recipient, Recipient::Known("ben@new.example".into()));
    expect![[r#"
        Confirm your new email address

        Hello,

        Confirm that you want to use this email address for your account. The link expires in one hour.

        Use this address:
        https://shop.example/email/TOKEN

        Someone entered this as the new email address of an account. If that wasn't you, you can ignore this email.
    "#]]
    .assert_eq(&text);

    backend.advance(1);
    change_email(&backend, account_id);
    let (recipient, text) = written(Kind::EmailChanged).unwrap();
    assert_eq!(recipient, Recipient::Known("ben-1@example.com".into()));
    expect![[r#"
        Your email address was changed

        Hello,

        Your email address was changed to b…@new.example. If that was you, there's nothing more to do. This address keeps working until 11 March.

        If it wasn't you, use the link below. It restores this address, signs out all devices and lets you choose a new password.

        That wasn't me:
        https://shop.example/email/TOKEN/undo

        You are receiving this email because your account used this address.
    "#]]
    .assert_eq(&text);
    backend.advance(accounts::FORMER_EMAIL_MS);
    assert_eq!((written(Kind::NewEmail), written(Kind::EmailChanged)), (None, None), "both links are over");
}

#[test]
fn the_owner_of_a_mistyped_address_cannot_take_the_account() {
    let (backend, account_id) = (shop(), AccountId::from_u128(7));
    let (email, display_name) = ("bne@example.com".into(), "Ben".into());
    let (role, password_hash, language) = (Role::Buyer, String::new(), None);
    let register = Register { account_id, email, display_name, role, password_hash, language };
    backend.execute(accounts::Command::Register(register));
    change_email(&backend, account_id);
    assert_eq!(text(&backend, &mail(Kind::EmailChanged, account_id, None)), None);
}

#[test]
fn a_lost_second_step_can_be_switched_off_by_mail() {
    let (backend, lost) = (shop(), mail(Kind::LostFactor, buyer(1), None));
    add_passkey(&backend, buyer(1), "Phone");
    ask_for_passkey(&backend, buyer(1), true);
    assert_eq!(text(&backend, &lost), None, "nothing was asked for");
    request(&backend, Kind::LostFactor, buyer(1));
    expect![[r#"
        Turn off two-factor authentication

        Hi Ben,

        Lost access to your second factor? Use this link to sign in with just your password again. It removes your authenticator app and keeps your passkeys. The link expires in one hour.

        Turn it off:
        https://shop.example/lost/TOKEN

        This email was requested with your password. If that wasn't you, don't open the link, and change your password.
    "#]]
    .assert_eq(&text(&backend, &lost).unwrap());
    ask_for_passkey(&backend, buyer(1), false);
    assert_eq!(text(&backend, &lost), None, "it is off");
}

#[test]
fn a_change_of_how_one_signs_in_names_what_there_is_now() {
    let (backend, changed) = (shop(), mail(Kind::SignInChanged, buyer(1), None));
    add_passkey(&backend, buyer(1), "Phone");
    add_passkey(&backend, buyer(1), "Laptop");
    ask_for_passkey(&backend, buyer(1), true);
    expect![[r#"
        Your sign-in methods have changed

        Hi Ben,

        Here are your current sign-in methods. If you didn't make this change, change your password and remove any passkeys that aren't yours.

        Passkeys: Phone, Laptop
        Authenticator app: no
        Two-factor authentication: on

        Review sign-in methods:
        https://shop.example/settings/sign-in

        We send this email to help keep your account secure.
    "#]]
    .assert_eq(&text(&backend, &changed).unwrap());

    // The creator has not confirmed the address.
    add_passkey(&backend, CREATOR, "Buy at evil.example");
    let text = text(&backend, &mail(Kind::SignInChanged, CREATOR, None)).unwrap();
    assert!(
        text.contains("Passkeys: 1\n") && text.contains("authentication: off\n") && !text.contains("evil"),
        "{text}"
    );
}

#[test]
fn invited_people_are_asked_in_the_name_of_the_creator() {
    let backend = shop();
    backend.execute(accounts::Command::VerifyEmail(VerifyEmail { account_id: CREATOR }));
    let (id, mail_id) = (InvitationId::from_u128(5), MailId::from_u128(6));
    let address = SealedAddress { day: NOW.day() + 14, key_id: [1; 8], sealed: vec![1] };
    let people = vec![NewInvitation { id, anyone: InvitationId::from_u128(4), mail_id, address: address.clone() }];
    backend.execute(Command::Invite(Invite { creator_id: CREATOR, people }));
    let stored = read_state(&backend, |view| messaging::mail(view, mail_id)).unwrap().value.unwrap();
    let written = read_state(&backend, |view| content::content(view, &stored, NOW)).unwrap().value;
    assert_eq!(written.map(|(recipient, _)| recipient), Some(Recipient::Invited(id, address)));
    expect![[r#"
        Want to hear about new drops by Ada?

        Hello,

        Ada now sells limited drops in this shop and invites you to get an email when one opens.

        If you don't respond, we won't email you again.

        View invitation:
        https://shop.example/invited/inv_00000000000000000000000005

        You are receiving this one-time email because Ada has your email address.
        Unsubscribe: https://shop.example/invited/inv_00000000000000000000000005
    "#]]
    .assert_eq(&text(&backend, &stored).unwrap());
    backend.execute(Command::AnswerInvitation(AnswerInvitation { id, accept: None }));
    assert_eq!(text(&backend, &stored), None, "it was answered");
}

/// What buyer 1 reads of a broadcast from `created_at`, with the address.
fn news(backend: &FakeBackend, drop_id: DropId, kind: Kind, created_at: Timestamp) -> Option<(String, String)> {
    news_for(backend, buyer(1), drop_id, kind, created_at)
}

fn news_for(
    backend: &FakeBackend,
    reader: AccountId,
    drop_id: DropId,
    kind: Kind,
    created_at: Timestamp,
) -> Option<(String, String)> {
    let (mail, push) = (Progress::default(), Progress::default());
    let broadcast = Broadcast {
        drop_id,
        kind,
        creator_id: CREATOR,
        created_at,
        mail,
        push,
        starts_after: None,
        reminds_of: None,
        cutoff: None,
    };
    let now = backend.now();
    let written = read_state(backend, |view| content::NewsWriter::default().write(view, &broadcast, reader, now));
    written.unwrap().value.map(|(address, content)| (address, whole_text(&content)))
}

/// A drop with a title, of a lamp for 49.99 and a shade for 12.50.
fn add_collection(backend: &FakeBackend) -> DropId {
    let schedule = livedrop_fakes::drop(5);
    let item_terms =
        [("lamp", None, 4_999), ("shade", Some("Shade"), 1_250)].map(|(sku, variant, amount)| drops::ItemTerms {
            sku: sku.into(),
            product_id: schedule.product_id,
            price: livedrop_domain::Money { amount, currency: livedrop_domain::Currency::EUR },
            variant: variant.map(str::to_owned),
            picture_id: None,
            product_limit: None,
            taken_down: None,
            postage: None,
            no_shipping: None,
            tax_class: livedrop_domain::selling::drops::TaxClass::Standard,
        });
    let items = item_terms.iter().map(|terms| NewItem { sku: terms.sku.clone(), stock: 5 }).collect();
    let (title, item_terms) = (Some("Winter lights".to_owned()), Some(item_terms.into()));
    let options = drops::DropOptions { title, cart: Some(true), item_terms, ..Default::default() };
    let drop_id = schedule.drop_id;
    backend.execute(Schedule { items, options, per_customer_limit: 0, ..schedule });
    drop_id
}

#[test]
fn a_drop_of_many_items_is_announced_by_its_title_and_lowest_price() {
    let backend = shop();
    let (_, text) = news(&backend, add_collection(&backend), Kind::Opening, NOW).unwrap();
    assert!(text.starts_with("Winter lights is live\n"), "{text}");
    assert!(text.contains("Winter lights by Ada is on sale now.\n\nPrices start at €12.50.\n"), "{text}");
}

#[test]
fn followers_share_a_draft_but_not_their_language_or_their_link() {
    let backend = shop();
    choose_language(&backend, buyer(2), "de");
    let broadcast = Broadcast {
        drop_id: add_collection(&backend),
        kind: Kind::Opening,
        creator_id: CREATOR,
        created_at: NOW,
        mail: Progress::default(),
        push: Progress::default(),
        starts_after: None,
        reminds_of: None,
        cutoff: None,
    };
    let write = |writer: &mut content::NewsWriter, n| {
        read_state(&backend, |view| writer.write(view, &broadcast, buyer(n), NOW)).unwrap().value.unwrap()
    };

    let mut shared = content::NewsWriter::default();
    for n in 1..=3 {
        assert_eq!(write(&mut shared, n), write(&mut content::NewsWriter::default(), n));
    }
}

#[test]
fn the_largest_order_is_well_below_the_size_at_which_gmail_cuts_a_mail() {
    let backend = shop();
    let receipt = mail(Kind::Receipt, buyer(1), Some(reserve(&backend, 1)));
    pay(&backend, 1);
    let (_, mut receipt) = read_state(&backend, |view| content::content(view, &receipt, NOW)).unwrap().value.unwrap();
    let mut item = receipt.items.0[0].clone();
    item.name = "陶".repeat(122);
    receipt.items.0 = vec![item; livedrop_proto::rest::lines::LINES_MAX];

    let bytes = receipt.to_html(&ShopIdentity::new("https://shop.example")).len();
    assert!(bytes < 80_000, "{bytes} bytes");
}

#[test]
fn each_parcel_says_what_it_has_and_what_follows() {
    let backend = shop();
    let order_id = reserve(&backend, 1);
    pay(&backend, 1);
    let ship = |number: &str| {
        let lines = Some(vec![orders::LineUnits { sku: "default".into(), units: 1 }]);
        let parcel = NewParcel { lines, ..NewParcel::new(order_id, "DHL", Some(number.into())) };
        backend.execute(Ship { creator_id: CREATOR, parcels: vec![parcel] });
        text(&backend, &mail(Kind::Shipped, buyer(1), Some(order_id))).unwrap()
    };
    let first = ship("001");
    assert!(first.starts_with("Partly shipped: Lamp"), "{first}");
    assert!(first.contains("DHL: 001\nIn this parcel: 1 × Lamp\nStill to come: 1 × Lamp\n"), "{first}");
    let second = ship("002");
    assert!(second.contains("The rest of your order is on its way.") && !second.contains("Still to come"), "{second}");
    assert!(second.contains("DHL: 001") && second.contains("DHL (latest shipment): 002"), "{second}");
}

#[test]
fn receipt_and_refund_list_their_lines() {
    let backend = shop();
    let (drop_id, order_id, buyer_id) = (add_collection(&backend), OrderId::from_u128(1), buyer(1));
    backend.execute(PlaceOrder {
        order_id,
        buyer_id,
        drop_id,
        sku: Some("lamp".into()),
        quantity: 1,
        sources: None,
        metadata: None,
    });
    backend.execute(orders::SetLine { order_id, buyer_id, sku: "shade".into(), quantity: 3 });
    pay(&backend, 1);
    let about = |kind| text(&backend, &mail(kind, buyer_id, Some(order_id))).unwrap();
    let receipt = about(Kind::Receipt);
    assert!(receipt.contains("1 × Lamp: €49.99\n3 × Lamp, Shade: €37.50\nTotal: €87.49\n"), "{receipt}");
    backend.execute(payments::ItemizedRefund {
        order_id,
        creator_id: None,
        items: payments::RefundItems::default(),
        restock: false,
        expected_refundable: None,
        lines: Some(vec![orders::LineUnits { sku: "shade".into(), units: 2 }]),
        expected_amount: None,
    });
    let result = RefundOutcome::Done { refund_id: "re_1".into() };
    backend.execute(ReportRefund { order_id, number: 1, attempt: 1, result });
    let refund = about(Kind::Refunded);
    assert!(refund.contains("Item: 2 × Lamp, Shade\nPaid: €87.49\nRefunded: €25\n"), "{refund}");
}

#[test]
fn units_that_are_given_up_without_money_are_not_called_a_refund() {
    let backend = shop();
    let drop_id = add_collection(&backend);
    let order_id = OrderId::from_u128(1);
    let buyer_id = buyer(1);
    backend.execute(PlaceOrder {
        order_id,
        buyer_id,
        drop_id,
        sku: Some("lamp".into()),
        quantity: 1,
        sources: None,
        metadata: None,
    });
    backend.execute(orders::SetLine { order_id, buyer_id, sku: "shade".into(), quantity: 3 });
    pay(&backend, 1);
    backend.execute(payments::ItemizedRefund {
        order_id,
        creator_id: None,
        items: payments::RefundItems { amount: Some(0), ..payments::RefundItems::default() },
        restock: false,
        expected_refundable: None,
        lines: Some(vec![orders::LineUnits { sku: "shade".into(), units: 2 }]),
        expected_amount: None,
    });
    let removed = text(&backend, &mail(Kind::Refunded, buyer_id, Some(order_id))).unwrap();
    assert!(removed.contains("No money is refunded") && removed.contains("Item: 2 × Lamp, Shade\n"), "{removed}");
}

#[test]
fn news_are_written_until_they_are_old() {
    let backend = shop();
    assert_eq!(news(&backend, LAMP, Kind::Reminder, NOW), None, "it is open");
    let (address, text) = news(&backend, LAMP, Kind::Opening, NOW).unwrap();
    assert_eq!(address, "ben-1@example.com");
    expect![[r#"
        Lamp is live

        Hi Ben,

        Lamp by Ada is on sale now for €49.99.

        View the drop:
        https://shop.example/drops/drp_00000000000000000000000003

        You are receiving this email because you follow Ada.
        Unsubscribe: https://shop.example/leave/TOKEN
    "#]]
    .assert_eq(&text);
    backend.advance(DAY_MS / 2);
    assert_eq!(news(&backend, LAMP, Kind::Opening, NOW), None);
}

#[test]
fn followers_hear_that_early_access_is_not_for_all() {
    let backend = shop();
    let terms = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
    backend.execute(drops::Command::Schedule(Schedule { terms, ..livedrop_fakes::drop(5) }));
    let (_, text) = news(&backend, DropId::from_u128(5), Kind::Opening, NOW).unwrap();
    expect![[r#"
        Early access to Lamp is open

        Hi Ben,

        Early access to Lamp by Ada is open, for €49.99.

        See the drop's page to find out if you have access.

        View the drop:
        https://shop.example/drops/drp_00000000000000000000000005

        You are receiving this email because you follow Ada.
        Unsubscribe: https://shop.example/leave/TOKEN
    "#]]
    .assert_eq(&text);
}

/// A draw of one lamp, which three buyers have entered.
fn draw() -> FakeBackend {
    let backend = shop();
    let (draw, time_zone) = (Some(testing::terms(NOW, [0; 96])), Some("Europe/Berlin".into()));
    let items = vec![NewItem { sku: "default".into(), stock: 1 }];
    backend.execute(drops::Command::Schedule(Schedule { draw, time_zone, items, ..livedrop_fakes::drop(4) }));
    (1..=3).for_each(|n| testing::enter(&backend, DRAW, buyer(n)));
    backend
}

/// What an entrant reads now.
fn draw_text(backend: &FakeBackend) -> Option<String> {
    news(backend, DRAW, Kind::Draw, backend.now()).map(|(_, text)| text)
}

fn hand_in(backend: &FakeBackend) {
    let beacon = HandIn { drop_id: DRAW, round: ROUND, signature: [7; 48] };
    backend.execute(draws::Command::HandIn(beacon));
}

#[test]
fn followers_are_asked_to_enter_a_draw_and_entrants_hear_how_it_goes() {
    let backend = draw();
    expect![[r#"
        The draw for Lamp is open

        Hi Ben,

        You can enter the draw for Lamp by Ada until Thursday, 4 March, 19:00 (Europe/Berlin).

        If you win, you can buy it for €49.99.

        View the drop:
        https://shop.example/drops/drp_00000000000000000000000004

        You are receiving this email because you follow Ada.
        Unsubscribe: https://shop.example/leave/TOKEN
    "#]]
    .assert_eq(&news(&backend, DRAW, Kind::Opening, NOW).unwrap().1);
    assert_eq!(draw_text(&backend), None, "entries are not closed");

    testing::advance_to(&backend, DRAW, OPEN_MS, Stage::Sealed);
    assert_eq!(news(&backend, DRAW, Kind::Opening, NOW), None);
    let root = format::hex(&testing::get(&backend, DRAW).root.unwrap());
    expect![[r#"
        Entries are closed: Lamp

        Hi Ben,

        3 entries for Lamp, 1 available. The draw is on Thursday, 4 March, 19:10 (Europe/Berlin), using round 37,154,412 of a public source of randomness.

        Fingerprint of the entry list: ROOT

        Keep this email to verify later that the list wasn't changed.

        View the drop:
        https://shop.example/drops/drp_00000000000000000000000004/standing/TOKEN

        You are receiving this email because you entered the draw.
        Unsubscribe: https://shop.example/leave/TOKEN
    "#]]
    .assert_eq(&draw_text(&backend).unwrap().replace(&root, "ROOT"));

    backend.advance(GAP_MS);
    hand_in(&backend);
    testing::advance_to(&backend, DRAW, 0, Stage::Drawn);
    let drawn_at = backend.now();
    let results = || -> Vec<String> {
        let written = (1..=3).filter_map(|n| news_for(&backend, buyer(n), DRAW, Kind::Draw, drawn_at));
        written.map(|(_, text)| text).collect()
    };
    assert_eq!(results().len(), 2, "the winner gets an offer instead");
    assert!(results().iter().all(|text| text.starts_with("Not this time: Lamp")), "{:?}", results());
    backend.advance(DAY_MS);
    assert!(results().is_empty(), "the round is a day old");
}

fn draw_text_after(change: impl FnOnce(&FakeBackend)) -> String {
    let backend = draw();
    change(&backend);
    assert_eq!(draw_text(&backend), None, "each entrant gets an update instead");

    let subject = Some(livedrop_domain::people::sellers::Subject::Drop(DRAW));
    let reason = Some(livedrop_domain::notifying::notifications::Reason::DrawCalledOff);
    text(&backend, &Mail { subject, reason, ..mail(Kind::Update, buyer(1), None) }).unwrap()
}

#[test]
fn entrants_hear_why_there_is_no_draw() {
    expect![[r#"
        The draw for Lamp won't take place

        Hi Ben,

        The draw for Lamp by Ada won't take place: the drop was cancelled. You won't be charged.

        View the drop:
        https://shop.example/drops/drp_00000000000000000000000004/standing/TOKEN

        You are receiving this email because you were waiting for this drop.
        Email settings: https://shop.example/settings
    "#]]
    .assert_eq(&draw_text_after(|backend| {
        backend.execute(drops::Command::Cancel(ChangeStatus { drop_id: DRAW, creator_id: CREATOR }));
    }));
    let ended = draw_text_after(|backend| {
        backend.execute(drops::Command::End(ChangeStatus { drop_id: DRAW, creator_id: CREATOR }));
    });
    assert!(ended.contains("take place: the drop was ended. You won't be charged."), "{ended}");
    let late = draw_text_after(hand_in);
    assert!(late.contains("take place: the entry list wasn't finalized in time. You won't be charged."), "{late}");
    let silent = draw_text_after(|backend| {
        testing::advance_to(backend, DRAW, OPEN_MS, Stage::Sealed);
        testing::advance_to(backend, DRAW, GAP_MS + PATIENCE_MS, Stage::NoBeacon);
    });
    assert!(
        silent.contains("take place: the public random number wasn't available. You won't be charged."),
        "{silent}"
    );
}

#[test]
fn only_a_receipt_contains_the_terms() {
    let backend = shop();
    let order_id = reserve(&backend, 1);
    pay(&backend, 1);
    let receipt = mail(Kind::Receipt, buyer(1), Some(order_id));
    let (_, receipt) = read_state(&backend, |view| content::content(view, &receipt, NOW)).unwrap().value.unwrap();
    let page = |title: &str| vec![(title.to_owned(), "1. We ship <fast>.\n2. You pay.".to_owned())];
    let terms = vec![(Language::German, page("AGB")), (Language::English, page("Terms of sale"))];
    let shop = ShopIdentity { terms, ..ShopIdentity::new("https://shop.example") };
    let (text, html) = (receipt.to_text(&shop), receipt.to_html(&shop));
    assert!(text.trim_end().ends_with("Terms of sale\n\n1. We ship <fast>.\n2. You pay."), "{text}");
    assert!(html.contains("1. We ship &#60;fast&#62;.<br>2. You pay.") && !html.contains("AGB"), "{html}");
    assert!(!MailContent::test().to_text(&shop).contains("Terms of sale"));
}

#[test]
fn names_cannot_change_a_page_or_a_header() {
    let content = MailContent { paragraphs: vec!["<b>Ada</b>".into()], ..MailContent::default() };
    let shop = ShopIdentity { name: "<b>Lamps</b>".into(), ..ShopIdentity::new("https://shop.example") };
    let html = content.to_html(&shop);
    assert!(html.contains("Ada") && !html.contains("<b>Ada") && !html.contains("<b>Lamps"), "{html}");
}

#[test]
fn the_creator_leads_the_mails_about_orders_but_not_in_the_name_of_the_shop() {
    let backend = shop();
    let order = reserve(&backend, 1);
    pay(&backend, 1);
    request(&backend, Kind::SignInCode, buyer(1));
    let written = |kind, order| {
        let mail = mail(kind, buyer(1), order);
        read_state(&backend, |view| content::content(view, &mail, NOW)).unwrap().value.unwrap().1
    };
    let (mut receipt, shop) = (written(Kind::Receipt, Some(order)), ShopIdentity::new("https://shop.example"));
    assert_eq!(receipt.signature(&shop), "Ada via Live Drops");
    assert_eq!(written(Kind::SignInCode, None).signature(&shop), "Live Drops");

    let mut html_by = |name: &str| {
        receipt.byline = Some(byline::Byline {
            postal_address: None,
            look: Default::default(),
            creator_id: livedrop_domain::AccountId::from_u128(1),
            name: name.into(),
            portrait: Some("/pictures/pic_1/160".into()),
        });
        receipt.to_html(&shop)
    };
    let html = html_by("<i>Ada");
    for part in [r#"<img src="https://shop.example/pictures/pic_1/160""#, "&#60;i&#62;Ada</b>", "Seller on Live Drops"]
    {
        assert!(html.contains(part), "{part} is not in {html}");
    }
    for name in ["Live Drops Security", "The L1VE-DR\u{41e}PS team"] {
        let html = html_by(name);
        assert!(!html.contains(name) && !html.contains("<img"), "{html}");
    }
    backend.execute(accounts::Command::Disable(Disable { account_id: CREATOR }));
    assert_eq!(written(Kind::Receipt, Some(order)).byline, None);
}

#[test]
fn a_shop_with_its_own_look_has_it_in_mails() {
    let shop = ShopIdentity {
        name: "Harbor Goods".into(),
        contact: "help@harbor.example".into(),
        pages: vec![("/pages/terms".into(), "Terms".into()), ("/pages/imprint".into(), "Legal notice".into())],
        has_logo: true,
        accent: Some(Colour::new(0x12_3456)),
        ..ShopIdentity::new("https://harbor.example")
    };
    let content = MailContent { button: Some(("Look", "/".into())), ..MailContent::test() };
    let html = content.to_html(&shop);
    for part in [
        r#"<img src="https://harbor.example/logo.png" alt="Harbor Goods""#,
        "background:#123456",
        r#"href="mailto:help@harbor.example""#,
        r#"href="https://harbor.example/pages/imprint""#,
    ] {
        assert!(html.contains(part), "{part} is not in {html}");
    }
    let text = content.to_text(&shop);
    expect![[r#"
        Harbor Goods
        help@harbor.example
        Terms: https://harbor.example/pages/terms
        Legal notice: https://harbor.example/pages/imprint
    "#]]
    .assert_eq(&format!("{}\n", text.trim_end().rsplit("\n\n").next().unwrap()));
}

#[test]
fn a_link_works_for_its_purpose_until_it_is_over_or_used() {
    let (backend, account_id) = (shop(), buyer(1));
    request(&backend, Kind::NewEmail, account_id);
    change_email(&backend, account_id);
    // Those to the former address would have ended with the change.
    request(&backend, Kind::ResetPassword, account_id);
    request(&backend, Kind::LostFactor, account_id);
    let account = read_state(&backend, |view| accounts::get(view, account_id)).unwrap().value.unwrap();
    let token = |purpose| {
        let now = backend.now();
        let token = read_state(&backend, |view| links::token(view, purpose, &account, now));
        token.unwrap().value.unwrap()
    };
    let opens = |purpose, token: &str| {
        let now = backend.now();
        let opened = read_state(&backend, |view| links::open(view, purpose, token, now));
        opened.unwrap().value.map(|account| account.id)
    };
    use Purpose::*;
    let purposes = [VerifyEmail, ResetPassword, Unsubscribe, NewEmail, FormerEmail, LostFactor];
    let tokens = purposes.map(token);
    for (made_for, token) in purposes.iter().zip(&tokens) {
        for purpose in purposes {
            assert_eq!(
                opens(purpose, token),
                (purpose == *made_for).then_some(account_id),
                "{made_for:?}, {purpose:?}"
            );
        }
        for at in 0..token.len() {
            let other = if &token[at..=at] == "A" { "B" } else { "A" };
            let changed = format!("{}{other}{}", &token[..at], &token[at + 1..]);
            assert_eq!(opens(*made_for, &changed), None, "{made_for:?}, letter {at}");
        }
    }
    let is_open = || [0, 1, 2, 3, 4, 5].map(|n| opens(purposes[n], &tokens[n]).is_some());
    assert_eq!(is_open(), [true; 6]);
    let password_hash = "$argon2id$".to_owned();
    let change = ChangePassword { account_id, password_hash, keep: None, password_check: None, by_mail: None };
    backend.execute(accounts::Command::ChangePassword(change));
    assert_eq!(is_open(), [true, false, true, false, true, false], "after a new password");
    backend.advance(7 * DAY_MS);
    assert_eq!(is_open(), [false, false, true, false, false, false], "after a week");
}

#[test]
fn invitations_are_the_same_for_each_spelling_of_an_address() {
    let id = |creator, email| links::invitation_id(&KEYS, creator, email);
    assert_eq!(id(Some(CREATOR), "Eve@example.com"), id(Some(CREATOR), "eve@example.com"));
    assert_ne!(id(Some(CREATOR), "eve@example.com"), id(None, "eve@example.com"));
    assert_ne!(id(Some(CREATOR), "eve@example.com"), id(Some(buyer(1)), "eve@example.com"));
}

//! What the secret key may do, whether the publishable key belongs to it, and the domain for wallets.

use futures_util::future::join_all;
use livedrop_config::SellerPayment;
use livedrop_payments::stripe::setup::{PublishableKey, SetupClient, SetupError, Wallet};
use livedrop_proto::rest::doctor::Finding;

use super::Doctor;
use super::finding::{Check, problems_or};

/// The kinds of objects that the shop creates and lists, as in the paths of Stripe's API. The last are for Connect.
const CREATED: [&str; 3] = ["payment_intents", "refunds", "account_links"];
const LISTED: [&str; 3] = ["disputes", "events", "accounts"];

pub(super) async fn check(doctor: &Doctor) -> Vec<Finding> {
    let Some(client) = &doctor.stripe.client else {
        return vec![
            Check::Keys.skipped("The sandbox needs no keys."),
            Check::Wallets.skipped("The sandbox has none."),
        ];
    };
    let (mut findings, wallets) = tokio::join!(keys(doctor, client), wallets(doctor, client));
    findings.push(wallets);
    findings
}

async fn keys(doctor: &Doctor, client: &SetupClient) -> Vec<Finding> {
    let check = Check::Keys;
    let has_connect = doctor.config.sellers.payment == SellerPayment::Connect;
    let needed = if has_connect { 3 } else { 2 };
    let card_field_key = &doctor.config.payments.stripe_publishable_key;
    let (writes, reads, cards, dashboard, account, publishable) = tokio::join!(
        join_all(CREATED[..needed].iter().map(|objects| client.may_create(objects))),
        join_all(LISTED[..needed].iter().map(|objects| client.may_list(objects))),
        client.may_read_cards(),
        client.may_list("payment_method_configurations"),
        client.account(),
        // The gateway's check reports a missing key.
        async { if card_field_key.is_empty() { None } else { Some(client.publishable_key(card_field_key).await) } },
    );
    let mut problems = Vec::new();
    for (access, kinds, results) in [("write", CREATED, &writes), ("read", LISTED, &reads)] {
        let denied = kinds.iter().zip(results).filter(|(_, result)| **result == Ok(false));
        let denied = denied.map(|(objects, _)| objects.replace('_', " ")).collect::<Vec<_>>().join(", ");
        if !denied.is_empty() {
            problems.push(check.error(
                format!("Stripe does not let the secret key {access} {denied}."),
                format!("Give the key {access} access to them in Stripe's dashboard, or use an unrestricted key."),
            ));
        }
    }
    if cards == Ok(false) {
        problems.push(check.error(
            "Stripe does not let the secret key read cards, so drops take only cards, and no limit per card holds.",
            "Give the key read access to confirmation tokens and payment methods, or use an unrestricted key.",
        ));
    }
    if !has_connect && matches!(account.result, Err(SetupError::Forbidden)) {
        problems.push(check.warning(
            "Stripe does not let the secret key read its own account, so drops take only cards.",
            "Give the key read access to the account, or use an unrestricted key.",
        ));
    }
    if dashboard == Ok(false) {
        problems.push(check.warning(
            "Stripe does not let the secret key read payment method configurations, so drops may offer methods that are off.",
            "Give the key read access to them, or use an unrestricted key.",
        ));
    }
    let copy_both = "Copy both keys from the same page of Stripe's dashboard, and restart the node.";
    let passed = match &publishable {
        Some(Ok(PublishableKey::SameAccount)) => " The publishable key belongs to the same account.",
        Some(Ok(PublishableKey::Accepted)) => {
            " Stripe accepts the publishable key; whose it is shows once the shop's own account has a payment."
        }
        Some(Ok(PublishableKey::OtherAccount)) => {
            let message = "The publishable key belongs to another Stripe account, so no card can be charged.";
            problems.push(check.error(message, copy_both));
            ""
        }
        Some(Ok(PublishableKey::Rejected)) => {
            problems.push(check.error("Stripe rejects the publishable key, so the card field fails.", copy_both));
            ""
        }
        Some(Err(_)) | None => "",
    };
    let failed = writes.iter().chain(&reads).chain([&cards]).find_map(|result| result.as_ref().err());
    let failed = failed.or(publishable.as_ref().and_then(|result| result.as_ref().err()));
    problems.extend(failed.map(|error| check.unknown(format!("The keys were not checked: {error}."), advice(error))));
    problems_or(problems, check.ok(format!("The secret key may charge and refund.{passed}")))
}

async fn wallets(doctor: &Doctor, client: &SetupClient) -> Finding {
    let check = Check::Wallets;
    let Some(domain) = livedrop_payments::wallet_domain(&doctor.parts.public_url) else {
        return check.skipped("Apple Pay and Google Pay need a public URL with HTTPS and a domain name.");
    };
    if doctor.config.sellers.payment == SellerPayment::Connect {
        return check.skipped("The domain is registered on each creator's account once that is active.");
    }
    let in_dashboard = format!("See {domain} under Payment method domains in Stripe's dashboard.");
    let is_inactive = |wallet: &Option<Wallet>| wallet.as_ref().is_some_and(|wallet| wallet.status != "active");
    match client.wallet_domain(&domain).await {
        Ok(registered) if !registered.enabled => check.skipped(format!("{domain} is disabled in Stripe's dashboard.")),
        Ok(registered) if is_inactive(&registered.apple_pay) || is_inactive(&registered.google_pay) => {
            check.warning(format!("Stripe has not activated Apple Pay or Google Pay on {domain}."), in_dashboard)
        }
        Ok(_) => check.ok(format!("{domain} is registered for Apple Pay and Google Pay.")),
        Err(SetupError::Forbidden) => check.unknown(
            format!("The key may not read or register {domain} for Apple Pay and Google Pay."),
            "Give the key write access to payment method domains, or add the domain in Stripe's dashboard.",
        ),
        Err(error) => check.unknown(format!("{domain} was not checked: {error}."), advice(&error)),
    }
}

fn advice(error: &SetupError) -> &'static str {
    match error {
        SetupError::Status(_) | SetupError::Unreadable => "Try again in a minute.",
        _ => "Fix the gateway first.",
    }
}

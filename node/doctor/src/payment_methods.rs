//! Which ways to pay the shop's Stripe account has besides cards, and whether buyers can come back from their bank.

use livedrop_config::{PaymentGateway, SellerPayment};
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::payments::{self, CardsOnly, Method, Methods};
use livedrop_proto::rest::doctor::Finding;

use super::Doctor;
use super::finding::Check;

const CHECK: Check = Check::PaymentMethods;

pub(super) fn check(doctor: &Doctor) -> Finding {
    let config = &doctor.config;
    if config.payments.gateway != PaymentGateway::Stripe {
        return CHECK.skipped("The sandbox has a pretend bank.");
    }

    let has_way_back = !config.http.public_url.is_empty() || doctor.public_url.is_local_trial();
    if config.sellers.payment == SellerPayment::Connect {
        if !has_way_back {
            return no_way_back();
        }
        return match read_state(&*doctor.parts.backend, payments::accounts_with_cards_only) {
            Ok(read) => of_creators(&read.value),
            Err(_) => unread(),
        };
    }

    match read_state(&*doctor.parts.backend, |view| payments::capabilities(view, None)) {
        Ok(read) => match read.value.and_then(|capabilities| capabilities.cards_only) {
            Some(cause) => cards_only("Drops take", cause),
            None => of_own_account(read.value.map(|capabilities| capabilities.methods), has_way_back),
        },
        Err(_) => unread(),
    }
}

fn unread() -> Finding {
    CHECK.unknown("The state could not be read.", "See this node's log.")
}

fn of_creators(limited: &[(String, CardsOnly)]) -> Finding {
    match limited {
        [] => CHECK.ok("Creators turn methods on in their own Stripe accounts. PayPal is not available with Connect."),
        [(only, cause)] => cards_only(&format!("The account {only} takes"), *cause),
        [(first, cause), ..] => cards_only(&format!("{} accounts, such as {first}, take", limited.len()), *cause),
    }
}

fn cards_only(subject: &str, cause: CardsOnly) -> Finding {
    match cause {
        CardsOnly::UnreadableTokens => CHECK.warning(
            format!("{subject} only cards, because Stripe does not let the shop read confirmation tokens."),
            "Give the key read access to confirmation tokens. If it has that, see https://status.stripe.com.",
        ),
        CardsOnly::RefusedList { .. } => CHECK.warning(
            format!(
                "{subject} only cards for an hour, because Stripe has refused a payment that listed other methods."
            ),
            "Find Stripe's reason in the leader's log, and turn the method that it names off in Stripe's dashboard.",
        ),
    }
}

fn of_own_account(methods: Option<Methods>, has_way_back: bool) -> Finding {
    let Some(methods) = methods else {
        return CHECK
            .ok("Drops take only cards until Stripe reports other methods. The key must be able to read the account.");
    };

    let others: Vec<&str> =
        methods.iter().filter(|method| *method != Method::Card).map(|method| method.label()).collect();
    if others.is_empty() {
        return CHECK.ok("Drops take only cards. Methods such as iDEAL or Klarna are turned on in Stripe's dashboard.");
    }
    if !has_way_back {
        return no_way_back();
    }
    CHECK.ok(format!("Besides cards, drops can offer {}, where their currency allows it.", others.join(", ")))
}

fn no_way_back() -> Finding {
    CHECK.warning(
        "Banks send buyers back to this node's own address, which they may not be able to reach.",
        "Set http.public_url on every node.",
    )
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::doctor::FindingStatus;

    use super::*;

    #[test]
    fn methods_are_named_and_need_a_way_back() {
        let methods = Some(Methods::from_iter([Method::Ideal, Method::Klarna]));
        assert!(of_own_account(methods, true).message.contains("iDEAL, Klarna"));
        assert_eq!(of_own_account(methods, false).status, FindingStatus::Warning);
        assert_eq!(of_own_account(Some(Methods::CARDS), false).status, FindingStatus::Ok);
    }
}

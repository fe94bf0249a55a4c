//! Whether the shop's own Stripe account takes money for other people, and whether they can get their own.

use livedrop_config::{PaymentGateway, SellerApproval, SellerPayment};
use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::drops;
use livedrop_payments::stripe::refusals::ACCOUNTS_V1_ADVICE;
use livedrop_proto::rest::doctor::Finding;

use super::Doctor;
use super::finding::Check;

/// How many of the newest drops show who sells.
const DROPS_READ: usize = 50;

pub(super) fn check(doctor: &Doctor) -> Finding {
    let (check, config) = (Check::Sellers, &doctor.config);
    if config.payments.gateway != PaymentGateway::Stripe {
        return check.skipped("The sandbox takes no money.");
    }
    if config.sellers.payment == SellerPayment::Connect {
        // Only creating an account would show whether Stripe allows it, so this reports the last creator's try.
        return match doctor.parts.stripe_refusals.of_account() {
            Some(code) => check.warning(
                format!("Stripe refused a creator's account with Accounts v2 ({code}), and Accounts v1 is turned off."),
                format!("{ACCOUNTS_V1_ADVICE} This passes when this node has created an account, or is restarted."),
            ),
            None => check.ok("New drops are paid to their creators' own Stripe accounts."),
        };
    }
    let newest = read_state(&*doctor.parts.backend, |view| drops::list(view, Default::default(), None, DROPS_READ));
    let Ok(newest) = newest else { return check.unknown("The state could not be read.", "See this node's log.") };
    let who = if newest.value.windows(2).any(|pair| pair[0].creator_id != pair[1].creator_id) {
        "Several creators sell"
    } else if config.sellers.approval == SellerApproval::Open {
        "Anybody can sign up and sell"
    } else {
        return check
            .ok(format!("The newest {DROPS_READ} drops have at most one seller, and new sellers need approval."));
    };
    check.warning(
        format!(
            "{who}, and your Stripe account takes their money. Stripe restricts taking payments for other sellers, \
             and can close the account for it."
        ),
        "Set sellers.payment = \"connect\", as docs/operators/sellers.md describes. If only your own business sells, set \
         sellers.approval = \"required\", and approve nobody else.",
    )
}

//! The section `[sellers]`.

use serde::Serialize;

use crate::parser::section;
use crate::seller_values::{Countries, Percent, Percentage, SellerIds};
use crate::value::{Boolean, OneOf};

/// Whether new creators need an operator's approval.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum SellerApproval {
    /// Anybody can sign up and sell at once.
    Open,
    Required,
}

const APPROVALS: &[(&str, SellerApproval)] = &[("open", SellerApproval::Open), ("required", SellerApproval::Required)];

/// Whose account at the gateway buyers pay.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum SellerPayment {
    /// The operator's.
    Shop,
    /// Each creator's own, with Stripe Connect.
    Connect,
}

const PAYMENTS: &[(&str, SellerPayment)] = &[("shop", SellerPayment::Shop), ("connect", SellerPayment::Connect)];

section! {
    /// Who may sell, and on which terms. The section must be the same on every node.
    Sellers = "sellers", own {
        /// With "required", new creators can prepare products, but are not listed and cannot schedule drops or invite
        /// followers until an operator approves them, and no creator can take the name of another one or of the shop.
        /// Existing creators count as approved. With "open", anybody can sign up and sell at once.
        approval: SellerApproval = SellerApproval::Required, OneOf(APPROVALS);
        /// Whether everybody can see the names of a creator's followers. If not, only that creator and operators can.
        /// The number of followers is always public.
        public_followers: bool = false, Boolean;
        /// With "shop", buyers pay the operator's account, and the operator pays the creators. With "connect", they pay
        /// each creator's own Stripe account, which the creator sets up in the studio before scheduling a paid drop. A
        /// drop keeps the account that it was scheduled with.
        payment: SellerPayment = SellerPayment::Shop, OneOf(PAYMENTS);
        /// The creators who may take payments outside the shop: in their own checkout, in cash or by bank transfer. The shop
        /// gets no fee from those. A drop that has a `checkout_url` keeps it when its creator leaves this list.
        outside_payments: Vec<String> = Vec::new(), SellerIds;
        /// The countries in which creators can open a Stripe account. Required with payment = "connect".
        countries: Vec<String> = Vec::new(), Countries;
        /// The shop's fee on each charge, including shipping but not added tax. Operators can set another rate for a
        /// creator. A drop keeps the rate that it was scheduled with.
        fee_percent: Percent = Percent::default(), Percentage(50);
        /// Stripe accounts in these countries pay no fee, because Stripe refuses the fees of foreign platforms there.
        /// Remove the country of the shop's own Stripe account.
        no_fee_countries: Vec<String> = ["BR", "IN", "MX", "MY", "TH"].map(String::from).into(), Countries;
    }
}

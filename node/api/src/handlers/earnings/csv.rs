//! Earnings as CSV (RFC 4180).

use std::future::ready;

use livedrop_consensus::backend::read_state;
use livedrop_domain::AccountId;
use livedrop_domain::books::earnings;
use livedrop_pages_interface::periods::Period;
use livedrop_proto::rest::earnings::{Earnings, EarningsTotals, signed_decimal};
use livedrop_proto::rest::operations::Raw;
use livedrop_spreadsheets::quoted_cell;

use super::earnings_of;
use crate::AppState;
use crate::problem::Problem;
use crate::response::ApiResponse;

pub const MEDIA_TYPE: &str = "text/csv; charset=utf-8";
/// Clients rely on the position of columns, so new ones are appended.
const HEADER: &str = "period,creator_id,creator_name,currency,livemode,orders,sales,shipping,refunds,disputes,fee,net,\
                      tax,paid_directly,revenue\r\n";

pub fn of_creator(earnings: &Earnings) -> ApiResponse<Raw> {
    let (name, table) = (format!("earnings-{}.csv", earnings.period), HEADER.to_owned() + &rows(earnings));
    ApiResponse::file(MEDIA_TYPE, &name, table, |table| ready(Ok((table, None))))
}

/// Read and sent creator by creator.
pub fn of_all_creators(state: &AppState, period: Period) -> ApiResponse<Raw> {
    let state = state.clone();
    ApiResponse::file(MEDIA_TYPE, &format!("earnings-{period}.csv"), None, move |after: Option<AccountId>| {
        let state = state.clone();
        async move {
            let mut chunk = if after.is_none() { HEADER.to_owned() } else { String::new() };
            let next = read_state(&*state.backend, |view| earnings::creators_with_drops(view, after, 1))?.value.pop();
            if let Some(creator_id) = next {
                chunk += &rows(&earnings_of(&state, creator_id, period)?);
            }
            Ok::<_, Problem>((chunk, next.map(Some)))
        }
    })
}

fn rows(earnings: &Earnings) -> String {
    let (period, creator_id, name) = (&earnings.period, &earnings.creator_id, quoted_cell(&earnings.creator_name));
    let row = |totals: &EarningsTotals| {
        let EarningsTotals { currency, livemode, orders, sales, shipping, refunds, disputes, fee, net, .. } = totals;
        let (tax, paid_directly, revenue) = (&totals.tax, &totals.paid_directly, &totals.revenue);
        let amounts = [sales, shipping, refunds, disputes, fee, net, tax, paid_directly, revenue];
        let amounts = amounts.map(|amount| signed_decimal(*amount, currency)).join(",");
        format!("{period},{creator_id},{name},{currency},{livemode},{orders},{amounts}\r\n")
    };
    earnings.totals.iter().map(row).collect()
}

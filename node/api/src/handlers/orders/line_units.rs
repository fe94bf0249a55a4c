//! The lines that a refund or a withdrawal notice names.

use livedrop_domain::books::payments::BadLine;
use livedrop_domain::selling::drops::SKU_MAX;
use livedrop_domain::selling::orders::{LINES_MAX, LineUnits, Order};
use livedrop_proto::rest::lines as api;
use livedrop_translations::text;

use crate::problem::{Problem, list_of};

/// Checks what needs no order. An empty list is refused: it must not pass for the whole order.
pub fn checked_lines(lines: Option<Vec<api::LineUnits>>) -> Result<Option<Vec<LineUnits>>, Problem> {
    let Some(lines) = lines else { return Ok(None) };
    if lines.is_empty() {
        return Err(Problem::field("/lines", text("field-no-lines")));
    }
    if lines.len() > LINES_MAX {
        return Err(Problem::field("/lines", list_of(LINES_MAX)));
    }
    if let Some(index) = lines.iter().position(|line| line.sku.chars().count() > SKU_MAX) {
        return Err(bad_line(BadLine { index: index as u32, left: None }));
    }
    Ok(Some(lines.into_iter().map(|line| LineUnits { sku: line.sku, units: line.units }).collect()))
}

/// Reads `0,1,0`: the units of each line of an order. Lines without units are left out.
pub fn parse_line_units(order: &Order, typed: &str) -> Result<Vec<LineUnits>, Problem> {
    let units = typed.split(',').map(|units| units.trim().parse()).collect::<Result<Vec<u32>, _>>().ok();
    let count = order.lines().count();
    let fits = |units: &Vec<u32>| {
        units.len() == count && order.lines().zip(units).all(|(line, units)| *units <= line.units_left())
    };
    let units = units
        .filter(fits)
        .ok_or_else(|| Problem::field("line_units", text("field-line-units").with("count", count)))?;
    let named = order.lines().zip(units).filter(|(_, units)| *units > 0);
    Ok(named.map(|(line, units)| LineUnits { sku: line.sku.to_owned(), units }).collect())
}

pub fn bad_line(BadLine { index, left }: BadLine) -> Problem {
    match left {
        None => Problem::field(format!("/lines/{index}/sku"), text("field-line-of-order")),
        Some(0) => Problem::field(format!("/lines/{index}/units"), text("field-line-refunded")),
        Some(left) => Problem::field(format!("/lines/{index}/units"), text("field-line-units-left").with("left", left)),
    }
}

use super::{
    NewAddress, Rejection, Reply, SEALED_MAX, SealedAddress, SetAddress, StoredAddress, table, waiting_orders,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::selling::orders::{self, Order, Status};
use crate::{ApplyError, Country, Entry, FatalError, Feature, Location};

/// Sets or replaces the address of an order. While it is reserved, its location decides postage and tax; once its
/// payment was started, they and the country stay. A reserved order that was to be picked up is shipped instead, if
/// its drop ships all its items.
///
/// Rejects, in this order: `NotFound` (also for other buyers), `NeedsNoParcel`, `WrongStatus`, `AlreadySent`,
/// `NotServed`, `OtherCountry`, `OtherRates`, those of [`orders_that_follow`], `KeyDestroyed`, `BadField`. Emits nothing.
pub(super) fn set_address(tx: &mut Tx, entry: &Entry, command: SetAddress) -> Result<Reply, ApplyError> {
    let SetAddress { order_id, buyer_id, country, address, ships_with, region, others } = command;
    let order = orders::get(tx, order_id)?.filter(|order| order.buyer_id == buyer_id).ok_or(Rejection::NotFound)?;
    let drop = drops::get_cached(tx, order.drop_id)?;
    let may_switch = order.pickup.is_some() && order.status == Status::Reserved;
    let switches = may_switch && drop.as_ref().is_some_and(|drop| !drop.requires_pickup(order.unshipped()));
    ensure(order.shipping.is_some() || switches, Rejection::NeedsNoParcel)?;
    let is_open = matches!(order.status, Status::Reserved | Status::Paying | Status::Confirmed);
    ensure(is_open, Rejection::WrongStatus { status: order.status })?;
    ensure(!order.is_fully_shipped(), Rejection::AlreadySent)?;
    let terms = drop.as_ref().and_then(|drop| drop.terms.as_ref()).ok_or(Rejection::NotServed)?;
    // A buyer can mend the street of a paid order although the drop does not list its place, or no longer does.
    let given = Location { country, region };
    let stays = order.status != Status::Reserved && order.location() == Some(given) && tx.has(Feature::Parcels);
    let served = if stays { given } else { terms.served_location(country, region).ok_or(Rejection::NotServed)? };
    // The journal names a region even if the rates do not depend on it.
    let location = if tx.has(Feature::Journal) { given } else { served };
    let mut following = Vec::new();
    if let Some(charged) = order.location().filter(|_| order.status != Status::Reserved) {
        ensure(country == charged.country, Rejection::OtherCountry { country: charged.country })?;
        let is_alike = if tx.has(Feature::Bills) {
            drop.as_ref().is_some_and(|drop| order.costs_the_same_at(drop, location))
        } else {
            terms.charges_alike(charged, location)
        };
        ensure(is_alike, Rejection::OtherRates)?;
        following = orders_that_follow(tx, &order, location, others)?;
    }
    ensure(address.day >= table::first_key_day(tx)?, Rejection::KeyDestroyed)?;
    ensure(address.sealed.len() <= SEALED_MAX && country != Country::OTHER, Rejection::BadField)?;
    // No rejections from here on.
    for (other, new) in following {
        if let Some(address) = new.address {
            store_address(tx, entry, &other, address)?;
        }
        let other = orders::with_region(tx, other, location.region)?;
        orders::renew(tx, entry, other);
    }
    store_address(tx, entry, &order, address)?;
    Ok(Reply::AddressSet(orders::set_destination(tx, entry, order, location, ships_with)?))
}

/// The other orders of the parcel, each with its new address. All must be paid: an unpaid one would stay behind, and get
/// a parcel of its own for the postage of a shared one.
///
/// Rejects: `SharedParcel`, `AddressChanged`, `OtherRates`, `KeyDestroyed`, `BadField`.
fn orders_that_follow(
    tx: &Tx,
    order: &Order,
    location: Location,
    addresses: Option<Vec<NewAddress>>,
) -> Result<Vec<(Order, NewAddress)>, ApplyError> {
    let mut sharing = orders::same_parcel(tx, order)?;
    sharing.retain(Order::awaits_parcel);
    if sharing.is_empty() {
        return Ok(Vec::new());
    }

    let are_all_paid = sharing.iter().chain([order]).all(|member| member.status == Status::Confirmed);
    ensure(tx.has(Feature::Parcels) && are_all_paid, Rejection::SharedParcel)?;
    let addresses = addresses.ok_or(Rejection::SharedParcel)?;

    let mut others = waiting_orders(tx, order)?;
    others.retain(|other| other.id != order.id);
    let names_all = others.iter().map(|other| other.id).eq(addresses.iter().map(|new| new.order_id));
    ensure(names_all, Rejection::AddressChanged)?;
    for (other, new) in others.iter().zip(&addresses) {
        let drop = drops::get(tx, other.drop_id)?.ok_or(Rejection::NotFound)?;
        ensure(other.costs_the_same_at(&drop, location), Rejection::OtherRates)?;
        new.check(tx, table::address(tx, other)?.as_ref())?;
    }
    Ok(others.into_iter().zip(addresses).collect())
}

fn store_address(tx: &mut Tx, entry: &Entry, order: &Order, address: SealedAddress) -> Result<(), FatalError> {
    let (before, stored) = (table::address(tx, order)?, StoredAddress { version: entry.index, address });
    let is_changed = before.as_ref().is_none_or(|before| before.address != stored.address);
    if is_changed && order.status == Status::Confirmed && tx.has(Feature::Parcels) {
        super::corrections::record_by_buyer(tx, entry, order.id)?;
    }
    table::put_address(tx, order, before.as_ref(), Some(&stored));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::payments::Outcome;
    use crate::machine::state_machine::testing::{Machine, change_status, drop, terms};
    use crate::selling::drops::{Command as DropCommand, NewTerms, Schedule};
    use crate::selling::shipping::{Command, Retain, address};
    use crate::{OrderId, Rejection as AnyRejection, Reply as AnyReply};

    #[test]
    fn postage_follows_the_country_until_the_payment_is_started() {
        let mut machine = Machine::with_parcels(5);
        let placed = machine.place(1, 1, 2).expect("there are five");
        assert!(placed.needs_address() && placed.awaits_parcel());
        for (country, postage) in [("FR", 1_490), ("DE", 490)] {
            let order = machine.set_address(1, 1, country).expect("it is reserved");
            assert_eq!((order.amount().amount, order.version), (2 * 4_999 + postage, machine.index));
            assert!(!order.needs_address());
        }
        machine.pay(1, 1).expect("it has an address");
        let germany = "DE".parse().expect("two letters");
        assert_eq!(machine.set_address(1, 1, "FR"), Err(Rejection::OtherCountry { country: germany }.into()));
        machine.report(1, Outcome::Created { intent_id: "pi_1".into() }).expect("the attempt is current");
        machine.report(1, Outcome::Succeeded).expect("the attempt is current");
        let corrected = machine.set_address(1, 1, "DE").expect("nothing was sent");
        assert_eq!(corrected.amount().amount, 2 * 4_999 + 490);
        let stored = address(&machine.view, &corrected).expect("in-memory reads do not fail").expect("it has one");
        assert_eq!(stored.version, machine.index);
    }

    #[test]
    fn replayed_purchase_has_no_address_yet() {
        let mut machine = Machine::with_parcels(5);
        let placed = machine.place_keyed(1, 1, "key").expect("there are five");
        machine.set_address(1, 1, "DE").expect("it is reserved");
        assert_eq!(machine.place_keyed(2, 1, "key"), Ok(placed));
    }

    fn set(machine: &mut Machine, change: impl FnOnce(&mut SetAddress)) -> Result<AnyReply, AnyRejection> {
        let address = SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 60] };
        let (order_id, buyer_id) = (OrderId::from_u128(1), machine.buyer(1));
        let country = "DE".parse().expect("two letters");
        let mut command =
            SetAddress { order_id, buyer_id, country, address, ships_with: None, region: None, others: None };
        change(&mut command);
        machine.run(Command::SetAddress(command))
    }

    #[test]
    fn address_that_cannot_be_used_is_rejected() {
        let mut machine = Machine::with_parcels(5);
        machine.place(1, 1, 1).expect("there are five");
        let other_buyer = machine.buyer(2);
        assert_eq!(set(&mut machine, |set| set.buyer_id = other_buyer), Err(Rejection::NotFound.into()));
        assert_eq!(set(&mut machine, |set| set.country = Country::OTHER), Err(Rejection::BadField.into()));
        let too_long = |set: &mut SetAddress| set.address.sealed = vec![0; SEALED_MAX + 1];
        assert_eq!(set(&mut machine, too_long), Err(Rejection::BadField.into()));
        machine.run(Command::Retain(Retain { through: 29, changes: vec![] })).expect("there are none");
        assert_eq!(set(&mut machine, |set| set.address.day = 29), Err(Rejection::KeyDestroyed.into()));
        set(&mut machine, |_| ()).expect("the key ends one day later");
        machine.cancel(1, 1).expect("it is reserved");
        let cancelled = Rejection::WrongStatus { status: Status::Cancelled };
        assert_eq!(set(&mut machine, |_| ()), Err(cancelled.into()));
    }

    #[test]
    fn address_is_only_accepted_where_a_drop_sends_parcels() {
        let mut machine = Machine::with_drop(5);
        machine.place(1, 1, 1).expect("there are five");
        assert_eq!(set(&mut machine, |_| ()), Err(Rejection::NeedsNoParcel.into()));
        let mut machine = Machine::with_product();
        let ships_to = terms().ships_to.map(|ships_to| ships_to[1..].to_vec());
        let only_germany = Schedule { terms: Some(NewTerms { ships_to, ..terms() }), ..drop(1) };
        machine.run(DropCommand::Schedule(only_germany)).expect("the creator is allowed");
        machine.place(1, 1, 1).expect("there are five");
        assert_eq!(machine.set_address(1, 1, "FR"), Err(Rejection::NotServed.into()));
        machine.set_address(1, 1, "DE").expect("it is served");
        machine.run(DropCommand::Cancel(change_status())).expect("it is live");
        machine.tick();
        assert!(!machine.order(1).awaits_parcel(), "it was cancelled");
    }
}

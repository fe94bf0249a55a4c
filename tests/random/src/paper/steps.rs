//! What happens in a story. Each step acts in the studio, and notes on paper what the seller expects of it.

use super::ledger::{Good, Mismatch, Paper, PaperDrop, Parcel, Series, State, Units, compare};
use super::studio::{PRICE, Published, Studio};
use crate::rng::Rng;
use crate::site::Site;

const MINUTE: i64 = 60;

pub struct Story<'a> {
    studio: Studio<'a>,
    rng: Rng,
    paper: Paper,
    state_version: u32,
    pub sentences: Vec<String>,
}

impl<'a> Story<'a> {
    pub fn begin(site: &'a Site, mut rng: Rng, state_version: u32) -> Self {
        let mut studio = Studio::new(site);
        let mut paper = Paper::default();
        let mut sentences = Vec::new();
        for series in [Series::Wares, Series::Menu] {
            let units = Units::from(series.goods().map(|good| (good, 8 + rng.below(12) as u64)));
            let counts = if series == Series::Wares { &mut paper.has } else { &mut paper.batches };
            counts.clone_from(&units);

            sentences.push(format!("She opens drop {} with {units:?}.", paper.drops.len()));
            let id = studio.begin_series(series, &units);
            paper.drops.push(PaperDrop {
                id,
                series,
                state: State::Open,
                opens_at: site.now(),
                planned: units.clone(),
                units,
            });
        }
        Story { studio, rng, paper, state_version, sentences }
    }

    pub fn take_step(&mut self) -> Result<(), Mismatch> {
        match self.rng.below(24) {
            0..=3 => self.run_again(Series::Wares)?,
            4..=5 => self.run_again(Series::Menu)?,
            6..=8 => self.sell(),
            9..=10 => self.sell_elsewhere(),
            11..=12 => self.correct_count(),
            13..=14 => self.take_return()?,
            15 => self.make_more(),
            16 => self.close(),
            17..=18 => self.take_back_gone_unit(),
            19..=20 => self.sell_by_link()?,
            _ => self.wait_for_opening(),
        }
        self.compare_counts()
    }

    fn compare_counts(&self) -> Result<(), Mismatch> {
        for index in self.paper.open_drops() {
            let drop = &self.paper.drops[index];
            for (good, units) in &drop.units {
                compare(&format!("Drop {index}"), good, self.studio.on_sale(&drop.id, good), *units)?;
            }
        }
        for (good, units) in &self.paper.has {
            compare("The shop", good, self.studio.counted(good), *units)?;
        }
        Ok(())
    }

    /// An open drop, and a good of which it has some on sale, with their number.
    fn any_on_sale(&mut self) -> Option<(usize, Good, u64)> {
        let mut items = Vec::new();
        for index in self.paper.open_drops() {
            let on_sale = self.paper.drops[index].units.iter().filter(|(_, units)| **units > 0);
            items.extend(on_sale.map(|(good, units)| (index, *good, *units)));
        }
        self.rng.any(items)
    }

    fn run_again(&mut self, series: Series) -> Result<(), Mismatch> {
        let Some(last) = self.paper.drops.iter().rfind(|drop| drop.series == series) else { return Ok(()) };
        let (form, mut units) = self.studio.rerun_form(&last.id, series);
        let expected = if series == Series::Wares { &self.paper.has } else { &self.paper.batches };
        for (good, filled_in) in &units {
            compare("Run again", good, *filled_in, expected[good])?;
        }

        // She mostly keeps what is filled in. Otherwise she offers fewer, or skips the good.
        for quantity in units.values_mut() {
            if self.rng.chance(25) {
                *quantity = self.rng.one_of(&[0, *quantity / 2]);
            }
        }
        if units.values().all(|quantity| *quantity == 0) {
            return Ok(());
        }
        if series == Series::Menu {
            self.paper.batches.extend(units.iter().filter(|(_, quantity)| **quantity > 0));
        }

        // The drops are then ordered by their age, without ties.
        self.studio.site.advance(1);
        let opens_at = self.rng.chance(70).then(|| self.free_minute());
        let index = self.paper.drops.len();
        let when = opens_at.map_or("now".to_owned(), |at| format!("in {} s", at - self.studio.site.now()));
        self.sentences.push(format!("She publishes drop {index} with {units:?}, to open {when}."));

        let Published { id, was_asked } = self.studio.publish(form, series, &units, opens_at);
        let mut put_aside = units.clone();
        if series == Series::Wares {
            for (good, units) in &mut put_aside {
                *units = self.paper.on_shelf(good).min(*units);
            }
        }
        self.paper.drops.push(PaperDrop {
            id,
            series,
            state: State::Planned,
            opens_at: opens_at.unwrap_or(self.studio.site.now()),
            planned: units,
            units: put_aside,
        });
        if opens_at.is_some() {
            return Ok(());
        }

        // Unless she was asked, she expects her open drops to keep all that they have.
        if !was_asked {
            self.compare_counts()?;
        }
        self.open(index);
        Ok(())
    }

    /// A time at which no other drop opens, so that she knows which of them comes first.
    fn free_minute(&mut self) -> i64 {
        let mut time = (self.studio.site.now() / MINUTE + 2 + self.rng.below(20) as i64) * MINUTE;
        while self.paper.planned_drops().iter().any(|(opens_at, _)| *opens_at == time) {
            time += MINUTE;
        }
        time
    }

    fn wait_for_opening(&mut self) {
        let Some((opens_at, index)) = self.paper.planned_drops().first().copied() else { return };
        self.sentences.push(format!("Drop {index} opens."));
        self.studio.wait_until(opens_at);
        self.open(index);
    }

    /// A drop opens with what she has planned, as far as her shelf and then her other drops still have it.
    fn open(&mut self, index: usize) {
        for (good, planned) in self.paper.drops[index].planned.clone() {
            let missing = planned - self.paper.drops[index].units[good];
            let from_shelf = self.paper.on_shelf(good).min(missing);
            let given = self.paper.take_from_drops(good, missing - from_shelf, Some(index));
            let from_drops: u64 = given.iter().map(|(_, units)| units).sum();
            self.paper.change_on_sale(index, good, (from_shelf + from_drops) as i64);
        }
        self.paper.drops[index].state = State::Open;
    }

    fn sell_by_link(&mut self) -> Result<(), Mismatch> {
        if self.state_version < super::LINKS_VERSION {
            return Ok(());
        }

        let series = self.rng.one_of(&[Series::Wares, Series::Menu]);
        let good = self.rng.one_of(&series.goods());
        let free = self.paper.has.get(good).copied().unwrap_or(self.paper.on_sale(good));
        compare("Sell by link", good, self.studio.offered_by_link(good), free)?;
        if free == 0 {
            return Ok(());
        }

        let units = 1 + self.rng.below(free.min(3) as usize) as u64;
        if self.state_version >= super::PAID_SALES_VERSION && self.rng.chance(40) {
            self.sentences.push(format!("She records {units} {good} as already paid."));
            let before = self.studio.money();
            self.studio.record_paid_sale(good, units);

            let after = self.studio.money();
            compare("what she was paid directly", good, after.paid_directly, before.paid_directly + units * PRICE)?;
            compare("what the operator owes her", good, after.owed, before.owed)?;
        } else {
            let id = self.studio.create_link(good, units);
            if self.rng.chance(30) {
                self.sentences.push(format!("She offers {units} {good} by link, and ends it unpaid."));
                self.studio.close(&id, "end");
                return Ok(());
            }

            self.sentences.push(format!("She sells {units} {good} by link."));
            self.studio.buy_by_link(&id, units);
        }

        let from_drops = units.saturating_sub(self.paper.on_shelf(good));
        for (index, given) in self.paper.take_from_drops(good, from_drops, None) {
            let drop = &mut self.paper.drops[index];
            if drop.state == State::Planned {
                *drop.planned.entry(good).or_default() -= given;
            }
        }
        self.paper.change_owned(good, -(units as i64));
        Ok(())
    }

    fn sell(&mut self) {
        let Some((drop, good, _)) = self.any_on_sale() else { return };
        self.sentences.push(format!("A buyer gets 1 {good} from drop {drop}."));
        let order_id = self.studio.sell_and_ship(&self.paper.drops[drop].id, good);

        self.paper.change_on_sale(drop, good, -1);
        self.paper.change_owned(good, -1);
        if self.paper.has.contains_key(good) {
            self.paper.parcels.push(Parcel { order_id, drop, good });
        }
    }

    fn sell_elsewhere(&mut self) {
        let Some((drop, good, on_sale)) = self.any_on_sale() else { return };
        let units = 1 + self.rng.below(on_sale.min(4) as usize) as u64;
        self.sentences.push(format!("She sells {units} {good} of drop {drop} elsewhere."));
        self.studio.sell_elsewhere(&self.paper.drops[drop].id, good, units);
        self.paper.lose(drop, good, units);
    }

    fn correct_count(&mut self) {
        let Some((drop, good, on_sale)) = self.any_on_sale() else { return };
        let fewer = 1 + self.rng.below(on_sale.min(5) as usize) as u64;
        let keeps_them = self.paper.has.contains_key(good) && self.rng.chance(40);
        let why = if keeps_them { "keeps on her shelf" } else { "breaks" };
        self.sentences.push(format!("She {why} {fewer} {good} of drop {drop}, and types what is left."));
        let PaperDrop { id, series, .. } = &self.paper.drops[drop];
        self.studio.type_left(id, *series, good, on_sale - fewer, keeps_them);

        if keeps_them {
            self.paper.change_on_sale(drop, good, -(fewer as i64));
        } else {
            self.paper.lose(drop, good, fewer);
        }
    }

    fn take_back_gone_unit(&mut self) {
        let good = self.rng.one_of(&Series::Wares.goods());
        let Some(origin) = self.paper.gone.entry(good).or_default().pop() else { return };
        self.sentences.push(format!("1 {good} that was gone comes back."));
        self.press_came_back(good, origin);
    }

    /// She expects the unit in this drop, or else on her shelf. What a drop that is over has is on the shelf too.
    fn press_came_back(&mut self, good: Good, drop: Option<usize>) {
        self.studio.tell_shelf(good, "came_back");
        self.paper.change_owned(good, 1);
        if let Some(drop) = drop {
            self.paper.change_on_sale(drop, good, 1);
        }
    }

    fn take_return(&mut self) -> Result<(), Mismatch> {
        let Some(position) = self.rng.any(0..self.paper.parcels.len()) else { return Ok(()) };
        let selling_drop = self.paper.newest_selling_drop(self.paper.parcels[position].good);
        let Parcel { order_id, drop, good } = self.paper.parcels.remove(position);

        if self.rng.chance(50) {
            self.sentences.push(format!("1 {good} of drop {drop} is returned, and she refunds it."));
            self.studio.refund_return(&order_id, false);
            self.paper.change_owned(good, 1);
            self.paper.change_on_sale(drop, good, 1);
            return Ok(());
        }

        // The button undoes her last sale elsewhere, if there is one. That unit is still away, but its place is taken.
        self.sentences.push(format!("1 {good} of drop {drop} is returned. She presses Came back, and refunds it."));
        let gone = self.paper.gone.entry(good).or_default();
        let origin = gone.pop();
        if origin.is_some() {
            gone.insert(0, None);
        }
        self.press_came_back(good, origin.unwrap_or(selling_drop));
        self.compare_counts()?;
        self.studio.refund_return(&order_id, true);
        Ok(())
    }

    fn make_more(&mut self) {
        let good = self.rng.one_of(&Series::Wares.goods());
        self.sentences.push(format!("She makes 1 more {good}."));
        self.studio.tell_shelf(good, "made_more");
        self.paper.change_owned(good, 1);
    }

    fn close(&mut self) {
        let unfinished = (0..self.paper.drops.len()).filter(|index| self.paper.drops[*index].state != State::Over);
        let Some(index) = self.rng.any(unfinished) else { return };
        let drop = &mut self.paper.drops[index];
        let how = if drop.state == State::Open { "end" } else { "cancel" };
        self.sentences.push(format!("She chooses to {how} drop {index}."));
        self.studio.close(&drop.id, how);
        drop.state = State::Over;
    }
}

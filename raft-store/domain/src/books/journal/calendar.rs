//! The months of the Gregorian calendar.

/// The days from 0000-03-01 to 1970-01-01. In years that begin in March, the leap day comes last.
const DAYS_BEFORE_EPOCH: u64 = 719_468;
const DAYS_IN_400_YEARS: u64 = 146_097;
const DAYS_IN_100_YEARS: u64 = 36_524;
const DAYS_IN_4_YEARS: u64 = 1_461;
const MARCH_TO_JANUARY: [u64; 11] = [31, 30, 31, 30, 31, 31, 30, 31, 30, 31, 31];

/// The first day of the month of `day`. Both count the days since 1970-01-01.
pub(crate) fn first_of_month(day: u32) -> u32 {
    // The last of four centuries and the last of four years are one day longer than the others.
    let mut rest = (u64::from(day) + DAYS_BEFORE_EPOCH) % DAYS_IN_400_YEARS;
    rest -= (rest / DAYS_IN_100_YEARS).min(3) * DAYS_IN_100_YEARS;
    rest %= DAYS_IN_4_YEARS;
    rest -= (rest / 365).min(3) * 365;

    for length in MARCH_TO_JANUARY {
        if rest < length {
            break;
        }
        rest -= length;
    }
    day - rest as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_day_of_five_centuries_is_in_its_month() {
        let mut first = 0;
        for year in 1970..2470 {
            let is_leap_year = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
            for length in [31, 28 + u32::from(is_leap_year), 31, 30, 31, 30, 31, 31, 30, 31, 30, 31] {
                assert!((first..first + length).all(|day| first_of_month(day) == first), "{year}");
                first += length;
            }
        }
    }
}

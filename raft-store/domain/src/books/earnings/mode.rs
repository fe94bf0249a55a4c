//! Real money and test money.

use minicbor::{Decode, Encode};

use crate::books::payments::{Gateway, Payment, StripeModes};
use crate::{FatalError, View};

/// Whether an order was paid with real money. The numbers are stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Encode, Decode)]
#[cbor(index_only)]
pub enum Mode {
    #[n(0)]
    Test = 0,
    #[n(1)]
    Live = 1,
    /// Paid at Stripe before the shop recorded its mode. It counts under the first recorded one.
    #[n(2)]
    Assumed = 2,
}

impl Mode {
    /// `modes` caches Stripe's modes for the next call.
    pub(crate) fn of(view: &dyn View, modes: &mut Option<StripeModes>, payment: &Payment) -> Result<Mode, FatalError> {
        if payment.is_outside() {
            return Ok(Mode::Live);
        }
        if payment.gateway != Gateway::Stripe {
            return Ok(Mode::Test);
        }

        let modes = match modes {
            Some(modes) => modes,
            None => modes.insert(StripeModes::read(view)?),
        };
        Ok(match (modes.is_assumed(payment), modes.is_live(payment)) {
            (true, _) => Mode::Assumed,
            (false, true) => Mode::Live,
            (false, false) => Mode::Test,
        })
    }

    pub fn is_live(self, modes: &StripeModes) -> bool {
        self == Mode::Live || (self == Mode::Assumed && modes.is_first_live())
    }

    /// Whether it counts as test money for good. An assumed mode is undecided until the shop has recorded one.
    pub(crate) fn is_known_test(self, view: &dyn View) -> Result<bool, FatalError> {
        if self != Mode::Assumed {
            return Ok(self == Mode::Test);
        }

        let modes = StripeModes::read(view)?;
        Ok(modes != StripeModes::default() && !modes.is_first_live())
    }
}

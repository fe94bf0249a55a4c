//! The two kinds of items that go into no parcel.

use minicbor::{Decode, Decoder, Encode, Encoder, decode, encode};

/// Why an item is not shipped. It is stored as the `bool` that it was before state version 8, when only `true` occurred.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unshipped {
    /// It is picked up if its drop offers that.
    PickedUp,
    /// It is never handed over.
    Download,
}

impl<C> Encode<C> for Unshipped {
    fn encode<W: encode::Write>(&self, encoder: &mut Encoder<W>, _: &mut C) -> Result<(), encode::Error<W::Error>> {
        encoder.bool(*self == Unshipped::PickedUp)?.ok()
    }
}

impl<'b, C> Decode<'b, C> for Unshipped {
    fn decode(decoder: &mut Decoder<'b>, _: &mut C) -> Result<Self, decode::Error> {
        Ok(if decoder.bool()? { Unshipped::PickedUp } else { Unshipped::Download })
    }
}

//! The tax class of a product or an item, and its encoding.

use minicbor::data::Type;
use minicbor::decode::{self, Decoder};
use minicbor::encode::{self, Encoder};
use minicbor::{Decode, Encode};

/// Which of a place's rates applies to an item.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum TaxClass {
    #[default]
    Standard = 0,
    Reduced = 1,
    Untaxed = 2,
}

/// A last field with the standard class is left out, so older rows keep their bytes.
impl<C> Encode<C> for TaxClass {
    fn encode<W: encode::Write>(&self, encoder: &mut Encoder<W>, _: &mut C) -> Result<(), encode::Error<W::Error>> {
        encoder.u8(*self as u8)?.ok()
    }

    fn is_nil(&self) -> bool {
        *self == TaxClass::Standard
    }
}

impl<'b, C> Decode<'b, C> for TaxClass {
    fn decode(decoder: &mut Decoder<'b>, _: &mut C) -> Result<Self, decode::Error> {
        if decoder.datatype()? == Type::Null {
            decoder.skip()?;
            return Ok(TaxClass::Standard);
        }

        match decoder.u8()? {
            0 => Ok(TaxClass::Standard),
            1 => Ok(TaxClass::Reduced),
            2 => Ok(TaxClass::Untaxed),
            _ => Err(decode::Error::message("unknown tax class")),
        }
    }

    fn nil() -> Option<Self> {
        Some(TaxClass::Standard)
    }
}

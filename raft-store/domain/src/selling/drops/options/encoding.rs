//! The encoding of [`DropOptions`] as a field.
//!
//! Up to state version 4 the field is an optional `offer_ms`, and those bytes must not change. So no options are null,
//! `offer_ms` alone is a number, and anything else is an array, which programs before state version 5 cannot decode.

use minicbor::data::Type;
use minicbor::decode::{self, Decoder};
use minicbor::encode::{self, Encoder};

use super::DropOptions;

pub fn encode<C, W: encode::Write>(
    options: &DropOptions,
    encoder: &mut Encoder<W>,
    context: &mut C,
) -> Result<(), encode::Error<W::Error>> {
    if *options == DropOptions::default().offer_ms(options.offer_ms) {
        encoder.encode_with(options.offer_ms, context)?.ok()
    } else {
        encoder.encode_with(options, context)?.ok()
    }
}

pub fn decode<C>(decoder: &mut Decoder<'_>, context: &mut C) -> Result<DropOptions, decode::Error> {
    match decoder.datatype()? {
        Type::Array => decoder.decode_with(context),
        _ => Ok(DropOptions::default().offer_ms(decoder.decode_with(context)?)),
    }
}

/// Whether the field is left out at the end of a value.
pub fn is_nil(options: &DropOptions) -> bool {
    *options == DropOptions::default()
}

/// The value of a field that was left out.
pub fn nil() -> Option<DropOptions> {
    Some(DropOptions::default())
}

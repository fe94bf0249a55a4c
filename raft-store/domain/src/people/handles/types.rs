//! Stored rows and their limits.

use minicbor::data::Type;
use minicbor::{Decode, Decoder, Encode, Encoder, decode, encode};

use crate::{DropId, ProductId};

/// The shortest handle, in characters.
pub const HANDLE_MIN: usize = 2;
/// The longest handle, in characters.
pub const HANDLE_MAX: usize = 30;
/// How many handles a creator can ever have. Each stays reserved, so without a limit one account could collect them all.
pub const HANDLES_MAX: usize = 5;
/// The longest slug, in characters.
pub(super) const SLUG_MAX: usize = 50;
/// How many slugs a product or a drop can have. After that, renaming it leaves its link as it is.
pub(super) const SLUGS_MAX: u32 = 20;

/// The handles of a creator.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Handles {
    #[n(0)]
    pub current: String,
    /// Oldest first.
    #[n(1)]
    pub former: Vec<String>,
}

impl Handles {
    pub(super) fn all(&self) -> impl Iterator<Item = &String> {
        self.former.iter().chain([&self.current])
    }

    /// How many new handles the creator can still choose. Going back to a former one is always possible.
    pub fn changes_left(&self) -> usize {
        HANDLES_MAX.saturating_sub(self.all().count())
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub(super) struct CurrentSlug {
    #[n(0)]
    pub current: String,
    /// The number of slugs that lead to its owner.
    #[n(1)]
    pub count: u32,
}

/// What a slug leads to. The products and drops of a creator share one set of slugs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SlugOwner {
    Product(ProductId),
    Drop(DropId),
}

impl SlugOwner {
    pub(super) fn id_bytes(self) -> [u8; 16] {
        match self {
            SlugOwner::Product(id) => id.bytes(),
            SlugOwner::Drop(id) => id.bytes(),
        }
    }
}

/// A product is its bare id, as state version 4 has stored it. A drop is an array with its id.
impl<C> Encode<C> for SlugOwner {
    fn encode<W: encode::Write>(
        &self,
        encoder: &mut Encoder<W>,
        context: &mut C,
    ) -> Result<(), encode::Error<W::Error>> {
        match self {
            SlugOwner::Product(id) => encoder.encode_with(id, context)?.ok(),
            SlugOwner::Drop(id) => encoder.array(1)?.encode_with(id, context)?.ok(),
        }
    }
}

impl<'b, C> Decode<'b, C> for SlugOwner {
    fn decode(decoder: &mut Decoder<'b>, context: &mut C) -> Result<Self, decode::Error> {
        if decoder.datatype()? != Type::Array {
            return decoder.decode_with(context).map(SlugOwner::Product);
        }
        decoder.array()?;
        decoder.decode_with(context).map(SlugOwner::Drop)
    }
}

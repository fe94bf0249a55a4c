//! Stored rows and their limits.

use minicbor::{Decode, Encode};

/// The shortest handle, in characters.
pub const HANDLE_MIN: usize = 2;
/// The longest handle, in characters.
pub const HANDLE_MAX: usize = 30;
/// How many handles a creator can ever have. Each stays reserved, so without a limit one account could collect them all.
pub const HANDLES_MAX: usize = 5;
/// The longest slug, in characters.
pub(super) const SLUG_MAX: usize = 50;
/// How many slugs a product can have. After that, renaming it leaves its link as it is.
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
pub(super) struct ProductSlug {
    #[n(0)]
    pub current: String,
    /// The number of slugs that lead to the product.
    #[n(1)]
    pub count: u32,
}

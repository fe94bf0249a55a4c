//! What visitors do in the shop: reserve, fill a cart, enter a waiting room or a draw, join a waitlist, follow.
//! A stranger's hold comes first where the drop allows that (`guest`). All else needs only an email address.
//!
//! ```text
//!  form ──► identify ──new address───────────► guest ────────────────┐
//!               ├──known address, protected──► mailed code ──────────┼──► the action
//!               └──no guests, second factor──► sign-in ──► /continue ┘
//! ```

mod cart;
pub mod correct_email;
mod drop;
pub mod follow;
mod guest;
mod identify;
mod intent;
mod late;
pub mod link_checkout;
mod new_price;
mod picks;
mod public_form;
pub mod purchases;
mod refusal;
mod reserve;

pub use cart::show_cart;
pub use drop::{buy, change_cart, enter, leave, needs_confirmed_email, quit, unlock, verify, wait};
pub use guest::{ensure_guest, start_afresh};
pub use identify::{Credentials, Identity, Prompt, for_cart, give_address, identify, send_code, sign_in_by_code};
pub use intent::{Intent, resume};
pub use public_form::ClickForm;

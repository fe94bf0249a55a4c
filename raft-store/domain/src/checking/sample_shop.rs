//! A creator, a product and a drop for the tests of all crates.
//!
//! It is always compiled, like [`sample_entries`](crate::checking::sample_entries): a Cargo feature would build this crate and all
//! that depend on it a second time for the tests.

use crate::catalogue::products::Create;
use crate::people::accounts::{Register, Role};
use crate::selling::drops::{NewItem, Schedule};
use crate::{AccountId, Currency, DropId, Money, ProductId};

pub fn account(n: u128, role: Role) -> Register {
    Register {
        account_id: AccountId::from_u128(n),
        email: format!("account-{n}@example.com"),
        display_name: format!("Account {n}"),
        role,
        password_hash: "$argon2id$".into(),
        language: None,
    }
}

pub fn product(n: u128, creator: u128) -> Create {
    Create {
        product_id: ProductId::from_u128(n),
        creator_id: AccountId::from_u128(creator),
        name: format!("Product {n}"),
        description: String::new(),
        image_url: None,
        price: Money { amount: 4_999, currency: Currency::EUR },
        tags: vec![],
        pictures: None,
        safety_information: None,
        draft: None,
        variants: None,
        more_image_urls: None,
        counts: None,
        settings: None,
    }
}

/// A live drop with five units of product 1 by creator 1.
pub fn drop(n: u128) -> Schedule {
    Schedule {
        drop_id: DropId::from_u128(n),
        creator_id: AccountId::from_u128(1),
        product_id: ProductId::from_u128(1),
        starts_at: None,
        ends_at: None,
        items: vec![NewItem { sku: "default".into(), stock: 5 }],
        per_customer_limit: 0,
        hold_ms: 60_000,
        low_stock_threshold: 0,
        time_zone: None,
        terms: None,
        options: Default::default(),
        draw: None,
        seller_terms: None,
        repeats: None,
        main_drop_id: None,
        units_from: None,
        shelf: None,
    }
}

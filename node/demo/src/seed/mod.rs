//! Creates the sample data through the REST API. Existing data is kept, and an interrupted start is completed. A later
//! start only repeats the drops whose time has passed, such as the waiting room and the draw.

mod accounts;
mod api;
mod catalogue;
mod drops;
mod pictures;
pub(super) mod traffic;

use anyhow::Context;
use futures_util::future::try_join_all;

use crate::output::print_line;
use crate::plan::Plan;
pub use accounts::SIGN_INS;
pub(super) use accounts::{ACCOUNTS, Account, LABEL, OTHER_CREATORS};
use accounts::{BUYERS, NORA, seller_details_of};
use api::{Api, SignedIn};
pub(super) use catalogue::STAR_PRODUCT;
use catalogue::{ALWAYS_ON_SALE, CREATORS, DemoCreator};
use drops::ProductIds;
pub(super) use drops::now;
use livedrop_api::OPERATOR_TOKEN_FILE;
pub use pictures::PICTURES;

/// The sample data, as printed to the user.
#[derive(Debug)]
pub(super) struct SeededShop {
    pub drops: Vec<SeededDrop>,
}

/// One drop, as printed.
#[derive(Debug, PartialEq)]
pub(super) struct SeededDrop {
    pub id: String,
    pub name: &'static str,
    pub status: String,
}

impl SeededShop {
    /// The drop for a test purchase, which names no item.
    pub fn drop_to_buy(&self) -> &SeededDrop {
        self.drops.iter().find(|drop| drop.name == ALWAYS_ON_SALE).unwrap_or(&self.drops[0])
    }
}

/// Creates the missing data. Idempotent. Returns `None` for an older demo in which that is not possible any more,
/// because the sign-in of an account was changed.
///
/// Errors: the cluster of a new demo rejects a request, or is not available for two minutes.
pub(super) async fn seed_shop(plan: &Plan) -> anyhow::Result<Option<SeededShop>> {
    match fill(plan).await {
        Err(error) if !plan.is_new && api::is_refusal(&error) => {
            print_line(format_args!("the sample data was changed and stays as it is ({error})"));
            Ok(None)
        }
        filled => filled.map(Some),
    }
}

async fn fill(plan: &Plan) -> anyhow::Result<SeededShop> {
    let first = &plan.nodes[0];
    let token_file = first.node.data_dir.join(OPERATOR_TOKEN_FILE);
    let token = std::fs::read_to_string(&token_file)
        .with_context(|| format!("cannot read the operator token {}", token_file.display()))?;
    let api = Api::new(&first.own_member().http)?;
    api.wait_for_newest_state_version().await?;
    let published: Vec<&Account> = ACCOUNTS.iter().chain(&OTHER_CREATORS).collect();
    api.import_confirmed(token.trim(), &published).await?;

    // Password hashing is slow, so the accounts are created concurrently.
    try_join_all(BUYERS.iter().map(|account| api.create_buyer(account))).await?;
    let buyers = try_join_all(BUYERS.iter().map(|account| api.sign_in(account))).await?;

    let drops = try_join_all(CREATORS.iter().map(|creator| seed_creator(&api, token.trim(), creator, &buyers))).await?;

    // Where `python3 -m http.server 8000` serves the example page of a drop.
    api.name_site(&api.sign_in(&NORA).await?, "http://localhost:8000").await?;
    Ok(SeededShop { drops: drops.into_iter().flatten().collect() })
}

/// Creates the page, products and drops of one creator. Returns the newest drop first.
async fn seed_creator(
    api: &Api,
    operator_token: &str,
    sample: &DemoCreator,
    buyers: &[SignedIn],
) -> anyhow::Result<Vec<SeededDrop>> {
    let creator = api.sign_in(sample.account).await?;
    // Drops copy the details, so these come first.
    api.set_seller_details(&creator, seller_details_of(sample.account)).await?;
    api.approve(operator_token, &creator).await?;
    api.connect(&creator).await?;
    api.introduce(&creator, sample).await?;
    api.choose_look(&creator, sample).await?;
    let products = seed_products(api, &creator, sample).await?;

    // Lists begin with the newest drop, so they are created one after the other.
    let existing = api.drops_of(&creator).await?;
    let mut completions = Vec::new();
    for planned in sample.drops {
        let drop = drops::find_or_create(api, &creator, planned, &products, &existing).await?;
        completions.push(drops::complete(api, &creator, planned, drop, buyers));
    }
    let completed = try_join_all(completions).await?;

    let mut shown = Vec::new();
    for (planned, drop) in sample.drops.iter().zip(completed).rev() {
        shown.push(SeededDrop { id: drop.id, name: planned.name, status: api::json_string(&drop.status) });
    }
    Ok(shown)
}

/// Creates the products that a creator lacks.
async fn seed_products(api: &Api, creator: &SignedIn, sample: &DemoCreator) -> anyhow::Result<ProductIds> {
    let existing = &api.products_of(creator).await?;
    let ids = sample.products.iter().map(|planned| async move {
        let id = match existing.iter().find(|product| product.name == planned.name) {
            Some(product) => product.id.clone(),
            None => api.create_product(creator, planned, sample).await?.id,
        };
        anyhow::Ok((planned.name, id))
    });
    Ok(try_join_all(ids).await?.into_iter().collect())
}

//! The banners of a few creators at the top of the home page, each with their name on their own colour.

use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::storefront::Storefront;

use crate::serving::request_context::RequestContext;
use crate::serving::styles::Palettes;
use crate::views::links;

const POSTERS_MAX: usize = 3;
/// The most creators who are read in search of banners.
const CANDIDATES_MAX: usize = 6;

pub struct Poster {
    pub name: String,
    pub url: String,
    pub picture: String,
}

#[derive(Default)]
pub struct Posters {
    pub items: Vec<Poster>,
    /// The CSS that gives each poster its colour.
    pub rules: String,
}

impl Posters {
    /// Takes the creators in the order of their drops. One who cannot be read is left out.
    pub async fn load(context: &RequestContext, storefront: &Storefront) -> Self {
        let mut posters = Posters::default();

        for id in candidates(storefront) {
            let Ok(creator) = context.api().get(op::ReadCreatorWithLook::new(id)).await else { continue };
            let Some(banner) = &creator.look.banner else { continue };
            if !banner.can_be_cropped() {
                continue;
            }

            let url = links::path(context, id).await;
            posters.items.push(Poster { name: creator.display_name, url, picture: banner.path(960) });
            let selector = format!(".posters>:nth-child({})", posters.items.len());
            posters.rules += &Palettes::new(creator.look.style, creator.look.colour).accent_rule(&selector);
            if posters.items.len() == POSTERS_MAX {
                break;
            }
        }
        posters
    }

    /// An estimate of the memory that they hold, in bytes.
    pub fn memory(&self) -> usize {
        let texts = |poster: &Poster| poster.name.len() + poster.url.len() + poster.picture.len();
        self.rules.len() + self.items.iter().map(texts).sum::<usize>()
    }
}

fn candidates(storefront: &Storefront) -> Vec<&str> {
    let mut ids = Vec::new();
    for drop in storefront.on_sale.iter().chain(&storefront.upcoming) {
        if ids.len() < CANDIDATES_MAX && !ids.contains(&drop.creator_id.as_str()) {
            ids.push(drop.creator_id.as_str());
        }
    }
    ids
}

//! The parts of the layout. `extends` and `include` copy a template's code into every page, whereas these are compiled
//! once. They write straight into the page's buffer.

use askama::Template;
use askama::filters::Safe;

use super::Frame;
use crate::shop::linked_code;
use crate::views::running_cart;

#[derive(Template)]
#[template(path = "layout/icons.html")]
pub struct Icons<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "layout/look.html")]
pub struct Look<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "layout/scripts.html")]
pub struct Scripts<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "layout/brand.html")]
pub struct Brand<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "layout/search_form.html")]
pub struct SearchForm;

#[derive(Template)]
#[template(path = "layout/account_links.html")]
pub struct AccountLinks<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "layout/footer.html")]
pub struct Footer<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "layout/studio_places.html")]
pub struct StudioPlaces<'a> {
    frame: &'a Frame,
}

impl Frame {
    pub fn icons(&self) -> Safe<Icons<'_>> {
        Safe(Icons { frame: self })
    }

    pub fn look(&self) -> Safe<Look<'_>> {
        Safe(Look { frame: self })
    }

    pub fn scripts(&self) -> Safe<Scripts<'_>> {
        Safe(Scripts { frame: self })
    }

    pub fn brand(&self) -> Safe<Brand<'_>> {
        Safe(Brand { frame: self })
    }

    pub fn search_form(&self) -> Safe<SearchForm> {
        Safe(SearchForm)
    }

    pub fn account_links(&self) -> Safe<AccountLinks<'_>> {
        Safe(AccountLinks { frame: self })
    }

    /// The pages of an order need no way to that order, and nobody shops in the studio.
    pub fn running_cart(&self) -> Safe<String> {
        if self.is_in_studio() {
            return Safe(String::new());
        }
        let order_id = self.address().strip_prefix("/orders/").and_then(|rest| rest.split(['/', '?']).next());
        Safe(running_cart::band(self, order_id.as_slice()))
    }

    /// Names the discount code that a link has brought along for this seller.
    pub fn linked_code(&self, creator_id: &str) -> Safe<String> {
        Safe(linked_code::band(self, creator_id))
    }

    pub fn footer(&self) -> Safe<Footer<'_>> {
        Safe(Footer { frame: self })
    }

    pub fn studio_places(&self) -> Safe<StudioPlaces<'_>> {
        Safe(StudioPlaces { frame: self })
    }
}

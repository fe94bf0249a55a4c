//! The fifth place of the studio: a creator's profile, seller details and notifications, and the way to the rest.

use askama::Template;
use livedrop_proto::rest::models::Creator;
use livedrop_proto::rest::operations as op;

use super::field_errors::FieldErrors;
use super::notifications::NotificationsSection;
use super::profile::ProfileSection;
use super::seller_details::SellerSection;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::links;

/// The section that a request is about. It is shown unfolded, with what was typed into it.
#[derive(Default)]
pub struct Opened {
    pub profile: Option<ProfileSection>,
    pub seller: Option<SellerSection>,
    pub notifications: Option<NotificationsSection>,
    pub was_saved: bool,
}

#[derive(Template)]
#[template(path = "studio/shop.html")]
struct ShopPage {
    frame: Frame,
    /// Absent while the creator has no public page.
    creator: Option<Creator>,
    public_url: String,
    profile: ProfileSection,
    opens_profile: bool,
    seller: SellerSection,
    opens_seller: bool,
    notifications: NotificationsSection,
    opens_notifications: bool,
    was_saved: bool,
}

impl ShopPage {
    fn errors(&self) -> &FieldErrors {
        if self.opens_profile {
            &self.profile.errors
        } else if self.opens_seller {
            &self.seller.errors
        } else {
            &self.notifications.errors
        }
    }

    fn short_url(&self) -> &str {
        self.public_url.split_once("://").map_or(self.public_url.as_str(), |(_, rest)| rest)
    }
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    render(&context, Opened::default()).await
}

pub async fn render(context: &RequestContext, opened: Opened) -> Result<Page, PageError> {
    let account = context.require_creator()?;
    let opens_profile = opened.profile.is_some();
    let opens_seller = opened.seller.is_some();
    let opens_notifications = opened.notifications.is_some();

    let profile = match opened.profile {
        Some(section) => section,
        None => ProfileSection::load(context, None).await?,
    };
    let seller = match opened.seller {
        Some(section) => section,
        None => SellerSection::load(context).await?,
    };
    let notifications = match opened.notifications {
        Some(section) => section,
        None => NotificationsSection::load(context).await?,
    };

    let page = ShopPage {
        creator: context.api().get_optional(op::ReadCreatorWithLook::new(account.id.as_str())).await?,
        public_url: links::url(context, &account.id).await,
        frame: context.frame(),
        profile,
        opens_profile,
        seller,
        opens_seller,
        notifications,
        opens_notifications,
        was_saved: opened.was_saved,
    };
    Page::render_with_status(page.errors().status(), &page)
}

//! Pictures, and a creator's profile and look.

use std::time::Duration;

use livedrop_proto::rest::look::{ChangeLook, Look};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pictures::{Picture, Profile};

use crate::request::Call;
use crate::{Client, Error};

/// A photo takes a while on a slow line, and then a node converts it.
const UPLOAD_TIMEOUT: Duration = Duration::from_secs(60);

impl Client {
    /// Uploads a JPEG, PNG or WebP file, for a product, profile or banner. It is removed after a day if none shows it.
    ///
    /// Refused with `pictures_full`, and with `invalid_request` and a reason for people when it cannot be used.
    pub async fn upload_picture(&self, content: Vec<u8>) -> Result<Picture, Error> {
        let call = Call::new(op::UploadPicture::new(content.into()));
        Ok(self.with_longer_timeout(UPLOAD_TIMEOUT).execute(call).await?.body)
    }

    /// What the page of this client's account says.
    pub async fn profile(&self) -> Result<Profile, Error> {
        Ok(self.execute(Call::new(op::ReadProfile::new())).await?.body)
    }

    /// Replaces all of it.
    pub async fn set_profile(&self, profile: &Profile) -> Result<Profile, Error> {
        Ok(self.execute(Call::new(op::SetProfile::new(profile.clone()))).await?.body)
    }

    /// The style, colour and banner of this client's account.
    pub async fn look(&self) -> Result<Look, Error> {
        Ok(self.execute(Call::new(op::ReadLook::new())).await?.body)
    }

    /// Changes the parts of the look that are given.
    pub async fn edit_look(&self, change: &ChangeLook) -> Result<Look, Error> {
        Ok(self.execute(Call::new(op::EditLook::new(change.clone()))).await?.body)
    }
}

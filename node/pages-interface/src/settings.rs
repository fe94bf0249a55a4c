//! What a starting node tells its pages about the shop.

/// What the look of a shop is made of, before the pages have checked it.
#[derive(Debug, Clone, Default)]
pub struct BrandingSources {
    /// The address of the shop, without a final slash.
    pub public_url: String,
    pub name: String,
    /// A colour such as `#1f6f54`; empty for the usual one.
    pub accent: String,
    /// A mail address, or an address that begins with `https://`; may be empty.
    pub contact: String,
    /// The page of the operator's own site where buyers sign in; may be empty.
    pub sign_in_url: String,
    /// An SVG or PNG file.
    pub logo: Option<Vec<u8>>,
    /// File name and Markdown, in order.
    pub pages: Vec<(String, String)>,
}

/// A demo account, whose password is public.
#[derive(Debug, Clone, Copy)]
pub struct DemoAccount {
    /// The id of the text of its button.
    pub text: &'static str,
    pub email: &'static str,
    pub password: &'static str,
    /// The page that it starts on.
    pub landing_path: &'static str,
}

//! Readable links.

use crate::rest::links;

operations! {
    /// List the canonical links of creators, products and drops.
    ListLinks {
        GET "/v1/links",
        tag: "creators",
        required_query: links::ListLinks,
        response: links::Links,
        200: "The links.",
    }

    /// Find a creator by a current or former handle.
    FindCreatorLink(handle: "Without `@`.") {
        GET "/v1/links/{handle}",
        tag: "creators",
        response: links::Link,
        200: "The creator's link.",
    }

    /// Find a product or a drop by current or former handle and slug.
    FindProductLink(handle: "Without `@`.", slug: "As in `heron-tee`.") {
        GET "/v1/links/{handle}/{slug}",
        tag: "products",
        response: links::Link,
        200: "The link of the product or the drop.",
    }

    /// Read the caller's handle.
    ReadHandle {
        GET "/v1/me/handle",
        tag: "creators",
        response: links::Handle,
        200: "The handle.",
    }

    /// Change the caller's handle.
    ///
    /// Links with former handles keep working, and nobody else can ever take them. So a creator can have five handles in
    /// all, and return to any of them.
    SetHandle {
        PUT "/v1/me/handle",
        tag: "creators",
        body: links::NewHandle,
        response: links::Handle,
        200: "The new handle.",
    }
}

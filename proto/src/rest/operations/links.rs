//! Readable links.

use crate::rest::links;

operations! {
    /// List the canonical links of creators, products and drops.
    ListLinks {
        GET "/v1/links",
        required_query: links::ListLinks,
        response: links::Links,
    }

    /// Find a creator by a current or former handle.
    FindCreatorLink(handle) {
        GET "/v1/links/{handle}",
        response: links::Link,
    }

    /// Find a product by current or former handle and slug.
    FindProductLink(handle, slug) {
        GET "/v1/links/{handle}/{slug}",
        response: links::Link,
    }

    /// Read the caller's handle.
    ReadHandle {
        GET "/v1/me/handle",
        response: links::Handle,
    }

    /// Change the caller's handle.
    SetHandle {
        PUT "/v1/me/handle",
        body: links::NewHandle,
        response: links::Handle,
    }
}

//! The audit log, newest first: as a page, and as a section of the page of an account, a drop or a product.

use askama::Template;
use askama::filters::HtmlSafe;
use axum::extract::Query;
use livedrop_proto::rest::audit::{AuditRecord, AuditSort, ReadAudit};
use livedrop_proto::rest::list::Page as ApiPage;
use livedrop_proto::rest::{Consistency, operations as op};
use serde::Deserialize;

use super::find::page_of;
use super::navigation::require_operator;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const SECTION: &str = "/ops/audit";
const RECORDS_PER_PAGE: usize = 50;
const RECORDS_PER_SECTION: usize = 10;

#[derive(Template)]
#[template(path = "ops/audit.html")]
struct AuditPage {
    frame: Frame,
    section: &'static str,
    /// Empty if all records are shown.
    involving: String,
    records: AuditRecords,
}

#[derive(Template)]
#[template(path = "ops/audit_records.html")]
pub(super) struct AuditRecords {
    records: Vec<AuditRecord>,
    /// The URL of the older records. They may be all that there are, since one page searches only a part of a long log.
    more: Option<String>,
}

impl HtmlSafe for AuditRecords {}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct AuditParams {
    involving: String,
}

pub async fn show(
    context: RequestContext,
    Query(params): Query<AuditParams>,
    Query(from): Query<PageParams>,
) -> Result<Page, PageError> {
    require_operator(&context)?;
    let involving = params.involving.trim().to_owned();
    let records = AuditRecords::load(&context, &involving, &from, RECORDS_PER_PAGE).await?;
    Page::render(&AuditPage { frame: context.frame(), section: SECTION, involving, records })
}

impl AuditRecords {
    /// The newest records that involve an id.
    pub async fn newest_of(context: &RequestContext, id: &str) -> Result<Self, PageError> {
        AuditRecords::load(context, id, &PageParams::default(), RECORDS_PER_SECTION).await
    }

    async fn load(context: &RequestContext, id: &str, from: &PageParams, count: usize) -> Result<Self, PageError> {
        // A search takes many reads, which should not each ask the leader.
        let mut filter =
            ReadAudit { sort: Some(AuditSort::Newest), consistency: Some(Consistency::Local), ..ReadAudit::default() };
        let mut address = SECTION.to_owned();
        if !id.is_empty() {
            filter.involving = Some(id.to_owned());
            address = format!("{SECTION}?involving={}", format::percent_encode(id));
        }

        let list = |ApiPage { limit, cursor, .. }| {
            op::ListAuditRecords::new().with_query(ReadAudit { limit, cursor, ..filter.clone() })
        };
        let ListPage { items: records, more } = from.fetch_filtered(context, list, count, &address).await?;
        Ok(AuditRecords { records, more })
    }
}

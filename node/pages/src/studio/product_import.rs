//! Imports products from the export of another shop, or from a spreadsheet.

use std::hash::{DefaultHasher, Hasher};

use askama::Template;
use http::StatusCode;
use livedrop_proto::rest::models::Product;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::ListOwnProducts;
use livedrop_proto::rest::product_batches::ProductBatch;
use livedrop_spreadsheets::{ListKind, PlanOptions, ProductPlan};

use super::field_errors::sentence;
use super::list_preview::{ListForm, ListPreview, Remarks};
use super::product::usual_currency;
use super::wording::translated;
use crate::forms::form::UploadForm;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "studio/product_import.html")]
struct ImportPage {
    frame: Frame,
    table: String,
    /// Of prices without one.
    currency: String,
    options: PlanOptions,
    /// Whether the preview has products that exist, so that the options matter.
    has_existing: bool,
    preview: Option<ListPreview>,
    /// Identifies the counts that the preview says are replaced.
    counts_version: String,
    /// Whether the seller asked to import, but has not seen these counts.
    has_unseen_counts: bool,
    refused: Option<String>,
    imported: Option<Imported>,
}

#[derive(Default)]
struct Imported {
    added: u64,
    changed: u64,
    unchanged: u64,
    counted: u64,
    failed: Remarks,
}

impl ImportPage {
    /// Whether the options are unfolded. Skipped rows may need another currency.
    fn has_options(&self) -> bool {
        let has_nothing_ready = self.preview.as_ref().is_some_and(|preview| preview.ready == 0);
        let PlanOptions { update, as_drafts, replace_counts } = self.options;
        update
            || as_drafts
            || replace_counts
            || self.has_existing
            || has_nothing_ready
            || self.currency_question().is_some()
    }

    fn currency_question(&self) -> Option<&str> {
        self.preview.as_ref()?.currency_question.as_deref()
    }

    fn new(context: &RequestContext) -> Self {
        ImportPage {
            frame: context.frame(),
            table: String::new(),
            currency: String::new(),
            options: PlanOptions::default(),
            has_existing: false,
            preview: None,
            counts_version: String::new(),
            has_unseen_counts: false,
            refused: None,
            imported: None,
        }
    }
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    context.require_creator()?;
    let currency = usual_currency(&context).await?;
    Page::render(&ImportPage { currency, ..ImportPage::new(&context) })
}

/// Importing a list again adds nothing twice.
pub async fn import(context: RequestContext, fields: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let form = ListForm::new(&fields);
    let shown_counts = fields.field("counts_version").map(str::to_owned);
    let mut page = ImportPage {
        currency: fields.field("currency").unwrap_or_default().trim().to_uppercase(),
        options: PlanOptions {
            update: fields.field("update").is_some(),
            as_drafts: fields.field("drafts").is_some(),
            replace_counts: fields.field("replace_counts").is_some(),
        },
        table: fields.table,
        ..ImportPage::new(&context)
    };
    if page.currency.is_empty() {
        page.currency = usual_currency(&context).await?;
    }

    let file = match form.read(&page.table, ListKind::Products) {
        Ok(file) => file,
        Err(why) => {
            page.refused = Some(why);
            return Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page);
        }
    };
    let currency = Some(page.currency.as_str()).filter(|code| !code.is_empty());
    let entries = file.catalog(currency);
    let existing = own_products(&context, ProductPlan::queries(&entries)).await?;
    let plan = ProductPlan::new(&entries, &existing, page.options);

    // A sale or the end of a drop since the preview can change which counts are replaced.
    page.counts_version = counts_version(&plan);
    let is_other_plan = shown_counts.is_some_and(|shown| shown != page.counts_version);
    page.has_unseen_counts = !form.wants_preview && is_other_plan && !plan.counts.is_empty();
    if form.wants_preview || page.has_unseen_counts {
        let as_sentence = |why| sentence(&translated(why).to_string());
        let mut preview = form.preview_of(&file, ListKind::Products, plan.preview(&entries));
        preview.quantities_note = file.quantities_note().map(as_sentence);
        preview.currency_question = currency.and_then(|code| file.currency_question(code)).map(as_sentence);
        page.has_existing = plan.matches_products();
        page.preview = Some(preview);
        drop((file, existing, entries, plan));
        return Page::render(&page);
    }
    drop((file, existing, entries));

    let mut imported = Imported { unchanged: plan.already + plan.different, ..Imported::default() };
    for (location, why) in &plan.invalid {
        imported.failed.add(*location, translated(why.clone()).to_string());
    }
    let batches: Vec<_> = plan.batches().collect();
    for items in batches {
        let batch = ProductBatch::builder().items(items.iter().map(|(_, item)| item.clone()).collect()).build();
        // One line can have an item and several counts, so its number alone would not tell the batches apart.
        let (location, first) = &items[0];
        let kind = if first.shelf.is_some() { "counts" } else { "products" };
        let part = format!("{kind}-{location}-{}", items.len()).replace(' ', "-");
        let done = match context.api().request(op::ApplyProductBatch::new(batch)).idempotent_part(&part).send().await {
            Ok(done) => done,
            // The list stays in the form, and sending it again adds the rest.
            Err(error) => {
                page.refused = Some(error.message());
                break;
            }
        };
        imported.added += done.created;
        imported.changed += done.changed;
        imported.counted += done.counted;
        for failed in done.failed {
            imported.failed.add(items.get(failed.index).unwrap_or(&items[0]).0, failed.detail);
        }
    }
    drop(plan);
    if imported.failed.count == 0 && page.refused.is_none() {
        page.table.clear();
    }
    page.imported = Some(imported);
    Page::render(&page)
}

fn counts_version(plan: &ProductPlan) -> String {
    let mut hasher = DefaultHasher::new();
    for (_, item) in &plan.counts {
        hasher.write(&serde_json::to_vec(item).expect("API types serialize to JSON"));
    }
    format!("{:x}", hasher.finish())
}

/// The products that any of the queries finds, newest first.
async fn own_products(context: &RequestContext, queries: Vec<ListOwnProducts>) -> Result<Vec<Product>, PageError> {
    let mut found = Vec::new();
    for mut query in queries {
        loop {
            let page = context.api().get(op::ListOwnProducts::new().with_query(query.clone())).await?;
            found.extend(page.items);
            query.cursor = page.next_cursor;
            if query.cursor.is_none() {
                break;
            }
        }
    }
    Ok(ProductPlan::newest_first(found))
}

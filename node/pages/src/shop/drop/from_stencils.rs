//! A drop's page for a signed-in visitor, joined from cached HTML and their own values.
//!
//! The page is one stencil, and its personal parts are another. Those that few others have are rendered for the request.

use std::sync::Arc;

use super::{PersonalParts, Shown, refresh};
use crate::drop_page::{CartBar, PersonalHtml, Visitor};
use crate::render::format;
use crate::render::page_writer::PageWriter;
use crate::render::stencil::{Slot, Stencil};
use crate::serving::request_context::RequestContext;
use crate::shop::feedback::Feedback;
use crate::views::drop_view::render;

/// All that a stencil is rendered from, besides the stand-in.
#[derive(Hash)]
struct Inputs<'a> {
    drop_id: &'a str,
    item: Option<usize>,
    part: Part<'a>,
}

#[derive(Hash)]
enum Part<'a> {
    Page { is_creator: bool, reloads: bool },
    Panel { visitor: &'a Visitor, feedback: &'a Feedback },
}

impl<'a> Inputs<'a> {
    fn new(shown: Shown<'a>, part: Part<'a>) -> Self {
        Inputs { drop_id: &shown.drop.listing.drop.id, item: shown.item_view().map(|item| item.index), part }
    }
}

/// The statement, the reminder and the panel.
enum Personal {
    Shared(Arc<Stencil>),
    Own(PersonalHtml),
}

/// What the slots are filled from.
struct Values<'a> {
    context: &'a RequestContext,
    shown: Shown<'a>,
    feedback: &'a Feedback,
    reload: Option<String>,
    personal: Personal,
    /// For parts that are rendered for this request.
    cart: Option<&'a CartBar<'a>>,
}

/// `source` is the number of the shared drop.
pub(super) fn write(
    context: &RequestContext,
    shown: Shown,
    source: u64,
    visitor: &Visitor,
    feedback: &Feedback,
) -> PageWriter {
    let reload = refresh(context, shown.drop, visitor);
    let page = page_stencil(context, shown, source, visitor.is_creator, reload.is_some());
    let panel = panel_stencil(context, shown, source, visitor, feedback);
    let mut cart = None;
    let personal = match panel {
        Some(stencil) => Personal::Shared(stencil),
        None => {
            let cart = cart.insert(shown.cart_bar(context, visitor, feedback));
            Personal::Own(shown.personal_html(context, visitor, feedback, cart))
        }
    };

    let values = Values { context, shown, feedback, reload, personal, cart: cart.as_ref() };
    let mut writer = PageWriter::new(context.accepts_gzip());
    page.write(&mut writer, &|slot, writer| values.write(slot, writer));
    writer
}

fn page_stencil(context: &RequestContext, shown: Shown, source: u64, is_creator: bool, reloads: bool) -> Arc<Stencil> {
    context.stencil(source, &Inputs::new(shown, Part::Page { is_creator, reloads }), |stand_in| {
        let parts = PersonalParts {
            html: marks(stand_in),
            grid: shown.has_grid().then(|| stand_in.mark(Slot::Grid)),
            is_creator,
            refresh: reloads.then(|| stand_in.mark(Slot::Reload)),
        };
        render(&shown.page(stand_in, parts))
    })
}

fn marks(stand_in: &RequestContext) -> PersonalHtml {
    PersonalHtml {
        statement: stand_in.mark(Slot::Statement),
        reminder: stand_in.mark(Slot::Reminder),
        panel: stand_in.mark(Slot::Panel),
    }
}

fn panel_stencil(
    context: &RequestContext,
    shown: Shown,
    source: u64,
    visitor: &Visitor,
    feedback: &Feedback,
) -> Option<Arc<Stencil>> {
    let visitor = visitor.common(shown.drop.listing.has_items())?;
    let feedback = feedback.common(String::new())?;
    let inputs = Inputs::new(shown, Part::Panel { visitor: &visitor, feedback: &feedback });
    Some(context.stencil(source, &inputs, |stand_in| {
        let feedback = feedback.common(stand_in.mark(Slot::LateKey)).unwrap_or_default();
        let cart = shown.cart_bar(stand_in, &visitor, &feedback);
        let html = shown.personal_html(stand_in, &visitor, &feedback, &cart);
        let marks = marks(stand_in);
        [marks.statement, html.statement, marks.reminder, html.reminder, marks.panel, html.panel].concat()
    }))
}

impl Values<'_> {
    fn write(&self, slot: Slot, writer: &mut PageWriter) {
        let context = self.context;
        let Some(account) = context.account() else { return };
        match slot {
            Slot::AccountId => writer.write_text(&account.id),
            Slot::Name => writer.write_text(&account.display_name),
            Slot::Initial => writer.write_text(&format::initial(&account.display_name)),
            Slot::Email => writer.write_text(&account.email),
            Slot::Address => writer.write_text(context.address()),
            Slot::CsrfToken => writer.write_text(context.csrf_token()),
            Slot::NewKey => writer.write_html(&context.idempotency_key()),
            Slot::NowMs => writer.write_html(&context.now().as_millisecond().to_string()),
            Slot::Node => writer.write_html(&context.api().last_response().unwrap_or_default().0.to_string()),
            Slot::LogIndex => writer.write_html(&context.api().last_response().unwrap_or_default().1.to_string()),
            Slot::Reload => writer.write_text(self.reload.as_deref().unwrap_or_default()),
            Slot::Statement | Slot::Reminder | Slot::Panel => self.write_section(slot, writer),
            Slot::Grid => self.shown.drop.grid().write(writer, self.cart),
            Slot::LateKey => writer.write_text(self.feedback.sold_out.as_ref().map_or("", |late| &late.key)),
            Slot::RunningCart => writer.write_html(&self.shown.running_cart(context)),
        }
    }

    fn write_section(&self, section: Slot, writer: &mut PageWriter) {
        match (&self.personal, section) {
            (Personal::Shared(stencil), _) => {
                stencil.write_section(section, writer, &|slot, writer| self.write(slot, writer))
            }
            (Personal::Own(html), Slot::Statement) => writer.write_html(&html.statement),
            (Personal::Own(html), Slot::Reminder) => writer.write_html(&html.reminder),
            (Personal::Own(html), _) => writer.write_html(&html.panel),
        }
    }
}

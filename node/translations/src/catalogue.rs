//! All texts of one language.

use std::collections::HashMap;
use std::fmt;
use std::sync::OnceLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use foldhash::fast::FixedState;
use unic_langid::LanguageIdentifier;

use crate::{Language, format};

pub struct Catalogue {
    texts: FluentBundle<FluentResource>,
    /// Those without variables, ready to be shown.
    fixed: HashMap<String, String, FixedState>,
}

/// The files of a language's folder.
macro_rules! files {
    ($folder:literal) => {
        [
            include_str!(concat!("../texts/", $folder, "/common.ftl")),
            include_str!(concat!("../texts/", $folder, "/shelf.ftl")),
            include_str!(concat!("../texts/", $folder, "/shop.ftl")),
            include_str!(concat!("../texts/", $folder, "/help.ftl")),
            include_str!(concat!("../texts/", $folder, "/lists.ftl")),
            include_str!(concat!("../texts/", $folder, "/grid.ftl")),
            include_str!(concat!("../texts/", $folder, "/drop.ftl")),
            include_str!(concat!("../texts/", $folder, "/cart.ftl")),
            include_str!(concat!("../texts/", $folder, "/room.ftl")),
            include_str!(concat!("../texts/", $folder, "/item_changes.ftl")),
            include_str!(concat!("../texts/", $folder, "/lines.ftl")),
            include_str!(concat!("../texts/", $folder, "/integrating.ftl")),
            include_str!(concat!("../texts/", $folder, "/parcels.ftl")),
            include_str!(concat!("../texts/", $folder, "/orders.ftl")),
            include_str!(concat!("../texts/", $folder, "/checkout.ftl")),
            include_str!(concat!("../texts/", $folder, "/discounts.ftl")),
            include_str!(concat!("../texts/", $folder, "/payment_methods.ftl")),
            include_str!(concat!("../texts/", $folder, "/address.ftl")),
            include_str!(concat!("../texts/", $folder, "/tax.ftl")),
            include_str!(concat!("../texts/", $folder, "/pickup.ftl")),
            include_str!(concat!("../texts/", $folder, "/corrections.ftl")),
            include_str!(concat!("../texts/", $folder, "/account.ftl")),
            include_str!(concat!("../texts/", $folder, "/studio.ftl")),
            include_str!(concat!("../texts/", $folder, "/studio_orders.ftl")),
            include_str!(concat!("../texts/", $folder, "/receipts.ftl")),
            include_str!(concat!("../texts/", $folder, "/refunds.ftl")),
            include_str!(concat!("../texts/", $folder, "/dashboard.ftl")),
            include_str!(concat!("../texts/", $folder, "/planner.ftl")),
            include_str!(concat!("../texts/", $folder, "/planner_items.ftl")),
            include_str!(concat!("../texts/", $folder, "/reruns.ftl")),
            include_str!(concat!("../texts/", $folder, "/earnings.ftl")),
            include_str!(concat!("../texts/", $folder, "/shared_addresses.ftl")),
            include_str!(concat!("../texts/", $folder, "/takedowns.ftl")),
            include_str!(concat!("../texts/", $folder, "/mail.ftl")),
            include_str!(concat!("../texts/", $folder, "/messages.ftl")),
            include_str!(concat!("../texts/", $folder, "/problems.ftl")),
            include_str!(concat!("../texts/", $folder, "/connect.ftl")),
            include_str!(concat!("../texts/", $folder, "/notices.ftl")),
            include_str!(concat!("../texts/", $folder, "/order_changes.ftl")),
            include_str!(concat!("../texts/", $folder, "/swaps.ftl")),
            include_str!(concat!("../texts/", $folder, "/link_sales.ftl")),
            include_str!(concat!("../texts/", $folder, "/look.ftl")),
            include_str!(concat!("../texts/", $folder, "/checks.ftl")),
            include_str!(concat!("../texts/", $folder, "/room_order.ftl")),
            include_str!(concat!("../texts/", $folder, "/entries.ftl")),
            include_str!(concat!("../texts/", $folder, "/guests.ftl")),
            include_str!(concat!("../texts/", $folder, "/audience.ftl")),
            include_str!(concat!("../texts/", $folder, "/imports.ftl")),
        ]
    };
}

impl Catalogue {
    /// That of a language. It is made when its first text is needed.
    pub fn of(language: Language) -> &'static Self {
        static MADE: [OnceLock<Catalogue>; Language::ALL.len()] = [const { OnceLock::new() }; Language::ALL.len()];
        MADE[language as usize].get_or_init(|| {
            let files = match language {
                Language::English => files!("en"),
                Language::German => files!("de"),
                Language::French => files!("fr"),
                Language::Spanish => files!("es"),
            };
            language.within(|| Catalogue::read(language, &files))
        })
    }

    /// Invalid texts are logged and skipped, since a typing error must not stop the node.
    fn read(language: Language, files: &[&str]) -> Self {
        let locale: LanguageIdentifier = language.code().parse().expect("a code is a language identifier");
        let mut texts = FluentBundle::new_concurrent(vec![locale]);
        // Pages isolate names with `<bdi>`.
        texts.set_use_isolating(false);
        texts.set_formatter(Some(|value, _| match value {
            FluentValue::Number(number) if number.options.use_grouping => Some(format::number(number.value as u64)),
            _ => None,
        }));
        texts.add_builtins().expect("the catalogue is empty");
        for file in files {
            let file = FluentResource::try_new((*file).to_owned()).unwrap_or_else(|(file, errors)| {
                tracing::error!(?language, ?errors, "a file of texts cannot be read in full");
                file
            });
            if let Err(errors) = texts.add_resource(file) {
                tracing::error!(?language, ?errors, "two texts have the same id");
            }
        }
        let mut fixed = HashMap::default();
        for file in files {
            // Only a text begins a line with a letter: comments have a `#`, what continues is indented.
            let ids = file.lines().filter(|line| line.starts_with(|letter: char| letter.is_ascii_alphabetic()));
            for id in ids.filter_map(|line| Some(line.split_once('=')?.0.trim_end())) {
                let Some(text) = texts.get_message(id).and_then(|message| message.value()) else { continue };
                let mut errors = Vec::new();
                let text = texts.format_pattern(text, None, &mut errors);
                if errors.is_empty() {
                    fixed.insert(id.to_owned(), text.into_owned());
                }
            }
        }
        Catalogue { texts, fixed }
    }

    /// A text without variables.
    pub fn fixed(&self, id: &str) -> Option<&str> {
        self.fixed.get(id).map(String::as_str)
    }

    /// Writes a text with its values. `None` if it does not exist.
    pub fn write(&self, out: &mut impl fmt::Write, id: &str, values: &FluentArgs) -> Option<fmt::Result> {
        let text = self.texts.get_message(id)?.value()?;
        let mut errors = Vec::new();
        let written = self.texts.write_pattern(out, text, Some(values), &mut errors);
        if !errors.is_empty() {
            tracing::error!(id, ?errors, "a text cannot be made");
        }
        Some(written)
    }
}

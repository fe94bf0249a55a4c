//! Pages of lists.

use clap::Args;
use livedrop_proto::rest::List;

use super::error::CommandError;
use super::output::print_note;

#[derive(Debug, Args)]
pub struct PageFlags {
    /// The maximum number of entries to show
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=100))]
    pub limit: u32,
    /// The cursor of the next page, as printed with the previous page
    #[arg(long)]
    pub cursor: Option<String>,
}

impl PageFlags {
    /// Reads until there are `limit` entries or the list ends. A filtered page of the API can have few entries or none
    /// although more follow, which would read as "there is nothing".
    pub async fn fill<T>(
        self,
        read: impl AsyncFn(PageFlags) -> Result<List<T>, CommandError>,
    ) -> Result<List<T>, CommandError> {
        let limit = self.limit;
        let mut list = read(self).await?;
        while list.next_cursor.is_some() && list.items.len() < limit as usize {
            let next =
                read(PageFlags { limit: limit - list.items.len() as u32, cursor: list.next_cursor.take() }).await?;
            list.items.extend(next.items);
            list.has_more = next.has_more;
            list.next_cursor = next.next_cursor;
        }
        Ok(list)
    }
}

/// Prints the flag that shows the next page.
pub fn print_next_cursor(next_cursor: Option<&str>) {
    if let Some(cursor) = next_cursor {
        print_note(&format!("next page: --cursor {cursor}"));
    }
}

//! `drop series`

use clap::Args;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::series::SeriesChange;

use super::context::Context;
use super::error::{CommandError, Exit};

#[derive(Debug, Args)]
pub struct SeriesArgs {
    /// Any of its runs
    id: String,
    /// Say whether everything is made fresh, so that leftovers never reach the shelf (its creator)
    #[arg(long, value_name = "BOOL")]
    fresh: Option<bool>,
    /// With `--fresh false`: a product that is made fresh all the same; can be repeated
    #[arg(long = "fresh-product", value_name = "ID", requires = "fresh")]
    fresh_products: Option<Vec<String>>,
}

pub async fn run(context: &Context, args: SeriesArgs) -> Result<Exit, CommandError> {
    let SeriesArgs { id, fresh, fresh_products } = args;
    let series = if let Some(fresh) = fresh {
        let change = SeriesChange::builder().fresh(fresh).maybe_fresh_products(fresh_products).build();
        let what = format!("the series of {id} cannot be changed");
        context.signed_in(&what, async |client| client.call(op::ChangeSeries::new(&id, change.clone())).await).await?
    } else {
        let what = format!("the series of {id} cannot be shown");
        context.public(&what, async |client| client.call(op::ReadSeries::new(&id)).await).await?
    };

    let leftovers = match &series.fresh_products {
        Some(ids) => format!("go on the shelf, except those of {}", ids.join(", ")),
        None if series.fresh == Some(true) => "none: everything is made fresh".to_owned(),
        None => "go on the shelf".to_owned(),
    };
    let fields = vec![
        ("address", series.path.clone()),
        ("first run", series.id.clone()),
        ("current run", series.current_drop_id.clone()),
        ("latest run", series.latest_drop_id.clone()),
        ("leftovers", leftovers),
    ];
    context.output.record(&series, fields)?;
    Ok(Exit::Ok)
}

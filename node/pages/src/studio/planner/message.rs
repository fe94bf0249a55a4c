//! The message after payment, which public reads of a drop leave out.

use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::OwnDrops;

use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// Adds the message to a drop of the visitor.
pub async fn load(context: &RequestContext, drop: &mut Drop) -> Result<(), PageError> {
    // Such a drop can be neither edited nor run again.
    if drop.taken_down {
        return Ok(());
    }
    let query = OwnDrops::builder().q(drop.id.as_str()).consistency(Consistency::Linearizable).build();
    let own = context.api().get(op::ListOwnDrops::new().with_query(query)).await?;
    drop.message_after_payment = own.items.into_iter().next().and_then(|own| own.message_after_payment);
    Ok(())
}

//! An encoded operation, and how the client sends it.

use std::time::Duration;

use livedrop_proto::rest::operations::{self as op, Operation};

use crate::IdempotencyKey;
use crate::response::BODY_MAX;
use crate::retry::Repeat;

/// A request that has not been sent yet. It has no type parameter, so that the code that sends it is compiled once.
#[derive(Debug)]
pub(crate) struct Request {
    pub operation: op::Request,
    pub repeat: Repeat,
    pub key: Option<IdempotencyKey>,
    /// The caller does not know the key, so another call would be another write.
    pub has_generated_key: bool,
    pub if_match: Option<String>,
    /// The media type of the response, if the route has several.
    pub accept: Option<&'static str>,
    /// How long an attempt may take, if that is longer than the client's timeout.
    pub timeout: Duration,
    /// The largest response body that is read, in bytes.
    pub answer_max: usize,
}

impl Request {
    pub(crate) fn of<O: Operation>(operation: &O) -> Self {
        Request::new(operation.encode(), O::DEFINITION.repeat)
    }

    fn new(operation: op::Request, repeat: op::Repeat) -> Self {
        let (repeat, key) = match repeat {
            op::Repeat::Safe => (Repeat::Safe, None),
            op::Repeat::WithKey => (Repeat::Safe, Some(IdempotencyKey::random())),
            op::Repeat::Unsafe => (Repeat::Unsafe, None),
        };
        Request {
            operation,
            repeat,
            has_generated_key: key.is_some(),
            key,
            if_match: None,
            accept: None,
            timeout: Duration::ZERO,
            answer_max: BODY_MAX,
        }
    }
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::models::ChangeProduct;

    use super::*;

    fn repeat_and_key(operation: &impl Operation) -> (Repeat, bool) {
        let request = Request::of(operation);
        (request.repeat, request.key.is_some())
    }

    #[test]
    fn only_idempotent_requests_and_those_with_a_key_are_safe_to_repeat() {
        assert_eq!(repeat_and_key(&op::ReadMe::new()), (Repeat::Safe, false));
        assert_eq!(repeat_and_key(&op::EndCurrentSession::new()), (Repeat::Safe, false));
        assert_eq!(repeat_and_key(&op::DisableAccount::new("usr_1")), (Repeat::Safe, false));
        assert_eq!(repeat_and_key(&op::PauseDrop::new("drp_1")), (Repeat::Safe, true));
        assert_eq!(repeat_and_key(&op::CancelOrder::new("ord_1")), (Repeat::Unsafe, false));
        assert_eq!(repeat_and_key(&op::EditProduct::new("prd_1", ChangeProduct::default())), (Repeat::Unsafe, false));
    }
}

//! Idempotency keys as in Stripe's API (<https://docs.stripe.com/api/idempotent_requests>): the first response is
//! stored, including failures, and returned again for the same key; other parameters or another endpoint are an error;
//! concurrent requests with the same key conflict.

use std::collections::HashMap;

use super::response::GatewayResponse;

/// The used keys. They are kept for as long as the gateway runs; Stripe keeps them for a day at least.
#[derive(Default)]
pub struct IdempotencyKeys {
    used: HashMap<String, UsedKey>,
}

/// The first use of a key.
struct UsedKey {
    endpoint: String,
    parameters: Vec<(String, String)>,
    /// None while the request is in progress.
    answer: Option<GatewayResponse>,
}

/// The result of claiming a key.
pub enum Claim {
    /// The first request with this key: execute it.
    First,
    /// A repetition: return this response.
    Replay(GatewayResponse),
    /// An error: do not execute it.
    Conflict(GatewayResponse),
}

impl IdempotencyKeys {
    pub fn claim(&mut self, key: &str, endpoint: &str, parameters: &[(String, String)]) -> Claim {
        let Some(used) = self.used.get(key) else {
            let used = UsedKey { endpoint: endpoint.to_owned(), parameters: parameters.to_vec(), answer: None };
            self.used.insert(key.to_owned(), used);
            return Claim::First;
        };
        if used.endpoint != endpoint || used.parameters != parameters {
            let message = "Keys for idempotent requests can only be used with the same endpoint and parameters";
            return Claim::Conflict(GatewayResponse::invalid(
                400,
                "idempotency_error",
                "idempotency_key_reused",
                message,
            ));
        }
        match &used.answer {
            Some(answer) => Claim::Replay(GatewayResponse { is_replayed: true, ..answer.clone() }),
            None => Claim::Conflict(GatewayResponse::invalid(
                409,
                "idempotency_error",
                "idempotency_key_in_use",
                "There is currently another in-progress request using this key",
            )),
        }
    }

    /// Stores the response, or releases the key if this kind of response is not stored.
    pub fn complete(&mut self, key: &str, answer: &GatewayResponse) {
        if !answer.is_idempotent {
            self.used.remove(key);
        } else if let Some(used) = self.used.get_mut(key) {
            used.answer = Some(answer.clone());
        }
    }
}

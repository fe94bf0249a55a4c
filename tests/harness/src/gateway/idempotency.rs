//! Idempotency keys as in Stripe's API (<https://docs.stripe.com/api/idempotent_requests>): the first response is
//! stored, including failures, and returned again for the same key; other parameters or another endpoint are an error;
//! concurrent requests with the same key conflict. Each account has its own keys.

use std::collections::HashMap;

use super::request::Call;
use super::response::GatewayResponse;

/// The used keys. They are kept for as long as the gateway runs; Stripe keeps them for a day at least.
#[derive(Default)]
pub struct IdempotencyKeys {
    /// By account and key.
    used: HashMap<(Option<String>, String), UsedKey>,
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
    pub fn claim(&mut self, call: &Call) -> Claim {
        let Some(key) = scoped_key(call) else { return Claim::First };
        let Some(used) = self.used.get(&key) else {
            let (endpoint, parameters) = (call.endpoint.clone(), call.parameters.clone());
            self.used.insert(key, UsedKey { endpoint, parameters, answer: None });
            return Claim::First;
        };
        if used.endpoint != call.endpoint || used.parameters != call.parameters {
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
    pub fn complete(&mut self, call: &Call, answer: &GatewayResponse) {
        let Some(key) = scoped_key(call) else { return };
        if !answer.is_idempotent {
            self.used.remove(&key);
        } else if let Some(used) = self.used.get_mut(&key) {
            used.answer = Some(answer.clone());
        }
    }
}

fn scoped_key(call: &Call) -> Option<(Option<String>, String)> {
    call.key.clone().filter(|_| !call.operation.is_read()).map(|key| (call.account.clone(), key))
}

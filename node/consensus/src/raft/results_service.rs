//! Receives the results of scheduled backups. It is at the peer port, so that the job's certificate is sufficient.

use livedrop_domain::Timestamp;
use livedrop_domain::operating::backups::Record;
use livedrop_proto::results as pb;
use tonic::{Request, Response, Status};

use super::operator_auth::{self, OperatorRole};
use super::peer_services::PeerServices;
use crate::upgrade;

pub(super) struct ResultsService(pub(super) PeerServices);

#[tonic::async_trait]
impl pb::results_server::Results for ResultsService {
    async fn backup(&self, request: Request<pb::BackupRequest>) -> Result<Response<pb::BackupResponse>, Status> {
        let caller = operator_auth::caller(&self.0, &request, OperatorRole::Operator).await?;
        // A member that is down may return with a release that cannot decode the command.
        if !upgrade::is_served(&self.0.consensus()?.reader) {
            return Err(Status::unimplemented("results of backups are recorded once all nodes are upgraded"));
        }
        let request = request.into_inner();
        let record = match request.taken_at_ms {
            0 => Record::Failed { reason: request.failure },
            ms => Record::Succeeded { taken_at: Timestamp(ms) },
        };
        self.0.operator_handler()?.record_backup(caller, record).await?;
        Ok(Response::new(pb::BackupResponse::default()))
    }
}

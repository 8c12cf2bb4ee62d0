//! Responses that refuse a whole request (`AbstractRequest.getErrorResponse`).

use super::{groups, transactions};
use ottla_controller::controller::ApiError;
use ottla_wire::{
    RequestKind, ResponseKind,
    messages::{
        self as m, alter_replica_log_dirs_response as log_dirs, describe_user_scram_credentials_response as scram,
    },
    zk,
};

/// Builds a share coordinator's response with an error for every partition. The five APIs' types differ only in name.
macro_rules! state_error {
    ($request:ident, $error:ident, $module:ident::{$response:ident, $topic:ident}) => {{
        let topics = $request.topics.iter().map(|topic| {
            let rows = topic.partitions.iter().map(|partition| {
                let row = m::$module::PartitionResult::default().with_partition(partition.partition);
                row.with_error_code($error.code.code()).with_error_message($error.text())
            });
            m::$module::$topic::default().with_topic_id(topic.topic_id).with_partitions(rows.collect())
        });
        m::$module::$response::default().with_results(topics.collect()).into()
    }};
}

/// Builds the response that refuses a request, if its API can be refused as a whole.
pub(crate) fn error_response(version: i16, request: &RequestKind, error: &ApiError) -> Option<ResponseKind> {
    let generic = ApiError::from(error.code);
    let code = error.code.code();
    Some(match request {
        RequestKind::DescribeLogDirs(_) => m::DescribeLogDirsResponse::default().with_error_code(code).into(),
        RequestKind::AlterReplicaLogDirs(request) => log_dirs_error(request, code).into(),
        RequestKind::ListConfigResources(_) => m::ListConfigResourcesResponse::default().with_error_code(code).into(),
        RequestKind::DescribeClientQuotas(_) => {
            let response = m::DescribeClientQuotasResponse::default().with_error_code(code);
            response.with_error_message(None).with_entries(None).into()
        }
        RequestKind::DescribeUserScramCredentials(request) => {
            let row =
                scram::DescribeUserScramCredentialsResult::default().with_error_code(code).with_error_message(None);
            let rows = vec![row; request.users.as_ref().map_or(0, Vec::len)];
            let response = m::DescribeUserScramCredentialsResponse::default().with_error_code(code);
            response.with_error_message(None).with_results(rows).into()
        }
        RequestKind::InitializeShareGroupState(r) => state_error!(
            r, generic, initialize_share_group_state_response::{InitializeShareGroupStateResponse, InitializeStateResult}
        ),
        RequestKind::ReadShareGroupState(r) => {
            state_error!(r, generic, read_share_group_state_response::{ReadShareGroupStateResponse, ReadStateResult})
        }
        RequestKind::WriteShareGroupState(r) => {
            state_error!(r, generic, write_share_group_state_response::{WriteShareGroupStateResponse, WriteStateResult})
        }
        RequestKind::DeleteShareGroupState(r) => state_error!(
            r, generic, delete_share_group_state_response::{DeleteShareGroupStateResponse, DeleteStateResult}
        ),
        RequestKind::ReadShareGroupStateSummary(r) => state_error!(
            r, generic, read_share_group_state_summary_response::{ReadShareGroupStateSummaryResponse, ReadStateSummaryResult}
        ),
        _ => {
            return groups::error_response(request, error)
                .or_else(|| transactions::error_response(request, error.code))
                .or_else(|| ottla_controller::authorization::error_response(version, request, error));
        }
    })
}

fn log_dirs_error(request: &m::AlterReplicaLogDirsRequest, code: i16) -> m::AlterReplicaLogDirsResponse {
    let topics = request.dirs.iter().flat_map(|dir| &dir.topics).map(|topic| {
        let row = log_dirs::AlterReplicaLogDirPartitionResult::default().with_error_code(code);
        let rows = topic.partitions.iter().map(|index| row.clone().with_partition_index(*index)).collect();
        log_dirs::AlterReplicaLogDirTopicResult::default().with_topic_name(topic.name.clone()).with_partitions(rows)
    });
    m::AlterReplicaLogDirsResponse::default().with_results(topics.collect())
}

/// The error response to a request between brokers in ZooKeeper mode.
pub(super) fn control_response(request: &zk::Request, error_code: i16) -> zk::Response {
    use zk::{Request, Response};
    match request {
        Request::LeaderAndIsr(_) => Response::LeaderAndIsr(zk::LeaderAndIsrResponse { error_code, topics: Vec::new() }),
        Request::StopReplica(_) => {
            Response::StopReplica(zk::StopReplicaResponse { error_code, partitions: Vec::new() })
        }
        Request::UpdateMetadata(_) => Response::UpdateMetadata(zk::UpdateMetadataResponse { error_code }),
        Request::ControlledShutdown(_) => {
            Response::ControlledShutdown(zk::ControlledShutdownResponse { error_code, remaining: Vec::new() })
        }
        Request::AlterIsr(_) => Response::AlterIsr(zk::AlterIsrResponse { error_code, ..Default::default() }),
    }
}

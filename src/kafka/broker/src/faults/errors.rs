//! The errors that can be injected, and what the broker does so that its state agrees with each.

use ottla_wire::{ApiKey, ErrorCode, RequestKind};

/// How the broker produces an injected error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Injection {
    /// The request is not handled.
    Refuse,
    /// The batches are not appended.
    RejectBatches,
    /// The request is handled, and the error replaces its result.
    ReplaceResult,
    /// The coordinator removes the member, and then handles the request.
    RemoveMember,
    /// The coordinator starts a rebalance, and then handles the request.
    Rebalance,
}

pub(super) fn injection(api: ApiKey, error: ErrorCode) -> Option<Injection> {
    use {ApiKey as A, ErrorCode as E};
    let is_member_api = matches!(api, A::OffsetCommit | A::Heartbeat | A::SyncGroup | A::ConsumerGroupHeartbeat);
    let is_group_api =
        is_member_api || matches!(api, A::JoinGroup | A::LeaveGroup | A::TxnOffsetCommit | A::ShareGroupHeartbeat);
    let is_transaction_api = matches!(api, A::InitProducerId | A::AddOffsetsToTxn | A::TxnOffsetCommit | A::EndTxn);
    Some(match (api, error) {
        (A::Produce, E::NotEnoughReplicasAfterAppend | E::RequestTimedOut) => Injection::ReplaceResult,
        (
            A::Produce,
            E::NotEnoughReplicas
            | E::NotLeaderOrFollower
            | E::UnknownTopicOrPartition
            | E::MessageTooLarge
            | E::RecordListTooLarge
            | E::CorruptMessage
            | E::InvalidRecord
            | E::TopicAuthorizationFailed,
        ) => Injection::RejectBatches,
        (A::Fetch, E::NotLeaderOrFollower | E::UnknownTopicOrPartition | E::TopicAuthorizationFailed)
        | (A::FindCoordinator, E::CoordinatorNotAvailable) => Injection::ReplaceResult,
        (A::Heartbeat, E::RebalanceInProgress) => Injection::Rebalance,
        (_, E::UnknownMemberId) if is_member_api => Injection::RemoveMember,
        // A loading coordinator answers these two with another code.
        (A::Heartbeat | A::SyncGroup, E::CoordinatorLoadInProgress) => return None,
        (_, E::NotCoordinator | E::CoordinatorNotAvailable | E::CoordinatorLoadInProgress)
            if is_group_api || is_transaction_api =>
        {
            Injection::Refuse
        }
        (_, E::GroupAuthorizationFailed) if is_group_api => Injection::Refuse,
        (_, E::TransactionalIdAuthorizationFailed) if is_transaction_api => Injection::Refuse,
        _ => return None,
    })
}

/// The errors with which requests of an API can be failed.
pub fn injectable_errors(api: ApiKey) -> impl Iterator<Item = ErrorCode> {
    ErrorCode::ALL.iter().copied().filter(move |error| injection(api, *error).is_some())
}

/// Whether Kafka could answer this particular request with an error of its API.
pub(super) fn is_possible(request: &RequestKind, error: ErrorCode) -> bool {
    use ErrorCode as E;
    match (request, error) {
        (
            RequestKind::Produce(request),
            E::NotEnoughReplicas | E::NotEnoughReplicasAfterAppend | E::RequestTimedOut,
        ) => request.acks == -1,
        (RequestKind::InitProducerId(request), _) => {
            request.transactional_id.is_some() || error == E::CoordinatorLoadInProgress
        }
        _ => true,
    }
}

"""The exceptions. A class is created when the program names it or the engine reports it, which keeps the start fast."""

from typing import Any

from _ottla import _ot_class, _removed_names

from kafka._error_table import BASES, BROKER_ERRORS

_removed_names["kafka.errors"] = (
    "NoBrokersAvailable",
    "kafka-python 3 has no {}. A client that reaches no broker raises KafkaTimeoutError; use that instead.",
)


class KafkaError(Exception):
    _ot_module = "kafka.errors"
    retriable = False
    invalid_metadata = False

    def __str__(self) -> str:
        prefix = f"[Error {self.errno}] " if hasattr(self, "errno") else ""
        detail = f": {self.args[0] if len(self.args) == 1 else self.args}" if self.args else ""
        return prefix + type(self).__name__ + detail

    def __eq__(self, other: Any) -> bool:
        return type(self) is type(other) and self.args == other.args


_classes: dict[str, Any] = {"KafkaError": KafkaError}


def _class(name: str) -> Any:
    if name not in _classes:
        bases = [_class(base) for base, names in BASES.items() if name in names.split()]
        rows = BROKER_ERRORS.split()
        members: dict[str, Any] = {}
        if name in rows:
            bases.append(_class("BrokerResponseError"))
            members = {"errno": rows.index(name) // 2 - 1, "message": rows[rows.index(name) + 1]}
        elif name == "RetriableError":
            members = {"retriable": True}
        elif name == "InvalidMetadataError":
            members = {"invalid_metadata": True}
        members["_ot_names"] = " ".join(members) + " "
        cls = _classes[name] = _ot_class(bases[0] if bases else KafkaError)(type(name, (), members))
        # A further base has no members that the class needs, but `except` must match it.
        for base in bases[1:]:
            cls._ot_mro += base._ot_mro
    return _classes[name]


def for_code(error_code: int) -> Any:
    names = BROKER_ERRORS.split()[::2]
    return _class(names[error_code + 1] if 0 <= error_code + 1 < len(names) else "UnknownError")


def _error(kind: Any, message: Any = None, cause: Any = None) -> Any:
    """The exception for an error code or a class name. Its message ends with its cause."""
    cls = for_code(kind) if isinstance(kind, int) else _class(kind)
    if cause:
        return cls(message + str(_error(*cause)) if message else _error(*cause))
    return cls(message) if message else cls()


AuthorizationError = _class("AuthorizationError")
BrokerIdNotRegisteredError = _class("BrokerIdNotRegisteredError")
BrokerNotAvailableError = _class("BrokerNotAvailableError")
BrokerResponseError = _class("BrokerResponseError")
Cancelled = _class("Cancelled")
ClusterAuthorizationFailedError = _class("ClusterAuthorizationFailedError")
CommitFailedError = _class("CommitFailedError")
ConcurrentTransactionsError = _class("ConcurrentTransactionsError")
CoordinatorLoadInProgressError = _class("CoordinatorLoadInProgressError")
CoordinatorNotAvailableError = _class("CoordinatorNotAvailableError")
CorrelationIdError = _class("CorrelationIdError")
CorruptRecordError = _class("CorruptRecordError")
DelegationTokenAuthDisabledError = _class("DelegationTokenAuthDisabledError")
DelegationTokenAuthorizationFailedError = _class("DelegationTokenAuthorizationFailedError")
DelegationTokenExpiredError = _class("DelegationTokenExpiredError")
DelegationTokenNotFoundError = _class("DelegationTokenNotFoundError")
DelegationTokenOwnerMismatchError = _class("DelegationTokenOwnerMismatchError")
DelegationTokenRequestNotAllowedError = _class("DelegationTokenRequestNotAllowedError")
DuplicateBrokerRegistrationError = _class("DuplicateBrokerRegistrationError")
DuplicateResourceError = _class("DuplicateResourceError")
DuplicateSequenceNumberError = _class("DuplicateSequenceNumberError")
DuplicateVoterError = _class("DuplicateVoterError")
ElectionNotNeededError = _class("ElectionNotNeededError")
EligibleLeadersNotAvailableError = _class("EligibleLeadersNotAvailableError")
FeatureUpdateFailedError = _class("FeatureUpdateFailedError")
FencedInstanceIdError = _class("FencedInstanceIdError")
FencedLeaderEpochError = _class("FencedLeaderEpochError")
FencedMemberEpochError = _class("FencedMemberEpochError")
FencedStateEpochError = _class("FencedStateEpochError")
FetchSessionIdNotFoundError = _class("FetchSessionIdNotFoundError")
FetchSessionTopicIdError = _class("FetchSessionTopicIdError")
GroupAuthorizationFailedError = _class("GroupAuthorizationFailedError")
GroupIdNotFoundError = _class("GroupIdNotFoundError")
GroupMaxSizeReachedError = _class("GroupMaxSizeReachedError")
GroupSubscribedToTopicError = _class("GroupSubscribedToTopicError")
IllegalArgumentError = _class("IllegalArgumentError")
IllegalGenerationError = _class("IllegalGenerationError")
IllegalSaslStateError = _class("IllegalSaslStateError")
IllegalStateError = _class("IllegalStateError")
IncompatibleBrokerVersion = _class("IncompatibleBrokerVersion")
InconsistentClusterIdError = _class("InconsistentClusterIdError")
InconsistentGroupProtocolError = _class("InconsistentGroupProtocolError")
InconsistentTopicIdError = _class("InconsistentTopicIdError")
InconsistentVoterSetError = _class("InconsistentVoterSetError")
IneligibleReplicaError = _class("IneligibleReplicaError")
InvalidCommitOffsetSizeError = _class("InvalidCommitOffsetSizeError")
InvalidConfigurationError = _class("InvalidConfigurationError")
InvalidFetchRequestError = _class("InvalidFetchRequestError")
InvalidFetchSessionEpochError = _class("InvalidFetchSessionEpochError")
InvalidGroupIdError = _class("InvalidGroupIdError")
InvalidMetadataError = _class("InvalidMetadataError")
InvalidPartitionsError = _class("InvalidPartitionsError")
InvalidPrincipalTypeError = _class("InvalidPrincipalTypeError")
InvalidProducerEpochError = _class("InvalidProducerEpochError")
InvalidProducerIdMappingError = _class("InvalidProducerIdMappingError")
InvalidReceiveError = _class("InvalidReceiveError")
InvalidRecordError = _class("InvalidRecordError")
InvalidRecordStateError = _class("InvalidRecordStateError")
InvalidRegistrationError = _class("InvalidRegistrationError")
InvalidReplicationAssignmentError = _class("InvalidReplicationAssignmentError")
InvalidReplicationFactorError = _class("InvalidReplicationFactorError")
InvalidRequestError = _class("InvalidRequestError")
InvalidRequiredAcksError = _class("InvalidRequiredAcksError")
InvalidSessionTimeoutError = _class("InvalidSessionTimeoutError")
InvalidShareSessionEpochError = _class("InvalidShareSessionEpochError")
InvalidTimestampError = _class("InvalidTimestampError")
InvalidTopicError = _class("InvalidTopicError")
InvalidTransactionTimeoutError = _class("InvalidTransactionTimeoutError")
InvalidTxnStateError = _class("InvalidTxnStateError")
InvalidUpdateVersionError = _class("InvalidUpdateVersionError")
InvalidVoterKeyError = _class("InvalidVoterKeyError")
KafkaConfigurationError = _class("KafkaConfigurationError")
KafkaConnectionError = _class("KafkaConnectionError")
KafkaProtocolError = _class("KafkaProtocolError")
KafkaStorageError = _class("KafkaStorageError")
KafkaTimeoutError = _class("KafkaTimeoutError")
LeaderNotAvailableError = _class("LeaderNotAvailableError")
ListenerNotFoundError = _class("ListenerNotFoundError")
LogDirNotFoundError = _class("LogDirNotFoundError")
LogTruncationError = _class("LogTruncationError")
MemberIdRequiredError = _class("MemberIdRequiredError")
MessageSizeTooLargeError = _class("MessageSizeTooLargeError")
MetadataEmptyBrokerList = _class("MetadataEmptyBrokerList")
MismatchedEndpointTypeError = _class("MismatchedEndpointTypeError")
NetworkExceptionError = _class("NetworkExceptionError")
NewLeaderElectedError = _class("NewLeaderElectedError")
NoError = _class("NoError")
NoOffsetForPartitionError = _class("NoOffsetForPartitionError")
NoReassignmentInProgressError = _class("NoReassignmentInProgressError")
NodeNotReadyError = _class("NodeNotReadyError")
NonEmptyGroupError = _class("NonEmptyGroupError")
NotControllerError = _class("NotControllerError")
NotCoordinatorError = _class("NotCoordinatorError")
NotEnoughReplicasAfterAppendError = _class("NotEnoughReplicasAfterAppendError")
NotEnoughReplicasError = _class("NotEnoughReplicasError")
NotLeaderForPartitionError = _class("NotLeaderForPartitionError")
OffsetMetadataTooLargeError = _class("OffsetMetadataTooLargeError")
OffsetMovedToTieredStorageError = _class("OffsetMovedToTieredStorageError")
OffsetNotAvailableError = _class("OffsetNotAvailableError")
OffsetOutOfRangeError = _class("OffsetOutOfRangeError")
OperationNotAttemptedError = _class("OperationNotAttemptedError")
OutOfOrderSequenceNumberError = _class("OutOfOrderSequenceNumberError")
PolicyViolationError = _class("PolicyViolationError")
PositionOutOfRangeError = _class("PositionOutOfRangeError")
PreferredLeaderNotAvailableError = _class("PreferredLeaderNotAvailableError")
PrincipalDeserializationFailureError = _class("PrincipalDeserializationFailureError")
ProducerFencedError = _class("ProducerFencedError")
QuotaViolationError = _class("QuotaViolationError")
ReassignmentInProgressError = _class("ReassignmentInProgressError")
RebalanceInProgressError = _class("RebalanceInProgressError")
RecordListTooLargeError = _class("RecordListTooLargeError")
ReplicaNotAvailableError = _class("ReplicaNotAvailableError")
RequestTimedOutError = _class("RequestTimedOutError")
ResourceNotFoundError = _class("ResourceNotFoundError")
RetriableError = _class("RetriableError")
SaslAuthenticationFailedError = _class("SaslAuthenticationFailedError")
SecurityDisabledError = _class("SecurityDisabledError")
ShareSessionNotFoundError = _class("ShareSessionNotFoundError")
SnapshotNotFoundError = _class("SnapshotNotFoundError")
StaleBrokerEpochError = _class("StaleBrokerEpochError")
StaleControllerEpochError = _class("StaleControllerEpochError")
StaleMemberEpochError = _class("StaleMemberEpochError")
StaleMetadata = _class("StaleMetadata")
TelemetryTooLargeError = _class("TelemetryTooLargeError")
ThrottlingQuotaExceededError = _class("ThrottlingQuotaExceededError")
TooManyInFlightRequests = _class("TooManyInFlightRequests")
TopicAlreadyExistsError = _class("TopicAlreadyExistsError")
TopicAuthorizationFailedError = _class("TopicAuthorizationFailedError")
TopicDeletionDisabledError = _class("TopicDeletionDisabledError")
TransactionAbortableError = _class("TransactionAbortableError")
TransactionAbortedError = _class("TransactionAbortedError")
TransactionCoordinatorFencedError = _class("TransactionCoordinatorFencedError")
TransactionalIdAuthorizationFailedError = _class("TransactionalIdAuthorizationFailedError")
TransactionalIdNotFoundError = _class("TransactionalIdNotFoundError")
UnacceptableCredentialError = _class("UnacceptableCredentialError")
UnknownBrokerIdError = _class("UnknownBrokerIdError")
UnknownControllerIdError = _class("UnknownControllerIdError")
UnknownError = _class("UnknownError")
UnknownLeaderEpochError = _class("UnknownLeaderEpochError")
UnknownMemberIdError = _class("UnknownMemberIdError")
UnknownProducerIdError = _class("UnknownProducerIdError")
UnknownSubscriptionIdError = _class("UnknownSubscriptionIdError")
UnknownTopicIdError = _class("UnknownTopicIdError")
UnknownTopicOrPartitionError = _class("UnknownTopicOrPartitionError")
UnrecognizedBrokerVersion = _class("UnrecognizedBrokerVersion")
UnreleasedInstanceIdError = _class("UnreleasedInstanceIdError")
UnstableOffsetCommitError = _class("UnstableOffsetCommitError")
UnsupportedAssignorError = _class("UnsupportedAssignorError")
UnsupportedCodecError = _class("UnsupportedCodecError")
UnsupportedCompressionTypeError = _class("UnsupportedCompressionTypeError")
UnsupportedEndpointTypeError = _class("UnsupportedEndpointTypeError")
UnsupportedForMessageFormatError = _class("UnsupportedForMessageFormatError")
UnsupportedSaslMechanismError = _class("UnsupportedSaslMechanismError")
UnsupportedVersionError = _class("UnsupportedVersionError")
VoterNotFoundError = _class("VoterNotFoundError")

//! Views of listeners, of the checks that clients passed or failed, and of ACLs, for the diagram and lessons.
//!
//! Operations and resource types are named as in the options of `kafka-acls.sh`, such as `DescribeConfigs` and `Topic`.

use serde::Serialize;

/// The brokers' listeners, the latest clients and the ACLs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SecurityView {
    /// The brokers, by id.
    pub brokers: Vec<BrokerListeners>,
    /// The latest client processes, in the order in which they first connected. They may have exited.
    pub clients: Vec<ClientChecks>,
    /// The latest client program, if it has not connected to any server.
    pub unconnected: Option<UnconnectedClient>,
    /// The first ACLs, by principal.
    pub acls: Vec<AclRow>,
    /// The number of all ACLs.
    pub acl_count: u32,
}

/// A client program that has rejected its own configuration or has not reached a server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct UnconnectedClient {
    /// The process.
    pub pid: u32,
    /// Its command line.
    pub command: String,
    /// The zero-based index of its terminal.
    pub terminal: u32,
    /// Whether it is running.
    pub is_running: bool,
}

/// A broker's listeners.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BrokerListeners {
    /// The broker's id.
    pub id: i32,
    /// Whether it runs with an authorizer.
    pub has_authorizer: bool,
    /// Its listeners; none while it is down.
    pub listeners: Vec<Listener>,
}

/// A listener of a running server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Listener {
    /// Its name.
    pub name: String,
    /// Its security protocol, such as `SASL_SSL`.
    pub protocol: String,
    /// Its advertised address, as `HOST:PORT`.
    pub address: String,
    /// Its SASL mechanisms.
    pub mechanisms: Vec<String>,
    /// Whether the broker uses the listeners of this name to reach other brokers.
    pub is_inter_broker: bool,
    /// The ids of the client processes that have a connection to it.
    pub clients: Vec<u32>,
}

/// The result of one of the three checks: TLS, SASL and the authorizer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Check {
    /// The listener or the broker does not have this layer.
    #[default]
    Absent,
    /// An earlier check has failed or has not ended.
    NotReached,
    /// It has no result yet. The authorizer has had no request to decide.
    Pending,
    /// The client passed it.
    Passed,
    /// The client failed it.
    Failed,
}

/// Why a TLS handshake or a SASL login failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Failure {
    /// The client sent a Kafka request to a listener that expects a TLS handshake.
    MissingTls,
    /// The client started a TLS handshake on a listener without TLS.
    UnexpectedTls,
    /// The client does not trust the issuer of the broker's certificate.
    UntrustedIssuer,
    /// The broker's certificate is not for the host name that the client connected to.
    HostNameMismatch,
    /// The broker's certificate has expired or is not valid yet.
    CertificateExpired,
    /// The listener requires a client certificate, and the client sent none.
    MissingClientCertificate,
    /// The broker does not accept the client's certificate.
    RejectedClientCertificate,
    /// The TLS handshake failed for another reason.
    OtherTls,
    /// The client sent a request without logging in.
    MissingSasl,
    /// The client tried to log in on a listener without SASL.
    UnexpectedSasl,
    /// The listener does not have the client's mechanism.
    UnsupportedMechanism,
    /// The user has no credential for the mechanism. The client gets the same error as for a wrong password.
    UnknownUser,
    /// The password is wrong.
    WrongPassword,
    /// The login failed for another reason.
    OtherSasl,
}

/// A check of the server's certificate that a client has turned off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum SkippedCheck {
    /// It accepts a trusted certificate for any host.
    HostName,
    /// It accepts any certificate.
    Certificate,
}

/// A certificate that was sent in a TLS handshake.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CertificateRow {
    /// Its subject, such as `CN=broker`.
    pub subject: String,
    /// Its issuer.
    pub issuer: String,
    /// Its subject alternative names.
    pub names: Vec<String>,
}

/// A process's connections to one listener of one server. The checks are those of the latest connection that had a result.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Attempt {
    /// The process, which may have exited.
    pub pid: u32,
    /// Its command line.
    pub command: String,
    /// The server's node id.
    pub node: i32,
    /// The listener's name.
    pub listener: String,
    /// The listener's security protocol.
    pub protocol: String,
    /// The address that the client connected to, as `HOST:PORT`.
    pub address: String,
    /// When the first connection opened or the handshake last had another result, in microseconds.
    pub at_us: u64,
    /// The TLS handshake.
    pub tls: Check,
    /// The SASL login.
    pub sasl: Check,
    /// The authorizer. It has failed if its latest decision on any of `accesses` was a denial.
    pub authorizer: Check,
    /// Why `tls` or `sasl` failed.
    pub failure: Option<Failure>,
    /// The server's certificate.
    pub server_certificate: Option<CertificateRow>,
    /// What the client did not check in the server's certificate.
    pub skipped_check: Option<SkippedCheck>,
    /// The client's certificate.
    pub client_certificate: Option<CertificateRow>,
    /// The SASL mechanism that the client asked for.
    pub mechanism: Option<String>,
    /// The user name that the client sent.
    pub user: Option<String>,
    /// The connection's principal, such as `User:billing`, once it is authenticated.
    pub principal: Option<String>,
    /// What the authorizer decided, oldest first, once for each operation and resource.
    pub accesses: Vec<Access>,
    /// The number of requests that the authorizer denied, in whole or in part.
    pub denied_requests: u32,
}

/// The rule by which an authorizer decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Rule {
    /// The principal is in `super.users`.
    SuperUser,
    /// An Allow ACL matches.
    AllowAcl,
    /// A Deny ACL matches.
    DenyAcl,
    /// The resource has no ACL, and `allow.everyone.if.no.acl.found` is true.
    DefaultAllow,
    /// No ACL matches.
    DefaultDeny,
}

/// The latest decision on an operation that a client's request needed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Access {
    /// The operation, such as `Read`.
    pub operation: String,
    /// The resource's type, such as `Group`.
    pub resource_type: String,
    /// The resource's name.
    pub name: String,
    /// The request's API, such as `FindCoordinator`.
    pub api: String,
    /// Whether the operation was allowed.
    pub is_allowed: bool,
    /// Whether the broker left the resource out of a list instead of returning an error.
    pub is_silent: bool,
    /// The rule that decided.
    pub rule: Rule,
    /// The ACL that decided, if one did.
    pub acl: Option<AclRow>,
    /// When the authorizer first decided in this way, in microseconds.
    pub at_us: u64,
}

/// An ACL.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AclRow {
    /// Its principal, such as `User:billing`.
    pub principal: String,
    /// Whether it is a Deny ACL.
    pub is_deny: bool,
    /// Its operation.
    pub operation: String,
    /// The type of its resources.
    pub resource_type: String,
    /// The name or prefix of its resources.
    pub name: String,
    /// Whether `name` is a prefix.
    pub is_prefixed: bool,
    /// Its host.
    pub host: String,
}

/// A part of an ACL that can differ from a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum AclPart {
    /// The principal.
    Principal,
    /// The operation, which does not imply the request's either.
    Operation,
    /// The resource's type or name.
    Resource,
    /// The client's host.
    Host,
}

/// A current ACL, compared with a client's requests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AclMatch {
    /// The ACL.
    pub acl: AclRow,
    /// How it differs from the access that the diagram shows. Empty if it matches.
    pub differences: Vec<AclPart>,
    /// The index of an access that it allowed.
    pub allowed: Option<u32>,
}

/// A client process with the result that the diagram shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ClientChecks {
    /// Its latest failed attempt, or else its latest one, with the accesses and denied requests of all its attempts.
    pub attempt: Attempt,
    /// The zero-based index of its terminal.
    pub terminal: Option<u32>,
    /// Whether it is running.
    pub is_running: bool,
    /// Whether it has a producer.
    pub is_producer: bool,
    /// Whether it has a consumer.
    pub is_consumer: bool,
    /// Its consumer group.
    pub group: Option<String>,
    /// The topics that it produces to or consumes.
    pub topics: Vec<String>,
    /// The index of the access that the diagram shows: a denied one if there is any.
    pub shown: Option<u32>,
    /// The rule that would decide that access now.
    pub rule_now: Option<Rule>,
    /// The ACL to add, if no ACL matches that access now. Its operation may be one that implies the denied one.
    pub missing: Option<AclRow>,
    /// The ACLs that are closest to that access.
    pub acls: Vec<AclMatch>,
    /// The number of all ACLs that match that access.
    pub matching_acls: u32,
}

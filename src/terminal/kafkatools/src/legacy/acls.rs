//! `kafka-acls --authorizer-properties`: the tool runs an `AclAuthorizer` of its own, which changes the ACLs in ZooKeeper. No
//! broker is involved, so nothing is authorized.

use super::znodes::{Responses, Round, ZnodeCommand};
use crate::{
    messages::msg,
    tools::acls::{Next, Run, fail, parse},
};
use ottla_client::JavaError;
use ottla_java::{Tool, options::Parsed, parse_key_values, throwable};
use ottla_security::acl::{
    AUTHORIZER_CLASS_NAME, AclBinding, Authorizer, AuthorizerError, AuthorizerKind, ResourcePattern,
    zookeeper::{AclChange, Purpose, ZkAclStore, is_storable, path_of},
};
use ottla_wire::KafkaVersion;
use ottla_zookeeper::ZkError;

/// The `kafka-acls` tool without a broker.
#[derive(Clone, Debug, Default)]
pub(super) struct ZkAcls {
    run: Run,
    store: Option<ZkAclStore>,
    /// The purposes of the current round's requests.
    purposes: Vec<Purpose>,
    /// The call that waits for the store.
    next: Option<Next>,
}

/// Checks the authorizer's properties and returns the connect string.
fn configure(tool: &mut Tool<'_, '_>, parsed: &Parsed) -> Result<String, JavaError> {
    let words = parsed.values("authorizer-properties");
    if let Some(word) = words.iter().find(|word| !word.contains('=')) {
        return Err(throwable("java.lang.IllegalArgumentException", format!("Missing value for key {word}")));
    }
    let mut properties = parse_key_values(words);
    let class = parsed.value("authorizer")?.unwrap_or(AuthorizerKind::ZooKeeper.class_name());
    properties.insert(AUTHORIZER_CLASS_NAME.to_owned(), class.to_owned());
    if let Err(error @ AuthorizerError::ClassNotFound { .. }) =
        Authorizer::from_settings(tool.version(), &|key| properties.get(key).map(String::as_str))
    {
        tool.hint(format!("[ottla] {}", error.hint()));
        return Err(throwable("java.lang.ClassNotFoundException", class));
    }
    let text = "Missing required configuration `zookeeper.connect` which has no default value.";
    properties
        .remove("zookeeper.connect")
        .ok_or_else(|| throwable("org.apache.kafka.common.config.ConfigException", text))
}

/// The error for a resource name with a slash. Kafka 2.8 does not check the name, and ZooKeeper refuses the path.
fn invalid_name(version: KafkaVersion, pattern: &ResourcePattern) -> JavaError {
    let wrap =
        |cause: JavaError| throwable("org.apache.kafka.common.errors.ApiException", cause.to_string()).caused_by(cause);
    if version == KafkaVersion::V2_8 {
        let text = format!("KeeperErrorCode = NoNode for {}", path_of(pattern));
        return wrap(throwable("org.apache.zookeeper.KeeperException$NoNodeException", text));
    }
    let text = format!("ACL binding contains invalid resource name: {}", pattern.name);
    throwable("org.apache.kafka.common.errors.InvalidRequestException", "Failed to create ACL")
        .caused_by(wrap(throwable("java.lang.IllegalArgumentException", text)))
}

/// Prints an error for each ACL that cannot be stored, and returns the others. The tool continues with those.
fn filter_storable_acls(tool: &mut Tool<'_, '_>, mut acls: Vec<AclBinding>) -> Vec<AclBinding> {
    for acl in acls.extract_if(.., |acl| !is_storable(acl)) {
        let error = invalid_name(tool.version(), &acl.pattern);
        tool.println(format!("Error while adding ACLs: {}", error.text()));
        tool.println_trace(&error);
    }
    acls
}

impl ZkAcls {
    /// Makes calls until one has to wait for ZooKeeper or for the user.
    fn drive(&mut self, tool: &mut Tool<'_, '_>) -> Round {
        let Some(store) = &mut self.store else { return Round::Exit(1) };
        while store.is_loaded() {
            if let Some(outcome) = store.take_outcome() {
                if let Some(pattern) = outcome.failed.first() {
                    let text = format!("Failed to update ACLs for {pattern}");
                    return Round::Exit(fail(tool, &throwable("java.lang.IllegalStateException", text)));
                }
                self.next = Some(self.run.handle_result(tool, Vec::new()));
            }
            match self.next.take() {
                Some(Next::Describe(filter)) => {
                    let acls = store.acls().matching(&filter).map(|acl| AclBinding::clone(acl)).collect();
                    self.next = Some(self.run.handle_result(tool, acls));
                }
                Some(Next::Create(acls)) => store.submit(AclChange::Create(filter_storable_acls(tool, acls))),
                Some(Next::Delete(filters)) => store.submit(AclChange::Delete(filters)),
                Some(Next::Exit(code)) => return Round::Exit(code),
                Some(Next::Wait) | None => break,
            }
        }
        let requests;
        (self.purposes, requests) = store.take_requests().into_iter().unzip();
        Round::Send(requests)
    }
}

impl ZnodeCommand for ZkAcls {
    const CLASS: &'static str = "AclCommand";

    fn start(&mut self, tool: &mut Tool<'_, '_>) -> Result<String, u8> {
        let parsed = parse(tool)?;
        if parsed.has("zk-tls-config-file") {
            tool.error_line(msg!(unsupported_zookeeper_tls));
            return Err(1);
        }
        let connect = configure(tool, &parsed).map_err(|error| fail(tool, &error))?;
        self.run.plan(tool, &parsed)?;
        self.store = Some(ZkAclStore::new(tool.version()));
        Ok(connect)
    }

    fn advance(&mut self, tool: &mut Tool<'_, '_>, responses: Responses) -> Round {
        let Some(store) = &mut self.store else { return Round::Exit(1) };
        if responses.contains(&Err(ZkError::SessionExpired)) {
            let class = "org.apache.zookeeper.KeeperException$SessionExpiredException";
            return Round::Exit(fail(tool, &throwable(class, "KeeperErrorCode = Session expired")));
        }
        // A failed read must not be mistaken for a znode that does not exist.
        if responses.contains(&Err(ZkError::ConnectionLoss)) {
            store.restart();
            self.purposes.clear();
        }
        let was_loaded = store.is_loaded();
        self.purposes.drain(..).zip(responses).for_each(|(purpose, result)| store.handle_response(purpose, result));
        if !was_loaded && store.is_loaded() {
            self.next = Some(self.run.advance(tool));
        }
        self.drive(tool)
    }

    fn handle_input(&mut self, tool: &mut Tool<'_, '_>, lines: Option<&str>) -> Option<Round> {
        self.next = Some(self.run.handle_input(tool, lines)).filter(|next| !matches!(next, Next::Wait));
        self.next.is_some().then(|| self.drive(tool))
    }
}

//! `kafka-acls` (`AclCommand`). It sends real requests, which the brokers reject because they have no authorizer.

mod options;

use super::admin::{AdminCommand, AdminResult, AdminTool, Step};
use crate::java::Parsed;
pub use options::TABLE;
use options::{check, check_change};
use ottla_client::{AclBinding, AdminRequest, JavaError};
use std::collections::BTreeMap;

/// The command-line and display names of each `AclOperation`, starting at code 2.
const OPERATIONS: [(&str, &str); 14] = [
    ("All", "ALL"),
    ("Read", "READ"),
    ("Write", "WRITE"),
    ("Create", "CREATE"),
    ("Delete", "DELETE"),
    ("Alter", "ALTER"),
    ("Describe", "DESCRIBE"),
    ("ClusterAction", "CLUSTER_ACTION"),
    ("DescribeConfigs", "DESCRIBE_CONFIGS"),
    ("AlterConfigs", "ALTER_CONFIGS"),
    ("IdempotentWrite", "IDEMPOTENT_WRITE"),
    ("CreateTokens", "CREATE_TOKENS"),
    ("DescribeTokens", "DESCRIBE_TOKENS"),
    ("TwoPhaseCommit", "TWO_PHASE_COMMIT"),
];
/// A resource type and the operations that it supports.
struct Resource {
    option: &'static str,
    code: i8,
    name: &'static str,
    operations: &'static [&'static str],
}

const RESOURCES: [Resource; 6] = [
    Resource {
        option: "topic",
        code: 2,
        name: "TOPIC",
        operations: &["Read", "Write", "Create", "Describe", "Delete", "Alter", "DescribeConfigs", "AlterConfigs"],
    },
    Resource {
        option: "group",
        code: 3,
        name: "GROUP",
        operations: &["Read", "Describe", "Delete", "DescribeConfigs", "AlterConfigs"],
    },
    Resource {
        option: "cluster",
        code: 4,
        name: "CLUSTER",
        operations: &[
            "Create",
            "ClusterAction",
            "DescribeConfigs",
            "AlterConfigs",
            "IdempotentWrite",
            "Alter",
            "Describe",
        ],
    },
    Resource {
        option: "transactional-id",
        code: 5,
        name: "TRANSACTIONAL_ID",
        operations: &["Describe", "Write", "TwoPhaseCommit"],
    },
    Resource { option: "delegation-token", code: 6, name: "DELEGATION_TOKEN", operations: &["Describe"] },
    Resource { option: "user-principal", code: 7, name: "USER", operations: &["CreateTokens", "DescribeTokens"] },
];
/// The names of the `PatternType` values, starting at code 1.
const PATTERNS: [&str; 4] = ["ANY", "MATCH", "LITERAL", "PREFIXED"];
const DENY: i8 = 2;
const ALLOW: i8 = 3;

/// The `kafka-acls` tool.
#[derive(Clone, Debug, Default)]
pub struct Acls {
    /// The request to send after DescribeAcls or the user's confirmation.
    next: Option<AdminRequest>,
}

/// An error that causes exit code 1.
enum CommandError {
    /// A usage error, printed with the help.
    Usage(String),
    /// An exception.
    Exception(JavaError),
}

impl From<JavaError> for CommandError {
    fn from(error: JavaError) -> CommandError {
        CommandError::Exception(error)
    }
}

/// The selected resource names of one type. The cluster's name is fixed.
fn resource_names(parsed: &Parsed, resource: &Resource) -> Vec<String> {
    match resource.option {
        "cluster" if parsed.has("cluster") || parsed.has("idempotent") => vec!["kafka-cluster".to_owned()],
        option => parsed.values(option).iter().map(|name| name.trim().to_owned()).collect(),
    }
}

/// The operations implied by `--producer` and `--consumer`, or else those given with `--operation` (`All` by default).
fn operations(parsed: &Parsed, resource: &Resource) -> Vec<String> {
    let mut implied: Vec<&str> = Vec::new();
    if parsed.has("producer") {
        implied.extend(match resource.option {
            "topic" => &["Write", "Describe", "Create"][..],
            "transactional-id" => &["Write", "Describe"],
            "cluster" => &["IdempotentWrite"],
            _ => &[],
        });
    }
    if parsed.has("consumer") {
        implied.extend(match resource.option {
            "topic" => &["Read", "Describe"][..],
            "group" => &["Read"],
            _ => &[],
        });
    }
    if parsed.has("producer") || parsed.has("consumer") {
        implied.sort_unstable();
        implied.dedup();
        return implied.into_iter().map(str::to_owned).collect();
    }
    match parsed.values("operation") {
        [] => vec!["All".to_owned()],
        given => given.iter().map(|name| name.trim().to_owned()).collect(),
    }
}

/// An operation's code, if the resource type supports it.
fn operation(resource: &Resource, name: &str) -> Result<i8, CommandError> {
    let is_known = name.eq_ignore_ascii_case("All") || resource.operations.iter().any(|o| o.eq_ignore_ascii_case(name));
    let at = OPERATIONS.iter().position(|(known, _)| known.eq_ignore_ascii_case(name)).filter(|_| is_known);
    at.and_then(|at| i8::try_from(at + 2).ok()).ok_or_else(|| {
        let shown = |name: &&str| OPERATIONS.iter().find(|(known, _)| known == name).map_or("", |(_, shown)| shown);
        let names: Vec<&str> = resource.operations.iter().chain([&"All"]).map(shown).collect();
        CommandError::Usage(format!("ResourceType {} only supports operations [{}]", resource.name, names.join(", ")))
    })
}

fn bindings(parsed: &Parsed, pattern_type: i8) -> Result<Vec<AclBinding>, CommandError> {
    let hosts = |option: &str| match parsed.values(option) {
        [] => vec!["*".to_owned()],
        hosts => hosts.to_vec(),
    };
    let permissions = [("allow-principal", "allow-host", ALLOW), ("deny-principal", "deny-host", DENY)];
    let mut bindings = Vec::new();
    for resource in &RESOURCES {
        for resource_name in resource_names(parsed, resource) {
            for name in operations(parsed, resource) {
                let operation = operation(resource, &name)?;
                for (principal_option, host_option, permission_type) in permissions {
                    for principal in parsed.values(principal_option) {
                        let binding_for_host = |host| AclBinding {
                            resource_type: resource.code,
                            resource_name: resource_name.clone(),
                            pattern_type,
                            principal: principal.clone(),
                            host,
                            operation,
                            permission_type,
                        };
                        bindings.extend(hosts(host_option).into_iter().map(binding_for_host));
                    }
                }
            }
        }
    }
    Ok(bindings)
}

/// The confirmation prompt for removing ACLs.
fn confirmation_prompt(bindings: &[AclBinding]) -> String {
    let entry = |binding: &AclBinding| {
        let operation = usize::try_from(binding.operation - 2).ok().and_then(|at| OPERATIONS.get(at));
        let permission = if binding.permission_type == ALLOW { "ALLOW" } else { "DENY" };
        format!(
            "\t(principal={}, host={}, operation={}, permissionType={permission})",
            binding.principal,
            binding.host,
            operation.map_or("", |(_, shown)| shown)
        )
    };
    let rows: Vec<String> = bindings.iter().map(entry).collect();
    let filter = bindings.first().map_or_else(String::new, |binding| {
        let kind = RESOURCES.iter().find(|resource| resource.code == binding.resource_type).map_or("", |r| r.name);
        let pattern = usize::try_from(binding.pattern_type - 1).ok().and_then(|at| PATTERNS.get(at));
        let pattern = pattern.copied().unwrap_or_default();
        format!("ResourcePattern(resourceType={kind}, name={}, patternType={pattern})", binding.resource_name)
    });
    format!("Are you sure you want to remove ACLs: \n {}\n from resource filter `{filter}`? (y/n)", rows.join("\n"))
}

fn fail(io: &mut AdminTool<'_, '_, '_>, error: &JavaError) -> Step {
    io.tool.println(format!("Error while executing ACL command: {}", error.text()));
    io.tool.println_trace(error);
    Step::Exit(1)
}

impl Acls {
    fn begin(&mut self, io: &mut AdminTool<'_, '_, '_>, parsed: &Parsed) -> Result<Step, CommandError> {
        let mut config = match parsed.value("command-config")? {
            Some(path) => io.tool.load_properties(path)?,
            None => BTreeMap::new(),
        };
        for (option, setting) in
            [("bootstrap-server", "bootstrap.servers"), ("bootstrap-controller", "bootstrap.controllers")]
        {
            if let Some(servers) = parsed.value(option)? {
                config.insert(setting.to_owned(), servers.to_owned());
            }
        }
        io.open(&config)?;
        let pattern = parsed.one_of("resource-pattern-type", &PATTERNS)?.unwrap_or("LITERAL");
        if parsed.has("list") {
            return Ok(Step::Send(AdminRequest::DescribeAcls));
        }
        check_change(parsed, pattern).map_err(CommandError::Usage)?;
        let code = PATTERNS.iter().position(|known| *known == pattern).and_then(|at| i8::try_from(at + 1).ok());
        let bindings = bindings(parsed, code.unwrap_or(3))?;
        if parsed.has("add") {
            self.next = Some(AdminRequest::CreateAcls { bindings });
            return Ok(Step::Send(AdminRequest::DescribeAcls));
        }
        if parsed.has("force") {
            return Ok(Step::Send(AdminRequest::DeleteAcls { bindings }));
        }
        io.tool.println(confirmation_prompt(&bindings));
        if !io.tool.has_console() {
            let text = "Cannot invoke \"java.io.Console.readLine()\" because the return value of \
                        \"java.lang.System.console()\" is null";
            return Err(JavaError::new("java.lang.NullPointerException", text).into());
        }
        self.next = Some(AdminRequest::DeleteAcls { bindings });
        Ok(Step::Wait)
    }
}

impl AdminCommand for Acls {
    const CLASS: &'static str = "AclCommand";

    fn start(&mut self, io: &mut AdminTool<'_, '_, '_>) -> Step {
        let parsed = match io.tool.parse(TABLE) {
            Ok(parsed) => parsed,
            Err(error) => return usage(io, error.text()),
        };
        if parsed.is_empty || parsed.has("help") {
            return usage(io, "This tool helps to manage acls on kafka.");
        }
        if parsed.has("version") {
            io.tool.print_version();
            return Step::Exit(0);
        }
        if let Err(message) = check(&parsed) {
            return usage(io, &message);
        }
        match self.begin(io, &parsed) {
            Ok(step) => step,
            Err(CommandError::Usage(message)) => usage(io, &message),
            Err(CommandError::Exception(error)) => fail(io, &error),
        }
    }

    fn handle_line(&mut self, _io: &mut AdminTool<'_, '_, '_>, line: &str) -> Step {
        match self.next.take().filter(|_| line.eq_ignore_ascii_case("y")) {
            Some(request) => Step::Send(request),
            None => Step::Exit(0),
        }
    }

    fn handle_response(&mut self, io: &mut AdminTool<'_, '_, '_>, result: AdminResult) -> Step {
        match result {
            Ok(_) => self.next.take().map_or(Step::Exit(0), Step::Send),
            Err(error) => {
                let outer = JavaError::new("java.util.concurrent.ExecutionException", error.to_string());
                fail(io, &outer.caused_by(error))
            }
        }
    }
}

fn usage(io: &mut AdminTool<'_, '_, '_>, message: &str) -> Step {
    io.tool.usage(message, TABLE);
    Step::Exit(1)
}

//! The options of `kafka-acls` (`AclCommandOptions`), validated in the same order as in Kafka.

use crate::{
    java::{Kind, OptionSpec, Parsed, flag, invalid_with, optional, required_arg},
    messages::msg,
};

/// The tool's command-line options.
pub const TABLE: &[OptionSpec] = &[
    flag("add", msg!(acls_add)),
    required_arg("allow-host", Kind::String, "allow-host", msg!(acls_allow_host)),
    required_arg("allow-principal", Kind::String, "allow-principal", msg!(acls_allow_principal)),
    required_arg("bootstrap-controller", Kind::String, "controller to connect to", msg!(option_bootstrap_controller)),
    required_arg("bootstrap-server", Kind::String, "server to connect to", msg!(option_bootstrap)),
    flag("cluster", msg!(acls_cluster)),
    optional("command-config", "command-config", msg!(option_admin_config)),
    flag("consumer", msg!(acls_consumer)),
    required_arg("delegation-token", Kind::String, "delegation-token", msg!(acls_delegation_token)),
    required_arg("deny-host", Kind::String, "deny-host", msg!(acls_deny_host)),
    required_arg("deny-principal", Kind::String, "deny-principal", msg!(acls_deny_principal)),
    flag("force", msg!(option_force)),
    required_arg("group", Kind::String, "group", msg!(acls_group)),
    flag("help", msg!(option_help)),
    flag("idempotent", msg!(acls_idempotent)),
    flag("list", msg!(acls_list)),
    required_arg("operation", Kind::String, "", msg!(acls_operation)).or("All"),
    optional("principal", "principal", msg!(acls_principal)),
    flag("producer", msg!(acls_producer)),
    flag("remove", msg!(acls_remove)),
    required_arg("resource-pattern-type", Kind::Pattern, "", msg!(acls_resource_pattern_type)).or("LITERAL"),
    required_arg("topic", Kind::String, "topic", msg!(acls_topic)),
    required_arg("transactional-id", Kind::String, "transactional-id", msg!(acls_transactional_id)),
    required_arg("user-principal", Kind::String, "user-principal", msg!(acls_user_principal)),
    flag("version", msg!(option_version)),
];

/// The options that select resources.
const RESOURCES: [&str; 7] =
    ["topic", "cluster", "group", "transactional-id", "delegation-token", "user-principal", "idempotent"];

/// Checks the options.
///
/// # Errors
/// The message of the usage error.
pub fn check(parsed: &Parsed) -> Result<(), String> {
    let has = |name: &str| parsed.has(name);
    let fail_if = |condition: bool, text: &str| if condition { Err(text.to_owned()) } else { Ok(()) };
    let (server, controller) = (has("bootstrap-server"), has("bootstrap-controller"));
    fail_if(server && controller, "Only one of --bootstrap-server or --bootstrap-controller must be specified")?;
    fail_if(!server && !controller, "One of --bootstrap-server or --bootstrap-controller must be specified")?;
    let actions = ["add", "remove", "list"].iter().filter(|action| has(action)).count();
    fail_if(actions != 1, "Command must include exactly one action: --list, --add, --remove. ")?;
    let acl_options = ["producer", "consumer", "allow-host", "allow-principal", "deny-host", "deny-principal"];
    invalid_with(parsed, "list", &acl_options)?;
    invalid_with(parsed, "producer", &["operation", "deny-principal", "deny-host"])?;
    invalid_with(parsed, "consumer", &["operation", "deny-principal", "deny-host"])?;
    fail_if(has("principal") && !has("list"), "The --principal option is only available if --list is set")?;
    fail_if(has("producer") && !has("topic"), "With --producer you must specify a --topic")?;
    fail_if(has("idempotent") && !has("producer"), "The --idempotent option is only available if --producer is set")?;
    let others = !has("producer") && (has("cluster") || has("transactional-id"));
    fail_if(
        has("consumer") && (!has("topic") || !has("group") || others),
        "With --consumer you must specify a --topic and a --group and no --cluster or --transactional-id option should \
         be specified.",
    )
}

/// Validates `--add` and `--remove`. Runs after the admin client is created.
///
/// # Errors
/// The message of the usage error.
pub fn check_change(parsed: &Parsed, pattern: &str) -> Result<(), String> {
    if parsed.has("add") && ["ANY", "MATCH"].contains(&pattern) {
        return Err(format!("A '--resource-pattern-type' value of '{pattern}' is not valid when adding acls."));
    }
    if !RESOURCES.iter().any(|resource| parsed.has(resource)) {
        return Err("You must provide at least one resource: --topic <topic> or --cluster or --group <group> or \
                    --delegation-token <Delegation Token ID>"
            .to_owned());
    }
    if parsed.has("add") && !parsed.has("allow-principal") && !parsed.has("deny-principal") {
        return Err("You must specify one of: --allow-principal, --deny-principal when trying to add ACLs.".to_owned());
    }
    Ok(())
}

//! `kafka-streams-groups` (`StreamsGroupCommand`), for groups whose coordinator assigns Kafka Streams tasks (KIP-1071).
//!
//! The brokers reject StreamsGroupHeartbeat, so no such group can exist. The tool uses ListGroups only to choose the right
//! error.

use super::{
    admin::{AdminCommand, AdminResult, AdminTool, Step},
    consumer_groups::{
        connect::connect,
        failure::{execution, print_exception, runtime},
    },
};
use crate::{
    java::{Kind, OptionSpec, Parsed, flag, invalid_with, optional, required, required_arg},
    messages::msg,
};
use ottla_client::{AdminRequest, AdminResponse, GroupListing, JavaError};

/// The tool's command-line options.
pub const TABLE: &[OptionSpec] = &[
    flag("all-groups", msg!(streams_groups_all_groups)),
    flag("all-input-topics", msg!(streams_groups_all_input_topics)),
    required_arg("bootstrap-server", Kind::String, "server to connect to", msg!(option_bootstrap_required)),
    required_arg("by-duration", Kind::String, "duration", msg!(option_by_duration)),
    required_arg("command-config", Kind::String, "command config property file", msg!(option_admin_config)),
    flag("delete", msg!(streams_groups_delete)),
    flag("delete-all-internal-topics", msg!(streams_groups_delete_all_internal_topics)),
    required_arg("delete-internal-topic", Kind::String, "", msg!(streams_groups_delete_internal_topic)),
    flag("delete-offsets", msg!(option_delete_offsets)),
    flag("describe", msg!(option_describe_group)),
    flag("dry-run", msg!(option_reset_dry_run)),
    flag("execute", msg!(option_reset_execute)),
    flag("export", msg!(option_reset_export)),
    required_arg("from-file", Kind::String, "path to CSV file", msg!(option_reset_from_file)),
    required_arg("group", Kind::String, "streams group", msg!(streams_groups_group)),
    flag("help", msg!(option_help)),
    required_arg("input-topic", Kind::String, "topic", msg!(streams_groups_input_topic)),
    flag("list", msg!(streams_groups_list)),
    flag("members", msg!(option_members)).with(&["describe"]),
    flag("offsets", msg!(option_offsets)).with(&["describe"]),
    flag("reset-offsets", msg!(streams_groups_reset_offsets)),
    required_arg("shift-by", Kind::Long, "number-of-offsets", msg!(option_shift_by)),
    optional("state", "", msg!(option_state)),
    required_arg("timeout", Kind::Long, "timeout (ms)", msg!(option_timeout)).or("30000"),
    flag("to-current", msg!(option_to_current)),
    required_arg("to-datetime", Kind::String, "datetime", msg!(option_to_datetime)),
    flag("to-earliest", msg!(option_to_earliest)),
    flag("to-latest", msg!(option_to_latest)),
    required_arg("to-offset", Kind::Long, "offset", msg!(option_to_offset)),
    flag("verbose", msg!(option_verbose)).with(&["describe"]),
    flag("version", msg!(option_version)),
];
const ACTIONS: [&str; 5] = ["list", "describe", "reset-offsets", "delete", "delete-offsets"];
const STATES: [&str; 6] = ["Assigning", "Dead", "Empty", "NotReady", "Reconciling", "Stable"];
const RESETS: [&str; 8] =
    ["by-duration", "from-file", "shift-by", "to-current", "to-datetime", "to-earliest", "to-latest", "to-offset"];

/// The `kafka-streams-groups` tool.
#[derive(Clone, Debug, Default)]
pub struct StreamsGroups {
    parsed: Parsed,
}

fn check(parsed: &Parsed) -> Result<(), String> {
    let usage_error = |text: &str| Err(text.to_owned());
    required(parsed, &["bootstrap-server"])?;
    let has_groups = parsed.has("group") || parsed.has("all-groups");
    if parsed.has("describe") {
        if !has_groups {
            return usage_error("Option [describe] takes one of these options: [all-groups], [group]");
        }
        if ["members", "offsets", "state"].iter().filter(|view| parsed.has(view)).count() > 1 {
            return usage_error("Option [describe] takes at most one of these options: [members], [offsets], [state]");
        }
        if !parsed.values("state").is_empty() {
            return usage_error("Option [describe] does not take a value for [state]");
        }
    }
    if parsed.has("delete") && !has_groups {
        return usage_error("Option [delete] takes one of these options: [all-groups], [group]");
    }
    let has_topics = parsed.has("input-topic") || parsed.has("all-input-topics");
    if parsed.has("delete") && has_topics {
        return usage_error("Kafka Streams does not support topic-specific offset deletion from a streams group.");
    }
    if parsed.has("delete-offsets") && !(has_topics && parsed.has("group")) {
        return usage_error(
            "Option [delete-offsets] takes the [group] and one of these options: [all-input-topics], [input-topic]",
        );
    }
    if parsed.has("reset-offsets") {
        check_reset(parsed, has_groups)?;
    } else if parsed.has("dry-run") || parsed.has("execute") {
        return usage_error("Only Option [reset-offsets] accepts [execute] or [dry-run]");
    }
    invalid_with(parsed, "list", &["members", "offsets"])?;
    invalid_with(parsed, "group", &["all-groups", "list"])?;
    invalid_with(parsed, "input-topic", &["delete", "describe", "list"])?;
    match ACTIONS.iter().filter(|action| parsed.has(action)).count() {
        1 => check_states(parsed),
        _ => usage_error(
            "Command must include exactly one action: --list, --describe, --delete, --reset-offsets, or --delete-offsets.",
        ),
    }
}

fn check_reset(parsed: &Parsed, has_groups: bool) -> Result<(), String> {
    let usage_error = |text: &str| Err(format!("Option [reset-offsets] {text}"));
    match (parsed.has("dry-run"), parsed.has("execute")) {
        (true, true) => return usage_error("only accepts one of [execute] and [dry-run]"),
        (false, false) => return usage_error("takes the option: [execute] or [dry-run]"),
        _ if !has_groups => return usage_error("takes one of these options: [all-groups], [group]"),
        _ => {}
    }
    for reset in RESETS {
        let others: Vec<&str> = RESETS.into_iter().filter(|other| *other != reset).collect();
        invalid_with(parsed, reset, &others)?;
    }
    Ok(())
}

fn check_states(parsed: &Parsed) -> Result<(), String> {
    let Some(states) = parsed.values("state").last() else { return Ok(()) };
    let known = |state: &str| STATES.iter().any(|known| known.eq_ignore_ascii_case(state.trim()));
    match states.split(',').all(known) {
        true => Ok(()),
        false => Err(format!("Invalid state list '{states}'. Valid states are: {}", STATES.join(", "))),
    }
}

/// The error for a group that is missing or has another type.
fn group_not_found(group: &str, listings: &[GroupListing]) -> JavaError {
    let text = match listings.iter().any(|listed| listed.group_id == group) {
        true => format!("Group {group} is not a streams group."),
        false => format!("Group {group} not found."),
    };
    JavaError::kafka("GroupIdNotFoundException", text)
}

impl StreamsGroups {
    fn begin(&self, io: &mut AdminTool<'_, '_, '_>) -> Result<Step, JavaError> {
        let timeout_ms = connect(io, &self.parsed, std::convert::identity)?.unwrap_or(0);
        let request = AdminRequest::ListGroups { states: vec![], types: vec![], protocol_types: vec![] };
        Ok(Step::SendWithTimeout(request, timeout_ms))
    }

    fn handle_listings(&self, io: &mut AdminTool<'_, '_, '_>, listings: &[GroupListing]) -> Result<(), JavaError> {
        let groups = self.parsed.values("group");
        if self.parsed.has("list") {
            if self.parsed.has("state") {
                io.tool.println(format!("{:<15} STATE", "GROUP"));
            }
        } else if self.parsed.has("delete") {
            if groups.is_empty() {
                io.tool.println("Deletion of requested streams groups ('') was successful.");
                return Ok(());
            }
            io.tool.println("\nError: Deletion of some streams groups failed:");
            for group in groups {
                io.tool.println(format!(
                    "* Group '{group}' could not be deleted due to: java.lang.IllegalArgumentException: Group '{group}' \
                     does not exist or is not a streams group."
                ));
            }
        } else if let Some(group) = groups.first() {
            let error = execution(group_not_found(group, listings));
            return Err(match self.parsed.has("reset-offsets") && self.parsed.has("all-input-topics") {
                true => runtime(error),
                false => error,
            });
        } else if self.parsed.has("reset-offsets") {
            io.tool.println("");
        }
        Ok(())
    }
}

impl AdminCommand for StreamsGroups {
    const CLASS: &'static str = "StreamsGroupCommand";

    fn start(&mut self, io: &mut AdminTool<'_, '_, '_>) -> Step {
        let checked = match io.tool.parse(TABLE) {
            Ok(parsed) => {
                self.parsed = parsed;
                match self.parsed.has("help") || self.parsed.is_empty {
                    true => Err("This tool helps to list, or describe streams groups.".to_owned()),
                    false if self.parsed.has("version") => Ok(()),
                    false => check(&self.parsed),
                }
            }
            Err(error) => Err(error.text().to_owned()),
        };
        if let Err(message) = checked {
            io.tool.usage(&message, TABLE);
            return Step::Exit(1);
        }
        if self.parsed.has("version") {
            io.tool.print_version();
            return Step::Exit(0);
        }
        self.begin(io).unwrap_or_else(|error| fail(io, &error))
    }

    fn handle_response(&mut self, io: &mut AdminTool<'_, '_, '_>, result: AdminResult) -> Step {
        let handled = match result {
            Ok(AdminResponse::Groups { groups, .. }) => self.handle_listings(io, &groups),
            Ok(_) => return Step::Exit(1),
            Err(error) => Err(error),
        };
        handled.map_or_else(|error| fail(io, &error), |()| Step::Exit(0))
    }
}

fn fail(io: &mut AdminTool<'_, '_, '_>, error: &JavaError) -> Step {
    print_exception(io, "streams", error);
    Step::Exit(1)
}

//! SCRAM credentials in `kafka-configs` (`ConfigCommand.alterUserScramCredentialConfigs`). They cannot be altered together with
//! quotas.

use super::options::CommandError;
use crate::tools::scram::from_setting;
use ottla_client::{AdminRequest, JavaError};
use ottla_wire::scram::ScramMechanism;
use ottla_world::Rng;
use std::collections::BTreeMap;

/// Builds the AlterUserScramCredentials request, or returns `None` if no SCRAM mechanism is named.
///
/// # Errors
/// The inner error is a command-line error, and the outer one an exception.
pub(super) fn alter_request(
    user: &str,
    added: &BTreeMap<String, String>,
    deleted: &[String],
    rng: &mut Rng,
) -> Result<Option<Result<AdminRequest, CommandError>>, JavaError> {
    let set: Vec<(ScramMechanism, &String)> =
        added.iter().filter_map(|(name, value)| Some((ScramMechanism::from_name(name)?, value))).collect();
    let deletions: Vec<ScramMechanism> = deleted.iter().filter_map(|name| ScramMechanism::from_name(name)).collect();
    let command_error = |message: String| Ok(Some(Err(CommandError::Line(message))));
    if set.is_empty() && deletions.is_empty() {
        return Ok(None);
    }
    if user.is_empty() {
        let text = "The use of --entity-default or --user-defaults is not allowed with User SCRAM Credentials using \
                    --bootstrap-server.";
        return command_error(text.to_owned());
    }
    if set.len() + deletions.len() < added.len() + deleted.len() {
        let text = "Cannot alter both quota and SCRAM credential configs simultaneously for 'users' using \
                    --bootstrap-server.";
        return command_error(text.to_owned());
    }
    let mut upsertions = Vec::new();
    for (mechanism, text) in set {
        match from_setting(mechanism, text, rng) {
            Ok(Ok(credential)) => upsertions.push(credential),
            Ok(Err(message)) => return command_error(message),
            Err(error) => {
                let wrapped = JavaError::new("java.util.concurrent.ExecutionException", error.to_string());
                return Err(wrapped.caused_by(error));
            }
        }
    }
    Ok(Some(Ok(AdminRequest::AlterUserScramCredentials { user: user.to_owned(), deletions, upsertions })))
}

/// A user's line in the `--describe` output.
pub(super) fn row(user: &str, credentials: &[(ScramMechanism, i32)]) -> String {
    let format_credential =
        |(mechanism, iterations): &(ScramMechanism, i32)| format!("{}=iterations={iterations}", mechanism.name());
    let entries: Vec<String> = credentials.iter().map(format_credential).collect();
    format!("SCRAM credential configs for user-principal '{user}' are {}", entries.join(", "))
}

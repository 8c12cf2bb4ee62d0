//! SCRAM credentials (`ScramControlManager`). A request can alter each user only once, and can delete only credentials that
//! exist.

use super::active::Controller;
use super::result::{ApiError, ControllerResult};
use crate::record::{MetadataRecord, UserScramCredential};
use ottla_collections::OrderedMap;
use ottla_wire::java::{order_by_hash, string_hash};
use ottla_wire::messages::alter_user_scram_credentials_request::{ScramCredentialDeletion, ScramCredentialUpsertion};
use ottla_wire::messages::alter_user_scram_credentials_response::AlterUserScramCredentialsResult;
use ottla_wire::messages::{AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse};
use ottla_wire::scram::{MAX_ITERATIONS, MIN_ITERATIONS, ScramMechanism};
use ottla_wire::{ErrorCode, str_bytes};

type Change = Result<MetadataRecord, ApiError>;

impl Controller {
    /// Handles AlterUserScramCredentials. The response has one result per user.
    pub fn alter_user_scram_credentials(
        &self,
        request: &AlterUserScramCredentialsRequest,
    ) -> ControllerResult<AlterUserScramCredentialsResponse> {
        let deletions = request.deletions.iter().map(|deletion| (&deletion.name, self.delete_credential(deletion)));
        let upsertions = request.upsertions.iter().map(|upsertion| (&upsertion.name, set_credential(upsertion)));
        let mut users: OrderedMap<String, Change> = OrderedMap::new();
        for (user, change) in deletions.chain(upsertions) {
            let duplicate_error = || {
                let text = "A user credential cannot be altered twice in the same request";
                Err(ApiError::new(ErrorCode::DuplicateResource, text))
            };
            // Keep the first error for each user.
            users
                .entry(user.to_string())
                .and_modify(|existing| {
                    *existing = existing.as_ref().map_or_else(|error| Err(error.clone()), |_| duplicate_error())
                })
                .or_insert(change);
        }
        let result = |(user, change): (&String, &Change)| {
            let result = AlterUserScramCredentialsResult::default().with_user(str_bytes(user));
            match change {
                Ok(_) => result.with_error_message(None),
                Err(error) => result.with_error_code(error.code.code()).with_error_message(error.text()),
            }
        };
        let mut order: Vec<_> = users.iter().collect();
        order_by_hash(&mut order, |(user, _)| string_hash(user), 16);
        let results = order.into_iter().map(result).collect();
        let records = users.into_values().filter_map(Result::ok).collect();
        ControllerResult::new(records, AlterUserScramCredentialsResponse::default().with_results(results))
    }

    fn delete_credential(&self, deletion: &ScramCredentialDeletion) -> Change {
        let mechanism = validate_user_and_mechanism(&deletion.name, deletion.mechanism)?.code();
        let name = deletion.name.to_string();
        if !self.image.credentials().contains_key(&(name.clone(), mechanism)) {
            let text = "Attempt to delete a user credential that does not exist";
            return Err(ApiError::new(ErrorCode::ResourceNotFound, text));
        }
        Ok(MetadataRecord::RemoveUserScramCredential { name, mechanism })
    }
}

fn set_credential(upsertion: &ScramCredentialUpsertion) -> Change {
    let mechanism = validate_user_and_mechanism(&upsertion.name, upsertion.mechanism)?;
    let invalid = |text: &str| Err(ApiError::new(ErrorCode::UnacceptableCredential, text));
    match upsertion.iterations {
        ..MIN_ITERATIONS => return invalid("Too few iterations"),
        iterations if iterations > MAX_ITERATIONS => return invalid("Too many iterations"),
        _ => {}
    }
    let keys = mechanism.keys(&upsertion.salted_password);
    Ok(MetadataRecord::UserScramCredential(UserScramCredential {
        name: upsertion.name.to_string(),
        mechanism: mechanism.code(),
        salt: upsertion.salt.to_vec(),
        stored_key: keys.stored,
        server_key: keys.server,
        iterations: upsertion.iterations,
    }))
}

fn validate_user_and_mechanism(user: &str, mechanism: i8) -> Result<ScramMechanism, ApiError> {
    if user.is_empty() {
        return Err(ApiError::new(ErrorCode::UnacceptableCredential, "Username must not be empty"));
    }
    let unknown = || ApiError::new(ErrorCode::UnsupportedSaslMechanism, "Unknown SCRAM mechanism");
    ScramMechanism::from_code(mechanism).ok_or_else(unknown)
}

//! A program's results at the three checks of a secured listener: TLS, SASL and the authorizer.

use crate::{comparison::NONE, messages::msg};
use ottla_lab::{Lab, ProgramRun};
use ottla_view::security::{Access, Attempt, Failure};

/// The properties of a program that [`values`] reads.
pub(crate) const PROPERTIES: &[&str] = &[
    "principal",
    "user",
    "mechanism",
    "listener",
    "security.protocol",
    "certificate_name",
    "verifies",
    "refused",
    "denied",
];

/// The values of one of the [`PROPERTIES`]. There are none until it is known.
pub(crate) fn values(lab: &Lab, run: &ProgramRun, property: &str) -> Vec<String> {
    let mut values: Vec<String> = Vec::new();
    for attempt in attempts(lab, run) {
        match property {
            "principal" => values.extend(attempt.principal.clone()),
            "user" => values.extend(attempt.user.clone()),
            "mechanism" => values.extend(attempt.mechanism.clone()),
            "listener" => values.push(attempt.listener.clone()),
            "security.protocol" => values.push(attempt.protocol.clone()),
            "certificate_name" => {
                values.extend(attempt.server_certificate.iter().flat_map(|certificate| certificate.names.clone()))
            }
            "verifies" => values.push(attempt.skipped_check.is_none().to_string()),
            "refused" => values.extend(attempt.failure.map(|failure| failure_name(failure).to_owned())),
            _ => values.extend(attempt.accesses.iter().filter(|access| !access.is_allowed).map(access_name)),
        }
    }
    let has_passed = match property {
        "refused" => values.is_empty(),
        "denied" => denial(lab, run).is_none(),
        _ => false,
    };
    if has_passed && attempts(lab, run).any(|attempt| attempt.principal.is_some()) {
        values.insert(0, NONE.to_owned());
    }
    values
}

/// Which check refused a program, and why.
pub(crate) fn refusal(lab: &Lab, run: &ProgramRun) -> Option<String> {
    if let Some((attempt, failure)) = attempts(lab, run).find_map(|attempt| Some((attempt, attempt.failure?))) {
        return Some(msg!(security_refused, reason = failure_name(failure), protocol = attempt.protocol));
    }
    let (attempt, access) = denial(lab, run)?;
    Some(msg!(security_denied, principal = attempt.principal.as_deref()?, access = access_name(access)))
}

/// The sentence for a property that does not have the value that a task needs.
pub(crate) fn difference(property: &str, actual: &str, wanted: &str) -> String {
    match actual == NONE && !["refused", "denied"].contains(&property) {
        true => msg!(security_absent, property, wanted),
        false => msg!(security_differs, property, actual, wanted),
    }
}

fn attempts<'a>(lab: &'a Lab, run: &ProgramRun) -> impl Iterator<Item = &'a Attempt> + use<'a> {
    let pid = run.pid.0;
    lab.security().attempts().filter(move |attempt| attempt.pid == pid)
}

/// A denial that the program received as an error, as opposed to a resource that was left out of a list.
fn denial<'a>(lab: &'a Lab, run: &ProgramRun) -> Option<(&'a Attempt, &'a Access)> {
    let is_reported = |access: &&Access| !access.is_allowed && !access.is_silent;
    attempts(lab, run).find_map(|attempt| Some((attempt, attempt.accesses.iter().find(is_reported)?)))
}

fn access_name(access: &Access) -> String {
    format!("{} {} {}", access.operation, access.resource_type, access.name)
}

/// The name of a failure in lesson files. An unknown user and a wrong password share one, because a client cannot tell them apart.
fn failure_name(failure: Failure) -> &'static str {
    match failure {
        Failure::MissingTls => "missing_tls",
        Failure::UnexpectedTls => "unexpected_tls",
        Failure::UntrustedIssuer => "untrusted_issuer",
        Failure::HostNameMismatch => "host_name_mismatch",
        Failure::MissingClientCertificate => "missing_client_certificate",
        Failure::RejectedClientCertificate => "rejected_client_certificate",
        Failure::CertificateExpired | Failure::OtherTls => "other_tls",
        Failure::MissingSasl => "missing_sasl",
        Failure::UnexpectedSasl => "unexpected_sasl",
        Failure::UnsupportedMechanism => "unsupported_mechanism",
        Failure::UnknownUser | Failure::WrongPassword => "invalid_credentials",
        Failure::OtherSasl => "other_sasl",
    }
}

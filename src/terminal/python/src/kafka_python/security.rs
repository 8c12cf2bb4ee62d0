//! kafka-python's TLS and SASL: its arguments, and its error messages for a failed login.

use super::convert::text;
use crate::call::{Args, Exception};
use ottla_client::DisconnectCause;
use ottla_command::files::{Files, resolve};
use ottla_interpreter::Value;
use ottla_kafkatools::librdkafka::Refused;
use ottla_security::{
    AuthenticationFailure, Certificate, CertificateProblem, ClientSecurity, ClientStage, ClientTls, KeyStore, PemError,
    SaslCredentials, SaslMechanism, TlsLibrary, TlsVersions,
};
use std::net::IpAddr;

/// The number of different configurations that a program may use.
const MAX_CONFIGURATIONS: usize = 256;

/// Adds a configuration to `known`, and returns its index. For one that cannot work, returns the line that the library logs
/// whenever it connects.
///
/// The first argument is `None` or the mechanism, user and password. The second is `None` or the files of CA, certificate and
/// key, and whether the host name is checked.
pub(super) fn register(
    known: &mut Vec<ClientSecurity>,
    args: Args<'_>,
    files: Files<'_>,
    cwd: &str,
) -> Result<Value, Exception> {
    let read = || {
        let sasl = args.list(0).ok().map(|fields| read_credentials(Args(fields))).transpose()?;
        let tls = args.list(1).ok().map(|fields| read_tls(Args(fields), files, cwd)).transpose()?;
        Ok((tls, sasl))
    };
    let (tls, sasl) = match read() {
        Ok(layers) => layers,
        Err(SetupError::Logged(error)) => return Ok(text(&connection_failed(error))),
        Err(SetupError::Raised(exception)) => return Err(exception),
    };
    let Some(security) = ClientSecurity::new(tls, sasl) else { return Ok(Value::None) };
    let index = known.iter().position(|other| *other == security).unwrap_or(known.len());
    if index == MAX_CONFIGURATIONS {
        return Err(Exception::unsupported(format!("Using more than {MAX_CONFIGURATIONS} security configurations")));
    }
    known.extend((index == known.len()).then_some(security));
    Ok(crate::values::count(index))
}

fn read_credentials(fields: Args<'_>) -> Result<SaslCredentials, SetupError> {
    let name = fields.str(0).map_err(SetupError::Raised)?;
    match (SaslMechanism::from_name(name), fields.str(1), fields.str(2)) {
        (Some(mechanism), Ok(user), Ok(password)) => Ok(SaslCredentials::new(mechanism, user, password)),
        (Some(_), Err(_), _) => Err(SetupError::Logged("sequence item 0: expected str instance, NoneType found")),
        (Some(_), ..) => Err(SetupError::Logged("sequence item 2: expected str instance, NoneType found")),
        (None, ..) => Err(SetupError::Raised(unsupported(&SaslMechanism::unsupported(name)))),
    }
}

fn unsupported(message: &str) -> Exception {
    Exception::unsupported(message.trim_start_matches("[ottla] "))
}

enum SetupError {
    Logged(&'static str),
    Raised(Exception),
}

fn read_tls(fields: Args<'_>, files: Files<'_>, cwd: &str) -> Result<ClientTls, SetupError> {
    let read = |index| {
        let path = fields.optional_str(index).map_err(SetupError::Raised)?;
        let missing = SetupError::Logged("[Errno 2] No such file or directory");
        path.map(|path| files.read_all(&resolve(cwd, path)).ok_or(missing)).transpose()
    };
    let invalid = |logged| {
        move |error: PemError| {
            error.unsupported().map_or(SetupError::Logged(logged), |text| SetupError::Raised(unsupported(&text)))
        }
    };
    let trusted = read(0)?.map(|file| Certificate::from_pem(&file)).transpose();
    let trusted = trusted
        .map_err(invalid("[X509: NO_CERTIFICATE_OR_CRL_FOUND] no certificate or crl found"))?
        .unwrap_or_default();
    let key_store = match read(1)? {
        Some(chain) => {
            Some(KeyStore::from_pem(&chain, read(2)?.as_ref().unwrap_or(&chain)).map_err(invalid("[SSL] PEM lib"))?)
        }
        None => None,
    };
    if key_store.as_ref().is_some_and(|store| !store.key_matches()) {
        return Err(SetupError::Logged("[X509: KEY_VALUES_MISMATCH] key values mismatch"));
    }
    let (verifies_host_name, versions, library) = (fields.flag(3), TlsVersions::ALL, TlsLibrary::OpenSsl);
    Ok(ClientTls {
        trusted,
        key_store,
        ignores_accepted_issuers: true,
        verifies_certificate: true,
        verifies_host_name,
        versions,
        library,
    })
}

/// The line that the library logs for a connection that ends before its first response.
///
/// A broker closes the connection right after it refuses a login, and the library reports that instead of the refusal.
pub(super) fn describe(refused: &Refused) -> String {
    let error = match (&refused.cause, refused.stage) {
        (DisconnectCause::ClosedBeforeFirstResponse, _) => {
            return "Bootstrap attempt to bootstrap-0 failed: KafkaConnectionError: socket disconnected".to_owned();
        }
        (DisconnectCause::Login(AuthenticationFailure::IllegalState { .. }), _) => {
            return connection_failed("[Error 34] IllegalSaslStateError");
        }
        (DisconnectCause::Login(AuthenticationFailure::Certificate(problem)), _) => {
            format!(
                "Handshake failed: [SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: {}",
                certificate_problem(problem)
            )
        }
        (DisconnectCause::Login(AuthenticationFailure::Alert { alert, .. }), _) => {
            format!(
                "[SSL: SSLV3_ALERT_{}] sslv3 alert {}",
                alert.name().to_ascii_uppercase(),
                alert.name().replace('_', " ")
            )
        }
        (_, Some(ClientStage::Tls)) => {
            "Handshake failed: [SSL: UNEXPECTED_EOF_WHILE_READING] EOF occurred in violation of protocol".to_owned()
        }
        _ => "socket disconnected".to_owned(),
    };
    connection_failed(&format!("KafkaConnectionError: {error}"))
}

fn connection_failed(error: &str) -> String {
    format!("Bootstrap connection to bootstrap-0 failed: {error}")
}

fn certificate_problem(problem: &CertificateProblem) -> String {
    match problem {
        CertificateProblem::HostName { host, .. } => {
            let what = if host.parse::<IpAddr>().is_ok() { "IP address" } else { "Hostname" };
            return format!("{what} mismatch, certificate is not valid for '{host}'.");
        }
        CertificateProblem::UntrustedIssuer => "unable to get local issuer certificate",
        CertificateProblem::Expired { .. } => "certificate has expired",
        CertificateProblem::NotYetValid { .. } => "certificate is not yet valid",
        CertificateProblem::WrongKey => "bad signature",
        CertificateProblem::WrongPurpose { .. } => "unsuitable certificate purpose",
    }
    .to_owned()
}

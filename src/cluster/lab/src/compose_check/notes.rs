//! The notes of a report: limits of the result, and warnings about the file.

use super::{ComposeNote, clients::ClientLocation, trial::Trial};
use crate::{docker::version_for, messages::msg};
use ottla_compose::{Project, Role, Server, Service};

const TRANSACTION_REPLICAS: &str = "transaction.state.log.replication.factor";
const TRANSACTION_MIN_ISR: &str = "transaction.state.log.min.isr";

fn first_broker(project: &Project) -> Option<(&Service, &Server)> {
    project.services.iter().filter(|it| matches!(it.role, Role::Kafka(_))).find_map(|it| Some((it, it.server()?)))
}

/// Says which Kafka version runs, unless it is the one of the image's tag.
pub(crate) fn version_note(project: &Project) -> Option<String> {
    let ((service, server), version) = (first_broker(project)?, version_for(project).to_string());
    let image = &service.image;
    let Some(release) = server.release else { return Some(msg!(check_version_unknown, image, version)) };
    let own = release.minor.map_or_else(|| release.major.to_string(), |minor| format!("{}.{minor}", release.major));
    if server.is_latest && release.major > 3 {
        Some(msg!(check_version_latest, image, version))
    } else {
        (own != version && release.minor.is_some()).then(|| msg!(check_version_other, image, own, version))
    }
}

pub(super) fn all(trial: &Trial, works: bool) -> Vec<ComposeNote> {
    let broker = first_broker(&trial.project);
    let is_refused = broker.is_some_and(|(_, server)| server.refusal.is_some() && !server.is_latest);
    let version = version_note(&trial.project).filter(|_| !is_refused);
    let mut notes =
        Vec::from_iter(version.map(|text| ComposeNote { line: broker.and_then(|(it, _)| it.image_line), text }));
    notes.extend(
        trial.project.notices.iter().map(|notice| ComposeNote { line: notice.line, text: notice.text.clone() }),
    );
    for broker in trial.brokers() {
        for port in &broker.service.ports {
            let Some(address) =
                port.host_address.as_ref().filter(|it| !["127.0.0.1", "::1", "localhost"].contains(&it.as_str()))
            else {
                continue;
            };
            notes.push(ComposeNote { line: Some(port.line), text: msg!(check_note_host_address, address) });
        }
    }
    if works {
        notes.extend(
            other_port(trial)
                .into_iter()
                .chain(other_containers(trial))
                .chain(transactions(trial))
                .chain(health_check(&trial.project)),
        );
    }
    notes
}

/// Warns about a second published port whose listener advertises an address that fails on the host.
fn other_port(trial: &Trial) -> Option<ComposeNote> {
    trial.other_ports.iter().find_map(|attempt| {
        let (server, (_, address, _)) = (&attempt.observed.bootstrap.as_ref()?.0, trial.bad_advertised(attempt)?);
        Some(ComposeNote { line: None, text: msg!(check_note_other_port, server, address) })
    })
}

fn other_containers(trial: &Trial) -> Option<ComposeNote> {
    let attempt = trial.attempts.iter().find(|it| it.location == ClientLocation::AnyContainer && !it.has_passed())?;
    let text = trial.bad_advertised(attempt).map(|(_, address, _)| msg!(check_note_no_container_listener, address))?;
    Some(ComposeNote { line: trial.brokers().first().map(|broker| broker.advertised_line()), text })
}

fn transactions(trial: &Trial) -> Option<ComposeNote> {
    let brokers = trial.brokers();
    let (broker, count) = (brokers.first()?, brokers.len());
    let factor = broker.server.value(TRANSACTION_REPLICAS).and_then(|value| value.parse().ok()).unwrap_or(3_usize);
    let mut text =
        msg!(check_note_transactions, factor, count, variable = broker.server.variable_for(TRANSACTION_REPLICAS));
    let is_uncapped = broker.server.release.is_some_and(|it| (it.major, it.minor.unwrap_or(u32::MAX)) < (3, 7));
    if is_uncapped && count == 1 && broker.server.value(TRANSACTION_MIN_ISR) != Some("1") {
        text = msg!(check_note_transactions_old, text, variable = broker.server.variable_for(TRANSACTION_MIN_ISR));
    }
    (factor > count).then(|| ComposeNote { line: broker.line_of(&[TRANSACTION_REPLICAS]), text })
}

fn health_check(project: &Project) -> Option<ComposeNote> {
    project.services.iter().filter(|it| it.server().is_some()).find_map(|server| {
        let waiting = project.services.iter().find(|it| it.depends_on.contains(&(server.name.clone(), true)))?;
        Some(ComposeNote { line: None, text: msg!(check_note_health, server = server.name, waiting = waiting.name) })
    })
}

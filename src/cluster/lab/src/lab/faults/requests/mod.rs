//! The actions of `fault` that brokers carry out: request faults, `disconnect` and `rebalance`.

mod parse;
pub(crate) mod text;

use super::HitWait;
use crate::{lab::Lab, machines::NodeKind, messages::msg};
use ottla_broker::{
    GroupKind,
    faults::{BrokerAction, BrokerFaults, RequestFault},
};
use ottla_world::Pid;
use std::collections::BTreeSet;

/// The maximum number of faults to store. A new one evicts the oldest that has ended.
const MAX_FAULTS: usize = 100;
const DEFAULT_WAIT_S: u64 = 60;
const MAX_WAIT_S: u64 = 86_400;

/// Applies a line and returns its output.
pub(super) fn run(lab: &mut Lab, words: &[&str]) -> Result<String, String> {
    match words {
        ["request", rest @ ..] => arm(lab, rest),
        ["hits", ..] if lab.is_concealed() => Err(msg!(fault_concealed).to_owned()),
        ["hits"] if lab.request_faults().is_empty() => Ok(format!("{}\n", msg!(fault_no_request_faults))),
        ["hits"] => Ok(lab.request_faults().iter().map(text::status).collect()),
        ["hits", id] => lab.request_fault(id).map(text::status),
        ["cancel", id] => {
            let number = lab.request_fault(id)?.id;
            cancel(lab, Some(number));
            lab.record_intervention(msg!(report_cancelled, number));
            lab.request_fault(id).map(text::status)
        }
        ["disconnect", client_id @ ..] if !client_id.is_empty() => disconnect(lab, &client_id.join(" ")),
        ["rebalance", group @ ..] if !group.is_empty() => rebalance(lab, &group.join(" ")),
        _ => Err(msg!(fault_action_usage, action = words[0])),
    }
}

fn arm(lab: &mut Lab, words: &[&str]) -> Result<String, String> {
    let fault = parse::parse(lab.request_faults().last().map_or(1, |last| last.id + 1), words)?;
    let reply = msg!(fault_request_armed, id = fault.id, what = text::describe(&fault));
    let all = &mut lab.machines.world.process_faults_mut::<BrokerFaults>().requests;
    if all.len() >= MAX_FAULTS {
        all.remove(all.iter().position(|old| !old.is_armed()).ok_or_else(|| msg!(fault_too_many, most = MAX_FAULTS))?);
    }
    all.push(fault);
    lab.record_intervention(reply.clone());
    Ok(reply + "\n")
}

/// Cancels one fault, or all. Requests and responses that are already delayed stay delayed.
pub(super) fn cancel(lab: &mut Lab, id: Option<u32>) {
    for fault in &mut lab.machines.world.process_faults_mut::<BrokerFaults>().requests {
        fault.is_cancelled |= fault.is_armed() && id.is_none_or(|id| id == fault.id);
    }
}

fn send_action(lab: &mut Lab, broker: i32, action: BrokerAction) {
    if let Some(pid) = lab.machines.cluster.pid(&lab.machines.world, broker) {
        lab.machines.world.process_faults_mut::<BrokerFaults>().actions.push((pid, action));
        lab.machines.world.wake_for_fault(pid);
    }
}

fn disconnect(lab: &mut Lab, client: &str) -> Result<String, String> {
    let brokers = Vec::from_iter(lab.machines.cluster.ids(NodeKind::Broker));
    let is_of_broker = |client_id: &str| brokers.iter().any(|id| client_id.starts_with(&format!("broker-{id}-")));
    let all = || {
        brokers
            .iter()
            .filter_map(|id| lab.machines.cluster.broker(&lab.machines.world, *id))
            .flat_map(|broker| broker.client_ids())
            .filter(|client_id| !is_of_broker(client_id))
    };
    let count = all().filter(|other| *other == client).count();
    if count == 0 {
        let clients = Vec::from_iter(BTreeSet::from_iter(all()));
        return Err(msg!(fault_no_client, client, count = clients.len(), clients = clients.join(", ")));
    }
    brokers.into_iter().for_each(|id| send_action(lab, id, BrokerAction::Disconnect(client.to_owned())));
    lab.log_fault(msg!(fault_event_disconnected, client), None);
    Ok(msg!(fault_disconnected, client, count) + "\n")
}

fn rebalance(lab: &mut Lab, group: &str) -> Result<String, String> {
    let coordinator = lab.find_coordinator(group)?;
    let mut groups =
        lab.machines.cluster.broker(&lab.machines.world, coordinator).into_iter().flat_map(|broker| broker.groups());
    let view = groups.find(|view| view.group_id == group).ok_or_else(|| msg!(fault_no_coordinator, group))?;
    if !matches!(view.kind, GroupKind::Classic | GroupKind::Consumer) {
        return Err(msg!(fault_group_type, group, kind = view.kind.name()));
    }
    if view.members.is_empty() {
        return Err(msg!(fault_group_empty, group));
    }
    send_action(lab, coordinator, BrokerAction::Rebalance(group.to_owned()));
    lab.log_fault(msg!(fault_event_rebalance, group), Some(group));
    Ok(msg!(fault_rebalancing, group, count = view.members.len()) + "\n")
}

/// Starts a `fault wait`. `words` are the arguments after `wait`.
pub(crate) fn wait(lab: &mut Lab, pid: Pid, words: &[&str]) -> Result<(), String> {
    let (id, seconds) = match words {
        ["hit", id] => (id, Some(DEFAULT_WAIT_S)),
        ["hit", id, text] => (id, text.strip_suffix('s').unwrap_or(text).parse().ok().filter(|it| *it <= MAX_WAIT_S)),
        _ => (&"", None),
    };
    let until = lab.now().plus_millis(seconds.ok_or_else(|| msg!(fault_wait_usage, most = MAX_WAIT_S))? * 1000);
    lab.machines.world.set_alarm(until);
    lab.hit_waits.push(HitWait { pid, id: (*id).to_owned(), until });
    Ok(())
}

/// Ends each `fault wait` whose fault was hit, is no longer armed or is unknown, or whose time is up.
pub(crate) fn poll_waits(lab: &mut Lab) {
    for wait in std::mem::take(&mut lab.hit_waits) {
        let result = match lab.request_fault(&wait.id) {
            Ok(fault) if fault.hits > 0 => Ok(text::status(fault)),
            Ok(fault) if fault.is_armed() && lab.now() < wait.until && lab.machines.world.is_alive(wait.pid) => {
                lab.hit_waits.push(wait);
                continue;
            }
            other => other
                .and_then(|fault: &RequestFault| Err(msg!(fault_not_hit, id = fault.id, what = text::describe(fault)))),
        };
        let (code, text) = super::execute::exit_with(result);
        lab.machines.world.answer(wait.pid, code, text);
    }
}

//! Judges faults by what was done to the cluster, whether by command or by menu.

use super::{Attempts, Judgement, met, open};
use ottla_lab::{
    Action, FaultCommand, FaultTarget, InjectedFault, Lab,
    protocol::{LabInput, LinkAction, NodeAction},
};
use ottla_view::Mistake;
use std::mem::discriminant;

pub(super) fn judge(orders: &[FaultCommand], attempts: Attempts<'_>) -> Judgement {
    let wanted: Vec<FaultCommand> = orders.iter().flat_map(each_direction).collect();
    let faults = attempts.actions().filter_map(|(id, action)| match action {
        Action::Fault(fault) => Some((id, fault)),
        _ => None,
    });
    let first = |order| faults.clone().find(|(_, fault)| fulfils(attempts.lab, fault, order)).map(|(id, _)| id);
    if let Some(last) = wanted.iter().map(first).collect::<Option<Vec<_>>>().and_then(|ids| ids.into_iter().max()) {
        // One command can inject several faults at one instant. None of them is an attempt at the next task.
        return met(faults.map(|(id, _)| id).filter(|id| id.at_us == last.at_us).max().unwrap_or(last));
    }
    // Healing is never wrong: it may be the first part of the task, or undo a wrong fault.
    let is_wrong =
        |fault: &InjectedFault| !heals(&fault.input) && !wanted.iter().any(|order| fulfils(attempts.lab, fault, order));
    let last = faults.clone().next_back().filter(|(id, _)| *id > attempts.opened);
    open(last.filter(|(_, fault)| is_wrong(fault)).map(|_| Mistake::WrongFault))
}

fn each_direction(order: &FaultCommand) -> Vec<FaultCommand> {
    match *order {
        FaultCommand::Link { from, to, action, both: true } => {
            [(from, to), (to, from)].map(|(from, to)| FaultCommand::Link { from, to, action, both: false }).into()
        }
        _ => vec![order.clone()],
    }
}

fn heals(input: &LabInput) -> bool {
    use NodeAction::{HealDisk, Resume, SkewClock, Start};
    matches!(
        input,
        LabInput::HealAll
            | LabInput::Link { action: LinkAction::Heal, .. }
            | LabInput::Node { action: Start | Resume | HealDisk | SkewClock(0), .. }
    )
}

fn fulfils(lab: &Lab, fault: &InjectedFault, order: &FaultCommand) -> bool {
    match (order, &fault.input) {
        (FaultCommand::HealAll, input) => *input == LabInput::HealAll || (heals(input) && !lab.has_faults()),
        (FaultCommand::Link { action: LinkAction::Heal, .. }, LabInput::HealAll) => true,
        // A link that was cut in one direction needs healing only in that one.
        (FaultCommand::Link { from, to, action: LinkAction::Heal, .. }, LabInput::Link { from: a, to: b, .. }) => {
            heals(&fault.input) && [(a, b), (b, a)].contains(&(from, to)) && !lab.has_link_fault(*from, *to)
        }
        (FaultCommand::Link { from, to, action, .. }, LabInput::Link { from: a, to: b, action: done }) => {
            (from, to) == (a, b) && discriminant(action) == discriminant(done)
        }
        (FaultCommand::Node(whom, action), LabInput::Node { node, action: done }) => {
            let is_target = match whom {
                FaultTarget::Node(id) => id == node,
                FaultTarget::Controller => fault.was_controller,
                FaultTarget::LeaderOf(topic, partition) => fault.led.contains(&(topic.clone(), *partition)),
            };
            let is_action = match (action, done) {
                (NodeAction::Kill, NodeAction::PowerCut) => true,
                (NodeAction::SkewClock(wanted), NodeAction::SkewClock(done)) => wanted.signum() == done.signum(),
                _ => discriminant(action) == discriminant(done),
            };
            is_target && is_action
        }
        _ => false,
    }
}

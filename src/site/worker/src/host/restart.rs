//! Replaces the open lab with a new one. In a shared or replayed run, that never reaches a stored lab.

use super::{
    Shared, Subject,
    opening::{self, OpenRequest, Previous},
    saver::Saver,
    temporary::{self, TemporaryRun},
};
use crate::{engine::Engine, messages::msg};
use ottla_lab::LabConfig;

/// Why the lab is replaced.
pub(super) enum Restart {
    /// The user resets it. A sandbox gets this configuration, or else its own.
    Reset(Option<LabConfig>),
    /// The user restarts a step whose start is lost.
    LostStep,
    /// The user opens another variant of the challenge.
    Variant(u64),
    /// The user creates another cluster in the sandbox.
    Cluster(LabConfig),
}

pub(super) fn restart(shared: &Shared, cause: Restart) {
    let host = shared.borrow();
    // Restart the lab that was requested last, even if another one is still opening.
    let request = match (host.next.as_ref().or(host.opening.as_ref()), &host.subject) {
        (Some(latest), _) => OpenRequest { variant: latest.variant, ..OpenRequest::new(latest.lesson.clone()) },
        (None, Subject::Own { lesson, .. }) => OpenRequest::new(lesson.clone()),
        (None, Subject::Temporary(run)) => {
            let run = if let Restart::Cluster(config) = cause { TemporaryRun::Cluster(config) } else { run.clone() };
            drop(host);
            return temporary::open(shared, run);
        }
        (None, Subject::None) if matches!(cause, Restart::Cluster(_)) => OpenRequest::new(None),
        (None, Subject::None) => return,
    };
    drop(host);
    let request = own_request(shared, request, cause);
    opening::open(shared, request);
}

fn own_request(shared: &Shared, mut request: OpenRequest, cause: Restart) -> OpenRequest {
    let host = &mut *shared.borrow_mut();
    let is_same_lab = !matches!(cause, Restart::Cluster(_)) || request.lesson.take().is_none();
    let copy = host.saver().filter(|_| !host.locks.has_lab(request.lab()));
    let is_beside_another = match host.next.as_ref().or(host.opening.as_ref()) {
        Some(latest) => latest.chosen.is_some() || matches!(latest.previous, Previous::Archive(_)),
        None => host.saver().is_some_and(|saver| saver.borrow().is_beside_another()),
    };
    let mut engine = host.engine.as_mut().filter(|_| is_same_lab);
    if let Some(engine) = &mut engine {
        carry_over(engine, &mut request, matches!(cause, Restart::Variant(_)));
    }
    let reason = match &cause {
        Restart::Reset(_) if request.previous_files.is_empty() => None,
        // Not every file of an incident is small enough to be carried over.
        Restart::Reset(_) => Some(msg!(archived_by_incident)),
        _ if copy.is_none() && engine.as_ref().is_some_and(|engine| !engine.has_work()) => None,
        Restart::LostStep => Some(msg!(archived_by_restart)),
        Restart::Variant(_) => Some(msg!(archived_by_variant)),
        Restart::Cluster(_) => Some(msg!(archived_by_cluster)),
    };
    request.previous = match reason {
        Some(reason) => Previous::Archive(reason.to_owned()),
        None if let Some((saver, engine)) = copy.zip(engine) => discard_copy(&mut saver.borrow_mut(), engine),
        None if is_beside_another => Previous::Archive(msg!(archived_by_lab).to_owned()),
        None => Previous::Reset,
    };
    match cause {
        Restart::Reset(Some(config)) | Restart::Cluster(config) => request.sandbox = config,
        Restart::Variant(variant) => request.variant = Some(variant),
        Restart::Reset(None) | Restart::LostStep => {}
    }
    request
}

/// Stops saving a second tab's copy.
fn discard_copy(saver: &mut Saver, engine: &Engine) -> Previous {
    let had_work = saver.has_own_work(engine);
    let copy = saver.claim.take().filter(|claim| claim.is_archived).map(|claim| claim.number);
    (saver.replaces, saver.saved_edits) = (None, u64::MAX);
    Previous::Leave { copy, had_work }
}

/// Gives the new lab the configuration, variant and source files of the open one.
fn carry_over(engine: &mut Engine, request: &mut OpenRequest, is_other_variant: bool) {
    // The archived lab needs the editor's text on its disk for a download. A saved lab opens only after the lazy chunk has
    // arrived, and so does a challenge, so these calls need not be recorded for a handover.
    if engine.is_outdated() {
        engine.write_drafts();
    } else if is_other_variant {
        engine.write_edits();
    } else if engine.is_interrupted_incident() {
        engine.write_drafts();
        request.previous_files = engine.own_files();
    }
    (request.sandbox, request.variant) = (engine.lab().config().clone(), engine.variant());
    request.code = engine.stored_code(request.lab());
}

//! The notices under the top bar.
//!
//! At most one of each kind is shown. A dismissed notice returns only if its event happens again.

use crate::protocol::{Notice, RecoveryReason};

/// A notice shown on the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PageNotice {
    /// A notice from the engine.
    Engine(Notice),
    /// Another tab took over the saved lab.
    TakenOver,
    /// The engine crashed and was restarted.
    Crashed {
        /// The crash message.
        message: String,
        /// Whether the journal up to the crash is available.
        has_journal: bool,
    },
    /// The URL names an unknown lesson.
    UnknownLesson(String),
    /// The URL names a variant that does not exist.
    UnknownVariant,
    /// The chosen file is not an Ottla progress file.
    NotImported,
    /// The lesson's cluster restarted from its stored disks, and only the whole lesson can be restarted.
    RecoveredLesson(RecoveryReason),
    /// A recovery from disks ended programs. These are their terminals and commands.
    StoppedPrograms(Vec<(u32, String)>),
    /// The lab was saved with another revision of its lesson.
    OutdatedLab,
    /// The browser will delete the site's data after seven days without a visit.
    StorageExpires,
    /// A newer build of the site is ready.
    UpdateReady,
    /// An input after a rewind started a new run.
    Branched,
    /// The learner is continuing a shared run.
    SharedRun,
}

/// The lifetime of a notice. It is removed when its run or lab is replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// The open run.
    Run,
    /// The open lab, with all its branches.
    Lab,
    /// The page or the browser's storage.
    Page,
}

impl PageNotice {
    fn scope(&self) -> Scope {
        match self {
            Self::Branched
            | Self::RecoveredLesson(_)
            | Self::StoppedPrograms(_)
            | Self::Engine(Notice::Recovered { .. } | Notice::OtherVersion(_) | Notice::Astray) => Scope::Run,
            Self::SharedRun
            | Self::OutdatedLab
            | Self::Engine(
                Notice::RecordedRun
                | Notice::DamagedLab(_)
                | Notice::DamagedFile(_)
                | Notice::DamagedRun(_)
                | Notice::NotExported(_),
            ) => Scope::Lab,
            // A crash or an unknown lesson is reported just before another lab opens, so its notice must outlive the lab.
            Self::Crashed { .. }
            | Self::UnknownLesson(_)
            | Self::UnknownVariant
            | Self::TakenOver
            | Self::NotImported
            | Self::StorageExpires
            | Self::UpdateReady
            | Self::Engine(Notice::MemoryOnly(_) | Notice::StorageFull | Notice::KeepsAgain | Notice::SecondTab) => {
                Scope::Page
            }
        }
    }

    /// Whether two notices are of the same kind, so that one replaces the other.
    fn is_same_kind(&self, other: &Self) -> bool {
        let is_about_ownership =
            |page_notice: &Self| matches!(page_notice, Self::Engine(Notice::SecondTab) | Self::TakenOver);
        std::mem::discriminant(self) == std::mem::discriminant(other)
            && match (self, other) {
                (Self::Engine(one), Self::Engine(two)) => std::mem::discriminant(one) == std::mem::discriminant(two),
                _ => true,
            }
            || (is_about_ownership(self) && is_about_ownership(other))
    }
}

/// The notices, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Notices(Vec<PageNotice>);

impl Notices {
    /// Adds a notice, replacing any of the same kind.
    pub fn show(&mut self, page_notice: PageNotice) {
        self.0.retain(|other| !other.is_same_kind(&page_notice));
        self.0.push(page_notice);
    }

    /// Removes a notice.
    pub fn dismiss(&mut self, page_notice: &PageNotice) {
        self.0.retain(|other| other != page_notice);
    }

    /// Removes any notice of the same kind.
    pub fn dismiss_kind(&mut self, page_notice: &PageNotice) {
        self.0.retain(|other| !other.is_same_kind(page_notice));
    }

    /// Removes the notices about a run or a lab that has ended.
    pub fn end_scope(&mut self, scope: Scope) {
        self.0.retain(|page_notice| page_notice.scope() != scope);
    }

    /// Removes the notices about another tab owning the storage.
    pub fn dismiss_ownership_notices(&mut self) {
        self.0.retain(|page_notice| !page_notice.is_same_kind(&PageNotice::TakenOver));
    }

    /// Removes the notices about storage being full or unavailable.
    pub fn dismiss_storage_errors(&mut self) {
        let is_storage_error = |page_notice: &PageNotice| {
            matches!(page_notice, PageNotice::Engine(Notice::MemoryOnly(_) | Notice::StorageFull))
        };
        self.0.retain(|page_notice| !is_storage_error(page_notice));
    }

    /// The notices.
    pub fn all(&self) -> &[PageNotice] {
        &self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_notice_replaces_one_of_the_same_kind() {
        let mut notices = Notices::default();
        notices.show(PageNotice::Engine(Notice::SecondTab));
        notices.show(PageNotice::Engine(Notice::StorageFull));
        notices.show(PageNotice::TakenOver);
        assert_eq!(notices.all(), [PageNotice::Engine(Notice::StorageFull), PageNotice::TakenOver]);
        let crashed = |message: &str, has_journal| PageNotice::Crashed { message: message.into(), has_journal };
        notices.show(crashed("a", true));
        notices.show(crashed("b", false));
        notices.dismiss_ownership_notices();
        assert_eq!(notices.all(), [PageNotice::Engine(Notice::StorageFull), crashed("b", false)]);
        notices.dismiss(&PageNotice::Engine(Notice::StorageFull));
        assert_eq!(notices.all().len(), 1);
    }
}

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
    TakenAway,
    /// The engine crashed and was restarted.
    Died {
        /// The crash message.
        words: String,
        /// Whether the journal up to the crash is available.
        has_run: bool,
    },
    /// The URL names an unknown lesson.
    NoLesson(String),
    /// The URL names a variant that does not exist.
    NoVariant,
    /// The chosen file is not an Ottla progress file.
    NotImported,
    /// The lesson's cluster restarted from its stored disks, and only the whole lesson can be restarted.
    RecoveredLesson(RecoveryReason),
    /// A recovery from disks ended programs. These are their terminals and commands.
    StoppedPrograms(Vec<(u32, String)>),
    /// The lab was saved with another revision of its lesson.
    OutdatedLab,
    /// The browser will delete the site's data after seven days without a visit.
    ForgetsSoon,
    /// A newer build of the site is ready.
    Newer,
    /// An input in the history started a new run.
    SecondRun,
    /// The learner is continuing a shared run.
    Theirs,
}

/// What a notice is about. It is removed when that ends.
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
            Self::SecondRun
            | Self::RecoveredLesson(_)
            | Self::StoppedPrograms(_)
            | Self::Engine(Notice::Recovered { .. } | Notice::OtherVersion(_) | Notice::Astray) => Scope::Run,
            Self::Theirs
            | Self::OutdatedLab
            | Self::Engine(
                Notice::RecordedRun
                | Notice::DamagedLab(_)
                | Notice::DamagedFile(_)
                | Notice::DamagedRun(_)
                | Notice::NotExported(_),
            ) => Scope::Lab,
            // A crash and an unknown lesson are reported before the lab that replaces them opens.
            Self::Died { .. }
            | Self::NoLesson(_)
            | Self::NoVariant
            | Self::TakenAway
            | Self::NotImported
            | Self::ForgetsSoon
            | Self::Newer
            | Self::Engine(Notice::MemoryOnly(_) | Notice::StorageFull | Notice::KeepsAgain | Notice::SecondTab) => {
                Scope::Page
            }
        }
    }

    /// Whether two notices are of the same kind, so that one replaces the other.
    fn is_like(&self, other: &Self) -> bool {
        let storage = |page_notice: &Self| matches!(page_notice, Self::Engine(Notice::SecondTab) | Self::TakenAway);
        std::mem::discriminant(self) == std::mem::discriminant(other)
            && match (self, other) {
                (Self::Engine(one), Self::Engine(two)) => std::mem::discriminant(one) == std::mem::discriminant(two),
                _ => true,
            }
            || (storage(self) && storage(other))
    }
}

/// The notices, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Notices(Vec<PageNotice>);

impl Notices {
    /// Adds a notice, replacing any of the same kind.
    pub fn tell(&mut self, page_notice: PageNotice) {
        self.0.retain(|other| !other.is_like(&page_notice));
        self.0.push(page_notice);
    }

    /// Removes a notice.
    pub fn dismiss(&mut self, page_notice: &PageNotice) {
        self.0.retain(|other| other != page_notice);
    }

    /// Removes any notice of the same kind.
    pub fn dismiss_like(&mut self, page_notice: &PageNotice) {
        self.0.retain(|other| !other.is_like(page_notice));
    }

    /// Removes the notices about a run or a lab that has ended.
    pub fn end(&mut self, scope: Scope) {
        self.0.retain(|page_notice| page_notice.scope() != scope);
    }

    /// Removes the notices about another tab owning the storage.
    pub fn owned_now(&mut self) {
        self.0.retain(|page_notice| !page_notice.is_like(&PageNotice::TakenAway));
    }

    /// Removes the notices about storage being full or unavailable.
    pub fn keeps_again(&mut self) {
        let refused = |page_notice: &PageNotice| {
            matches!(page_notice, PageNotice::Engine(Notice::MemoryOnly(_) | Notice::StorageFull))
        };
        self.0.retain(|page_notice| !refused(page_notice));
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
    fn one_of_a_kind() {
        let mut notices = Notices::default();
        notices.tell(PageNotice::Engine(Notice::SecondTab));
        notices.tell(PageNotice::Engine(Notice::StorageFull));
        notices.tell(PageNotice::TakenAway);
        assert_eq!(notices.all(), [PageNotice::Engine(Notice::StorageFull), PageNotice::TakenAway]);
        let died = |words: &str, has_run| PageNotice::Died { words: words.into(), has_run };
        notices.tell(died("a", true));
        notices.tell(died("b", false));
        notices.owned_now();
        assert_eq!(notices.all(), [PageNotice::Engine(Notice::StorageFull), died("b", false)]);
        notices.dismiss(&PageNotice::Engine(Notice::StorageFull));
        assert_eq!(notices.all().len(), 1);
    }
}

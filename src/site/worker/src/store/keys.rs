//! The keys of the named values that belong to a lab.
//!
//! The lab that a lesson opens has these keys. An archived lab has them behind its number: see [`numbered`].

/// The journal.
pub fn run(lab: &str) -> String {
    format!("run:{lab}")
}

/// The position and lesson progress to resume from.
pub fn resume(lab: &str) -> String {
    format!("resume:{lab}")
}

/// The last recovery from disks.
pub fn recovery(lab: &str) -> String {
    format!("recovery:{lab}")
}

/// The terminals' text.
pub fn screen(lab: &str) -> String {
    format!("screen:{lab}")
}

/// The inactive branches.
pub fn branches(lab: &str) -> String {
    format!("left:{lab}")
}

/// The editor's files, which outlive a reset.
pub fn code(lab: &str) -> String {
    format!("code:{lab}")
}

/// All values except the editor's files.
pub fn of_runs(lab: &str) -> [String; 5] {
    [run(lab), resume(lab), recovery(lab), screen(lab), branches(lab)]
}

/// All values.
pub fn all(lab: &str) -> impl Iterator<Item = String> {
    of_runs(lab).into_iter().chain([code(lab)])
}

/// A key that is deleted together with the lab of this number.
pub fn numbered(number: u32, key: &str) -> String {
    format!("{number}/{key}")
}

/// The token of the tab that may write the lab of this number.
pub fn token(number: u32) -> String {
    numbered(number, "token")
}

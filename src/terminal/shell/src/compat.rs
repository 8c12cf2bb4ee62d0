//! Deprecated aliases for public items that were renamed.

/// The former name of [`Candidates`](crate::complete::Candidates).
#[deprecated(note = "renamed to `Candidates`")]
pub type Known<'a> = crate::complete::Candidates<'a>;

/// The former name of [`Completions`](crate::complete::Completions).
#[deprecated(note = "renamed to `Completions`")]
pub type Offers = crate::complete::Completions;

/// The former name of [`shell_for_version`](crate::shell::shell_for_version()).
#[deprecated(note = "renamed to `shell_for_version`")]
pub fn shell_beside(version: ottla_wire::KafkaVersion, options: crate::ShellOptions) -> Box<dyn ottla_world::Process> {
    crate::shell::shell_for_version(version, options)
}

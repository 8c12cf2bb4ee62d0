//! Icons, drawn on a 16-unit grid. They are hidden from screen readers, so the surrounding element must provide a label.

use yew::prelude::*;

/// An icon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Glyph {
    /// Play.
    Play,
    /// Pause.
    Pause,
    /// Advance the simulation by one event.
    Step,
    /// Skip to the next notable event.
    Next,
    /// Maximize.
    Maximize,
    /// Restore from maximized.
    Restore,
    /// Share.
    Share,
    /// Add.
    Plus,
    /// Close or dismiss.
    Close,
    /// Copy to the clipboard.
    Copy,
    /// A lightning bolt, for fault injection.
    Bolt,
    /// A crown, for a partition leader or the active controller.
    Crown,
    /// Three sliders, for settings.
    Gear,
    /// A magnifying glass, for search and for diagnosis challenges.
    Search,
    /// A check mark, for something completed or correct.
    Check,
    /// An empty circle, for a lesson that is not started or a goal that is not met.
    Ring,
    /// A half-shaded circle, for a lesson in progress.
    Half,
    /// A downward chevron, for something that opens or expands.
    Down,
    /// A left chevron, for going back.
    Left,
    /// A right chevron, for the next item and between the parts of a breadcrumb.
    Right,
    /// A right arrow, for continuing to the next lesson step or lesson.
    Arrow,
    /// A warning triangle.
    Warn,
    /// Two parallel lines, for an in-sync follower or an eligible leader replica.
    Link,
    /// Two broken lines, for an out-of-sync replica or a faulty network link.
    BrokenLink,
    /// A network link.
    BothWays,
    /// A magnifying glass, for opening a command's trace.
    Inspect,
    /// A folder.
    Folder,
    /// Download.
    Download,
    /// A flag, for an unsolved challenge.
    Flag,
    /// An eye, which links a lesson's sentence to the diagram element or output line that it describes. It also marks a
    /// revealed solution.
    Eye,
    /// Three lines, for the main menu.
    Menu,
    /// Three dots, for a menu of further actions.
    More,
    /// Connected boxes, for the cluster diagram.
    Diagram,
    /// A clock, for the timeline.
    Clock,
    /// A square, for stopping a program.
    Stop,
    /// A circular arrow, for replaying, undoing, restarting or rebalancing.
    Replay,
    /// Building blocks, for a challenge in which the learner builds something.
    Blocks,
    /// A bell, for a monitoring alert.
    Bell,
    /// A light bulb, for hints.
    Bulb,
    /// A book, for a link to a lesson.
    Book,
    /// A pulse line, for an incident's monitoring dashboard.
    Pulse,
    /// A table, for the web console.
    Table,
    /// An exclamation mark, for an incident whose fix harmed an application.
    Exclamation,
}

impl Glyph {
    /// Its SVG path data.
    fn path(self) -> &'static str {
        match self {
            Self::Play => "M5 3.5v9l7-4.5z",
            Self::Pause => "M5 3.5v9M11 3.5v9",
            Self::Step => "M4 3.5v9l6-4.5zM12 3.5v9",
            Self::Next => "M2.5 4v8L8 8zM8 4v8l5.5-4zM13.5 4v8",
            Self::Maximize => "M6 2.5H2.5V6M10 2.5h3.5V6M6 13.5H2.5V10M10 13.5h3.5V10",
            Self::Restore => "M2.5 6H6V2.5M13.5 6H10V2.5M2.5 10H6v3.5M13.5 10H10v3.5",
            Self::Share => "M3 9v4.5h10V9M8 10.5v-8M5 5.5l3-3 3 3",
            Self::Plus => "M8 3v10M3 8h10",
            Self::Close => "M4 4l8 8M12 4l-8 8",
            Self::Copy => "M6 5.5h7v8H6zM10 5.5v-3H3v8h3",
            Self::Bolt => "M9 1.5L3.5 9H8l-1 5.5L12.5 7H8z",
            Self::Crown => "M2.5 12.5h11l1-8-3.5 3L8 3 5 7.5l-3.5-3z",
            Self::Search => "M11.5 7a4.5 4.5 0 1 1-9 0 4.5 4.5 0 0 1 9 0M10.5 10.5 14 14",
            Self::Gear => "M3 4.5h10M3 8h10M3 11.5h10M6 3v3M10.5 6.5v3M5 10v3",
            Self::Check => "M3 8.5l3.5 3.5L13 4.5",
            Self::Ring => "M8 3a5 5 0 1 0 .01 0z",
            Self::Half => "M8 3a5 5 0 1 0 .01 0zM8 3v10M8 5.5h2.5M8 8h4.5M8 10.5h2.5",
            Self::Down => "M4 6l4 4 4-4",
            Self::Left => "M10 3.5L5.5 8l4.5 4.5",
            Self::Right => "M6 3.5L10.5 8 6 12.5",
            Self::Arrow => "M3 8h10M9 4l4 4-4 4",
            Self::Warn => "M8 2L1.5 13.5h13zM8 6.5v3.5M8 11.5v.5",
            Self::Link => "M3 5h10M3 11h10",
            Self::Inspect => "M7 2.5a4.5 4.5 0 1 0 .01 0zM10.3 10.3l3.7 3.7",
            Self::Folder => "M2 3.5h4l1.5 2H14v7H2z",
            Self::Download => "M3 13.5h10M8 2.5v8M5 7.5l3 3 3-3",
            Self::Flag => "M3 14V2.5h10l-2.5 3.25L13 9H3",
            Self::Eye => "M1.5 8C4 3 12 3 14.5 8 12 13 4 13 1.5 8zM8 6.5a1.5 1.5 0 1 0 .01 0z",
            Self::Menu => "M2.5 4h11M2.5 8h11M2.5 12h11",
            Self::More => "M3 8h.5M7.75 8h.5M12.5 8h.5",
            Self::Diagram => "M6 2h4v3.5H6zM1.5 10.5h4V14h-4zM10.5 10.5h4V14h-4zM8 5.5V8M3.5 10.5V8h9v2.5",
            Self::Clock => "M8 2a6 6 0 1 0 .01 0zM8 4.5V8l2.5 1.5",
            Self::Stop => "M4.5 4.5h7v7h-7z",
            Self::Replay => "M2.5 2.5V6H6M2.8 6A5.5 5.5 0 1 1 2.6 9",
            Self::Blocks => "M2 9h5v5H2zM9 9h5v5H9zM5.5 2h5v5h-5z",
            Self::Bell => "M2.5 11.5h11L12 9V6a4 4 0 0 0-8 0v3zM6.5 14h3",
            Self::Bulb => "M6 11c0-2-2-2.4-2-5a4 4 0 0 1 8 0c0 2.6-2 3-2 5zM6.5 14h3",
            Self::Book => "M8 4C6.5 2.8 4 2.8 2 3v9.5c2-.2 4.5-.2 6 1 1.5-1.2 4-1.2 6-1V3c-2-.2-4.5-.2-6 1v9.5",
            Self::Pulse => "M1.5 9h3l2-5.5 3 9 2-3.5h3",
            Self::Table => "M2 2.5h12v11H2zM2 6h12M6 6v7.5",
            Self::Exclamation => "M8 3v6M8 12.6v.1",
            Self::BothWays => "M2 5h12l-3-3M14 11H2l3 3",
            Self::BrokenLink => "M3 5h3M10 5h3M3 11h3M10 11h3M9 3L7 13",
        }
    }

    /// Whether it is filled rather than outlined.
    fn is_solid(self) -> bool {
        matches!(self, Self::Play | Self::Stop | Self::Crown | Self::Bolt)
    }
}

impl From<Glyph> for Html {
    fn from(glyph: Glyph) -> Self {
        let fill = if glyph.is_solid() { "currentColor" } else { "none" };
        html! {
            <svg class="icon" viewBox="0 0 16 16" width="16" height="16" aria-hidden="true" focusable="false">
                <path d={glyph.path()} {fill} stroke="currentColor" stroke-width="1.5" stroke-linejoin="round"
                    stroke-linecap="round" />
            </svg>
        }
    }
}

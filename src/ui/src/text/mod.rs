//! Every word of the page, in English. Serves all components; invariant: no component holds a word of its own, so that another
//! language is another module of this shape.

pub mod cluster;
pub mod events;
pub mod guess;
pub mod holds;
pub mod labs;
pub mod ledger;
pub mod moments;
pub mod outside;
pub mod pause;
pub mod plot;
pub mod producer;
pub mod refusal;
pub mod safe;
pub mod share;
pub mod shares;
pub mod stage;
pub mod steps;
pub mod table;
pub mod twin;
pub mod why;
pub mod xray;

use crate::state::{layout::Pane, progress::Standing};
use ottla_view::{ClientKind, EventLine, Flight, LAPTOP, NodeState};

/// The page's name.
pub const NAME: &str = "Ottla";
/// The page's name in the browser's tabs.
pub fn page_title(lesson: &str) -> String {
    format!("{lesson} \u{2013} Ottla, a Kafka cluster in a browser tab")
}

/// Skips to the terminals.
pub const SKIP: &str = "Skip to the terminals";
/// Closes a window.
pub const CLOSE: &str = "Close";
/// Settings.
pub const SETTINGS: &str = "Settings";
/// Help.
pub const HELP: &str = "Help";
/// The lessons.
pub const LESSONS: &str = "Lessons";
/// Before the count of lessons that are done, spoken.
pub const LESSONS_DONE: &str = "; lessons done: ";
/// The lab without a lesson.
pub const SANDBOX: &str = "Sandbox";
/// What the sandbox is.
pub const SANDBOX_ABOUT: &str = "a cluster to do as you like";
/// The head over the sandbox.
pub const NO_LESSON: &str = "Without a lesson";
/// The switch between panes.
pub const PANES: &str = "Panes";
/// The run controls.
pub const TIME: &str = "Time";
/// Time runs.
pub const PLAY: &str = "Let time run";
/// Time stands.
pub const PAUSE: &str = "Pause time";
/// One event.
pub const STEP: &str = "One event";
/// On to something interesting.
pub const NEXT: &str = "On to the next interesting event";
/// The speed.
pub const SPEED: &str = "Speed of time";
/// Time stands.
pub const PAUSED: &str = "paused";
/// The strip at the bottom.
pub const TIMELINE: &str = "Timeline";
/// The clock.
pub const RUN_DATE: &str = "The clock of the cluster, as its logs have it (UTC)";
/// The list of events.
pub const EVENTS: &str = "Events";
/// Nothing has happened.
pub const NO_EVENTS: &str = "Nothing has happened yet.";
/// Before the text of an interesting event.
pub const INTERESTING_MARK: &str = "\u{25c6} ";
/// The bar beside the lesson.
pub const RESIZE_LESSON: &str = "Width of the lesson";
/// The bar above the terminals.
pub const RESIZE_TERMINALS: &str = "Height of the terminals";

/// A pane's name.
pub fn pane(pane: Pane) -> &'static str {
    match pane {
        Pane::Lesson => "Lesson",
        Pane::Cluster => "Cluster",
        Pane::Terminals => "Terminals",
    }
}

/// The button that makes a pane fill the screen.
pub fn fill(pane: Pane) -> &'static str {
    match pane {
        Pane::Lesson => "Fill the screen with the lesson",
        Pane::Cluster => "Fill the screen with the cluster",
        Pane::Terminals => "Fill the screen with the terminals",
    }
}

/// The button that ends it.
pub fn unfill(_: Pane) -> &'static str {
    "Show all panes"
}

/// So many of so many.
pub fn of(done: usize, total: usize) -> String {
    format!("{done}/{total}")
}

/// How long a lesson takes.
pub fn minutes(minutes: u32) -> String {
    if minutes == 1 { "1 minute".to_owned() } else { format!("{minutes} minutes") }
}

/// How a lesson stands.
pub fn standing(standing: Standing) -> &'static str {
    match standing {
        Standing::New => "",
        Standing::Begun => " (begun)",
        Standing::Done => " (done)",
    }
}

/// A speed, given in thousandths of real time.
pub fn speed(thousandths: u32) -> String {
    let (whole, rest) = (thousandths / 1_000, thousandths % 1_000);
    let rest = format!("{rest:03}");
    let rest = rest.trim_end_matches('0');
    if rest.is_empty() { format!("{whole}\u{d7}") } else { format!("{whole}.{rest}\u{d7}") }
}

/// A node's name. Controllers have ids from 11 on, ZooKeeper servers from 21 on.
pub fn node_name(id: i32) -> String {
    match id {
        LAPTOP => "laptop".to_owned(),
        11..=20 => format!("controller {id}"),
        21..=30 => format!("ZooKeeper {id}"),
        _ => format!("broker {id}"),
    }
}

/// The name of a link's end: between hosts 0 is the laptop.
pub fn host_name(id: i32) -> String {
    node_name(if id == 0 { LAPTOP } else { id })
}

/// An event with its place.
pub fn event(event: &EventLine) -> String {
    event.node.map_or_else(|| event.text.clone(), |node| format!("{}: {}", node_name(node), event.text))
}

/// How a node is.
pub fn node_state(state: NodeState) -> &'static str {
    match state {
        NodeState::Running => "running",
        NodeState::Paused => "paused",
        NodeState::Stopping => "stopping",
        NodeState::Down => "down",
        NodeState::NoPower => "no power",
    }
}

/// What kind of client a program is.
pub fn client_kind(kind: ClientKind) -> &'static str {
    match kind {
        ClientKind::Producer => "Producer",
        ClientKind::Consumer => "Consumer",
        ClientKind::Processor => "Processor",
        ClientKind::Admin => "Admin",
    }
}

/// A frame's name.
pub fn frame_name(flight: &Flight) -> String {
    format!("{} {}", flight.api, if flight.is_response { "response" } else { "request" })
}

/// How much slower a link is.
pub fn slower_by(extra_ms: u64) -> String {
    format!("{extra_ms} ms slower")
}

/// How much a link loses.
pub fn loses(percent: u8) -> String {
    format!("loses {percent} %")
}

/// A stretch of time in its largest whole unit.
pub fn short_time(ms: u64) -> String {
    match ms {
        ms if ms >= 3_600_000 && ms.is_multiple_of(3_600_000) => format!("{} h", ms / 3_600_000),
        ms if ms >= 1000 && ms.is_multiple_of(1000) => format!("{} s", ms / 1000),
        ms => format!("{ms} ms"),
    }
}

/// How a link is that is not as it should be.
pub fn link_words(link: &ottla_view::LinkRow) -> String {
    let slow = (link.extra_ms > 0).then(|| slower_by(link.extra_ms));
    let lossy = (link.lossy_percent > 0).then(|| loses(link.lossy_percent));
    let cut = link.cut.then(|| "cut".to_owned());
    [cut, slow, lossy].into_iter().flatten().collect::<Vec<_>>().join(", ")
}

/// The clipboard.
pub mod copy {
    /// The text is there.
    pub const COPIED: &str = "Copied";
    /// It is not.
    pub const REFUSED: &str = "Not copied: the browser refuses. Select the text instead";
}

/// Notices.
pub mod notice {
    /// Sends a notice away.
    pub const DISMISS: &str = "Dismiss";
    /// The run as a file.
    pub const DOWNLOAD: &str = "Download the run";
    /// Takes the kept lab.
    pub const TAKE_OVER: &str = "Take over here";
    /// Saves the run that failed.
    pub const SAVE_CRASH: &str = "Download the run that failed";
    /// The storage is full.
    pub const STORAGE_FULL: &str =
        "The browser's storage is full: the lab goes on, but what you do from now on is not kept.";
    /// A second tab.
    pub const SECOND_TAB: &str =
        "Your kept lab is open in another tab; this one runs a lab of its own, which is gone when you close it.";
    /// Another tab took it.
    pub const TAKEN_AWAY: &str =
        "Another tab has taken over your kept lab; this one runs a lab of its own, which is gone when you close it.";
    /// A file of another kind.
    pub const NOT_IMPORTED: &str = "That file holds no progress of Ottla; your progress is as it was.";
    /// The kept lab goes on.
    pub const RESTORED: &str = "The cluster has started from the disks it had when you left: as after a power cut, brokers check their logs and rejoin.";

    /// Nothing is kept.
    pub fn memory_only(why: &str) -> String {
        format!(
            "Nothing is kept in this browser ({}): the lab runs in memory and is gone when you close the page.",
            why.trim_end_matches('.')
        )
    }

    /// A recorded run plays.
    pub const RECORDED_RUN: &str = "A recorded run: press play to watch it from its beginning. What you do yourself ends the recording and goes on from there; nothing of it is kept.";
    /// A recorded run that came out otherwise.
    pub const ASTRAY: &str =
        "Another version of Ottla made this recording, and here it comes out otherwise than it did.";
    /// Back to one's own lab.
    pub const BACK: &str = "Back to my lab";

    /// A recorded run of another version.
    pub fn other_version(version: &str) -> String {
        format!("Version {version} of Ottla made this recording; here the run may go another way.")
    }

    /// A file is no run.
    pub fn damaged_run(why: &str) -> String {
        format!("That file can't be played: {}. The lab goes on as it was.", why.trim_end_matches('.'))
    }

    /// There is nothing to take to a real cluster.
    pub fn not_exported(why: &str) -> String {
        format!("The lab can't be taken to a real cluster: {}.", why.trim_end_matches('.'))
    }

    /// What Safari does.
    pub const FORGETS_SOON: &str = "This browser deletes what a page keeps after seven days without a visit. What you want to have longer can be saved as a file.";
    /// The site has a newer build.
    pub const NEWER: &str = "A newer version is ready. Your lab is kept; brokers start again as after a power cut.";
    /// Takes it.
    pub const RELOAD: &str = "Reload";
    /// What was done in the past.
    pub const SECOND_RUN: &str = "What you did began a second run. The first one is kept.";
    /// Back to it.
    pub const FIRST_RUN: &str = "Back to the first";
    /// A solution was shown.
    pub const SHOWN: &str = "This is how it goes, shown in a run of its own. Yours is as you left it.";
    /// Back to it.
    pub const OWN_RUN: &str = "Back to mine";
    /// The browser keeps things again.
    pub const KEEPS_AGAIN: &str = "The browser keeps your lab again.";
    /// Where the kept labs stand.
    pub const KEPT_LABS: &str = "Show kept labs";

    /// The kept lab is damaged.
    pub fn damaged(why: &str) -> String {
        format!(
            "The kept lab could not be opened: {}. It was set aside, not deleted, and a fresh one runs instead.",
            why.trim_end_matches('.')
        )
    }

    /// A file is no lab.
    pub fn damaged_file(why: &str) -> String {
        format!("That file can't be opened: {}. The lab goes on as it was.", why.trim_end_matches('.'))
    }

    /// The engine died and was started again.
    pub fn died(words: &str) -> String {
        format!("The engine failed and was started again with what was kept. Its last words: {}", short(words))
    }

    /// The address names no lesson.
    pub fn no_lesson(id: &str) -> String {
        format!("There is no lesson named \u{201c}{id}\u{201d}; this is the first one.")
    }

    /// Words in one line, cut.
    pub fn short(words: &str) -> String {
        let line = words.split_whitespace().collect::<Vec<_>>().join(" ");
        let cut: String = line.chars().take(200).collect();
        if cut.len() < line.len() { format!("{cut}\u{2026}") } else { cut }
    }
}

/// Settings.
pub mod settings {
    /// Light or dark.
    pub const THEME: &str = "Theme";
    /// As the system.
    pub const SYSTEM: &str = "As the system";
    /// Light.
    pub const LIGHT: &str = "Light";
    /// Dark.
    pub const DARK: &str = "Dark";
    /// The keyboard.
    pub const KEYBOARD: &str = "Keyboard";
    /// Single keys.
    pub const KEYS: &str = "After Escape, single keys do something (they stand in the help)";
    /// Progress.
    pub const PROGRESS: &str = "Progress";
    /// Where it is kept.
    pub const PROGRESS_ABOUT: &str = "It is kept in this browser and nowhere else. Take it along as a file.";
    /// Writes the file.
    pub const EXPORT: &str = "Export progress";
    /// Reads the file.
    pub const IMPORT: &str = "Import progress";
    /// The lab.
    pub const LAB: &str = "Lab";
    /// What can be done with it.
    pub const LAB_ABOUT: &str =
        "A run is data: it can be downloaded and played again. A fresh lab begins with empty disks.";
    /// The run as a file.
    pub const DOWNLOAD: &str = "Download the run";
    /// Plays a run again.
    pub const PLAY_RUN: &str = "Play a run\u{2026}";
    /// Real Kafka.
    pub const REAL: &str = "A real cluster";
    /// What it can take over.
    pub const REAL_ABOUT: &str = "The same brokers, topics, records and committed offsets, as a folder for Docker or for any Kafka cluster. Its README.txt says how.";
    /// The lab for a real cluster.
    pub const TAKE_ALONG: &str = "Take the lab to real Kafka";
    /// Throws the lab away.
    pub const RESET: &str = "Start a fresh lab";
    /// Asks once more.
    pub const RESET_SURE: &str = "Throw this lab away?";
}

/// Help.
pub mod help {
    /// What this is.
    pub const ABOUT: &[&str] = &[
        "The brokers, controllers and tools on this page are real state machines that speak Kafka's protocol to each other, on a \
         network, a clock and disks that are made up. Nothing leaves your browser.",
        "Type commands in a terminal, or press the button beside a command of the lesson. Break things: a click on the number of a broker, above \
         the picture, shows what can go wrong with it.",
    ];
    /// Keys of the page.
    pub const PAGE: &str = "Keys of the page";
    /// When they work.
    pub const PAGE_ABOUT: &str = "Letters go to the terminal in front, wherever the focus is. Press Escape, and they are the page's keys until \
        you use a terminal again; where no terminal is on the screen they always are. They can be switched off in the settings.";
    /// They work now.
    pub const PAGE_KEYS_NOW: &str = "Keys of the page:";
    /// The keys, in a word each.
    pub const SHORT_KEYS: &[(&str, &str)] = &[
        ("p", "play, pause"),
        (".", "one event"),
        ("n", "next of interest"),
        ("t", "tables"),
        ("h", "timeline"),
        ("w", "why?"),
        ("d", "do it differently"),
        ("l", "lessons"),
        ("1 2 3", "panes"),
        ("?", "help"),
        ("Escape", "back to typing"),
    ];
    /// The keys.
    pub const PAGE_KEYS: &[(&str, &str)] = &[
        ("?", "This help"),
        ("p", "Let time run, or pause it"),
        (".", "One event"),
        ("n", "On to the next interesting event"),
        ("t", "The cluster as tables, or as a picture"),
        ("h", "The timeline (history) with all its rows, and other runs of the lab"),
        ("w", "Why? The causes of the first thing in sight that went wrong"),
        ("d", "The run once more with one thing different, beside the first"),
        ("l", "The lessons"),
        ("1 2 3", "To the lesson, the cluster, the terminals"),
        (
            "\u{2190} \u{2192}",
            "With the line at the bottom focused: to the event before, and to the next one; Home begins, End is now",
        ),
        (
            "Escape",
            "Close the timeline, leave the past, show all panes again; after that, letters are keys of the page, or text again",
        ),
    ];
    /// Keys of the terminals.
    pub const TERMINAL: &str = "Keys of a terminal";
    /// The keys.
    pub const TERMINAL_KEYS: &[(&str, &str)] = &[
        ("Enter", "Sends the line"),
        ("Up, Down", "Lines typed before"),
        ("Ctrl-R", "Looks for a line typed before that holds these letters"),
        ("Tab", "Completes commands, options, topics, groups, brokers, files"),
        ("Escape, Tab", "Leaves the terminal"),
        ("Escape, Escape", "Back to the lesson, to the command you came from"),
        ("Ctrl-C", "Interrupts the program, or a command that is being typed (copies, if text is selected)"),
        ("Ctrl-Z", "Stops the program (fg and bg let it go on); at an empty prompt it takes back what was done last"),
        ("Ctrl-D", "Ends the input"),
        ("Ctrl-L", "Clears the screen"),
        ("Ctrl-U", "Clears the line"),
        ("Ctrl-W", "Deletes a word, where the browser does not close the tab: it asks first while a program runs"),
        ("Page Up, Page Down", "Scrolls"),
        (super::pause::KEY, "Lets time run, or pauses it"),
    ];
    /// The references of tools.
    pub const TOOLS: &str = "Kafka's tools";
    /// Where else they are.
    pub const TOOLS_ABOUT: &str = "All options, with examples. In a terminal, man and a tool's name shows the same.";
    /// Signs of the picture.
    pub const PICTURE: &str = "Signs of the picture";
    /// The signs.
    pub const SIGNS: &[&str] = &[
        "A filled box is a record: its key, and the first thing that it says. Its colour is its key, grey has none; its offset stands below.",
        "A square with a number is a broker: filled it leads, outlined it is in sync, dashed it is not, struck out it is down.",
        "A flag with a letter is a reader, and the place where it goes on. \u{21bb} is where its group goes on after a restart. On a record \
         the letter says who has that job, or did it.",
        "\u{2713} says that the writer was told. A dashed amber record is not for readers yet; a hatched one stands on a disk and does not count.",
        "A click on anything opens all that is known of it. There HW is the high watermark, end the log end offset, and e1, e2, \u{2026} stand \
         where records of another leader epoch begin.",
    ];
}

/// The editor of the lab's files.
pub mod editor {
    /// Its title.
    pub fn title(file: &str) -> String {
        format!("Edit {file}")
    }
    /// What is edited, for those who can't see it.
    pub fn text(file: &str) -> String {
        format!("Text of {file}")
    }
    /// How to leave.
    pub const HINT: &str = "Ctrl-S keeps the text and closes; Escape closes.";
    /// There are changes.
    pub const WARNING: &str = "Your changes are not kept yet. Close once more to drop them, or press Ctrl-S.";
    /// Writes the file.
    pub const KEEP: &str = "Keep and close";
    /// Leaves the file as it was.
    pub const DROP: &str = "Close";
}

/// The reference of a tool.
pub mod tool {
    /// How it is called.
    pub const SYNOPSIS: &str = "Synopsis";
    /// Examples.
    pub const EXAMPLES: &str = "Examples";
    /// Its options.
    pub const OPTIONS: &str = "Options";
    /// Tools near it.
    pub const SEE: &str = "See also";
    /// Nothing goes without it.
    pub const REQUIRED: &str = "required";
    /// The options of a command.
    pub fn options_of(command: &str) -> String {
        format!("Options of {command}")
    }
    /// A default.
    pub fn default(value: &str) -> String {
        format!("Default: {value}")
    }
}

/// The terminals.
pub mod terminal {
    /// The terminals to choose from.
    pub const CHOOSE: &str = "Terminals to choose from";
    /// One more.
    pub const OPEN: &str = "Open a terminal";
    /// Interrupts.
    pub const CTRL_C: &str = "Ctrl-C";
    /// Ends the input.
    pub const CTRL_D: &str = "Ctrl-D";
    /// Clears the screen.
    pub const CLEAR: &str = "Clear";
    /// A line of error output.
    pub const STDERR: &str = "Error output";
    /// Before a line of error output, spoken.
    pub const STDERR_SPOKEN: &str = "error output: ";
    /// How to leave.
    pub const INPUT_HINT: &str = "Escape, then Tab leaves the terminal; Escape twice leads back to the lesson";
    /// Behind a line that waits.
    pub const WAITS: &str = "waits";
    /// Over lines that were typed before there was a lab.
    pub const WAITS_FOR_LAB: &str =
        "The cluster is starting. What you type waits, and runs in this order (Ctrl-C drops it):";
    /// The same while no engine runs.
    pub const WAITS_FOR_ENGINE: &str = "The engine has stopped. What you type waits until it is started again:";
    /// A command that waits for the end of a program.
    pub const OFFER: &str = "This terminal is busy";
    /// Before the command that runs.
    pub const RUNS_HERE: &str = "Running here: ";
    /// Before the command that waits.
    pub const WAITS_FOR_END: &str = "Waits for its end: ";
    /// Ends the program.
    pub const END_IT: &str = "End it (Ctrl-C)";
    /// The command does not run.
    pub const DO_NOT_RUN: &str = "Don't run";
    /// The command runs in another terminal; `index` counts from 0.
    pub fn run_in(index: usize) -> String {
        format!("Run in terminal {}", index + 1)
    }

    /// A line that was typed for a lab that is gone.
    pub fn not_run(line: &str) -> String {
        format!("[ottla] Not run, since its lab is gone: {line}\n")
    }
    /// Words to tap.
    pub const TAPS: &str = "Words to add";
    /// Sends the line.
    pub const ENTER: &str = "Enter \u{21b5}";

    /// A terminal's name; `index` counts from 0.
    pub fn name(index: usize) -> String {
        format!("Terminal {}", index + 1)
    }

    /// Its input's name.
    pub fn input(index: usize) -> String {
        format!("Terminal {} input", index + 1)
    }

    /// Its output's name.
    pub fn output(index: usize) -> String {
        format!("Terminal {} output", index + 1)
    }
}

/// Lessons.
pub mod lesson {
    /// What differs in production.
    pub const PRODUCTION: &str = "In production";
    /// What was said to mistakes.
    pub const SAID: &str = "About what you did";
    /// Instead of a text that can't be had.
    pub const NO_TEXT: &str = "The text of this lesson did not arrive.";
    /// What may help then.
    pub const LOAD_AGAIN: &str = "Load the page again";
    /// A command.
    pub const COMMAND: &str = "Command";
    /// Into the clipboard.
    pub const COPY: &str = "Copy the command";
    /// Before a question.
    pub const PREDICT: &str = "Predict";
    /// The answer was right.
    pub const RIGHT: &str = "As you said.";
    /// The answer was wrong.
    pub const WRONG: &str = "It is otherwise.";
    /// The right answer.
    pub const THE_ANSWER: &str = "the answer";
    /// What was chosen.
    pub const YOUR_ANSWER: &str = "your answer";
    /// The checklist.
    pub const GOALS: &str = "Goals";
    /// Before a goal that was reached, spoken.
    pub const DONE: &str = "done: ";
    /// Before one that was not, spoken.
    pub const OPEN: &str = "open: ";
    /// Hints.
    pub const HINTS: &str = "Hints";
    /// The engine has not said them yet.
    pub const NO_GOALS_YET: &str = "They appear when the cluster runs.";
    /// Commands to begin with: terminal, command.
    pub const SANDBOX_COMMANDS: &[(u32, &str)] = &[
        (
            0,
            "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders --partitions 3 --replication-factor 3",
        ),
        (1, "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --from-beginning"),
        (0, "kafka-console-producer.sh --bootstrap-server localhost:9092 --topic orders"),
    ];

    /// Another cluster for the sandbox.
    pub const MAKE: &str = "Make another cluster";
    /// Makes it.
    pub const MAKE_IT: &str = "Make it";
    /// What becomes of the one that runs.
    pub const MAKE_ABOUT: &str =
        "It takes the place of this one. With the same seed and the same commands everything happens again as it did.";
    /// Which Kafka.
    pub const VERSION: &str = "Kafka";
    /// The versions there are, newest first.
    pub const VERSIONS: [(&str, &str); 3] = [("", "4.3"), ("3.9", "3.9 with ZooKeeper"), ("2.8", "2.8 with ZooKeeper")];
    /// How many brokers.
    pub const BROKERS: &str = "Brokers";
    /// How many controllers.
    pub const CONTROLLERS: &str = "Controllers";
    /// The seed of chance.
    pub const SEED: &str = "Seed";

    /// Runs a command; `terminal` counts from 0.
    pub fn run(command: &str, terminal: u32) -> String {
        format!("Run in terminal {}: {command}", terminal + 1)
    }

    /// Where it runs; `terminal` counts from 0.
    pub fn run_title(terminal: u32) -> String {
        format!("Run in terminal {}", terminal + 1)
    }

    /// What is still missing.
    pub fn missing(what: &str) -> String {
        format!("Not yet: {what}")
    }

    /// Asks for a hint; so many were given.
    pub fn hint(given: usize) -> &'static str {
        match given {
            0 => "Give me a hint",
            1 => "What does the command look like?",
            _ => "Tell me the command",
        }
    }

    /// How many goals are reached.
    pub fn goal_count(done: usize, total: usize) -> String {
        format!("{GOALS} {done}/{total}")
    }

    /// Which goals are reached, spoken.
    pub fn reached(goals: &str) -> String {
        format!("Reached: {goals}")
    }
}

/// Faults.
pub mod faults {
    use super::{host_name, node_name};
    use crate::model::faults::LinkState;
    use ottla_view::{HostFaults, NodeAction};

    /// The menu's button.
    pub const FAULTS: &str = "Faults";
    /// The links.
    pub const LINKS: &str = "Links to";
    /// Cuts both directions.
    pub const CUT: &str = "Cut";
    /// Cuts one direction.
    pub const CUT_OUT: &str = "One way";
    /// Slows.
    pub const SLOW: &str = "Slow";
    /// Loses segments.
    pub const LOSSY: &str = "Lossy";
    /// Heals.
    pub const HEAL: &str = "Heal";
    /// Ends every fault.
    pub const HEAL_ALL: &str = "Mend everything";
    /// A node's disk.
    pub const DISK: &str = "Disk";
    /// What can go wrong with it, in the order of the model.
    pub const DISK_FAULTS: [&str; 3] = ["Slow (+200 ms)", "Full", "Failing"];
    /// A node's clock.
    pub const CLOCK: &str = "Clock";
    /// How far it can be off, in the order of the model.
    pub const CLOCK_FAULTS: [&str; 4] = ["\u{2212}1 h", "\u{2212}5 s", "+5 s", "+1 h"];

    /// What is wrong with a host, apart from its process.
    pub fn host_notes(host: HostFaults) -> Vec<String> {
        let slow = (host.disk_extra_ms > 0).then(|| format!("disk {}", super::slower_by(host.disk_extra_ms)));
        let full = host.disk_full.then(|| "disk full".to_owned());
        let failing = host.disk_failing.then(|| "disk failing".to_owned());
        let skew = host.clock_skew_ms;
        let way = if skew > 0 { "ahead" } else { "behind" };
        let clock = (skew != 0).then(|| format!("clock {} {way}", super::short_time(skew.unsigned_abs())));
        [slow, full, failing, clock].into_iter().flatten().collect()
    }

    /// The menu's name.
    pub fn menu(node: i32) -> String {
        format!("Faults of {}", node_name(node))
    }

    /// What a button does to a node.
    pub fn action(action: NodeAction) -> &'static str {
        match action {
            NodeAction::Kill => "Kill (kill -9)",
            NodeAction::Stop => "Stop",
            NodeAction::Pause => "Pause",
            NodeAction::Resume => "Resume",
            NodeAction::Start => "Start",
            NodeAction::PowerCut => "Cut power",
            NodeAction::SlowDisk(_) => "Slow disk",
            NodeAction::FullDisk => "Full disk",
            NodeAction::FailDisk => "Failing disk",
            NodeAction::HealDisk => "Heal the disk",
            NodeAction::SkewClock(_) => "Skew the clock",
        }
    }

    /// What that means for the node.
    pub fn does(action: NodeAction) -> &'static str {
        match action {
            NodeAction::Kill => "gone at once, its disk stays",
            NodeAction::Stop => "hands over first",
            NodeAction::Pause => "stands still, but lives",
            NodeAction::Resume => "as if nothing had been",
            NodeAction::Start => "with the disk it had",
            NodeAction::PowerCut => "what was not on disk is gone",
            _ => "",
        }
    }

    /// The links to a node.
    pub fn link(other: i32) -> String {
        format!("Links to {}", host_name(other))
    }

    /// A button for links, in full.
    pub fn link_label(what: &str, node: i32, other: i32) -> String {
        format!("{what}: {} to {}", host_name(node), host_name(other))
    }

    /// How links are.
    pub fn link_state(state: LinkState) -> String {
        match (state.cut_out, state.cut_in, state.extra_ms) {
            (true, true, _) => "cut".to_owned(),
            (true, false, _) => "cut outward".to_owned(),
            (false, true, _) => "cut inward".to_owned(),
            (false, false, extra) => {
                let slow = (extra > 0).then(|| super::slower_by(extra));
                let lossy = (state.lossy_percent > 0).then(|| super::loses(state.lossy_percent));
                let all: Vec<String> = [slow, lossy].into_iter().flatten().collect();
                if all.is_empty() { "whole".to_owned() } else { all.join(", ") }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn speeds() {
        let table = [(100, "0.1×"), (250, "0.25×"), (1_000, "1×"), (1_000_000, "1000×"), (0, "0×")];
        for (thousandths, text) in table {
            assert_eq!(speed(thousandths), text);
        }
    }

    #[test]
    fn last_words_are_cut() {
        assert!(notice::died("one\ntwo").ends_with("one two"));
        assert!(notice::died(&"é".repeat(300)).ends_with('…'));
    }
}

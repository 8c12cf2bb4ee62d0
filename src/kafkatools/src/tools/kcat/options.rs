//! kcat's command line. Serves its modes; invariant: options count in the order in which they stand, and what is missing is said in the order
//! in which kcat looks for it.

use super::{
    addresses::{Servers, leading},
    format::check,
    properties::long,
    settings::Settings,
    table::letters,
    unpack::Unpacking,
};
use ottla_client::TopicPartition;
use ottla_command::getopt::Args;
use std::collections::BTreeMap;

/// What kcat does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mode {
    /// `-P`.
    Produce,
    /// `-C`.
    Consume,
    /// `-G`, with the group.
    Group(String),
    /// `-L`.
    List,
    /// `-Q`.
    Query,
}

/// Where a consumer begins (`-o`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StartOffset {
    /// At the first record.
    Beginning,
    /// At the end.
    End,
    /// Where a group left off.
    Stored,
    /// At this offset.
    At(i64),
    /// So many records before the end.
    Back(i64),
    /// At the first record at or after this time, in milliseconds since 1970.
    Time(i64),
}

/// The options.
#[derive(Clone, Debug)]
pub struct Options {
    /// What to do.
    pub mode: Mode,
    /// The brokers to begin with.
    pub servers: Servers,
    /// `-t`.
    pub topic: Option<String>,
    /// `-t` behind `-Q`, each.
    pub queries: Vec<(TopicPartition, i64)>,
    /// `-p`.
    pub partition: Option<i32>,
    /// `-o`.
    pub from: StartOffset,
    /// Whether `-o` was given. Without it, a group member resumes from its committed offsets.
    pub has_offset: bool,
    /// `-o e@…`: ends at the first record at or after this time.
    pub until_ms: Option<i64>,
    /// `-c`.
    pub count: Option<u64>,
    /// `-e`.
    pub exits_at_end: bool,
    /// `-q`.
    pub quiet: bool,
    /// `-J`.
    pub json: bool,
    /// `-u`: standard output is not buffered.
    pub unbuffered: bool,
    /// `-f`.
    pub format: Option<String>,
    /// `-D`.
    pub delimiter: Vec<u8>,
    /// `-K`.
    pub key_delimiter: Option<Vec<u8>>,
    /// `-k`.
    pub key: Option<Vec<u8>>,
    /// `-H`, each.
    pub headers: Vec<(String, Option<Vec<u8>>)>,
    /// `-Z`.
    pub nulls: bool,
    /// `-T`.
    pub tee: bool,
    /// `-l`.
    pub by_lines: bool,
    /// `-m`, in milliseconds.
    pub timeout_ms: u64,
    /// `-X` and `-F`, each.
    pub settings: Settings,
    /// `-s`.
    pub unpacking: Unpacking,
    /// `-E`.
    pub goes_on: bool,
    /// How much it tells: 1, less with `-q` and more with each `-v`.
    pub verbosity: u32,
    /// Files, or a group's topics.
    pub operands: Vec<String>,
}

/// Why it ends before it begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The message and the usage.
    Usage(&'static str),
    /// One line.
    Line(String),
    /// `-V`.
    Version,
    /// `-h`.
    Help,
    /// What `-X list` and `-X dump` print.
    Shown(String),
    /// `-U`: kcat's own tests went well.
    Tested,
}

const TIMEOUT_S: u64 = 5;

/// What `-V` says.
pub const VERSION: &str = "\
kcat - Apache Kafka producer and consumer tool
https://github.com/edenhill/kcat
Copyright (c) 2014-2021, Magnus Edenhill
Version 1.7.1 (JSON, Transactions, IncrementalAssign, librdkafka 2.0.2 builtin.features=gzip,snappy,ssl,sasl,regex,lz4,sasl_gssapi,sasl_plain,sasl_scram,plugins,zstd,sasl_oauthbearer)
";

/// What `-h` says.
pub fn usage() -> String {
    format!("Usage: kcat <options> [file1 file2 .. | topic1 topic2 ..]]\n{VERSION}\n{OPTIONS}")
}

const OPTIONS: &str = "
General options:
Modes: -P produce, -C consume, -G <group-id> consume as a member of a group, -L list brokers and topics, -Q offsets by time
General: -b <brokers,..> -t <topic> -p <partition> -X property=value -m <seconds> -q -V -h
Producer: -K <delimiter> -k <key> -H <name=value> -D <delimiter> -Z (empty is null) -l (files by lines) -T (tee) -z <codec>
Consumer: -o beginning|end|<offset>|-<count>|s@<ms>|e@<ms> -c <count> -e (exit at the end) -f <format> -J (JSON) -K <delimiter> -Z
Format: %s payload, %S its length, %k key, %K its length, %T timestamp, %h headers, %t topic, %p partition, %o offset, \\n \\r \\t \\xNN";

/// Bytes of a delimiter: line ends, tabs and numbers may be written as in C.
///
/// # Errors
/// kcat's line for a number that is none.
pub fn unescape(text: &str) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let mut rest = text.as_bytes();
    while let Some((&first, after)) = rest.split_first() {
        let (byte, used) = match (first, after) {
            (b'\\', [b'n', ..]) => (b'\n', 1),
            (b'\\', [b't', ..]) => (b'\t', 1),
            (b'\\', [b'x', hex @ ..]) => {
                let digits = hex.iter().map_while(|digit| char::from(*digit).to_digit(16));
                let shown = || format!("% ERROR: Delimiter {} expects hex number", String::from_utf8_lossy(rest));
                let (count, sum) = digits.fold((0, 0_u32), |(n, sum), digit| (n + 1, sum.wrapping_mul(16) + digit));
                ((count > 0).then_some(sum as u8).ok_or_else(shown)?, count + 1)
            }
            _ => (first, 0),
        };
        bytes.push(byte);
        rest = &after[used..];
    }
    Ok(bytes)
}

/// A header of `-H`.
fn header(text: &str) -> Result<(String, Option<Vec<u8>>), Refusal> {
    match text.split_once('=') {
        None if !text.is_empty() => Ok((text.to_owned(), None)),
        Some((name, value)) if !name.is_empty() => Ok((name.to_owned(), Some(value.as_bytes().to_vec()))),
        _ => Err(Refusal::Line("% ERROR: Expected -H \"name=value..\" or -H \"name\"".to_owned())),
    }
}

/// A partition and a time.
fn query(text: &str) -> Result<(TopicPartition, i64), Refusal> {
    let mut parts = text.splitn(3, ':');
    let (topic, partition, time) = (parts.next(), parts.next().and_then(long), parts.next().and_then(long));
    let found = topic.zip(partition).zip(time);
    let expected = || Refusal::Line("% ERROR: -t: expected \"topic:partition:offset_or_timestamp\"".to_owned());
    let ((topic, partition), time) = found.ok_or_else(expected)?;
    Ok((TopicPartition::new(topic, partition as i32), time))
}

/// What kcat finds where it is started.
pub struct StartupContext<'a> {
    /// Whether a person types the input.
    pub is_terminal: bool,
    /// The variables it can see.
    pub variables: &'a BTreeMap<String, String>,
    /// Reads a file.
    pub file: &'a mut dyn FnMut(&str) -> Option<String>,
    /// What is told before anything else.
    pub notices: Vec<String>,
}

/// The options as far as they are read.
#[derive(Debug)]
struct PartialOptions {
    mode: Option<Mode>,
    topic: Option<String>,
    queries: Vec<(TopicPartition, i64)>,
    from: StartOffset,
    start_ms: Option<i64>,
    until_ms: Option<i64>,
    headers: Vec<(String, Option<Vec<u8>>)>,
    settings: Settings,
    unpacking: Unpacking,
    verbosity: u32,
    dumps: bool,
    /// Whether a file of settings was named, or none wanted.
    knows_file: bool,
}

impl PartialOptions {
    fn new() -> PartialOptions {
        PartialOptions {
            mode: None,
            topic: None,
            queries: Vec::new(),
            from: StartOffset::Beginning,
            start_ms: None,
            until_ms: None,
            headers: Vec::new(),
            settings: Settings::default(),
            unpacking: Unpacking::default(),
            verbosity: 1,
            dumps: false,
            knows_file: false,
        }
    }

    /// Takes the next option; those that only the last one of counts are left to [`Options::read`].
    fn take(&mut self, letter: char, value: &str, around: &mut StartupContext<'_>) -> Result<(), Refusal> {
        match letter {
            'P' => self.mode = Some(Mode::Produce),
            'C' => self.mode = Some(Mode::Consume),
            'L' => self.mode = Some(Mode::List),
            'Q' => self.mode = Some(Mode::Query),
            'G' => {
                self.settings.set("group.id", value).map_err(Refusal::Line)?;
                self.mode = Some(Mode::Group(value.to_owned()));
            }
            't' if self.mode == Some(Mode::Query) => self.queries.push(query(value)?),
            't' => self.topic = Some(value.to_owned()),
            'o' => self.place(value),
            'q' => self.verbosity = 0,
            'v' => self.verbosity += 1,
            'H' => self.headers.push(header(value)?),
            's' => self.unpacking.add(value).map_err(Refusal::Line)?,
            'z' => self.settings.set("compression.codec", value).map_err(Refusal::Line)?,
            'd' => self.settings.set("debug", value).map_err(Refusal::Line)?,
            'F' => {
                self.knows_file = true;
                if !["-", "none"].contains(&value) {
                    self.read_file(value, around)?;
                }
            }
            'X' if ["list", "help"].contains(&value) => return Err(Refusal::Shown(Settings::names())),
            'X' if value == "dump" => self.dumps = true,
            'X' => self.settings.read(value).map_err(Refusal::Line)?,
            'V' => return Err(Refusal::Version),
            'h' => return Err(Refusal::Help),
            'U' => return Err(Refusal::Tested),
            'r' => {
                let text = "% ERROR: This build of kcat lacks Avro/Schema-Registry support";
                return Err(Refusal::Line(text.to_owned()));
            }
            _ => {}
        }
        Ok(())
    }

    /// `-o`: where to begin, or when to end.
    fn place(&mut self, text: &str) {
        let time = |text: &str| Some(leading(text)).filter(|ms| *ms != 0);
        match text {
            "beginning" => self.from = StartOffset::Beginning,
            "end" => self.from = StartOffset::End,
            "stored" => self.from = StartOffset::Stored,
            _ if text.starts_with("s@") => self.start_ms = time(&text[2..]),
            _ if text.starts_with("e@") => self.until_ms = time(&text[2..]),
            _ => {
                self.from = match leading(text) {
                    back if back < 0 => StartOffset::Back(back.saturating_neg()),
                    offset => StartOffset::At(offset),
                }
            }
        }
    }

    /// Reads a file of settings, and says so.
    fn read_file(&mut self, path: &str, around: &mut StartupContext<'_>) -> Result<(), Refusal> {
        let missing = || Refusal::Line(format!("% ERROR: Failed to open {path}: No such file or directory"));
        let text = (around.file)(path).ok_or_else(missing)?;
        if self.verbosity > 0 {
            around.notices.push(format!("% Reading configuration from file {path}"));
        }
        self.read_lines(path, &text)
    }

    fn read_lines(&mut self, path: &str, text: &str) -> Result<(), Refusal> {
        for (number, line) in text.split('\n').map(str::trim).enumerate() {
            let refused = |why: &str| {
                let why = why.trim_start_matches("% ERROR: ").trim_end();
                Refusal::Line(format!("% ERROR: {path}:{}: {why}\n", number + 1))
            };
            if line.is_empty() || line.starts_with('#') {
                continue;
            }
            // Java's files write these two so.
            let line = line.replace("\\:", ":").replace("\\=", "=");
            if line.find('=').is_none_or(|at| at == 0) {
                return Err(refused("expected property=value"));
            }
            if !line.starts_with("ssl.endpoint.identification.algorithm=") {
                self.settings.read(&line).map_err(|why| refused(&why))?;
            }
        }
        Ok(())
    }

    /// The files of settings that are read though no option names them.
    fn read_usual_files(&mut self, around: &mut StartupContext<'_>) -> Result<(), Refusal> {
        let named = |name: &str| around.variables.get(name).filter(|path| !path.is_empty()).cloned();
        if self.knows_file {
            return Ok(());
        }
        if let Some(path) = named("KCAT_CONFIG") {
            return self.read_file(&path, around);
        }
        let Some(home) = named("HOME") else { return Ok(()) };
        let path = format!("{home}/.config/kcat.conf");
        (around.file)(&path).map_or(Ok(()), |text| self.read_lines(&path, &text))
    }

    /// The mode that was asked for, or the one that the input is for.
    fn mode(&self, around: &mut StartupContext<'_>) -> Mode {
        self.mode.clone().unwrap_or_else(|| {
            let (mode, name) = match around.is_terminal {
                true => (Mode::Consume, "Consumer"),
                false => (Mode::Produce, "Producer"),
            };
            if self.verbosity > 0 {
                around.notices.push(format!("% Auto-selecting {name} mode (use -P or -C to override)"));
            }
            mode
        })
    }

    /// What does not fit to the mode.
    fn check(&self, mode: &Mode, args: &Args) -> Result<(), Refusal> {
        let consumes = matches!(mode, Mode::Consume | Mode::Group(_));
        let line = |text: &str| Err(Refusal::Line(format!("% ERROR: {text}")));
        match mode {
            Mode::Produce | Mode::Consume if self.topic.is_none() => return Err(Refusal::Usage("-t <topic> missing")),
            Mode::Query if self.queries.is_empty() => {
                return Err(Refusal::Usage("-t <topic>:<partition>:<offset_or_timestamp> missing"));
            }
            _ => {}
        }
        if self.unpacking != Unpacking::default() && !consumes {
            return line("-s serdes only available in the consumer");
        }
        if let Some(format) = args.value('f').filter(|_| consumes) {
            check(format).map_err(Refusal::Line)?;
        }
        if *mode == Mode::Produce && args.value('D') == Some("") {
            return line("Message delimiter -D must not be empty when producing");
        }
        if !args.operands.is_empty() && !matches!(mode, Mode::Produce | Mode::Group(_)) {
            let text = "file/topic list only allowed in producer(-P)/kafkaconsumer(-G) mode";
            return Err(Refusal::Usage(text));
        }
        if matches!(mode, Mode::Group(_)) && (self.start_ms.is_some() || self.until_ms.is_some()) {
            return line("-o ..@ timestamps can't be used with -G mode\n");
        }
        Ok(())
    }
}

impl Options {
    /// How log lines call this client.
    pub fn role(&self) -> &'static str {
        if self.consumes() { "consumer" } else { "producer" }
    }

    /// Whether it reads records.
    pub fn consumes(&self) -> bool {
        matches!(self.mode, Mode::Consume | Mode::Group(_))
    }

    /// Reads the command line.
    ///
    /// # Errors
    /// What kcat refuses.
    pub fn read(args: &[String], around: &mut StartupContext<'_>) -> Result<Options, Refusal> {
        // Images that start kcat by themselves are given its name once more.
        let args = match args {
            [first, rest @ ..] if ["kcat", "kafkacat"].contains(&first.as_str()) => rest,
            args => args,
        };
        let args = Args::by_letters("kcat", args, &letters(false), &letters(true))
            .map_err(|_| Refusal::Usage("unknown argument"))?;
        let mut given = PartialOptions::new();
        args.given().try_for_each(|(letter, value)| given.take(letter, value, around))?;
        given.read_usual_files(around)?;
        if given.dumps {
            return Err(Refusal::Shown(given.settings.dump()));
        }
        let brokers = args.value('b').map(str::to_owned).or_else(|| given.settings.brokers());
        let brokers = brokers.ok_or(Refusal::Usage("-b <broker,..> missing"))?;
        let mode = given.mode(around);
        given.check(&mode, &args)?;
        let number = |flag| args.value(flag).map(leading).and_then(|number| u64::try_from(number).ok());
        let bytes = |flag| args.value(flag).map(unescape).transpose().map_err(Refusal::Line);
        Ok(Options {
            mode,
            servers: Servers::read(&brokers, given.settings.protocol()),
            topic: given.topic,
            queries: given.queries,
            partition: args.value('p').map(|text| leading(text) as i32).filter(|partition| *partition >= 0),
            from: given.start_ms.map_or(given.from, StartOffset::Time),
            until_ms: given.until_ms,
            count: number('c').filter(|count| *count > 0),
            exits_at_end: args.has('e'),
            quiet: given.verbosity == 0,
            json: args.has('J'),
            has_offset: args.has('o'),
            unbuffered: args.has('u'),
            format: args.value('f').map(str::to_owned),
            key_delimiter: bytes('K')?,
            delimiter: bytes('D')?.unwrap_or_else(|| vec![b'\n']),
            key: args.value('k').map(|key| key.as_bytes().to_vec()),
            headers: given.headers,
            nulls: args.has('Z'),
            tee: args.has('T'),
            by_lines: args.has('l'),
            timeout_ms: number('m').unwrap_or(TIMEOUT_S).saturating_mul(1000),
            settings: given.settings,
            unpacking: given.unpacking,
            goes_on: args.has('E'),
            verbosity: given.verbosity,
            operands: args.operands,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Result<Options, Refusal> {
        let args: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        let variables = BTreeMap::from([("HOME".to_owned(), "/home".to_owned())]);
        let text = |path: &str| match path {
            "/home/.config/kcat.conf" => Some("client.id=mine\r\n".to_owned()),
            "bad" => Some("# c\n\n  group.id = a\n".to_owned()),
            _ => None,
        };
        let mut around =
            StartupContext { is_terminal: false, variables: &variables, file: &mut { text }, notices: Vec::new() };
        Options::read(&args, &mut around)
    }

    #[test]
    fn what_is_missing_is_said() {
        let refused = |line: &str| read(line).map(|_| ()).unwrap_err();
        assert_eq!(refused("-C -t x"), Refusal::Usage("-b <broker,..> missing"));
        assert_eq!(refused("-b h:1"), Refusal::Usage("-t <topic> missing"));
        assert_eq!(refused("-b h:1 -Y"), Refusal::Usage("unknown argument"));
        assert_eq!(
            refused("-b h:1 -X nosuch=1"),
            Refusal::Line("% ERROR: No such configuration property: \"nosuch\"".into())
        );
    }

    #[test]
    fn offsets_and_delimiters() {
        let from = |text: &str| read(&format!("-b h:1 -C -t x -o {text}")).unwrap().from;
        let rows = [
            ("end", StartOffset::End),
            ("7", StartOffset::At(7)),
            ("-2", StartOffset::Back(2)),
            ("s@5", StartOffset::Time(5)),
            ("s@0", StartOffset::Beginning),
            ("2x", StartOffset::At(2)),
            ("sometime", StartOffset::At(0)),
        ];
        rows.into_iter().for_each(|(text, expected)| assert_eq!(from(text), expected, "{text}"));
        assert_eq!(unescape(r"a\t\x41\q").unwrap(), b"a\tA\\q");
        assert_eq!(unescape(r"a\xyz").unwrap_err(), r"% ERROR: Delimiter \xyz expects hex number");
    }

    #[test]
    fn options_count_in_their_order() {
        let query = read("kcat -b h:1 -Q -t x:0x1:-1 -t x:2:7z").unwrap();
        assert_eq!(query.queries, [(TopicPartition::new("x", 1), -1), (TopicPartition::new("x", 2), 7)]);
        let refused = |line: &str| read(line).map(|_| ()).unwrap_err();
        assert_eq!(
            refused("-b h:1 -t x:0:1 -Q"),
            Refusal::Usage("-t <topic>:<partition>:<offset_or_timestamp> missing")
        );
        let expected = "% ERROR: -t: expected \"topic:partition:offset_or_timestamp\"";
        assert_eq!(refused("-Q -t x -V"), Refusal::Line(expected.into()));
        assert_eq!(refused("-V -Q -t x"), Refusal::Version);
        assert!(read("-b h:1 -L").unwrap().settings.dump().contains("client.id = mine\n"), "the file at home");
        assert!(read("-b h:1 -L -F none").unwrap().settings.dump().contains("client.id = rdkafka\n"));
        let unknown = "% ERROR: bad:3: No such configuration property: \"group.id \"\n";
        assert_eq!(refused("-b h:1 -L -F bad"), Refusal::Line(unknown.into()));
    }
}

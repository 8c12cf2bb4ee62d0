//! Building a system in the sandbox. Each action is an ordinary command, which a form may let the user adjust first.

use super::{
    Dialog, Effect, State,
    selection::{Choice, Operation},
};
use crate::{
    messages::msg,
    model::form::{Form, FormKind},
};
use ottla_text::shell;
use ottla_view::{ClientCard, LabInput};

/// Each producer numbers its orders from its own multiple of this, so that two never send the same order.
const ORDERS_PER_PRODUCER: usize = 1_000_000;
const GROUP_NAMES: [&str; 4] = ["billing", "shipping", "analytics", "audit"];
const TOPIC_NAMES: [&str; 4] = ["orders", "payments", "shipments", "refunds"];

/// A form to open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Build {
    Topic,
    /// A producer to this topic.
    Producer(String),
    /// The first consumer of a new group on this topic.
    Group(String),
    /// Another consumer of this group.
    Consumer(String),
    Partitions(String),
    TopicSettings(String),
    /// The question before a topic is deleted.
    Deletion(String),
    /// The settings of the client with this process id.
    ClientSettings(u32),
    Offsets(String),
    Lag,
    /// A change of a typed line for a what-if run: its time, the input and the form for it.
    Change(u64, LabInput, Box<Form>),
}

/// The first of `names` that is free, or else the first one with a number.
fn free_name(names: &[&str], is_taken: impl Fn(&str) -> bool) -> String {
    let numbered = (2..u32::MAX).map(|number| format!("{}-{number}", names[0]));
    names.iter().map(|name| (*name).to_owned()).chain(numbered).find(|name| !is_taken(name)).unwrap_or_default()
}

fn open(label: &str, build: Build) -> Choice {
    Choice { label: label.to_owned(), operation: Operation::Build(build) }
}

impl State {
    /// Whether the user can add and change things in the diagram.
    pub(crate) fn can_build(&self) -> bool {
        self.lesson.is_none() && !self.what_if.is_open() && !self.snapshot.brokers.is_empty()
    }

    /// Whether the counts are shown above the diagram. A lesson decides itself when to reveal a loss.
    pub(crate) fn shows_counts(&self) -> bool {
        self.lesson.is_none() && !self.snapshot.counts.is_empty()
    }

    fn typed_lines(&self) -> impl DoubleEndedIterator<Item = &str> {
        self.timeline.user_inputs().filter_map(|(_, input)| match input {
            LabInput::Type { text, .. } => Some(text.as_str()),
            _ => None,
        })
    }

    /// The forms of the typed lines, newest first.
    fn typed_forms(&self, kind: FormKind) -> impl Iterator<Item = Form> {
        let forms = self.typed_lines().rev().filter_map(Form::from_line).filter(move |form| form.kind == kind);
        forms.map(|mut form| {
            form.before.clear();
            form
        })
    }

    /// The words of a command that connects to the cluster. It gets the credentials that the user last gave to a tool.
    fn connected(&self, program: &str, arguments: &[&str]) -> Vec<String> {
        let servers = Vec::from_iter(self.snapshot.brokers.iter().take(3).map(|it| format!("localhost:{}", it.port)));
        let mut words = vec![program.to_owned(), "--bootstrap-server".to_owned(), servers.join(",")];
        let file_in = |line: &str| shell::words(line.split_once(" --command-config ")?.1).0.into_iter().next();
        if let Some(file) = self.typed_lines().rev().find_map(file_in) {
            words.extend(["--command-config".to_owned(), file]);
        }
        words.extend(arguments.iter().map(|word| (*word).to_owned()));
        words
    }

    fn new_form(&self, program: &str, arguments: &[&str]) -> Option<Form> {
        Form::from_words(&self.connected(program, arguments))
    }

    /// The first of `prefix-1`, `prefix-2` and so on that no client has had.
    fn client_id(&self, prefix: &str) -> String {
        let running = self.snapshot.clients.iter().flat_map(|client| client.words.clone());
        let typed = self.typed_lines().flat_map(|line| line.split(';')).flat_map(|command| shell::words(command).0);
        let taken = Vec::from_iter(running.chain(typed));
        (1..u32::MAX)
            .map(|number| format!("{prefix}-{number}"))
            .find(|id| !taken.contains(&format!("client.id={id}")))
            .unwrap_or_default()
    }

    /// A producer's form with order numbers that no other has used.
    fn with_new_orders(&self, form: Form) -> Form {
        let others = self.typed_lines().filter(|line| line.contains("order-producer")).count();
        form.with_option("--first", (others > 0).then(|| (others * ORDERS_PER_PRODUCER + 1).to_string()))
    }

    fn members<'a>(&'a self, group: &'a str) -> impl Iterator<Item = &'a ClientCard> {
        self.snapshot
            .clients
            .iter()
            .map(|client| &**client)
            .filter(move |client| client.group.as_deref() == Some(group))
    }

    /// A topic that the group reads or has read.
    fn topic_of<'a>(&'a self, group: &'a str) -> Option<&'a String> {
        let committed = self.snapshot.groups.iter().filter(|row| row.id == group).flat_map(|row| &row.committed);
        self.members(group).flat_map(|client| &client.reads).chain(committed.map(|(topic, ..)| topic)).next()
    }

    fn consumer_form(&self, group: &str, topic: Option<&String>) -> Option<Form> {
        let running = self.members(group).filter_map(|client| Form::from_words(&client.words)).last();
        let last = running.or_else(|| self.typed_forms(FormKind::Consumer).find(|form| form.value("--group") == group));
        let new = || {
            let form = self.new_form("order-processor", &["--quiet", "--work-ms", "10", "--commit", "after"])?;
            Some(form.with("--topic", topic?).with("--group", group))
        };
        Some(last.or_else(new)?.with("client.id", &self.client_id(group)))
    }

    fn form_for(&self, build: &Build) -> Option<Form> {
        let (topics, groups) = (&self.snapshot.topics, &self.snapshot.groups);
        let mut form = match build {
            Build::Topic => {
                // The last attempt is offered again if it has failed.
                let has_failed = |form: &Form| topics.iter().all(|topic| topic.name != form.value("--topic"));
                if let Some(form) = self.typed_forms(FormKind::Topic).next().filter(has_failed) {
                    return Some(form);
                }
                let name = free_name(&TOPIC_NAMES, |name| topics.iter().any(|topic| topic.name == name));
                let replicas = self.snapshot.brokers.len().min(3).to_string();
                let form = self.new_form("kafka-topics.sh", &["--create", "--topic", &name, "--partitions", "3"])?;
                form.with("--replication-factor", &replicas)
            }
            Build::Producer(topic) => {
                let new = || self.new_form("order-producer", &["--quiet", "--rate", "1", "--keys", "cycle:100"]);
                let form = self.with_new_orders(self.typed_forms(FormKind::Producer).next().or_else(new)?);
                form.with("--topic", topic).with("client.id", &self.client_id("shop"))
            }
            Build::Group(topic) => {
                let is_taken =
                    |name: &str| groups.iter().any(|it| it.id == name) || self.members(name).next().is_some();
                self.consumer_form(&free_name(&GROUP_NAMES, is_taken), Some(topic))?
            }
            Build::Consumer(group) => self.consumer_form(group, self.topic_of(group))?,
            Build::Partitions(topic) => {
                let count = topics.iter().find(|row| row.name == *topic)?.partitions.len() + 1;
                let words = self.connected("kafka-topics.sh", &["--alter", "--topic", &shell::topic_pattern(topic)]);
                Form::new(FormKind::Partitions, words).with("--partitions", &count.to_string())
            }
            Build::TopicSettings(topic) => {
                let overrides = self.snapshot.topic_settings.iter().filter(|(other, ..)| other == topic);
                let form = Form::new(
                    FormKind::TopicSettings,
                    self.connected("kafka-configs.sh", &["--alter", "--topic", topic]),
                );
                form.with_overrides(overrides.map(|(_, name, value)| (name, value)))
            }
            Build::Deletion(topic) => {
                let arguments = ["--delete", "--topic", &shell::topic_pattern(topic)];
                Form::new(FormKind::Deletion, self.connected("kafka-topics.sh", &arguments))
            }
            Build::ClientSettings(pid) => {
                let client = self.snapshot.clients.iter().find(|client| client.pid == *pid)?;
                let mut form = Form::from_words(&client.words)?;
                form.before = shut_down(&[client]) + "; ";
                if form.kind == FormKind::Producer { self.with_new_orders(form) } else { form }
            }
            Build::Offsets(group) => {
                let words =
                    self.connected("kafka-consumer-groups.sh", &["--reset-offsets", "--execute", "--group", group]);
                let mut form = Form::new(FormKind::Offsets, words).with("--topic", self.topic_of(group)?);
                "--to-earliest".clone_into(form.values.last_mut()?);
                form
            }
            Build::Lag => Form::with_one_field(FormKind::Lag, &["fault", "lag"], "1s"),
            Build::Change(.., form) => return Some((**form).clone()),
        };
        form.is_background = matches!(form.kind, FormKind::Producer | FormKind::Consumer | FormKind::ConsoleConsumer);
        Some(form)
    }

    /// Opens a form. Time is held until it closes.
    pub(super) fn open_form(&mut self, build: Build) {
        self.form = self.form_for(&build).map(|form| (build, form));
        self.dialog = self.form.as_ref().map(|_| Dialog::Form);
    }

    pub(super) fn submit_form(&mut self, form: &Form) -> Vec<Effect> {
        let (Some((build, before)), Ok(command)) = (self.form.take(), form.command()) else { return Vec::new() };
        let effects = match build {
            Build::Change(at_us, input, _) => {
                self.edit_for_what_if(at_us, &input, &before, form);
                Vec::new()
            }
            _ => self.operate(Operation::Run { command, terminal: None }),
        };
        self.dialog = None;
        effects
    }

    pub(super) fn topic_choices(&self, topic: &str) -> Vec<Choice> {
        vec![
            open(msg!(build_partitions), Build::Partitions(topic.to_owned())),
            open(msg!(build_settings), Build::TopicSettings(topic.to_owned())),
            open(msg!(build_delete_topic), Build::Deletion(topic.to_owned())),
        ]
    }

    pub(super) fn group_choices(&self, group: &str) -> Vec<Choice> {
        let mut choices = vec![
            open(msg!(build_new_consumer), Build::Consumer(group.to_owned())),
            open(msg!(build_offsets), Build::Offsets(group.to_owned())),
        ];
        let members = Vec::from_iter(self.members(group));
        if members.is_empty() {
            let words = self.connected("kafka-consumer-groups.sh", &["--delete", "--group", group]);
            choices.push(Choice::run(msg!(build_delete), shell::line(&words)));
        } else {
            choices.extend([restart_group(group), Choice::run(msg!(build_stop_all), shut_down(&members))]);
        }
        choices
    }

    /// The item that opens a client's settings, if it has a form.
    pub(super) fn client_settings(&self, pid: u32) -> Option<Choice> {
        let build = Build::ClientSettings(pid);
        (self.can_build() && self.form_for(&build)?.is_background).then(|| open(msg!(build_settings), build))
    }

    /// The faults that concern several brokers or clients.
    pub(crate) fn wide_faults(&self) -> Vec<Choice> {
        let groups = self.snapshot.groups.iter().filter(|group| self.members(&group.id).next().is_some());
        let groups = groups.filter(|group| !crate::model::stage::is_standalone(Some(&group.id)));
        let restart = Choice::run(msg!(build_restart_brokers), "fault restart brokers".to_owned());
        [open(msg!(build_lag), Build::Lag), restart].into_iter().chain(groups.map(|it| restart_group(&it.id))).collect()
    }
}

fn restart_group(group: &str) -> Choice {
    Choice::run(msg!(build_restart_group, group), shell::line(&["fault", "restart", "group", group]))
}

/// The commands that shut clients down. A paused process handles the signal only once it continues.
fn shut_down(clients: &[&ClientCard]) -> String {
    let pids = String::from_iter(clients.iter().map(|client| format!(" {}", client.pid)));
    let paused = clients.iter().filter(|client| client.is_suspended);
    format!("kill{pids}{}", String::from_iter(paused.map(|client| format!("; kill -CONT {}", client.pid))))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::{SavedState, sample};
    use ottla_view::LabView;

    /// A lab with the topic `pay.v1`, and a consumer with the process ID 40 in this group.
    fn with_consumer(group: &str, is_suspended: bool) -> State {
        let (mut state, mut view): (_, LabView) = (State::new(None, SavedState::default()), sample::view());
        view.topics[1].name = "pay.v1".into();
        let words =
            ["order-processor", "--group", group, "--topic", "pay.v1", "--property", &format!("client.id={group}-1")];
        let (words, group, reads) = (words.map(str::to_owned).to_vec(), Some(group.into()), vec!["pay.v1".into()]);
        view.clients[0] = ClientCard { words, group, reads, is_suspended, ..view.clients[0].clone() };
        state.snapshot.update(view);
        state
    }

    fn command(state: &State, build: &Build) -> String {
        state.form_for(build).unwrap().command().unwrap()
    }

    #[test]
    fn a_topic_is_deleted_only_after_a_question_and_its_name_is_no_pattern() {
        let (state, topic) = (with_consumer("billing", false), || "pay.v1".to_owned());
        assert_eq!(state.topic_choices("pay.v1")[2].operation, Operation::Build(Build::Deletion(topic())));
        assert!(command(&state, &Build::Deletion(topic())).ends_with(r"--delete --topic 'pay\.v1'"));
        assert!(command(&state, &Build::Partitions(topic())).contains(r"--alter --topic 'pay\.v1' --partitions"));
        assert!(command(&state, &Build::TopicSettings(topic())).ends_with("--alter --topic pay.v1"));
    }

    #[test]
    fn every_command_for_a_group_has_its_exact_name() {
        for group in ["a b", "a --topic b", "--to-latest", "-x", "it's", "a,b=c", "$(ls); \"*\"", "a\nb"] {
            let state = with_consumer(group, false);
            let builds = [Build::Consumer(group.into()), Build::Offsets(group.into()), Build::ClientSettings(40)];
            let [added, reset, restarted] = builds.map(|build| command(&state, &build));
            let Operation::Run { command: deleted, .. } =
                &with_consumer("other", false).group_choices(group)[2].operation
            else {
                panic!("an empty group can be deleted");
            };
            for line in [added.as_str(), &reset, restarted.strip_prefix("kill 40; ").unwrap(), deleted] {
                let (words, rest) = shell::words(line);
                assert!(words.windows(2).any(|pair| pair == ["--group", group]) && rest.len() <= 1, "{line}");
            }
            assert_eq!(Form::from_line(&added).unwrap().value("client.id"), format!("{group}-2"));
        }
    }

    #[test]
    fn a_paused_client_continues_so_that_it_can_shut_down() {
        let line = command(&with_consumer("billing", true), &Build::ClientSettings(40));
        assert_eq!(Form::from_line(&line).unwrap().before, "kill 40; kill -CONT 40; ");
    }
}

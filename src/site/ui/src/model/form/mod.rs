//! The sandbox's forms. A form is a command taken apart, so that it can change a command as well as write a new one.

mod fields;

pub(crate) use fields::{Control, Field, FormKind, Slot};
use ottla_text::shell;

/// A command with the values of its fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Form {
    pub kind: FormKind,
    /// What runs first on the same line, such as `kill 12; `.
    pub before: String,
    /// The program, and the arguments that have no field.
    words: Vec<String>,
    /// One for each of the kind's fields. An empty one is left out of the command.
    pub values: Vec<String>,
    /// The Kafka settings that have no field, one on each line.
    pub other: String,
    /// The option that takes a Kafka setting.
    setting_option: &'static str,
    /// The names of a topic's overrides before the change.
    overrides: Vec<String>,
    pub is_background: bool,
}

/// Text without surrounding space, and without the byte order mark that a pasted file may start with.
fn trimmed(text: &str) -> &str {
    text.trim_matches(|c: char| c.is_whitespace() || c == '\u{feff}')
}

impl Form {
    /// A form whose fields are empty, and follow `words`.
    pub(crate) fn new(kind: FormKind, words: Vec<String>) -> Form {
        let (before, other, overrides) = Default::default();
        let (values, setting_option) = (vec![String::new(); kind.fields().len()], kind.setting_options().first());
        Form {
            kind,
            before,
            words,
            values,
            other,
            setting_option: setting_option.unwrap_or(&""),
            overrides,
            is_background: false,
        }
    }

    /// The form for a typed line, unless the line has expansions, pipes or redirections.
    pub(crate) fn from_line(line: &str) -> Option<Form> {
        let mut command = line;
        while let Some((_, rest)) = command.split_once("; ").filter(|_| command.starts_with("kill ")) {
            command = rest;
        }
        let (words, rest) = shell::words(command);
        let form = Form::from_words(&words).filter(|_| matches!(rest.trim_end(), "" | "&"))?;
        Some(Form { before: line.strip_suffix(command)?.to_owned(), is_background: !rest.is_empty(), ..form })
    }

    /// The form for a program's name and arguments.
    pub(crate) fn from_words(words: &[String]) -> Option<Form> {
        let mut form = Form::new(FormKind::of(words)?, Vec::new());
        let is_used = |option: &&&str| words.iter().any(|word| word.starts_with(**option));
        form.setting_option = form.kind.setting_options().iter().find(is_used).unwrap_or(&form.setting_option);
        let mut words = words.iter();
        while let Some(word) = words.next() {
            let (option, attached) =
                word.split_once('=').map_or((word.as_str(), None), |(name, value)| (name, Some(value)));
            let mut value = || attached.or_else(|| words.next().map(String::as_str));
            let field = form.kind.fields().iter().position(|field| match (field.slot, field.control) {
                (Slot::Option(name), _) => name == option,
                (Slot::Word, Control::Choice(choices)) => choices.iter().any(|(choice, _)| choice == word),
                _ => false,
            });
            match field {
                _ if !word.starts_with("--") => form.words.push(word.clone()),
                Some(index) if form.kind.fields()[index].slot == Slot::Word => form.values[index].clone_from(word),
                Some(index) => value()?.clone_into(&mut form.values[index]),
                None if option == form.setting_option => form.add_setting(value()?),
                None => form.words.extend([option].into_iter().chain(attached).map(str::to_owned)),
            }
        }
        Some(form)
    }

    /// Sets or removes an option that has no field.
    pub(crate) fn with_option(mut self, option: &str, value: Option<String>) -> Form {
        if let Some(at) = self.words.iter().position(|word| word == option) {
            self.words.drain(at..self.words.len().min(at + 2));
        }
        if let Some(value) = value {
            self.words.extend([option.to_owned(), value]);
        }
        self
    }

    fn add_setting(&mut self, setting: &str) {
        let (name, value) = setting.split_once('=').unwrap_or((setting, ""));
        match self.kind.fields().iter().position(|field| matches!(field.slot, Slot::Setting(own) if own == name)) {
            Some(index) => value.clone_into(&mut self.values[index]),
            None => self.other += &format!("{setting}\n"),
        }
    }

    /// Fills in the overrides that a topic has now.
    pub(crate) fn with_overrides<'a>(mut self, overrides: impl Iterator<Item = (&'a String, &'a String)>) -> Form {
        for (name, value) in overrides {
            self.add_setting(&format!("{name}={value}"));
            self.overrides.push(name.clone());
        }
        self
    }

    /// A form whose only field follows `words`.
    pub(crate) fn with_one_field(kind: FormKind, words: &[&str], value: &str) -> Form {
        Form {
            values: vec![value.to_owned()],
            ..Form::new(kind, words.iter().map(|word| (*word).to_owned()).collect())
        }
    }

    fn index_of(&self, name: &str) -> Option<usize> {
        let is_named = |field: &Field| matches!(field.slot, Slot::Option(own) | Slot::Setting(own) if own == name);
        self.kind.fields().iter().position(is_named)
    }

    /// The value of the field for an option or a setting.
    pub(crate) fn value(&self, name: &str) -> &str {
        self.index_of(name).map_or("", |index| &self.values[index])
    }

    /// Sets the field for an option or a setting, if there is one.
    pub(crate) fn with(mut self, name: &str, value: &str) -> Form {
        if let Some(index) = self.index_of(name) {
            value.clone_into(&mut self.values[index]);
        }
        self
    }

    /// Repeats here what was changed between two forms of the same kind, except for a client's name.
    pub(crate) fn with_changes(mut self, before: &Form, after: &Form) -> Form {
        for index in (0..self.values.len()).filter(|index| before.values[*index] != after.values[*index]) {
            if Some(index) != self.index_of("client.id") {
                self.values[index].clone_from(&after.values[index]);
            }
        }
        let has = |form: &Form, line: &str| form.other.lines().any(|other| other == line);
        let kept = self.other.lines().filter(|line| has(after, line) || !has(before, line));
        let added = after.other.lines().filter(|line| !has(before, line));
        self.other = kept.chain(added).flat_map(|line| [line, "\n"]).collect();
        self
    }

    /// The Kafka settings, or the first line that is not one.
    fn settings(&self) -> Result<Vec<(&str, &str)>, &str> {
        let mut settings = Vec::new();
        for (field, value) in self.kind.fields().iter().zip(&self.values) {
            if let (Slot::Setting(name), false) = (field.slot, trimmed(value).is_empty()) {
                settings.push((name, trimmed(value)));
            }
        }
        for line in self.other.lines().map(trimmed).filter(|line| !line.is_empty() && !line.starts_with('#')) {
            let (name, value) = line.split_once('=').filter(|(name, _)| !trimmed(name).is_empty()).ok_or(line)?;
            settings.retain(|(other, _)| *other != trimmed(name));
            settings.push((trimmed(name), trimmed(value)));
        }
        Ok(settings)
    }

    /// The line that the form runs, or the first of the other settings that lacks its name or its `=`.
    pub(crate) fn command(&self) -> Result<String, &str> {
        if self.kind == FormKind::Text {
            return Ok(self.values.concat().replace('\n', " "));
        }
        let mut words = self.words.clone();
        for (field, value) in self.kind.fields().iter().zip(&self.values).filter(|(_, it)| !trimmed(it).is_empty()) {
            match field.slot {
                Slot::Option(option) => words.extend([option, trimmed(value)].map(str::to_owned)),
                Slot::Word => words.push(value.clone()),
                Slot::Setting(_) => {}
            }
        }
        words.extend(self.setting_words(&self.settings()?));
        Ok([self.before.as_str(), &shell::line(&words), if self.is_background { " &" } else { "" }].concat())
    }

    fn setting_words(&self, settings: &[(&str, &str)]) -> Vec<String> {
        if self.kind != FormKind::TopicSettings {
            let words = |(name, value): &(&str, &str)| [self.setting_option.to_owned(), format!("{name}={value}")];
            return settings.iter().flat_map(words).collect();
        }
        let added = settings.iter().map(|(name, value)| match value.contains(',') {
            true => format!("{name}=[{value}]"),
            false => format!("{name}={value}"),
        });
        let deleted = self.overrides.iter().filter(|name| settings.iter().all(|(kept, _)| kept != name)).cloned();
        let lists = [(self.setting_option, Vec::from_iter(added)), ("--delete-config", Vec::from_iter(deleted))];
        let used = lists.into_iter().filter(|(_, list)| !list.is_empty());
        used.flat_map(|(option, list)| [option.to_owned(), list.join(",")]).collect()
    }

    /// Whether the form has a box for other Kafka settings.
    pub(crate) fn takes_settings(&self) -> bool {
        !self.setting_option.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn form(line: &str) -> Form {
        Form::from_line(line).unwrap()
    }

    #[test]
    fn a_change_keeps_the_rest_of_the_command() {
        let mut producer = form("kill 7; order-producer --size=9 --property linger.ms=5 --rate 2 --property acks=1 &");
        assert_eq!([producer.value("acks"), producer.value("--rate"), &producer.other], ["1", "2", "linger.ms=5\n"]);
        producer.other += "\r\n\u{feff}# note\n\u{feff} sasl.jaas.config = a b'c; $(x)\n";
        let expected = "kill 7; order-producer --size 9 --rate 2 --property acks=all --property linger.ms=5 \
                        --property 'sasl.jaas.config=a b'\\''c; $(x)' &";
        assert_eq!(producer.clone().with("acks", "all").command().unwrap(), expected);
        producer.other += "retries 3";
        assert_eq!(producer.command(), Err("retries 3"));
    }

    #[test]
    fn a_line_with_shell_syntax_has_no_form() {
        for line in
            ["order-producer --rate $R", "order-producer --value *", "order-processor | cat", "ls --all", "kill 3"]
        {
            assert_eq!(Form::from_line(line), None, "{line}");
        }
    }

    #[test]
    fn a_topic_loses_the_overrides_that_are_cleared() {
        let overrides =
            [("retention.ms", "5"), ("cleanup.policy", "compact,delete")].map(|(a, b)| (a.to_owned(), b.to_owned()));
        let topic = form("kafka-configs.sh --alter --topic t").with_overrides(overrides.iter().map(|(a, b)| (a, b)));
        assert_eq!(
            topic.with("retention.ms", "").with("min.insync.replicas", "2").command().unwrap(),
            "kafka-configs.sh --alter --topic t --add-config 'min.insync.replicas=2,cleanup.policy=[compact,delete]' \
             --delete-config retention.ms"
        );
    }

    #[test]
    fn another_member_gets_only_the_changes() {
        let before = form("order-processor --commit auto --work-ms 5 --property client.id=a --property x=1");
        let mut after = before.clone().with("--commit", "each").with("client.id", "c");
        after.other = "y=2".into();
        let other =
            form("order-processor --work-ms 9 --idempotent --property client.id=b --property x=1 --property z=3");
        assert_eq!(
            other.with_changes(&before, &after).command().unwrap(),
            "order-processor --work-ms 9 --commit each --idempotent --property client.id=b --property z=3 --property y=2"
        );
    }
}

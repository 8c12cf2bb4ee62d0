//! The command names and manual pages for the window. They have the same content as `man` and do not need a lab.

use ottla_lab::{commands, manual};
use ottla_view::{ManualExample, ManualOption, ManualPage, ManualSection, messages::CommandName};

/// The names of all commands.
pub fn names() -> Vec<CommandName> {
    let name = |info: &ottla_lab::CommandInfo| CommandName {
        name: info.name.to_owned(),
        has_manual: manual::has_page(info.name),
    };
    commands().map(name).collect()
}

/// The manual page of a tool, by its name with or without `.sh`.
pub fn page(name: &str) -> Option<ManualPage> {
    let page = manual::page(name)?;
    let option = |option: &manual::Entry| ManualOption {
        written: option.written(),
        description: option.description.to_owned(),
        default: option.default.to_owned(),
        required: option.required,
    };
    let section = |section: &manual::Section| ManualSection {
        command: section.command.to_owned(),
        about: section.about.to_owned(),
        options: section.options.iter().map(option).collect(),
    };
    let example = |example: &manual::Example| ManualExample {
        does: manual::resolve(example.does).into(),
        line: example.line.into(),
    };
    Some(ManualPage {
        name: page.name.to_owned(),
        about: manual::resolve(page.about).into(),
        sections: page.sections.iter().map(section).collect(),
        examples: page.examples.iter().map(example).collect(),
        see: page.see.iter().map(|name| (*name).to_owned()).collect(),
        synopsis: page.synopsis,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn search_lists_exactly_the_tools_that_have_a_page() {
        let lines = include_str!("../../../../../lessons/tools.toml").lines();
        let mut listed: Vec<&str> = lines.filter_map(|line| Some(line.split_once(" = ")?.0)).collect();
        let mut pages: Vec<String> = names().into_iter().filter(|name| name.has_manual).map(|name| name.name).collect();
        // The former name of kcat opens the same page.
        pages.retain(|name| name != "kafkacat");
        listed.sort_unstable();
        pages.sort();
        assert_eq!(listed, pages);
    }

    #[test]
    fn the_window_knows_what_a_shell_can_run() {
        let names = names();
        let runs = |line: &str| ottla_view::is_command(line, |word| names.iter().any(|command| command.name == word));
        for line in
            ["kafka-topics.sh --list", "bin/kafka-topics --list", "for n in 1 2; do echo $n; done", "cd /tmp", "A=1"]
        {
            assert!(runs(line) && ottla_lab::is_command(line), "{line}");
        }
        for line in ["one euro", "alice:hello", "{\"a\": 1}", "", "42"] {
            assert!(!runs(line) && !ottla_lab::is_command(line), "{line}");
        }
        let pages = names.iter().filter(|command| command.has_manual);
        assert!(pages.clone().count() > 20 && pages.clone().all(|command| page(&command.name).is_some()));
        assert!(page("kafka-topics.sh").is_some_and(|page| page.name == "kafka-topics" && !page.examples.is_empty()));
        assert_eq!(page("no-such-tool"), None);
    }
}

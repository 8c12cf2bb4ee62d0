//! Manual pages for `man` and the site. Options come from the same tables that the tools parse with.

mod texts;

pub use ottla_command::manual_text::{register, resolve};
pub use ottla_java::manual::{Entry, Example, Page, Section};

use crate::tools::{self, Syntax, ToolSpec};
pub(crate) use texts::{Text, run};

fn find_documented_tool(name: &str) -> Option<(&'static ToolSpec, &'static Text)> {
    let tool = tools::find(if ottla_java::strip_sh(name) == "kafkacat" { "kcat" } else { name })?;
    Some((tool, tool.manual.as_ref()?))
}

/// Whether a tool has a page. Does not build the page.
pub fn has_page(name: &str) -> bool {
    find_documented_tool(name).is_some()
}

/// Builds a tool's manual page, or returns `None` if it has none. `name` may end in `.sh`.
pub fn page(name: &str) -> Option<Page> {
    let (&ToolSpec { name, summary, syntax, .. }, text) = find_documented_tool(name)?;
    let script = if name == "kcat" { name.to_owned() } else { format!("{name}.sh") };
    let (synopsis, sections) = match syntax {
        Syntax::Options(options) => {
            (vec![format!("{script} [OPTION [VALUE]]...")], vec![Section::new("", "", options)])
        }
        Syntax::Commands(tool) => {
            let mut sections = vec![Section::new("", "", tool.options)];
            sections
                .extend(tool.commands.iter().map(|command| Section::new(command.name, command.about, command.options)));
            let global_options = if tool.options.len() > 1 { " [OPTION [VALUE]]..." } else { "" };
            let usages = tool
                .commands
                .iter()
                .map(|command| format!("{script}{global_options} {} [OPTION [VALUE]]...", command.name));
            let usages: Vec<String> = usages.collect();
            (if usages.is_empty() { vec![format!("{script} [OPTION [VALUE]]...")] } else { usages }, sections)
        }
    };
    Some(Page { name, summary, about: text.about, synopsis, sections, examples: text.examples, see: text.see })
}

/// Builds all manual pages, sorted by tool name.
pub fn pages() -> impl Iterator<Item = Page> {
    tools::all().filter(|tool| tool.manual.is_some()).filter_map(|tool| page(tool.name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_current_tool_has_a_page() {
        for info in tools::COMMANDS {
            let page = page(info.name).unwrap_or_else(|| panic!("{} has no page", info.name));
            assert!(!page.summary.is_empty() && !page.examples.is_empty());
            let known = |name: &&str| tools::COMMANDS.iter().any(|info| info.name == *name);
            assert!(page.see.iter().all(known), "{}: see also {:?}", page.name, page.see);
        }
    }

    #[test]
    fn formats_a_page_for_man() {
        let text = page("kafka-cluster.sh").unwrap().lines().join("\n");
        assert!(text.starts_with("NAME\n    kafka-cluster - show the cluster ID"), "{text}");
        assert!(
            text.contains("\nOPTIONS FOR unregister\n")
                && text.contains("\n    --id, -i <Integer>\n        The broker ID."),
            "{text}"
        );
    }
}

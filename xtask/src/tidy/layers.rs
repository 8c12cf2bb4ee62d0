//! Checks that a crate depends only on its own layer and lower ones. A layer is a folder of `src/`.
use super::{Finding, Source};

/// The layers, from the lowest. ARCHITECTURE.md describes them.
const LAYERS: [&str; 10] =
    ["support", "simulation", "kafka", "runtime", "services", "terminal", "cluster", "course", "site", "native"];

/// Forbids dependencies of `from` on `on`, even where the order of the layers allows them. Each name is a layer or a crate.
struct Ban {
    from: &'static [&'static str],
    on: &'static [&'static str],
    reason: &'static str,
}

const BANS: &[Ban] = &[
    Ban {
        from: &["client", "runtime", "services", "terminal", "course", "site"],
        on: &["broker", "controller"],
        reason: "reach the servers through Kafka's protocol, or through the lab's views",
    },
    Ban { from: &["broker", "controller"], on: &["client"], reason: "the servers have their own connections" },
    Ban {
        from: &["zookeeper", "command", "http", "bash"],
        on: &["kafka", "java", "services", "terminal"],
        reason: "this crate knows nothing about Kafka",
    },
    Ban { from: &["kafkatools", "python"], on: &["bash"], reason: "only the shell crate joins bash and the programs" },
    Ban {
        from: &["view", "interpreter", "monty", "schema", "compose", "lesson-format", "scene", "causes"],
        on: &["world", "kafka", "command", "http", "java", "services", "terminal", "lab"],
        reason: "this crate works without the engine",
    },
    Ban {
        from: &["ui", "window"],
        on: &["kafka", "runtime", "services", "terminal", "cluster", "lesson", "worker"],
        reason: "the window does not link the engine",
    },
    Ban {
        from: &["runtime", "services", "terminal", "cluster", "course", "site"],
        on: &["monty"],
        reason: "Python runs outside the engine",
    },
    Ban {
        from: &["cluster", "course", "site"],
        on: &["verify"],
        reason: "it would compile deliberate bugs into the site",
    },
    Ban {
        from: &["simulation", "kafka", "runtime", "services", "terminal", "compose", "lab", "course"],
        on: &["files", "localhost"],
        reason: "the engine uses no real files or sockets",
    },
];

#[derive(Clone, Copy)]
struct Crate<'a> {
    layer: &'a str,
    name: &'a str,
}

impl<'a> Crate<'a> {
    /// The crate of a manifest in `src/`. `src/native` is both a layer and a crate.
    fn from_manifest(path: &'a str) -> Option<Self> {
        let folder = path.strip_prefix("src/")?.strip_suffix("/Cargo.toml")?;
        let (layer, name) = folder.split_once('/').unwrap_or((folder, folder));
        Some(Self { layer, name })
    }

    fn level(self) -> Option<usize> {
        LAYERS.iter().position(|layer| *layer == self.layer)
    }

    fn is_in(self, names: &[&str]) -> bool {
        names.contains(&self.layer) || names.contains(&self.name)
    }

    /// Why this crate may not depend on `other`, or `None` if it may.
    fn objection_to(self, other: Self) -> Option<&'static str> {
        if other.level() > self.level() {
            return Some("it is in a higher layer");
        }
        BANS.iter().find(|ban| self.is_in(ban.from) && other.is_in(ban.on)).map(|ban| ban.reason)
    }
}

/// Finds crates outside the layers, and forbidden dependencies.
pub(super) fn check(sources: &[Source]) -> Vec<Finding> {
    let crates = Vec::from_iter(sources.iter().filter_map(|file| Some((file, Crate::from_manifest(&file.path)?))));
    let mut findings = Vec::new();
    for &(manifest, dependent) in &crates {
        if dependent.level().is_none() {
            findings.push(manifest.finding(0, format!("move the crate into a layer: {}", LAYERS.join(", "))));
            continue;
        }
        for (index, name) in dependencies(&manifest.text) {
            let dependency = crates.iter().find(|(_, other)| other.name == name);
            let reason =
                dependency.map_or(Some("no folder has that name"), |&(_, other)| dependent.objection_to(other));
            findings.extend(
                reason.map(|reason| manifest.finding(index + 1, format!("may not use ottla-{name}: {reason}"))),
            );
        }
    }
    findings
}

/// The workspace's crates that a manifest depends on, without the prefix `ottla-`, each with its zero-based line.
fn dependencies(text: &str) -> Vec<(usize, &str)> {
    let mut found = Vec::new();
    let mut inside = false;
    for (index, line) in text.lines().enumerate() {
        let line = line.trim();
        if let Some(section) = line.strip_prefix('[') {
            let section = section.trim_end_matches(']');
            inside = section.ends_with("dependencies") && !section.starts_with("workspace");
            // `[dependencies.ottla-x]` is a dependency by itself.
            if let Some((head, name)) = section.rsplit_once(".ottla-")
                && head.ends_with("dependencies")
                && !head.starts_with("workspace")
            {
                found.push((index, name));
            }
        } else if inside && let Some(rest) = line.strip_prefix("ottla-") {
            let end = rest.find(|c: char| !c.is_ascii_lowercase() && c != '-').unwrap_or(rest.len());
            found.push((index, &rest[..end]));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The number of findings for a crate in `folder` with this manifest, beside a crate in `other`.
    fn findings(folder: &str, manifest: &str, other: &str) -> usize {
        let source = |folder: &str, text: &str| Source::new(&format!("src/{folder}/Cargo.toml"), text);
        check(&[source(folder, manifest), source(other, "")]).len()
    }

    #[test]
    fn dependencies_follow_the_layers_and_the_bans() {
        for (dependent, dependency, is_allowed) in [
            ("kafka/broker", "kafka/controller", true),
            ("kafka/client", "kafka/broker", false),
            ("services/connect", "runtime/java", true),
            ("services/connect", "terminal/kafkatools", false),
            ("terminal/shell", "kafka/client", true),
            ("terminal/shell", "kafka/broker", false),
            ("terminal/shell", "kafka/controller", false),
            ("terminal/bash", "terminal/kafkatools", false),
            ("terminal/kafkatools", "terminal/bash", false),
            ("terminal/kafkatools", "kafka/broker", false),
            ("course/lesson", "cluster/lab", true),
            ("cluster/lab", "course/lesson", false),
            ("cluster/lab", "runtime/monty", false),
            ("site/ui", "simulation/view", true),
            ("site/ui", "cluster/lab", false),
            ("site/window", "site/worker", false),
            ("site/worker", "cluster/verify", false),
            ("cluster/lab", "support/files", false),
            ("native", "kafka/broker", true),
            ("new", "simulation/world", false),
        ] {
            let manifest =
                format!("[dependencies]\nottla-{}.workspace = true\n", dependency.split_once('/').unwrap().1);
            assert_eq!(findings(dependent, &manifest, dependency) == 0, is_allowed, "{dependent} on {dependency}");
        }
    }

    #[test]
    fn every_form_of_dependency_is_read() {
        for manifest in [
            "[dev-dependencies]\nottla-lab = { path = \"../lab\" }\n",
            "[target.'cfg(unix)'.dependencies]\nottla-lab = \"1\"\n",
            "\n[dependencies.ottla-lab]\npath = \"../lab\"\n",
        ] {
            assert_eq!(findings("simulation/world", manifest, "cluster/lab"), 1, "{manifest}");
        }
        assert_eq!(dependencies("[workspace.dependencies]\nottla-lab = 1\n"), []);
    }
}

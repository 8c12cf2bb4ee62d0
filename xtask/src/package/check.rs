//! The `packages` stage: follows `docs/install.md` in new projects outside the checkout, with no Rust on `PATH`.
//!
//! The commands and the failover tests are the manual's own code blocks. `tests/packages` adds tests of the fixtures.
use std::{
    env, fs,
    path::{self, Path},
    process::{self, Command},
};

use super::{build, empty_folder};
use crate::{
    process::{Result, executable, root, run, target_dir},
    site::copy_tree,
};

/// Packages the debug binary, and tests each package. A failure leaves the projects in the temporary folder.
pub fn stage() -> Result<()> {
    let packages = target_dir().join("package-check/files");
    build(&executable("debug", "ottla"), &packages)?;
    let manual = fs::read_to_string(root().join("docs/install.md"))?;
    let projects = empty_folder(&env::temp_dir().join(format!("ottla-packages-{}", process::id())))?;
    let check = |name: &str, check_package: fn(&str, &Path) -> Result<()>| {
        let project = projects.join(name);
        copy_tree(&packages, &project).and_then(|()| check_package(&manual, &project))
    };
    check("archive", archive).and(check("junit", junit)).and(check("pytest", pytest))?;
    Ok(fs::remove_dir_all(projects)?)
}

fn archive(manual: &str, project: &Path) -> Result<()> {
    let install = code_block(manual, "The archive", "sh")?;
    let contents = "ls LICENSE NOTICE NOTICES.txt NOTICES-rust.html";
    let pages_in_readme = r"for page in $(grep -oE '[a-z/-]+\.md' README.txt); do ls docs/$page; done";
    run("new installation", &mut shell(project, &[install, contents, pages_in_readme])?)
}

fn junit(manual: &str, project: &Path) -> Result<()> {
    let block = |language| code_block(manual, "JUnit", language);
    let (source, tests) = (root().join("tests/packages"), empty_folder(&project.join("src/test/java"))?);
    let pom = fs::read_to_string(source.join("pom.xml"))?;
    fs::write(project.join("pom.xml"), pom.replace("<!-- The dependency from the manual -->", block("xml")?))?;
    fs::write(tests.join("FailoverTest.java"), block("java")?)?;
    fs::copy(source.join("ExtensionTest.java"), tests.join("ExtensionTest.java"))?;
    // The debug build must not replace an artifact in the developer's own repository.
    let repository = path::absolute(target_dir().join("package-check/maven"))?;
    empty_folder(&repository.join("ottla"))?;
    let options = format!("--batch-mode\n--no-transfer-progress\n-Dmaven.repo.local={}\n", repository.display());
    fs::write(empty_folder(&project.join(".mvn"))?.join("maven.config"), options)?;
    run("new Maven project", &mut shell(project, &[block("sh")?, "mvn test"])?)
}

fn pytest(manual: &str, project: &Path) -> Result<()> {
    let block = |language| code_block(manual, "pytest", language);
    fs::write(project.join("pytest.ini"), block("ini")?)?;
    fs::write(project.join("test_failover.py"), block("python")?)?;
    fs::copy(root().join("tests/packages/test_fixture.py"), project.join("test_fixture.py"))?;
    fs::copy(root().join("examples/pytest/requirements.txt"), project.join("pins.txt"))?;
    let mut script = shell(project, &[block("sh")?, ".venv/bin/ottla --version", ".venv/bin/pytest"])?;
    run("new virtual environment", script.env("PIP_CONSTRAINT", "pins.txt").env("PIP_QUIET", "1"))
}

/// A bash command that runs `lines` in `folder`, without Rust or `ottla` on `PATH` and without the variables that would
/// select another binary or cluster.
fn shell(folder: &Path, lines: &[&str]) -> Result<Command> {
    let path = env::var_os("PATH").unwrap_or_default();
    let path =
        env::split_paths(&path).filter(|dir| !["cargo", "rustc", "ottla"].iter().any(|name| dir.join(name).exists()));
    let mut bash = Command::new("bash");
    bash.args(["-euc", &lines.join("\n")]).current_dir(folder).env("PATH", env::join_paths(path)?);
    for name in ["OTTLA", "BOOTSTRAP_SERVERS", "PYTHONPATH", "LD_LIBRARY_PATH", "BASH_ENV"] {
        bash.env_remove(name);
    }
    Ok(bash)
}

/// The first code block of a language in a section of the manual.
fn code_block<'a>(manual: &'a str, heading: &str, language: &str) -> Result<&'a str> {
    let section = manual.split("\n## ").find(|section| section.lines().next() == Some(heading));
    let block = section.and_then(|section| section.split_once(&format!("```{language}\n"))?.1.split("```").next());
    block.ok_or_else(|| format!("docs/install.md has no {language} block under \"{heading}\"").into())
}

//! `ottla lesson check`: lessons proved. Serves authors and CI; invariant: a lesson that does not do what its text says
//! fails, with a sentence.

use crate::{files, messages::msg};
use ottla_lesson::{Lesson, check_with_glossary, glossary, parse_glossary};
use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

#[derive(Debug, clap::Args)]
pub struct Options {
    #[arg(value_name = "PATH", required = true, help = msg!(cli_lesson_paths))]
    paths: Vec<PathBuf>,
}

pub fn main(options: &Options) -> ExitCode {
    let lessons = match files::find(&options.paths, "md") {
        Ok(lessons) if !lessons.is_empty() => lessons,
        Ok(_) => {
            eprintln!("{}", msg!(cli_lesson_none));
            return ExitCode::from(2);
        }
        Err(error) => {
            eprintln!("{error}");
            return ExitCode::from(2);
        }
    };
    let mut failed = 0;
    files::each(&lessons, files::processors(), findings, |path, findings| {
        println!("{} {}", if findings.is_empty() { "ok  " } else { "FAIL" }, path.display());
        findings.iter().for_each(|finding| println!("       {finding}"));
        failed += usize::from(!findings.is_empty());
    });
    println!("{}", msg!(cli_lesson_summary, passed = lessons.len() - failed, failed));
    if failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn findings(path: &Path) -> Vec<String> {
    let text = match files::read(path) {
        Ok(text) => text,
        Err(error) => return vec![error.to_string()],
    };
    // An author's glossary applies without a rebuild.
    let beside = path.with_file_name("glossary.toml");
    let terms = if beside.is_file() {
        files::read(&beside).map_err(|error| error.to_string()).and_then(|text| parse_glossary(&text))
    } else {
        glossary()
    };
    match (Lesson::parse(&text), terms) {
        (Ok(lesson), Ok(terms)) => check_with_glossary(&lesson, &terms).into_iter().map(|f| f.0).collect(),
        (Err(error), _) => vec![error.to_string()],
        (_, Err(reason)) => vec![reason],
    }
}

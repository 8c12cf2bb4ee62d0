//! jopt-simple's two-column help: 80 characters wide, sorted by option, with continuation lines indented by two.

use super::{Argument, OptionSpec, wrap};
use ottla_collections::StableSort;

const TOTAL_WIDTH: usize = 80;
const GAP: usize = 2;

/// Formats the help text for an option table. `width` is the width of the real tool's help, if known.
pub fn help(width: Option<usize>, table: &[OptionSpec]) -> String {
    let mut options: Vec<&OptionSpec> = table.iter().collect();
    options.stable_sort_by_key(|o| o.name);
    let title = if options.iter().any(|option| option.required) { "Option (* = required)" } else { "Option" };
    let rows: Vec<(String, String)> = options.into_iter().map(row).collect();
    let widest =
        |pick: fn(&(String, String)) -> usize, min: &str| rows.iter().map(pick).max().unwrap_or(0).max(min.len());
    let left = widest(|r| r.0.chars().count(), title).min((TOTAL_WIDTH - GAP) / 2);
    let right = widest(|r| r.1.lines().map(|l| l.chars().count()).max().unwrap_or(0), "Description")
        .min(TOTAL_WIDTH - GAP - left);
    let line = "-".repeat(title.len());
    let headers = [(title, "Description"), (&line, "-----------")].map(|(a, b)| (a.to_owned(), b.to_owned()));
    let layout = |right: usize| -> Vec<(String, String)> {
        headers.iter().chain(&rows).flat_map(|row| wrap_row(row, left, right)).collect()
    };
    let mut lines = layout(right);
    // The wrapped lines determine the column widths (`Rows.fitToWidth`).
    let left = lines.iter().map(|line| line.0.chars().count()).max().unwrap_or(0);
    let mut right = lines.iter().map(|line| line.1.chars().count()).max().unwrap_or(0);
    if let Some(width) = width {
        let real = width - left - GAP;
        if right > real {
            lines = layout(real);
        }
        right = real;
    }
    lines.iter().map(|(option, description)| format!("{option:<left$}  {description:<right$}\n")).collect()
}

fn row(option: &OptionSpec) -> (String, String) {
    let value = match option.shown {
        "" => option.kind.shown().to_owned(),
        shown => format!("{}: {shown}", option.kind.shown()),
    };
    let star = if option.required { "* " } else { "" };
    let left = match option.argument {
        Argument::None => format!("--{}", option.name),
        Argument::Required | Argument::OneOrMore => format!("{star}--{} <{value}>", option.name),
        Argument::Optional => format!("--{} [{value}]", option.name),
    };
    let right = match option.default {
        "" => option.description.to_owned(),
        default => format!("{} (default: {default})", option.description),
    };
    (left, right.trim().to_owned())
}

/// Wraps a row to the column widths.
fn wrap_row((option, description): &(String, String), left: usize, right: usize) -> Vec<(String, String)> {
    let (options, descriptions) = (pieces(option, left), pieces(description, right));
    let cell = |list: &[String], at: usize| list.get(at).cloned().unwrap_or_default();
    (0..options.len().max(descriptions.len())).map(|at| (cell(&options, at), cell(&descriptions, at))).collect()
}

/// Wraps text to `width`.
fn pieces(text: &str, width: usize) -> Vec<String> {
    let mut pieces = Vec::new();
    for line in text.lines() {
        let mut piece = String::new();
        for word in wrap::pieces(line) {
            if piece.chars().count() + word.chars().count() > width {
                pieces.push(piece.trim_end().to_owned());
                piece = format!("  {word}");
            } else {
                piece.push_str(word);
            }
        }
        if !piece.is_empty() {
            pieces.push(piece);
        }
    }
    pieces
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::options::{Kind, flag, required_arg};

    #[test]
    fn help_has_two_columns() {
        const TABLE: &[OptionSpec] = &[
            flag("zero", "A flag."),
            required_arg(
                "bootstrap-server",
                Kind::String,
                "server to connect to",
                "REQUIRED: The server(s) to connect to.",
            ),
            required_arg("batch-size", Kind::Integer, "size", "The buffer size in bytes allocated for a partition.")
                .or("16384"),
        ];
        let text = help(None, TABLE);
        let lines: Vec<&str> = text.lines().collect();
        assert_eq!(lines[0], "Option                                 Description                           ");
        assert_eq!(lines[1], "------                                 -----------                           ");
        assert_eq!(lines[2], "--batch-size <Integer: size>           The buffer size in bytes allocated for");
        assert_eq!(lines[4], "--bootstrap-server <String: server to  REQUIRED: The server(s) to connect to.");
        assert_eq!(lines[5], "  connect to>                                                                ");
    }
}

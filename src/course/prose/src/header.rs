//! The complete header of a lesson. The blocks `:::goal`, `:::wrong` and `:::experiment` are tables of the header that an
//! author writes in the body, so that the file starts with the lesson.

use crate::{
    Experiment,
    sections::{Section, first_word, sections},
    split_front_matter,
};
use toml::{Table, Value};

/// Splits a lesson file into its header, with the tables from the body appended, and its body.
///
/// # Errors
/// Fails if there is no header, or if a block is malformed.
pub fn split_lesson(text: &str) -> Result<(String, &str), String> {
    let (header, body) =
        split_front_matter(text).ok_or("a lesson must start with a TOML header between two +++ lines")?;
    let mut header = header.to_owned();
    for section in sections(body)? {
        let Section::Block(name, content) = section else { continue };
        let (kind, rest) = first_word(name);
        let value = match kind {
            "goal" => goal(rest, &content),
            "wrong" => wrong(rest, &content),
            "experiment" => experiment(&content),
            _ => continue,
        };
        if let Some(next) = content.lines().find(|line| line.starts_with(":::")) {
            return Err(format!(":::{name} is not closed before {next}"));
        }
        let value = value.map_err(|reason| format!(":::{name}: {reason}"))?;
        header.push_str(&table([(kind, value)]).to_string());
    }
    Ok((header, body))
}

fn table<const N: usize>(entries: [(&str, Value); N]) -> Table {
    entries.into_iter().map(|(key, value)| (key.to_owned(), value)).collect()
}

fn lines(content: &str) -> Value {
    Vec::from_iter(content.lines().filter(|line| !line.is_empty())).into()
}

fn goal(rest: &str, hints: &str) -> Result<Value, String> {
    let (id, text) = first_word(rest);
    if text.is_empty() {
        return Err("write the goal's ID, and then its text".to_owned());
    }
    Ok(vec![table([("id", id.into()), ("text", text.into()), ("hints", lines(hints))])].into())
}

fn wrong(name: &str, actions: &str) -> Result<Value, String> {
    if name.is_empty() || actions.trim().is_empty() {
        return Err("name the mistake, and list its actions below".to_owned());
    }
    Ok(vec![table([("name", name.into()), ("run", lines(actions))])].into())
}

fn experiment(content: &str) -> Result<Value, String> {
    // Parsing it here gives an error the line number within the block.
    toml::from_str::<Experiment>(content).map_err(|error| error.to_string())?;
    content.parse::<Table>().map(Value::from).map_err(|error| error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Revision;

    #[test]
    fn blocks_in_the_body_mean_the_same_as_tables_in_the_header() {
        let older = "+++\nid = 'a'\n[[goal]]\nid = 'g'\ntext = 'Say \"hi\"'\nhints = ['A.', 'b \\n']\n\
                     [[wrong]]\nname = 'no topic'\nrun = ['[1] ls', '@ sleep 1']\n+++\n:::step S\ngoals = ['g']\n:::\n";
        let newer = "+++\nid = 'a'\n+++\n:::step S\n:::\n:::goal g Say \"hi\"\nA.\n\nb \\n\n:::\n\
                     :::wrong no topic\n[1] ls\n@ sleep 1\n:::\n";
        let header = |text| split_lesson(text).unwrap().0.parse::<Table>().unwrap();
        assert_eq!(header(newer), header(older));
        assert_eq!(Revision::parse(newer).unwrap(), Revision::parse(older).unwrap());
    }

    #[test]
    fn a_malformed_block_is_named() {
        for (body, expected) in [
            (":::goal g\n:::", ":::goal g: write the goal's ID"),
            (":::goal g G\n:::", ":::goal g G: it must be in a :::step"),
            (":::goal g G\nA hint.\n:::step S\n:::", ":::goal g G is not closed before :::step S"),
            (":::wrong w\n:::", ":::wrong w: name the mistake"),
            (":::experiment\nquestion = 'Q'\nfigur = 1\n:::", ":::experiment: TOML parse error at line 2"),
        ] {
            let error = Revision::parse(&format!("+++\n+++\n{body}")).unwrap_err();
            assert!(error.starts_with(expected), "{error}");
        }
    }
}

//! Puts any text into Markdown, so that none of it becomes markup.

/// The characters that can start markup anywhere in a line, in CommonMark or on GitHub.
const SPECIAL: &str = r"\`*_[]<&|~$";

/// Text as a code span on one line. In a table, its cell must also escape `|`.
pub fn code(text: &str) -> String {
    let text = text.replace(char::is_control, " ");
    let fence = "`".repeat(text.split(|c| c != '`').map(str::len).max().unwrap_or(0) + 1);
    let padding = if text.is_empty() || fence.len() > 1 { " " } else { "" };
    format!("{fence}{padding}{text}{padding}{fence}")
}

/// Text as prose, with its line breaks but without indentation.
pub fn text(text: &str) -> String {
    Vec::from_iter(text.replace("\r\n", "\n").split(['\n', '\r']).map(|it| line(it.trim()))).join("  \n")
}

fn line(line: &str) -> String {
    let mut escaped = String::new();
    for (at, c) in line.char_indices() {
        let (before, after) = (&line[..at], &line[at + c.len_utf8()..]);
        let ends_number = ".)".contains(c) && before.bytes().all(|it| it.is_ascii_digit());
        let starts_block = c.is_ascii_punctuation() && (at == 0 || ends_number);
        let is_in_word =
            c == '_' && before.ends_with(char::is_alphanumeric) && after.starts_with(char::is_alphanumeric);
        if starts_block || (SPECIAL.contains(c) && !is_in_word) {
            escaped.push('\\');
        }
        escaped.push(c);
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;
    use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

    const HOSTILE: [&str; 7] = [
        "a\r\r# Heading\r![i](x.png) <b>x</b>",
        "```\n<img src=x>\n~~~",
        "**x** _y_ `z` ``w`` &amp; \\* ~~s~~ $m$",
        "title\n===\n- item\n1. one\n2) two\n> quote\n\n    code",
        "a | b\n--|--",
        "[a]: b",
        "`",
    ];

    /// The words that a reader sees. Panics at any markup but paragraphs and code spans.
    fn rendered(markdown: &str) -> Vec<String> {
        let piece = |event| match event {
            Event::Text(text) | Event::Code(text) => text.to_string(),
            Event::HardBreak | Event::Start(Tag::Paragraph) | Event::End(TagEnd::Paragraph) => " ".to_owned(),
            other => panic!("{other:?} in {markdown}"),
        };
        let options = Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH | Options::ENABLE_MATH;
        String::from_iter(Parser::new_ext(markdown, options).map(piece)).split_whitespace().map(str::to_owned).collect()
    }

    #[test]
    fn text_and_code_are_rendered_as_written() {
        for hostile in HOSTILE {
            let words = Vec::from_iter(hostile.split_whitespace());
            assert_eq!(rendered(&text(hostile)), words);
            assert_eq!(rendered(&code(hostile)), words);
        }
    }

    #[test]
    fn ordinary_sentences_stay_readable_as_source() {
        let sentence = "18 lost. With acks=1 (NOT_ENOUGH_REPLICAS), broker-2 fails!";
        assert_eq!(text(sentence), sentence);
    }
}

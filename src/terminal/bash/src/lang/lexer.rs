//! The shell's lexer. Tokens have source spans, and each here-document is attached to its redirection.

use super::{
    SyntaxError, Word,
    ast::{Descriptor, Part},
    scan::{Scanner, WordMode, literal},
};

/// The kind of a token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum TokenKind {
    /// A word with its quoting.
    Word(Word),
    /// The digits, or `{NAME}`, before a redirection.
    Descriptor(Descriptor),
    /// An operator, such as `;`, `&&` or `>`.
    Operator(&'static str),
    /// The here-document body for the preceding `<<`.
    HereDocument(Word),
    /// `((…))` in command position.
    Arithmetic(Word),
    /// A newline.
    NewLine,
}

/// A token and its source span.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Token {
    pub(super) kind: TokenKind,
    pub(super) start: usize,
    pub(super) end: usize,
    /// The line on which the token starts.
    pub(super) line: u32,
}

const OPERATORS: &[&str] = &[
    ";;&", "<<<", "&>>", "&&", "||", ";;", ";&", "<<", ">>", "<>", ">&", "<&", "&>", ">|", "|&", "|", "&", ";", "<",
    ">", "(", ")",
];

/// Whether a command may follow this token. `(` is excluded so that nested `((` is not rescanned repeatedly.
pub(super) fn begins_command(previous: Option<&Token>) -> bool {
    match previous.map(|token| &token.kind) {
        None | Some(TokenKind::NewLine) => true,
        Some(TokenKind::Operator(operator)) => {
            matches!(*operator, ";" | "&" | "&&" | "||" | "|" | "|&" | ";;" | ";&" | ";;&" | ")")
        }
        Some(TokenKind::Word(word)) => word.plain().is_some_and(|word| {
            matches!(word, "for" | "if" | "elif" | "while" | "until" | "do" | "then" | "else" | "{" | "!" | "time")
        }),
        Some(_) => false,
    }
}

/// The word mode for the right operand, if `previous` is a comparison in `[[ … ]]`.
fn operand_mode(previous: Option<&Token>) -> Option<WordMode> {
    let Some(TokenKind::Word(word)) = previous.map(|token| &token.kind) else { return None };
    match word.plain()? {
        "=~" => Some(WordMode::Expression),
        "=" | "==" | "!=" => Some(WordMode::Plain),
        _ => None,
    }
}

/// A here-document whose body begins on the next line.
struct PendingDocument {
    token: usize,
    end: String,
    quoted: bool,
    strip_tabs: bool,
}

/// Splits `text` into tokens. `depth` is the number of enclosing substitutions, and `line` is the number of the first line.
pub(super) fn tokens(text: &str, depth: u32, line: u32) -> Result<Vec<Token>, SyntaxError> {
    let mut scanner = Scanner::new(text, depth, line)?;
    let mut tokens = Vec::new();
    let mut documents = Vec::new();
    // Words inside `[[ … ]]` follow special rules.
    let mut in_condition = false;
    // Words inside `NAME=(…)` are array elements.
    let mut in_list = false;
    loop {
        scanner.skip_blanks();
        let start = scanner.position();
        let line = scanner.line_number();
        let Some(c) = scanner.peek() else { break };
        let kind = match c {
            '#' => {
                scanner.skip_line();
                continue;
            }
            '\n' => {
                scanner.next();
                read_documents(&mut scanner, &mut tokens, &mut documents)?;
                TokenKind::NewLine
            }
            '(' if begins_command(tokens.last()) && scanner.at_arithmetic() => {
                TokenKind::Arithmetic(scanner.arithmetic()?.unwrap_or_default())
            }
            _ if in_list && c == '[' => TokenKind::Word(scanner.word_as(WordMode::Member)?),
            _ => match token(&mut scanner, tokens.last(), &mut in_condition)? {
                TokenKind::Operator("<<") if !in_condition => {
                    document_start(&mut scanner, &mut tokens, &mut documents)?;
                    continue;
                }
                kind => {
                    in_list = match kind {
                        TokenKind::Operator("(") => begins_list(tokens.last(), start),
                        TokenKind::Operator(")") => false,
                        _ => in_list,
                    };
                    kind
                }
            },
        };
        tokens.push(Token { kind, start, end: scanner.position(), line });
    }
    match documents.into_iter().next() {
        None => Ok(tokens),
        Some(document) => Err(SyntaxError::Document(document.end)),
    }
}

/// Whether a `(` directly follows `NAME=`.
fn begins_list(previous: Option<&Token>, start: usize) -> bool {
    previous.is_some_and(|token| {
        let assigns =
            matches!(&token.kind, TokenKind::Word(word) if word.plain().is_some_and(|text| text.ends_with('=')));
        assigns && token.end == start
    })
}

/// Reads the next word, operator or descriptor.
fn token(
    scanner: &mut Scanner<'_>,
    previous: Option<&Token>,
    in_condition: &mut bool,
) -> Result<TokenKind, SyntaxError> {
    if let Some(mode) = operand_mode(previous).filter(|_| *in_condition) {
        let word = scanner.word_as(mode)?;
        if !word.parts.is_empty() {
            return Ok(TokenKind::Word(word));
        }
    }
    if !*in_condition && let Some(descriptor) = scanner.descriptor() {
        return Ok(TokenKind::Descriptor(descriptor));
    }
    if !scanner.at_process_substitution()
        && let Some(operator) = OPERATORS.iter().find(|operator| scanner.take(operator))
    {
        return Ok(TokenKind::Operator(operator));
    }
    let in_command_position = begins_command(previous);
    let word = scanner.word_as(if in_command_position { WordMode::First } else { WordMode::Plain })?;
    match word.plain() {
        Some("[[") if in_command_position => *in_condition = true,
        Some("]]") => *in_condition = false,
        _ => {}
    }
    Ok(TokenKind::Word(word))
}

fn document_start(
    scanner: &mut Scanner<'_>,
    tokens: &mut Vec<Token>,
    documents: &mut Vec<PendingDocument>,
) -> Result<(), SyntaxError> {
    let strip_tabs = scanner.take("-");
    scanner.skip_blanks();
    let (start, line) = (scanner.position(), scanner.line_number());
    let word = scanner.word()?;
    if word.parts.is_empty() {
        return Err(SyntaxError::Unexpected(scanner.peek().map_or("newline".into(), |c| c.to_string())));
    }
    let quoted = word.plain().is_none();
    let end = word.parts.iter().map(literal).collect();
    tokens.push(Token { kind: TokenKind::Operator("<<"), start, end: scanner.position(), line });
    documents.push(PendingDocument { token: tokens.len(), end, quoted, strip_tabs });
    let kind = TokenKind::HereDocument(Word::default());
    tokens.push(Token { kind, start, end: scanner.position(), line });
    Ok(())
}

fn read_documents(
    scanner: &mut Scanner<'_>,
    tokens: &mut [Token],
    documents: &mut Vec<PendingDocument>,
) -> Result<(), SyntaxError> {
    for document in std::mem::take(documents) {
        let mut body = String::new();
        loop {
            let line = scanner.line().ok_or_else(|| SyntaxError::Document(document.end.clone()))?;
            let line = if document.strip_tabs { line.trim_start_matches('\t') } else { line };
            if line == document.end {
                break;
            }
            body.push_str(line);
            body.push('\n');
        }
        let word = match document.quoted {
            true => Word { parts: vec![Part::Literal { text: body, quoted: true }] },
            false => scanner.nested(&body)?.document()?,
        };
        tokens[document.token].kind = TokenKind::HereDocument(word);
    }
    Ok(())
}

//! A JAAS file, with the JDK's error messages.

use super::{
    LoginModule, is_control_flag,
    tokenizer::{Token, Tokenizer},
};
use std::{collections::BTreeMap, mem};

/// The login modules of each section, such as `KafkaServer`.
pub(super) type Sections = BTreeMap<String, Vec<LoginModule>>;

pub(super) fn parse(text: &str) -> Result<Sections, String> {
    let mut tokens = Tokenizer::new(text, true);
    let mut parser = Parser { next: tokens.next_token(), tokens };
    parser.sections()
}

fn syntax_error(detail: &str) -> String {
    format!("Configuration Error:\n\t{detail}")
}

struct Parser<'a> {
    tokens: Tokenizer<'a>,
    next: Token,
}

impl Parser<'_> {
    fn sections(&mut self) -> Result<Sections, String> {
        let mut sections = Sections::new();
        while self.next != Token::End {
            let name = if let Token::Text(name) = self.advance() { name } else { "null".to_owned() };
            self.symbol('{')?;
            let mut modules = Vec::new();
            while self.next != Token::Symbol('}') {
                modules.push(self.module()?);
            }
            self.advance();
            self.symbol(';')?;
            if sections.insert(name.clone(), modules).is_some() {
                return Err(syntax_error(&format!("Can not specify multiple entries for {name}")));
            }
        }
        Ok(sections)
    }

    fn module(&mut self) -> Result<LoginModule, String> {
        let class = self.text("module class name")?;
        let flag = self.text("controlFlag")?;
        if !is_control_flag(&flag) {
            return Err(syntax_error(&format!("Invalid control flag, {}", flag.to_ascii_uppercase())));
        }
        let mut options = BTreeMap::new();
        while self.next != Token::Symbol(';') {
            let key = self.text("option key")?;
            self.symbol('=')?;
            let value = self.text("option value")?;
            // Java replaces `${name}` with a system property, and the lab's programs have none.
            if let Some((name, _)) = value.split_once("${").and_then(|(_, rest)| rest.split_once('}')) {
                return Err(format!("unable to expand property {name}"));
            }
            options.insert(key, value);
        }
        self.advance();
        Ok(LoginModule { class, options })
    }

    fn advance(&mut self) -> Token {
        mem::replace(&mut self.next, self.tokens.next_token())
    }

    fn symbol(&mut self, symbol: char) -> Result<(), String> {
        if self.next != Token::Symbol(symbol) {
            return Err(self.unexpected(&symbol.to_string()));
        }
        self.advance();
        Ok(())
    }

    fn text(&mut self, expected: &str) -> Result<String, String> {
        let Token::Text(text) = &mut self.next else { return Err(self.unexpected(expected)) };
        let text = mem::take(text);
        self.advance();
        Ok(text)
    }

    fn unexpected(&self, expected: &str) -> String {
        let line = self.tokens.line;
        syntax_error(&match &self.next {
            Token::End => format!("expected [{expected}], read [end of file]"),
            Token::Symbol('{' | '}' | ';' | '=') => format!("Line {line}: expected [{expected}]"),
            Token::Text(found) => format!("Line {line}: expected [{expected}], found [{found}]"),
            _ => format!("Line {line}: expected [{expected}], found [null]"),
        })
    }
}

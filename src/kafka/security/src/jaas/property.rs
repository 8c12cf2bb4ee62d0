//! The value of `sasl.jaas.config`, with Kafka's error messages.

use super::{
    LoginModule, is_control_flag,
    tokenizer::{Token, Tokenizer},
};
use std::collections::BTreeMap;

/// Parses the value, which must have exactly one login module.
pub(super) fn parse(text: &str) -> Result<LoginModule, String> {
    let mut tokens = Tokenizer::new(text, false);
    let mut modules = Vec::new();
    loop {
        match tokens.next_token() {
            Token::End => break,
            first => modules.push(parse_module(first, &mut tokens)?),
        }
    }
    match modules.len() {
        0 | 1 => modules.pop().ok_or_else(|| "Login module not specified in JAAS config".to_owned()),
        count => Err(format!("JAAS config property contains {count} login modules, should be 1 module")),
    }
}

fn parse_module(first: Token, tokens: &mut Tokenizer<'_>) -> Result<LoginModule, String> {
    match tokens.next_token() {
        Token::Text(flag) if is_control_flag(&flag) => {}
        Token::Text(flag) => return Err(format!("Invalid login module control flag '{flag}' in JAAS config")),
        Token::End => return Err("Login module control flag not specified in JAAS config".into()),
        _ => return Err("Login module control flag is not available in the JAAS config".into()),
    }
    let mut options = BTreeMap::new();
    loop {
        let key = match tokens.next_token() {
            Token::Symbol(';') => break,
            Token::End => return Err("JAAS config entry not terminated by semi-colon".into()),
            Token::Text(key) => key,
            _ => "null".to_owned(),
        };
        let (Token::Symbol('='), Token::Text(value)) = (tokens.next_token(), tokens.next_token()) else {
            return Err(format!("Value not specified for key '{key}' in JAAS config"));
        };
        options.insert(key, value);
    }
    match first {
        Token::Text(class) if !class.is_empty() => Ok(LoginModule { class, options }),
        _ => Err("invalid LoginModule name".into()),
    }
}

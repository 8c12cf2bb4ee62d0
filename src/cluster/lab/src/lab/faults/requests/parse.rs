//! The parser of `fault request`.

use crate::{
    lab::faults::command::{MAX_MS, millis},
    messages::msg,
};
use ottla_broker::faults::{CLIENT_APIS, RequestEffect, RequestFault, injectable_errors, names_group, names_topic};
use ottla_wire::{ApiKey, ErrorCode, api::api_name};

/// Parses the words after `request`.
pub(super) fn parse(id: u32, words: &[&str]) -> Result<RequestFault, String> {
    let [name, rest @ ..] = words else { return Err(msg!(fault_request_usage).to_owned()) };
    let api = CLIENT_APIS.iter().copied().find(|api| api_name(*api as i16).eq_ignore_ascii_case(name));
    let apis = || Vec::from_iter(CLIENT_APIS.iter().map(|api| api_name(*api as i16))).join(", ");
    let api = api.ok_or_else(|| msg!(fault_unknown_api, api = name, apis = apis()))?;
    let (effect, options) = match rest {
        ["lose-response", rest @ ..] => (RequestEffect::LoseResponse, rest),
        ["delay", duration, rest @ ..] => (RequestEffect::Delay(millis(duration, MAX_MS)?), rest),
        ["delay-response", duration, rest @ ..] => (RequestEffect::DelayResponse(millis(duration, MAX_MS)?), rest),
        ["error", name, rest @ ..] => (RequestEffect::Error(error(api, name)?), rest),
        _ => return Err(msg!(fault_request_usage).to_owned()),
    };
    let (mut fault, mut options) = (RequestFault::new(id, api, effect), options.iter().copied());
    while let Some(word) = options.next() {
        let separate = || (word, options.next().filter(|value| !value.starts_with("--")).unwrap_or_default());
        let (option, value) = word.split_once('=').unwrap_or_else(separate);
        set_option(&mut fault, option, value)?;
    }
    Ok(fault)
}

fn error(api: ApiKey, name: &str) -> Result<ErrorCode, String> {
    injectable_errors(api).find(|error| error.name().eq_ignore_ascii_case(name)).ok_or_else(|| {
        let errors = Vec::from_iter(injectable_errors(api).map(ErrorCode::name));
        msg!(
            fault_unsupported_error,
            api = api_name(api as i16),
            error = name,
            count = errors.len(),
            errors = errors.join(", ")
        )
    })
}

fn set_option(fault: &mut RequestFault, option: &str, value: &str) -> Result<(), String> {
    let filter = match option {
        "--count" => {
            fault.count = value.parse().ok().filter(|count| *count > 0);
            return if fault.count.is_some() || value == "all" { Ok(()) } else { Err(msg!(fault_bad_count, value)) };
        }
        "--client-id" => &mut fault.client_id,
        "--topic" if names_topic(fault.api) => &mut fault.topic,
        "--group" if names_group(fault.api) => &mut fault.group,
        "--topic" | "--group" => return Err(msg!(fault_unsupported_filter, option, api = api_name(fault.api as i16))),
        _ => return Err(msg!(fault_unknown_option, option)),
    };
    if value.is_empty() || filter.replace(value.to_owned()).is_some() {
        return Err(msg!(fault_one_value, option));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_world::Rng;

    fn parse_line(line: &str) -> Result<RequestFault, String> {
        parse(1, &Vec::from_iter(line.split_whitespace()))
    }

    #[test]
    fn names_ignore_case_and_options_have_two_forms() {
        let fault =
            parse_line("offsetcommit error not_coordinator --count=all --group a=b --topic=--t --client-id c").unwrap();
        assert_eq!((fault.api, fault.effect), (ApiKey::OffsetCommit, RequestEffect::Error(ErrorCode::NotCoordinator)));
        assert_eq!([fault.group, fault.topic, fault.client_id].map(Option::unwrap), ["a=b", "--t", "c"]);
        assert_eq!(fault.count, None);
    }

    #[test]
    fn errors_say_what_is_allowed() {
        for (line, part) in [
            ("Produce", "lose-response"),
            ("Vote lose-response", "Produce, Fetch"),
            ("Produce delay 5", "such as 300ms"),
            ("Produce error OUT_OF_ORDER_SEQUENCE_NUMBER", "NOT_ENOUGH_REPLICAS"),
            ("EndTxn error PRODUCER_FENCED", "NOT_COORDINATOR"),
            ("Metadata error NONE", "no error can be injected"),
            ("Fetch lose-response --group g", "Use --client-id"),
            ("Produce lose-response --count 0", "or all"),
            ("Produce lose-response --topic a --topic b", "one value"),
            ("Produce lose-response --topic --count 2", "one value"),
            ("Produce lose-response 3", "--count"),
        ] {
            let error = parse_line(line).unwrap_err();
            assert!(error.contains(part), "{line}: {error}");
        }
    }

    #[test]
    fn random_lines_give_an_armed_fault_or_a_message() {
        let words = [
            "lose-response",
            "delay",
            "error",
            "--count",
            "--topic=",
            "=",
            "all",
            "0",
            "5s",
            "é",
            "99999999999999999999h",
        ];
        let mut rng = Rng::new(1);
        for _ in 0..5000 {
            let mut line = vec!["Produce"];
            line.extend((0..rng.below(5)).map(|_| words[rng.below(words.len() as u64) as usize]));
            assert!(parse(1, &line).map_or_else(|error| !error.is_empty(), |fault| fault.is_armed()), "{line:?}");
        }
    }
}

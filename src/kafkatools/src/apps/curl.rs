//! `curl`, for the lab's REST services. Exit codes and error messages match the real tool.

use super::http::{Address, Exchange, Failure, Request, Response};
use bytes::Bytes;
use ottla_command::{
    files::{Files, resolve},
    program::Invocation,
};
use ottla_world::{Context, Fd, Input, Process, Time};
use std::any::Any;

const HELP: &str = "\
Usage: curl [options...] <url>
 -d, --data <data>     HTTP POST data; @FILE takes it from a file, @- from standard input
 -f, --fail            Fail fast with no output on HTTP errors
 -H, --header <header> Pass custom header(s) to server
 -i, --include         Include response headers in output
 -X, --request <method> Specify request method to use
 -s, --silent          Silent mode
 -S, --show-error      Show error even when -s is used
     --json <data>     HTTP POST JSON
";
/// The request timeout.
const TIMEOUT_MS: u64 = 120_000;

/// The parsed options.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Options {
    url: Option<String>,
    method: Option<String>,
    data: Vec<(String, bool)>,
    headers: Vec<(String, String)>,
    include: bool,
    silent: bool,
    fail: bool,
    help: bool,
}

/// The `curl` process.
#[derive(Clone, Debug)]
struct Curl {
    invocation: Invocation,
    options: Options,
    address: Option<Address>,
    exchange: Option<Exchange>,
    /// Buffered standard input, for `@-`.
    stdin: Option<Vec<u8>>,
}

/// Creates the `curl` process. Also returns whether the process reads standard input.
pub fn boxed(invocation: &Invocation) -> (Box<dyn Process>, bool) {
    let reads_stdin = invocation.args.iter().any(|arg| arg.ends_with("@-"));
    let curl = Curl {
        invocation: invocation.clone(),
        options: Options::default(),
        address: None,
        exchange: None,
        stdin: reads_stdin.then(Vec::new),
    };
    (Box::new(curl), reads_stdin)
}

impl Options {
    /// Parses the command line.
    ///
    /// # Errors
    /// curl's exit code and error message.
    fn parse(args: &[String]) -> Result<Options, (u8, String)> {
        let mut options = Options::default();
        let mut rest = args.iter();
        while let Some(arg) = rest.next() {
            let (letters, long) = match arg.strip_prefix("--") {
                Some(name) => (String::new(), Some(name)),
                None => (arg.strip_prefix('-').filter(|l| !l.is_empty()).unwrap_or_default().to_owned(), None),
            };
            if letters.is_empty() && long.is_none() {
                options.url.get_or_insert_with(|| arg.clone());
                continue;
            }
            let mut letters = letters.chars();
            let mut next = long.map(str::to_owned).or_else(|| letters.next().map(String::from));
            while let Some(option) = next {
                if options.set_flag(&option) {
                    next = letters.next().map(String::from);
                    continue;
                }
                let inline = letters.as_str().to_owned();
                let value = if inline.is_empty() { rest.next().cloned() } else { Some(inline) };
                options.set_value(arg, &option, value)?;
                next = None;
            }
        }
        Ok(options)
    }

    fn set_flag(&mut self, option: &str) -> bool {
        match option {
            "s" | "silent" => self.silent = true,
            "i" | "include" => self.include = true,
            "f" | "fail" => self.fail = true,
            "h" | "help" => self.help = true,
            "S" | "show-error" | "L" | "location" => {}
            _ => return false,
        }
        true
    }

    fn set_value(&mut self, arg: &str, option: &str, value: Option<String>) -> Result<(), (u8, String)> {
        if !matches!(option, "X" | "request" | "d" | "data" | "data-binary" | "json" | "H" | "header") {
            return Err((2, format!("option {arg}: is unknown")));
        }
        let value = value.ok_or_else(|| (2, format!("option {arg}: requires parameter")))?;
        match option {
            "X" | "request" => self.method = Some(value),
            "H" | "header" => {
                let (name, value) = value.split_once(':').unwrap_or((&value, ""));
                self.headers.push((name.trim().to_owned(), value.trim().to_owned()));
            }
            "json" => {
                self.headers.push(("Content-Type".to_owned(), "application/json".to_owned()));
                self.data.push((value, true));
            }
            option => self.data.push((value, option == "data-binary")),
        }
        Ok(())
    }
}

/// Splits a URL into its address and request target.
fn url(text: &str) -> Result<(Address, String), (u8, String)> {
    let rest = match text.split_once("://") {
        Some(("http", rest)) => rest,
        Some((scheme, _)) => return Err((1, format!("Protocol \"{scheme}\" not supported"))),
        None => text,
    };
    let at = rest.find(['/', '?']).unwrap_or(rest.len());
    let (authority, target) = rest.split_at(at);
    let address = if authority.contains(':') { authority.to_owned() } else { format!("{authority}:80") };
    let address = Address::parse(&address).ok_or_else(|| (3, "URL rejected: Bad hostname or port".to_owned()))?;
    let target = if target.starts_with('/') { target.to_owned() } else { format!("/{target}") };
    Ok((address, target.replace(' ', "%20")))
}

impl Curl {
    fn send_request(&mut self, cx: &mut Context<'_>) -> Result<(), (u8, String)> {
        let Some(text) = &self.options.url else {
            return Err((2, "(2) no URL specified\ncurl: try 'curl --help' for more information".to_owned()));
        };
        let (address, target) = url(text).map_err(|(code, reason)| (code, format!("({code}) {reason}")))?;
        let body = self.body(cx)?;
        let method = match &self.options.method {
            Some(method) => method.clone(),
            None => if self.options.data.is_empty() { "GET" } else { "POST" }.to_owned(),
        };
        let mut headers = vec![("Host".to_owned(), address.to_string()), ("User-Agent".into(), "curl/8.5.0".into())];
        let has_type = self.options.headers.iter().any(|(name, _)| name.eq_ignore_ascii_case("content-type"));
        if !self.options.data.is_empty() && !has_type {
            headers.push(("Content-Type".to_owned(), "application/x-www-form-urlencoded".to_owned()));
        }
        headers.extend(self.options.headers.iter().cloned());
        let request = Request { method, target, headers, body };
        self.exchange = Some(Exchange::begin(cx, &address, &request, TIMEOUT_MS));
        self.address = Some(address);
        Ok(())
    }

    fn body(&self, cx: &Context<'_>) -> Result<Bytes, (u8, String)> {
        let mut parts: Vec<Vec<u8>> = Vec::new();
        for (data, binary) in &self.options.data {
            let Some(file) = data.strip_prefix('@') else {
                parts.push(data.clone().into_bytes());
                continue;
            };
            let found = match file {
                "-" => self.stdin.clone(),
                file => Files::new(cx).read_all(&resolve(&self.invocation.cwd, file)).map(|data| data.to_vec()),
            };
            let mut text = found.ok_or_else(|| (26, format!("(26) Failed to open {file}")))?;
            if !binary {
                text.retain(|byte| !matches!(byte, b'\n' | b'\r'));
            }
            parts.push(text);
        }
        Ok(parts.join(&b'&').into())
    }

    fn handle_response(&self, cx: &mut Context<'_>, outcome: Result<Response, Failure>) {
        let response = match outcome {
            Ok(response) => response,
            Err(failure) => return self.fail(cx, self.describe_failure(failure)),
        };
        if self.options.fail && response.status >= 400 {
            return self.fail(cx, (22, format!("(22) The requested URL returned error: {}", response.status)));
        }
        if self.options.include {
            let headers = response.headers.iter().map(|(name, value)| format!("{name}: {value}\n"));
            cx.print(Fd::Stdout, format!("{}\n{}\n", response.status_line(), headers.collect::<String>()));
        }
        if !response.body.is_empty() {
            cx.print(Fd::Stdout, response.body);
        }
        cx.exit(0);
    }

    fn describe_failure(&self, failure: Failure) -> (u8, String) {
        let Some(Address { host, port }) = &self.address else { return (7, String::new()) };
        match failure {
            Failure::UnknownHost => (6, format!("(6) Could not resolve host: {host}")),
            Failure::Refused => {
                (7, format!("(7) Failed to connect to {host} port {port} after 0 ms: Couldn't connect to server"))
            }
            Failure::Closed => (52, "(52) Empty reply from server".to_owned()),
            Failure::TimedOut => (28, format!("(28) Operation timed out after {TIMEOUT_MS} milliseconds")),
            Failure::NoHttp => (1, "(1) Received HTTP/0.9 when not allowed".to_owned()),
        }
    }

    fn fail(&self, cx: &mut Context<'_>, (code, message): (u8, String)) {
        let shows_error =
            !self.options.silent || self.invocation.args.iter().any(|arg| arg.contains('S') && arg.starts_with('-'));
        if shows_error {
            cx.print(Fd::Stderr, format!("curl: {message}\n"));
        }
        cx.exit(code);
    }
}

impl Process for Curl {
    fn name(&self) -> &str {
        "curl"
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        let result = match &input {
            Input::Start => match Options::parse(&self.invocation.args) {
                Ok(options) if options.help => {
                    cx.print(Fd::Stdout, HELP);
                    return cx.exit(0);
                }
                Ok(options) => {
                    self.options = options;
                    if self.stdin.is_some() { Ok(()) } else { self.send_request(cx) }
                }
                Err(error) => Err(error),
            },
            Input::Stdin(data) => {
                self.stdin.get_or_insert_default().extend_from_slice(data);
                Ok(())
            }
            Input::StdinClosed if self.stdin.is_some() && self.exchange.is_none() => self.send_request(cx),
            Input::Signal(signal) => return cx.exit(128 + signal.number()),
            input => {
                if let Some(outcome) = self.exchange.as_mut().and_then(|exchange| exchange.handle(cx, input)) {
                    self.handle_response(cx, outcome);
                }
                Ok(())
            }
        };
        if let Err(error) = result {
            self.fail(cx, error);
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        self.exchange.as_ref().map(Exchange::next_wakeup)
    }

    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<Options, (u8, String)> {
        Options::parse(&line.split(' ').map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn parses_options() {
        let options = parse("-sXPUT localhost:9200/a -H Accept:text -d x --data-binary @f").unwrap();
        assert!(
            options.silent
                && options.method.as_deref() == Some("PUT")
                && options.url.as_deref() == Some("localhost:9200/a")
        );
        assert_eq!(options.data, [("x".into(), false), ("@f".into(), true)]);
        assert_eq!(parse("-d").unwrap_err(), (2, "option -d: requires parameter".into()));
        assert_eq!(parse("--fly x").unwrap_err(), (2, "option --fly: is unknown".into()));
    }

    #[test]
    fn parses_urls() {
        let shown = |text| url(text).map(|(address, target)| format!("{address} {target}")).map_err(|(code, _)| code);
        assert_eq!(
            shown("http://localhost:9200/posts/_search?q=a b"),
            Ok("localhost:9200 /posts/_search?q=a%20b".into())
        );
        assert_eq!(shown("localhost:9200?x"), Ok("localhost:9200 /?x".into()));
        assert_eq!(shown("localhost"), Ok("localhost:80 /".into()));
        assert_eq!(shown("https://x"), Err(1));
        assert_eq!(shown("localhost:x"), Err(3));
    }
}

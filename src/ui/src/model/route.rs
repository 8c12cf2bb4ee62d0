//! Addresses within the page: `#/lesson/acks`, `#/sandbox`, `#/tool/kafka-topics`. Serves links and the browser's history; invariant: what is
//! written is read back.

/// What the address asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// No lesson or tool. `www/route.js` shows the front page for such an address.
    Start,
    /// A lesson, by its id.
    Lesson(String),
    /// The lab without a lesson.
    Sandbox,
    /// The reference of a tool, over whatever is open.
    Tool(String),
    /// Somebody's run, which is in the address.
    Run(String),
    /// The console of the lab that is open, or was open last.
    Console,
}

impl Route {
    /// Reads the part of an address from `#` on. What names no place is the start.
    pub fn parse(hash: &str) -> Self {
        let path = hash.trim_start_matches('#').trim_matches('/');
        match path.split_once('/') {
            Some(("lesson", id)) if is_id(id) => Self::Lesson(id.to_owned()),
            Some(("tool", name)) if is_id(name) => Self::Tool(name.to_owned()),
            Some(("run", run)) if !run.is_empty() => Self::Run(run.to_owned()),
            None if path == "sandbox" => Self::Sandbox,
            None if path == "console" => Self::Console,
            _ => Self::Start,
        }
    }

    /// The address of a lesson, or of the sandbox.
    pub fn hash(lesson: Option<&str>) -> String {
        lesson.map_or_else(|| "#/sandbox".to_owned(), |id| format!("#/lesson/{id}"))
    }

    /// The address of a run.
    pub fn run(link: &str) -> String {
        format!("#/run/{link}")
    }

    /// The address of a tool's reference.
    pub fn tool(name: &str) -> String {
        format!("#/tool/{name}")
    }
}

fn is_id(id: &str) -> bool {
    !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses() {
        let table = [
            ("", Route::Start),
            ("#/", Route::Start),
            ("#/lesson/", Route::Start),
            ("#/lesson/a/b", Route::Start),
            ("#/lesson/<b>", Route::Start),
            ("#/sandbox", Route::Sandbox),
            ("#/sandbox/", Route::Sandbox),
            ("#/console", Route::Console),
            ("#/lesson/broker-dies", Route::Lesson("broker-dies".into())),
        ];
        for (hash, route) in table {
            assert_eq!(Route::parse(hash), route, "{hash}");
        }
        assert_eq!(Route::parse(&Route::tool("kcat")), Route::Tool("kcat".into()));
        assert_eq!(Route::parse(&Route::run("1.aB_-")), Route::Run("1.aB_-".into()));
        assert_eq!(Route::parse("#/run/"), Route::Start);
        assert_eq!(Route::parse(&Route::hash(None)), Route::Sandbox);
        assert_eq!(Route::parse(&Route::hash(Some("acks"))), Route::Lesson("acks".into()));
    }
}

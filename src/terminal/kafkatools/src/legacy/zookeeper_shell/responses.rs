//! Handles responses in the ZooKeeper shell: prints results and sends follow-up requests.

use super::ZooKeeperShell;
use super::command::{Failure, Next, PERMS, Step, parse_acl};
use super::table::Parsed;
use ottla_collections::StableSort;
use ottla_java::Tool;
use ottla_wire::KafkaVersion;
use ottla_zookeeper::{Answer, Request, Stat, ZkError, child_of, java_date};

impl ZooKeeperShell {
    /// Handles the response to a command's current step.
    pub(super) fn handle_response(
        &mut self,
        tool: &mut Tool<'_, '_>,
        step: Step,
        response: Result<Answer, ZkError>,
    ) -> Result<Next, Failure> {
        match step {
            Step::Show(command) => {
                let path = command.args.first().cloned().unwrap_or_default();
                let response = response.map_err(|error| self.failure(&command, error, &path))?;
                self.show(tool, &command, response);
                Ok(Next::Done)
            }
            Step::Walk { command, mut stack, mut found } => {
                let path = stack.pop().unwrap_or_default();
                // A descendant may have been deleted during the traversal.
                let names = match response {
                    Ok(Answer::Children { mut names, .. }) => {
                        names.stable_sort();
                        names
                    }
                    Err(error) if found.is_empty() => return Err(self.failure(&command, error, &path)),
                    _ => Vec::new(),
                };
                if found.is_empty() {
                    found.push(path.clone());
                }
                let children: Vec<String> = names.iter().map(|name| child_of(&path, name)).collect();
                found.extend(children.iter().cloned());
                stack.extend(children.into_iter().rev());
                match stack.last() {
                    Some(next) => {
                        let request = Request::children(next.clone(), command.has('w'));
                        Ok(Next::Send(request, Step::Walk { command, stack, found }))
                    }
                    None => self.finish_walk(tool, command, found),
                }
            }
            Step::SendAll { command, mut requests } => {
                let path = command.args.first().cloned().unwrap_or_default();
                response.map_err(|error| self.failure(&command, error, &path))?;
                Ok(match requests.pop() {
                    Some(next) => Next::Send(next, Step::SendAll { command, requests }),
                    None => Next::Done,
                })
            }
            Step::Quit | Step::Close => Ok(Next::Wait(step)),
        }
    }

    /// Continues after the traversal. `found` lists parents before their children.
    fn finish_walk(&self, tool: &mut Tool<'_, '_>, command: Parsed, found: Vec<String>) -> Result<Next, Failure> {
        if command.name == "ls" {
            found.iter().for_each(|path| tool.println(path));
            return Ok(Next::Done);
        }
        let mut requests: Vec<Request> = match command.name.as_str() {
            "setAcl" => {
                let acl = parse_acl(tool, command.args.get(1).map_or("", String::as_str));
                let set = |path| Request::SetAcl { path, acl: acl.clone(), version: -1 };
                found.into_iter().rev().map(set).collect()
            }
            // Requests are popped from the end, so children are deleted first.
            _ => found.into_iter().map(|path| Request::delete(path, -1)).collect(),
        };
        match requests.pop() {
            Some(first) => Ok(Next::Send(first, Step::SendAll { command, requests })),
            None => Ok(Next::Done),
        }
    }

    fn show(&self, tool: &mut Tool<'_, '_>, command: &Parsed, response: Answer) {
        let wants_stat = command.has('s');
        match response {
            Answer::Created { path, .. } => tool.eprintln(format!("Created {path}")),
            Answer::Children { mut names, stat } => {
                names.stable_sort();
                let stat = stat.filter(|_| wants_stat || command.name == "ls2");
                let list = format!("[{}]", names.join(", "));
                // Kafka 2.8's shell prints the newline after the stat.
                match stat {
                    Some(stat) if self.version == KafkaVersion::V2_8 && command.name == "ls" => {
                        tool.print(list.as_bytes());
                        print_stat(tool, &stat);
                        tool.println("");
                    }
                    stat => {
                        tool.println(list);
                        stat.iter().for_each(|stat| print_stat(tool, stat));
                    }
                }
            }
            Answer::Data { data, stat } => {
                tool.println(data.map_or("null".into(), |data| String::from_utf8_lossy(&data).into_owned()));
                if wants_stat {
                    print_stat(tool, &stat);
                }
            }
            Answer::Acl { acl, stat } => {
                for entry in acl {
                    let letters = PERMS.iter().filter(|(_, bit)| entry.perms & bit != 0).map(|(letter, _)| letter);
                    let (scheme, id, letters) = (entry.id.scheme, entry.id.id, letters.collect::<String>());
                    tool.println(format!("'{scheme},'{id}\n: {letters}"));
                }
                if wants_stat {
                    print_stat(tool, &stat);
                }
            }
            Answer::Stat(stat) if wants_stat || command.name == "stat" => print_stat(tool, &stat),
            Answer::Synced { .. } => tool.println("Sync is OK"),
            Answer::Ephemerals(paths) => tool.println(format!("[{}]", paths.join(", "))),
            Answer::Count(count) => tool.println(count.to_string()),
            Answer::Identities(ids) => {
                tool.println("Auth scheme: User");
                ids.iter().for_each(|id| tool.println(format!("{}: {}", id.scheme, id.id)));
            }
            _ => {}
        }
    }

    /// Converts an error to the shell's message.
    fn failure(&self, command: &Parsed, error: ZkError, path: &str) -> Failure {
        let is_old = self.version == KafkaVersion::V2_8;
        let message = match error {
            // In 2.8, `get` prints the raw exception.
            _ if is_old && command.name == "get" => {
                return Failure::new(format!(
                    "org.apache.zookeeper.KeeperException${error:?}Exception: {error} for {path}"
                ));
            }
            ZkError::NoNode => "Node does not exist:",
            ZkError::NoChildrenForEphemerals => "Ephemerals cannot have children:",
            ZkError::NodeExists => "Node already exists:",
            ZkError::NotEmpty => "Node not empty:",
            ZkError::InvalidAcl if !is_old => return Failure::new("Acl is not valid : null"),
            ZkError::InvalidAcl => "Acl is not valid :",
            ZkError::NoAuth if !is_old => "Insufficient permission :",
            ZkError::NoAuth => "Authentication is not valid :",
            ZkError::BadArguments => "Arguments are not valid :",
            ZkError::BadVersion => "version No is not valid :",
            _ if path.is_empty() => return Failure::new(error.to_string()),
            _ => return Failure::new(format!("{error} for {path}")),
        };
        Failure::new(format!("{message} {path}"))
    }
}

fn print_stat(tool: &mut Tool<'_, '_>, stat: &Stat) {
    let lines = [
        format!("cZxid = {:#x}", stat.czxid),
        format!("ctime = {}", java_date(stat.ctime)),
        format!("mZxid = {:#x}", stat.mzxid),
        format!("mtime = {}", java_date(stat.mtime)),
        format!("pZxid = {:#x}", stat.pzxid),
        format!("cversion = {}", stat.cversion),
        format!("dataVersion = {}", stat.version),
        format!("aclVersion = {}", stat.aversion),
        format!("ephemeralOwner = {:#x}", stat.ephemeral_owner),
        format!("dataLength = {}", stat.data_length),
        format!("numChildren = {}", stat.num_children),
    ];
    lines.iter().for_each(|line| tool.println(line));
}

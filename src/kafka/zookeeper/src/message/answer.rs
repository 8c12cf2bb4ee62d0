//! The bodies of successful responses. Decoding needs the request's opcode, which the response does not contain.

use super::op::Op;
use crate::ZkError;
use crate::acl::{Acl, Id};
use crate::jute::{Malformed, Reader, Record, Writer};
use crate::stat::Stat;
use bytes::Bytes;

/// A successful response.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the field names are self-explanatory")]
pub enum Answer {
    /// The created path, including any sequence suffix.
    Created {
        path: String,
        stat: Option<Stat>,
    },
    Deleted,
    /// A version check in a multi passed.
    Checked,
    /// The result of Exists, SetData or SetAcl.
    Stat(Stat),
    Data {
        data: Option<Bytes>,
        stat: Stat,
    },
    Children {
        names: Vec<String>,
        stat: Option<Stat>,
    },
    Acl {
        acl: Vec<Acl>,
        stat: Stat,
    },
    Synced {
        path: String,
    },
    /// One result per operation. In a write multi, either all succeed or all report an error.
    Multi(Vec<Result<Answer, ZkError>>),
    Ephemerals(Vec<String>),
    Count(i32),
    Identities(Vec<Id>),
    /// A persistent watch was added.
    Watching,
    /// An empty response.
    Done,
}

impl Answer {
    /// Encodes the response body.
    pub fn write(&self, to: &mut Writer) {
        match self {
            Answer::Created { path, stat } => {
                to.string(path);
                write_stat(to, stat.as_ref());
            }
            Answer::Stat(stat) => stat.write(to),
            Answer::Data { data, stat } => {
                to.buffer(data.as_deref());
                stat.write(to);
            }
            Answer::Children { names, stat } => {
                write_names(to, names);
                write_stat(to, stat.as_ref());
            }
            Answer::Acl { acl, stat } => {
                to.list(acl, |to, entry| entry.write(to));
                stat.write(to);
            }
            Answer::Synced { path } => {
                to.string(path);
            }
            Answer::Multi(parts) => write_multi(to, parts),
            Answer::Ephemerals(paths) => write_names(to, paths),
            Answer::Count(count) => {
                to.int(*count);
            }
            // The body is an error code, which is always 0.
            Answer::Watching => {
                to.int(0);
            }
            Answer::Identities(ids) => {
                to.list(ids, |to, id| id.write(to));
            }
            Answer::Deleted | Answer::Checked | Answer::Done => {}
        }
    }

    /// Decodes the response body for `op`.
    ///
    /// # Errors
    /// Fails if the body is malformed.
    pub fn read(op: Op, from: &mut Reader) -> Result<Answer, Malformed> {
        Ok(match op {
            Op::Create => Answer::Created { path: from.string()?, stat: None },
            Op::Create2 | Op::CreateContainer | Op::CreateTtl => {
                Answer::Created { path: from.string()?, stat: Some(Stat::read(from)?) }
            }
            Op::Delete | Op::DeleteContainer => Answer::Deleted,
            Op::Exists | Op::SetData | Op::SetAcl => Answer::Stat(Stat::read(from)?),
            Op::GetData | Op::Reconfig => Answer::Data { data: from.buffer()?, stat: Stat::read(from)? },
            Op::GetAcl => Answer::Acl { acl: from.list(Acl::read)?, stat: Stat::read(from)? },
            Op::GetChildren => Answer::Children { names: from.list(Reader::string)?, stat: None },
            Op::GetChildren2 => Answer::Children { names: from.list(Reader::string)?, stat: Some(Stat::read(from)?) },
            Op::Sync => Answer::Synced { path: from.string()? },
            Op::Multi | Op::MultiRead => Answer::Multi(read_multi(from)?),
            Op::GetEphemerals => Answer::Ephemerals(from.list(Reader::string)?),
            Op::CountDescendants => Answer::Count(from.int()?),
            Op::WhoAmI => Answer::Identities(from.list(Id::read)?),
            Op::Check => Answer::Checked,
            Op::AddWatch => from.int().map(|_| Answer::Watching)?,
            _ => Answer::Done,
        })
    }

    /// The opcode of this result within a multi response.
    fn op(&self) -> Op {
        match self {
            Answer::Created { stat: None, .. } => Op::Create,
            Answer::Created { .. } => Op::Create2,
            Answer::Deleted => Op::Delete,
            Answer::Stat(_) => Op::SetData,
            Answer::Data { .. } => Op::GetData,
            Answer::Children { .. } => Op::GetChildren,
            _ => Op::Check,
        }
    }
}

fn write_stat(to: &mut Writer, stat: Option<&Stat>) {
    if let Some(stat) = stat {
        stat.write(to);
    }
}

fn write_names(to: &mut Writer, names: &[String]) {
    to.list(names, |to, name| {
        to.string(name);
    });
}

/// The opcode of a failed operation in a multi response.
const FAILED: i32 = -1;

fn write_multi(to: &mut Writer, parts: &[Result<Answer, ZkError>]) {
    for part in parts {
        match part {
            Ok(answer) => {
                to.int(answer.op().code()).bool(false).int(0);
                answer.write(to);
            }
            Err(error) => {
                to.int(FAILED).bool(false).int(error.code()).int(error.code());
            }
        }
    }
    to.int(-1).bool(true).int(-1);
}

fn read_multi(from: &mut Reader) -> Result<Vec<Result<Answer, ZkError>>, Malformed> {
    let mut parts = Vec::new();
    loop {
        let (code, done, _) = (from.int()?, from.bool()?, from.int()?);
        parts.push(match code {
            _ if done => return Ok(parts),
            FAILED => Err(ZkError::from_code(from.int()?)),
            code => match Op::from_code(code).ok_or(Malformed)? {
                // Multis cannot be nested.
                Op::Multi | Op::MultiRead => return Err(Malformed),
                op => Ok(Answer::read(op, from)?),
            },
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn responses_round_trip() {
        let stat = Stat { czxid: 7, version: 2, ..Stat::default() };
        let parts = vec![
            Ok(Answer::Created { path: "/a".into(), stat: None }),
            Ok(Answer::Deleted),
            Ok(Answer::Checked),
            Ok(Answer::Stat(stat)),
            Err(ZkError::RolledBack),
            Err(ZkError::NoNode),
        ];
        let answers = [
            (Op::Create2, Answer::Created { path: "/a".into(), stat: Some(stat) }),
            (Op::GetData, Answer::Data { data: None, stat }),
            (Op::GetChildren, Answer::Children { names: vec!["a".into()], stat: None }),
            (Op::GetAcl, Answer::Acl { acl: Acl::open(), stat }),
            (Op::Multi, Answer::Multi(parts)),
            (Op::WhoAmI, Answer::Identities(vec![Id::new("ip", "127.0.0.1")])),
            (Op::Ping, Answer::Done),
        ];
        for (op, answer) in answers {
            let mut writer = Writer::default();
            answer.write(&mut writer);
            let mut reader = Reader::new(writer.finish());
            assert_eq!((Answer::read(op, &mut reader), reader.left()), (Ok(answer), 0));
        }
    }
}

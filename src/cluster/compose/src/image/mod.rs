//! Models the start scripts of the supported images: the file that each writes, and when it refuses to start.

mod apache;
mod bitnami;
mod bitnami_checks;
mod confluent;
mod kafka;
mod keys;
mod name;
mod registry;
mod script;
mod storage;
mod strict;
mod tools;
mod wurstmeister;
mod zookeeper;

use crate::{ComposeError, Notice, Server, file::Definition, messages::msg};
pub(crate) use apache::variables_for_base_file;
pub(crate) use keys::{is_read_by, variable_for};
pub(crate) use name::{ImageName, Program, split_reference};
use script::Script;
pub(crate) use tools::command_fault;

/// Facts about the whole project that one service's checks, notices and suggested fixes depend on.
#[derive(Clone, Debug, Default)]
pub(crate) struct Context {
    /// The number of Kafka nodes.
    pub kafka_nodes: usize,
    /// The address of the first ZooKeeper server.
    pub zookeeper: Option<String>,
    /// The volumes of services with a command of their own, which may run `chown` on them.
    pub prepared_volumes: Vec<String>,
    /// The volumes that exist before the project, and that Compose never deletes.
    pub external_volumes: Vec<String>,
    /// [`crate::Inputs::is_strict`].
    pub is_strict: bool,
}

/// Runs the model of an image's start script.
///
/// # Errors
/// The service uses something that is not supported, exceeds a limit, or names a tag that does not exist.
pub(crate) fn configure(
    definition: &Definition<'_>,
    image: ImageName<'_>,
    context: &Context,
) -> Result<(Server, Vec<Notice>), ComposeError> {
    let mut script = Script::new(definition, image, context);
    match image.program {
        Program::Kafka => kafka::configure(&mut script)?,
        Program::ZooKeeper => zookeeper::configure(&mut script)?,
        Program::SchemaRegistry => registry::configure(&mut script)?,
    }
    storage::apply_mounts(&mut script)?;
    let is_bitnami = definition.service.image.split('/').any(|owner| owner == "bitnami");
    // The check has a warning of its own for Docker Hub.
    let has_warning = context.is_strict && definition.service.moved_image().is_some();
    if is_bitnami && image.program == Program::Kafka && !has_warning {
        script.notices.add(script.image_line(), msg!(notice_bitnami_moved));
    }
    script.note_stray_characters();
    Ok((script.server, script.notices.0))
}

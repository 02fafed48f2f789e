//! Lists the texts that define a container, for code that only needs their locations.

use crate::Process;
use reading::text::Text;

/// The name, image, variables, mounts, ports and commands of a container.
pub fn texts_of_container(process: &Process) -> Vec<&Text> {
    let mut texts = vec![&process.name];
    texts.extend([&process.image, &process.restart, &process.user, &process.memory].into_iter().flatten());
    texts.extend(process.mounts.iter().map(|mount| &mount.target));
    texts.extend(process.instance.ports.iter().map(|port| &port.text));
    for variable in &process.environment {
        texts.push(&variable.name);
        texts.extend(&variable.value);
    }
    for command in [&process.command, &process.entrypoint, &process.health_test].into_iter().flatten() {
        texts.extend(&command.words);
    }
    texts
}

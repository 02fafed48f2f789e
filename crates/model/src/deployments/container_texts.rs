//! Lists the texts that define a container, for code that only needs their locations.

use crate::Process;
use kraftlint_reading::text::Text;

impl Process {
    /// The name, image, restart policy, user, memory limit, mounts, ports, variables and commands of a container.
    pub fn texts(&self) -> Vec<&Text> {
        let mut texts = vec![&self.name];
        texts.extend([&self.image, &self.restart, &self.user, &self.memory].into_iter().flatten());
        texts.extend(self.mounts.iter().map(|mount| &mount.target));
        texts.extend(self.instance.ports.iter().map(|port| &port.text));
        for variable in &self.environment {
            texts.push(&variable.name);
            texts.extend(&variable.value);
        }
        for command in [&self.command, &self.entrypoint, &self.health_test].into_iter().flatten() {
            texts.extend(&command.words);
        }
        texts
    }
}

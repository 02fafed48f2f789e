//! Commands that add files to a container, or make a key store with an unknown name.

use super::{Found, Search, Whom};
use model::{Aspect, Doubt};
use reading::source::path;
use reading::text::HOLE;

pub(super) fn find(search: &Search<'_>, found: &mut Found) {
    for command in search.commands() {
        let words = || command.texts();
        let subject = match command.program() {
            "docker" | "docker-compose" | "podman" | "kubectl" | "oc" if words().any(|word| word == "cp") => {
                let Some((_, target)) = words().next_back().and_then(|last| last.split_once(':')) else {
                    continue;
                };
                target
            }
            // A store whose name is known is among the files that scripts create.
            "keytool"
                if command
                    .value("-keystore")
                    .is_some_and(|store| path::file_name(store.as_str()).ends_with(HOLE)) =>
            {
                "*.jks"
            }
            _ => continue,
        };
        let subject = subject.replace(HOLE, "*");
        found.push((Whom::Setup, Doubt::new(Aspect::Files, command.span).subject(Some(&subject))));
    }
}

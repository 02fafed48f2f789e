//! Settings that reach a program as arguments inside a variable: `CMD_ARGS=--kafka.brokerConnect=…` and `JVM_OPTS=-Dkafka.brokerConnect=…`.

use crate::shared::prelude::*;
use kraftlint_knowledge::image::ContainerEnvironment;

/// The variables with arguments for the program itself (Kafdrop's start script), and those with options for Java.
const ARGUMENTS: &str = "CMD_ARGS";
const OF_JAVA: [&str; 4] = ["JVM_OPTS", "JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"];

/// Does the program get arguments that the files do not show?
pub(super) fn are_unknown(environment: &ContainerEnvironment<'_>) -> bool {
    environment.get(ARGUMENTS).is_some_and(|value| value.known().is_none() && value.slice().is_all_hole())
}

/// These settings, in the order in which they override each other.
pub(super) fn settings(environment: &ContainerEnvironment<'_>) -> Vec<Setting> {
    let mut out = Vec::new();
    for variable in environment.iter() {
        let start = match variable.name.as_str() {
            ARGUMENTS => "--",
            name if OF_JAVA.contains(&name) => "-D",
            _ => continue,
        };
        let Some(value) = &variable.value else { continue };
        for word in value.slice().split(b' ') {
            let Some((key, value)) = word.split_once(b'=') else { continue };
            let Some(own) = key.as_str().trim().strip_prefix(start) else { continue };
            out.push(
                Setting::new(
                    Text::decoded(key.as_str().trim(), key.span()),
                    value.trim().to_text(),
                    SettingOrigin::Override,
                )
                .for_key(own.to_lowercase()),
            );
        }
    }
    out
}

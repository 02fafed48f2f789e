//! Settings that reach a program as arguments inside a variable, such as `CMD_ARGS=--kafka.brokerConnect=…` or
//! `JVM_OPTS=-Dkafka.brokerConnect=…`.

use crate::shared::prelude::*;
use kraftlint_knowledge::image::ContainerEnvironment;

/// The variable that Kafdrop's start script passes to the program as arguments.
const ARGUMENTS_VARIABLE: &str = "CMD_ARGS";

const JVM_OPTION_VARIABLES: [&str; 4] = ["JVM_OPTS", "JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"];

/// Returns `true` if `CMD_ARGS` is set, but its whole value is unknown.
pub(super) fn are_unknown(environment: &ContainerEnvironment<'_>) -> bool {
    environment
        .get(ARGUMENTS_VARIABLE)
        .is_some_and(|value| value.known_str().is_none() && value.slice().is_all_hole())
}

/// Returns the settings in `CMD_ARGS` and in the JVM options. Later settings override earlier ones.
pub(super) fn settings(environment: &ContainerEnvironment<'_>) -> Vec<Setting> {
    let mut settings = Vec::new();
    for variable in environment.iter() {
        let prefix = match variable.name.as_str() {
            ARGUMENTS_VARIABLE => "--",
            name if JVM_OPTION_VARIABLES.contains(&name) => "-D",
            _ => continue,
        };
        let Some(arguments) = &variable.value else { continue };

        for argument in arguments.slice().split(b' ') {
            let Some((option, value)) = argument.split_once(b'=') else { continue };
            let Some(key) = option.as_str().trim().strip_prefix(prefix) else { continue };
            let name = Text::decoded(option.as_str().trim(), option.span());
            let setting = Setting::new(name, value.trim().to_text(), SettingOrigin::Override);
            settings.push(setting.for_key(key.to_lowercase()));
        }
    }
    settings
}

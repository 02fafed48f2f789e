//! Collects the environment variables of an application's container, provided that nothing else in its start may change its settings.

use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::reference::ImageReference;

/// A variable from the deployment or from an `ENV` instruction.
pub(super) struct ImageVariable {
    pub(super) name: String,
    /// The value, which is empty if the variable has none.
    pub(super) value: String,
}

/// Returns the variables of the process, followed by those of its Dockerfile.
///
/// Returns `None` if there may be more variables, if the application may get settings from its command or from copied files, or if the
/// image is for another kind of program.
pub(super) fn read_variables(reader: &mut Reader<'_>, process: &Process) -> Option<Vec<ImageVariable>> {
    let (image, _) = dockerfiles::read(reader, process.build.as_ref()?)?;
    // Such an image only shares its build context with the application that has the settings file.
    let is_other_program =
        matches!(ImageReference::parse(image.base.as_str()).name, "node" | "python" | "postgres" | "mysql");
    if is_other_program || process.environment_gap.is_some() {
        return None;
    }

    let commands = [&process.entrypoint, &process.command, &image.entrypoint, &image.command];
    let argv = Vec::from_iter(commands.into_iter().flatten().flat_map(|command| &command.words).cloned());
    if script::parse_argv(&argv).operands().map(Text::as_str).any(may_pass_settings)
        || image.files.iter().any(|copy| copy_may_override_settings(reader, copy))
    {
        return None;
    }

    let in_process = process.environment.iter().map(|variable| (&variable.name, variable.value.as_ref()));
    let in_image = image.variables.iter().map(|(name, value)| (name, Some(value)));
    let variables = in_process.chain(in_image).map(|(name, value)| ImageVariable {
        name: name.as_str().to_owned(),
        value: value.map(Text::as_str).unwrap_or_default().to_owned(),
    });
    Some(variables.collect())
}

/// Returns `true` if a part of a command may give settings to the application, as `-Dkey=value` and `--spring.profiles.active` do.
fn may_pass_settings(text: &str) -> bool {
    contains_any(text, &["-D", "--", "profile", "kafka", "config"])
}

/// Returns `true` if a `COPY` adds a start script that passes settings, or a settings file that overrides the one in the jar.
fn copy_may_override_settings(reader: &mut Reader<'_>, copy: &Mount) -> bool {
    let Some(source) = copy.source_in_project() else { return false };
    if !by_name::has_sh_extension(source) {
        // Spring prefers an external `application.*` file. One from `src/main/` is the same as that in the jar.
        return copy.target.as_str().contains("/application.") && !source.contains("src/main/");
    }

    let Some(script) = reader.code_at(source) else { return false };
    script.as_str().lines().any(|line| contains_any(line, &["java ", "export "]) && may_pass_settings(line))
}

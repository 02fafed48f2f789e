//! Whether the shell of a `docker stack deploy` may have the variables of `.env`, although the parsed commands do not show it.
//!
//! Unlike Compose, that command does not read `.env` itself. This is a search in text, and errs towards "may".

use crate::shared::compose_calls::ComposeCall;
use crate::shared::prelude::*;
use reading::comments;
use reading::source::is_makefile;
use reading::words::contains_any;

/// The ways to load an env file that the parsers for shell and make follow.
const PLAIN_LOADS: [&str; 3] = ["source ", ". ", "include "];

/// The other ways, on a line that names the file.
const OTHER_LOADS: [&str; 7] = ["$(", "`cat", "<", "xargs", "EnvironmentFile", "GITHUB_ENV", "env-cmd"];

/// The scripts, pipelines and guides that load a `.env`.
pub(super) struct DotenvLoaders(Vec<Loader>);

struct Loader {
    path: String,
    text: String,
    /// Each of its loads is a plain `source` or `include`.
    is_plain: bool,
}

impl DotenvLoaders {
    pub(super) fn find(reader: &Reader<'_>) -> DotenvLoaders {
        let may_load = |name: &str| by_name::has_commands(name) || name == ".envrc" || name.ends_with(".md");
        let mut paths = reader.files.listed(&may_load);
        paths.extend(reader.calls.iter().map(|one| reader.sources.name(one.routine.file).to_owned()));

        let mut loaders = Vec::new();
        for path in distinct(paths) {
            let Ok(content) = reader.content(&path) else { continue };
            let text = comments::blank(&path, &String::from_utf8_lossy(content.bytes())).into_owned();
            let is_plain = !text.contains("dotenv") && !has_load(&text, &OTHER_LOADS);
            if !is_plain || has_load(&text, &PLAIN_LOADS) {
                loaders.push(Loader { path, text, is_plain });
            }
        }
        DotenvLoaders(loaders)
    }

    pub(super) fn may_reach(&self, deploy: &ComposeCall) -> bool {
        self.0.iter().any(|loader| loader.may_reach(deploy))
    }
}

impl Loader {
    fn may_reach(&self, deploy: &ComposeCall) -> bool {
        let own = &deploy.command.file;
        if self.path == *own {
            // `HOURS=$HOURS docker stack deploy` passes on a variable that was loaded, but not exported.
            return !self.is_plain || deploy.variables.by_name.values().any(|value| value.known().is_none());
        }
        let name = if is_makefile(own) { "make " } else { path::file_name(own) };
        path::file_name(&self.path) == ".envrc" || self.text.contains(name)
    }
}

fn has_load(text: &str, ways: &[&str]) -> bool {
    text.lines().any(|line| line.contains(".env") && contains_any(line, ways))
}

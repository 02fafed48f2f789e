//! Chooses the examples that stand in for missing `.env` files, and which of their values to use.

use super::example_values::is_left_to_fill_in;
use super::host_identities::{HostProject, is_host, shared_identities};
use crate::shared::files::examples::{example_of, lacks_env_file};
use crate::shared::prelude::*;
use kraftlint_model::{DeploymentRef, LoadedModel};
use kraftlint_reading::compose::DotenvExample;
use kraftlint_reading::dotenv::{self, Dotenv};
use kraftlint_reading::interpolate::{UnsetReplacement, VariableValue};

/// An example of `.env`.
struct Example {
    used: DotenvExample,
    /// The values that are not left for the user to fill in.
    values: HashMap<String, String>,
}

/// The examples that set a variable of their project, by their folders. `loaded` was read without them.
pub(crate) fn find(files: &dyn Files, loaded: &LoadedModel) -> HashMap<String, DotenvExample> {
    let LoadedModel { model, sources, .. } = loaded;
    let mut projects = Groups::default();
    for (at, project) in model.deployments.entries() {
        // `docker stack deploy` does not read `.env`.
        if lacks_env_file(project) && project.stack_deploy.is_none() {
            projects.add(project.folder.as_str(), (at, project));
        }
    }

    let mut examples = HashMap::default();
    let mut users = Vec::new();
    for (folder, own) in projects {
        let is_missing = || files.kind(&path::child(folder, ".env")) == Kind::Missing;
        let Some(example) = Example::read(files, folder).filter(|_| is_missing()) else { continue };
        if own.iter().any(|(_, project)| example.is_used_by(project, sources)) {
            examples.insert(folder, example);
            users.extend(own.into_iter().filter(|(at, _)| is_host(model, *at)).map(|(at, _)| (folder, at)));
        }
    }
    if examples.is_empty() {
        return HashMap::default();
    }

    let deployed = DeployedHost::all(files, loaded);
    let hosts = users
        .iter()
        .filter_map(|(folder, at)| Some(HostProject { project: *at, values: &examples.get(folder)?.values }));
    let others = deployed.iter().map(|host| HostProject { project: host.project, values: &host.example });
    let mut unknown = shared_identities(loaded, hosts.chain(others));
    for name in deployed.iter().flat_map(DeployedHost::changed_variables) {
        unknown.extend(users.iter().map(|(folder, _)| (*folder, name.clone())));
    }
    for (folder, name) in unknown {
        if let Some(example) = examples.get_mut(folder).filter(|example| example.values.contains_key(&name)) {
            example.used.unknown.insert(name);
        }
    }
    examples.into_iter().map(|(folder, example)| (folder.to_owned(), example.used)).collect()
}

/// A host that has both a real env file and an example, with the values of each.
struct DeployedHost {
    project: DeploymentRef,
    real: HashMap<String, String>,
    example: HashMap<String, String>,
}

impl DeployedHost {
    fn all(files: &dyn Files, loaded: &LoadedModel) -> Vec<DeployedHost> {
        let mut hosts = Vec::new();
        for (at, project) in loaded.model.deployments.entries() {
            let Some(file) = project.env_files.last().filter(|_| is_host(&loaded.model, at)) else {
                continue;
            };
            let Some(example) = Example::read(files, &project.folder) else { continue };
            let real = values_of(&dotenv::parse(*file, loaded.sources.file(*file).content()));
            hosts.push(DeployedHost { project: at, real, example: example.values });
        }
        hosts
    }

    /// The variables in which the real file differs from the example. The other hosts will have changed them too.
    fn changed_variables(&self) -> impl Iterator<Item = &String> {
        self.example.iter().filter(|(name, value)| self.real.get(*name) != Some(value)).map(|(name, _)| name)
    }
}

/// Records which lines of the compose files have a variable. An example can only correct those.
pub(crate) fn mark_lines_with_variables(loaded: &mut LoadedModel) {
    let LoadedModel { model, sources, .. } = loaded;
    let mut lines = HashSet::default();
    for file in distinct(model.deployments.iter().flat_map(|project| &project.files).copied()) {
        for at in memchr::memchr_iter(b'$', sources.file(file).bytes()) {
            lines.insert(sources.line(Span::new(file, at..at)));
        }
    }
    model.compose.lines_with_variables = lines;
}

fn values_of(parsed: &Dotenv) -> HashMap<String, String> {
    let resolved =
        dotenv::resolve(parsed, &|_| VariableValue::Unset, &|_| VariableValue::Unset, UnsetReplacement::Hole);
    let values = resolved.variables.into_iter().filter_map(|(name, value)| Some((name, value?)));
    values.map(|(name, value)| (name.to_string(), value.as_str().to_owned())).collect()
}

impl Example {
    fn read(files: &dyn Files, folder: &str) -> Option<Example> {
        let path = example_of(files, &path::child(folder, ".env"))?;
        let mut sources = Sources::default();
        let file = sources.add(&path, files.read(&path).ok()?);
        let mut parsed = dotenv::parse(file, sources.file(file).content());

        let unset = unset_variables(&parsed);
        parsed.entries.retain(|entry| !unset.contains(entry.key.as_str()));
        Some(Example {
            used: DotenvExample { path, unset, unknown: HashSet::default() },
            values: values_of(&parsed),
        })
    }

    fn is_used_by(&self, project: &Deployment, sources: &Sources) -> bool {
        let texts = project.files.iter().map(|file| sources.file(*file).as_str());
        for text in texts {
            // A name without `$` counts too, since `environment` may pass it on as it is.
            let mut words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
            if words.any(|word| self.values.contains_key(word)) {
                return true;
            }
        }
        false
    }
}

/// The variables that the user still has to fill in, and those for Compose itself, which would change the project's name and files.
fn unset_variables(example: &Dotenv) -> HashSet<String> {
    let mut unset = HashSet::default();
    for entry in &example.entries {
        let name = entry.key.as_str();
        let is_usable = entry.value.as_ref().is_some_and(|value| !is_left_to_fill_in(name, &value.text));
        if is_usable && !name.starts_with("COMPOSE_") {
            unset.remove(name);
        } else {
            unset.insert(name.to_owned());
        }
    }
    unset
}

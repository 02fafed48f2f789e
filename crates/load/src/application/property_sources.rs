//! Frameworks merge the file of an application with other sources: more files, the variables and arguments of its container, and its code.
//! If one of these speaks of a login, the file alone does not show how the application connects.

use super::code;
use crate::shared::code_files;
use crate::shared::program::is_for_login;
use crate::shared::reader::Reader;
use knowledge::neighbour::Parser;
use model::{Model, Neighbour, Process, ProcessRef};
use reading::hash::{HashMap, HashSet};
use reading::source::path;
use reading::text::Text;

/// How many files with code are searched for an application.
const MOST: usize = 200;

/// Fills in [`Neighbour::has_other_login`] for the files of applications.
pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model) {
    let is_file = |n: &&Neighbour| n.process.is_none() && n.program.parser == Parser::Framework;
    let mut by_folder: HashMap<&str, Vec<&Neighbour>> = HashMap::default();
    for file in model.neighbours.iter().filter(is_file) {
        by_folder.entry(&file.folder).or_default().push(file);
    }
    if by_folder.is_empty() {
        return;
    }
    let in_containers = ContainerLogins::of(model);
    let mut sources: Option<Vec<String>> = None;
    let mut found = Vec::new();
    for (i, file) in model.neighbours.iter().enumerate().filter(|(_, n)| is_file(n)) {
        let in_folder = by_folder.get(file.folder.as_str()).into_iter().flatten().copied();
        let mut beside = in_folder.filter(|n| n.anchor != file.anchor);
        let has_login = |n: &Neighbour| n.settings.iter().any(|s| is_for_login(s.key()));
        // A profile with another address is an alternative. With the same one, it may be the one that the broker is for.
        let adds_to_it = |other: &Neighbour| {
            !path::file_name(&other.name).contains(['-', ':'])
                || address(other).is_none()
                || address(other) == address(file) && !has_login(file)
        };
        let in_files = beside.any(|other| has_login(other) && adds_to_it(other));
        // `spring.kafka.jaas.…` becomes the login of the whole JVM.
        let for_jvm = file
            .settings
            .iter()
            .any(|s| s.key().contains(".jaas.") && !s.key().ends_with("sasl.jaas.config"));
        let mut in_code = || {
            let (top, _) = file.folder.split_once("src/main/resources")?;
            let all = sources.get_or_insert_with(|| reader.files.listed(&code_files::is_code));
            let main = format!("{top}src/main");
            let mut texts =
                path::all_below(all, &main).take(MOST).filter_map(|name| code::read(reader, name));
            texts.find(|text| {
                ["security.protocol", "SECURITY_PROTOCOL_CONFIG"]
                    .iter()
                    .any(|word| text.as_str().contains(word))
            })
        };
        let has_address = file.links().next().is_some();
        if for_jvm || has_address && (in_files || in_containers.cover(&file.folder) || in_code().is_some()) {
            found.push(i);
        }
    }
    for i in found {
        model.neighbours.get_mut(i).into_iter().for_each(|file| file.has_other_login = true);
    }
}

fn address(file: &Neighbour) -> Option<&str> {
    file.links().next().map(|link| link.servers.value.as_str())
}

/// The folders whose applications may get a part of a login from their container.
pub(crate) struct ContainerLogins<'m>(HashSet<&'m str>);

impl<'m> ContainerLogins<'m> {
    pub(crate) fn of(model: &'m Model) -> Self {
        let mut folders = HashSet::default();
        for (deployment, p) in model.deployments.entries() {
            for (process, s) in p.processes.iter().enumerate() {
                let at = ProcessRef { deployment, process };
                let is_application = model.node_of(at).is_none()
                    && model.neighbour_of(at).is_none_or(|n| n.program.parser == Parser::Framework);
                if is_application && gives_login(s) {
                    folders.extend(built_from(s, path::parent(&p.folder)));
                }
            }
        }
        ContainerLogins(folders)
    }

    pub(crate) fn cover(&self, folder: &str) -> bool {
        path::upwards(folder).any(|above| self.0.contains(above) && path::is_below(folder, above))
    }
}

/// The part of `top` whose code the service may run. An image that is not built here may have been built from any folder.
fn built_from<'m>(process: &'m Process, top: &'m str) -> Option<&'m str> {
    match process.build.as_ref().and_then(|build| build.folder.as_deref()) {
        Some(context) if path::is_below(context, top) => Some(context),
        Some(context) if !path::is_below(top, context) => None,
        _ => Some(top),
    }
}

fn gives_login(process: &Process) -> bool {
    let options = process
        .environment
        .iter()
        .filter(|v| ["OPT", "JSON"].iter().any(|part| v.name.as_str().contains(part)));
    let mut texts = options.filter_map(|v| v.value.as_ref()).chain(process.words()).map(Text::as_str);
    process.environment.iter().any(|v| is_for_login(v.name.as_str()))
        || texts.any(|text| (text.contains("-D") || text.contains("spring")) && is_for_login(text))
}

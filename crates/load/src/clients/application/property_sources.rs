//! Frameworks merge the file of an application with other sources: more files, the variables and arguments of its container, and its code.
//! If one of these speaks of a login, the file alone does not show how the application connects.

use std::cell::LazyCell;

use super::code;
use crate::shared::prelude::*;
use crate::shared::programs::program::is_for_login;
use crate::shared::search::source_code;
use kraftlint_knowledge::neighbour::PropertiesParser;
use kraftlint_reading::comments;

/// For each neighbour: is it the file of an application that may get a login from elsewhere?
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<bool> {
    let is_file = |n: &Neighbour| n.process.is_none() && n.program.parser == PropertiesParser::Framework;
    let mut by_folder: HashMap<&str, Vec<&Neighbour>> = HashMap::default();
    for file in model.neighbours.iter().filter(|n| is_file(n)) {
        by_folder.entry(&file.folder).or_default().push(file);
    }
    let in_containers = LazyCell::new(|| ContainerLogins::of(model));
    let files = reader.files;
    let sources = LazyCell::new(|| files.listed(&by_name::is_code));
    let mut is_in_code = |file: &Neighbour| {
        let Some((top, _)) = file.folder.split_once("src/main/resources") else { return false };
        let main = format!("{top}src/main");
        let mut texts = path::all_below(&sources, &main)
            .filter_map(|name| source_code::with_sign(reader, name).and_then(|_| code::read(reader, name)));
        texts.any(|text| contains_any(text.as_str(), &["security.protocol", "SECURITY_PROTOCOL_CONFIG"]))
    };
    let mut has_other_login = |file: &Neighbour| {
        // `spring.kafka.jaas.…` becomes the login of the whole JVM.
        let is_for_jvm = |key: &str| key.contains(".jaas.") && !key.ends_with("sasl.jaas.config");
        let mut beside = by_folder.get(file.folder.as_str()).into_iter().flatten();
        file.settings.iter().any(|s| is_for_jvm(s.key()))
            || address(file).is_some()
                && (beside.any(|other| adds_login(other, file))
                    || in_containers.cover(&file.folder)
                    || is_in_code(file))
    };
    model.neighbours.iter().map(|n| is_file(n) && has_other_login(n)).collect()
}

/// A profile with another address is an alternative. With the same one, it may be the one that the broker is for.
fn adds_login(other: &Neighbour, file: &Neighbour) -> bool {
    let has_login = |n: &Neighbour| n.settings.iter().any(|s| is_for_login(s.key()));
    let is_profile = path::file_name(&other.name).contains(['-', ':']);
    other.anchor != file.anchor
        && has_login(other)
        && (!is_profile || address(other).is_none() || address(other) == address(file) && !has_login(file))
}

fn address(file: &Neighbour) -> Option<&str> {
    file.links().next().map(|link| link.servers.value.as_str())
}

/// The folders whose applications may get a part of a login from their container.
pub(super) struct ContainerLogins<'m>(HashSet<&'m str>);

impl<'m> ContainerLogins<'m> {
    pub(super) fn of(model: &'m Model) -> Self {
        let is_application = |at: ProcessRef| {
            model.node_of(at).is_none()
                && model.neighbour_of(at).is_none_or(|n| n.program.parser == PropertiesParser::Framework)
        };
        let giving = model.processes().filter(|(at, process)| is_application(*at) && gives_login(process));
        let folder = |(at, process): (ProcessRef, _)| {
            let own = model.deployment_of(at)?.folder.as_str();
            built_from(process, if path::file_name(own) == ".." { own } else { path::parent(own) })
        };
        ContainerLogins(giving.filter_map(folder).collect())
    }

    pub(super) fn cover(&self, folder: &str) -> bool {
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
    let options = process.environment.iter().filter(|v| contains_any(v.name.as_str(), &["OPT", "JSON"]));
    let mut texts = options
        .filter_map(|v| v.value.as_ref())
        .chain(process.actions().operands())
        .map(|text| comments::blank(comments::ANY_FORMAT, text.as_str()));
    process.variable_names().any(is_for_login)
        || texts.any(|text| (text.contains("-D") || text.contains("spring")) && is_for_login(&text))
}

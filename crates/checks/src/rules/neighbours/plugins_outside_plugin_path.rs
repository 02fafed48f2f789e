//! KL821: connectors that are mounted or installed where the Connect worker does not look for them.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::connect;

/// Confluent's start script puts the jars there on the class path.
const ON_CLASS_PATH: &str = "/etc/kafka-connect/jars";

/// Where `confluent-hub` puts connectors in Confluent's images.
const FROM_HUB: &str = "/usr/share/confluent-hub-components";

/// What folders with connectors are called.
const PLUGINS: [&str; 3] = ["plugin", "connector", "jars"];

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        let Some(process) = neighbour.process.and_then(|at| cx.model.process(at)) else { continue };
        let Some((folders, is_set)) = folders(neighbour, process) else { continue };
        let is_found = |target: &str| {
            let target = target.trim_end_matches('/');
            folders.iter().any(|folder| path::is_below(target, folder) || path::is_below(folder, target))
        };
        // Its command may copy them, and a variable may put them on the class path.
        let of_java = process.environment.iter().filter(|v| !v.name.as_str().contains("PLUGIN"));
        let words = || process.actions().operands().chain(of_java.clone().filter_map(|v| v.value.as_ref()));
        let is_used = |mount: &&Mount| words().any(|word| word.as_str().contains(mount.target.as_str()));
        let mut astray = process.mounts.iter().filter(|mount| {
            has_plugins(mount)
                && !is_found(mount.target.as_str())
                && !is_used(mount)
                && !has_requests(cx, mount, !installs(neighbour, process).is_empty())
        });
        let mounted =
            astray.next().map(|mount| (mount.target.span(), mount.target.as_str(), "Mount the folder"));
        let installed = || {
            let (place, folder) =
                installs(neighbour, process).into_iter().find(|(_, folder)| !is_found(folder))?;
            Some((place, folder, "Install it"))
        };
        let Some((place, target, put)) = mounted.or_else(installed) else { continue };

        let setting = if is_set { neighbour.non_blank_setting("plugin.path") } else { None };
        let variable = neighbour.program.variable_for_key("plugin.path");
        let message = format!("{} does not look for connectors in {target}", neighbour.title());
        let finding = Finding::new(Code::KL821, place, message)
            .label(format!("not below {}", join_names(&folders)))
            .help(format!(
                "A request to create such a connector fails: `Failed to find any class that implements Connector`. {put} \
                 below one of these, or add {target} to {variable}."
            ))
            .key(variable.as_str())
            .related_if(setting, "the plugin directories");
        out.push(finding);
    }
}

/// Where `confluent-hub install` puts connectors, in the Dockerfile or the command: the place that says so, and the folder.
fn installs<'m>(worker: &Neighbour, process: &'m Process) -> Vec<(Span, &'m str)> {
    let scripts = process.build_scripts().chain([process.actions()]);
    if scripts.clone().any(|script| script.may_run(&["cp", "mv", "ln"])) {
        return Vec::new();
    }
    scripts.flat_map(|script| &script.commands).filter_map(|command| install(worker, command)).collect()
}

fn install<'m>(worker: &Neighbour, command: &'m Command) -> Option<(Span, &'m str)> {
    let [tool, verb, ..] = command.words.as_slice() else { return None };
    if command.program() != "confluent-hub" || verb.text.as_str() != "install" {
        return None;
    }
    match command.value("--component-dir") {
        Some(folder) => Some((folder.span(), folder.known_str().filter(|folder| folder.starts_with('/'))?)),
        None => {
            (worker.program.name == connect::CONNECT.name).then(|| (tool.span.cover(verb.span), FROM_HUB))
        }
    }
}

/// Where the worker looks for connectors, and whether that is set.
fn folders(neighbour: &Neighbour, process: &Process) -> Option<(Vec<String>, bool)> {
    let is_debezium = neighbour.program.name == connect::DEBEZIUM.name;
    if !is_debezium && neighbour.program.name != connect::CONNECT.name {
        return None;
    }
    let set = neighbour.non_blank_setting("plugin.path");
    let list = |text: &str| text.split(',').map(|f| f.trim().trim_end_matches('/').to_owned()).collect();
    let mut folders: Vec<String> = match set {
        Some(setting) => list(setting.value.known_str()?),
        None if is_debezium && neighbour.is_complete => {
            let own = process.variable("KAFKA_CONNECT_PLUGINS_DIR");
            list(own.map_or(Some("/kafka/connect"), |v| v.value.as_ref()?.known_str())?)
        }
        // `ENV CONNECT_PLUGIN_PATH` of kafka-connect-base.
        None if neighbour.is_complete => {
            vec!["/usr/share/java".to_owned(), FROM_HUB.to_owned()]
        }
        None => return None,
    };
    folders.retain(|folder| !folder.is_empty());
    if !is_debezium {
        folders.push(ON_CLASS_PATH.to_owned());
    }
    Some((folders, set.is_some()))
}

/// A folder called `connectors` often has the requests that create them, and no code. `is_installed`: the worker gets code from elsewhere.
fn has_requests(cx: &WholeRun<'_>, mount: &Mount, is_installed: bool) -> bool {
    let MountSource::Bind(_, Some(folder)) = &mount.source else { return false };
    let files = || cx.model.paths.files_below(folder);
    let has_json = files().any(|file| path::parent(file) == folder && file.ends_with(".json"));
    (has_json || is_installed && path::file_name(folder) == "connectors")
        && !files().any(|file| file.ends_with(".jar"))
}

/// Is this a folder with connectors, by its name in the container or on the host?
fn has_plugins(mount: &Mount) -> bool {
    let target = mount.target.as_str().trim_end_matches('/');
    let is_source = |text: &str| contains_any(&text.to_ascii_lowercase(), &PLUGINS);
    let last = path::file_name(target);
    let source = match &mount.source {
        MountSource::Bind(written, _) => path::file_name(written.as_str().trim_end_matches('/')),
        _ => return false,
    };
    let is_file = |name: &str| name.trim_start_matches('.').contains('.');
    let is_config = ["config", "conf", "secrets", "data", "scripts"]
        .iter()
        .any(|other| last.contains(other) || source.contains(other));
    !is_file(last) && !is_file(source) && !is_config && (is_source(last) || is_source(source))
}

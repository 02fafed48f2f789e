//! KL617 for the programs beside the brokers: a key or trust store, a JAAS file or a Java agent at a path where their container has no file.

use super::{NeededFile, by_options, lacking, shows_all_files};
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::login::LoginKeys;
use kraftlint_knowledge::neighbour::matches;
use kraftlint_model::ToolInvocation;

/// Folders in which images have public certificates.
const PUBLIC: [&str; 3] = ["/etc/ssl", "/etc/pki", "/usr"];

const WITHOUT: &str = "It cannot connect without this file.";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for tools in cx.model.tools.chunk_by(|a, b| a.process() == b.process()) {
        out.extend(of_tools(cx, tools));
    }
    for neighbour in &cx.model.neighbours {
        let process = neighbour.process.and_then(|at| cx.model.process(at));
        let Some(process) = process.filter(|s| shows_all_files(s)) else { continue };
        let stores = stores(neighbour);
        out.extend(stores.iter().find_map(|(store, _)| folder(cx.model, neighbour, process, store)));
        let needed = stores.iter().map(|(store, what)| NeededFile {
            path: store.value.slice().trim(),
            what,
            key: store.name.as_str(),
            without: WITHOUT,
        });
        // Other images have agents and JAAS files of their own.
        let is_confluents = process
            .image
            .as_ref()
            .is_some_and(|image| ImageReference::parse(image.as_str()).namespace == "confluentinc");
        let is_read = |name: &str| {
            is_confluents && !process.has_command() && name == neighbour.program.java_options_variable
        };
        let options = process
            .environment
            .iter()
            .filter(|v| is_read(v.name.as_str()))
            .filter_map(|v| Some((&v.name, v.value.as_ref()?)));
        out.extend(lacking(
            cx,
            &neighbour.to_string(),
            process,
            needed.chain(by_options(options, "It does not work without this file.")),
        ));
    }
}

/// The settings of a tool, if a file of that name is mounted at another path.
fn of_tools(cx: &WholeRun<'_>, tools: &[ToolInvocation]) -> Vec<Finding> {
    let Some(process) =
        tools.first().and_then(|tool| cx.model.process(tool.process()?)).filter(|s| shows_all_files(s))
    else {
        return Vec::new();
    };
    let needed = tools.iter().filter_map(|ToolInvocation { call, .. }| {
        if call.is_file_written_by_script {
            return None;
        }

        let file = call.file.as_ref()?;
        let is_mounted = process
            .mounts
            .iter()
            .any(|m| path::file_name(m.target.as_str()) == path::file_name(file.as_str()));
        is_mounted.then_some(NeededFile {
            path: file.slice(),
            what: "settings of the tool",
            key: call.file_option,
            without: WITHOUT,
        })
    });
    lacking(cx, process.name.as_str(), process, needed)
}

/// The settings with files for TLS, if it is used.
fn stores(neighbour: &Neighbour) -> Vec<(&Setting, &'static str)> {
    let speaks_tls = || {
        let mut protocols = neighbour.settings.iter().filter(|s| s.key().ends_with("security.protocol"));
        protocols.any(|s| s.value.as_str().to_ascii_uppercase().contains("SSL"))
    };
    let own = |key: &str| {
        neighbour.program.connections.iter().any(|connection| match &connection.login {
            LoginKeys::Own(own) => own.tls.iter().any(|mark| !mark.ends_with('.') && matches(key, mark)),
            _ => false,
        })
    };
    let what = |setting: &Setting| match setting.key() {
        key if key.ends_with("ssl.keystore.location") => speaks_tls().then_some("key store"),
        key if key.ends_with("ssl.truststore.location") => speaks_tls().then_some("trust store"),
        // kafka-ui
        key if key.ends_with(".ssl.truststorelocation") => Some("trust store"),
        key if own(key) => Some("file for TLS"),
        _ => None,
    };
    let is_public = |s: &Setting| PUBLIC.iter().any(|folder| path::is_below(s.value.as_str().trim(), folder));
    neighbour.settings.iter().filter(|s| !is_public(s)).filter_map(|s| Some((s, what(s)?))).collect()
}

/// The path is that of a mounted folder, and the store is in it.
fn folder(model: &Model, neighbour: &Neighbour, process: &Process, store: &Setting) -> Option<Finding> {
    let named = store.value.known_str()?.trim().trim_end_matches('/');
    let mount = process.mounts.iter().find(|m| m.target.as_str().trim_end_matches('/') == named)?;
    let MountSource::Bind(_, Some(source)) = &mount.source else { return None };
    let is_store = |file: &&String| {
        let kinds = [".jks", ".p12", ".pfx", ".pem", ".crt", ".keystore", ".truststore"];
        path::parent(file) == source && kinds.iter().any(|kind| file.ends_with(kind))
    };
    let inside = model.paths.files_below(source).find(is_store)?;
    let message = format!("{} of {} points to a directory, not a file", store.name, neighbour.title());
    let finding = Finding::at(Code::KL617, store.place(), message)
        .label("a mounted folder")
        .related_text(&mount.target, "mounted here")
        .help(format!("{WITHOUT} Use the full path, such as {named}/{}.", path::file_name(inside)))
        .key(store.name.as_str());
    Some(finding)
}

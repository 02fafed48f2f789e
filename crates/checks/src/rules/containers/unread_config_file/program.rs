//! KL620 for the programs beside the brokers: a configuration file at a path where the image does not look for one.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::AKHQ;
use kraftlint_knowledge::version_number;

/// Their images start with a file in another format, with none, or with any file in a folder.
const OTHERS: [&str; 3] = ["Fluent Bit", "kafka-ui", "Logstash"];

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let with_kafka = cx.model.deployments.entries().filter(|(at, _)| cx.model.nodes_of(*at).next().is_some());
    out.extend(with_kafka.flat_map(|(_, deployment)| &deployment.processes).filter_map(old_folder));
    // A command may name the file, so only containers without one count.
    for neighbour in cx.model.neighbours.iter().filter(|n| n.is_started_by_image) {
        let process = neighbour.process.and_then(|at| cx.model.process(at));
        let process = process.filter(|s| s.build.is_none());
        out.extend(process.and_then(|process| {
            let found = hidden(neighbour, process).or_else(|| finding(neighbour, process));
            found.or_else(|| unnamed(neighbour, process))
        }));
    }
}

/// Debezium Server has moved its folder with release 3.0 (debezium/debezium-server#120, debezium/container-images#392).
fn old_folder(process: &Process) -> Option<Finding> {
    let is_old = |m: &&Mount| {
        matches!(
            m.target.as_str(),
            "/debezium/conf" | "/debezium/conf/" | "/debezium/conf/application.properties"
        )
    };
    let mount = process.mounts.iter().find(is_old)?;
    let has_settings = |v: &Variable| {
        v.name.as_str().starts_with("DEBEZIUM_SINK") || v.name.as_str().ends_with("CONFIG_LOCATIONS")
    };
    let image = ImageReference::parse(process.image.as_ref()?.known_str()?);
    let major = image.tag.and_then(|tag| version_number::parts(tag).next()?);
    let is_told = process.has_command()
        || process.build.is_some()
        || process.environment.iter().any(has_settings)
        || process.mounts.iter().any(|m| path::is_below(m.target.as_str(), "/debezium/config"));
    if (image.namespace, image.name) != ("debezium", "server")
        || major.is_none_or(|major| major < 3)
        || is_told
    {
        return None;
    }
    let target = mount.target.as_str();
    let message = format!("{process} does not read its settings from {target}");
    let finding = Finding::at(Code::KL620, mount.target.slice(), message)
        .label("only releases before 3.0 look here")
        .help(format!(
            "Debezium Server exits, because it has no sink. Use {}.",
            target.replacen("/conf", "/config", 1)
        ))
        .key(target);
    Some(finding)
}

/// A host folder over `/app`, where the images of AKHQ, Redpanda Console and kminion have the program itself.
fn hidden(neighbour: &Neighbour, process: &Process) -> Option<Finding> {
    let program = neighbour.program;
    let is_there = program.name == AKHQ
        || program.required_variables.iter().any(|demand| demand.alternative_key == "config.filepath");
    if !is_there {
        return None;
    }

    let is_over = |m: &&Mount| {
        m.target.as_str().trim_end_matches('/') == "/app" && matches!(m.source, MountSource::Bind(..))
    };
    let mount = process.mounts.iter().find(is_over)?;
    let message = format!("a host folder hides the application files of {} at /app", neighbour.title());
    let finding = Finding::at(Code::KL307, mount.target.slice(), message)
        .severity(Severity::Warning)
        .label("the image's application is installed here")
        .help(
            "The container does not start, because its application files are hidden. Mount only the \
                 configuration file.",
        )
        .key("volumes");
    Some(finding)
}

/// Redpanda Console and kminion read a file only if a variable or an option names it.
fn unnamed(neighbour: &Neighbour, process: &Process) -> Option<Finding> {
    const KEY: &str = "config.filepath";
    let program = neighbour.program;
    let may_name = program.required_variables.iter().any(|demand| demand.alternative_key == KEY);
    // Its own image has no such file.
    let is_mounted = |file: &str| !file.starts_with('/') || process.mount_at(file).is_some();
    let named = neighbour.non_blank_setting(KEY);
    if !may_name || named.is_some_and(|s| s.value.known_str().is_none_or(is_mounted)) || process.has_command()
    {
        return None;
    }
    let is_only_there =
        neighbour.connections().next().is_some_and(|link| link.servers.origin == SettingOrigin::File);
    if !is_only_there {
        return None;
    }

    let is_its =
        |m: &&Mount| program.file_extensions.iter().any(|format| m.target.as_str().ends_with(format));
    let mounts: Vec<&Mount> = process.mounts.iter().filter(is_its).collect();
    let [mount] = mounts.as_slice() else { return None };

    let (target, name) = (mount.target.as_str(), program.variable_for_key(KEY));
    let message =
        format!("{} does not read {target}, because {name} does not point to it", neighbour.title());
    let finding = Finding::at(Code::KL620, mount.target.slice(), message)
        .label("its settings have no effect")
        .key(target);
    Some(match named {
        Some(named) => finding.related_value(named.place(), "nothing is mounted here").help(format!(
            "The application exits, because it cannot find this file. Set {name} to {target}."
        )),
        None => finding
            .help(format!("The application has no default configuration file. Set {name} to {target}.")),
    })
}

fn finding(neighbour: &Neighbour, process: &Process) -> Option<Finding> {
    let program = neighbour.program;
    if OTHERS.contains(&program.name) {
        return None;
    }

    let first = program.config_paths.first()?;
    let is_read = |m: &Mount| {
        program.config_paths.iter().any(|file| path::is_below(file, m.target.as_str().trim_end_matches('/')))
    };
    if process.mounts.iter().any(is_read) {
        return None;
    }
    // The file has the address of a broker, so it is meant for this program.
    neighbour.connections().find(|link| link.servers.origin == SettingOrigin::File)?;
    let is_named = |m: &Mount| {
        let mut values = process.variable_values();
        values.any(|value| value.as_str().contains(m.target.as_str()))
    };
    let counts = |m: &&Mount| {
        let target = m.target.as_str();
        // Folders such as `telegraf.d` are read as a whole, and Spring finds its file in several places.
        let is_elsewhere = path::parent(target).ends_with(".d")
            || path::file_name(target).starts_with("application") && program.name != AKHQ;
        program.file_extensions.iter().any(|format| target.ends_with(format))
            && matches!(m.source, MountSource::Bind(..) | MountSource::Content(_))
            && !is_elsewhere
            && !is_named(m)
    };
    let mut mounts = process.mounts.iter().filter(counts);
    let (mount, None) = (mounts.next()?, mounts.next()) else { return None };
    let target = mount.target.as_str();
    let message =
        format!("{} does not read the configuration file that is mounted at {target}", neighbour.title());
    let finding = Finding::at(Code::KL620, mount.target.slice(), message)
        .label("its settings have no effect")
        .help(format!(
            "Without a command, the image reads {}. Mount the file at {first}, or name it in the command.",
            join_names(program.config_paths)
        ))
        .key(target);
    Some(finding)
}

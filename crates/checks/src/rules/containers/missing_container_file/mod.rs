//! KL617: a file that Kafka needs, at a path where its container has none.
//!
//! Only what an image cannot bring with it: Java agents with their rules, JAAS files, key and trust stores. `missing_program_file`
//! does the same for other programs.

pub(crate) mod program;
pub(crate) mod script;

use crate::base::lookups::jvm;
use crate::base::prelude::*;
use kraftlint_knowledge::script::may_be_same;
use kraftlint_knowledge::{certificate, spelling};
use kraftlint_model::storage::mounts::is_at_or_below;

/// Folders in which the images have files of their own, or in which something may appear later.
const FILLED: [&str; 9] = [
    "/opt/bitnami",
    "/bitnami",
    "/opt/kafka/libs",
    "/opt/java",
    "/usr/share/java",
    "/usr/lib",
    "/run",
    "/var/run",
    "/tmp",
];

/// A path in the container, and what is expected there.
pub(super) struct NeededFile<'m> {
    pub(super) path: Slice<'m>,
    pub(super) what: &'static str,
    pub(super) key: &'m str,
    /// What happens without it.
    pub(super) without: &'static str,
}

const NO_START: &str = "Kafka does not start without this file.";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(process) = cx.process_of(node).filter(|s| node.shows_all_files && shows_all_mounts(s)) else {
        return;
    };
    let image = cx.model.stock_image(node).map_or("", Text::as_str);
    if node.image.facts.contents(image, node.versions).is_none() {
        return;
    }
    if !node.copied_files().iter().any(|copy| certificate::is_certificate_path(copy.path())) {
        out.extend(path_for_a_name(cx, node, process).or_else(|| password_for_a_name(cx, node, process)));
        out.extend(fixed_names(node, process).or_else(|| fixed_folder(cx, node, process)));
    }

    // The image's script looks for these files before Kafka starts.
    let names_secrets = SECRETS.iter().any(|name| node.variable(name).is_some());
    let needed = by_options(jvm::variables(node), NO_START).into_iter().chain(by_settings(node));
    // The container's command may write the file, or wait for it.
    let is_in_command = |file: &str| process.started().script.mentions(path::file_name(file));
    let needed = needed.filter(|file| {
        !may_be_copied(node, file.path.as_str())
            && (node.entrypoint.is_some() || !is_in_command(file.path.as_str()))
    });
    let (secrets, others): (Vec<_>, Vec<_>) =
        needed.partition(|file| names_secrets && file.path.as_str().starts_with("/etc/kafka/secrets/"));
    let lacking_secrets = lacking(cx, &node.to_string(), process, secrets.into_iter());
    out.extend(lacking_secrets.into_iter().map(|finding| finding.severity(Severity::Error)));
    out.extend(lacking(cx, &node.to_string(), process, others.into_iter()));
}

/// Do the files show everything that the container has and its image has not?
pub(super) fn shows_all_files(process: &Process) -> bool {
    process.build.is_none() && shows_all_mounts(process)
}

fn may_be_copied(node: &Node, file: &str) -> bool {
    node.copied_files().iter().any(|copy| path::upwards(file).any(|part| may_be_same(copy.path(), part)))
}

fn shows_all_mounts(process: &Process) -> bool {
    !process.has_pre_start
        && !process.switches.has_secret_with_target
        && process.implicit_dependencies.is_empty()
        && !process.has_unknown_mount()
}

/// The files that the container called `name` does not have.
pub(super) fn lacking<'m>(
    cx: &Context<'_>,
    name: &str,
    process: &Process,
    needed: impl Iterator<Item = NeededFile<'m>>,
) -> Vec<Finding> {
    let mut out = Vec::new();
    let mut told: Vec<&str> = Vec::new();
    for needed in needed {
        if let Some(finding) = other_file(cx, name, process, &needed) {
            out.push(finding);
            continue;
        }
        if !is_missing(process, needed.path.as_str()) {
            continue;
        }
        // One wrong folder is one mistake.
        let folder = path::parent(needed.path.as_str());
        if !told.contains(&folder) {
            told.push(folder);
            out.push(finding(name, process, &needed));
        }
    }
    out
}

/// The variables with names of files in `/etc/kafka/secrets` (apache/kafka `docker/jvm/launch`, confluentinc/kafka-images `configure`).
const SECRETS: [&str; 5] = [
    "KAFKA_SSL_KEYSTORE_FILENAME",
    "KAFKA_SSL_TRUSTSTORE_FILENAME",
    "KAFKA_SSL_KEYSTORE_CREDENTIALS",
    "KAFKA_SSL_KEY_CREDENTIALS",
    "KAFKA_SSL_TRUSTSTORE_CREDENTIALS",
];

/// A password where the name of a file with the password is wanted.
fn password_for_a_name(cx: &OneNode<'_>, node: &Node, process: &Process) -> Option<Finding> {
    let mount =
        process.mounts.iter().find(|m| m.target.as_str().trim_end_matches('/') == "/etc/kafka/secrets")?;
    let MountSource::Bind(_, Some(source)) = &mount.source else { return None };
    let is_there = |name: &str| {
        let name = name.trim_start_matches('/');
        let inside = path::join(mount.target.as_str(), name);
        let has_own = process.mount_at(&inside).is_some_and(|own| own.path() != mount.path());
        has_own || cx.model.paths.contains(&path::join(source, name))
    };
    let known = |name: &str| {
        node.variable(name).and_then(|(name, value)| Some((name, value, value.known_str()?.trim())))
    };
    // If the key store is there, the other files should be, too.
    known("KAFKA_SSL_KEYSTORE_FILENAME").filter(|(.., file)| is_there(file))?;
    let credentials =
        SECRETS.iter().filter(|name| name.ends_with("CREDENTIALS")).filter_map(|name| known(name));
    let (name, value, _) = credentials.into_iter().find(|(.., file)| !file.is_empty() && !is_there(file))?;
    let message = format!("{name} of {node} names a file that is not in the mounted folder");
    let finding = Finding::at(Code::KL617, value.slice(), message)
        .label("must name a file that contains the password")
        .related_text(&mount.target, "the folder is mounted here")
        .help(
            "The container exits, because it cannot find the file. Save the password in a file in \
                 that folder, and put the file's name here.",
        )
        .key(name.as_str());
    Some(finding)
}

/// A path in a variable that takes the name of a file in `/etc/kafka/secrets`.
fn path_for_a_name(cx: &Context<'_>, node: &Node, process: &Process) -> Option<Finding> {
    // Two slashes count as one, so `/tls/a.jks` is in a folder `tls` there, and `/a.jks` in the folder itself.
    let is_mounted = |file: &str| {
        let inside = path::normalise(&format!("/etc/kafka/secrets/{file}"));
        let Some(mount) = process.mount_at(&inside) else { return false };
        let below = path::relative(&inside, mount.target.as_str().trim_end_matches('/'));
        !below.contains('/')
            || matches!(&mount.source, MountSource::Bind(_, Some(source)) if cx.model.paths.contains(&path::join(source, &below)))
    };
    let (name, value) = SECRETS
        .iter()
        .filter_map(|name| node.variable(name))
        .find(|(_, value)| value.as_str().trim().starts_with('/') && !is_mounted(value.as_str().trim()))?;
    let file = value.known_str()?.trim();
    let message = format!(
        "the image looks for /etc/kafka/secrets/{file}, because {name} takes a file name, not a path"
    );
    let finding = Finding::at(Code::KL617, value.slice(), message)
        .label("must be the name of a file in /etc/kafka/secrets")
        .help(format!(
            "The container exits on startup. Change the value to {}, and mount the file in \
             /etc/kafka/secrets.",
            path::file_name(file)
        ))
        .key(name.as_str());
    Some(finding)
}

/// Where Bitnami's scripts look for certificates.
const FOLDERS: [&str; 2] = ["/bitnami/kafka/config/certs", "/opt/bitnami/kafka/config/certs"];

/// Certificates in a folder where Bitnami's scripts do not look, or a folder without one of them.
fn fixed_folder(cx: &Context<'_>, node: &Node, process: &Process) -> Option<Finding> {
    let kind = node
        .settings
        .get("ssl.keystore.type")
        .filter(|s| s.origin == SettingOrigin::Image)?
        .value
        .known_str()?;
    let names: &[&str] = match kind {
        "PEM" => &["kafka.keystore.pem", "kafka.keystore.key"],
        _ => &["kafka.keystore.jks"],
    };
    if node.image.family() != Family::Bitnami {
        return None;
    }
    let covers = |m: &Mount| {
        FOLDERS.iter().any(|f| is_at_or_below(f, m.target.as_str()) || is_at_or_below(m.target.as_str(), f))
    };
    if process.mounts.iter().any(covers) {
        let providers = FOLDERS.iter().filter_map(|folder| process.mount_at(folder));
        let mount = providers.max_by_key(|mount| mount.path().len())?;
        let MountSource::Bind(_, Some(source)) = &mount.source else { return None };
        let is_there = |name: &&&str| {
            let own = process.mount_at(&path::child(mount.path(), name));
            own.is_some_and(|own| own.path() != mount.path())
                || cx.model.paths.contains(&path::join(source, name))
        };
        let missing = names.iter().find(|name| !is_there(name))?;
        // Otherwise, the files may be created later.
        let has_others = cx.model.paths.files_below(source).any(|file| path::parent(file) == source.as_str());
        let is_folder = FOLDERS.contains(&mount.target.as_str().trim_end_matches('/'));
        let message = format!("the container of {node} has no {missing}, which the image needs for TLS");
        return (has_others && is_folder).then(|| {
            Finding::at(Code::KL617, mount.target.slice(), message)
                .label(format!("the mounted folder has no {missing}"))
                .help(
                    "The image only accepts fixed file names, and exits if the file is missing. Rename the \
                 one that you have, or create it.",
                )
                .key("ssl.keystore.location")
        });
    }
    let is_certificates = |m: &&Mount| {
        let target = m.target.as_str().to_ascii_lowercase();
        contains_any(&target, &["cert", "ssl", "tls", "keystore", "truststore"])
    };
    let mount = process.mounts.iter().find(is_certificates)?;
    let message =
        format!("{node} does not find its key store, because its image does not look in {}", mount.target);
    let finding = Finding::at(Code::KL617, mount.target.slice(), message)
        .label("not where the image looks for certificates")
        .help(format!(
            "The image's start script exits without {}. Mount the folder at /bitnami/kafka/config/certs.",
            names.join(" and ")
        ))
        .key("ssl.keystore.location");
    Some(finding)
}

/// Bitnami's scripts only know these names.
fn fixed_names(node: &Node, process: &Process) -> Option<Finding> {
    let is_automatic = |key: &str| {
        node.settings.get(key).is_some_and(|s| {
            s.origin == SettingOrigin::Image && s.value.as_str().starts_with("/opt/bitnami/")
        })
    };
    let (what, name) = [
        ("ssl.keystore.location", "kafka.keystore.jks"),
        ("ssl.truststore.location", "kafka.truststore.jks"),
    ]
    .into_iter()
    .find(|(key, name)| {
        let is_there = |folder: &&str| {
            let file = format!("{folder}/{name}");
            // A mount far above holds data.
            process.mount_at(&file).is_some_and(|mount| mount.path().contains("/config"))
        };
        is_automatic(key) && !FOLDERS.iter().any(is_there)
    })?;
    let certificates =
        process.mounts.iter().find(|m| FOLDERS.iter().any(|f| is_at_or_below(m.target.as_str(), f)))?;
    let message = format!("the container of {node} has no {name}, which the image needs for TLS");
    let finding = Finding::at(Code::KL617, certificates.target.slice(), message)
        .label("has a different name")
        .help(format!(
            "The image only accepts fixed file names, and exits if the file is missing. Mount it at \
                 /bitnami/kafka/config/certs/{name}."
        ))
        .key(what);
    Some(finding)
}

pub(super) fn by_options<'v>(
    variables: impl Iterator<Item = (&'v Text, &'v Text)>,
    without: &'static str,
) -> Vec<NeededFile<'v>> {
    let mut out = Vec::new();
    for (name, value) in variables {
        for option in jvm::options(value) {
            let mut add = |path: Slice<'_>, what| {
                let bounds = path.bounds();
                let path = value.slice().range(bounds);
                out.push(NeededFile { path, what, key: name.as_str(), without });
            };
            if let Some(agent) = jvm::after(option, "-javaagent:") {
                let (jar, settings) = agent.split_once(b'=').map_or((agent, None), |(j, s)| (j, Some(s)));
                add(jar, "Java agent");
                if let Some((_, rules)) = settings
                    .and_then(|s| s.rsplit_once(b':'))
                    .filter(|(port, _)| !port.as_str().ends_with(char::is_alphabetic))
                {
                    add(rules, "configuration of the Java agent");
                }
            }
            if let Some(file) = jvm::after(option, "-Djava.security.auth.login.config=") {
                // Vault's injector adds that folder to a pod.
                if !file.as_str().starts_with("/vault/") {
                    add(file, "JAAS file");
                }
            }
        }
    }
    out
}

/// The stores, if a listener needs them.
fn by_settings(node: &Node) -> Vec<NeededFile<'_>> {
    let speaks_tls = !node.is_plaintext()
        && node.listeners().is_some_and(|(_, listeners)| {
            listeners.names().any(|name| node.protocol_of(name).is_some_and(|p| p.contains("SSL")))
        });
    if !speaks_tls {
        return Vec::new();
    }

    let stores = node.settings.iter().filter_map(|s| {
        let what = match s.key() {
            key if key.ends_with("ssl.keystore.location") => "key store",
            key if key.ends_with("ssl.truststore.location") => "trust store",
            _ => return None,
        };
        Some(NeededFile { path: s.value.slice().trim(), what, key: s.key(), without: NO_START })
    });
    stores.collect()
}

fn is_missing(process: &Process, file: &str) -> bool {
    let is_certain = file.starts_with('/') && !file.contains(['$', '"', '\'', kraftlint_reading::text::HOLE]);
    let file = &path::normalise(file);
    is_certain
        && !FILLED.iter().any(|folder| is_at_or_below(file, folder))
        && process.mount_at(file).is_none()
}

/// The folder is mounted, but holds another file of the same kind: `agent-0.17.jar` instead of `agent-0.20.jar`.
fn other_file(cx: &Context<'_>, name: &str, process: &Process, needed: &NeededFile<'_>) -> Option<Finding> {
    let file = &path::normalise(needed.path.known_str()?);
    let (_, kind) = path::file_name(file).rsplit_once('.')?;
    let mount = process.mount_at(file).filter(|mount| mount.path() != file)?;
    let MountSource::Bind(_, Some(source)) = &mount.source else { return None };
    let on_host = mount.host_path(file)?;
    let beside = |f: &&String| path::parent(f) == path::parent(&on_host) && f.ends_with(&format!(".{kind}"));
    let mut others: Vec<&String> = cx.model.paths.files_below(source).filter(beside).collect();
    // A key store and a trust store mostly come together.
    if others.len() == 2 {
        others.retain(|other| {
            path::file_name(other).contains("trust") == path::file_name(file).contains("trust")
        });
    }
    let [other] = others.as_slice() else { return None };
    let there = path::file_name(other);
    let may_come = || {
        cx.model.scripts.created.may_create(&on_host)
            || cx.model.is_path_in_doubt(cx.sources.name(process.file), DoubtAspect::Files, file)
    };
    (**other != on_host && !may_come()).then(|| {
        let message = format!("the container of {name} has no {file}, which {} refers to", needed.key);
        Finding::at(Code::KL617, needed.path, message)
            .label(format!("the mounted folder has {there} instead"))
            .related_text(&mount.target, "the folder is mounted here")
            .help(format!("{} Use {there}, or put the missing file into the folder.", needed.without))
            .key(needed.key)
    })
}

fn finding(name: &str, process: &Process, needed: &NeededFile<'_>) -> Finding {
    let file = needed.path.as_str();
    let message = format!("the container of {name} has no {file}, which {} refers to", needed.key);
    let finding = Finding::at(Code::KL617, needed.path, message)
        .label(format!("the {}; nothing is mounted here", needed.what))
        .key(needed.key);
    match process.mounts.iter().find(|m| is_like(m, file)) {
        Some(mount) => {
            let target = mount.target.as_str();
            finding.related_text(&mount.target, "perhaps meant to be the same path").help(format!(
                "{} There is a mount at {target}; use the same path in both places.",
                needed.without
            ))
        }
        None => finding.help(format!("{} Mount it at {file}, or correct the path.", needed.without)),
    }
}

/// Is it the same file at another path, or a path with nearly the same name?
fn is_like(mount: &Mount, file: &str) -> bool {
    let target = mount.target.as_str().trim_end_matches('/');
    let near = spelling::is_near;
    path::file_name(target) == path::file_name(file)
        || near(target, path::parent(file))
        || path::parent(target) == path::parent(path::parent(file)) && path::parent(target).len() > 1
}

//! Finds what source code, templates and the files of other programs may do to a cluster: format storage, add ACLs, create topics,
//! forward ports, or name a Service. These files are searched as text, not parsed.

use super::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;

/// Text that adds ACLs: Kafka's tool, its class and its option, Ansible's module, and the calls of admin clients.
const ACL_GRANTS: [&str; 6] =
    ["kafka-acls", "AclCommand", "--allow-principal", "kafka_acl", "AclBinding", "createAcls"];

/// Text that creates topics: the calls of admin clients and tools, and a variable that some images read.
const TOPIC_CREATIONS: [&str; 6] =
    ["NewTopic", "createTopics(", "CreateTopics(", "create_topics(", "topic create", "KAFKA_CREATE_TOPICS"];

/// Text that formats storage. Plain `kafka-storage` is not listed, because it may be the name of a volume.
const FORMAT_CALLS: [&str; 3] = ["kafka-storage.", "kafka-storage format", "StorageTool"];

pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    find_format_commands(collector);
    find_acl_grants(collector);
    find_topic_creations(collector);
    find_proxied_ports(collector);
    find_unnamed_services(collector);
}

/// Finds format commands in files that gave no node a format command, such as in a systemd unit that a script writes.
fn find_format_commands(collector: &mut DoubtCollector<'_>) {
    let (search, nodes) = (collector.search, &collector.model.nodes);
    // The scripts of known images format the storage themselves.
    let lacks_format_command =
        |node: &Node| node.format_calls.is_empty() && (node.process.is_none() || node.built_image.is_some());
    if !nodes.iter().any(lacks_format_command) {
        return;
    }
    let files_with_known_formats: HashSet<FileId> =
        nodes.iter().flat_map(|node| &node.format_calls).map(|format| format.tool.file).collect();
    for place in FORMAT_CALLS.iter().flat_map(|call| search.find_uses(call)) {
        if !files_with_known_formats.contains(&place.file) {
            collector.add(
                DoubtReach::All,
                DoubtCause::Code.may_change(DoubtAspect::Files, place).with_subject(Some("meta.properties")),
            );
        }
    }
}

/// Opens the guides that add ACLs, so that the search covers them. ACLs are added once by hand, so the command is often only in a
/// README.
pub(super) fn open_acl_guides(reader: &mut Reader<'_>, model: &Model) {
    if !has_authorizer(model) {
        return;
    }
    for name in reader.files.listed(&|name| name.ends_with(".md") || name.starts_with("README")) {
        let grants_access =
            reader.content(&name).is_ok_and(|text| contains_any_word(text.bytes(), &["--allow-principal"]));
        if grants_access && !reader.files.is_ignored(&name) {
            _ = reader.open(&name);
        }
    }
}

fn has_authorizer(model: &Model) -> bool {
    model.nodes.iter().any(|node| node.settings.get("authorizer.class.name").is_some())
}

/// Adds a doubt about the rights of each user that a file which adds ACLs names, or of all users if it names none.
/// Kafka keeps ACLs in the cluster's metadata, so the settings do not show them.
fn find_acl_grants(collector: &mut DoubtCollector<'_>) {
    let search = collector.search;
    if !has_authorizer(search.model) {
        return;
    }
    // A grant applies to every `User:` in its file, because the users may be in a list above the command.
    let mut principals: HashMap<FileId, Vec<Span>> = HashMap::default();
    for place in search.find_uses("User:") {
        principals.entry(place.file).or_default().push(place);
    }
    let mut grants: Vec<Span> = ACL_GRANTS.iter().flat_map(|name| search.find_uses(name)).collect();
    grants.order();
    grants.dedup_by_key(|place| place.file);
    for grant in grants {
        let doubt = DoubtCause::Code.may_change(DoubtAspect::Rights, grant);
        let Some(principals_in_file) = principals.get(&grant.file) else {
            collector.add(DoubtReach::All, doubt);
            continue;
        };
        for principal in principals_in_file {
            // The name is empty for `User:*` and `User:$NAME`, which may be any user.
            let user = search.name_at(principal.file, principal.end);
            collector.add(DoubtReach::All, doubt.clone().with_subject((!user.is_empty()).then_some(&user)));
        }
    }
}

/// Finds the places that create topics whose names are not in the model.
fn find_topic_creations(collector: &mut DoubtCollector<'_>) {
    let (search, model) = (collector.search, collector.model);
    // With auto-creation, any client creates topics, so no list of topics is complete anyway.
    if !model.nodes.iter().any(disables_auto_creation) {
        return;
    }

    let mut add = |place: Span| {
        collector.add(DoubtReach::All, DoubtCause::Code.may_change(DoubtAspect::Topics, place));
    };
    for topic in model.topics.iter() {
        if topic.name.known_str().is_none_or(|name| name.contains('$')) {
            add(topic.span);
        }
    }
    for command in model.all_commands() {
        // `xargs` takes the names from a list.
        if command.mentions("xargs") && command.mentions("--create") {
            add(command.span);
        }
    }
    for place in unread_create_options(search) {
        add(place);
    }
    for place in TOPIC_CREATIONS.iter().flat_map(|call| search.find_uses(call)) {
        add(place);
    }
}

fn disables_auto_creation(node: &Node) -> bool {
    let setting = node.settings.get("auto.create.topics.enable");
    setting.is_some_and(|setting| setting.value.as_str().trim().eq_ignore_ascii_case("false"))
}

/// Returns each `--create` in a file that also has `--topic`, but from which no topic was read, such as a playbook or a program.
fn unread_create_options(search: &NameSearch<'_>) -> Vec<Span> {
    let sources = &search.reader.sources;
    let files_with_topics: HashSet<_> =
        search.model.topics.iter().map(|topic| sources.template_of(topic.span.file)).collect();
    let with_topic_option = search.files_using(&["--topic"]);
    search.find_uses_where("--create", |option| {
        !files_with_topics.contains(&sources.template_of(option.file))
// This rules out longer options, such as `--create-namespace`.
            && search.name_at(option.file, option.start) == "--create"
            && with_topic_option.contains(sources.name(option.file))
    })
}

/// Finds the ports on their own machine to which nginx or HAProxy forward connections.
fn find_proxied_ports(collector: &mut DoubtCollector<'_>) {
    let reader = collector.reader;
    for file in reader.sources.ids() {
        if !ends_with_any(reader.sources.name(file), &by_name::PROXY_EXTENSIONS) {
            continue;
        }
        for directive in reader.code(file).slice().split(b'\n').flat_map(|line| line.split(b';')) {
            if let Some(port) = loopback_upstream_port(directive.as_str()) {
                let doubt = DoubtCause::Code.may_change(DoubtAspect::Ports, directive.trim().span());
                collector.add(DoubtReach::All, doubt.with_subject(Some(port)));
            }
        }
    }
}

/// Returns the port in a directive such as `proxy_pass localhost:9092`, if the host is a loopback address.
fn loopback_upstream_port(directive: &str) -> Option<&str> {
    let mut words = directive.split_whitespace().skip_while(|word| !matches!(*word, "proxy_pass" | "server"));
    let (host, port) = words.find_map(|word| word.rsplit_once(':'))?;
    (address::is_loopback(host) && port.parse::<u16>().is_ok()).then_some(port)
}

/// Finds the Services with unknown names: a template fills in the name, or the release of Bitnami's chart has no known name.
fn find_unnamed_services(collector: &mut DoubtCollector<'_>) {
    let names =
        collector.model.kubernetes().flat_map(|kubernetes| &kubernetes.services).map(|service| &service.name);
    let releases = collector
        .model
        .bitnami_releases
        .iter()
        .filter(|release| release.has_unknown_name)
        .map(|release| release.place);
    for place in names.filter(|name| name.known_str().is_none()).map(Text::span).chain(releases) {
        collector.add(DoubtReach::Pods, DoubtCause::Code.may_change(DoubtAspect::Names, place));
    }
}

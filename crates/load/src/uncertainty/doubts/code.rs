//! What source code, templates and the files of other programs do to a cluster. They are searched, not parsed.

use super::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;

/// Kafka's tool, the option that others share with it, Ansible's module, and the calls of admin clients.
const GRANTING: [&str; 6] =
    ["kafka-acls", "AclCommand", "--allow-principal", "kafka_acl", "AclBinding", "createAcls"];

/// The calls of admin clients that create topics, and the variable of images that do.
const CREATING: [&str; 6] =
    ["NewTopic", "createTopics(", "CreateTopics(", "create_topics(", "topic create", "KAFKA_CREATE_TOPICS"];

/// A volume may be called `kafka-storage` too.
const FORMATTING: [&str; 3] = ["kafka-storage.", "kafka-storage format", "StorageTool"];

pub(super) fn find(notes: &mut DoubtCollector<'_>) {
    formats(notes);
    rights(notes);
    topics(notes);
    proxies(notes);
    unnamed_services(notes);
}

/// Format commands that no node has got, as in a unit that a script writes.
fn formats(notes: &mut DoubtCollector<'_>) {
    let (search, nodes) = (notes.search, &notes.model.nodes);
    // The scripts of known images format the storage themselves.
    if !nodes.iter().any(|node| node.formats.is_empty() && (node.process.is_none() || node.built.is_some())) {
        return;
    }
    let known: HashSet<FileId> =
        nodes.iter().flat_map(|node| &node.formats).map(|format| format.tool.file).collect();
    for place in FORMATTING.iter().flat_map(|call| search.places(call)) {
        if !known.contains(&place.file) {
            notes.add(
                DoubtReach::All,
                DoubtCause::Code.may_change(DoubtAspect::Files, place).subject(Some("meta.properties")),
            );
        }
    }
}

/// A person adds ACLs once, so the command is often only in the instructions. This lets the search see those.
pub(super) fn open_instructions(reader: &mut Reader<'_>, model: &Model) {
    if !has_authorizer(model) {
        return;
    }
    for name in reader.files.listed(&|name| name.ends_with(".md") || name.starts_with("README")) {
        let grants = reader.content(&name).is_ok_and(|text| has_any(text.bytes(), &["--allow-principal"]));
        if grants && !reader.files.is_ignored(&name) {
            _ = reader.open(&name);
        }
    }
}

fn has_authorizer(model: &Model) -> bool {
    model.nodes.iter().any(|node| node.settings.get("authorizer.class.name").is_some())
}

/// ACLs are in the cluster's metadata, and not in its settings.
fn rights(notes: &mut DoubtCollector<'_>) {
    let search = notes.search;
    if !has_authorizer(search.model) {
        return;
    }
    let mut principals: HashMap<FileId, Vec<Span>> = HashMap::default();
    for place in search.places("User:") {
        principals.entry(place.file).or_default().push(place);
    }
    let mut grants: Vec<Span> = GRANTING.iter().flat_map(|name| search.places(name)).collect();
    grants.order();
    grants.dedup_by_key(|place| place.file);
    for grant in grants {
        // The users may be in a list above the command. One without a name is `*` or a variable.
        let own = principals.get(&grant.file).into_iter().flatten();
        let mut users: Vec<String> = own.map(|place| search.name_at(place.file, place.end)).collect();
        users.extend(users.is_empty().then(String::new));
        let doubt = |user: &String| {
            DoubtCause::Code
                .may_change(DoubtAspect::Rights, grant)
                .subject((!user.is_empty()).then_some(user))
        };
        users.iter().for_each(|user| notes.add(DoubtReach::All, doubt(user)));
    }
}

/// Topics whose names the model does not have.
fn topics(notes: &mut DoubtCollector<'_>) {
    let search = notes.search;
    // Otherwise any client creates topics, and no list of them can be complete.
    let is_strict = |node: &Node| {
        node.settings
            .get("auto.create.topics.enable")
            .is_some_and(|s| s.value.as_str().trim().eq_ignore_ascii_case("false"))
    };
    let topics = &search.model.topics;
    if !search.model.nodes.iter().any(is_strict) {
        return;
    }
    let unnamed = topics
        .iter()
        .filter(|topic| topic.name.known().is_none_or(|name| name.contains('$')))
        .map(|topic| topic.span);
    let from_lists = notes
        .model
        .all_commands()
        .filter(|command| ["xargs", "--create"].iter().all(|wanted| command.mentions(wanted)));
    // A playbook or a program may run the tool, too.
    let sources = &search.reader.sources;
    let read: HashSet<_> = topics.iter().map(|topic| sources.template_of(topic.span.file)).collect();
    let with_topic = search.files(&["--topic"]);
    let is_unread = |option: Span| {
        !read.contains(&sources.template_of(option.file))
            && search.name_at(option.file, option.start) == "--create"
            && with_topic.contains(sources.name(option.file))
    };
    let places = (unnamed.chain(from_lists.map(|command| command.span)))
        .chain(search.places_where("--create", is_unread))
        .chain(CREATING.iter().flat_map(|call| search.places(call)));
    places.for_each(|place| {
        notes.add(DoubtReach::All, DoubtCause::Code.may_change(DoubtAspect::Topics, place))
    });
}

/// The ports of its own machine to which nginx or HAProxy passes connections on.
fn proxies(notes: &mut DoubtCollector<'_>) {
    let reader = notes.reader;
    for file in reader
        .sources
        .ids()
        .filter(|file| ends_with_any(reader.sources.name(*file), &by_name::PROXY_SETTINGS))
    {
        for directive in reader.code(file).slice().split(b'\n').flat_map(|line| line.split(b';')) {
            let mut words = directive
                .as_str()
                .split_whitespace()
                .skip_while(|word| !matches!(*word, "proxy_pass" | "server"));
            let Some((host, port)) = words.find_map(|word| word.rsplit_once(':')) else { continue };
            if address::is_loopback(host) && port.parse::<u16>().is_ok() {
                let doubt = DoubtCause::Code.may_change(DoubtAspect::Ports, directive.trim().span());
                notes.add(DoubtReach::All, doubt.subject(Some(port)));
            }
        }
    }
}

/// The Services whose names a template fills in.
fn unnamed_services(notes: &mut DoubtCollector<'_>) {
    let names = notes.model.kubernetes().flat_map(|all| &all.services).map(|service| &service.name);
    let releases = notes.model.bitnami_releases.iter().filter(|one| one.is_unnamed).map(|one| one.place);
    for place in names.filter(|name| name.known().is_none()).map(Text::span).chain(releases) {
        notes.add(DoubtReach::Pods, DoubtCause::Code.may_change(DoubtAspect::Names, place));
    }
}

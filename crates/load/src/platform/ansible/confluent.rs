//! Inventories for cp-ansible, Confluent's collection. Its roles are not in the user's files, so `confluent.j2` stands for them.

use std::sync::Arc;

use super::inventory::Inventory;
use super::repository::AnsibleRepository;
use super::run::{PlaybookRun, TaskContext};
use super::variables::VariableLayer;
use super::{confluent_archive, confluent_clients, confluent_variables, nodes, rendered};
use crate::platform::copies;
use crate::platform::machines::TemplatedMachines;
use crate::shared::files::ansible_delivery::{AnsibleDelivery, DeliveredItem};
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_model::diff::node_inputs::TakesEffect;
use kraftlint_model::{Host, ReleaseEvidence, ReleaseEvidenceKind};
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaValue};

const TEMPLATE: &str = include_str!("confluent.j2");

/// A vault often replaces the users, so they only count in a comparison.
const LOGINS: &str = include_str!("confluent_logins.j2");

/// The user's own settings come last.
const CUSTOM: &str = "\
{% set own = kafka_broker_custom_properties if kind == 'broker' else kafka_controller_custom_properties %}
{% for key, value in (own | default({})).items() %}
{{ key }}={{ value }}
{% endfor %}
";

/// cp-ansible leaves these to the user, or gives them Kafka's default.
const NEVER_ADDED: [&str; 6] = [
    "controller.quorum.bootstrap.servers",
    "fetch.max.bytes",
    "message.max.bytes",
    "replica.fetch.max.bytes",
    "replica.fetch.response.max.bytes",
    "socket.request.max.bytes",
];

pub(super) const CONTROLLERS: &str = "kafka_controller";

/// Is it for a cluster in KRaft mode? One with `zookeeper` is on its way there.
pub(super) fn is_for(inventory: &Inventory) -> bool {
    let has = |name: &str| inventory.group(name).is_some_and(|group| !group.hosts.is_empty());
    has(CONTROLLERS) && inventory.group("kafka_broker").is_some() && !has("zookeeper")
}

/// Is it a playbook of cp-ansible itself? Its roles make the settings with filters in Python, so following
/// them takes long and gives no node.
pub(super) fn owns(repository: &mut AnsibleRepository<'_, '_>, playbook: &str) -> bool {
    let mut stems = path::folders_above(playbook).take(2).map(|folder| path::child(folder, "galaxy"));
    let Some(file) = stems.find_map(|stem| repository.with_ending(&stem)) else { return false };
    let collection = repository.value(&file);
    let says = |key: &str, wanted: &str| collection.get(key).and_then(JinjaValue::as_str) == Some(wanted);
    says("namespace", "confluent") && says("name", "platform")
}

/// The variables that a playbook of the user sets around the plays or roles of cp-ansible.
pub(super) fn variables_of_caller(
    repository: &mut AnsibleRepository<'_, '_>,
    playbook: &str,
) -> Vec<VariableLayer> {
    let reader = &repository.reader;
    let calls =
        reader.sources.find(playbook).is_some_and(|file| reader.mentions(file, &["confluent.platform"]));
    if !calls || owns(repository, playbook) {
        return Vec::new();
    }

    let (mut found, mut entries) = (Vec::new(), repository.value(playbook).listed().to_vec());
    while let Some(entry) = entries.pop() {
        for (key, value) in entry.entries() {
            match key.source().rsplit('.').next() {
                Some("vars" | "set_fact") => found.push(VariableLayer::Doubted(value.clone())),
                Some("pre_tasks" | "roles" | "tasks" | "block") => entries.extend_from_slice(value.listed()),
                _ => {}
            }
        }
    }
    found
}

/// A node for each host in each of the two groups.
pub(super) fn read(run: &mut PlaybookRun<'_, '_, '_>, hosts: &[Arc<Host>]) -> TemplatedMachines {
    let (inventory, mut found) = (&run.world.inventory.clone(), TemplatedMachines::default());
    // cp-ansible does not start without this setting.
    run.world.merges = true;
    let required = required_release(run);
    let template =
        [TEMPLATE, if run.repository.reader.options.is_compared { LOGINS } else { "" }, CUSTOM].concat();
    let more = inventory.group(CONTROLLERS).map(|group| {
        InputGap::new(
            group.name.place(),
            GapCause::CpAnsible,
            "cp-ansible adds more, such as those for TLS and authentication",
        )
    });
    for kind in ["controller", "broker"] {
        let Some(group) = inventory.group(&format!("kafka_{kind}")) else { continue };
        // Text that does not come from a variable is attributed to the name of the group.
        let (place, mut context) = (group.name.place(), TaskContext::default());
        for (number, host) in group.hosts.iter().filter_map(|number| Some((*number, hosts.get(*number)?))) {
            let version =
                run.evaluate(number, &context, |evaluator| evaluator.variable("confluent_package_version"));
            let installed = version.place().and_then(|place| release(version.text(place).as_str(), place));
            let has_both =
                ["kafka_broker", CONTROLLERS].iter().all(|group| host.groups.iter().any(|own| own == group));
            let takes = run.evaluate(number, &context, |evaluator| {
                takes_node_id(required.as_ref().or(installed.as_ref()), has_both, evaluator)
            });
            context.variables.parameters = vec![VariableLayer::Known(JinjaValue::map([
                (JinjaValue::string("kind", place), JinjaValue::string(kind, place)),
                (
                    JinjaValue::string("takes_node_id", place),
                    takes.map_or(JinjaValue::Unknown, |takes| JinjaValue::Bool(takes, place)),
                ),
            ]))];

            let (filled, is_combined) = run.evaluate(number, &context, |evaluator| {
                let filled = evaluator.file(Text::decoded(&template, place).slice());
                (filled, evaluator.variable("kraft_combined").truth())
            });
            if is_combined == Some(true) {
                continue;
            }
            let Some(text) = filled.as_ref().and_then(nodes::server_text) else { continue };

            let alias = run.evaluate(number, &context, alias);
            let by_default = required.as_ref().map(|required| required.words.as_str());
            let tools =
                run.evaluate(number, &context, |evaluator| confluent_archive::tools(evaluator, by_default));
            found.tool_folders.extend(tools.map(|folder| (host.folder.clone(), folder)));

            let reader = &mut *run.repository.reader;
            let text = rendered::as_file(reader, &text);
            let (mut node, _) = nodes::node(reader, host, has_both.then_some(kind), &text);
            node.template = Some("the nodes".to_owned());
            if node.incomplete.as_ref().is_none_or(|own| own.cause != GapCause::UnknownLines) {
                (node.incomplete, node.never_added) = (more.clone(), &NEVER_ADDED);
            }
            if kind == "controller" {
                node.alias = alias.map(Box::new);
            }
            if let Some(evidence) = installed.or(required.clone())
                && reader.options_of(&node).kafka_version.is_none()
            {
                node.conclude(evidence);
            }

            if !run.budget.keep(copies::bytes_of_node(&node.settings)) {
                return found;
            }
            if run.repository.reader.options.is_compared {
                let mut items = confluent_variables::items(run, number, &context, kind);
                let skips = run.evaluate(number, &context, |evaluator| skips_restarts(kind, evaluator));
                items.extend(skips.then_some(DeliveredItem::SkipsRestarts));
                items.extend(required.as_ref().and_then(collection));
                run.budget.keep(items.iter().map(DeliveredItem::bytes).sum());
                let (role, source) = (kind.to_owned(), node.anchor.file);
                let delivery =
                    AnsibleDelivery { role, source, is_for_kafka: false, takes: TakesEffect::Restart, items };
                found.deliveries.push((host.folder.clone(), vec![delivery]));
            }
            found.nodes.push((node, None));
        }
    }
    // The brokers come last.
    if let Some((broker, _)) = found.nodes.last() {
        found.clients = confluent_clients::read(run, hosts, broker);
    }
    found
}

/// Does a broker take its id from `node_id`? Before 8.1, only controllers do.
fn takes_node_id(
    release: Option<&ReleaseEvidence>,
    is_controller: bool,
    evaluator: &mut JinjaEvaluator<'_>,
) -> Option<bool> {
    if let Some(release) = release {
        return Some(!release.words.starts_with("7.") && !release.words.starts_with("8.0"));
    }
    // From 8.1 on, cp-ansible stops if the two differ.
    if evaluator.variable("broker_id").is_defined() == Some(true) {
        return Some(false);
    }
    (!is_controller).then_some(true)
}

/// The variable of a role wins over the general one.
fn skips_restarts(kind: &str, evaluator: &mut JinjaEvaluator<'_>) -> bool {
    let own = evaluator.variable(&format!("kafka_{kind}_skip_restarts"));
    let value = if own.is_defined() == Some(true) { own } else { evaluator.variable("skip_restarts") };
    value.truth() == Some(true)
}

/// What `resolve_hostname` calls a host, unless the user writes the voters.
fn alias(evaluator: &mut JinjaEvaluator<'_>) -> Option<Text> {
    let is_on = matches!(evaluator.variable("hostname_aliasing_enabled"), JinjaValue::Bool(true, _));
    if !is_on || evaluator.variable("kafka_controller_quorum_voters").is_defined() != Some(false) {
        return None;
    }
    let names = ["hostname", "ansible_host"].map(|name| evaluator.variable(name));
    let name = names.iter().find(|name| name.is_defined() != Some(false))?;
    Some(name.text(name.place()?).to_text())
}

fn collection(required: &ReleaseEvidence) -> Option<DeliveredItem> {
    Some(DeliveredItem::Value {
        name: "cp-ansible version".to_owned(),
        value: Text::decoded(&required.words, required.span?),
    })
}

/// The release of the collection in the nearest `requirements.yml`, which is also that of the platform.
fn required_release(run: &mut PlaybookRun<'_, '_, '_>) -> Option<ReleaseEvidence> {
    let inventory = run.repository.reader.sources.name(*run.world.inventory.files.first()?).to_owned();
    let mut files = path::folders_above(&inventory).flat_map(|folder| {
        ["requirements", "collections/requirements"].map(|name| path::child(folder, name))
    });
    let file = files.find_map(|stem| run.repository.with_ending(&stem))?;
    let required = run.repository.value(&file);
    let is_it = |one: &&JinjaValue| {
        one.get("name")
            .is_some_and(|name| name.source() == "confluent.platform" || name.source().contains("cp-ansible"))
    };
    let version = required.get("collections")?.listed().iter().find(is_it)?.get("version")?;
    release(version.as_str()?.trim_start_matches(['v', '=']), version.place()?)
}

fn release(number: &str, place: Span) -> Option<ReleaseEvidence> {
    Some(ReleaseEvidence {
        witness: ReleaseEvidenceKind::Path,
        words: number.to_owned(),
        span: Some(place),
        named: NamedReleases::parse_confluent(number)?,
    })
}

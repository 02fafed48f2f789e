//! Reads inventories for cp-ansible, Confluent's Ansible collection.
//!
//! The roles of the collection are not in the user's files, so `confluent.j2` reproduces the settings that they write.

use std::sync::Arc;

use super::confluent_variables::ConfluentRole;
use super::inventory::Inventory;
use super::repository::AnsibleRepository;
use super::run::{PlaybookRun, TaskContext};
use super::variables::VariableLayer;
use super::{confluent_archive, confluent_clients, confluent_release, confluent_variables, nodes, rendered};
use crate::platform::copies;
use crate::platform::machines::TemplatedMachines;
use crate::shared::files::ansible_delivery::{AnsibleDelivery, DeliveredItem};
use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::TakesEffect;
use kraftlint_model::{Host, ReleaseEvidence};
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaValue, TracedText};

const BASE_TEMPLATE: &str = include_str!("confluent.j2");

/// The SASL settings. They are only added when two revisions are compared, because a vault often replaces the users.
const SASL_TEMPLATE: &str = include_str!("confluent_logins.j2");

/// The user's custom properties, which come last and so override the generated ones.
const CUSTOM_PROPERTIES_TEMPLATE: &str = "\
{% set own = kafka_broker_custom_properties if kind == 'broker' else kafka_controller_custom_properties %}
{% for key, value in (own | default({})).items() %}
{{ key }}={{ value }}
{% endfor %}
";

/// The keys that cp-ansible leaves to the user, or sets to Kafka's default.
const KEYS_NEVER_ADDED: [&str; 6] = [
    "controller.quorum.bootstrap.servers",
    "fetch.max.bytes",
    "message.max.bytes",
    "replica.fetch.max.bytes",
    "replica.fetch.response.max.bytes",
    "socket.request.max.bytes",
];

pub(super) const CONTROLLER_GROUP: &str = ConfluentRole::Controller.group();
const BROKER_GROUP: &str = ConfluentRole::Broker.group();

/// Returns `true` if `inventory` has the groups of cp-ansible for a KRaft cluster. One with ZooKeeper hosts is still being migrated.
pub(super) fn is_kraft_inventory(inventory: &Inventory) -> bool {
    let has_hosts = |name: &str| inventory.group(name).is_some_and(|group| !group.hosts.is_empty());
    has_hosts(CONTROLLER_GROUP) && inventory.group(BROKER_GROUP).is_some() && !has_hosts("zookeeper")
}

/// Returns `true` if `playbook` belongs to a copy of cp-ansible itself, according to the `galaxy.yml` next to it or one folder up.
///
/// The roles of cp-ansible compute the settings with Python filters, so evaluating them takes long and yields no node.
pub(super) fn is_collection_playbook(repository: &mut AnsibleRepository<'_, '_>, playbook: &str) -> bool {
    let mut stems = path::folders_above(playbook).take(2).map(|folder| path::child(folder, "galaxy"));
    let Some(file) = stems.find_map(|stem| repository.find_by_stem(&stem)) else { return false };
    let metadata = repository.read_yaml(&file);
    let field = |key: &str| metadata.get(key).and_then(JinjaValue::as_str);
    field("namespace") == Some("confluent") && field("name") == Some("platform")
}

/// Returns the `vars` and `set_fact` variables of a user's playbook that calls cp-ansible. They may or may not apply to a given host.
pub(super) fn variables_of_caller(
    repository: &mut AnsibleRepository<'_, '_>,
    playbook: &str,
) -> Vec<VariableLayer> {
    let reader = &repository.reader;
    let calls_collection =
        reader.sources.find(playbook).is_some_and(|file| reader.mentions(file, &["confluent.platform"]));
    if !calls_collection || is_collection_playbook(repository, playbook) {
        return Vec::new();
    }

    let mut layers = Vec::new();
    let mut pending = repository.read_yaml(playbook).as_list().to_vec();
    while let Some(entry) = pending.pop() {
        for (key, value) in entry.entries() {
            match key.raw_text().rsplit('.').next() {
                Some("vars" | "set_fact") => layers.push(VariableLayer::Uncertain(value.clone())),
                Some("pre_tasks" | "roles" | "tasks" | "block") => pending.extend_from_slice(value.as_list()),
                _ => {}
            }
        }
    }
    layers
}

/// Returns a node for each host in the groups `kafka_controller` and `kafka_broker`, and the clients of the inventory.
pub(super) fn read(run: &mut PlaybookRun<'_, '_, '_>, hosts: &[Arc<Host>]) -> TemplatedMachines {
    let inventory = run.state.inventory.clone();
    // cp-ansible refuses to run without `hash_behaviour = merge`.
    run.state.merges_dictionaries = true;
    let collection = Collection::new(run, &inventory);
    let mut machines = TemplatedMachines::default();

    for role in [ConfluentRole::Controller, ConfluentRole::Broker] {
        let Some(group) = inventory.group(role.group()) else { continue };
        let mut context = TaskContext::default();

        for &host_index in &group.hosts {
            let Some(host) = hosts.get(host_index) else { continue };
            let member = GroupMember { host, host_index, role, place: group.name.place() };
            let Some(node) = collection.read_node(run, member, &mut context, &mut machines) else { continue };

            if !run.budget.spend_bytes(copies::bytes_of_node(&node.settings)) {
                return machines;
            }
            if run.repository.reader.options.is_compared {
                let delivery = collection.delivery(run, member, &context, node.anchor.file);
                machines.deliveries.push((host.folder.clone(), vec![delivery]));
            }
            machines.nodes.push((node, None));
        }
    }

    // Brokers are added after controllers, so the last node is a broker if there is one.
    if let Some((broker, _)) = machines.nodes.last() {
        machines.clients = confluent_clients::read(run, hosts, broker);
    }
    machines
}

/// A host in the group of the controllers or of the brokers.
#[derive(Clone, Copy)]
struct GroupMember<'h> {
    host: &'h Arc<Host>,
    host_index: usize,
    role: ConfluentRole,
    /// The location of the group's name. Generated text that does not come from a variable is attributed to it.
    place: Span,
}

impl GroupMember<'_> {
    fn has_both_roles(self) -> bool {
        [BROKER_GROUP, CONTROLLER_GROUP].iter().all(|name| self.host.groups.iter().any(|group| group == name))
    }
}

/// What cp-ansible contributes to all nodes of an inventory.
struct Collection {
    /// The release that `requirements.yml` asks for.
    required_release: Option<ReleaseEvidence>,
    /// The template for the property file of a node.
    template: String,
    /// The gap for the settings that cp-ansible writes and `template` leaves out.
    omitted_settings: Option<InputGap>,
}

impl Collection {
    fn new(run: &mut PlaybookRun<'_, '_, '_>, inventory: &Inventory) -> Collection {
        let required_release = confluent_release::required_release(run);
        let sasl_template = if run.repository.reader.options.is_compared { SASL_TEMPLATE } else { "" };
        let template = [BASE_TEMPLATE, sasl_template, CUSTOM_PROPERTIES_TEMPLATE].concat();
        let omitted_settings = inventory.group(CONTROLLER_GROUP).map(|group| {
            InputGap::new(
                group.name.place(),
                GapCause::CpAnsible,
                "cp-ansible adds more, such as those for TLS and authentication",
            )
        });
        Collection { required_release, template, omitted_settings }
    }

    /// Returns the node of `member`. Also sets the template's parameters in `context`, and adds the host's tool folder to `machines`.
    fn read_node(
        &self,
        run: &mut PlaybookRun<'_, '_, '_>,
        member: GroupMember<'_>,
        context: &mut TaskContext,
        machines: &mut TemplatedMachines,
    ) -> Option<Node> {
        let GroupMember { host, host_index, role, .. } = member;
        let has_both_roles = member.has_both_roles();
        let package_release = run.evaluate(host_index, context, confluent_release::package_release);
        let uses_node_id = run.evaluate(host_index, context, |evaluator| {
            let release = self.required_release.as_ref().or(package_release.as_ref());
            confluent_release::broker_uses_node_id(release, has_both_roles, evaluator)
        });
        context.variables.parameters = vec![template_parameters(member, uses_node_id)];
        let settings = self.render_settings(run, member, context)?;

        let alias = run.evaluate(host_index, context, host_alias);
        let default_version = self.required_release.as_ref().map(|release| release.text.as_str());
        let tool_folder = run.evaluate(host_index, context, |evaluator| {
            confluent_archive::tool_folder(evaluator, default_version)
        });
        machines.tool_folders.extend(tool_folder.map(|folder| (host.folder.clone(), folder)));

        let reader = &mut *run.repository.reader;
        let settings = rendered::add_rendered_file(reader, &settings);
        let (mut node, _) =
            nodes::node_from_properties(reader, host, has_both_roles.then_some(role.name()), &settings);
        node.template = Some("the nodes".to_owned());
        // Unknown lines may set any key, so their gap is kept in place of the narrower one for cp-ansible.
        if node.settings_gap.as_ref().is_none_or(|gap| gap.cause != GapCause::UnknownLines) {
            node.settings_gap = self.omitted_settings.clone();
            node.keys_never_added_by_installer = &KEYS_NEVER_ADDED;
        }
        if role == ConfluentRole::Controller {
            node.cp_ansible_alias = alias.map(Box::new);
        }
        // A Kafka version that the user has configured takes precedence.
        if let Some(release) = package_release.or(self.required_release.clone())
            && reader.options_of_node(&node).kafka_version.is_none()
        {
            node.add_release_evidence(release);
        }
        Some(node)
    }

    /// Renders the property file of `member`. Returns `None` if that fails, or with `kraft_combined`, which the template does not cover.
    fn render_settings(
        &self,
        run: &PlaybookRun<'_, '_, '_>,
        member: GroupMember<'_>,
        context: &TaskContext,
    ) -> Option<TracedText> {
        let (rendered, is_combined) = run.evaluate(member.host_index, context, |evaluator| {
            let rendered = evaluator.render_file(Text::decoded(&self.template, member.place).slice());
            (rendered, evaluator.evaluate_variable("kraft_combined").truthiness())
        });
        if is_combined == Some(true) {
            return None;
        }
        rendered.as_ref().and_then(nodes::server_text)
    }

    /// Returns the inputs of the node of `member` that a plan compares in addition to its settings.
    fn delivery(
        &self,
        run: &PlaybookRun<'_, '_, '_>,
        member: GroupMember<'_>,
        context: &TaskContext,
        source: FileId,
    ) -> AnsibleDelivery {
        let GroupMember { host_index, role, .. } = member;
        let mut items = confluent_variables::delivered_items(run, host_index, context, role);
        if run.evaluate(host_index, context, |evaluator| skips_restarts(role, evaluator)) {
            items.push(DeliveredItem::SkipsRestarts);
        }
        items.extend(self.required_release.as_ref().and_then(confluent_release::version_item));
        run.budget.spend_bytes(items.iter().map(DeliveredItem::estimated_bytes).sum());

        AnsibleDelivery {
            role: role.name().to_owned(),
            source,
            is_for_kafka: false,
            takes_effect: TakesEffect::Restart,
            items,
        }
    }
}

/// Returns the variables `kind` and `takes_node_id`, which the templates need in addition to those of the inventory.
fn template_parameters(member: GroupMember<'_>, uses_node_id: Option<bool>) -> VariableLayer {
    let string = |text: &str| JinjaValue::string(text, member.place);
    let uses_node_id =
        uses_node_id.map_or(JinjaValue::Unknown, |value| JinjaValue::Bool(value, member.place));
    VariableLayer::Known(JinjaValue::map([
        (string("kind"), string(member.role.name())),
        (string("takes_node_id"), uses_node_id),
    ]))
}

/// Returns `true` if cp-ansible is told not to restart a node. A role's variable, such as `kafka_broker_skip_restarts`, takes precedence.
fn skips_restarts(role: ConfluentRole, evaluator: &mut JinjaEvaluator<'_>) -> bool {
    let for_role = evaluator.evaluate_variable(&format!("{}_skip_restarts", role.group()));
    let value = if for_role.is_defined() == Some(true) {
        for_role
    } else {
        evaluator.evaluate_variable("skip_restarts")
    };
    value.truthiness() == Some(true)
}

/// Returns the alias that cp-ansible's filter `resolve_hostname` gives a host, unless aliasing is off or the user may set the voters.
fn host_alias(evaluator: &mut JinjaEvaluator<'_>) -> Option<Text> {
    let is_enabled =
        matches!(evaluator.evaluate_variable("hostname_aliasing_enabled"), JinjaValue::Bool(true, _));
    if !is_enabled
        || evaluator.evaluate_variable("kafka_controller_quorum_voters").is_defined() != Some(false)
    {
        return None;
    }

    let names = ["hostname", "ansible_host"].map(|name| evaluator.evaluate_variable(name));
    let name = names.iter().find(|name| name.is_defined() != Some(false))?;
    Some(name.to_traced_text(name.place()?).to_text())
}

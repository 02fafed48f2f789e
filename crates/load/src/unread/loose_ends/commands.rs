//! Commands and tasks that change the settings of nodes, or their number, behind the files.

use super::reach::{Notes, Whom};
use super::{edits, keys};
use crate::platform::kubernetes::commands::Call;
use crate::shared::prelude::*;
use crate::shared::value::Value;
use crate::shared::yaml_parts;
use model::loose_end::{Cause, LooseEnd, Touch};
use model::quorum;
use reading::source::role_of;

/// They only look at what they are given.
const READERS: [&str; 10] = ["", "[", "[[", "curl", "egrep", "grep", "kafkacat", "kcat", "rg", "test"];

/// The verbs with which kubectl changes what runs.
const CHANGING: [&str; 8] = ["apply", "autoscale", "create", "edit", "patch", "replace", "scale", "set"];

/// With these, kubectl may change settings without naming them.
const OPAQUE: [&str; 6] = ["--patch-file", "--from=", "/env/", "/args", "/command", "envFrom"];

/// The modules of Ansible that change a file or an object in place, each with whom they reach.
const MODULES: [(&str, Whom); 7] = [
    ("blockinfile", Whom::WithFile),
    ("ini_file", Whom::WithFile),
    ("k8s", Whom::Pods),
    ("k8s_json_patch", Whom::Pods),
    ("k8s_scale", Whom::Pods),
    ("lineinfile", Whom::WithFile),
    ("replace", Whom::WithFile),
];

/// A command or a task.
struct Step {
    place: Span,
    /// All that it works with.
    text: String,
}

pub(super) fn notice(notes: &mut Notes<'_>) {
    let (reader, model) = (notes.reader, notes.model);
    // The scripts of containers were followed, or have left holes.
    let counts = |file: FileId| {
        !reader.in_containers.contains(&file)
            && !by_name::is_for_tests(reader.names.below_root(reader.sources.name(file)))
            && may_change_nodes(reader, file)
    };
    for script in model.scripts.iter().filter(|script| counts(script.file)) {
        in_script(notes, &script.actions);
    }

    let mut deployed = model.files_of_deployments();
    deployed.extend(model.nodes.iter().map(|node| node.anchor.file));
    for file in reader.sources.ids().filter(|file| !deployed.contains(file)) {
        if role_of(reader.sources.name(file)) == Some(Role::Yaml) && counts(file) {
            in_yaml(notes, &reader.yaml(file));
        }
    }
}

fn may_change_nodes(reader: &Reader<'_>, file: FileId) -> bool {
    const TOOLS: [&str; 8] =
        [".properties", "kubectl", "helm ", "kustomize ", "k8s", "scale", "docker service", "yq "];
    let text = reader.sources.file(file).bytes();
    if has_command(text, "sed ") {
        return true;
    }
    (reader.mentions(file, &TOOLS) || has_command(text, "oc "))
        && (reader.mentions(file, &["scale", "replicas", "patch", "edit", "set env"]) || keys::has_sign(text))
}

/// `sed`, but not `used`.
fn has_command(text: &[u8], start: &str) -> bool {
    let follows_letter = |at: usize| text.get(at.wrapping_sub(1)).is_some_and(u8::is_ascii_alphabetic);
    // In a quoted YAML string, a line may begin behind `\n`.
    let follows_escape = |at: usize| text.get(at.wrapping_sub(2)) == Some(&b'\\');
    memchr::memmem::find_iter(text, start).any(|at| !follows_letter(at) || follows_escape(at))
}

/// The steps of a pipeline, and the tasks of a playbook.
fn in_yaml(notes: &mut Notes<'_>, tree: &Tree) {
    for script in yaml_parts::scripts(tree) {
        in_script(notes, &script.without_messages());
    }
    if !tree.documents().iter().any(|root| tree.is_sequence(*root)) {
        return;
    }
    for document in Value::documents(tree) {
        document.walk().for_each(|(_, value)| in_task(notes, value));
    }
}

fn in_task(notes: &mut Notes<'_>, task: &Value) {
    for (name, _) in task.entries() {
        let short = name.as_str().rsplit('.').next().unwrap_or_default();
        let Some(&(_, whom)) = MODULES.iter().find(|(module, _)| *module == short) else { continue };

        let parts = task.entries().iter().filter(|(key, _)| key.as_str() != "name");
        let words = parts.flat_map(|(_, part)| part.walk()).flat_map(|(key, value)| [key, value.as_str()]);
        let step = Step::new(name.span(), words);
        step.give_keys(notes, whom);
        if whom == Whom::Pods && step.text.contains("replicas") {
            step.give_to_named(notes, whom, Touch::Copies);
        }
    }
}

fn in_script(notes: &mut Notes<'_>, script: &Script) {
    let has_properties = script.mentions(".properties");
    for command in script.commands.iter().filter(|command| !only_reads(command)) {
        let step = || Step::new(command.span, command.operands().map(Text::as_str));
        if let Some(call) = Call::of_kubectl(command) {
            of_kubectl(notes, &call, &step());
            continue;
        }
        match command.program() {
            "helm" | "kustomize" => of_manifests(notes, &step()),
            "docker" | "docker-compose" | "podman" | "podman-compose" => of_docker(notes, command, &step()),
            "sed" | "yq" | "perl" if command.mentions(".yml") || command.mentions(".yaml") => {
                of_yaml_editor(notes, &step())
            }
            _ if has_properties && command.hosts.is_empty() => step().give_keys(notes, Whom::WithFile),
            _ if has_properties => step().give_keys(notes, Whom::All),
            _ => {}
        }
    }
    if has_properties {
        edits::of_properties(notes, script);
    }
    edits::of_yaml(notes, script);
}

fn only_reads(command: &Command) -> bool {
    let program = command.program();
    let is_tool = program.starts_with("kafka-") && !script::starts_server(command);
    command.delegates
        || command.is_substituted()
        || command.is_export
        || is_tool
        || READERS.contains(&program)
}

fn of_kubectl(notes: &mut Notes<'_>, call: &Call<'_>, step: &Step) {
    if !CHANGING.contains(&call.verb) {
        return;
    }
    step.give_keys(notes, Whom::Pods);

    let scales = call.verb.ends_with("scale") || (call.verb == "patch" && step.text.contains("replicas"));
    if scales {
        step.give_to_named(notes, Whom::Pods, Touch::Copies);
    }
    if call.verb == "patch" && ["selector", "targetPort"].iter().any(|key| step.text.contains(key)) {
        of_service(notes, call, step);
    }
    let is_in_place = matches!(call.verb, "patch" | "set");
    if call.verb == "edit" || (is_in_place && OPAQUE.iter().any(|sign| step.text.contains(sign))) {
        step.give_to_named(notes, Whom::Pods, Touch::AnyKey);
    }
}

fn of_service(notes: &mut Notes<'_>, call: &Call<'_>, step: &Step) {
    let Some(("svc" | "service" | "services", name)) = call.object() else { return };
    for node in notes.some_near(Whom::Pods, step.place) {
        if quorum::list(node)
            .is_some_and(|list| list.as_str().split(['@', '.', ':', ',']).any(|part| part == name))
        {
            notes.give(node, step.loose_end(Touch::Ports));
        }
    }
}

fn of_manifests(notes: &mut Notes<'_>, step: &Step) {
    step.give_keys(notes, Whom::Pods);
    if step.text.contains("set replicas") {
        step.give_to_named(notes, Whom::Pods, Touch::Copies);
    }
}

/// `docker run` is read as a node of its own.
fn of_docker(notes: &mut Notes<'_>, command: &Command, step: &Step) {
    if command.has_word("service") && command.has_word("update") {
        step.give_keys(notes, Whom::Containers);
        if command.value("--replicas").is_some_and(|count| is_several(count.as_str())) {
            step.give_to_named(notes, Whom::Containers, Touch::Copies);
        }
    }
    if !command.has_word_with("scale") {
        return;
    }
    for (name, count) in
        command.texts().filter_map(|word| word.trim_start_matches("--scale=").split_once('='))
    {
        if is_several(count) {
            Step::new(step.place, [name]).give_to_named(notes, Whom::Containers, Touch::Copies);
        }
    }
}

fn is_several(count: &str) -> bool {
    !matches!(count, "0" | "1")
}

/// It only concerns the nodes of the files that it names.
fn of_yaml_editor(notes: &mut Notes<'_>, step: &Step) {
    for key in step.keys(notes) {
        step.give_to_named(notes, Whom::All, Touch::Key(key));
    }
    if step.text.contains("replicas") {
        step.give_to_named(notes, Whom::All, Touch::Copies);
    }
}

impl Step {
    fn new<'w>(place: Span, words: impl IntoIterator<Item = &'w str>) -> Step {
        // A pattern escapes the dots of a key.
        Step { place, text: Vec::from_iter(words).join(" ").replace("\\n", " ").replace('\\', "") }
    }

    fn loose_end(&self, touches: Touch) -> LooseEnd {
        LooseEnd { place: self.place, cause: Cause::Command, touches }
    }

    /// The keys that it names, unless a reader has followed them.
    fn keys(&self, notes: &Notes<'_>) -> Vec<&'static str> {
        let named = keys::named_in(&self.text).into_iter().map(|(key, _)| key);
        named.filter(|key| !notes.is_followed(self.place.file, key)).collect()
    }

    fn give_keys(&self, notes: &mut Notes<'_>, whom: Whom) {
        for key in self.keys(notes) {
            notes.give_near(whom, self.loose_end(Touch::Key(key)));
        }
    }

    fn give_to_named(&self, notes: &mut Notes<'_>, whom: Whom, touches: Touch) {
        let is_in_name = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
        for word in self.text.split(|c| !is_in_name(c)).filter(|word| !word.is_empty()) {
            // Swarm puts the name of the stack first.
            for name in word.split_once('_').map(|(_, service)| service).into_iter().chain([word]) {
                notes.give_named(whom, name, self.loose_end(touches));
            }
        }
    }
}

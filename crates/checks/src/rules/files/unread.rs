//! KL903 for whatever looks like a deployment and was not read, and KL002 for a manifest that does not parse.

use crate::base::diagnostic::mask::message;
use crate::base::prelude::*;
use crate::base::wording::supply::{self, FINISHED_FILE, or_finished_file};
use model::{Form, Unread};
use reading::container::Gap;

const RENDER_CHART: &str = "Add --render, which runs `helm template` and checks its output.";
const WHOLE_PLAYBOOK: &str = "If the playbook, its roles or the inventory with the Kafka hosts are elsewhere, run kraftlint on a \
     folder that contains all three.";
const PIPE_CHART: &str = "To check it, run `helm template CHART -f VALUES | kraftlint -`.";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for unread in &cx.model.unread {
        let mut finding = finding(cx, unread);
        finding.options = Vec::from_iter(option(cx, unread));
        out.push(finding);
    }
    out.extend(cx.model.left_out.iter().map(beyond_limit));
}

fn option(cx: &WholeRun<'_>, unread: &Unread) -> Option<ProgramOption> {
    match unread.form {
        Form::Settings if is_for_ansible(cx, unread.span) => None,
        Form::Chart(_) | Form::Release | Form::Values | Form::Overlay => Some(ProgramOption::Render),
        Form::ManySources(_) | Form::LargeSource(_) | Form::Settings => Some(ProgramOption::Exclude),
        _ => None,
    }
}

/// The nodes of a playbook need its variables, so it is no remedy to leave those out.
fn is_for_ansible(cx: &WholeRun<'_>, place: Span) -> bool {
    let name = cx.sources.name(place.file);
    by_name::has_ansible_variables(name) && matches!(by_name::extension(name), "yml" | "yaml" | "")
}

fn beyond_limit(gap: &Gap) -> Finding {
    Finding::new(Code::KL903, gap.span, &gap.why).label("not checked").closed_by(FINISHED_FILE).key("limit")
}

fn finding(cx: &WholeRun<'_>, Unread { span, form }: &Unread) -> Finding {
    let unread = |key: &str, message: &str, help: Supply| {
        Finding::new(Code::KL903, *span, message)
            .label("not checked")
            .closed_by(supply::at(cx, *span, help))
            .key(key)
    };
    match form {
        Form::BrokenManifest(why, inside) => {
            let is_beside = cx.model.broken_beside_nodes.contains(&span.file);
            let finding = Finding::new(Code::KL002, *span, format!("kubectl cannot parse this YAML: {why}"))
                .label("here")
                .severity(if is_beside { Severity::Warning } else { Severity::Error })
                .effect(Effect::RefusesStart, None)
                .help(
                    "Fix the syntax on this line or the one before it. kubectl stops here, so this object \
                     is not applied.",
                );
            inside
                .iter()
                .fold(finding, |finding, inside| finding.related(*inside, "in the block that starts here"))
        }
        Form::Chart(values) if values.is_empty() => unread(
            "chart",
            "this Helm chart was not rendered, so the manifests that it produces were not checked",
            RENDER_CHART.into(),
        ),
        Form::Chart(values) => unread(
            "chart",
            &format!(
                "this Helm chart was not rendered, so the manifests that it produces with {} were not checked",
                join_names(values)
            ),
            RENDER_CHART.into(),
        ),
        Form::Release => unread(
            "chart",
            "the Helm chart that this line installs was not rendered, so it was not checked",
            or_finished_file(PIPE_CHART),
        ),
        Form::Values => unread(
            "values",
            "this looks like a Helm values file for Kafka, but it was not checked, because kraftlint cannot \
             tell which chart it belongs to",
            or_finished_file(PIPE_CHART),
        ),
        Form::Overlay => unread(
            "overlay",
            "this Kustomize overlay was not rendered, so it was not checked",
            "Add --render, which runs `kustomize build` and checks its output.".into(),
        ),
        Form::NotRendered { what: "condition", .. } => unread(
            "chart",
            "the Kafka resources in this template were not rendered, because their condition queries the \
             Kubernetes cluster",
            FINISHED_FILE,
        ),
        Form::NotRendered { what: "installation", .. } => unread(
            "chart",
            "this Helm release was not rendered, because some of its values are not known",
            or_finished_file(PIPE_CHART),
        ),
        Form::NotRendered { what: "play", reason, .. } => unread(
            "inventory",
            &format!("kraftlint had to guess the hosts of this play, because {reason}"),
            "Put an inventory next to the playbook, and use one of its groups in `hosts`.".into(),
        ),
        Form::NotRendered { what: "Jinja template", reason, .. } => {
            unread("template", &format!("this template could not be rendered: {reason}"), FINISHED_FILE)
        }
        Form::NotRendered { what, reason, inputs } => {
            let key = if *what == "overlay" { "overlay" } else { "chart" };
            let reason = message::of_tool(reason, cx.sources, inputs);
            unread(
                key,
                &format!("this {what} was not rendered: {reason}"),
                or_finished_file("Fix this problem if you can."),
            )
        }
        Form::Resource(kind) if kind == "KafkaNodePool" => unread(
            "kind",
            "this KafkaNodePool was not checked, because kraftlint could not match it to a Kafka resource",
            "Check it together with its Kafka resource, whose name must be in a strimzi.io/cluster label in the pool's manifest.".into(),
        ),
        Form::Resource(kind) if matches!(kind.as_str(), "ScaledObject" | "ScaledJob") => unread(
            "kind",
            "kraftlint cannot tell which namespace KEDA connects from, and this broker advertises a short name that only \
             resolves in its own namespace",
            "Make sure that KEDA's operator runs there, or advertise the full name of the Service.".into(),
        ),
        Form::Resource(kind) => unread(
            "kind",
            &format!(
                "this {kind} was not checked, because kraftlint cannot tell which nodes its operator creates"
            ),
            FINISHED_FILE,
        ),
        Form::Pod => unread(
            "image",
            "this looks like a Kafka node, but it was not checked: kraftlint does not know how this \
             container image configures Kafka",
            FINISHED_FILE,
        ),
        Form::ManyPods(most) => {
            let checked = "The settings that all pods share were checked.";
            let message = format!(
                "this StatefulSet has more than {most} pods, so their ids and addresses were not checked"
            );
            unread("replicas", &message, FINISHED_FILE).help(checked).closed_by(FINISHED_FILE)
        }
        Form::Inventory => unread(
            "inventory",
            "the hosts of this Ansible inventory were not checked: kraftlint could not determine their \
             Kafka settings from these files",
            or_finished_file(WHOLE_PLAYBOOK),
        ),
        Form::EnvFile => unread(
            "env_file",
            "this env file has values for a Kafka node, but was not read",
            or_finished_file(
                "If it belongs to a compose file, add a [[project]] with `files` and `env_files` to \
                 kraftlint.toml. Add one [[project]] for each host or environment.",
            ),
        ),
        Form::Template => unread(
            "template",
            "the Kafka server settings in this template were not checked, because kraftlint could not fill \
             in its placeholders",
            supply::TEMPLATE,
        ),
        Form::Settings => unread(
            "settings",
            "this file seems to contain Kafka settings, but it was not checked, because kraftlint cannot tell \
             which nodes get them",
            if is_for_ansible(cx, *span) { or_finished_file(WHOLE_PLAYBOOK) } else { supply::UNUSED_FILE },
        ),
        Form::ManySources(most) => unread(
            "sources",
            &format!("this source file and those after it were not read: kraftlint searches at most {most}"),
            "Use --exclude to skip folders without Kafka clients.".into(),
        ),
        Form::LargeSource(most) => unread(
            "sources",
            &format!("this source file was not read: it is larger than {} KiB", most / 1024),
            "Move its Kafka settings into a smaller file. If it is generated, skip it with --exclude.".into(),
        ),
    }
}

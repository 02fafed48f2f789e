//! KL903 for whatever looks like a deployment and was not read, and KL002 for a manifest that does not parse.

use crate::base::diagnostic::mask::message;
use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::gap::InputGap;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for unread in &cx.model.unread_deployments {
        let mut finding = finding(cx, unread);
        finding.options = Vec::from_iter(option(cx, unread));
        out.push(finding);
    }
    out.extend(cx.model.skipped_input.iter().map(beyond_limit));
}

fn option(cx: &WholeRun<'_>, unread: &UnreadDeployment) -> Option<ProgramOption> {
    match unread.kind {
        UnreadKind::Settings if is_for_ansible(cx, unread.span) => None,
        UnreadKind::Chart(_) | UnreadKind::Release | UnreadKind::Values | UnreadKind::Overlay => {
            Some(ProgramOption::Render)
        }
        UnreadKind::ManySources(_) | UnreadKind::LargeSource(_) | UnreadKind::Settings => {
            Some(ProgramOption::Exclude)
        }
        _ => None,
    }
}

/// The nodes of a playbook need its variables, so it is no remedy to leave those out.
fn is_for_ansible(cx: &WholeRun<'_>, place: Span) -> bool {
    let name = cx.sources.name(place.file);
    by_name::has_ansible_variables(name) && matches!(by_name::extension(name), "yml" | "yaml" | "")
}

fn beyond_limit(gap: &InputGap) -> Finding {
    Finding::new(Code::KL903, gap.span, &gap.reason)
        .label("not checked")
        .gap(gap_kinds::of_gap(gap))
        .key("limit")
}

fn finding(cx: &WholeRun<'_>, UnreadDeployment { span, kind: form }: &UnreadDeployment) -> Finding {
    let unread = |key: &str, message: &str, kind: GapKind| {
        Finding::new(Code::KL903, *span, message)
            .label("not checked")
            .gap(gap_kinds::at(cx, *span, kind))
            .key(key)
    };
    match form {
        UnreadKind::BrokenManifest(why, inside) => {
            let is_beside = cx.model.unparsable_manifests.contains(&span.file);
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
        UnreadKind::Chart(values) if values.is_empty() => unread(
            "chart",
            "this Helm chart was not rendered, so the manifests that it produces were not checked",
            GapKind::UnrenderedChart,
        ),
        UnreadKind::Chart(values) => unread(
            "chart",
            &format!(
                "this Helm chart was not rendered, so the manifests that it produces with {} were not checked",
                join_names(values)
            ),
            GapKind::UnrenderedChart,
        ),
        UnreadKind::Release => unread(
            "chart",
            "the Helm chart that this line installs was not rendered, so it was not checked",
            GapKind::UnrenderedRelease,
        ),
        UnreadKind::Values => unread(
            "values",
            "this looks like a Helm values file for Kafka, but it was not checked, because kraftlint cannot \
             tell which chart it belongs to",
            GapKind::ValuesWithoutChart,
        ),
        UnreadKind::Overlay => unread(
            "overlay",
            "this Kustomize overlay was not rendered, so it was not checked",
            GapKind::UnrenderedOverlay,
        ),
        UnreadKind::NotRendered { input_kind: "condition", .. } => unread(
            "chart",
            "the Kafka resources in this template were not rendered, because their condition queries the \
             Kubernetes cluster",
            GapKind::SettingsElsewhere,
        ),
        UnreadKind::NotRendered { input_kind: "installation", .. } => unread(
            "chart",
            "this Helm release was not rendered, because some of its values are not known",
            GapKind::UnrenderedRelease,
        ),
        UnreadKind::NotRendered { input_kind: "play", reason, .. } => unread(
            "inventory",
            &format!("kraftlint had to guess the hosts of this play, because {reason}"),
            GapKind::GuessedHosts,
        ),
        UnreadKind::NotRendered { input_kind: "Jinja template", reason, .. } => {
            let message = format!("this template could not be rendered: {reason}");
            unread("template", &message, GapKind::UnrenderedTemplate(message.clone()))
        }
        UnreadKind::NotRendered { input_kind: what, reason, inputs } => {
            let key = if *what == "overlay" { "overlay" } else { "chart" };
            let reason = message::of_tool(reason, cx.sources, inputs);
            let message = format!("this {what} was not rendered: {reason}");
            unread(key, &message, GapKind::RenderFailed(message.clone()))
        }
        UnreadKind::Resource(kind) if kind == "KafkaNodePool" => unread(
            "kind",
            "this KafkaNodePool was not checked, because kraftlint could not match it to a Kafka resource",
            GapKind::LoneNodePool,
        ),
        UnreadKind::Resource(kind) if matches!(kind.as_str(), "ScaledObject" | "ScaledJob") => unread(
            "kind",
            "kraftlint cannot tell which namespace KEDA connects from, and this broker advertises a short name that only \
             resolves in its own namespace",
            GapKind::UnknownNamespace,
        ),
        UnreadKind::Resource(kind) => unread(
            "kind",
            &format!(
                "this {kind} was not checked, because kraftlint cannot tell which nodes its operator creates"
            ),
            GapKind::MadeByOperator,
        ),
        UnreadKind::Pod => unread(
            "image",
            "this looks like a Kafka node, but it was not checked: kraftlint does not know how this \
             container image configures Kafka",
            GapKind::UnknownImage(None),
        ),
        UnreadKind::ManyPods(most) => {
            let checked = "The settings that all pods share were checked.";
            let message = format!(
                "this StatefulSet has more than {most} pods, so their ids and addresses were not checked"
            );
            let kind =
                GapKind::OverLimit(format!("kraftlint checks the ids and addresses of at most {most} pods"));
            unread("replicas", &message, kind.clone()).help(checked).gap(kind)
        }
        UnreadKind::Inventory => unread(
            "inventory",
            "the hosts of this Ansible inventory were not checked: kraftlint could not determine their \
             Kafka settings from these files",
            GapKind::UnfollowedPlaybook,
        ),
        UnreadKind::EnvFile => unread(
            "env_file",
            "this env file has values for a Kafka node, but was not read",
            GapKind::UnreadEnvFile,
        ),
        UnreadKind::Template => unread(
            "template",
            "the Kafka server settings in this template were not checked, because kraftlint could not fill \
             in its placeholders",
            GapKind::UnfilledTemplate,
        ),
        UnreadKind::Settings => unread(
            "settings",
            "this file seems to contain Kafka settings, but it was not checked, because kraftlint cannot tell \
             which nodes get them",
            if is_for_ansible(cx, *span) { GapKind::UnfollowedPlaybook } else { GapKind::SkippedFile },
        ),
        UnreadKind::ManySources(most) => unread(
            "sources",
            &format!("this source file and those after it were not read: kraftlint searches at most {most}"),
            GapKind::SkippedSourceFile,
        ),
        UnreadKind::LargeSource(most) => unread(
            "sources",
            &format!("this source file was not read: it is larger than {} KiB", most / 1024),
            GapKind::SkippedSourceFile,
        ),
    }
}

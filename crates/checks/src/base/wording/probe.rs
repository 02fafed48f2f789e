//! How each platform writes a health check.

use super::config_form::ConfigForm;
use crate::base::diagnostic::HelpPart;
use crate::base::finding::advice::{NewProbe, OldTest, ProbeChange};
use crate::base::prelude::*;
use kraftlint_model::deployments::health_check::CheckKind;

const DEFAULT_PORT: u16 = 9092;

/// How findings speak of a check.
pub(crate) struct ProbeTerms {
    pub(crate) name: &'static str,
    /// The sentence for one that always fails.
    pub(crate) fails: &'static str,
    /// The key of its time limit.
    pub(crate) timeout: &'static str,
    /// How a list of words becomes a line for a shell.
    pub(crate) use_shell: &'static str,
}

pub(crate) fn terms(kind: CheckKind) -> ProbeTerms {
    let container = |use_shell| ProbeTerms {
        name: "the health check",
        fails: "The container never becomes healthy.",
        timeout: "timeout",
        use_shell,
    };
    let probe = |fails| ProbeTerms {
        name: "a probe",
        fails,
        timeout: "timeoutSeconds",
        use_shell: "Use \"sh\" and \"-c\", followed by the whole command as one string.",
    };
    match kind {
        CheckKind::Container => {
            container("Use CMD-SHELL instead of CMD, followed by the whole command as one string.")
        }
        CheckKind::Dockerfile => container("Write the command as a plain line after CMD, not as a list."),
        CheckKind::Readiness => probe("The pod never becomes ready."),
        CheckKind::Liveness => probe("The pod keeps restarting."),
    }
}

/// The ways to write a check.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Syntax {
    /// `healthcheck`, in a compose file or a task.
    Keys,
    /// `--health-cmd`
    Options,
    Dockerfile,
    Probe,
}

impl Syntax {
    fn of(form: ConfigForm, kind: CheckKind) -> Syntax {
        if kind == CheckKind::Dockerfile {
            return Syntax::Dockerfile;
        }
        match form {
            ConfigForm::Compose | ConfigForm::Ansible | ConfigForm::CpAnsible => Syntax::Keys,
            ConfigForm::DockerRun | ConfigForm::Workflow | ConfigForm::Host => Syntax::Options,
            ConfigForm::Manifests
            | ConfigForm::Overlay
            | ConfigForm::Chart
            | ConfigForm::BitnamiValues
            | ConfigForm::Strimzi
            | ConfigForm::ConfluentOperator => Syntax::Probe,
        }
    }

    /// A check that gives `line` to a shell.
    fn shell(self, line: &str) -> String {
        match self {
            Syntax::Keys => format!("test: [\"CMD-SHELL\", \"{line}\"]"),
            Syntax::Options => format!("--health-cmd \"{line}\""),
            Syntax::Dockerfile => format!("CMD {line}"),
            Syntax::Probe => format!("command: [\"sh\", \"-c\", \"{line}\"]"),
        }
    }
}

pub(super) fn word(cx: &Context<'_>, new: &NewProbe) -> Vec<HelpPart> {
    let Some(node) = cx.model.node(new.node) else { return Vec::new() };
    let form = ConfigForm::of(cx, node);
    let syntax = Syntax::of(form, new.kind);

    let text = match (&new.change, syntax) {
        (ProbeChange::OpenPort { port, instead_of }, Syntax::Probe) => {
            tcp_socket(form, *instead_of, port_for_probe(cx, node, new.kind, *port))
        }
        (ProbeChange::OpenPort { port, .. }, _) => {
            let line = open_port(form, node, syntax, *port);
            format!(
                "Change the check so that it only tests whether the port is open: `{}`.",
                syntax.shell(&line)
            )
        }
        (ProbeChange::Variable { assignment, program }, _) => {
            let check = syntax.shell(&format!("{assignment} {program} …"));
            format!("Override the variable for the tool, and keep its arguments: `{check}`.")
        }
        (ProbeChange::Timeout(seconds), Syntax::Probe) => {
            format!("Set `timeoutSeconds: {seconds}` in this probe.")
        }
        (ProbeChange::Timeout(seconds), Syntax::Options) => format!("Use `--health-timeout {seconds}s`."),
        // The limit of the service overrides that of its Dockerfile.
        (ProbeChange::Timeout(seconds), Syntax::Keys | Syntax::Dockerfile) => {
            format!("Write `timeout: {seconds}s`.")
        }
    };
    vec![HelpPart::Text(text)]
}

/// A line that connects to a listener from inside. The images of Kafka have bash, but many lack `nc`.
fn open_port(form: ConfigForm, node: &Node, syntax: Syntax, wanted: Option<u16>) -> String {
    let listener = candidates(node, wanted).into_iter().next();
    let port = listener.and_then(|listener| listener.port()).unwrap_or(DEFAULT_PORT);
    let bound = listener.and_then(|listener| listener.host()).filter(|host| !address::is_wildcard(host));

    let needs_name = node.image.facts.binds_own_address_without.is_some();
    let host = match (bound, form, syntax) {
        (Some(host), ..) => host,
        _ if !needs_name => "localhost",
        (_, ConfigForm::Compose, Syntax::Keys) => "$$HOSTNAME",
        (_, ConfigForm::DockerRun, Syntax::Options) => "\\$HOSTNAME",
        _ => "$HOSTNAME",
    };
    format!("bash -c '</dev/tcp/{host}/{port}'")
}

fn tcp_socket(form: ConfigForm, old: OldTest, port: u16) -> String {
    let old = match old {
        OldTest::Command => "exec",
        OldTest::Request => "httpGet",
        OldTest::OtherPort => return format!("Use the port of a listener: `tcpSocket: {{port: {port}}}`."),
    };

    let advice = format!(
        "Change the check so that it only tests whether the port is open: replace `{old}` with `tcpSocket: {{port: {port}}}`"
    );
    match form {
        // A probe with two actions is refused.
        ConfigForm::Overlay => format!("{advice}, and add `{old}: null` if you do that in a patch."),
        ConfigForm::Chart | ConfigForm::BitnamiValues => {
            format!("{advice}, and add `{old}: null` if you override the chart's own values.")
        }
        _ => format!("{advice}."),
    }
}

/// A port that Kubernetes reaches, and that opens without waiting for this probe.
fn port_for_probe(cx: &Context<'_>, node: &Node, kind: CheckKind, wanted: Option<u16>) -> u16 {
    let mut listeners = Vec::new();
    if kind == CheckKind::Readiness && quorum_waits_for_readiness(cx, node) {
        listeners.extend(node.controller_listeners().unwrap_or_default());
    }
    listeners.extend(candidates(node, wanted));

    listeners.retain(|listener| !listener.host().is_some_and(address::is_loopback));
    listeners.iter().find_map(Listener::port).or(wanted).unwrap_or(DEFAULT_PORT)
}

/// A broker opens its ports once there is a quorum. Do the voters only start, or only get their names, after
/// this pod is ready?
fn quorum_waits_for_readiness(cx: &Context<'_>, node: &Node) -> bool {
    let (Some(pod), Some((_, voters))) = (cx.model.pod(node), node.voters()) else { return false };
    if pod.starts_in_order && voters.len() > 1 {
        return true;
    }

    let is_ready_only = |name: &str| {
        pod.services.iter().any(|service| service.is_ready_only && service.name.as_str() == name)
    };
    voters.iter().filter_map(|voter| voter.host()).any(|host| host.split('.').any(is_ready_only))
}

/// The listeners with a known port: the wanted one, then those for clients, then those of the quorum.
fn candidates(node: &Node, wanted: Option<u16>) -> Vec<Listener<'_>> {
    let mut all = node.broker_listeners().unwrap_or_default();
    all.extend(node.controller_listeners().unwrap_or_default());
    all.retain(|listener| listener.port().is_some());
    all.order_by_key(|listener| listener.port() != wanted);
    all
}

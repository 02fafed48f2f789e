//! Health checks of containers and probes of pods, in one common form.

use super::probe::{Probe, ProbeAction};
use crate::kubernetes::pod::Pod;
use crate::model::Model;
use crate::table::ProcessRef;
use kraftlint_knowledge::script::{Command, Script};
use kraftlint_reading::container::CommandWords;
use kraftlint_reading::text::Text;

/// The default `timeoutSeconds` of a probe.
const KUBERNETES_TIMEOUT_SECONDS: u32 = 1;

/// The default `timeout` of a Docker health check.
const DOCKER_TIMEOUT_SECONDS: u32 = 30;

/// A health check or a probe.
#[derive(Debug, Clone, Copy)]
pub struct HealthCheck<'m> {
    pub kind: CheckKind,
    pub test: HealthTest<'m>,
    /// The timeout, if the check sets one.
    pub timeout: Option<&'m Text>,
    /// The platform's default timeout, in seconds.
    pub default_timeout: u32,
}

impl<'m> HealthCheck<'m> {
    /// The program and its arguments, if the platform starts them without a shell.
    pub fn exec_form(&self) -> Option<&'m [Text]> {
        let HealthTest::Run(test, _) = self.test else { return None };
        match (self.kind, test.words.as_slice()) {
            (CheckKind::Readiness | CheckKind::Liveness, all) => Some(all),
            (_, [form, rest @ ..]) if form.as_str() == "CMD" => Some(rest),
            _ => None,
        }
    }

    /// The commands that the check runs.
    pub fn commands(&self) -> &'m [Command] {
        match self.test {
            HealthTest::Run(_, script) => &script.commands,
            HealthTest::Connect(_) | HealthTest::Get(_) => &[],
        }
    }
}

/// Where a check is defined, which decides how it is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum CheckKind {
    /// In the options of the container, such as `healthcheck` in Compose.
    Container,
    /// `HEALTHCHECK` in the container's Dockerfile.
    Dockerfile,
    /// `readinessProbe`, for which Services and later pods wait.
    Readiness,
    /// `startupProbe` or `livenessProbe`, which restarts the container.
    Liveness,
}

/// What a check does.
#[derive(Debug, Clone, Copy)]
pub enum HealthTest<'m> {
    /// Runs these words in the container. Docker's health checks may begin with `CMD` or `CMD-SHELL`.
    Run(&'m CommandWords, &'m Script),
    /// Opens a TCP connection to this port from outside the container.
    Connect(&'m Text),
    /// Sends an HTTP request to this port from outside the container.
    Get(&'m Text),
}

impl Model {
    /// The probes of a pod's main container, or the health check of any other container.
    pub fn health_checks(&self, at: impl Into<Option<ProcessRef>>) -> Vec<HealthCheck<'_>> {
        let Some(at) = at.into() else { return Vec::new() };
        match self.pod_of(at) {
            Some(pod) => pod.probes.iter().map(|probe| check_of_probe(pod, probe)).collect(),
            None => Vec::from_iter(check_of_container(self, at)),
        }
    }
}

fn check_of_probe<'m>(pod: &Pod, probe: &'m Probe) -> HealthCheck<'m> {
    let (test, place) = match &probe.action {
        ProbeAction::Run(words) => (HealthTest::Run(words, &probe.script), words.span),
        ProbeAction::Connect(port) => (HealthTest::Connect(port), port.place()),
        ProbeAction::Get(port) => (HealthTest::Get(port), port.place()),
    };
    let is_readiness = pod.readiness.is_some_and(|readiness| readiness.contains(place));
    let kind = if is_readiness { CheckKind::Readiness } else { CheckKind::Liveness };
    HealthCheck { kind, test, timeout: probe.timeout.as_ref(), default_timeout: KUBERNETES_TIMEOUT_SECONDS }
}

/// The health check in the options of a container, or else the `HEALTHCHECK` in the Dockerfile of its node.
fn check_of_container(model: &Model, at: ProcessRef) -> Option<HealthCheck<'_>> {
    let process = model.process(at)?;
    let (kind, test) = match process.health_words() {
        Some(words) => (CheckKind::Container, HealthTest::Run(words, process.health_script()?)),
        None if process.is_health_check_disabled => return None,
        None => {
            let built = model.node_of(at)?.built_image.as_deref()?;
            (CheckKind::Dockerfile, HealthTest::Run(built.health_test.as_ref()?, built.health_script()?))
        }
    };
    let timeout = process.health_limits.as_ref().and_then(|limits| limits.timeout.as_ref());
    Some(HealthCheck { kind, test, timeout, default_timeout: DOCKER_TIMEOUT_SECONDS })
}

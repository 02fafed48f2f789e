//! What each platform does with a node that runs when its files are applied. The verdict of a plan and its
//! steps both follow from this.
//!
//! A platform may also refuse a change. That has a place and a remedy, so it is a finding, such as KL966.

use crate::base::lookups::minor_release::MinorRelease;
use crate::base::prelude::*;
use crate::base::wording::config_form::ConfigForm;
use kraftlint_knowledge::kafka::synonyms;
use kraftlint_knowledge::strimzi;
use kraftlint_model::diff::node_inputs::TakesEffect;

/// What becomes of a node, the least first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ApplyEffect {
    /// It keeps running, and needs no restart.
    ChangesLive,
    /// It keeps running as it was, until somebody restarts it.
    Ignores(NotAppliedReason),
    /// It restarts with the change.
    Recreates,
}

impl ApplyEffect {
    /// Does the node restart while the change is rolled out, by itself or by hand?
    pub fn restarts(self) -> bool {
        !matches!(self, ApplyEffect::ChangesLive | ApplyEffect::Ignores(NotAppliedReason::Partition))
    }
}

/// Why a node does not get a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum NotAppliedReason {
    /// Only the content of a mounted file, a ConfigMap or a Secret differs.
    Unnoticed,
    /// Its StatefulSet has the update strategy `OnDelete`.
    OnDelete,
    /// Its number is below the `partition` of its StatefulSet.
    Partition,
    /// cp-ansible has `skip_restarts`.
    SkipsRestarts,
}

/// One difference of a node that Kafka itself would only get at a restart.
#[derive(Debug)]
pub struct StaticUpdate<'u> {
    /// The later revision.
    pub model: &'u Model,
    /// The node before the change.
    pub old: &'u Node,
    /// The node after it.
    pub new: &'u Node,
    /// The key, if it is a setting that differs.
    pub setting: Option<&'u str>,
    /// The most that the changed inputs of the node take.
    pub takes: TakesEffect,
}

impl StaticUpdate<'_> {
    /// What the platform of the node does with it.
    pub fn applying(&self) -> ApplyEffect {
        match ConfigForm::in_revision(self.model, self.new) {
            ConfigForm::Compose
            | ConfigForm::DockerRun
            | ConfigForm::Workflow
            | ConfigForm::Host
            | ConfigForm::Ansible => self.by_inputs(),
            ConfigForm::CpAnsible => self.with_cp_ansible(),
            ConfigForm::Manifests | ConfigForm::Overlay | ConfigForm::Chart | ConfigForm::BitnamiValues => {
                self.on_kubernetes()
            }
            ConfigForm::Strimzi => self.with_strimzi(),
            ConfigForm::ConfluentOperator => self.with_confluents_operator(),
        }
    }

    /// Compose and Kubernetes compare how a container is described, and not the files that it gets.
    fn by_inputs(&self) -> ApplyEffect {
        match self.takes {
            TakesEffect::ManualRestart => ApplyEffect::Ignores(NotAppliedReason::Unnoticed),
            TakesEffect::NoRestart | TakesEffect::Restart => ApplyEffect::Recreates,
        }
    }

    /// Source: the handlers of its roles `kafka_broker` and `kafka_controller`.
    fn with_cp_ansible(&self) -> ApplyEffect {
        if self.new.deploy_effects.is_on_hold {
            return ApplyEffect::Ignores(NotAppliedReason::SkipsRestarts);
        }
        ApplyEffect::Recreates
    }

    fn on_kubernetes(&self) -> ApplyEffect {
        if self.model.pod(self.new).is_some_and(|pod| pod.waits_for_deletion) {
            return ApplyEffect::Ignores(NotAppliedReason::OnDelete);
        }
        if self.model.is_held_back(self.new) {
            return ApplyEffect::Ignores(NotAppliedReason::Partition);
        }
        self.by_inputs()
    }

    /// Source: `KafkaRoller.java` and `KafkaConfigurationDiff.java`.
    fn with_strimzi(&self) -> ApplyEffect {
        let Some(key) = self.setting else { return self.by_inputs() };

        let group = synonyms::GROUPS.iter().find(|group| group.iter().any(|(own, _)| *own == key));
        let mut keys = group.map_or(vec![key], |group| group.iter().map(|(own, _)| *own).collect());
        keys.retain(|key| written(self.old, key) != written(self.new, key));

        let is_live = !keys.is_empty() && keys.iter().all(|key| self.strimzi_keeps_running(key));
        if is_live { ApplyEffect::ChangesLive } else { ApplyEffect::Recreates }
    }

    fn strimzi_keeps_running(&self, key: &str) -> bool {
        // For the key of a plugin, it restarts all nodes.
        let versions =
            self.new.versions.and(VersionSet::from_bits(catalog::known_in(ConfigScope::Server, key)));
        if versions.is_empty() {
            return false;
        }

        let is_dynamic = versions.is_subset_of(VersionSet::from_bits(catalog::dynamic_in(key)));
        if self.new.is_controller() && !self.new.is_broker() {
            return !strimzi::concerns_controllers(key)
                || (is_dynamic && self.strimzi_reconfigures_controllers());
        }
        is_dynamic
    }

    /// It does from 0.49 on, which also brought Kafka 4.1.1 and the API v1.
    fn strimzi_reconfigures_controllers(&self) -> bool {
        let Some(cluster) = self.model.strimzi_cluster(self.new) else { return false };
        self.new.versions.is_subset_of(VersionSet::since((4, 1, 1)))
            || cluster.api_version.as_ref().is_some_and(|api| api.as_str() == "v1")
            || cluster.operator_version.as_ref().is_some_and(|release| {
                MinorRelease::parse(release.as_str()) >= Some(MinorRelease::new(0, 49))
            })
    }

    /// Source: `kraft/dynamic-quorum/README.md` in confluentinc/confluent-kubernetes-examples.
    fn with_confluents_operator(&self) -> ApplyEffect {
        const SERVERS: &str = "controller.quorum.bootstrap.servers";
        let release = self.new.deploy_effects.operator_release.as_deref();
        let lists = self.old.settings.get(SERVERS).zip(self.new.settings.get(SERVERS));
        let grows = lists.is_some_and(|(old, new)| new.value.as_str().starts_with(old.value.as_str()));

        if self.setting == Some(SERVERS)
            && grows
            && release.and_then(MinorRelease::parse) >= Some(MinorRelease::new(3, 3))
        {
            return ApplyEffect::ChangesLive;
        }
        self.by_inputs()
    }
}

/// The value that the user gives a key; `None` if an operator does.
fn written<'n>(node: &'n Node, key: &str) -> Option<&'n str> {
    let setting = node.settings.get(key).filter(|setting| setting.origin != SettingOrigin::Image)?;
    Some(setting.value.as_str())
}

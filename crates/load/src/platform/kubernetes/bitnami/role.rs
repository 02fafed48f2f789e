//! The roles for which the chart creates a StatefulSet, and where the values have the keys of each role.

/// One of the chart's StatefulSets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ChartRole {
    /// The only StatefulSet of chart versions before 24, whose keys are at the top level of the values.
    Combined,
    Controller,
    Broker,
}

impl ChartRole {
    /// Returns the path of this role's `key`, such as `controller.replicaCount`.
    pub(super) fn path(self, key: &str) -> String {
        match self {
            ChartRole::Combined => key.to_owned(),
            ChartRole::Controller => format!("controller.{key}"),
            ChartRole::Broker => format!("broker.{key}"),
        }
    }

    /// Returns the key that findings about the StatefulSet as a whole point to.
    pub(super) fn anchor_key(self) -> &'static str {
        match self {
            ChartRole::Combined => "replicaCount",
            ChartRole::Controller => "controller",
            ChartRole::Broker => "broker",
        }
    }

    /// Returns the path of a key for this role's external Services, such as `externalAccess.broker.service.type`.
    pub(super) fn external_service_path(self, key: &str) -> String {
        format!("externalAccess.{}.{key}", self.path("service"))
    }
}

//! A node with one of its health checks.

use std::fmt;

use crate::base::finding::advice::{NewProbe, OldTest, ProbeChange};
use crate::base::lookups::health_target::asked;
use crate::base::prelude::*;
use crate::base::wording::probe::terms;
use kraftlint_knowledge::image::contents::ImageContents;
use kraftlint_model::deployments::health_check::{HealthCheck, HealthTest};

pub(super) struct CheckedNode<'m> {
    pub(super) node: &'m Node,
    pub(super) process: &'m Process,
    pub(super) check: HealthCheck<'m>,
}

/// `the health check of kafka`
impl fmt::Display for CheckedNode<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of {}", terms(self.check.kind).name, self.node)
    }
}

impl CheckedNode<'_> {
    /// What is known about the inside of the image.
    pub(super) fn contents(&self) -> Option<&'static ImageContents> {
        let image = match &self.node.built_image {
            Some(built) => &built.base,
            None if self.process.build.is_some() => return None,
            None => self.process.image.as_ref()?,
        };
        self.node.image.facts.contents(image.as_str(), self.node.versions)
    }

    /// The sentence that says what happens if the check always fails.
    pub(super) fn consequence(&self) -> &'static str {
        terms(self.check.kind).fails
    }

    /// The same sentence, after the cause.
    pub(super) fn consequence_of(&self, cause: &str) -> String {
        format!("{cause}, so {}", self.consequence().to_lowercase())
    }

    pub(super) fn change(&self, change: ProbeChange) -> Advice {
        Advice::Probe(NewProbe { node: self.node.node_ref, kind: self.check.kind, change })
    }

    /// The advice to only see that a listener is open: that at `port`, or else the one that it asks now.
    pub(super) fn open_port(&self, port: Option<u16>) -> Advice {
        let now = self.check.commands().iter().filter_map(asked).flatten().next();
        let port = port.or(now.map(|asked| asked.port));
        let instead_of = match self.check.test {
            HealthTest::Run(..) => OldTest::Command,
            HealthTest::Get(_) => OldTest::Request,
            HealthTest::Connect(_) => OldTest::OtherPort,
        };
        self.change(ProbeChange::OpenPort { port, instead_of })
    }
}

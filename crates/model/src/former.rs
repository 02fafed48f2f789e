//! Former names and methods, kept for programs that were written for an earlier release of the library.

use crate::{AdvertisedListener, BootstrapRef, DeploymentRef, Model, Node, Pod, Process, ProcessRef, Tool};
use knowledge::image::dockerfile::Built;
use knowledge::script::{self, Script};
use reading::text::Text;

pub use crate::table::IntoRef;

impl From<(usize, usize)> for BootstrapRef {
    fn from((client, setting): (usize, usize)) -> BootstrapRef {
        BootstrapRef { client, setting }
    }
}

impl Node {
    /// The former name of [`Node::is_complete`].
    pub fn is_whole(&self) -> bool {
        self.is_complete()
    }

    /// The former name of [`Node::advertised_listeners`].
    pub fn told(&self) -> Vec<AdvertisedListener<'_>> {
        self.advertised_listeners()
    }
}

impl Process {
    /// The commands in [`Process::words`].
    pub fn script(&self) -> &Script {
        self.parsed.whole.get_or_init(|| script::parse_argv(&Vec::from_iter(self.words().cloned())).into())
    }

    /// The commands in [`Process::start_words`]. `built` must be its own image.
    pub fn start_script(&self, built: &Built) -> &Script {
        let words = self.start_words(Some(built)).flat_map(|words| &words.words);
        self.parsed
            .whole_with_image
            .get_or_init(|| script::parse_argv(&Vec::from_iter(words.cloned())).into())
    }
}

impl Model {
    /// The former name of [`Model::joins_other_deployments`].
    pub fn joins_other_projects(&self, at: ProcessRef) -> bool {
        self.joins_other_deployments(at)
    }

    /// The former name of [`Model::process_named`].
    pub fn service_named(&self, deployment: DeploymentRef, name: &str) -> Option<ProcessRef> {
        self.process_named(deployment, name)
    }

    /// The former name of [`Model::process_at`].
    pub fn service_at(&self, deployment: DeploymentRef, host: &str) -> Option<ProcessRef> {
        self.process_at(deployment, host)
    }
}

impl Pod {
    /// The former name of [`Pod::tcp_probe_ports`].
    pub fn knocks(&self) -> impl Iterator<Item = &Text> {
        self.tcp_probe_ports()
    }
}

impl Tool {
    /// The former name of [`Tool::process`].
    pub fn service(&self) -> Option<ProcessRef> {
        self.process()
    }
}

//! Dynamic broker settings, which commands store in a running cluster.

use crate::model::Model;
use kraftlint_knowledge::script::{DynamicSetting, dynamic_settings};

impl Model {
    /// The dynamic broker settings that the commands of all scripts and containers set.
    pub fn dynamic_settings(&self) -> &[DynamicSetting] {
        self.dynamic_settings.get_or_init(|| {
            let of_processes = self.processes().flat_map(|(_, process)| dynamic_settings(process.actions()));
            self.scripts
                .iter()
                .flat_map(|script| dynamic_settings(&script.actions))
                .chain(of_processes)
                .collect()
        })
    }
}

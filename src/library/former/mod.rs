//! What only programs for earlier releases need. What must be beside a type of an inner package is in a `former.rs`
//! there.

pub(crate) mod output;
pub(super) mod parsers;

use engine::cluster::Model;
use engine::report::Report;
use engine::settings::{Detail, NodeSettings, Settings};

/// The same settings, with the former names of two fields applied.
pub(super) fn current(settings: &Settings) -> Settings {
    let detail = match settings.node_settings {
        NodeSettings::None => settings.detail,
        NodeSettings::Set => Detail::Settings,
        NodeSettings::All => Detail::Defaults,
    };
    let path_base = if settings.home.folder.is_empty() { &settings.path_base } else { &settings.home };
    Settings { detail, path_base: path_base.clone(), ..settings.clone() }
}

/// The engine returns the model beside the report. The library has it inside.
pub(super) fn with_model((report, model): (Report, Model)) -> Report {
    Report { model: Some(Box::new(model)), ..report }
}

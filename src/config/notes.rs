//! What the user is told about the settings files of a run: which ones count, and what has no effect in them.

use crate::config;
use kraftlint_checks::join_names;
use kraftlint_checks::settings::Settings;
use kraftlint_reading::source::{fs, path};

/// One line for each file, for `--show-files`.
pub(crate) fn files(top: &Settings) -> Vec<String> {
    let folders = top.run.folders.values();
    let used = folders.iter().filter(|folder| !folder.is_outer).map(|folder| &folder.settings);

    let mut lines = Vec::new();
    for settings in [top].into_iter().chain(used) {
        let Some(file) = &settings.file else { continue };
        let extended = Vec::from_iter(extended_by(settings));
        let what = if !extended.is_empty() {
            format!("settings, extending {}", join_names(&extended))
        } else if let Some(above) = file_above(top, &file.name) {
            format!("settings, replacing those in {above}; `extend` would keep them")
        } else {
            "settings".to_owned()
        };
        lines.push(format!("{}: {what}", file.name));
    }
    lines
}

/// The nearest settings file above that at `name`.
fn file_above(top: &Settings, name: &str) -> Option<String> {
    if top.run.folders.values().is_empty() {
        return None;
    }
    config::find::all_above(name, None).into_iter().nth(1)
}

fn extended_by(settings: &Settings) -> impl Iterator<Item = &str> {
    settings.run.surroundings.extended.iter().map(|extended| extended.file.name.as_str())
}

/// One line for each pattern that does not do what it seems to.
pub(crate) fn idle_patterns(top: &Settings) -> Vec<String> {
    let whole = |name: &str| path::join(&top.path_base.working_directory, name);
    let mut notes = Vec::new();
    for file in top.with_nested().filter_map(|settings| settings.file.as_ref()) {
        let own = &file.name;
        for pattern in config::patterns(file) {
            let place = path::join(path::parent(own), pattern.trim_start_matches('/'));
            let is_bare_key = || file.text.contains(&format!("\n{pattern} ="));
            if config::is_top_level(&pattern) && is_bare_key() && !fs::exists(&place) {
                notes.push(format!(
                    "{own}: inside a table, `{pattern}` is read as a pattern. Move `{pattern}` above the first table"
                ));
            }

            let settings = top.at([place.as_str()]);
            let Some(nearest) = settings.file.as_ref().map(|nearest| &nearest.name) else { continue };
            if nearest != own && !extended_by(settings).any(|name| whole(name) == whole(own)) {
                notes.push(format!(
                    "{own}: `{pattern}` has no effect where {nearest} applies; move it there, or \
                    set `extend` there"
                ));
            }
        }
    }
    notes
}

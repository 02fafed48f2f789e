//! The projects that a Dockerfile copies along with its own, but does not run.

use crate::shared::prelude::*;
use reading::compose::Build;

/// The build files of all projects, by their folders.
pub(super) struct Projects(HashMap<String, Vec<String>>);

impl Projects {
    pub(super) fn list(reader: &Reader<'_>) -> Projects {
        let mut by_folder = HashMap::<String, Vec<String>>::default();
        for file in reader.files.listed(&by_name::is_project_file) {
            by_folder.entry(path::parent(&file).to_owned()).or_default().push(file);
        }
        Projects(by_folder)
    }

    /// Removes the source `files` of other projects, if the Dockerfile is in one project of a larger build context. A project stays if
    /// the Dockerfile or its own project names it, as it does with a library.
    pub(super) fn keep_own(&self, reader: &Reader<'_>, build: &Build, files: &mut Vec<&String>) {
        let Some((context, dockerfile)) = build.folder.as_deref().zip(build.file()) else { return };
        let Some((own, build_files)) = self.around(&dockerfile, context) else { return };
        let contents = build_files.iter().chain([&dockerfile]).filter_map(|name| reader.content(name).ok());
        let text: String =
            contents.map(|content| String::from_utf8_lossy(content.bytes()).into_owned()).collect();

        files.retain(|file| {
            self.around(file, context).is_none_or(|(project, _)| {
                path::is_below(file, own) || text.contains(path::file_name(project))
            })
        });
    }

    /// The nearest project above a file that is inside the build context, and is not the whole of it.
    fn around(&self, file: &str, context: &str) -> Option<(&String, &Vec<String>)> {
        let mut folders = path::folders_above(file).take_while(|folder| folder.len() > context.len());
        folders.find_map(|folder| self.0.get_key_value(folder))
    }
}

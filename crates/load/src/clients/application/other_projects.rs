//! The projects that a Dockerfile copies along with its own, but does not run.

use crate::shared::prelude::*;

/// The build files of all projects, by their folders.
pub(super) struct BuildFiles(HashMap<String, Vec<String>>);

impl BuildFiles {
    pub(super) fn list(reader: &Reader<'_>) -> BuildFiles {
        let mut by_folder = HashMap::<String, Vec<String>>::default();
        for file in reader.files.listed(&by_name::is_project_file) {
            by_folder.entry(path::parent(&file).to_owned()).or_default().push(file);
        }
        BuildFiles(by_folder)
    }

    /// Removes the source `files` of other programs, if the Dockerfile is in one project of a larger build context. A library stays, and
    /// so does a program that the Dockerfile, its project or the container's command names.
    pub(super) fn keep_own(&self, reader: &Reader<'_>, process: &Process, files: &mut Vec<&String>) {
        let Some(build) = &process.build else { return };
        let Some((context, dockerfile)) = build.folder.as_deref().zip(build.file()) else { return };
        let Some((own, build_files)) = self.around(&dockerfile, context) else { return };
        let contents = build_files.iter().chain([&dockerfile]).filter_map(|name| reader.content(name).ok());
        let text: String = contents.map(|content| content.as_str().to_owned()).collect();
        let is_named = |project: &str| text.contains(project) || process.actions().mentions(project);

        let project_of = |file: &str| self.around(file, context).map(|(project, _)| project);
        let entry_points = files.iter().filter(|file| by_name::is_entry_point(path::file_name(file)));
        let mut others: HashSet<&String> = entry_points.filter_map(|file| project_of(file)).collect();
        others.retain(|project| {
            !path::is_below(project, own) && *project != own && !is_named(path::file_name(project))
        });
        files.retain(|file| project_of(file).is_none_or(|project| !others.contains(project)));
    }

    /// The nearest project above a file that is inside the build context, and is not the whole of it.
    fn around(&self, file: &str, context: &str) -> Option<(&String, &Vec<String>)> {
        let mut folders = path::folders_above(file).take_while(|folder| folder.len() > context.len());
        folders.find_map(|folder| self.0.get_key_value(folder))
    }
}

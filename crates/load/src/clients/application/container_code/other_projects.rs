//! Recognises the projects of a monorepo that a Dockerfile copies along with its own project, but does not run.

use crate::shared::prelude::*;

/// The build files of all projects in the repository.
pub(super) struct BuildFiles {
    by_folder: HashMap<String, Vec<String>>,
}

/// A folder with build files.
struct Project<'a> {
    folder: &'a str,
    build_files: &'a [String],
}

impl BuildFiles {
    pub(super) fn list(reader: &Reader<'_>) -> BuildFiles {
        let mut by_folder = HashMap::<String, Vec<String>>::default();
        for file in reader.files.listed(&by_name::is_project_file) {
            by_folder.entry(path::parent(&file).to_owned()).or_default().push(file);
        }
        BuildFiles { by_folder }
    }

    /// Removes the source files of other programs from `files`, if the Dockerfile of `process` is in one project of a larger build
    /// context.
    ///
    /// Projects without an entry point are libraries, and are kept. So is a project that is named in the Dockerfile, in the build files
    /// of the Dockerfile's project, or in the container's command.
    pub(super) fn remove_other_programs(
        &self,
        reader: &Reader<'_>,
        process: &Process,
        files: &mut Vec<&String>,
    ) {
        let Some(build) = &process.build else { return };
        let Some((context, dockerfile)) = build.folder.as_deref().zip(build.dockerfile_path()) else {
            return;
        };
        let Some(own_project) = self.enclosing_project(&dockerfile, context) else { return };

        let mut build_text = String::new();
        for file in own_project.build_files.iter().chain([&dockerfile]) {
            if let Ok(content) = reader.content(file) {
                build_text.push_str(content.as_str());
            }
        }
        let is_referenced = |name: &str| build_text.contains(name) || process.actions().mentions(name);
        let project_folder = |file: &str| self.enclosing_project(file, context).map(|project| project.folder);

        let entry_points = files.iter().filter(|file| by_name::is_entry_point(path::file_name(file)));
        let mut other_programs: HashSet<&str> =
            entry_points.filter_map(|file| project_folder(file)).collect();
        other_programs.retain(|folder| {
            !path::is_below(folder, own_project.folder) && !is_referenced(path::file_name(folder))
        });

        files.retain(|file| project_folder(file).is_none_or(|folder| !other_programs.contains(folder)));
    }

    /// Returns the nearest project above `file` that is in a subfolder of the build `context`.
    fn enclosing_project(&self, file: &str, context: &str) -> Option<Project<'_>> {
        let mut folders = path::folders_above(file).take_while(|folder| folder.len() > context.len());
        let (folder, build_files) = folders.find_map(|folder| self.by_folder.get_key_value(folder))?;
        Some(Project { folder, build_files })
    }
}

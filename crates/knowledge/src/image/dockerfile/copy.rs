//! Works out which files `COPY` and `ADD` put where, and describes them as mounts.

use crate::script;
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::container::{Mount, MountKind, MountSource};
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::Text;
use kraftlint_reading::words::ends_with_any;

/// What the paths of a `COPY` or `ADD` are resolved against.
pub(super) struct CopyContext<'c> {
    pub(super) build: &'c ServiceBuild,
    /// Returns `true` if a path in the build context is a folder.
    pub(super) is_folder: &'c dyn Fn(&str) -> bool,
    pub(super) workdir: &'c str,
}

/// One source of a `COPY` or `ADD`.
struct CopySource {
    content: MountSource,
    /// False for a folder, whose entries are copied without the folder's own name.
    is_file: bool,
}

impl CopyContext<'_> {
    /// Returns a mount for each source in `words`, the instruction's arguments. `documents` are its here-documents.
    pub(super) fn copied_files(&self, words: &[Text], documents: &[Text]) -> Vec<Mount> {
        let (options, paths): (Vec<_>, Vec<_>) =
            words.iter().partition(|word| word.as_str().starts_with("--"));
        let is_from_other_image = options.iter().any(|option| option.as_str().starts_with("--from"));
        let Some((destination, sources)) = paths.split_last() else { return Vec::new() };
        let target = resolve_in_image(self.workdir, destination.as_str());

        let mut documents = documents.iter();
        let mut files = Vec::with_capacity(sources.len());
        for written in sources {
            let source = if written.as_str().starts_with("<<") {
                let content =
                    documents.next().map_or(MountSource::Other, |text| MountSource::Content(text.clone()));
                CopySource { content, is_file: true }
            } else if is_from_other_image {
                CopySource { content: MountSource::Other, is_file: !may_be_folder(written.as_str(), &target) }
            } else {
                self.context_source(written)
            };
            let name = path::file_name(written.as_str().trim_end_matches('/'));
            let goes_into_folder =
                source.is_file && (sources.len() > 1 || self.is_target_folder(&target, name));
            let file_target = if goes_into_folder {
                format!("{}/{name}", target.trim_end_matches('/'))
            } else {
                target.clone()
            };
            files.push(bind_mount(file_target, destination.span(), source.content));
        }
        files
    }

    /// Looks up a source in the build context. A URL, a pattern or an unknown path is treated as a file.
    fn context_source(&self, written: &Text) -> CopySource {
        let local = written.known_str().filter(|source| !source.contains("://"));
        let (Some(local), Some(context)) = (local, self.build.folder.as_deref()) else {
            return CopySource { content: MountSource::Other, is_file: true };
        };
        if local.contains(['*', '?', '[']) {
            return CopySource { content: MountSource::Bind(written.clone(), None), is_file: true };
        }
        let resolved = path::join(context, local.trim_start_matches('/'));
        let is_file = !(self.is_folder)(&resolved);
        CopySource { content: MountSource::Bind(written.clone(), Some(resolved)), is_file }
    }

    /// Guesses whether `target` is a folder that receives the file `name`. The base image is not available, so names are the only clue.
    fn is_target_folder(&self, target: &str, name: &str) -> bool {
        if target.ends_with('/') || target == self.workdir.trim_end_matches('/') {
            return true;
        }
        let target_name = path::file_name(target);
        if matches!(target_name, "bin" | "sbin") || matches!(target, "/etc" | "/opt" | "/root" | "/tmp") {
            return true;
        }
        // `COPY server.properties /opt/kafka/config` is unlikely to drop the file's extension.
        let keeps_its_name = name.contains('*') || ends_with_any(name, &[".properties", ".jar"]);
        keeps_its_name && !target_name.contains('.')
    }

    /// Returns a mount for `*.properties` in the target of an `ADD` that unpacks a local archive, which may replace those files.
    pub(super) fn unpacked_settings(&self, words: &[Text]) -> Option<Mount> {
        let (destination, sources) = words.split_last()?;
        // `ADD` unpacks neither downloads nor zip files.
        let is_unpacked = |name: &str| {
            script::is_archive_that_may_hold_settings(name)
                && !name.contains("://")
                && !name.ends_with(".zip")
        };
        if !sources.iter().map(Text::as_str).any(is_unpacked) {
            return None;
        }
        let target = path::child(&resolve_in_image(self.workdir, destination.as_str()), "*.properties");
        Some(bind_mount(target, destination.span(), MountSource::Other))
    }
}

fn bind_mount(target: String, span: Span, source: MountSource) -> Mount {
    Mount {
        target: Text::decoded(target, span),
        source,
        kind: MountKind::Volume(Some("bind")),
        read_only: false,
    }
}

/// Resolves the path `name` against `workdir`. The result ends with a slash if `name` is written as a folder, such as `bin/` or `.`.
pub(super) fn resolve_in_image(workdir: &str, name: &str) -> String {
    let resolved = path::join(workdir, name);
    if is_written_as_folder(name) { path::child(&resolved, "") } else { resolved }
}

fn is_written_as_folder(name: &str) -> bool {
    matches!(path::file_name(name), "" | "." | "..")
}

/// Returns `true` if the `source` of a `COPY --from` may be a folder.
///
/// A name without an extension is taken for a program if it is copied from or to a `bin` folder, or to `/`.
fn may_be_folder(source: &str, target: &str) -> bool {
    let name = path::file_name(source);
    let is_program =
        target == "/" || source.contains("bin/") || target.trim_end_matches('/').ends_with("bin");
    is_written_as_folder(source) || (!is_program && !name.contains('*') && !script::has_extension(name))
}

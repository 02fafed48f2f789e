//! Decides whether a client may get authentication or encryption settings beyond those that kraftlint has read.
//!
//! If the client's code or variables are not available, the answer is yes.

use super::client_files::ClientFiles;
use super::keywords::{has_login_keyword, may_configure_login};
use super::variables::is_other_login_variable;
use crate::clients::application::code_files::MAX_CODE_BYTES;
use crate::clients::application::property_sources::ContainerLogins;
use crate::shared::prelude::*;
use crate::shared::search::source_code;
use kraftlint_reading::comments;

/// Searches the variables, mounts and source folders of clients for a *login*: any setting for authentication or encryption.
pub(super) struct OtherLoginSearch<'m> {
    model: &'m Model,
    container_logins: ContainerLogins<'m>,
    /// The result for each folder that was searched. This is cached, because many clients may be in one folder.
    searched_folders: HashMap<String, FolderLogin>,
}

/// The result of searching a folder.
enum FolderLogin {
    /// No file in the folder configures a login.
    Absent,
    /// The last file found that may configure a login.
    InFile(FileId),
}

impl<'m> OtherLoginSearch<'m> {
    pub(super) fn new(model: &'m Model, container_logins: ContainerLogins<'m>) -> Self {
        Self { model, container_logins, searched_folders: HashMap::default() }
    }

    /// Returns `true` if `client` may have unread authentication or encryption settings. `code_file` is the source file from which
    /// its settings have been read.
    pub(super) fn may_have_other_login(
        &mut self,
        files: &mut ClientFiles<'_, '_>,
        client: &Client,
        code_file: Option<FileId>,
    ) -> bool {
        let Some(process_ref) = client.process else {
            return self.host_client_may_have_login(files, client, code_file);
        };
        let Some(process) = self.model.process(process_ref) else { return true };
        if may_get_login_at_start(process) {
            return true;
        }

        let Some(build) = &process.build else {
            // A prebuilt image may contain the login, unless the client's code is mounted.
            return code_file.is_none()
                || process.mounts.iter().any(|mount| mount_may_have_login(files, mount));
        };
        let Some(context) = &build.folder else { return true };
        // A Maven or Gradle module may get its login from another module.
        let root = multi_module_root(files.reader, context);
        self.folder_may_have_login(files, root, code_file.as_slice())
    }

    /// Like [`Self::may_have_other_login`], for a client that is not known to run in a container.
    fn host_client_may_have_login(
        &mut self,
        files: &mut ClientFiles<'_, '_>,
        client: &Client,
        code_file: Option<FileId>,
    ) -> bool {
        // Ansible may put the login in any other file on the client's host.
        if is_deployed_by_ansible(self.model, client) {
            return true;
        }

        let mut read_files = client.files.clone();
        read_files.retain(|file| is_fully_read(self.model, *file));
        read_files.extend(code_file);
        let root = project_root(files.reader, &client.folder);

        // A framework merges its settings files with the variables of a container that runs the application.
        let has_only_settings_files = client
            .files
            .iter()
            .all(|file| !by_name::is_supported_source_code(files.reader.sources.name(*file)));
        if has_only_settings_files && self.container_logins.may_apply_to(&client.folder) {
            return true;
        }
        self.folder_may_have_login(files, root, &read_files)
    }

    /// Returns `true` if a file below `folder`, other than the `read_files`, may configure a login, or if the folder has no files to
    /// search.
    fn folder_may_have_login(
        &mut self,
        files: &mut ClientFiles<'_, '_>,
        folder: &str,
        read_files: &[FileId],
    ) -> bool {
        match self.searched_folders.get(folder) {
            Some(FolderLogin::Absent) => return false,
            Some(FolderLogin::InFile(file)) if !read_files.contains(file) => return true,
            // If this client has read the cached file, another file may still have a login.
            _ => {}
        }

        let paths = files.list_below(folder);
        if paths.is_empty() {
            return true;
        }

        self.searched_folders.insert(folder.to_owned(), FolderLogin::Absent);
        for path in &paths {
            if file_may_have_login(files, path)
                && let Some(file) = files.reader.sources.find(path)
            {
                self.searched_folders.insert(folder.to_owned(), FolderLogin::InFile(file));
                if !read_files.contains(&file) {
                    return true;
                }
            }
        }
        false
    }
}

/// Returns `true` if the variables or the command of a container may contain unread login settings.
fn may_get_login_at_start(process: &Process) -> bool {
    let mentions_login =
        |word: &Text| has_login_keyword(&comments::blank_comments(comments::ANY_FORMAT, word.as_str()));
    process.environment_gap.is_some()
        || process.environment.iter().any(is_other_login_variable)
        || process.actions().operands().any(mentions_login)
}

fn is_deployed_by_ansible(model: &Model, client: &Client) -> bool {
    let mut inventories = model.variants.inventories.values();
    inventories.any(|inventory| client.files.iter().any(|file| inventory.inputs.binary_search(file).is_ok()))
}

/// Returns `true` if `file` configures a known program outside any container, and alone decides how that program authenticates.
fn is_fully_read(model: &Model, file: FileId) -> bool {
    model.neighbours.iter().any(|neighbour| {
        neighbour.process.is_none() && neighbour.anchor.file == file && !neighbour.may_authenticate_otherwise
    })
}

fn mount_may_have_login(files: &mut ClientFiles<'_, '_>, mount: &Mount) -> bool {
    match &mount.source {
        MountSource::Bind(_, Some(source)) => match files.reader.files.kind(source) {
            Kind::File => file_may_have_login(files, source),
            // A mounted folder without code or settings is assumed to hold data.
            Kind::Directory => files.list_below(source).iter().any(|path| file_may_have_login(files, path)),
            _ => true,
        },
        MountSource::Bind(_, None) => true,
        MountSource::Content(content) => {
            may_configure_login(&comments::blank_comments(mount.target.as_str(), content.as_str()))
        }
        _ => false,
    }
}

/// Returns `true` if a client's file may configure a login. A relevant file that is unreadable or too large is assumed to do so.
fn file_may_have_login(files: &mut ClientFiles<'_, '_>, path: &str) -> bool {
    // This cached keyword search rules out most files without opening them.
    if source_code::content_if_relevant(files.reader, path).is_none() {
        return false;
    }
    let Ok(file) = files.reader.open(path) else { return true };
    if files.is_server_file(file) {
        return false;
    }

    let code = files.reader.code(file);
    code.as_str().len() > MAX_CODE_BYTES || may_configure_login(code.as_str())
}

/// Returns the nearest folder at or above `folder` that has a build or dependency file, or else the root of the checked files.
fn project_root<'f>(reader: &Reader<'_>, folder: &'f str) -> &'f str {
    let project_files = [&by_name::BUILD_FILES[..], &by_name::DEPENDENCY_FILES].concat();

    let mut outermost = folder;
    for above in path::upwards(folder).take_while(|above| above.len() >= reader.names.root.len()) {
        if by_name::find_in(reader.files, above, &project_files).is_some() {
            return above;
        }
        outermost = above;
    }
    outermost
}

/// Returns the outermost nearby folder with a Maven or Gradle file that may list `module` as one of its modules, or else `module`.
fn multi_module_root<'f>(reader: &Reader<'_>, module: &'f str) -> &'f str {
    // The module's folder and the two above it.
    const FOLDERS_TO_SEARCH: usize = 3;

    path::upwards(module)
        .take(FOLDERS_TO_SEARCH)
        .filter(|folder| folder.len() >= reader.names.root.len())
        .filter(|folder| by_name::find_in(reader.files, folder, &by_name::JVM_MODULE_LISTS).is_some())
        .last()
        .unwrap_or(module)
}

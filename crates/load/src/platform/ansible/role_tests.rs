//! Recognises the files that only exist to test an Ansible role, such as those of Molecule.

use crate::shared::prelude::*;

/// Returns `true` if a playbook or an inventory is in a folder with tests. `file` is relative to the repository root.
///
/// A folder `test` only counts in a path that also has `roles`, because `inventories/test` is an environment.
pub(super) fn is_in_test_folder(file: &str) -> bool {
    let has_folder = |name: &str| path::parent(file).split('/').any(|folder| folder == name);
    has_folder("molecule") || has_folder("tests") || (has_folder("roles") && has_folder("test"))
}

/// Returns `true` if a file of any kind belongs to the tests of a role.
///
/// Projects without Ansible have test folders too, so such a folder must be next to `tasks` or `roles`.
pub(crate) fn is_test_of_role(reader: &Reader<'_>, file: &str) -> bool {
    let has_sibling = |folder: &str, name: &str| {
        reader.files.kind(&path::child(path::parent(folder), name)) != Kind::Missing
    };
    let mut folders = path::folders_above(file).take_while(|folder| folder.len() > reader.names.root.len());
    folders.any(|folder| match path::file_name(folder) {
        "molecule" => true,
        "test" => has_sibling(folder, "tasks"),
        "tests" => has_sibling(folder, "tasks") || has_sibling(folder, "roles"),
        _ => false,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_environment_is_not_a_test_folder() {
        assert!(is_in_test_folder("roles/kafka/test/inventory"));
        assert!(!is_in_test_folder("inventories/test/hosts"));
    }
}

//! Decides which of a container's source files its broker address is taken from: the entry point, a file that the entry point
//! imports, or else the only file with an address.

use crate::clients::application::clients::NamedAddress;
use crate::clients::application::code_addresses::named_after_file;
use crate::clients::application::code_files::{files_worth_reading, has_identifier, read_code};
use crate::shared::prelude::*;
use crate::shared::search::source_code::has_client_keyword;

/// Shorter module names, such as `db`, occur in too many unrelated imports.
const MIN_MODULE_NAME_LENGTH: usize = 3;

/// The source code that a container has, and the commands that start it.
pub(super) struct ContainerCode<'a> {
    pub(super) files: &'a [&'a String],
    pub(super) start_script: &'a Script,
    /// Whether another container gets code from the same folder.
    pub(super) is_shared: bool,
}

impl ContainerCode<'_> {
    /// Returns the broker address that the container connects to. `address_in_file` gets the path and the code of a file, and returns
    /// the broker address in it.
    pub(super) fn find_address(
        &self,
        reader: &mut Reader<'_>,
        address_in_file: &impl Fn(&str, &Text) -> Option<Text>,
    ) -> Option<NamedAddress> {
        let arguments: Vec<&str> = self.start_script.operands().map(Text::as_str).collect();
        let mut entry_points = self.files.iter().filter(|file| is_named_in(&arguments, file));
        if let (Some(entry_point), None) = (entry_points.next(), entry_points.next()) {
            return self.find_from_entry_point(reader, entry_point, address_in_file);
        }

        // `python -m http.server` serves the files, and does not run them.
        if arguments.iter().any(|argument| argument.contains("http.server")) {
            return None;
        }
        self.find_only_address(reader, address_in_file)
    }

    /// Returns the address in `entry_point`, or else in the first of its imports that has one. Returns `None` if the program shows no
    /// sign of using Kafka.
    fn find_from_entry_point(
        &self,
        reader: &mut Reader<'_>,
        entry_point: &str,
        address_in_file: &impl Fn(&str, &Text) -> Option<Text>,
    ) -> Option<NamedAddress> {
        let entry_code = read_code(reader, entry_point)?;
        if let Some(address) = address_in_file(entry_point, &entry_code)
            && has_client_keyword(entry_code.as_str())
        {
            return Some(named_after_file(entry_point, address));
        }

        let mut imports = Vec::new();
        for &file in self.files {
            if file != entry_point
                && imports_file(entry_code.as_str(), file)
                && let Some(code) = read_code(reader, file)
            {
                imports.push((file, code));
            }
        }

        // A program that does not use Kafka may import a settings module that it shares with programs that do.
        let mut all_code = files_worth_reading(reader, self.files.to_vec())
            .into_iter()
            .filter_map(|file| read_code(reader, file));
        let uses_kafka = has_client_keyword(entry_code.as_str())
            || imports.iter().any(|(_, code)| imports_kafka_library(code))
            || (!self.is_shared && all_code.any(|code| imports_kafka_library(&code)));
        if !uses_kafka {
            return None;
        }

        imports.iter().find_map(|(file, code)| Some(named_after_file(file, address_in_file(file, code)?)))
    }

    /// Returns the address in the only file that both mentions Kafka and has an address.
    fn find_only_address(
        &self,
        reader: &mut Reader<'_>,
        address_in_file: &impl Fn(&str, &Text) -> Option<Text>,
    ) -> Option<NamedAddress> {
        let mut only_address = None;
        for file in files_worth_reading(reader, self.files.to_vec()) {
            if let Some(code) = read_code(reader, file)
                && let Some(address) = address_in_file(file, &code)
                && has_client_keyword(code.as_str())
            {
                if only_address.is_some() {
                    return None;
                }
                only_address = Some(named_after_file(file, address));
            }
        }
        only_address
    }
}

/// Returns `true` if one of the `arguments` contains the file name of `file`, as `/app/main.py` does for `src/main.py`.
fn is_named_in(arguments: &[&str], file: &str) -> bool {
    let name = path::file_name(file);
    arguments.iter().flat_map(|argument| argument.split([' ', '/'])).any(|part| part == name)
}

/// Returns `true` if `code` imports a module with the name of `file`, as `import settings` does for `app/settings.py`.
fn imports_file(code: &str, file: &str) -> bool {
    let module = path::file_name(file).split('.').next().unwrap_or_default();
    module.len() >= MIN_MODULE_NAME_LENGTH
        && code.lines().any(|line| has_identifier(line, module) && is_import(line))
}

fn imports_kafka_library(code: &Text) -> bool {
    code.as_str().lines().any(|line| is_import(line) && has_client_keyword(line))
}

fn is_import(line: &str) -> bool {
    const KEYWORDS: [&str; 5] = ["import", "require", "require_relative", "require_once", "include"];
    // `} from './settings'` ends a JavaScript import that has several lines.
    KEYWORDS.iter().any(|keyword| has_identifier(line, keyword)) || line.starts_with("} from")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognises_imported_files() {
        assert!(imports_file("from settings import BROKERS", "app/settings.py"));
        assert!(!imports_file("print(settings)", "app/settings.py"));
        assert!(!imports_file("import db", "app/db.py"));
    }
}

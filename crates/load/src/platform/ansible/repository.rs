//! Finds and caches the files that Ansible reads: roles, tasks, variables, templates and `ansible.cfg`.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;

use super::config::AnsibleConfig;
use super::data;
pub(super) use super::playbook_goal::PlaybookGoal;
use super::role_folders::RoleFolders;
use super::variables::VariableLayer;
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use kraftlint_model::deployments::template_mistakes::TemplateMistake;
use kraftlint_reading::budget::BudgetLimit;
use kraftlint_reading::jinja::JinjaValue;
use kraftlint_reading::text::HOLE;

/// The extensions of files with variables or tasks, in the order in which Ansible tries them.
const EXTENSIONS: [&str; 4] = ["", ".yml", ".yaml", ".json"];

/// The extensions that such files usually have.
pub(super) const YAML_EXTENSIONS: [&str; 2] = [".yml", ".yaml"];

/// The deepest nesting of roles, includes and blocks that is simulated.
pub(super) const MAX_DEPTH: usize = 24;
pub(super) const TOO_DEEP: BudgetLimit = "it has roles, includes or blocks nested more than 24 levels deep";

/// The cost of looking for a file, in budget steps.
const STEPS_PER_LOOKUP: usize = 10;

/// How many bytes of a path cost one further step.
const PATH_BYTES_PER_STEP: usize = 16;

/// The files of a repository as Ansible sees them.
pub(super) struct AnsibleRepository<'r, 'a> {
    pub(super) reader: &'r mut Reader<'a>,
    /// All paths in the repository, sorted.
    pub(super) paths: Vec<String>,
    /// The YAML files that were opened, once for each use. The list is cleared before a run whose files are needed.
    pub(super) opened_files: Vec<FileId>,
    /// The steps for file lookups that have not been charged to a budget yet.
    pub(super) unpaid_steps: Cell<usize>,
    /// The names of the repository's custom modules that set facts.
    pub(super) fact_modules: HashSet<String>,
    /// The names of the variables that scripts pass with `--extra-vars`.
    pub(super) extra_variables: HashSet<String>,
    /// The playbooks that were made up for roles without one, by a made-up path.
    pub(super) generated_playbooks: HashMap<String, JinjaValue>,
    role_folders: RoleFolders,
    pub(super) caches: RepositoryCaches,
}

/// The answers that are computed at most once, and that all runs share.
#[derive(Default)]
pub(super) struct RepositoryCaches {
    /// The mistakes in each file that has been searched for them.
    pub(super) mistakes: HashMap<FileId, Vec<TemplateMistake>>,
    /// Whether the file or the role at a path may set up a goal.
    pub(super) goals: HashMap<(PlaybookGoal, String), bool>,
    /// For a folder such as `group_vars`, the patterns in `.gitignore` files that may keep files out of it.
    pub(super) ignore_patterns: HashMap<String, Vec<String>>,
    /// The words that [`AnsibleRepository::uses_word`] looks up.
    pub(super) used_words: OnceCell<HashSet<String>>,
    /// The decoded contents of each YAML file.
    yaml: HashMap<FileId, JinjaValue>,
    /// The configuration that applies in each folder.
    configs: RefCell<HashMap<String, Rc<AnsibleConfig>>>,
}

impl<'r, 'a> AnsibleRepository<'r, 'a> {
    pub(super) fn new(reader: &'r mut Reader<'a>) -> Self {
        let paths = reader.files.listed(&|_| true);
        AnsibleRepository {
            role_folders: RoleFolders::find(&paths),
            fact_modules: find_fact_modules(reader, &paths),
            reader,
            paths,
            opened_files: Vec::new(),
            unpaid_steps: Cell::new(0),
            extra_variables: HashSet::default(),
            generated_playbooks: HashMap::default(),
            caches: RepositoryCaches::default(),
        }
    }

    fn add_steps(&self, steps: usize) {
        self.unpaid_steps.set(self.unpaid_steps.get() + steps);
    }

    /// Returns what is at the path `name`, and adds the cost of the lookup to `unpaid_steps`.
    pub(super) fn path_kind(&self, name: &str) -> Kind {
        self.add_steps(STEPS_PER_LOOKUP + name.len() / PATH_BYTES_PER_STEP);
        self.reader.files.kind(name)
    }

    /// Returns `true` if git ignores the path.
    pub(super) fn is_ignored(&self, name: &str) -> bool {
        self.add_steps(STEPS_PER_LOOKUP);
        self.reader.files.is_ignored(name)
    }

    /// Returns the contents of a YAML file, which are unknown if it is missing, encrypted or invalid.
    ///
    /// Adds the file to `opened_files`. `name` may also be the path of one of the `generated_playbooks`.
    pub(super) fn read_yaml(&mut self, name: &str) -> JinjaValue {
        if let Some(playbook) = self.generated_playbooks.get(name) {
            return playbook.clone();
        }
        let Ok(file) = self.reader.open(name) else { return JinjaValue::Unknown };
        self.add_steps(STEPS_PER_LOOKUP);
        self.opened_files.push(file);
        self.caches.yaml.entry(file).or_insert_with(|| data::read_yaml(self.reader, file)).clone()
    }

    /// Returns the variables in a file.
    pub(super) fn read_variables(&mut self, name: &str) -> VariableLayer {
        match self.read_yaml(name) {
            JinjaValue::Unknown if data::is_secrets_file(name) => {
                VariableLayer::Vault(self.reader.sources.find(name))
            }
            JinjaValue::Unknown => VariableLayer::Unreadable,
            variables => VariableLayer::Known(variables),
        }
    }

    /// Returns the variables at a path without its extension, such as `group_vars/all`, which may be a file or a folder.
    pub(super) fn read_variables_at(&mut self, stem: &str) -> Vec<VariableLayer> {
        let Some(name) = with_each_extension(stem).find(|name| self.path_kind(name) != Kind::Missing) else {
            return Vec::new();
        };
        if self.path_kind(&name) != Kind::Directory {
            return vec![self.read_variables(&name)];
        }

        let mut files = Vec::from_iter(path::all_below(&self.paths, &name).cloned());
        // The contents of a link to a folder are not listed.
        if files.is_empty() {
            return vec![VariableLayer::Unreadable];
        }
        files.retain(|file| is_data_file(file));
        files.order_by(|a, b| path::compare_by_folder(a, b));
        files.iter().map(|file| self.read_variables(file)).collect()
    }

    /// Returns the files in a folder and in its subfolders.
    pub(super) fn files_below(&self, folder: &str) -> impl Iterator<Item = &String> {
        path::all_below(&self.paths, folder).filter(move |file| *file != folder)
    }

    /// Returns the file at a path that may lack its extension, such as `tasks/main`.
    pub(super) fn find_by_stem(&self, stem: &str) -> Option<String> {
        with_each_extension(stem).find(|name| self.paths.binary_search(name).is_ok())
    }

    /// Returns the files that match `name` in the first of the `folders` that has any. There can be several if `name` has holes.
    pub(super) fn find_files(&self, folders: &[String], name: &str) -> Vec<String> {
        // A hole at the start is usually `{{ role_path }}/` or `{{ playbook_dir }}/`.
        let name = name.strip_prefix(HOLE).and_then(|rest| rest.strip_prefix('/')).unwrap_or(name);
        let mut matches = folders.iter().map(|folder| self.files_matching(path::join(folder, name)));
        matches.find(|files| !files.is_empty()).unwrap_or_default()
    }

    /// Returns the files whose paths match `pattern`, in which a hole matches any text without a `/`.
    fn files_matching(&self, pattern: String) -> Vec<String> {
        let Some((known_start, _)) = pattern.split_once(HOLE) else {
            return if self.path_kind(&pattern) == Kind::File { vec![pattern] } else { Vec::new() };
        };
        let known_folder = known_start.rsplit_once('/').map_or("", |(folder, _)| folder);
        let depth = pattern.matches('/').count();

        let mut files = Vec::new();
        for file in path::all_below(&self.paths, known_folder) {
            self.add_steps(1);
            if file.matches('/').count() == depth && script::may_expand_to(&pattern, file) {
                files.push(file.clone());
            }
        }
        files
    }

    /// Returns the folder of the role `name`, which may also be a path or have the form `namespace.collection.role`.
    pub(super) fn find_role(&self, name: &str, playbook_folder: &str) -> Option<String> {
        let candidates = self.role_folders.candidates(name)?;
        self.add_steps(candidates.len());

        let (default_folder, config) = (path::child(playbook_folder, "roles"), self.config(playbook_folder));
        let roles_path = config.roles_path.iter().map(String::as_str);
        for folder in [default_folder.as_str()].into_iter().chain(roles_path).chain([playbook_folder]) {
            let role = path::join(folder, name);
            if candidates.contains(&role) {
                return Some(role);
            }
        }

        // `roles_path` may also come from the environment, so the nearest role with that name is the last resort.
        let distance = |role: &&String| {
            (std::cmp::Reverse(path::common_folder(role, playbook_folder).len()), role.len())
        };
        candidates.iter().min_by_key(distance).cloned()
    }

    /// Returns the `ansible.cfg` in `folder` or the nearest one above it, or else the defaults.
    pub(super) fn config(&self, folder: &str) -> Rc<AnsibleConfig> {
        let read = |folder: &str| {
            let text = self.reader.content(&path::child(folder, "ansible.cfg")).ok()?;
            Some(AnsibleConfig::parse(text.bytes(), folder))
        };
        let read_nearest = || Rc::new(path::upwards(folder).find_map(read).unwrap_or_default());
        Rc::clone(self.caches.configs.borrow_mut().entry(folder.to_owned()).or_insert_with(read_nearest))
    }
}

/// Returns the names of the custom modules and action plugins that mention `ansible_facts`, and so may set any variable.
fn find_fact_modules(reader: &Reader<'_>, paths: &[String]) -> HashSet<String> {
    let mut names = HashSet::default();
    for file in paths {
        let is_module = matches!(
            path::file_name(path::parent(file)),
            "library" | "action_plugins" | "modules" | "action"
        );
        if is_module
            && reader.content(file).is_ok_and(|text| contains_any_word(text.bytes(), &["ansible_facts"]))
        {
            names.extend(path::file_name(file).split('.').next().map(str::to_owned));
        }
    }
    names
}

fn with_each_extension(stem: &str) -> impl Iterator<Item = String> {
    EXTENSIONS.into_iter().map(move |extension| [stem, extension].concat())
}

/// Keeps only the files that can hold variables or tasks, if there are any. A name with holes may also match a README.
pub(super) fn prefer_yaml(files: &mut Vec<String>) {
    if files.iter().any(|file| is_data_file(file)) {
        files.retain(|file| is_data_file(file));
    }
}

/// Returns `true` if Ansible would load `file` from a folder of variables: it is no hidden file or backup, and has one of [`EXTENSIONS`].
pub(super) fn is_data_file(file: &str) -> bool {
    let name = path::file_name(file);
    let extension = name.rfind('.').and_then(|start| name.get(start..)).unwrap_or("");
    !name.starts_with('.') && !name.ends_with('~') && EXTENSIONS.contains(&extension)
}

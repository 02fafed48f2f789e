//! The files of Ansible: where it finds roles, variables and templates, and which of them lead to Kafka.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;

use super::config::AnsibleConfig;
use super::data;
use super::variables::VariableLayer;
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_model::deployments::template_mistakes::TemplateMistake;
use kraftlint_reading::budget::BudgetLimit;
use kraftlint_reading::jinja::JinjaValue;
use kraftlint_reading::text::HOLE;

/// The endings of files with variables or tasks, in the order in which Ansible tries them.
const ENDINGS: [&str; 4] = ["", ".yml", ".yaml", ".json"];

const AROUND_NAMES: [char; 8] = [' ', '=', '"', '\'', ',', '[', ']', '}'];

/// Roles and files that include each other are followed this deep.
pub(super) const MAX_DEPTH: usize = 24;
pub(super) const TOO_DEEP: BudgetLimit = "it has roles, includes or blocks nested more than 24 levels deep";

/// It takes about as long to ask for a file as these steps of a template do.
const STEPS_OF_FILE: usize = 10;

/// The file of a client has one of these.
pub(super) const CLIENT_SIGNS: [&str; 5] =
    ["bootstrap.servers", "bootstrap-servers", "BOOTSTRAP_SERVERS", "max.request.size", "connector.class"];

/// So has a command that runs a tool or a program for Kafka.
pub(super) const TOOL_SIGNS: [&str; 9] = [
    "--bootstrap-",
    "--broker-list",
    "connect-distributed",
    "connect-mirror-maker",
    "connect-standalone",
    "kafka-configs",
    "kafka-topics",
    "kafkacat ",
    "kcat ",
];

/// What a playbook may set up.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum PlaybookGoal {
    Server,
    /// Clients, topics or a firewall.
    Surroundings,
}

impl PlaybookGoal {
    fn is_in(self, file: &str, text: &[u8]) -> bool {
        let signs: [&[&str]; 3] = [&CLIENT_SIGNS, &TOOL_SIGNS, &["ufw", "firewall"]];
        match self {
            PlaybookGoal::Server => may_configure_server(file, text),
            PlaybookGoal::Surroundings => signs.iter().any(|words| has_any(text, words)),
        }
    }
}

pub(super) struct AnsibleRepository<'r, 'a> {
    pub(super) reader: &'r mut Reader<'a>,
    /// The files that were asked for since somebody took this list.
    pub(super) used: Vec<FileId>,
    /// The steps that it took to look for files since somebody paid for them.
    pub(super) steps: Cell<usize>,
    /// All paths, sorted.
    paths: Vec<String>,
    /// The folders of the roles with each name.
    roles: HashMap<String, Vec<String>>,
    values: HashMap<FileId, JinjaValue>,
    /// The mistakes in the files that were searched for them.
    pub(super) slips: HashMap<FileId, Vec<TemplateMistake>>,
    /// Empty until someone asks.
    used_words: OnceCell<HashSet<String>>,
    /// By the path of a file or a role.
    leads_to: HashMap<(PlaybookGoal, String), bool>,
    /// By the folder for which they count.
    configs: RefCell<HashMap<String, Rc<AnsibleConfig>>>,
    /// By a folder such as `group_vars`: the lines of `.gitignore` that may keep files out of it.
    ignore_lines: HashMap<String, Vec<String>>,
    /// The names of the repository's own modules that set variables.
    pub(super) fact_modules: HashSet<String>,
    /// The variables that scripts pass to Ansible.
    pub(super) extra_variables: HashSet<String>,
    /// The playbooks for roles that come without one, by name.
    pub(super) made_up: HashMap<String, JinjaValue>,
}

impl<'r, 'a> AnsibleRepository<'r, 'a> {
    pub(super) fn new(reader: &'r mut Reader<'a>) -> Self {
        let paths = reader.files.listed(&|_| true);
        let mut roles: HashMap<String, Vec<String>> = HashMap::default();
        let parts = paths.iter().flat_map(|file| path::folders_above(file).take(2));
        for part in
            parts.filter(|part| matches!(path::file_name(part), "tasks" | "defaults" | "meta" | "vars"))
        {
            let known = roles.entry(path::file_name(path::parent(part)).to_owned()).or_default();
            if known.last().is_none_or(|last| last != path::parent(part)) {
                known.push(path::parent(part).to_owned());
            }
        }
        let (values, slips, used_words, leads_to, configs, ignore_lines, extra_variables) =
            Default::default();
        AnsibleRepository {
            fact_modules: fact_modules(reader, &paths),
            reader,
            used: Vec::new(),
            made_up: HashMap::default(),
            steps: Cell::new(0),
            paths,
            roles,
            values,
            slips,
            used_words,
            leads_to,
            configs,
            ignore_lines,
            extra_variables,
        }
    }

    fn count(&self, steps: usize) {
        self.steps.set(self.steps.get() + steps);
    }

    fn kind(&self, name: &str) -> Kind {
        self.count(STEPS_OF_FILE + name.len() / 16);
        self.reader.files.kind(name)
    }

    /// The contents of a YAML file.
    pub(super) fn value(&mut self, name: &str) -> JinjaValue {
        if let Some(playbook) = self.made_up.get(name) {
            return playbook.clone();
        }
        let Ok(file) = self.reader.open(name) else { return JinjaValue::Unknown };
        self.count(STEPS_OF_FILE);
        self.used.push(file);
        self.values.entry(file).or_insert_with(|| data::read(self.reader, file)).clone()
    }

    /// The variables in a file.
    pub(super) fn layer(&mut self, name: &str) -> VariableLayer {
        match self.value(name) {
            JinjaValue::Unknown if data::is_vault(name) => {
                VariableLayer::Vault(self.reader.sources.find(name))
            }
            JinjaValue::Unknown => VariableLayer::Unreadable,
            known => VariableLayer::Known(known),
        }
    }

    /// The variables at a path without its ending, such as `group_vars/all`. It may be a folder.
    pub(super) fn layers(&mut self, stem: &str) -> Vec<VariableLayer> {
        let kind = |name: &String| self.kind(name);
        let Some(found) =
            ENDINGS.iter().map(|ending| [stem, ending].concat()).find(|name| kind(name) != Kind::Missing)
        else {
            return Vec::new();
        };
        if kind(&found) != Kind::Directory {
            return vec![self.layer(&found)];
        }
        let mut files = Vec::from_iter(path::all_below(&self.paths, &found).cloned());
        // The contents of a link to a folder are not listed.
        if files.is_empty() {
            return vec![VariableLayer::Unreadable];
        }
        files.retain(|file| has_variables(path::file_name(file)));
        files.order_by(|a, b| path::by_folder(a, b));
        files.iter().map(|file| self.layer(file)).collect()
    }

    /// What stands for the files at such a path that are missing because git ignores them.
    pub(super) fn kept_out_of_git(&mut self, stem: &str, has_none: bool) -> Vec<VariableLayer> {
        let folder = path::parent(stem);
        if !self.ignore_lines.contains_key(folder) {
            self.ignore_lines.insert(folder.to_owned(), self.find_ignore_lines(folder));
        }
        let Some(lines) = self.ignore_lines.get(folder).filter(|lines| !lines.is_empty()) else {
            return Vec::new();
        };

        let mut names = Vec::new();
        if has_none {
            names.extend([".yml", ".yaml"].map(|ending| [stem, ending].concat()));
        }
        let is_folder = self.kind(stem) == Kind::Directory;
        for line in lines.iter().filter(|line| is_folder || (has_none && line.contains("_vars/"))) {
            names.push(path::child(stem, path::file_name(line)));
        }
        names.retain(|name| {
            has_variables(path::file_name(name)) && self.kind(name) == Kind::Missing && self.is_ignored(name)
        });
        names
            .iter()
            .map(|name| {
                if data::is_vault(&name.replace('*', "")) {
                    VariableLayer::Vault(None)
                } else {
                    VariableLayer::Unreadable
                }
            })
            .collect()
    }

    fn find_ignore_lines(&self, folder: &str) -> Vec<String> {
        let mut found = Vec::new();
        for above in path::upwards(folder) {
            let Ok(text) = self.reader.content(&path::child(above, ".gitignore")) else { continue };
            let counts = |line: &&str| {
                above == folder || line.contains(path::file_name(folder)) || data::is_vault(line)
            };
            found.extend(
                kafka_signs::lines(text.bytes()).map(|line| line.text).filter(counts).map(str::to_owned),
            );
        }

        // A checkout that has some of the ignored files is the one in which Ansible runs.
        let is_unlisted = || self.kind(folder) == Kind::Directory && self.below(folder).next().is_none();
        if found.is_empty() || is_unlisted() || self.below(folder).any(|file| self.is_ignored(file)) {
            return Vec::new();
        }
        found
    }

    pub(super) fn is_ignored(&self, name: &str) -> bool {
        self.count(STEPS_OF_FILE);
        self.reader.files.is_ignored(name)
    }

    /// The files in a folder, and in the folders below it.
    pub(super) fn below(&self, folder: &str) -> impl Iterator<Item = &String> {
        path::all_below(&self.paths, folder).filter(move |file| *file != folder)
    }

    /// The file at a path that may lack its ending, such as `tasks/main`.
    pub(super) fn with_ending(&self, stem: &str) -> Option<String> {
        ENDINGS
            .iter()
            .map(|ending| [stem, ending].concat())
            .find(|name| self.paths.binary_search(name).is_ok())
    }

    /// The files that `written` may mean in the first of the `folders` that has one. There are only several if it has holes.
    pub(super) fn find(&self, folders: &[String], written: &str) -> Vec<String> {
        // `{{ role_path }}/…` or `{{ playbook_dir }}/…`
        let written = written.strip_prefix(HOLE).and_then(|rest| rest.strip_prefix('/')).unwrap_or(written);
        let in_folder = |folder: &String| {
            let wanted = path::join(folder, written);
            let Some((start, _)) = wanted.split_once(HOLE) else {
                return Vec::from_iter((self.kind(&wanted) == Kind::File).then_some(wanted));
            };
            let has_same_depth = |file: &str| file.matches('/').count() == wanted.matches('/').count();
            let below = path::all_below(&self.paths, start.rsplit_once('/').map_or("", |(folder, _)| folder));
            below
                .inspect(|_| self.count(1))
                .filter(|file| has_same_depth(file) && script::fits(&wanted, file))
                .cloned()
                .collect()
        };
        folders.iter().map(in_folder).find(|found| !found.is_empty()).unwrap_or_default()
    }

    /// The folder of a role for a playbook in `home`. `roles_path` may also come from the environment, so
    /// the nearest role with that name is the last resort.
    pub(super) fn role(&self, name: &str, home: &str) -> Option<String> {
        let own = path::file_name(name.trim_end_matches('/'));
        // `namespace.collection.role`
        let all = self.roles.get(own).or_else(|| self.roles.get(own.splitn(3, '.').nth(2)?))?;
        self.count(all.len());
        let folders =
            [vec![path::child(home, "roles")], self.config(home).roles_path.clone(), vec![home.to_owned()]];
        let usual = Vec::from_iter(folders.iter().flatten().map(|folder| path::join(folder, name)));
        let nearest =
            || all.iter().min_by_key(|role| (usize::MAX - path::common(role, home).len(), role.len()));
        usual.iter().find(|role| all.contains(role)).or_else(nearest).cloned()
    }

    /// Does any task, template or variable have this word, other than as a key?
    pub(super) fn uses_word(&self, word: &str) -> bool {
        self.used_words.get_or_init(|| self.find_used_words()).contains(word)
    }

    fn find_used_words(&self) -> HashSet<String> {
        let is_between = |c: char| !c.is_alphanumeric() && c != '_';
        let may_use = |file: &&String| {
            file.contains("templates/") || file.ends_with(".j2") || has_variables(path::file_name(file))
        };

        let mut found = HashSet::default();
        for text in self.paths.iter().filter(may_use).filter_map(|file| self.reader.content(file).ok()) {
            // A variable is used in a tag, or in the condition of a task.
            if !has_any(text.bytes(), &["{{", "{%", "when:", "that:", "until:"]) {
                continue;
            }

            let words =
                kafka_signs::lines(text.bytes()).flat_map(|line| line.text.split_inclusive(is_between));
            let used = words.filter(|word| !word.ends_with([':', '=']));
            found.extend(used.map(|word| word.trim_end_matches(is_between).to_owned()));
        }
        found
    }

    /// The `ansible.cfg` in this folder, or the nearest one above it.
    pub(super) fn config(&self, home: &str) -> Rc<AnsibleConfig> {
        let read = |folder: &str| {
            let text = self.reader.content(&path::child(folder, "ansible.cfg")).ok()?;
            Some(AnsibleConfig::parse(text.bytes(), folder))
        };
        let nearest = || Rc::new(path::upwards(home).find_map(read).unwrap_or_default());
        Rc::clone(self.configs.borrow_mut().entry(home.to_owned()).or_insert_with(nearest))
    }

    /// May this file of a playbook in `home` set up the `goal`, itself or through the roles and files that it
    /// names? Other playbooks are not followed.
    pub(super) fn leads_to(&mut self, goal: PlaybookGoal, file: &str, home: &str, depth: usize) -> bool {
        self.once(goal, file, depth, |repository| {
            // Roles may have archives, too.
            let is_text = ends_with_any(file, &by_name::ANSIBLE_TEXTS) || file.contains("templates/");
            let Some(Ok(content)) = is_text.then(|| repository.reader.content(file)) else { return false };
            let text = content.bytes();
            if goal.is_in(file, text) {
                return true;
            }
            let (mut roles, mut files) = (Vec::new(), Vec::new());
            if by_name::is_yaml(file) {
                match repository.value(file) {
                    // In a file that does not parse, any word may name a role or a file.
                    JinjaValue::Unknown
                        if !file.contains("templates/") && !text.starts_with(b"$ANSIBLE_VAULT") =>
                    {
                        let words = kafka_signs::lines(text).flat_map(|line| line.text.split(AROUND_NAMES));
                        roles.extend(words.filter(|word| !word.is_empty()).map(str::to_owned));
                        files.clone_from(&roles);
                    }
                    value => references(&value, false, &mut roles, &mut files),
                }
            }
            repository.any_leads_to(goal, (&roles, &files), file, home, depth)
        })
    }

    /// The same for one play of a playbook.
    pub(super) fn play_leads_to(&mut self, goal: PlaybookGoal, play: &JinjaValue, playbook: &str) -> bool {
        let (mut roles, mut files) = (Vec::new(), Vec::new());
        references(play, false, &mut roles, &mut files);
        self.any_leads_to(goal, (&roles, &files), playbook, path::parent(playbook), 0)
    }

    /// The same for the roles and files that `file` names.
    fn any_leads_to(
        &mut self,
        goal: PlaybookGoal,
        (roles, files): (&[String], &[String]),
        file: &str,
        home: &str,
        depth: usize,
    ) -> bool {
        let folders = [path::parent(file), home]
            .map(|folder| [folder.to_owned(), path::child(folder, "templates"), path::child(folder, "files")])
            .concat();
        let files = Vec::from_iter(files.iter().flat_map(|name| self.find(&folders, name)));
        let roles = Vec::from_iter(roles.iter().filter_map(|name| self.role(name, home)));
        files.iter().any(|file| self.leads_to(goal, file, home, depth + 1))
            || roles.iter().any(|role| self.role_leads_to(goal, role, home, depth + 1))
    }

    pub(super) fn role_leads_to(&mut self, goal: PlaybookGoal, role: &str, home: &str, depth: usize) -> bool {
        self.once(goal, role, depth, |repository| {
            let parts = ["templates", "files", "tasks", "defaults", "vars", "meta"]
                .map(|part| path::child(role, part));
            let files = Vec::from_iter(
                parts.iter().flat_map(|part| path::all_below(&repository.paths, part)).cloned(),
            );
            files.iter().any(|file| repository.leads_to(goal, file, home, depth))
        })
    }

    fn once(
        &mut self,
        goal: PlaybookGoal,
        name: &str,
        depth: usize,
        look: impl FnOnce(&mut Self) -> bool,
    ) -> bool {
        if let Some(known) = self.leads_to.get(&(goal, name.to_owned())) {
            return *known;
        }
        self.leads_to.insert((goal, name.to_owned()), false);
        // What is deeper may lead there. Following the playbook then names the limit.
        let found = depth >= MAX_DEPTH || look(self);
        self.leads_to.insert((goal, name.to_owned()), found);
        found
    }
}

/// Does a file have the settings of a server, or a place for variables with them?
pub(super) fn may_configure_server(file: &str, text: &[u8]) -> bool {
    let name = path::file_name(file);
    let starts_containers = || {
        kafka_signs::lines(text).any(|line| line.text == "services:" || line.text.ends_with("_container:"))
    };
    name.contains(".properties") && contains_any(name, &["server", "broker", "controller", "kafka", "kraft"])
        || kafka_signs::server_settings(text).is_some()
        || starts_containers()
            && kafka_signs::lines(text)
                .any(|line| line.text.contains("image") && kafka_signs::says_kafka(line.text))
}

fn fact_modules(reader: &Reader<'_>, paths: &[String]) -> HashSet<String> {
    let mut found = HashSet::default();
    for file in paths {
        let is_module = matches!(
            path::file_name(path::parent(file)),
            "library" | "action_plugins" | "modules" | "action"
        );
        if is_module && reader.content(file).is_ok_and(|text| has_any(text.bytes(), &["ansible_facts"])) {
            found.extend(path::file_name(file).split('.').next().map(str::to_owned));
        }
    }
    found
}

/// A name with holes may also fit a README.
pub(super) fn prefer_yaml(files: &mut Vec<String>) {
    let is_usual = |file: &String| has_variables(path::file_name(file));
    if files.iter().any(is_usual) {
        files.retain(is_usual);
    }
}

fn has_variables(name: &str) -> bool {
    !name.starts_with('.')
        && !name.ends_with('~')
        && ENDINGS.contains(&name.rfind('.').and_then(|at| name.get(at..)).unwrap_or(""))
}

/// Collects the names of roles, and the words that look like files.
fn references(value: &JinjaValue, names_role: bool, roles: &mut Vec<String>, files: &mut Vec<String>) {
    for (key, inner) in value.entries() {
        let names_role = match key.source() {
            "name" => names_role,
            key => matches!(key, "roles" | "role" | "dependencies") || key.ends_with("_role"),
        };
        references(inner, names_role, roles, files);
    }
    if let JinjaValue::List(_) = value {
        value.listed().iter().for_each(|item| references(item, names_role, roles, files));
    }
    for word in value.source().split([' ', '=', '"', '\'']) {
        if names_role {
            roles.push(word.to_owned());
        } else if ends_with_any(word, &by_name::ANSIBLE_TEXTS) {
            files.push(
                word.rsplit_once("}}").map_or_else(|| word.to_owned(), |(_, rest)| format!("{HOLE}{rest}")),
            );
        }
    }
}

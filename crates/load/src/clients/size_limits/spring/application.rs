//! The files of a Spring application, the ways in which it is started, and the values that it has then.

use super::launch::{SpringLaunchSettings, last_value};
use crate::clients::size_limits::builds::BuiltContainers;
use crate::clients::size_limits::clues::{OwnerClues, names_codec};
use crate::clients::size_limits::files;
use crate::clients::size_limits::mention::KEY;
use crate::shared::prelude::*;
use crate::shared::programs::framework::{self, ApplicationProfile};
use crate::shared::programs::limit_names::has_limit;
use crate::shared::programs::program::{self, ProgramEntry};
use kraftlint_knowledge::neighbour::variables::names_servers;
use kraftlint_knowledge::neighbour::{KnownProgram, SPRING};
use kraftlint_model::ClientKind;
use kraftlint_model::clients::size_limits::LimitUse;

/// The `application*` files in one folder.
pub(crate) struct SpringApplication {
    program: &'static KnownProgram,
    pub(super) parts: Vec<ProfileSettings>,
    pub(crate) runs: Vec<SpringRun>,
}

/// What one file sets for one profile, or for all.
#[derive(Clone)]
pub(super) struct ProfileSettings {
    /// The name of the file, without its folder.
    file: String,
    /// The profile in the name of the file.
    of_file: Option<String>,
    /// The profiles that its documents name.
    of_documents: Option<String>,
    pub(super) entries: Vec<ProgramEntry>,
}

/// An application in one container.
pub(crate) struct SpringRun {
    pub(crate) container: ProcessRef,
    pub(super) launch: SpringLaunchSettings,
    /// Those that are on unless someone chooses others. `None` if that is not known.
    profiles: Option<Vec<String>>,
}

/// The applications by their folders. Empty unless one of them has a limit.
pub(crate) fn read(
    reader: &mut Reader<'_>,
    model: &Model,
    builds: &BuiltContainers<'_>,
) -> HashMap<String, SpringApplication> {
    let all = Vec::from_iter(model.neighbours.iter().filter(|one| one.program.name == SPRING));
    let mut settings = all.iter().flat_map(|one| one.settings.iter());
    let (Some(first), true) = (all.first(), settings.any(|one| has_limit(one.key().as_bytes()))) else {
        return HashMap::default();
    };

    let folders =
        HashSet::from_iter(all.iter().filter(|one| one.process.is_none()).map(|one| one.folder.as_str()));
    let mut by_folder = Groups::default();
    for file in reader.files.listed(&is_application_file) {
        if folders.contains(path::parent(&file)) && files::is_of_program(reader, model, &file) {
            by_folder.add(path::parent(&file).to_owned(), file);
        }
    }

    let mut applications = HashMap::default();
    for (folder, mut names) in by_folder {
        // A property file wins over YAML.
        names.order_by_key(|name| name.ends_with(".properties"));
        let parts =
            with_imports(names.iter().flat_map(|name| parts_of(reader, first.program, name)).collect());
        let mut application = SpringApplication { program: first.program, parts, runs: Vec::new() };

        let file = path::child(&folder, "application");
        for &at in builds.around(&file).iter().filter(|at| builds.has_module_of(**at, &file)) {
            if let Some((process, build)) = model.process(at).zip(builds.of(at)) {
                let starts = model.compose.stages.starts.get(&at.deployment);
                application.add_run(at, SpringLaunchSettings::of(reader, process, build, starts));
            }
        }
        applications.insert(folder, application);
    }
    applications
}

fn is_application_file(name: &str) -> bool {
    (name.starts_with("application.") || name.starts_with("application-"))
        && by_name::APPLICATION_FORMATS.contains(&by_name::extension(name))
}

fn parts_of(reader: &mut Reader<'_>, program: &'static KnownProgram, name: &str) -> Vec<ProfileSettings> {
    let Ok(file) = reader.open(name) else { return Vec::new() };
    let documents = if name.ends_with(".properties") {
        ApplicationProfile::of_properties(file, program, &reader.parse(file), &reader.sources)
    } else {
        ApplicationProfile::of_yaml(&reader.yaml(file)).unwrap_or_default()
    };

    let of_file = by_name::profile(name).map(str::to_owned);
    let part = |one: ApplicationProfile| ProfileSettings {
        file: path::file_name(name).to_owned(),
        of_file: of_file.clone(),
        of_documents: one.profile,
        entries: one.entries,
    };
    documents.into_iter().map(part).collect()
}

/// An imported file is no profile, whatever its name. It counts whenever a part that imports it does, and wins over that.
/// So it is repeated for each such part.
fn with_imports(parts: Vec<ProfileSettings>) -> Vec<ProfileSettings> {
    const MOST_PARTS: usize = 1000;
    let imported: HashSet<String> =
        parts.iter().flat_map(ProfileSettings::imports).map(str::to_owned).collect();
    let is_imported =
        |part: &ProfileSettings| imported.contains(&part.file) && !part.file.starts_with("application.");
    let (imports, mut all): (Vec<ProfileSettings>, Vec<ProfileSettings>) =
        parts.into_iter().partition(is_imported);

    let (mut seen, mut next) = (HashSet::default(), 0);
    while let Some(importer) = all.get(next).filter(|_| all.len() < MOST_PARTS).cloned() {
        next += 1;
        for (position, part) in imports.iter().enumerate() {
            let (of_file, of_documents) =
                (importer.of_file.clone(), part.of_documents.clone().or(importer.of_documents.clone()));
            let is_imported_here = importer.imports().any(|file| file == part.file);
            if is_imported_here && seen.insert((position, of_file.clone(), of_documents.clone())) {
                all.push(ProfileSettings { of_file, of_documents, ..part.clone() });
            }
        }
    }
    all
}

impl ProfileSettings {
    /// The names of the files in its `spring.config.import`.
    fn imports(&self) -> impl Iterator<Item = &str> {
        let lists =
            self.entries.iter().filter(|entry| entry.key.as_str().starts_with("spring.config.import"));
        lists.flat_map(|list| list.value.as_str().split([',', ':', '/'])).map(str::trim)
    }

    fn is_common(&self) -> bool {
        self.of_file.is_none() && self.of_documents.is_none()
    }

    /// Its place among the parts that count with these `profiles`. The highest wins.
    fn rank(&self, profiles: &[&str]) -> Option<usize> {
        if self.of_documents.as_ref().is_some_and(|named| !framework::is_on(named, profiles)) {
            return None;
        }
        let Some(own) = &self.of_file else { return Some(0) };
        profiles.iter().position(|name| name == own).map(|at| at + 1)
    }
}

impl SpringApplication {
    fn add_run(&mut self, container: ProcessRef, launch: SpringLaunchSettings) {
        let common = self.parts.iter().filter(|part| part.is_common());
        let common = Vec::from_iter(common.flat_map(|part| &part.entries).cloned());
        let mut conditions = self.parts.iter().filter_map(|part| part.of_documents.as_ref());
        let has_expression = conditions.any(|named| named.contains(['&', '(']));

        let profiles = launch.profiles(&common).filter(|_| !has_expression);
        self.runs.push(SpringRun { container, launch, profiles });
    }

    /// The entry in this line of its files, and the part that has it.
    pub(super) fn entry_at(
        &self,
        sources: &Sources,
        place: Span,
    ) -> Option<(&ProfileSettings, &ProgramEntry)> {
        self.entries_at(sources, place).next()
    }

    /// The same for each part that has the line. There are several if several profiles import its file.
    fn entries_at<'a>(
        &'a self,
        sources: &Sources,
        place: Span,
    ) -> impl Iterator<Item = (&'a ProfileSettings, &'a ProgramEntry)> {
        let line = sources.line(place);
        let all = self.parts.iter().flat_map(|part| part.entries.iter().map(move |entry| (part, entry)));
        all.filter(move |(_, entry)| {
            entry.value.span().contains(place)
                || (sources.line(entry.key.span()) == line && has_limit(entry.key.as_str().as_bytes()))
        })
    }

    /// All settings of a run with these `profiles`, those that win last. Without a list, only the `assumed` part is taken to be on.
    fn settings(
        &self,
        run: &SpringRun,
        profiles: Option<&[String]>,
        assumed: Option<&ProfileSettings>,
    ) -> Vec<ProgramEntry> {
        let mut parts = Vec::from_iter(self.parts.iter().filter(|part| part.is_common()));
        match profiles {
            Some(profiles) => {
                let profiles = Vec::from_iter(profiles.iter().map(String::as_str));
                parts = self.parts.iter().filter(|part| part.rank(&profiles).is_some()).collect();
                parts.order_by_key(|part| part.rank(&profiles));
            }
            None => parts.extend(assumed.filter(|part| !part.is_common())),
        }
        parts.into_iter().flat_map(|part| &part.entries).chain(&run.launch.entries).cloned().collect()
    }

    /// The setting that Spring gives its producer for this key of Kafka.
    pub(super) fn of_producer(&self, entries: &[ProgramEntry], key: &str) -> Option<Setting> {
        let (_, settings) = program::parts(self.program, entries)
            .into_iter()
            .find(|(kind, _)| *kind == ClientKind::Producer)?;
        settings.get(key).cloned()
    }

    /// What a run makes of the limit at this place in the files.
    pub(crate) fn use_of(&self, sources: &Sources, run: &SpringRun, place: Span) -> LimitUse {
        let Some((part, entry)) = self.entry_at(sources, place) else { return LimitUse::AsWritten };
        let usual = self.settings(run, run.profiles.as_deref(), Some(part));
        if self.wins(entry, &usual) {
            return self.compression(run, &usual);
        }
        // A default does not prove that no start chooses other profiles.
        let other = self.settings(run, None, Some(part));
        if !run.launch.has_fixed_profiles && self.wins(entry, &other) && !self.is_replaced_in_all(run, entry)
        {
            return self.compression(run, &other);
        }
        LimitUse::Replaced
    }

    /// Whether there are several profiles, and each has its own value in place of this one.
    fn is_replaced_in_all(&self, run: &SpringRun, entry: &ProgramEntry) -> bool {
        let mut profiles = self.parts.iter().filter(|part| !part.is_common());
        profiles.clone().count() > 1
            && profiles.all(|part| !self.wins(entry, &self.settings(run, None, Some(part))))
    }

    fn wins(&self, entry: &ProgramEntry, settings: &[ProgramEntry]) -> bool {
        // Spring has several keys for the limit of its producer. Any other key only replaces itself.
        let winner = match self.of_producer(std::slice::from_ref(entry), KEY) {
            Some(_) => self.of_producer(settings, KEY).map(|setting| setting.value.span()),
            None => last_value(settings, entry.key.as_str()).map(Text::span),
        };
        winner == Some(entry.value.span())
    }

    /// Do the files show that the container of a run gets the limit at this place, unless something replaces it?
    pub(crate) fn is_in_container(&self, sources: &Sources, run: &SpringRun, place: Span) -> bool {
        let profiles = run.profiles.as_ref().map(|all| Vec::from_iter(all.iter().map(String::as_str)));
        let is_on = |part: &ProfileSettings| {
            part.is_common() || profiles.as_ref().is_some_and(|on| part.rank(on).is_some())
        };
        !run.launch.has_other_files && self.entries_at(sources, place).any(|(part, _)| is_on(part))
    }

    /// What a run fills in for the limit at this place, if that is a placeholder such as `${LARGEST:1000000}`.
    pub(crate) fn filled_in(&self, sources: &Sources, run: &SpringRun, place: Span) -> Option<Text> {
        let (_, entry) = self.entry_at(sources, place)?;
        let is_placeholder = entry.value.as_str().trim_start().starts_with("${");
        run.launch.resolve(&entry.value).filter(|_| is_placeholder).map(Slice::to_text)
    }

    /// The limit in the variables or options of a run, and what becomes of it.
    pub(crate) fn limit_from_start(&self, run: &SpringRun) -> Option<(Span, LimitUse)> {
        let limit = self.of_producer(&run.launch.entries, KEY)?;
        Some((limit.value.span(), self.compression(run, &self.settings(run, run.profiles.as_deref(), None))))
    }

    fn compression(&self, run: &SpringRun, settings: &[ProgramEntry]) -> LimitUse {
        const CODEC: &str = "compression.type";
        let mut of_profiles = self.parts.iter().filter(|part| !part.is_common());
        let is_open = run.launch.has_other_files
            || (run.profiles.is_none()
                && of_profiles.any(|part| self.of_producer(&part.entries, CODEC).is_some()));

        let codec = self.of_producer(if is_open { &run.launch.entries } else { settings }, CODEC);
        match codec.as_ref().and_then(|setting| run.launch.resolve(&setting.value)).map(Slice::as_str) {
            Some("none") => LimitUse::Uncompressed,
            Some(name) if names_codec(name) => LimitUse::Compressed,
            _ => LimitUse::AsWritten,
        }
    }

    /// The address of the brokers with which a run starts.
    pub(crate) fn address(&self, run: &SpringRun) -> OwnerClues {
        let (settings, mut clues) =
            (self.settings(run, run.profiles.as_deref(), None), OwnerClues::default());
        let is_of_producer = |entry: &&ProgramEntry| {
            names_servers(entry.key.as_str()) && !entry.key.as_str().contains("consumer")
        };
        if let Some(ProgramEntry { value, .. }) = settings.iter().rfind(is_of_producer)
            && let Some(servers) = run.launch.resolve(value)
        {
            clues.add_brokers(servers, true);
        }
        clues
    }
}

//! The client that a finding is about, also if its rule does not say so.

use std::cell::OnceCell;

use crate::base::diagnostic::concerned::{ConcernedParty, PartyKind};
use crate::base::finding::CallingClient;
use crate::base::prelude::*;
use kraftlint_model::mention::names_in;

/// The clients of a run, once a finding needs them.
#[derive(Default)]
pub(super) struct ClientIndex<'m>(OnceCell<Index<'m>>);

impl<'m> ClientIndex<'m> {
    /// Adds them to the parties of `finding`.
    pub(super) fn add_to(&self, cx: &Context<'m>, finding: &mut Finding) {
        let mut callers = std::mem::take(&mut finding.callers);
        if callers.is_empty() && finding.parties.all.is_empty() && !finding.code.is_about_change() {
            callers.extend(self.0.get_or_init(|| Index::new(cx)).find(cx, finding).cloned());
        }

        let home = finding.identity.fingerprint_file.unwrap_or(cx.sources.origin(finding.primary.span).file);
        finding.parties.all.extend(callers.iter().filter_map(|caller| party(cx, caller, home)));
    }
}

/// `None` for the file that the fingerprint has anyway, which is `home`.
fn party(cx: &Context<'_>, caller: &CallingClient, home: FileId) -> Option<ConcernedParty> {
    let file = cx.sources.origin(caller.anchor).file;
    let file_name = path::file_name(cx.sources.name(file));
    let name = caller.name.as_deref().unwrap_or(file_name);
    if file == home && name == file_name {
        return None;
    }

    // Several pods may have an init container of one name.
    let container = caller.process.and_then(|at| cx.model.process(at)).map(|process| process.name.as_str());
    let name = container.filter(|whole| path::file_name(whole) == name).unwrap_or(name);

    let folder =
        |file| path::join(&cx.settings.path_base.working_directory, path::parent(cx.sources.name(file)));
    let way = path::relative(&folder(file), &folder(home));
    Some(ConcernedParty::new(PartyKind::Client, path::child(&way, name), caller.place))
}

#[derive(Default)]
struct Index<'m> {
    by_name: HashMap<&'m str, CallingClient>,
    /// `None` for a line that several share.
    by_line: HashMap<(FileId, usize), Option<CallingClient>>,
}

impl<'m> Index<'m> {
    fn new(cx: &Context<'m>) -> Index<'m> {
        let (mut index, mut containers) = (Index::default(), HashMap::default());
        for tool in &cx.model.tools {
            let Some((at, process)) = tool.process().and_then(|at| Some((at, cx.model.process(at)?))) else {
                continue;
            };
            containers.insert(at, CallingClient::named(process.name.as_str(), process.name.span(), Some(at)));
        }
        for program in &cx.model.neighbours {
            containers.extend(
                program.process.map(|at| (at, CallingClient::named(&program.name, program.anchor, Some(at)))),
            );
        }
        // The first client of a container is the container itself.
        for client in cx.model.clients.iter().rev() {
            let caller = CallingClient::of_client(client);
            index.by_name.insert(&client.name, caller.clone());
            containers.extend(client.process.map(|at| (at, caller)));
        }
        for node in &cx.model.nodes {
            index.by_name.remove(node.name.as_str());
        }

        for (at, caller) in containers.iter().filter(|(at, _)| cx.model.node_of(**at).is_none()) {
            index.add(cx, caller, cx.model.process(*at).into_iter().flat_map(texts));
        }
        for connector in &cx.model.connectors {
            let Some(name) = connector.settings.get("name").and_then(Text::known_str) else { continue };
            let keys = connector.settings.members.iter().map(|(key, _)| key);
            index.add(cx, &CallingClient::named(name, connector.class.span(), None), keys);
        }
        index
    }

    fn add<'t>(&mut self, cx: &Context<'_>, caller: &CallingClient, texts: impl Iterator<Item = &'t Text>) {
        for text in texts {
            let owner =
                self.by_line.entry(cx.sources.line(text.span())).or_insert_with(|| Some(caller.clone()));
            owner.take_if(|other| other != caller);
        }
    }

    fn find(&self, cx: &Context<'_>, finding: &Finding) -> Option<&CallingClient> {
        // A message that starts from a node only names a client as a witness.
        let named = names_in(finding.message.print()).next().and_then(|name| self.by_name.get(name));
        if named.is_some() || self.by_line.is_empty() {
            return named;
        }

        let line = cx.sources.line(finding.primary.span);
        let owner = self.by_line.get(&line)?.as_ref()?;
        let mut of_nodes =
            finding.nodes.iter().filter_map(|at| cx.process_of(cx.model.node(*at)?)).flat_map(texts);
        of_nodes.all(|text| cx.sources.line(text.span()) != line).then_some(owner)
    }
}

/// What defines a container.
fn texts(process: &Process) -> impl Iterator<Item = &Text> {
    let variables = process.environment.iter().flat_map(|one| one.value.iter().chain([&one.name]));
    let scripts = process.health_script().into_iter().chain([process.actions()]);
    let words = scripts.flat_map(|script| &script.commands).flat_map(|command| &command.words);
    let mounts = process.mounts.iter().map(|mount| &mount.target);
    let single = [&process.image, &process.restart, &process.memory].into_iter().flatten();
    single.chain([&process.name]).chain(variables).chain(words.map(|word| &word.text)).chain(mounts)
}

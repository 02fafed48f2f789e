//! KL018: a variable for Kafka in a project's `.env` that no container gets.
//!
//! Compose only replaces `${NAME}` in the compose file by it: https://docs.docker.com/compose/how-tos/environment-variables/

use crate::diagnostic::{Code, Diagnostic};
use crate::rules::{Sink, WholeRun};
use knowledge::image::variable;
use knowledge::kafka::catalog::{self, Scope};
use memchr::memmem;
use model::{Deployment, Node};
use reading::dotenv;
use reading::source::FileId;

pub(in crate::rules) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for (at, deployment) in cx.model.deployments.entries() {
        let Some(node) = cx.model.nodes_of(at).find(|node| node.entry.is_some()) else { continue };
        for file in &deployment.env_files {
            out.extend(of_file(cx, deployment, node, *file));
        }
    }
}

fn of_file(cx: &WholeRun<'_>, deployment: &Deployment, node: &Node, file: FileId) -> Option<Diagnostic> {
    let found = dotenv::parse(file, cx.sources.file(file).content());
    let sets_kafka = |name: &str| {
        let key = variable::property(node.image.family, name, node.versions)?;
        // Applications read these from .env, too.
        let is_of_client = [Scope::Producer, Scope::Consumer, Scope::Admin]
            .iter()
            .any(|s| !catalog::defs(*s, &key).is_empty());
        if is_of_client {
            return None;
        }
        (!catalog::defs(Scope::Server, &key).is_empty() && node.settings.get(&key).is_none()).then_some(key)
    };
    // Scripts and other programs may read it too.
    let users = deployment.files.iter().chain(cx.model.scripts.for_kafka().map(|script| &script.file));
    let texts: Vec<&[u8]> = users.map(|f| cx.sources.file(*f).bytes()).collect();
    let is_used = |name: &str| {
        let named = |v: &reading::compose::Variable| v.name.as_str() == name;
        texts.iter().any(|text| memmem::find(text, name.as_bytes()).is_some())
            || deployment.processes.iter().any(|s| s.environment.iter().any(named))
    };
    let mut lost = found.entries.iter().filter_map(|e| {
        let name = e.key.as_str();
        let key = sets_kafka(name).filter(|_| e.value.is_some() && !is_used(name))?;
        Some((&e.key, key))
    });
    let (name, key) = lost.next()?;
    let (place, own) = (name.span(), name.as_str());
    let message = format!("{own} in {} does not reach {}", cx.sources.name(file), node.name);
    let mut finding = Diagnostic::new(Code::KL018, place, message)
        .label("no container gets it")
        .help(format!(
            "Compose only uses .env to fill in ${{{own}}} in the compose file. Add `{own}: ${{{own}}}` to the environment of the service, or \
             name the file under env_file."
        ))
        .related(node.anchor, format!("runs without {key}"))
        .key(key);
    for (name, key) in lost {
        finding = finding.related(name.span(), "nor this one").key(key);
    }
    cx.about(node, &mut finding);
    Some(finding)
}

//! Gives each doubt to the deployments that it concerns.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::shared::prelude::*;
use model::{DeploymentRef, Doubt, Platform};

/// Doubts, each with whom it concerns.
pub(crate) type Found = Vec<(Whom, Doubt)>;

/// Whom a doubt concerns. A file says nothing about the deployments outside its [setup](Model::setup), unless they use it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Whom {
    /// This one.
    Deployment(DeploymentRef),
    /// Those that the file of the doubt defines, or that mount it. If there are none, all of its setup.
    Own,
    /// Those that mount this path of the host, or something below it.
    Mounting(String),
    /// All in the setup of the file.
    Setup,
    /// Those of them that Kubernetes runs.
    Kubernetes,
    /// Those of them that Docker runs.
    Docker,
    /// The programs of the setup that run outside containers.
    Host,
}

/// Adds the doubts to the deployments, and the deployments for what runs outside containers.
pub(crate) fn give(found: Found, model: &mut Model, sources: &Sources) {
    if found.is_empty() {
        return;
    }
    let users = users(model, sources);
    // Who is asked for, and the path at which to look for them.
    let mut groups: BTreeMap<(Whom, String), Vec<Doubt>> = BTreeMap::new();
    for (whom, doubt) in found {
        let file = sources.name(doubt.span.file);
        let key = match whom {
            Whom::Own if users.contains_key(file) => (Whom::Own, file),
            Whom::Own => (Whom::Setup, model.setup(file)),
            Whom::Deployment(_) | Whom::Mounting(_) => (whom, ""),
            _ => (whom, model.setup(file)),
        };
        groups.entry((key.0, key.1.to_owned())).or_default().push(doubt);
    }
    for (_, setup) in groups.keys().filter(|(whom, _)| matches!(whom, Whom::Setup | Whom::Host)) {
        let host = || model.deployments.push(Deployment { folder: setup.clone(), ..Deployment::default() });
        model.hosts.entry(setup.clone()).or_insert_with(host);
    }
    let below = below(model);
    for ((whom, place), mut doubts) in groups {
        // One place is enough for each doubt.
        doubts.order_by(|a, b| (what(a), a.span).cmp(&(what(b), b.span)));
        doubts.dedup_by(|a, b| what(a) == what(b));
        let doubts: Arc<[Doubt]> = doubts.into();
        let candidates = match &whom {
            Whom::Deployment(at) => Some(&vec![*at]),
            Whom::Own => users.get(&place),
            Whom::Mounting(path) => users.get(&format!("{path}/")),
            _ => below.get(&place),
        };
        for at in candidates.into_iter().flatten() {
            if let Some(deployment) = model.deployments.get_mut(*at).filter(|one| runs_on(one, &whom)) {
                deployment.doubts.push(Arc::clone(&doubts));
            }
        }
    }
}

fn what(doubt: &Doubt) -> impl Ord {
    (doubt.about, &doubt.subject, &doubt.workload)
}

fn runs_on(deployment: &Deployment, whom: &Whom) -> bool {
    match deployment.platform {
        Platform::Kubernetes(_) => !matches!(whom, Whom::Docker | Whom::Host),
        Platform::Host => !matches!(whom, Whom::Docker | Whom::Kubernetes),
        _ => !matches!(whom, Whom::Kubernetes | Whom::Host),
    }
}

/// Deployments by path.
type Index = HashMap<String, Vec<DeploymentRef>>;

fn add(index: &mut Index, path: String, at: DeploymentRef) {
    let all = index.entry(path).or_default();
    all.extend((all.last() != Some(&at)).then_some(at));
}

/// The deployments that each file defines or is mounted in. With a slash at its end, a path stands for all that is at or below it.
fn users(model: &Model, sources: &Sources) -> Index {
    let mut index = Index::default();
    for (at, deployment) in model.deployments.entries() {
        deployment.files.iter().for_each(|file| add(&mut index, sources.name(*file).to_owned(), at));
        for mount in deployment.processes.iter().flat_map(|process| &process.mounts) {
            let MountSource::Bind(_, Some(source)) = &mount.source else { continue };
            add(&mut index, source.clone(), at);
            path::upwards(source).for_each(|folder| add(&mut index, format!("{folder}/"), at));
        }
    }
    index
}

/// The deployments in each folder or below it.
fn below(model: &Model) -> Index {
    let mut index = Index::default();
    for (at, deployment) in model.deployments.entries() {
        let folders = deployment.home.iter().chain([&deployment.folder]).flat_map(|own| path::upwards(own));
        folders.chain([""]).for_each(|folder| add(&mut index, folder.to_owned(), at));
    }
    index
}

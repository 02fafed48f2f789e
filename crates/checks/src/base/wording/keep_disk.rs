//! How each platform keeps the data of a node.

use super::form::Form;
use crate::base::advice::moved_dirs::move_dirs;
use crate::base::finding::advice::KeepDisk;
use crate::base::prelude::*;
use knowledge::image::DataKind;
use model::storage::dirs::dirs;
use model::storage::keeper::image_volume;
use model::storage::mounts::{has_named_mount, is_at_or_below};
use model::storage::volumes::is_shared;
use model::{Backing, Pod, PodVolume};
use reading::container::MountKind;

const USUAL_FOLDER: &str = "/var/lib/kafka";
const CLAIM_SPEC: &str = "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}";

/// How findings speak of data that does not last.
pub(crate) struct Terms {
    /// What loses it.
    pub(crate) loss: &'static str,
    /// What would keep it.
    pub(crate) volume: &'static str,
    /// Where it is if only the image asks for a volume.
    pub(crate) unnamed: &'static str,
    /// What the mount of a new disk needs, so that Kafka does not see its `lost+found`.
    pub(crate) below_top: &'static str,
    /// How to save it before the change.
    pub(crate) precaution: &'static str,
}

pub(crate) fn terms(cx: &Context<'_>, node: &Node) -> Terms {
    terms_in_revision(cx.model, node)
}

/// The same for a node of any revision.
pub(crate) fn terms_in_revision(model: &Model, node: &Node) -> Terms {
    const COPY_FILES: &str = "If the node has data, first stop it and copy the data to the new place.";
    const COPY_TOPICS: &str = "If the node has data, first copy the topics that you need to another \
                               cluster, because stopping the node deletes its files.";

    let is_removed = model.process_of(node).is_some_and(|process| process.switches.is_removed);
    let mut mounts = model.data_dirs(node).into_iter().filter_map(|dir| dir.mount);
    let is_in_memory = mounts.any(|mount| mount.kind == MountKind::Tmpfs);
    let container = Terms {
        loss: "replacing the container",
        volume: "a named volume",
        unnamed: "in an unnamed volume",
        below_top: "",
        precaution: if is_removed || is_in_memory { COPY_TOPICS } else { COPY_FILES },
    };
    match Form::in_revision(model, node) {
        Form::Compose => Terms { loss: "`docker compose down`", ..container },
        Form::Workflow => Terms { loss: "the end of the job", precaution: "", ..container },
        Form::DockerRun | Form::Host | Form::Ansible | Form::CpAnsible => container,
        Form::Manifests
        | Form::Overlay
        | Form::Chart
        | Form::BitnamiValues
        | Form::Strimzi
        | Form::ConfluentOperator => Terms {
            loss: "replacing the pod",
            volume: "a claim",
            unnamed: "in the container itself",
            below_top: ", with `subPath: data`",
            precaution: COPY_TOPICS,
        },
    }
}

/// The edits that `disk` takes on its platform.
pub(crate) fn word(cx: &Context<'_>, disk: &KeepDisk) -> Advice {
    let Some(node) = cx.model.node(disk.node) else { return Advice::All(Vec::new()) };
    let form = Form::of(cx, node);
    let data = Data { node, form, dirs: &disk.dirs, meant: disk.volume.as_deref() };

    let mut steps = match (form, cx.model.pod(node), cx.process_of(node)) {
        (Form::Strimzi, ..) => vec!["Use a node pool with the storage `type: persistent-claim`.".into()],
        (Form::ConfluentOperator, ..) => vec![data.move_below("/mnt/data/data0", "")],
        (Form::BitnamiValues, Some(pod), _) => in_bitnamis_values(cx, &data, pod),
        (_, Some(pod), _) => in_pod(cx, &data, pod),
        (_, None, Some(process)) => in_container(&data, process),
        (_, None, None) => vec![on_host(&data)],
    };
    if data.meant.is_some_and(|path| is_shared(cx.model, node, path)) {
        steps.insert(0, "Give each node a volume of its own: two cannot share a data directory.".into());
    }
    if steps.len() < 2 {
        return Advice::All(steps);
    }

    let lead = match form {
        Form::Chart => "Change the chart's template, unless it has values for this:",
        _ => "Make these changes:",
    };
    Advice::from(lead).then(Advice::Steps(steps))
}

/// The directories to keep.
struct Data<'a> {
    node: &'a Node,
    form: Form,
    dirs: &'a [String],
    /// The path of the volume that was meant for them.
    meant: Option<&'a str>,
}

impl Data<'_> {
    /// Where to mount a new volume: at the folder in which the image expects data.
    fn home(&self) -> &str {
        match (image_facts(self.node).data, self.dirs) {
            (Some(data), _) => data.folder,
            // It is unknown how this image takes another path.
            (None, [only]) => only,
            (None, _) => USUAL_FOLDER,
        }
    }

    /// Does a volume that the image declares hide a part of one at `target`?
    fn is_hidden(&self, target: &str) -> bool {
        image_volume(self.node).is_some_and(|own| own != target && is_at_or_below(own, target))
    }

    fn is_below(&self, folder: &str) -> bool {
        self.dirs.iter().all(|dir| is_at_or_below(dir, folder))
    }

    /// Gives each directory a folder of its own below `folder`, unless it has one.
    fn move_below(&self, folder: &str, lead: &str) -> Advice {
        move_dirs(self.node, lead, |dir| {
            // One at the top would have the others inside.
            if dir == folder {
                return Some(format!("{folder}/logs"));
            }
            let stays = is_at_or_below(dir, folder) || !self.dirs.iter().any(|own| own == dir);
            (!stays).then(|| format!("{folder}/{}", self.short_name(dir)))
        })
    }

    /// Moves the directories into `folder`, which has no `lost+found`, if they are elsewhere.
    fn move_to(&self, folder: &str) -> Option<Advice> {
        if self.is_below(folder) {
            return None;
        }
        Some(match dirs(self.node)?.as_slice() {
            [_] => move_dirs(self.node, "", |_| Some(folder.to_owned())),
            _ => self.move_below(folder, ""),
        })
    }

    fn is_on(&self, mount: &Mount) -> bool {
        self.is_below(mount.path()) && !self.is_hidden(mount.path())
    }

    /// Keeps each directory at its place on a volume that is now mounted at `target`.
    fn follow(&self, old: &Mount, target: &str) -> Option<Advice> {
        let new_path =
            |dir: &str| is_at_or_below(dir, old.path()).then(|| path::join(target, old.below(dir)));
        (old.path() != target).then(|| move_dirs(self.node, "", new_path))
    }

    /// A name that tells `dir` apart from the others on its new disk. Nodes on a host share that disk.
    fn short_name(&self, dir: &str) -> String {
        let is_only = self.node.process.is_some() && dirs(self.node).is_some_and(|all| all.len() == 1);
        if is_only {
            return "kafka".to_owned();
        }
        dir.strip_prefix("/tmp/").unwrap_or(dir).trim_start_matches('/').replace('/', "-")
    }
}

fn on_host(data: &Data<'_>) -> Advice {
    let lead = match data.form {
        // Its roles create the directories.
        Form::CpAnsible => String::new(),
        Form::Ansible => format!("Let a task create {USUAL_FOLDER} with Kafka's user as its owner, and"),
        _ => format!("Create {USUAL_FOLDER} for Kafka's user, and"),
    };
    data.move_below(USUAL_FOLDER, &lead)
}

/// Docker gives a new volume to root unless the image has a folder at its path, and Kafka does not run as
/// root. So the data goes to the folder that the image provides.
fn in_container(data: &Data<'_>, process: &Process) -> Vec<Advice> {
    let user = image_facts(data.node).data.map(|data| data.user);
    let home = data.home();
    let at_home = process.mount_at(home).filter(|mount| !data.is_hidden(mount.path()));
    let is_kept = at_home.is_some() && has_named_mount(process, home);
    let old = if is_kept { at_home } else { data.meant.and_then(|path| process.mount_at(path)) };

    // If the image has no data folder, only a host folder can have the right owner.
    let is_host_folder = old.is_some_and(|mount| matches!(mount.source, MountSource::Bind(..)));
    let is_absent = image_facts(data.node).data.is_some_and(|data| data.kind == DataKind::Absent);
    let needs_host_folder = is_absent && !is_host_folder;
    let instead =
        if at_home.is_some_and(|mount| mount.path() == home) { " in place of the present one" } else { "" };

    let mount = match old {
        _ if needs_host_folder => Some(format!("Mount a host folder at {home}{instead}.")),
        _ if is_kept => None,
        Some(old) => Some(format!("Mount {} at {home}{instead}.", reused(data, old))),
        None => Some(format!("Mount a named volume{instead}: {}.", new_volume(data.form, process, home))),
    };
    let owner = match user {
        None => Some("If the image lacks this folder, change the volume's owner to Kafka's user.".to_owned()),
        Some(user) if is_host_folder || needs_host_folder => {
            Some(format!("On Linux, the host folder must belong to uid {user}."))
        }
        Some(_) => None,
    };

    let mut steps = Vec::from_iter(mount.map(Advice::from));
    steps.extend(match old {
        Some(old) if !is_kept && !needs_host_folder && data.is_on(old) => data.follow(old, home),
        _ => data.move_to(home),
    });
    if let Some(owner) = owner
        && let Some(last) = steps.pop()
    {
        steps.push(last.then(owner));
    }
    steps
}

/// What to mount in place of `old`. The volume of the image has left a folder `data` in one above it, and a
/// broker refuses to start with that in `log.dirs`.
fn reused(data: &Data<'_>, old: &Mount) -> &'static str {
    match (&old.source, data.is_hidden(old.path())) {
        (MountSource::Bind(..), true) => "an empty host folder",
        (MountSource::Bind(..), false) => "the host folder",
        (_, true) => "a new volume",
        (_, false) => "the volume",
    }
}

fn new_volume(form: Form, process: &Process, target: &str) -> String {
    let is_plain = |name: &&str| name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    let name = format!("{}-data", process.name.known().filter(is_plain).unwrap_or("kafka"));
    match form {
        Form::Compose => format!(
            "add `{name}:{target}` to the `volumes` of the service, and `{name}:` to those of the file"
        ),
        Form::Workflow => format!("add `{name}:{target}` to the `volumes` of the service"),
        Form::Ansible => format!("add `{name}:{target}` to the `volumes` of the task"),
        _ => format!("add `-v {name}:{target}` before the image"),
    }
}

/// A pod can mount a claim at any path, but the top of a new disk has `lost+found` and belongs to root.
fn in_pod(cx: &Context<'_>, data: &Data<'_>, pod: &Pod) -> Vec<Advice> {
    let old = pod.volume_at(data.meant.unwrap_or(data.home())).filter(|volume| !volume.is_config);
    let name = old.map_or_else(|| unused_name(pod), |volume| volume.name.to_string());
    let needs_claim = old.is_none_or(|volume| matches!(volume.backing, Backing::Pod));

    let mut steps = if needs_claim { new_claim(cx, data, pod, &name) } else { Vec::new() };
    steps.extend(mount_claim(data, &name, old));
    if !pod.has_fs_group && (needs_claim || !pod.is_prepared) {
        // Kafka's user joins this group, so any number works.
        let group = image_facts(data.node).data.map_or(1000, |data| data.user);
        steps.push(format!("Add `fsGroup: {group}` to the securityContext of the pod.").into());
    }
    if needs_claim && pod.kind == "StatefulSet" {
        let replace = "If the StatefulSet is already deployed, replace it, because Kubernetes refuses to add \
                       claims. `kraftlint changes` shows how.";
        steps.push(replace.into());
    }
    steps
}

fn unused_name(pod: &Pod) -> String {
    let mut name = "kafka-data".to_owned();
    while pod.volumes.iter().any(|volume| volume.name.as_str() == name) {
        name.push_str("-disk");
    }
    name
}

fn new_claim(cx: &Context<'_>, data: &Data<'_>, pod: &Pod, name: &str) -> Vec<Advice> {
    let kind = pod.kind.as_str();
    // A template overrides a volume with the same name.
    let template = format!(
        "Add a claim of the size that you need to volumeClaimTemplates: \
         `{{metadata: {{name: {name}}}, {CLAIM_SPEC}}}`."
    );
    let has_others = pod.fixed.iter().filter_map(|set| set.templates.as_ref()).any(|all| !all.is_empty());
    if has_others && data.form == Form::Overlay {
        return vec![format!("{template} A patch replaces this list, so repeat its other entries.").into()];
    }
    if kind == "StatefulSet" {
        return vec![template.into()];
    }
    if kind == "DaemonSet" || cx.model.replicas(data.node).is_some_and(|count| count > 1) {
        let convert = format!("Make the {kind} a StatefulSet, so that each pod gets its own claim.");
        return vec![convert.into(), template.into()];
    }

    let workload = cx.process_of(data.node).and_then(|process| process.name.known());
    let claim = format!("{}-data", workload.unwrap_or("kafka"));
    let mut steps = vec![
        format!(
            "Add a claim of the size that you need, in the namespace of the pod: \
             `{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: {claim}}}, {CLAIM_SPEC}}}`."
        ),
        format!(
            "Define {name} in the pod's volumes: \
             `{{name: {name}, persistentVolumeClaim: {{claimName: {claim}}}}}`."
        ),
    ];
    if kind == "Deployment" {
        steps.push("Set `strategy: {type: Recreate}`, so that two pods never use the claim at once.".into());
    }
    steps.into_iter().map(Advice::from).collect()
}

/// Brings the claim and the directories together.
fn mount_claim(data: &Data<'_>, name: &str, old: Option<&PodVolume>) -> Vec<Advice> {
    if let Some(old) = old.filter(|old| !data.is_hidden(old.path())) {
        let target = old.path();
        if !data.is_below(target) {
            return vec![data.move_below(target, "")];
        }
        if old.is_part || data.dirs.iter().all(|dir| dir != target) {
            return Vec::new();
        }
        return vec![format!("Add `subPath: data` to the mount at {target}, to hide lost+found.").into()];
    }

    let home = data.home();
    // Some runtimes ignore the volumes of images. The data is in this folder of the old claim then.
    let folder = match old {
        Some(old) => path::join(&old.folder, home.trim_start_matches(old.path()).trim_start_matches('/')),
        None => "data".to_owned(),
    };
    let key = if folder.contains("$(") { "subPathExpr" } else { "subPath" };
    let mount = format!(
        "Add {} to the container's volumeMounts: `{{name: {name}, mountPath: {home}, {key}: {folder}}}`.",
        if old.is_some() { "the same claim once more" } else { "the claim" }
    );
    std::iter::once(mount.into()).chain(data.move_to(home)).collect()
}

/// The chart always mounts a volume `data`, and a value decides whether that is a claim.
fn in_bitnamis_values(cx: &Context<'_>, data: &Data<'_>, pod: &Pod) -> Vec<Advice> {
    let Some(volume) = pod.volumes.iter().find(|volume| volume.name.as_str() == "data") else {
        return in_pod(cx, data, pod);
    };

    let mut steps = Vec::new();
    if matches!(volume.backing, Backing::Pod) {
        let key = key_of_role(cx, data.node, "persistence.enabled");
        let enable = format!(
            "In the values, set {key} to true. `helm upgrade` cannot add the claims to an existing \
             StatefulSet: `kraftlint changes` shows how to replace it."
        );
        steps.push(enable.into());
    }
    if !data.is_below(volume.path()) {
        steps.push(data.move_below(volume.path(), ""));
    }
    steps
}

/// `kafka.controller.persistence.enabled`: with the key of an umbrella chart, and the role of the node.
fn key_of_role(cx: &Context<'_>, node: &Node, key: &str) -> String {
    let maker = cx.model.deployment_of(node.process).and_then(Deployment::maker);
    let release = cx.model.bitnami_releases.iter().find(|release| release.folder.as_deref() == maker);
    let parent = release.and_then(|release| release.parent_key.as_deref());

    let set = cx.process_of(node).map_or("", |process| process.name.as_str());
    let role = ["controller", "broker"].into_iter().find(|role| set.ends_with(role));
    Vec::from_iter(parent.into_iter().chain(role).chain([key])).join(".")
}

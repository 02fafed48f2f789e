//! The form of a service's fields: each layer is checked against the schema and against the other layers of its
//! field, because a mapping cannot be merged with a list (compose-go `override/merge.go`). What the fields mean
//! is up to `service`.

use super::canonical;
use super::field::Field;
use super::layers::{self, is_long};
use super::merged_files::{FieldLayer, RawService};
use super::project_loader::ProjectLoader;
use super::schema::{self, SchemaViolation};
use super::values::InterpolatedFile;
use super::variables::ComposeVariables;
use crate::hash::{HashMap, HashSet};
use crate::source::Span;
use crate::yaml::{MappingEntry, NodeId, ScalarType};

/// Reports fields with the wrong form. `told`: places that already have a problem.
pub(super) fn check(state: &mut ProjectLoader<'_, '_>, name: &str, raw: &RawService, told: &[Span]) {
    extensions(state, name, raw);
    for (i, layer) in raw.layers.iter().enumerate() {
        if is_read_whole(layer.field) || layer.field == Field::Extension || layer.drops.is_some() {
            continue;
        }
        let own = Place::new(state, layer);
        let (values, node) = (&own.values, own.node());
        let is_alone = raw.of(layer.field).nth(1).is_none();
        if values.file.has_template || is_alone && is_read_in_short(&own) {
            continue;
        }
        let (place, key) = (values.span(node), values.tree().span(layer.key));
        if told.iter().any(|t| place.contains(*t) || key.contains(*t)) {
            continue;
        }
        let (before, behind) = raw.layers.split_at(i);
        let earlier = Place::all(state, before, layer.field);
        match fate(raw, &own, &earlier) {
            Fate::Ignored => continue,
            Fate::Clash(node) => {
                let field = layer.field.name();
                let message = format!(
                    "this `{field}` cannot be merged with the earlier one: one is a list or a mapping, the other is not"
                );
                state.problems.refuse(values.span(node), Some(name), message);
                continue;
            }
            Fate::Counts => {}
        }
        let later = Place::all(state, behind.get(1..).unwrap_or_default(), layer.field);
        let look =
            Look { own: &own, earlier: of_one_driver(&own, earlier), later, is_draft: state.is_draft() };
        if let Some(node) = look.odd_option() {
            state.problems.refuse(values.span(node), Some(name), "an option is not a string");
        }
        if let Some((node, message)) =
            canonical::first_fault(state, raw, layer, |skip| look.fault(is_long(raw, layer), skip))
        {
            state.problems.refuse(values.span(node), Some(name), message);
        }
    }
}

/// True for fields whose form is checked where they are read.
fn is_read_whole(field: Field) -> bool {
    matches!(
        field,
        Field::Image
            | Field::Hostname
            | Field::ContainerName
            | Field::Environment
            | Field::Command
            | Field::Entrypoint
            | Field::Profiles
            | Field::NetworkMode
    )
}

/// True for a list in short form, which is parsed entry by entry.
fn is_read_in_short(own: &Place<'_>) -> bool {
    let (values, node) = (&own.values, own.node());
    matches!(own.layer.field, Field::Ports | Field::Volumes)
        && values.tree().is_sequence(node)
        && values.tree().items(node).iter().all(|item| values.plain(*item) == Some(ScalarType::String))
}

/// One layer of a field.
struct Place<'m> {
    layer: &'m FieldLayer,
    values: InterpolatedFile,
}

impl<'m> Place<'m> {
    fn new(state: &mut ProjectLoader<'_, '_>, layer: &'m FieldLayer) -> Place<'m> {
        Place { layer, values: state.values(layer.at.file, layer.at.scope) }
    }

    /// The layers of `field` among `layers`.
    fn all(state: &mut ProjectLoader<'_, '_>, layers: &'m [FieldLayer], field: Field) -> Vec<Place<'m>> {
        let of_field = layers.iter().filter(|l| l.field == field && l.drops.is_none());
        of_field.map(|layer| Place::new(state, layer)).collect()
    }

    fn node(&self) -> NodeId {
        self.layer.at.node
    }

    /// True if there is a value at the path, which starts with the field's name.
    fn speaks_at(&self, path: &[&str]) -> bool {
        self.values.has(self.node(), path.get(1..).unwrap_or_default())
    }
}

/// What happens to a layer when it is merged with the others of its field.
enum Fate {
    /// It is overridden, or becomes strings with any content.
    Ignored,
    /// This part cannot be merged with an earlier layer.
    Clash(NodeId),
    /// Its form is checked.
    Counts,
}

fn fate(raw: &RawService, own: &Place<'_>, earlier: &[Place<'_>]) -> Fate {
    let (values, node, layer, field) = (&own.values, own.node(), own.layer, own.layer.field);
    let is_first = earlier.iter().all(|e| e.values.is_null(e.node()));
    let is_below = layers::has_own(raw, layer);
    let (is_list, is_mapping) = (values.tree().is_sequence(node), values.tree().is_mapping(node));
    // When merged with another layer, anything except a list becomes a list of strings or has no effect.
    let is_joined = layers::has_next(raw, layer) || !earlier.is_empty();
    // A list of names becomes a mapping with these names as its keys.
    let joins_keys = matches!(field, Field::DependsOn | Field::Networks) || field.name() == "models";
    if is_joined && (joins_texts(field) && !is_list || joins_keys && is_list) {
        return Fate::Ignored;
    }
    // Null keeps the earlier value, and is overridden by the value of the service that extends this one.
    if (!is_first || is_below) && values.is_null(node) && field.name() != "logging" {
        return Fate::Ignored;
    }
    // Anything except a list or a mapping is overridden by the value of the extending service.
    let is_text = || values.string(node).is_some();
    if is_below && !is_list && !is_mapping && (!is_converted(field) || is_text()) {
        return Fate::Ignored;
    }
    if let Some(node) = clash(raw, own, earlier) {
        return Fate::Clash(node);
    }
    // Compose ignores what is neither a string nor a mapping (`override/merge.go`, `mergeBuild`); a string
    // merged with a list becomes an entry of it.
    if !is_first && (field == Field::Build && !is_mapping && !is_text() || is_converted(field) && is_text()) {
        return Fate::Ignored;
    }
    Fate::Counts
}

/// The part of a layer that cannot be merged with an earlier one.
fn clash(raw: &RawService, own: &Place<'_>, earlier: &[Place<'_>]) -> Option<NodeId> {
    if is_converted(own.layer.field) && own.layer.field != Field::Build {
        return None;
    }
    earlier.iter().find_map(|other| {
        let later = if own.layer.is_base {
            layers::stays_short(raw, own.layer)
        } else {
            ComposeVariables::is_inside(&other.values.scope.variables, &own.values.scope.variables)
        };
        let as_written = (layers::stays_short(raw, other.layer), later);
        let path = &mut vec![own.layer.field.name().to_owned()];
        canonical::clash((&other.values, other.node()), (&own.values, own.node()), path, as_written)
    })
}

/// Logging options are not merged if the drivers differ (`override/merge.go`, `mergeLogging`).
fn of_one_driver<'m>(own: &Place<'m>, mut earlier: Vec<Place<'m>>) -> Vec<Place<'m>> {
    if own.layer.field.name() == "logging" {
        let driver = |place: &Place<'_>| {
            let entry = place.values.tree().get(place.node(), "driver")?;
            Some(place.values.deep(entry.value))
        };
        let mine = driver(own);
        earlier.retain(|place| mine.is_none() || driver(place).is_none_or(|d| Some(d) == mine));
    }
    earlier
}

/// One layer of a field, compared with the others.
struct Look<'p> {
    own: &'p Place<'p>,
    earlier: Vec<Place<'p>>,
    later: Vec<Place<'p>>,
    /// Other files may still be merged on top.
    is_draft: bool,
}

impl Look<'_> {
    fn field(&self) -> &'static str {
        self.own.layer.field.name()
    }

    /// True if a later layer has a value at the path or an entry that overrides `entry`.
    fn said_later(&self, path: &[&str], entry: Option<NodeId>) -> bool {
        self.is_draft
            || self.later.iter().any(|place| place.speaks_at(path))
            || entry.is_some_and(|entry| self.is_taken(entry))
    }

    fn is_taken(&self, entry: NodeId) -> bool {
        let Some(key) = canonical::key(&self.own.values, self.field(), entry) else { return false };
        self.later.iter().any(|Place { layer, values }| {
            // A single string counts as a list with one entry.
            let items = values.tree().listed(&layer.at.node);
            items.iter().any(|item| canonical::key(values, self.field(), *item).as_ref() == Some(&key))
        })
    }

    fn is_over(&self, path: &[&str]) -> bool {
        self.earlier.iter().any(|place| place.speaks_at(path))
    }

    /// True if the layer is merged, before Compose checks it, with another one that has a value at the path.
    fn said_elsewhere(&self, path: &[&str], key: &str) -> bool {
        let path: Vec<&str> = path.iter().copied().chain([key]).collect();
        let later = if self.own.layer.is_base { self.later.as_slice() } else { &[] };

        self.earlier.iter().chain(later).any(|place| {
            // A list of dependencies sets everything for each entry.
            let tree = place.values.tree();
            let is_listed =
                |name: &&str| tree.items(place.node()).iter().any(|i| tree.str(*i) == Some(*name));
            self.field() == "depends_on" && path.get(1).is_some_and(is_listed) || place.speaks_at(&path)
        })
    }

    /// A driver option that is not a string. The schema allows any value; the options become strings at the
    /// end.
    fn odd_option(&self) -> Option<NodeId> {
        if self.field() != "storage_opt" {
            return None;
        }
        let values = &self.own.values;
        let is_odd = |e: &&MappingEntry| match values.plain(e.value) {
            Some(plain) => matches!(plain, ScalarType::Bool | ScalarType::Float | ScalarType::Timestamp),
            None => values.tree().is_sequence(e.value) || values.tree().is_mapping(e.value),
        };
        let entries = values.tree().entries(self.own.node());
        let entry = entries.iter().find(is_odd)?;
        let path = [self.field(), values.tree().str(entry.key).unwrap_or("")];
        (!self.said_later(&path, None)).then_some(entry.value)
    }

    /// What is wrong with the layer. `skip`: entries that others override.
    fn fault(&self, is_long: bool, skip: Option<&HashSet<NodeId>>) -> Option<SchemaViolation> {
        let (values, field, node) = (&self.own.values, self.field(), self.own.node());
        // The schema sees the long form of these: a mapping without duplicates.
        if matches!(field, "depends_on" | "networks") && values.tree().is_sequence(node) && is_long {
            return canonical::fault(values, field, node, skip);
        }
        let said_elsewhere = |path: &[&str], key: &str| self.said_elsewhere(path, key);
        let said_later = |path: &[&str], entry| self.said_later(path, entry);
        let is_over = |path: &[&str]| self.is_over(path);
        schema::field(values, field, node, &said_elsewhere, &said_later, skip, &is_over).or_else(
            || match skip {
                Some(_) => canonical::fault(values, field, node, skip),
                None => canonical::odd(values, field, node, skip),
            },
        )
    }
}

/// Reports values that cannot be merged with an earlier value of the same `x-` key.
fn extensions(state: &mut ProjectLoader<'_, '_>, name: &str, raw: &RawService) {
    // The last layer with a value, by key.
    let mut before: HashMap<String, usize> = HashMap::default();
    for (at, layer) in raw.layers.iter().enumerate().filter(|(_, l)| l.field == Field::Extension) {
        let values = state.values(layer.at.file, layer.at.scope);
        if layer.is_null {
            continue;
        }
        let Some(key) = values.tree().str(layer.key) else { continue };
        let Some(previous) = before.insert(key.to_owned(), at) else { continue };
        let Some(other) = raw.layers.get(previous) else { continue };

        let earlier = state.values(other.at.file, other.at.scope);
        let fault = canonical::extension(key, (&earlier, other.at.node), (&values, layer.at.node));
        if !values.file.has_template
            && let Some((node, message)) = fault
        {
            state.problems.refuse(values.span(node), Some(name), message);
        }
    }
}

/// True for fields whose layers are merged as lists of strings (`override/merge.go`, `mergeToSequence` and
/// `mergeKeyValueSequence`).
fn joins_texts(field: Field) -> bool {
    match field {
        Field::EnvFile | Field::ExtraHosts | Field::Tmpfs => true,
        Field::Other(_) => matches!(
            field.name(),
            "annotations" | "dns" | "dns_opt" | "dns_search" | "label_file" | "labels" | "sysctls"
        ),
        _ => false,
    }
}

/// True for fields in which a list can be merged with a mapping (`override/merge.go`, `mergeSpecials`).
fn is_converted(field: Field) -> bool {
    match field {
        Field::DependsOn | Field::Networks | Field::Build => true,
        field => joins_texts(field) || field.name() == "models",
    }
}

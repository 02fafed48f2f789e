//! What the names of nodes say about each other: `host1/broker-1` and `host2/controller` are two nodes of one setup, while
//! `server-ssl` and `server-sasl` are two ways to set up one node.

use std::net::Ipv4Addr;

use super::node::Node;
use kraftlint_reading::by_name;
use kraftlint_reading::source::Sources;

/// A path, split into what the nodes of a setup share and what tells them apart.
#[derive(Debug, Default)]
pub struct NodeNameParts {
    /// The path without the words for nodes and their numbers.
    pub stem: String,
    /// The numbers, letters and IP addresses in the path that identify a node.
    identifiers: Vec<String>,
    /// The last role that the path names: `broker` or `controller`.
    role: Option<&'static str>,
}

impl NodeNameParts {
    /// Splits a path, one component at a time.
    pub fn of_path(path: &str) -> NodeNameParts {
        let mut parts = NodeNameParts::default();
        for component in path.split('/') {
            match component.parse::<Ipv4Addr>() {
                Ok(_) => parts.identifiers.push(component.to_owned()),
                Err(_) => parts.add_component(&component.to_ascii_lowercase()),
            }
            parts.stem.push('/');
        }
        parts
    }

    /// Splits the path of the file that defines `node`.
    pub fn of_file(node: &Node, sources: &Sources) -> NodeNameParts {
        NodeNameParts::of_path(sources.name(node.anchor.file))
    }

    fn add_component(&mut self, name: &str) {
        let mut follows_node_word = false;
        for word in name.split(['-', '_', '.', ':']) {
            let letters = word.trim_end_matches(|c: char| c.is_ascii_digit());
            let number = word.strip_prefix(letters).filter(|number| !number.is_empty());
            let prefix = by_name::strip_node_word(letters, number.is_some());
            if let Some(prefix) = prefix {
                // A word for a node, such as `eastkafka1`: `east` is shared, and `1` identifies the node.
                self.stem.push_str(prefix);
                self.identifiers.extend(number.map(str::to_owned));
                self.role = ["broker", "controller"].into_iter().find(|role| *role == letters).or(self.role);
            } else if follows_node_word && (letters.is_empty() || word.len() == 1) {
                // The `1` of `kafka-1`, or the `a` of `kafka-a`.
                self.identifiers.push(word.to_owned());
            } else if let Some(node_word) = word.strip_suffix(['a', 'b', 'c', 'd', 'e'])
                && by_name::strip_node_word(node_word, false) == Some("")
            {
                // The `a` of `kafkaA`. A later letter may be a plural, as in `brokers`.
                self.identifiers.extend(word.strip_prefix(node_word).map(str::to_owned));
            } else {
                self.stem.push_str(word);
            }
            follows_node_word = prefix.is_some() && number.is_none();
        }
    }

    /// Whether the path has a number, letter or address that identifies one of several nodes.
    pub fn is_numbered(&self) -> bool {
        !self.identifiers.is_empty()
    }

    /// Whether the two paths name different nodes of one setup.
    pub fn is_sibling_of(&self, other: &NodeNameParts) -> bool {
        let by_number = self.is_numbered() && other.is_numbered() && self.identifiers != other.identifiers;
        let by_role = self.role.zip(other.role).is_some_and(|(own, theirs)| own != theirs);
        self.stem == other.stem && (by_number || by_role)
    }
}

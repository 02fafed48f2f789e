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
    /// The numbers, letters and addresses of nodes in it.
    marks: Vec<String>,
    /// The last role that it names.
    role: Option<&'static str>,
}

impl NodeNameParts {
    /// Reads all parts of a path.
    pub fn of(path: &str) -> NodeNameParts {
        let mut naming = NodeNameParts::default();
        for part in path.split('/') {
            match part.parse::<Ipv4Addr>() {
                Ok(_) => naming.marks.push(part.to_owned()),
                Err(_) => naming.read(&part.to_ascii_lowercase()),
            }
            naming.stem.push('/');
        }
        naming
    }

    /// That of the file that defines the node.
    pub fn of_file(node: &Node, sources: &Sources) -> NodeNameParts {
        NodeNameParts::of(sources.name(node.anchor.file))
    }

    fn read(&mut self, name: &str) {
        let mut follows_node = false;
        for word in name.split(['-', '_', '.', ':']) {
            let letters = word.trim_end_matches(|c: char| c.is_ascii_digit());
            let number = word.strip_prefix(letters).filter(|number| !number.is_empty());
            let front = by_name::before_node(letters, number.is_some());
            if let Some(front) = front {
                self.stem.push_str(front);
                self.marks.extend(number.map(str::to_owned));
                self.role = ["broker", "controller"].into_iter().find(|role| *role == letters).or(self.role);
            } else if follows_node && (letters.is_empty() || word.len() == 1) {
                self.marks.push(word.to_owned());
            } else {
                self.stem.push_str(word);
            }
            follows_node = front.is_some() && number.is_none();
        }
    }

    /// Is it the name of one of several nodes?
    pub fn is_numbered(&self) -> bool {
        !self.marks.is_empty()
    }

    /// Are these the names of two nodes of one setup?
    pub fn is_sibling_of(&self, other: &NodeNameParts) -> bool {
        let by_number = self.is_numbered() && other.is_numbered() && self.marks != other.marks;
        let by_role = self.role.zip(other.role).is_some_and(|(own, theirs)| own != theirs);
        self.stem == other.stem && (by_number || by_role)
    }
}

//! Parsed `.properties` files, and what each one configures.

use std::sync::Arc;

use crate::clients::client::ClientKind;
use crate::table::NodeRef;
use kraftlint_reading::properties::Properties;
use kraftlint_reading::source::FileId;

/// A parsed property file.
#[derive(Debug)]
pub struct PropertyFile {
    pub file: FileId,
    pub properties: Arc<Properties>,
    pub kind: PropertyFileKind,
    /// The node that the file configures, if any.
    pub node: Option<NodeRef>,
    /// The index of the client that the file configures, if any.
    pub client: Option<usize>,
}

impl PropertyFile {
    /// The `server.properties` of a node.
    pub fn of_node(file: FileId, properties: Arc<Properties>, node: NodeRef) -> PropertyFile {
        PropertyFile { file, properties, kind: PropertyFileKind::Server, node: Some(node), client: None }
    }
}

/// What a property file configures.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PropertyFileKind {
    /// A broker or controller.
    Server,
    Client(ClientKind),
    /// A formatted log directory: the file is its `meta.properties`.
    Meta,
}

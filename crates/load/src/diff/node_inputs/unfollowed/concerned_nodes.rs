//! The type that the searches use to say which nodes a line concerns.

use std::sync::Arc;

use kraftlint_model::NodeRef;

/// The nodes that a line may affect. The list is shared, because many lines usually concern the same nodes.
pub(super) type ConcernedNodes = Arc<Vec<NodeRef>>;

//! Reads the scalars of a [`YamlTree`]: their text, style and type.

use super::node::{IndexRange, NodeId, NodeShape, ScalarStorage, YamlStyle};
use super::scalar_type::ScalarType;
use super::{YamlTree, decode};
use crate::source::Span;
use crate::text::Text;

impl YamlTree {
    /// Returns the decoded text of a scalar, following an alias.
    pub fn str(&self, id: NodeId) -> Option<&str> {
        match self.node(self.resolve(id)?).shape {
            NodeShape::Scalar { storage, text, .. } => Some(self.stored_str(storage, text)),
            _ => None,
        }
    }

    /// Returns the style of a scalar, following an alias.
    pub fn style(&self, id: NodeId) -> Option<YamlStyle> {
        match self.node(self.resolve(id)?).shape {
            NodeShape::Scalar { style, .. } => Some(style),
            _ => None,
        }
    }

    /// Returns the type that go-yaml gives to a scalar, following an alias. Quotes and tags apply: `'1'` is a
    /// string, and `!!int '1'` is an integer.
    #[inline]
    pub fn scalar_type(&self, id: NodeId) -> Option<ScalarType> {
        let id = self.resolve(id)?;
        let NodeShape::Scalar { untagged_type, .. } = self.node(id).shape else { return None };
        // Most files have no tags or anchors at all.
        let tag = if self.properties.is_empty() { None } else { self.tag(id).map(|(tag, _)| tag) };
        Some(match tag {
            None => untagged_type,
            Some("!!null") => ScalarType::Null,
            Some("!!bool") => ScalarType::Bool,
            Some("!!int") => ScalarType::Integer,
            Some("!!float") => ScalarType::Float,
            Some("!!timestamp") => ScalarType::Timestamp,
            Some("!!merge") => ScalarType::Merge,
            Some(_) => ScalarType::String,
        })
    }

    /// Returns the decoded text of a scalar, with the origin of every piece. For an alias, the spans point into
    /// the anchored scalar.
    pub fn text(&self, id: NodeId) -> Option<Text> {
        let id = self.resolve(id)?;
        let NodeShape::Scalar { style, block_indent, storage, text, .. } = self.node(id).shape else {
            return None;
        };
        let span = self.span(id);
        Some(match storage {
            ScalarStorage::Source => self.verbatim_text(span, style, text),
            ScalarStorage::Decoded => {
                decode::to_text(&self.source, span, style, block_indent, text.substring(&self.decoded))
            }
        })
    }

    /// Returns the text of the scalar at `span`, whose `content` needs no decoding.
    #[inline]
    fn verbatim_text(&self, span: Span, style: YamlStyle, content: IndexRange) -> Text {
        // Only an ASCII text can share the bytes of its file.
        if self.is_ascii || content.substring(&self.source).is_ascii() {
            let quote_length = u8::from(style != YamlStyle::Plain);
            return Text::shared(
                span,
                quote_length,
                self.source.substr(content.to_range()),
                style.encoding(),
            );
        }
        Text::literal_in(span, content.substring(&self.source), self.span_of(content), style.encoding())
    }

    /// Returns the decoded bytes of a scalar, without following an alias.
    pub(super) fn scalar_bytes(&self, id: NodeId) -> Option<&[u8]> {
        let NodeShape::Scalar { storage, text, .. } = self.node(id).shape else { return None };
        Some(text.slice(self.buffer(storage).as_bytes()))
    }

    /// Returns the decoded bytes of a mapping key, following an alias. Returns `None` if the key is not a scalar.
    #[inline]
    pub(super) fn key_bytes(&self, key: NodeId) -> Option<&[u8]> {
        self.scalar_bytes(self.resolve(key)?)
    }

    #[inline]
    pub(super) fn stored_str(&self, storage: ScalarStorage, text: IndexRange) -> &str {
        text.substring(self.buffer(storage))
    }

    /// Appends `text` to the buffer of decoded scalars, and returns its range there.
    pub(super) fn store_decoded(&mut self, text: &str) -> IndexRange {
        let start = self.decoded.len();
        self.decoded.push_str(text);
        IndexRange::new(start, self.decoded.len())
    }

    #[inline]
    fn buffer(&self, storage: ScalarStorage) -> &str {
        match storage {
            ScalarStorage::Source => &self.source,
            ScalarStorage::Decoded => &self.decoded,
        }
    }
}

//! The parsers, for the [`Content`] of a file as well as for its bytes.

use std::borrow::Cow;
use std::rc::Rc;
use std::sync::Arc;

use reading::dotenv::{self, Dotenv};
use reading::properties::{self, Properties};
use reading::source::{Content, FileId};

/// Parses a file in the usual format, given as its [`Content`] or its bytes.
pub fn parse(file: FileId, content: &(impl ToContent + ?Sized)) -> Dotenv {
    dotenv::parse(file, &content.to_content())
}

/// Parses a file in `format: raw`, given as its [`Content`] or its bytes.
pub fn parse_raw(file: FileId, content: &(impl ToContent + ?Sized)) -> Dotenv {
    dotenv::parse_raw(file, &content.to_content())
}

/// Parses a file, given as its [`Content`] or its bytes.
pub fn parse_file(file: FileId, content: &(impl ToContent + ?Sized)) -> Properties {
    properties::parse_file(file, &content.to_content())
}

/// A [`Content`], or bytes.
pub trait ToContent {
    /// The content.
    fn to_content(&self) -> Content;
}

impl ToContent for Content {
    fn to_content(&self) -> Content {
        self.clone()
    }
}

impl ToContent for [u8] {
    fn to_content(&self) -> Content {
        Content::from(self.to_vec())
    }
}

impl<const N: usize> ToContent for [u8; N] {
    fn to_content(&self) -> Content {
        self.as_slice().to_content()
    }
}

impl ToContent for Vec<u8> {
    fn to_content(&self) -> Content {
        self.as_slice().to_content()
    }
}

/// The compiler looks through pointers only for an argument of one fixed type.
macro_rules! look_through {
    ($($pointer:ty $(where T: $bound:path)?),*) => {$(
        impl<T: ToContent + ?Sized $(+ $bound)?> ToContent for $pointer {
            fn to_content(&self) -> Content {
                T::to_content(self)
            }
        }
    )*};
}

look_through!(&T, &mut T, Box<T>, Rc<T>, Arc<T>, Cow<'_, T> where T: ToOwned);

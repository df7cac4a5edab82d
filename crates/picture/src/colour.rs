//! The classes that paint a mark in its owner's colour. They outrank the mark's other classes.

use faultline_figure::ownership::Colour;

pub(crate) fn filled(class: &str, colour: Option<Colour>) -> String {
    painted(class, "fill", colour)
}

pub(crate) fn stroked(class: &str, colour: Option<Colour>) -> String {
    painted(class, "stroke", colour)
}

fn painted(class: &str, property: &str, colour: Option<Colour>) -> String {
    match colour {
        Some(Colour(index)) => format!("{class} {property}{index}"),
        None => class.to_owned(),
    }
}

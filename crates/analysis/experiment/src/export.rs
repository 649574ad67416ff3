//! The results of an experiment as a table and a picture for people, and as CSV and JSON for programs.

mod data;
mod svg;
mod table;

use recraft_sim::codec_of_choice;

use crate::{Chart, Design, Quantity, Results};

pub use table::{cells, heading};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    Table,
    Csv,
    Json,
    Svg,
}

codec_of_choice!(Format { 0 => Table, 1 => Csv, 2 => Json, 3 => Svg });

/// The table and the picture show one quantity. CSV and JSON have all quantities of all runs.
#[must_use]
pub fn write(design: &Design, results: &Results, quantity: Quantity, format: Format) -> String {
    match format {
        Format::Table => table::text(design, &Chart::of(design, results, quantity)),
        Format::Csv => data::csv(design, results),
        Format::Json => data::json(design, results),
        Format::Svg => svg::svg(design, &Chart::of(design, results, quantity)),
    }
}

//! Turns a block of a document into a live figure. It has a film if it can. Otherwise, it contains a picture for print, and for
//! browsers without scripts.

use std::collections::BTreeMap;

use recraft_film::{Attributes, Request, data_address, draw, english_library};
use recraft_i18n::xml::escape;
use recraft_scene::svg::svg;

use crate::{Passed, Style, experiment, fragment, moment_at};

const PICTURE: (f32, f32) = (720.0, 340.0);

/// The names and the contents of the files of films.
pub type Films = BTreeMap<String, String>;

/// The figure as HTML, with a film if it can have one. This adds the files to `films`. `address` is that of their folder.
///
/// # Errors
/// If an option has a wrong value, or if the figure has no film and cannot be written without one.
pub fn element_with_film(told: &Passed<'_>, address: &str, films: &mut Films) -> Result<String, String> {
    // Native programs have only the English texts.
    if told.options.attribute("lang").is_some_and(|language| language != "en") {
        return element(told);
    }
    let written = told.options.attributes.iter();
    let mut attributes: Attributes = written.map(|(name, value)| ((*name).into(), (*value).into())).collect();
    if !attributes.contains_key("scenario") {
        attributes.insert("code".into(), told.scenario.text.clone());
    }
    attributes.insert("title".into(), told.title().into());
    let figure = draw(&Request { attributes, address: address.into() }, &english_library());
    if let Some(warning) = figure.warnings.first() {
        return Err(warning.text.clone());
    }
    if figure.files.is_empty() {
        return element(told);
    }
    films.extend(figure.files);
    Ok(format!("<div>{}</div>\n", figure.html))
}

/// The figure as HTML, without a film. Its link contains the run and the moment, unless the block names a scenario of the library.
///
/// # Errors
/// If the run is too long for a link, or the cases of an experiment cannot share a chart.
pub fn element(told: &Passed<'_>) -> Result<String, String> {
    let at = told.at.unwrap_or_else(|| moment_at(&told.report, 0));
    let is_named = told.options.attribute("scenario").is_some();
    let attributes: String = told
        .options
        .attributes
        .iter()
        .filter(|(name, _)| *name != "title" && (is_named || *name != "at"))
        .map(|(name, value)| format!(" {name}=\"{}\"", escape(value)))
        .collect();
    let link = if is_named {
        String::new()
    } else {
        format!(" link=\"{}\"", escape(&fragment(&told.scenario.text, &told.report, at)?))
    };
    let title = escape(told.title());
    // The picture is in light colours, because it is also for print.
    let style = Style { size: PICTURE, theme: None, logs: told.options.shows_logs() };
    let stage = || svg(&told.scene(at, style));
    // The styles of a chart must not reach the book, so it is a picture of its own.
    let chart = |chart: String| format!("<img src=\"{}\" alt=\"{title}\">", data_address(&chart));
    let picture = experiment(&told.scenario)?.map_or_else(stage, chart);
    Ok(format!(
        "<div><recraft-lab{attributes} title=\"{title}\"{link}><figure>{picture}<figcaption>{title}</figcaption></figure></recraft-lab></div>\n",
    ))
}

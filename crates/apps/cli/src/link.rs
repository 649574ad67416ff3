//! Reads links to the lab, so that every command that takes a scenario also takes a link.

use std::path::Path;

use recraft_figure::moment_at;
use recraft_history::Moment;
use recraft_protocol::edition::Edition;
use recraft_scenario::{Report, write};
use recraft_share::scenario::{self, ScenarioLink};
use recraft_share::{LinkError, Shared, text};

use crate::library;

/// At most this many characters of a link are shown.
const SHOWN_MAX: usize = 60;

/// The text of a scenario that is not read yet.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Source {
    pub(crate) text: String,
    /// The edition that a link has recorded for the text.
    pub(crate) edition: Option<Edition>,
}

impl From<String> for Source {
    fn from(text: String) -> Self {
        Self { text, edition: None }
    }
}

/// How much of the run in a link is read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Extent {
    /// Up to the last command or the shared moment, whichever is later.
    Whole,
    /// For a picture, which shows the end of its run.
    ToMoment,
}

/// The scenario to which a link leads. `None` if this is not a link. People copy the whole address, or only the part
/// after `#` or `?`.
///
/// # Errors
/// Says why the link does not lead to a scenario.
pub(crate) fn scenario(link: &str, extent: Extent) -> Option<Result<Source, String>> {
    let (address, fragment) = parts(link);
    if let Some(code) = fragment.strip_prefix("r=") {
        return Some(run(code, extent).map(Source::from));
    }
    if let Some(link) =
        fragment.strip_prefix(scenario::BEGINS).filter(|link| library::text(Path::new(link)).is_none())
    {
        return Some(written(link));
    }
    for (begin, instead) in [
        ("log=", "it contains a log. Save the log in the lab, and read it with `recraft trace`"),
        ("work=", "it contains the work of a student. `recraft grade` reads it"),
    ] {
        if fragment.starts_with(begin) {
            return Some(Err(instead.into()));
        }
    }
    let is_name = |(key, _): &(&str, &str)| matches!(*key, "scenario" | "story" | "lesson");
    let query = address.split_once('?').map_or("", |(_, query)| query);
    let mut named = [query, fragment].into_iter().flat_map(|part| part.split('&'));
    match named.find_map(|pair| pair.split_once('=').filter(is_name)) {
        Some((_, name)) => {
            Some(library::text(Path::new(name)).map(|text| text.to_owned().into()).ok_or_else(|| {
                format!("there is no scenario or lesson called {name}. `recraft list` shows them")
            }))
        }
        None if address.contains("://") => {
            Some(Err("it does not contain a run. In the lab, press Share, and copy the whole link".into()))
        }
        None => None,
    }
}

/// The name of a scenario in results and errors: the file, or the beginning of a link.
pub(crate) fn shown(path: &Path) -> String {
    let name = path.display().to_string();
    match name.char_indices().nth(SHOWN_MAX) {
        Some((end, _)) if name.contains(['#', '?']) => format!("{}…", &name[..end]),
        _ => name,
    }
}

/// The moment that a link to this scenario shows, if the link names one.
pub(crate) fn moment(link: &Path, report: &Report) -> Option<Moment> {
    let (_, fragment) = parts(link.to_str()?);
    let ScenarioLink { at_us, given, .. } =
        ScenarioLink::read(fragment.strip_prefix(scenario::BEGINS)?).ok()?;
    let at = moment_at(report, at_us?);
    // Earlier commands have always been given.
    let earlier = report.run.commands.iter().filter(|timed| timed.at_us < at.at_us).count();
    Some(Moment { given: given.filter(|&given| given >= earlier).unwrap_or(at.given), ..at })
}

/// The moment that a link shows, if it contains a run.
pub(crate) fn moment_of_run(link: &Path) -> Option<Moment> {
    let (_, fragment) = parts(link.to_str()?);
    Some(shared(fragment.strip_prefix("r=")?).ok()?.at)
}

/// The address with its query, and the part after `#`. A link without an address can begin with either part.
fn parts(link: &str) -> (&str, &str) {
    let link = link.trim().trim_matches(['<', '>', '"', '\'']);
    match link.split_once('#') {
        Some(parts) => parts,
        None if link.contains(['?', '/']) => (link, ""),
        None => ("", link),
    }
}

fn unpacked(code: &str) -> Result<Vec<u8>, String> {
    text::read(code)
        .and_then(|(packing, packed)| text::unpack(packing, packed))
        .map_err(|bad| cannot_open(&bad))
}

fn cannot_open(bad: &LinkError) -> String {
    format!("this link cannot be opened. {bad}")
}

/// The text in a link.
fn written(link: &str) -> Result<Source, String> {
    let link = ScenarioLink::read(link).map_err(|bad| cannot_open(&bad))?;
    let text = String::from_utf8(unpacked(link.code)?).map_err(|_| "it is damaged")?;
    Ok(Source { text, edition: Some(link.edition) })
}

fn shared(code: &str) -> Result<Shared, String> {
    let library = recraft_share::library::read(include_str!("../../../../assets/library-runs.txt"));
    Shared::read(&unpacked(code)?, &library).map_err(|bad| cannot_open(&bad))
}

/// The run of a link as a scenario.
fn run(code: &str, extent: Extent) -> Result<String, String> {
    let shared = shared(code)?;
    if shared.compared.is_some() {
        eprintln!("recraft: This link compares two branches. The command line uses the one that was open.");
    }
    if shared.differs_in(&shared.restoring().finish()) {
        eprintln!(
            "recraft: This run is not the same as the one that was shared. Either the link is damaged, or the lab has changed since then. The commands are the same."
        );
    }
    let mut run = shared.run;
    if extent == Extent::ToMoment {
        run.commands.truncate(shared.at.given);
    }
    Ok(write(&run, run.last_command_us().max(shared.at.at_us)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scenario(link: &str) -> Option<Result<Source, String>> {
        super::scenario(link, Extent::Whole)
    }

    #[test]
    fn a_link_can_be_copied_in_several_forms() {
        let merge = library::text(Path::new("merge")).map(|text| Source::from(text.to_owned()));
        for link in [
            "https://lab.example/?scenario=merge",
            "https://lab.example/index.html?lang=de&story=merge#",
            "<https://lab.example/?scenario=merge>",
            "?scenario=merge",
            "scenario=merge",
            " https://lab.example/?scenario=merge\n",
        ] {
            assert_eq!(scenario(link).and_then(Result::ok), merge, "{link}");
        }
        assert!(scenario("https://lab.example/?lesson=02-leader-election").is_some_and(|read| read.is_ok()));
        let text = "recraft scenario 1\nnodes 3\nwait 1s\n";
        let code = text::write(recraft_share::Packing::Plain, text.as_bytes());
        for link in [
            format!("https://lab.example/#scenario={code}&us=300000&given=1"),
            format!("#scenario={code}&us=300000"),
            format!("scenario={code}&us=300000"),
        ] {
            assert_eq!(
                scenario(&link),
                Some(Ok(Source { text: text.into(), edition: Some(Edition::RECOVERY) }))
            );
            let report = recraft_scenario::play(&recraft_scenario::parse(text).unwrap());
            assert_eq!(moment(Path::new(&link), &report).map(|at| at.at_us), Some(300_000));
        }
    }

    #[test]
    fn results_show_only_the_beginning_of_a_long_link() {
        assert_eq!(
            shown(Path::new("https://lab.example/?scenario=merge")),
            "https://lab.example/?scenario=merge"
        );
        let long = format!("https://lab.example/#r={}", "A".repeat(500));
        assert!(shown(Path::new(&long)).ends_with("AAA…") && shown(Path::new(&long)).len() < 70);
    }

    #[test]
    fn other_names_are_not_links() {
        for name in ["merge", "my/run.scenario", "-", "notes#1.scenario", "C:\\runs\\r.scenario"] {
            assert_eq!(scenario(name), None, "{name}");
        }
    }

    #[test]
    fn a_link_without_a_scenario_says_what_to_do() {
        let why = |link| scenario(link).and_then(Result::err).unwrap_or_default();
        assert!(why("https://lab.example/").contains("press Share"));
        assert!(why("https://lab.example/#r=AQ").contains("Copy the whole link"), "{}", why("#r=AQ"));
        assert!(why("https://lab.example/#log=AQ").contains("recraft trace"));
        assert!(why("#scenario=AQ&edition=99").contains("edition 99"));
        assert!(why("#work=AQ").contains("recraft grade"));
        assert!(why("?scenario=merg").contains("recraft list"));
    }
}

//! `recraft render`: draws a scenario or a log, in the same way as the page.

mod log;

use std::path::PathBuf;

use clap::Args;
use recraft_figure::{Style, animation, captioned, evenly, moment, moment_or_end, picture, readable, strip};
use recraft_history::Moment;
use recraft_scenario::{Report, play_in_its_edition};
use recraft_scene::palette::Theme;
use recraft_scene::spacetime::{self, Diagram, DiagramSettings, Lives};

use crate::files::{complain, load_part, print};
use crate::link;
use crate::output::{FileKind, save};
use crate::verdict::Verdict;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The scenario, a link to the lab, or the log of a Raft cluster; - is the standard input (not for a log)
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// Draw this moment, such as 300ms or 1.5s (default: the end)
    #[arg(long, value_name = "TIME", value_parser = moment, conflicts_with_all = ["film", "captions", "animate"])]
    at: Option<u64>,
    /// Draw an animation that web pages and READMEs can show as a picture
    #[arg(long, conflicts_with_all = ["film", "captions", "space_time"])]
    animate: bool,
    /// Draw a film strip with this many moments
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(2..=60))]
    film: Option<u32>,
    /// Draw a film strip with the moment of each caption
    #[arg(long, conflicts_with = "film")]
    captions: bool,
    /// Start the animation or the film strip at this moment (default: the beginning)
    #[arg(long, value_name = "TIME", value_parser = moment)]
    from: Option<u64>,
    /// End the animation or the film strip at this moment (default: the end)
    #[arg(long, value_name = "TIME", value_parser = moment)]
    to: Option<u64>,
    /// How many pictures of a film strip are side by side
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=12))]
    columns: u32,
    /// The title of the picture (default: the title of the scenario)
    #[arg(long, value_name = "TEXT")]
    title: Option<String>,
    /// Draw a space-time diagram of all messages, up to the end or to the moment of --at
    #[arg(long, conflicts_with_all = ["film", "captions"])]
    space_time: bool,
    /// How much time --space-time shows (default: all of it)
    #[arg(long, value_name = "TIME", value_parser = moment, requires = "space_time")]
    span: Option<u64>,
    /// Where to write the picture (default: the standard output)
    #[arg(short, long, value_name = "FILE.svg")]
    output: Option<PathBuf>,
    /// The size of the stage in pixels
    #[arg(long, value_name = "WxH", default_value = "760x400", value_parser = size)]
    size: (u16, u16),
    /// Draw the logs as rows below each other (default: as the scenario says)
    #[arg(long, conflicts_with = "space_time")]
    logs: bool,
    /// Always use light colours (default: light or dark, as the reader prefers)
    #[arg(long, conflicts_with = "dark")]
    light: bool,
    /// Always use dark colours
    #[arg(long)]
    dark: bool,
}

fn size(text: &str) -> Result<(u16, u16), String> {
    let numbers = text.split_once('x').and_then(|(w, h)| Some((w.parse().ok()?, h.parse().ok()?)));
    let fits = |side: &u16| (100..=8_000).contains(side);
    numbers
        .filter(|(w, h)| fits(w) && fits(h))
        .ok_or("write a size such as 960x540. Each side can have 100 to 8000 pixels".into())
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let names_time = options.at.is_some() || options.to.is_some();
    let extent = if names_time { link::Extent::Whole } else { link::Extent::ToMoment };
    let scenario = match load_part(&options.file, extent) {
        Ok(scenario) => scenario,
        Err(bad) => {
            return match log::draw(options) {
                Some(drawn) => write(options, &drawn).map(|()| Verdict::Held),
                None => Ok(complain(&options.file, &bad)),
            };
        }
    };
    let report = play_in_its_edition(&scenario);
    let end_us = report.world.now_us();
    let linked = if options.at.is_none() { link::moment(&options.file, &report) } else { None };
    let at = linked.unwrap_or_else(|| moment_or_end(&report, options.at));
    let span = (options.from.unwrap_or(0), options.to.unwrap_or(end_us));
    if span.0 >= span.1 && (options.animate || options.film.is_some()) {
        let (start, end) = (readable(span.0), readable(span.1));
        return Err(format!("the start ({start}) must be before the end ({end})"));
    }
    let title = options.title.clone().or(scenario.title).unwrap_or_default();
    let draw_strip =
        |moments: &[u64]| strip(&report, moments, options.columns as usize, &title, style(options));
    let drawn = match options.film {
        Some(moments) => draw_strip(&evenly(span.0, span.1, moments)),
        None if options.captions => draw_strip(&captioned(&report, span.0, span.1)),
        None if options.animate => animation(&report, span, &title, style(options)),
        None if options.space_time => space_time(&report, options, at),
        None => picture(&report, at, &title, style(options)),
    };
    write(options, &drawn)?;
    Ok(Verdict::of_scenario(&options.file, &report))
}

fn write(options: &Options, drawn: &str) -> Result<(), String> {
    if let Some(path) = &options.output {
        return save(path, FileKind::Svg, &[&options.file], drawn);
    }
    print(drawn);
    Ok(())
}

fn style(options: &Options) -> Style {
    let theme = match (options.light, options.dark) {
        (true, _) => Some(Theme::Light),
        (_, true) => Some(Theme::Dark),
        _ => None,
    };
    let (width, height) = options.size;
    Style { size: (f32::from(width), f32::from(height)), theme, logs: options.logs }
}

/// The space-time diagram up to this moment.
fn space_time(report: &Report, options: &Options, at: Moment) -> String {
    let world = report.run.world_at(at);
    let at_us = at.at_us;
    let mut lives = Lives::default();
    lives.take(&world);
    let Style { size: (width, height), theme, .. } = style(options);
    // Leave a small space after the last moment, as on the page.
    let span_us = options.span.unwrap_or(at_us).max(1_000) as f64 / PRESENT;
    let look = DiagramSettings {
        width,
        height,
        theme: Theme::default(),
        from_us: at_us as f64 - PRESENT * span_us,
        span_us,
        selection: None,
        hover: None,
        cone: None,
        annotations: None,
    };
    spacetime::svg(&Diagram::of(&world, &lives, &look), theme)
}

/// The place of the last moment in a diagram, as a share of its width.
const PRESENT: f64 = 0.97;

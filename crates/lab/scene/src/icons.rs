//! The icons in the signs of moves, for the page and for films. Each is an SVG path on a grid of 16 units.

use recraft_lesson::Verb;

pub const POWER: &str = "M8 2v5.6M4.8 4.2a5.1 5.1 0 1 0 6.4 0";
pub const REDO: &str = "M10.4 3l2.8 2.8-2.8 2.8M13 5.8H6.8a3.7 3.7 0 0 0 0 7.4H10";
pub const PAUSE: &str = "M4 3h2.6v10H4zM9.4 3H12v10H9.4z";
pub const PLAY: &str = "M4.5 2.8v10.4l8.7-5.2z";
pub const TIMER: &str = "M8 4a5 5 0 1 0 0 10A5 5 0 0 0 8 4zM8 9l2-2.1M6.2 1.6h3.6";
pub const SCISSORS: &str = "M5.9 9.9 13 2.8M10.1 9.9 3 2.8M4.6 9.4a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM11.4 9.4a2 2 0 1 0 0 4 2 2 0 0 0 0-4z";
pub const LINK: &str = "M6.6 4.8H5.2a3.2 3.2 0 0 0 0 6.4h1.4M9.4 4.8h1.4a3.2 3.2 0 0 1 0 6.4H9.4M5.6 8h4.8";
pub const PLUS: &str = "M8 3.2v9.6M3.2 8h9.6";
pub const MINUS: &str = "M3.2 8h9.6";
pub const ARROW: &str = "M2.8 8h10.4M9 3.8 13.2 8 9 12.2";
pub const CLOSE: &str = "M4 4l8 8M12 4l-8 8";

#[must_use]
pub const fn of_verb(verb: Verb) -> &'static str {
    match verb {
        Verb::Crash | Verb::SwitchRule => POWER,
        Verb::Restart => REDO,
        Verb::Pause => PAUSE,
        Verb::Resume => PLAY,
        Verb::EndTimer => TIMER,
        Verb::CutOff => SCISSORS,
        Verb::Reconnect | Verb::Heal => LINK,
        Verb::Add => PLUS,
        Verb::Remove => MINUS,
        Verb::Send | Verb::Other => ARROW,
        Verb::Drop => CLOSE,
    }
}

/// All other icons are only lines.
#[must_use]
pub fn is_filled(icon: &str) -> bool {
    icon == PLAY || icon == PAUSE
}

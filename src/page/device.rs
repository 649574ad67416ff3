//! The preferences of the user and the device, and the width of the page.

use recraft_scene::palette;
use recraft_session::link::Theme;
use yew::Callback;

use crate::browser::{self, Listener, Media, on_print};
use crate::keep;
use crate::msg::Msg;

pub struct Device {
    /// The chosen theme. `None` follows the system.
    pub theme: Option<Theme>,
    /// Whether the page is being printed. Then it uses light colours.
    pub prints: bool,
    dark: Media,
    contrast: Media,
    still: Media,
    narrow: Media,
    touch: Media,
    _printing: Option<[Listener; 2]>,
}

impl Device {
    pub fn new(on: &Callback<Msg>) -> Self {
        let print = on.clone();
        let listen = |query: &str| {
            let on = on.clone();
            Media::new(query, move || on.emit(Msg::Resized))
        };
        Self {
            theme: None,
            prints: false,
            dark: listen("(prefers-color-scheme: dark)"),
            contrast: listen("(prefers-contrast: more), (forced-colors: active)"),
            still: listen("(prefers-reduced-motion: reduce)"),
            narrow: listen("(max-width: 899px)"),
            touch: listen("(pointer: coarse)"),
            _printing: on_print(move |prints| print.emit(Msg::Print(prints))),
        }
    }

    /// Whether keys of one character do something. Screen readers and speech control use the same keys.
    pub fn uses_characters() -> bool {
        keep::CHARACTER_KEYS_OFF.get().is_none()
    }

    pub fn use_characters(does: bool) {
        keep::CHARACTER_KEYS_OFF.set(if does { None } else { Some("true") });
    }

    /// The theme that the reader has chosen earlier.
    pub fn remembered_theme() -> Option<Theme> {
        keep::THEME.get().as_deref().and_then(Theme::named)
    }

    /// Shows a theme, and stores it for the next visit.
    pub fn choose_theme(&mut self, theme: Option<Theme>) {
        self.show_theme(theme);
        keep::THEME.set(theme.map(Theme::name));
    }

    /// Shows a theme without storing it.
    pub fn show_theme(&mut self, theme: Option<Theme>) {
        self.theme = theme;
        browser::set_theme(theme.map(Theme::name));
    }

    pub fn is_dark(&self) -> bool {
        self.dark.matches()
    }

    /// Whether the user prefers pictures without motion.
    pub fn is_still(&self) -> bool {
        self.still.matches()
    }

    pub fn has_touch(&self) -> bool {
        self.touch.matches()
    }

    /// Whether the window has no room for a column beside the stage.
    pub fn is_narrow(&self) -> bool {
        self.narrow.matches()
    }

    pub fn palette(&self) -> palette::Theme {
        if self.prints {
            return palette::Theme::Light;
        }
        let dark = match self.theme {
            Some(Theme::Light) => false,
            Some(Theme::Dark) => true,
            Some(Theme::Contrast) | None => self.is_dark(),
        };
        palette::Theme::of(dark, self.theme == Some(Theme::Contrast) || self.contrast.matches())
    }
}

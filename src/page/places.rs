//! Which parts of the page are open, and where the keyboard focus goes.

use recraft_scene::lanes::Detail;
use yew::AttrValue;

use crate::browser;
use crate::keep;
use crate::msg::{Dialog, PresenterPanel, Tab};
use crate::ui::dialog::CLOSE;

/// The height of the panel below the stage, before the user changes it.
pub const DOCK_PX: f64 = 260.0;
/// How the storage says how far the lanes are unfolded.
const LANES: [(Detail, &str); 3] =
    [(Detail::Steps, "steps"), (Detail::Clusters, "clusters"), (Detail::Nodes, "lanes")];

#[derive(Default)]
pub struct Places {
    pub tab: Tab,
    /// Whether the tabs are hidden.
    pub collapsed: bool,
    /// Whether all panels are shown, or only the most important parts of the page.
    pub panels: bool,
    /// Whether a story is on the stage. The reader chooses the panels for stories separately, so a story begins without them.
    is_in_story: bool,
    /// What `panels` will be when a story begins, or when it ends.
    other_panels: bool,
    /// Whether the panel with more things to try is open.
    pub more: bool,
    /// Whether a card is open. It takes room from the stage and the lanes, so it does not open while a pointer is down.
    pub has_card: bool,
    /// How far the lanes are unfolded. With `None`, they open at the first fault.
    pub lanes: Option<Detail>,
    /// The height of the panel below the stage, in CSS pixels, if the user has changed it.
    pub dock_px: Option<f64>,
    /// Whether the presentation view is open.
    pub presenting: bool,
    pub presenter_panel: Option<PresenterPanel>,
    pub dialog: Option<Dialog>,
    /// Whether the reader wants the board. `None` leaves this to the lesson or scenario.
    pub logs: Option<bool>,
    /// The id of the element that gets the keyboard focus after the next rendering.
    focus_next: Option<AttrValue>,
    /// The id of the element that had the keyboard focus before a dialog was opened.
    came_from: Option<String>,
    /// What has happened since the page last asked. A dialog that was replaced before that needs no event: nobody saw it.
    event: Option<DialogEvent>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DialogEvent {
    /// It may have taken the place of another dialog.
    Opened(Dialog),
    Closed,
}

impl Places {
    /// What a link asks for, or else the stored choice.
    pub fn new(panels: Option<bool>, presenting: bool) -> Self {
        let is_asked_for = panels == Some(true) && !browser::is_embedded();
        let panels = if browser::is_embedded() {
            // An embedded lab has no panels, and must not change the reader's choice for the whole page.
            false
        } else {
            panels.unwrap_or_else(|| keep::PANELS.get().is_some_and(|kept| kept == "on"))
        };
        Self { collapsed: !panels, panels, other_panels: is_asked_for, presenting, ..Self::default() }
    }

    /// Shows all panels, or only the most important parts of the page.
    pub fn show_panels(&mut self, panels: bool) {
        (self.panels, self.collapsed) = (panels, !panels);
        self.more = false;
        if !self.is_in_story {
            keep::PANELS.set(Some(if panels { "on" } else { "off" }));
        }
    }

    /// Puts the panels away when a story begins, and brings them back when it ends.
    pub fn follow_story(&mut self, is_in_story: bool) {
        if self.is_in_story == is_in_story {
            return;
        }
        self.is_in_story = is_in_story;
        if is_in_story {
            self.close_lineage();
        }
        std::mem::swap(&mut self.panels, &mut self.other_panels);
        if self.panels != self.other_panels || !self.panels {
            self.collapsed = !self.panels;
        }
        self.more = false;
    }

    /// The words that say what is open. [`Self::open_as_stored`] reads them after a reload.
    pub fn stored(&self) -> String {
        let flags = [
            (self.panels, "panels"),
            (self.collapsed, "collapsed"),
            (self.presenting, "presenting"),
            (self.is_in_story, "story"),
            (self.other_panels, "other-panels"),
        ];
        let lanes = LANES.map(|(detail, word)| (self.lanes == Some(detail), word));
        let words = flags.into_iter().chain(lanes).filter(|(is_so, _)| *is_so).map(|(_, word)| word);
        std::iter::once(self.tab.id()).chain(words).collect::<Vec<_>>().join(" ")
    }

    pub fn open_as_stored(&mut self, words: &str) {
        let has = |word| words.split(' ').any(|own| own == word);
        self.tab = Tab::IN_DOCK.iter().copied().find(|tab| has(tab.id())).unwrap_or_default();
        self.panels = has("panels");
        self.collapsed = has("collapsed");
        self.presenting = has("presenting");
        self.is_in_story = has("story");
        self.other_panels = has("other-panels");
        self.lanes = LANES.into_iter().find(|(_, word)| has(word)).map(|(detail, _)| detail);
        if has(Tab::Lineage.id()) && !self.collapsed {
            self.show(Tab::Lineage);
        }
    }

    /// Gives the panel below the stage this height.
    pub const fn resize_dock(&mut self, px: f64) {
        self.dock_px = Some(px.clamp(120.0, 640.0));
    }

    pub fn show(&mut self, tab: Tab) {
        if tab == Tab::Lineage {
            self.show_lanes(Detail::Clusters);
        } else {
            (self.tab, self.collapsed) = (tab, false);
        }
    }

    /// Open lanes take the room of the views.
    pub fn show_lanes(&mut self, detail: Detail) {
        self.lanes = Some(detail);
        if detail != Detail::Steps {
            self.collapsed = true;
        }
    }

    /// The view that is open, as a link has it.
    pub fn open_view(&self) -> Option<Tab> {
        if !self.collapsed {
            return Some(self.tab);
        }
        if self.lanes == Some(Detail::Clusters) { Some(Tab::Lineage) } else { None }
    }

    /// Closes the lineage, which belongs to one caption or one run.
    pub fn close_lineage(&mut self) {
        self.lanes.take_if(|detail| *detail == Detail::Clusters);
    }

    /// Opens a dialog, or closes the open one. The keyboard focus moves into the dialog, and back after it is
    /// closed.
    pub fn open(&mut self, dialog: Option<Dialog>) {
        if self.dialog == dialog {
            return;
        }
        if dialog.is_some() && self.dialog.is_none() {
            self.came_from = browser::focused_id();
        }
        self.dialog = dialog;
        self.event = Some(dialog.map_or(DialogEvent::Closed, DialogEvent::Opened));
        self.focus_next = match dialog {
            // The search field takes the focus itself.
            Some(Dialog::Search) => None,
            Some(_) => Some(CLOSE.into()),
            None => {
                let before = self.came_from.take().filter(|id| !id.is_empty());
                Some(before.map_or_else(|| "menu-button".into(), AttrValue::from))
            }
        };
    }

    pub const fn take_event(&mut self) -> Option<DialogEvent> {
        self.event.take()
    }

    /// Moves the keyboard focus to the element with this id after the next rendering.
    pub fn focus(&mut self, id: impl Into<AttrValue>) {
        self.focus_next = Some(id.into());
    }

    /// Call this after a rendering. An element that is still missing can come with the rest of it.
    pub fn move_focus(&mut self, rendering: Rendering) {
        self.focus_next.take_if(|id| browser::focus(id) || rendering == Rendering::Complete);
    }
}

/// How far Yew has come. On a slow machine, it pauses between the page and the parts of the page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Rendering {
    Begun,
    Complete,
}

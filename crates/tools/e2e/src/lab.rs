//! Steps that many tests need: selecting an item, waiting for a leader, and finding a message.

use xtask::failure::Outcome;

use crate::element::Element;
use crate::key;
use crate::page::Page;

impl Page {
    /// Opens the entry of Search that has this English title. Unlike the tabs, Search is on every screen.
    pub fn open_tool(&self, title: &str) -> Outcome {
        let prefix = if self.all(".curtain.page")?.is_empty() { "" } else { "page-" };
        let search = self.find(&format!("#{prefix}search-button"))?;
        if search.is_shown()? {
            search.click()?;
        } else {
            self.find("#help-button")?.click()?;
            self.find("#help-search")?.click()?;
        }
        self.find("#search-field")?.type_text(title)?;
        self.find(".search .entry[aria-selected=true]")?;
        self.press(key::ENTER)
    }

    /// Opens Teach by its tab, or from Help if the header has no room for it.
    pub fn open_teach(&self) -> Outcome {
        let tab = self.find("#teach-button")?;
        if tab.is_shown()? {
            tab.click()?;
        } else {
            self.find("#help-button")?.click()?;
            self.find("#help-teach")?.click()?;
        }
        self.find("#teachers-link").map(drop)
    }

    /// Opens Share with all its sections.
    pub fn open_share(&self) -> Outcome {
        self.open_tool("Share this run")?;
        for section in ["share-picture", "share-video", "share-class", "share-files"] {
            self.unfold(section)?;
        }
        if self.all("#share-students")?.is_empty() { Ok(()) } else { self.unfold("share-students") }
    }

    /// Opens a view of the run by its name in captions, or `nodes`, `state`, `settings`, or a section of the side column, such as
    /// `mistakes`. It clicks as a user does, and is the only step that knows the way.
    pub fn show(&self, name: &str) -> Outcome {
        let (tab, section) = match name {
            "nodes" | "space-time" | "charts" => return self.show_in_timeline(name),
            "lineage" => return self.show_lineage(),
            "state" | "events" | "rules" | "settings" => (name, None),
            "flights" | "quorums" | "data" | "legend" => ("state", Some(name)),
            "checks" => ("rules", Some(name)),
            "explore" => ("rules", Some("search")),
            _ => ("settings", Some(name)),
        };
        self.show_tabs()?;
        self.find(&format!("#tab-{tab}"))?.click()?;
        self.find(&format!("#panel[aria-labelledby='tab-{tab}'], #panel[role=group]"))?;
        let Some(section) = section else { return Ok(()) };
        if tab == "state" && self.all(&format!("#section-{section}"))?.is_empty() {
            // The card of a selected item is in the place of This run.
            self.press(key::ESCAPE)?;
        }
        if section == "search" && self.all("#section-search")?.is_empty() {
            self.unfold("section-checks")?;
        }
        self.unfold(&format!("section-{section}"))
    }

    /// Opens the editor for the function of this line of Raft, such as `one-vote`.
    pub fn edit_line(&self, line: &str) -> Outcome<Element<'_>> {
        self.show("rules")?;
        let text = self.find(&format!("#line-{line}-text"))?;
        if self.all(&format!("#code-{line}"))?.is_empty() {
            text.click()?;
        }
        self.find(&format!("#code-{line}"))?.click()?;
        self.find("#rule-code")
    }

    fn show_tabs(&self) -> Outcome {
        if !self.all("#tab-state")?.is_empty() {
            return Ok(());
        }
        self.find("#details")?.click()?;
        self.find("#tab-state").map(drop)
    }

    fn show_in_timeline(&self, name: &str) -> Outcome {
        if self.script("return innerWidth < 900 && !!document.querySelector('#side');")? {
            self.show_tabs()?;
            self.find("#column-close")?.click()?;
        }
        if self.all(".timeline.open")?.is_empty() {
            self.find("#lanes-toggle")?.click()?;
        }
        let level = if name == "space-time" { "messages" } else { name };
        self.find(&format!("#level-{level}"))?.click()?;
        self.find(&format!("#level-{level}[aria-pressed=true]")).map(drop)
    }

    /// Only Search, captions and links lead to it.
    fn show_lineage(&self) -> Outcome {
        self.open_tool("Lineage")?;
        self.find(".run-lanes.open").map(drop)
    }

    /// Waits until the list of events has this text, and then returns to the tab that was open.
    pub fn wait_for_event(&self, text: &str) -> Outcome {
        let before = self
            .all("#side [role=tab][aria-selected=true]")?
            .first()
            .map(|tab| tab.attribute("id"))
            .transpose()?;
        self.show("events")?;
        self.wait_until(&format!("the event “{text}”"), || {
            Ok(self.find(".events")?.text()?.contains(text))
        })?;
        self.find(&format!("#{}", before.flatten().as_deref().unwrap_or("tab-state")))?.click()
    }

    /// Opens the map at the chapter of a stop or a task, and returns its button.
    pub fn find_on_map(&self, name: &str) -> Outcome<Element<'_>> {
        self.find("#lessons-button")?.click()?;
        self.find(".chapters")?;
        let path: String =
            self.script(&format!("return document.getElementById('lesson-{name}').closest('.path').id;"))?;
        self.find(&format!("[aria-controls='{path}']"))?.click()?;
        let folded = self.all(&format!(".path-revision:not([open]):has(#lesson-{name}) > summary"))?;
        if let Some(revision) = folded.first() {
            revision.click()?;
        }
        self.find(&format!(".path:not([hidden]) #lesson-{name}"))
    }

    /// Selects a node, a cluster, a client or a message in the outline with the keyboard, and waits for its
    /// card.
    pub fn select(&self, name: &str) -> Outcome {
        self.find(&format!("#outline-{name}"))?.focus()?;
        self.press(key::ENTER)?;
        self.find(&format!(".card[data-inspecting='{name}'], .card[data-message='{name}']")).map(drop)
    }

    /// Opens a section of the card, unless it is already open. `id` is the id of its title.
    pub fn unfold(&self, id: &str) -> Outcome {
        let title = self.find(&format!("#{id}"))?;
        if self.all(&format!("[open] > #{id}"))?.is_empty() {
            title.click()?;
        }
        self.find(&format!("[open] > #{id}")).map(drop)
    }

    /// Waits until a cluster has a leader, and returns its name.
    pub fn leader(&self, cluster: &str) -> Outcome<String> {
        self.wait_for(&format!("a leader of {cluster}"), || {
            let sections = self.all(&format!("#outline section[data-cluster='{cluster}']"))?;
            let Some(section) = sections.first() else { return Ok(None) };
            Ok(section.attribute("data-leader")?.filter(|leader| !leader.is_empty()))
        })
    }

    /// Clicks a button of the selected message on the stage. These buttons move with the picture, which makes room when the note
    /// about held messages comes or goes.
    pub fn click_beside_message(&self, button: &str) -> Outcome {
        let button = self.find(button)?;
        self.wait_for_rest()?;
        button.click()
    }

    /// Steps until a message is in flight that is not in the list `but`. Returns its name.
    pub fn message_on_its_way(&self, but: &[&str]) -> Outcome<String> {
        self.wait_for("a message on its way", || {
            let found: Option<String> = self.script(&format!(
                "return [...document.querySelectorAll('#outline [data-message]')].map((it) => it.dataset.message)
                    .find((name) => !{but:?}.includes(name)) ?? null;"
            ))?;
            if found.is_none() {
                self.press(".")?;
                self.wait_for_rest()?;
            }
            Ok(found)
        })
    }
}

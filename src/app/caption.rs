//! The card below the picture: the caption of a lesson, a task, or the turn of a reader who is a node.

use recraft_session::input::{Destination, InputContext, main_button};
use recraft_session::{LessonCard, TaskCard};
use yew::prelude::*;

use super::App;
use crate::features::lessons::card::{self, Around};
use crate::features::lessons::{course, map, onward, room};
use crate::features::stage::view::tools;
use crate::features::{practice, tasks, you};
use crate::ui::caption::Addition;
use crate::ui::element::{Element, fragment, p};
use crate::ui::names::Names;
use crate::ui::rows::Room;

impl App {
    /// The card, if there is one.
    pub fn caption(&self) -> Option<Element> {
        let heading = if self.page.has_caption_below() { Html::default() } else { self.heading()? };
        let context = self.input_context();
        let card = match (&self.panels.task, &self.panels.you, &self.panels.lesson) {
            (Some(card), ..) => self.task(card, heading, &context),
            (None, Some(card), level) => {
                let steps = level.as_ref().map_or_default(|level| self.steps(level));
                you::card::card(
                    card,
                    level.as_ref(),
                    heading,
                    steps,
                    &main_button(&context),
                    &self.hands,
                    &self.page,
                )
            }
            (None, None, Some(card)) => self.lesson(card, heading, &context),
            (None, None, None) => return None,
        };
        Some(card.child(self.page.has_caption_below().then(|| tools(&self.stage, &self.page))))
    }

    fn names(&self) -> Names<'_> {
        Names { session: &self.page.session, theme: self.page.device.palette(), on: &self.page.on }
    }

    fn steps(&self, card: &LessonCard) -> Vec<Room> {
        let is_bare = self.page.embedded.as_ref().is_some_and(|options| options.bare);
        let has_links = !is_bare && !self.course.follows_path(self.page.activity());
        room::steps(card, has_links, self.page.session.names())
    }

    fn task(&self, card: &TaskCard, heading: Html, context: &InputContext) -> Element {
        let around = tasks::card::Around {
            activity: self.page.activity(),
            presses: self.panels.your_move.as_ref(),
            leads_on: context.after.is_some(),
            names: self.names(),
        };
        tasks::card::task(card, heading, &around)
    }

    pub fn heading(&self) -> Option<Html> {
        let on = &self.page.on;
        let heading = match &self.panels.lesson {
            _ if self.panels.task.is_some() => {
                tasks::card::heading(&self.page.session.title(), self.page.activity(), on)
            }
            Some(card) if !self.page.session.has_chosen_node() => card::heading(card, &self.page),
            _ => you::card::heading(self.page.session.you()?, self.page.session.names()),
        };
        Some(heading.draw(self.page.places.presenting, on))
    }

    fn lesson(&self, card: &LessonCard, heading: Html, context: &InputContext) -> Element {
        let page = &self.page;
        let activity = page.activity();
        let names = self.names();
        let steps = self.steps(card);
        let around = Around {
            is_figure: self.page.embedded.as_ref().is_some_and(|options| options.bare),
            activity,
            state: context.state,
            forward: &main_button(context),
            offers_own_run: page.activities.own_run().is_some() && course::stop_of(activity).is_none(),
            hands_in: self.course.may_be_set_work(activity),
            way_back: page.activities.came_from(),
            hands: page.places.presenting.then_some(&self.hands),
            now: &self.panels.now.what,
            your_move: self.panels.your_move.as_ref(),
            steps: &steps,
            names,
        };
        let links = self.course.links(card, &self.page);
        let task = onward::task_after(card, &self.page);
        card::lesson(
            card,
            heading,
            context.after.as_ref().unwrap_or(&Destination::Map),
            &links,
            self.addition(card, names),
            task,
            around,
        )
    }

    fn addition(&self, card: &LessonCard, names: Names<'_>) -> Addition {
        // A lecture has no score, and its bar leads on.
        if self.is_lecturing() {
            return Addition::default();
        }
        let activity = self.page.activity();
        let mut addition = you::level::below(&self.you, card, names.on)
            .or_else(|| practice::view::below(&self.practice, card, &self.page))
            .unwrap_or_default();
        if let Some(note) = self.note_about_points(card) {
            addition.text =
                fragment().child(p("aside").id("not-counted").child(note)).child(addition.text).into();
        }
        addition.buttons =
            fragment().child(addition.buttons).child(self.course.rule_button(card, &self.page)).into();
        // Practice has no end, so each answer offers the way back to the path.
        if self.practice.is_of_chapter(activity) && !card.asks() {
            let onward =
                map::continue_button(&self.course, self.hand_in.works(), &self.page).id("leave-practice");
            addition.buttons = fragment().child(addition.buttons).child(onward).into();
        }
        addition
    }
}

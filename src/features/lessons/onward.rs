//! Where a caption leads: its links, the task of its lesson, and the next stop.

use std::rc::Rc;

use recraft_explain::words::rulebook::short_name;
use recraft_i18n::t;
use recraft_lesson::{Link, Part};
use recraft_rules::book::Line;
use recraft_scenario::library::Entry;
use recraft_scenario::rulebook::LineRun;
use recraft_session::{Action, LessonCard, TaskStep};

use super::Course;
use super::card::NowYou;
use super::course::{self, chapter_of, stop_after, stop_of};
use crate::activity::Activity;
use crate::features::practice;
use crate::msg::{Chapter, LessonsMsg, Msg, Tab};
use crate::page::Page;
use crate::page::library::{Library, scenario};
use crate::ui::element::{Element, button};
use crate::ui::press::press;

impl Course {
    /// The lessons, scenarios and views to which the shown caption links, with their titles.
    pub fn links(&self, card: &LessonCard, page: &Page) -> Vec<(Link, String)> {
        let library = &page.library;
        if !card.asks()
            && !card.left
            && let Some(lesson) = practice::lesson_for(page)
        {
            let link = Link::Lesson(lesson.to_owned());
            return vec![(link.clone(), title_of(&link, library))];
        }
        if self.follows_path(page.activity()) || (card.is_over() && self.next(page).is_some()) {
            // The path and the end of a stop have one way on.
            return Vec::new();
        }
        card.links().into_iter().map(|link| (link.clone(), title_of(link, library))).collect()
    }

    /// The button to the line of the rulebook that the shown caption of a chapter links to. It is the only link on the path.
    pub fn rule_button(&self, card: &LessonCard, page: &Page) -> Option<Element> {
        if !self.follows_path(page.activity()) {
            return None;
        }
        let line = card.links().into_iter().find_map(linked_line)?;
        let opens = press(&page.on, Msg::Lessons(LessonsMsg::SeeRule(line)));
        Some(
            button("button")
                .id("see-rule")
                .on_click(opens)
                .child(t!("Switch off: {rule}", rule = short_name(line))),
        )
    }

    /// Whether the reader follows the path, or a story that it had in earlier versions.
    /// Then the page leaves out what leads away from it.
    pub fn follows_path(&self, activity: &Activity) -> bool {
        let Some(stop) = stop_of(activity) else { return false };
        let was_on_path = chapter_of(stop).and_then(course::earlier_story) == Some(stop);
        !self.is_assigned && (course::is_on_path(stop) || was_on_path)
    }

    /// What follows the stop or the task on the stage.
    pub fn next(&self, page: &Page) -> Option<Rc<Entry>> {
        let activity = page.activity();
        let stop = stop_of(activity)?;
        if !self.is_assigned {
            // A task can also follow an earlier lesson than its own. The lessons between them must not be skipped.
            let has_offered = |latest: &&str| {
                course::offered_task(latest).is_some_and(|task| activity.name_in_course() == Some(task))
            };
            let stop = self.latest.filter(has_offered).unwrap_or(stop);
            return course::entry(stop_after(stop)?, &page.library);
        }
        let next = page.library.lessons().iter().skip_while(|lesson| lesson.name() != stop).nth(1);
        next.filter(|lesson| lesson.part() != Some(Part::Tasks)).cloned()
    }

    /// Whether a teacher can have asked for the activity. A reader who has chosen a stop alone needs no way to hand it in.
    pub fn may_be_set_work(&self, activity: &Activity) -> bool {
        match activity.name_in_course() {
            Some(name) => self.is_assigned || self.set_work.as_deref() == Some(name),
            None => stop_of(activity).is_none(),
        }
    }

    /// The chapter whose ending takes the place of this card.
    pub(super) fn ended_chapter(&self, card: &LessonCard, activity: &Activity) -> Option<Chapter> {
        if !card.is_over() || !self.follows_path(activity) {
            return None;
        }
        let stop = stop_of(activity)?;
        if course::is_on_path(stop) { chapter_of(stop) } else { None }
    }
}

/// The line of the rulebook to whose run this link leads.
pub(super) fn linked_line(link: &Link) -> Option<Line> {
    let Link::Scenario(name) = link else { return None };
    Some(LineRun::named(name)?.line)
}

/// The task that belongs to the lesson on the stage.
pub fn task_after(card: &LessonCard, page: &Page) -> Option<NowYou> {
    if let Some(text) = &card.task {
        return Some(NowYou { text: text.to_string(), begin: Msg::Act(Action::Task(TaskStep::Begin)) });
    }
    let name = course::offered_task(page.activity().name_in_course()?)?;
    let text = page.library.lesson(name)?.scenario().task.as_ref()?.text.clone();
    Some(NowYou { text, begin: Msg::Lessons(LessonsMsg::Begin(name.into())) })
}

fn title_of(link: &Link, library: &Library) -> String {
    match link {
        Link::Lesson(name) => match library.lesson(name) {
            Some(lesson) => t!("Lesson: {title}", title = lesson.title()),
            None => name.clone(),
        },
        Link::Scenario(name) | Link::SideRoad { name, .. } => {
            let entry = scenario(name);
            t!("Scenario: {title}", title = entry.as_ref().map_or(name.as_str(), |entry| entry.title()))
        }
        Link::Source { title, .. } => t!("Source: {title}", title),
        Link::View(name) => {
            t!("View: {title}", title = Tab::named(name).map_or(name.as_str(), |tab| tab.name()))
        }
    }
}

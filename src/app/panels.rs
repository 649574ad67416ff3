//! The content of all panels at a moment. It is made a few times a second and compared with what is shown. So
//! the page changes only where a value has changed.

use std::rc::Rc;

use recraft_explain::facts::Facts;
use recraft_explain::now::Now;
use recraft_explain::outline::Outline;
use recraft_session::draft::Planned;
use recraft_session::feed::Feed;
use recraft_session::{LessonCard, MoveCard, Playback, ReaderState, Session, TaskCard, YouCard};

use crate::app::views::View;
use crate::features::inspector::cards::Inspected;
use crate::features::offers::model::Offers;
use crate::features::outline::of_session;
use crate::features::timeline::model::Timeline;
use crate::msg::Tab;

#[derive(Clone, Debug, PartialEq)]
pub struct Panels {
    pub state: ReaderState,
    pub playback: Playback,
    pub now: Now,
    pub offers: Option<Offers>,
    pub feed: Feed,
    pub views: Vec<(Tab, View)>,
    pub violations: usize,
    /// Whether committed entries are on no disk any more.
    pub has_lost: bool,
    pub outline: Rc<Outline>,
    pub inspected: Inspected,
    pub planned: Option<Planned>,
    pub lesson: Option<LessonCard>,
    pub task: Option<Rc<TaskCard>>,
    pub your_move: Option<MoveCard>,
    pub you: Option<YouCard>,
    pub timeline: Rc<Timeline>,
}

impl Panels {
    /// The content of the panels. Of the views, only the `open` ones are made.
    pub fn of(session: &mut Session, open: &[Tab]) -> Self {
        session.refresh();
        let session = &*session;
        Self {
            state: session.reader_state(),
            playback: session.playback().clone(),
            now: session.headline(),
            feed: session.feed().clone(),
            views: open.iter().filter_map(|&tab| Some((tab, View::of(tab, session)?))).collect(),
            violations: session.world().checks().violations().count(),
            has_lost: Facts::of(session.world()).lost_entries().is_some(),
            outline: Rc::new(of_session(session)),
            offers: Offers::of(session),
            inspected: Inspected::of(session),
            planned: session.planned(),
            lesson: session.lesson(),
            task: session.task().map(Rc::new),
            your_move: session.move_card(),
            you: session.you_card(),
            timeline: Rc::new(Timeline::of(session)),
        }
    }
}

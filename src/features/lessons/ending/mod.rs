//! The end of a chapter. Its reward is the reader's own broken apple: the last picture of their attempt at the last challenge
//! of the chapter's story. A reader who has not won it sees the solution.

mod finale;
mod methods;
pub mod view;

use recraft_i18n::punctuation::{paragraph, signs, with_colon, with_full_stop};
use recraft_i18n::t;
use recraft_lesson::{Cue, SymbolKind, SymbolKinds, read_links};
use recraft_scenario::library::Entry;
use recraft_scenario::moves::{self, AttemptRun, Challenge};
use recraft_scene::compose::{CardWords, card};
use recraft_scene::palette::Theme;
use recraft_scene::scene::Scene;
use recraft_session::Challenges;
use recraft_sim::world::World;

use super::course;
use super::wins::{Win, Wins};
use crate::browser::{self, Home};
use crate::msg::{Chapter, EndingMsg, LessonsMsg, Msg};
use crate::page::Page;
use crate::page::library::scenario;

/// A saved card has this many pixels for each one on the screen.
const SAVED_SCALE: f64 = 2.0;

/// A page after an ending. It is no step of the story, so it changes no step numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Epilogue {
    /// Compares the three methods of a membership change.
    Methods,
    /// Hands the reader's cluster to the Sandbox.
    Finale,
}

impl Epilogue {
    pub const fn of(chapter: Chapter) -> Option<Self> {
        match chapter {
            Chapter::Members => Some(Self::Methods),
            Chapter::Merge => Some(Self::Finale),
            Chapter::Elect | Chapter::Copy | Chapter::Keep | Chapter::Split => None,
        }
    }
}

pub struct Ending {
    pub chapter: Chapter,
    /// Whether the picture shows the reader's own attempt.
    is_own: bool,
    /// The place of the challenge in its story.
    place: usize,
    /// Why the right rule is needed.
    learned: String,
    world: World,
    cue: Cue,
    /// What has become of the reader's wish to share or save it.
    said: String,
}

impl Ending {
    pub fn of(chapter: Chapter, wins: &Wins) -> Option<Self> {
        let story = course::story(chapter);
        Self::of_win(chapter, story, wins).or_else(|| Self::of_attempt(chapter, &*scenario(story)?, None))
    }

    /// The same for the map, which also keeps a win in the chapter's earlier story. Its buttons lead to the present one.
    pub fn on_map(chapter: Chapter, wins: &Wins) -> Option<Self> {
        let present = Self::of(chapter, wins)?;
        if !present.is_own
            && let Some(story) = course::earlier_story(chapter)
            && let Some(earlier) = Self::of_win(chapter, story, wins)
        {
            return Some(Self { place: present.place, ..earlier });
        }
        Some(present)
    }

    /// `None` if the reader has not won the last challenge of this story.
    fn of_win(chapter: Chapter, story: &str, wins: &Wins) -> Option<Self> {
        let win = wins.of(story)?;
        Self::of_attempt(chapter, &scenario(story)?.as_played(win.edition, 0), Some(win))
    }

    /// Without a win, it plays the solution. `None` if the attempt does not win.
    fn of_attempt(chapter: Chapter, story: &Entry, win: Option<&Win>) -> Option<Self> {
        let challenges = Challenges::of(story.lesson());
        let place = challenges.last_place()?;
        let challenge = challenges.at(place)?;
        let actions = match win {
            Some(win) => &win.actions,
            None => challenge.solution().ok()?,
        };
        Some(Self {
            chapter,
            is_own: win.is_some(),
            place,
            learned: read_links(challenge.learned()?).0,
            world: world_at_win(challenge, challenge.play(actions))?,
            cue: quiet(&story.lesson().script.cue_at(place)),
            said: String::new(),
        })
    }

    fn title(&self) -> &'static str {
        match (self.chapter, self.is_own) {
            (Chapter::Copy, true) => t!("You lost a saved apple."),
            (Chapter::Copy, false) => t!("This is how an apple gets lost."),
            (Chapter::Keep, true) => t!("You read an old apple."),
            (Chapter::Keep, false) => t!("This is how a read goes wrong."),
            (Chapter::Split, true) => t!("You broke the split."),
            (Chapter::Split, false) => t!("This is how a split breaks."),
            (Chapter::Merge, true) => t!("You stopped the merge."),
            (Chapter::Merge, false) => t!("This is how a merge stops."),
            (Chapter::Elect | Chapter::Members, true) => t!("You broke the apple."),
            (Chapter::Elect | Chapter::Members, false) => t!("This is how it breaks."),
        }
    }

    fn words(&self) -> CardWords<'static> {
        let headline = match (self.chapter, self.is_own) {
            (Chapter::Merge, true) => t!("I stopped a merge. Can you?"),
            (Chapter::Merge, false) => t!("Can you stop a merge?"),
            (_, true) => t!("I broke the apple. Can you?"),
            (_, false) => t!("Can you break the apple?"),
        };
        let note = match self.chapter {
            Chapter::Elect => t!("Raft with a wrong rule: two of five are enough."),
            Chapter::Copy => t!("Raft with a wrong rule: an old log can get votes."),
            Chapter::Keep => t!("Raft with a wrong rule: a leader answers a read alone."),
            Chapter::Members => t!("Raft with a wrong rule: two members join all at once."),
            Chapter::Split => t!("ReCraft with a wrong rule: in a split, any four votes are enough."),
            Chapter::Merge => t!("ReCraft with all its rules: the merge waits, and the apple stays whole."),
        };
        CardWords { headline, note }
    }

    fn card(&self, theme: Theme) -> Scene {
        card(&self.world, &self.cue, theme, &self.words())
    }

    /// The address of the challenge. `None` if the lab has none that others could open.
    fn address(&self) -> Option<String> {
        if browser::home() != Home::Folder {
            return None;
        }
        let story = course::story(self.chapter);
        Some(format!("{}?scenario={story}&step={}", browser::address(), self.place + 1))
    }

    pub fn update(&mut self, msg: EndingMsg, page: &Page) {
        match msg {
            EndingMsg::Dare => self.dare(page),
            EndingMsg::SaveCard => self.save(page),
            EndingMsg::Say(said) => self.said = said,
        }
    }

    fn dare(&self, page: &Page) {
        let Some(address) = self.address() else { return };
        let on = page.on.clone();
        browser::copy(&address.clone(), move |is_copied| {
            let said = if is_copied {
                t!("The link to this challenge is copied. Send it to a friend.").to_owned()
            } else {
                t!("Send this link to a friend: {address}", address)
            };
            on.emit(Msg::Lessons(LessonsMsg::AtEnding(EndingMsg::Say(said))));
        });
    }

    fn save(&self, page: &Page) {
        let on = page.on.clone();
        let name = format!("recraft-chapter-{}.png", self.chapter.number());
        browser::save_png(&self.card(Theme::Light), SAVED_SCALE, name, move |is_saved| {
            let said = if is_saved {
                t!("Saved to your downloads.")
            } else {
                t!("This browser does not allow the page to save files.")
            };
            on.emit(Msg::Lessons(LessonsMsg::AtEnding(EndingMsg::Say(said.into()))));
        });
    }

    pub const fn place(&self) -> usize {
        self.place
    }
}

/// The fruit of each node, which tells screen readers what a picture shows.
fn fruit_in_words(world: &World) -> String {
    let mut nodes = Vec::new();
    for server in world.servers() {
        let state = match server.node() {
            Some(node) => {
                let data = node.machine().data.iter().map(|(key, value)| format!("{key} = {value}"));
                data.collect::<Vec<_>>().join(signs().list)
            }
            None => t!("down").to_owned(),
        };
        nodes.push(with_full_stop(&with_colon(server.id(), state)));
    }
    paragraph(&nodes)
}

fn world_at_win(challenge: &Challenge, played: AttemptRun) -> Option<World> {
    if played.outlook.ending != moves::Ending::Won {
        return None;
    }
    let mut run = challenge.run().clone();
    run.commands.extend(played.commands);
    Some(run.play(played.outlook.end_us))
}

/// Of the marks of a challenge, only logs and clients can show its harm.
fn quiet(cue: &Cue) -> Cue {
    let shown: SymbolKinds =
        [SymbolKind::Entries, SymbolKind::Clients].into_iter().filter(|kind| cue.shows(*kind)).collect();
    Cue {
        shown,
        used: shown,
        is_sparing: true,
        writes_cluster_name: cue.writes_cluster_name,
        ..Cue::default()
    }
}

#[cfg(test)]
mod tests {
    use recraft_protocol::edition::Edition;
    use recraft_protocol::types::NodeId;
    use recraft_scenario::moves::cut_around;
    use recraft_scene::scene::Mark;
    use recraft_sim::command::TimedCommand;

    use super::*;

    /// The reader's cut in the last challenge of chapter 1.
    fn with_cut(side: &[u32]) -> Wins {
        let story = scenario(course::story(Chapter::Elect)).unwrap();
        let challenges = Challenges::of(story.lesson());
        let challenge = challenges.at(challenges.last_place().unwrap()).unwrap();
        let command = cut_around(side.iter().map(|node| NodeId(*node)).collect(), challenge.world());
        let actions = vec![TimedCommand { at_us: challenge.begins().at_us, command }];
        let mut wins = Wins::default();
        wins.note(Win { story: story.name().into(), edition: Edition::LATEST, actions });
        wins
    }

    #[test]
    fn the_picture_has_the_cut_with_which_the_reader_has_won() {
        let ending = Ending::of(Chapter::Elect, &with_cut(&[4, 5])).unwrap();
        assert_eq!((ending.title(), ending.place), ("You broke the apple.", 23));
        let fruit = fruit_in_words(&ending.world);
        assert!(fruit.contains("n3: apple = red. n4: apple = green."), "{fruit}");
        let sides = ending.world.partition().unwrap();
        assert!(sides.contains(&[NodeId(4), NodeId(5)].into_iter().collect()), "{sides:?}");
    }

    #[test]
    fn an_attempt_that_does_not_win_is_not_called_a_win() {
        for wins in [Wins::default(), with_cut(&[4])] {
            assert_eq!(Ending::of(Chapter::Elect, &wins).unwrap().title(), "This is how it breaks.");
        }
    }

    #[test]
    fn the_map_keeps_a_win_in_an_earlier_story_but_the_ending_of_the_present_one_does_not_claim_it() {
        for chapter in [Chapter::Split, Chapter::Merge] {
            let story = scenario(course::earlier_story(chapter).unwrap()).unwrap();
            let challenges = Challenges::of(story.as_played(Edition::FOLLOWER_STATES, 0).lesson());
            let challenge = challenges.at(challenges.last_place().unwrap()).unwrap();
            let actions = challenge.solution().unwrap().to_vec();
            let mut wins = Wins::default();
            wins.note(Win { story: story.name().into(), edition: Edition::FOLLOWER_STATES, actions });

            let ending = Ending::of(chapter, &wins).unwrap();
            let on_map = Ending::on_map(chapter, &wins).unwrap();
            assert!(on_map.is_own && !ending.is_own, "{chapter:?}");
            assert_eq!(on_map.place, ending.place);
        }
    }

    #[test]
    fn the_apple_is_broken_on_each_card_but_that_of_the_merge() {
        for chapter in Chapter::ALL {
            let ending = Ending::of(chapter, &Wins::default()).unwrap();
            let card = ending.card(Theme::Light);
            let is_broken = card.marks.iter().any(|mark| matches!(mark, Mark::Broken(_)));
            let has_wrong_rule = !ending.world.settings().mistakes.is_empty();
            let has_harm = ending.world.checks().first_violation().is_some();
            assert_eq!([is_broken, has_wrong_rule, has_harm], [chapter != Chapter::Merge; 3], "{chapter:?}");
            assert!(card.words().all(|words| !words.text.contains('…')), "{chapter:?}");
        }
    }
}

//! The rules as code: the reader sees how a rule decided, changes it, and sees the run that breaks.

pub mod model;
pub mod view;

use std::rc::Rc;

use recraft_protocol::rules::Rule;
use recraft_rules::text_of;
use recraft_sim::command::Command;
use recraft_sim::event::{Event, What};
use recraft_telling::words::sentence;
use recraft_words::t;
use recraft_worker::{Answer, Request};

use crate::activity::Opening;
use crate::browser;
use crate::keep::TypedText;
use crate::msg::{Msg, RulesMsg, Tab};
use crate::page::Page;
use crate::session::{Action, Selection};
use crate::ui::place::place_of;
use crate::work::{Job, News};

use model::{Broken, Checked, Decided, Rules};
use view::{CHANGE, CODE};

pub struct RuleBook {
    pub rules: Rc<Rules>,
    job: Option<Job>,
}

impl RuleBook {
    /// The view can be opened without a message, and must not show another text than the stored one then.
    pub fn stored() -> Self {
        Self { rules: Rc::new(Rules::of(Rule::Vote)), job: None }
    }

    pub fn update(&mut self, msg: RulesMsg, page: &mut Page) {
        match msg {
            RulesMsg::Open(rule) => self.open(rule, None, page),
            RulesMsg::Decided(seq) => self.show_decision(seq, page),
            RulesMsg::OfRun(rule) => {
                self.open(rule, None, page);
                if let Some(changed) = page.session.world().changed_rules() {
                    self.change_text(|text| text.show(changed.text().to_owned()));
                    Rc::make_mut(&mut self.rules).edits = false;
                }
            }
            RulesMsg::Write(rule) => {
                self.open(rule, None, page);
                Rc::make_mut(&mut self.rules).edits = true;
                page.places.focus(CODE);
            }
            RulesMsg::Change => {
                Rc::make_mut(&mut self.rules).edits = true;
                page.places.focus(CODE);
            }
            RulesMsg::Typed(typed) => self.change_text(|text| text.set(typed)),
            RulesMsg::GoTo(flaw) => {
                let (line, column) = flaw.at.place(self.rules.text.as_str());
                let from = place_of(self.rules.text.as_str(), line as u32, column as u32);
                browser::select_in(CODE, from, from + flaw.at.to.saturating_sub(flaw.at.from).max(1));
            }
            RulesMsg::Restore => {
                self.replace(text_of(self.rules.rule).to_owned());
                Rc::make_mut(&mut self.rules).edits = false;
                if page.session.world().changed_rules().is_some() {
                    self.decide_here(page);
                }
                page.places.focus(CHANGE);
            }
            RulesMsg::TakeBack => {
                self.change_text(TypedText::bring_back);
                Rc::make_mut(&mut self.rules).edits = true;
                page.places.focus(CODE);
            }
            RulesMsg::Empty => {
                self.replace(self.rules.without_body());
                let rules = Rc::make_mut(&mut self.rules);
                (rules.edits, rules.hints) = (true, 0);
                let title = t!("A cluster without this rule");
                let run = Box::new(rules.run_from_the_start());
                page.open(Opening::Example { title, run, at_us: 0, selection: None });
                page.act(Action::TogglePlay);
                page.places.focus(CODE);
            }
            RulesMsg::Hint => Rc::make_mut(&mut self.rules).hints += 1,
            RulesMsg::Use => self.decide_here(page),
            RulesMsg::Check => {
                // In a task, the run on the stage is judged, too.
                if is_task(&self.rules, page) {
                    self.decide_here(page);
                }
                let job = Request::SearchJob(self.rules.search_job());
                Rc::make_mut(&mut self.rules).checked = Checked::Runs(0);
                page.start_job(&mut self.job, &job, |sent| Msg::Rules(RulesMsg::Answered(sent)));
                page.places.focus("rule-stop");
            }
            RulesMsg::Stop => {
                self.job = None;
                Rc::make_mut(&mut self.rules).checked = Checked::No;
            }
            RulesMsg::Answered(sent) => {
                if let Some(news) = sent.to(&mut self.job) {
                    self.handle_report(news, page);
                }
            }
            RulesMsg::Show => {
                if let Checked::Broken(broken) = &self.rules.checked {
                    show(broken, page);
                }
            }
        }
    }

    /// Opens a rule. What the reader has written for it is still there.
    fn open(&mut self, rule: Rule, decided: Option<Decided>, page: &mut Page) {
        // In a task, the text of the papers is the solution.
        let is_asked = page.session.task().is_some_and(|task| task.rule == Some(rule));
        let decided = decided.filter(|decided| !is_asked || *decided.asked.text != *text_of(rule));
        if rule != self.rules.rule || decided.is_some() || self.rules.decided.is_some() || is_asked {
            self.job = None;
            let mut rules = Rules::of(rule);
            if is_asked && !rules.is_changed() {
                let changed = page.session.world().changed_rules().map(|changed| changed.text().to_owned());
                rules.text.show(changed.unwrap_or_else(|| rules.without_body()));
            }
            if let Some(decided) = &decided {
                rules.text.show(decided.asked.text.to_string());
                rules.edits = false;
            }
            self.rules = Rc::new(Rules { decided, ..rules });
        }
        page.places.show(Tab::Rules);
        page.places.open(None);
        page.places.focus(if self.rules.edits { CODE } else { CHANGE });
    }

    /// Shows the rule behind an event, with the values of that moment.
    fn show_decision(&mut self, seq: u64, page: &mut Page) {
        let line = page.session.feed().lines.iter().find(|line| line.event.seq == seq);
        let Some(event) = line.map(|line| line.event.clone()) else { return };
        let Some(behind) = rule_behind(&event) else { return };
        let all = page.session.history().decisions(seq);
        // During a split, another rule counts the same nodes.
        let is_for_split = |rule: Rule| rule != behind && rule.outside_split() == behind;
        let rule = all.iter().map(|asked| asked.rule).find(|rule| is_for_split(*rule)).unwrap_or(behind);
        let asked = all.into_iter().rfind(|asked| asked.rule == rule);
        let at_us = event.at_us;
        let mistake = event.rules.acted;
        self.open(
            rule,
            asked.map(|asked| Decided {
                event: sentence(&event, page.session.names()).text,
                at_us,
                mistake,
                asked,
            }),
            page,
        );
    }

    /// Writes another text. The reader can take this back, also after a reload.
    fn replace(&mut self, other: String) {
        self.change_text(|text| text.replace(other));
    }

    fn change_text(&mut self, change: impl FnOnce(&mut TypedText)) {
        let rules = Rc::make_mut(&mut self.rules);
        rules.change_text(change);
        if !rules.is_checking() {
            self.job = None;
        }
    }

    /// Lets the run on the stage continue with this text.
    fn decide_here(&self, page: &mut Page) {
        let is_own = self.rules.is_changed() || is_task(&self.rules, page);
        let text = if is_own { self.rules.text.as_str().to_owned() } else { String::new() };
        let now = page.session.world().changed_rules();
        if now.map_or("", |rules| rules.text()) != text {
            page.act(Action::Do(Command::SetRules { text }));
        }
    }

    fn handle_report(&mut self, news: News, page: &mut Page) {
        let rules = Rc::make_mut(&mut self.rules);
        match news {
            Ok(Answer::Report(report)) => {
                // The run of a task stays on the stage until the reader wants to see the other one.
                if let Some(broken) = rules.handle_report(&report)
                    && !is_task(rules, page)
                {
                    show(&broken, page);
                }
            }
            Ok(_) => rules.checked = Checked::Failed(t!("The check failed. Try again.").into()),
            Err(failure) => rules.checked = Checked::Failed(failure.words().into()),
        }
    }
}

/// Whether the task on the stage asks for this rule.
fn is_task(rules: &Rules, page: &Page) -> bool {
    page.session.task().is_some_and(|task| task.rule == Some(rules.rule))
}

/// Puts a found run on the stage, at the moment that matters.
fn show(broken: &Broken, page: &mut Page) {
    let find = &broken.find;
    let world = find.run.play(find.at_us);
    let node = world.checks().first_violation().and_then(|violation| violation.nodes.first().copied());
    page.open(Opening::Example {
        title: t!("A run that breaks your rule"),
        run: Box::new(find.run.clone()),
        at_us: broken.shown_us(),
        selection: node.map(Selection::Node),
    });
    if broken.is_short {
        page.choose_layout(true);
    }
}

/// The rule that decided an event.
pub const fn rule_behind(event: &Event) -> Option<Rule> {
    match &event.what {
        What::Observed { observation, .. } => Rule::behind(observation),
        _ => None,
    }
}

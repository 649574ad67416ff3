//! The rules as code: the reader sees how a rule decided, changes it, and sees the run that breaks.

pub mod model;
pub mod view;

use std::rc::Rc;

use recraft_explain::words::sentence;
use recraft_i18n::t;
use recraft_protocol::rules::Rule;
use recraft_rules::book::{LineSet, clashing_helper, function_without, own_function, with_function};
use recraft_rules::text_of;
use recraft_session::past::event;
use recraft_session::{Action, Selection, Session};
use recraft_sim::event::{Event, What};
use recraft_sim::run::Run;
use recraft_worker::{Answer, Request};

use crate::activity::Opening;
use crate::browser;
use crate::keep::TypedText;
use crate::msg::{Column, Msg, RulesMsg, Section};
use crate::page::Page;
use crate::ui::place::place_of;
use crate::work::{Job, News};

use model::{Broken, Checked, Decided, Rules};
use view::{CHANGE, CODE};

pub struct RuleEditor {
    pub rules: Rc<Rules>,
    job: Option<Job>,
    /// Whether a task is on its way back to the stage, and must get the text when it arrives.
    awaits_task: bool,
}

impl RuleEditor {
    /// The view can be opened without a message, and must not show another text than the stored one then.
    pub fn stored() -> Self {
        Self { rules: Rc::new(Rules::of(Rule::Vote)), job: None, awaits_task: false }
    }

    pub fn update(&mut self, msg: RulesMsg, page: &mut Page) {
        match msg {
            RulesMsg::Open(rule) => {
                self.open(rule, None, page);
                self.begin_editing(page);
            }
            RulesMsg::Decided(seq) => self.show_decision(seq, page),
            RulesMsg::OfRun(rule, off) => {
                self.open(rule, None, page);
                self.show_function_of_run(off, page);
                self.begin_editing(page);
            }
            RulesMsg::Change => self.begin_editing(page),
            RulesMsg::Typed(typed) => self.change_text(|text| text.set(typed)),
            RulesMsg::GoTo(flaw) => {
                let (line, column) = flaw.at.place(self.rules.text.as_str());
                let from = place_of(self.rules.text.as_str(), line as u32, column as u32);
                browser::select_in(CODE, from, from + flaw.at.to.saturating_sub(flaw.at.from).max(1));
            }
            RulesMsg::Restore => {
                self.replace(text_of(self.rules.rule).to_owned());
                if !page.is_rulebook() {
                    self.decide_here(page);
                }
            }
            RulesMsg::TakeBack => {
                self.change_text(TypedText::bring_back);
                self.begin_editing(page);
            }
            RulesMsg::Empty => {
                self.replace(self.rules.without_body());
                let rules = Rc::make_mut(&mut self.rules);
                (rules.edits, rules.hints) = (true, 0);
                let title = t!("A cluster without this rule");
                let run = Box::new(rules.run_from_the_start());
                open_run(title, run, 0, None, page);
                page.act(Action::TogglePlay);
                page.places.focus(CODE);
            }
            RulesMsg::Hint => Rc::make_mut(&mut self.rules).hints += 1,
            RulesMsg::Use => self.decide_here(page),
            RulesMsg::Check => {
                // In a task, the run on the stage is judged, too.
                if is_task(&self.rules, page) {
                    self.decide_here(page);
                } else if let Some(task) = page.task_behind_counterexample() {
                    self.awaits_task = true;
                    page.on.emit(Msg::GoBack(task));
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

    /// Call this when an activity has opened, or a task has begun.
    pub fn follow_task(&mut self, page: &mut Page) {
        // A rule that was checked beside its counterexample belongs to the task. Otherwise, a right rule would earn no point.
        if std::mem::take(&mut self.awaits_task) && is_task(&self.rules, page) {
            self.decide_here(page);
        }
        // The tab Rules shows the editor without a message. It must have neither another rule nor the solution then.
        let asked = page.session.asked_rule();
        let loaded_for_task = if self.rules.is_for_task { Some(self.rules.rule) } else { None };
        if asked != loaded_for_task {
            self.load(asked.unwrap_or(self.rules.rule), None, page);
        }
    }

    /// Shows a rule in the editor, and the editor on the page.
    fn open(&mut self, rule: Rule, decided: Option<Decided>, page: &mut Page) {
        self.load(rule, decided, page);
        if !page.is_rulebook() {
            page.places.show_column(Column::Section(Section::Code));
        }
        page.places.open(None);
        page.places.focus(CHANGE);
    }

    /// Puts a rule into the editor. What the reader has written for it is still there.
    fn load(&mut self, rule: Rule, decided: Option<Decided>, page: &Page) {
        // In a task, the text of the papers is the solution.
        let is_asked = page.session.asked_rule() == Some(rule);
        let decided = decided.filter(|decided| !is_asked || *decided.asked.text != *text_of(rule));
        let is_plain = decided.is_none() && !is_asked;
        let was_plain = self.rules.decided.is_none() && !self.rules.is_for_task;
        let has_it_already = rule == self.rules.rule && is_plain && was_plain;
        if !has_it_already {
            self.job = None;
            let of_run = page.session.world().changed_rules().map(|changed| changed.text());
            let mut rules = if is_asked { Rules::for_task(rule, of_run) } else { Rules::of(rule) };
            if let Some(decided) = &decided {
                rules.text.show(decided.asked.text.to_string());
                rules.edits = false;
            }
            self.rules = Rc::new(Rules { decided, ..rules });
        }
    }

    fn begin_editing(&mut self, page: &mut Page) {
        Rc::make_mut(&mut self.rules).edits = true;
        page.places.focus(CODE);
    }

    /// Shows the function by which the run decides. If the run follows the papers, the reader's own text stays.
    fn show_function_of_run(&mut self, off: LineSet, page: &Page) {
        let rule = self.rules.rule;
        let own = match page.session.world().changed_rules() {
            Some(code) if code.own_rules().any(|own| own == rule) => own_function(code, rule),
            _ => None,
        };
        let text = own.unwrap_or_else(|| function_without(rule, off));
        if text != text_of(rule) || !self.rules.has_own_text() {
            self.change_text(|shown| shown.show(text));
        }
    }

    /// Shows the function behind an event, with the values of that moment.
    fn show_decision(&mut self, seq: u64, page: &mut Page) {
        let Some(behind) = event(page.session.world(), seq).and_then(rule_behind) else { return };
        let decided = decided(seq, behind, &page.session);
        self.open(decided.as_ref().map_or(behind, |decided| decided.asked.rule), decided, page);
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
        let now = page.session.protocol();
        let mut wanted = now.clone();
        let text = self.rules.text.as_str();
        if is_task(&self.rules, page) {
            wanted.code = text.to_owned();
        } else if let Some(name) = clashing_helper(&now.code, self.rules.rule, text) {
            return page.complain(t!(
                "Your code for another rule already has a function “{name}”. Choose another name.",
                name
            ));
        } else if self.rules.is_changed() {
            wanted.code = with_function(&now.code, self.rules.rule, text);
        } else {
            wanted.code = with_function(&now.code, self.rules.rule, "");
            // A mistake would still switch one of its lines off.
            for line in LineSet::of_function(self.rules.rule).iter() {
                wanted.switch(line, true);
            }
        }
        match &page.session.commands_for(wanted)[..] {
            [] => {}
            [command] => page.act(Action::Do(command.clone())),
            commands => page.on.emit(Msg::Acts(commands.iter().cloned().map(Action::Do).collect())),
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
    let run = Box::new(find.run.clone());
    open_run(t!("A run that breaks your rule"), run, broken.shown_us(), node.map(Selection::Node), page);
    if broken.is_short {
        page.choose_layout(true);
    }
}

/// On the page of the rulebook, the run opens there.
fn open_run(title: &'static str, run: Box<Run>, at_us: u64, selection: Option<Selection>, page: &mut Page) {
    if let Some(shown) = page.activity().rulebook() {
        page.open(Opening::BesideRulebook { off: shown.off, title, run, at_us });
    } else {
        let asked = page.session.asked_rule();
        let task = page.task_behind_counterexample().unwrap_or_else(|| page.activities.now().number);
        page.open(Opening::Example { title, run, at_us, selection });
        if asked.is_some() {
            page.session.origin.attempted_rule = asked;
            page.activities.lead_back_to(task);
        }
    }
}

/// How a function has decided in the step of an event. This replays the run from a checkpoint.
pub fn decided(seq: u64, rule: Rule, session: &Session) -> Option<Decided> {
    let event = event(session.world(), seq)?;
    let all = session.history().decisions(seq);
    // During a split, another rule counts the same nodes.
    let is_for_split = |other: &Rule| *other != rule && other.outside_split() == rule;
    let rule = all.iter().map(|asked| asked.rule).find(is_for_split).unwrap_or(rule);
    let asked = all.into_iter().rfind(|asked| asked.rule == rule)?;
    let sentence = sentence(event, session.names()).text;
    Some(Decided { event: sentence, at_us: event.at_us, mistake: event.rules.acted, asked })
}

/// The rule that decided an event.
pub const fn rule_behind(event: &Event) -> Option<Rule> {
    match &event.what {
        What::Observed { observation, .. } => Rule::behind(observation),
        _ => None,
    }
}

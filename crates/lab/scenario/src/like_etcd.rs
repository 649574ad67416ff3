//! What the line `set like etcd` adds from edition 5 on. A scenario is read once, and can be played in each edition. So it
//! notes which settings are on only because of this line.

use recraft_protocol::edition::Edition;
use recraft_protocol::settings::Settings;
use recraft_sim::edition::LabCorrection;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LikeEtcd {
    /// Whether learners are on only because of the line.
    pub(crate) learners: bool,
    /// The same for the transfer of leadership.
    pub(crate) transfer: bool,
    /// Whether `promote` refuses a learner that has not caught up.
    pub(crate) promotes_if_caught_up: bool,
}

impl LikeEtcd {
    /// Notes the line. `before` has the settings before it.
    pub(crate) const fn note_line(&mut self, before: &Settings) {
        self.learners |= !before.extensions.learners;
        self.transfer |= !before.extensions.transfer;
        self.promotes_if_caught_up = true;
    }

    /// The settings as the scenario means them in this edition.
    pub(crate) fn settings_in(self, edition: Edition, mut settings: Settings) -> Settings {
        let has_learners = LabCorrection::LikeEtcdHasLearners.is_in(edition);
        if self.learners {
            settings.extensions.learners = has_learners;
        }
        if self.transfer {
            settings.extensions.transfer = has_learners;
        }
        settings
    }
}

//! The codes of searches and their reports: see [`recraft_sim::codec`]. The numbers of the variants are part
//! of the code.

use recraft_sim::{codec_of_choice, codec_of_record};

use crate::explore::Shard;
use crate::explore::goals::Situation;
use crate::explore::hunt::{Faults, Find, Found, Goal, Hunt};
use crate::explore::rule_check::RuleCheck;
use crate::search_job::{Report, SearchJob};

codec_of_record!(Faults { crashes, partitions, messages, changes });
codec_of_record!(Shard { index, of });
codec_of_record!(Hunt { goal, seed, runs, shard, faults, mistakes, rules, extensions, replays_max });
codec_of_record!(RuleCheck { rules, seed, shard });
codec_of_record!(Find { nth, run, at_us, what });
codec_of_choice!(Goal { 0 => AnythingWrong, 1 => Violation(property), 2 => Situation(situation) });
codec_of_choice!(Found { 0 => Violated(property), 1 => Lost(what), 2 => Stuck(what), 3 => Shown(situation) });
codec_of_choice!(Situation {
    0 => SplitVote,
    1 => TwoLeaders,
    2 => EntryOverwritten,
    3 => LeaderRemoved,
    4 => SplitWithoutItsLeader,
    5 => LaggardFetched,
    6 => MergeAborted,
    7 => MergeWithoutItsLeader,
});
codec_of_choice!(SearchJob {
    0 => Hunt(hunt),
    1 => Search { world, mistakes, states_max, property },
    2 => RuleCheck(check),
});
codec_of_choice!(Report {
    0 => Looked(runs),
    1 => Shrinking { replays, commands },
    2 => Searched { states, waiting, depth },
    3 => Found { find, last },
    4 => Untold { steps },
    5 => Nothing { all },

});

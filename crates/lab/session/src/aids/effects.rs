//! Decides from the costs of a few replays which suspects have an effect, and which replay is needed next.

use recraft_protocol::table::Table;

/// A replay must be this much faster, or else save half of the time. Less is within the spread of the usual latency.
const MARGIN_US: u64 = 20_000;
/// Effects are compared in this many steps, so that chance does not decide between two that are about equal.
const SHARES: u64 = 4;

/// The numbers of the suspects that a replay leaves out, in order.
pub(super) type Without = Vec<usize>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Effect {
    None,
    /// It has little or no effect alone. But a replay without it and others like it saves this share of the cost, out of [`SHARES`].
    Joint(u64),
    /// A replay without it, or without its whole cause, saves this share.
    Alone(u64),
}

/// What the subject has cost in each replay so far, in microseconds.
#[derive(Default)]
pub(super) struct Costs(Table<Without, u64>);

impl Costs {
    pub(super) fn note(&mut self, without: Without, cost_us: u64) {
        self.0.insert(without, cost_us);
    }

    /// The cost in a replay, or else the replay that is missing.
    pub(super) fn of(&self, without: &[usize]) -> Result<u64, Without> {
        self.0.get(&without.to_vec()).copied().ok_or_else(|| without.to_vec())
    }

    /// The effect of each of `count` suspects, or else the next replay. Each of the `groups` has the suspects of one cause.
    pub(super) fn effects(&self, count: usize, groups: &[Without]) -> Result<Vec<Effect>, Without> {
        let own_us = self.of(&[])?;
        let margin_us = MARGIN_US.min(own_us / 2);
        let share = |cost_us: u64| (own_us.saturating_sub(cost_us) * SHARES + own_us / 2) / own_us.max(1);
        let mut effects = vec![Effect::None; count];
        let singles: Vec<Without> = (0..count).map(|suspect| vec![suspect]).collect();
        // If four of five nodes are down, no single one has an effect, but their cause has.
        for without in singles.iter().chain(groups) {
            if without.iter().any(|&suspect| effects[suspect] != Effect::None) {
                continue;
            }
            let cost_us = self.of(without)?;
            if cost_us + margin_us < own_us {
                without.iter().for_each(|&suspect| effects[suspect] = Effect::Alone(share(cost_us)));
            }
        }
        let (mut idle, effective): (Without, Without) =
            (0..count).partition(|&suspect| effects[suspect] == Effect::None);
        // Two faults can hide each other, because either one is enough.
        if idle.is_empty() {
            return Ok(effects);
        }
        let rest_us = self.of(&effective)?;
        let mut needed: Without = (0..count).collect();
        let least_us = self.of(&needed)?;
        if least_us + margin_us >= rest_us {
            return Ok(effects);
        }
        // The latest come back first, because they have only joined what had begun.
        for &suspect in idle.iter().rev() {
            let others: Without = needed.iter().copied().filter(|&other| other != suspect).collect();
            if self.of(&others)? <= least_us + margin_us {
                needed = others;
            }
        }
        idle.retain(|suspect| needed.contains(suspect));
        let joint = if idle.len() > 1 && self.of(&idle)? + margin_us < own_us {
            idle
        } else if share(rest_us) <= 1 {
            // They are hidden by faults that save little, too.
            needed
        } else {
            // They would only delay a run without the others, but they do not delay this one.
            Vec::new()
        };
        for suspect in joint {
            effects[suspect] = Effect::Joint(share(own_us.saturating_sub(rest_us - least_us)));
        }
        Ok(effects)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `cost_ms` gets which suspects are present.
    fn effects<const N: usize>(cost_ms: impl Fn([bool; N]) -> u64) -> Vec<Effect> {
        let mut costs = Costs::default();
        for _ in 0..=2 * N + 4 {
            match costs.effects(N, &[]) {
                Ok(effects) => return effects,
                Err(without) => {
                    let present = std::array::from_fn(|suspect| !without.contains(&suspect));
                    costs.note(without, 1_000 * cost_ms(present));
                }
            }
        }
        panic!("too many replays");
    }

    #[test]
    fn faults_that_need_each_other_both_have_an_effect() {
        let effects = effects(|[down, slow, idle]| if down && slow { 300 } else { 50 } + u64::from(idle));
        assert_eq!(effects, [Effect::Alone(3), Effect::Alone(3), Effect::None]);
    }

    #[test]
    fn faults_that_hide_each_other_have_a_joint_effect() {
        let effects = effects(|[cut, _, down]| if cut || down { 900 } else { 0 });
        assert_eq!(effects, [Effect::Joint(4), Effect::None, Effect::Joint(4)]);
    }

    #[test]
    fn a_fault_that_only_adds_a_little_does_not_hide_another_one() {
        let effects = effects(|[cut, down]| (950 * u64::from(cut)).max(900 * u64::from(down)));
        assert_eq!(effects, [Effect::Joint(4), Effect::Joint(4)]);
    }

    #[test]
    fn two_faults_within_a_longer_one_have_no_effect() {
        let effects =
            effects(|[long, one, other]| (900 * u64::from(long)).max(300 * u64::from(one || other)));
        assert_eq!(effects, [Effect::Alone(3), Effect::None, Effect::None]);
    }

    #[test]
    fn a_fault_within_a_longer_one_has_no_effect() {
        let effects = effects(|[long, short, _]| (900 * u64::from(long)).max(300 * u64::from(short)));
        assert_eq!(effects, [Effect::Alone(3), Effect::None, Effect::None]);
    }
}

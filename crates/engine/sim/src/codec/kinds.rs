//! The codes of all structs and enums. The order of the fields and the numbers of the variants are part of
//! the code. So a new variant gets a new number, and a number is never used again.

use recraft_checks::Property;
use recraft_i18n::NodeNames;
use recraft_protocol::edition::Edition;
use recraft_protocol::io::Timer;
use recraft_protocol::keys::KeyRange;
use recraft_protocol::machine::Operation;
use recraft_protocol::settings::{Delay, Extensions, MembershipScheme, Reads, Settings, Timing};
use recraft_protocol::table::Table;

use crate::baseline::ManagerSetup;
use crate::chance::Chance;
use crate::command::{Command, Part, TimedCommand};
use crate::environment::{Change, LinkSetup, Region, Site};
use crate::placement::Clients;
use crate::run::Moment;
use crate::setup::{ClusterSetup, NetworkSetup, Setup, UNRECORDED_EDITION};
use crate::stage::{NodeStage, StagedEntry};
use crate::turn::Answer;

use super::{Codec, Reader, Unreadable, write_number};

crate::codec_of_record!(Delay { min_us, max_us });
crate::codec_of_record!(Timing { election, heartbeat_us, retry_us });
crate::codec_of_record!(Settings { timing, extensions, mistakes });
crate::codec_of_record!(Extensions {
    fast_backup,
    window,
    batch,
    compact_after,
    chunk,
    sessions,
    reads,
    pre_vote,
    check_quorum,
    transfer,
    learners,
    membership,
});
crate::codec_of_choice!(Reads { 0 => ThroughLog, 1 => ReadIndex, 2 => Lease });
crate::codec_of_choice!(MembershipScheme { 0 => ReCraft, 1 => OneAtATime, 2 => Joint });

crate::codec_of_record!(KeyRange { start, end });
crate::codec_of_record!(ClusterSetup { cluster, members, ranges });
crate::codec_of_record!(StagedEntry { term, operation });

/// Flags in the number of duplicated messages, which needs only the lower 32 bits. They say that a bandwidth, a manager
/// setup, an edition or names follow. Old codes have none of them, so they can still be read.
const HAS_BANDWIDTH: u64 = 1 << 32;
const HAS_MANAGER: u64 = 1 << 33;
const HAS_EDITION: u64 = 1 << 34;
const HAS_NAMES: u64 = 1 << 35;
/// This flag stands for keyed chance, and nothing follows for it.
const HAS_KEYED_CHANCE: u64 = 1 << 36;

/// The parts of a setup that are written with its network.
#[derive(Default, PartialEq)]
struct Extras {
    manager: Option<ManagerSetup>,
    edition: Option<Edition>,
    names: NodeNames,
    chance: Chance,
}

fn write_network(
    network: &NetworkSetup,
    Extras { manager, edition, names, chance }: Extras,
    out: &mut Vec<u8>,
) {
    let NetworkSetup { latency, loss_ppm, duplication_ppm, bytes_per_second } = network;
    latency.write(out);
    loss_ppm.write(out);
    let said = |is: bool, flag: u64| if is { flag } else { 0 };
    let more = said(bytes_per_second.is_some(), HAS_BANDWIDTH)
        | said(manager.is_some(), HAS_MANAGER)
        | said(edition.is_some(), HAS_EDITION)
        | said(!names.is_empty(), HAS_NAMES)
        | said(chance == Chance::Keyed, HAS_KEYED_CHANCE);
    write_number(u64::from(*duplication_ppm) | more, out);
    bytes_per_second.iter().for_each(|rate| rate.write(out));
    manager.iter().for_each(|manager| manager.write(out));
    edition.iter().for_each(|edition| edition.write(out));
    if !names.is_empty() {
        names.write(out);
    }
}

fn read_network(from: &mut Reader<'_>) -> Result<(NetworkSetup, Extras), Unreadable> {
    let latency = Codec::read(from)?;
    let loss_ppm = Codec::read(from)?;
    let number = from.number()?;
    if number >= 2 * HAS_KEYED_CHANCE {
        return Err(Unreadable::Number);
    }
    let bytes_per_second = if number & HAS_BANDWIDTH == 0 { None } else { Some(Codec::read(from)?) };
    let manager = if number & HAS_MANAGER == 0 { None } else { Some(Codec::read(from)?) };
    let edition = if number & HAS_EDITION == 0 { None } else { Some(Codec::read(from)?) };
    let names = if number & HAS_NAMES == 0 { NodeNames::new() } else { Codec::read(from)? };
    let chance = if number & HAS_KEYED_CHANCE == 0 { Chance::Shared } else { Chance::Keyed };
    let duplication_ppm = number as u32;
    Ok((
        NetworkSetup { latency, loss_ppm, duplication_ppm, bytes_per_second },
        Extras { manager, edition, names, chance },
    ))
}

impl Codec for Edition {
    fn write(&self, out: &mut Vec<u8>) {
        u32::from(*self).write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let number = u32::read(from)?;
        Self::try_from(number).map_err(|_| Unreadable::Kind(number.into()))
    }
}

impl Codec for NodeNames {
    fn write(&self, out: &mut Vec<u8>) {
        self.written().write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Ok(Table::read(from)?.into_iter().collect())
    }
}

impl Codec for NetworkSetup {
    fn write(&self, out: &mut Vec<u8>) {
        write_network(self, Extras::default(), out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let (network, extras) = read_network(from)?;
        if extras == Extras::default() { Ok(network) } else { Err(Unreadable::Number) }
    }
}

/// In the place of the vote, this number says that the node leads. Its vote follows. Old codes have only 0 and 1 there.
const LEADS: u64 = 2;

impl Codec for NodeStage {
    fn write(&self, out: &mut Vec<u8>) {
        let Self { term, vote, log, commit, leads } = self;
        term.write(out);
        if *leads {
            write_number(LEADS, out);
        }
        vote.write(out);
        log.write(out);
        commit.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let term = Codec::read(from)?;
        let (leads, vote) = match from.number()? {
            0 => (false, None),
            1 => (false, Some(Codec::read(from)?)),
            LEADS => (true, Codec::read(from)?),
            other => return Err(Unreadable::Kind(other)),
        };
        Ok(Self { term, vote, log: Codec::read(from)?, commit: Codec::read(from)?, leads })
    }
}

impl Codec for Setup {
    fn write(&self, out: &mut Vec<u8>) {
        let Self { seed, chance, edition, clusters, spares, network, settings, stage, manager, names } = self;
        seed.write(out);
        clusters.write(out);
        spares.write(out);
        let manager = Some(*manager).filter(|manager| *manager != ManagerSetup::default());
        let edition = Some(*edition).filter(|edition| *edition != UNRECORDED_EDITION);
        write_network(network, Extras { manager, edition, names: names.clone(), chance: *chance }, out);
        settings.write(out);
        stage.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let seed = Codec::read(from)?;
        let clusters = Codec::read(from)?;
        let spares = Codec::read(from)?;
        let (network, Extras { manager, edition, names, chance }) = read_network(from)?;
        let manager = manager.unwrap_or_default();
        let edition = edition.unwrap_or(UNRECORDED_EDITION);
        let settings = Codec::read(from)?;
        let stage = Codec::read(from)?;
        Ok(Self { seed, chance, edition, clusters, spares, network, settings, stage, manager, names })
    }
}

crate::codec_of_record!(Part { members, ranges });

crate::codec_of_choice!(Timer {
    0 => Election,
    1 => Heartbeat,
    2 => Pull,
    3 => Merge,
    4 => LeaderAlive,
});

crate::codec_of_choice!(Operation {
    0 => Get { key },
    1 => Put { key, value },
    2 => Append { key, value },
    3 => Delete { key },
    4 => CompareAndSet { key, expected, value },
});

crate::codec_of_choice!(Command {
    0 => Crash { node },
    1 => Restart { node },
    2 => Timeout { node },
    3 => Partition { groups },
    4 => Heal,
    5 => CutLink { from, to },
    6 => MendLink { from, to },
    7 => Drop { flight },
    8 => Delay { flight, by_us },
    9 => Duplicate { flight },
    10 => SetNetwork { network },
    11 => Hold,
    12 => Release,
    13 => Deliver { flight, up_to },
    14 => FireTimer { node, timer },
    15 => Request { client, operation },
    16 => RequestAt { client, node, operation },
    17 => Load { clients, pause_us },
    18 => AddSpare { node },
    19 => ChangeMembers { cluster, add, remove },
    20 => Split { cluster, into },
    21 => Merge { coordinator, others, members },
    22 => CancelMerge { cluster, txid },
    23 => TransferLeadership { cluster, to },
    24 => ChangeLearners { cluster, add, remove },
    25 => SetSettings { settings },
    26 => Catch { flight },
    27 => Arrive { flight },
    28 => ManagedSplit { cluster, into },
    29 => ManagedMerge { clusters, members },
    30 => CrashManager,
    31 => RestartManager,
    32 => Pause { node },
    33 => Resume { node },
    34 => LoseDisk { node },
    35 => Compact { node, up_to },
    36 => SetRules { text },
    37 => SetClock { node, speed_ppm },
    38 => SetElectionTimeout { node, timeout },
    39 => SetEnvironment { change },
    40 => CrashRegion { region },
    41 => RestartRegion { region },
    42 => Decide { flight, answer },
    43 => DecideAtTimer { node, timer, answer },
    44 => SkipNoOp { node },
    45 => Promote { cluster, learners, if_caught_up },
    46 => LoseEntries { node, count },
    47 => ForceMembers { cluster, members },
    48 => PlaceClients { clients, beside },
});
crate::codec_of_choice!(Clients { 0 => One(client), 1 => Load });

crate::codec_of_record!(TimedCommand { at_us, command });
crate::codec_of_choice!(Answer {
    0 => Vote(yes),
    1 => Accept(yes),
    2 => Keep(index),
    3 => Commit(yes),
    4 => Lead(yes),
    5 => Alone(yes),
    6 => Start(yes),
});

crate::codec_of_record!(Region { name, nodes });
crate::codec_of_record!(LinkSetup { latency, loss_ppm, bytes_per_second });
crate::codec_of_choice!(Site { 0 => Node(node), 1 => Region(name) });
crate::codec_of_choice!(Change {
    0 => Regions { regions },
    1 => Link { from, to, both, setup },
    2 => BetweenRegions { setup },
    3 => Disk { node, write },
    4 => HeartbeatsSkipDisk { on },
    5 => Clients { region },
    6 => Patience { us },
    7 => FirstElectionAtOnce { on },
    8 => Usual,
});

crate::codec_of_choice!(Property {
    0 => ElectionSafety,
    1 => LeaderAppendOnly,
    2 => LogMatching,
    3 => LeaderCompleteness,
    4 => StateMachineSafety,
    5 => TimeNeverGoesBack,
    6 => BoundaryAgreement,
    7 => RangeOwnership,
    8 => TwoPhaseAgreement,
    9 => NoDoubleVote,
    10 => Linearizability,
    11 => ExactlyOnce,
    12 => NothingLost,
    13 => CommittedOnQuorum,
});

crate::codec_of_record!(ManagerSetup { start_us });

impl Codec for Moment {
    fn write(&self, out: &mut Vec<u8>) {
        self.at_us.write(out);
        (self.given as u64).write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let at_us = from.number()?;
        let given = u32::read(from)? as usize;
        Ok(Self { at_us, given })
    }
}

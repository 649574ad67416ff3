//! The protocol of ReCraft Lab: Raft, and ReCraft as its extension, as a deterministic state machine.
//!
//! # How it works
//!
//! A [`node::Node`] handles one [`io::Input`] at a time: a message, a timer that ran out, or a request from a
//! client or an administrator. It writes the results into an [`io::Output`]: messages to send, timers to set,
//! responses to clients, and [`observation::Observation`]s, which say what it did and why.
//!
//! A node has no clock, no random numbers, no network and no disk. The crate is `no_std`, so the compiler
//! checks this. All data that must survive a crash is in [`durable::Durable`]. It must be on disk before the
//! messages of the same call are sent.
//!
//! # Raft in short
//!
//! The nodes of a cluster replicate one log. In each *term*, a majority elects at most one *leader*. The
//! leader appends the commands of clients to its log and sends them to the other nodes.
//!
//! An entry of the leader's own term is *committed* when a majority has it. Then it can never be lost. A
//! candidate needs the votes of a majority, so at least one of its voters must have the entry. No node votes
//! for a candidate whose log is less up to date than its own.
//!
//! This is explained in Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm*, 2014.
//! Section numbers (§) without a name refer to this paper.
//!
//! # ReCraft in short
//!
//! With ReCraft (Xiong et al., DSN 2025), clusters reconfigure themselves without an external manager.
//!
//! - **Epochs** come before terms. Logical time is `(epoch, term)`, and what Raft says about terms is true
//!   for this pair ([`types::EpochTerm`]). The epoch goes up with every split and every merge. A node enters
//!   the next epoch only by committing the entry that ends its own, the *epoch boundary*.
//! - **Membership change**: any number of nodes at once. The first entry sets a quorum that overlaps every
//!   quorum before it. A second entry changes it back to a majority ([`membership`]).
//! - **Split**: `C_joint` commits with the old quorum. Then `C_new` commits with a majority of the leader's
//!   own subcluster. This subcluster is now a separate cluster with the same leader. Until `C_new` has
//!   committed, elections need a majority of *every* subcluster ([`config`]).
//! - **Merge**: the clusters use two-phase commit, with both phases in their logs. Then every node creates a
//!   last snapshot of its cluster, and the nodes exchange these snapshots. The new cluster elects a leader.
//! - **Pull**: nodes never vote or accept entries across epochs. A node that learns of a later epoch asks for
//!   the committed entries of its own cluster, up to the epoch boundary. Then it enters the next epoch.
//!
//! # Figure 2, line by line
//!
//! Put Figure 2 of the Raft paper beside these tables. The link of a function opens its file in the folder `node`.
//! Start with [`on_append`][append] and
//! [`on_request_vote`][election]. On a first reading, skip what concerns `exchange`, `spare` and epochs.
//!
//! The function of a rule contains Raft's answer, and often two more things. `settings.makes(…)` is a [deliberate
//! mistake](mistakes), and is false by default. `out.decide(…)` and `out.number(…)` return their second argument, unless
//! a reader has [changed the rule](rules).
//!
//! ## State
//!
//! | In the paper | Here |
//! | --- | --- |
//! | on disk: `currentTerm`, `votedFor`, `log[]` | [`at`](durable::Durable::at), [`voted_for`](durable::Durable::voted_for), [`log`](durable::Durable::log) |
//! | in memory: `commitIndex`, `lastApplied` | [`commit`](node::Volatile::commit), [`applied`](node::Volatile::applied) |
//! | on a leader: `nextIndex[]`, `matchIndex[]` | [`next`](node::Progress::next), [`matched`](node::Progress::matched) |
//! | what a restart keeps, and what begins again | [`survive_restart`][mod], [`recover`][state] |
//!
//! ## AppendEntries
//!
//! The request is [`Append`](message::Body::Append). The results are [`AppendAccepted`](message::Body::AppendAccepted)
//! and [`AppendRefused`](message::Body::AppendRefused). The receiver is [`on_append`][append].
//!
//! | The receiver | Function |
//! | --- | --- |
//! | 1. refuses if `term` is lower than `currentTerm` | [`on_message_of_own_cluster`][dispatch] |
//! | 2. refuses if it lacks the entry `prevLogIndex`, `prevLogTerm` | [`accepts`][append], [`retry_after`][append] |
//! | 3. deletes a conflicting entry, and all after it | [`last_to_keep`][append], [`truncate`][append] |
//! | 4. appends the entries that it lacks | [`append_new_entries`][append], [`index_to_acknowledge`][append] |
//! | 5. raises `commitIndex` to `leaderCommit`, but not beyond the message | [`learn_commit`][commit] |
//!
//! ## RequestVote
//!
//! The request is [`RequestVote`](message::Body::RequestVote). The results are [`VoteGranted`](message::Body::VoteGranted)
//! and [`VoteRefused`](message::Body::VoteRefused). The receiver is [`on_request_vote`][election].
//!
//! | The receiver | Function |
//! | --- | --- |
//! | 1. refuses if `term` is lower than `currentTerm` | [`on_message_of_own_cluster`][dispatch] |
//! | 2. votes if `votedFor` allows it, and the candidate's log is up to date | [`vote`][election] |
//!
//! ## Rules for servers
//!
//! | Who | Rule | Function |
//! | --- | --- | --- |
//! | all | apply the entries between `lastApplied` and `commitIndex` | [`apply_committed`][commit] |
//! | all | after a higher term in a message: enter it, and be a follower | [`raise_term`][election] |
//! | follower | answer candidates and leaders | [`on_message_of_own_cluster`][dispatch] |
//! | follower | without a leader's message or a granted vote for a while: be a candidate | [`restart_election_timer`][election], [`on_election_timeout`][election] |
//! | candidate | enter the next term, vote for itself, ask the others | [`start_election`][election], [`request_votes`][election] |
//! | candidate | with the votes of a majority: be the leader | [`on_vote_granted`][election], [`wins`][election] |
//! | candidate | after AppendEntries from a new leader: be a follower | [`follow_leader`][election] |
//! | candidate | after another timeout: start the next election | [`on_election_timeout`][election] |
//! | leader | send heartbeats, at once and again and again | [`become_leader`][election], [`on_heartbeat_due`][replication] |
//! | leader | append a client's command, and respond when it is applied | [`on_client`][client], [`propose`][replication], [`apply_command`][commit] |
//! | leader | send a follower the entries from `nextIndex` on | [`send_append`][replication] |
//! | leader | after a success: raise `nextIndex` and `matchIndex` | [`on_append_accepted`][replication], [`accepted`][progress] |
//! | leader | after a mismatch: lower `nextIndex`, and try again | [`on_mismatch`][replication], [`mismatched`][progress] |
//! | leader | commit an entry `N` that a majority has, if it is from `currentTerm` | [`advance_commit_index`][commit], [`reached`][commit], [`commits`][commit] |
//!
//! A new leader's first message is not empty: it contains a no-op entry (§8). The rest of the paper is in
//! [`compact`][compaction], [`send_snapshot`][send_snapshot] and [`on_install_snapshot`][install] (§7), and in
//! [`applies`][commit] and [`may_read`][read] (§8).
//!
//! # ReCraft, step by step
//!
//! Each reconfiguration begins in [`on_admin`][client], and needs the preconditions in [`may_reconfigure`][reconfigure].
//! When one of its entries has committed, any leader takes the next step in [`continue_reconfiguration`][reconfigure].
//!
//! | Membership change | Function |
//! | --- | --- |
//! | 1. The leader appends the new members, with a quorum that overlaps every old one | [`plan_membership_change`][reconfigure], [`quorum_after_adding`][reconfigure] |
//! | 2. When this has committed, it changes the quorum back to a majority | [`continue_membership_change`][reconfigure] |
//! | 3. New nodes join with a snapshot, and removed nodes become spare | [`join`][join], [`release_removed_nodes`][commit] |
//!
//! | Split | Function |
//! | --- | --- |
//! | 1. The leader appends `C_joint` | [`plan_split`][reconfigure] |
//! | 2. From now on, an election needs a majority of every subcluster | [`election_quorum`][quorums], [`wins_during_split`][election] |
//! | 3. A quorum of the old cluster commits `C_joint`. The leader appends `C_new` | [`append_split_new`][reconfigure] |
//! | 4. A majority of the leader's subcluster commits `C_new` | [`commit_quorum`][quorums], [`commits_during_split`][commit] |
//! | 5. The leader enters the next epoch, and stays leader if it has appended `C_new` | [`cross_split`][boundary], [`stay_leader`][boundary] |
//! | 6. It tells all nodes of the old cluster, which then cross, too | [`notify_all`][boundary], [`on_notify_commit`][catch_up] |
//!
//! | Merge | Function |
//! | --- | --- |
//! | 1. The coordinator commits `C_TX`, and asks the other clusters | [`plan_merge`][merge], [`continue_merge`][merge] |
//! | 2. Each of them commits `C_TX` and votes yes, or it votes no | [`on_prepare`][participant], [`vote_yes`][participant], [`vote_no`][participant] |
//! | 3. The coordinator commits the outcome: `C_new` or `C_abort` | [`on_merge_vote`][merge], [`decides_merge`][merge], [`decide_merge`][merge], [`abort`][merge] |
//! | 4. It tells the others, which commit the outcome, too | [`announce_merge`][merge], [`announce_abort`][merge], [`on_outcome`][participant] |
//! | 5. A prepared cluster that hears nothing asks, and never decides alone | [`ask_for_outcome`][participant] |
//! | 6. Each node seals a last snapshot of its cluster, and enters the new epoch | [`cross_merge`][boundary], [`seal`][boundary] |
//! | 7. The nodes exchange these snapshots. A node with all of them can become leader | [`request_missing_parts`][exchange], [`on_pull_part`][exchange], [`starts_merged`][exchange], [`complete_merge`][exchange] |
//!
//! | Pull | Function |
//! | --- | --- |
//! | 1. A node refuses a request from an earlier epoch, and so tells the sender of its own | [`on_message_of_earlier_epoch`][dispatch] |
//! | 2. A node that learns of a later epoch asks for the entries of its cluster | [`on_message_of_later_epoch`][dispatch], [`start_pull`][catch_up] |
//! | 3. A node that has crossed sends them, up to the epoch boundary | [`on_pull_log`][catch_up], [`entries_to_pull`][catch_up] |
//! | 4. Without an answer, the lagging node asks the next member | [`on_pull_due`][catch_up] |
//! | 5. It appends and commits the entries, and crosses the boundary in the same step | [`on_pulled_log`][catch_up], [`on_pulled_snapshot`][catch_up] |
//! | 6. If it has missed several epochs, it pulls again | [`pull_again_if_behind`][catch_up] |
//! | 7. It handles the latest request that it had to refuse | [`keep_if_early`][early], [`handle_early_request`][early] |
//!
//! The stories in `crates/lab/scenario/tests/raft` of the repository show all this at work, with what each node did and why.
//!
//! [append]: ../src/recraft_protocol/node/append.rs.html
//! [boundary]: ../src/recraft_protocol/node/boundary.rs.html
//! [catch_up]: ../src/recraft_protocol/node/catch_up.rs.html
//! [client]: ../src/recraft_protocol/node/client.rs.html
//! [commit]: ../src/recraft_protocol/node/commit.rs.html
//! [compaction]: ../src/recraft_protocol/node/compaction.rs.html
//! [dispatch]: ../src/recraft_protocol/node/dispatch.rs.html
//! [early]: ../src/recraft_protocol/node/early.rs.html
//! [election]: ../src/recraft_protocol/node/election.rs.html
//! [exchange]: ../src/recraft_protocol/node/exchange.rs.html
//! [install]: ../src/recraft_protocol/node/install.rs.html
//! [join]: ../src/recraft_protocol/node/join.rs.html
//! [merge]: ../src/recraft_protocol/node/merge.rs.html
//! [mod]: ../src/recraft_protocol/node/mod.rs.html
//! [participant]: ../src/recraft_protocol/node/participant.rs.html
//! [progress]: ../src/recraft_protocol/node/progress.rs.html
//! [quorums]: ../src/recraft_protocol/node/quorums.rs.html
//! [read]: ../src/recraft_protocol/node/read.rs.html
//! [reconfigure]: ../src/recraft_protocol/node/reconfigure.rs.html
//! [replication]: ../src/recraft_protocol/node/replication.rs.html
//! [send_snapshot]: ../src/recraft_protocol/node/send_snapshot.rs.html
//! [state]: ../src/recraft_protocol/node/state.rs.html
//!
//! # Modules
//!
//! - Basics: [`types`], [`quorum`], [`config`] (members and reconfigurations), [`log`], [`machine`] (the
//!   key-value store), [`message`], [`observation`] and [`io`].
//! - The folder `containers` has no rule of the protocol: [`text`], [`value`], [`entries`] and [`table`].
//! - [`node`] has one file for each role, reconfiguration and extension.
//!
//! # Our own choices
//!
//! The ReCraft paper does not decide everything. These are our choices, and where we differ from the paper.
//!
//! ## Epochs and splits
//!
//! - **The first leader of a new epoch.** A node enters an epoch at term 0, without a vote. One leader can
//!   stay leader at `(e + 1, 0)`: the one that appended a split's `C_new`, and committed it in the same term.
//!   All other nodes are followers, so `(e + 1, 0)` has at most one leader. If a leader kept its higher term,
//!   it could replace this leader without an election.
//! - **Elections stay joint until `C_new` has committed.** Otherwise, an old leader's `C_new` could be
//!   committed by its subcluster, while another subcluster commits a different one.
//! - **A node never accepts entries of a later epoch.** If it did, and kept its own term, it could still
//!   accept entries from an old leader of its own epoch.
//! - **A request that overtakes the notice of a split or merge** is refused, but the node keeps it, and handles it again
//!   when it is ready (`early`). Otherwise, a new cluster would wait for a heartbeat or an election timeout.
//! - **Commands during a split** wait until `C_new` has committed, which takes one round trip. The leader
//!   then proposes them in the new epoch.
//! - **The log ends at the epoch boundary.** An old leader may have appended entries after it. Each node
//!   deletes them when it crosses. After a split, the log continues with the next index. After a merge, a new
//!   log starts with a genesis entry, which is committed from the start.
//! - **A subcluster needs data to start with.** The leader refuses a split if no member of a subcluster has
//!   acknowledged the present configuration. These members may be new nodes without data, which no other node
//!   would help. The same rule is valid for a merge that removes nodes, if some nodes of a cluster stay.
//!
//! ## Merges
//!
//! - **`NotifyCommit` also ends the epoch of a merge**, not only that of a split. A node that has the entry
//!   does not need to pull.
//! - **Members of a merged cluster** can vote immediately. But they start elections and acknowledge entries
//!   only when they have all snapshots. So a leader has all data, and a quorum has all data when an entry
//!   commits.
//! - **More nodes can help a lagging node.** The nodes that crossed the boundary themselves can help it, and
//!   so can the nodes that received its cluster's snapshot in a merge. All of them may be gone. But a cluster remembers
//!   from which clusters it comes ([`past`]). So any member can send the node its present data, if the node is a member,
//!   too. The node then joins like a new one: it has not promised anything in this cluster yet.
//! - **New members announce earlier aborts.** A prepared cluster asks the members that the coordinator had when the merge
//!   began. If a later member leads the coordinator, it tells the other clusters that the merge was aborted.
//!
//! ## Joining and leaving
//!
//! - **Joining** needs a snapshot. A spare node asks for it when a leader sends it entries. The node counts,
//!   and can vote, as soon as the entry that adds it is appended. Otherwise, the cluster might not be able to
//!   elect a leader if the present one crashed. The snapshot can be older than this entry, and so can the logs of other
//!   members. So the node believes a report of its removal only if it names a later entry
//!   ([`added_after`](durable::Durable::added_after)).
//! - **Returning.** A node that returns to a cluster uses its old log again. If it was in other clusters in
//!   between, it first needs the entries that it had when it left. Until then, it does not acknowledge
//!   entries or help to elect a leader without them ([`durable::Left`]). A node that forgot its removal could
//!   help to bring back an old configuration. A node never returns to a cluster whose epoch has ended for it,
//!   or to one from which this cluster comes.
//!   (The random runs in `tests/protocol/chance.rs` found this problem, with three reconfigurations and a
//!   delayed snapshot from the first leader.)
//! - **Leaving.** The leader sends a leaving node all entries up to the one that removes it. A node that
//!   missed this entry learns of its removal when it asks for votes, or when it refuses entries because of its higher
//!   term. The other nodes do not enter this term, so it does not disturb them. A node that its latest configuration excludes first asks whether this
//!   configuration has committed. Without an answer, it may start an election, because it may be the only
//!   node that can commit the configuration (Ongaro's dissertation, §4.2.2).
//! - **A node that has left names the members that stayed.** A lagging node, a candidate or a cluster of a
//!   merge may know only nodes that have left. Their answer contains the committed entry that removed them.
//!   The node that asked follows only an answer with a later entry than the ones before, until its timer runs
//!   out again. So two nodes that have left and name each other cannot keep it busy for ever, and the answer
//!   of the node that left last is always followed. (Random runs found such an endless exchange.)
//! - **A leaving node still receives heartbeats** until its removal has committed. It may need entries that
//!   are already compacted, and a snapshot would tell it that it is being added. Without heartbeats, it would
//!   start elections, and every leader that could commit its removal might have to step down.
//! - **Adding and removing nodes in one request.** The order is the one whose largest quorum is smaller.
//!
//! # Who waits for what
//!
//! A node must not wait for a certain machine or a single message if the present members can help. *Retry* is
//! [`retry_us`](settings::Timing::retry_us), and a *timeout* is an election timeout.
//!
//! | Who | Waits for | From whom | Who else can give it | How often it is asked for |
//! | --- | --- | --- | --- | --- |
//! | a follower or candidate | a leader, or votes | the members | any quorum. A node that has left names the members that stayed | each timeout |
//! | a leader | acknowledgements | the members | any quorum | each heartbeat |
//! | a leader with a read | a round of heartbeats | the members | any quorum | each heartbeat |
//! | a leader that transfers its leadership | the new leader | one member | no other node: it gives the transfer up | each heartbeat, for one timeout |
//! | a new or lagging member | a snapshot | the leader | the next leader | after 4 timeouts (a chunk: 1). The pause doubles, up to 32 timeouts |
//! | a leader | the answer to a snapshot | its receiver | the answer to any later heartbeat says the same | each heartbeat |
//! | a leader that wants to compact | a follower that needs the entries | this follower | no other node: at the limit of its log, it compacts anyway. The follower then gets a snapshot | each heartbeat |
//! | a removed node | the news of its removal | the leader | any member, and any node that has left since | each timeout |
//! | a node of an earlier epoch | the entries up to the epoch boundary | a node that has crossed | any member of its new cluster sends the present data | each retry, twice for each member. Then again after each message from a later epoch |
//! | a coordinator | the votes for a merge | the leader of each cluster | any member names the leader. An administrator can cancel the merge | each retry, one member after the other |
//! | a prepared cluster | the outcome | the coordinator's members at that time | any node that knows it. A later member that leads the coordinator announces aborts, and repeats this every 64 timeouts | each retry, one member after the other |
//! | a coordinator | the acknowledgement of an abort | each cluster | any member that knows the abort. If no member answers, the next abort has its turn | each retry, one member after the other |
//! | a member of a merged cluster | the snapshots of the old clusters | their members | any member that has them. A leader that does not have them sends the present data | each retry, one node after the other |
//! | a node that a merge has freed | each member to have all snapshots | these members | no other node, but it can join a cluster meanwhile, and keeps its snapshot there | each retry |
//! | a leader with data of an earlier epoch | the promise that no node needs it | all nodes of that time | no other node. Only the deletion waits | every 4 heartbeats |
//!
//! Two things have no substitute: a quorum, and the last snapshot of each old cluster until a quorum of the merged
//! cluster has all data.
//!
//! # Raft's extensions and deliberate mistakes
//!
//! Each of Raft's extensions is a setting in [`settings::Extensions`]. In [`node`], they are in these files:
//!
//! - `progress`: fast log backtracking and pipelining;
//! - `compaction`, `send_snapshot` and `install`: log compaction, and snapshots in chunks;
//! - `read`: reads with ReadIndex or with a lease;
//! - `election` and `transfer`: Pre-Vote, CheckQuorum and the transfer of leadership;
//! - `reconfigure`: learners, and Raft's two ways to change members ([`membership`]).
//!
//! They add these rules:
//!
//! - **A snapshot can take longer than an election timeout.** Until it arrives, the follower gets heartbeats. The leader
//!   repeats the snapshot only after some time, because it cannot know whether it was lost. It keeps the entries that
//!   its followers lack, up to one limit. So one snapshot is usually enough.
//! - **A lease is counted in heartbeats**, because a node has no clock. It ends one heartbeat early. A
//!   follower that may be part of a lease does not start an election, even if you make it time out. After a
//!   restart, it waits as if it had just received a message from a leader. A leader that has told another
//!   node to start an election has no lease in this term any more, because this message can arrive late.
//!   If the process was paused, the program tells the node ([`node::Node::note_pause`]), and the lease ends.
//! - **Reads at the end of an epoch.** When a leader has appended the entry that ends its epoch, it does not
//!   answer reads. During a split, they wait for one round trip. During a merge, the client must ask again.
//! - **Learners** cannot take part in splits and merges, because they would not belong to any new cluster.
//! - **Data of earlier epochs** is deleted when no node needs it any more (`release`). This needs compaction.
//!   Every member of the old cluster must first promise that it will never need the data. After a merge, the
//!   members of the new cluster must promise it too. Nodes store this promise on disk.
//!
//! [`mistakes`] lists the deliberate mistakes. Each one is a small change next to the correct rule. [`edition`] keeps
//! what nodes did before a correction, for saved runs.
#![no_std]
#![warn(missing_docs)]
#![deny(rustdoc::broken_intra_doc_links)]

extern crate alloc;

pub mod config;
mod containers;
pub mod durable;
pub mod edition;
pub mod io;
pub mod keys;
pub mod log;
pub mod machine;
pub mod membership;
pub mod message;
pub mod mistakes;
pub mod node;
pub mod observation;
pub mod order;
pub mod past;
pub mod quorum;
pub mod rules;
pub mod settings;
pub mod snapshot;
pub mod types;

pub use containers::{entries, table, text, value};

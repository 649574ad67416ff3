//! Tests of the protocol's rules. Each test checks one statement of the papers on a few nodes, and delivers
//! their messages itself.

mod catch_up;
mod chance;
mod extensions;
mod figure_3;
mod first_page;
mod harness;
mod hostile;
mod membership;
mod merge;
mod raft;
mod reads;
mod referrals;
mod snapshots;
mod split;

//! What can happen after the last line. Each offer adds its lines.

use recraft_i18n::t;
use recraft_sim::environment::Region;

use super::Offer;
use super::story::Story;

pub(super) fn offers(story: &Story<'_>) -> Vec<Offer> {
    let text = story.source.text();
    let offer = |label: &str, line: &str| Offer { label: label.to_owned(), text: format!("{text}{line}\n") };
    let leader = story.leader();
    let follower = story.follower();
    let mut offers = Vec::new();
    // In a real outage, the cluster has already lost its leader.
    if !story.has_real_outages() {
        offers.extend([
            offer(t!("The leader crashes"), &format!("crash {leader}")),
            offer(t!("The leader is cut off"), &format!("cut off {leader}")),
            offer(t!("The leader's disk becomes slow"), &format!("set {leader} disk 200ms")),
            offer(t!("One link of the leader fails"), &format!("cut {follower} <-> {leader}")),
        ]);
    }
    let freeze = format!("let frozen be {follower}\npause frozen\nafter 3s\nresume frozen");
    offers.extend([
        offer(t!("A follower crashes"), &format!("crash {follower}")),
        offer(t!("A follower freezes for some time"), &freeze),
        offer(t!("A follower's disk becomes slow"), &format!("set {follower} disk 200ms")),
        offer(t!("Time passes"), "after 100ms to 200ms"),
        offer(t!("The network heals"), "heal"),
    ]);
    for Region { name, .. } in story.regions() {
        offers.push(offer(&t!("The region {name} fails", name), &format!("crash region {name}")));
    }
    offers
}

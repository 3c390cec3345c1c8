//! A vote is a band from the voter to the candidate. It has no arrowhead, which would look like a
//! message, but a check mark at the voter's end. A denial has only a cross there.
use crate::content::network::ballots::Ballot;
use crate::layout::ring::Ring;
use crate::marks::mark::{Group, Role};
use crate::marks::symbol::Symbol;
use sorting::SortWithKey;

const MARK_RADIUS: i32 = 7;

pub(super) fn draw(ballots: &[Ballot], ring: &Ring) -> Vec<Group> {
    let mut groups = Vec::from_iter(ballots.iter().filter_map(|ballot| draw_one(ballot, ring)));
    // No band covers the cross of a denial.
    groups.sort_with_key(|group| group.variant == DENIED);
    groups
}

const DENIED: &str = "is-denied";

fn draw_one(ballot: &Ballot, ring: &Ring) -> Option<Group> {
    let link = ring.link((ballot.voter, ballot.candidate))?;
    let at = link.start.moved(link.direction().times(f64::from(ring.reach() + MARK_RADIUS)));
    let group =
        Group::new(Role::Ballot, ballot.voter).row(ballot.candidate as usize).hue(ballot.hue);
    let (group, sign) = if ballot.is_granted {
        let band = if ballot.is_pre_vote { "ballot__band is-pre-vote" } else { "ballot__band" };
        (group.line(band, vec![at, ring.between_nodes(link).end]), Symbol::CheckMark)
    } else {
        (group.variant(DENIED), Symbol::Cross)
    };
    Some(group.circle("ballot__disc", at, MARK_RADIUS).symbol("ballot__sign", sign, at))
}

//! A vote is a broad arrow from the voter to the candidate. A denial is a cross on its link, before
//! the candidate.
use crate::geometry::Point;
use crate::geometry::vector::Vector;
use crate::marks::mark::{Group, Role};
use crate::marks::symbol::Symbol;
use crate::network::content::ballots::Ballot;
use crate::network::layout::{Ring, Way};
use sorting::SortWithKey;

pub(super) const DENIED: &str = "is-denied";

const CROSS_RADIUS: i32 = 6;
/// A cross is this part of its link away from the candidate's rim, so that two crosses are apart.
const CROSS_PLACE: f64 = 0.08;
/// Half the width of an arrow's shaft and of its head, and the length of its head.
const SHAFT: f64 = 3.0;
const HEAD: (f64, f64) = (8.0, 13.0);

pub(super) fn draw(ballots: &[Ballot], ring: &Ring) -> Vec<Group> {
    let mut groups = Vec::from_iter(ballots.iter().filter_map(|ballot| draw_one(ballot, ring)));
    // No arrow covers the cross of a denial.
    groups.sort_with_key(|group| group.variant == DENIED);
    groups
}

fn draw_one(ballot: &Ballot, ring: &Ring) -> Option<Group> {
    let link = ring.link((ballot.voter, ballot.candidate))?;
    let (way, ahead) = (ring.between_nodes(link), link.direction());
    let group =
        Group::new(Role::Ballot, ballot.voter).row(ballot.candidate as usize).hue(ballot.hue);
    if !ballot.is_granted {
        let at = way.point(1.0 - CROSS_PLACE).moved(ahead.times(-f64::from(CROSS_RADIUS)));
        return Some(with_cross(group.variant(DENIED), at));
    }
    let class = if ballot.is_pre_vote { "ballot__arrow is-pre-vote" } else { "ballot__arrow" };
    Some(group.line(class, arrow(way, ahead)))
}

pub(super) fn with_cross(group: Group, at: Point) -> Group {
    group.circle("ballot__disc", at, CROSS_RADIUS).symbol("ballot__sign", Symbol::Cross, at)
}

/// Returns the outline of an arrow, which starts and ends at its tip.
fn arrow(way: Way, ahead: Vector) -> Vec<Point> {
    let (half_head, head_length) = HEAD;
    let length = Vector::between(way.start, way.end).length();
    let neck = way.end.moved(ahead.times(-head_length.min(length)));
    let corners = [
        (way.end, 0.0),
        (neck, half_head),
        (neck, SHAFT),
        (way.start, SHAFT),
        (way.start, -SHAFT),
        (neck, -SHAFT),
        (neck, -half_head),
        (way.end, 0.0),
    ];
    corners.iter().map(|(at, aside)| at.moved(ahead.to_the_right().times(*aside))).collect()
}

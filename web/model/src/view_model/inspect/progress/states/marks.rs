//! The marks of the state diagram.
use super::{ArrowVm, FollowersVm, StateDiagramVm, StateVm};
use crate::action::Action;
use diagram::{Font, Group, Layer, Point, Rect, Still, Text, ink};

const STATE_WIDTH: i32 = 88;
const STATE_HEIGHT: i32 = 52;
/// The top left corners of Probe, Replicate and Snapshot.
const STATE_CORNERS: [(i32, i32); 3] = [(1, 26), (231, 26), (116, 112)];
/// The distance from the top of a state to the centre of its name.
const NAME_CENTRE: i32 = 13;
/// The distance from the top of a state to the centre of its followers.
const FOLLOWERS_CENTRE: i32 = 35;
const TOKEN_RADIUS: i32 = 12;
const TOKEN_PITCH: i32 = 27;
const LINE_HEIGHT: i32 = 13;

/// Where an arrow and its label are drawn.
struct Route {
    line: &'static str,
    /// The position of the tip, and its direction in degrees.
    tip: (i32, i32, i32),
    /// The centre of the label.
    label: (i32, i32),
    /// Whether the label keeps its line break.
    is_label_broken: bool,
}

/// The routes, in the order of [`StateDiagramVm::arrows`].
const ROUTES: [Route; 6] = [
    Route {
        line: "M18 26C16 0 50 0 48 22",
        tip: (48, 26, 92),
        label: (136, 12),
        is_label_broken: false,
    },
    Route { line: "M89 44H226", tip: (231, 44, 0), label: (160, 34), is_label_broken: false },
    Route { line: "M231 58H94", tip: (89, 58, 180), label: (160, 73), is_label_broken: true },
    Route {
        line: "M70 78L119 110",
        tip: (123, 113, 33),
        label: (172, 100),
        is_label_broken: false,
    },
    Route {
        line: "M284 78Q280 132 209 138",
        tip: (204, 138, 176),
        label: (284, 148),
        is_label_broken: true,
    },
    Route {
        line: "M116 138Q42 132 36 83",
        tip: (36, 78, 266),
        label: (46, 148),
        is_label_broken: true,
    },
];

impl StateDiagramVm {
    pub const SIZE: (i32, i32) = (320, 166);

    pub(crate) fn still(&self) -> Still {
        let mut groups = self.background();
        groups.extend(self.tokens().into_iter().map(|(_, marks)| marks));
        Still::new(Self::SIZE, vec![Layer::of("", groups)], self.description.clone())
    }

    /// Returns the arrows and the states, without the tokens.
    pub fn background(&self) -> Vec<Group> {
        let arrows = self.arrows.iter().zip(&ROUTES).map(|(vm, route)| arrow(vm, route));
        let states = self.states.iter().zip(STATE_CORNERS).map(|(vm, corner)| state(vm, corner));
        arrows.chain(states).collect()
    }

    /// Returns the action and the marks of each follower's token.
    pub fn tokens(&self) -> Vec<(&Action, Group)> {
        let mut all = Vec::new();
        for (state, (left, top)) in self.states.iter().zip(STATE_CORNERS) {
            let FollowersVm::Tokens(tokens) = &state.followers else { continue };
            let first = left + STATE_WIDTH / 2 - (tokens.len() as i32 - 1) * TOKEN_PITCH / 2;
            for (at, token) in (0..).zip(tokens) {
                let centre = Point::new(first + at * TOKEN_PITCH, top + FOLLOWERS_CENTRE);
                let marks = lit_if(token.has_moved)
                    .circle("state__box", centre, TOKEN_RADIUS)
                    .text(ink::STRONG, Text::centred(&token.node, Font::BOLD, centre));
                all.push((&token.toggle, marks));
            }
        }
        all
    }
}

fn lit_if(has_moved: bool) -> Group {
    Group::part().variant(if has_moved { "has-moved" } else { "" })
}

fn arrow(vm: &ArrowVm, route: &Route) -> Group {
    let (variant, ink, font) = if vm.is_bold {
        ("is-bold", ink::STRONG, Font::BOLD)
    } else {
        ("", ink::SOFT, Font::PLAIN)
    };
    let (x, y, degrees) = route.tip;
    let group = Group::part().variant(variant).path("flow__line", route.line.to_owned()).arrowhead(
        "flow__tip",
        Point::new(x, y),
        degrees,
    );
    let label = if route.is_label_broken { vm.label.clone() } else { vm.label.replace('\n', " ") };
    with_lines(group, &label, (ink, font), route.label)
}

fn state(vm: &StateVm, (left, top): (i32, i32)) -> Group {
    let (list, has_moved) = match &vm.followers {
        FollowersVm::Tokens(_) => (String::new(), false),
        FollowersVm::List { lines, has_moved } => (lines.join("\n"), *has_moved),
    };
    let x = left + STATE_WIDTH / 2;
    let group = lit_if(has_moved)
        .rect("state__box", Rect::new(left, top, STATE_WIDTH, STATE_HEIGHT), 10)
        .text(ink::STRONG, Text::centred(vm.name, Font::TITLE, Point::new(x, top + NAME_CENTRE)));
    with_lines(group, &list, (ink::STRONG, Font::PLAIN), (x, top + FOLLOWERS_CENTRE))
}

/// Adds the lines of `text`, centred around `(x, y)`.
fn with_lines(
    group: Group,
    text: &str,
    (ink, font): (&'static str, Font),
    (x, y): (i32, i32),
) -> Group {
    let first = y - (text.lines().count() as i32 - 1) * LINE_HEIGHT / 2;
    text.lines().zip(0..).fold(group, |group, (line, at)| {
        group.text(ink, Text::centred(line, font, Point::new(x, first + at * LINE_HEIGHT)))
    })
}

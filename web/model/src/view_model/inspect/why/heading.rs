//! The top of the Why panel: the question, what the value means, and the other values of its lane.

use super::title;
use crate::action::{Action, Why};
use crate::i18n::{args, keys};
use crate::view_model::Scene;
use crate::view_model::labels::Choice;
use diagram::meaning::{Meaning, Named};
use diagram::{DiagramVm, Group, Role, Shape, Target};
use raft_core::NodeId;

#[derive(Clone, Debug, PartialEq)]
pub struct HeadingVm {
    pub title: String,
    pub definition: String,
    /// The named values of the lane. The keyboard cannot reach them in the diagram, and they are
    /// small for a finger.
    pub values: Vec<Choice>,
}

/// Returns `None` unless the panel is open.
pub fn heading(scene: Scene, logs: Option<&DiagramVm>) -> Option<HeadingVm> {
    let (title, meaning, node, asked) = match &scene.run.panels.why {
        Some(answer) => {
            let watch = answer.watch;
            let node = watch.follower().unwrap_or(watch.node);
            let view = answer.lab.node_summaries().into_iter().find(|it| it.id == watch.node);
            (
                title(scene, answer),
                Meaning::of(watch.variable, view.as_ref()),
                node,
                Target::Why(watch),
            )
        }
        None => {
            let named @ Named { node, meaning } = scene.run.panels.defined?;
            let title =
                scene.fill(keys::WHY_TITLE_MEANING, args![name = meaning.name(scene.depth)]);
            (title, meaning, node, Target::Define(named))
        }
    };
    let definition = meaning.text(scene.locale, scene.depth);
    Some(HeadingVm {
        title,
        definition,
        values: logs.map(|it| values(it, node, asked)).unwrap_or_default(),
    })
}

fn values(logs: &DiagramVm, node: NodeId, asked: Target) -> Vec<Choice> {
    let lanes = logs.lanes.iter().filter(|lane| lane.head.node == node);
    let is_named = |it: &&Group| {
        matches!(it.role, Role::Head | Role::Value | Role::Disk | Role::Progress | Role::Ready)
    };
    let choice = |group: &Group| {
        let action: Action = match group.target? {
            Target::Why(watch) => Why::Ask(watch).into(),
            Target::Define(named) => Why::Define(named).into(),
            _ => return None,
        };
        let label = group.marks.iter().find_map(|mark| match &mark.shape {
            // The Ready line goes on with a long list.
            Shape::Text(_) if group.role == Role::Ready => Some("Ready".to_owned()),
            Shape::Text(text) => Some(text.words.to_string()),
            _ => None,
        })?;
        Some(Choice { label, selected: group.target == Some(asked), action })
    };
    lanes.flat_map(|lane| &lane.drawing.groups).filter(is_named).filter_map(choice).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Time, View};
    use crate::i18n::Locale;
    use crate::store::Store;
    use crate::store::base::prefs::Depth;
    use crate::store::screen::sizes::Size;
    use crate::view_model::log_diagram::log_diagram;

    fn logs(store: &Store) -> DiagramVm {
        log_diagram(store, Size::new(1000.0, 600.0))
    }

    #[test]
    fn every_value_has_its_tooltip_as_the_first_line_of_why_and_can_be_chosen_there() {
        for (depth, count) in [(Depth::Etcd, 26), (Depth::Paper, 16)] {
            let mut store = Store::with_options(&[("keys", "page")]);
            store.reduce(View::Depth(depth));
            let mut seen = 0;
            for lane in &logs(&store).lanes {
                let node = lane.head.node;
                let none = Target::Node(node);
                for Choice { label, action, .. } in values(&logs(&store), node, none) {
                    store.reduce(action);
                    let vm = heading(store.scene(), Some(&logs(&store))).expect(&label);
                    let shown =
                        lane.drawing.groups.iter().find(|it| it.words().starts_with(&label));
                    assert_eq!(shown.expect(&label).title, vm.definition);
                    let name = label.split([' ', ',']).next().unwrap().to_lowercase();
                    assert!(vm.definition.to_lowercase().contains(&name), "{label}: {vm:?}");
                    assert!(vm.values.iter().any(|it| it.selected && it.label == label));
                    seen += 1;
                }
            }
            assert_eq!(seen, count);
        }
    }

    #[test]
    fn a_definition_closes_like_an_answer() {
        for close in [Action::from(View::Escape), Time::Back.into(), Why::Close.into()] {
            let mut store = Store::fresh();
            store.reduce(Why::Define(Named { node: 1, meaning: Meaning::Storage }));
            assert!(store.screen().shows_why());
            store.reduce(close);
            assert!(!store.screen().shows_why());
        }
    }

    #[test]
    fn the_glossary_agrees_with_every_definition() {
        let glossary =
            include_str!("../../../../../../GLOSSARY.md").replace('`', "").to_lowercase();
        let cells = glossary.lines().filter_map(|row| row.strip_suffix(" |")?.rsplit(" | ").next());
        let meanings = Vec::from_iter(cells.filter(|it| it.split(' ').count() > 5));
        for meaning in Meaning::ALL {
            let text = meaning.text(Locale::EN, Depth::Etcd).replace('’', "'").to_lowercase();
            assert!(meanings.iter().any(|it| text.ends_with(&format!(" {it}."))), "{text}");
        }
    }
}

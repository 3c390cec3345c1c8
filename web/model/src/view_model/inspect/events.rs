//! The events of a step, which the Calls tab shows if the step has no calls.

use crate::i18n::{args, keys};
use crate::store::base::prefs::Depth;
use crate::view_model::Scene;
use crate::view_model::labels;
use crate::view_model::labels::Field;
use crate::view_model::network::messages;
use narration::events::{DETAIL_THRESHOLD, describe_events_in_order, main_event};

/// An event with at most this weight is listed only if it is the main event of its step.
const MAX_TRIVIAL_WEIGHT: u8 = 5;

/// The events of a step, and the details of the most important one.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DetailsVm {
    /// A sentence for each notable event of the step, with causes before their effects.
    pub events: Vec<String>,
    /// The fields of the step's most important event.
    pub fields: Vec<Field>,
    /// The section of the Raft paper that explains the event.
    pub section: Option<String>,
}

/// Builds the details. Only the etcd view has the minor events.
pub fn details(scene: Scene) -> DetailsVm {
    let locale = scene.locale;
    let is_etcd_view = scene.depth == Depth::Etcd;
    let timeline = &scene.run.timeline;
    // The events that separate two runs in a trace file did not happen in either run.
    let boundary = timeline.lab().recording().and_then(|it| it.run_boundary());
    let recorded = timeline.events().get(boundary.map_or(0, |it| it.reset_events)..);
    let events = describe_events_in_order(locale, recorded.unwrap_or_default());
    let Some(main) = main_event(&events) else {
        return DetailsVm::default();
    };
    let main_description = events[main].clone();
    let is_relevant =
        |weight| weight > MAX_TRIVIAL_WEIGHT && (is_etcd_view || weight >= DETAIL_THRESHOLD);
    let listed = events.iter().enumerate();
    let listed = listed.filter(|(at, event)| *at == main || is_relevant(event.weight));
    let section = main_description.source.map_or("", |source| source.section);
    DetailsVm {
        events: listed
            .map(|(_, event)| labels::event_text(locale, scene.depth, &event.text))
            .collect(),
        fields: if is_etcd_view {
            main_description.fields
        } else {
            with_paper_names(scene, main_description.fields)
        },
        section: (!section.is_empty())
            .then(|| locale.format(keys::EXPLAIN_SECTION, args![section])),
    }
}

/// Renames the fields of an event as in the paper's Figure 2, such as `Match` to `matchIndex`.
fn with_paper_names(scene: Scene, fields: Vec<Field>) -> Vec<Field> {
    let rename = |field: Field| match field.name.as_str() {
        "Match" => Field::new("matchIndex", field.value),
        "Next" => Field::new("nextIndex", field.value),
        "Commit" => Field::new("commitIndex", field.value),
        "MsgApp.LogTerm" => Field::new("prevLogTerm", field.value),
        // Figure 2 has no rejection hint, so this field gets a descriptive name.
        "MsgAppResp.LogTerm" => Field::new(scene.text(keys::FIELD_HINT_TERM), field.value),
        _ => field,
    };
    // In a message, the paper's name for a field depends on the message type.
    messages::renamed_fields(scene, &fields)
        .unwrap_or_else(|| fields.into_iter().map(rename).collect())
}

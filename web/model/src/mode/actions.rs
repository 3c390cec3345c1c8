//! The actions on the cluster that a mode offers, and where their buttons are.

use super::embedding::{Controls, Pane};
use super::size::{Control, SizeClass};
use super::{Activity, Course, Mode, Surface};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ActionOffers {
    /// Whether the user may send inputs to the simulator.
    pub accepts_input: bool,
    /// Whether the host page's script may send inputs, for which it needs no controls.
    pub accepts_host_input: bool,
    /// Whether inputs are rejected with the read-only notice. A trace or an etcd test script also
    /// rejects inputs, but with a different notice.
    pub is_readonly: bool,
    /// Whether the panels that change the cluster are available.
    pub has_panels: bool,
    /// Whether the app automatically plays the consequences of a user's action.
    pub plays_consequences: bool,
    /// Whether a toolbar above the logs has the actions on the selected node. Otherwise they appear
    /// in a bar when the user selects a node.
    pub has_toolbar: bool,
    /// Whether the user can choose the diagram and its focus. A card has those of its author.
    pub chooses_diagram: bool,
    /// Whether the ruler has a link to the legend. A card has a button for it instead.
    pub has_legend_link: bool,
    /// Whether the bar of node actions appears even before the user has selected a node.
    pub keeps_node_bar: bool,
    /// How many node actions fit in the toolbar or the bar. The others are in the *More* panel.
    pub node_action_count: usize,
    /// Whether the toolbar has less spacing.
    pub is_toolbar_tight: bool,
    /// Whether a click on the role or term of an unselected node selects the node, instead of
    /// opening the Why panel.
    pub selects_by_label: bool,
    /// Whether an action closes *More* or the partition editor, which would cover its result.
    pub closes_more: bool,
    /// Whether *Heal network* is beside the playback controls. The button below the narration would
    /// be off the screen.
    pub is_heal_in_footer: bool,
    pub has_proposal_field: bool,
    pub names_proposal_target: bool,
    /// Whether *Propose* is the primary button.
    pub is_proposal_primary: bool,
    pub can_cause_rejection: bool,
    /// Whether *Cause a rejection* moves from the toolbar to the panel of *More*.
    pub is_rejection_under_more: bool,
    /// Whether the switch of the random faults takes the place of *Cause a rejection*, which needs
    /// a cluster at rest.
    pub has_faults_in_toolbar: bool,
    /// Whether steady writes and random faults are offered. *More* has both switches.
    pub offers_load: bool,
    pub is_load_in_toolbar: bool,
    /// Whether Undo moves from the toolbar to the playback controls.
    pub is_undo_in_footer: bool,
    /// Whether the label of Undo names the action.
    pub names_undone_action: bool,
    /// Whether the Undo button can return to the previous run.
    pub can_undo_run: bool,
    /// Whether the step at which the run opens is kept for *Reset*.
    pub keeps_opening: bool,
    pub has_reset: bool,
    /// Whether a notice reports an undo or a new branch. It is omitted where it would cover the
    /// logs or the narration.
    pub has_routine_notices: bool,
}

impl ActionOffers {
    pub(super) fn of(mode: &Mode) -> Self {
        let (options, is_presenting) = (mode.options, mode.surface.is_presenting());
        let is_readonly = options.readonly || mode.activity.course() == Course::Practice;
        let accepts_host_input = mode.is_simulated && !is_readonly;
        let accepts_input = accepts_host_input && options.controls != Controls::None;
        let has_panels = accepts_input && surface_allows_panels(mode);
        let has_toolbar = has_toolbar(mode, accepts_input);
        let has_embedded_toolbar = has_toolbar && mode.surface.is_embedded();
        let is_phone = mode.surface == Surface::App
            && mode.size.class == SizeClass::Narrow
            && !mode.has_tall_timeline;
        let offers_load = has_toolbar
            && accepts_input
            && !mode.is_studying()
            && !mode.activity.has_predict_card();
        let lacks = |control| has_toolbar && !mode.size.toolbar_fits(control);
        // In a lesson, *Cause a rejection* would do the learner's task.
        let can_cause_rejection = accepts_input && !mode.is_in_lesson();
        let has_room_for_rejection = can_cause_rejection && !lacks(Control::CauseRejection);
        let chooses_diagram = options.shows(Pane::Logs)
            && (has_toolbar || mode.embeds_run() && options.controls == Controls::Full);
        ActionOffers {
            accepts_input,
            accepts_host_input,
            is_readonly,
            has_panels,
            plays_consequences: accepts_host_input
                && !mode.is_studying()
                && !(is_presenting && mode.slide.is_some()),
            has_toolbar,
            chooses_diagram,
            has_legend_link: chooses_diagram && !mode.is_studying(),
            keeps_node_bar: has_panels
                && mode.surface.is_embedded()
                && mode.activity == Activity::Goal,
            node_action_count: node_action_count(mode, has_toolbar, has_panels),
            is_toolbar_tight: lacks(Control::Isolate) && !mode.surface.is_embedded(),
            selects_by_label: has_embedded_toolbar,
            closes_more: has_embedded_toolbar || is_phone,
            is_heal_in_footer: is_phone
                && accepts_input
                && !mode.is_studying()
                && !mode.is_on_own_slide(),
            has_proposal_field: has_toolbar && accepts_input && mode.surface == Surface::App,
            names_proposal_target: !lacks(Control::ProposalTarget),
            is_proposal_primary: mode.embeds_run(),
            can_cause_rejection,
            is_rejection_under_more: lacks(Control::CauseRejection),
            has_faults_in_toolbar: has_room_for_rejection && mode.drive.runs_by_itself(),
            offers_load,
            is_load_in_toolbar: offers_load && !lacks(Control::Load),
            is_undo_in_footer: lacks(Control::Undo),
            names_undone_action: !has_embedded_toolbar,
            can_undo_run: !mode.is_studying() && !mode.surface.is_embedded(),
            keeps_opening: !mode.is_studying() && mode.surface.is_embedded(),
            has_reset: mode.embeds_run() && options.controls == Controls::Full,
            has_routine_notices: !is_presenting && !has_embedded_toolbar,
        }
    }
}

fn has_toolbar(mode: &Mode, accepts_input: bool) -> bool {
    match mode.surface {
        Surface::App => !mode.is_studying() || mode.activity == Activity::Goal,
        Surface::Presentation => mode.presents_free_play(),
        Surface::Embed => {
            let options = mode.options;
            let is_selected = options.controls == Controls::Full && options.shows(Pane::Client);
            mode.embeds_run() && is_selected && accepts_input
        }
        Surface::EmbeddedPresentation => false,
    }
}

fn surface_allows_panels(mode: &Mode) -> bool {
    match mode.surface {
        Surface::App => true,
        Surface::Presentation => mode.presents_free_play(),
        Surface::Embed => mode.options.has_actions(),
        Surface::EmbeddedPresentation => false,
    }
}

fn node_action_count(mode: &Mode, has_toolbar: bool, has_panels: bool) -> usize {
    let fits = |control: &Control| mode.size.toolbar_fits(*control);
    if !has_toolbar {
        // A phone shows only one action, so that the bar under the logs fits in one row.
        if mode.size.has_one_column() && has_panels { 1 } else { usize::MAX }
    } else if mode.is_in_lesson() && fits(&Control::CauseRejection) {
        // A lesson has no *Cause a rejection* button, which leaves room for more node actions.
        4
    } else {
        1 + [Control::Isolate, Control::Partition].into_iter().filter(fits).count()
    }
}

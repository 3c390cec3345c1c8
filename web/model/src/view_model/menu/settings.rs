//! The settings panel, and the warning that Raft rules are disabled.
use super::probe_choices;
use crate::action::{Action, Run, Scope};
use crate::i18n::{Key, args, keys};
use crate::store::base::stories;
use crate::store::run::settings::{ControlKind, SettingControl, SettingInfo};
use crate::store::screen::view::ViewState;
use crate::view_model::Scene;
use crate::view_model::labels::Choice;
use cluster::input::{Input, Setting};
use cluster::rule::Rule;

/// A collapsible group of settings.
#[derive(Clone, Debug, PartialEq)]
pub struct GroupVm {
    pub title: String,
    /// A note that applies to the whole group.
    pub note: Option<String>,
    pub rows: Vec<SettingRowVm>,
}

/// One setting or Raft rule.
#[derive(Clone, Debug, PartialEq)]
pub struct SettingRowVm {
    /// A stable name for tests and actions.
    pub name: &'static str,
    pub scope: Scope,
    /// The label, which is etcd's name for the setting if there is one.
    pub label: String,
    pub help: String,
    pub control: Control,
    /// For a rule, the label and action of a button that opens its story.
    pub example: Option<(String, Action)>,
}

/// The input control of a setting.
#[derive(Clone, Debug, PartialEq)]
pub enum Control {
    Switch { on: bool, action: Action },
    Choice(Vec<Choice>),
    Text { value: String, unit: String, placeholder: String },
}

/// Builds the groups of settings, followed by the group of Raft rules. There are none for an etcd
/// test script or a trace.
pub fn settings(scene: Scene, view: &ViewState) -> Vec<GroupVm> {
    let group = |title: Key, note: Option<Key>, rows| GroupVm {
        title: scene.text(title),
        note: note.map(|note| scene.text(note)),
        rows,
    };
    let mut groups: Vec<GroupVm> = scene
        .run
        .settings()
        .into_iter()
        .flatten()
        .map(|settings_group| {
            let rows = settings_group
                .controls
                .into_iter()
                .map(|setting| row(scene, Scope::Cluster, setting));
            group(settings_group.title, settings_group.note, rows.collect())
        })
        .collect();
    if !groups.is_empty() {
        let rules = scene.lab().rules();
        let known = Rule::ALL.into_iter().filter(|rule| rule.exists_in(scene.lab().version()));
        let rows = known.map(|rule| rule_row(scene, view, rule, rules.holds(rule)));
        let note = Some(keys::SETTINGS_RULES_NOTE);
        groups.push(group(keys::SETTINGS_RULES, note, rows.collect()));
    }
    groups
}

/// Returns a warning that lists the disabled rules, or `None` if Raft is unmodified.
pub fn disabled_rules_warning(scene: Scene) -> Option<String> {
    let disabled: Vec<&str> = scene.lab().rules().off().map(Rule::name).collect();
    let rules = disabled.join(&scene.text(keys::WORD_LIST));
    (!disabled.is_empty()).then(|| scene.fill(keys::SETTINGS_MODIFIED, args![rules]))
}

/// Builds the settings that apply to `scope`.
pub(crate) fn rows_of(scene: Scene, scope: Scope) -> Vec<SettingRowVm> {
    scene.run.setting_controls(scope).into_iter().map(|it| row(scene, scope, it)).collect()
}

fn row(scene: Scene, scope: Scope, setting: SettingControl) -> SettingRowVm {
    let info = setting.info;
    let control = match setting.kind {
        ControlKind::Switch { on, toggle } => Control::Switch { on, action: Action::from(toggle) },
        ControlKind::NewCluster { on, hosts } => {
            Control::Switch { on, action: Run::NewCluster(hosts).into() }
        }
        ControlKind::Probe => {
            Control::Choice(probe_choices(scene, |to| Input::Set(Setting::Probe(to)).into()))
        }
        ControlKind::Field(field) => Control::Text {
            value: field.text,
            unit: scene.text(field.unit),
            placeholder: match info {
                SettingInfo::MAX_SIZE_PER_MSG => scene.text(keys::SETTINGS_NO_LIMIT),
                SettingInfo::DELAY | SettingInfo::LOSS | SettingInfo::DUPLICATION => {
                    scene.text(keys::SETTINGS_DIFFER)
                }
                _ => String::new(),
            },
        },
    };
    SettingRowVm {
        name: info.name,
        scope,
        label: scene.text(info.label),
        help: scene.text(info.help),
        control,
        example: None,
    }
}

fn rule_row(scene: Scene, view: &ViewState, rule: Rule, on: bool) -> SettingRowVm {
    let (name, locale) = (rule.name(), scene.locale);
    SettingRowVm {
        name,
        scope: Scope::Cluster,
        label: name.to_owned(),
        help: ::narration::rule_key(rule).map_or_else(String::new, |key| scene.text(key)),
        control: Control::Switch {
            on,
            action: Action::from(Input::Set(Setting::Rule { rule, on: !on })),
        },
        // A package does not contain the stories.
        example: (!view.embed.is_packaged).then(|| {
            (
                locale.get(keys::SETTINGS_SHOWN).into_owned(),
                Run::OpenScenario(stories::id(rule)).into(),
            )
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Locale;
    use crate::store::Store;
    use ::narration::setting_text;

    fn rows(store: &Store) -> Vec<SettingRowVm> {
        let groups = settings(store.scene(), &store.view);
        groups.into_iter().flat_map(|group| group.rows).collect()
    }

    #[test]
    fn every_setting_has_a_label_and_a_help_text_in_every_language() {
        for locale in Locale::all() {
            let mut store = Store::fresh();
            store.view.prefs.locale = locale;
            for row in rows(&store) {
                for text in [&row.label, &row.help] {
                    assert!(!text.is_empty(), "{} lacks a text", row.name);
                    // A language that lacks a text shows its key instead.
                    assert!(
                        !Locale::EN.texts().contains_key(text),
                        "{} lacks {text}",
                        locale.tag()
                    );
                }
            }
        }
    }

    #[test]
    fn asynchronous_writes_come_with_a_group_commit_in_one_step() {
        let mut store = Store::fresh();
        let position = store.position();
        let row = rows(&store).into_iter().find(|row| row.name == "async_writes").unwrap();
        let Control::Switch { action, .. } = row.control else { panic!("it is a switch") };
        store.reduce(action);
        let cluster = store.lab().cluster().unwrap();
        assert!(cluster.config().async_writes && cluster.config().has_group_commit());
        assert_eq!(store.position(), position + 1);
    }

    #[test]
    fn a_host_setting_starts_a_new_cluster_that_keeps_the_other_settings() {
        let mut store = Store::fresh();
        let flip = |store: &mut Store, name: &str| {
            let row = rows(store).into_iter().find(|row| row.name == name).unwrap();
            let Control::Switch { action, .. } = row.control else { panic!("it is a switch") };
            store.reduce(action);
        };
        for name in ["pre_vote", "async_writes", "etcd_server", "bootstrap"] {
            flip(&mut store, name);
        }
        let cluster = store.lab().cluster().unwrap();
        assert!(cluster.config().pre_vote && !cluster.config().async_writes);
        assert!(store.lab().nodes().iter().all(|it| it.host.is_server() && it.log.last == 3));

        // An action during the starts comes after them.
        store.reduce(crate::action::Time::Seek(1));
        flip(&mut store, "check_quorum");
        assert!(store.position() == 4 && store.lab().config().unwrap().check_quorum);
    }

    #[test]
    fn each_switch_changes_its_setting() {
        let mut store = Store::fresh();
        let names: Vec<&str> = rows(&store).iter().map(|row| row.name).collect();
        let control = |store: &Store, name: &str| {
            let row = rows(store).into_iter().find(|row| row.name == name);
            match row.map(|row| row.control) {
                Some(Control::Switch { on, action }) => Some((on, action)),
                _ => None,
            }
        };
        for name in names {
            // Lease reads require CheckQuorum, which an earlier iteration has switched on.
            let Some((on, action)) = control(&store, name) else {
                continue;
            };
            store.reduce(action);
            assert_eq!(control(&store, name).map(|(on, _)| on), Some(!on), "{name}");
        }
        assert!(disabled_rules_warning(store.scene()).is_some());
    }

    #[test]
    fn names_the_rules_that_are_off() {
        let mut store = Store::fresh();
        assert_eq!(disabled_rules_warning(store.scene()), None);
        let set = |store: &mut Store, on| {
            let rule = Rule::PersistVote;
            store.reduce(Input::Set(Setting::Rule { rule, on }));
        };
        set(&mut store, false);
        assert!(
            disabled_rules_warning(store.scene()).is_some_and(|text| text.contains("persist-vote"))
        );
        set(&mut store, true);
        assert_eq!(disabled_rules_warning(store.scene()), None);
    }

    #[test]
    fn a_changed_setting_is_described_as_text() {
        let tick = Setting::Tick { node: None, ms: 50 };
        for (setting, text) in
            [(Setting::PreVote(true), "PreVote: on"), (tick, "Tick interval: 50 ms")]
        {
            assert_eq!(setting_text(Locale::EN, &setting), text);
        }
    }
}

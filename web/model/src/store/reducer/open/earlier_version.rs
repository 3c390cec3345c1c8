//! Says that a run uses an earlier version of the simulator, and replays it under today's.

use crate::action::Run;
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::notice::{NoticeText, Offer};
use cluster::SimulatorVersion;
use course::link::Link;

impl Store {
    /// Shows a notice if the run has an earlier version. Lessons, practice sets and figures get
    /// none, because their texts and questions fit the run as it is.
    pub(in crate::store) fn report_earlier_version(&mut self) {
        let version = self.lab().version();
        let is_prepared = self.study.lesson.is_some()
            || self.study.practice.is_some()
            || self.view.requested_figure.is_wanted;
        if is_prepared || self.lab().cluster().is_none() || version == SimulatorVersion::default() {
            return;
        }
        let args = vec![("version", (version as u64).to_string())];
        if self.offers().actions.accepts_input {
            let replay = Offer::new(keys::NOTICE_REPLAY_CURRENT, Run::ReplayInCurrentVersion);
            self.view.notices.show_offer(keys::NOTICE_EARLIER_VERSION, args, replay);
        } else {
            let notice = NoticeText::info(keys::NOTICE_EARLIER_VERSION, args);
            self.view.notices.show_combined(vec![notice]);
        }
    }

    /// The captions are left out, because they describe the earlier run.
    pub(super) fn replay_in_current_version(&mut self) {
        let script = script::with_current_version(&script::write(&self.run.timeline));
        self.run.user.has_moved = true;
        self.open_link(&Link { script, ..Link::default() });
        self.run.origin.is_user_script = true;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn has_x(store: &Store) -> bool {
        !store.lab().nodes()[0].kv.is_empty()
    }

    #[test]
    fn an_earlier_run_says_so_and_is_replayed_only_on_request() {
        let script = "cluster simulator=4\npropose 1 x=1\nrun 5s\n".to_owned();
        let link = Link { script, ..Link::default() }.encode().unwrap();
        let mut store = Store::with_options(&[("link", &link)]);
        assert_eq!(store.notice_keys(), [keys::NOTICE_EARLIER_VERSION]);
        assert!(!has_x(&store));

        store.reduce(store.view.notices.list()[0].offer.clone().unwrap().action);
        assert!(has_x(&store) && store.lab().version() == SimulatorVersion::default());
        assert!(!store.notice_keys().contains(&keys::NOTICE_EARLIER_VERSION));
        store.complete(Run::Undo);
        assert!(!has_x(&store));
    }

    #[test]
    fn an_embed_says_so_too_unless_it_is_a_figure() {
        let notice = |option| {
            let options = [("scenario", "failover"), ("step", "1000"), option];
            let store = Store::with_options(&options);
            store.view.notices.list().iter().map(|it| (it.key, it.offer.is_some())).collect()
        };
        let [full, read_only, figure]: [Vec<_>; 3] =
            [("theme", "dark"), ("controls", "none"), ("figure", "")].map(notice);
        assert_eq!(full, [(keys::NOTICE_EARLIER_VERSION, true)]);
        assert_eq!(read_only, [(keys::NOTICE_EARLIER_VERSION, false)]);
        assert_eq!(figure, []);
    }

    #[test]
    fn a_script_or_lesson_that_expects_the_earlier_behaviour_still_opens() {
        let script = "cluster\nput 1 x=1\nexpect refused(1)\n";
        let mut store = Store::fresh();
        store.open_script_text(script);
        assert_eq!(
            store.notice_keys(),
            [keys::NOTICE_SCRIPT_WARNING, keys::NOTICE_EARLIER_VERSION]
        );
        assert!(store.view.notices.list()[0].args[0].1.starts_with("line 3: under today's"));

        let run = course::lesson::run(script).unwrap();
        assert_eq!(run.timeline.lab().version(), SimulatorVersion::V4);
        assert!(run.remarks[0].to_string().starts_with("line 3: under today's simulator"));
    }

    #[test]
    fn the_url_of_a_scenario_keeps_its_step() {
        for id in script::library::ALL {
            let source = script::library::source(id).unwrap();
            let earlier = script::pin_to_version(source, SimulatorVersion::V4);
            let mut earlier =
                script::open(&earlier, &script::library::default_options(id)).unwrap();
            earlier.seek(earlier.len().min(1_000) * 9 / 10);
            let step = earlier.position().to_string();
            let store = Store::with_options(&[("scenario", id), ("step", &step)]);
            assert_eq!(store.lab().node_summaries(), earlier.lab().node_summaries(), "{id}");
        }
    }

    /// A URL of version 5 can name a step of a scenario without naming the version.
    #[test]
    fn no_scenario_has_changed_since_version_5() {
        for id in script::library::ALL {
            let source = script::library::source(id).unwrap();
            let [mut then, mut now] =
                [SimulatorVersion::V5, SimulatorVersion::default()].map(|it| {
                    let pinned = script::pin_to_version(source, it);
                    script::open(&pinned, &script::library::default_options(id)).unwrap()
                });
            assert_eq!(then.len(), now.len(), "{id}");
            then.seek(0);
            now.seek(0);
            while now.position() < now.len() && then.step() && now.step() {
                assert_eq!(then.events(), now.events(), "{id}, step {}", now.position());
            }
        }
    }

    #[test]
    fn a_url_with_a_link_or_an_unchanged_step_opens_todays_run() {
        let link = Link::default().encode().unwrap();
        let version = |options| Store::with_options(options).lab().version();
        let late = [("scenario", "failover"), ("step", "1000"), ("link", &link)];
        assert_eq!(version(&late[..2]), SimulatorVersion::V4);
        assert_eq!(version(&late), SimulatorVersion::V6);
        assert_eq!(version(&[("scenario", "failover"), ("step", "50")]), SimulatorVersion::V6);
    }
}

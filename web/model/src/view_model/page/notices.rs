//! The notices, which report errors and the results of commands to the user.
use crate::action::Action;
use crate::store::screen::view::ViewState;
use crate::view_model::Scene;

/// A notice.
#[derive(Clone, Debug, PartialEq)]
pub struct NoticeVm {
    pub id: u32,
    pub text: String,
    /// The label and the action of each button.
    pub offers: Vec<(String, Action)>,
}

/// Returns the current notices, oldest first.
pub fn notices(scene: Scene, view: &ViewState) -> Vec<NoticeVm> {
    let notices = view.notices.list().iter();
    let vms = notices.map(|notice| {
        let mut text = scene.fill(notice.key, &notice.args);
        for extra in &notice.extra_texts {
            text.push_str(" · ");
            text.push_str(&scene.fill(extra.key, &extra.args));
        }
        if notice.count > 1 {
            text.push_str(&format!(" (×{})", notice.count));
        }
        let offers = notice.offer.iter().chain(&notice.second_offer);
        NoticeVm {
            id: notice.id,
            text,
            offers: offers.map(|it| (scene.text(it.label_key), it.action.clone())).collect(),
        }
    });
    vms.collect()
}

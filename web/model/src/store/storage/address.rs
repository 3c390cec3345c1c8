//! Keeps the address bar at what is on the screen: a slide, a scenario's step or an activity.

#[cfg(test)]
mod tests;

use super::{Storage, lecture_url};
use crate::store::lectures::saved::local_link;
use crate::store::run::playback::Playback;
use crate::store::screen::Screen;
use crate::store::screen::url::{slide_parameter, with_activity, with_lecture};
use activity::lecture::LectureLink;

/// Safari refuses to change the address more than 100 times in 30 seconds. Changes that are made at
/// once get this many in a row, and then one for each [`CHANGE_MS`].
const BURST: u64 = 30;
const CHANGE_MS: u64 = 1_000;

/// When the address is updated.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Occasion {
    /// Right after a redraw, at this time in milliseconds. An update can be left for the next save.
    Redraw(u64),
    /// Before a save, which follows every change and comes at most once a second.
    Save,
}

/// What the address names.
#[derive(Clone, Default, PartialEq)]
enum Place {
    /// Nothing that follows the screen.
    #[default]
    Fixed,
    /// The activity that it is opening, by whatever name.
    Opening,
    /// The activity with this query.
    Activity(String),
    /// The slide with this index. The second link is the one in the address.
    Slide(LectureLink, LectureLink, usize),
}

/// The state of the address bar of one page.
#[derive(Default)]
pub struct Address {
    place: Place,
    /// The time by which the recent changes have all been paid off.
    busy_until_ms: u64,
}

/// What the address follows.
#[derive(Clone, Copy)]
pub struct Followed<'a> {
    pub(in crate::store) screen: Screen<'a>,
    pub(in crate::store) playback: &'a Playback,
    /// Whether a lesson, a script or a saved run is on its way.
    pub(in crate::store) is_loading: bool,
}

impl Address {
    pub fn new(opened: Followed) -> Self {
        let is_opening = opened.is_loading || opened.screen.is_in_activity();
        Address { place: if is_opening { Place::Opening } else { Place::Fixed }, busy_until_ms: 0 }
    }

    /// Calls `replace` if the address should no longer be `url`. That returns whether it worked.
    pub(super) fn follow(
        &mut self,
        followed: Followed,
        url: &str,
        occasion: Occasion,
        session: &impl Storage,
        replace: &mut dyn FnMut(&str) -> bool,
    ) {
        let Some((place, wanted)) = self.wanted(followed, url, occasion) else { return };
        if let Some(wanted) = wanted.filter(|wanted| wanted != url)
            && !(self.may_change(occasion) && replace(&wanted))
        {
            return;
        }
        if let Place::Slide(link, ..) = &place
            && !matches!(&self.place, Place::Slide(shown, ..) if shown == link)
        {
            lecture_url::record_shown(session, link);
        }
        self.place = place;
    }

    /// Returns the new place with its URL, if that is another. Returns `None` if nothing changes.
    fn wanted(
        &self,
        followed: Followed,
        url: &str,
        occasion: Occasion,
    ) -> Option<(Place, Option<String>)> {
        let Followed { screen, playback, is_loading } = followed;
        if let Some((link, index)) = screen.followed_slide() {
            let public = match &self.place {
                Place::Slide(shown, _, at) if (shown, *at) == (link, index) => return None,
                Place::Slide(shown, public, _) if shown == link => public.clone(),
                _ => local_link(link),
            };
            let url = with_lecture(url, &public.to_url(&slide_parameter(index)));
            return Some((Place::Slide(link.clone(), public, index), Some(url)));
        }
        if is_loading {
            return None;
        }
        if screen.follows_scenario(url) {
            // Writing the user's own steps takes too long for every key.
            let is_due = screen.is_plain_scenario() || occasion == Occasion::Save;
            let url =
                (is_due && !playback.is_playing()).then(|| screen.url_of_scenario(url, playback));
            return Some((Place::Fixed, url?));
        }
        match (screen.activity_query(), &self.place) {
            (Some(query), Place::Activity(named)) if query == *named => None,
            (Some(query), Place::Opening) => Some((Place::Activity(query), None)),
            (Some(query), _) => Some((Place::Activity(query.clone()), with_activity(url, &query))),
            (None, _) if screen.is_in_activity() => None,
            (None, Place::Activity(_)) => Some((Place::Fixed, with_activity(url, ""))),
            (None, _) => Some((Place::Fixed, None)),
        }
    }

    fn may_change(&mut self, occasion: Occasion) -> bool {
        let Occasion::Redraw(now_ms) = occasion else { return true };
        let busy_until_ms = self.busy_until_ms.max(now_ms) + CHANGE_MS;
        let has_room = busy_until_ms <= now_ms + BURST * CHANGE_MS;
        if has_room {
            self.busy_until_ms = busy_until_ms;
        }
        has_room
    }
}

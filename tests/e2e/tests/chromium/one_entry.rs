//! Follows one entry: x=1 is proposed, then persisted, committed and applied on three nodes. The
//! leader then crashes with an unstable entry, restarts, and replays its WAL.

use crate::app::{App, EntryStyle, View};
use e2e::{Result, Size};
use test_support::sweep;

/// The only input device that a test uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Device {
    Keyboard,
    Mouse,
    Touch,
}

impl Device {
    /// Performs an action with its keyboard shortcut, or by selecting the control with its name.
    async fn act(self, app: &App, (keys, name): (&str, &str)) -> Result {
        match self {
            Device::Keyboard => app.keys(keys).await,
            Device::Mouse | Device::Touch => app.click(name).await,
        }
    }

    /// Steps forward until the view meets a condition.
    async fn step_until(self, app: &App, condition: impl Fn(&View) -> bool) -> Result {
        for _ in 0..120 {
            if condition(&app.view().await?) {
                return Ok(());
            }
            self.act(app, ("ArrowRight", "step")).await?;
        }
        app.until(condition).await.map(drop)
    }
}

/// Uses only touch, unless a full sweep adds the keyboard and the mouse.
#[tokio::test]
async fn an_entry_is_replicated_and_survives_a_leader_crash() -> Result {
    for device in sweep::one_in(3, [Device::Touch, Device::Keyboard, Device::Mouse]) {
        let size = if device == Device::Touch { Size::PHONE } else { Size::PROJECTOR };
        let app = App::open(size, "?nodes=3").await?;
        let leader = app.view().await?.leader().expect("the page opens with a leader");
        check_replication(&app, device, leader).await?;
        check_crash(&app, device, leader).await?;
        check_replay(&app, device, leader).await?;
        app.finish().await?;
    }
    Ok(())
}

/// Checks that x=1 starts in the leader's `unstable` and ends up persisted, committed and applied
/// on every node.
async fn check_replication(app: &App, device: Device, leader: usize) -> Result {
    device.act(app, ("p", "begin-propose")).await?;
    app.until(|view| view.lane(leader).entry_style("x=1") == Some(EntryStyle::Unstable)).await?;
    device
        .step_until(app, |view| view.lane(leader).entry_style("x=1") == Some(EntryStyle::Stored))
        .await?;
    let here = app.view().await?;
    assert!(here.lane(leader).committed < 2, "one disk is not a majority");
    let everywhere = |view: &View| {
        view.lanes
            .iter()
            .all(|lane| lane.entry_style("x=1") == Some(EntryStyle::Stored) && lane.applied >= 2)
    };
    device.step_until(app, everywhere).await
}

/// Checks that a leader's crash loses the unstable x=2 but not the persisted x=1.
async fn check_crash(app: &App, device: Device, leader: usize) -> Result {
    device.act(app, ("p", "propose")).await?;
    app.until(|view| view.lane(leader).entry_style("x=2") == Some(EntryStyle::Unstable)).await?;
    device.act(app, ("c", "crash")).await?;
    let after = app.wait_for_text("headline", "crashes").await?;
    assert_eq!(after.lane(leader).entry_style("x=2"), None);
    assert_eq!(after.lane(leader).entry_style("x=1"), Some(EntryStyle::Stored));
    assert!(after.headline_contains("loses x=2"), "{after:?}");
    Ok(())
}

/// Checks that the node restarts from its WAL, learns the commit index and applies the entries
/// again.
async fn check_replay(app: &App, device: Device, leader: usize) -> Result {
    device.act(app, ("r", "restart")).await?;
    let after = app.until(|view| view.lane(leader).role != "Down").await?;
    assert_eq!(after.lane(leader).entry_style("x=1"), Some(EntryStyle::Stored));
    device.step_until(app, |view| view.lane(leader).applied >= 2).await
}

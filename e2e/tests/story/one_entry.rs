//! The life of one entry: a leader is elected, x=1 is proposed and becomes stored, committed and applied on three nodes. Then the
//! leader crashes with an entry that is only in memory, restarts, and replays its WAL.

use crate::glass::{Glass, Ink, View};
use e2e::{Result, Size, some_of};

/// The only input device that a test uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Device {
    Keyboard,
    Mouse,
    Touch,
}

impl Device {
    async fn act(self, glass: &Glass, (keys, name): (&str, &str)) -> Result {
        match self {
            Device::Keyboard => glass.keys(keys).await,
            Device::Mouse | Device::Touch => glass.press(name).await,
        }
    }

    async fn step_until(self, glass: &Glass, seen: impl Fn(&View) -> bool) -> Result {
        for _ in 0..120 {
            if seen(&glass.view().await?) {
                return Ok(());
            }
            self.act(glass, ("ArrowRight", "step")).await?;
        }
        glass.until(seen).await.map(drop)
    }
}

#[tokio::test]
async fn the_life_of_an_entry_works_with_every_device() -> Result {
    for device in some_of(&[Device::Touch, Device::Keyboard, Device::Mouse], 3) {
        let size = if device == Device::Touch {
            Size::PHONE
        } else {
            Size::PROJECTOR
        };
        let glass = Glass::open(size, "?").await?;
        let leader = glass
            .view()
            .await?
            .leader()
            .expect("the page opens with a leader");
        replicated(&glass, device, leader).await?;
        crashed(&glass, device, leader).await?;
        replayed(&glass, device, leader).await?;
        glass.finish().await?;
    }
    Ok(())
}

/// x=1 is first only in memory of the leader, and in the end stored, committed and applied everywhere.
async fn replicated(glass: &Glass, device: Device, leader: usize) -> Result {
    device.act(glass, ("p", "begin-propose")).await?;
    glass
        .until(|view| view.lane(leader).ink("x=1") == Some(Ink::Unstable))
        .await?;
    device
        .step_until(glass, |view| {
            view.lane(leader).ink("x=1") == Some(Ink::Stored)
        })
        .await?;
    let here = glass.view().await?;
    assert!(here.lane(leader).committed < 2, "one disk is no majority");
    let everywhere = |view: &View| {
        view.lanes
            .iter()
            .all(|lane| lane.ink("x=1") == Some(Ink::Stored) && lane.applied >= 2)
    };
    device.step_until(glass, everywhere).await
}

/// x=2 is only in memory when the leader crashes, so it is lost, unlike x=1.
async fn crashed(glass: &Glass, device: Device, leader: usize) -> Result {
    device.act(glass, ("p", "propose")).await?;
    glass
        .until(|view| view.lane(leader).ink("x=2") == Some(Ink::Unstable))
        .await?;
    device.act(glass, ("c", "crash")).await?;
    let after = glass.says("headline", "crashes").await?;
    assert_eq!(after.lane(leader).ink("x=2"), None);
    assert_eq!(after.lane(leader).ink("x=1"), Some(Ink::Stored));
    assert!(after.headline_contains("loses x=2"), "{after:?}");
    Ok(())
}

/// The node restarts from its WAL, learns the commit index from the leader, and applies the entries again.
async fn replayed(glass: &Glass, device: Device, leader: usize) -> Result {
    device.act(glass, ("r", "restart")).await?;
    let after = glass.until(|view| view.lane(leader).role != "Down").await?;
    assert_eq!(after.lane(leader).ink("x=1"), Some(Ink::Stored));
    device
        .step_until(glass, |view| view.lane(leader).applied >= 2)
        .await
}

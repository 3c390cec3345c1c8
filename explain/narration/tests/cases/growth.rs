//! Tests that the cost of narrating a run grows linearly with its length.
use narration::format::Depth;
use test_support::allocations::{Counting, assert_linear};
use timeline::Timeline;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

/// Returns the trace of a single node that sets this many different keys.
fn trace(keys: u64) -> String {
    let record = |fields: &str| format!("{{\"node\":1,\"term\":1,\"what\":{fields}}}\n");
    let mut text = record(r#""role","role":"StateLeader""#);
    for index in 1..=keys {
        let entry = format!(r#""index":{index},"term":1,"data":"k{index}=v""#);
        text += &record(&format!(r#""append","entries":[{{{entry}}}]"#));
        text += &record(&format!(r#""commit","index":{index}"#));
        text += &record(&format!(r#""apply",{entry}"#));
    }
    text
}

/// Plays a script or a trace from its start to its end, and explains every step.
fn narrate(text: &str) -> Timeline {
    let mut timeline = script::open(text, &Default::default()).expect("the text is valid");
    // A simulated cluster never runs out of steps, so stop at the end of its script.
    let is_script = timeline.lab().is_interactive();
    let end = if is_script { timeline.len() } else { usize::MAX };
    timeline.seek(0);
    while timeline.position() < end && timeline.step() {
        narration::explain_step(&timeline, Depth::Paper);
    }
    timeline
}

#[test]
fn narrating_a_trace_with_many_keys_costs_linearly() {
    assert_linear(100, |keys| {
        let timeline = narrate(&trace(keys));
        assert_eq!(timeline.lab().nodes()[0].kv.len() as u64, keys);
    });
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn narrating_a_script_with_many_keys_costs_linearly() {
    // A shorter log does not fill the fixed window in which a step looks for namesakes.
    assert_linear(100, |keys| {
        let put = |key| format!("put leader k{key}=v\nrun until answered({key})\n");
        let puts: String = (1..=keys).map(put).collect();
        let timeline = narrate(&format!("cluster nodes=3\ncampaign 1\nrun until quiet\n{puts}"));
        assert_eq!(timeline.lab().nodes()[0].kv.len() as u64, keys);
    });
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn narrating_a_trace_with_many_messages_in_flight_costs_linearly() {
    assert_linear(1_000, |messages| {
        let mut text = String::new();
        for (node, what) in [(1, "send"), (2, "receive")] {
            for id in 1..=messages {
                let message = format!(r#"{{"id":{id},"type":"MsgApp","from":1,"to":2,"term":1}}"#);
                text +=
                    &format!(r#"{{"node":{node},"term":1,"what":"{what}","message":{message}}}"#);
                text.push('\n');
            }
        }
        narrate(&text);
    });
}

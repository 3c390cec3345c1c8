//! Measures how processor time and peak memory grow when an input is many times as large, and fails
//! if either grows too much. An argument selects the cases whose name contains it.
mod cases;
mod web_app;

use cases::{CASES, Case, Input};
use history::HistoryReader;
use narration::format::Depth;
use narration::i18n::Locale;
use std::fs::{self, File};
use std::hint::black_box;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::time::Duration;
use stops::Transcript;
use timeline::Timeline;

const MAX_RATIO: f64 = 15.0;
/// The time of one action in the web app should not depend on the length of the run or lecture.
const MAX_ACTION_RATIO: f64 = 3.0;
/// The number of rounds. The lowest time counts, because other programs can only slow a run down.
const ROUNDS: usize = 5;
/// The size of the chunks in which `raftglass logs` reads a file.
const CHUNK_BYTES: usize = 1 << 18;
/// The first argument of the process that measures one input.
const MEASURE: &str = "--measure";

#[derive(Clone, Copy)]
struct Cost {
    milliseconds: f64,
    megabytes: f64,
}

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    if let [flag, name, directory] = &arguments[..]
        && flag == MEASURE
    {
        let case = CASES.iter().find(|case| case.name == name);
        measure_here(case.expect("the case exists"), Path::new(directory));
        return ExitCode::SUCCESS;
    }
    if !cfg!(target_os = "linux") {
        println!("growth: skipped, because it reads its figures from Linux's /proc");
        return ExitCode::SUCCESS;
    }
    let filter = arguments.first().map_or("", String::as_str);
    let selected = CASES.iter().filter(|case| case.name.contains(filter));
    let selected: Vec<&Case> = selected.collect();
    if selected.is_empty() {
        eprintln!("the name of no case contains `{filter}`");
        return ExitCode::FAILURE;
    }
    println!("| input | size | cost | larger size | cost | time | memory |");
    println!("|---|---:|---:|---:|---:|---:|---:|");
    let failed = selected.into_iter().filter(|case| !report(case));
    let failed: Vec<&str> = failed.map(|case| case.name).collect();
    if failed.is_empty() {
        return ExitCode::SUCCESS;
    }
    eprintln!("grew too much: {}", failed.join("; "));
    ExitCode::FAILURE
}

/// Prints the table row of a case, and returns whether its growth is within its limits.
fn report(case: &Case) -> bool {
    let [small, large] = measure_both_sizes(case);
    let time = large.milliseconds / small.milliseconds;
    let memory = large.megabytes / small.megabytes;
    let [small, large] =
        [small, large].map(|cost| format!("{:.0} ms, {:.0} MB", cost.milliseconds, cost.megabytes));
    let Case { name, size, .. } = case;
    let larger = size * case.factor();
    println!("| {name} | {size} | {small} | {larger} | {large} | {time:.1}× | {memory:.1}× |");
    let is_action = matches!(case.input, Input::WebApp(..) | Input::Lecture(_));
    let max_time = if is_action { MAX_ACTION_RATIO } else { MAX_RATIO };
    time <= max_time && memory <= MAX_RATIO
}

/// Returns the cost of a case at its own size and at [`Case::factor`] times that size.
///
/// The sizes alternate, and each round averages that many small runs. Otherwise a short run could
/// fit into a quiet moment of a shared machine that no long run fits into.
fn measure_both_sizes(case: &Case) -> [Cost; 2] {
    let [small, large] = [case.size, case.factor() * case.size].map(|size| write_input(case, size));
    let rounds =
        [(); ROUNDS].map(|()| [measure(case, &small, case.factor()), measure(case, &large, 1)]);
    for directory in [small, large] {
        fs::remove_dir_all(directory).expect("the input can be removed");
    }
    let by_time = |a: &Cost, b: &Cost| a.milliseconds.total_cmp(&b.milliseconds);
    [0, 1].map(|size| {
        let costs = rounds.iter().map(|round| round[size]);
        costs.min_by(by_time).expect("ROUNDS is not 0")
    })
}

/// Writes the input files of a case to a new directory, and returns its path.
fn write_input(case: &Case, size: usize) -> PathBuf {
    let program = std::env::current_exe().expect("the program has a path");
    let directory = program.with_file_name(format!("growth-input-{}-{size}", std::process::id()));
    fs::create_dir(&directory).expect("the program's directory is writable");
    for (name, bytes) in case.files(size) {
        fs::write(directory.join(name), bytes).expect("the input fits on the disk");
    }
    directory
}

/// Returns the average cost of reading the input in `directory`. Each run has its own process, so
/// that the peak memory is that of reading alone.
fn measure(case: &Case, directory: &Path, runs: usize) -> Cost {
    let mut command = Command::new(std::env::current_exe().expect("the program has a path"));
    command.args([MEASURE, case.name]).arg(directory);
    let (mut nanoseconds, mut kibibytes) = (0.0, 0.0);
    for _ in 0..runs {
        let output = command.output().expect("the program starts");
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{}: {errors}", case.name);
        let figures = String::from_utf8_lossy(&output.stdout);
        nanoseconds += number_after(&figures, "ns");
        kibibytes += number_after(&figures, "KiB");
    }
    Cost {
        milliseconds: nanoseconds / 1e6 / runs as f64,
        megabytes: kibibytes * 1024.0 / 1e6 / runs as f64,
    }
}

/// Reads the files in `directory`, and prints the processor time and the peak memory.
fn measure_here(case: &Case, directory: &Path) {
    let entries = fs::read_dir(directory).expect("the directory exists");
    let entries = entries.map(|entry| entry.expect("the directory is readable").path());
    let mut paths: Vec<PathBuf> = entries.collect();
    paths.sort();
    let read = || fs::read_to_string(&paths[0]).expect("the script is readable");
    let play = || script::open(&read(), &script::OpenOptions::default());
    let mut start = processor_ns();
    match case.input {
        Input::Script(_) => drop(black_box(play().expect("the script runs"))),
        Input::RejectedScript(_) => assert!(play().is_err(), "the script is past a limit"),
        Input::NarratedScript(_) | Input::Trace(_) => narrate(play().expect("the input is valid")),
        Input::History(_) => {
            let (run, mut reader) = (play().expect("the script runs"), HistoryReader::default());
            black_box(reader.read(&run, Depth::Paper, run.len()));
        }
        Input::Transcript(_) => tell(play().expect("the script runs")),
        Input::WebApp(_, act) => {
            let mut store = web_app::open(read());
            start = processor_ns();
            act(&mut store);
            // Freeing the run is not part of the action.
            std::mem::forget(store);
        }
        Input::Lecture(_) => {
            let mut store = web_app::write_lecture(&read());
            start = processor_ns();
            web_app::type_keys(&mut store);
            std::mem::forget(store);
        }
        Input::Logs(_) => read_logs(&paths),
    }
    let nanoseconds = processor_ns() - start;
    let status = fs::read_to_string("/proc/self/status").expect("/proc is mounted");
    println!("ns {nanoseconds} KiB {}", number_after(&status, "VmHWM:"));
}

/// Does the work of `raftglass tell`, without printing.
fn tell(mut timeline: Timeline) {
    let (mut transcript, end) = (Transcript::new(Locale::EN, Depth::Paper), timeline.len());
    timeline.seek(0);
    while timeline.position() < end && timeline.step() {
        transcript.add_step(&timeline);
        black_box(transcript.take_finished());
    }
}

/// Explains every notable step, also those that a transcript only counts.
fn narrate(mut timeline: Timeline) {
    // A simulated cluster never runs out of steps, so stop at the end of its script.
    let is_script = timeline.lab().is_interactive();
    let end = if is_script { timeline.len() } else { usize::MAX };
    timeline.seek(0);
    while timeline.position() < end && timeline.step() {
        let step = narration::describe_step(timeline.lab(), timeline.events(), Depth::Paper);
        if step.notable_headline().is_some() {
            for report in narration::explain_step(&timeline, Depth::Paper).reports() {
                black_box(report.render_report(Locale::EN));
            }
        }
    }
}

fn read_logs(paths: &[PathBuf]) {
    let mut reader = etcd_logs::Reader::default();
    let mut chunk = vec![0; CHUNK_BYTES];
    for path in paths {
        reader.open(&path.to_string_lossy(), None);
        let mut file = File::open(path).expect("the file exists");
        while let length @ 1.. = file.read(&mut chunk).expect("the file is readable") {
            reader.push(&chunk[..length]);
        }
    }
    reader.close();
    // Giving up is quick too, so the time counts only for a full answer.
    let analysis = reader.analysis();
    assert!(analysis.unreadable.is_empty() && !analysis.leaders.is_empty());
}

/// Returns the processor time that this process has used, in nanoseconds.
fn processor_ns() -> f64 {
    // The kernel brings the figure up to date when the thread sleeps.
    std::thread::sleep(Duration::from_millis(1));
    let figures = fs::read_to_string("/proc/self/schedstat").expect("/proc is mounted");
    number_after(&figures, "")
}

fn number_after(text: &str, label: &str) -> f64 {
    let rest = text.split_once(label).map(|(_, rest)| rest);
    let word = rest.and_then(|rest| rest.split_whitespace().next());
    let number = word.and_then(|word| word.parse().ok());
    number.unwrap_or_else(|| panic!("expected a number after `{label}` in {text}"))
}

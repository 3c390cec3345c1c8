//! Downloads SCORM packages from Share, and plays them in `pages/lms.html` against scorm-again.

mod backup;
mod contents;
mod grades;

use crate::app::App;
use crate::goals;
use e2e::{Page, Result, Site, Size};
use serde::Deserialize;
use serde_json::json;
use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
};
use walkdir::WalkDir;
use zip::ZipArchive;

/// Where the LMS serves the package.
const PREFIX: &str = "/pluginfile.php/42/mod_scorm/content/1";

/// PHP's default upload limit, in bytes.
const UPLOAD_LIMIT: u64 = 2 * 1024 * 1024;

/// The maximum size of the package of one lesson or challenge, in bytes.
const LESSON_LIMIT: u64 = 2_139_000;

/// The size that Share shows, with the number of bytes as its value.
const SIZE: &str = "[data-name=package-size] data";

/// The correct answers to `exam-heart`.
const EXAM_KEY: [&str; 12] =
    ["5", "3,4,5", "4", "kept", "3", "1,2,3", "5", "no", "4", "5", "2", "1,2,3,5"];

/// What the gradebook has about a student.
#[derive(Debug, Deserialize)]
struct Record {
    raw: String,
    min: String,
    max: String,
    status: String,
    exit: String,
    time: String,
    state: String,
}

/// An LMS with one package.
struct Course {
    page: Page,
    site: Site,
    /// The directory of the unpacked package.
    package: PathBuf,
}

impl Course {
    /// Downloads the package from the open Share panel, and uploads it.
    async fn from_share(app: App, name: &str) -> Result<Self> {
        let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("scorm-{name}"));
        fs::remove_dir_all(&dir).ok();
        fs::create_dir_all(&dir).expect("the directory is writable");
        let behavior = json!({ "behavior": "allow", "downloadPath": dir });
        app.page.cdp("Page.setDownloadBehavior", behavior).await?;
        // Fetching and compressing the files can exceed one timeout on a busy machine.
        let measured = || app.page.wait_for_element(SIZE);
        if measured().await.is_err() {
            measured().await?;
        }
        let size = app.page.attr(SIZE, "value").await?;
        let has_warning: bool =
            app.page.read("return document.body.textContent.includes('PHP')").await?;
        app.click("share-package").await?;
        let find_zip = async || {
            let mut files = fs::read_dir(&dir).into_iter().flatten().flatten();
            // The browser reserves the name with an empty file before the download is complete.
            let is_complete_zip = |file: &fs::DirEntry| {
                file.path().extension() == Some("zip".as_ref())
                    && file.metadata().is_ok_and(|it| it.len() > 0)
            };
            Ok(files.find(is_complete_zip).map(|file| file.path()))
        };
        let zip = app.page.wait_for("a download", &find_zip, Option::is_some).await?;
        let package = dir.join("package");
        let zip = fs::File::open(zip.expect("it was found")).expect("it is readable");
        let bytes = zip.metadata().expect("it is readable").len();
        assert_eq!(Some(bytes.to_string()), size);
        let has_puzzle_page = ["exercise", "links"].contains(&name);
        let has_many_lessons =
            ["exam", "review", "no-range", "offline", "backup", "practice"].contains(&name);
        let may_be_larger = has_puzzle_page || has_many_lessons;
        assert!(bytes < LESSON_LIMIT || may_be_larger, "{name} has {bytes} bytes");
        assert_eq!(has_warning, bytes > UPLOAD_LIMIT, "{name} has {bytes} bytes");
        let extracted = ZipArchive::new(zip).and_then(|mut zip| zip.extract(&package));
        extracted.expect("the archive is valid");
        app.page.expect_only_requests_to(&app.site).await?;

        // The site stops with `app`, so the package is on its own.
        let (page, site) = (app.page, Site::lms(&package, PREFIX).await?);
        page.goto(&site.url("lms.html")).await?;
        page.until("!!window.launch").await?;
        let course = Self { page, site, package };
        course.check_manifest().await?;
        Ok(course)
    }

    async fn with_activity(query: &str, name: &str) -> Result<Self> {
        let app = App::open(Size::DESKTOP, query).await?;
        app.page.wait_for_element("[data-name=lesson]").await?;
        app.keys("u").await?;
        app.click("fold-package").await?;
        Self::from_share(app, name).await
    }

    /// Checks that the manifest leads to one SCO, which lists exactly the files of the package.
    async fn check_manifest(&self) -> Result {
        let script = format!(
            "const text = await (await fetch('{PREFIX}/imsmanifest.xml')).text();
            const xml = new DOMParser().parseFromString(text, 'text/xml');
            const follow = (from, name) => xml.querySelector(`[identifier=${{from.getAttribute(name)}}]`);
            const item = follow(xml.querySelector('organizations'), 'default').querySelector('item');
            const sco = follow(item, 'identifierref');
            const kind = sco.getAttributeNS('http://www.adlnet.org/xsd/adlcp_rootv1p2', 'scormtype');
            const href = (element) => element.getAttribute('href');
            return [[xml.querySelector('schemaversion').textContent, kind, href(sco)], [...sco.children].map(href)];"
        );
        let (sco, mut listed): ([String; 3], BTreeSet<String>) = self.page.read(&script).await?;
        assert_eq!(sco, ["1.2", "sco", "launch.html"]);
        listed.insert("imsmanifest.xml".to_owned());
        let files = WalkDir::new(&self.package).into_iter().flatten();
        let files = files.filter(|file| file.file_type().is_file());
        let names = files.map(|file| file.relative_path().to_string_lossy().into_owned());
        assert_eq!(listed, names.collect());
        Ok(())
    }

    /// Opens the package as `id`, and makes that student `student`.
    async fn open(&self, id: &str) -> Result {
        let launch = format!("window.student = await launch('{PREFIX}/launch.html', '{id}')");
        self.page.js(&launch).await.map(drop)
    }

    async fn answer(&self, answers: &[&str]) -> Result {
        let answers = json!(answers);
        let script = format!("for (const given of {answers}) await student.answer(given)");
        self.page.js(&script).await.map(drop)
    }

    /// Closes the package, checks the student's record, and returns its state.
    async fn close(&self, score: impl Into<Option<f64>>, status: &str) -> Result<String> {
        let record: Record = self.page.read("return student.close()").await?;
        if let Some(score) = score.into() {
            let raw: f64 = record.raw.parse().expect("the score is a number");
            assert!((raw - score * 100.0).abs() < 0.01, "{score}: {record:?}");
            assert_eq!([&record.min, &record.max], ["0", "100"]);
        } else {
            assert_eq!(record.raw, "");
        }
        assert_eq!([&record.status, &record.exit], [status, "suspend"]);
        assert!(record.time.contains(|digit| ('1'..='9').contains(&digit)), "{record:?}");
        assert!((1..=4096).contains(&record.state.len()), "{record:?}");
        Ok(record.state)
    }

    async fn finish(self) -> Result {
        // A backup stays if a package is closed right after an answer, or is still open.
        let stored =
            "Object.keys(localStorage).filter((key) => !key.startsWith('raftglass.scorm.')).length
            + sessionStorage.length";
        self.page.expect(stored, 0).await?;
        self.finish_with_storage().await
    }

    /// Ends a test that opened `index.html`, which stores the preferences.
    async fn finish_with_storage(self) -> Result {
        assert_eq!(self.site.missing_files(), [""; 0]);
        self.page.expect_only_requests_to(&self.site).await?;
        self.page.finish().await
    }
}

#[tokio::test]
async fn two_students_resume_and_finish_an_exam() -> Result {
    let course = Course::with_activity("?lesson=exam-heart", "exam").await?;
    let page = &course.page;
    course.open("ada").await?;
    course.answer(&EXAM_KEY[..3]).await?;
    page.until("gradebook.ada.core.score.raw === '25'").await?;
    course.close(3.0 / 12.0, "incomplete").await?;

    course.open("bo").await?;
    course.answer(&["3", EXAM_KEY[1]]).await?;
    page.js("await student.answer(null)").await?;
    course.close(1.0 / 12.0, "incomplete").await?;

    for (id, score) in [("ada", 1.0), ("bo", 10.0 / 12.0)] {
        course.open(id).await?;
        course.answer(&EXAM_KEY[3..]).await?;
        page.js("await student.finish()").await?;
        course.close(score, "completed").await?;
    }

    let outside = course.site.url(&format!("{}/launch.html", &PREFIX[1..]));
    page.visit(&outside).await?;
    page.wait_for_text(".scorm-note", "not recorded").await?;
    page.expect_accessible().await?;
    course.finish().await
}

#[tokio::test]
async fn two_students_get_their_own_practice_sets_and_resume_them() -> Result {
    let course = Course::with_activity("?practice=1", "practice").await?;
    let page = &course.page;
    let count = "return +student.text('lesson-step').match(/\\d+/g).at(-1)";
    let answer = async |questions: u32| -> Result<f64> {
        page.read(&format!(
            "let correct = 0;
            for (let left = {questions}; left > 0; left -= 1) correct += (await student.answer()).startsWith('Correct');
            return correct;"
        ))
        .await
    };
    let mut started = Vec::new();
    for id in ["student-ada", "student-bo"] {
        course.open(id).await?;
        let total: u32 = page.read(count).await?;
        let correct = answer(3).await?;
        let state = course.close(correct / f64::from(total), "incomplete");
        assert!(!state.await?.contains(id));
        started.push((id, total, correct));
    }
    let mut seeds = BTreeSet::new();
    for (id, total, earlier) in started {
        course.open(id).await?;
        let correct = earlier + answer(total - 3).await?;
        assert!(correct > 0.0, "the score of {id} would prove nothing");
        let seed = "await student.turnCard();
            return new URL(student.find('result-link').href).searchParams.get('practice');";
        seeds.insert(page.read::<String>(seed).await?);
        course.close(correct / f64::from(total), "completed").await?;
    }
    assert_eq!(seeds.len(), 2);
    course.finish().await
}

#[tokio::test]
async fn a_dropped_lesson_is_resumed_and_scored() -> Result {
    let script = "cluster nodes=3\nmark start\nask one number answer=2\nask two number answer=3\n\
        run until leader\nmark end\n";
    let text = "# Q&A: <\"$&\"> 测验\n\n## start: Start\n\nTwo questions.\n\n\
        ## one: Majority\n\nHow many?\n\n### other\n\nTwo.\n\n\
        ## two: All\n\nHow many?\n\n### other\n\nThree.\n\n## end: End\n\nDone.\n";
    let app = App::open(Size::DESKTOP, "?").await?;
    app.drop_files(&[("lesson.raft", script), ("en.md", text)]).await?;
    app.wait_for_text("card-title", "Start").await?;
    app.keys("u").await?;
    app.click("fold-package").await?;
    let course = Course::from_share(app, "dropped").await?;
    for (id, first, score) in [("ada", "2", 0.5), ("bo", "1", 0.0)] {
        course.open(id).await?;
        course.answer(&[first]).await?;
        course.close(score, "incomplete").await?;
    }
    for (id, score) in [("ada", 1.0), ("bo", 0.5)] {
        course.open(id).await?;
        course.answer(&["3"]).await?;
        course.page.js("await student.finish()").await?;
        course.close(score, "completed").await?;
    }
    course.finish().await
}

#[tokio::test]
async fn an_exercise_is_resumed_in_a_pop_up_and_its_first_check_counts() -> Result {
    let url = "puzzle.html?locale=zh#exercise=7&level=easy";
    let app = App::open_page(Size::DESKTOP, url).await?;
    app.click("share").await?;
    app.expect_accessible().await?;
    let course = Course::from_share(app, "exercise").await?;
    let page = &course.page;
    let mut states = Vec::new();
    for id in ["ada", "bo"] {
        course.open(id).await?;
        page.js("await student.click('[data-name=ask-reachable] label')").await?;
        states.push(course.close(None, "incomplete").await?);
    }
    assert!(states[0] != states[1] && states[0].contains("level=easy"));

    // The browser allows a pop-up only after the user's input.
    page.keys("Enter").await?;
    let script = format!(
        "window.student = await launch('{PREFIX}/launch.html', 'bo', {{ popUp: true }});
        for (const group of student.root.querySelectorAll('[data-name=ask-winners], [data-name=ask-fates] [role=group]')) {{
            group.querySelector('label').click();
        }}
        await student.click('[data-name=submit]');
        const [total, correct] = (await until(() => student.text('grade'))).match(/\\d+/g);
        return correct / total;"
    );
    let score: f64 = page.read(&script).await?;
    assert!(score > 0.0, "the score would prove nothing");
    course.close(score, "completed").await?;
    course.open("bo").await?;
    page.expect("student.root.querySelector('[data-name=submit], [data-name=another]')", ())
        .await?;
    course.close(score, "completed").await?;

    page.visit(&course.site.url(&format!("{}/launch.html", &PREFIX[1..]))).await?;
    page.wait_for_text(".scorm-note", "不会记录").await?;
    page.expect_accessible().await?;
    course.finish().await
}

#[tokio::test]
async fn a_challenge_is_solved_after_it_is_resumed() -> Result {
    let course = Course::with_activity("?lesson=01-two-leaders", "challenge").await?;
    let page = &course.page;
    let to_goal = "while (!student.find('goal')) await student.turnCard();";
    let isolate_leader = "const lanes = [...student.root.querySelectorAll('.lane')];
        const leader = lanes.find((lane) => lane.textContent.includes('Leader'));
        leader.querySelector('[data-node]').dispatchEvent(new MouseEvent('click', { bubbles: true }));
        await student.click('[data-name=isolate]');";
    course.open("ada").await?;
    page.js(&format!("{to_goal} {isolate_leader}")).await?;
    let state = course.close(None, "incomplete").await?;

    // The leader is still isolated, so time alone solves the challenge.
    course.open("ada").await?;
    page.js("while (!student.find('goal-reached')) await student.click('[data-name=step]')")
        .await?;
    assert_ne!(course.close(1.0, "completed").await?, state);
    course.finish().await
}

#[tokio::test]
async fn a_goal_is_solved_with_the_keyboard_and_next_is_in_view_in_moodles_frame() -> Result {
    const FRAME: &str = "document.querySelector('iframe').contentDocument.querySelector('iframe')";
    let course = Course::with_activity("?lesson=14-a-leader-that-is-cut-off", "goal").await?;
    let page = &course.page;
    page.resize(Size::new(1366, 768)).await?;
    course.open("ada").await?;
    let place = "position: absolute; top: 260px; width: 714px; height: 666px; border: 0";
    page.js(&format!("{FRAME}.style.cssText = '{place}'")).await?;
    let document = format!("{FRAME}.contentDocument");
    let turn_to_goal = format!(
        "while (!{document}.querySelector('[data-name=goal]')) {{
            const step = student.text('lesson-step');
            {document}.querySelector('[data-name=card-next], [data-name=solution]').click();
            await until(() => student.text('lesson-step') !== step || {document}.querySelector('[data-name=card-next]'));
            await new Promise((done) => setTimeout(done, 50));
        }}"
    );
    page.js(&turn_to_goal).await?;
    let next = format!("{document}.querySelector('[data-name=card-next]')");
    page.until(&format!("{next}.getBoundingClientRect().bottom + 260 <= 768")).await?;
    goals::solve(page, &document, goals::ONE_WAY_PARTITION).await?;
    course.finish().await
}

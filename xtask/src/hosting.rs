//! Tests of the scripts and the nginx configuration in `hosting/`, and of the workflows.

use crate::workspace::root;
use std::{env, fs, process};

use anyhow::Result;

use crate::{
    extras::{DEBIAN_PACKAGES, TRUNK},
    manual,
    page::{MODULE, copy_index, copy_static, files_in},
};

/// Returns the text of a file of the repository.
fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).expect(path)
}

/// Returns the text of one job of a workflow.
fn job(workflow: &str, name: &str) -> String {
    let text = read(&format!(".github/workflows/{workflow}.yml"));
    let (_, rest) = text.split_once(&format!("\n  {name}:\n")).expect(name);
    let lines = rest.lines().take_while(|line| line.starts_with("    "));
    lines.map(|line| format!("{line}\n")).collect()
}

#[test]
fn a_release_is_published_only_when_it_is_tested_and_complete() {
    for (name, needs, action) in [
        ("test", "version", "workflows/test.yml"),
        ("site", "version", "cargo xtask single-file"),
        ("cli", "version", "hosting/try-cli.sh"),
        ("publish", "[test, site, cli]", "SHA256SUMS"),
        ("pages", "publish", "workflows/pages.yml"),
    ] {
        let text = job("release", name);
        assert!(text.contains(&format!("needs: {needs}\n")) && text.contains(action), "{name}");
    }
    assert!(job("release", "version").contains("hosting/check-tag.sh"));
}

#[test]
fn a_release_that_is_started_by_hand_publishes_nothing() {
    for name in ["version", "test", "site", "cli"] {
        assert!(!job("release", name).contains(": write"), "{name}");
    }
    assert!(job("release", "publish").contains("\n    if: github.event_name == 'push'\n"));
    // Without a condition of its own, a job is skipped with the job that it needs.
    assert!(!job("release", "pages").contains("if:"));
}

#[test]
fn main_is_published_after_a_build_and_a_smoke_test_alone() {
    assert!(job("main", "test").contains("workflows/test.yml"));
    let pages = job("main", "pages");
    assert!(pages.contains("workflows/pages.yml") && !pages.contains("needs:"), "{pages}");
    let steps = job("pages", "publish");
    let places = ["xtask single-file", "smoke::", "hosting/push.sh"].map(|it| steps.find(it));
    assert!(places[0].is_some() && places.is_sorted(), "{steps}");
    let workflow = read(".github/workflows/pages.yml");
    let (_, rest) = workflow.split_once("\non:\n").expect("it has triggers");
    let triggers = Vec::from_iter(rest.lines().map_while(|line| line.strip_prefix("  ")));
    assert!(matches!(triggers[..], [only] if only.starts_with("workflow_call:")), "{triggers:?}");
}

#[test]
fn each_part_of_the_checks_is_a_job_that_waits_for_no_other() {
    let text = job("test", "checks");
    assert!(
        text.contains("part: [lints, native, browser]\n") && !text.contains("needs:"),
        "{text}"
    );
    assert!(text.contains("cargo xtask test ${{ matrix.part }}"), "{text}");
}

#[test]
fn the_weekly_run_has_the_full_sweeps_and_a_new_seed() {
    let text = job("weekly", "test");
    assert!(text.contains("options: --all --seed ${{ github.run_id }}\n"), "{text}");
}

#[test]
fn a_pages_build_is_requested_after_the_push() {
    let text = job("pages", "publish");
    let (_, after) = text.split_once("hosting/push.sh").expect("it pushes");
    assert!(after.contains("/pages/builds") && text.contains("pages: write"));
}

#[test]
fn the_workflow_installs_the_tools_of_the_release_checks() {
    let text = job("test", "checks");
    let commands = text.lines().filter(|line| line.contains("apt-get install"));
    let words = Vec::from_iter(commands.flat_map(str::split_whitespace));
    // The runner's image has Firefox.
    for package in DEBIAN_PACKAGES.into_iter().filter(|package| *package != "firefox-esr") {
        assert!(words.contains(&package), "test.yml does not install {package}");
    }
}

#[test]
fn the_configuration_and_the_docs_name_the_same_version_of_trunk() -> Result<()> {
    let (_, series) = TRUNK.split_once('~').expect("it names a series");
    let requirement = format!("trunk-version = \">=0.21.14, <={series}\"");
    assert!(read("Trunk.toml").contains(&requirement), "expected {requirement} in Trunk.toml");
    for file in [user_files::list(root())?, user_files::list(root().join("docs"))?].concat() {
        // The changelog also describes earlier releases.
        if file.extension().is_none_or(|it| it != "md") || file.ends_with("CHANGELOG.md") {
            continue;
        }
        for rest in fs::read_to_string(&file)?.split("cargo install ").skip(1) {
            let arguments = rest.split(['`', '\n', '#', '&']).next().unwrap_or_default();
            for word in arguments.split_whitespace().filter(|word| word.starts_with("trunk")) {
                assert_eq!(word, TRUNK, "{}", file.display());
            }
        }
    }
    Ok(())
}

#[test]
fn nginx_has_a_content_type_for_every_file_of_the_site() -> Result<()> {
    let dir = env::temp_dir().join(format!("raftglass-content-types-{}", process::id()));
    copy_static(&dir)?;
    copy_index(&dir)?;
    manual::write(&dir)?;
    let mut names = files_in(&dir)?;
    fs::remove_dir_all(dir)?;
    // The modules would take minutes to compile.
    names.push(format!("{MODULE}_bg.wasm"));

    let config = read("hosting/nginx.conf");
    let (_, rest) = config.split_once(" types {").expect("it has a `types` block");
    let (types, _) = rest.split_once('}').expect("the block ends");
    let listed = Vec::from_iter(types.split(';').flat_map(|row| row.split_whitespace().skip(1)));
    names.retain(|name| !listed.iter().any(|extension| name.ends_with(&format!(".{extension}"))));
    assert!(names.is_empty(), "add the types of these files to hosting/nginx.conf: {names:?}");
    Ok(())
}

#[cfg(unix)]
mod scripts {
    use std::{
        env, fs,
        path::PathBuf,
        process::{self, Command},
    };

    use anyhow::Result;

    use crate::process::{is_installed, output};
    use crate::workspace::root;

    /// A temporary directory with a repository `work`, its remote `origin`, and a site `dist`.
    struct Checkout(PathBuf);

    impl Checkout {
        fn new(test: &str) -> Result<Self> {
            assert!(is_installed("git"), "install git to test hosting/push.sh");
            let dir = env::temp_dir().join(format!("raftglass-{test}-{}", process::id()));
            fs::create_dir_all(dir.join("work"))?;
            let checkout = Self(dir);
            checkout.shell(
                "git init --bare ../origin; git init; git remote add origin ../origin
                 echo source > source; git add source
                 git -c user.name=a -c user.email=a@example.com commit --message=first
                 mkdir ../dist; echo 1 > ../dist/sw.js",
            )?;
            Ok(checkout)
        }

        /// Runs shell commands in `work`, without the user's git settings. `$0` is `push.sh`, and
        /// `$1` is `publish.sh`.
        fn shell(&self, script: &str) -> Result<String> {
            let mut shell = Command::new("sh");
            let scripts = ["push.sh", "publish.sh"].map(|it| root().join("hosting").join(it));
            shell.args(["-ec", script]).args(scripts);
            shell.env_clear().envs(env::var_os("PATH").map(|path| ("PATH", path)));
            output(shell.current_dir(self.0.join("work")))
        }

        fn local_state(&self) -> Result<String> {
            self.shell(
                "git branch; git worktree list; git status --short
                 git rev-parse --is-shallow-repository",
            )
        }

        fn published_files(&self) -> Result<String> {
            self.shell("git -C ../origin ls-tree -r --name-only gh-pages")
        }

        /// Writes a build into the directory `name`. Its 16-digit hash repeats `digit`, and it has
        /// a page and a page of the manual that no other build has.
        fn build(&self, name: &str, digit: char) -> Result<String> {
            let app = format!("app-{}", String::from(digit).repeat(16));
            self.shell(&format!(
                r#"mkdir -p {name}/{app}/posters {name}/manual; cd {name}
                echo {app}/boot.js > index.html; echo {digit} > raftglass.html
                touch {app}/raftglass-web.js {app}/posters/a.svg {digit}.html manual/{digit}.html
                printf "'%s': 'sha256-x',\n" {app}/raftglass-web.js {digit}.html > sw.js
                printf 'manual/files.txt\nmanual/{digit}.html' > manual/files.txt"#
            ))
        }

        /// Returns the checksum and the path of each file in `site`.
        fn site_contents(&self) -> Result<String> {
            self.shell("find site -type f -exec cksum {} + | sort")
        }
    }

    impl Drop for Checkout {
        fn drop(&mut self) {
            let _ = fs::remove_dir_all(&self.0);
        }
    }

    #[test]
    fn a_failed_push_names_its_cause_and_leaves_nothing_behind() -> Result<()> {
        let checkout = Checkout::new("push-fails")?;
        let before = checkout.local_state()?;
        for (fault, cause, repair) in [
            (
                "mv ../origin ../away",
                "push: cannot reach the remote origin",
                "mv ../away ../origin",
            ),
            (
                "git -C ../origin config receive.hideRefs refs/heads",
                "push: origin rejected the push",
                "git -C ../origin config --unset receive.hideRefs",
            ),
        ] {
            checkout.shell(fault)?;
            let error = checkout.shell("\"$0\" ../dist").expect_err(fault);
            let error = error.to_string();
            assert!(error.contains(cause) && !error.contains("attempt"), "{error}");
            assert_eq!(checkout.local_state()?, before);
            checkout.shell(repair)?;
        }
        checkout.shell("\"$0\" ../dist")?;
        assert_eq!(checkout.published_files()?, ".nojekyll\n.raftglass-files\nsw.js\n");
        Ok(())
    }

    #[test]
    fn a_version_survives_later_and_simultaneous_pushes() -> Result<()> {
        let checkout = Checkout::new("push-race")?;
        let before = checkout.local_state()?;
        // The hook publishes a version while the push of main is in progress.
        checkout.shell(
            "touch ../dist/old; \"$0\" ../dist; rm ../dist/old
             hook=.git/hooks/pre-push; mkdir -p .git/hooks
             printf '#!/bin/sh\\nrm %s; \"%s\" ../dist v1.0.0' $hook \"$0\" > $hook; chmod +x $hook
             \"$0\" ../dist",
        )?;
        let files = ".nojekyll\n.raftglass-files\nsw.js\nv/1.0.0/sw.js\n";
        assert_eq!(checkout.published_files()?, files);
        let again = checkout.shell("\"$0\" ../dist v1.0.0");
        let error = again.expect_err("the version exists").to_string();
        assert!(error.contains("v/1.0.0 is already published"), "{error}");
        assert_eq!(checkout.local_state()?, before);
        Ok(())
    }

    #[test]
    fn a_directory_or_branch_with_other_files_is_refused() -> Result<()> {
        let checkout = Checkout::new("publish-refused")?;
        checkout.shell("mkdir -p site/v/1; echo mine > site/sw.js; echo mine > site/v/1/sw.js")?;
        let before = checkout.site_contents()?;
        checkout.shell("git push origin HEAD:refs/heads/gh-pages")?;
        for command in [r#""$1" ../dist site"#, r#""$1" ../dist site v2"#, r#""$0" ../dist"#] {
            let error = checkout.shell(command).expect_err(command).to_string();
            assert!(error.contains("neither empty nor an earlier Raftglass site"), "{error}");
        }
        assert_eq!(checkout.site_contents()?, before);
        assert_eq!(checkout.published_files()?, "source\n");
        Ok(())
    }

    #[test]
    fn only_the_files_of_earlier_builds_are_deleted() -> Result<()> {
        // A site that was copied, or published by an earlier release, has no record of its files.
        for first in [r#"mkdir site; echo a.example > site/CNAME; "$1" a site"#, "cp -R a site"] {
            let checkout = Checkout::new("publish-again")?;
            for digit in ['a', 'b', 'c'] {
                checkout.build(&digit.to_string(), digit)?;
            }
            checkout.shell(first)?;
            let listed = checkout.shell(
                r#"mkdir site/app-notes; touch site/CNAME site/app-notes/1 'site/manual/my page'
                "$1" a site v1; "$1" b site; "$1" c site
                cd site; test -f v/1/a.html
                find . -path ./v -prune -o -type f -print -o -empty -print | LC_ALL=C sort"#,
            )?;
            let expected = [
                ".nojekyll",
                ".raftglass-files",
                "CNAME",
                "app-bbbbbbbbbbbbbbbb/posters/a.svg",
                "app-bbbbbbbbbbbbbbbb/raftglass-web.js",
                "app-cccccccccccccccc/posters/a.svg",
                "app-cccccccccccccccc/raftglass-web.js",
                "app-notes/1",
                "c.html",
                "index.html",
                "manual/c.html",
                "manual/files.txt",
                "manual/my page",
                "raftglass.html",
                "sw.js",
            ];
            assert_eq!(listed, expected.map(|it| format!("./{it}\n")).concat(), "{first}");
        }
        Ok(())
    }

    #[test]
    fn a_file_that_no_build_wrote_is_not_replaced() -> Result<()> {
        let checkout = Checkout::new("publish-collision")?;
        checkout.build("a", 'a')?;
        checkout.shell(r#"mkdir site; "$1" a site v1; echo mine > site/index.html"#)?;
        let before = checkout.site_contents()?;
        let error = checkout.shell(r#""$1" a site"#).expect_err("it has the page").to_string();
        assert!(error.contains("site/index.html is not from an earlier build"), "{error}");
        assert_eq!(checkout.site_contents()?, before);
        Ok(())
    }

    #[test]
    fn only_the_tag_of_the_current_version_is_accepted() {
        let check = |tag: &str| output(Command::new(root().join("hosting/check-tag.sh")).arg(tag));
        let version = env!("CARGO_PKG_VERSION");
        check(&format!("v{version}")).expect("the tag matches");
        for tag in [version, "v9.9.9", "v", &format!("v{version}-rc1")] {
            let error = check(tag).expect_err(tag).to_string();
            assert!(error.contains(&format!("expected v{version} ")), "{error}");
        }
    }
}

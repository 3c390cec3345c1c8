//! Renders the start screen, with the ways to provide files, and the progress of reading them.
use crate::findings_panel::notice_paragraph;
use crate::markup::escape;
use crate::page::Page;
use bilingual::{Args, Localized};
use catalogues::logs::page as templates;

const BYTES_PER_MEGABYTE: f64 = 1e6;

/// A large button on the start screen that provides files.
struct Choice {
    /// The `data-name` by which `static/logs.js` and the browser tests find the button.
    name: &'static str,
    css_class: &'static str,
    title: Localized,
    hint: Localized,
    /// The attribute that configures the file picker, if the button opens one.
    picker_attribute: Option<&'static str>,
}

const CHOICES: [Choice; 3] = [
    Choice {
        name: "choose",
        css_class: "way go file",
        title: templates::CHOOSE_FILES,
        hint: templates::CHOOSE_FILES_HINT,
        picker_attribute: Some("multiple"),
    },
    Choice {
        name: "choose-folder",
        css_class: "way file",
        title: templates::CHOOSE_FOLDER,
        hint: templates::CHOOSE_FOLDER_HINT,
        picker_attribute: Some("webkitdirectory"),
    },
    Choice {
        name: "example",
        css_class: "way",
        title: templates::EXAMPLE,
        hint: templates::EXAMPLE_HINT,
        picker_attribute: None,
    },
];

impl Page {
    /// Renders the start screen, including the reason why earlier files gave no analysis.
    pub(crate) fn render_start(&self) -> String {
        let problem = if self.listed_events.is_empty() {
            self.render_unusable_files()
        } else {
            String::new()
        };
        format!(
            "<div class=\"logs-start welcome\"><h1 class=\"big-title\">{}</h1><p>{}</p><div class=\"problem\" role=\"alert\">{problem}</div>{notes}{}\
             <textarea data-name=\"paste\" rows=\"2\" aria-label=\"{paste}\" placeholder=\"{paste}\" spellcheck=\"false\"></textarea>\
             <p><b>{}</b></p><details><summary>{}</summary><dl class=\"logs-commands\">{}</dl></details></div>",
            self.text(templates::TITLE),
            self.text(templates::INTRO),
            CHOICES.map(|choice| self.render_choice(&choice)).concat(),
            self.text(templates::PRIVACY),
            self.text(templates::HOW_TO_GET_LOGS),
            self.render_commands(),
            paste = self.text(templates::PASTE),
            notes = self.render_notes(),
        )
    }

    /// Names the files of an analysis that has nothing to show, unless the notes explain them.
    fn render_unusable_files(&self) -> String {
        if !self.analysis.clusters.is_empty() {
            let lines = self.analysis.describe_clusters(self.view.language);
            return lines.iter().map(|line| notice_paragraph(&escape(line))).collect();
        }
        let is_readable = |name: &&String| self.analysis.unreadable.iter().all(|it| it.0 != **name);
        let files = self.analysis.files.iter().filter(is_readable);
        let unexplained = files.filter(|_| self.notes.is_empty()).cloned();
        self.render_unreadable_files() + &self.render_notice(templates::NO_ETCD_LINES, unexplained)
    }

    fn render_choice(&self, choice: &Choice) -> String {
        let attributes = format!("class=\"{}\" data-name=\"{}\"", choice.css_class, choice.name);
        let (title, hint) = (self.text(choice.title), self.text(choice.hint));
        let content = format!("<span><b>{title}</b>{hint}</span><i aria-hidden=\"true\">›</i>");
        match choice.picker_attribute {
            Some(picker) => format!(
                "<label {attributes}>{content}<input type=\"file\" class=\"hidden\" {picker}></label>"
            ),
            None => format!("<button type=\"button\" {attributes}>{content}</button>"),
        }
    }

    /// Renders the shell commands that collect etcd's logs on each platform.
    fn render_commands(&self) -> String {
        let commands = [
            ("systemd", "journalctl -u etcd --since \"2 hours ago\" > $(hostname).log"),
            ("kubeadm", "kubectl logs -n kube-system etcd-NODE > NODE.log"),
            ("OpenShift", "oc logs -n openshift-etcd etcd-NODE -c etcd > NODE.log"),
            ("k3s", "journalctl -u k3s --since \"2 hours ago\" > $(hostname).log"),
            (self.text(templates::WITHOUT_SHELL), "cp -r /var/log/pods/kube-system_etcd-* NODE/"),
        ];
        let render = |(platform, command)| {
            format!("<dt>{platform}</dt><dd><code>{}</code></dd>", escape(command))
        };
        commands.map(render).concat()
    }

    /// Renders the progress bar and the button that stops reading.
    pub(crate) fn render_progress(&self, total_bytes: u64) -> String {
        let megabytes = |bytes: u64| format!("{:.1}", bytes as f64 / BYTES_PER_MEGABYTE);
        let done = self.progress.bytes;
        let args = Args::new().text("done", megabytes(done)).text("total", megabytes(total_bytes));
        let text = self.format(templates::READING, args);
        format!(
            "<div class=\"logs-start\"><p role=\"status\">{text}</p><progress max=\"{}\" value=\"{done}\" aria-label=\"{text}\"></progress>\
             <button type=\"button\" class=\"button\" data-name=\"stop\">{}</button></div>",
            total_bytes.max(1),
            self.text(templates::STOP)
        )
    }
}

//! Renders the header and the footer, which hold the page's controls.
use crate::markup::{to_html, to_plain_html};
use crate::page::{Page, Screen};
use crate::time::Zone;
use bilingual::{Args, Localized};
use catalogues::logs::page as templates;

const LOGO: &str = "<svg width=\"20\" height=\"20\" aria-hidden=\"true\"><circle cx=\"10\" cy=\"4\" r=\"3\" fill=\"currentColor\"/>\
    <circle cx=\"4\" cy=\"15\" r=\"3\"/><circle cx=\"16\" cy=\"15\" r=\"3\"/><path d=\"M8.6 6.6 5.3 12.4M11.4 6.6l3.3 5.8\"/></svg>";

/// A footer button that shows an icon.
struct IconButton {
    /// The `data-name` by which browser tests find the button.
    name: &'static str,
    label: Localized,
    /// The SVG path of the icon.
    icon: &'static str,
    /// The name of the action that a click sends.
    action: &'static str,
    /// The first argument of that action.
    argument: &'static str,
}

const BACK: IconButton = IconButton {
    name: "back",
    label: templates::BACK,
    icon: "M13 4 7 10l6 6",
    action: "step",
    argument: "-1",
};
const FORWARD: IconButton = IconButton {
    name: "forward",
    label: templates::FORWARD,
    icon: "m7 4 6 6-6 6",
    action: "step",
    argument: "1",
};
const ZOOM_OUT: IconButton = IconButton {
    name: "zoom-out",
    label: templates::ZOOM_OUT,
    icon: "M4 10h12",
    action: "zoom",
    argument: "0.5",
};
const ZOOM_IN: IconButton = IconButton {
    name: "zoom-in",
    label: templates::ZOOM_IN,
    icon: "M4 10h12M10 4v12",
    action: "zoom",
    argument: "2",
};

impl Page {
    pub(crate) fn render_header(&self) -> String {
        let (title, tools) = match self.screen {
            Screen::Analysis => (self.render_title(), self.render_analysis_tools()),
            _ => Default::default(),
        };
        format!(
            "<header class=\"header\"><a class=\"logo\" href=\"./\" aria-label=\"{}\">{LOGO}<span aria-hidden=\"true\">Raftglass</span></a>{title}\
             <nav>{tools}<a class=\"top learn\" href=\"./\">{}</a>\
             <button type=\"button\" class=\"top\" data-act=\"language\">{}</button></nav></header>",
            self.text(templates::HOME),
            self.text(templates::LEARN),
            self.text(templates::OTHER_LANGUAGE)
        )
    }

    /// Renders the heading, with the number of log files and the time that they cover.
    fn render_title(&self) -> String {
        let zone = self.view.zone;
        let (from, until) = (self.analysis.start.0, self.analysis.end.0);
        let date_and_time = |at| format!("{} {}", zone.date(at), zone.clock(at));
        let is_one_day = zone.date(from) == zone.date(until);
        let args = Args::new()
            .count("count", self.log_count as u64)
            .flag("timed", self.analysis.has_timestamps())
            .flag("lasts", date_and_time(from) != date_and_time(until))
            .text("from", date_and_time(from))
            .text("until", if is_one_day { zone.clock(until) } else { date_and_time(until) });
        format!(
            "<h1 class=\"name\">{}<small> · {}</small></h1>",
            self.text(if self.is_example {
                templates::EXAMPLE_CLUSTER
            } else {
                templates::CLUSTER
            }),
            self.format(templates::FILES, args)
        )
    }

    /// Renders the time zone switch and the button that returns to the start screen.
    fn render_analysis_tools(&self) -> String {
        let is_local = matches!(self.view.zone, Zone::Local(_));
        let zones = format!(
            "<div class=\"segment\" role=\"group\" aria-label=\"{}\">\
             <button type=\"button\" data-act=\"zone\" data-first=\"0\" aria-pressed=\"{}\">UTC</button>\
             <button type=\"button\" data-act=\"zone\" data-first=\"1\" aria-pressed=\"{is_local}\">{}</button></div>",
            self.text(templates::TIME_ZONE),
            !is_local,
            self.text(templates::LOCAL_TIME)
        );
        format!(
            "{}<button type=\"button\" class=\"top\" data-act=\"home\" data-name=\"other-files\">{}</button>",
            if self.analysis.has_timestamps() { zones.as_str() } else { "" },
            self.text(templates::OTHER_FILES)
        )
    }

    /// Renders the button that adds files to those that are shown, unless they are the example.
    pub(crate) fn render_add_files(&self) -> String {
        if self.is_example {
            return String::new();
        }
        format!(
            "<label class=\"button file\" data-name=\"add-files\">{}<input type=\"file\" class=\"hidden\" multiple></label>",
            self.text(templates::ADD_FILES)
        )
    }

    pub(crate) fn render_footer(&self) -> String {
        let (cursor, count) = (self.view.cursor, self.listed_events.len());
        let disabled_if = |condition: bool| if condition { " disabled" } else { "" };
        let position = Args::new().text("number", cursor + 1).text("count", count);
        format!(
            "<footer class=\"logs-footer\"><div class=\"transport\">{}{}\
             <p class=\"when\"><b data-name=\"now\">{}</b>{}</p></div>\
             <div class=\"transport\">{}{}<button type=\"button\" class=\"top\" data-act=\"whole\">{}</button></div>\
             <p class=\"logs-current-event\">{}</p><p class=\"note\">{}</p></footer>",
            self.render_icon_button(&BACK, disabled_if(cursor == 0)),
            self.render_icon_button(&FORWARD, disabled_if(cursor + 1 >= count)),
            self.view.zone.clock_millis(self.cursor_time()),
            self.format(templates::POSITION, position),
            self.render_icon_button(&ZOOM_OUT, ""),
            self.render_icon_button(&ZOOM_IN, ""),
            self.text(templates::SHOW_ALL),
            to_html(&self.cursor_event_text()),
            self.text(templates::PRIVACY)
        )
    }

    /// Renders a button with `attributes` added to its start tag.
    fn render_icon_button(&self, button: &IconButton, attributes: &str) -> String {
        let IconButton { name, icon, action, argument, .. } = button;
        let label = self.text(button.label);
        format!(
            "<button type=\"button\" class=\"control\" data-act=\"{action}\" data-first=\"{argument}\" data-name=\"{name}\" \
             aria-label=\"{label}\" title=\"{label}\"{attributes}><svg width=\"20\" height=\"20\" aria-hidden=\"true\">\
             <path class=\"control__line\" d=\"{icon}\"/></svg></button>"
        )
    }

    /// Returns the time and description of the event at the cursor, escaped, for screen readers.
    pub(crate) fn cursor_aria_text(&self) -> String {
        let time = self.view.zone.clock_millis(self.cursor_time());
        format!("{time} {}", to_plain_html(&self.cursor_event_text()))
    }

    /// Returns the description of the event at the cursor, or an empty string if it has none.
    fn cursor_event_text(&self) -> String {
        let event = self.listed_event(self.view.cursor);
        let text = event.and_then(|event| self.describe_event(event));
        text.unwrap_or_default()
    }
}

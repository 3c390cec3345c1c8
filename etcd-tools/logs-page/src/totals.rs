//! Renders the totals above the diagram: members, elections, time without a leader, final leader.
use crate::markup::escape;
use crate::page::Page;
use bilingual::Args;
use catalogues::logs::page as templates;
use etcd_logs::{Analysis, Downtime, FindingKind, duration};

impl Page {
    pub(crate) fn render_totals(&self) -> String {
        let analysis = &self.analysis;
        // A member that is already the leader when the logs start was elected earlier.
        let elections =
            analysis.leaders.iter().filter(|leadership| leadership.from > analysis.start);
        let render_count = |count: usize, template| {
            let label = self.format(template, Args::new().count("count", count as u64));
            render_total(&count.to_string(), &label)
        };
        format!(
            "<dl class=\"logs-totals\">{}{}{}{}</dl>",
            render_count(count_members(analysis), templates::MEMBERS),
            render_count(elections.count(), templates::ELECTIONS),
            render_total(&self.format_downtime(), self.text(templates::LEADERLESS)),
            self.render_final_leader(),
        )
    }

    fn format_downtime(&self) -> String {
        let length = |micros| duration(micros, self.view.language);
        let bound =
            |template, micros| self.format(template, Args::new().text("duration", length(micros)));
        let downtime =
            if self.is_partly_read { Downtime::Unknown } else { self.analysis.downtime() };
        match downtime {
            Downtime::Exactly(micros) => length(micros),
            Downtime::AtMost(micros) => bound(templates::AT_MOST, micros),
            Downtime::AtLeast(micros) => bound(templates::AT_LEAST, micros),
            Downtime::Unknown => self.text(templates::UNKNOWN).to_owned(),
        }
    }

    /// Renders the leader at the end of the logs, or the time at which all members stopped.
    fn render_final_leader(&self) -> String {
        let analysis = &self.analysis;
        let last = analysis.leaders.last();
        if let Some(leadership) = last.filter(|leadership| leadership.until.is_none()) {
            let args = Args::new().text("term", leadership.term);
            let name = escape(&analysis.members[leadership.leader].label());
            return render_total(&name, &self.format(templates::FINAL_LEADER_AND_TERM, args));
        }
        let open_gap = analysis.gaps.iter().rfind(|gap| gap.until.is_none());
        if let Some(shutdown) = open_gap.filter(|gap| gap.cause == FindingKind::EverybodyStopped) {
            let time = self.view.zone.clock(shutdown.from.0);
            return render_total(&time, self.text(templates::ALL_STOPPED));
        }
        // The end of a leadership does not rule out a successor whose log is missing.
        let value = match analysis.downtime() {
            Downtime::AtLeast(_) => templates::NO_FINAL_LEADER,
            _ => templates::UNKNOWN,
        };
        render_total(self.text(value), self.text(templates::FINAL_LEADER))
    }
}

/// Counts the members of the cluster. A member that has had several ids counts once.
pub(crate) fn count_members(analysis: &Analysis) -> usize {
    let mut members: Vec<_> = analysis.members.iter().filter(|it| !it.foreign).collect();
    members.dedup_by(|second, first| first.name.is_some() && first.name == second.name);
    members.len()
}

/// Renders one total. Both arguments are HTML.
fn render_total(value: &str, label: &str) -> String {
    format!("<div><dd>{value}</dd><dt>{label}</dt></div>")
}

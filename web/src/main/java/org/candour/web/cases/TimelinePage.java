package org.candour.web.cases;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.assessment.StepDeadline;
import org.candour.web.common.Badge;

/** View model of a case's deadlines, as a chart and as a table. */
public record TimelinePage(
    CaseHeader head, String summary, boolean drawn, TimelineChart picture, List<Row> rows) {
  public record Row(
      String name, String responsibleParty, Badge badge, String due, String from, String met) {}

  static TimelinePage of(CaseView view, CaseHeader head) {
    Instant now = view.assessment().about();
    List<Milestone> all = milestones(view, now);
    List<Milestone> dated = all.stream().filter(Milestone::hasDueDate).toList();
    return new TimelinePage(
        head,
        summary(all),
        !dated.isEmpty(),
        TimelineChart.of(dated, LondonTime.dayOf(now), calendar(view)),
        all.stream().map(TimelinePage::row).toList());
  }

  private static List<Milestone> milestones(CaseView view, Instant now) {
    return view.assessment().all().stream()
        .flatMap(r -> r.steps().stream())
        .flatMap(s -> s.due().stream().map(d -> Milestone.of(d, s, now)))
        .sorted(Comparator.comparing(m -> m.due().orElse(LocalDate.MAX)))
        .toList();
  }

  private static Optional<WorkingCalendar> calendar(CaseView view) {
    return view.assessment().all().stream()
        .flatMap(r -> r.due().stream())
        .map(StepDeadline::calculation)
        .flatMap(Optional::stream)
        .map(r -> r.calendar())
        .findFirst();
  }

  private static Row row(Milestone m) {
    return new Row(
        m.name(),
        m.responsibleParty(),
        m.badge(),
        formatDay(m.due(), "No date yet") + m.closed().map(why -> " (" + why + ")").orElse(""),
        formatDay(m.from(), "Not yet"),
        formatDay(m.met(), "Not yet"));
  }

  private static String formatDay(Optional<LocalDate> day, String otherwise) {
    return day.map(LondonTime::format).orElse(otherwise);
  }

  private static String summary(List<Milestone> all) {
    if (all.isEmpty()) {
      return "Your policy sets no deadlines for this case.";
    }
    long done = all.stream().filter(m -> m.met().isPresent()).count();
    List<String> late =
        all.stream()
            .filter(m -> m.badge().look() == Badge.Look.OVER)
            .map(m -> m.name() + " (" + m.badge().text().toLowerCase(java.util.Locale.UK) + ")")
            .distinct()
            .toList();
    return done
        + " of "
        + Plural.count(all.size(), "deadline has been met. ", "deadlines have been met. ")
        + (late.isEmpty()
            ? "Nothing is overdue."
            : Plural.count(late.size(), "is overdue: ", "are overdue: ")
                + String.join("; ", late)
                + ".");
  }
}

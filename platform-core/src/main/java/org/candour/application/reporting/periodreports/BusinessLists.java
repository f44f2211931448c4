package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.learning.Course;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.meetings.AttendanceFigures;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.summary.ReviewSummary;

/** Builds a section's tables about the partnership's own work: meetings, training and registers. */
record BusinessLists(DraftContext draft, PeriodReportTemplate.Section section, String id) {

  private static final String AUDIT = "audit";

  /**
   * Pools all meetings, and gives only shares, because a panel's meetings would count its cases.
   */
  ReportTable attendance() {
    PartnershipData data = draft.request.data();
    Framework framework = draft.request.caller().framework();
    Map<String, Integer> expected = new TreeMap<>();
    Map<String, Integer> attended = new HashMap<>();
    for (String body : framework.bodies().keySet()) {
      BodyFile file =
          data.bodyFile(
              body,
              data.journal(JournalSubject.ofBody(body), Ids.ofBody(body)),
              Optional.empty(),
              draft.request.now());
      for (AttendanceFigures.Member member :
          new AttendanceFigures(file, draft.request.now())
              .between(draft.period.first(), draft.period.last())) {
        data.appointments().all().stream()
            .filter(
                appointment ->
                    appointment.person().equals(member.person())
                        && !appointment.from().isAfter(draft.period.last()))
            .max(Comparator.comparing(Appointment::from))
            .map(appointment -> framework.register().agencyName(appointment.agency()))
            .ifPresent(
                agency -> {
                  expected.merge(agency, member.meetings(), Integer::sum);
                  attended.merge(agency, member.came() + member.deputies(), Integer::sum);
                });
      }
    }
    List<ReportTable.Line> lines = new ArrayList<>();
    expected.forEach(
        (agency, meetings) ->
            lines.add(
                draft.line(
                    List.of(),
                    agency,
                    SmallNumbers.PROTECTED.allowsStatisticOf(meetings)
                        ? Math.round(100.0 * attended.getOrDefault(agency, 0) / meetings) + "%"
                        : "Too few meetings")));
    return list(
        "Attendance at meetings",
        List.of("Agency", "Attended by its member or a deputy"),
        lines,
        "No attendance was recorded.");
  }

  ReportTable training() {
    Framework framework = draft.request.caller().framework();
    List<ReportTable.Line> lines =
        lines(
            row ->
                draft.period.contains(row.received())
                    && framework.pathway(row.type()).filter(Course::isCourse).isPresent(),
            (row, view) -> {
              Course course = new LearningJournal(view.history()).course(row.review());
              return List.of(
                  draft.quotations.label(row),
                  String.valueOf(course.participants().size()),
                  survey(row, course));
            });
    return list(
        "Training",
        List.of("Course", "Participants", "Most common answers in the follow-up survey"),
        lines,
        "No courses were recorded.");
  }

  private String survey(ReviewSummary row, Course course) {
    SurveyRepository surveys = draft.request.tx().repository(SurveyRepository.class);
    SurveyRepository.Survey survey =
        new SurveyRepository.Survey(row.subject(), row.review(), SurveyAudience.PARTICIPANTS);
    int replies = surveys.replied(draft.request.partnership(), survey).size();
    if (replies < Course.MIN_REPLIES) {
      draft.gap(
          section,
          "“" + draft.quotations.label(row) + "” has too few survey replies to show its effect.");
      return "Too few replies";
    }
    List<SurveyRepository.SurveyAnswer> answers =
        surveys.answers(draft.request.partnership(), survey);
    List<String> results = new ArrayList<>();
    for (Field question :
        course.questions(
            SurveyAudience.PARTICIPANTS,
            draft.request.data().history(),
            LondonTime.dayOf(draft.request.now()))) {
      ToLongFunction<Option> chosen =
          option ->
              answers.stream()
                  .filter(
                      answer ->
                          answer.question().equals(question.id())
                              && answer.answer().equals(option.id()))
                  .count();
      question.options().stream()
          .max(Comparator.comparingLong(chosen))
          .ifPresent(
              option ->
                  results.add(
                      question.label()
                          + " "
                          + option.label()
                          + " ("
                          + chosen.applyAsLong(option)
                          + " of "
                          + replies
                          + ")"));
    }
    return String.join("\n", results);
  }

  ReportTable audits() {
    List<ReportTable.Line> lines =
        lines(
            row -> row.concept().contains(AUDIT) && wasOpen(row),
            (row, view) -> {
              List<String> findings = row.isRunning() ? List.of() : draft.quotations.findings(row);
              return List.of(
                  row.kind() == ReviewSummary.Kind.MATTER
                      ? draft.quotations.label(row)
                      : row.typeName(),
                  status(row),
                  findings.isEmpty() ? "None reported yet" : String.join("\n", findings));
            });
    return list(
        "Audits", List.of("Audit", "Status", "Findings"), lines, "No audits were recorded.");
  }

  /** Lists the matters of one type with their register's columns, scores and sums of money. */
  ReportTable register(String typeId) {
    Optional<ReviewType> type =
        draft.request.caller().framework().pathway(typeId).filter(ReviewType::isMatter);
    if (type.isEmpty()) {
      return list(
          Sentence.ofId(typeId), List.of(), List.of(), "The policy no longer has this register.");
    }
    MatterType matter = type.get().matter().orElseThrow();
    Map<String, String> questions = new LinkedHashMap<>();
    type.get()
        .questions()
        .filter(field -> field.kind() != FieldKind.PERSON && field.kind() != FieldKind.CASES)
        .filter(
            field ->
                matter.columns().contains(field.id())
                    || field.parts().stream()
                        .anyMatch(part -> part.field().kind() == FieldKind.MONEY))
        .forEach(field -> questions.putIfAbsent(field.id(), field.label()));
    List<String> columns = new ArrayList<>(List.of("Title", "Status"));
    columns.addAll(questions.values());
    List<ReportTable.Line> lines =
        lines(
            row -> row.type().equals(typeId) && wasOpen(row),
            (row, view) -> {
              MatterView shown = MatterView.of(view).orElseThrow();
              String status =
                  status(row) + shown.score().map(score -> ". Score " + score).orElse("");
              return Stream.concat(
                      Stream.of(shown.title(), status),
                      questions.keySet().stream().map(shown::answer))
                  .toList();
            });
    return list(
        matter.register(),
        columns,
        lines,
        "Nothing was recorded under “" + matter.register() + "”.");
  }

  private boolean wasOpen(ReviewSummary row) {
    return row.ended().filter(draft.period.first()::isAfter).isEmpty();
  }

  private static String status(ReviewSummary row) {
    return row.ended().map(day -> "Completed in " + ReportPeriod.monthOf(day)).orElse("Open");
  }

  private List<ReportTable.Line> lines(
      Predicate<ReviewSummary> wanted, BiFunction<ReviewSummary, CaseView, List<String>> cells) {
    List<ReportTable.Line> lines = new ArrayList<>();
    for (ReviewSummary row : draft.viewpoint.rows()) {
      if (!row.imported() && wanted.test(row)) {
        draft
            .quotations
            .view(row)
            .ifPresentOrElse(
                view ->
                    lines.add(
                        new ReportTable.Line(
                            cells.apply(row, view), List.of(new CountedRow(row, row.received())))),
                () -> draft.markIncomplete(id));
      }
    }
    return lines;
  }

  private ReportTable list(
      String title, List<String> columns, List<ReportTable.Line> lines, String ifNone) {
    String note = "";
    if (draft.incomplete().contains(id)) {
      note =
          "This list is not complete for you, because you cannot open every record that it covers.";
    } else if (lines.isEmpty()) {
      note = ifNone;
      draft.gap(section, ifNone);
    }
    return new ReportTable(id, section.id(), ReportTable.Kind.LIST, title, columns, lines, note);
  }
}

package org.candour.application.reporting.periodreports;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.Ids;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.AttendanceFigures;
import org.candour.engine.meetings.BodyFile;

/**
 * Builds the table of each agency's attendance at the meetings of every group. No report prints it,
 * but API versions before 2027-01-02 can read it.
 */
record PartnerAttendanceTable(DraftContext draft, PeriodReportTemplate.Section section) {
  private record Tally(int expected, int attended) {
    Tally plus(Tally other) {
      return new Tally(expected + other.expected, attended + other.attended);
    }
  }

  ReportTable build() {
    Map<String, Tally> byAgency = new TreeMap<>();
    for (AttendanceFigures.Member member : members()) {
      Tally tally = new Tally(member.meetings(), member.came() + member.deputies());
      agencyOf(member.person()).ifPresent(agency -> byAgency.merge(agency, tally, Tally::plus));
    }
    TableDraft table =
        new TableDraft(draft, section, "attendance", "Attendance at meetings")
            .columns("Agency", "Expected", "Attended", "Share")
            .ifEmpty("No attendance was recorded.");
    byAgency.forEach(
        (agency, tally) ->
            table.line(
                List.of(),
                agency,
                String.valueOf(tally.expected()),
                String.valueOf(tally.attended()),
                Math.round(100.0 * tally.attended() / tally.expected()) + "%"));
    return table.list("", ReportTable.Layout.STANDARD);
  }

  private List<AttendanceFigures.Member> members() {
    return draft.request.framework().bodies().keySet().stream()
        .flatMap(this::membersOf)
        .filter(member -> member.meetings() > 0)
        .toList();
  }

  private Stream<AttendanceFigures.Member> membersOf(String body) {
    PartnershipData data = draft.request.data();
    BodyFile file =
        data.bodyFile(
            body,
            data.journal(JournalSubject.ofBody(body), Ids.ofBody(body)),
            Optional.empty(),
            draft.request.now());
    return new AttendanceFigures(file, draft.request.now())
        .between(draft.period.first(), draft.period.last()).stream();
  }

  /** Returns the agency of the person's latest appointment by the end of the period. */
  private Optional<String> agencyOf(PersonId person) {
    return draft.request.data().appointments().all().stream()
        .filter(appointment -> appointment.person().equals(person))
        .filter(appointment -> !appointment.from().isAfter(draft.period.last()))
        .max(Comparator.comparing(Appointment::from))
        .map(appointment -> draft.request.framework().register().agencyName(appointment.agency()));
  }
}

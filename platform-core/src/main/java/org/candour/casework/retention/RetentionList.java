package org.candour.casework.retention;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.candour.casework.journal.JournalWriter;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.request.StoredCase;
import org.candour.casework.retention.RetentionView.Row;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.OpenTo;
import org.candour.engine.Engine;
import org.candour.engine.access.Standing;
import org.candour.engine.people.PersonRecords;
import org.candour.engine.progress.Assessment;
import org.candour.engine.retention.MeetingRecords;
import org.candour.engine.retention.RetentionStanding;
import org.candour.pathway.Retention;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Finds the records that have expired or are on hold. Includes only cases that the caller has
 * access to.
 */
record RetentionList(KeptRecords records) {
  /** The maximum number of expired records listed. The rest appear as these are erased. */
  private static final int MOST = 100;

  private Request request() {
    return records.request();
  }

  RetentionView.Listed all() {
    Request request = request();
    PartnershipData data = request.data();
    OpenTo to =
        OpenTo.of(
            Standing.of(data.history(), data.appointments(), request.person(), request.now()));
    List<Row> held = new ArrayList<>();
    List<Row> past = pastCases(to);
    for (StoredCase one : data.storedCases(request.tx().cases().held(request.partnership(), to))) {
      held.add(records.row(one.reference(), standing(one)));
    }
    data.history().versions().stream()
        .flatMap(version -> version.bodies().keySet().stream())
        .distinct()
        .forEach(body -> meetings(body, past, held));
    people(past, held);
    past.sort(Comparator.comparing(row -> row.until().orElseThrow()));
    return new RetentionView.Listed(
        !records.retention().equals(Retention.notSet()),
        past.subList(0, Math.min(MOST, past.size())),
        past.size() > MOST,
        held);
  }

  private List<Row> pastCases(OpenTo to) {
    Retention retention = records.retention();
    List<CaseRow> rows =
        Stream.concat(retention.cases().stream(), retention.withoutReview().stream())
            .map(Retention.KeptFor::months)
            .min(Comparator.naturalOrder())
            // Allow an extra month, because months differ in length.
            .map(months -> Civil.endOf(records.today().minusMonths(months - 1L)))
            .map(before -> request().tx().cases().ended(request().partnership(), to, before))
            .orElse(List.of())
            .stream()
            .filter(this::mayBePast)
            .toList();
    List<Row> past = new ArrayList<>();
    for (int from = 0; from < rows.size() && past.size() <= MOST; from += MOST) {
      List<CaseRow> some = rows.subList(from, Math.min(rows.size(), from + MOST));
      for (StoredCase one : request().data().storedCases(some)) {
        RetentionStanding its = standing(one);
        if (its.isPast(records.today())) {
          past.add(records.row(one.reference(), its));
        }
      }
    }
    return past;
  }

  /**
   * A cheap pre-filter: a case cannot end before it was received, and is retained for at least as
   * long as its latest review requires.
   */
  private boolean mayBePast(CaseRow row) {
    boolean reviewed =
        !row.status().equals(JournalWriter.MISTAKE) && !row.kind().equals(JournalWriter.NO_REVIEW);
    return records
        .retention()
        .ofCase(reviewed ? List.of(row.kind()) : List.of())
        .filter(its -> its.from(Civil.dayOf(row.openedAt())).isBefore(records.today()))
        .isPresent();
  }

  private RetentionStanding standing(StoredCase one) {
    Assessment now = Engine.assess(one.caseFile(), request().now(), request().now());
    return RetentionStanding.of(one.caseFile().journal(), now, records.retention());
  }

  private void people(List<Row> past, List<Row> held) {
    PersonRecords all = records.people();
    for (PersonId person : all.entries().keySet()) {
      RetentionStanding its = all.standing(person, records.retention()).orElseThrow();
      if (its.hold().isPresent()) {
        held.add(records.row(new RecordOf.Person(person), its));
      } else if (its.isPast(records.today()) && all.knows(person)) {
        past.add(records.row(new RecordOf.Person(person), its));
      }
    }
  }

  /**
   * Collects a body's held and expired meetings. An expired meeting without personal data is
   * skipped, as there is nothing to erase.
   */
  private void meetings(String body, List<Row> past, List<Row> held) {
    MeetingRecords.in(records.journal(body))
        .forEach(
            (meeting, entries) -> {
              RecordOf.Meeting of = new RecordOf.Meeting(body, meeting);
              RetentionStanding its = RetentionStanding.of(meeting, entries, records.retention());
              if (its.hold().isPresent()) {
                held.add(records.row(of, its));
              } else if (its.isPast(records.today())
                  && (!its.personal().isEmpty() || !records.drafts(of, entries).isEmpty())) {
                past.add(records.row(of, its));
              }
            });
  }
}

package org.candour.casework.retention;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.body.Body;
import org.candour.casework.command.Terms;
import org.candour.casework.erasure.ErasureImpact;
import org.candour.casework.people.PartnershipJournal;
import org.candour.casework.request.Change;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.retention.RetentionView.Row;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.Ids;
import org.candour.casework.store.MeetingOfCase;
import org.candour.casework.store.minutes.MinutesTextRow;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.people.PeopleFile;
import org.candour.engine.people.PersonRecords;
import org.candour.engine.retention.MeetingRecords;
import org.candour.engine.retention.RetentionStanding;
import org.candour.engine.ruling.Proposal;
import org.candour.engine.ruling.Ruling;
import org.candour.journal.AttachedFile;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Erasure;
import org.candour.journal.Happening.OfRecord;
import org.candour.journal.Happening.RetentionEnded;
import org.candour.journal.Happening.ValuesErased;
import org.candour.journal.Subject;
import org.candour.pathway.Retention;
import org.candour.rule.Reason;
import org.candour.time.Civil;

/**
 * Reads the retention status of cases, meetings and people, and works out what erasing one would
 * involve.
 */
record KeptRecords(Request request) {
  /** The fixed reason recorded for an erasure at the end of the retention period. */
  private static final Map<String, Value> PAST =
      Map.of(OfRecord.REASON, new Value.Text("It was past the time for which it is kept."));

  Retention retention() {
    return request.caller().framework().retention();
  }

  LocalDate today() {
    return Civil.dayOf(request.now());
  }

  List<Entry> journal(String body) {
    return request.data().journal(Subject.ofBody(body), Ids.ofBody(body)).entries();
  }

  RetentionStanding standing(Request.Opened opened) {
    return RetentionStanding.of(opened.journal().entries(), opened.assessment(), retention());
  }

  /** Returns the journal entries of a meeting, or empty if there is no such meeting. */
  Optional<List<Entry>> entries(RecordOf.Meeting of) {
    return Optional.ofNullable(MeetingRecords.in(journal(of.body())).get(of.meeting()));
  }

  Row row(String reference, RetentionStanding its) {
    return Row.of(new RecordOf.Case(reference), "Case " + reference, its);
  }

  Row row(RecordOf.Meeting of, RetentionStanding its) {
    return Row.of(of, title(of.body(), its), its);
  }

  PersonRecords people() {
    return PersonRecords.in(PartnershipJournal.of(request).journal().entries());
  }

  Row row(RecordOf.Person of, RetentionStanding its) {
    String name = request.data().names().getOrDefault(of.person().value(), "somebody");
    return Row.of(of, "What is known of " + name, its);
  }

  /** Builds a meeting's title. A body that no longer exists is shown under its last name. */
  private String title(String body, RetentionStanding its) {
    String name =
        request.data().history().versions().stream()
            .filter(version -> !version.inForceFrom().isAfter(today()))
            .flatMap(version -> version.body(body).stream())
            .reduce((first, second) -> second)
            .map(Body::name)
            .orElse("Meeting");
    return name + its.ended().map(day -> ", " + Civil.words(day)).orElse("");
  }

  /** Returns the events to append when a record is erased. */
  static List<Happening> erasure(RetentionStanding its) {
    RetentionEnded ended = new RetentionEnded(its.meeting(), its.person());
    return its.personal().isEmpty()
        ? List.of(ended)
        : List.of(ended, new ValuesErased(its.personal(), PAST));
  }

  /**
   * The notes about a case in a meeting's sent minutes.
   *
   * @param held the reason they cannot be erased, if the meeting is on hold
   */
  record Notes(String body, ValuesErased erasure, Optional<Reason> held) {}

  /**
   * Returns the notes about a case for each meeting, in the order in which journals are written to.
   */
  List<Notes> notes(CaseRow row) {
    return request.tx().meetings().ofCase(request.partnership(), row.id()).stream()
        .map(MeetingOfCase::item)
        .sorted(Comparator.comparing(item -> Ids.ofBody(item.body())))
        .map(item -> new RecordOf.Meeting(item.body(), item.meeting()))
        .distinct()
        .flatMap(meeting -> notes(meeting, row.id()).stream())
        .toList();
  }

  /** A comment that also belongs to a case on hold stays, and goes with that case instead. */
  private boolean goesWith(String caseId, Set<String> cases) {
    return cases.contains(caseId)
        && cases.stream()
            .filter(other -> !other.equals(caseId))
            .allMatch(
                other ->
                    Engine.held(request.data().caseFile(other, request.now()).caseFile())
                        .isEmpty());
  }

  private Optional<Notes> notes(RecordOf.Meeting of, String caseId) {
    List<Entry> entries = entries(of).orElse(List.of());
    List<Erasure> values =
        entries.stream()
            .flatMap(entry -> RetentionStanding.personal(entry).stream())
            .filter(value -> goesWith(caseId, MeetingRecords.casesOf(value, entries)))
            .toList();
    RetentionStanding meeting = RetentionStanding.of(of.meeting(), entries, retention());
    Optional<Reason> held =
        meeting
            .hold()
            .map(
                hold ->
                    Reason.integrity(
                            "record",
                            "The minutes of a meeting that is on hold have notes about this case: "
                                + title(of.body(), meeting)
                                + ".")
                        .toMend("Lift that hold first, if it is no longer needed."));
    return values.isEmpty()
        ? Optional.empty()
        : Optional.of(new Notes(of.body(), new ValuesErased(values, PAST), held));
  }

  /** Returns the sections of the draft minutes, except those about cases. */
  List<String> drafts(RecordOf.Meeting of, List<Entry> entries) {
    Set<String> items = MeetingRecords.items(entries);
    return request.tx().minutes().of(request.partnership(), of.body(), of.meeting()).stream()
        .map(MinutesTextRow::part)
        .filter(part -> !items.contains(part))
        .toList();
  }

  RetentionView view(Request.Opened opened) {
    RetentionStanding its = standing(opened);
    Row row = row(opened.row().reference(), its);
    if (!opened.undeclared().isEmpty()) {
      return new RetentionView(row, Optional.empty(), 0, 0, Optional.empty(), opened.against());
    }
    List<Notes> notes = notes(opened.row());
    List<Reason> against = against(Engine.admit(opened.caseFile(), proposal(its)));
    notes.forEach(one -> one.held().ifPresent(against::add));
    return view(
        row,
        its,
        notes.stream().mapToInt(one -> one.erasure().erased().size()).sum(),
        ErasureImpact.ofRecord(request, opened.row().id(), opened.journal().entries()),
        against);
  }

  Optional<RetentionView> view(RecordOf.Meeting of) {
    PartnershipData data = request.data();
    PartnershipData.Journal journal =
        data.journal(Subject.ofBody(of.body()), Ids.ofBody(of.body()));
    BodyFile body = data.bodyFile(of.body(), journal, Optional.empty(), request.now());
    return Optional.ofNullable(MeetingRecords.in(journal.entries()).get(of.meeting()))
        .map(
            entries -> {
              RetentionStanding its = RetentionStanding.of(of.meeting(), entries, retention());
              List<Reason> against = against(Engine.admit(body, proposal(its)));
              return view(
                  row(of, its),
                  its,
                  drafts(of, entries).size(),
                  ErasureImpact.ofRecord(request, Ids.ofBody(of.body()), entries),
                  against);
            });
  }

  Optional<RetentionView> view(RecordOf.Person of) {
    PartnershipData.Journal journal = PartnershipJournal.of(request).journal();
    PeopleFile file =
        request
            .data()
            .peopleFile(Subject.ofPartnership(request.partnership().value()), journal, false);
    return PersonRecords.in(journal.entries())
        .standing(of.person(), retention())
        .map(
            its ->
                view(
                    row(of, its),
                    its,
                    0,
                    ErasureImpact.ofRecord(
                        request, Ids.ofPartnership(request.partnership()), journal.entries()),
                    against(Engine.admit(file, proposal(its).notBefore(journal.entries())))));
  }

  private RetentionView view(
      Row row, RetentionStanding its, int notes, ErasureImpact impact, List<Reason> against) {
    int files = count(its, AttachedFile.HASH);
    int answers =
        its.personal().size()
            - 2 * files
            + notes; // each file has two personal values: name and hash
    return new RetentionView(
        row, its.hold().map(this::hold), answers, files, Optional.of(impact), against);
  }

  private RetentionView.Hold hold(Entry entry) {
    return new RetentionView.Hold(
        request.data().names().getOrDefault(entry.stamp().by().person().value(), "Somebody"),
        entry.what().answers().getOrDefault(OfRecord.REASON, new Value.NotKnown()).open().words());
  }

  private static int count(RetentionStanding its, String field) {
    return (int) its.personal().stream().filter(one -> one.field().equals(field)).count();
  }

  private Proposal proposal(RetentionStanding its) {
    return new Change(request, Terms.now()).proposal(erasure(its));
  }

  private static List<Reason> against(Ruling ruling) {
    return new ArrayList<>(
        ruling instanceof Ruling.Refused it
            ? it.reasons().stream().distinct().toList()
            : List.of());
  }
}

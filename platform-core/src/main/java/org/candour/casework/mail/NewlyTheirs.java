package org.candour.casework.mail;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.casework.request.Change;
import org.candour.engine.Engine;
import org.candour.engine.involved.AskedNow;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.Authority;
import org.candour.journal.Entry;
import org.candour.journal.Happening.AgenciesAsked;
import org.candour.journal.Happening.NoticeSent;
import org.candour.journal.Happening.SittingPlanned;
import org.candour.pathway.Owner;
import org.candour.tenancy.PersonId;

/**
 * Notifies the users to whom new entries assign a task in a case. The author of the entries and
 * users without access to the case are skipped.
 *
 * @param all the case journal, including the new entries
 */
public record NewlyTheirs(Change change, String caseId, List<Entry> all, Assessment after) {

  /**
   * Enqueues the notifications.
   *
   * @param entries the entries just appended
   * @param known the assessment before those entries, if already calculated
   */
  public void tell(List<Entry> entries, Optional<Assessment> known) {
    if (telling().reached().isEmpty() || entries.isEmpty()) {
      return;
    }
    Set<String> before =
        known.or(() -> before(all.subList(0, all.size() - entries.size()))).stream()
            .flatMap(then -> AskedNow.in(then).stream())
            .map(AskedNow::code)
            .collect(Collectors.toSet());
    String place = Long.toString(entries.get(entries.size() - 1).place());
    AskedNow.in(after).stream()
        .filter(asked -> !before.contains(asked.code()) && !asked.atMeeting(after))
        .forEach(
            asked -> telling().tell(whose(asked), MailKind.YOURS, caseId, asked.code(), place));
    new ActionsToTell(change, caseId, caseFile(all), after).tell(entries);
    entries.stream()
        .map(Entry::what)
        .filter(SittingPlanned.class::isInstance)
        .map(SittingPlanned.class::cast)
        .forEach(this::listed);
    entries.stream()
        .filter(entry -> entry.what() instanceof NoticeSent)
        .forEach(entry -> notice((NoticeSent) entry.what(), entry.place()));
    entries.stream()
        .filter(entry -> entry.what() instanceof AgenciesAsked it && it.again())
        .forEach(entry -> reminded((AgenciesAsked) entry.what(), entry.place()));
  }

  /** Notifies every recipient of a notice, whether or not they have access to the case. */
  private void notice(NoticeSent it, long place) {
    telling()
        .tell(
            it.to().stream().sorted(Comparator.comparing(PersonId::value)).toList(),
            MailKind.NOTICE,
            caseId,
            Notices.about(it.review(), it.step()),
            Long.toString(place));
  }

  private void reminded(AgenciesAsked it, long place) {
    AskedNow.in(after).stream()
        .filter(asked -> asked.review().equals(it.review()) && asked.step().equals(it.step()))
        .filter(
            asked ->
                asked.owner() instanceof Owner.OfAgency its && it.agencies().contains(its.agency()))
        .forEach(
            asked ->
                telling()
                    .tell(
                        whose(asked),
                        MailKind.REMINDED,
                        caseId,
                        asked.code(),
                        Long.toString(place)));
  }

  private Telling telling() {
    return Telling.of(change.request());
  }

  private CaseFile caseFile(List<Entry> entries) {
    return change.data().asCaseFile(caseId, entries);
  }

  private Optional<Assessment> before(List<Entry> entries) {
    return entries.stream()
        .reduce((first, second) -> second)
        .map(last -> last.stamp().recorded())
        .map(last -> last.isAfter(change.now()) ? last : change.now())
        .map((Instant latest) -> Engine.assess(caseFile(entries), latest, change.now()));
  }

  /**
   * Notifies a body's members of an agenda item. Rescheduling the meeting keeps its items and does
   * not notify them again.
   */
  private void listed(SittingPlanned it) {
    AskedNow.in(after).stream()
        .filter(asked -> asked.review().equals(it.review()) && asked.step().equals(it.step()))
        .filter(asked -> asked.owner() instanceof Owner.OfBody its && its.body().equals(it.body()))
        .forEach(
            asked ->
                telling().tell(whose(asked), MailKind.AGENDA, caseId, asked.code(), it.item()));
  }

  private List<PersonId> whose(AskedNow asked) {
    CaseFile caseFile = caseFile(all);
    Authority authority =
        Authority.at(after.about(), caseFile.frameworks(), caseFile.appointments());
    return telling().reached().stream()
        .filter(person -> !person.equals(change.person()))
        .filter(
            person ->
                telling().isFor(person, theirs -> asked.isFor(theirs, caseFile, authority, after)))
        .filter(person -> Engine.opens(caseFile, after, person).open())
        .sorted(Comparator.comparing(PersonId::value))
        .toList();
  }
}

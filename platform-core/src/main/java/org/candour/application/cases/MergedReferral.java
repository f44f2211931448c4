package org.candour.application.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.validation.KnownEntry;

/**
 * What adding a referral did to a case.
 *
 * @param facts the case's facts as they are now
 */
record MergedReferral(CaseFile caseFile, Facts facts, CaseReferral referral) {
  private static final Set<String> LINKS =
      Set.of(FamilyFields.RELATED_TO, FamilyFields.SECOND_RELATED_TO);

  /** Returns the entries that were recorded with the referral, even if they have been withdrawn. */
  List<KnownEntry> entries() {
    var referrals = new CaseReferrals(caseFile.journal(), caseFile.frameworks().versions());
    return caseFile.journal().known().stream()
        .filter(entry -> referrals.cameWith(referral, entry.sequence()))
        .takeWhile(entry -> !(entry.event() instanceof FurtherReferralEvent.ReferralAdded))
        .toList();
  }

  /** Returns the events that take it back. Warnings, and whatever has been changed since, stay. */
  List<JournalEvent> undoing() {
    List<KnownEntry> entries = entries();
    var warnings = WarnedAddresses.in(caseFile.journal(), caseFile.frameworks().meanings());
    List<JournalEvent> events = new ArrayList<>();
    for (KnownEntry entry : entries) {
      if (entry.isActive() && isWithdrawn(entry.event(), warnings)) {
        events.add(Corrected.withdrawalOf(entry.sequence()));
      }
    }
    long last = referral.sequence() + entries.size();
    Family before = familyAt(referral.sequence());
    Family merged = familyAt(last);
    Family now = familyAt(Long.MAX_VALUE);
    for (FamilyMember person : merged.members()) {
      String id = person.id();
      now.member(id)
          .ifPresent(
              current -> {
                Optional<FamilyMember> earlier = before.member(id);
                if (earlier.isEmpty() && !warnings.hasWarning(id) && !isMentionedAfter(last, id)) {
                  events.add(new FamilyEvent.RelativeRemoved(id));
                } else {
                  earlier
                      .flatMap(was -> restoringDetails(was, person, current))
                      .ifPresent(events::add);
                  restoringSubject(id, before, merged, now).ifPresent(events::add);
                }
              });
    }
    return events;
  }

  /**
   * The entry about someone with a warning is what protects the addresses that the referral gave.
   */
  private static boolean isWithdrawn(JournalEvent event, WarnedAddresses warnings) {
    return event instanceof FurtherReferralEvent.AboutPerson person
        ? !(person instanceof FurtherReferralEvent.PersonReferred
            && warnings.hasWarning(person.mention()))
        : event instanceof ReviewEvent.FactsRecorded || event.attachedFile().isPresent();
  }

  private Family familyAt(long sequence) {
    return Family.of(
        caseFile.journal().stream().filter(entry -> entry.sequence() <= sequence).toList(),
        Instant.MAX);
  }

  private boolean isMentionedAfter(long sequence, String member) {
    return caseFile
        .journal()
        .active()
        .filter(entry -> entry.sequence() > sequence)
        .map(KnownEntry::event)
        .anyMatch(
            event ->
                (event instanceof FamilyEvent change
                        && (change.member().equals(member)
                            || LINKS.stream()
                                .anyMatch(
                                    link ->
                                        new Facts(change.answers())
                                            .of(link)
                                            .open()
                                            .equals(new Value.Choice(member)))))
                    || (event instanceof ContactEvent contact
                        && contact.about().equals(Optional.of(member)))
                    || (event instanceof FurtherReferralEvent.AboutPerson person
                        && person.personId().equals(member)));
  }

  /** Naming whose relative someone is changed nothing, and keeps it clear if a subject stays. */
  private static Optional<JournalEvent> restoringDetails(
      FamilyMember before, FamilyMember merged, FamilyMember now) {
    Map<String, Value> details =
        restored(before.details(), merged.details(), now.details(), id -> new Value.NotKnown());
    details.remove(FamilyFields.DO_NOT_CONTACT);
    details.remove(FamilyFields.HIDE_ADDRESS);
    if (!before.links().isEmpty()) {
      details.keySet().removeAll(LINKS);
    }
    return details.isEmpty()
        ? Optional.empty()
        : Optional.of(new FamilyEvent.FamilyMemberChanged(now.id(), details));
  }

  private Optional<JournalEvent> restoringSubject(
      String member, Family before, Family merged, Family now) {
    Map<String, Value> was = before.furtherSubjects().get(member);
    Map<String, Value> given = merged.furtherSubjects().get(member);
    Map<String, Value> current = now.furtherSubjects().get(member);
    if (given == null || current == null) {
      return Optional.empty();
    }
    if (was == null) {
      return given.equals(current)
          ? Optional.of(new FamilyEvent.SubjectWithdrawn(member))
          : Optional.empty();
    }
    Map<String, Value> own =
        restored(
            was,
            given,
            current,
            id ->
                facts.meanings().of(id).isShared()
                        && facts.meanings().of(id) != Meaning.INCIDENT_DATE
                    ? facts.of(id).open()
                    : new Value.NotKnown());
    return own.isEmpty()
        ? Optional.empty()
        : Optional.of(new FamilyEvent.SubjectRecorded(member, own));
  }

  /**
   * Returns the earlier value of each answer that the referral changed, and that nobody has changed
   * since.
   */
  private static Map<String, Value> restored(
      Map<String, Value> before,
      Map<String, Value> merged,
      Map<String, Value> now,
      Function<String, Value> blank) {
    Map<String, Value> restored = new HashMap<>();
    merged.forEach(
        (id, value) -> {
          Value earlier = before.getOrDefault(id, blank.apply(id)).open();
          if (!earlier.equals(value.open()) && value.equals(now.get(id))) {
            restored.put(id, earlier instanceof Value.Erased ? new Value.NotKnown() : earlier);
          }
        });
    return restored;
  }
}

package org.candour.application.cases;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.journal.RollingUpgrade;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.CaseLoader;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionEvent.QuotedWords;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.cases.CaseLinks;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Records where a case repeats a sentence that is restricted in a linked case, or in one that a
 * conflict of interest would carry over to. Only lifting the restriction ends that protection.
 */
public record RestrictionCarrier(ReferralSource in) {
  /** The events, besides case details, that can change who is in a case. */
  private static final List<Class<?>> ABOUT_PEOPLE =
      List.of(FamilyEvent.class, FurtherReferralEvent.class, CorrectionEvent.class);

  /** Follows a change to a case, and returns whether that added entries to it. */
  public boolean follow(String caseId, List<JournalEntry> before, Journal after) {
    List<JournalEntry> appended = after.subList(before.size(), after.size());
    boolean peopleChanged =
        appended.stream().map(JournalEntry::event).anyMatch(RestrictionCarrier::mayChangePeople);
    RestrictedWords was = RestrictedContent.in(before).ownSentences();
    RestrictedWords now = RestrictedContent.in(after).ownSentences();
    if (!now.equals(was) || (peopleChanged && !now.isEmpty())) {
      ConflictCarrier cases = new ConflictCarrier(in);
      CaseRow row = cases.row(caseId);
      RestrictedWords lifted = was.only(sentence -> !now.contains(sentence));
      for (CaseRow other :
          Stream.concat(
                  CaseLinks.in(after).keySet().stream()
                      .flatMap(link -> in.data().caseOf(link).stream()),
                  cases.sharingPartOfName(cases.peopleIn(row)).stream())
              .filter(found -> areRelated(found, row))
              .toList()) {
        Journal theirs = in.data().journal(JournalSubject.ofCase(other.id()), other.id()).entries();
        update(other.id(), theirs, theirs, lifted);
      }
    }
    // A link is written to both cases in turn, so each looks after itself.
    boolean linked = !CaseLinks.in(appended).isEmpty();
    return update(caseId, after, peopleChanged || linked ? after : appended, RestrictedWords.NONE);
  }

  /** A case detail that is only yes or no cannot say who a person is. */
  private static boolean mayChangePeople(JournalEvent event) {
    return event instanceof ReviewEvent.FactsRecorded
        ? !event.answers().values().stream().allMatch(Value.YesNo.class::isInstance)
        : ABOUT_PEOPLE.stream().anyMatch(kind -> kind.isInstance(event));
  }

  private boolean update(
      String caseId, Journal journal, List<JournalEntry> changed, RestrictedWords lifted) {
    RestrictedWords sentences = restrictedInRelated(caseId, changed);
    if ((sentences.isEmpty() && lifted.isEmpty())
        || RollingUpgrade.refuses(ProtectionsRecorded.class, in.tx())) {
      return false;
    }
    RestrictedContent content = RestrictedContent.in(journal);
    Set<QuotedWords> missing = new LinkedHashSet<>(content.repeatsOf(sentences));
    Set<QuotedWords> freed = new HashSet<>(content.repeatsOf(lifted));
    freed.removeAll(missing);
    Set<QuotedWords> recorded = new HashSet<>();
    List<JournalEvent> events = new ArrayList<>();
    for (KnownEntry known : RestrictedContent.protectedElsewhere(journal).toList()) {
      List<QuotedWords> quotations = ((ProtectionsRecorded) known.event()).quotations();
      if (Collections.disjoint(quotations, freed)) {
        recorded.addAll(quotations);
      } else {
        events.add(Corrected.withdrawalOf(known.sequence()));
        missing.addAll(quotations);
      }
    }
    missing.removeIf(quoted -> freed.contains(quoted) || recorded.contains(quoted));
    if (!missing.isEmpty()) {
      events.add(new ProtectionsRecorded(List.copyOf(missing), List.of(), List.of()));
    }
    if (!events.isEmpty()) {
      new UnsafeAddressCarrier(in.partnership(), in.tx(), in.data(), in.now())
          .append(caseId, events);
    }
    return !events.isEmpty();
  }

  /** Few cases have a restriction, and only one that these entries repeat is loaded. */
  private RestrictedWords restrictedInRelated(String caseId, List<JournalEntry> entries) {
    if (!RestrictedWords.hasText(entries)) {
      return RestrictedWords.NONE;
    }
    List<CaseRow> sources =
        in
            .tx()
            .repository(DisclosureRepository.class)
            .marked(in.partnership(), CaseAccessProjection.RESTRICTED)
            .stream()
            .filter(source -> !source.id().equals(caseId))
            .toList();
    if (sources.isEmpty()) {
      return RestrictedWords.NONE;
    }
    Predicate<RestrictedWords> repeated = RestrictedWords.repeatedIn(entries);
    CaseLoader cases = in.data().cases();
    return RestrictedWords.union(
        sources.stream()
            .filter(source -> repeated.test(cases.identifiersOf(source).restricted()))
            .filter(source -> areRelated(new ConflictCarrier(in).row(caseId), source))
            .map(source -> RestrictedContent.in(cases.file(source).journal()).ownSentences()));
  }

  private boolean areRelated(CaseRow row, CaseRow source) {
    ConflictCarrier cases = new ConflictCarrier(in);
    return !row.id().equals(source.id())
        && !in.data().cases().isMatter(row.kind())
        && (CaseLinks.in(in.data().cases().file(row).journal()).containsKey(source.reference())
            || cases.peopleIn(row).overlaps(cases.peopleIn(source)));
  }
}

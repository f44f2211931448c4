package org.candour.application.common.referral;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.candour.application.common.command.ReferralCommand;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.SubjectFields;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.ReferredPerson;

/** Maps a referral to the events that open its case. */
public final class ReferralEvents {
  private ReferralEvents() {}

  public static List<JournalEvent> of(ReferralCommand.Refer refer) {
    List<JournalEvent> events = new ArrayList<>();
    events.add(new ReviewEvent.CaseOpened(""));
    if (!refer.facts().isEmpty()) {
      events.add(new ReviewEvent.FactsRecorded(refer.facts()));
    }
    events.add(
        new ReviewEvent.ReviewOpened(
            ReviewEvent.ReviewOpened.FIRST, refer.type(), refer.agency(), refer.answers()));
    refer.family().map(ReferralEvents::eventsFor).ifPresent(events::addAll);
    return events;
  }

  private static List<JournalEvent> eventsFor(ReferralCommand.ReferredFamily family) {
    List<JournalEvent> events = new ArrayList<>();
    if (!family.subject().isEmpty()) {
      events.add(new FamilyEvent.FamilyMemberChanged(Family.SUBJECT, family.subject()));
    }
    List<JournalEvent> laterLinks = new ArrayList<>();
    for (int index = 0; index < family.relatives().size(); index++) {
      String member = Family.relativeId(index + 1L);
      Map<String, Value> details = new HashMap<>(family.relatives().get(index));
      Map<String, Value> later = new HashMap<>();
      for (String link : List.of(FamilyFields.RELATED_TO, FamilyFields.SECOND_RELATED_TO)) {
        Value whose = details.get(link);
        if (whose != null && isListedLater(whose.displayText(), index, family)) {
          details.remove(link);
          later.put(link, whose);
        }
      }
      if (!later.isEmpty()) {
        laterLinks.add(new FamilyEvent.FamilyMemberChanged(member, later));
      }
      events.add(new FamilyEvent.RelativeAdded(member, details));
    }
    events.addAll(laterLinks);
    new TreeMap<>(family.subjects())
        .forEach(
            (index, facts) ->
                events.add(new FamilyEvent.SubjectRecorded(Family.relativeId(index + 1L), facts)));
    return events;
  }

  /**
   * A subject and their relative can be listed in either order, and are linked once both are
   * recorded.
   */
  private static boolean isListedLater(
      String person, int index, ReferralCommand.ReferredFamily family) {
    return IntStream.range(index + 1, family.relatives().size())
        .filter(
            other -> family.subjects().containsKey(other) || family.subjects().containsKey(index))
        .anyMatch(other -> Family.relativeId(other + 1L).equals(person));
  }

  /** Returns a referral's facts, with those of every subject. */
  public static Facts facts(ReferralCommand.Refer referral, Framework framework) {
    return new SubjectFields(framework)
        .ofReferral(
            new Facts(referral.facts()).meaning(framework.meanings()),
            referral.family().map(ReferralCommand.ReferredFamily::relatives).orElse(List.of()),
            referral.family().map(ReferralCommand.ReferredFamily::subjects).orElse(Map.of()));
  }

  /** Returns a referral that a case holds, as its form gave it. */
  public static ReferralCommand.Refer asSent(CaseReferral held) {
    List<ReferredPerson> relatives = held.people().subList(1, held.people().size());
    Map<Integer, Map<String, Value>> subjects = new HashMap<>();
    relatives.forEach(
        person -> person.facts().ifPresent(facts -> subjects.put(person.position() - 1, facts)));
    var family =
        new ReferralCommand.ReferredFamily(
            held.people().get(0).details(),
            relatives.stream().map(ReferredPerson::details).toList(),
            subjects);
    return new ReferralCommand.Refer(
        held.type(), held.agency(), held.facts(), held.answers(), Optional.of(family));
  }
}

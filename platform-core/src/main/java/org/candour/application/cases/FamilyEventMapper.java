package org.candour.application.cases;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;

/** Maps commands on the family to events. */
final class FamilyEventMapper {
  private FamilyEventMapper() {}

  static JournalEvent eventFor(FamilyCommand command, List<JournalEntry> journal) {
    if (command instanceof FamilyCommand.AddRelative add) {
      long added =
          journal.stream()
              .filter(entry -> entry.event() instanceof FamilyEvent.RelativeAdded)
              .count();
      return new FamilyEvent.RelativeAdded(Family.relativeId(added + 1), add.details());
    }
    if (command instanceof FamilyCommand.ChangeFamilyMember change) {
      return new FamilyEvent.FamilyMemberChanged(change.member(), change.details());
    }
    if (command instanceof FamilyCommand.RemoveRelative remove) {
      return new FamilyEvent.RelativeRemoved(remove.member());
    }
    if (command instanceof FamilyCommand.RecordSubject subject) {
      return new FamilyEvent.SubjectRecorded(subject.member(), subject.facts());
    }
    if (command instanceof FamilyCommand.WithdrawSubject withdraw) {
      return new FamilyEvent.SubjectWithdrawn(withdraw.member());
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }

  static List<JournalEvent> eventsFor(ReferralCommand.ReferredFamily family) {
    List<JournalEvent> events = new ArrayList<>();
    if (!family.subject().isEmpty()) {
      events.add(new FamilyEvent.FamilyMemberChanged(Family.SUBJECT, family.subject()));
    }
    List<JournalEvent> laterLinks = new ArrayList<>();
    for (int index = 0; index < family.relatives().size(); index++) {
      String member = Family.relativeId(index + 1L);
      Map<String, Value> details = new HashMap<>(family.relatives().get(index));
      Value whose = details.get(FamilyFields.RELATED_TO);
      if (whose != null && isListedLater(whose.displayText(), index, family)) {
        details.remove(FamilyFields.RELATED_TO);
        laterLinks.add(
            new FamilyEvent.FamilyMemberChanged(member, Map.of(FamilyFields.RELATED_TO, whose)));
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
   * A relative can be listed before their subject, but can be linked only once both are recorded.
   */
  private static boolean isListedLater(
      String subject, int index, ReferralCommand.ReferredFamily family) {
    return family.subjects().keySet().stream()
        .anyMatch(other -> other > index && Family.relativeId(other + 1L).equals(subject));
  }
}

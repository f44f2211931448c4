package org.candour.engine.text;

import java.util.List;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.form.Field;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.family.Deaths;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;

/** Describes changes to the family. Titles appear in lists, so they never include a name. */
final class FamilyEntryFormatter {
  private FamilyEntryFormatter() {}

  static EntryText text(FamilyEvent event, List<JournalEntry> history) {
    if (event instanceof FamilyEvent.RelativeAdded) {
      return EntryText.of("Family member added");
    }
    if (event.member().equals(Family.SUBJECT)) {
      return EntryText.of("Subject’s details recorded");
    }
    Family family = Family.includingRemoved(history);
    return EntryText.of(
        title(event),
        family
            .member(event.member())
            .map(member -> family.nameWithRelationship(member) + ".")
            .stream()
            .toArray(String[]::new));
  }

  /**
   * Describes a change to the case details, saying whose they are if each subject has their own.
   */
  static EntryText ofFacts(JournalEvent event, Facts facts) {
    boolean personal = event.answers().keySet().stream().anyMatch(facts::isAnsweredForEach);
    return EntryText.of(
        "Case details updated",
        CaseSubject.namesOfFirst(facts).stream()
            .limit(personal ? 1 : 0)
            .map(name -> "About " + name + ".")
            .toArray(String[]::new));
  }

  private static String title(FamilyEvent event) {
    if (event instanceof FamilyEvent.SubjectRecorded) {
      return "Further subject recorded";
    }
    if (event instanceof FamilyEvent.SubjectWithdrawn) {
      return "Further subject withdrawn";
    }
    return event instanceof FamilyEvent.RelativeRemoved
        ? "Family member removed"
        : "Family member’s details changed";
  }

  static List<Field> fields(FamilyEvent event, List<JournalEntry> history) {
    boolean aboutDeath = Deaths.isRecordedBy(event) || Deaths.isWithdrawnBy(event);
    Family family = Family.includingRemoved(history);
    FamilyMember described =
        family
            .member(event.member())
            .filter(FamilyMember::isUnborn)
            .orElseGet(() -> new FamilyMember(event.member(), event.answers()));
    return described.labelled(family.fieldsOf(event.member())).stream()
        .filter(field -> !(aboutDeath && field.equals(FamilyFields.UNBORN_FIELD)))
        .filter(field -> event.answers().containsKey(field.id()))
        .toList();
  }
}

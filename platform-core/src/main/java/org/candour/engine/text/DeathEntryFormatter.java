package org.candour.engine.text;

import java.util.List;
import org.candour.domain.form.Field;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.family.Deaths;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;

/** Describes the entries that record a death or withdraw it. */
final class DeathEntryFormatter {
  private DeathEntryFormatter() {}

  /** Whether an event changes nothing but a person's death. */
  static boolean describes(JournalEvent event) {
    return event instanceof FamilyEvent.FamilyMemberChanged
        && !event.answers().isEmpty()
        && Deaths.WITHDRAWAL.keySet().containsAll(event.answers().keySet());
  }

  static EntryText text(FamilyEvent event, Family family) {
    String name = family.member(event.member()).flatMap(FamilyMember::name).orElse("This person");
    if (Deaths.isRecordedBy(event)) {
      return EntryText.of("Death recorded", name + " died.");
    }
    return EntryText.of(
        "Record of death withdrawn", name + " was recorded as having died by mistake.");
  }

  static List<Field> fields(JournalEvent event) {
    return Deaths.DETAILS.stream()
        .filter(field -> event.answers().containsKey(field.id()))
        .toList();
  }
}

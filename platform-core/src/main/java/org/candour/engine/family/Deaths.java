package org.candour.engine.family;

import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;

/** Reads a subject's death, which is held in their facts, their family details or both. */
public final class Deaths {
  public static final Value DIED = new Value.Choice(FamilyFields.DIED);

  /** The details that undo a death. */
  public static final Map<String, Value> WITHDRAWAL =
      Map.of(
          FamilyFields.STATUS,
          new Value.Choice("living"),
          FamilyFields.DIED_ON,
          new Value.NotKnown());

  /** The details that hold a death. */
  public static final List<Field> DETAILS =
      FamilyFields.ofRelative(List.of()).stream()
          .filter(field -> WITHDRAWAL.containsKey(field.id()))
          .toList();

  public static final Field DATE =
      DETAILS.stream()
          .filter(field -> field.id().equals(FamilyFields.DIED_ON))
          .findFirst()
          .orElseThrow();

  private Deaths() {}

  /** A subject's own facts decide. Their details count where those do not say. */
  public static boolean hasDied(String subject, Facts own, Family family) {
    return own.isYes(Meaning.SUBJECT_DIED)
        || (!saysAlive(own) && family.member(subject).filter(FamilyMember::hasDied).isPresent());
  }

  public static boolean saysAlive(Facts own) {
    return !own.isYes(Meaning.SUBJECT_DIED)
        && own.idsOf(Meaning.SUBJECT_DIED).anyMatch(id -> own.meanings().isNo(id, own.of(id)));
  }

  /** Whether an event changes a person's details to say that they died. */
  public static boolean isRecordedBy(JournalEvent event) {
    return event instanceof FamilyEvent.FamilyMemberChanged change
        && new FamilyMember(change.member(), change.answers()).hasDied();
  }

  public static boolean isWithdrawnBy(JournalEvent event) {
    return event instanceof FamilyEvent.FamilyMemberChanged
        && event.answers().keySet().equals(WITHDRAWAL.keySet())
        && event.answers().entrySet().stream()
            .allMatch(detail -> detail.getValue().open().equals(WITHDRAWAL.get(detail.getKey())));
  }
}

package org.candour.engine.reports;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.ProceedingsEvent.ProceedingsUpdated;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** What the business unit said of some parallel proceedings on one day. Erased parts are empty. */
public record ProceedingsUpdate(
    KnownEntry entry, String name, String position, String contact, String telephone) {
  public static final String SOURCE = "Business unit";

  /** The question that packs and reports quote it as an answer to. */
  public static final Field QUESTION =
      Field.ofPersonal(ProceedingsUpdated.POSITION, "Parallel proceedings", FieldKind.NARRATIVE)
          .meaning(Meaning.PROCEEDINGS);

  public static final List<Field> FIELDS =
      List.of(
          Field.ofPersonal(ProceedingsUpdated.NAME, "Proceedings", FieldKind.TEXT),
          Field.ofPersonal(ProceedingsUpdated.POSITION, "How they stand", FieldKind.NARRATIVE),
          Field.ofPersonal(ProceedingsUpdated.CONTACT, "Who to contact", FieldKind.TEXT),
          Field.ofPersonal(ProceedingsUpdated.TELEPHONE, "Telephone number", FieldKind.TEXT));

  /** Returns those that stand and still say something, in the order recorded. */
  public static List<ProceedingsUpdate> in(Journal journal) {
    return journal.active().flatMap(known -> of(known).stream()).toList();
  }

  /** Empty if the entry is of another kind, or has been erased. */
  public static Optional<ProceedingsUpdate> of(KnownEntry known) {
    return Optional.of(known.event())
        .filter(ProceedingsUpdated.class::isInstance)
        .map(
            event ->
                new ProceedingsUpdate(
                    known,
                    event.textOf(ProceedingsUpdated.NAME),
                    event.textOf(ProceedingsUpdated.POSITION),
                    event.textOf(ProceedingsUpdated.CONTACT),
                    event.textOf(ProceedingsUpdated.TELEPHONE)))
        .filter(update -> !update.text().isEmpty());
  }

  /** Returns what a paper quotes. Whom to ring is only for the case's own pages. */
  public String text() {
    return name.isEmpty() || position.isEmpty() ? name + position : name + ": " + position;
  }

  public ReviewAnswer asAnswer() {
    return new ReviewAnswer(
        QUESTION, new Value.Text(text()), ReviewAnswer.Origin.OTHER_STEP, SOURCE, entry.sequence());
  }
}

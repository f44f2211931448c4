package org.candour.casework.journal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.casework.command.Command;
import org.candour.casework.store.Store;
import org.candour.criteria.Value;
import org.candour.journal.AttachedFile;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Erasure;
import org.candour.journal.Happening.ValuesErased;
import org.candour.tenancy.PartnershipId;

/**
 * Erases personal values from one journal, with their salts and any copies, in the transaction that
 * records the erasure.
 *
 * <p>The caller must reload the journal afterwards, because entries loaded earlier still contain
 * the erased values.
 */
public record ErasedValues(PartnershipId p, Store.Tx tx) {

  /** Builds the erasure event for a command against the given entries. */
  public static ValuesErased what(Command.Erase it, List<Entry> journal) {
    return new ValuesErased(
        it.values().stream()
            .flatMap(answer -> whole(answer, journal))
            .distinct()
            .map(answer -> erasure(answer, journal))
            .toList(),
        it.reason().isBlank() ? Map.of() : Map.of("reason", new Value.Text(it.reason())));
  }

  /**
   * Expands either field of a file to both name and hash, because they are erased together with the
   * content.
   */
  private static Stream<Command.Erase.Answer> whole(
      Command.Erase.Answer answer, List<Entry> journal) {
    return journal.stream()
        .filter(e -> e.place() == answer.place() && e.what().attaches().isPresent())
        .findFirst()
        .filter(e -> e.what().answers().containsKey(answer.field()))
        .map(
            e ->
                Stream.of(AttachedFile.NAME, AttachedFile.HASH)
                    .map(field -> new Command.Erase.Answer(answer.place(), field)))
        .orElseGet(() -> Stream.of(answer));
  }

  /** Leaves the id empty if there is no such value, so that validation refuses it by field name. */
  private static Erasure erasure(Command.Erase.Answer answer, List<Entry> journal) {
    Optional<Value> value =
        journal.stream()
            .filter(e -> e.place() == answer.place())
            .findFirst()
            .flatMap(e -> Optional.ofNullable(e.what().answers().get(answer.field())));
    return new Erasure(
        answer.place(),
        answer.field(),
        value.map(v -> v instanceof Value.Personal personal ? personal.id() : "").orElse(""));
  }

  /**
   * Removes the values that these events erase, and their copies. Erasing a whole case deletes its
   * drafts; erasing single values only redacts them.
   *
   * @param journal the entries as they were before the erasure
   */
  public void remove(String subject, List<Entry> journal, List<Happening> events, Instant now) {
    List<Erasure> values =
        events.stream()
            .flatMap(
                event ->
                    event instanceof ValuesErased erasure
                        ? erasure.erased().stream()
                        : Stream.empty())
            .toList();
    if (events.stream().anyMatch(ErasedValues::endsCase)) {
      tx.erasures().deleteDrafts(p, subject);
    } else {
      new DraftRedaction(p, tx, subject, journal, values).apply();
    }
    for (Erasure value : values) {
      if (!tx.journals().erase(p, subject, value.value(), now)) {
        throw new IllegalStateException("what was to be erased was not there");
      }
      if (value.field().equals(AttachedFile.HASH)) {
        tx.files().forget(p, subject, value.place());
      }
    }
    tx.journals().forgetCopies(p, subject);
  }

  private static boolean endsCase(Happening event) {
    return event instanceof Happening.RetentionEnded ended
        && ended.meeting().isEmpty()
        && ended.person().isEmpty();
  }
}

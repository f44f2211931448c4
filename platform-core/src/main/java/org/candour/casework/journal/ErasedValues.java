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
 * Erases personal values of one journal in the transaction that records it: the values with their
 * salts, and whatever was copied from them. Whoever calls reads the journal again afterwards, since
 * what was read before still holds what is gone.
 */
public record ErasedValues(PartnershipId p, Store.Tx tx) {

  /** What is to be said of it in the journal that holds these entries. */
  public static ValuesErased what(Command.Erase it, List<Entry> journal) {
    return new ValuesErased(
        it.values().stream()
            .flatMap(answer -> whole(answer, journal))
            .distinct()
            .map(answer -> erasure(answer, journal))
            .toList(),
        it.reason().isBlank() ? Map.of() : Map.of("reason", new Value.Text(it.reason())));
  }

  /** Of a file its name, its hash and all that it holds go together, whichever was named. */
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

  /** Without an id where there is no such value: it is then refused by name. */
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

  /** The same of several happenings. Copies go even where no value was left. */
  public void remove(String subject, List<Happening> what, Instant now) {
    remove(
        subject,
        new ValuesErased(
            what.stream()
                .flatMap(
                    one -> one instanceof ValuesErased it ? it.erased().stream() : Stream.empty())
                .toList(),
            Map.of()),
        now);
  }

  /** Removes what was admitted to be erased. */
  public void remove(String subject, ValuesErased what, Instant now) {
    for (Erasure one : what.erased()) {
      if (!tx.journals().erase(p, subject, one.value(), now)) {
        throw new IllegalStateException("what was to be erased was not there");
      }
      if (one.field().equals(AttachedFile.HASH)) {
        tx.files().forget(p, subject, one.place());
      }
    }
    tx.journals().forgetCopies(p, subject);
  }
}

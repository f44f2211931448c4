package org.candour.application.common.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.people.PartnershipJournal;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.RecordCopy;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A cached journal of a partnership")
class SharedJournalCacheTest {
  /** Begins the journal with two entries: the manager's name and appointment. */
  private static PanelFixture begun(TestStore db) {
    AppointmentCommand.Appoint manager =
        Commands.appoint(
            new PersonId("manager"),
            "council",
            new HoldsPost("manager"),
            LocalDate.of(2026, 1, 14));
    db.appointFirst(TestStore.newCache(), () -> TestStore.NOW, "Ann Carter", manager);
    return new PanelFixture(db, TestStore.NOW);
  }

  private static void name(PanelFixture at, String person, String name) {
    done(
        at.casework()
            .people()
            .execute(
                at.user("manager"),
                new PersonCommand.NamePerson(new PersonId(person), name),
                CommandOptions.now()));
  }

  private static List<JournalEntry> load(SharedJournalCache cache, TestStore db, Store.Tx tx) {
    return cache
        .load(
            db.here(),
            JournalSubject.ofPartnership(db.here().value()),
            Ids.ofPartnership(db.here()),
            tx.journals())
        .entries();
  }

  private static List<JournalEntry> load(SharedJournalCache cache, TestStore db) {
    return db.get(tx -> load(cache, db, tx));
  }

  private static List<Value> names(QueryRunner node, PanelFixture at) {
    return node
        .read(
            at.user("manager"),
            request -> List.copyOf(PartnershipJournal.of(request).roster().names().values()))
        .orElseThrow()
        .stream()
        .map(Value::open)
        .toList();
  }

  @Test
  void is_parsed_once_and_extended_with_what_another_node_wrote(TestStore db) {
    PanelFixture at = begun(db);
    SharedJournalCache cache = new SharedJournalCache();
    JournalEntry first = load(cache, db).get(0);

    name(at, "bob", "Bob Shaw");

    assertThat(load(cache, db)).hasSize(3).isEqualTo(load(new SharedJournalCache(), db));
    assertThat(load(cache, db).get(0)).isSameAs(first);
  }

  @Test
  void forgets_an_entry_that_was_rolled_back(TestStore db) {
    PanelFixture at = begun(db);
    SharedJournalCache cache = new SharedJournalCache();
    String id = Ids.ofPartnership(db.here());
    assertThatThrownBy(
            () ->
                db.run(
                    tx -> {
                      tx.journals()
                          .append(
                              db.here(),
                              repeated(tx.journals().of(db.here(), id).get(1)),
                              List.of());
                      assertThat(load(cache, db, tx)).hasSize(3);
                      throw new IllegalStateException("rolled back");
                    }))
        .hasMessage("rolled back");

    name(at, "bob", "Bob Shaw");

    assertThat(load(cache, db)).isEqualTo(load(new SharedJournalCache(), db));
  }

  private static StoredEntry repeated(StoredEntry last) {
    return RecordCopy.with(
        last,
        Map.of(
            "sequence",
            last.sequence() + 1,
            "previous",
            last.hash(),
            "hash",
            last.hash().sha256()));
  }

  @Test
  void is_dropped_when_it_outgrows_the_cache(TestStore db) {
    PanelFixture at = begun(db);
    SharedJournalCache cache =
        new SharedJournalCache(SharedJournalCache.storage(2 * CaseSize.ENTRY));
    assertThat(load(cache, db).get(0)).isSameAs(load(cache, db).get(0));

    name(at, "bob", "Bob Shaw");

    assertThat(load(cache, db)).hasSize(3);
    assertThat(load(cache, db).get(0)).isNotSameAs(load(cache, db).get(0));
  }

  @Test
  void is_read_without_a_personal_value_as_soon_as_it_is_erased(TestStore db) {
    PanelFixture at = begun(db);
    QueryRunner node = at.casework().home().queries();
    assertThat(names(node, at)).containsExactly(new Value.Text("Ann Carter"));

    String id = Ids.ofPartnership(db.here());
    db.run(
        tx ->
            tx.journals()
                .values(db.here(), id)
                .forEach(value -> tx.journals().erase(db.here(), id, value.id(), TestStore.NOW)));

    assertThat(names(node, at)).containsExactly(new Value.Erased());
  }
}

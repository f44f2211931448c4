package org.candour.application.common.request;

import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.criteria.Value;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A cached case")
class CaseJournalCacheTest {

  /** Creates one node of the service for the fictional partnership and its manager. */
  private static Casework node(TestStore db) {
    return new Casework(db.store(), TestStore.newCache(), () -> TestStore.NOW);
  }

  private static String refer(Casework node, TenantUser user) {
    return done(node.cases().refer(user, PanelFixture.referral("council"), CommandOptions.now()))
        .reference();
  }

  private static List<Value> texts(Casework node, TenantUser user, String reference) {
    return node.cases().view(user, reference).orElseThrow().history().stream()
        .flatMap(entry -> entry.event().answers().values().stream())
        .filter(Value.Personal.class::isInstance)
        .map(Value::open)
        .toList();
  }

  @Test
  void is_shown_without_a_personal_value_as_soon_as_it_is_erased(TestStore db) {
    TenantUser user = PanelFixture.manager(db, "manager");
    Casework node = node(db);
    String reference = refer(node, user);
    assertEquals(List.of(new Value.Text("A fall.")), texts(node, user, reference));
    db.run(
        tx -> {
          String id = tx.cases().byReference(db.here(), reference).orElseThrow().id();
          for (StoredValue value : tx.journals().values(db.here(), id)) {
            tx.journals().erase(db.here(), id, value.id(), TestStore.NOW);
          }
        });
    assertEquals(List.of(new Value.Erased()), texts(node, user, reference));
  }

  @Test
  void is_shown_with_what_another_node_wrote_since(TestStore db) {
    TenantUser user = PanelFixture.manager(db, "manager");
    Casework node = node(db);
    String reference = refer(node, user);
    int before = node.cases().view(user, reference).orElseThrow().history().size();
    CaseCommand facts = Commands.recordFact("died", true);
    done(node(db).cases().execute(user, reference, facts, CommandOptions.now()));
    assertEquals(before + 1, node.cases().view(user, reference).orElseThrow().history().size());
    done(node.cases().execute(user, reference, facts, CommandOptions.now()));
  }
}

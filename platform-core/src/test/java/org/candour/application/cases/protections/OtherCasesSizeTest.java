package org.candour.application.cases.protections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.cases.family.Families;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.lists.ListRows;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.framework.Framework;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.persistence.AuditTrailFixture;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.StatementRecorder;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Beside a case with a long chronology")
class OtherCasesSizeTest {
  private static final Framework POLICY =
      Northshire.version(
          1, LocalDate.of(2026, 1, 1), PathwayFixtures.withChronologyColumns(Map.of()));
  private static final String EVENT =
      "Ros saw the school nurse at 12 School Lane, and Tamsin Quillon was told of the visit. ";
  private static final String MOTHER = "name=Ros Orlebar;relationship=mother;born=2019-06-10";

  private PanelFixture at;
  private Casework node;
  private String large;

  @BeforeEach
  void sendChronology(TestStore db) {
    at = PanelFixture.appointed(db);
    startNode();
    large = refer();
    execute(large, Commands.nameAgencies("council"));
    Map<String, Value> row =
        Map.of(
            Chronology.DAY,
            new Value.Moment(new OnDate(LocalDate.of(2019, 6, 10))),
            Chronology.EVENT,
            new Value.Text(EVENT.repeat(10)));
    var send =
        new ProgressCommand.DoStep(
            "review-1",
            "returns",
            Optional.of("council"),
            Optional.of("return"),
            Map.of("events", new Value.Rows(Collections.nCopies(40, row))));
    CommandOptions options = CommandOptions.now().reportedAt(new AtInstant(at.now()));
    done(node.cases().execute(at.user("manager"), large, send, options));
    startNode();
  }

  private void startNode() {
    node = new Casework(at.db().store(), TestStore.newCache(POLICY), at::now);
  }

  private String refer() {
    var referral = Commands.refer("council", "Hurt at school.");
    return done(node.cases().refer(at.user("manager"), referral, CommandOptions.now())).reference();
  }

  private void execute(String reference, CaseCommand command) {
    done(node.cases().execute(at.user("manager"), reference, command, CommandOptions.now()));
  }

  private void addRelative(String reference, String details) {
    execute(reference, new FamilyCommand.AddRelative(Families.details(details)));
  }

  /** Returns the new case's protections. */
  private List<ProtectionsView.Row> hideMotherInNewCase() {
    String other = refer();
    addRelative(other, MOTHER + ";address=12 School Lane, Northtown;do-not-contact=yes");
    return protectionsOf(other);
  }

  private List<ProtectionsView.Row> protectionsOf(String reference) {
    return node.protections().view(at.user("manager"), reference).orElseThrow().rows();
  }

  private List<String> search(String text) {
    return node.lists().search(at.user("manager"), text, 1).cases().rows().stream()
        .map(ListRows.CaseRow::reference)
        .toList();
  }

  /** Makes a case's rows in a table unreadable, so that a command which parses them fails. */
  private void spoil(String table, String reference) {
    TestStore db = at.db();
    AuditTrailFixture.tamper(
        db,
        db.here(),
        "update %s set content = 'x' where :p and subject = '%s'"
            .formatted(table, db.caseId(reference)));
    startNode();
  }

  @Test
  void a_search_reads_it_only_if_it_has_the_words() {
    assertThat(StatementRecorder.during(() -> search("Hartwell")))
        .noneMatch(sql -> sql.contains("personal_value") && sql.contains("subject in"));

    assertThat(search("quill")).containsExactly(large);
    assertThat(search("TamsinQuillon")).containsExactly(large);
  }

  @Test
  void hiding_a_person_does_not_read_it_even_if_it_mentions_their_name_birthday_and_house() {
    spoil("personal_value", large);

    assertThat(hideMotherInNewCase()).isNotEmpty();
  }

  @Test
  void its_own_protections_and_conflicts_are_not_read_for_another_family() {
    addRelative(large, "name=Una Birch;relationship=mother;do-not-contact=yes");
    at.appoint("colleague", "council", "post", Optional.of("manager"));
    startNode();
    var conflict = new AccessCommand.DeclareConflict(at.user("colleague").person(), "A relative.");
    done(node.access().execute(at.user("manager"), large, conflict, CommandOptions.now()));
    spoil("journal_entry", large);

    assertThat(hideMotherInNewCase()).isNotEmpty();
  }

  @Test
  void what_it_records_afterwards_is_found_and_protected() {
    addRelative(large, "name=Una Birch;relationship=mother;address=12 School Ln, Northtown");
    startNode();
    assertThat(search("birch")).containsExactly(large);

    hideMotherInNewCase();

    assertThat(protectionsOf(large)).isNotEmpty();
  }

  @Test
  void a_street_with_a_common_word_loads_no_case_for_that_word() {
    String neighbour = refer();
    addRelative(neighbour, "name=Una Birch;relationship=mother;address=120 School Lane, Northtown");
    spoil("journal_entry", neighbour);

    assertThat(hideMotherInNewCase()).isNotEmpty();
  }
}

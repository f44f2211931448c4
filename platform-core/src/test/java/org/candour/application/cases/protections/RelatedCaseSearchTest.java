package org.candour.application.cases.protections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.SearchScenario;
import org.candour.application.cases.family.Families;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReviewCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ProtectionKey;
import org.candour.persistence.AuditTrailFixture;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.StatementRecorder;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("When a changed name may relate a case to others")
class RelatedCaseSearchTest {
  private static final String ROS = "name=Ros Orlebar;relationship=mother";
  private static final String MARK = ";do-not-contact=yes";

  private SearchScenario at;
  private Casework node;

  @BeforeEach
  void startNode(TestStore db) {
    at = SearchScenario.on(db);
    node = at.panel().newNode();
  }

  private static ReviewCommand naming(String name) {
    return new ReviewCommand.RecordFacts(Map.of("name", new Value.Text(name)));
  }

  /** Renames a case's child, and returns the statements that this took. */
  private List<String> rename(ProtectedFamily family, String name) {
    CommandOptions options = CommandOptions.now().withVersionTag(family.in().view().tag());
    return StatementRecorder.during(
        () ->
            assertThat(
                    node.cases().execute(at.manager(), family.reference(), naming(name), options))
                .isInstanceOf(Outcome.Done.class));
  }

  /** Makes a case's rows in a table unreadable, so that a command which parses them fails. */
  private void spoil(String table, ProtectedFamily family) {
    TestStore db = at.panel().db();
    AuditTrailFixture.tamper(
        db,
        db.here(),
        "update %s set content = 'x' where :p and subject = '%s'"
            .formatted(table, db.caseId(family.reference())));
  }

  private static Stream<ProtectionKey> protectionsOf(ProtectedFamily family) {
    return family.rows().stream().map(ProtectionsView.Row::key);
  }

  @Test
  void only_a_case_with_one_of_its_names_is_loaded_however_that_is_spelt() {
    ProtectedFamily marked = ProtectedFamily.refer(at, "Ivy Sloe", ROS + MARK);
    ProtectedFamily same =
        ProtectedFamily.refer(at, "Zoë O’Brien", "name=Rós Orlébar;relationship=mother");
    spoil("journal_entry", ProtectedFamily.refer(at, "Tom Birch"));
    assertThat(protectionsOf(same)).isEmpty();

    rename(marked, "ZOE OBRIEN");

    assertThat(protectionsOf(same)).contains(ProtectedFamily.MARK);
  }

  @Test
  void a_case_that_shares_only_an_unchanged_name_is_not_loaded() {
    String hidden = ";address=3 Quince Lane, Oakby;hide-address=yes";
    ProtectedFamily marked = ProtectedFamily.refer(at, "Ivy Sloe", ROS + MARK + hidden);
    ProtectedFamily same = ProtectedFamily.refer(at, "Ada Elm", ROS);
    spoil("journal_entry", ProtectedFamily.refer(at, "Tom Orlebar"));
    assertThat(protectionsOf(same)).isEmpty();

    rename(marked, "Ada Elm");

    assertThat(protectionsOf(same)).contains(ProtectedFamily.MARK);
  }

  @Test
  void a_relative_who_becomes_a_subject_relates_the_cases_that_name_them() {
    String brother = "name=Oscar Sloe;relationship=brother";
    ProtectedFamily marked = ProtectedFamily.refer(at, "Ivy Sloe", ROS + MARK, brother);
    ProtectedFamily same = ProtectedFamily.refer(at, "Ada Elm", ROS, brother);
    ProtectedFamily unrelated = ProtectedFamily.refer(at, "Tom Sloe", ROS);
    assertThat(protectionsOf(same)).isEmpty();

    marked
        .in()
        .execute(
            new FamilyCommand.RecordSubject("relative-2", Map.of("child", new Value.YesNo(true))));

    assertThat(protectionsOf(same)).contains(ProtectedFamily.MARK);
    assertThat(protectionsOf(unrelated)).isEmpty();
  }

  @Test
  void a_case_is_searched_again_only_after_it_has_changed() {
    ProtectedFamily marked = ProtectedFamily.refer(at, "Ivy Sloe", ROS + MARK);
    ProtectedFamily unchanged = ProtectedFamily.refer(at, "Tom Birch");
    ProtectedFamily changed = ProtectedFamily.refer(at, "Zoe Brien");
    rename(marked, "Ivy Ash");

    changed.in().execute(new FamilyCommand.AddRelative(Families.details(ROS)));
    changed.in().execute(naming("Ada Elm"));
    spoil("personal_value", unchanged);
    assertThat(protectionsOf(changed)).isEmpty();
    rename(marked, "Ada Elm");

    assertThat(protectionsOf(changed)).contains(ProtectedFamily.MARK);
  }

  @Test
  void a_case_that_was_only_compared_is_not_kept_in_memory() {
    ProtectedFamily marked = ProtectedFamily.refer(at, "Ivy Sloe", ROS + MARK);
    ProtectedFamily namesake = ProtectedFamily.refer(at, "Tom Sloe");
    rename(marked, "Ivy May Sloe");

    assertThat(
            StatementRecorder.during(() -> node.cases().view(at.manager(), namesake.reference())))
        .anyMatch(sql -> sql.contains("from subject s join journal_entry"));
    assertThat(StatementRecorder.during(() -> node.cases().view(at.manager(), marked.reference())))
        .noneMatch(sql -> sql.contains("from subject s join journal_entry"));
  }

  @Test
  void more_protected_cases_take_no_more_statements() {
    ProtectedFamily plain = ProtectedFamily.refer(at, "Tom Birch");
    ProtectedFamily.refer(at, "Ivy Sloe", ROS + MARK);
    ProtectedFamily.refer(at, "Ada Elm", "name=Una Elm;relationship=mother" + MARK);
    int withTwo = rename(plain, "Tom Beech").size();

    ProtectedFamily.refer(at, "Eve Yew", "name=Ida Yew;relationship=mother" + MARK);
    node = at.panel().newNode();

    assertThat(rename(plain, "Tom Larch")).hasSize(withTwo);
  }
}

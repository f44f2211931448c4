package org.candour.application.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.util.List;
import java.util.Optional;
import org.candour.application.SearchScenario;
import org.candour.application.Siblings;
import org.candour.application.cases.family.Families;
import org.candour.application.cases.protections.ProtectionsView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Northshire;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A protection that is copied to another case")
class CopiedProtectionsTest {
  private static final String MOTHER = "relative-1";
  private static final String ROS = "name=Ros Orlebar;born=1988-05-17;";
  private static final String HOUSE = "relationship=mother;address=3 Quince Lane, Oakby;";
  private static final String MARK = "do-not-contact=yes;";
  private static final String SAM = "deputy";

  private SearchScenario at;

  private Siblings caseOf(String child, String... relatives) {
    Siblings family = new Siblings(at.panel(), Northshire.FIRST, at.refer(child, "A fall."));
    for (String details : relatives) {
      family.execute(
          new FamilyCommand.AddRelative(Families.details(details.replaceFirst(";$", ""))));
    }
    return family;
  }

  private static void change(Siblings family, String details) {
    family.execute(
        new FamilyCommand.ChangeFamilyMember(
            MOTHER, Families.details(details.replaceFirst(";$", ""))));
  }

  private static boolean hides(Siblings family) {
    return WarnedAddresses.in(Journal.of(family.view().history()), Meanings.UNDECLARED)
        .hides(MOTHER, Long.MAX_VALUE);
  }

  private static boolean isMarked(Siblings family) {
    return family.view().family().member(MOTHER).orElseThrow().doNotContact();
  }

  private List<String> sources(Siblings family) {
    return rows(family).stream()
        .flatMap(row -> row.sources().stream())
        .map(source -> source.reference().orElseThrow())
        .toList();
  }

  private List<ProtectionsView.Row> rows(Siblings family) {
    return at.casework().protections().view(at.manager(), family.reference()).orElseThrow().rows();
  }

  private boolean isChecked(Siblings family) {
    return rows(family).stream().allMatch(ProtectionsView.Row::checked);
  }

  private void decide(Siblings family, ProtectionCommand command) {
    done(
        at.casework()
            .protections()
            .execute(at.manager(), family.reference(), command, CommandOptions.now()));
  }

  private void keepAll(Siblings family) {
    rows(family).forEach(row -> decide(family, new ProtectionCommand.KeepProtection(row.key())));
    assertThat(isChecked(family)).isTrue();
  }

  private void lift(Siblings family, ProtectionKey key) {
    decide(family, new ProtectionCommand.LiftProtection(key, "Another family.", List.of()));
  }

  private void backfill() {
    at.casework().backfills().backfillProtections(at.manager().partnership());
  }

  private void access(Siblings family, AccessCommand command) {
    done(
        at.casework()
            .access()
            .execute(at.manager(), family.reference(), command, CommandOptions.now()));
  }

  private void declare(Siblings family) {
    access(family, new AccessCommand.DeclareConflict(new PersonId(SAM), "Her uncle."));
  }

  private void end(Siblings family) {
    access(family, new AccessCommand.EndConflict(new PersonId(SAM), "A mistake."));
  }

  private boolean isClosed(Siblings family) {
    return !at.casework().access().hasAccess(at.panel().user(SAM), family.reference());
  }

  @Test
  void a_house_records_its_source_and_outlasts_it_without_spreading(TestStore db) {
    at = SearchScenario.on(db);
    Siblings earlier = caseOf("Kit Hawthorn", HOUSE);
    Siblings source = caseOf("Ivy Sloe", HOUSE + MARK);
    Siblings later = caseOf("Ash Rowan", HOUSE);

    for (Siblings other : List.of(earlier, later)) {
      assertThat(hides(other)).isTrue();
      assertThat(sources(other)).containsExactly(source.reference());
    }

    keepAll(earlier);
    change(source, "hide-address=no");
    backfill();

    assertThat(hides(source)).isFalse();
    assertThat(hides(earlier)).isTrue();
    assertThat(isChecked(earlier)).isFalse();
    assertThat(hides(caseOf("Una Birch", HOUSE))).isFalse();
  }

  @Test
  void a_mark_does_not_spread_from_a_copy_or_return_once_lifted(TestStore db) {
    at = SearchScenario.on(db);
    Siblings source = caseOf("Ivy Sloe", ROS + HOUSE + MARK);
    Siblings lifted = caseOf("Kit Hawthorn", ROS + HOUSE);
    Siblings kept = caseOf("Ash Rowan", ROS + "address=31 Zennor Rise, Oakby");
    assertThat(List.of(lifted, kept)).allMatch(family -> isMarked(family) && hides(family));
    assertThat(hides(caseOf("Bo Fenn", "relationship=mother;address=31 Zennor Rise, Oakby")))
        .isFalse();

    change(lifted, "do-not-contact=no");
    change(source, "note=She has a new job.");
    backfill();
    assertThat(isMarked(lifted) || hides(lifted)).isFalse();

    change(source, "do-not-contact=no");
    change(kept, MARK + "note=Saved again.");
    assertThat(isMarked(kept)).isTrue();
    assertThat(isMarked(caseOf("Una Birch", ROS))).isFalse();

    change(source, MARK);
    assertThat(isMarked(lifted)).as("a person has set it again").isTrue();
  }

  @Test
  void a_mark_takes_its_answer_along_but_a_no_never_replaces_a_yes(TestStore db) {
    at = SearchScenario.on(db);
    Siblings open = caseOf("Kit Hawthorn", ROS + HOUSE);
    Siblings source = caseOf("Ivy Sloe", ROS + HOUSE + MARK + "hide-address=no");
    assertThat(isMarked(open)).isTrue();
    assertThat(List.of(open, source)).noneMatch(CopiedProtectionsTest::hides);

    Siblings hiding = caseOf("Ash Rowan", ROS + "address=31 Zennor Rise;hide-address=yes");

    assertThat(isMarked(hiding)).isTrue();
    assertThat(List.of(open, source, hiding)).allMatch(CopiedProtectionsTest::hides);
  }

  @Test
  void a_lifted_house_stays_lifted_but_another_house_is_still_copied(TestStore db) {
    at = SearchScenario.on(db);
    Siblings source = caseOf("Ivy Sloe", HOUSE + MARK);
    Siblings other = caseOf("Kit Hawthorn", HOUSE);

    lift(other, rows(other).get(0).key());
    change(other, "address=3 Quince Ln, Oakby");
    change(source, "address=31 Zennor Rise, Oakby");
    backfill();
    assertThat(rows(other)).isEmpty();

    change(other, "address=31 Zennor Rise, Oakby");
    assertThat(hides(other)).isTrue();
  }

  @Test
  void lifting_a_copied_mark_does_not_make_its_hidden_address_an_original(TestStore db) {
    at = SearchScenario.on(db);
    caseOf("Ivy Sloe", ROS + MARK);
    Siblings other = caseOf("Kit Hawthorn", ROS + HOUSE);

    lift(other, ProtectionKey.doNotContact(MOTHER));

    assertThat(hides(other)).isTrue();
    assertThat(hides(caseOf("Ash Rowan", HOUSE))).isFalse();
  }

  @Test
  void a_yes_alone_is_copied_without_a_mark(TestStore db) {
    at = SearchScenario.on(db);
    caseOf("Ivy Sloe", ROS + "hide-address=yes");
    Siblings other = caseOf("Kit Hawthorn", ROS + HOUSE);

    assertThat(hides(other)).isTrue();
    assertThat(isMarked(other)).isFalse();
  }

  @Test
  void a_copied_conflict_follows_its_subject_but_not_its_relatives(TestStore db) {
    at = SearchScenario.on(db);
    at.panel().appoint(SAM, "council", "post", Optional.of("manager"));
    String carer = "name=Fay Osgood;born=1970-02-03";
    Siblings source = caseOf("Ivy Sloe", ROS);
    Siblings sibling = caseOf("Kit Hawthorn", ROS, carer);
    Siblings fostered = caseOf("Ash Rowan", carer);
    Siblings again = caseOf("Kit Hawthorn");

    declare(source);
    backfill();

    assertThat(List.of(sibling, again, caseOf("Kit Hawthorn"))).allMatch(this::isClosed);
    assertThat(List.of(fostered, caseOf("Bo Fenn", carer))).noneMatch(this::isClosed);
    assertThat(sources(sibling)).containsExactly(source.reference());

    keepAll(sibling);
    end(source);

    assertThat(List.of(sibling, again)).allMatch(this::isClosed);
    assertThat(isChecked(sibling)).isFalse();
    assertThat(List.of(caseOf("Ivy Sloe", ROS), caseOf("Kit Hawthorn"))).noneMatch(this::isClosed);
  }
}

package org.candour.application.cases.protections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.PanelFixture.refused;
import static org.candour.application.cases.protections.ProtectedFamily.ADDRESS;
import static org.candour.application.cases.protections.ProtectedFamily.MARK;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.SearchScenario;
import org.candour.application.Siblings;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.Families;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ProtectionKey;
import org.candour.engine.Northshire;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The addresses of a family in which one is hidden")
class HouseholdAddressTest {
  private static final String ROS = "name=Ros Orlebar;";
  private static final String FLED = "household=yes;address=9 Quillon Mews;hide-address=yes";
  private static final String HOME = "household=yes;address=40 Bramble Street";
  private static final String NO = "hide-address=no";
  private static final String FATHER = "relative-2";

  private SearchScenario at;

  private ProtectedFamily family(String child, String... relatives) {
    return ProtectedFamily.refer(at, child, relatives);
  }

  private List<String> readByAgency(ProtectedFamily family) {
    return at.panel().view("teacher", family.reference()).family().members().stream()
        .flatMap(member -> member.address().stream())
        .toList();
  }

  private Outcome<CaseView> change(ProtectedFamily family, String member, String details) {
    return family
        .in()
        .casework()
        .cases()
        .execute(
            at.manager(),
            family.reference(),
            new FamilyCommand.ChangeFamilyMember(member, Families.details(details)),
            CommandOptions.now().withVersionTag(family.in().view().tag()));
  }

  @Test
  void are_not_shown_to_an_agency_while_they_repeat_withheld_words(TestStore db) {
    at = SearchScenario.on(db);
    at.panel().appoint("teacher", "schools", "agency", Optional.empty());
    ProtectedFamily family =
        family(
            "Ivy Sloe",
            ROS + "address=14 Zephyrine Close;hide-address=yes",
            "name=Una Sloe;address=The Refuge, Zephyrine Close",
            "name=Bo Sloe;address=2 Oak Road");
    at.panel().onCase("manager", family.reference(), Commands.nameAgencies("schools"));

    assertThat(readByAgency(family)).containsExactly("2 Oak Road");
    assertThat(family.rows().get(0).hiddenFrom()).contains("Anyone who reads the whole case");

    family.allow(ADDRESS, "Zephyrine Close");
    assertThat(readByAgency(family)).containsExactly("The Refuge, Zephyrine Close", "2 Oak Road");
  }

  @Test
  void are_hidden_for_the_same_name_without_a_birth_date_only_in_a_related_case(TestStore db) {
    at = SearchScenario.on(db);
    String elsewhere = "address=31 Zennor Rise";
    ProtectedFamily earlier = family("Kit Sloe", ROS + elsewhere, "name=Ivy Sloe");
    ProtectedFamily source = family("Ivy Sloe", ROS + "born=1988-05-17;hide-address=yes");
    ProtectedFamily later = family("Ash Sloe", ROS + elsewhere);
    assertThat(later.rows()).as("while it is not known to be related").isEmpty();

    later.in().execute(new FamilyCommand.AddRelative(Families.details("name=Ivy Sloe")));

    for (ProtectedFamily sibling : List.of(earlier, later)) {
      assertThat(sibling.download()).doesNotContain("Zennor");
      assertThat(sibling.row(ProtectionKey.Type.ADDRESS).sources())
          .map(ProtectionsView.Source::reference)
          .containsExactly(Optional.of(source.reference()));
      assertThat(sibling.tasks()).isOne();
    }
    assertThat(family("Bo Sloe", ROS + "born=1960-01-02", "name=Ivy Sloe").rows()).isEmpty();

    later.liftAll();
    later.in().execute(new FamilyCommand.AddRelative(Families.details("name=Una Sloe")));
    assertThat(later.rows()).isEmpty();
  }

  @Test
  void can_be_shown_for_the_home_that_she_has_left(TestStore db) {
    at = SearchScenario.on(db);
    ProtectedFamily family =
        family("Ivy Sloe", ROS + HOME, "name=Al Sloe;" + HOME, "name=Bo Sloe;" + HOME);
    family.change(FLED);
    family.note("We called at 40 Bramble Street.");
    assertThat(family.row(ProtectionKey.Type.ADDRESS).hidden())
        .contains("9 Quillon Mews", "“40 Bramble Street” is the home of Al Sloe and Bo Sloe");
    assertThat(family.download()).doesNotContain("Bramble", "Quillon");

    done(change(family, FATHER, NO));

    assertThat(family.download())
        .contains("We called at 40 Bramble Street.")
        .doesNotContain("Quillon");
    assertThat(family.row(ProtectionKey.Type.ADDRESS).hidden()).doesNotContain("Bramble");

    done(change(family, FATHER, "address=5 Yarrow Lane"));
    assertThat(family.download()).as("nobody has decided on this").doesNotContain("Yarrow");
    family.change("address=40 Bramble Street");
    assertThat(family.download()).as("she has returned").doesNotContain("Bramble");
  }

  @Test
  void give_the_unit_a_task_until_it_shows_or_keeps_the_home(TestStore db) {
    at = SearchScenario.on(db);
    ProtectedFamily family = family("Ivy Sloe", ROS + HOME, "name=Al Sloe;" + HOME);

    family.change(FLED);

    assertThat(family.tasks()).isOne();
    family.keepAll();
    assertThat(family.tasks()).isZero();

    done(change(family, FATHER, "address=5 Yarrow Lane"));
    assertThat(family.tasks()).as("nobody has decided on this").isOne();
    ProtectionsView.Home home = family.row(ProtectionKey.Type.ADDRESS).homes().get(0);
    done(
        at.casework()
            .cases()
            .execute(
                at.manager(),
                family.reference(),
                new FamilyCommand.ChangeFamilyMember(home.resident(), Families.details(NO)),
                CommandOptions.now().withVersionTag(home.versionTag())));
    assertThat(family.tasks()).isZero();
    assertThat(family.download()).contains("Yarrow").doesNotContain("Quillon");
  }

  @Test
  void stay_hidden_where_she_may_live_and_the_answer_is_refused(TestStore db) {
    at = SearchScenario.on(db);
    ProtectedFamily family =
        family("Ivy Sloe", ROS + "household=yes;hide-address=yes", "name=Al Sloe;" + HOME);
    assertThat(refused(change(family, FATHER, NO))).contains("same house");

    family.change(HOME);
    assertThat(family.row(ProtectionKey.Type.ADDRESS).homes()).isEmpty();
    assertThat(family.tasks()).isZero();
    assertThat(refused(change(family, FATHER, NO))).contains("same house");

    // A mark needs an answer, so it is accepted.
    done(change(family, FATHER, "do-not-contact=yes;" + NO));
    family.change("address=9 Quillon Mews");
    assertThat(family.download()).doesNotContain("Bramble", "Quillon");
  }

  @Test
  void are_shown_in_a_siblings_case_only_by_a_decision_there(TestStore db) {
    at = SearchScenario.on(db);
    String[] relatives = {ROS + FLED, "name=Al Sloe;" + HOME};
    ProtectedFamily first = family("Ivy Sloe", relatives);
    ProtectedFamily second = family("Kit Hawthorn", relatives);

    done(change(first, FATHER, NO));

    assertThat(first.download()).contains("Bramble");
    assertThat(second.download()).doesNotContain("Bramble");
  }

  @Test
  void are_not_shown_by_an_answer_that_came_first(TestStore db) {
    at = SearchScenario.on(db);
    ProtectedFamily family = family("Ivy Sloe", ROS + HOME, "name=Al Sloe;" + HOME + ";" + NO);

    family.change(FLED);

    assertThat(family.download()).doesNotContain("Bramble");
    done(change(family, FATHER, NO));
    assertThat(family.download()).as("until it is given again").contains("Bramble");
  }

  @Test
  void are_listed_without_the_town_or_an_erased_name(TestStore db) {
    at = SearchScenario.on(db);
    var family = new ProtectedFamily(Siblings.in(at.panel(), Northshire.FIRST, at.reference()));
    family.change("address=3 Quince Lane, Oakby;hide-address=yes");
    family.note("He is at Quince Lane, Oakby.");
    assertThat(family.row(ProtectionKey.Type.ADDRESS).phrases())
        .map(ProtectionsView.Phrase::text)
        .contains("Quince Lane")
        .doesNotContain("Oakby");
    assertThat(family.download()).doesNotContain("Oakby");

    family.in().erase(Siblings.OSCAR);

    assertThat(family.row(ProtectionKey.Type.ADDRESS).subject()).containsIgnoringCase("erased");
  }

  @Test
  void are_offered_for_checking_on_a_home_page_that_is_full_of_dated_tasks(TestStore db) {
    at = SearchScenario.on(db);
    for (int count = 0; count < 7; count++) {
      at.refer("Kit Hawthorn", "A fall.");
    }
    ProtectedFamily family = family("Ivy Sloe", ROS + FLED);
    family.note("She is at Quillon Mews.");

    assertThat(at.casework().home().today(at.manager(), false).orElseThrow().tasks().rows())
        .filteredOn(task -> task.name().equals("Check the protections"))
        .singleElement()
        .matches(task -> task.timing().dueBefore().isEmpty());
  }

  @Test
  void give_the_unit_a_referrers_mark_to_check(TestStore db) {
    at = SearchScenario.on(db);
    String ticked = ROS + "do-not-contact=yes;hide-address=yes";
    var referral =
        new ReferralCommand.Refer(
            "rapid",
            "council",
            Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
            Map.of("summary", new Value.Text("A fall.")),
            ReferralCommand.ReferredFamily.of(Map.of(), List.of(Families.details(ticked))));
    String reference =
        done(at.casework().cases().refer(at.manager(), referral, CommandOptions.now())).reference();
    var family = new ProtectedFamily(new Siblings(at.panel(), Northshire.FIRST, reference));

    assertThat(family.rows())
        .filteredOn(row -> !row.checked())
        .map(ProtectionsView.Row::key)
        .containsExactly(MARK);
    assertThat(family.tasks()).isOne();
    family.keepAll();
    assertThat(family.tasks()).isZero();
    assertThat(family("Kit Hawthorn", ticked).tasks()).as("the unit's own mark").isZero();
  }
}

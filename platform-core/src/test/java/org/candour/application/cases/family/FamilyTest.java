package org.candour.application.cases.family;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.cases.family.Families.details;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.RequestedReturnsFixture;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.records.subjectaccess.PersonQuery;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Sex;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.Test;

@OnDatabase
class FamilyTest {
  private static final String MOTHER =
      "name=Siân O’Brien;also-known-as=Sian Reed;relationship=mother;born=1999-06-02;ethnicity=white-irish;do-not-contact=yes";

  private record Scenario(RequestedReturnsFixture fixture, TenantUser user, CaseView referred) {
    static Scenario on(TestStore db) {
      RequestedReturnsFixture fixture = RequestedReturnsFixture.referred(db);
      TenantUser user = db.user("ann");
      Value yes = new Value.YesNo(true);
      ReferralCommand.Refer referral =
          new ReferralCommand.Refer(
              "rapid",
              "council",
              Map.of("child", yes, "abuse", yes, "name", new Value.Text("Evie Hartwell")),
              Map.of("summary", new Value.Text("A fall.")),
              ReferralCommand.ReferredFamily.of(details("sex=female"), List.of(details(MOTHER))));
      return new Scenario(
          fixture,
          user,
          done(fixture.casework().cases().refer(user, referral, CommandOptions.now())));
    }

    CaseView execute(CaseCommand command) {
      CaseService cases = fixture.casework().cases();
      String tag = cases.view(user, referred.reference()).orElseThrow().tag();
      return done(
          cases.execute(
              user, referred.reference(), command, CommandOptions.now().withVersionTag(tag)));
    }

    List<String> search(String text) {
      return fixture.casework().lists().find(user, text, 1).rows().stream()
          .map(ListRows.CaseRow::reference)
          .toList();
    }

    List<ListRows.CaseRow> referredBefore(String subject, String relative) {
      return fixture
          .casework()
          .lists()
          .referredBefore(user, new Facts(details("name=" + subject)), List.of(details(relative)));
    }
  }

  @Test
  void a_death_is_recorded_as_of_when_it_became_known_and_can_be_withdrawn(TestStore db) {
    Scenario scenario = Scenario.on(db);
    CaseService cases = scenario.fixture().casework().cases();
    String reference = scenario.referred().reference();
    LocalDate yesterday = LondonTime.dayOf(scenario.referred().assessment().about()).minusDays(1);
    Optional<Value> date = Optional.of(new Value.Moment(new OnDate(yesterday)));
    CaseCommand death = new FamilyCommand.RecordDeath("subject", date, Optional.empty());
    CaseCommand withdrawal = new FamilyCommand.WithdrawDeath("subject");
    CommandOptions tooEarly = CommandOptions.now().reportedAt(new OnDate(yesterday.minusDays(1)));

    assertThat(
            List.of(
                death,
                withdrawal,
                new FamilyCommand.RecordDeath("relative-1", Optional.empty(), Optional.empty())))
        .allMatch(
            command ->
                cases.execute(scenario.user(), reference, command, tooEarly)
                    instanceof Outcome.Refused);
    CaseView view =
        done(
            cases.execute(
                scenario.user(),
                reference,
                death,
                CommandOptions.now().reportedAt(new OnDate(yesterday))));
    assertThat(view.family().subjects().get(0).diedOn()).isEqualTo(date);
    CaseView corrected = scenario.execute(withdrawal);
    assertThat(corrected.family().subjects()).noneMatch(FamilyMember::hasDied);
    assertThat(corrected.history().stream().map(corrected.formatter()::title))
        .containsSubsequence("Death recorded", "Record of death withdrawn");
  }

  @Test
  void is_recorded_at_referral_then_changed_and_removed(TestStore db) {
    Scenario scenario = Scenario.on(db);
    assertThat(scenario.referred().family().subject().name()).contains("Evie Hartwell");
    assertThat(scenario.referred().family().subject().sex()).contains(Sex.FEMALE);

    scenario.execute(new FamilyCommand.AddRelative(details("relationship=father")));
    scenario.execute(
        new FamilyCommand.ChangeFamilyMember("relative-1", Map.of("born", new Value.NotKnown())));
    Family family = scenario.execute(new FamilyCommand.RemoveRelative("relative-2")).family();

    assertThat(family.relatives()).extracting(FamilyMember::id).containsExactly("relative-1");
    assertThat(family.relatives().get(0).born()).isEmpty();
    assertThat(family.relatives().get(0).ethnicity()).contains("White Irish");
  }

  @Test
  void keeps_every_detail_out_of_the_hash_chain_so_that_it_can_be_erased(TestStore db) {
    Scenario scenario = Scenario.on(db);
    JournalEntry added =
        scenario.fixture().view("ann", scenario.referred().reference()).history().get(4);
    assertThat(added.event().answers().values())
        .hasSize(6)
        .allMatch(Value.Personal.class::isInstance);

    List<ErasureCommand.Erase.Answer> all =
        added.event().answers().keySet().stream()
            .map(field -> new ErasureCommand.Erase.Answer(added.sequence(), field))
            .toList();

    assertThat(
            scenario.execute(new ErasureCommand.Erase(all, "Another family.")).family().relatives())
        .isEmpty();
    assertThat(scenario.search("obrien")).isEmpty();
  }

  @Test
  void the_first_subject_can_be_erased_alone(TestStore db) {
    findBothThenErase(db, "Evie", "Oscar");
  }

  @Test
  void a_further_subject_can_be_erased_alone(TestStore db) {
    findBothThenErase(db, "Oscar", "Evie");
  }

  private static void findBothThenErase(TestStore db, String erased, String kept) {
    Scenario scenario = Scenario.on(db);
    String reference = scenario.referred().reference();
    scenario.execute(new FamilyCommand.AddRelative(details("name=Oscar Quill")));
    CaseView both =
        scenario.execute(
            new FamilyCommand.RecordSubject("relative-2", Map.of("child", new Value.YesNo(true))));
    assertThat(both.family().relationshipsOf(both.family().nonSubjects().get(0)))
        .containsExactly("Evie Hartwell’s mother");
    assertThat(scenario.referredBefore("Oscar Quill", "relationship=mother"))
        .filteredOn(row -> row.reference().equals(reference))
        .extracting(ListRows.CaseRow::found)
        .containsExactly(Optional.of(ListRows.Found.byName()));
    long place =
        both.history().stream()
            .filter(
                entry ->
                    entry
                        .event()
                        .answers()
                        .getOrDefault("name", new Value.Nil())
                        .displayText()
                        .startsWith(erased))
            .findFirst()
            .orElseThrow()
            .sequence();

    CaseView after = scenario.execute(Commands.erase(place, "name", "At their request."));

    assertThat(scenario.search(erased)).doesNotContain(reference);
    assertThat(scenario.search(kept)).contains(reference);
    assertThat(CaseSubject.of(after.assessment().facts()).label()).startsWith(kept);
  }

  @Test
  void is_found_by_a_relative_in_a_search_and_in_the_duplicate_referral_check(TestStore db) {
    Scenario scenario = Scenario.on(db);

    for (String text : List.of("sian obrien", "O'Brien", "Reed", "2/6/1999", "Sian 2 June 1999")) {
      assertThat(scenario.search(text)).as(text).containsExactly(scenario.referred().reference());
    }
    assertThat(scenario.search("3/6/1999")).isEmpty();

    assertThat(scenario.referredBefore("Oscar Price", "name=Sian Mary OBrien"))
        .as("same mother")
        .hasSize(1);
    assertThat(scenario.referredBefore("Oscar Price", "name=Evie Hartwell"))
        .as("a sibling")
        .hasSize(1);
    assertThat(scenario.referredBefore("Sian Reed", "relationship=son"))
        .as("the mother")
        .hasSize(1);
    assertThat(scenario.referredBefore("Oscar Price", "name=Sian OBrien;born=1970-01-01"))
        .isEmpty();
    assertThat(scenario.referredBefore("Oscar Price", "name=Sian")).isEmpty();
    assertThat(scenario.referredBefore("Oscar Price", "name=Sian OBrien;born=1999-02-06"))
        .as("the day and month of birth are swapped")
        .hasSize(1);
  }

  @Test
  void is_found_by_subject_access_after_removal(TestStore db) {
    Scenario scenario = Scenario.on(db);
    scenario.execute(new FamilyCommand.RemoveRelative("relative-1"));
    PersonQuery query = new PersonQuery(List.of("Sian OBrien"), Optional.empty());

    assertThat(
            scenario
                .fixture()
                .casework()
                .subjectAccess()
                .search(scenario.user(), query, 1)
                .orElseThrow()
                .results()
                .rows())
        .extracting(result -> result.id().key())
        .containsExactly(scenario.referred().reference());
  }
}

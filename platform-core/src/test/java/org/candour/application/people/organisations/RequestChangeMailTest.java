package org.candour.application.people.organisations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Commands;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.cases.referral.ReferralJoinService;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A request that is no longer needed")
class RequestChangeMailTest {
  private static final String MAILBOX = "office@mill.example";

  /** Adds a school with a contact and a team mailbox, and returns its id. */
  private static String addMillSchool(DirectoryFixture unit) {
    String mill = unit.addSchool("Mill School", "mia");
    var details =
        new OrganisationDetails(
            "schools", "Mill School", "", Optional.of(MAILBOX), Optional.empty());
    done(unit.execute("ann", new OrganisationCommand.ChangeOrganisation(mill, details, false)));
    return mill;
  }

  private static String referAndAsk(DirectoryFixture unit, Map<String, PersonId> contacts) {
    String reference = unit.refer("ann", "council");
    unit.onCase(reference, DirectoryFixture.RECORD_REQUEST);
    unit.onCase(
        reference,
        new AgencyCommand.AskAgencies(
            "review-1", "returns", contacts.keySet(), contacts, Optional.empty(), Map.of()));
    return reference;
  }

  private static List<RenderedMail> calledOff(DirectoryFixture unit) {
    return unit.mails().stream()
        .filter(mail -> mail.items().toString().contains("No longer needed"))
        .toList();
  }

  @Test
  void is_a_withdrawn_question_of_which_the_team_mailbox_gets_a_copy(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String mill = addMillSchool(unit);
    String reference = referAndAsk(unit, Map.of(mill, new PersonId("mia")));
    unit.onCase("mia", reference, Commands.sendReturn(mill, "Seen twice."));
    var questions =
        new QuestionService(db.store(), db.cache(unit.framework()), unit::now, TestStore.FILES);
    var ask =
        new QuestionCommand.AskQuestion(
            Set.of(mill), "Who is Zelda?", LondonTime.dayOf(unit.now()).plusDays(7));
    long question =
        done(questions.execute(unit.user("ann"), reference, ask, CommandOptions.now()))
            .all()
            .get(0)
            .id();
    assertThat(unit.mails()).extracting(RenderedMail::address).contains(MAILBOX);

    done(
        questions.execute(
            unit.user("ann"),
            reference,
            new QuestionCommand.WithdrawQuestion(question),
            CommandOptions.now()));

    List<RenderedMail> mails = calledOff(unit);
    assertThat(mails)
        .extracting(RenderedMail::address)
        .containsExactlyInAnyOrder(MAILBOX, "mia@school.example");
    assertThat(mails)
        .filteredOn(mail -> mail.address().equals(MAILBOX))
        .singleElement()
        .asString()
        .contains("This copy is for your team mailbox", "We have withdrawn our question", reference)
        .doesNotContain("Zelda");
    assertThat(mails)
        .flatExtracting(RenderedMail::items)
        .extracting(item -> item.kind().label())
        .containsOnly("Request no longer needed");
  }

  @Test
  void is_not_announced_to_anyone_who_was_never_emailed_the_question(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String mill = addMillSchool(unit);
    String reference = referAndAsk(unit, Map.of(mill, new PersonId("mia")));
    unit.onCase("mia", reference, Commands.sendReturn(mill, "Seen twice."));
    unit.mails();
    var questions =
        new QuestionService(db.store(), db.cache(unit.framework()), unit::now, TestStore.FILES);
    LocalDate due = LondonTime.dayOf(unit.now()).plusDays(7);
    var ask = new QuestionCommand.AskQuestion(Set.of(mill), "Who is Zelda?", due);
    long question =
        done(questions.execute(unit.user("ann"), reference, ask, CommandOptions.now()))
            .all()
            .get(0)
            .id();
    assertThat(questions.reachesAgency(unit.user("ann"), reference, question)).isTrue();

    var withdraw = new QuestionCommand.WithdrawQuestion(question);
    done(questions.execute(unit.user("ann"), reference, withdraw, CommandOptions.now()));

    assertThat(calledOff(unit)).isEmpty();
    assertThat(questions.reachesAgency(unit.user("ann"), reference, question)).isFalse();
  }

  @Test
  void is_a_return_that_is_still_owed_when_a_duplicate_joins_another_case(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String mill = addMillSchool(unit);
    String oak = unit.addSchool("Oak School", "omar");
    String kept = referAndAsk(unit, Map.of(oak, new PersonId("omar")));
    String duplicate = referAndAsk(unit, Map.of(mill, new PersonId("mia")));
    assertThat(calledOff(unit)).isEmpty();

    done(
        new ReferralJoinService(unit.casework().cases(), TestStore.FILES)
            .join(
                unit.user("ann"),
                new ReferralCommand.JoinDuplicate(duplicate, kept, List.of(), List.of()),
                CommandOptions.now()));

    List<RenderedMail> mails = calledOff(unit);
    assertThat(mails)
        .extracting(RenderedMail::address)
        .containsExactlyInAnyOrder(MAILBOX, "mia@school.example");
    assertThat(mails)
        .allSatisfy(
            mail ->
                assertThat(mail.items().toString())
                    .contains(duplicate, "You do not need to reply")
                    .doesNotContain(kept));
  }
}
